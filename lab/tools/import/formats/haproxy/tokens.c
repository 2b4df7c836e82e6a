/* Tokenizes haproxy.cfg lines, with both kinds of quotes, escapes and environment variables. */
#include "lab/tools/import/formats/haproxy/tokens.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/import/common/line_reader.h"

#define VARIABLE_BYTES 128

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r';
}

static bool is_comment(const struct line_reader *reader)
{
    return *reader->at == '#';
}

/* A backslash makes the next character literal. The escapes for newline, carriage return, tab
 * and hex bytes are all treated as one control character. */
static void read_haproxy_escape(struct line_reader *reader)
{
    char next = line_peek(reader, 1);
    line_step(reader, next == 'x' ? 4 : 2);
    if (next == 'n' || next == 'r' || next == 't' || next == 'x')
        next = '\n';
    line_put(reader, next);
}

static bool is_variable_name_char(char c, bool first)
{
    bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '.';
    return letter || (!first && c >= '0' && c <= '9');
}

/* Expands $NAME, ${NAME}, ${NAME-default} or ${NAME[*]}. An unset variable without a default is
 * empty. */
static void read_haproxy_variable(struct line_reader *reader)
{
    char name[VARIABLE_BYTES], default_value[VARIABLE_BYTES] = "";
    size_t used = 0;
    bool braces = line_peek(reader, 1) == '{';
    line_step(reader, braces ? 2 : 1);
    for (; is_variable_name_char(line_peek(reader, 0), used == 0); line_step(reader, 1))
        if (used + 1 < sizeof name)
            name[used++] = line_peek(reader, 0);
    name[used] = 0;
    used = 0;
    bool has_default = braces && line_peek(reader, 0) == '-';
    for (; braces && reader->at < reader->end && line_peek(reader, 0) != '}'; line_step(reader, 1))
        if (has_default && used + 1 < sizeof default_value)
            default_value[used++] = line_peek(reader, 0);
    line_step(reader, braces ? 1 : 0);
    const char *value = getenv(name);
    for (const char *c = value ? value : has_default ? default_value + 1 : ""; *c; c++)
        line_put(reader, *c);
}

/* Reads a quoted string and advances past its closing quote. Returns false if it is
 * unterminated. */
static bool read_haproxy_quoted(struct line_reader *reader, char quote)
{
    line_step(reader, 1);
    while (reader->at < reader->end && line_peek(reader, 0) != quote) {
        char next = line_peek(reader, 1);
        if (quote == '"' && line_peek(reader, 0) == '\\' && reader->end - reader->at > 1) {
            read_haproxy_escape(reader);
        } else if (quote == '"' && line_peek(reader, 0) == '$' &&
                   (next == '{' || is_variable_name_char(next, true))) {
            read_haproxy_variable(reader);
        } else {
            line_put(reader, line_peek(reader, 0));
            line_step(reader, 1);
        }
    }
    if (reader->at >= reader->end)
        return false;
    line_step(reader, 1);
    return true;
}

static bool read_haproxy_word(struct line_reader *reader, struct error *error)
{
    while (reader->at < reader->end && !is_blank(*reader->at) && *reader->at != '#') {
        char c = *reader->at;
        uint32_t column = reader->column;
        if (c == '\\' && reader->end - reader->at > 1) {
            read_haproxy_escape(reader);
        } else if (c != '"' && c != '\'') {
            line_put(reader, c);
            line_step(reader, 1);
        } else if (!read_haproxy_quoted(reader, c)) {
            return c == '"' ? line_set_error(error, ERROR_OPEN_QUOTE, column, NULL, NULL)
                            : line_set_error(error, ERROR_MISSING_WORD, column, "'", "'...'");
        }
    }
    return true;
}

bool haproxy_split(struct command *command, const char *line, size_t bytes, uint32_t line_number,
                   struct error *error)
{
    static const struct line_grammar grammar = {is_blank, is_comment, read_haproxy_word};
    return line_split(command, line, bytes, line_number, &grammar, error);
}

bool haproxy_parse_time(const char *word, uint64_t *time_ns, struct error *error)
{
    static const struct {
        const char *name;
        uint64_t ns;
    } units[] = {
        {"", MS_NS},           {"us", US_NS},           {"ms", MS_NS},           {"s", SECOND_NS},
        {"m", 60 * SECOND_NS}, {"h", 3600 * SECOND_NS}, {"d", 86400 * SECOND_NS}};
    const uint64_t max_ns = 2147483647 * MS_NS; /* HAProxy's own limit. */
    uint64_t number = 0;
    const char *at = word;
    for (; *at >= '0' && *at <= '9' && number < max_ns / 10; at++)
        number = number * 10 + (uint64_t)(*at - '0');
    for (size_t i = 0; i < sizeof units / sizeof units[0] && at != word; i++) {
        if (strcmp(at, units[i].name) != 0)
            continue;
        if (number > max_ns / units[i].ns)
            return error_set(error, ERROR_OUT_OF_RANGE, 0, word, "0", "24d");
        *time_ns = number * units[i].ns;
        return true;
    }
    return error_set(error, ERROR_UNKNOWN_UNIT, 0, word, "500ms, 5s, 1m, 2h");
}
