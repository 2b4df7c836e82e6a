/*
 * Implements sed with a single command (p, d, q or s), addressed by a line, a pattern or a range.
 */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GROUPS 10

struct address {
    enum { ADDRESS_NONE, ADDRESS_LINE, ADDRESS_LAST, ADDRESS_PATTERN } is;
    unsigned long line;
    regex_t regex;
};

struct script {
    struct address from, to, old; /* `search` is the pattern that s replaces. */
    char command, with[PATTERN_BYTES];
    bool all, prints; /* The g and p flags of s. */
};

/* --- Parsing ---------------------------------------------------------------------------------- */

/* Copies the text up to the closing delimiter and advances past it. */
static bool read_delimited_text(const char **at, char delimiter, char piece[PATTERN_BYTES])
{
    size_t used = 0;
    for (; **at && **at != delimiter; ++*at) {
        if (**at == '\\' && (*at)[1] == delimiter)
            ++*at;
        else if (**at == '\\' && (*at)[1])
            piece[used++] = *(*at)++;
        piece[used++] = **at;
    }
    piece[used] = 0;
    return **at && *(*at)++;
}

static bool pattern_set(struct address *address, const char *pattern, int flags)
{
    if (!*pattern || !pattern_is_cheap(pattern) || regcomp(&address->regex, pattern, flags) != 0)
        return false;
    address->is = ADDRESS_PATTERN;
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
        address->is = ADDRESS_LAST;
    } else if (**at >= '1' && **at <= '9') {
        address->line = strtoul(*at, &end, 10);
        address->is = ADDRESS_LINE;
        *at = end;
    }
    return true;
}

/* The caller must free the script even if parsing fails. */
static bool script_read(struct script *script, const struct shell_filter *sed)
{
    char old[PATTERN_BYTES];
    const char *at = sed->pattern;
    int flags = sed->extended ? REG_EXTENDED : 0;
    memset(script, 0, sizeof *script);
    if (!address_read(&script->from, &at, flags))
        return false;
    if (script->from.is && *at == ',') {
        at++;
        if (!address_read(&script->to, &at, flags) || !script->to.is)
            return false;
    }
    at += strspn(at, " ");
    script->command = *at;
    if (*at != 's')
        return word_listed(at, "p d q p; d; q;");
    char delimiter = at[1];
    at += delimiter ? 2 : 1;
    if (!read_delimited_text(&at, delimiter, old) ||
        !read_delimited_text(&at, delimiter, script->with) || at[strspn(at, "gpiI")])
        return false;
    script->all = strchr(at, 'g') != NULL;
    script->prints = strchr(at, 'p') != NULL;
    return pattern_set(&script->old, old, flags | (strpbrk(at, "iI") ? REG_ICASE : 0));
}

static void script_free(struct script *script)
{
    struct address *const all[] = {&script->from, &script->to, &script->old};
    for (size_t i = 0; i < 3; i++)
        if (all[i]->is == ADDRESS_PATTERN)
            regfree(&all[i]->regex);
}

bool sed_read(const struct job *job, struct shell_filter *sed)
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
    bool good = script_read(&script, sed);
    script_free(&script);
    return good;
}

/* --- Filtering -------------------------------------------------------------------------------- */

static bool sed_address_matches(const struct address *address, const struct line *lines, size_t i,
                                size_t count)
{
    if (address->is == ADDRESS_PATTERN)
        return regexec(&address->regex, lines[i].words, 0, NULL, 0) == 0;
    return !address->is || i + 1 == (address->is == ADDRESS_LAST ? count : address->line);
}

static void append_sed_replacement(struct text *text, const char *with, const char *line,
                                   const regmatch_t *found)
{
    for (; *with; with++) {
        bool escaped = with[0] == '\\' && with[1];
        with += escaped;
        int group = !escaped                       ? (*with == '&' ? 0 : -1)
                    : *with >= '0' && *with <= '9' ? *with - '0'
                                                   : -1;
        if (group < 0)
            text_add_char(text, (char)(!escaped       ? *with
                                       : *with == 'n' ? '\n'
                                       : *with == 't' ? '\t'
                                                      : *with));
        else if (found[group].rm_so >= 0)
            text_add_bytes(text, line + found[group].rm_so,
                           (size_t)(found[group].rm_eo - found[group].rm_so));
    }
}

static void replaced_add(struct text *text, const struct script *script, const char *line)
{
    regmatch_t found[GROUPS];
    bool touches = false; /* The last match ended here, so an empty match is skipped. */
    for (int flags = 0; regexec(&script->old.regex, line, GROUPS, found, flags) == 0;
         flags = REG_NOTBOL) {
        text_add_bytes(text, line, (size_t)found[0].rm_so);
        if (found[0].rm_eo || !touches)
            append_sed_replacement(text, script->with, line, found);
        line += found[0].rm_eo;
        touches = found[0].rm_eo > found[0].rm_so;
        if (!script->all || !*line || text->cut)
            break;
        if (!touches)
            text_add_char(text, *line++);
    }
    text_add(text, line);
}

void sed_add(const struct shell_filter *sed, const struct line *lines, size_t count,
             struct text *text)
{
    struct script script;
    bool inside = false, running = script_read(&script, sed);
    for (size_t i = 0; running && i < count; i++) {
        bool chosen = inside || sed_address_matches(&script.from, lines, i, count);
        if (chosen && script.to.is == ADDRESS_LINE)
            inside = i + 1 < script.to.line;
        else if (chosen && script.to.is)
            inside = !inside || !sed_address_matches(&script.to, lines, i, count);
        bool replaces =
            chosen && script.command == 's' && sed_address_matches(&script.old, lines, i, count);
        int copies = !sed->quiet + (replaces ? script.prints : chosen && script.command == 'p');
        for (copies = chosen && script.command == 'd' ? 0 : copies; copies > 0; copies--) {
            if (replaces)
                replaced_add(text, &script, lines[i].words);
            else
                text_add(text, lines[i].words);
            text_add_char(text, '\n');
        }
        running = !chosen || script.command != 'q';
    }
    script_free(&script);
}
