/*
 * Runs the Redis steps of routes (sim/net/resp_step.h).
 *
 * A step consists of ordinary commands, as a Lua script would, so the AOF, replicas, MONITOR and
 * INFO commandstats see them as they see the commands of any app.
 */
#include "sim/ledger/anomalies.h"
#include "sim/redis/key_use.h"
#include "sim/redis/commands/query.h"
#include "sim/redis/versions.h"

#define STEP_ARGS_MAX   6u
#define SLOWLOG_FAST_US 1000u /* No simple command takes this long. */

struct step_call {
    struct world *world;
    uint32_t id, key;
    const struct resp_step *step;
    struct redis_client_state client;
    char value[24], ttl[24];
    struct key_row *entry;    /* NULL if the key was missing when the step began. */
    uint32_t position, depth; /* The key's last journal entry and its depth. */
};

/* Runs a command whose argument list ends with NULL. Returns false if Redis replied with an
 * error. */
static bool command(struct step_call *call, const char *const *args)
{
    struct string argv[STEP_ARGS_MAX];
    struct reply reply = {.world = call->world, .protocol = 2};
    struct query query = {.world = call->world,
                          .id = call->id,
                          .words = argv,
                          .visitor = &call->client,
                          .reply = &reply,
                          .command = command_find(string_of(args[0]))};
    for (; args[query.count] != NULL; query.count++)
        argv[query.count] = string_of(args[query.count]);
    query_call(&query);
    bool succeeded = reply_bytes(&reply)[0] != '-';
    reply_release(&reply);
    return succeeded;
}
#define COMMAND(call, ...) command(call, (const char *const[]){__VA_ARGS__, NULL})

/* GET, SET and INCR without options skip the command table, unless a tool may show their
 * arguments. Returns true after counting such a command, which the caller then applies itself. */
static bool try_fast_path(const struct step_call *call, enum resp_type type)
{
    struct store *redis = store_at(call->world, call->id);
    if (call->step->ttl_ms != 0 || (redis->visitors.monitors | redis->visitors.tracked) != 0 ||
        parameter_get(call->world, call->id, STORE_SLOWLOG_SLOWER_THAN) < SLOWLOG_FAST_US)
        return false;
    redis->commands++;
    redis->tools.calls.heard[calls_type_index(type)]++;
    return true;
}

static uint32_t last_journal_position(const struct key_row *entry)
{
    return entry == NULL ? 0 : entry->holds != 0 ? entry->holds : entry->last;
}

/* A value that was computed from an older version drops the updates made since then.  If it comes
 * from a version that was dropped itself, it restores updates, and the count goes down. */
static void record_write(struct step_call *call)
{
    struct world *world = call->world;
    const struct resp_step *step = call->step;
    uint32_t replaced = call->position, depth = call->depth;
    uint32_t base = step->source == call->key + 1ull ? step->depth : depth;
    if (base < depth) {
        const struct key_version *old = key_version_at(world, replaced);
        struct anomaly anomaly = {.kind = ANOMALY_LOST_UPDATE,
                                  .a = old == NULL ? 0 : old->row.request,
                                  .b = step->origin.request,
                                  .origin = step->origin,
                                  .redis = call->id};
        text_add(&TEXT(anomaly.name), step->key);
        anomaly_report(world, &anomaly, depth - base);
    }
    uint64_t *lost = &store_at(world, call->id)->lost_updates;
    *lost = *lost + depth > base ? *lost + depth - base : 0;
    call->position = last_journal_position(
        call->entry != NULL ? call->entry
                            : key_row(world, &store_at(world, call->id)->keys, call->key));
    call->depth = base + 1;
    key_version_append(world, (struct key_version){.position = call->position,
                                                   .depth = call->depth,
                                                   .is_lock = step->operation == OPERATION_LOCK,
                                                   .row.request = step->origin.request});
}

static void run_get(struct step_call *call)
{
    struct store *redis = store_at(call->world, call->id);
    if (!try_fast_path(call, RESP_GET)) {
        COMMAND(call, "GET", call->step->key);
        return;
    }
    ++*(call->entry != NULL ? &redis->hits : &redis->misses);
    if (call->entry != NULL)
        key_used(call->world, call->id, call->entry);
}

static enum resp_type run_set(struct step_call *call)
{
    bool nx = call->step->operation != OPERATION_SET;
    const char *argv[STEP_ARGS_MAX + 1] = {"SET", call->step->key, call->value, nx ? "NX" : NULL};
    if (call->step->ttl_ms != 0) {
        argv[3 + nx] = "PX";
        argv[4 + nx] = call->ttl;
    }
    if (!nx && try_fast_path(call, RESP_SET))
        change_set_text(call->world, call->id, call->key, string_of(call->value), 0, 0);
    else if (!command(call, argv))
        return RESP_ERROR;
    if (nx && call->entry != NULL)
        return RESP_NIL;
    record_write(call);
    return RESP_OK;
}

/* `number` is the key's value, and becomes the result. */
static enum resp_type run_incr(struct step_call *call, bool is_number, int64_t *number)
{
    const struct resp_step *step = call->step;
    if (step->value == 1 && is_number && *number != INT64_MAX && try_fast_path(call, RESP_INCR)) {
        change_incr(call->world, call->id, call->key, 0);
    } else {
        change_multi(call->world, call->id);
        bool succeeded = step->value == 1 ? COMMAND(call, "INCR", step->key)
                                          : COMMAND(call, "INCRBY", step->key, call->value);
        if (succeeded && call->entry == NULL && step->ttl_ms != 0)
            COMMAND(call, "PEXPIRE", step->key, call->ttl);
        change_exec(call->world, call->id);
        if (!succeeded)
            return RESP_ERROR;
    }
    record_write(call);
    *number += step->value;
    return RESP_OK;
}

static enum resp_type run_expire(struct step_call *call, int64_t *was_set)
{
    const bool nx = call->step->operation == OPERATION_EXPIRE_NX;
    *was_set = call->entry != NULL && !(nx && (call->entry->use & KEY_EXPIRES) != 0);
    return COMMAND(call, "PEXPIRE", call->step->key, call->ttl, nx ? "NX" : NULL) ? RESP_OK
                                                                                  : RESP_ERROR;
}

static enum resp_type run_lock(struct step_call *call, int64_t *ttl_ms)
{
    enum resp_type type = run_set(call);
    if (type != RESP_NIL)
        return type;
    uint64_t expire_ms =
        key_expire_ms(call->world, &store_at(call->world, call->id)->keys, call->entry);
    *ttl_ms = expire_ms == 0 ? -1 : (int64_t)(expire_ms - call->world->now_ns / MS_NS);
    return RESP_NIL;
}

static enum resp_type run_unlock(struct step_call *call)
{
    char channel[sizeof RESP_LOCK_CHANNEL + RESP_KEY_BYTES + 2];
    text_printf(&TEXT(channel), RESP_LOCK_CHANNEL "{%s}", call->step->key);
    COMMAND(call, "DEL", call->step->key);
    COMMAND(call, "PUBLISH", channel, "0");
    return RESP_OK;
}

static enum resp_type run_operation(struct step_call *call, int64_t *result)
{
    const struct resp_step *step = call->step;
    const struct keyspace *keys = &store_at(call->world, call->id)->keys;
    call->entry = change_lookup(call->world, call->id, call->key);
    call->position = last_journal_position(
        call->entry != NULL ? call->entry : key_row(call->world, keys, call->key));
    call->depth = key_version_depth(call->world, call->position);
    bool exists = call->entry != NULL;
    bool is_number = !exists || key_number(call->world, keys, call->entry, result);
    bool owns_lock = exists && is_number && *result == step->value;
    switch (step->operation) {
    case OPERATION_GET:
        run_get(call);
        return !exists ? RESP_NIL : is_number ? RESP_OK : RESP_ERROR;
    case OPERATION_SET:
    case OPERATION_SET_NX:
        *result = !exists || step->operation == OPERATION_SET;
        return run_set(call);
    case OPERATION_INCR:
        return run_incr(call, is_number, result);
    case OPERATION_DEL:
        COMMAND(call, "DEL", step->key);
        call->position = last_journal_position(call->entry);
        *result = exists;
        return RESP_OK;
    case OPERATION_EXPIRE:
    case OPERATION_EXPIRE_NX:
        return run_expire(call, result);
    case OPERATION_UNLOCK:
        return owns_lock ? run_unlock(call) : RESP_NIL;
    case OPERATION_INFO:
        COMMAND(call, "INFO", "replication");
        *result = store_at(call->world, call->id)->repl.replicas.count;
        return RESP_OK;
    case OPERATION_LOCK:
    case OPERATION_RENEW:
        break;
    }
    *result = step->value;
    /* A retry finds its own token if the first attempt took effect but its reply was lost. */
    if (owns_lock)
        return COMMAND(call, "PEXPIRE", step->key, call->ttl) ? RESP_OK : RESP_ERROR;
    return step->operation == OPERATION_LOCK ? run_lock(call, result) : RESP_NIL;
}

struct message step_run(struct world *world, uint32_t id, uint32_t connection,
                        const struct message *request)
{
    struct store *redis = store_at(world, id);
    const struct resp_step step = *(const struct resp_step *)payload_of(world, request);
    struct step_call call = {.world = world,
                             .id = id,
                             .key = key_of(world, string_of(step.key), true),
                             .step = &step,
                             .client = {.connection = connection, .protocol = 2}};
    int64_t result = 0;
    bool is_read = step.operation == OPERATION_GET;
    if (!is_read)
        text_add_i64(&TEXT(call.value), step.value);
    if (step.ttl_ms != 0)
        text_add_u64(&TEXT(call.ttl), step.ttl_ms);
    redis->caches_rows |= step.is_cached_row;
    client_record_command(world, id, connection, request->flags);
    redis->commands--; /* Each of the step's commands counts itself. */
    redis->asked = (struct asked){.guest = ASKED_BY_ROUTE, .first_write = request->command.write};
    enum resp_type type = call.key == UINT32_MAX ? RESP_ERROR : run_operation(&call, &result);
    redis->asked = (struct asked){0};
    uint64_t version = (call.key + 1ull) << 32 | call.depth;
    return (struct message){
        .bytes = resp_answer_bytes(type, is_read ? resp_digits((uint64_t)result) : 0),
        .type = (uint16_t)type,
        .reply = {(uint64_t)result, request->command.write, call.position, version}};
}
