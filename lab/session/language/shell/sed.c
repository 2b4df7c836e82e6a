/*
 * Implements sed with the commands a, c, d, i, p, q and s, each addressed by a line, a pattern or a
 * range.
 */
#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GROUPS 10

struct address {
    enum { ADDRESS_NONE, ADDRESS_LINE, ADDRESS_LAST, ADDRESS_PATTERN } kind;
    unsigned long line;
    regex_t regex;
};

struct script {
    struct address from, to, search; /* `search` is the pattern that s replaces. */
    char command, replacement[PATTERN_BYTES];
    bool is_global, prints;              /* The g and p flags of s. */
    bool in_range, has_started, appends; /* These change while the lines are read. */
};

/* --- Parsing ---------------------------------------------------------------------------------- */

/* Copies the text up to the closing delimiter and advances past it. */
static bool read_delimited_text(const char **at, char delimiter, char out[PATTERN_BYTES])
{
    size_t used = 0;
    for (; **at && **at != delimiter; ++*at) {
        if (**at == '\\' && (*at)[1] == delimiter)
            ++*at;
        else if (**at == '\\' && (*at)[1])
            out[used++] = *(*at)++;
        out[used++] = **at;
    }
    out[used] = 0;
    return **at && *(*at)++;
}

static bool pattern_set(struct address *address, const char *pattern, int flags)
{
    if (!*pattern || !pattern_is_cheap(pattern) || regcomp(&address->regex, pattern, flags) != 0)
        return false;
    address->kind = ADDRESS_PATTERN;
    return true;
}

static bool address_read(struct address *address, const char **at, int flags)
{
    char pattern[PATTERN_BYTES], *end;
    if (**at == '/') {
        ++*at;
        return read_delimited_text(at, '/', pattern) && pattern_set(address, pattern, flags);
    }
    if (**at == '$') {
        ++*at;
        address->kind = ADDRESS_LAST;
    } else if (**at >= '1' && **at <= '9') {
        address->line = strtoul(*at, &end, 10);
        address->kind = ADDRESS_LINE;
        *at = end;
    }
    return true;
}

/* The caller must free the script even if parsing fails. */
static bool parse_script(struct script *script, const struct shell_filter *sed)
{
    char pattern[PATTERN_BYTES];
    const char *at = sed->pattern;
    int flags = sed->extended ? REG_EXTENDED : 0;
    memset(script, 0, sizeof *script);
    if (!address_read(&script->from, &at, flags))
        return false;
    if (script->from.kind && *at == ',') {
        at++;
        if (!address_read(&script->to, &at, flags) || !script->to.kind)
            return false;
    }
    at += strspn(at, " ");
    script->command = *at;
    if (*at && strchr("aci", *at)) {
        /* The spaces after a backslash belong to the text, which is how a line is indented. */
        at += 1 + strspn(at + 1, " ");
        at += *at == '\\';
        at += *at == '\n';
        snprintf(script->replacement, sizeof script->replacement, "%s", at);
        return *at != 0;
    }
    if (*at != 's')
        return word_listed(at, "p d q p; d; q;");
    char delimiter = at[1];
    at += delimiter ? 2 : 1;
    if (!read_delimited_text(&at, delimiter, pattern) ||
        !read_delimited_text(&at, delimiter, script->replacement) || at[strspn(at, "gpiI")])
        return false;
    script->is_global = strchr(at, 'g') != NULL;
    script->prints = strchr(at, 'p') != NULL;
    return pattern_set(&script->search, pattern, flags | (strpbrk(at, "iI") ? REG_ICASE : 0));
}

static void script_free(struct script *script)
{
    struct address *const addresses[] = {&script->from, &script->to, &script->search};
    for (size_t i = 0; i < 3; i++)
        if (addresses[i]->kind == ADDRESS_PATTERN)
            regfree(&addresses[i]->regex);
}

bool sed_parse(const struct job *job, struct shell_filter *sed)
{
    struct script script;
    sed->program = FILTER_SED;
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        if (word[0] == '-' ? word[1 + strspn(word + 1, "nEre")] != 0
                           : sed->pattern[0] || strlen(word) >= PATTERN_BYTES)
            return false;
        if (word[0] != '-') {
            snprintf(sed->pattern, sizeof sed->pattern, "%s", word);
            continue;
        }
        sed->quiet = sed->quiet || strchr(word, 'n');
        sed->extended = sed->extended || strpbrk(word, "Er");
    }
    bool ok = parse_script(&script, sed);
    script_free(&script);
    return ok;
}

/* --- Filtering -------------------------------------------------------------------------------- */

/* One input line on its way through the commands. */
struct sed_cycle {
    struct text space, scratch; /* `space` is sed's pattern space. */
    size_t number;
    bool is_last, is_deleted, quits;
};

static bool sed_address_matches(const struct address *address, const struct sed_cycle *cycle)
{
    if (address->kind == ADDRESS_PATTERN)
        return regexec(&address->regex, cycle->space.at, 0, NULL, 0) == 0;
    if (address->kind == ADDRESS_LAST)
        return cycle->is_last;
    return !address->kind || cycle->number == address->line;
}

/* An earlier command may have deleted the line on which a range starts or ends. */
static bool sed_select_line(struct script *script, const struct sed_cycle *cycle)
{
    const bool matches = sed_address_matches(&script->from, cycle), was_open = script->in_range;
    const bool starts_late = script->from.kind == ADDRESS_LINE && !script->has_started &&
                             cycle->number > script->from.line;
    if (!script->to.kind || !(was_open || matches || starts_late))
        return matches;

    script->has_started = true;
    if (script->to.kind == ADDRESS_LINE) {
        script->in_range = cycle->number < script->to.line;
        return cycle->number <= script->to.line || (matches && !was_open);
    }
    script->in_range = !was_open || !sed_address_matches(&script->to, cycle);
    return true;
}

static void append_sed_replacement(struct text *text, const char *replacement, const char *line,
                                   const regmatch_t *matches)
{
    for (; *replacement; replacement++) {
        bool escaped = replacement[0] == '\\' && replacement[1];
        replacement += escaped;
        int group = !escaped                                     ? (*replacement == '&' ? 0 : -1)
                    : *replacement >= '0' && *replacement <= '9' ? *replacement - '0'
                                                                 : -1;
        if (group < 0 || !matches)
            text_add_char(text, (char)(!escaped              ? *replacement
                                       : *replacement == 'n' ? '\n'
                                       : *replacement == 't' ? '\t'
                                                             : *replacement));
        else if (matches[group].rm_so >= 0)
            text_add_bytes(text, line + matches[group].rm_so,
                           (size_t)(matches[group].rm_eo - matches[group].rm_so));
    }
}

static void append_substituted(struct text *text, const struct script *script, const char *line)
{
    regmatch_t matches[GROUPS];
    bool follows_match = false; /* The last match ended here, so an empty match is skipped. */
    for (int flags = 0; regexec(&script->search.regex, line, GROUPS, matches, flags) == 0;
         flags = REG_NOTBOL) {
        text_add_bytes(text, line, (size_t)matches[0].rm_so);
        if (matches[0].rm_eo || !follows_match)
            append_sed_replacement(text, script->replacement, line, matches);
        line += matches[0].rm_eo;
        follows_match = matches[0].rm_eo > matches[0].rm_so;
        if (!script->is_global || !*line || text->cut)
            break;
        if (!follows_match)
            text_add_char(text, *line++);
    }
    text_add(text, line);
}

static void append_sed_text(struct text *text, const struct script *script)
{
    append_sed_replacement(text, script->replacement, "", NULL);
    text_add_char(text, '\n');
}

static void sed_run_command(struct script *script, struct sed_cycle *cycle, struct text *text)
{
    const char command = script->command;
    const bool replaces = command == 's' && sed_address_matches(&script->search, cycle);
    if (replaces) {
        text_clear(&cycle->scratch);
        append_substituted(&cycle->scratch, script, cycle->space.at);
        text_clear(&cycle->space);
        text_add(&cycle->space, cycle->scratch.at);
        text->cut |= cycle->scratch.cut;
    }

    if (command == 'p' || (replaces && script->prints))
        text_printf(text, "%s\n", cycle->space.at);
    if (command == 'i' || (command == 'c' && !script->in_range))
        append_sed_text(text, script);
    script->appends = command == 'a';
    cycle->is_deleted = command == 'c' || command == 'd';
    cycle->quits = command == 'q';
}

void sed_apply(const struct shell_filter *commands, size_t command_count, const struct line *lines,
               size_t count, struct text *text)
{
    struct script *scripts = xcalloc(command_count, sizeof *scripts);
    struct sed_cycle cycle = {.space = {.at = xcalloc(text->bytes, 1), .bytes = text->bytes},
                              .scratch = {.at = xcalloc(text->bytes, 1), .bytes = text->bytes}};
    for (size_t i = 0; i < command_count; i++)
        cycle.quits |= !parse_script(&scripts[i], &commands[i]);

    while (!cycle.quits && cycle.number < count) {
        text_clear(&cycle.space);
        text_add(&cycle.space, lines[cycle.number++].text);
        cycle.is_last = cycle.number == count;
        cycle.is_deleted = false;
        for (size_t i = 0; i < command_count; i++) {
            scripts[i].appends = false;
            if (!cycle.is_deleted && !cycle.quits && sed_select_line(&scripts[i], &cycle))
                sed_run_command(&scripts[i], &cycle, text);
        }

        if (!cycle.is_deleted && !commands->quiet)
            text_printf(text, "%s\n", cycle.space.at);
        for (size_t i = 0; i < command_count; i++)
            if (scripts[i].appends)
                append_sed_text(text, &scripts[i]);
    }

    for (size_t i = 0; i < command_count; i++)
        script_free(&scripts[i]);
    free(scripts);
    free(cycle.space.at);
    free(cycle.scratch.at);
}
