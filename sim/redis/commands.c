/*
 * What clients ask over their connections: SET GET INCR DEL, and when a write is refused.
 */
#include "sim/net/resp_session.h"
#include "sim/redis/key_use.h"
#include "sim/redis/commands/query.h"
#include "sim/redis/versions.h"

const char misconf_rdb[] =
    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to "
    "disk. Commands that may modify the data set are disabled, because this instance is configured "
    "to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error "
    "option). "
    "Please check the Redis logs for details about the RDB error.";

void misconf_aof_add(struct text *text, const struct world *world, uint32_t id)
{
    const struct aof *aof = &store_at(world, id)->aof;
    bool full = aof->write_error != 0 && aof->error_full != 0;
    text_add(text, "MISCONF Errors writing to the AOF file: ");
    text_add(text, full ? "No space left on device" : "Input/output error");
}

static bool denied_by_disk(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    if (store->bgsave_failed != 0 && parameter_get(world, id, STORE_STOP_WRITES) != 0 &&
        save_rules_on(world, id))
        return true;
    return store->aof.state != AOF_OFF &&
           (store->aof.write_error != 0 || store->aof.bio_error != 0);
}

enum resp_type store_denies(const struct world *world, uint32_t id)
{
    return denied_by_disk(world, id) ? RESP_MISCONF : RESP_OK;
}

HOT struct message answer_of(const struct message *request, enum resp_type type,
                             uint64_t value_bytes, uint64_t position)
{
    return (struct message){.bytes = resp_answer_bytes(type, value_bytes),
                            .type = (uint16_t)type,
                            .reply = {.write = request->command.write,
                                      .position = position,
                                      .tag = request->command.tag}};
}

static struct message run_get(struct world *world, uint32_t id, const struct message *request,
                              uint32_t key)
{
    struct store *store = store_at(world, id);
    struct key_row *row = change_lookup(world, id, key);
    if (row == NULL) {
        store->misses++;
        return answer_of(request, RESP_NIL, 0, 0);
    }
    store->hits++;
    if (key_type(world, &store->keys, row) != OBJECT_STRING) /* -WRONGTYPE */
        return answer_of(request, RESP_ERROR, 0, 0);
    key_used(world, id, row);
    struct message answer =
        answer_of(request, RESP_OK, key_value_bytes(world, &store->keys, row), 0);
    answer.reply.unused = row->holds; /* A cache's reader looks up the version by this position. */
    return answer;
}

static COLD void record_cached_row(struct world *world, uint32_t id, const struct message *request,
                                   uint32_t position)
{
    const struct resp_cached_row *row = payload_of(world, request);
    store_at(world, id)->caches_rows = 1;
    key_version_append(world, (struct key_version){.position = position, .row = *row});
}

static struct message run_set(struct world *world, uint32_t id, const struct message *request,
                              uint32_t key)
{
    uint32_t position = change_set(world, id, key, (uint32_t)request->command.value_bytes,
                                   (uint32_t)request->command.write, 0);
    if (request->payload != 0)
        record_cached_row(world, id, request, position);
    if ((request->flags & RESP_SET_PX) != 0 && position != 0)
        change_time(world, id, key, OP_EXPIRE, world->now_ns / MS_NS + request->command.tag);
    return answer_of(request, RESP_OK, 0, position);
}

static COLD struct message run_incr(struct world *world, uint32_t id, const struct message *request,
                                    uint32_t key)
{
    struct store *store = store_at(world, id);
    const struct key_row *row = change_lookup(world, id, key);
    int64_t number;
    if (row != NULL && !key_number(world, &store->keys, row, &number))
        return answer_of(request, RESP_ERROR, 0, 0);
    uint32_t position = change_incr(world, id, key, (uint32_t)request->command.write);
    return answer_of(request, RESP_OK, 0, position);
}

static COLD struct message run_del(struct world *world, uint32_t id, const struct message *request,
                                   uint32_t key)
{
    change_lookup(world, id, key);
    uint32_t position = change_delete(world, id, key, (uint32_t)request->command.write, OP_DEL, 0);
    return answer_of(request, RESP_OK, 0, position);
}

/* A client's key whose number is too high for the keyspace: it goes by its name. */
static COLD uint32_t key_named(struct world *world, uint64_t number, bool make)
{
    char name[32];
    struct text text = TEXT(name);
    text_add(&text, "k:");
    text_add_u64(&text, number);
    return key_of(world, string_of(name), make);
}

static struct message run_on_key(struct world *world, uint32_t id, const struct message *request)
{
    enum resp_type type = (enum resp_type)request->type;
    uint64_t number = request->command.key;
    uint32_t key = key_is_numbered(world, number) ? (uint32_t)number
                                                  : key_named(world, number, type != RESP_GET);
    switch (type) {
    case RESP_SET:
        return run_set(world, id, request, key);
    case RESP_GET:
        return key == UINT32_MAX ? answer_of(request, RESP_NIL, 0, 0)
                                 : run_get(world, id, request, key);
    case RESP_INCR:
        return run_incr(world, id, request, key);
    case RESP_DEL:
        return run_del(world, id, request, key);
    default:
        return answer_of(request, RESP_ERROR, 0, 0);
    }
}

/* Why a read or a write is refused; RESP_OK: it is not.  `room`: maxmemory allows more. */
static enum resp_type refusal(struct world *world, uint32_t id, enum resp_type type, bool room)
{
    enum resp_type why = RESP_READONLY;
    if (type != RESP_GET) {
        if ((type == RESP_SET || type == RESP_INCR) && !room)
            return RESP_OOM;
        if (store_denies(world, id) != RESP_OK)
            return RESP_MISCONF;
        if (repl_refuses_write(world, id, &why))
            return why;
    }
    return repl_refuses_read(world, id) ? RESP_MASTERDOWN : RESP_OK;
}

static struct message run_ping(struct world *world, uint32_t id, const struct message *request)
{
    enum resp_type type = store_denies(world, id);
    if (type == RESP_OK && repl_refuses_read(world, id))
        type = RESP_MASTERDOWN;
    return answer_of(request, type, 0, 0);
}

/* What replicas ask. */
static bool run_replica(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *request, struct message *answer)
{
    *answer = (struct message){0};
    switch ((enum resp_type)request->type) {
    case RESP_REPLCONF:
        *answer = answer_of(request, RESP_OK, 0, 0);
        return true;
    case RESP_PSYNC:
        *answer = repl_psync(world, id, connection, request);
        return true;
    case RESP_ACK:
        repl_ack(world, id, connection, request->sync.offset);
        return true;
    default:
        return false;
    }
}

static uint32_t request_slot(const struct world *world, const struct message *request)
{
    if (resp_is_session_command(request->type))
        return resp_session_slot(request->session.id);
    if (request->type != RESP_STEP)
        return slot_of_number(request->command.key);
    const struct resp_step *step = payload_of(world, request);
    return slot_of(step->key, string_of(step->key).bytes);
}

/* In a cluster: another node has the key's slot, or the cluster is down. */
static bool elsewhere(struct world *world, uint32_t id, uint32_t connection,
                      const struct message *request, bool reads, struct message *answer)
{
    uint32_t slot = request_slot(world, request), to = 0;
    enum resp_type why = cluster_check_slot(world, id, slot, reads, false, &to);
    const struct redis_client_state *visitor =
        why == RESP_MOVED ? redis_client_state_of(world, id, connection) : NULL;
    if (visitor != NULL && visitor->reads_only != 0)
        why = cluster_check_slot(world, id, slot, reads, true, &to);
    if (why == RESP_OK)
        return false;
    *answer = answer_of(request, why, 0, 0);
    if (why == RESP_MOVED) {
        answer->moved.to = to;
        answer->moved.slot = slot;
    }
    return true;
}

/* RESP_NONE: the command is held, or it ran and has no answer yet. */
static struct message run_any(struct world *world, uint32_t id, uint32_t connection,
                              const struct message *request)
{
    struct store *store = store_at(world, id);
    bool is_step = request->type == RESP_STEP;
    enum resp_type type = (enum resp_type)(is_step ? request->flags : request->type);
    const bool is_session = resp_is_session_command(request->type);
    if (is_session)
        type = resp_session_admitted_as(request->type);
    struct message answer;
    bool room = evict_for_room(world, id); /* before each command, whatever it is */
    store->commands++;
    if (type == RESP_PING)
        return run_ping(world, id, request);
    if (type == RESP_WAIT)
        return repl_wait(world, id, connection, request);
    if (run_replica(world, id, connection, request, &answer))
        return answer;
    if ((type == RESP_POST || type == RESP_PUBLISH) && loop_holds_writes(world, id)) {
        loop_hold(world, id, connection, request); /* they go to replicas, too */
        return (struct message){0};
    }
    answer = watched_run(world, id, connection, request);
    if (answer.type != RESP_NONE)
        return answer;
    answer = pubsub_run(world, id, connection, request);
    if (answer.type != RESP_NONE)
        return answer;
    if (type == RESP_CLUSTER_SLOTS)
        return cluster_slots_reply(world, id, request->flags == RESP_SLOTS_OF_REPLICAS);
    if (type != RESP_GET && loop_holds_writes(world, id)) {
        loop_hold(world, id, connection, request);
        return (struct message){0};
    }
    if (store->cluster != 0 && elsewhere(world, id, connection, request, type == RESP_GET, &answer))
        return answer;
    enum resp_type denied = refusal(world, id, type, room);
    if (denied != RESP_OK)
        return answer_of(request, denied, 0, 0);
    if (is_session)
        return session_command_run(world, id, connection, request);
    return is_step ? step_run(world, id, connection, request) : run_on_key(world, id, request);
}

/* A script does not end: only replicas are served. */
static COLD struct message run_stuck(struct world *world, uint32_t id, uint32_t connection,
                                     const struct message *request)
{
    struct message answer;
    if (request->type != RESP_PSYNC && run_replica(world, id, connection, request, &answer))
        return answer;
    calls_record_simulated_reply(world, id, request->type, RESP_BUSY);
    return answer_of(request, RESP_BUSY, 0, 0);
}

static void answer_count(struct world *world, uint32_t id, uint16_t type, uint16_t answer)
{
    if (answer == RESP_OK || answer == RESP_NIL)
        store_at(world, id)->tools.calls.heard[calls_type_index(type)]++;
    else if (answer != RESP_NONE || type == RESP_WAIT || type == RESP_ACK || type == RESP_PSYNC)
        calls_record_simulated_reply(world, id, type, answer);
}

static COLD struct message run_checked(struct world *world, uint32_t id, uint32_t connection,
                                       const struct message *request)
{
    uint16_t type = request->type;
    if (store_at(world, id)->tools.stuck != STUCK_NO)
        return run_stuck(world, id, connection, request);
    if (pause_all(world, id) && repl_replica_of(world, id, connection) == NULL) {
        loop_hold(world, id, connection, request);
        return (struct message){0};
    }
    const struct message answer = run_any(world, id, connection, request);
    if (type != RESP_STEP && !resp_is_session_command(type))
        answer_count(world, id, type, answer.type);
    else if (answer.type != RESP_OK && answer.type != RESP_NIL && answer.type != RESP_ERROR)
        /* It was refused, so nothing ran. */
        answer_count(world, id, type == RESP_STEP ? request->flags : type, answer.type);
    return answer;
}

/* Nothing is on that could hold, refuse or redirect a command on a key, or evict for it.  A new
 * reason in run_checked needs a term here. */
static bool runs_freely(const struct world *world, uint32_t id, const struct store *store)
{
    return (store->tools.stuck | store->tools.pause_until_ns | store->tools.takeover.state |
            store->repl.shutdown_until_ns | store->repl.master | store->cluster |
            store->bgsave_failed | store->aof.write_error | store->aof.bio_error |
            parameter_get(world, id, STORE_MAXMEMORY) |
            parameter_get(world, id, STORE_MIN_REPLICAS_TO_WRITE)) == 0;
}

struct message command_run(struct world *world, uint32_t id, uint32_t connection,
                           const struct message *request)
{
    struct store *store = store_at(world, id);
    uint16_t type = request->type;
    if (type == RESP_QUERY)
        return query_handle_request(world, id, connection, request);
    if (type < RESP_SET || type > RESP_DEL || !runs_freely(world, id, store))
        return run_checked(world, id, connection, request);
    store->commands++;
    const struct message answer = run_on_key(world, id, request);
    answer_count(world, id, type, answer.type);
    return answer;
}
