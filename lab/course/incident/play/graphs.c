/* The four graphs: what the monitor scraped of the metrics that the world watches. */
#include "lab/course/incident/play/call_state.h"

#include <string.h>

#define LAST_NS     (30 * SECOND_NS) /* two of the usual scrapes */
#define LAST_POINTS 512

/* Headings as an engineer says them; another metric has its own name. */
static const struct {
    const char *metric;
    const struct words *word;
} headings[] = {{"failed", WORD_CALL_GRAPH_ERRORS},
                {"refused", WORD_CALL_GRAPH_REFUSED},
                {"timed_out", WORD_CALL_GRAPH_TIMED_OUT},
                {"responses_5xx", WORD_CALL_GRAPH_ERRORS},
                {"last_latency_p99", WORD_CALL_GRAPH_P99},
                {"latency_p99", WORD_CALL_GRAPH_P99},
                {"throughput", WORD_CALL_GRAPH_ANSWERS},
                {"acked", WORD_CALL_GRAPH_ANSWERS},
                {"requests", WORD_CALL_GRAPH_REQUESTS},
                {"sent", WORD_CALL_GRAPH_REQUESTS},
                {"connections", WORD_CALL_GRAPH_CONNECTIONS},
                {"cpu", WORD_CALL_GRAPH_CPU},
                {"connect_failures", WORD_CALL_GRAPH_NO_CONNECT},
                {"at_risk_disk", WORD_CALL_GRAPH_NOT_COPIED}};

static const char *heading(const struct oncall *oncall, const char *metric)
{
    const char *dot = strchr(metric, '.');
    for (size_t i = 0; dot && i < sizeof headings / sizeof *headings; i++)
        if (strcmp(headings[i].metric, dot + 1) == 0)
            return call_words(oncall, headings[i].word);
    return metric;
}

/* The last scrape of a metric; false: there was none lately, or it had no answer. */
static bool scraped_last(struct world *world, const char *metric, int64_t *number)
{
    struct scraped points[LAST_POINTS];
    uint64_t now_ns = world->now_ns, from_ns = now_ns > LAST_NS ? now_ns - LAST_NS : 0;
    uint32_t count = monitor_graph(world, metric, from_ns, now_ns, points, LAST_POINTS);
    if (count == 0 || !points[count - 1].known)
        return false;
    *number = points[count - 1].number;
    return true;
}

static bool is_of_machine(const struct oncall_graph *graph)
{
    const char *dot = strchr(graph->metric, '.');
    return dot && strcmp(dot, ".cpu") == 0;
}

/* Two graphs of errors are told apart by their parts; a CPU is a machine's. */
static void headings_part(struct oncall *oncall, struct oncall_graph *graphs, uint32_t count)
{
    bool twice[ONCALL_GRAPHS] = {false};
    for (uint32_t i = 0; i < count; i++)
        twice[i] = is_of_machine(&graphs[i]);
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < count; k++)
            twice[i] = twice[i] || (k != i && strcmp(graphs[i].words, graphs[k].words) == 0);
    for (uint32_t i = 0; i < count; i++) {
        struct text heading = TEXT(oncall->headings[i]);
        if (!twice[i])
            continue;
        text_clear(&heading);
        text_add_bytes(&heading, graphs[i].metric, strcspn(graphs[i].metric, "."));
        text_add_char(&heading, ' ');
        text_add(&heading, graphs[i].words);
        graphs[i].words = oncall->headings[i];
    }
}

uint32_t oncall_graphs(struct oncall *oncall, struct oncall_graph graphs[ONCALL_GRAPHS])
{
    struct world *world = call_world(oncall);
    uint32_t count = 0;
    const char *name;
    for (uint32_t i = 0;
         count < ONCALL_GRAPHS && (name = session_watched_name(oncall->session, i)) != NULL; i++) {
        struct metric_ref metric;
        struct error error;
        if (!world_metric(world, name, &metric, &error))
            continue;
        const struct metric *row = world_metric_row(world, metric);
        struct oncall_graph *graph = &graphs[count];
        *graph = (struct oncall_graph){.metric = name,
                                       .words = heading(oncall, name),
                                       .unit = row->unit,
                                       .rate = row->type == METRIC_COUNTER};
        graph->known = scraped_last(world, name, &graph->number);
        count++;
    }
    headings_part(oncall, graphs, count);
    return count;
}

uint32_t oncall_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns, uint64_t to_ns,
                       struct scraped *points, uint32_t most)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    if (graph >= oncall_graphs(oncall, graphs))
        return 0;
    return monitor_graph(call_world(oncall), graphs[graph].metric, from_ns, to_ns, points, most);
}

void oncall_figure_add(struct text *to, const struct oncall_graph *graph, int64_t number)
{
    const struct value value = {.unit = (uint32_t)graph->unit, .number = number};
    value_add_screen(to, &value);
    if (graph->rate)
        text_add(to, "/s");
}

/* --- what is normal --------------------------------------------------------------------------- */

#define USUAL_NS (90 * SECOND_NS)

uint64_t graphs_fault_ns(const struct oncall *oncall)
{
    return oncall->happened_count ? oncall->happened[0].at_ns : 0;
}

/* Normal is what the scrapes before the fault had, and a margin around it for chance. */
static bool is_usual(struct oncall *oncall, const struct oncall_graph *graph)
{
    struct scraped points[LAST_POINTS];
    uint64_t to_ns = graphs_fault_ns(oncall), from_ns = to_ns > USUAL_NS ? to_ns - USUAL_NS : 0;
    uint32_t count =
        monitor_graph(call_world(oncall), graph->metric, from_ns, to_ns, points, LAST_POINTS);
    int64_t low = INT64_MAX, high = INT64_MIN;
    for (uint32_t i = 0; i < count; i++) {
        if (!points[i].known)
            continue;
        low = points[i].number < low ? points[i].number : low;
        high = points[i].number > high ? points[i].number : high;
    }
    if (low > high || !graph->known)
        return low > high && !graph->known;
    return graph->number >= low - low / 4 && graph->number <= high + high / 2;
}

unsigned graphs_unusual(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(oncall, graphs);
    unsigned unusual = 0;
    for (uint32_t i = 0; i < count; i++)
        unusual |= (unsigned)!is_usual(oncall, &graphs[i]) << i;
    return unusual;
}

unsigned graphs_to_bet_on(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(oncall, graphs);
    unsigned unusual = graphs_unusual(oncall);
    for (uint32_t i = 0; i < count; i++)
        if (unusual >> i & 1 && !is_of_machine(&graphs[i]))
            return unusual;
    return 0;
}
