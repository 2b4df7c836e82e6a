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

static bool is_greeting(struct string command)
{
    static const char *const greetings[] = {"HELLO", "AUTH", "CLIENT",  "SELECT",
                                            "INFO",  "PING", "COMMAND", "READONLY"};
    for (size_t i = 0; i < sizeof greetings / sizeof *greetings; i++)
        if (string_is(command, greetings[i]))
            return true;
    return false;
}

void external_app_line_asks(struct external_app_line *line,
                            const struct external_app_request *request)
{
    if (line->greetings == line->asked && request->count > 0 && is_greeting(request->words[0]))
        line->greetings++;
    else if (request->verb == VERB_SUBSCRIBES)
        line->subscribed = 1;
    else if (request->verb == VERB_MONITOR)
        line->listens = 1;
    else if (request->verb == VERB_RESET)
        line->listens = line->subscribed = 0;
}

static bool begins(struct string answer, const char *words)
{
    return answer.bytes >= strlen(words) && memcmp(answer.at, words, strlen(words)) == 0;
}

static bool ends(struct string answer, const char *words)
{
    size_t bytes = strlen(words);
    return answer.bytes >= bytes && memcmp(answer.at + answer.bytes - bytes, words, bytes) == 0;
}

/* Redis confirms each SUBSCRIBE and UNSUBSCRIBE with the number of remaining subscriptions. */
static bool is_confirmation(struct string answer)
{
    static const char *const kinds[] = {"$9\r\nsubscribe\r",     "$10\r\npsubscribe\r",
                                        "$10\r\nssubscribe\r",   "$11\r\nunsubscribe\r",
                                        "$12\r\npunsubscribe\r", "$12\r\nsunsubscribe\r"};
    if (!begins(answer, "*3\r\n") && !begins(answer, ">3\r\n"))
        return false;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (begins((struct string){answer.at + 4, answer.bytes - 4}, kinds[i]))
            return true;
    return false;
}

/* Detects the error for a CLIENT subcommand that only a newer Redis has, such as
 * MAINT_NOTIFICATIONS. */
static bool is_too_new(struct string answer)
{
    static const char before[] = "-ERR unknown subcommand '", after[] = "'. Try CLIENT HELP.\r\n";
    const size_t around = sizeof before + sizeof after - 2;
    char name[48] = "";
    struct text text = TEXT(name);
    if (answer.bytes < around || !begins(answer, before) || !ends(answer, after))
        return false;
    text_add(&text, "client|");
    text_add_bytes(&text, answer.at + sizeof before - 1, answer.bytes - around);
    return !redis_has_command(name);
}

bool external_app_line_hears(struct external_app *guest, struct external_app_line *line,
                             struct string answer)
{
    if (line->subscribed && is_confirmation(answer))
        line->listens = !ends(answer, "\n:0\r\n");
    if (line->answered >= line->greetings)
        return false;
    bool password = begins(answer, "-ERR AUTH <password> called without");
    guest->sent_password |= password;
    return password || begins(answer, "-NOPROTO") || is_too_new(answer);
}

bool external_app_sent_password(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->sent_password != 0;
}

enum external_app_deaf external_app_deaf(const struct world *world, uint32_t guest, uint32_t number,
                                         uint32_t *to)
{
    const struct external_app_line *line = external_app_line(world, guest, number);
    if (line == NULL || line->connection == 0 || !tcp_half_open(world, line->connection, guest))
        return DEAF_NOT;
    *to = line->to;
    return line->listens ? DEAF_LISTENS : line->asked > line->answered ? DEAF_WAITS : DEAF_IDLE;
}

/* Makes the simulated kernel send a keepalive probe once the connection has been idle for a
 * second. */
void external_app_line_probe(struct world *world, uint32_t id, const struct external_app_line *line)
{
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPIDLE, SECOND_NS);
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPINTVL, SECOND_NS);
    tcp_set_option(world, line->connection, id, TCP_OPTION_KEEPALIVE, 1);
}
