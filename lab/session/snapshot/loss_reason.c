/* See loss_reason.h. */
#include "lab/session/snapshot/loss_reason.h"

#include <assert.h>

#include "sim/machine/machine.h"
#include "sim/net/sql.h"

static bool loss_reason_any_has(const struct world *world, enum kind_id kind, const char *parameter,
                                const char *values)
{
    for (uint32_t id = 0; (id = component_next(world, id, kind)) != 0;)
        if (parameter_is_set_to(world, id, parameter, values))
            return true;
    return false;
}

static enum loss_reason loss_reason_of_redis(const struct world *world, uint32_t id,
                                             enum ledger_cause cause)
{
    if (parameter_by_name(world, id, "appendonly")) {
        if (cause == LOST_POWER && !parameter_is_set_to(world, id, "appendfsync", "always"))
            return LOSS_UNSYNCED_AOF;
        return LOSS_UNEXPLAINED;
    }

    if (!parameter_text_by_name(world, id, "save")[0])
        return LOSS_NO_PERSISTENCE;
    if (!file_find(world, id, "dump.rdb"))
        return LOSS_NO_SNAPSHOT;
    return LOSS_OLD_SNAPSHOT;
}

/* A durable queue confirms a persistent message only once it is in a file. */
static enum loss_reason loss_reason_of_rabbitmq(const struct world *world, uint32_t id,
                                                enum ledger_cause cause)
{
    if (cause != LOST_SOCKET && parameter_is_set_to(world, id, "type", "classic")) {
        if (!parameter_by_name(world, id, "durable"))
            return LOSS_TRANSIENT_QUEUE;
        if (loss_reason_any_has(world, KIND_CLIENT, "persistent", "no"))
            return LOSS_TRANSIENT_MESSAGES;
        /* Without confirms, neither they nor an fsync would be enough. */
        if (cause == LOST_POWER && !parameter_by_name(world, id, "classic_fsync")) {
            if (loss_reason_any_has(world, KIND_CLIENT, "confirms", "yes"))
                return LOSS_UNSYNCED_QUEUE;
            return LOSS_UNEXPLAINED;
        }
    }

    /* A consumer that acknowledges early also loses the messages on its own connection. */
    if (loss_reason_any_has(world, KIND_WORKER, "ack", "before none") ||
        loss_reason_any_has(world, KIND_CLIENT, "confirms", "yes"))
        return LOSS_UNEXPLAINED;
    return LOSS_NO_CONFIRMS;
}

static bool loss_reason_skips_fsync(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_POSTGRES)
        return parameter_is_set_to(world, id, "synchronous_commit", "off") ||
               !parameter_by_name(world, id, "fsync");
    return parameter_by_name(world, id, "innodb_flush_log_at_trx_commit") != 1;
}

enum loss_reason loss_reason_find(const struct world *world, const struct write_totals *writes,
                                  enum ledger_cause cause)
{
    assert(cause < LOST_CAUSES);
    const uint32_t id = writes->losses[cause].component;
    if (!id)
        return LOSS_UNEXPLAINED;

    const unsigned kind = component_at(world, id)->kind;
    const bool is_crash = cause == LOST_KILL || cause == LOST_POWER;
    if (cause == LOST_BEHIND && (kind == KIND_STORE || sql_is_database(kind)))
        return LOSS_ASYNC_REPLICATION;
    if (kind == KIND_STORE && (is_crash || cause == LOST_SHUTDOWN))
        return loss_reason_of_redis(world, id, cause);
    if (kind == KIND_RABBITMQ && (is_crash || cause == LOST_SHUTDOWN || cause == LOST_SOCKET))
        return loss_reason_of_rabbitmq(world, id, cause);
    if (sql_is_database(kind) && is_crash && loss_reason_skips_fsync(world, id))
        return LOSS_UNSYNCED_COMMITS;
    return LOSS_UNEXPLAINED;
}
