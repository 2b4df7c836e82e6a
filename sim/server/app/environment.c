/*
 * Reads a systemd EnvironmentFile, as systemd.exec(5) describes it.  It is not a shell script, so
 * `export` makes an assignment invalid, a comment cannot follow a value, and $NAME is not expanded.
 */
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/server/app/config.h"

#define ENVIRONMENT_BLANKS " \t"

/* `at` is the opening quote.  Returns the text after the closing one. */
static const char *environment_read_quoted(const char *at, struct text *value)
{
    const char quote = *at++;
    for (; *at != '\0' && *at != quote; at++) {
        const bool is_escape = quote == '"' && at[0] == '\\' && strspn(at + 1, "\"\\`$\n") != 0;
        at += is_escape;
        if (!is_escape || *at != '\n')
            text_add_char(value, *at);
    }
    return at + (*at != '\0');
}

static const char *environment_read_value(const char *at, struct text *value)
{
    at += strspn(at, ENVIRONMENT_BLANKS);
    while (*at == '"' || *at == '\'') {
        at = environment_read_quoted(at, value);
        at += strspn(at, ENVIRONMENT_BLANKS);
    }

    size_t trimmed_bytes = value->used;
    for (; *at != '\0' && *at != '\n' && *at != '\r'; at++) {
        const bool is_escape = at[0] == '\\' && at[1] != '\0';
        at += is_escape;
        if (*at == '\n' || *at == '\r')
            continue;
        text_add_char(value, *at);
        if (is_escape || !ascii_is_space(*at))
            trimmed_bytes = value->used;
    }

    value->used = trimmed_bytes;
    value->at[trimmed_bytes] = '\0';
    return at;
}

static bool environment_name_is_valid(const char *name)
{
    for (const char *at = name; *at != '\0'; at++)
        if (!ascii_is_alnum(*at) && *at != '_')
            return false;
    return name[0] != '\0' && !ascii_is_digit(name[0]);
}

bool app_environment_read(struct app_config *config, const char *text)
{
    for (const char *at = text; *(at += strspn(at, " \t\r\n")) != '\0';) {
        size_t name_bytes = strcspn(at, "=\r\n");
        if (*at == '#' || *at == ';' || at[name_bytes] != '=') {
            at += strcspn(at, "\r\n");
            continue;
        }

        char name_buffer[APP_VALUE_BYTES], value_buffer[APP_OPTIONS_BYTES - 1];
        struct text name = TEXT_CLEARED(name_buffer), value = TEXT_CLEARED(value_buffer);
        const char *next = environment_read_value(at + name_bytes + 1, &value);
        while (name_bytes > 0 && ascii_is_space(at[name_bytes - 1]))
            name_bytes--;
        text_add_bytes(&name, at, name_bytes);
        at = next;

        if (!environment_name_is_valid(name.at))
            app_config_ignore(config, name.at, value.at);
        else if (app_property_add(config, APP_SOURCE_ENVIRONMENT, &name, &value) == NULL)
            return false;
    }
    return true;
}
