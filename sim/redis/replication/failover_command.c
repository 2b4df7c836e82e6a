/*
 * Implements FAILOVER, with which a healthy master hands its role to a replica. The master pauses
 * writes until the replica has caught up, becomes a replica of that node, and sends it PSYNC
 * FAILOVER to promote it.
 *
 * This follows failoverCommand, updateFailoverStatus and abortFailover of Redis 7.0
 * (replication.c).
 */
#include "sim/redis/commands/query.h"

static struct takeover *takeover_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->tools.takeover;
}

/* Logs "FAILOVER to 10.0.0.2:6379" or "FAILOVER to any replica", followed by `message` and
 * `reason`. */
static void log_takeover_progress(struct world *world, uint32_t id, const char *words,
                                  const char *why)
{
    uint32_t target = takeover_of(world, id)->target;
    log_printf(world, id, "FAILOVER to %s%s%s",
               target != 0 ? REPL_ADDRESS(world, target) : "any replica", words, why);
}

static void takeover_end(struct world *world, uint32_t id)
{
    *takeover_of(world, id) = (struct takeover){0};
    loop_release(world, id);
}

static void takeover_abort(struct world *world, uint32_t id, const char *why)
{
    log_takeover_progress(world, id, " aborted: ", why);
    if (takeover_of(world, id)->state == TAKEOVER_RUNNING)
        repl_order(world, id, 0, false);
    takeover_end(world, id);
}

/* --- Failover steps --------------------------------------------------------------------------- */

static void takeover_run(struct world *world, uint32_t id)
{
    struct takeover *takeover = takeover_of(world, id);
    takeover->state = TAKEOVER_RUNNING;
    repl_order(world, id, takeover->target, false);
}

/* Returns an eligible replica that has acknowledged the master's offset, or 0. */
static uint32_t find_caught_up_replica(const struct world *world, uint32_t id)
{
    const struct repl *repl = &store_at(world, id)->repl;
    uint32_t target = takeover_of(world, id)->target;
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(world, repl, i);
        if ((target == 0 || replica->component == target) && replica->ack_offset == repl->offset)
            return replica->component;
    }
    return 0;
}

void takeover_check(struct world *world, uint32_t id)
{
    struct takeover *takeover = takeover_of(world, id);
    if (takeover->state != TAKEOVER_WAITING)
        return;
    if (takeover->until_ns != 0 && takeover->until_ns <= world->now_ns) {
        if (takeover->force == 0) {
            takeover_abort(world, id, "Replica never caught up before timeout");
            return;
        }
        log_takeover_progress(world, id, " time out exceeded, failing over.", "");
        takeover_run(world, id);
        return;
    }
    uint32_t target = find_caught_up_replica(world, id);
    if (target == 0)
        return;
    takeover->target = target;
    log_printf(world, id, "Failover target %s is synced, failing over.",
               REPL_ADDRESS(world, target));
    takeover_run(world, id);
}

void takeover_answered(struct world *world, uint32_t id, bool accepted)
{
    if (takeover_of(world, id)->state != TAKEOVER_RUNNING)
        return;
    if (accepted)
        takeover_end(world, id);
    else
        takeover_abort(world, id, "Failover target rejected psync request");
}

bool takeover_asked(struct world *world, uint32_t id, uint64_t replid)
{
    struct repl *repl = &store_at(world, id)->repl;
    log_printf(world, id, "Failover request received for replid %s.", REPL_ID(replid));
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

static bool parse_failover_options(struct query *query, struct failover_options *failover_options)
{
    for (uint32_t i = 1; i < query->count; i++) {
        uint32_t more = query->count - 1 - i;
        if (query_is(query, i, "TIMEOUT") && more > 0 && failover_options->timeout_ms == 0) {
            if (!query_number(query, ++i, &failover_options->timeout_ms))
                return false;
            if (failover_options->timeout_ms <= 0)
                return query_refuse(query, "ERR FAILOVER timeout must be greater than 0");
        } else if (query_is(query, i, "TO") && more > 1 && failover_options->host == NULL) {
            if (!query_number(query, i + 2, &failover_options->port))
                return false;
            failover_options->host = query->words[i + 1].at;
            i += 2;
        } else if (query_is(query, i, "FORCE") && !failover_options->force) {
            failover_options->force = true;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* Returns the error that prevents the failover from starting, or NULL. */
static const char *check_failover_preconditions(const struct world *world, uint32_t id,
                                                const struct failover_options *failover_options,
                                                uint32_t target)
{
    const struct repl *repl = &store_at(world, id)->repl;
    const struct replica *replica = NULL;
    if (takeover_of(world, id)->state != TAKEOVER_NONE)
        return "ERR FAILOVER already in progress.";
    if (repl->master != 0)
        return "ERR FAILOVER is not valid when server is a replica.";
    if (repl->replicas.count == 0)
        return "ERR FAILOVER requires connected replicas.";
    if (failover_options->force &&
        (failover_options->timeout_ms == 0 || failover_options->host == NULL))
        return "ERR FAILOVER with force option requires both a timeout and target HOST and IP.";
    for (uint32_t i = 0; i < repl->replicas.count && failover_options->host != NULL; i++)
        if (replica_at(world, repl, i)->component == target)
            replica = replica_at(world, repl, i);
    if (failover_options->host != NULL && replica == NULL)
        return "ERR FAILOVER target HOST and PORT is not a replica.";
    if (replica != NULL && replica->state != REPLICA_ONLINE)
        return "ERR FAILOVER target replica is not online.";
    return NULL;
}

static void failover_abort(struct query *query)
{
    if (takeover_of(query->world, query->id)->state == TAKEOVER_NONE) {
        reply_error(query->reply, "ERR No failover in progress.");
        return;
    }
    takeover_abort(query->world, query->id, "Failover manually aborted");
    reply_status(query->reply, "OK");
}

void redis_failover(struct query *query)
{
    struct world *world = query->world;
    struct failover_options failover_options = {0};
    if (store_at(world, query->id)->cluster != 0) {
        reply_error(query->reply,
                    "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command "
                    "instead.");
        return;
    }
    if (query->count == 2 && query_is(query, 1, "ABORT")) {
        failover_abort(query);
        return;
    }
    if (!parse_failover_options(query, &failover_options))
        return;
    uint32_t target = failover_options.host == NULL
                          ? 0
                          : repl_called(query, failover_options.host, failover_options.port);
    const char *why = check_failover_preconditions(world, query->id, &failover_options, target);
    if (why != NULL) {
        reply_error(query->reply, why);
        return;
    }
    uint64_t timeout_ns = (uint64_t)failover_options.timeout_ms * MS_NS;
    *takeover_of(world, query->id) =
        (struct takeover){.state = TAKEOVER_WAITING,
                          .target = target,
                          .force = failover_options.force,
                          .until_ns = timeout_ns == 0 ? 0 : world->now_ns + timeout_ns};
    log_takeover_progress(world, query->id, " requested.", "");
    reply_status(query->reply, "OK");
}
