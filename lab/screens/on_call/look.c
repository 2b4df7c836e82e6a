/* Reads the alerts and what the monitor scraped; LOST, LATENCY and CAPACITY follow from that alone.
 */
#include "lab/screens/on_call/seen.h"

#include <string.h>
#include "lab/screens/on_call/screen.h"
#include "lab/screens/on_call/words.h"

#define POINTS_MOST 400

static const char *figure_of(const struct oncall_graph *graph, int64_t number)
{
    char words[80] = "";
    struct text text = TEXT(words);
    oncall_figure_add(&text, graph, number);
    return inside_print("%s", words);
}

/* Those that fire or are pending; with none a word that all is quiet. */
static void take_alerts(const struct model *model, struct table *table)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_alert alerts[ALERTS_MOST];
    uint32_t count = oncall_alerts(oncall, alerts, ALERTS_MOST);
    table->columns[1].share.least = 16;
    table->columns[3].share = (struct share){10, 0, 1};
    table->columns[4].right = true;
    for (const struct oncall_alert *alert = alerts; alert < alerts + count; alert++) {
        bool fires = alert->state == ALERT_FIRING, burns = fires && alert->pages_people;
        if (alert->state == ALERT_INACTIVE)
            continue;
        struct entry *row = inside_row(table);
        row[0] = inside_words(burns ? STYLE_GONE : STYLE_DIM, burns ? "!" : ".");
        row[1] = inside_words(burns ? STYLE_STRONG : STYLE_PLAIN, alert->name);
        row[2] = inside_words(
            burns ? STYLE_GONE : STYLE_PLAIN,
            inside_print("%s %s", model_say(model, fires ? WORD_CALL_FIRING : WORD_CALL_PENDING),
                         alert->since_ns == TIME_NEVER
                             ? ""
                             : inside_clock(oncall_now(oncall) - alert->since_ns, 0)));
        row[3] = (struct entry){.draw = shortened_draw,
                                .what = inside_keep(&(struct phrase){alert->condition, STYLE_DIM},
                                                    sizeof(struct phrase))};
        const char *what =
            model_say(model, alert->pages_people ? WORD_CALL_PAGES : WORD_CALL_TICKET);
        if (model->columns < CANVAS_LARGE_COLUMNS) /* the rule needs the room: "ticket" */
            what = inside_print("%.*s", (int)strcspn(what, ","), what);
        row[4] = inside_words(STYLE_PLAIN, what);
    }
    if (!table->count)
        *inside_row(table) =
            (struct entry){model_say(model, WORD_CALL_ALL_QUIET), STYLE_SAFE, .runs_on = true};
}

/* --- graphs ----------------------------------------------------------------------------------- */

struct scrapes {
    uint64_t from_ns, each_ns;
};

/* A sample is a scrape: how far apart the last two are.  They stand still while time goes on. */
static struct scrapes scrapes_of(struct oncall *oncall)
{
    struct scraped points[POINTS_MOST];
    uint64_t now_ns = oncall_now(oncall), recent_ns = 300 * SECOND_NS;
    uint32_t count = oncall_points(oncall, 0, now_ns > recent_ns ? now_ns - recent_ns : 0, now_ns,
                                   points, POINTS_MOST);
    uint64_t each_ns =
        count < 2 ? 15 * SECOND_NS : points[count - 1].at_ns - points[count - 2].at_ns;
    uint64_t past = now_ns / each_ns;
    return (struct scrapes){past >= SCRAPES ? (past - SCRAPES + 1) * each_ns : 0, each_ns};
}

static void take_samples(struct scrapes scrapes, const struct scraped *points, uint32_t count,
                         int64_t samples[SCRAPES], int64_t *top)
{
    for (int i = 0; i < SCRAPES; i++)
        samples[i] = -1;
    for (const struct scraped *point = points; point < points + count; point++) {
        uint64_t at = (point->at_ns - scrapes.from_ns) / scrapes.each_ns;
        if (!point->known || at >= SCRAPES)
            continue;
        samples[at] = point->number;
        *top = point->number > *top ? point->number : *top;
    }
}

static void take_graph(const struct model *model, struct scrapes scrapes,
                       const struct oncall_graph *graph, uint32_t at, struct graph_seen *seen)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct scraped points[POINTS_MOST];
    uint64_t now_ns = oncall_now(oncall);
    uint32_t count = oncall_points(oncall, at, scrapes.from_ns, now_ns, points, POINTS_MOST);
    take_samples(scrapes, points, count, seen->now, &seen->top);
    count = oncall_knows(oncall)
                ? oncall_points_before(oncall, at, scrapes.from_ns, now_ns, points, POINTS_MOST)
                : 0;
    take_samples(scrapes, points, count, seen->before, &seen->top);
    inside_add(&seen->head, STYLE_ACTION, inside_print("%u ", at + 1));
    inside_add(&seen->head, STYLE_STRONG, inside_print("%s  ", graph->words));
    inside_add(&seen->head, STYLE_PLAIN,
               inside_print("%s  ", graph->known ? figure_of(graph, graph->number)
                                                 : model_say(model, WORD_CALL_NO_VALUE)));
    if (seen->top > 0)
        inside_add(&seen->head, STYLE_DIM,
                   inside_print(model_say(model, WORD_CHART_TOP), figure_of(graph, seen->top)));
}

static void take_marks(struct oncall *oncall, struct scrapes scrapes, struct phrase marks[SCRAPES])
{
    for (uint32_t i = 0; i < oncall_said_count(oncall); i++) {
        const struct oncall_said said = oncall_said(oncall, i);
        uint64_t at = (said.at_ns - scrapes.from_ns) / scrapes.each_ns;
        if (said.at_ns < scrapes.from_ns || at >= SCRAPES || marks[at].words)
            continue;
        if (said.kind == ONCALL_PAGED)
            marks[at] = (struct phrase){"!", STYLE_GONE};
        else if (said.changes)
            marks[at] = (struct phrase){"^", STYLE_ACTION};
    }
}

/* --- the vitals ------------------------------------------------------------------------------- */

enum vital { LOST, LATENCY, CAPACITY };
static const char *const labels[FACTS_MOST][2] = {
    {"LOST", "유실"}, {"LATENCY", "지연"}, {"CAPACITY", "처리량"}};

/* The metrics that tell of each, the most telling first. */
static const struct {
    enum vital vital;
    const char *metric, *en, *ko;
} tellers[] = {{LOST, "failed", "%s fail", "%s 실패"},
               {LOST, "responses_5xx", "%s fail", "%s 실패"},
               {LOST, "refused", "%s refused", "%s 거절"},
               {LOST, "timed_out", "%s time out", "%s 타임아웃"},
               {LOST, "connect_failures", "%s fail", "%s 연결 실패"},
               {LATENCY, "last_latency_p99", "%s", "%s"},
               {LATENCY, "latency_p99", "%s", "%s"},
               {CAPACITY, "throughput", "%s", "%s"},
               {CAPACITY, "acked", "%s", "%s"},
               {CAPACITY, "sent", "%s asked", "%s 요청"},
               {CAPACITY, "requests", "%s asked", "%s 요청"},
               {CAPACITY, "connections", "%s open", "연결 %s개"}};

static bool tells(const struct oncall_graph *graph, size_t teller, enum vital vital)
{
    const char *dot = strchr(graph->metric, '.');
    return tellers[teller].vital == vital && dot && strcmp(dot + 1, tellers[teller].metric) == 0;
}

static enum fill fill_of(const struct oncall_graph *graph)
{
    for (size_t i = 0; i < sizeof tellers / sizeof *tellers; i++)
        if (tells(graph, i, LOST))
            return FILL_GONE;
    return FILL_MOVES;
}

/* Of all graphs of one metric: the sum, of latencies the largest.  What nobody scrapes is not
 * known. */
static struct phrase vital_of(const struct stage *stage, const struct oncall_graph *graphs,
                              int count, enum vital vital)
{
    for (size_t i = 0; i < sizeof tellers / sizeof *tellers; i++) {
        const struct oncall_graph *found = NULL;
        int64_t number = 0;
        for (const struct oncall_graph *graph = graphs; graph < graphs + count; graph++) {
            if (!tells(graph, i, vital))
                continue;
            if (!graph->known)
                return (struct phrase){stage_say(stage, WORD_CALL_NO_VALUE), STYLE_RISK};
            number = vital != LATENCY         ? number + graph->number
                     : graph->number > number ? graph->number
                                              : number;
            found = graph;
        }
        if (found)
            return (struct phrase){
                inside_print(tr(stage->model->language, tellers[i].en, tellers[i].ko),
                             figure_of(found, number)),
                vital == LOST && number > 0 ? STYLE_GONE : STYLE_PLAIN};
    }
    return (struct phrase){tr(stage->model->language, "no graph", "그래프 없음"), STYLE_DIM};
}

void call_look(const struct model *model, struct call_seen *seen)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_graph graphs[ONCALL_GRAPHS];
    const struct scrapes scrapes = scrapes_of(oncall);
    memset(seen, 0, sizeof *seen);
    seen->stage = inside_take(model);
    seen->graph_count = (int)oncall_graphs(oncall, graphs);
    take_alerts(model, &seen->alerts);
    for (int i = 0; i < seen->graph_count; i++) {
        take_graph(model, scrapes, &graphs[i], (uint32_t)i, &seen->graphs[i]);
        seen->graphs[i].fill = fill_of(&graphs[i]);
    }
    take_marks(oncall, scrapes, seen->marks);
    unsigned seconds = (unsigned)((oncall_now(oncall) - scrapes.from_ns) / SECOND_NS);
    seen->axis = seen->minutes =
        seconds < 60 ? inside_print(tr(model->language, "the last %u s", "지난 %u초"), seconds)
                     : inside_print(model_say(model, WORD_CALL_LAST_MINUTES), seconds / 60);
    if (oncall_knows(oncall))
        seen->axis = inside_print("%s   %s", model_say(model, WORD_CALL_BEFORE_DIM), seen->axis);
    for (int i = 0; i < FACTS_MOST; i++)
        seen->vitals[i] =
            (struct fact){tr(seen->stage->model->language, labels[i][0], labels[i][1]),
                          vital_of(seen->stage, graphs, seen->graph_count, (enum vital)i)};
    call_look_parts(model, seen);
}
