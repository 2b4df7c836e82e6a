/*
 * Runs the commands of Spring Session (sim/net/resp_session.h) through the command table, so that a
 * session is an ordinary hash for eviction, persistence, replicas, MONITOR and redis-cli.
 */
#include <string.h>

#include "sim/net/resp_session.h"
#include "sim/redis/commands/query.h"

#define SESSION_FIELDS   4u
#define SESSION_ARGS_MAX (2 + 2 * SESSION_FIELDS)

struct session_arguments {
    struct string words[SESSION_ARGS_MAX];
    char key[RESP_SESSION_KEY_BYTES], time_ms[24], timeout_s[24];
    char data[RESP_SESSION_DATA_BYTES];
};

/* Spring Session writes all fields of a new session, and afterwards only those that changed. */
static void append_values(struct query *query, const struct message *request,
                          struct session_arguments *arguments)
{
    struct string *words = arguments->words;
    text_add_u64(&TEXT(arguments->time_ms), query_date_ms(query) + request->session.time_ms);
    if (request->type == RESP_SESSION_HMSET)
        words[query->count++] = string_of("lastAccessedTime");
    words[query->count++] = string_of(arguments->time_ms);
    if (request->session.timeout_s == 0)
        return;

    text_add_u64(&TEXT(arguments->timeout_s), request->session.timeout_s);
    memset(arguments->data, 'v', sizeof arguments->data);
    words[query->count++] = string_of("creationTime");
    words[query->count++] = string_of(arguments->time_ms);
    words[query->count++] = string_of("maxInactiveInterval");
    words[query->count++] = string_of(arguments->timeout_s);
    words[query->count++] = string_of("sessionAttr:SPRING_SECURITY_CONTEXT");
    words[query->count++] = (struct string){arguments->data, sizeof arguments->data};
    assert(query->count == SESSION_ARGS_MAX);
}

/* Predicts the reply from the key. A hash that lacks fields is no session: it remains if the
 * session disappears between EXISTS and HMSET. */
static enum resp_type reply_type(struct world *world, uint32_t id, uint16_t command,
                                 struct string name)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    const uint32_t key = key_of(world, name, false);
    const struct key_row *row = key != UINT32_MAX ? change_lookup(world, id, key) : NULL;
    if (row == NULL)
        return command == RESP_SESSION_HMSET ? RESP_OK : RESP_NIL;
    if (command == RESP_SESSION_EXISTS || command == RESP_SESSION_PEXPIREAT)
        return RESP_OK;
    if (key_type(world, keys, row) != OBJECT_HASH)
        return RESP_ERROR;
    const bool is_complete = object_count(key_object(world, keys, row)) >= SESSION_FIELDS;
    return is_complete || command == RESP_SESSION_HMSET ? RESP_OK : RESP_NIL;
}

struct message session_command_run(struct world *world, uint32_t id, uint32_t connection,
                                   const struct message *request)
{
    struct store *redis = store_at(world, id);
    struct session_arguments arguments;
    struct redis_client_state client = {.connection = connection, .protocol = 2};
    struct reply reply = {.world = world, .protocol = 2};
    resp_session_key(request->session.id, arguments.key);
    arguments.words[0] = string_of(resp_session_command_name(request->type));
    arguments.words[1] = (struct string){arguments.key, sizeof arguments.key - 1};
    struct query query = {.world = world,
                          .id = id,
                          .words = arguments.words,
                          .count = 2,
                          .visitor = &client,
                          .reply = &reply,
                          .command = command_find(arguments.words[0])};
    if (resp_session_admitted_as(request->type) != RESP_GET)
        append_values(&query, request, &arguments);

    redis->commands--; /* query_call counts the command again. */
    redis->asked = (struct asked){.guest = ASKED_BY_ROUTE};
    const enum resp_type type = reply_type(world, id, request->type, arguments.words[1]);
    query_call(&query);
    redis->asked = (struct asked){0};
    const uint32_t value_bytes = request->type == RESP_SESSION_HGETALL ? reply.used : 0;
    reply_release(&reply);
    return (struct message){.bytes = resp_answer_bytes(type, value_bytes), .type = (uint16_t)type};
}
