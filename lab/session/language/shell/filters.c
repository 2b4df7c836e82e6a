/*
 * Implements the filters of a pipeline: grep, head, tail and wc -l. The others are in fields.c and
 * sed.c.
 */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COPIES_MAX 256 /* Limit on copies of a subpattern, since regcomp expands repetitions. */

/* --- Parsing arguments ------------------------------------------------------------------------ */

static bool pattern_compile(regex_t *regex, const struct shell_filter *grep)
{
    return regcomp(regex, grep->pattern,
                   REG_NOSUB | (grep->extended ? REG_EXTENDED : 0) |
                       (grep->ignore_case ? REG_ICASE : 0)) == 0;
}

/* Rejects back references and large or nested repetitions, which can take unbounded time. */
bool pattern_is_cheap(const char *pattern)
{
    unsigned long copies = 1;
    for (const char *at = pattern; *at && copies <= COPIES_MAX; at++) {
        if (at[0] == '\\' && at[1] >= '1' && at[1] <= '9')
            return false;
        if (*at == '+')
            copies *= 2;
        if (*at != '{')
            continue;
        char *end;
        unsigned long min_count = strtoul(at + 1, &end, 10);
        unsigned long max_count = *end == ',' ? strtoul(end + 1, NULL, 10) : 0;
        if (min_count > COPIES_MAX || max_count > COPIES_MAX)
            return false;
        copies *= (max_count > min_count ? max_count : min_count) + 1;
    }
    return copies <= COPIES_MAX;
}

static bool set_grep_pattern(struct shell_filter *grep, const char *source, bool fixed,
                             bool whole_word)
{
    struct text pattern = TEXT(grep->pattern);
    regex_t regex;
    grep->extended = grep->extended && !fixed;
    text_add(&pattern, !whole_word ? "" : grep->extended ? "\\<(" : "\\<\\(");
    for (; *source; source++) {
        if (fixed && strchr(".[\\*^$", *source))
            text_add_char(&pattern, '\\');
        if (*source == '\n') /* A newline separates the patterns of several -e options. */
            text_add(&pattern, grep->extended ? "|" : "\\|");
        else
            text_add_char(&pattern, *source);
    }
    text_add(&pattern, !whole_word ? "" : grep->extended ? ")\\>" : "\\)\\>");
    if (pattern.cut || !pattern_is_cheap(grep->pattern) || !pattern_compile(&regex, grep))
        return false;
    regfree(&regex);
    return true;
}

static bool parse_grep(const struct job *job, struct shell_filter *grep)
{
    char patterns[PATTERN_BYTES];
    struct text text = TEXT_CLEARED(patterns);
    const char *pattern = NULL, *value;
    bool fixed = false, whole_word = false, ok = true;
    grep->extended = strcmp(job_word(job, 0), "egrep") == 0;
    for (unsigned i = 1; ok && i < job->words.count; i++) {
        const char *word = job_word(job, i);
        if ((value = job_option(job, &i, "-A", "--after-context")) != NULL) {
            ok = word_parse_number(value, &grep->after);
        } else if ((value = job_option(job, &i, "-B", "--before-context")) != NULL) {
            ok = word_parse_number(value, &grep->before);
        } else if ((value = job_option(job, &i, "-C", "--context")) != NULL) {
            ok = word_parse_number(value, &grep->after) && word_parse_number(value, &grep->before);
        } else if ((value = job_option(job, &i, "-e", "--regexp")) != NULL || word[0] != '-') {
            ok = !pattern || value;
            text_printf(&text, "%s%s", pattern ? "\n" : "", value ? value : word);
            pattern = patterns;
        } else if (strncmp(word, "--color", 7) != 0) {
            ok = !word[1 + strspn(word + 1, "ivcEFwnq")];
            grep->numbers_lines = grep->numbers_lines || strchr(word, 'n');
            grep->quiet = grep->quiet || strchr(word, 'q');
            grep->ignore_case = grep->ignore_case || strchr(word, 'i');
            grep->invert = grep->invert || strchr(word, 'v');
            grep->count_only = grep->count_only || strchr(word, 'c');
            grep->extended = grep->extended || strchr(word, 'E');
            fixed = fixed || strchr(word, 'F');
            whole_word = whole_word || strchr(word, 'w');
        }
    }
    return ok && pattern && !text.cut && set_grep_pattern(grep, pattern, fixed, whole_word);
}

static bool parse_line_count(const struct job *job, struct shell_filter *filter)
{
    unsigned at = 1;
    filter->lines = 10;
    if (job->words.count == 1)
        return true;
    const char *value = job_option(job, &at, "-n", "--lines");
    if (!value)
        value = job_word(job, 1)[0] == '-' ? job_word(job, 1) + 1 : "";
    filter->from_start = filter->program == FILTER_TAIL && *value == '+';
    return at + 1 == job->words.count &&
           word_parse_number(value + filter->from_start, &filter->lines);
}

bool filter_is_known(const char *program)
{
    return word_listed(program, "grep egrep head tail wc less more cat sort uniq awk sed cut");
}

bool filter_parse(struct job *job)
{
    struct shell *shell = job->shell;
    const char *program = job_word(job, 0);
    struct shell_filter filter = {.program = word_listed(program, "grep egrep") ? FILTER_GREP
                                             : strcmp(program, "head") == 0     ? FILTER_HEAD
                                             : strcmp(program, "tail") == 0     ? FILTER_TAIL
                                                                                : FILTER_COUNT};
    if (word_listed(program, "less more cat"))
        return true;
    if (*program && !filter_is_known(program) && !basic_is_known(program) &&
        !shell_has_program(program)) {
        job_print(job, "bash: {0}: command not found", program, NULL);
        return false;
    }
    bool ok = strcmp(program, "sed") == 0                 ? sed_parse(job, &filter)
              : word_listed(program, "sort uniq cut awk") ? field_filter_parse(job, &filter)
              : filter.program == FILTER_GREP             ? parse_grep(job, &filter)
              : filter.program != FILTER_COUNT
                  ? parse_line_count(job, &filter)
                  : strcmp(program, "wc") == 0 && job->words.count == 2 &&
                        strcmp(job_word(job, 1), "-l") == 0;
    if (ok && shell->filter_count < FILTERS_MAX) {
        shell->filters[shell->filter_count++] = filter;
        return true;
    }
    job_reject(
        job,
        "This use of `{0}` is not supported. A pipeline can have up to eight of these filters: {1}",
        "`{0}` 명령은 이 형식으로 쓸 수 없습니다. 파이프 뒤에는 다음 필터를 최대 8개까지 쓸 수 "
        "있습니다: {1}",
        program,
        "grep [-ivcnqwEF] [-A|-B|-C N] PATTERN, head [-N], tail [-N], wc -l, "
        "sort [-nru] [-k N], uniq [-c], cut -d C -f N, awk [-F C] '{print $N}', "
        "sed [-nE] 'A,Bp|d|q|s/OLD/NEW/g'");
    return false;
}

bool filter_has_file(const struct job *job)
{
    const char *last = job_word(job, job->words.count - 1u);
    bool grep = word_listed(job_word(job, 0), "grep egrep");
    /* A machine's own grep matches only fixed strings. */
    bool has_regex = job->words.count == 3 && strpbrk(job_word(job, 1), "^$.*[\\");
    return (grep ? has_regex || job->words.count > 3 || job_word(job, 0)[0] == 'e'
                 : word_listed(job_word(job, 0), "head wc less more sort uniq") ||
                       (job->words.count > 2 && word_listed(job_word(job, 0), "sed awk cut"))) &&
           (last[0] == '/' || strstr(last, ".aof") || strstr(last, ".log") ||
            strstr(last, ".conf"));
}

void run_filter(struct job *job)
{
    struct shell *shell = job->shell;
    const struct command words = job->words;
    uint32_t previous_count = shell->filter_count;
    job->words.count--;
    if (!filter_parse(job))
        return;
    if (shell->filter_count > previous_count) { /* This filter runs before the pipeline. */
        const struct shell_filter first = shell->filters[previous_count];
        memmove(shell->filters + 1, shell->filters, previous_count * sizeof first);
        shell->filters[0] = first;
    }
    snprintf(shell->file_filter, sizeof shell->file_filter, "%.7s", command_word(&words, 0));
    const char *path = command_word(&words, words.count - 1u);
    if (strcmp(shell->file_filter, "head") == 0 && strstr(path, ".aof"))
        command_of(&job->words, "cat", "--head", path, (const char *)NULL);
    else
        command_of(&job->words, "cat", path, (const char *)NULL);
    job_add_default_path(job);
    run_tool(job);
}

/* --- Filtering -------------------------------------------------------------------------------- */

/* Marks the lines to keep and returns the number of matches. */
static size_t grep_mark(const struct shell_filter *grep, struct line *lines, size_t count)
{
    regex_t regex;
    size_t match_count = 0;
    if (!pattern_compile(&regex, grep))
        return 0;
    for (size_t i = 0, context_left = 0; i < count; i++) {
        lines[i].matches = (regexec(&regex, lines[i].text, 0, NULL, 0) == 0) != grep->invert;
        match_count += lines[i].matches;
        context_left = lines[i].matches ? grep->after + 1u : context_left - (context_left > 0);
        lines[i].is_selected = context_left > 0;
    }
    for (size_t i = count, left = 0; i-- > 0;) {
        left = lines[i].matches ? grep->before + 1u : left - (left > 0);
        lines[i].is_selected = lines[i].is_selected || left > 0;
    }
    regfree(&regex);
    return match_count;
}

/* Returns whether any line matched. */
static bool apply_line_filter(const struct shell_filter *filter, struct line *lines, size_t count,
                              struct text *text)
{
    size_t match_count = filter->program == FILTER_GREP ? grep_mark(filter, lines, count) : count;
    if (filter->count_only || filter->program == FILTER_COUNT) {
        text_printf(text, "%zu\n", match_count);
        return match_count != 0;
    }
    for (size_t i = 0; i < count && !filter->quiet; i++) {
        bool is_selected = filter->program == FILTER_GREP   ? lines[i].is_selected
                           : filter->program == FILTER_HEAD ? i < filter->lines
                           : filter->from_start             ? i + 1 >= filter->lines
                                                            : count - i <= filter->lines;
        if (!is_selected)
            continue;
        if ((filter->before || filter->after) && text->used && !lines[i - 1].is_selected)
            text_add(text, "--\n");
        if (filter->numbers_lines)
            text_printf(text, "%zu%c", i + 1, lines[i].matches ? ':' : '-');
        text_printf(text, "%s\n", lines[i].text);
    }
    return match_count != 0;
}

static void filter_apply(struct shell *shell, const struct shell_filter *filter, struct text *text)
{
    size_t count = 0, max_count = 1;
    for (size_t i = 0; i < text->used; i++)
        max_count += text->at[i] == '\n';
    char *copy = strndup(text->at, text->used);
    struct line *lines = calloc(max_count, sizeof *lines);
    if (!copy || !lines)
        abort();
    for (char *at = copy; *at;) {
        lines[count++].text = at;
        at += strcspn(at, "\n");
        if (*at)
            *at++ = 0;
    }
    text_clear(text);
    if (filter->program == FILTER_SED)
        sed_apply(filter, 1, lines, count, text);
    else if (filter->program >= FILTER_SORT)
        field_filter_apply(filter, lines, count, text);
    else
        shell->has_match = apply_line_filter(filter, lines, count, text);
    free(lines);
    free(copy);
}

/* Makes a missing-file error name the program that the user typed instead of the `cat` that
 * replaces it. */
static void rename_cat_in_error(const struct shell *shell, struct text *text)
{
    char message[400];
    if (!shell->file_filter[0] || strncmp(text->at, "cat: ", 5) != 0 ||
        text->used >= sizeof message)
        return;
    memcpy(message, text->at, text->used + 1);
    text_clear(text);
    text_add(text, strcmp(shell->file_filter, "egrep") == 0 ? "grep" : shell->file_filter);
    text_add(text, message + 3);
}

void shell_filter(struct shell *shell, struct text *text)
{
    if (shell->is_stderr) {
        rename_cat_in_error(shell, text);
        return; /* This message goes to stderr and bypasses the pipeline. */
    }
    for (uint32_t i = 0; i < shell->filter_count; i++) {
        filter_apply(shell, &shell->filters[i], text);
        if (i > 0 || strcmp(shell->file_filter, "wc") != 0 || !text->used)
            continue;
        text->used--; /* wc prints the file name, which is cat's last argument. */
        text_printf(text, "%s\n", strrchr(shell->line, ' '));
    }
    if (shell->discards_output)
        text_clear(text);
}
