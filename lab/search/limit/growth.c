/* Samples the resources that can fill up during a run, and extrapolates them.  See growth.h. */
#include "lab/search/limit/growth.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/search/limit/trial_pool.h"
#include "sim/engine/container.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/tcp/tcp_state.h"
#include "sim/redis/store.h"
#include "sim/server/server.h"

#define GROWTH_SAMPLES_MIN       8
#define GROWTH_SAMPLES_MAX       48
#define GROWTH_HORIZON_NS        (3600 * SECOND_NS)
#define GROWTH_DIRTY_PERCENT     20 /* This is the default of Linux's vm.dirty_ratio. */
#define GROWTH_LATENCY_STEP_NS   (5 * MS_NS)
#define GROWTH_DISK_BUSY_PERCENT 90

struct growth_series {
    uint32_t owner;
    enum growth_resource resource;
    int64_t capacity;
    int64_t samples[GROWTH_SAMPLES_MAX];
};

/* --- Sampling --------------------------------------------------------------------------------- */

static void growth_record(struct growth *growth, uint32_t owner, enum growth_resource resource,
                          int64_t used, int64_t capacity)
{
    uint32_t index = 0;
    while (index < growth->series_count &&
           (growth->series[index].owner != owner || growth->series[index].resource != resource))
        index++;
    if (index == growth->series_count) {
        growth->series = xrealloc(growth->series, ++growth->series_count * sizeof *growth->series);
        growth->series[index] = (struct growth_series){.owner = owner, .resource = resource};
    }
    growth->series[index].capacity = capacity;
    growth->series[index].samples[growth->sample_count] = used;
}

static void growth_sample_host(struct growth *growth, struct world *world, uint32_t id)
{
    int64_t free_bytes =
        (int64_t)parameter_get(world, id, MACHINE_RAM) - metric_by_name(world, id, "ram_used");
    int64_t max_dirty = (int64_t)parameter_get(world, id, MACHINE_DIRTY_BYTES);
    growth_record(growth, id, GROWTH_DIRTY_PAGES, metric_by_name(world, id, "page_cache_dirty"),
                  max_dirty ? max_dirty : free_bytes / 100 * GROWTH_DIRTY_PERCENT);
    int64_t transmit = metric_by_name(world, id, "network_transmit_credit");
    int64_t receive = metric_by_name(world, id, "network_receive_credit");
    /* Credits fall towards zero, so their negative grows like any other resource. */
    growth_record(growth, id, GROWTH_NETWORK_CREDITS, transmit < receive ? -transmit : -receive, 0);
}

static void growth_sample_ports(struct growth *growth, const struct limit_setup *setup,
                                struct world *world, uint32_t process)
{
    struct resource_list list = {0};
    uint32_t host = component_at(world, process)->machine;
    if (parameter_get(world, host, MACHINE_TCP_TW_REUSE) == 1)
        return;
    tcp_ports_resource(world, process, NULL, &list);
    /* The search widens the load generator's range, but a run of the user's file does not. */
    bool is_widened = strcmp(component_at(world, host)->name, setup->ports.component) == 0;
    growth_record(growth, host, is_widened ? GROWTH_GENERATOR_PORTS : GROWTH_PORTS,
                  (int64_t)list.items[0].used,
                  (int64_t)(is_widened ? setup->original_ports : list.items[0].limit));
}

/* A JVM touches more and more of its heap, but stops at -Xmx.  If the whole heap fits in the memory
 * of `owner`, a host or a container, it counts from the start and so does not look like a leak. */
static void growth_sample_memory(struct growth *growth, struct world *world, uint32_t owner,
                                 uint64_t used, uint64_t capacity)
{
    uint64_t reserved = used;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;) {
        struct server_walls limits;
        if (id != owner && component_at(world, id)->machine != owner)
            continue;
        server_walls_of(world, id, &limits);
        uint64_t heap = limits.of[WALL_HEAP].limit;
        if (heap < capacity && heap > limits.memory.heap_resident)
            reserved += heap - limits.memory.heap_resident;
        /* The heap's own growth levels off, and would hide that of the compression buffers. */
        if (id != owner && limits.memory.native && used < capacity &&
            !container_setting(world, id, CONTAINER_MEMORY))
            growth_record(growth, id, GROWTH_MEMORY, (int64_t)limits.memory.native,
                          (int64_t)(limits.memory.native + capacity - used));
    }
    growth_record(growth, owner, GROWTH_MEMORY, (int64_t)(reserved < capacity ? reserved : used),
                  (int64_t)capacity);
}

static void growth_sample_resources(struct growth *growth, struct world *world, uint32_t id)
{
    static const enum growth_resource fillable[RESOURCE_TYPES] = {
        [RESOURCE_CONNECTIONS] = GROWTH_CONNECTIONS,
        [RESOURCE_FILES] = GROWTH_FILES,
        [RESOURCE_QUEUE] = GROWTH_QUEUE,
        [RESOURCE_HEAP] = GROWTH_HEAP,
        [RESOURCE_DISK_SPACE] = GROWTH_DISK_SPACE};
    struct resource_list list;
    uint64_t container_bytes = container_setting(world, id, CONTAINER_MEMORY);
    component_resources(world, id, &list);
    resource_add(&list, (struct resource){.type = RESOURCE_MEMORY,
                                          .used = container_bytes ? memory_of(world, id) : 0,
                                          .limit = container_bytes});
    const struct resource *memory = NULL;
    for (const struct resource *item = list.items; item < list.items + list.count; item++)
        if (item->type == RESOURCE_MEMORY && (!memory || item->limit < memory->limit))
            memory = item;
        else if (fillable[item->type] != GROWTH_NONE)
            growth_record(growth, id, fillable[item->type], (int64_t)item->used,
                          (int64_t)item->limit);
    if (memory)
        growth_sample_memory(growth, world, id, memory->used, memory->limit);
}

/* The messages of WebSocket and location users do not count as in flight, and they can wait
 * anywhere. Their latency is used in place of their number, in steps that are coarse enough to
 * hide jitter. */
static int64_t growth_measure_pending(struct world *world, uint32_t client)
{
    if (!goals_has_ws_users(world, client))
        return metric_by_name(world, client, "in_flight");
    return 1 + metric_by_name(world, client, "last_latency_p99") / (int64_t)GROWTH_LATENCY_STEP_NS;
}

/* Keeps every second sample, so that a run of any length fits. */
static void growth_downsample(struct growth *growth)
{
    growth->sample_count /= 2;
    growth->interval_ns *= 2;
    for (uint32_t i = 0; i < growth->series_count; i++) {
        int64_t *samples = growth->series[i].samples;
        for (uint32_t k = 0; k < GROWTH_SAMPLES_MAX; k++)
            samples[k] = k < growth->sample_count ? samples[2 * k + 1] : 0;
    }
}

void growth_sample(struct growth *growth, const struct limit_setup *setup, struct world *world,
                   uint64_t measured_ns)
{
    int64_t pending = 0;
    if (!growth->interval_ns)
        growth->interval_ns = measured_ns;
    if (measured_ns < (growth->sample_count + 1) * growth->interval_ns)
        return;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        enum kind_id kind = (enum kind_id)component_at(world, id)->kind;
        if (kind == KIND_MACHINE)
            growth_sample_host(growth, world, id);
        else if (component_is_process(world, id))
            growth_sample_ports(growth, setup, world, id);
        if (kind == KIND_CLIENT)
            pending += growth_measure_pending(world, id);
        else
            growth_sample_resources(growth, world, id);
        if (kind == KIND_SERVER)
            pending += metric_by_name(world, id, "queued");
    }
    growth_record(growth, 0, GROWTH_LATENCY, pending, 0);
    if (++growth->sample_count == GROWTH_SAMPLES_MAX)
        growth_downsample(growth);
}

void growth_release(struct growth *growth)
{
    free(growth->series);
    *growth = (struct growth){0};
}

/* --- Predicting ------------------------------------------------------------------------------- */

struct growth_range {
    int64_t min, max;
};

/* Returns the extremes of `length` quarters of the run, leaving out the last `skipped` ones. */
static struct growth_range growth_find_range(const struct growth *growth,
                                             const struct growth_series *series, uint32_t skipped,
                                             uint32_t length)
{
    uint32_t quarter = growth->sample_count / 4, end = growth->sample_count - skipped * quarter;
    struct growth_range range = {INT64_MAX, INT64_MIN};
    for (uint32_t i = end - length * quarter; i < end; i++) {
        if (series->samples[i] < range.min)
            range.min = series->samples[i];
        if (series->samples[i] > range.max)
            range.max = series->samples[i];
    }
    return range;
}

/* Returns the growth per nanosecond, or 0 if it levels off.  Each quarter counts with its minimum,
 * because bursts and garbage come and go. */
static double growth_compute_slope(const struct growth *growth, const struct growth_series *series)
{
    int64_t third = growth_find_range(growth, series, 1, 1).min;
    int64_t earlier = third - growth_find_range(growth, series, 2, 1).min;
    int64_t later = growth_find_range(growth, series, 0, 1).min - third;
    uint64_t half_ns = growth->interval_ns * 2 * (growth->sample_count / 4);
    return earlier > 0 && later * 2 > earlier ? (double)(earlier + later) / (double)half_ns : 0;
}

/* Returns whether the kernel will free the resource fast enough, although it has not started to
 * yet. */
static bool growth_is_bounded(const struct growth_series *series, struct world *world, double slope)
{
    if (series->resource == GROWTH_PORTS || series->resource == GROWTH_GENERATOR_PORTS)
        return slope * (double)TCP_TIME_WAIT_NS < (double)series->capacity * 0.95;
    if (series->resource != GROWTH_DIRTY_PAGES)
        return false;
    uint64_t bandwidth = parameter_get(world, series->owner, MACHINE_DISK_BANDWIDTH);
    return slope * (double)SECOND_NS < (double)bandwidth &&
           metric_by_name(world, series->owner, "disk_busy") <
               (int64_t)(GROWTH_DISK_BUSY_PERCENT * PERCENT_ONE);
}

static void growth_keep_earliest(struct growth_forecast *forecast, enum growth_resource resource,
                                 const char *owner, double after_ns)
{
    if (after_ns >= (double)(forecast->resource ? forecast->after_ns : GROWTH_HORIZON_NS))
        return;
    forecast->resource = resource;
    forecast->after_ns = after_ns > (double)SECOND_NS ? (uint64_t)after_ns : SECOND_NS;
    text_add(&TEXT_CLEARED(forecast->owner), owner);
}

/* Returns the p99 that the goals allow, or 0 if they set no limit. */
static uint64_t growth_find_latency_goal_ns(const struct goals *goals, const struct world *world)
{
    uint64_t goal_ns = 0;
    for (uint32_t i = 0; i < goals->count; i++) {
        uint64_t limit_ns = goal_p99_limit_ns(&goals->custom[i].parsed);
        if (limit_ns && (!goal_ns || limit_ns < goal_ns))
            goal_ns = limit_ns;
    }
    for (uint32_t id = 0; !goals->count && (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if ((uint64_t)goals_max_p99_ns(world, id) > goal_ns)
            goal_ns = (uint64_t)goals_max_p99_ns(world, id);
    return goal_ns;
}

/* Latency is proportional to the pending requests (Little's law), so their variation shows how much
 * of it is queueing.  A queue grows in proportion to the time in an overloaded system, and with the
 * square root of the time in one that is exactly saturated. */
static void growth_predict_latency(const struct growth *growth, const struct growth_series *pending,
                                   double p99_ns, double goal_ns, struct growth_forecast *forecast)
{
    struct growth_range range = growth_find_range(growth, pending, 0, 3);
    struct growth_range last = growth_find_range(growth, pending, 0, 1);
    if (range.max == range.min)
        return;
    double run_ns = (double)(growth->sample_count * growth->interval_ns);
    double queueing_ns = p99_ns * (double)(range.max - range.min) / (double)range.max;
    double allowed = (goal_ns - p99_ns + queueing_ns) / queueing_ns;
    bool grows = last.min > growth_find_range(growth, pending, 3, 1).max;
    forecast->is_latency_at_risk =
        goal_ns == 0 || grows || allowed < 1 || allowed * allowed * run_ns < (double)LIMIT_SOAK_NS;
    double slope = growth_compute_slope(growth, pending);
    if (grows && slope > 0 && goal_ns > p99_ns && !growth_runs_out_soon(forecast))
        growth_keep_earliest(forecast, GROWTH_LATENCY, "",
                             run_ns + (goal_ns / p99_ns - 1) * (double)last.max / slope);
}

/* Copy-on-write can double the memory of Redis while it saves, and no trend predicts that. */
static bool growth_fork_may_exhaust_memory(struct world *world, uint32_t redis)
{
    if (!parameter_text(world, redis, STORE_SAVE)[0] &&
        !parameter_get(world, redis, STORE_APPENDONLY))
        return false;
    uint32_t host = component_at(world, redis)->machine;
    uint64_t bytes = memory_of(world, redis);
    uint64_t container_bytes = container_setting(world, redis, CONTAINER_MEMORY);
    return (container_bytes && 2 * bytes > container_bytes) ||
           (uint64_t)metric_by_name(world, host, "ram_used") + bytes >
               parameter_get(world, host, MACHINE_RAM);
}

struct growth_forecast growth_predict(const struct growth *growth, const struct goals *goals,
                                      struct world *world, int64_t p99_ns)
{
    struct growth_forecast forecast = {0};
    const struct growth_series *pending = NULL;
    /* Under a `spike` or a `day`, a trend only reflects the changing load. */
    if (growth->sample_count < GROWTH_SAMPLES_MIN || world->shapes.count)
        return forecast;
    double run_ns = (double)(growth->sample_count * growth->interval_ns);
    for (uint32_t i = 0; i < growth->series_count; i++) {
        const struct growth_series *series = &growth->series[i];
        double slope = growth_compute_slope(growth, series);
        int64_t remaining = series->capacity - series->samples[growth->sample_count - 1];
        if (series->resource == GROWTH_LATENCY)
            pending = series;
        else if (slope > 0 && component_at(world, series->owner)->kind != KIND_NONE &&
                 !growth_is_bounded(series, world, slope))
            growth_keep_earliest(&forecast, series->resource,
                                 component_at(world, series->owner)->name,
                                 run_ns + (double)remaining / slope);
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        forecast.is_fork_at_risk |= growth_fork_may_exhaust_memory(world, id);
    if (pending && p99_ns > 0)
        growth_predict_latency(growth, pending, (double)p99_ns,
                               (double)growth_find_latency_goal_ns(goals, world), &forecast);
    return forecast;
}

bool growth_runs_out_soon(const struct growth_forecast *forecast)
{
    return forecast->resource != GROWTH_NONE && forecast->resource != GROWTH_LATENCY &&
           forecast->after_ns <= LIMIT_SOAK_NS;
}

bool growth_needs_soak(const struct growth_forecast *forecast)
{
    return forecast->resource != GROWTH_NONE || forecast->is_latency_at_risk ||
           forecast->is_fork_at_risk;
}

/* --- Text ------------------------------------------------------------------------------------- */

/* In the clauses, {0} is the owner. */
static const struct {
    const char *name, *clause[LANGUAGES];
} growth_texts[] = {
    [GROWTH_PORTS] = {"ports", {"{0} runs out of ephemeral ports", "{0}의 임시 포트가 고갈됩니다"}},
    [GROWTH_GENERATOR_PORTS] = {"ports",
                                {"{0} would run out of ports with its original range",
                                 "{0}의 원래 포트 범위가 고갈됩니다"}},
    [GROWTH_CONNECTIONS] = {"connections",
                            {"{0} reaches its connection limit",
                             "{0}의 커넥션이 한도에 도달합니다"}},
    [GROWTH_FILES] = {"files",
                      {"{0} runs out of file descriptors", "{0}의 파일 디스크립터가 고갈됩니다"}},
    [GROWTH_QUEUE] = {"queue", {"the queue of {0} fills up", "{0}의 큐가 가득 찹니다"}},
    [GROWTH_HEAP] = {"heap", {"{0} runs out of heap", "{0}의 힙이 가득 찹니다"}},
    [GROWTH_MEMORY] = {"memory", {"{0} runs out of memory", "{0}의 메모리가 가득 찹니다"}},
    [GROWTH_DISK_SPACE] = {"disk_space",
                           {"{0} runs out of disk space", "{0}의 디스크가 가득 찹니다"}},
    [GROWTH_DIRTY_PAGES] = {"dirty_pages",
                            {"writes outpace the disk of {0} and reach the dirty page limit",
                             "{0}의 디스크 쓰기가 밀려 더티 페이지 한도에 도달합니다"}},
    [GROWTH_NETWORK_CREDITS] = {"network_credits",
                                {"{0} runs out of network burst credits",
                                 "{0}의 네트워크 버스트 크레딧이 소진됩니다"}},
    [GROWTH_LATENCY] = {
        "latency",
        {"a growing queue pushes p99 over its goal", "대기열이 길어져 p99가 목표를 넘습니다"}}};

const char *growth_resource_name(enum growth_resource resource)
{
    return growth_texts[resource].name;
}

void growth_forecast_append(struct text *text, const struct growth_forecast *forecast,
                            enum language language)
{
    char clause[NAME_BYTES + 128];
    uint64_t count = (forecast->after_ns + SECOND_NS / 2) / SECOND_NS;
    const char *unit = tr(language, " s", "초");
    assert(forecast->resource != GROWTH_NONE);
    if (forecast->after_ns > LIMIT_SOAK_NS) {
        count = (count + 30) / 60;
        unit = tr(language, " min", "분");
    }
    TEXT_TEMPLATE(&TEXT_CLEARED(clause), growth_texts[forecast->resource].clause[language],
                  forecast->owner);
    TEXT_TEMPLATE(
        text, tr(language, "At this load, {0} in about {1}{2}.", "이 부하에서는 약 {1}{2} 뒤 {0}."),
        clause, GROUPED(count), unit);
}
