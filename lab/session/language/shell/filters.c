/*
 * Implements the filters of a pipeline: head, tail and wc -l. The others are in grep.c, fields.c
 * and sed.c.
 */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- Parsing arguments ------------------------------------------------------------------------ */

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

static void reject_filter(struct job *job)
{
    static const char *const usages[][2] = {
        {"grep egrep", "grep [-ivcnqwlorEF] [-A|-B|-C|-m N] PATTERN [FILE...]"},
        {"head", "head [-n N]"},
        {"tail", "tail [-n N]"},
        {"wc", "wc -l"},
        {"sort", "sort [-nhru] [-t C] [-k N]"},
        {"uniq", "uniq [-c]"},
        {"cut", "cut -d C -f N"},
        {"awk", "awk [-F C] '[/REGEX/|$N==VALUE] {print $N}'"},
        {"sed", "sed [-nE] 'A,Bp|d|q|s/OLD/NEW/g'"}};
    for (size_t i = 0; i < sizeof usages / sizeof *usages; i++)
        if (word_listed(job_word(job, 0), usages[i][0]) && job->shell->filter_count < FILTERS_MAX) {
            job_reject(job, "This use of `{0}` is not supported. Use: {1}",
                       "`{0}` 명령은 이 형식으로 쓸 수 없습니다. 지원하는 형식: {1}",
                       job_word(job, 0), usages[i][1]);
            return;
        }
    job_reject(
        job,
        "This use of `{0}` is not supported. A pipeline can have up to eight of these filters: {1}",
        "`{0}` 명령은 이 형식으로 쓸 수 없습니다. 파이프 뒤에는 다음 필터를 최대 8개까지 쓸 수 "
        "있습니다: {1}",
        job_word(job, 0), "grep, head, tail, wc, sort, uniq, cut, awk, sed");
}

bool filter_parse(struct job *job)
{
    struct shell *shell = job->shell;
    const char *program = job_word(job, 0);
    struct shell_filter filter = {.program = word_listed(program, "grep egrep") ? FILTER_GREP
                                             : strcmp(program, "head") == 0     ? FILTER_HEAD
                                             : strcmp(program, "tail") == 0     ? FILTER_TAIL
                                                                                : FILTER_COUNT};
    struct grep_files files;
    if (word_listed(program, "less more cat"))
        return true;
    if (*program && !filter_is_known(program) && !basic_is_known(program) &&
        !shell_has_program(program)) {
        job_print(job, "bash: {0}: command not found", program, NULL);
        return false;
    }
    bool ok = strcmp(program, "sed") == 0                 ? sed_parse(job, &filter)
              : word_listed(program, "sort uniq cut awk") ? field_filter_parse(job, &filter)
              : filter.program == FILTER_GREP
                  ? grep_parse(job, &filter, &files) && !files.paths.count && !files.is_recursive
              : filter.program != FILTER_COUNT
                  ? parse_line_count(job, &filter)
                  : strcmp(program, "wc") == 0 && job->words.count == 2 &&
                        strcmp(job_word(job, 1), "-l") == 0;
    if (ok && shell->filter_count < FILTERS_MAX) {
        shell->filters[shell->filter_count++] = filter;
        return true;
    }
    reject_filter(job);
    return false;
}

static bool is_grep(const struct job *job)
{
    return word_listed(job_word(job, 0), "grep egrep");
}

bool filter_has_file(const struct job *job)
{
    const char *last = job_word(job, job->words.count - 1u);
    /* A machine's own grep matches only a fixed string in one file. */
    if (is_grep(job))
        return job->words.count != 3 || job_word(job, 0)[0] == 'e' || job_word(job, 1)[0] == '-' ||
               strpbrk(job_word(job, 1), "^$.*[\\");

    const bool takes_file = word_listed(job_word(job, 0), "head wc less more sort uniq") ||
                            (job->words.count > 2 && word_listed(job_word(job, 0), "sed awk cut"));
    return takes_file && job->words.count > 1 &&
           (last[0] == '/' || strstr(last, ".aof") || strstr(last, ".log") ||
            strstr(last, ".conf") || strstr(last, ".yml") || job_has_file(job, last));
}

/* Moves the filter that was parsed last to the front of the pipeline, and runs the job's `cat`. */
static void run_first_filter(struct job *job, const char *name, uint32_t previous_count)
{
    struct shell *shell = job->shell;
    if (shell->filter_count > previous_count) {
        const struct shell_filter first = shell->filters[previous_count];
        memmove(shell->filters + 1, shell->filters, previous_count * sizeof first);
        shell->filters[0] = first;
    }
    snprintf(shell->file_filter, sizeof shell->file_filter, "%.7s", name);
    job_add_default_path(job);
    run_tool(job);
}

static void run_grep_on_files(struct job *job)
{
    struct shell *shell = job->shell;
    struct shell_filter grep;
    struct grep_files files;
    if (!grep_parse(job, &grep, &files) || shell->filter_count == FILTERS_MAX) {
        reject_filter(job);
        return;
    }
    if (files.paths.count == 0 && !files.is_recursive) {
        job_reject(job, "Usage: {0}", "사용법: {0}", "grep PATTERN FILE, COMMAND | grep PATTERN",
                   NULL);
        return;
    }

    grep.reads_files =
        grep.names_files || grep.lists_files || files.is_recursive || files.paths.count > 1;
    command_of(&job->words, "cat", (const char *)NULL);
    if (grep.reads_files)
        command_append(&job->words, files.is_recursive ? "--recursive" : "--named", false);
    if (files.paths.count == 0)
        command_append(&job->words, ".", false);
    for (unsigned i = 0; i < files.paths.count; i++)
        command_append(&job->words, command_word(&files.paths, i), false);
    shell->filters[shell->filter_count++] = grep;
    run_first_filter(job, "grep", shell->filter_count - 1);
}

void run_filter(struct job *job)
{
    if (is_grep(job)) {
        run_grep_on_files(job);
        return;
    }

    const struct command words = job->words;
    const char *name = command_word(&words, 0), *path = command_word(&words, words.count - 1u);
    const uint32_t previous_count = job->shell->filter_count;
    job->words.count--;
    if (!filter_parse(job))
        return;
    if (strcmp(name, "head") == 0 && strstr(path, ".aof"))
        command_of(&job->words, "cat", "--head", path, (const char *)NULL);
    else
        command_of(&job->words, "cat", path, (const char *)NULL);
    run_first_filter(job, name, previous_count);
}

/* --- Filtering -------------------------------------------------------------------------------- */

static void apply_line_filter(const struct shell_filter *filter, const struct line *lines,
                              size_t count, struct text *text)
{
    if (filter->program == FILTER_COUNT) {
        text_printf(text, "%zu\n", count);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        bool is_selected = count - i <= filter->lines;
        if (filter->program == FILTER_HEAD)
            is_selected = i < filter->lines;
        else if (filter->from_start)
            is_selected = i + 1 >= filter->lines;
        if (is_selected)
            text_printf(text, "%s\n", lines[i].text);
    }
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
    else if (filter->program == FILTER_GREP)
        shell->has_match = grep_apply(filter, lines, count, text);
    else
        apply_line_filter(filter, lines, count, text);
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
    text_add(text, shell->file_filter);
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
    redirection_collect(shell, text->at);
    if (shell->discards_output && !shell->redirection.also_prints)
        text_clear(text);
}
