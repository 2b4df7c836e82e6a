/*
 * serverCron: what Redis looks after ten times a second (server.c, hz 10).
 */
#include "sim/redis/commands/tracking.h"

#include "sim/redis/server_log.h"

#define CRON_NS        (100 * MS_NS)
#define CRON_DRIFT_NS  MS_NS
#define CRONS_A_SECOND 10u
#define RETRY_S        5u     /* CONFIG_BGSAVE_RETRY_DELAY */
#define REHASH_BUCKETS 20000u /* as many as 1 ms of databasesCron does */

void cron_start(struct world *world, uint32_t id, uint64_t delay_ns)
{
    store_at(world, id)->cron = world_after(world, delay_ns, id, EVENT_CRON, NULL);
}

static bool may_try(const struct world *world, const struct store *store)
{
    return store->bgsave_failed == 0 || clock_s(world) - store->save_try_s > RETRY_S;
}

static void start_what_is_due(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    uint64_t seconds, changes, growth;
    if (save_rule_met(world, id, &seconds, &changes) && may_try(world, store)) {
        redis_log_notice(world, id, "%" PRIu64 " changes in %" PRIu64 " seconds. Saving...",
                         changes, seconds);
        rdb_background(world, id);
    }
    if (!child_active(world, id) && rewrite_due(world, id, &growth) &&
        !rewrite_limited(world, id)) {
        redis_log_notice(world, id, "Starting automatic rewriting of AOF on %" PRIu64 "%% growth",
                         growth);
        store->wants |= WANT_REWRITE;
    }
}

/* The flush of beforeSleep, which follows every turn of the loop. */
static void cron_flush(struct world *world, uint32_t id)
{
    if (aof_flush(world, id, false) && aof_turn_end(world, id))
        repl_before_sleep(world, id);
}

void cron_run(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    if (store->term != 0) {
        store->term = 0;
        life_shutdown(world, id, 0);
        return;
    }
    life_shutdown_check(world, id);
    if (!store_is_up(world, id) || store->exiting != 0 || !footprint_follow(world, id))
        return;
    info_sample(world, id);
    calls_follow_speed(world, id);
    clients_cron(world, id);
    pause_cron(world, id);
    waiting_check(world, id);
    if (store->tools.stuck != STUCK_NO) /* a script that waited for the end of a pause */
        return;
    /* A replica waits for its master's DEL, and a paused master must keep its offset. */
    if (store->repl.master == 0 && !loop_holds_writes(world, id))
        expire_cycle(world, id);
    tracking_send(world, id, true);
    if (store->keys.old_slots != 0 && store->keys.frozen == 0)
        keyspace_rehash(&store->keys, REHASH_BUCKETS);
    aof_advance(world, id);
    if (!child_active(world, id) && store->rewrite_scheduled != 0 && !rewrite_limited(world, id))
        store->wants |= WANT_REWRITE;
    if (child_active(world, id)) {
        child_reap(world, id);
        if (store->busy == BUSY_NO) /* A finished rewrite first writes its manifest. */
            repl_start_pending(world, id);
    } else if ((store->wants & WANT_REWRITE) == 0) {
        start_what_is_due(world, id);
    }
    if (!child_active(world, id) && store->bgsave_scheduled != 0 && may_try(world, store) &&
        (store->wants & WANT_REWRITE) == 0 && rdb_background(world, id))
        store->bgsave_scheduled = 0;
    if (store->cron_loops++ % CRONS_A_SECOND == 0 || store->tools.takeover.state != TAKEOVER_NONE)
        repl_cron(world, id);
    cluster_cron(world, id);
    cluster_before_sleep(world, id);
    if (store->busy == BUSY_NO)
        cron_flush(world, id);
}

void cron_evict(struct world *world, uint32_t id)
{
    evict_for_room(world, id);
    cron_flush(world, id);
}

/* Redis schedules each serverCron relative to the previous one, and epoll_wait rounds its timeout
 * up to a millisecond, so the timers of two servers drift apart.  That only matters while a master
 * waits for an ACK of its exact offset and sends a PING before each ACK: aligned timers would keep
 * the replica one PING behind forever. */
static bool needs_timer_drift(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return (store->tools.takeover.state == TAKEOVER_WAITING &&
            store->tools.takeover.until_ns == 0) ||
           (store->repl.shutdown_until_ns != 0 &&
            parameter_get(world, id, STORE_REPL_PING_REPLICA_PERIOD) == 1);
}

/* The timer: the loop comes to it when it is free. */
void cron_due(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    cron_start(world, id, CRON_NS + (needs_timer_drift(world, id) ? CRON_DRIFT_NS : 0));
    if (store->busy == BUSY_LOAD)
        repl_send_newline(world, id);
    store->wants |= WANT_CRON;
    loop_next(world, id);
}
