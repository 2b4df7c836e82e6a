/*
 * Master or replica: REPLICAOF, what a start makes of the files, and replicationCron.
 *
 * replicationSetMaster, replicationUnsetMaster, shiftReplicationId, replicationCron of Redis 7.0
 * (replication.c), loadDataFromDisk (server.c); TRUTH redis.resync.*, redis.repl-stop.1,
 * redis.min-replicas.1.
 */
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/commands/query.h"
#include "sim/redis/server_log.h"

#define PING_BYTES    14u
#define BACKLOG_TTL_S 3600u /* repl-backlog-ttl */

/* --- roles ------------------------------------------------------------------------------------ */

uint32_t repl_component(const struct world *world, const char *name)
{
    uint32_t id = name[0] == '\0' ? 0 : component_find(world, name);
    return id != 0 && component_at(world, id)->kind == KIND_STORE ? id : 0;
}

/* The id so far stands for what is there up to now; what follows is another history. */
static void shift_id(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->replid2 = repl->replid;
    repl->second_offset = repl->offset;
    repl->replid = repl_new_id(world, id);
    redis_log_warning(world, id,
                      "Setting secondary replication ID to %s, valid up to offset: %" PRIu64 ".",
                      REPL_ID(repl->replid2), repl->offset + 1);
}

static void become_master(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->master = 0;
    repl_link_close(world, id);
    repl->cached = 0;
    repl->down_since_s = 0;
    shift_id(world, id);
    repl_drop_all(world, id);
    repl->selected = 0;
    repl->none_since_s = clock_s(world);
    redis_log_notice(world, id, "%s",
                     repl->asked != 0 ? "MASTER MODE enabled (failover request)"
                                      : "MASTER MODE enabled (user request)");
    trace(world, id, TRACE_PROMOTED, 0, repl->offset);
}

void repl_join(struct world *world, uint32_t id, uint32_t master)
{
    if (master == id || component_at(world, master)->kind != KIND_STORE)
        return; /* It follows itself, or the master was removed. */
    key_families_join(world, id, master);
    ledger_join(world, id, master);
}

static void become_replica(struct world *world, uint32_t id, uint32_t master)
{
    struct repl *repl = repl_of(world, id);
    bool was_master = repl->master == 0;
    repl_link_close(world, id);
    repl_wait_end_all(world, id);
    waiting_disconnect(world, id);
    repl->master = master;
    repl->state = LINK_CONNECT;
    if (was_master) { /* its own history may be a part of the other's */
        repl->cached = 1;
        repl->cached_id = repl->replid;
        repl->cached_offset = repl->offset;
    }
    repl_join(world, id, master);
    redis_log_notice(world, id, "REPLICAOF enabled (user request)");
    trace(world, id, TRACE_REPLICA_OF, master, repl->offset);
    repl_connect(world, id);
}

static void repl_set_master(struct world *world, uint32_t id, uint32_t master)
{
    struct store *store = store_at(world, id);
    if (!store_is_up(world, id) || store->loading != LOADING_NO || store->repl.master == master)
        return;
    if (master == 0)
        become_master(world, id);
    else
        become_replica(world, id, master);
}

void repl_follow(struct world *world, uint32_t id)
{
    repl_set_master(world, id, repl_component(world, parameter_text(world, id, STORE_REPLICAOF)));
}

/* --- start and end ---------------------------------------------------------------------------- */

/* A snapshot says which history it is of, and up to where; a log says nothing. */
static void history_read(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    uint32_t dump = file_find(world, id, "dump.rdb");
    if (parameter_get(world, id, STORE_APPENDONLY) != 0 || dump == 0 ||
        file_at(world, dump)->mark[SNAPSHOT_REPLID] == 0)
        return;
    uint64_t replid = file_at(world, dump)->mark[SNAPSHOT_REPLID];
    uint64_t offset = file_at(world, dump)->mark[SNAPSHOT_OFFSET];
    repl->offset = offset;
    repl_backlog_open(world, id);
    if (repl->master == 0) {
        repl->replid2 = replid;
        repl->second_offset = offset;
        return;
    }
    repl->replid = replid;
    repl->cached = 1;
    repl->cached_id = replid;
    repl->cached_offset = offset;
}

static void read_configured_role(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->master = repl_component(world, parameter_text(world, id, STORE_REPLICAOF));
    repl->state = repl->master == 0 ? LINK_NONE : LINK_CONNECT;
}

void repl_init(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    repl->replid = repl_new_id(world, id);
    repl->second_offset = UINT64_MAX;
    read_configured_role(world, id);
}

void repl_start(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    read_configured_role(world, id); /* The setting may have changed during the load. */
    if (repl->master != 0)
        repl_join(world, id, repl->master);
    repl->none_since_s = clock_s(world);
    history_read(world, id);
}

void repl_forget(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    struct stream ids = repl->ids;
    repl_backlog_close(world, id);
    vector_clear(&world->region, &repl->replicas);
    vector_clear(&world->region, &repl->waiters);
    *repl = (struct repl){.ids = ids};
}

/* --- what clients may ------------------------------------------------------------------------- */

bool repl_refuses_write(const struct world *world, uint32_t id, enum resp_type *why)
{
    const struct repl *repl = repl_of(world, id);
    uint64_t wanted = parameter_get(world, id, STORE_MIN_REPLICAS_TO_WRITE);
    if (repl->master == 0 && wanted != 0 && repl->good < wanted &&
        parameter_get(world, id, STORE_MIN_REPLICAS_MAX_LAG) != 0) {
        *why = RESP_NOREPLICAS;
        return true;
    }
    *why = RESP_READONLY;
    return repl->master != 0;
}

bool repl_refuses_read(const struct world *world, uint32_t id)
{
    const struct repl *repl = repl_of(world, id);
    return repl->master != 0 && repl->state != LINK_CONNECTED &&
           parameter_get(world, id, STORE_REPLICA_SERVE_STALE_DATA) == 0;
}

/* --- replicationCron -------------------------------------------------------------------------- */

static void link_timeouts(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    uint64_t timeout_s = parameter_get(world, id, STORE_REPL_TIMEOUT);
    if (repl->master == 0 || repl->state == LINK_SYNCING || repl->state == LINK_CONNECT ||
        clock_s(world) - repl->heard_s <= timeout_s)
        return;
    redis_log_warning(
        world, id, "%s",
        repl->state == LINK_CONNECTED ? "MASTER timeout: no data nor PING received..."
        : repl->state == LINK_TRANSFER
            ? "Timeout receiving bulk data from MASTER... If the problem persists try to "
              "set the 'repl-timeout' parameter in redis.conf to a larger value."
            : "Timeout connecting to the MASTER...");
    repl_reconnect(world, id);
}

/* Those that wait for their snapshot hear that the master is there. */
static void newlines(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(world, repl, i);
        const struct message newline = {.bytes = 1, .type = RESP_NEWLINE};
        if (replica->state == REPLICA_WAIT_START ||
            (replica->state == REPLICA_WAIT_END && replica->disk != 0))
            tcp_send(world, replica->connection, id, &newline);
    }
}

static void replica_timeouts(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    uint64_t timeout_s = parameter_get(world, id, STORE_REPL_TIMEOUT);
    for (uint32_t i = 0; i < repl->replicas.count; i++) {
        const struct replica *replica = replica_at(world, repl, i);
        bool online = replica->state == REPLICA_ONLINE;
        bool late = online && clock_s(world) - replica->ack_s > timeout_s;
        /* One that takes no more of a snapshot would keep the child, and all that wait for it. */
        bool stuck = replica->state == REPLICA_WAIT_END && replica->stuck_s != 0 &&
                     clock_s(world) + 1 - replica->stuck_s > timeout_s;
        if (!late && !stuck)
            continue;
        redis_log_warning(world, id, "Disconnecting timedout replica (%s sync): %s",
                          online ? "streaming" : "full", REPL_ADDRESS(world, replica->component));
        repl_replica_drop(world, id, replica->connection);
        i--;
    }
}

void repl_cron(struct world *world, uint32_t id)
{
    struct repl *repl = repl_of(world, id);
    link_timeouts(world, id);
    if (repl->state == LINK_CONNECT)
        repl_connect(world, id);
    if (repl->state == LINK_CONNECTED)
        repl_send_ack(world, id);
    /* A PING would put the end of the stream off that a replica has to reach in time. */
    bool quiet =
        store_at(world, id)->tools.takeover.until_ns != 0 || cluster_pauses_writes(world, id);
    if (repl->loops % parameter_get(world, id, STORE_REPL_PING_REPLICA_PERIOD) == 0 &&
        repl->replicas.count > 0 && repl->master == 0 && !quiet)
        repl_push(world, id, &(struct repl_item){.bytes = PING_BYTES, .kind = REPL_PING});
    newlines(world, id);
    replica_timeouts(world, id);
    if (repl->replicas.count == 0 && repl->master == 0 && repl->backlog.active != 0 &&
        clock_s(world) - repl->none_since_s > BACKLOG_TTL_S) {
        repl->replid = repl_new_id(world, id);
        repl->replid2 = 0;
        repl->second_offset = UINT64_MAX;
        repl_backlog_close(world, id);
        redis_log_notice(world, id,
                         "Replication backlog freed after %u seconds without connected replicas.",
                         BACKLOG_TTL_S);
    }
    repl_start_pending(world, id);
    repl_count_good(world, id);
    repl->loops++;
}

/* --- by its parameter ------------------------------------------------------------------------- */

void repl_order(struct world *world, uint32_t id, uint32_t master, bool file)
{
    const char *name = master == 0 ? "" : component_at(world, master)->name;
    parameter_put(world, id, STORE_REPLICAOF, string_take(world, name));
    /* A cluster node saves its master in nodes.conf, and leaves redis.conf alone. */
    if (file && config_has_file(world, id) && store_at(world, id)->cluster == 0) {
        config_rewrite(world, id);
    } else if (file) {
        config_keep(world, id, STORE_REPLICAOF);
    }
    repl_set_master(world, id, master);
}
