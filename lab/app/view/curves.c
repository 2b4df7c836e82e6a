/* Watched metrics as curves: red where a rate fell after a fault, amber where a time grew. */
#include "lab/app/view/curves.h"

#include <string.h>

#include "lab/app/figures.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/tui/widgets/boxes.h"
#include "lab/output/report/meaning.h"

#define MARKS_MOST    8
#define SPAN_STEP     40 /* samples by which the axis grows */
#define LEAST_COLUMNS 30
#define WORDS_FROM    7 /* rows: faults have their names */

struct series {
    struct track track;
    const char *title;
    bool hidden;
};

/* Rows of the user's figures over time: of requests, and of a crowd. */
static const char *const usual[2][2] = {{"acked", "last_latency_p99"},
                                        {"connections", "deliveries"}};

int curves_count(const struct stage *stage)
{
    const struct look *look = stage->looks[0];
    return look->chart_count ? (int)look->chart_count : look_user(look) ? 2 : 0;
}

static bool series_take(struct stage *stage, unsigned side, int at, struct series *series)
{
    const struct look *look = stage->looks[side];
    const struct part *user = look_user(look);
    *series = (struct series){0};
    if ((uint32_t)at < look->chart_count) {
        const struct chart *chart = &look->charts[at];
        const struct figure *now = look_figure(look, chart->name);
        series->track = (struct track){.chart = chart, .unit = chart->unit};
        series->track.known = now ? now->known && !now->counting
                                  : track_mean(&series->track, 0, look->now_ns, &series->track.now);
        series->track.now = now ? now->value.number : series->track.now;
        series->title = chart->name;
        series->hidden = chart->hidden;
        return true;
    }
    if (look->chart_count || !user ||
        !track_named(look, user, usual[user->stays][at], &series->track))
        return false;
    const struct over_time *row = catalog[user->kind]->over_time;
    while (strcmp(row->metric, usual[user->stays][at]) != 0)
        row++;
    if (series->track.grows) /* of the very last second, as CAPACITY is */
        series->track.now = look_number(look, user, "throughput");
    series->title = stage_print(stage, "%s: %s", user->name, row->words[stage->model->language]);
    return true;
}

static int64_t top_of(const struct track *track)
{
    int64_t top = track->known ? track->now : 0, value;
    for (uint32_t i = track->chart->first; i < track->chart->count; i++)
        if (track_at(track, i, &value) && value > top)
            top = value;
    return top;
}

/* One curve with its words. */
struct drawn {
    struct stage *stage;
    unsigned side;
    int at;
};

/* The faults of this case; the time of the first. */
static uint64_t marks_take(const struct drawn *drawn, const struct chart *chart, bool named,
                           struct curve_mark marks[MARKS_MOST], int *count)
{
    const struct model *model = drawn->stage->model;
    uint64_t first_ns = TIME_NEVER;
    for (uint32_t i = 0; i < model->news_count && *count < MARKS_MOST; i++) {
        const struct news *news = &model->news[i];
        char words[120];
        struct text event = TEXT(words);
        if (!(trace_roles(news->what) & TRACE_IS_FAULT) ||
            !stage_has_news(drawn->stage, drawn->side, news))
            continue;
        first_ns = news->time_ns < first_ns ? news->time_ns : first_ns;
        trace_event_add(&event, news->what, news->whom, model->language);
        marks[(*count)++] = (struct curve_mark){
            (int)(news->time_ns / chart->step_ns),
            named ? stage_print(drawn->stage, "%s %s", news->who, words) : NULL};
    }
    return first_ns;
}

static void plot_draw(struct canvas *canvas, const struct drawn *drawn, const struct track *track,
                      int64_t top)
{
    static const enum fill fills[] = {
        [MEANING_MOVES] = FILL_MOVES, [MEANING_WAITS] = FILL_WAITS, [MEANING_GONE] = FILL_GONE};
    const struct chart *chart = track->chart;
    int64_t samples[LOOK_SAMPLES], before = 0;
    uint8_t kinds[LOOK_SAMPLES];
    struct curve_mark marks[MARKS_MOST];
    struct curve curve = {.samples = samples,
                          .fills = kinds,
                          .count = (int)chart->count,
                          .span = (int)(chart->count / SPAN_STEP + 1) * SPAN_STEP,
                          .top = top,
                          .marks = marks};
    uint64_t fault_ns =
        marks_take(drawn, chart, canvas->rows >= WORDS_FROM, marks, &curve.mark_count);
    uint64_t now_ns = drawn->stage->looks[drawn->side]->now_ns;
    enum meaning meaning = meaning_of(chart->name);
    if (fault_ns != TIME_NEVER)
        track_mean(track, 3 * SECOND_NS, fault_ns, &before);
    for (uint32_t i = 0; i < chart->count; i++) {
        bool after = (i + 1) * chart->step_ns > fault_ns, ahead = i * chart->step_ns > now_ns;
        if (!track_at(track, i, &samples[i]))
            samples[i] = -1;
        kinds[i] = (uint8_t)(ahead ? FILL_OVER
                                   : fills[meaning_after(meaning, track->unit, after ? before : 0,
                                                         samples[i])]);
        if (samples[i] == 0 && meaning == MEANING_GONE) /* nothing is lost */
            kinds[i] = FILL_MOVES;
    }
    curve_draw(canvas, &curve);
}

static const char *value_words(struct stage *stage, const struct track *track, int64_t number)
{
    char words[60];
    struct text text = TEXT(words);
    text_clear(&text);
    figures_add_track(&text, stage->model, track, number);
    return stage_print(stage, "%s", words);
}

/* Its name, what it is now and, where that has room, the top of the scale; below that the curve. */
static void one_draw(struct canvas *canvas, const void *what)
{
    const struct drawn *drawn = what;
    struct stage *stage = drawn->stage;
    struct series series, other;
    struct canvas plot;
    if (!series_take(stage, drawn->side, drawn->at, &series))
        return;
    const char *now = series.hidden        ? "?"
                      : series.track.known ? value_words(stage, &series.track, series.track.now)
                                           : "-";
    int room = canvas->columns - canvas_width(now) - 2;
    if (canvas_width(series.title) > room && strstr(series.title, ": ")) /* without whose it is */
        series.title = strstr(series.title, ": ") + 2;
    int column = canvas_write(canvas, 0, 0, room, STYLE_DIM, series.title);
    column =
        canvas_write(canvas, 0, column + 2, 0, series.hidden ? STYLE_GUESS : STYLE_STRONG, now);
    if (series.hidden || !canvas_init(&plot, canvas->rows - 1, canvas->columns))
        return;
    int64_t top = top_of(&series.track);
    if (stage->sides > 1 && series_take(stage, !drawn->side, drawn->at, &other) &&
        top_of(&other.track) > top)
        top = top_of(&other.track);
    const char *scale = stage_print(stage, stage_say(stage, WORD_CHART_TOP),
                                    value_words(stage, &series.track, top));
    if (top > 0 && column + 2 + canvas_width(scale) <= canvas->columns)
        canvas_write(canvas, 0, canvas->columns - canvas_width(scale), 0, STYLE_DIM, scale);
    plot.ascii = canvas->ascii;
    plot_draw(&plot, drawn, &series.track, top);
    canvas_paste(canvas, 1, 0, &plot);
    canvas_release(&plot);
}

void curves_draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    int count = curves_count(stage), across = canvas->columns >= 2 * LEAST_COLUMNS + 3 ? 2 : 1;
    int room = (canvas->rows + 1) / (CURVES_LEAST_ROWS + 1), used = 1;
    struct drawn drawn[LOOK_CHARTS];
    struct box boxes[1 + 2 * LOOK_CHARTS] = {{.gap = 1}};
    across = count * (WORDS_FROM + 1) <= canvas->rows || count == 1 ? 1 : across;
    for (int i = 0, row = 0; i < count && i < room * across; i++) {
        if (i % across == 0)
            boxes[row = used++] = (struct box){.across = true, .gap = 3, .rows = {1, 0, 1}};
        drawn[i] = (struct drawn){stage, side, i};
        boxes[used++] = (struct box){row, .columns = {(canvas->columns + 3) / across - 3, 0, 0},
                                     .draw = one_draw, .what = &drawn[i]};
    }
    boxes_draw(boxes, used, canvas);
}
