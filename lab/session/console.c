/* Runs the commands that are typed or pasted into any console. See console.h. */
#include "lab/session/console.h"

/* A refusal is not an exit status, so not even a command after `||` or `;` may run. */
static void console_refuse(const struct console *console, const char *reason)
{
    struct shell *shell = session_shell(console->session);
    shell->rest[0] = 0;
    shell->failed = true;
    console->hooks->refuse(console->owner, reason);
}

static void console_run_command(const struct console *console, const char *command)
{
    if (console->hooks->intercept(console->owner, command))
        return;

    struct shell *shell = session_shell(console->session);
    shell->allows_lists = true;
    shell_translate(shell, session_variant(console->session, 0)->world, command, console->language);
    if (shell->action == SHELL_REJECT)
        console_refuse(console, shell->output);
    else
        console->hooks->run(console->owner, command);
}

void console_continue(const struct console *console)
{
    char command[COMMAND_BYTES];
    while (console->hooks->is_ready(console->owner) &&
           shell_next(session_shell(console->session), &TEXT(command)))
        console_run_command(console, command);
}

void console_submit_line(const struct console *console, const char *line)
{
    char command[COMMAND_BYTES]; /* A copy, because `undo` replaces the shell. */
    struct shell *shell = session_shell(console->session);
    if (!shell_is_asking(shell)) {
        shell->rest[0] = 0;
        shell_cancel_step(shell);
        shell_cancel_epilogue(shell);
        if (!shell->host[0]) /* A `cd` in an ssh command lasts only for that line. */
            shell->directory[0] = 0;
        if (!shell_read_line(shell, line))
            return;
        if (shell->reader.refusal) {
            console_refuse(console, shell->reader.refusal->in[console->language]);
            return;
        }

        text_add(&TEXT_CLEARED(command), shell->reader.command);
        if (!command[0])
            return;
        line = command;
    }

    console_run_command(console, line);
    console_continue(console);
}

const char *console_describe_incomplete(struct session *session, enum language language)
{
    if (session_shell(session)->reader.quote)
        return tr(language, "A quote is not closed, so none of the command ran.",
                  "따옴표가 닫히지 않아 명령을 실행하지 않았습니다.");
    return tr(language, "The command is incomplete, so none of it ran.",
              "명령이 끝나지 않아 실행하지 않았습니다.");
}

bool console_discard_incomplete(const struct console *console)
{
    struct shell *shell = session_shell(console->session);
    if (!shell->reader.is_incomplete)
        return false;

    const char *reason = console_describe_incomplete(console->session, console->language);
    shell_discard_input(shell);
    console_refuse(console, reason);
    return true;
}
