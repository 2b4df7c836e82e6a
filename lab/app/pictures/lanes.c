/* `view: lanes`: a server's threads, queue, errors and CPU: which reaches its limit first? */
#include <string.h>

#include "lab/session/snapshot/tracks.h"
#include "lab/app/pictures/lineup.h"

#define NEARLY 20 /* a full queue has a few places free at most instants: one of so many */

enum { LANE_THREADS, LANE_QUEUE, LANE_ERRORS, LANE_CPU, LANES };

struct load {
    const char *label;
    int64_t now, most;
    uint64_t full_ns; /* when it was full first, as far as the world watches it; else TIME_NEVER */
    bool hidden;
};

static bool is_chart_of(const struct look *look, uint32_t i, const struct part *part,
                        const char *metric)
{
    const char *name = look->charts[i].name;
    return look_part_of(look, name) == part && strcmp(strchr(name, '.') + 1, metric) == 0;
}

/* The end of the first sample of a watched metric that has reached so much. */
static uint64_t reached_ns(const struct look *look, const struct part *part, const char *metric,
                           int64_t amount)
{
    for (uint32_t i = 0; i < look->chart_count; i++) {
        const struct chart *chart = &look->charts[i];
        if (!is_chart_of(look, i, part, metric))
            continue;
        for (uint32_t at = chart->first; at < chart->count; at++)
            if (chart->samples[at] >= amount && (at + 1) * chart->step_ns <= look->now_ns)
                return (at + 1) * chart->step_ns;
    }
    return TIME_NEVER;
}

static struct load load_of(const struct look *look, const struct part *part, const char *metric,
                           const char *label, int64_t most)
{
    return (struct load){label, look_number(look, part, metric), most,
                         most > 0 ? reached_ns(look, part, metric, most) : TIME_NEVER,
                         lineup_hides(look, part, metric)};
}

/* Of the last second where the world watches them, else of all requests so far. */
static void errors_take(const struct look *look, const struct part *server, struct load *load)
{
    struct track track;
    load->most = look_number(look, server, "requests");
    for (uint32_t i = 0; i < look->chart_count; i++)
        if (is_chart_of(look, i, server, "refused") && track_watched(look, i, &track)) {
            load->now = track.now;
            load->most = lineup_rate(look, server, "requests+messages_in");
        }
}

static const struct part *loads_take(const struct stage *stage, unsigned side,
                                     struct load loads[LANES])
{
    const struct look *look = stage->looks[side];
    const struct part *server = lineup_part(look, KIND_SERVER);
    const struct part *machine = server ? look_part_id(look, server->machine) : NULL;
    if (!machine)
        return NULL;
    loads[LANE_THREADS] =
        load_of(look, server, "threads_busy", tr(stage->model->language, "threads", "스레드"),
                stage_setting(stage, side, server, "maxThreads"));
    loads[LANE_QUEUE] =
        load_of(look, server, "queued", tr(stage->model->language, "queue", "대기열"),
                stage_setting(stage, side, server, "queue"));
    loads[LANE_ERRORS] =
        load_of(look, server, "refused", tr(stage->model->language, "errors", "오류"), 1);
    errors_take(look, server, &loads[LANE_ERRORS]);
    if (loads[LANE_ERRORS].full_ns < loads[LANE_QUEUE].full_ns) /* only a full queue refuses */
        loads[LANE_QUEUE].full_ns = loads[LANE_ERRORS].full_ns;
    loads[LANE_CPU] = load_of(look, machine, "cpu", "CPU", 100 * (int64_t)PERCENT_ONE);
    return server;
}

static const char *amount_words(struct stage *stage, const struct load *load, int lane)
{
    if (lane == LANE_CPU)
        return stage_print(stage, "%d %%", (int)(load->now / (int64_t)PERCENT_ONE));
    if (lane == LANE_ERRORS)
        return stage_print(stage, "%d %%", fill_cells(load->now, load->most, 100));
    return stage_print(stage, tr(stage->model->language, "%s of %s", "%s / %s"),
                       stage_count(stage, load->now), stage_count(stage, load->most));
}

static struct lane lane_of(struct stage *stage, const struct load *load, int at,
                           struct piece *piece)
{
    bool errors = at == LANE_ERRORS,
         full = errors ? load->now > 0 : load->now >= load->most - load->most / NEARLY;
    struct lane lane = {.label = {load->label, STYLE_PLAIN}, .band = {piece, 1, load->most, 0}};
    if (load->hidden) {
        *piece = (struct piece){lane.band.most = 1, FILL_HIDDEN, NULL};
        return lane;
    }
    *piece = (struct piece){load->now, errors ? FILL_GONE : full ? FILL_WAITS : FILL_MOVES, NULL};
    lane.label.style = full ? fill_style(piece->fill) : STYLE_PLAIN;
    lane.words = (struct phrase){amount_words(stage, load, at), lane.label.style};
    if (load->full_ns != TIME_NEVER)
        lane.remark = lineup_says(
            stage, errors ? STYLE_GONE : STYLE_RISK, errors ? "from %s s on" : "FULL at %s s",
            errors ? "%s초부터" : "%s초에 가득 참", (int64_t)(load->full_ns / SECOND_NS));
    else
        lane.remark.words = "              "; /* keeps its place */
    return lane;
}

/* What the server waits for in each request. */
static struct tank external_tank(struct stage *stage, unsigned side, const struct part *server)
{
    int64_t takes_ms = stage_setting(stage, side, server, "external") / (int64_t)MS_NS;
    return (struct tank){.title = tr(stage->model->language, "other API", "외부 API"),
                         .lines = {lineup_says(stage, STYLE_STRONG, "%s ms", "%s ms", takes_ms)}};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct load loads[LANES];
    struct piece pieces[LANES];
    struct lane rows[LANES];
    const struct part *server = loads_take(stage, side, loads);
    if (!server) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    for (int i = 0; i < LANES; i++)
        rows[i] = lane_of(stage, &loads[i], i, &pieces[i]);
    const struct lanes lanes = {
        .rows = rows, .count = LANES, .words_columns = stage->open ? 0 : 10};
    const struct tank tank = lineup_tank(stage, side, server);
    const struct lineup_link links[] = {
        {.frame = {tank, lineup_is_dead(&tank) ? NULL : lanes_draw, &lanes},
         .columns = {30, 56, 8}},
        {{.flows = !lineup_is_dead(&tank), .beat = stage->beat},
         {.tank = external_tank(stage, side, server)},
         {14, 0, 1},
         1}};
    bool calls = stage_setting(stage, side, server, "external") > 0;
    lineup_draw(canvas, &(struct lineup){links, calls ? 2 : 1});
}

/* Of the one that was full first; until then of the fullest. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    struct load loads[LANES];
    if (!loads_take(stage, side, loads) || stage->now.question->form == QUESTION_NUMBER)
        return false;
    const struct load *first = loads;
    for (const struct load *other = loads + 1; other < loads + LANES; other++)
        if (other->full_ns < first->full_ns ||
            (other->full_ns == first->full_ns &&
             fill_cells(other->now, other->most, 100) > fill_cells(first->now, first->most, 100)))
            first = other;
    bool full = first->full_ns != TIME_NEVER;
    *tally = (struct tally){
        true, fill_cells(first->now, first->most, 100), full ? FILL_WAITS : FILL_MOVES,
        stage_print(stage,
                    full ? tr(stage->model->language, "%% of the %s: full before all others",
                              "%% %s: 가장 먼저 가득 참")
                         : tr(stage->model->language, "%% of the %s: the fullest so far",
                              "%% %s: 지금 가장 많이 참"),
                    first->label)};
    return true;
}

const struct picture picture_lanes = {.name = "lanes", .draw = draw, .count = count};
