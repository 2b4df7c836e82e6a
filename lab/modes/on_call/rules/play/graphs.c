/*
 * Provides the four on-call graphs, which show the monitor's scrapes of the metrics that the world
 * watches.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "sim/engine/buckets.h"
#include "sim/engine/minmax.h"

#define RECENT_SCRAPE_NS (30 * SECOND_NS) /* Two scrapes at the usual interval. */
#define LAST_POINTS      512

/* Conventional titles for common metrics. Any other metric is titled with its name. */
static const struct heading {
    const char *metric;
    enum oncall_measure measure;
    struct words title;
} headings[] = {{"failed", ONCALL_ERRORS, {{"Errors", "에러"}}},
                {"refused", ONCALL_ERRORS, {{"Refused", "거절"}}},
                {"timed_out", ONCALL_ERRORS, {{"Timeouts", "타임아웃"}}},
                {"responses_5xx", ONCALL_ERRORS, {{"Errors", "에러"}}},
                {"connect_failures", ONCALL_ERRORS, {{"Connect errors", "연결 실패"}}},
                {"last_latency_p99", ONCALL_LATENCY, {{"Latency p99", "지연 시간 p99"}}},
                {"latency_p99", ONCALL_LATENCY, {{"Latency p99", "지연 시간 p99"}}},
                {"throughput", ONCALL_OTHER, {{"Throughput", "처리량"}}},
                {"acked", ONCALL_OTHER, {{"Throughput", "처리량"}}},
                {"requests", ONCALL_OTHER, {{"Requests", "요청"}}},
                {"sent", ONCALL_OTHER, {{"Requests", "요청"}}},
                {"connections", ONCALL_OTHER, {{"Connections", "커넥션"}}},
                {"cpu", ONCALL_OTHER, {{"CPU", "CPU"}}},
                {"at_risk_disk", ONCALL_OTHER, {{"Unreplicated", "미복제 쓰기"}}}};

static struct heading heading_of(const char *metric)
{
    const char *dot = strchr(metric, '.');
    for (size_t i = 0; dot && i < sizeof headings / sizeof *headings; i++)
        if (strcmp(headings[i].metric, dot + 1) == 0)
            return headings[i];
    return (struct heading){.title = {{metric, metric}}};
}

static void store_seconds(void *seconds, const struct promql_row *row)
{
    *(double *)seconds = row->value;
}

/* The p99 gauge covers only the second before a scrape, but the rates beside it cover the whole
 * interval. The histogram of that interval therefore decides the bucket. Buckets are wide, so the
 * gauge, if it has a value, gives the position within the bucket. */
static void widen_p99_to_interval(struct world *world, const char *metric,
                                  struct graph_point *point)
{
    uint32_t monitor = component_next(world, 0, KIND_MONITOR);
    int interval = parameter_find(&monitor_kind, "scrape_interval");
    uint64_t two_scrapes_ms = parameter_get(world, monitor, (unsigned)interval) * 3 / 2 / MS_NS;
    char query[PROMQL_BYTES];
    double seconds = 0;
    text_printf(&TEXT(query),
                "histogram_quantile(0.99, rate(%.*s.latency_bucket[%" PRIu64 "ms])) > 0",
                (int)strcspn(metric, "."), metric, two_scrapes_ms);
    if (!promql_evaluate(world, monitor_samples(world), query, point->at_ns, store_seconds,
                         &seconds))
        return;
    uint64_t p99_ns = (uint64_t)(seconds * (double)SECOND_NS), lower_ns = 0;
    unsigned bucket = 1;
    while (bucket_bound_ns(bucket) <= p99_ns)
        lower_ns = bucket_bound_ns(bucket++);
    if (point->has_value)
        p99_ns = min_u64(max_u64((uint64_t)point->number, lower_ns), bucket_bound_ns(bucket));
    *point = (struct graph_point){point->at_ns, true, (int64_t)p99_ns};
}

static uint32_t read_graph_points(struct world *world, const char *metric, uint64_t from_ns,
                                  uint64_t to_ns, struct graph_point *points, uint32_t max)
{
    uint32_t count = monitor_graph(world, metric, from_ns, to_ns, points, max);
    if (strcmp(metric + strcspn(metric, "."), ".last_latency_p99") == 0)
        for (uint32_t i = 0; i < count; i++)
            widen_p99_to_interval(world, metric, &points[i]);
    return count;
}

/* Gets the last scraped value of a metric. Returns false if there was no recent scrape, or if it
 * had no value. */
static bool read_last_scrape(struct world *world, const char *metric, int64_t *number)
{
    struct graph_point points[LAST_POINTS];
    uint64_t now_ns = world->now_ns,
             from_ns = now_ns > RECENT_SCRAPE_NS ? now_ns - RECENT_SCRAPE_NS : 0;
    uint32_t count = read_graph_points(world, metric, from_ns, now_ns, points, LAST_POINTS);
    if (count == 0 || !points[count - 1].has_value)
        return false;
    *number = points[count - 1].number;
    return true;
}

static bool is_cpu_graph(const struct oncall_graph *graph)
{
    const char *dot = strchr(graph->metric, '.');
    return dot && strcmp(dot, ".cpu") == 0;
}

/* Prefixes a title with its component's name if two graphs have the same title, or if the graph
 * shows a host's CPU. */
static void qualify_graph_titles(struct oncall *oncall, struct oncall_graph *graphs, uint32_t count)
{
    bool needs_prefix[ONCALL_GRAPHS] = {false};
    for (uint32_t i = 0; i < count; i++)
        needs_prefix[i] = is_cpu_graph(&graphs[i]);
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < count; k++)
            needs_prefix[i] =
                needs_prefix[i] || (k != i && strcmp(graphs[i].title, graphs[k].title) == 0);
    for (uint32_t i = 0; i < count; i++) {
        struct text heading = TEXT(oncall->headings[i]);
        if (!needs_prefix[i])
            continue;
        text_clear(&heading);
        text_add_bytes(&heading, graphs[i].metric, strcspn(graphs[i].metric, "."));
        text_printf(&heading, " %s", graphs[i].title);
        graphs[i].title = oncall->headings[i];
    }
}

uint32_t oncall_graphs(struct oncall *oncall, struct oncall_graph graphs[ONCALL_GRAPHS])
{
    struct world *world = oncall_world(oncall);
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
                                       .measure = heading_of(name).measure,
                                       .title = heading_of(name).title.in[oncall->options.language],
                                       .unit = row->unit,
                                       .is_rate = row->type == METRIC_COUNTER};
        graph->known = read_last_scrape(world, name, &graph->number);
        count++;
    }
    qualify_graph_titles(oncall, graphs, count);
    return count;
}

uint32_t oncall_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns, uint64_t to_ns,
                       struct graph_point *points, uint32_t max_count)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    if (graph >= oncall_graphs(oncall, graphs))
        return 0;
    return read_graph_points(oncall_world(oncall), graphs[graph].metric, from_ns, to_ns, points,
                             max_count);
}

void oncall_graph_value_add(struct text *to, const struct oncall_graph *graph, int64_t number)
{
    const struct value value = {.unit = (uint32_t)graph->unit, .number = number};
    if (graph->unit == UNIT_PERCENT) { /* The value is in thousandths of a percent. */
        text_add_decimal(to, (number + 50) / 100, 1);
        text_add_char(to, '%');
        return;
    }
    value_add_screen(to, &value);
    if (graph->is_rate)
        text_add(to, "/s");
}

/* --- Detecting abnormal graphs ---------------------------------------------------------------- */

#define BASELINE_WINDOW_NS    (90 * SECOND_NS)
#define NOTICEABLE_LATENCY_NS (100 * MS_NS)
#define SLOW_FACTOR           2
#define IDLE_CPU              10000 /* 10%, in thousandths of a percent. */

uint64_t graphs_fault_ns(const struct oncall *oncall)
{
    return oncall->script_event_count ? oncall->script_events[0].at_ns : 0;
}

bool graphs_find_baseline(struct oncall *oncall, const struct oncall_graph *graph, int64_t *low,
                          int64_t *high)
{
    struct graph_point points[LAST_POINTS];
    uint64_t to_ns = graphs_fault_ns(oncall),
             from_ns = to_ns > BASELINE_WINDOW_NS ? to_ns - BASELINE_WINDOW_NS : 0;
    uint32_t count =
        read_graph_points(oncall_world(oncall), graph->metric, from_ns, to_ns, points, LAST_POINTS);
    *low = INT64_MAX;
    *high = INT64_MIN;
    for (uint32_t i = 0; i < count; i++) {
        if (!points[i].has_value)
            continue;
        *low = points[i].number < *low ? points[i].number : *low;
        *high = points[i].number > *high ? points[i].number : *high;
    }
    return *low <= *high;
}

bool graphs_is_slow(struct oncall *oncall, const struct oncall_graph *graph)
{
    int64_t low, high;
    return graph->measure == ONCALL_LATENCY && graph->known &&
           graph->number >= (int64_t)NOTICEABLE_LATENCY_NS &&
           graphs_find_baseline(oncall, graph, &low, &high) && graph->number / SLOW_FACTOR > high;
}

/* Returns whether the value is within the range of the scrapes before the fault, with a margin
 * for random variation. */
static bool is_graph_normal(struct oncall *oncall, const struct oncall_graph *graph)
{
    int64_t low, high;
    const bool has_baseline = graphs_find_baseline(oncall, graph, &low, &high);
    if (!has_baseline || !graph->known)
        return !has_baseline && !graph->known;
    return graph->number >= low - low / 4 && graph->number <= high + high / 2;
}

unsigned graphs_find_abnormal(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(oncall, graphs);
    unsigned unusual = 0;
    for (uint32_t i = 0; i < count; i++)
        unusual |= (unsigned)!is_graph_normal(oncall, &graphs[i]) << i;
    return unusual;
}

/* An idle CPU that has doubled is unusual, but its graph, which goes up to 100%, looks flat. */
unsigned graphs_find_predictable(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(oncall, graphs);
    unsigned unusual = graphs_find_abnormal(oncall);
    for (uint32_t i = 0; i < count; i++)
        if (is_cpu_graph(&graphs[i]) && graphs[i].known && graphs[i].number < IDLE_CPU)
            unusual &= ~(1u << i);
    for (uint32_t i = 0; i < count; i++)
        if (unusual >> i & 1 && !is_cpu_graph(&graphs[i]))
            return unusual;
    return 0;
}
