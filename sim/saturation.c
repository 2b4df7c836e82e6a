/*
 * Collects resource usage and limits for all kinds of components, and prints the table of `report
 * walls`. Servers track their own limits in more detail (see server_walls_of).
 */
#include "sim/saturation.h"

#include <string.h>

#include "sim/balancer/balancer.h"
#include "sim/engine/text_table.h"
#include "sim/machine/cpu_use.h"
#include "sim/net/sql.h"
#include "sim/net/tcp/tcp_inside.h"
#include "sim/pool/view.h"
#include "sim/route/route.h"
#include "sim/route/view.h"
#include "sim/server/server_state.h"
#include "sim/redis/store.h"

#define ALL      (100 * PERCENT_ONE)
#define NO_LIMIT UINT64_MAX

/* Resources that are fully described by a kind's metrics and one of its parameters. */
static const struct metric_limit {
    enum kind_id kind; /* KIND_POSTGRES represents all databases. */
    const char *used;
    /* The parameter with the limit, unless the `used` metric is a percentage. */
    const char *setting;
    const char *waiting, *failures;
    const char *label[LANGUAGES];
} metric_limits[] = {
    /* clang-format off */
    {KIND_MACHINE, "cpu", "cores", NULL, NULL, {"CPU (all cores, last second)",
        "CPU(전체 코어, 최근 1초)"}},
    {KIND_MACHINE, "ram_used", "ram", NULL, "oom_kills", {"memory (ram)", "메모리(ram)"}},
    {KIND_MACHINE, "disk_busy", BOTTLENECK_DISK, NULL, NULL, {"disk I/O", "디스크 I/O"}},
    {KIND_MACHINE, "disk_used", "disk-size", NULL, NULL, {"disk space (disk-size)", "디스크 공간(disk-size)"}},
    {KIND_MACHINE, "network_transmit_busy", "bandwidth", NULL, "network_transmit_drop", {
        "outbound network (bandwidth)",
        "네트워크 송신 대역폭(bandwidth)"}},
    {KIND_MACHINE, "network_receive_busy", "bandwidth", NULL, "network_receive_drop", {
        "inbound network (bandwidth)",
        "네트워크 수신 대역폭(bandwidth)"}},
    {KIND_STORE, "connected_clients", "maxclients", NULL, "rejected_connections", {
        "connection limit (maxclients)",
        "커넥션 한도(maxclients)"}},
    {KIND_STORE, "used_memory", "maxmemory", NULL, NULL, {"memory (maxmemory)", "메모리(maxmemory)"}},
    {KIND_BALANCER, "connections", "maxconn", NULL, NULL, {"connection limit (maxconn)",
        "커넥션 한도(maxconn)"}},
    {KIND_WORKER, "busy", "threads", "lag", NULL, {"thread pool (threads)",
        "스레드 풀(threads)"}},
    {KIND_WORKER, "busy", "concurrency", "lag", NULL, {"listener threads (concurrency)",
        "리스너 스레드(concurrency)"}},
    {KIND_RABBITMQ, "ready", "max-length", NULL, "dropped", {"queue length (max-length)",
        "큐 길이(max-length)"}},
    {KIND_POSTGRES, "connections", "max_connections", NULL, "rejected_connections", {
        "connection limit (max_connections)",
        "커넥션 한도(max_connections)"}},
    {KIND_PGBOUNCER, "connections", "max_client_conn", NULL, "rejected_connections", {
        "connection limit (max_client_conn)",
        "커넥션 한도(max_client_conn)"}},
    {KIND_PGBOUNCER, "sv_active", "default_pool_size", "cl_waiting", "query_wait_timeouts", {
        "connection pool (default_pool_size)",
        "커넥션 풀(default_pool_size)"}},
    /* clang-format on */
};

struct list {
    const struct world *world;
    uint32_t id;
    struct resource_usage *usages;
    unsigned count;
};

static bool try_read_metric(const struct list *list, const char *name, struct value *value)
{
    int index = name ? metric_find(component_kind(list->world, list->id), name) : -1;
    /* Reading a metric changes nothing. */
    return index >= 0 && metric_read((struct world *)list->world, list->id, (unsigned)index, value);
}

static uint64_t read_metric_or_zero(const struct list *list, const char *metric)
{
    struct value value;
    return try_read_metric(list, metric, &value) ? (uint64_t)value.number : 0;
}

static struct resource_usage *append_resource_usage(struct list *list, struct resource_usage usage)
{
    struct resource_usage *slot =
        &list->usages[list->count < RESOURCE_USAGES_MAX ? list->count++ : list->count - 1];
    *slot = usage;
    slot->target = usage.target ? usage.target : "";
    slot->is_saturated = usage.used >= (usage.unit == UNIT_PERCENT ? CORE_FULL : usage.limit);
    return slot;
}

static void collect_metric_limits(struct list *list)
{
    unsigned kind = component_at(list->world, list->id)->kind;
    for (const struct metric_limit *metric_limit = metric_limits;
         metric_limit < metric_limits + sizeof metric_limits / sizeof *metric_limits;
         metric_limit++) {
        struct value used;
        if (metric_limit->kind != (sql_is_database(kind) ? KIND_POSTGRES : kind) ||
            !try_read_metric(list, metric_limit->used, &used))
            continue;
        uint64_t limit = used.unit == UNIT_PERCENT
                             ? ALL
                             : parameter_by_name(list->world, list->id, metric_limit->setting);
        bool is_replaced = kind == KIND_WORKER && strcmp(metric_limit->setting, "threads") == 0 &&
                           parameter_by_name(list->world, list->id, "concurrency") != 0;
        if (limit == 0 || is_replaced) /* A limit of 0 means that none is set. */
            continue;
        struct resource_usage *usage = append_resource_usage(
            list,
            (struct resource_usage){.label = metric_limit->label,
                                    .setting = metric_limit->setting,
                                    .used = (uint64_t)used.number,
                                    .limit = limit,
                                    .unit = used.unit,
                                    .waiting = read_metric_or_zero(list, metric_limit->waiting),
                                    .failures = read_metric_or_zero(list, metric_limit->failures)});
        if (metric_limit->waiting)
            usage->is_saturated = usage->is_saturated && usage->waiting != 0;
        else if (sql_is_database(kind))
            usage->is_saturated =
                usage->used +
                    parameter_by_name(list->world, list->id, "superuser_reserved_connections") >=
                limit;
    }
}

static void collect_database_locks(struct list *list)
{
    static const char *const label[] = {"active sessions and lock waits",
                                        "실행 중인 세션과 락 대기"};
    append_resource_usage(
        list, (struct resource_usage){.label = label,
                                      .setting = BOTTLENECK_LOCKS,
                                      .used = read_metric_or_zero(list, "active"),
                                      .limit = NO_LIMIT,
                                      .waiting = read_metric_or_zero(list, "waiting"),
                                      .failures = read_metric_or_zero(list, "lock_timeouts")})
        ->is_saturated = read_metric_or_zero(list, "waiting") > 1;
}

/* A lock is saturated when most runs wait for it.  Those that wait for a connection do not count,
 * because the lock's waiters may be holding the whole pool. */
static void collect_route_locks(struct list *list)
{
    static const char *const label[] = {"runs in progress and lock waits",
                                        "진행 중인 실행과 락 대기"};
    const struct route *route = route_of(list->world, list->id);
    struct line_view lines[ROUTE_LINES_MAX];
    uint64_t waiting = 0, active = 0;
    for (uint32_t i = route_view(list->world, route->definition, lines); i-- > 0;) {
        waiting += lines[i].waiting[RUN_WAIT_LOCK];
        active += lines[i].requests - lines[i].waiting[RUN_WAIT_POOL];
    }
    if (waiting != 0)
        append_resource_usage(list, (struct resource_usage){.label = label,
                                                            .setting = BOTTLENECK_ROUTE_LOCK,
                                                            .used = route->running,
                                                            .limit = NO_LIMIT,
                                                            .waiting = waiting})
            ->is_saturated = waiting > 3 && 2 * waiting > active;
}

static void collect_redis_core(struct list *list)
{
    static const char *const label[] = {"Redis's single thread", "Redis 싱글 스레드"};
    struct value used;
    if (try_read_metric(list, "cpu", &used))
        append_resource_usage(list, (struct resource_usage){.label = label,
                                                            .setting = BOTTLENECK_ONE_CORE,
                                                            .used = (uint64_t)used.number,
                                                            .limit = ALL,
                                                            .unit = UNIT_PERCENT})
            ->is_saturated = store_core_is_full(list->world, list->id);
}

static void collect_ephemeral_ports(struct list *list)
{
    static const char *const label[] = {"ephemeral ports (ip_local_port_range)",
                                        "임시 포트(ip_local_port_range)"};
    uint32_t machine = component_at(list->world, list->id)->machine;
    uint32_t total = tcp_ports_all(list->world, machine);
    append_resource_usage(
        list, (struct resource_usage){.label = label,
                                      .setting = "ip_local_port_range",
                                      .used = total - tcp_ports_free(list->world, machine),
                                      .limit = total});
}

static void collect_worker_connections(struct list *list)
{
    static const char *const label[] = {"connection limit (worker_connections)",
                                        "커넥션 한도(worker_connections)"};
    struct balancer_workers workers = balancer_workers_of(list->world, list->id);
    if (workers.limit != 0)
        append_resource_usage(
            list, (struct resource_usage){.label = label,
                                          .setting = "worker_connections",
                                          .used = workers.used,
                                          .limit = workers.limit,
                                          .failures = read_metric_or_zero(list, "dropped")})
            ->is_saturated = workers.scarce;
}

static void collect_accept_queue(struct list *list)
{
    static const char *const label[] = {"accept queue", "accept 큐"};
    if (tcp_listening(list->world, list->id)) /* The queue holds backlog + 1 connections. */
        append_resource_usage(
            list, (struct resource_usage){.label = label,
                                          .setting = "acceptCount",
                                          .used = tcp_accept_queue(list->world, list->id),
                                          .limit = tcp_backlog(list->world, list->id) + 1ull});
}

static void collect_server_limits(struct list *list)
{
    static const char *const settings[WALLS] = {[WALL_CONNECTIONS] = "maxConnections",
                                                [WALL_FILES] = "nofile",
                                                [WALL_THREADS] = "maxThreads",
                                                [WALL_GC] = "heap",
                                                [WALL_HEAP] = "heap"};
    struct server_walls limits;
    server_walls_of(list->world, list->id, &limits);
    for (unsigned i = 0; i < WALLS; i++)
        if (settings[i])
            append_resource_usage(
                list, (struct resource_usage){.setting = i == WALL_THREADS ? limits.threads_setting
                                                                           : settings[i],
                                              .used = limits.of[i].used,
                                              .limit = limits.of[i].limit,
                                              .unit = limits.of[i].unit})
                ->is_saturated = limits.of[i].full;
}

static void collect_outbound_pools(struct list *list)
{
    static const char *const label[] = {"connection pool (calls_connections)",
                                        "커넥션 풀(calls_connections)"};
    static const char *const pool_names[POOL_CALLS] = {"bus", "sessions", "cache"};
    for (uint32_t i = 0; i < calls_of(list->world, list->id)->targets.count; i++) {
        const struct call_target *call =
            call_target_at(list->world, list->id, i < POOLS ? server_target_index(i) : i + 1);
        if (call->settings.is_sql || call->settings.max_connections == UINT32_MAX ||
            (call->connection_count == 0 && call->queued == 0))
            continue;
        const char *target = i < POOL_CALLS ? pool_names[i] : call->settings.name;
        struct resource_usage *usage = append_resource_usage(
            list, (struct resource_usage){.label = label,
                                          .setting = "calls_connections",
                                          .target = target,
                                          .used = call->busy.in_use,
                                          .limit = call->settings.max_connections,
                                          .waiting = call->queued});
        usage->is_saturated = usage->is_saturated && usage->waiting != 0;
    }
}

static void collect_database_pools(struct list *list)
{
    static const char *const label[] = {"connection pool (maximumPoolSize)",
                                        "커넥션 풀(maximumPoolSize)"};
    struct pool_status pool;
    for (uint32_t i = 0; pool_status(list->world, list->id, i, &pool); i++) {
        if (pool.database == 0)
            continue;
        struct resource_usage *usage = append_resource_usage(
            list, (struct resource_usage){.label = label,
                                          .setting = "maximumPoolSize",
                                          .target = component_at(list->world, pool.database)->name,
                                          .used = pool.active,
                                          .limit = pool.size != 0 ? pool.size : NO_LIMIT,
                                          .waiting = pool.waiting});
        usage->is_saturated = usage->is_saturated && usage->waiting != 0;
    }
}

unsigned component_resource_usage(const struct world *world, uint32_t id,
                                  struct resource_usage usages[RESOURCE_USAGES_MAX])
{
    struct list list = {world, id, usages, 0};
    unsigned kind = component_at(world, id)->kind;
    if (kind == KIND_ROUTE)
        collect_route_locks(&list);
    if (kind == KIND_ROUTE || !component_at(world, id)->up)
        return list.count;
    if (kind == KIND_STORE)
        collect_redis_core(&list);
    collect_metric_limits(&list);
    if (sql_is_database(kind))
        collect_database_locks(&list);
    if (kind == KIND_BALANCER)
        collect_worker_connections(&list);
    if (kind == KIND_BALANCER || kind == KIND_CLIENT)
        collect_ephemeral_ports(&list);
    if (kind == KIND_SERVER) {
        collect_server_limits(&list);
        collect_outbound_pools(&list);
    }
    if (pools_exist_in(world, id))
        collect_database_pools(&list);
    collect_accept_queue(&list);
    return list.count;
}

/* --- The report table ------------------------------------------------------------------------- */

static void append_limit(struct text_table *table, const struct resource_usage *usage)
{
    enum language language = table->language;
    server_walls_append_value(table, usage->used, usage->unit);
    server_walls_append_value(table, usage->limit, usage->unit);
    text_add(text_table_cell(table), usage->is_saturated ? tr(language, "saturated", "포화") : "");
    struct text *cell = text_table_cell(table);
    text_printf(cell, "%s%s%s", usage->target, usage->target[0] ? ": " : "",
                usage->label[language]);
    if (usage->waiting != 0)
        text_printf(cell, tr(language, "; waiting: %s", ", 대기 %s"), GROUPED(usage->waiting));
    if (usage->failures != 0)
        text_printf(cell, tr(language, "; failed so far: %s", ", 누적 실패 %s"),
                    GROUPED(usage->failures));
    text_table_end_row(table);
}

static void append_component(struct text_table *table, const struct world *world, uint32_t id)
{
    struct resource_usage usages[RESOURCE_USAGES_MAX];
    unsigned count = component_resource_usage(world, id, usages);
    if (component_at(world, id)->kind == KIND_SERVER)
        server_walls_add(world, id, table);
    else if (count != 0)
        text_printf(table->text, "%s\n", component_at(world, id)->name);
    TEXT_TABLE_COLUMNS(table, {.width = 12, .right = true}, {.width = 11, .right = true},
                       {.gap = 2, .width = 9});
    if (count != 0)
        text_table_heading(table, tr(table->language, "used\tlimit", "사용\t한도"));
    for (unsigned i = 0; i < count; i++)
        if (usages[i].label)
            append_limit(table, &usages[i]);
}

static void append_saturation_report(const struct world *world, struct text *text,
                                     enum language language)
{
    static const enum role order[] = {ROLE_SERVICE, ROLE_RULES, ROLE_USER, ROLE_GROUND};
    struct text_table table = text_table_begin(text, language);
    size_t start_length = text->used;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        append_component(&table, world, id);
    for (unsigned i = 0; i < sizeof order / sizeof *order; i++)
        for (uint32_t id = 0; (id = component_next_in(world, id, order[i])) != 0;)
            if (component_at(world, id)->kind != KIND_SERVER)
                append_component(&table, world, id);
    if (text->used == start_length)
        text_add(text,
                 tr(language, "No component is running.\n", "실행 중인 구성 요소가 없습니다.\n"));
    text_table_end(&table);
}

static const char *const revealed_metrics[] = {"connections",
                                               "accepted",
                                               "threads_busy",
                                               "queued",
                                               "heap_live",
                                               "heap_used",
                                               "gc_count",
                                               "cpu",
                                               "ram_used",
                                               "disk_busy",
                                               "connected_clients",
                                               "used_memory",
                                               "pool_active",
                                               "pool_pending",
                                               "busy",
                                               "lag",
                                               "waiting",
                                               "active",
                                               "sv_active",
                                               "cl_waiting",
                                               "ready",
                                               "free_ports",
                                               "dropped",
                                               "rejected_connections",
                                               NULL};

const struct kind_report walls_report = {"walls",
                                         "resource usage and limits of each component and host",
                                         "구성 요소와 호스트별 리소스 사용량과 한도",
                                         append_saturation_report,
                                         revealed_metrics,
                                         NULL};
