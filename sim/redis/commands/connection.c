/*
 * Implements the commands that concern the connection itself (networking.c, server.c and acl.c of
 * Redis 7.0).
 */
#include "sim/redis/commands/tracking.h"

/* A subscribed RESP2 client gets the reply in the form of a Pub/Sub message. */
void redis_ping(struct query *query)
{
    if (query->count > 2) {
        reply_error(query->reply, "ERR wrong number of arguments for 'ping' command");
    } else if (redis_client_is_subscribed(query->visitor) && query->visitor->protocol == 2) {
        reply_array(query->reply, 2);
        reply_words(query->reply, "pong");
        reply_word(query->reply, query_arg(query, 1));
    } else if (query->count == 2) {
        reply_word(query->reply, query->words[1]);
    } else {
        reply_status(query->reply, "PONG");
    }
}

void redis_echo(struct query *query)
{
    reply_word(query->reply, query->words[1]);
}

bool query_parse_database(struct query *query, uint32_t i, uint32_t *database)
{
    int64_t index;
    bool is_select = query->command->run == redis_select,
         is_cluster = store_at(query->world, query->id)->cluster != 0;
    if (!query_number(query, i, &index))
        return false;
    if (index > INT32_MAX || index < INT32_MIN) {
        reply_error(query->reply,
                    "ERR value is out of range, value must between -2147483648 and 2147483647");
    } else if (is_select && is_cluster && index != 0) {
        reply_error(query->reply, "ERR SELECT is not allowed in cluster mode");
        /* A cluster has only one database. */
    } else if (index < 0 || index >= (is_cluster ? 1 : DATABASES)) {
        reply_error(query->reply, "ERR DB index is out of range");
    } else {
        *database = (uint32_t)index;
        return true;
    }
    return false;
}

void redis_select(struct query *query)
{
    if (query_parse_database(query, 1, &query->visitor->database))
        reply_status(query->reply, "OK");
}

/* Replies with seconds and microseconds. */
void redis_time(struct query *query)
{
    uint64_t us = query->world->now_ns / US_NS + query_date_ms(query) * 1000;
    reply_array(query->reply, 2);
    reply_number_word(query->reply, (int64_t)(us / 1000000));
    reply_number_word(query->reply, (int64_t)(us % 1000000));
}

void redis_quit(struct query *query)
{
    query->visitor->closes = 1;
    reply_status(query->reply, "OK");
}

/* --- Client names ----------------------------------------------------------------------------- */

static void store_client_name(struct query *query, struct string name)
{
    struct region *region = &query->world->region;
    struct redis_client_state *client = query->visitor;
    if (client->connection == 0)
        return; /* The state of `tell` ends with this command. */
    if (client->name_bytes != 0)
        arena_give(region, client->name, (uint64_t)client->name_bytes + 1);
    client->name_bytes = 0;
    client->name = name.bytes == 0 ? 0 : arena_take(region, (uint64_t)name.bytes + 1);
    if (client->name == 0)
        return;
    memcpy(arena_at(region, client->name), name.at, name.bytes);
    client->name_bytes = name.bytes;
}

/* Like validateClientAttr, allows only characters that keep CLIENT LIST parsable. */
static bool is_valid_client_attribute(struct string value)
{
    for (uint32_t i = 0; i < value.bytes; i++)
        if (value.at[i] < '!' || value.at[i] > '~')
            return false;
    return true;
}

static bool validate_and_set_client_name(struct query *query, struct string name)
{
    if (!is_valid_client_attribute(name))
        return query_refuse(
            query, "ERR Client names cannot contain spaces, newlines or special characters.");
    store_client_name(query, name);
    return true;
}

void redis_client_setname(struct query *query)
{
    if (validate_and_set_client_name(query, query->words[2]))
        reply_status(query->reply, "OK");
}

void redis_client_getname(struct query *query)
{
    const struct redis_client_state *client = query->visitor;
    if (client->name_bytes == 0)
        reply_nil(query->reply);
    else
        reply_word(query->reply, (struct string){arena_at(&query->world->region, client->name),
                                                 client->name_bytes});
}

/* This command is from Redis 7.2. Client libraries use it to identify themselves, and some exit
 * if it is refused. */
void redis_client_setinfo(struct query *query)
{
    bool is_lib_name = query_is(query, 2, "LIB-NAME");
    if (!is_lib_name && !query_is(query, 2, "LIB-VER"))
        reply_error_of(query->reply, "ERR Unrecognized option '{0}'", query->words[2],
                       query->words[2]);
    else if (!is_valid_client_attribute(query->words[3]))
        reply_error_of(query->reply,
                       "ERR {0} cannot contain spaces, newlines or special characters.",
                       string_of(is_lib_name ? "lib-name" : "lib-ver"), query->words[3]);
    else
        reply_status(query->reply, "OK");
}

void redis_client_id(struct query *query)
{
    reply_integer(query->reply, query->visitor->client_id);
}

/* --- Authentication, where the user `default` has no password --------------------------------- */

static bool check_default_user(struct query *query, struct string user)
{
    static const struct string name = {"default", 7};
    if (string_equals(user, name))
        return true;
    return query_refuse(query, "WRONGPASS invalid username-password pair or user is disabled.");
}

void redis_auth(struct query *query)
{
    if (query->count > 3)
        reply_error(query->reply, syntax_error);
    else if (query->count == 2)
        reply_error(query->reply,
                    "ERR AUTH <password> called without any password configured for the default "
                    "user. Are you sure your configuration is correct?");
    else if (check_default_user(query, query->words[1]))
        reply_status(query->reply, "OK");
}

/* --- HELLO -------------------------------------------------------------------------------------
 */

static bool hello_options(struct query *query)
{
    for (uint32_t i = 2; i < query->count; i++) {
        uint32_t remaining = query->count - 1 - i;
        if (remaining >= 2 && query_is(query, i, "AUTH")) {
            if (!check_default_user(query, query->words[i + 1]))
                return false;
            i += 2;
        } else if (remaining >= 1 && query_is(query, i, "SETNAME")) {
            if (!validate_and_set_client_name(query, query->words[++i]))
                return false;
        } else {
            reply_error_of(query->reply, "ERR Syntax error in HELLO option '{0}'", query->words[i],
                           query->words[i]);
            return false;
        }
    }
    return true;
}

void redis_hello(struct query *query)
{
    struct reply *reply = query->reply;
    const struct store *redis = store_at(query->world, query->id);
    int64_t version = query->visitor->protocol;
    if (query->count > 1 && !reply_parse_protocol_version(reply, query->words[1], &version))
        return;
    if (!hello_options(query))
        return;
    if (query->visitor->connection != 0) /* `tell` always prints RESP2. */
        query->visitor->protocol = reply->protocol = (uint32_t)version;
    reply_map(reply, 7);
    reply_words(reply, "server");
    reply_words(reply, "redis");
    reply_words(reply, "version");
    reply_words(reply, "7.0.15");
    reply_words(reply, "proto");
    reply_integer(reply, version);
    reply_words(reply, "id");
    reply_integer(reply, query->visitor->client_id);
    reply_words(reply, "mode");
    reply_words(reply, redis->cluster != 0 ? "cluster" : "standalone");
    reply_words(reply, "role");
    reply_words(reply, redis->repl.master != 0 ? "replica" : "master");
    reply_words(reply, "modules");
    reply_array(reply, 0);
}

/* Follows resetCommand. */
void redis_reset(struct query *query)
{
    struct redis_client_state *client = query->visitor;
    transaction_discard(query->world, query->id, client);
    unsubscribe_all(query->world, query->id, client);
    tracker_disable(query->world, query->id, client);
    store_at(query->world, query->id)->visitors.monitors -= client->is_monitor;
    client->is_monitor = client->reads_only = client->mute = client->database = 0;
    client->protocol = query->reply->protocol = 2;
    store_client_name(query, string_of(""));
    reply_status(query->reply, "RESET");
}

/* --- CLIENT REPLY and NO-EVICT ---------------------------------------------------------------- */

void redis_client_reply(struct query *query)
{
    struct redis_client_state *client = query->visitor;
    if (query_is(query, 2, "ON")) {
        client->mute = MUTE_NOTHING;
        reply_status(query->reply, "OK");
    } else if (query_is(query, 2, "OFF")) {
        client->mute = MUTE_ALL;
    } else if (query_is(query, 2, "SKIP")) {
        client->mute = client->mute == MUTE_ALL ? MUTE_ALL : MUTE_NEXT;
    } else {
        reply_error(query->reply, syntax_error);
    }
}

/* This has no effect, because maxmemory-clients is 0 and so no client is ever evicted. */
void redis_client_no_evict(struct query *query)
{
    bool is_valid = query_is(query, 2, "ON") || query_is(query, 2, "OFF");
    if (is_valid)
        reply_status(query->reply, "OK");
    else
        reply_error(query->reply, syntax_error);
}

/* --- PAUSE -------------------------------------------------------------------------------------
 */

void redis_client_pause(struct query *query)
{
    const int64_t max_ms = 1000000000000; /* The limit keeps the clock from overflowing. */
    bool writes_only = query_is(query, 3, "WRITE");
    int64_t ms;
    if (query->count > 4) {
        reply_subcommand_syntax_error(query);
    } else if (query->count == 4 && !writes_only && !query_is(query, 3, "ALL")) {
        reply_error(query->reply, "ERR CLIENT PAUSE mode must be WRITE or ALL");
    } else if (!string_number(query->words[2], &ms)) {
        reply_error(query->reply, "ERR timeout is not an integer or out of range");
    } else if (ms < 0) {
        reply_error(query->reply, "ERR timeout is negative");
    } else {
        pause_begin(query->world, query->id, (uint64_t)(ms < max_ms ? ms : max_ms), !writes_only);
        reply_status(query->reply, "OK");
    }
}

void redis_client_unpause(struct query *query)
{
    pause_end(query->world, query->id);
    reply_status(query->reply, "OK");
}
