/*
 * Defines the display names and wire format of Redis's messages, as exchanged with clients,
 * replicas and Sentinels. The texts are those of Redis 7.0.
 */
#include <string.h>

#include "sim/net/protocol.h"
#include "sim/net/resp.h"

/* --- RESP building blocks --------------------------------------------------------------------- */

static void bulk_add(struct text *text, const char *words, size_t bytes)
{
    text_add_char(text, '$');
    text_add_u64(text, bytes);
    text_add(text, "\r\n");
    text_add_bytes(text, words, bytes);
    text_add(text, "\r\n");
}

/* Writes a bulk string header such as "$100" for a value that takes `bytes` in total, including
 * the header and the final CRLF. */
static void value_spell(struct spelling *to, uint32_t bytes)
{
    uint32_t value = bytes;
    while (value != 0 && 5 + resp_digits(value) + value > bytes)
        value--;
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, value);
    text_add(&to->head, "\r\n");
    spelling_fill(to, 'v');
    to->tail = "\r\n";
}

/* Writes the words of `wire` as an array. Any remaining bytes of the message become one more
 * argument. */
static void array_spell(struct spelling *to, const struct message *message, const char *wire)
{
    char word[64], inner[256];
    struct text words = TEXT_CLEARED(inner);
    unsigned count = 0;
    for (const char *list = wire; text_list_next(&list, word, sizeof word); count++)
        bulk_add(&words, word, strlen(word));
    bool more = words.used + 4 < message->bytes;
    text_add_char(&to->head, '*');
    text_add_u64(&to->head, count + more);
    text_add(&to->head, "\r\n");
    text_add_bytes(&to->head, inner, words.used);
    if (more)
        value_spell(to, message->bytes - (uint32_t)to->head.used);
}

/* Writes a single line, padded with spaces. */
static void line_spell(struct spelling *to, const struct message *message, const char *wire)
{
    (void)message;
    text_add(&to->head, wire);
    spelling_fill(to, ' ');
    to->tail = "\r\n";
}

/* --- Clients ---------------------------------------------------------------------------------- */

static void key_words(struct text *text, const struct message *message)
{
    text_printf(text, " k:%" PRIu64, message->command.key);
}

static void wait_words(struct text *text, const struct message *message)
{
    text_printf(text, " %" PRIu64, message->wait.replicas);
}

static void command_spell(struct spelling *to, const struct message *message, const char *wire)
{
    char name[32];
    struct text key = TEXT(name);
    text_add(&key, "k:");
    text_add_u64(&key, message->command.key);
    text_add(&to->head, message->type == RESP_SET ? "*3\r\n" : "*2\r\n");
    bulk_add(&to->head, wire, strlen(wire));
    bulk_add(&to->head, name, key.used);
    if (message->type != RESP_SET)
        return;
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, message->command.value_bytes);
    text_add(&to->head, "\r\n");
    spelling_fill(to, 'v');
    to->tail = "\r\n";
}

static void wait_spell(struct spelling *to, const struct message *message, const char *wire)
{
    char name[24];
    struct text replicas = TEXT(name);
    text_add_u64(&replicas, message->wait.replicas);
    text_add(&to->head, "*3\r\n");
    bulk_add(&to->head, wire, strlen(wire));
    bulk_add(&to->head, name, replicas.used);
    bulk_add(&to->head, "0", 1);
}

static void ok_spell(struct spelling *to, const struct message *message, const char *wire)
{
    if (message->bytes == resp_answer_bytes(RESP_OK, 0))
        line_spell(to, message, wire);
    else
        value_spell(to, message->bytes);
}

/* WAIT and PUBLISH reply with an integer. The reply to a Sentinel's reconfiguration is a bulk
 * string of the size that Redis sends. */
static void count_spell(struct spelling *to, const struct message *message, const char *wire)
{
    if (message->bytes != 3 + resp_digits(message->count.replicas)) {
        value_spell(to, message->bytes);
        return;
    }
    text_add(&to->head, wire);
    text_add_u64(&to->head, message->count.replicas);
    to->tail = "\r\n";
}

static void moved_words(struct text *text, const struct message *message)
{
    text_printf(text, " %u", message->moved.slot);
}

static void moved_spell(struct spelling *to, const struct message *message, const char *wire)
{
    text_add(&to->head, wire);
    text_add_u64(&to->head, message->moved.slot);
    text_add_char(&to->head, ' ');
    spelling_fill(to, '.');
    to->tail = "\r\n";
}

static void value_answer_spell(struct spelling *to, const struct message *message, const char *wire)
{
    (void)wire;
    value_spell(to, message->bytes);
}

#define ASKS(type, name, more, spell, wire) [(type)&0xff] = {name, MESSAGE_ASKS, more, spell, wire}
#define ANSWERS(type, name, more, spell, wire)                                                     \
    [(type)&0xff] = {name, MESSAGE_ANSWERS, more, spell, wire}

static const struct message_row resp_rows[] = {
    ASKS(RESP_SET, "SET", key_words, command_spell, "SET"),
    ASKS(RESP_GET, "GET", key_words, command_spell, "GET"),
    ASKS(RESP_INCR, "INCR", key_words, command_spell, "INCR"),
    ASKS(RESP_DEL, "DEL", key_words, command_spell, "DEL"),
    ASKS(RESP_WAIT, "WAIT", wait_words, wait_spell, "WAIT"),
    ASKS(RESP_PING, "PING", NULL, array_spell, "PING"),
    ANSWERS(RESP_OK, "OK", NULL, ok_spell, "+OK"),
    ANSWERS(RESP_NIL, "(nil)", NULL, line_spell, "$-1"),
    ANSWERS(RESP_MISCONF, "-MISCONF", NULL, line_spell,
            "-MISCONF Redis is configured to save RDB snapshots, but it's currently unable to "
            "persist to disk."),
    ANSWERS(RESP_OOM, "-OOM", NULL, line_spell,
            "-OOM command not allowed when used memory > 'maxmemory'."),
    ANSWERS(RESP_READONLY, "-READONLY", NULL, line_spell,
            "-READONLY You can't write against a read only replica."),
    ANSWERS(RESP_LOADING, "-LOADING", NULL, line_spell,
            "-LOADING Redis is loading the dataset in memory"),
    ANSWERS(RESP_NOREPLICAS, "-NOREPLICAS", NULL, line_spell,
            "-NOREPLICAS Not enough good replicas to write."),
    ANSWERS(RESP_MASTERDOWN, "-MASTERDOWN", NULL, line_spell,
            "-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."),
    ANSWERS(RESP_UNBLOCKED, "-UNBLOCKED", NULL, line_spell,
            "-UNBLOCKED force unblock from blocking operation, instance state changed"),
    ANSWERS(RESP_COUNT, "(integer)", NULL, count_spell, ":"),
    ANSWERS(RESP_ERROR, "-ERR", NULL, line_spell, "-ERR value is not an integer or out of range"),
    ANSWERS(RESP_MAXCLIENTS, "-ERR max number of clients", NULL, line_spell,
            "-ERR max number of clients reached"),
    ASKS(RESP_CLUSTER_SLOTS, "CLUSTER SLOTS", NULL, array_spell, "CLUSTER SLOTS"),
    ANSWERS(RESP_SLOTS, "slots", NULL, value_answer_spell, ""),
    ANSWERS(RESP_MOVED, "-MOVED", moved_words, moved_spell, "-MOVED "),
    ANSWERS(RESP_CLUSTERDOWN, "-CLUSTERDOWN", NULL, line_spell, "-CLUSTERDOWN The cluster is down"),
    ANSWERS(RESP_UNSERVED, "-CLUSTERDOWN", NULL, line_spell, "-CLUSTERDOWN Hash slot not served"),
    ASKS(RESP_PSUBSCRIBE, "PSUBSCRIBE room:*", NULL, array_spell, "PSUBSCRIBE room:*"),
    ANSWERS(RESP_SUBSCRIBED, "psubscribe", NULL, array_spell, "psubscribe room:*"),
    ASKS(RESP_POST, "PUBLISH", NULL, array_spell, "PUBLISH room:"),
    ANSWERS(RESP_PUSHED, "pmessage", NULL, array_spell, "pmessage room:* room:"),
    ASKS(RESP_QUERY, "command", NULL, value_answer_spell, ""),
    ANSWERS(RESP_ANSWER, "answer", NULL, value_answer_spell, ""),
    ANSWERS(RESP_BUSY, "-BUSY", NULL, line_spell,
            "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN "
            "NOSAVE."),
    ASKS(RESP_STEP, "command", NULL, value_answer_spell, ""),
};

const struct protocol resp_protocol = {PROTOCOL_RESP, true, sizeof resp_rows / sizeof resp_rows[0],
                                       resp_rows};

/* --- Replicas --------------------------------------------------------------------------------- */

/* Writes either "$EOF:" and a 40-character mark, or the snapshot's length. */
static void snapshot_spell(struct spelling *to, const struct message *message, const char *wire)
{
    to->tail = "\r\n";
    if (message->flags != 0) {
        text_add(&to->head, wire);
        spelling_fill(to, '0');
        return;
    }
    text_add_char(&to->head, '$');
    text_add_u64(&to->head, message->snapshot.bytes);
}

static void newline_spell(struct spelling *to, const struct message *message, const char *wire)
{
    (void)message;
    text_add(&to->head, wire);
}

static const struct message_row replication_rows[] = {
    ASKS(RESP_REPLCONF, "REPLCONF", NULL, array_spell, "REPLCONF"),
    ASKS(RESP_PSYNC, "PSYNC", NULL, array_spell, "PSYNC"),
    ASKS(RESP_ACK, "REPLCONF ACK", NULL, array_spell, "REPLCONF ACK"),
    ANSWERS(RESP_FULLRESYNC, "+FULLRESYNC", NULL, line_spell, "+FULLRESYNC"),
    ANSWERS(RESP_CONTINUE, "+CONTINUE", NULL, line_spell, "+CONTINUE"),
    ANSWERS(RESP_NOMASTERLINK, "-NOMASTERLINK", NULL, line_spell,
            "-NOMASTERLINK Can't SYNC while not connected with my master"),
    ANSWERS(RESP_NEWLINE, "newline", NULL, newline_spell, "\n"),
    ANSWERS(RESP_BULK_HEAD, "snapshot", NULL, snapshot_spell, "$EOF:"),
    ANSWERS(RESP_BULK, "snapshot", NULL, NULL, NULL),
    ANSWERS(RESP_COMMAND, "stream", NULL, array_spell, "SET"),
    ANSWERS(RESP_SELECT, "SELECT 0", NULL, array_spell, "SELECT 0"),
    ANSWERS(RESP_STREAM_PING, "PING", NULL, array_spell, "PING"),
    ANSWERS(RESP_GETACK, "REPLCONF GETACK", NULL, array_spell, "REPLCONF GETACK *"),
    ANSWERS(RESP_STREAM_PUBLISH, "PUBLISH", NULL, array_spell, "PUBLISH __sentinel__:hello"),
    ANSWERS(RESP_STREAM_POST, "PUBLISH", NULL, array_spell, "PUBLISH room:"),
};

const struct protocol replication_protocol = {PROTOCOL_REPLICATION, true,
                                              sizeof replication_rows / sizeof replication_rows[0],
                                              replication_rows};

/* --- Sentinels -------------------------------------------------------------------------------- */

/* Writes the INFO reply except for its final CRLF, which is RESP_INFO_END. */
static void info_spell(struct spelling *to, const struct message *message, const char *wire)
{
    value_spell(to, message->bytes + 2);
    text_add(&to->head, wire);
    spelling_fill(to, '.');
    to->tail = "";
}

static const struct message_row sentinel_rows[] = {
    ASKS(RESP_INFO, "INFO", NULL, array_spell, "INFO"),
    ASKS(RESP_SUBSCRIBE, "SUBSCRIBE", NULL, array_spell, "SUBSCRIBE"),
    ASKS(RESP_PUBLISH, "PUBLISH hello", NULL, array_spell, "PUBLISH __sentinel__:hello"),
    ASKS(RESP_SLAVEOF, "SLAVEOF", NULL, array_spell, "SLAVEOF"),
    ASKS(RESP_IS_DOWN, "IS-MASTER-DOWN-BY-ADDR", NULL, array_spell,
         "SENTINEL IS-MASTER-DOWN-BY-ADDR"),
    ASKS(RESP_GET_MASTER, "GET-MASTER-ADDR-BY-NAME", NULL, array_spell,
         "SENTINEL GET-MASTER-ADDR-BY-NAME"),
    ANSWERS(RESP_INFO_HEAD, "INFO", NULL, info_spell, "# Server\r\n"),
    ANSWERS(RESP_INFO_END, "end of INFO", NULL, newline_spell, "\r\n"),
    ANSWERS(RESP_HELLO, "hello", NULL, array_spell, "message __sentinel__:hello"),
    ANSWERS(RESP_VOTE, "vote", NULL, array_spell, ""),
    ANSWERS(RESP_ADDRESS, "address", NULL, array_spell, ""),
    ASKS(RESP_GET_REPLICAS, "SLAVES", NULL, array_spell, "SENTINEL SLAVES"),
    ANSWERS(RESP_REPLICAS, "replicas", NULL, array_spell, ""),
    ASKS(RESP_GET_TOPOLOGY, "MASTER", NULL, array_spell, "SENTINEL MASTER"),
    ANSWERS(RESP_TOPOLOGY, "master and replicas", NULL, array_spell, ""),
};

const struct protocol sentinel_protocol = {
    PROTOCOL_SENTINEL, true, sizeof sentinel_rows / sizeof sentinel_rows[0], sentinel_rows};
