/*
 * Implements MONITOR, which streams the commands of apps and simulated clients to an app
 * (replicationFeedMonitors in replication.c of Redis 7.0). Passwords are redacted.
 */
#include <string.h>

#include "sim/net/bus_message.h"
#include "sim/net/protocol.h"
#include "sim/redis/commands/query.h"

void redis_monitor(struct query *query)
{
    struct redis_client_state *state = query->visitor;
    if (state->multi == MULTI_EXECUTING) {
        reply_error(query->reply, "ERR MONITOR isn't allowed for DENY BLOCKING client");
        return;
    }
    /* `tell` ends with this command, so it cannot monitor. */
    if (state->connection != 0 && state->is_monitor == 0) {
        state->is_monitor = 1;
        store_at(query->world, query->id)->visitors.monitors++;
    }
    reply_status(query->reply, "OK");
}

/* --- Formatting a line ------------------------------------------------------------------------ */

static void append_monitor_text(struct reply *line, const char *text)
{
    reply_raw(line, text, (uint32_t)strlen(text));
}

/* Quotes an argument as sdscatrepr does. */
static void append_monitor_argument(struct reply *line, struct string arg)
{
    static const char digits[] = "0123456789abcdef", special[] = "\\\"\n\r\t\a\b",
                      names[] = "\\\"nrtab";
    append_monitor_text(line, " \"");
    for (uint32_t i = 0; i < arg.bytes; i++) {
        unsigned char c = (unsigned char)arg.at[i];
        const char *escape = c == 0 ? NULL : strchr(special, c);
        const char hex[] = {'\\', 'x', digits[c >> 4], digits[c & 15]};
        if (escape != NULL)
            reply_raw(line, (const char[]){'\\', names[escape - special]}, 2);
        else if (c < ' ' || c > '~')
            reply_raw(line, hex, 4);
        else
            reply_raw(line, arg.at + i, 1);
    }
    append_monitor_text(line, "\"");
}

/* Appends a prefix such as "+1339518083.107412 [0 127.0.0.1:60866]". Connection 0 is `tell`. */
static void append_monitor_prefix(struct reply *line, uint32_t id, uint32_t connection,
                                  uint32_t database, bool from_script)
{
    struct world *world = line->world;
    char prefix[80];
    struct text text = TEXT(prefix);
    uint64_t us = world->date_ms * 1000 + world->now_ns / US_NS;
    uint32_t peer = connection == 0 ? 0 : tcp_peer(world, connection, id);
    text_add_char(&text, '+');
    text_add_u64(&text, us / 1000000);
    text_add_char(&text, '.');
    for (uint64_t unit = 100000; unit > 0; unit /= 10)
        text_add_char(&text, (char)('0' + us / unit % 10));
    text_add(&text, " [");
    text_add_u64(&text, database);
    text_add_char(&text, ' ');
    if (from_script) {
        append_monitor_text(line, prefix);
        append_monitor_text(line, "lua]");
        return;
    }
    if (peer == 0 || component_at(world, peer)->kind == KIND_GUEST)
        text_add(&text, "127.0.0.1");
    else
        text_add_ip(&text, tcp_address(world, component_at(world, peer)->machine));
    text_add_char(&text, ':');
    text_add_u64(&text, peer == 0 ? 0 : tcp_port(world, connection, peer));
    text_add_char(&text, ']');
    append_monitor_text(line, prefix);
}

/* Sends the line to all monitors. */
static void send_to_monitors(struct reply *line, uint32_t id)
{
    struct world *world = line->world;
    const struct store *redis = store_at(world, id);
    append_monitor_text(line, "\r\n");
    for (uint32_t i = redis->clients.count; i-- > 0;) {
        const struct store_client *client = vector_at(&world->region, &redis->clients, i);
        const struct redis_client_state *state =
            redis_client_state_of(world, id, client->connection);
        if (state != NULL && state->is_monitor != 0)
            query_push(world, id, client->connection, line);
    }
    reply_release(line);
}

/* --- Feeding commands ------------------------------------------------------------------------- */

/* Returns the index of the first argument that is a password or its user name, or UINT32_MAX. */
static uint32_t first_secret_argument(const struct query *query)
{
    if (string_is(query->words[0], "AUTH"))
        return 1;
    for (uint32_t i = 2; string_is(query->words[0], "HELLO") && i < query->count; i++)
        if (string_is(query->words[i], "AUTH"))
            return i + 1;
    return UINT32_MAX;
}

void monitor_feed(const struct query *query)
{
    struct reply line = {.world = query->world, .protocol = 2};
    uint32_t first_secret = first_secret_argument(query);
    if (store_at(query->world, query->id)->visitors.monitors == 0 ||
        (query->command->flags & COMMAND_SKIP_MONITOR) != 0)
        return;
    append_monitor_prefix(&line, query->id, query->visitor->connection, query->visitor->database,
                          query->from_script);
    for (uint32_t i = 0; i < query->count; i++) {
        bool redacted = i >= first_secret && (i < first_secret + 2 || first_secret == 1);
        append_monitor_argument(&line, redacted ? string_of("(redacted)") : query->words[i]);
    }
    send_to_monitors(&line, query->id);
}

/* A simulated client's SET carries no text, so the key's current value is shown. */
static struct string value_of(struct world *world, uint32_t id, const struct message *request)
{
    const struct keyspace *keys = &store_at(world, id)->keys;
    const struct key_row *entry = key_row(world, keys, (uint32_t)request->command.key);
    return entry == NULL || entry->holds == 0 ? (struct string){"", 0}
                                              : key_string(world, keys, entry);
}

void monitor_feed_message(struct world *world, uint32_t id, uint32_t connection,
                          const struct message *request)
{
    if (connection == 0 || store_at(world, id)->visitors.monitors == 0)
        return;
    struct reply line = {.world = world, .protocol = 2};
    char command_line[100], arg[40];
    struct text text = TEXT(command_line);
    const char *list = command_line;
    struct string arguments[2] = {{"", 0}, {"", 0}};
    bool is_monitored = request->type == RESP_SET || request->type == RESP_GET ||
                        request->type == RESP_INCR || request->type == RESP_DEL ||
                        request->type == RESP_PING || request->type == RESP_WAIT ||
                        request->type == RESP_INFO || request->type == RESP_PSUBSCRIBE ||
                        request->type == RESP_POST;
    if (!is_monitored)
        return;
    text_clear(&text);
    message_words(&text, request);
    append_monitor_prefix(&line, id, connection, 0, false);
    while (text_list_next(&list, arg, sizeof arg))
        append_monitor_argument(&line, string_of(arg));
    if (request->type == RESP_SET)
        append_monitor_argument(&line, value_of(world, id, request));
    if (request->type == RESP_WAIT)
        append_monitor_argument(&line, string_of("0"));
    if (request->type == RESP_POST && bus_message_of(request) != 0) {
        pubsub_room_arguments(world, bus_message_of(request), arguments);
        append_monitor_argument(&line, arguments[0]);
        append_monitor_argument(&line, arguments[1]);
    }
    send_to_monitors(&line, id);
}
