/*
 * Tracks what the app uses each connection for (handshake, subscriptions or blocking commands), and
 * detects half-open connections.
 */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/net/tcp/tcp_half_open.h"
#include "sim/redis/real_names.h"

#define VERB(name, verb)                                                                           \
    {                                                                                              \
        name, sizeof(name) - 1, verb                                                               \
    }

static enum external_app_verb verb_of(struct string command)
{
    static const struct {
        const char *name;
        uint32_t bytes;
        enum external_app_verb verb;
    } verbs[] = {/* sorted by length */
                 VERB("AUTH", VERB_SECRET),           VERB("HELLO", VERB_SECRET),
                 VERB("RESET", VERB_RESET),           VERB("BLPOP", VERB_BLOCKS),
                 VERB("BRPOP", VERB_BLOCKS),          VERB("XREAD", VERB_XREAD),
                 VERB("CLIENT", VERB_CLIENT),         VERB("BLMOVE", VERB_BLOCKS),
                 VERB("BLMPOP", VERB_BLOCKS),         VERB("BZMPOP", VERB_BLOCKS),
                 VERB("MONITOR", VERB_MONITOR),       VERB("BZPOPMIN", VERB_BLOCKS),
                 VERB("BZPOPMAX", VERB_BLOCKS),       VERB("SUBSCRIBE", VERB_SUBSCRIBES),
                 VERB("PSUBSCRIBE", VERB_SUBSCRIBES), VERB("SSUBSCRIBE", VERB_SUBSCRIBES),
                 VERB("BRPOPLPUSH", VERB_BLOCKS),     VERB("XREADGROUP", VERB_XREAD)};
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs && verbs[i].bytes <= command.bytes; i++)
        if (verbs[i].bytes == command.bytes && string_is(command, verbs[i].name))
            return verbs[i].verb;
    return VERB_OTHER;
}

static bool has_block(const struct external_app_input *input)
{
    const char *at = input->words, *end = at + input->bytes;
    struct string word;
    while (string_next(&at, end, &word) && !string_is(word, "STREAMS"))
        if (string_is(word, "BLOCK"))
            return true;
    return false;
}

void external_app_request_read(struct external_app_request *request,
                               const struct external_app_input *input)
{
    const char *at = input->words;
    request->packed = (struct string){at, input->bytes};
    request->count = string_next(&at, at + input->bytes, &request->words[0]);
    request->verb = request->count == 0 ? VERB_OTHER : verb_of(request->words[0]);
    if (request->verb == VERB_CLIENT)
        request->count =
            strings_unpack(input->words, input->bytes, request->words, EXTERNAL_APP_REQUEST_WORDS);
    else if (request->verb == VERB_XREAD && has_block(input))
        request->verb = VERB_BLOCKS;
}

static bool is_handshake_command(struct string command)
{
    static const char *const greetings[] = {"HELLO", "AUTH", "CLIENT",  "SELECT",
                                            "INFO",  "PING", "COMMAND", "READONLY"};
    for (size_t i = 0; i < sizeof greetings / sizeof *greetings; i++)
        if (string_is(command, greetings[i]))
            return true;
    return false;
}

void external_app_track_request(struct external_app_connection_state *line,
                                const struct external_app_request *request)
{
    if (line->greetings == line->asked && request->count > 0 &&
        is_handshake_command(request->words[0]))
        line->greetings++;
    else if (request->verb == VERB_SUBSCRIBES)
        line->subscribed = 1;
    else if (request->verb == VERB_MONITOR)
        line->listens = 1;
    else if (request->verb == VERB_RESET)
        line->listens = line->subscribed = 0;
}

static bool reply_starts_with(struct string reply, const char *words)
{
    return reply.bytes >= strlen(words) && memcmp(reply.at, words, strlen(words)) == 0;
}

static bool reply_ends_with(struct string reply, const char *words)
{
    size_t bytes = strlen(words);
    return reply.bytes >= bytes && memcmp(reply.at + reply.bytes - bytes, words, bytes) == 0;
}

/* Redis confirms each SUBSCRIBE and UNSUBSCRIBE with the number of remaining subscriptions. */
static bool is_confirmation(struct string reply)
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
    static const char before[] = "-ERR unknown subcommand '", after[] = "'. Try CLIENT HELP.\r\n";
    const size_t around = sizeof before + sizeof after - 2;
    char name[48] = "";
    struct text text = TEXT(name);
    if (reply.bytes < around || !reply_starts_with(reply, before) || !reply_ends_with(reply, after))
        return false;
    text_add(&text, "client|");
    text_add_bytes(&text, reply.at + sizeof before - 1, reply.bytes - around);
    return !redis_has_command(name);
}

bool external_app_track_reply(struct external_app *guest,
                              struct external_app_connection_state *line, struct string reply)
{
    if (line->subscribed && is_confirmation(reply))
        line->listens = !reply_ends_with(reply, "\n:0\r\n");
    if (line->answered >= line->greetings)
        return false;
    bool password = reply_starts_with(reply, "-ERR AUTH <password> called without");
    guest->sent_password |= password;
    return password || reply_starts_with(reply, "-NOPROTO") || is_newer_subcommand_error(reply);
}

bool external_app_sent_password(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->sent_password != 0;
}

enum external_app_half_open external_app_half_open(const struct world *world, uint32_t guest,
                                                   uint32_t number, uint32_t *to)
{
    const struct external_app_connection_state *line =
        external_app_connection_state(world, guest, number);
    if (line == NULL || line->connection == 0 || !tcp_half_open(world, line->connection, guest))
        return HALF_OPEN_NO;
    *to = line->to;
    return line->listens                  ? HALF_OPEN_SUBSCRIBED
           : line->asked > line->answered ? HALF_OPEN_WAITING
                                          : HALF_OPEN_IDLE;
}

/* Makes the simulated kernel send a keepalive probe once the connection has been idle for a
 * second. */
void external_app_send_keepalive(struct world *world, uint32_t id,
                                 const struct external_app_connection_state *line)
{
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPIDLE, SECOND_NS);
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPINTVL, SECOND_NS);
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPALIVE, 1);
}
