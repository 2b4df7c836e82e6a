/*
 * Expands ${VARIABLE:-default} in a Compose file, and parses the .env files that set variables. See
 * 12-interpolation and env_file in the Compose specification.
 */
#include "lab/import/common/expand.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/import/common/plan.h"
#include "sim/engine/ascii.h"

#define MAX_VARIABLE_NAME_BYTES 128
#define MAX_EXPANSION_GROWTH    4096u

/* --- Variable lists --------------------------------------------------------------------------- */

void variables_add(struct variables *variables, const char *name, const char *value)
{
    variables->rows = plan_grow_array(variables->rows, variables->count, sizeof *variables->rows);
    variables->rows[variables->count++] =
        (struct variable){.name = xstrdup(name), .value = xstrdup(value)};
}

static const char *row_find(const struct variables *variables, const char *name)
{
    const char *value = variables->outer ? row_find(variables->outer, name) : NULL;
    for (uint32_t i = variables->count; i > 0 && !value; i--)
        if (strcmp(variables->rows[i - 1].name, name) == 0)
            value = variables->rows[i - 1].value;
    return value;
}

const char *variables_find(const struct variables *variables, const char *name)
{
    const char *value = variables->shell ? getenv(name) : NULL;
    if (value && variables->from_shell)
        variables->from_shell(variables->user, name, value);
    return value ? value : row_find(variables, name);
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
    size_t room;
};

/* Writes output up to a size limit, because values that each refer twice to another could grow
 * exponentially. */
static void write_expansion_bytes(struct expansion *expansion, const char *text, size_t bytes)
{
    size_t used = bytes < expansion->room ? bytes : expansion->room;
    fwrite(text, 1, used, expansion->to);
    expansion->room -= used;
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
    size_t named = name_bytes(text), used = named < sizeof name ? named : sizeof name - 1;
    memcpy(name, text, used);
    name[used] = 0;
    const char *value = variables_find(expansion->variables, name), *sign = text + named;
    bool empty_counts = sign < text + bytes && *sign == ':';
    sign += empty_counts;
    bool is_set = value && (!empty_counts || value[0]);
    size_t rest = sign < text + bytes ? (size_t)(text + bytes - sign) - 1 : 0;
    char kind = 0;
    if (sign < text + bytes)
        kind = *sign;
    if (kind == '?' && !is_set && expansion->variables->missing)
        expansion->variables->missing(expansion->variables->user, name);
    if ((kind == '-' && !is_set) || (kind == '+' && is_set))
        expand_variable_text(expansion, sign + 1, rest, depth + 1);
    else if (kind != '+' && value)
        write_expansion_bytes(expansion, value, strlen(value));
    return value || kind == '-' || kind == '+';
}

static void expand_variable_text(struct expansion *expansion, const char *text, size_t bytes,
                                 unsigned depth)
{
    for (const char *at = text, *end = text + bytes; at < end;) {
        const char *close = at[0] == '$' && at + 1 < end && at[1] == '{' ? brace_end(at + 2) : NULL;
        size_t named = at[0] == '$' ? name_bytes(at + 1) : 0, taken = 0;
        bool good = true;
        if (close && close < end && depth < 8) {
            good = expand_variable_reference(expansion, at + 2, (size_t)(close - at - 2), depth);
            taken = (size_t)(close - at) + 1;
        } else if (named > 0) {
            good = expand_variable_reference(expansion, at + 1, named, depth);
            taken = 1 + named;
        }
        if (!good && expansion->variables->keep_unknown)
            write_expansion_bytes(expansion, at, taken);
        at += taken;
        if (taken > 0)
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
static char escaped(char letter)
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
static void quoted_read(const char **at, char *to)
{
    const char *from = *at + 1;
    const char quote = **at;
    while (*from && *from != quote) {
        char other = 0;
        if (*from == '\\' && from[1] == quote)
            other = quote;
        else if (*from == '\\' && quote == '"')
            other = escaped(from[1]);
        *to = *from;
        if (other)
            *to = other;
        to++;
        from += other ? 2 : 1;
    }
    *to = 0;
    *at = from + (*from == quote);
}

/* Reads up to the end of the line, or to a comment that follows whitespace. */
static void plain_read(const char **at, char *to)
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
            quoted_read(&at, value);
        else
            plain_read(&at, value);
        char *expanded = literal ? NULL : variables_expand(variables, value);
        variables_add(variables, name, expanded ? expanded : value);
        variables->rows[variables->count - 1].line = line;
        free(expanded);
    }
    free(value);
}
