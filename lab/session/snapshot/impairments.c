/* Reads the impairments of each process from the world. See impairments.h. */
#include "lab/session/snapshot/impairments.h"

#include "lab/session/snapshot/look.h"
#include "sim/client/client.h"
#include "sim/engine/minmax.h"
#include "sim/machine/inside.h"
#include "sim/net/sql.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/way.h"
#include "sim/outbound/blocker.h"
#include "sim/pool/blocker.h"
#include "sim/rabbitmq/broker.h"
#include "sim/server/blocker.h"
#include "sim/server/http/admission.h"
#include "sim/sql/blocker.h"
#include "sim/worker/queue_view.h"

#define SATURATED_PERCENT        90
#define SATURATED_CPU_PERCENT    96
#define NEARLY_SATURATED_PERCENT 75
#define SLOW_LINK_NS      (5 * MS_NS) /* A call within one region takes well under this, one way. */
#define FULL_PERCENT      99
#define SLOW_DISK_PERCENT 50
#define CONTENDED_PERCENT 60
#define GC_BOUND_PERCENT  40
#define MAX_STOLEN_PERCENT                                                                         \
    50 /* The scheduler gives another process at most half of a busy core.                         \
        */
#define MIN_FREE_DISK_BYTES (UINT64_C(1) << 20)

static void impairments_add(struct part *process, enum impairment impairment, bool is_present,
                            bool is_harmful)
{
    if (!is_present)
        return;
    process->impairments.present |= IMPAIRMENT_BIT(impairment);
    if (is_harmful)
        process->impairments.harmful |= IMPAIRMENT_BIT(impairment);
}

/* --- The host --------------------------------------------------------------------------------- */

/* Returns the use of the host's cores by its components, without that of a foreign process. */
static int64_t impairments_sum_cpu_percent(const struct look *snapshot, const struct part *host)
{
    int64_t sum = 0;
    for (const struct part *process = snapshot->parts;
         process < snapshot->parts + snapshot->part_count; process++)
        if (process->machine == host->id && catalog[process->kind]->process)
            sum += look_number(snapshot, process, "cpu");
    return sum / (int64_t)(PERCENT_ONE * look_setting(snapshot, host, "cores"));
}

static void impairments_take_cpu(const struct look *snapshot, const struct world *world,
                                 struct part *process, const struct part *host)
{
    const int64_t burnt = (int64_t)(machine_at(world, host->id)->cpu.burnt / PERCENT_ONE);
    const int64_t available = 100 - (int64_t)min_u64((uint64_t)burnt, MAX_STOLEN_PERCENT);
    const int64_t host_percent = 100 * impairments_sum_cpu_percent(snapshot, host) / available;
    int64_t thread_percent = 0;
    if (process->kind == KIND_STORE)
        thread_percent = 100 * (int64_t)process->percent[RESOURCE_CPU] / available;

    const bool is_host_bound = host_percent >= SATURATED_CPU_PERCENT;
    const bool is_thread_bound = thread_percent >= SATURATED_PERCENT;
    impairments_add(process, IMPAIRMENT_CPU_CONTENTION, burnt != 0,
                    is_host_bound || is_thread_bound);
    if (burnt != 0 && (host_percent >= CONTENDED_PERCENT || thread_percent >= CONTENDED_PERCENT))
        process->impairments.suspected |= IMPAIRMENT_BIT(IMPAIRMENT_CPU_CONTENTION);
    if (burnt == 0 && !is_host_bound && host_percent >= NEARLY_SATURATED_PERCENT)
        process->impairments.suspected |= IMPAIRMENT_BIT(IMPAIRMENT_HIGH_CPU);

    impairments_add(process, IMPAIRMENT_GC, process->percent[RESOURCE_GC] >= GC_BOUND_PERCENT,
                    true);
    impairments_add(process, IMPAIRMENT_SINGLE_THREAD, !burnt && is_thread_bound, true);
    impairments_add(process, IMPAIRMENT_CPU, !burnt && is_host_bound && !is_thread_bound, true);
}

/* Group commit keeps a healthy disk busy, so only work that waits for it shows a saturation. */
static void impairments_take_disk(const struct look *snapshot, const struct world *world,
                                  struct part *process, const struct part *host,
                                  bool waits_for_disk)
{
    const struct machine_state *machine = machine_at(world, host->id);
    const bool is_full =
        machine->disk_used + MIN_FREE_DISK_BYTES > look_setting(snapshot, host, "disk-size");
    const bool is_shared = machine->disk.others.bulk_rate || machine->disk.others.sync_every_ns;
    const bool is_slow =
        look_setting(snapshot, host, "disk-speed") <= SLOW_DISK_PERCENT * (uint64_t)PERCENT_ONE;
    const bool is_busy =
        look_number(snapshot, host, "disk_busy") >= SATURATED_PERCENT * (int64_t)PERCENT_ONE;
    const bool is_stuck = (part_keeps(process) && !process->up) || (waits_for_disk && !is_busy);

    impairments_add(process, IMPAIRMENT_DISK_FAILED, machine->disk.fails, is_stuck);
    impairments_add(process, IMPAIRMENT_DISK_FULL, is_full,
                    is_stuck ||
                        process->impairments.present & IMPAIRMENT_BIT(IMPAIRMENT_DISK_ALARM));
    impairments_add(process, IMPAIRMENT_DISK_CONTENTION, is_shared, waits_for_disk);
    impairments_add(process, IMPAIRMENT_DISK_IO,
                    waits_for_disk && is_busy && !is_shared && !is_slow, true);
    impairments_add(process, IMPAIRMENT_STALLED_LOG,
                    !is_full && !part_is_stopped(process) && sql_is_database(process->kind) &&
                        sql_count_waits(world, process->id).is_stalled,
                    true);

    const uint64_t faults = IMPAIRMENT_DISK_FAULTS | IMPAIRMENT_BIT(IMPAIRMENT_DISK_CONTENTION);
    if (process->kind != KIND_RABBITMQ && !look_number(snapshot, process, "commits"))
        return;
    process->impairments.suspected |= process->impairments.present & faults;
    if (is_slow)
        process->impairments.suspected |= IMPAIRMENT_BIT(IMPAIRMENT_SLOW_DISK);
}

/* --- The kinds -------------------------------------------------------------------------------- */

/* A caller may hold a connection while it works on something else, and the database is then not to
 * blame for that time. */
static int64_t impairments_count_borrowed_connections(const struct look *snapshot,
                                                      const struct part *database,
                                                      bool only_consumers)
{
    int64_t count = 0;
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++) {
        const struct part *caller = look_part_id(snapshot, call->from);
        if (call->to == database->id && call->used && !call->copies && caller && !call->cut &&
            !part_is_stopped(caller) && (!only_consumers || caller->kind == KIND_WORKER))
            count += look_number(snapshot, caller, "pool_active");
    }
    return count;
}

/* Returns whether most of the connections in use wait for the disk. */
static bool impairments_take_database(const struct look *snapshot, const struct world *world,
                                      struct part *database)
{
    static const enum impairment by_holder[] = {[LOCK_ACTIVITY_SELECT] = IMPAIRMENT_ROW_LOCKS,
                                                [LOCK_ACTIVITY_WRITE] = IMPAIRMENT_ROW_LOCKS,
                                                [LOCK_ACTIVITY_LONG_TRANSACTION] =
                                                    IMPAIRMENT_LONG_TRANSACTION,
                                                [LOCK_ACTIVITY_ALTER] = IMPAIRMENT_ALTER_TABLE,
                                                [LOCK_ACTIVITY_LOCK] = IMPAIRMENT_TABLE_LOCK,
                                                [LOCK_ACTIVITY_DROP] = IMPAIRMENT_TABLE_LOCK,
                                                [LOCK_ACTIVITY_DUMP] = IMPAIRMENT_DUMP};
    const struct sql_waits waits = sql_count_waits(world, database->id);
    const uint64_t borrowed =
        (uint64_t)impairments_count_borrowed_connections(snapshot, database, false);
    const int64_t of_consumers = impairments_count_borrowed_connections(snapshot, database, true);
    const uint64_t half = max_u64(waits.active, borrowed) / 2;
    struct lock_queue_snapshot queue;

    if (lock_view_longest_queue(world, database->id, &queue) && queue.holders) {
        const enum impairment lock = by_holder[queue.holder[0].activity];
        if (lock == IMPAIRMENT_ROW_LOCKS)
            impairments_add(database, lock, waits.for_lock > half, true);
        else
            impairments_add(database, lock, true, queue.waiters != 0);
        impairments_add(database, IMPAIRMENT_WAITING_ALTER,
                        queue.waiters > 1 && queue.waiter[0].activity == LOCK_ACTIVITY_ALTER, true);
    }

    impairments_add(database, IMPAIRMENT_DROPPED_TABLE,
                    sql_has_dropped_table(world, database->id) &&
                        !catalog[database->kind]->copy_of(world, database->id),
                    true);
    impairments_add(database, IMPAIRMENT_STANDBY_WAIT, waits.for_standby > half, true);
    database->impairments.blocks_only_consumers =
        waits.for_disk && waits.for_disk + waits.for_lock <= (uint64_t)of_consumers;
    return waits.is_stalled || waits.for_disk > half;
}

static void impairments_take_server(const struct look *snapshot, const struct world *world,
                                    struct part *server)
{
    /* The count visits every connection, so it waits until some user has lost one. */
    if (look_user(snapshot) && look_number(snapshot, look_user(snapshot), "disconnects"))
        server->impairments.dead_websockets = server_count_dead_websockets(world, server->id);

    const struct spoiled *injected = injected_faults_of(world, server->id);
    impairments_add(server, IMPAIRMENT_INJECTED_ERRORS, injected->fail_share != 0, true);
    impairments_add(server, IMPAIRMENT_INJECTED_DELAYS, injected->slow_share != 0, true);
}

/* By Little's law, the load needs its rate times its latency in concurrent requests. */
static void impairments_take_client(const struct look *snapshot, const struct world *world,
                                    struct part *process)
{
    const struct client *client = client_of(world, process->id);
    const struct target *target = &client->first;
    if (target->place_count == 0 || target->waiting_count <= target->place_count)
        return;

    impairments_add(process, IMPAIRMENT_CLIENT_CONNECTIONS, true, false);
    const uint64_t rate = (uint64_t)look_number(snapshot, process, "due");
    if (client->latency.count != 0 &&
        rate * client->latency.minimum / SECOND_NS >= client->in_flight - target->waiting_count)
        process->impairments.suspected |= IMPAIRMENT_BIT(IMPAIRMENT_CLIENT_CONNECTIONS);
}

static void impairments_take_calls(const struct world *world, struct part *caller)
{
    const enum redis_stall stall = calls_find_redis_stall(world, caller->id);
    impairments_add(caller, IMPAIRMENT_DEAD_REDIS_CONNECTION, stall == REDIS_STALL_HALF_OPEN, true);
    impairments_add(caller, IMPAIRMENT_RECONNECT_DELAY, stall == REDIS_STALL_RECONNECT, true);
    caller->impairments.awaited_peer = calls_find_unreachable_peer(world, caller->id);
}

static void impairments_take_broker(const struct world *world, struct part *broker)
{
    const uint32_t alarms = broker_of(world, broker->id)->alarms;
    impairments_add(broker, IMPAIRMENT_DISK_ALARM, alarms & ALARM_DISK, true);
    impairments_add(broker, IMPAIRMENT_MEMORY_ALARM, alarms & ALARM_MEMORY, true);
}

/* Redis refuses writes, and fails PING, while it cannot persist. */
static bool impairments_is_persistence_failing(const struct look *snapshot,
                                               const struct part *store)
{
    return !look_number(snapshot, store, "aof_last_write_status") ||
           !look_number(snapshot, store, "rdb_last_bgsave_status");
}

/* Connections for requests also run out behind a slow server, but those of a chat only with too
 * many users. */
static bool impairments_refuses_users(const struct look *snapshot, const struct world *world,
                                      const struct part *process)
{
    const struct part *users = look_user(snapshot);
    if (!users || !users->stays ||
        (!users->facts.offline && !look_number(snapshot, users, "connecting")))
        return false;
    if (process == users)
        return tcp_ports_free(world, users->machine) == 0;
    return (process->kind == KIND_BALANCER || process->kind == KIND_SERVER) &&
           (process->percent[RESOURCE_CONNECTIONS] >= FULL_PERCENT ||
            process->percent[RESOURCE_FILES] >= FULL_PERCENT ||
            process->percent[RESOURCE_PORTS] >= FULL_PERCENT);
}

/* Users are often far away, so only the links inside the system count. */
static bool impairments_has_slow_link(const struct look *snapshot, const struct world *world,
                                      const struct part *process)
{
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++) {
        if (call->to != process->id || !call->used || call->copies)
            continue;

        const struct part *caller = look_part_id(snapshot, call->from);
        const uint32_t way = caller && !part_is_user(caller)
                                 ? way_find(world, caller->machine, process->machine)
                                 : 0;
        if (way && (way_at(world, way)->values[LINK_LATENCY] >= SLOW_LINK_NS ||
                    way_at(world, way)->values[LINK_LOSS] >= PERCENT_ONE))
            return true;
    }
    return false;
}

static uint32_t impairments_count_stuck_messages(const struct look *snapshot,
                                                 const struct world *world,
                                                 const struct part *consumer)
{
    const struct part *broker = look_broker(snapshot, consumer, KIND_RABBITMQ);
    const uint32_t leader = broker ? queue_leader(world, broker->id) : 0;
    if (!leader)
        return 0;

    const uint32_t host = component_at(world, leader)->machine;
    if (!part_is_stopped(consumer) && !way_is_cut(world, consumer->machine, host))
        return 0;
    return queue_stopped_worker_messages(world, leader, consumer->id).unacked;
}

static void impairments_take_process(const struct look *snapshot, const struct world *world,
                                     struct part *process, const struct part *host)
{
    const bool is_running = !part_is_stopped(process);
    bool waits_for_disk = false;
    if (is_running && sql_is_database(process->kind))
        waits_for_disk = impairments_take_database(snapshot, world, process);
    if (is_running && process->kind == KIND_STORE)
        waits_for_disk = look_number(snapshot, process, "aof_fsync_time") > (int64_t)SECOND_NS;
    if (is_running && process->kind == KIND_SERVER)
        impairments_take_server(snapshot, world, process);
    if (is_running && process->kind == KIND_RABBITMQ)
        impairments_take_broker(world, process);

    impairments_take_disk(snapshot, world, process, host, waits_for_disk);
    if (process->kind == KIND_STORE && impairments_is_persistence_failing(snapshot, process))
        process->impairments.harmful |= process->impairments.present & IMPAIRMENT_DISK_FAULTS;
    impairments_add(process, IMPAIRMENT_CRASH_LOOP,
                    component_at(world, process->id)->restart.crash_ns != 0,
                    !process->up || process->is_starting);
    if (!is_running)
        return;

    impairments_take_cpu(snapshot, world, process, host);
    impairments_add(process, IMPAIRMENT_CONNECTION_LIMIT,
                    impairments_refuses_users(snapshot, world, process), true);
    if (impairments_has_slow_link(snapshot, world, process))
        process->impairments.suspected |= IMPAIRMENT_BIT(IMPAIRMENT_SLOW_LINK);
    impairments_add(process, IMPAIRMENT_NETWORK,
                    host->percent[RESOURCE_NETWORK] >= SATURATED_PERCENT, true);
    if (process->kind == KIND_SERVER || process->kind == KIND_WORKER)
        impairments_take_calls(world, process);
    if (process->kind == KIND_CLIENT)
        impairments_take_client(snapshot, world, process);
    if (process->kind == KIND_SERVER || process->kind == KIND_WORKER ||
        process->kind == KIND_CLIENT)
        impairments_add(process, IMPAIRMENT_DEAD_CONNECTIONS,
                        pools_wait_on_dead_connection(world, process->id), true);
}

void impairments_take(struct look *snapshot, const struct world *world)
{
    for (struct part *process = snapshot->parts; process < snapshot->parts + snapshot->part_count;
         process++) {
        const struct part *host = look_part_id(snapshot, process->machine);
        if (!catalog[process->kind]->process || !host || process->awaited || process->hides)
            continue;

        if (process->kind == KIND_WORKER)
            process->impairments.stuck_messages =
                impairments_count_stuck_messages(snapshot, world, process);
        if (host->up)
            impairments_take_process(snapshot, world, process, host);
    }
}
