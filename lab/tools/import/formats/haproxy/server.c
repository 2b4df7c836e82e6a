/* Parses the server, server-template and default-server lines of a haproxy.cfg. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/formats/haproxy/file.h"

#define MAX_TEMPLATE_SERVERS 1000u

/* Returns whether a server option takes no value. */
static bool is_valueless_server_option(const char *word)
{
    return str_match_prefix(word, "no-|force-|send-proxy|check-send-proxy") ||
           word_listed(word, "allow-0rtt agent-check check-ssl non-stick ssl ssl-reuse stick tfo "
                             "enabled tls-tickets check-via-socks4");
}

/* Returns whether an option has no effect on requests, such as name resolution or a cookie's
 * value. */
static bool is_irrelevant_server_option(const char *word)
{
    return word_listed(
        word, "resolvers init-addr resolve-prefer resolve-net resolve-opts cookie enabled");
}

static bool parse_server_flag(struct haproxy_server *server, const char *word)
{
    if (strcmp(word, "check") == 0)
        server->check = true;
    else if (strcmp(word, "no-check") == 0)
        server->check = false;
    else if (strcmp(word, "backup") == 0)
        server->backup = true;
    else if (strcmp(word, "no-backup") == 0)
        server->backup = false;
    else if (strcmp(word, "disabled") == 0)
        server->disabled = true;
    else
        return false;
    return true;
}

static bool parse_server_value(struct haproxy_reader *reader, struct haproxy_server *server,
                               unsigned i)
{
    const char *word = command_word(reader->command, i),
               *value = command_word(reader->command, i + 1);
    if (strcmp(word, "inter") == 0)
        haproxy_parse_duration(reader, i + 1, "inter", &server->inter_ns);
    else if (strcmp(word, "fall") == 0)
        haproxy_parse_number(reader, i + 1, "fall", &server->fall);
    else if (strcmp(word, "rise") == 0)
        haproxy_parse_number(reader, i + 1, "rise", &server->rise);
    else if (strcmp(word, "weight") == 0)
        haproxy_parse_number(reader, i + 1, "weights", &server->weight);
    else if (strcmp(word, "maxconn") == 0)
        haproxy_parse_number(reader, i + 1, "maxconn", &server->maxconn);
    else if (strcmp(word, "id") == 0)
        server->id = (uint32_t)strtoul(value, NULL, 10);
    else if (strcmp(word, "on-marked-down") == 0 && strcmp(value, "shutdown-sessions") == 0)
        server->shutdown_sessions = true;
    else
        return false;
    return true;
}

/* Parses the options from word `first` on. All unsupported options are listed in a single
 * remark. */
static void parse_server_options(struct haproxy_reader *reader, struct haproxy_server *server,
                                 unsigned first)
{
    char names[512];
    struct text skipped = TEXT(names);
    text_printf(&skipped, "%s%s%s", command_word(reader->command, 0), first > 2 ? " " : "",
                first > 2 ? command_word(reader->command, 1) : "");
    size_t begin = skipped.used;
    for (unsigned i = first; i < reader->command->count; i++) {
        const char *word = command_word(reader->command, i);
        if (parse_server_flag(server, word))
            continue;
        if (!parse_server_value(reader, server, i) && !is_irrelevant_server_option(word))
            text_printf(&skipped, "%s %s", skipped.used == begin ? ":" : "", word);
        i += !is_valueless_server_option(word);
    }
    if (skipped.used > begin)
        haproxy_skip_line(reader, names, "these server options are not simulated",
                          "시뮬레이션하지 않는 서버 옵션입니다");
}

/* Parses HOST:PORT, including IPv6. A relative port such as :+1000 counts as no port. */
static void parse_server_address(struct haproxy_server *server, const char *address)
{
    const char *colon = strrchr(address, ':');
    text_add(&TEXT(server->address), address);
    server->port = 0;
    for (const char *at = colon ? colon + 1 : ""; *at >= '0' && *at <= '9'; at++)
        server->port = server->port < 100000 ? server->port * 10 + (uint32_t)(*at - '0') : 0;
}

static struct haproxy_server *add_server(struct haproxy_reader *reader, const char *name,
                                         unsigned number, const char *address)
{
    struct haproxy_proxy *proxy = reader->proxy;
    struct haproxy_server *server = ARRAY_PUSH(proxy->servers, proxy->server_count);
    struct text text = TEXT(server->name);
    *server = proxy->default_server;
    text_add(&text, name);
    if (number > 0)
        text_add_u64(&text, number);
    parse_server_address(server, address);
    server->line = reader->command->line;
    return server;
}

/* Parses a range: "5" means 1 to 5, and "3-7" means 3 to 7. Returns false for anything else. */
static bool parse_range(const char *word, unsigned *first, unsigned *last)
{
    char *end;
    unsigned long a = strtoul(word, &end, 10), b = a;
    if (*end == '-')
        b = strtoul(end + 1, &end, 10);
    *first =
        strchr(word, '-') ? (unsigned)(a < MAX_TEMPLATE_SERVERS ? a : MAX_TEMPLATE_SERVERS) : 1;
    *last = (unsigned)(b < MAX_TEMPLATE_SERVERS ? b : MAX_TEMPLATE_SERVERS);
    return *end == 0 && b >= *first;
}

void haproxy_parse_server(struct haproxy_reader *reader)
{
    const struct command *words = reader->command;
    bool is_template = strcmp(command_word(words, 0), "server-template") == 0;
    const char *usage =
        is_template ? "server-template PREFIX COUNT ADDRESS:PORT" : "server NAME ADDRESS:PORT";
    unsigned first = 0, last = 0, first_option = is_template ? 4 : 3;
    struct error error;
    if (strcmp(command_word(words, 0), "default-server") == 0) {
        parse_server_options(reader, &reader->proxy->default_server, 1);
        return;
    }
    if (words->count < first_option) {
        error_set(&error, ERROR_MISSING_WORD, 0, command_word(words, words->count - 1u), usage);
        haproxy_report_error(reader, words->count - 1u, &error);
        return;
    }
    if (is_template && !parse_range(command_word(words, 2), &first, &last)) {
        error_set(&error, ERROR_MISSING_WORD, 0, command_word(words, 1), usage);
        haproxy_report_error(reader, 2, &error);
        return;
    }
    do
        parse_server_options(reader,
                             add_server(reader, command_word(words, 1), first,
                                        command_word(words, first_option - 1)),
                             first_option);
    while (first++ < last);
}
