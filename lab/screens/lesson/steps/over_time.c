/* The curve of the explanation, taken from what the lesson's world watches. */
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/steps/over_time.h"

#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/figures.h"
#include "lab/app/pictures/picture.h"
#include "lab/app/view/form.h"

#define MARKS_MOST    4
#define SAMPLES_LEAST 12

static const char *metric_of(const char *name)
{
    const char *point = strrchr(name, '.');
    return point ? point + 1 : "";
}

static bool is_hidden_by(const struct question *question, const char *metric)
{
    for (unsigned i = 0; question->hides[i]; i++)
        if (strcmp(question->hides[i], metric) == 0)
            return true;
    return false;
}

/* The metric of the answer itself; of lost writes what was at risk until the fault; of a choice
 * about one world, and of a number that sums a time up, the first that would have given it away. */
static const struct chart *chart_of(const struct stage *stage, unsigned side)
{
    const struct question *question = stage->now.question;
    const struct look *look = stage->looks[side];
    const struct chart *found = NULL, *telling = NULL;
    if (!question)
        return NULL;
    const char *colon = strchr(question->answer, ':'), *asked = metric_of(question->answer);
    bool lost = strcmp(asked, "acked_lost") == 0 || strcmp(asked, "keys") == 0;
    bool sums = strcmp(asked, "since") == 0 || strcmp(asked, "dark") == 0;
    for (uint32_t i = 0; i < look->chart_count; i++) {
        const struct chart *chart = &look->charts[i];
        if (chart->count < SAMPLES_LEAST || session_hidden(stage->model->session, chart->name))
            continue;
        if (lost && strncmp(metric_of(chart->name), "at_risk", 7) == 0)
            return chart;
        if (strcmp(chart->name, colon ? colon + 1 : question->answer) == 0)
            found = chart;
        if (question->form == QUESTION_CHOICE && stage->sides == 1 &&
            is_hidden_by(question, chart->name))
            return chart;
        if (sums && !telling && is_hidden_by(question, chart->name))
            telling = chart;
    }
    return found ? found : telling;
}

bool over_time_exists(const struct stage *stage)
{
    return chart_of(stage, 0) && chart_of(stage, stage->sides - 1);
}

/* Two cases have one scale.  The first second, in which a world gets ready, does not widen it. */
static int64_t top_of(const struct stage *stage)
{
    int64_t top = 0;
    for (unsigned side = 0; side < stage->sides; side++) {
        const struct chart *chart = chart_of(stage, side);
        const struct figure *now = look_figure(stage->looks[side], chart->name);
        for (uint32_t i = look_sample_at(chart, SECOND_NS) + 1; i < chart->count; i++)
            top = chart->samples[i] > top ? chart->samples[i] : top;
        top = now && now->known && now->value.number > top ? now->value.number : top;
    }
    return top;
}

/* The first faults of a case, each where it happened. */
static int marks_take(struct stage *stage, unsigned side, struct curve_mark marks[MARKS_MOST],
                      int *fault_at)
{
    const struct model *model = stage->model;
    int count = 0;
    for (uint32_t i = 0; i < model->news_count && count < MARKS_MOST; i++) {
        const struct news *news = &model->news[i];
        char words[100];
        struct text event = TEXT(words);
        int at = (int)look_sample_at(chart_of(stage, side), news->time_ns);
        bool fault = trace_roles(news->what) & TRACE_IS_FAULT || news->what == TRACE_FLUSHED ||
                     news->what == TRACE_SET;
        if (!fault || (count && marks[count - 1].at == at) || !stage_has_news(stage, side, news))
            continue;
        drive_news_add(&event, model, news, stage_who(stage, news->whom));
        if (news->what != TRACE_SET && *fault_at < 0)
            *fault_at = at;
        marks[count++] = (struct curve_mark){
            at, stage_print(stage, tr(stage->model->language, "%s s  %s: %s", "%s초  %s: %s"),
                            stage_seconds(stage, (int64_t)news->time_ns),
                            stage_who(stage, news->who), words)};
    }
    return count;
}

/* Where two marks are too near for their words, the later one keeps them. */
static void marks_fit(struct curve_mark *marks, int count, int span, int columns)
{
    for (int i = count - 1, end = columns + 2; i >= 0; i--) {
        int width = canvas_width(marks[i].words), column = marks[i].at * columns / span;
        column = column < columns - width ? column : columns - width;
        if (column + width + 2 > end)
            marks[i].words = "";
        else
            end = column;
    }
}

static const char *name_of(struct stage *stage, unsigned side, const struct chart *chart)
{
    const char *metric = metric_of(chart->name);
    const char *words = metric_words_in(stage->model, stage->looks[side], chart->name);
    if (strncmp(metric, "at_risk", 7) == 0)
        return tr(stage->model->language, "writes at risk", "위험한 쓰기");
    if (strcmp(metric, "last_latency_p50") == 0)
        return tr(stage->model->language, "latency (median)", "지연 (중앙값)");
    if (strcmp(metric, "throughput") == 0)
        return tr(stage->model->language, "answered each second", "초당 응답");
    return stage_print(stage, "%.*s", metric_words_short(words), words);
}

static void side_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct chart *chart = chart_of(stage, side);
    struct curve_mark marks[MARKS_MOST];
    int fault_at = -1;
    struct tally tally;
    tally_take(stage, side, &tally);
    const char *metric = metric_of(chart->name);
    bool risk = strncmp(metric, "at_risk", 7) == 0;
    bool good = strcmp(metric, "throughput") == 0 || strcmp(metric, "keys") == 0;
    struct curve curve = {.samples = chart->samples,
                          .count = (int)chart->count,
                          .span = (int)chart->count,
                          .top = top_of(stage),
                          .fill = risk   ? FILL_WAITS
                                  : good ? FILL_SAFE
                                         : tally.fill,
                          .marks = marks,
                          .mark_count = marks_take(stage, side, marks, &fault_at)};
    if (risk && tally.fill == FILL_GONE && curve.mark_count) /* from there on it is gone */
        curve.fails_at = fault_at + 1;
    marks_fit(marks, curve.mark_count, curve.span, canvas->columns);
    char most[60];
    struct text top = TEXT(most);
    text_clear(&top);
    figures_add_value(&top, stage->model,
                      &(struct value){.unit = chart->unit, .number = curve.top});
    const struct phrase name = {name_of(stage, side, chart), STYLE_PLAIN};
    const struct phrase scale = {
        stage_print(stage, tr(stage->model->language, "scale to %s", "눈금 끝 %s"), most),
        STYLE_DIM};
    enum { ALL, HEAD, NAME, SCALE, CURVE, BOXES };
    const struct box boxes[BOXES] = {
        [HEAD] = {.across = true, .gap = 2, .rows = {1, 0, 0}},
        [NAME] = {HEAD, .columns = {1, canvas_width(name.words), 0}, .draw = text_draw,
                  .what = &name},
        [SCALE] = {HEAD, .columns = {canvas_width(scale.words), 0, 0}, .draw = text_draw,
                   .what = &scale},
        [CURVE] = {.rows = {3, 0, 1}, .draw = curve_draw, .what = &curve},
    };
    boxes_draw(boxes, BOXES, canvas);
}

void over_time_draw(struct canvas *canvas, const void *what)
{
    form_halves(*(struct stage *const *)what, canvas, false, side_draw);
}
