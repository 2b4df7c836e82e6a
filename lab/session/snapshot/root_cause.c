/* Walks the call graph from a symptom to its causes. See root_cause.h. */
#include "lab/session/snapshot/root_cause.h"

#include <string.h>

#include "lab/session/snapshot/root_cause_search.h"
#include "sim/net/sql.h"

#define NEXT_LIMIT_PERCENT 88
#define SLOW_NS            (200 * (int64_t)MS_NS)

bool root_cause_is_downstream(enum failure_reason reason)
{
    static const bool is_downstream[FAILURE_REASONS] = {
        [REASON_NONE] = true,       [REASON_NO_RESPONSE] = true,     [REASON_CLOSED] = true,
        [REASON_ERROR] = true,      [REASON_REJECTED] = true,        [REASON_BREAKER] = true,
        [REASON_NO_BACKEND] = true, [REASON_CANNOT_PERSIST] = true,  [REASON_THREADS] = true,
        [REASON_POOL] = true,       [REASON_CONNECTION_LIMIT] = true};
    return is_downstream[reason];
}

/* --- The list --------------------------------------------------------------------------------- */

/* The processes of one host share its CPU, disk and network. */
static bool root_cause_repeats(struct root_cause a, struct root_cause b)
{
    if (a.reason != b.reason || a.impairment != b.impairment)
        return false;
    if (a.reason != REASON_NONE || a.component->kind == b.component->kind)
        return a.component == b.component;
    return a.component->machine == b.component->machine;
}

void root_causes_insert(struct root_causes *causes, int index, struct root_cause cause)
{
    for (int i = 0; i < causes->count; i++)
        if (root_cause_repeats(causes->list[i], cause))
            return;
    if (index >= ROOT_CAUSES_MAX || cause.component->hides)
        return;

    if (causes->count < ROOT_CAUSES_MAX)
        causes->count++;
    memmove(&causes->list[index + 1], &causes->list[index],
            (size_t)(causes->count - 1 - index) * sizeof cause);
    causes->list[index] = cause;
}

bool root_cause_is_saturation(struct root_cause cause)
{
    if (cause.reason == REASON_NONE)
        return impairment_is_saturation(cause.impairment);
    return cause.reason == REASON_POOL || cause.reason == REASON_THREADS;
}

void root_causes_add(struct root_causes *causes, struct root_cause cause)
{
    int index = causes->count;
    while (!root_cause_is_saturation(cause) && index > 0 &&
           root_cause_is_saturation(causes->list[index - 1]))
        index--;
    root_causes_insert(causes, index, cause);
}

void root_causes_add_impairments(struct root_causes *causes, const struct part *process,
                                 uint64_t impairments)
{
    for (enum impairment impairment = 0; impairment < IMPAIRMENT_COUNT; impairment++) {
        if (!(impairments & IMPAIRMENT_BIT(impairment)))
            continue;
        root_causes_add(causes, (struct root_cause){process, .impairment = impairment});

        /* Behind one saturated resource, the process's later ones fill up as well. */
        if (impairment >= IMPAIRMENT_CPU_CONTENTION)
            return;
    }
}

/* --- The walk --------------------------------------------------------------------------------- */

bool root_cause_is_unavailable(const struct look *snapshot, const struct part *process)
{
    return !process->awaited && (part_is_stopped(process) || process->is_starting ||
                                 look_number(snapshot, process, "loading") ||
                                 look_number(snapshot, process, "recovering"));
}

/* Returns REASON_NONE if the callee can be reached and runs. */
static enum failure_reason root_cause_check_call(const struct look *snapshot,
                                                 const struct look_call *call,
                                                 const struct part *callee)
{
    if (root_cause_is_unavailable(snapshot, callee))
        return REASON_UNAVAILABLE;
    if (call->cut)
        return REASON_PARTITION;
    return REASON_NONE;
}

/* A server that only writes never consults its cache. */
static bool root_cause_is_unused_cache(const struct look *snapshot, const struct look_call *call,
                                       const struct part *callee)
{
    const struct part *caller = look_part_id(snapshot, call->from);
    if (!call->optional || callee->kind != KIND_STORE || !caller || caller->kind != KIND_SERVER)
        return false;
    return look_setting(snapshot, caller, "cache") &&
           !look_number(snapshot, caller, "cache_hits") &&
           !look_number(snapshot, caller, "cache_misses");
}

const struct part *root_cause_find_callee(const struct look *snapshot, const struct look_call *call,
                                          const struct part *caller)
{
    /* A balancer that uses no backend has seen all of them fail their health checks. */
    const bool is_used = call->used || (caller->kind == KIND_BALANCER &&
                                        !look_number(snapshot, caller, "backends_up"));
    if (call->from != caller->id || !is_used || call->copies || call->taken)
        return NULL;

    const struct part *callee = look_part_id(snapshot, call->to);
    if (!callee || callee->kind == KIND_SENTINEL ||
        root_cause_is_unused_cache(snapshot, call, callee))
        return NULL;
    return callee;
}

/* A server may not need a peer now: behind a warm cache, or if it publishes in the background. */
static bool root_cause_waits_for(const struct look *snapshot, const struct part *caller,
                                 const struct part *callee)
{
    if (caller->kind != KIND_SERVER && caller->kind != KIND_WORKER)
        return true;
    if (sql_is_spoken(callee->kind))
        return look_number(snapshot, caller, "pool_active") ||
               look_number(snapshot, caller, "pool_pending");

    /* A publish to a stopped RabbitMQ fails at once, unless its connection still seems open. */
    if (caller->kind == KIND_SERVER && callee->kind == KIND_RABBITMQ && !callee->up &&
        callee->id != snapshot->status.requests.dead_broker)
        return true;
    return caller->impairments.awaited_peer == callee->id;
}

/* Threads fill up behind a full connection pool, so the pool comes first. */
static enum failure_reason root_cause_find_full_pool(const struct part *process)
{
    if (part_is_stopped(process) || part_is_user(process))
        return REASON_NONE;
    if (process->percent[RESOURCE_POOL] >= ROOT_CAUSE_FULL_POOL_PERCENT)
        return REASON_POOL;
    if (process->percent[RESOURCE_THREADS] >= ROOT_CAUSE_FULL_POOL_PERCENT ||
        process->percent[RESOURCE_WORKERS] >= ROOT_CAUSE_FULL_POOL_PERCENT)
        return REASON_THREADS;
    return REASON_NONE;
}

/* With group commit, a slow disk limits the throughput only through its callers' concurrency. */
static bool root_cause_has_full_caller(const struct look *snapshot, const struct part *database)
{
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct part *caller = look_part_id(snapshot, snapshot->calls[i].from);
        if (snapshot->calls[i].to == database->id && caller &&
            (part_is_user(caller) || root_cause_find_full_pool(caller) != REASON_NONE))
            return true;
    }
    return false;
}

/* Returns the impairments of the process that could lead to the symptom of this search. */
static uint64_t root_cause_select_relevant(const struct cause_search *search,
                                           const struct part *process)
{
    uint64_t relevant = UINT64_MAX;
    if (search->ignores_saturation)
        relevant = IMPAIRMENT_BIT(IMPAIRMENT_CPU_CONTENTION) - 1;
    if (!root_cause_has_full_caller(search->snapshot, process))
        relevant &= ~IMPAIRMENT_BIT(IMPAIRMENT_DISK_IO);

    /* These faults affect a WebSocket's handshake, but not its messages. */
    if (search->is_for_open_websockets)
        relevant &= ~(IMPAIRMENT_BIT(IMPAIRMENT_INJECTED_ERRORS) |
                      IMPAIRMENT_BIT(IMPAIRMENT_INJECTED_DELAYS));

    /* Requests that only read pass the commits that wait for the disk. */
    if (!search->is_for_backlog && process->impairments.blocks_only_consumers)
        relevant &=
            ~(IMPAIRMENT_DISK_FAULTS | IMPAIRMENT_BIT(IMPAIRMENT_STALLED_LOG) |
              IMPAIRMENT_BIT(IMPAIRMENT_DISK_CONTENTION) | IMPAIRMENT_BIT(IMPAIRMENT_DISK_IO));
    return relevant;
}

void root_cause_visit(struct cause_search *search, const struct part *process)
{
    const struct look *snapshot = search->snapshot;
    if (search->is_visited[process - snapshot->parts])
        return;
    search->is_visited[process - snapshot->parts] = true;

    for (uint32_t i = 0; i < snapshot->call_count && !part_is_stopped(process); i++) {
        const struct part *callee = root_cause_find_callee(snapshot, &snapshot->calls[i], process);
        if (!callee)
            continue;

        const enum failure_reason reason =
            root_cause_check_call(snapshot, &snapshot->calls[i], callee);
        const struct root_cause stop = {callee, .reason = reason};
        if (reason != REASON_NONE &&
            (!snapshot->calls[i].used || !root_cause_waits_for(snapshot, process, callee))) {
            root_causes_add(&search->suspects, stop);
            continue;
        }

        /* A broker that blocks its publishers holds up no request that needs no confirm. */
        if (reason != REASON_PARTITION &&
            (callee->id != snapshot->status.requests.dead_broker || part_is_user(process)))
            root_cause_visit(search, callee);
        if (reason != REASON_NONE)
            root_causes_add(&search->causes, stop);
    }

    const uint64_t relevant = root_cause_select_relevant(search, process);
    root_causes_add_impairments(&search->causes, process, process->impairments.harmful & relevant);
    root_causes_add_impairments(&search->suspects, process,
                                process->impairments.suspected & relevant);

    if (!search->full_pool.component && !search->ignores_saturation &&
        root_cause_find_full_pool(process) != REASON_NONE)
        search->full_pool =
            (struct root_cause){process, .reason = root_cause_find_full_pool(process)};
}

/* Such a resource would take over as the bottleneck as soon as the present one is removed. */
static bool root_cause_is_next_limit(const struct look *snapshot, struct root_cause suspect)
{
    const struct part *host = look_part_id(snapshot, suspect.component->machine);
    if (suspect.impairment == IMPAIRMENT_CLIENT_CONNECTIONS)
        return true;
    if (suspect.reason != REASON_NONE || suspect.impairment != IMPAIRMENT_HIGH_CPU || !host)
        return false;
    if (host->percent[RESOURCE_CPU] >= NEXT_LIMIT_PERCENT)
        return true;

    /* Once most requests time out, the throughput no longer measures the work that is done. */
    const int64_t served = snapshot->status.values[STATUS_THROUGHPUT];
    const int64_t offered = snapshot->status.offered;
    return 2 * served > offered && host->percent[RESOURCE_CPU] * offered > 100 * served;
}

/* A client that lacks connections may keep all threads busy at times, but builds no queue there. */
static bool root_cause_is_pool_limiting(const struct cause_search *search)
{
    const struct part *server = search->full_pool.component;
    for (int i = 0; search->full_pool.reason == REASON_THREADS && i < search->suspects.count; i++)
        if (search->suspects.list[i].impairment == IMPAIRMENT_CLIENT_CONNECTIONS)
            return look_number(search->snapshot, server, "queued") > server->max_threads;
    return server != NULL;
}

struct root_causes root_cause_conclude(const struct cause_search *search)
{
    const struct root_causes *suspects = &search->suspects;
    const bool suspects_fault = suspects->count && !root_cause_is_saturation(suspects->list[0]);
    struct root_causes causes = search->causes;
    if (!causes.count && root_cause_is_pool_limiting(search) && !suspects_fault)
        root_causes_add(&causes, search->full_pool);
    if (!causes.count && suspects->count)
        root_causes_add(&causes, suspects->list[0]);

    for (int i = 0; i < suspects->count && root_cause_is_saturation(causes.list[0]); i++)
        if (root_cause_is_next_limit(search->snapshot, suspects->list[i]))
            root_causes_add(&causes, suspects->list[i]);
    return causes;
}

/* Returns whether `other` would take load from the process: as a peer, or as its cache. */
static bool root_cause_shares_load(const struct look_call *own, const struct part *process,
                                   const struct look_call *call, const struct part *other)
{
    if (call->from != own->from || call->copies || other == process)
        return false;
    if (other->kind == KIND_STORE)
        return call->optional && sql_is_database(process->kind);
    return other->kind == process->kind && call->need == own->need && !part_keeps(other);
}

/* A resource that is saturated by the share of a failed process is only the consequence. */
static void root_cause_prepend_lost_capacity(struct cause_search *search)
{
    const struct look *snapshot = search->snapshot;
    const struct look_call *end = snapshot->calls + snapshot->call_count;
    const struct part *process = search->causes.list[0].component;

    for (const struct look_call *own = snapshot->calls; own < end; own++) {
        for (const struct look_call *call = snapshot->calls; own->to == process->id && call < end;
             call++) {
            const struct part *other = look_part_id(snapshot, call->to);
            if (!other || !root_cause_shares_load(own, process, call, other) ||
                root_cause_is_unused_cache(snapshot, call, other))
                continue;

            const enum failure_reason reason = root_cause_check_call(snapshot, call, other);
            if (reason != REASON_NONE)
                root_causes_insert(&search->causes, 0,
                                   (struct root_cause){other, .reason = reason});
            else if (other->impairments.present & IMPAIRMENT_BIT(IMPAIRMENT_CPU_CONTENTION) &&
                     !call->used)
                root_causes_insert(
                    &search->causes, 0,
                    (struct root_cause){other, .impairment = IMPAIRMENT_CPU_CONTENTION});
        }
    }
}

/* --- Requests --------------------------------------------------------------------------------- */

/* Returns the impairments that explain what a process has done wrong, although nothing waits. */
static uint64_t root_cause_explain_error(const struct look *snapshot, const struct part *process,
                                         enum failure_reason reason)
{
    static const struct {
        const char *metric;
        enum impairment impairment;
    } error_counters[] = {{"deadlocks", IMPAIRMENT_DEADLOCKS},
                          {"pool_timeouts", IMPAIRMENT_POOL_TIMEOUTS},
                          {"sessions_unknown", IMPAIRMENT_UNKNOWN_SESSIONS}};
    if (reason != REASON_ERROR && reason != REASON_CANNOT_PERSIST)
        return 0;
    if (part_keeps(process))
        return process->impairments.present & IMPAIRMENT_DISK_FAULTS;
    if (process->kind != KIND_SERVER || process->impairments.harmful)
        return 0;

    for (size_t i = 0; i < sizeof error_counters / sizeof *error_counters; i++)
        if (2 * look_number(snapshot, process, error_counters[i].metric) >
            look_number(snapshot, process, "errors"))
            return IMPAIRMENT_BIT(error_counters[i].impairment);
    return 0;
}

/* A server no longer lists the old master among its calls, although it still subscribes to it. */
static void root_cause_add_failed_stores(struct cause_search *search)
{
    const struct look *snapshot = search->snapshot;
    for (const struct part *store = snapshot->parts; store < snapshot->parts + snapshot->part_count;
         store++) {
        if (store->kind == KIND_STORE && part_is_stopped(store))
            root_causes_add(&search->causes,
                            (struct root_cause){store, .reason = REASON_UNAVAILABLE});
        else if (store->kind == KIND_STORE && store->is_isolated)
            root_causes_add(&search->causes,
                            (struct root_cause){store, .reason = REASON_PARTITION});
    }
}

/* A connection is also closed by a server that is too busy to accept it. */
static bool root_cause_suggests_waiting(const struct look *snapshot, enum failure_reason reason)
{
    if (root_cause_is_downstream(reason) && reason != REASON_ERROR &&
        reason != REASON_CANNOT_PERSIST)
        return true;
    return snapshot->status.values[STATUS_LATENCY] >= SLOW_NS;
}

struct root_causes root_causes_of_client(const struct look *snapshot, const struct part *client,
                                         struct failure_cause recorded)
{
    struct cause_search search = {.snapshot = snapshot};
    const struct part *origin = look_part_id(snapshot, recorded.component);
    const enum failure_reason reason = recorded.reason;
    search.ignores_saturation = !root_cause_suggests_waiting(snapshot, reason);
    search.is_for_open_websockets = client && client->stays && !client->facts.offline;

    if (origin && !part_is_user(origin) && (reason == REASON_POOL || reason == REASON_THREADS))
        search.full_pool = (struct root_cause){origin, .reason = reason};

    const bool is_reconnecting =
        origin && reason == REASON_NO_MASTER &&
        origin->impairments.harmful & IMPAIRMENT_BIT(IMPAIRMENT_RECONNECT_DELAY);
    if (origin && (root_cause_is_downstream(reason) || is_reconnecting)) {
        root_cause_visit(&search, origin);
        if (!search.causes.count && (part_keeps(origin) || !search.suspects.count))
            root_causes_add_impairments(&search.causes, origin,
                                        root_cause_explain_error(snapshot, origin, reason));
    } else if (origin) {
        if (part_is_stopped(origin) || origin->is_starting)
            root_cause_visit(&search, origin);
        if (reason == REASON_OLD_MASTER)
            root_cause_add_failed_stores(&search);
        root_causes_add(&search.causes, (struct root_cause){origin, .reason = reason});
    }

    if (client)
        root_cause_visit(&search, client);

    search.causes = root_cause_conclude(&search);
    if (search.causes.count && root_cause_is_saturation(search.causes.list[0]) &&
        search.causes.list[0].reason != REASON_POOL)
        root_cause_prepend_lost_capacity(&search);
    return search.causes;
}

bool root_cause_affects_all_peers(const struct look *snapshot, struct root_cause cause)
{
    const unsigned kind = cause.component->kind;
    int count = 0;
    if ((kind != KIND_SERVER && kind != KIND_WORKER) ||
        (!root_cause_is_saturation(cause) && cause.impairment != IMPAIRMENT_CONNECTION_LIMIT &&
         !impairment_is_redis_stall(cause.impairment)))
        return false;

    for (const struct part *peer = snapshot->parts; peer < snapshot->parts + snapshot->part_count;
         peer++) {
        if (peer->kind != kind || peer->awaited)
            continue;

        const uint64_t impairments = peer->impairments.harmful | peer->impairments.suspected;
        if (cause.reason == REASON_NONE && !(impairments & IMPAIRMENT_BIT(cause.impairment)))
            return false;
        if (cause.reason != REASON_NONE && root_cause_find_full_pool(peer) != cause.reason)
            return false;
        count++;
    }
    return count > 1;
}
