/* Splits a shell line into words as sh does, reads options, and sets the result of a job. */
#include "lab/session/language/shell/internal.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/engine/str.h"
#include "sim/net/tcp/tcp.h"

/* --- Splitting -------------------------------------------------------------------------------- */

char shell_quote_at(const char *at, size_t *bytes)
{
    *bytes = 1;
    if (*at == '"' || *at == '\'')
        return *at;
    if (strncmp(at, "\xE2\x80", 2) != 0 || !at[2] || !strchr("\x98\x99\x9C\x9D", at[2]))
        return 0;
    *bytes = 3;
    return strchr("\x98\x99", at[2]) ? '\'' : '"';
}

size_t shell_blank_bytes(const char *at)
{
    return *at == ' ' || *at == '\t' || *at == '\r' ? 1
           : strncmp(at, "\xC2\xA0", 2) == 0        ? 2
           : strncmp(at, "\xE3\x80\x80", 3) == 0    ? 3
                                                    : 0;
}

/* Reads one word and returns the position after it, or NULL if a quote is unclosed. */
static const char *read_shell_word(struct text *word, const char *at, const char *operators,
                                   uint16_t *quoted)
{
    char open_quote = 0;
    if (strncmp(at, "2>", 2) == 0 && *operators) { /* Here the digit is no argument. */
        text_add(word, "2>");
        return at + 2;
    }
    if (strncmp(at, "1>", 2) == 0 && *operators)
        at++;
    if (*at == '>' && *operators) { /* A redirection operator is a word of its own. */
        text_add(word, at[1] == '>' ? ">>" : ">");
        return at + (at[1] == '>' ? 2 : 1);
    }
    while (*at && (open_quote || (!shell_blank_bytes(at) && !strchr(operators, *at)))) {
        size_t bytes;
        char quote = shell_quote_at(at, &bytes);
        if (quote && (!open_quote || open_quote == quote)) {
            open_quote = (char)(open_quote ? 0 : quote);
            *quoted |= quote == '"' ? WORD_DOUBLE_QUOTED : WORD_LITERAL;
        } else if (!open_quote && strncmp(at, "$(", 2) == 0 && strchr(at, ')')) {
            bytes = strcspn(at, ")");
            text_add_bytes(word, at, bytes);
        } else if (*at == '\\' && at[1] &&
                   (!open_quote || (open_quote == '"' && strchr("\"\\$", at[1])))) {
            text_add_char(word, *++at);
            if (strchr("<>{$", *at))
                *quoted |= WORD_LITERAL;
        } else {
            text_add_bytes(word, at, bytes);
        }
        at += bytes;
    }
    return open_quote ? NULL : at;
}

/* Skips whitespace and stderr redirections, which make no difference because there is only one
 * output stream. */
static size_t ignored_bytes(const char *at)
{
    const size_t bytes = str_match_prefix(at, "2>&1|2>/dev/null|2> /dev/null");
    return bytes ? bytes : shell_blank_bytes(at);
}

const char *shell_split_at(struct command *words, const char *line, const char *operators)
{
    memset(words, 0, sizeof *words);
    for (;;) {
        while (ignored_bytes(line))
            line += ignored_bytes(line);
        if (*line == '#' && (*operators || line[1] == ' '))
            line += strlen(line);
        if (!*line || (*line != '>' && strchr(operators, *line)))
            return line;
        if (words->count == COMMAND_WORDS || words->used >= COMMAND_BYTES)
            return NULL;
        struct command_word *entry = &words->words[words->count++];
        struct text word = {words->bytes + words->used, COMMAND_BYTES - words->used, 0, false};
        entry->start = words->used;
        line = read_shell_word(&word, line, operators, &entry->quoted);
        if (!line || word.cut)
            return NULL;
        words->used = (uint16_t)(words->used + word.used + 1);
    }
}

const char *shell_split(struct command *words, const char *line)
{
    return shell_split_at(words, line, "|;&>");
}

/* --- Reading arguments ------------------------------------------------------------------------ */

bool word_parse_number(const char *word, uint32_t *number)
{
    size_t digits = strspn(word, "0123456789");
    if (digits == 0 || digits > 9 || word[digits])
        return false;
    *number = (uint32_t)strtoul(word, NULL, 10);
    return true;
}

void job_skip(struct job *job, unsigned count)
{
    const struct command original = job->words;
    command_tail(&job->words, &original, count < original.count ? count : original.count);
}

const char *job_option(const struct job *job, unsigned *at, const char *letter, const char *name)
{
    const char *word = job_word(job, *at);
    size_t bytes = strlen(name);
    if (strcmp(word, letter) == 0 || strcmp(word, name) == 0)
        return job_word(job, ++*at);
    if (strncmp(word, letter, 2) == 0)
        return word + 2;
    return strncmp(word, name, bytes) == 0 && word[bytes] == '=' ? word + bytes + 1 : NULL;
}

uint32_t job_find(const struct job *job, const char *name)
{
    uint32_t id = component_find(job->world, name);
    if (id)
        return component_at(job->world, id)->machine ? id : 0;
    if (word_listed(name, "localhost 127.0.0.1"))
        return job->machine;
    while ((id = component_next(job->world, id, KIND_MACHINE)) != 0) {
        char address[16];
        text_add_ip(&TEXT(address), tcp_address(job->world, id));
        if (strcmp(address, name) == 0)
            break;
    }
    return id;
}

/* --- Job results ------------------------------------------------------------------------------ */

void job_print_remark(struct job *job, const char *en, const char *ko, const char *a, const char *b)
{
    struct text text = TEXT_CLEARED(job->shell->output);
    TEXT_TEMPLATE(&text, job->language == LANGUAGE_KO ? ko : en, a, b);
}

void job_print(struct job *job, const char *format, const char *a, const char *b)
{
    job_print_remark(job, format, format, a, b);
    job->shell->action = SHELL_PRINT;
    job->shell->failed = *format != 0;
}

void job_reject(struct job *job, const char *en, const char *ko, const char *a, const char *b)
{
    job_print_remark(job, en, ko, a, b);
    job->shell->action = SHELL_REJECT;
    job->shell->remote_machine = 0;
}

void job_run_command(struct job *job, const char *verb, uint32_t id, unsigned from)
{
    struct text line = TEXT(job->shell->line);
    text_add(&line, verb); /* Copy it first, because it may be one of the job's words. */
    job_skip(job, from);
    text_printf(&line, " %s%s", job_name(job, id), job->words.count ? " " : "");
    language_join(&line, &job->words);
    job->shell->action = SHELL_EXECUTE;
    if (line.cut)
        job_reject(job, "The line is too long", "명령이 너무 깁니다", NULL, NULL);
}
