/*
 * Defines the display names and wire format of Redis's messages, as exchanged with clients,
 * replicas and Sentinels. The texts are those of Redis 7.0.
 */
#include <string.h>

#include "sim/net/protocol.h"
#include "sim/net/resp_session.h"

/* --- RESP building blocks --------------------------------------------------------------------- */

static void append_bulk_string(struct text *text, const char *value, size_t bytes)
{
    text_add_char(text, '$');
    text_add_u64(text, bytes);
    text_add(text, "\r\n");
    text_add_bytes(text, value, bytes);
    text_add(text, "\r\n");
}

/* Writes a bulk string header such as "$100" for a value that takes `bytes` in total, including
 * the header and the final CRLF. */
static void serialize_bulk_value(struct spelling *to, uint32_t bytes)
{
    uint32_t value = bytes;
    while (value != 0 && 5 + resp_digits(value) + value > bytes)
        value--;
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, value);
    text_add(&to->head, "\r\n");
    wire_format_fill(to, 'v');
    to->tail = "\r\n";
}

/* Writes the words of `wire` as an array. Any remaining bytes of the message become one more
 * argument. */
static void serialize_resp_array(struct spelling *to, const struct message *message,
                                 const char *wire)
{
    char element[64], inner[256];
    struct text elements = TEXT_CLEARED(inner);
    unsigned count = 0;
    for (const char *list = wire; text_list_next(&list, element, sizeof element); count++)
        append_bulk_string(&elements, element, strlen(element));
    bool has_padding = elements.used + 4 < message->bytes;
    text_add_char(&to->head, '*');
    text_add_u64(&to->head, count + has_padding);
    text_add(&to->head, "\r\n");
    text_add_bytes(&to->head, inner, elements.used);
    if (has_padding)
        serialize_bulk_value(to, message->bytes - (uint32_t)to->head.used);
}

/* Writes a single line, padded with spaces. */
static void serialize_resp_line(struct spelling *to, const struct message *, const char *wire)
{
    text_add(&to->head, wire);
    wire_format_fill(to, ' ');
    to->tail = "\r\n";
}

/* --- Clients ---------------------------------------------------------------------------------- */

static void append_command_key(struct text *text, const struct message *message)
{
    text_printf(text, " k:%" PRIu64, message->command.key);
}

static void append_wait_replicas(struct text *text, const struct message *message)
{
    text_printf(text, " %" PRIu64, message->wait.replicas);
}

static void serialize_key_command(struct spelling *to, const struct message *message,
                                  const char *wire)
{
    char name[32];
    struct text key = TEXT(name);
    text_add(&key, "k:");
    text_add_u64(&key, message->command.key);
    text_add(&to->head, message->type == RESP_SET ? "*3\r\n" : "*2\r\n");
    append_bulk_string(&to->head, wire, strlen(wire));
    append_bulk_string(&to->head, name, key.used);
    if (message->type != RESP_SET)
        return;
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, message->command.value_bytes);
    text_add(&to->head, "\r\n");
    wire_format_fill(to, 'v');
    to->tail = "\r\n";
}

static void append_session_key(struct text *text, const struct message *message)
{
    char key[RESP_SESSION_KEY_BYTES];
    resp_session_key(message->session.id, key);
    text_printf(text, " %s", key);
}

static void serialize_session_command(struct spelling *to, const struct message *message,
                                      const char *wire)
{
    char words[16 + RESP_SESSION_KEY_BYTES];
    struct text text = TEXT_CLEARED(words);
    text_add(&text, wire);
    append_session_key(&text, message);
    serialize_resp_array(to, message, words);
}

static void serialize_wait_command(struct spelling *to, const struct message *message,
                                   const char *wire)
{
    char name[24];
    struct text replicas = TEXT(name);
    text_add_u64(&replicas, message->wait.replicas);
    text_add(&to->head, "*3\r\n");
    append_bulk_string(&to->head, wire, strlen(wire));
    append_bulk_string(&to->head, name, replicas.used);
    append_bulk_string(&to->head, "0", 1);
}

static void serialize_ok_reply(struct spelling *to, const struct message *message, const char *wire)
{
    if (message->bytes == resp_answer_bytes(RESP_OK, 0))
        serialize_resp_line(to, message, wire);
    else
        serialize_bulk_value(to, message->bytes);
}

/* WAIT and PUBLISH reply with an integer. The reply to a Sentinel's reconfiguration is a bulk
 * string of the size that Redis sends. */
static void serialize_count_reply(struct spelling *to, const struct message *message,
                                  const char *wire)
{
    if (message->bytes != 3 + resp_digits(message->count.replicas)) {
        serialize_bulk_value(to, message->bytes);
        return;
    }
    text_add(&to->head, wire);
    text_add_u64(&to->head, message->count.replicas);
    to->tail = "\r\n";
}

static void append_moved_slot(struct text *text, const struct message *message)
{
    text_printf(text, " %u", message->moved.slot);
}

static void serialize_moved_reply(struct spelling *to, const struct message *message,
                                  const char *wire)
{
    text_add(&to->head, wire);
    text_add_u64(&to->head, message->moved.slot);
    text_add_char(&to->head, ' ');
    wire_format_fill(to, '.');
    to->tail = "\r\n";
}

static void serialize_bulk_message(struct spelling *to, const struct message *message, const char *)
{
    serialize_bulk_value(to, message->bytes);
}

#define RESP_REQUEST_ROW(type, name, more, spell, wire)                                            \
    [(type) & 0xff] = {name, MESSAGE_IS_REQUEST, more, spell, wire}
#define RESP_REPLY_ROW(type, name, more, spell, wire)                                              \
    [(type) & 0xff] = {name, MESSAGE_IS_RESPONSE, more, spell, wire}

static const struct message_row resp_rows[] = {
    RESP_REQUEST_ROW(RESP_SET, "SET", append_command_key, serialize_key_command, "SET"),
    RESP_REQUEST_ROW(RESP_GET, "GET", append_command_key, serialize_key_command, "GET"),
    RESP_REQUEST_ROW(RESP_INCR, "INCR", append_command_key, serialize_key_command, "INCR"),
    RESP_REQUEST_ROW(RESP_DEL, "DEL", append_command_key, serialize_key_command, "DEL"),
    RESP_REQUEST_ROW(RESP_WAIT, "WAIT", append_wait_replicas, serialize_wait_command, "WAIT"),
    RESP_REQUEST_ROW(RESP_PING, "PING", NULL, serialize_resp_array, "PING"),
    RESP_REPLY_ROW(RESP_OK, "OK", NULL, serialize_ok_reply, "+OK"),
    RESP_REPLY_ROW(RESP_NIL, "(nil)", NULL, serialize_resp_line, "$-1"),
    RESP_REPLY_ROW(
        RESP_MISCONF, "-MISCONF", NULL, serialize_resp_line,
        "-MISCONF Redis is configured to save RDB snapshots, but it's currently unable to "
        "persist to disk."),
    RESP_REPLY_ROW(RESP_OOM, "-OOM", NULL, serialize_resp_line,
                   "-OOM command not allowed when used memory > 'maxmemory'."),
    RESP_REPLY_ROW(RESP_READONLY, "-READONLY", NULL, serialize_resp_line,
                   "-READONLY You can't write against a read only replica."),
    RESP_REPLY_ROW(RESP_LOADING, "-LOADING", NULL, serialize_resp_line,
                   "-LOADING Redis is loading the dataset in memory"),
    RESP_REPLY_ROW(RESP_NOREPLICAS, "-NOREPLICAS", NULL, serialize_resp_line,
                   "-NOREPLICAS Not enough good replicas to write."),
    RESP_REPLY_ROW(
        RESP_MASTERDOWN, "-MASTERDOWN", NULL, serialize_resp_line,
        "-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."),
    RESP_REPLY_ROW(RESP_UNBLOCKED, "-UNBLOCKED", NULL, serialize_resp_line,
                   "-UNBLOCKED force unblock from blocking operation, instance state changed"),
    RESP_REPLY_ROW(RESP_COUNT, "(integer)", NULL, serialize_count_reply, ":"),
    RESP_REPLY_ROW(RESP_ERROR, "-ERR", NULL, serialize_resp_line,
                   "-ERR value is not an integer or out of range"),
    RESP_REPLY_ROW(RESP_MAXCLIENTS, "-ERR max number of clients", NULL, serialize_resp_line,
                   "-ERR max number of clients reached"),
    RESP_REQUEST_ROW(RESP_CLUSTER_SLOTS, "CLUSTER SLOTS", NULL, serialize_resp_array,
                     "CLUSTER SLOTS"),
    RESP_REPLY_ROW(RESP_SLOTS, "slots", NULL, serialize_bulk_message, ""),
    RESP_REPLY_ROW(RESP_MOVED, "-MOVED", append_moved_slot, serialize_moved_reply, "-MOVED "),
    RESP_REPLY_ROW(RESP_CLUSTERDOWN, "-CLUSTERDOWN", NULL, serialize_resp_line,
                   "-CLUSTERDOWN The cluster is down"),
    RESP_REPLY_ROW(RESP_UNSERVED, "-CLUSTERDOWN", NULL, serialize_resp_line,
                   "-CLUSTERDOWN Hash slot not served"),
    RESP_REQUEST_ROW(RESP_PSUBSCRIBE, "PSUBSCRIBE room:*", NULL, serialize_resp_array,
                     "PSUBSCRIBE room:*"),
    RESP_REPLY_ROW(RESP_SUBSCRIBED, "psubscribe", NULL, serialize_resp_array, "psubscribe room:*"),
    RESP_REQUEST_ROW(RESP_POST, "PUBLISH", NULL, serialize_resp_array, "PUBLISH room:"),
    RESP_REPLY_ROW(RESP_PUSHED, "pmessage", NULL, serialize_resp_array, "pmessage room:* room:"),
    RESP_REQUEST_ROW(RESP_QUERY, "command", NULL, serialize_bulk_message, ""),
    RESP_REPLY_ROW(RESP_ANSWER, "answer", NULL, serialize_bulk_message, ""),
    RESP_REPLY_ROW(
        RESP_BUSY, "-BUSY", NULL, serialize_resp_line,
        "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN "
        "NOSAVE."),
    RESP_REQUEST_ROW(RESP_STEP, "command", NULL, serialize_bulk_message, ""),
    RESP_REQUEST_ROW(RESP_SESSION_HGETALL, "HGETALL", append_session_key, serialize_session_command,
                     "HGETALL"),
    RESP_REQUEST_ROW(RESP_SESSION_EXISTS, "EXISTS", append_session_key, serialize_session_command,
                     "EXISTS"),
    RESP_REQUEST_ROW(RESP_SESSION_HMSET, "HMSET", append_session_key, serialize_session_command,
                     "HMSET"),
    RESP_REQUEST_ROW(RESP_SESSION_PEXPIREAT, "PEXPIREAT", append_session_key,
                     serialize_session_command, "PEXPIREAT"),
};

const struct protocol resp_protocol = {PROTOCOL_RESP, true, sizeof resp_rows / sizeof resp_rows[0],
                                       resp_rows};

/* --- Replicas --------------------------------------------------------------------------------- */

/* Writes either "$EOF:" and a 40-character mark, or the snapshot's length. */
static void serialize_snapshot_header(struct spelling *to, const struct message *message,
                                      const char *wire)
{
    to->tail = "\r\n";
    if (message->flags != 0) {
        text_add(&to->head, wire);
        wire_format_fill(to, '0');
        return;
    }
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, message->snapshot.bytes);
}

void spelling_write_wire(struct spelling *to, const struct message *, const char *wire)
{
    text_add(&to->head, wire);
}

static const struct message_row replication_rows[] = {
    RESP_REQUEST_ROW(RESP_REPLCONF, "REPLCONF", NULL, serialize_resp_array, "REPLCONF"),
    RESP_REQUEST_ROW(RESP_PSYNC, "PSYNC", NULL, serialize_resp_array, "PSYNC"),
    RESP_REQUEST_ROW(RESP_ACK, "REPLCONF ACK", NULL, serialize_resp_array, "REPLCONF ACK"),
    RESP_REPLY_ROW(RESP_FULLRESYNC, "+FULLRESYNC", NULL, serialize_resp_line, "+FULLRESYNC"),
    RESP_REPLY_ROW(RESP_CONTINUE, "+CONTINUE", NULL, serialize_resp_line, "+CONTINUE"),
    RESP_REPLY_ROW(RESP_NOMASTERLINK, "-NOMASTERLINK", NULL, serialize_resp_line,
                   "-NOMASTERLINK Can't SYNC while not connected with my master"),
    RESP_REPLY_ROW(RESP_NEWLINE, "newline", NULL, spelling_write_wire, "\n"),
    RESP_REPLY_ROW(RESP_BULK_HEAD, "snapshot", NULL, serialize_snapshot_header, "$EOF:"),
    RESP_REPLY_ROW(RESP_BULK, "snapshot", NULL, NULL, NULL),
    RESP_REPLY_ROW(RESP_COMMAND, "stream", NULL, serialize_resp_array, "SET"),
    RESP_REPLY_ROW(RESP_SELECT, "SELECT 0", NULL, serialize_resp_array, "SELECT 0"),
    RESP_REPLY_ROW(RESP_STREAM_PING, "PING", NULL, serialize_resp_array, "PING"),
    RESP_REPLY_ROW(RESP_GETACK, "REPLCONF GETACK", NULL, serialize_resp_array, "REPLCONF GETACK *"),
    RESP_REPLY_ROW(RESP_STREAM_PUBLISH, "PUBLISH", NULL, serialize_resp_array,
                   "PUBLISH __sentinel__:hello"),
    RESP_REPLY_ROW(RESP_STREAM_POST, "PUBLISH", NULL, serialize_resp_array, "PUBLISH room:"),
};

const struct protocol replication_protocol = {PROTOCOL_REPLICATION, true,
                                              sizeof replication_rows / sizeof replication_rows[0],
                                              replication_rows};

/* --- Sentinels -------------------------------------------------------------------------------- */

/* Writes the INFO reply except for its final CRLF, which is RESP_INFO_END. */
static void serialize_info_reply(struct spelling *to, const struct message *message,
                                 const char *wire)
{
    serialize_bulk_value(to, message->bytes + 2);
    text_add(&to->head, wire);
    wire_format_fill(to, '.');
    to->tail = "";
}

static const struct message_row sentinel_rows[] = {
    RESP_REQUEST_ROW(RESP_INFO, "INFO", NULL, serialize_resp_array, "INFO"),
    RESP_REQUEST_ROW(RESP_SUBSCRIBE, "SUBSCRIBE", NULL, serialize_resp_array, "SUBSCRIBE"),
    RESP_REQUEST_ROW(RESP_PUBLISH, "PUBLISH hello", NULL, serialize_resp_array,
                     "PUBLISH __sentinel__:hello"),
    RESP_REQUEST_ROW(RESP_SLAVEOF, "SLAVEOF", NULL, serialize_resp_array, "SLAVEOF"),
    RESP_REQUEST_ROW(RESP_IS_DOWN, "IS-MASTER-DOWN-BY-ADDR", NULL, serialize_resp_array,
                     "SENTINEL IS-MASTER-DOWN-BY-ADDR"),
    RESP_REQUEST_ROW(RESP_GET_MASTER, "GET-MASTER-ADDR-BY-NAME", NULL, serialize_resp_array,
                     "SENTINEL GET-MASTER-ADDR-BY-NAME"),
    RESP_REPLY_ROW(RESP_INFO_HEAD, "INFO", NULL, serialize_info_reply, "# Server\r\n"),
    RESP_REPLY_ROW(RESP_INFO_END, "end of INFO", NULL, spelling_write_wire, "\r\n"),
    RESP_REPLY_ROW(RESP_HELLO, "hello", NULL, serialize_resp_array, "message __sentinel__:hello"),
    RESP_REPLY_ROW(RESP_VOTE, "vote", NULL, serialize_resp_array, ""),
    RESP_REPLY_ROW(RESP_ADDRESS, "address", NULL, serialize_resp_array, ""),
    RESP_REQUEST_ROW(RESP_GET_REPLICAS, "SLAVES", NULL, serialize_resp_array, "SENTINEL SLAVES"),
    RESP_REPLY_ROW(RESP_REPLICAS, "replicas", NULL, serialize_resp_array, ""),
    RESP_REQUEST_ROW(RESP_GET_TOPOLOGY, "MASTER", NULL, serialize_resp_array, "SENTINEL MASTER"),
    RESP_REPLY_ROW(RESP_TOPOLOGY, "master and replicas", NULL, serialize_resp_array, ""),
};

const struct protocol sentinel_protocol = {
    PROTOCOL_SENTINEL, true, sizeof sentinel_rows / sizeof sentinel_rows[0], sentinel_rows};
