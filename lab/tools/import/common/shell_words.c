/* Reads words as a POSIX shell does. See shell_words.h. */
#include "lab/tools/import/common/shell_words.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"

size_t shell_separator_bytes(const char *at, enum shell_source source)
{
    if (*at == ' ' || *at == '\t' || *at == '\r')
        return 1;
    return source == SHELL_SOURCE_COMMAND_LINE ? pasted_space_bytes(at) : 0;
}

static size_t shell_continuation_bytes(const char *at)
{
    if (*at != '\\')
        return 0;
    const size_t returns = strspn(at + 1, "\r");
    return at[returns + 1] == '\n' ? returns + 2 : 0;
}

const char *shell_skip_blanks(const char *at, enum shell_source source)
{
    for (size_t bytes; (bytes = shell_separator_bytes(at, source) + shell_continuation_bytes(at));)
        at += bytes;
    return at;
}

size_t shell_substitution_bytes(const char *at)
{
    if (*at == '`' && strchr(at + 1, '`'))
        return strcspn(at + 1, "`") + 2;
    if (strncmp(at, "$(", 2) != 0)
        return 0;
    size_t bytes = 2;
    for (int depth = 1; at[bytes] && depth > 0; bytes++)
        depth += (at[bytes] == '(') - (at[bytes] == ')');
    return bytes;
}

char *shell_word_read(const char **start, enum shell_source source)
{
    const bool is_script = source == SHELL_SOURCE_SCRIPT;
    const char *at = *start, *operators = is_script ? "\n;&|<>()" : "\n;&|<>";
    char *word = xmalloc(strlen(at) + 1), *to = word, quote = 0;
    while (*at && (quote || (!strchr(operators, *at) && !shell_separator_bytes(at, source)))) {
        if (*at == quote) {
            quote = 0;
            at++;
        } else if (!quote && strchr("\"'", *at)) {
            quote = *at++;
        } else if (quote != '\'' && is_script && shell_substitution_bytes(at) > 0) {
            at += shell_substitution_bytes(at);
            to = stpcpy(to, "$_");
        } else if (quote != '\'' && shell_continuation_bytes(at) > 0) {
            at += shell_continuation_bytes(at);
        } else if (quote != '\'' && *at == '\\' && at[1] && (!quote || strchr("\"\\$`", at[1]))) {
            *to++ = at[1];
            at += 2;
        } else {
            *to++ = *at++;
        }
    }
    *to = 0;
    *start = at;
    return xrealloc(word, strlen(word) + 1);
}
