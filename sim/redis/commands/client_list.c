/* Implements CLIENT LIST, INFO, KILL and UNBLOCK (networking.c of Redis 7.0). */
#include <string.h>

#include "sim/redis/commands/tracking.h"

enum client_type { TYPE_ALL, TYPE_NORMAL, TYPE_REPLICA, TYPE_PUBSUB, TYPE_MASTER };

#define LINE_BYTES          800u
#define FIRST_DESCRIPTOR    8u
#define CLIENT_BYTES        1800 /* The tot-mem of an idle client. */
#define QUERY_BUFFER_BYTES  20474
#define QUERY_BUFFER_IDLE_S 2 /* clientsCronResizeQueryBuffer */
#define REPLY_BLOCK_BYTES   20504u

static const struct store_client *client_at(const struct query *query, uint32_t i)
{
    return vector_at(&query->world->region, &store_at(query->world, query->id)->clients, i);
}

static const struct redis_client_state *client_state_at(const struct query *query,
                                                        const struct store_client *client)
{
    return client->state == 0 ? NULL : arena_at(&query->world->region, client->state);
}

static enum client_type client_type_of(const struct query *query, const struct store_client *client)
{
    const struct world *world = query->world;
    const struct redis_client_state *state = client_state_at(query, client);
    uint32_t id = query->id, connection = client->connection;
    return repl_is_link(world, id, connection)              ? TYPE_MASTER
           : repl_replica_of(world, id, connection) != NULL ? TYPE_REPLICA
           : pubsub_is_subscriber(world, id, connection) ||
                   watched_is_subscriber(world, id, connection) ||
                   (state != NULL && redis_client_is_subscribed(state))
               ? TYPE_PUBSUB
               : TYPE_NORMAL;
}

/* Parses normal, replica (or slave), pubsub or master. Otherwise, replies with an error and
 * returns false. */
static bool parse_client_type(struct query *query, uint32_t i, enum client_type *type)
{
    static const char *const names[] = {[TYPE_NORMAL] = "normal",
                                        [TYPE_REPLICA] = "replica",
                                        [TYPE_PUBSUB] = "pubsub",
                                        [TYPE_MASTER] = "master"};
    *type = query_is(query, i, "slave") ? TYPE_REPLICA : TYPE_ALL;
    for (unsigned t = TYPE_NORMAL; t <= TYPE_MASTER; t++)
        if (query_is(query, i, names[t]))
            *type = (enum client_type)t;
    if (*type != TYPE_ALL)
        return true;
    reply_error_of(query->reply, "ERR Unknown client type '{0}'", query->words[i], query->words[i]);
    return false;
}

/* --- Formatting a client's line --------------------------------------------------------------- */

static void append_field(struct text *line, const char *name, int64_t number)
{
    text_printf(line, " %s=%" PRId64, name, number);
}

/* Appends the peer's IP:PORT. */
static void append_peer_address(const struct query *query, uint32_t connection, struct text *text)
{
    uint32_t peer = tcp_peer(query->world, connection, query->id);
    if (peer == 0)
        return;
    text_add_ip(text, tcp_address(query->world, component_at(query->world, peer)->machine));
    text_printf(text, ":%u", tcp_port(query->world, connection, peer));
}

/* Returns the name of a simulated client's last command. Sentinel sends SLAVEOF in a
 * transaction, so it shows as exec. */
static const char *last_command_name(uint32_t type)
{
    return type == RESP_SLAVEOF ? "exec" : simulated_command_name(type);
}

/* Appends the flags, as catClientInfoString does. */
static void append_client_flags(const struct query *query, const struct store_client *client,
                                struct text *line)
{
    enum client_type type = client_type_of(query, client);
    const struct redis_client_state *state = client_state_at(query, client);
    const struct tracker *tracker = tracker_of(query->world, state);
    text_add(line, " flags=");
    size_t flags_start = line->used;
    text_add(line, type == TYPE_REPLICA ? "S" : type == TYPE_PUBSUB ? "P" : "");
    if (state != NULL) {
        text_add(line, state->is_monitor != 0 ? "O" : "");
        text_printf(line, "%s%s", state->multi != 0 ? "x" : "", tracker != NULL ? "t" : "");
        text_add(line, tracker != NULL && (tracker->modes & TRACK_BROKEN) != 0 ? "R" : "");
        text_add(line, tracker != NULL && (tracker->modes & TRACK_BCAST) != 0 ? "B" : "");
        text_add(line, state->dirty_cas != 0 ? "d" : "");
        text_add(line, state->closes != 0 ? "c" : "");
        text_add(line, state->reads_only != 0 ? "r" : "");
    }
    text_add(line, loop_is_blocked(query->world, query->id, client->connection) ? "b" : "");
    text_add(line, line->used == flags_start ? "N" : "");
}

/* File descriptors are not simulated, so they are numbered in the order of the connections. */
static void append_local_address(const struct query *query, uint32_t index, struct text *line)
{
    text_add(line, " laddr=");
    query_append_address(line, query, query->id);
    append_field(line, "fd", FIRST_DESCRIPTOR + index);
}

/* Only the output buffer is simulated. The other values are those of a real client that sends
 * small commands. */
static void append_buffer_fields(struct text *line, int64_t idle_s, uint64_t output)
{
    int64_t query_buffer_bytes = idle_s > QUERY_BUFFER_IDLE_S ? 0 : QUERY_BUFFER_BYTES;
    append_field(line, "qbuf", 0);
    append_field(line, "qbuf-free", query_buffer_bytes);
    text_add(line, " argv-mem=0 multi-mem=0 rbs=1024 rbp=0 obl=0");
    append_field(line, "oll", (int64_t)((output + REPLY_BLOCK_BYTES - 1) / REPLY_BLOCK_BYTES));
    append_field(line, "omem", (int64_t)output);
    append_field(line, "tot-mem", CLIENT_BYTES + query_buffer_bytes + (int64_t)output);
    text_add(line, output != 0 ? " events=rw" : " events=r");
}

static void append_client_line(const struct query *query, const struct store_client *client,
                               struct text *line)
{
    const struct world *world = query->world;
    const struct redis_client_state *state = client_state_at(query, client);
    uint32_t peer = tcp_peer(world, client->connection, query->id),
             now_s = (uint32_t)clock_s(world);
    bool subscribes_to_rooms = pubsub_is_subscriber(world, query->id, client->connection);
    bool is_sentinel =
        !subscribes_to_rooms && watched_is_subscriber(world, query->id, client->connection);
    text_clear(line);
    text_printf(line, "id=%u addr=", client->client_id);
    append_peer_address(query, client->connection, line);
    append_local_address(query, (uint32_t)(client - client_at(query, 0)), line);
    text_add(line, " name=");
    if (state != NULL && state->name_bytes != 0)
        text_add(line, arena_at(&world->region, state->name));
    else if (state == NULL && peer != 0 && component_at(world, peer)->kind != KIND_STORE)
        text_add(line, component_at(world, peer)->name);
    append_field(line, "age", now_s - client->connected_s);
    append_field(line, "idle", now_s - client->heard_s);
    append_client_flags(query, client, line);
    append_field(line, "db", state != NULL ? state->database : 0);
    append_field(line, "sub", state != NULL ? state->subscriptions.channels.count : is_sentinel);
    append_field(line, "psub",
                 state != NULL ? state->subscriptions.patterns.count : subscribes_to_rooms);
    append_field(line, "ssub", state != NULL ? state->shard_subscriptions.channels.count : 0);
    append_field(line, "multi",
                 state != NULL && state->multi != 0 ? (int64_t)state->queue.count : -1);
    append_buffer_fields(line, now_s - client->heard_s, client->output);
    text_add(line, " cmd=");
    const struct redis_command *last =
        state == NULL ? NULL : command_by_number(state->last_command);
    text_add_lower(line, last != NULL ? last->name : last_command_name(client->last_command));
    text_add(line, " user=default");
    const struct tracker *tracker = tracker_of(world, state);
    append_field(line, "redir", tracker == NULL ? -1 : (int64_t)tracker->redirect.client_id);
    append_field(line, "resp", state != NULL ? state->protocol : 2);
    text_add_char(line, '\n');
    line->at[line->used - 1] = '\n'; /* End the line even if a long name has truncated it. */
}

/* A replica opens the connection to its master itself, but lists it like a client. */
static void append_master_client_line(const struct query *query, struct text *line)
{
    const struct world *world = query->world;
    const struct store *redis = store_at(world, query->id);
    const struct repl *repl = &redis->repl;
    text_clear(line);
    if (repl->link == 0 || repl->state != LINK_CONNECTED)
        return;
    int64_t idle_s = (int64_t)(clock_s(world) - repl->heard_s);
    text_printf(line, "id=0 addr=%s laddr=", REPL_ADDRESS(world, repl->master));
    text_add_ip(line, tcp_address(world, component_at(world, query->id)->machine));
    text_printf(line, ":%u", tcp_port(world, repl->link, query->id));
    append_field(line, "fd", FIRST_DESCRIPTOR - 1);
    text_add(line, " name=");
    append_field(line, "idle", idle_s);
    text_add(line, " flags=M db=0 sub=0 psub=0 ssub=0 multi=-1");
    append_buffer_fields(line, idle_s, 0);
    text_add(line, " cmd=NULL user=(superuser) redir=-1 resp=2\n");
}

/* `tell` has no connection, so it is listed as a redis-cli on the server's own machine. */
static void append_tell_client_line(const struct query *query, struct text *line)
{
    const struct store *redis = store_at(query->world, query->id);
    text_clear(line);
    text_printf(line, "id=%" PRIu64 " addr=127.0.0.1:50788 laddr=127.0.0.1:%u",
                redis->connections_received + 3, component_port(query->world, query->id));
    append_field(line, "fd", FIRST_DESCRIPTOR + redis->clients.count);
    text_add(line, " name= age=0 idle=0 flags=N db=0 sub=0 psub=0 ssub=0 multi=-1 qbuf=26 "
                   "qbuf-free=20448 argv-mem=10 multi-mem=0 rbs=16384 rbp=16384 obl=0 oll=0 omem=0 "
                   "tot-mem=37658 events=r cmd=client|list user=default redir=-1 resp=2\n");
}

/* --- LIST, INFO --------------------------------------------------------------------------------
 */

static bool client_id_is_requested(const struct query *query, const struct store_client *client)
{
    int64_t client_id;
    for (uint32_t i = 3; i < query->count; i++)
        if (string_number(query->words[i], &client_id) && client_id == client->client_id)
            return true;
    return false;
}

/* Parses LIST TYPE type or LIST ID id .... On failure, replies with an error and returns false. */
static bool parse_list_options(struct query *query, enum client_type *type, bool *by_id)
{
    int64_t client_id;
    *by_id = query->count > 3 && query_is(query, 2, "ID");
    if (query->count == 4 && query_is(query, 2, "TYPE"))
        return parse_client_type(query, 3, type);
    for (uint32_t i = 3; *by_id && i < query->count; i++) {
        if (string_number(query->words[i], &client_id) && client_id >= 1)
            continue;
        return query_refuse(query, "ERR Invalid client ID");
    }
    if (*by_id || query->count == 2)
        return true;
    return query_refuse(query, syntax_error);
}

void redis_client_list(struct query *query)
{
    char buffer[LINE_BYTES];
    struct text line = TEXT(buffer);
    enum client_type type = TYPE_ALL;
    bool by_id;
    if (!parse_list_options(query, &type, &by_id))
        return;
    uint32_t reply_start = query->reply->used;
    if (!by_id && (type == TYPE_ALL || type == TYPE_MASTER)) {
        append_master_client_line(query, &line);
        reply_raw(query->reply, buffer, (uint32_t)line.used);
    }
    for (uint32_t i = 0; i < store_at(query->world, query->id)->clients.count; i++) {
        const struct store_client *client = client_at(query, i);
        if ((by_id && !client_id_is_requested(query, client)) ||
            (type != TYPE_ALL && client_type_of(query, client) != type))
            continue;
        append_client_line(query, client, &line);
        reply_raw(query->reply, buffer, (uint32_t)line.used);
    }
    if (!by_id && (type == TYPE_ALL || type == TYPE_NORMAL) &&
        client_find(query->world, query->id, query->visitor->connection) == NULL) {
        append_tell_client_line(query, &line);
        reply_raw(query->reply, buffer, (uint32_t)line.used);
    }
    reply_verbatim_end(query->reply, reply_start);
}

void redis_client_info(struct query *query)
{
    char buffer[LINE_BYTES];
    struct text line = TEXT_CLEARED(buffer);
    const struct store_client *client =
        client_find(query->world, query->id, query->visitor->connection);
    if (client != NULL)
        append_client_line(query, client, &line);
    reply_verbatim(query->reply, (struct string){buffer, (uint32_t)line.used});
}

/* --- KILL --------------------------------------------------------------------------------------
 */

struct kill_filter {
    int64_t client_id; /* The client ID, or 0 for any. */
    enum client_type type;
    const struct string *address;       /* NULL matches any. */
    const struct string *local_address; /* The server's own address (LADDR), or NULL for any. */
    bool includes_caller;               /* Whether the calling client may be killed too. */
};

static bool parse_kill_filter(struct query *query, struct kill_filter *filter)
{
    if (query->count == 3) {
        filter->address = &query->words[2];
        filter->includes_caller = true;
        return true;
    }
    for (uint32_t i = 2; i < query->count; i += 2) {
        bool has_value = i + 1 < query->count, is_yes = query_is(query, i + 1, "yes");
        if (has_value && query_is(query, i, "ID")) {
            if (!string_number(query->words[i + 1], &filter->client_id) || filter->client_id < 1)
                return query_refuse(query, "ERR client-id should be greater than 0");
        } else if (has_value && query_is(query, i, "TYPE")) {
            if (!parse_client_type(query, i + 1, &filter->type))
                return false;
        } else if (has_value && query_is(query, i, "ADDR")) {
            filter->address = &query->words[i + 1];
        } else if (has_value && query_is(query, i, "LADDR")) {
            filter->local_address = &query->words[i + 1];
        } else if (has_value && query_is(query, i, "USER")) {
            if (!string_equals(query->words[i + 1], string_of("default"))) {
                reply_error_of(query->reply, "ERR No such user '{0}'", query->words[i + 1],
                               query->words[i + 1]);
                return false;
            }
        } else if (has_value && query_is(query, i, "SKIPME") &&
                   (is_yes || query_is(query, i + 1, "no"))) {
            filter->includes_caller = !is_yes;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

static bool matches_kill_filter(const struct query *query, const struct store_client *client,
                                const struct kill_filter *filter)
{
    char address[32] = "", local_address[32];
    append_peer_address(query, client->connection, &TEXT(address));
    query_append_address(&TEXT(local_address), query, query->id);
    return (filter->client_id == 0 || client->client_id == filter->client_id) &&
           (filter->type == TYPE_ALL || client_type_of(query, client) == filter->type) &&
           (filter->address == NULL || string_equals(*filter->address, string_of(address))) &&
           (filter->local_address == NULL ||
            string_equals(*filter->local_address, string_of(local_address))) &&
           (filter->includes_caller || client->connection != query->visitor->connection);
}

static bool kill_master_link_if_matching(const struct query *query,
                                         const struct kill_filter *filter)
{
    const struct repl *repl = &store_at(query->world, query->id)->repl;
    bool matches = repl->state == LINK_CONNECTED && filter->client_id == 0 &&
                   filter->address == NULL && filter->local_address == NULL &&
                   (filter->type == TYPE_MASTER || filter->type == TYPE_ALL);
    if (!matches)
        return false;
    repl_reconnect(query->world, query->id);
    return true;
}

void redis_client_kill(struct query *query)
{
    struct kill_filter filter = {0};
    int64_t killed = 0;
    if (!parse_kill_filter(query, &filter))
        return;
    for (uint32_t i = store_at(query->world, query->id)->clients.count; i-- > 0;) {
        const struct store_client *client = client_at(query, i);
        uint32_t connection = client->connection;
        if (!matches_kill_filter(query, client, &filter))
            continue;
        killed++;
        if (connection == query->visitor->connection) { /* The caller gets its reply first. */
            query->visitor->closes = 1;
            continue;
        }
        loop_closed(query->world, query->id, connection);
        tcp_close(query->world, connection, query->id);
    }
    killed += kill_master_link_if_matching(query, &filter);
    if (query->count != 3)
        reply_integer(query->reply, killed);
    else if (killed == 0)
        reply_error(query->reply, "ERR No such client");
    else
        reply_status(query->reply, "OK");
}

/* A client that is blocked on a key gets its timeout reply or an error. */
void redis_client_unblock(struct query *query)
{
    bool with_error = query_is(query, 3, "ERROR");
    int64_t client_id;
    if (query->count > 4 || (query->count == 4 && !with_error && !query_is(query, 3, "TIMEOUT"))) {
        reply_error(query->reply, "ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        return;
    }
    if (!query_number(query, 2, &client_id))
        return;
    for (uint32_t i = 0; i < store_at(query->world, query->id)->clients.count; i++) {
        const struct store_client *client = client_at(query, i);
        if (client->client_id != client_id)
            continue;
        reply_integer(query->reply, blocked_unblock_client(query->world, query->id,
                                                           client->connection, with_error));
        return;
    }
    reply_integer(query->reply, 0);
}
