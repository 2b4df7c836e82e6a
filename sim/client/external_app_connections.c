/*
 * Tracks what the app uses each connection for (handshake, subscriptions or blocking commands), and
 * detects half-open connections.
 */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/net/tcp/tcp_half_open.h"
#include "sim/redis/real_names.h"

#define VERB(name, verb) {name, sizeof(name) - 1, verb}

static enum external_app_verb verb_of(struct string command)
{
    static const struct {
        const char *name;
        uint32_t bytes;
        enum external_app_verb verb;
    } verbs[] = {/* sorted by length */
                 VERB("AUTH", VERB_AUTH),
                 VERB("HELLO", VERB_AUTH),
                 VERB("RESET", VERB_RESET),
                 VERB("BLPOP", VERB_BLOCKING),
                 VERB("BRPOP", VERB_BLOCKING),
                 VERB("XREAD", VERB_XREAD),
                 VERB("CLIENT", VERB_CLIENT),
                 VERB("BLMOVE", VERB_BLOCKING),
                 VERB("BLMPOP", VERB_BLOCKING),
                 VERB("BZMPOP", VERB_BLOCKING),
                 VERB("MONITOR", VERB_MONITOR),
                 VERB("BZPOPMIN", VERB_BLOCKING),
                 VERB("BZPOPMAX", VERB_BLOCKING),
                 VERB("SUBSCRIBE", VERB_SUBSCRIBE),
                 VERB("PSUBSCRIBE", VERB_SUBSCRIBE),
                 VERB("SSUBSCRIBE", VERB_SUBSCRIBE),
                 VERB("BRPOPLPUSH", VERB_BLOCKING),
                 VERB("XREADGROUP", VERB_XREAD)};
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs && verbs[i].bytes <= command.bytes; i++)
        if (verbs[i].bytes == command.bytes && string_is(command, verbs[i].name))
            return verbs[i].verb;
    return VERB_OTHER;
}

static bool has_block_option(const struct external_app_input *input)
{
    const char *at = input->packed_args, *end = at + input->bytes;
    struct string word;
    while (string_next(&at, end, &word) && !string_is(word, "STREAMS"))
        if (string_is(word, "BLOCK"))
            return true;
    return false;
}

void external_app_request_read(struct external_app_request *request,
                               const struct external_app_input *input)
{
    const char *at = input->packed_args;
    request->packed = (struct string){at, input->bytes};
    request->count = string_next(&at, at + input->bytes, &request->args[0]);
    request->verb = request->count == 0 ? VERB_OTHER : verb_of(request->args[0]);
    if (request->verb == VERB_CLIENT)
        request->count = strings_unpack(input->packed_args, input->bytes, request->args,
                                        EXTERNAL_APP_REQUEST_ARGS);
    else if (request->verb == VERB_XREAD && has_block_option(input))
        request->verb = VERB_BLOCKING;
}

static bool is_handshake_command(struct string command)
{
    static const char *const handshake_commands[] = {"HELLO", "AUTH", "CLIENT",  "SELECT",
                                                     "INFO",  "PING", "COMMAND", "READONLY"};
    for (size_t i = 0; i < sizeof handshake_commands / sizeof *handshake_commands; i++)
        if (string_is(command, handshake_commands[i]))
            return true;
    return false;
}

void external_app_track_request(struct external_app_connection_state *conn,
                                const struct external_app_request *request)
{
    if (conn->handshake_requests == conn->requests_sent && request->count > 0 &&
        is_handshake_command(request->args[0]))
        conn->handshake_requests++;
    else if (request->verb == VERB_SUBSCRIBE)
        conn->subscribed = 1;
    else if (request->verb == VERB_MONITOR)
        conn->is_listening = 1;
    else if (request->verb == VERB_RESET)
        conn->is_listening = conn->subscribed = 0;
}

static bool reply_starts_with(struct string reply, const char *prefix)
{
    return reply.bytes >= strlen(prefix) && memcmp(reply.at, prefix, strlen(prefix)) == 0;
}

static bool reply_ends_with(struct string reply, const char *suffix)
{
    size_t bytes = strlen(suffix);
    return reply.bytes >= bytes && memcmp(reply.at + reply.bytes - bytes, suffix, bytes) == 0;
}

/* Redis confirms each SUBSCRIBE and UNSUBSCRIBE with the number of remaining subscriptions. */
static bool is_subscription_reply(struct string reply)
{
    static const char *const kinds[] = {"$9\r\nsubscribe\r",     "$10\r\npsubscribe\r",
                                        "$10\r\nssubscribe\r",   "$11\r\nunsubscribe\r",
                                        "$12\r\npunsubscribe\r", "$12\r\nsunsubscribe\r"};
    if (!reply_starts_with(reply, "*3\r\n") && !reply_starts_with(reply, ">3\r\n"))
        return false;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (reply_starts_with((struct string){reply.at + 4, reply.bytes - 4}, kinds[i]))
            return true;
    return false;
}

/* Detects the error for a CLIENT subcommand that only a newer Redis has, such as
 * MAINT_NOTIFICATIONS. */
static bool is_newer_subcommand_error(struct string reply)
{
    static const char prefix[] = "-ERR unknown subcommand '", suffix[] = "'. Try CLIENT HELP.\r\n";
    const size_t affix_bytes = sizeof prefix + sizeof suffix - 2;
    char name[48] = "";
    struct text text = TEXT(name);
    if (reply.bytes < affix_bytes || !reply_starts_with(reply, prefix) ||
        !reply_ends_with(reply, suffix))
        return false;
    text_add(&text, "client|");
    text_add_bytes(&text, reply.at + sizeof prefix - 1, reply.bytes - affix_bytes);
    return !redis_has_command(name);
}

bool external_app_track_reply(struct external_app *guest,
                              struct external_app_connection_state *conn, struct string reply)
{
    if (conn->subscribed && is_subscription_reply(reply))
        conn->is_listening = !reply_ends_with(reply, "\n:0\r\n");
    if (conn->replies_received >= conn->handshake_requests)
        return false;
    bool is_password_error = reply_starts_with(reply, "-ERR AUTH <password> called without");
    guest->sent_password |= is_password_error;
    return is_password_error || reply_starts_with(reply, "-NOPROTO") ||
           is_newer_subcommand_error(reply);
}

bool external_app_sent_password(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->sent_password != 0;
}

enum external_app_half_open external_app_half_open(const struct world *world, uint32_t guest,
                                                   uint32_t number, uint32_t *to)
{
    const struct external_app_connection_state *conn =
        external_app_connection_state(world, guest, number);
    if (conn == NULL || conn->connection == 0 || !tcp_half_open(world, conn->connection, guest))
        return HALF_OPEN_NO;
    *to = conn->to;
    return conn->is_listening                             ? HALF_OPEN_SUBSCRIBED
           : conn->requests_sent > conn->replies_received ? HALF_OPEN_WAITING
                                                          : HALF_OPEN_IDLE;
}

/* Makes the simulated kernel send a keepalive probe once the connection has been idle for a
 * second. */
void external_app_send_keepalive(struct world *world, uint32_t id,
                                 const struct external_app_connection_state *conn)
{
    tcp_set_option(world, conn->connection, id, TCP_OPTION_KEEPIDLE, SECOND_NS);
    tcp_set_option(world, conn->connection, id, TCP_OPTION_KEEPINTVL, SECOND_NS);
    tcp_set_option(world, conn->connection, id, TCP_OPTION_KEEPALIVE, 1);
}
