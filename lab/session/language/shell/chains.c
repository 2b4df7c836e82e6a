/* Handles command lists joined by ;, && and ||, and decides which command runs next. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

static size_t list_operator_bytes(const char *at)
{
    return *at == ';' ? 1 : strncmp(at, "&&", 2) == 0 || strncmp(at, "||", 2) == 0 ? 2 : 0;
}

/* Returns the end of the first pipeline or loop in the line. */
static const char *pipeline_end(const char *line)
{
    struct command words;
    const char *done = loop_find_done(line);
    const char *at = shell_split(&words, done ? done + 1 : line);
    while (at && *at && !list_operator_bytes(at))
        at = shell_split(&words, at + 1);
    return at ? at : line + strlen(line);
}

bool chain_save_rest(struct job *job, const char *rest, bool remote)
{
    char combined[COMMAND_BYTES];
    struct text text = TEXT_CLEARED(combined);
    if (!job->shell->allows_lists || !list_operator_bytes(rest))
        return false;
    while (remote && *rest) { /* Wrap each command in its own ssh. */
        const char *at = rest + list_operator_bytes(rest), *end = pipeline_end(at);
        text_add_bytes(&text, rest, list_operator_bytes(rest));
        text_printf(&text, " ssh %s \"", job_name(job, job->machine));
        for (at += strspn(at, " "); at < end; at++)
            text_printf(&text, "%s%c", strchr("\"\\", *at) ? "\\" : "", *at);
        text_add_char(&text, '"');
        rest = end[strspn(end, "; ")] ? end : "";
    }
    text_printf(&text, "%s%s", rest, job->shell->rest);
    if (!text.cut)
        memcpy(job->shell->rest, combined, text.used + 1);
    return !text.cut;
}

bool shell_next(struct shell *shell, struct text *line)
{
    const char *at = shell->rest;
    text_clear(line);
    timer_add_step(shell);
    if (step_is_pending(shell))
        return !shell_is_asking(shell);
    shell_cancel_step(shell);
    if (!shell_is_editing(shell) && epilogue_schedule(shell))
        return true;
    if (shell_editor_finish_command(shell))
        return false;
    while (*at && *at == (shell->failed ? '&' : '|'))
        at = pipeline_end(at + 2);
    at += list_operator_bytes(at);
    text_add(line, at + strspn(at, " "));
    shell->rest[0] = 0;
    if (line->used != 0 && line->at[0] != '#' && !line->cut)
        return true;
    shell->remote_machine = 0;
    return false;
}

bool shell_has_failed(const struct shell *shell)
{
    if (shell->filter_count && shell->filters[shell->filter_count - 1].program == FILTER_GREP)
        return !shell->has_match;
    /* A filter with a file argument is itself the program that failed to read the file. */
    return shell->exit_status != 0 && shell->filter_count <= (shell->file_filter[0] ? 1u : 0u);
}
