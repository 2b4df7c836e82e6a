/*
 * Computes the large counter that runs toward the guesses during Watch. By default, it shows the
 * answer's metric.
 */
#include <string.h>

#include "lab/app/pictures/picture.h"
#include "lab/screens/lesson/flow/flow.h"

static bool metric_is(const struct metric_name *metric, const char *name)
{
    return metric->form == METRIC_NOW && strcmp(metric->name, name) == 0;
}

struct metric_name flow_tally_metric(const struct question *question)
{
    return question->counter[0] ? metric_name_of(question->counter) : question->metric;
}

/* This rounds as lesson_count() does, so that the number ends exactly at the answer. */
static int64_t in_question_unit(const struct question *question, struct value value)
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
    *number = in_question_unit(question, value);
    return true;
}

/* Acknowledged writes are at risk until the fault, and lost after it. */
static struct tally count_writes(struct frame_context *frame, unsigned side, bool is_final)
{
    enum language language = frame->model->language;
    struct writes writes = frame_context_writes(frame, side);
    bool lost = writes.gone > 0 || is_final;
    int64_t number = lost ? writes.gone : writes.risk;
    const char *unit = word_counted(language, frame->unit, number);
    return (struct tally){.known = !writes.hidden,
                          .number = number,
                          .words =
                              frame_context_print(frame,
                                                  lost ? tr(language, "%s lost", "%s 유실")
                                                       : tr(language, "%s at risk", "%s 유실 위험"),
                                                  unit),
                          .style = number == 0 ? STYLE_GOOD
                                   : lost      ? STYLE_BAD
                                               : STYLE_WARN,
                          .provisional = !lost};
}

/* A number is in the healthy color only if more of it is better and the system is healthy. */
static enum style style_of(const struct frame_context *frame, unsigned side,
                           const struct metric_name *metric, int64_t number)
{
    const struct look *look = frame->looks[side];
    const struct metric *row = metric_name_row(look, metric);
    enum metric_sense sense = row ? row->sense : metric->sense;
    if (sense == SENSE_HARM)
        return number ? STYLE_BAD : STYLE_GOOD;
    if (number ? status_is_wrong(&look->status)
               : (metric_is(metric, "keys") || (metric->flags & METRIC_THROUGHPUT)) &&
                     look->now_ns >= frame->fault_ns)
        return STYLE_BAD;
    if (sense == SENSE_BACKLOG && number)
        return STYLE_WARN;
    bool healthy = look->status.response <= STATUS_RESPONDING && !look->status.failing &&
                   look->status.values[STATUS_LOST] == 0 &&
                   2 * look->status.values[STATUS_THROUGHPUT] >= look->status.offered;
    return sense == SENSE_BENEFIT && healthy ? STYLE_FLOW : STYLE_STRONG;
}

enum style flow_tally_style(const struct frame_context *stage, uint32_t index, int64_t number)
{
    const struct question *question = flow_question_at(stage->model, index);
    const struct metric_name metric = flow_tally_metric(question);
    return style_of(stage, flow_side(stage, question), &metric, number);
}

static struct tally count_metric(struct frame_context *frame, unsigned side,
                                 const struct question *question, const struct metric_name *metric)
{
    const char *name = question->counter[0] ? question->counter : question->answer;
    const struct figure *figure = look_figure(frame->looks[side], metric->path);
    struct value value = figure ? figure->value : (struct value){0};
    bool known = figure ? figure->known && !figure->hidden
                        : metric->scope != OWNER_NONE && metric->scope != OWNER_SEARCH &&
                              frame_context_figure(frame, name, &value);
    int64_t number = in_question_unit(question, value);
    /* A Redis that is down has no keys, but only the restart shows whether they are lost. */
    const struct part *store = frame_context_store(frame, side);
    if (metric_is(metric, "keys") && store && !store->up && !flow_at_result(frame->model))
        return tally_none(tr(frame->model->language, "waiting for the restart", "재시작 대기 중"));
    return (struct tally){.known = known, .number = number, .words = ""};
}

bool flow_counts_total(const struct question *question)
{
    const struct metric_name metric = flow_tally_metric(question);
    return metric.sense == SENSE_HARM || metric.form != METRIC_NOW || (metric.flags & METRIC_ROWS);
}

struct tally flow_tally(struct frame_context *stage, uint32_t index)
{
    const struct question *question = flow_question_at(stage->model, index);
    unsigned side = flow_side(stage, question);
    struct tally tally = {.words = ""};
    if (stage->open)
        return tally;
    /* A multiple-choice question about the second scenario shows the same counter as the numeric
     * question about the first. */
    const struct question *counted =
        question->answer[0] || question->counter[0] || stage->sides == 1 ? question
                                                                         : stage->now.question;
    const struct metric_name metric = flow_tally_metric(counted);
    if (counted->counter[0] || !stage->picture->count ||
        !stage->picture->count(stage, side, &tally))
        tally = metric_is(&metric, "acked_lost") || metric_is(&metric, "lost") ||
                        metric_is(&metric, "unreachable")
                    ? count_writes(stage, side, flow_at_result(stage->model))
                    : count_metric(stage, side, counted, &metric);
    tally.style = tally.style ? tally.style : style_of(stage, side, &metric, tally.number);
    tally.words = tally.words ? tally.words : "";
    return tally;
}
