/* Implements watch, sleep, history, true, false and pidof. */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"
#include "sim/shell_tools/programs.h"

#include <stdio.h>
#include <string.h>

#define HISTORY_LINES 500

void job_append_pids(const struct job *job, const char *name, bool is_exact, struct text *text)
{
    const char *separator = "";
    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_NONE)) != 0;) {
        const struct component *component = component_at(job->world, id);
        const char *program = shell_program_name(job->world, id);
        char command_line[256];
        shell_append_command_line(&TEXT_CLEARED(command_line), job->world, id);
        if (component->kind == KIND_SERVER && !strstr(program, name))
            program = !is_exact && strstr(command_line, name) ? command_line : component->name;
        if (!component_kind(job->world, id)->process || component->machine != job->machine ||
            !component->up || (is_exact ? strcmp(program, name) != 0 : !strstr(program, name)))
            continue;
        text_printf(text, "%s%u", separator, (unsigned)component_pid(job->world, id));
        separator = " ";
    }
}

void run_true_or_false(struct job *job)
{
    job_print(job, "", NULL, NULL);
    job->shell->failed = strcmp(job_word(job, 0), "false") == 0;
}

void job_strip_watch(struct job *job)
{
    unsigned at = 1;
    for (; job_word(job, at)[0] == '-'; at++)
        job_option(job, &at, "-n", "--interval");
    job_skip(job, at);
}

/* The flag may be combined with others, as in -100f and -fu. */
static bool is_follow_option(const char *word)
{
    if (word[0] != '-')
        return false;
    const char flag = word[1 + strspn(word + 1, "0123456789xe")];
    return flag == 'f' || flag == 'F' || strcmp(word, "--follow") == 0;
}

void job_detect_log(struct job *job)
{
    struct shell *shell = job->shell;
    shell->prints_log = word_listed(job_word(job, 0), "tail journalctl");
    for (unsigned i = 1; shell->prints_log && !shell->redirection.machine && i < job->words.count;
         i++)
        shell->follows |= is_follow_option(job_word(job, i));
}

void run_sleep(struct job *job)
{
    char word[NAME_BYTES];
    struct error error;
    uint64_t duration_ns;
    const char *time = job_word(job, 1), *unit = time + strspn(time, "0123456789.");
    snprintf(word, sizeof word, "%.20s%s", time, !*unit ? "s" : strcmp(unit, "m") ? "" : "in");
    if (!job->shell->allows_sleep) {
        job_reject(job, "Use `run 5s` to advance the clock",
                   "시간을 진행하려면 `run 5s`를 사용하세요", NULL, NULL);
    } else if (job->words.count != 2 ||
               !value_parse(word, UNIT_DURATION, NULL, &duration_ns, &error)) {
        job_print(job, "sleep: invalid time interval '{0}'", time, NULL);
    } else if (duration_ns > 600 * SECOND_NS) {
        job_reject(job, "`sleep` is limited to 10 minutes. Use: wait {0}",
                   "`sleep`은 10분까지만 지원합니다. 대신 `wait {0}` 명령을 사용하세요", word,
                   NULL);
    } else {
        job_print(job, "", NULL, NULL);
        job->shell->elapsed_ns = duration_ns;
        if (duration_ns > job->shell->line_ns)
            job->shell->delay_ns = duration_ns - job->shell->line_ns;
    }
}

/* Shows as many of the most recent lines as fit in the output buffer. */
void run_history(struct job *job)
{
    char lines[32768], number[16];
    struct text text = TEXT_CLEARED(lines);
    struct shell *shell = job->shell;
    uint32_t count = 0, max_lines = UINT32_MAX, cursor = 0;
    word_parse_number(job_word(job, 1), &max_lines);
    while (shell->next_history_line(shell->owner, &cursor))
        count++;
    cursor = 0;
    for (uint32_t i = 0; i < count; i++) {
        const char *line = shell->next_history_line(shell->owner, &cursor);
        if (count - i > max_lines || count - i > HISTORY_LINES)
            continue;
        snprintf(number, sizeof number, "%5u  ", (unsigned)i + 1);
        text_printf(&text, "%s%s\n", number, line);
    }
    shell_filter(shell, &text);
    const char *from = lines;
    while ((size_t)(lines + text.used - from) >= sizeof shell->output && strchr(from, '\n'))
        from = strchr(from, '\n') + 1;
    job_print(job, "{0}", from, NULL);
    job->shell->failed = false;
}

void run_pidof(struct job *job)
{
    char line[400];
    struct text text = TEXT_CLEARED(line);
    struct command pids = {0};
    if (!job->machine) {
        run_tool(job);
        return;
    }
    job_append_pids(job, job_word(job, 1), true, &text);
    shell_split(&pids, line);
    text_clear(&text);
    for (unsigned i = pids.count; i-- > 0;)
        text_printf(&text, "%s%s", command_word(&pids, i), i ? " " : "");
    shell_filter(job->shell, &text);
    job_print(job, "{0}", line, NULL);
    job->shell->failed = pids.count == 0;
}
