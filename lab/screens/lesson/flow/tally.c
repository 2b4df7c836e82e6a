/* The number that runs towards the guesses: by default the metric that answers the question. */
#include <stdlib.h>
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/pictures/picture.h"

static const char *metric_of(const struct question *question)
{
    const char *colon = strchr(question->answer, ':');
    return colon ? colon + 1 : question->answer;
}

static bool is_of(const char *metric, const char *what)
{
    const char *point = strchr(metric, '.');
    return point && strcmp(point + 1, what) == 0;
}

/* Writes that got an OK: at risk until the fault, gone after it. */
static void count_writes(struct stage *stage, unsigned side, struct tally *tally)
{
    struct writes all = stage_writes(stage, side);
    bool gone = all.gone > 0;
    tally->number = gone ? all.gone : all.risk;
    tally->fill = gone ? FILL_GONE : FILL_WAITS;
    tally->words = gone ? tr(stage->model->language, "gone", "사라짐")
                        : tr(stage->model->language, "at risk", "위험");
    tally->known = !all.hidden;
}

/* Of the world as a whole there is no part: the lesson reads it as its text does. */
static bool figure_read(const struct stage *stage, unsigned side, const char *answer,
                        struct value *value)
{
    const char *colon = strchr(answer, ':'), *metric = colon ? colon + 1 : answer;
    const struct figure *figure = look_figure(stage->looks[side], metric);
    if (!figure)
        return flow_figure(stage->model, answer, value);
    *value = figure->value;
    return figure->known && !figure->hidden;
}

/* Nothing left is a loss; keys that only a memory holds are at risk. */
static enum fill fill_of_keys(const struct stage *stage, unsigned side, int64_t keys)
{
    struct writes all = writes_of_all(stage->looks[side]);
    return keys == 0 && all.acked > 0 ? FILL_GONE : all.risk >= all.safe ? FILL_WAITS : FILL_SAFE;
}

static void count_metric(struct stage *stage, unsigned side, const struct question *question,
                         struct tally *tally)
{
    const char *metric = metric_of(question);
    bool failed = is_of(metric, "refused") || is_of(metric, "timed_out");
    bool keys = is_of(metric, "keys"), answered = is_of(metric, "throughput");
    struct value value;
    int64_t scale;
    if (!question->answer[0] || !figure_read(stage, side, question->answer, &value))
        return;
    lesson_unit(question, &scale); /* a time is guessed in ms, and kept in ns */
    tally->known = true;
    tally->number = value.number / scale;
    tally->fill = (failed && value.number) || (answered && !value.number) ? FILL_GONE
                  : keys     ? fill_of_keys(stage, side, value.number)
                  : answered ? FILL_SAFE
                             : FILL_MOVES;
    tally->words = failed     ? tr(stage->model->language, "failed", "실패")
                   : answered ? tr(stage->model->language, "get an OK each second", "매초 OK 받음")
                   : !keys    ? ""
                   : stage->before[side] ? tr(stage->model->language, "left", "남음")
                                         : tr(stage->model->language, "there now", "있음");
}

bool tally_is_final(const struct stage *stage, uint32_t question)
{
    const struct flow *flow = flow_of(stage->model);
    return flow->counted_known[question] &&
           (flow->step != STEP_WATCH || (flow->script.done && !flow->watched_with[0]));
}

void tally_take(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct picture *picture = stage->picture;
    const struct asked *asked = &stage->asks[side];
    const struct question *question = asked->question ? asked->question : stage->now.question;
    *tally = (struct tally){.words = ""};
    if (!question || stage->open)
        return;
    if (!picture->count || !picture->count(stage, side, tally)) {
        /* A case that nobody asked about is counted like the other one. */
        const struct question *counted = question->answer[0] ? question : stage->now.question;
        const char *metric = metric_of(counted);
        if (is_of(metric, "acked_lost") || is_of(metric, "unreachable"))
            count_writes(stage, side, tally);
        else
            count_metric(stage, side, counted, tally);
    }
    /* What was counted stays while the clock goes on behind the end. */
    if (asked->question && asked->question->form == QUESTION_NUMBER &&
        tally_is_final(stage, asked->at)) {
        tally->known = true;
        tally->number = flow_of(stage->model)->counted[asked->at].number;
    }
}
