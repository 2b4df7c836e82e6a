/*
 * Computes the counter that runs toward the guesses during Watch. By default, it shows the
 * answer's metric.
 */
#include <string.h>

#include "lab/modes/lesson/flow/flow.h"
#include "lab/pictures/picture.h"

static bool metric_is(const struct metric_name *metric, const char *name)
{
    return metric->form == METRIC_NOW && strcmp(metric->name, name) == 0;
}

struct metric_name flow_tally_metric(const struct question *question)
{
    return question->counter[0] ? metric_name_of(question->counter) : question->metric;
}

/* This rounds as lesson_count() does, so that the number ends exactly at the answer. */
static int64_t to_question_unit(const struct question *question, struct value value)
{
    int64_t scale;
    lesson_unit(question, &scale);
    if (value.unit == UNIT_RATE)
        scale = (int64_t)RATE_ONE;
    return (value.number + (value.number / scale < 100 ? scale / 2 : 0)) / scale;
}

bool flow_tally_final(const struct model *model, uint32_t index, int64_t *number)
{
    const struct question *question = flow_question_at(model, index);
    struct value value;
    *number = flow_of(model)->counted[index].number;
    if (question->form == QUESTION_NUMBER)
        return flow_of(model)->counted_known[index];
    const struct figure *figure = look_figure(&ended_of(model)->look, question->counter);
    if (figure && figure->known)
        value = figure->value;
    else if (!question->counter[0] || !flow_figure(model, question->counter, &value))
        return false;
    *number = to_question_unit(question, value);
    return true;
}

/* Acknowledged writes are at risk until the fault, and lost after it. */
static struct running_count count_writes(struct frame_context *frame, unsigned side, bool is_final)
{
    enum language language = frame->model->language;
    struct writes writes = frame_context_writes(frame, side);
    bool is_lost = writes.gone > 0 || is_final;
    int64_t number = is_lost ? writes.gone : writes.risk;
    const char *unit = word_counted(language, frame->unit, number);
    return (struct running_count){
        .known = !writes.hidden,
        .number = number,
        .label = frame_context_print(frame,
                                     is_lost ? tr(language, "%s lost", "%s 유실")
                                             : tr(language, "%s at risk", "%s 유실 위험"),
                                     unit),
        .style = number == 0 ? STYLE_GOOD
                 : is_lost   ? STYLE_BAD
                             : STYLE_WARN,
        .provisional = !is_lost};
}

/* A number is in the healthy color only if more of it is better and the system is healthy. */
static enum style style_of(const struct frame_context *frame, unsigned side,
                           const struct metric_name *metric, int64_t number)
{
    const struct look *snapshot = frame->looks[side];
    const struct metric *definition = metric_name_row(snapshot, metric);
    enum metric_sense sense = definition ? definition->sense : metric->sense;
    if (sense == SENSE_HARM)
        return number ? STYLE_BAD : STYLE_GOOD;
    if (number ? status_is_wrong(&snapshot->status)
               : (metric_is(metric, "keys") || (metric->flags & METRIC_THROUGHPUT)) &&
                     snapshot->now_ns >= frame->fault_ns)
        return STYLE_BAD;
    if (sense == SENSE_BACKLOG && number)
        return STYLE_WARN;
    bool healthy = snapshot->status.response <= STATUS_RESPONDING && !snapshot->status.failing &&
                   snapshot->status.values[STATUS_LOST] == 0 &&
                   2 * snapshot->status.values[STATUS_THROUGHPUT] >= snapshot->status.offered;
    return sense == SENSE_BENEFIT && healthy ? STYLE_FLOW : STYLE_STRONG;
}

enum style flow_tally_style(const struct frame_context *stage, uint32_t index, int64_t number)
{
    const struct question *question = flow_question_at(stage->model, index);
    const struct metric_name metric = flow_tally_metric(question);
    return style_of(stage, flow_side(stage, question), &metric, number);
}

static struct running_count count_metric(struct frame_context *frame, unsigned side,
                                         const struct question *question,
                                         const struct metric_name *metric)
{
    const char *name = question->counter[0] ? question->counter : question->answer;
    const struct figure *figure = look_figure(frame->looks[side], metric->path);
    struct value value = figure ? figure->value : (struct value){0};
    bool known = figure ? figure->known && !figure->hidden
                        : metric->scope != OWNER_NONE && metric->scope != OWNER_SEARCH &&
                              frame_context_metric(frame, name, &value);
    /* The world runs ahead of its snapshot, with which the counter must agree. */
    const struct code_fact *fact = flow_find_table_fact(frame->looks[side], metric);
    if (known && !figure && fact)
        value.number = fact->value;
    /* Until the fault sets its mark, the time since that mark is the time since the start. */
    if (metric->form == METRIC_SINCE && metric->scope == OWNER_WORLD &&
        frame->looks[side]->now_ns < frame->fault_ns)
        value.number = 0;

    int64_t number = to_question_unit(question, value);
    /* A Redis that is down has no keys, but only the restart shows whether they are lost. */
    const struct part *redis = frame_context_data_store(frame, side);
    if (metric_is(metric, "keys") && redis && !redis->up && !flow_at_result(frame->model))
        return running_count_unknown(
            tr(frame->model->language, "waiting for the restart", "재시작 대기 중"));
    return (struct running_count){.known = known, .number = number, .label = ""};
}

bool flow_counts_total(const struct question *question)
{
    const struct metric_name metric = flow_tally_metric(question);
    return metric.sense == SENSE_HARM || metric.form != METRIC_NOW || (metric.flags & METRIC_ROWS);
}

struct running_count flow_tally(struct frame_context *stage, uint32_t index)
{
    const struct question *question = flow_question_at(stage->model, index);
    unsigned side = flow_side(stage, question);
    struct running_count tally = {.label = ""};
    if (stage->unanswered)
        return tally;
    /* A multiple-choice question about the second scenario shows the same counter as the numeric
     * question about the first. */
    const struct question *tallied =
        question->answer[0] || question->counter[0] || stage->sides == 1 ? question
                                                                         : stage->current.question;
    const struct metric_name metric = flow_tally_metric(tallied);
    if (tallied->counter[0] || !stage->picture->count ||
        !stage->picture->count(stage, side, &tally))
        tally = metric_is(&metric, "acked_lost") || metric_is(&metric, "lost") ||
                        metric_is(&metric, "unreachable")
                    ? count_writes(stage, side, flow_at_result(stage->model))
                    : count_metric(stage, side, tallied, &metric);
    tally.style = tally.style ? tally.style : style_of(stage, side, &metric, tally.number);
    tally.label = tally.label ? tally.label : "";
    return tally;
}
