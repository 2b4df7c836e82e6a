/*
 * Expands ${VARIABLE:-default} in a Compose file, and parses the .env files that set variables. See
 * 12-interpolation and env_file in the Compose specification.
 */
#include "lab/tools/import/common/expand.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"
#include "sim/engine/ascii.h"

#define MAX_VARIABLE_NAME_BYTES 128
#define MAX_EXPANSION_GROWTH    4096u

/* --- Variable lists --------------------------------------------------------------------------- */

void variables_add(struct variables *variables, const char *name, const char *value)
{
    *ARRAY_PUSH(variables->rows, variables->count) =
        (struct variable){.name = xstrdup(name), .value = xstrdup(value)};
}

static const char *find_in_rows(const struct variables *variables, const char *name)
{
    const char *value = variables->outer ? find_in_rows(variables->outer, name) : NULL;
    for (uint32_t i = variables->count; i > 0 && !value; i--)
        if (strcmp(variables->rows[i - 1].name, name) == 0)
            value = variables->rows[i - 1].value;
    return value;
}

const char *variables_find(const struct variables *variables, const char *name)
{
    const char *value = variables->uses_shell ? getenv(name) : NULL;
    if (value && variables->on_shell_value)
        variables->on_shell_value(variables->user, name, value);
    return value ? value : find_in_rows(variables, name);
}

void variables_free(struct variables *variables)
{
    for (uint32_t i = 0; i < variables->count; i++) {
        free(variables->rows[i].name);
        free(variables->rows[i].value);
    }
    free(variables->rows);
    *variables = (struct variables){0};
}

/* --- Expanding $NAME -------------------------------------------------------------------------- */

struct expansion {
    const struct variables *variables;
    FILE *to;
    size_t remaining;
};

/* Writes output up to a size limit, because values that each refer twice to another could grow
 * exponentially. */
static void write_expansion_bytes(struct expansion *expansion, const char *text, size_t bytes)
{
    size_t used = bytes < expansion->remaining ? bytes : expansion->remaining;
    fwrite(text, 1, used, expansion->to);
    expansion->remaining -= used;
}

static size_t name_bytes(const char *at)
{
    size_t bytes = strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_0123456789");
    return at[0] >= '0' && at[0] <= '9' ? 0 : bytes;
}

/* Finds the } that closes a ${, allowing for nested ${...}. */
static const char *brace_end(const char *at)
{
    unsigned open = 1;
    for (; *at; at++) {
        open += at[0] == '$' && at[1] == '{';
        open -= at[0] == '}';
        if (open == 0)
            return at;
    }
    return NULL;
}

static void expand_variable_text(struct expansion *expansion, const char *text, size_t bytes,
                                 unsigned depth);

/* Expands NAME, NAME-default, NAME:-default, NAME+replacement, NAME:+replacement, NAME?error or
 * NAME:?error. Returns false if the variable is unset and there is no fallback. */
static bool expand_variable_reference(struct expansion *expansion, const char *text, size_t bytes,
                                      unsigned depth)
{
    char name[MAX_VARIABLE_NAME_BYTES];
    size_t name_length = name_bytes(text),
           used = name_length < sizeof name ? name_length : sizeof name - 1;
    memcpy(name, text, used);
    name[used] = 0;
    const char *value = variables_find(expansion->variables, name), *modifier = text + name_length;
    bool empty_is_unset = modifier < text + bytes && *modifier == ':';
    modifier += empty_is_unset;
    bool is_set = value && (!empty_is_unset || value[0]);
    size_t rest = modifier < text + bytes ? (size_t)(text + bytes - modifier) - 1 : 0;
    char kind = 0;
    if (modifier < text + bytes)
        kind = *modifier;
    if (kind == '?' && !is_set && expansion->variables->on_missing)
        expansion->variables->on_missing(expansion->variables->user, name);
    if ((kind == '-' && !is_set) || (kind == '+' && is_set))
        expand_variable_text(expansion, modifier + 1, rest, depth + 1);
    else if (kind != '+' && value)
        write_expansion_bytes(expansion, value, strlen(value));
    return value || kind == '-' || kind == '+';
}

static void expand_variable_text(struct expansion *expansion, const char *text, size_t bytes,
                                 unsigned depth)
{
    for (const char *at = text, *end = text + bytes; at < end;) {
        const char *close = at[0] == '$' && at + 1 < end && at[1] == '{' ? brace_end(at + 2) : NULL;
        size_t name_length = at[0] == '$' ? name_bytes(at + 1) : 0, consumed = 0;
        bool expanded_ok = true;
        if (close && close < end && depth < 8) {
            expanded_ok =
                expand_variable_reference(expansion, at + 2, (size_t)(close - at - 2), depth);
            consumed = (size_t)(close - at) + 1;
        } else if (name_length > 0) {
            expanded_ok = expand_variable_reference(expansion, at + 1, name_length, depth);
            consumed = 1 + name_length;
        }
        if (!expanded_ok && expansion->variables->keep_unknown)
            write_expansion_bytes(expansion, at, consumed);
        at += consumed;
        if (consumed > 0)
            continue;
        at += at[0] == '$' && at + 1 < end && at[1] == '$'; /* $$ is a literal $. */
        write_expansion_bytes(expansion, at++, 1);
    }
}

char *variables_expand(const struct variables *variables, const char *text)
{
    char *expanded;
    size_t bytes;
    if (!strchr(text, '$'))
        return NULL;
    struct expansion expansion = {variables, open_memstream(&expanded, &bytes),
                                  strlen(text) + MAX_EXPANSION_GROWTH};
    if (!expansion.to)
        abort();
    expand_variable_text(&expansion, text, strlen(text), 0);
    if (fclose(expansion.to) != 0)
        abort();
    return expanded;
}

/* --- Parsing a .env file ---------------------------------------------------------------------- */

/* Returns the character for a backslash escape in double quotes, or 0 if the sequence is kept as
 * written. */
static char unescape(char letter)
{
    switch (letter) {
    case 'n':
        return '\n';
    case 'r':
        return '\r';
    case 't':
        return '\t';
    case '\\':
    case '$':
        return letter;
    default:
        return 0;
    }
}

/* Reads a quoted value, which may span several lines, and advances `at` past the closing quote. */
static void read_quoted_value(const char **at, char *to)
{
    const char *from = *at + 1;
    const char quote = **at;
    while (*from && *from != quote) {
        char replacement = 0;
        if (*from == '\\' && from[1] == quote)
            replacement = quote;
        else if (*from == '\\' && quote == '"')
            replacement = unescape(from[1]);
        *to = *from;
        if (replacement)
            *to = replacement;
        to++;
        from += replacement ? 2 : 1;
    }
    *to = 0;
    *at = from + (*from == quote);
}

/* Reads up to the end of the line, or to a comment that follows whitespace. */
static void read_plain_value(const char **at, char *to)
{
    const char *begin = *at, *end = begin;
    while (*end && *end != '\n' && !(*end == '#' && (end == begin || strchr(" \t", end[-1]))))
        end++;
    *at = end;
    while (end > begin && strchr(" \t\r", end[-1]))
        end--;
    memcpy(to, begin, (size_t)(end - begin));
    to[end - begin] = 0;
}

void variables_read(struct variables *variables, const char *text)
{
    char *value = xmalloc(strlen(text) + 1);
    const char *counted = text;
    uint32_t line = 1;
    for (const char *at = text; *at; at += strcspn(at, "\n"), at += *at == '\n') {
        char name[MAX_VARIABLE_NAME_BYTES];
        for (; counted < at; counted++)
            line += *counted == '\n';
        at += strspn(at, " \t\r");
        at += strncmp(at, "export ", 7) == 0 ? 7 : 0;
        at += strspn(at, " \t");
        size_t bytes = name_bytes(at);
        /* Compose also passes on names such as spring.datasource.hikari.maximum-pool-size. */
        while (bytes > 0 && at[bytes] && (ascii_is_alnum(at[bytes]) || strchr("_.-[]", at[bytes])))
            bytes++;
        size_t blanks = strspn(at + bytes, " \t");
        if (bytes == 0 || bytes >= sizeof name ||
            (at[bytes + blanks] != '=' && at[bytes + blanks] != ':'))
            continue;
        snprintf(name, sizeof name, "%.*s", (int)bytes, at);
        at += bytes + blanks + 1;
        at += strspn(at, " \t");
        bool literal = *at == '\'';
        if (*at == '\'' || *at == '"')
            read_quoted_value(&at, value);
        else
            read_plain_value(&at, value);
        char *expanded = literal ? NULL : variables_expand(variables, value);
        variables_add(variables, name, expanded ? expanded : value);
        variables->rows[variables->count - 1].line = line;
        free(expanded);
    }
    free(value);
}
