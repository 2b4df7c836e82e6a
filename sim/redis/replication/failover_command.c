/*
 * Implements FAILOVER, with which a healthy master hands its role to a replica. The master pauses
 * writes until the replica has caught up, becomes a replica of that node, and sends it PSYNC
 * FAILOVER to promote it.
 *
 * This follows failoverCommand, updateFailoverStatus and abortFailover of Redis 7.0
 * (replication.c).
 */
#include "sim/engine/minmax.h"
#include "sim/redis/commands/query.h"
#include "sim/redis/server_log.h"

#define MAX_TIMEOUT_MS 1000000000000u /* A much longer one would overflow the clock. */

static struct redis_failover *failover_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->tools.takeover;
}

/* Logs "FAILOVER to 10.0.0.2:6379" or "FAILOVER to any replica", followed by `message` and
 * `reason`. */
static void log_failover_progress(struct world *world, uint32_t id, const char *message,
                                  const char *reason)
{
    uint32_t target = failover_of(world, id)->target;
    redis_log_notice(world, id, "FAILOVER to %s%s%s",
                     target != 0 ? REPL_ADDRESS(world, target) : "any replica", message, reason);
}

static void end_failover(struct world *world, uint32_t id)
{
    *failover_of(world, id) = (struct redis_failover){0};
    loop_release(world, id);
}

static void abort_failover(struct world *world, uint32_t id, const char *reason)
{
    log_failover_progress(world, id, " aborted: ", reason);
    if (failover_of(world, id)->state == TAKEOVER_RUNNING)
        repl_order(world, id, 0, false);
    end_failover(world, id);
}

/* --- Failover steps --------------------------------------------------------------------------- */

static void switch_roles(struct world *world, uint32_t id)
{
    struct redis_failover *failover = failover_of(world, id);
    failover->state = TAKEOVER_RUNNING;
    repl_order(world, id, failover->target, false);
}

/* Returns an eligible replica that has acknowledged the master's offset, or 0. */
static uint32_t find_caught_up_replica(const struct world *world, uint32_t id)
{
    const struct repl *repl = &store_at(world, id)->repl;
    uint32_t target = failover_of(world, id)->target;
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(world, repl, i);
        if ((target == 0 || replica->component == target) && replica->ack_offset == repl->offset)
            return replica->component;
    }
    return 0;
}

void takeover_check(struct world *world, uint32_t id)
{
    struct redis_failover *failover = failover_of(world, id);
    if (failover->state != TAKEOVER_WAITING)
        return;
    if (failover->until_ns != 0 && failover->until_ns <= world->now_ns) {
        if (failover->force == 0) {
            abort_failover(world, id, "Replica never caught up before timeout");
            return;
        }
        log_failover_progress(world, id, " time out exceeded, failing over.", "");
        switch_roles(world, id);
        return;
    }
    uint32_t target = find_caught_up_replica(world, id);
    if (target == 0)
        return;
    failover->target = target;
    redis_log_notice(world, id, "Failover target %s is synced, failing over.",
                     REPL_ADDRESS(world, target));
    switch_roles(world, id);
}

void takeover_answered(struct world *world, uint32_t id, bool accepted)
{
    if (failover_of(world, id)->state != TAKEOVER_RUNNING)
        return;
    if (accepted)
        end_failover(world, id);
    else
        abort_failover(world, id, "Failover target rejected psync request");
}

bool takeover_asked(struct world *world, uint32_t id, uint64_t replid)
{
    struct repl *repl = &store_at(world, id)->repl;
    redis_log_warning(world, id, "Failover request received for replid %s.", REPL_ID(replid));
    if (repl->master == 0 || repl->replid != replid)
        return false;
    repl->asked = 1;
    repl_order(world, id, 0, false);
    repl->asked = 0;
    return true;
}

/* --- The FAILOVER command --------------------------------------------------------------------- */

struct failover_options {
    int64_t timeout_ms;
    int64_t port;
    const char *host; /* NULL means any replica. */
    bool force;
};

static bool parse_failover_options(struct query *query, struct failover_options *options)
{
    for (uint32_t i = 1; i < query->count; i++) {
        uint32_t remaining = query->count - 1 - i;
        if (query_is(query, i, "TIMEOUT") && remaining > 0 && options->timeout_ms == 0) {
            if (!query_number(query, ++i, &options->timeout_ms))
                return false;
            if (options->timeout_ms <= 0)
                return query_refuse(query, "ERR FAILOVER timeout must be greater than 0");
        } else if (query_is(query, i, "TO") && remaining > 1 && options->host == NULL) {
            if (!query_number(query, i + 2, &options->port))
                return false;
            options->host = query->words[i + 1].at;
            i += 2;
        } else if (query_is(query, i, "FORCE") && !options->force) {
            options->force = true;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* Returns the error that prevents the failover from starting, or NULL. */
static const char *check_failover_preconditions(const struct world *world, uint32_t id,
                                                const struct failover_options *options,
                                                uint32_t target)
{
    const struct repl *repl = &store_at(world, id)->repl;
    const struct replica *replica = NULL;
    if (failover_of(world, id)->state != TAKEOVER_NONE)
        return "ERR FAILOVER already in progress.";
    if (repl->master != 0)
        return "ERR FAILOVER is not valid when server is a replica.";
    if (repl->replicas.count == 0)
        return "ERR FAILOVER requires connected replicas.";
    if (options->force && (options->timeout_ms == 0 || options->host == NULL))
        return "ERR FAILOVER with force option requires both a timeout and target HOST and IP.";
    for (uint32_t i = 0; i < repl->replicas.count; i++)
        if (replica_at(world, repl, i)->component == target)
            replica = replica_at(world, repl, i);
    if (options->host != NULL && replica == NULL)
        return "ERR FAILOVER target HOST and PORT is not a replica.";
    if (replica != NULL && replica->state != REPLICA_ONLINE)
        return "ERR FAILOVER target replica is not online.";
    return NULL;
}

static void handle_failover_abort(struct query *query)
{
    if (failover_of(query->world, query->id)->state == TAKEOVER_NONE) {
        reply_error(query->reply, "ERR No failover in progress.");
        return;
    }
    abort_failover(query->world, query->id, "Failover manually aborted");
    reply_status(query->reply, "OK");
}

void redis_failover(struct query *query)
{
    struct world *world = query->world;
    struct failover_options options = {0};
    if (store_at(world, query->id)->cluster != 0) {
        reply_error(query->reply,
                    "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command "
                    "instead.");
        return;
    }
    if (query->count == 2 && query_is(query, 1, "ABORT")) {
        handle_failover_abort(query);
        return;
    }
    if (!parse_failover_options(query, &options))
        return;
    uint32_t target = options.host == NULL ? 0 : repl_called(query, options.host, options.port);
    const char *error = check_failover_preconditions(world, query->id, &options, target);
    if (error != NULL) {
        reply_error(query->reply, error);
        return;
    }
    uint64_t timeout_ns = min_u64((uint64_t)options.timeout_ms, MAX_TIMEOUT_MS) * MS_NS;
    *failover_of(world, query->id) =
        (struct redis_failover){.state = TAKEOVER_WAITING,
                                .target = target,
                                .force = options.force,
                                .until_ns = timeout_ns == 0 ? 0 : world->now_ns + timeout_ns};
    redis_log_notice(world, query->id, "FAILOVER requested to %s.",
                     target != 0 ? REPL_ADDRESS(world, target) : "any replica");
    reply_status(query->reply, "OK");
}
