/* The rules are those of ngx_parse.c, ngx_inet.c and ngx_http_script.c. */
#include "sim/nginx_conf/values.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/engine/value.h"

#define NGINX_DAY_MS  86400000ull
#define NGINX_YEAR_MS (365 * NGINX_DAY_MS)

bool nginx_same_name(const char *a, const char *b)
{
    return str_span_is_nocase(b, strlen(b), a);
}

/* Returns the text after the digits, or NULL if they overflow. */
static const char *read_leading_digits(const char *at, uint64_t *number)
{
    *number = 0;
    return ascii_is_digit(*at) ? str_read_number(at, INT64_MAX, number) : at;
}

bool nginx_parse_number(const char *text, uint64_t *number)
{
    uint64_t value;
    const char *end = read_leading_digits(text, &value);
    if (!end || end == text || *end)
        return false;
    *number = value;
    return true;
}

bool nginx_is_size(const char *text)
{
    uint64_t value;
    const char *end = read_leading_digits(text, &value);
    return end && end != text && (!*end || word_listed(end, "k K m M g G"));
}

bool nginx_parse_time(const char *text, enum nginx_time_units units, uint64_t *ns)
{
    static const struct {
        const char *name;
        uint64_t ms;
    } scales[] = {{"y", NGINX_YEAR_MS},
                  {"M", 30 * NGINX_DAY_MS},
                  {"w", 7 * NGINX_DAY_MS},
                  {"d", NGINX_DAY_MS},
                  {"h", 3600000},
                  {"m", 60000},
                  {"s", 1000},
                  {"ms", 1}};
    const size_t end = sizeof scales / sizeof *scales - (units == NGINX_SECONDS);
    size_t next = units == NGINX_MILLISECONDS ? 2 : 0; /* Units must come in descending order. */
    uint64_t total_ms = 0;
    if (!strpbrk(text, "0123456789"))
        return false;

    for (const char *at = text; *at; at += strspn(at, " ")) {
        uint64_t number, scale_ms = 1000;
        at = read_leading_digits(at, &number);
        if (!at)
            return false;
        if (*at && *at != ' ') {
            char unit[3] = {*at++};
            if (unit[0] == 'm' && *at == 's')
                unit[1] = *at++;
            while (next < end && strcmp(scales[next].name, unit) != 0)
                next++;
            if (next == end)
                return false;
            scale_ms = scales[next++].ms;
        } else {
            next = end;
        }
        if (number > (INT64_MAX - total_ms) / scale_ms)
            return false;
        total_ms += number * scale_ms;
    }

    *ns = (total_ms < NGINX_YEAR_MS ? total_ms : NGINX_YEAR_MS) * MS_NS;
    return true;
}

static const char *read_address_port(const char *text, struct nginx_address *address)
{
    uint64_t port;
    if (!nginx_parse_number(text, &port) || port < 1 || port > UINT16_MAX)
        return "invalid port";
    address->port = (uint32_t)port;
    address->has_port = true;
    return NULL;
}

const char *nginx_parse_address(const char *text, struct nginx_address *address)
{
    size_t bytes = text[0] == '[' ? strcspn(text, "]") : 0;
    bytes += strcspn(text + bytes, ":");
    *address = (struct nginx_address){.port = 80};
    text_add_bytes(&TEXT(address->host), text, bytes);

    if (strpbrk(text, "/?") || (text[0] == '[' && text[bytes - 1] != ']'))
        return "invalid host";
    if (bytes == 0)
        return "no host";
    return text[bytes] ? read_address_port(text + bytes + 1, address) : NULL;
}

const char *nginx_parse_listen(const char *text, struct nginx_address *address)
{
    uint64_t port;
    const char *error = nginx_parse_address(text, address);
    if (nginx_parse_number(text, &port))
        error = read_address_port(text, address);
    else if (strcmp(address->host, "*") != 0)
        return error;
    text_add(&TEXT(address->host), "0.0.0.0");
    return error;
}

/* nginx reads an empty part of a full address as 0.  The resolver also accepts short forms such as
 * 127.1, whose last number fills the other bytes. */
bool nginx_is_numeric_host(const char *host)
{
    bool has_empty_part = false;
    if (host[0] == '[')
        return true;

    for (unsigned i = 0; i < 4; i++) {
        uint64_t number;
        has_empty_part |= !ascii_is_digit(*host);
        host = read_leading_digits(host, &number);
        if (host && !*host)
            return number <= UINT32_MAX >> (8 * i) && (i == 3 || !has_empty_part);
        if (!host || number > UINT8_MAX || *host++ != '.')
            break;
    }
    return false;
}

bool nginx_is_default_listen(const struct nginx_directive *listen)
{
    for (uint32_t i = 2; i < listen->count; i++)
        if (word_listed(listen->words[i], "default_server default"))
            return true;
    return false;
}

bool nginx_parse_server_parameter(const char *word, enum nginx_time_units units,
                                  struct nginx_server *server)
{
    const char *equals = strchr(word, '=');
    if (str_after_prefix(word, "weight="))
        return nginx_parse_number(equals + 1, &server->weight) && server->weight > 0;
    if (str_after_prefix(word, "max_fails="))
        return nginx_parse_number(equals + 1, &server->max_fails);
    if (str_after_prefix(word, "max_conns="))
        return nginx_parse_number(equals + 1, &server->max_conns);
    if (str_after_prefix(word, "fail_timeout="))
        return nginx_parse_time(equals + 1, units, &server->fail_timeout_ns);

    if (strcmp(word, "backup") == 0)
        server->backup = true;
    else if (strcmp(word, "down") == 0)
        server->down = true;
    else
        return false;
    return true;
}

const char *nginx_parse_variable(const char *dollar, char name[NGINX_NAME])
{
    struct text text = {text_terminated(name), NGINX_NAME, 0, false};
    const bool has_brace = dollar[1] == '{';
    const char *at = dollar + 1 + has_brace;
    for (; ascii_is_alnum(*at) || *at == '_'; at++)
        text_add_char(&text, ascii_lower(*at));
    if (has_brace && *at++ != '}')
        return NULL;
    return at;
}

enum nginx_match nginx_parse_location(const struct nginx_directive *location, const char **path)
{
    const char *first = nginx_directive_word(location, 1);
    if (location->count > 2) {
        *path = location->words[2];
        if (!word_listed(first, "= ^~ ~ ~*"))
            return NGINX_BAD_MODIFIER;
    } else if (str_after_prefix(first, "^~")) {
        *path = first + 2;
    } else {
        *path = first + (first[0] == '=');
    }

    switch (first[0]) {
    case '=':
        return NGINX_EXACT;
    case '~':
        return NGINX_REGEX;
    case '@':
        return NGINX_NAMED;
    default:
        return NGINX_PREFIX;
    }
}
