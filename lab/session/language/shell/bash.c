/*
 * Imitates what bash does before a program runs: expanding $? and $(pgrep NAME), and unrolling
 * `for` loops. Also implements watch, sleep, history and pidof.
 */
#include "lab/base/words/words.h"
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

#define HISTORY_LINES 500

/* --- Word expansion --------------------------------------------------------------------------- */

bool word_append(struct command *words, const char *word, bool quoted)
{
    size_t bytes = strlen(word) + 1;
    if (words->count == COMMAND_WORDS || words->used + bytes > COMMAND_BYTES)
        return false;
    words->words[words->count++] = (struct command_word){.start = words->used, .quoted = quoted};
    memcpy(words->bytes + words->used, word, bytes);
    words->used = (uint16_t)(words->used + bytes);
    return true;
}

/* Appends the PIDs of the matching processes. pidof matches the whole program name, and pgrep a
 * substring. */
static void append_pids(struct command *words, const struct job *job, const char *name,
                        bool is_exact)
{
    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_NONE)) != 0;) {
        const struct component *component = component_at(job->world, id);
        const char *program = component_program(job->world, id);
        char pid[16];
        if (!component_kind(job->world, id)->process || component->machine != job->machine ||
            !component->up || (is_exact ? strcmp(program, name) != 0 : !strstr(program, name)))
            continue;
        snprintf(pid, sizeof pid, "%u", (unsigned)component_pid(job->world, id));
        word_append(words, pid, false);
    }
}

bool job_expand(struct job *job)
{
    struct command words = {0};
    for (unsigned i = 0; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        unsigned last = i + 1 + (strcmp(job_word(job, i + 1), "-f") == 0);
        const char *name = job_word(job, last), *end = strchr(name, ')');
        bool quoted = job->words.words[i].quoted;
        if (!quoted && job->machine && word_listed(word, "$(pgrep $(pidof") && end && !end[1]) {
            char process_name[NAME_BYTES];
            snprintf(process_name, sizeof process_name, "%.*s", (int)(end - name), name);
            append_pids(&words, job, process_name, word[3] == 'i');
            i = last;
        } else if (!quoted && strstr(word, "$(")) {
            job_reject(
                job, "Only $(pgrep NAME) and $(pidof NAME) are supported, and only on a host",
                "명령 치환은 호스트에서 $(pgrep NAME)과 $(pidof NAME)만 지원합니다", NULL, NULL);
            return false;
        } else if (!quoted && strcmp(word, "$?") == 0) {
            word_append(&words, GROUPED(job->previous_status), false);
        } else if (quoted || !glob_append(&words, job, word)) {
            word_append(&words, word, quoted);
        }
    }
    job->words = words;
    return true;
}

/* --- `for` loops ------------------------------------------------------------------------------ */

static void append_loop_body(struct text *text, const char *body, const char *end, const char *name,
                             const char *value)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    size_t bytes = strlen(name);
    for (char quote = 0; body < end; body++) {
        if (strchr("'\"", *body) && (!quote || quote == *body))
            quote = (char)(quote ? 0 : *body);
        size_t brace = body[1] == '{';
        const char *word = body + 1 + brace;
        if (*body != '$' || quote == '\'' || strspn(word, letters) != bytes ||
            strncmp(word, name, bytes) != 0 || (brace && word[bytes] != '}')) {
            text_add_char(text, *body);
            continue;
        }
        text_add(text, value);
        body += bytes + 2 * brace;
    }
}

bool loop_unroll(const char *line, struct text *text)
{
    struct command head, words;
    const char *at = shell_split(&head, line), *body = NULL;
    if (!at || *at != ';' || head.count < 4 || strcmp(command_word(&head, 0), "for") != 0 ||
        strcmp(command_word(&head, 2), "in") != 0 || memchr(line, '$', (size_t)(at - line)) ||
        memchr(line, '{', (size_t)(at - line)))
        return false;
    at += 1 + strspn(at + 1, " ");
    if (strncmp(at, "do ", 3) != 0)
        return false;
    body = at + 3;
    for (at = shell_split(&words, body); at && *at;) {
        const char *next = shell_split(&words, at + 1);
        if (*at == ';' && words.count == 1 && strcmp(command_word(&words, 0), "done") == 0) {
            text_clear(text);
            for (unsigned i = 3; i < head.count; i++) {
                text_add(text, i > 3 ? "; " : "");
                append_loop_body(text, body, at, command_word(&head, 1), command_word(&head, i));
            }
            text_add(text, next ? next : "");
            return next && (!*next || *next == ';') && !text->cut;
        }
        at = next;
    }
    return false;
}

/* --- Programs --------------------------------------------------------------------------------- */

void job_strip_watch(struct job *job)
{
    unsigned at = 1;
    for (; job_word(job, at)[0] == '-'; at++)
        job_option(job, &at, "-n", "--interval");
    job_skip(job, at);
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
    } else if (duration_ns > 60 * SECOND_NS) {
        job_reject(job, "`sleep` is limited to one minute. Use: wait {0}",
                   "`sleep`은 1분까지만 지원합니다. 대신 `wait {0}` 명령을 사용하세요", word, NULL);
    } else {
        job_print(job, "", NULL, NULL);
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
    append_pids(&pids, job, job_word(job, 1), true);
    for (unsigned i = pids.count; i-- > 0;)
        text_printf(&text, "%s%s", command_word(&pids, i), i ? " " : "");
    shell_filter(job->shell, &text);
    job_print(job, "{0}", line, NULL);
    job->shell->failed = pids.count == 0;
}
