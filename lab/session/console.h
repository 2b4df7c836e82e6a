/*
 * The console behind drills, On call and the sandbox, on screen and in --plain. It reads a whole
 * command, translates it, and runs the rest of its list. The owners differ only in their clocks,
 * their own commands and their output, which they supply as hooks.
 */
#ifndef LAB_SESSION_CONSOLE_H
#define LAB_SESSION_CONSOLE_H

#include "lab/session/shell.h"

struct console_hooks {
    /* Sees each command with the rest of its list, or "" for a program's next step. Returns true if
     * the owner has handled it, and false to pass it to the shell. */
    bool (*intercept)(void *owner, const char *command);
    /* Carries out the shell's SHELL_EXECUTE or SHELL_PRINT. */
    void (*run)(void *owner, const char *command);
    void (*refuse)(void *owner, const char *reason);
    /* Returns false while the last command still runs, or if it has closed the session. */
    bool (*is_ready)(void *owner);
};

struct console {
    const struct console_hooks *hooks;
    void *owner;
    struct session *session;
    enum language language;
};

/* Takes one line, and runs the command that it completes until that has to wait. */
void console_submit_line(const struct console *console, const char *line);
/* Runs the remaining commands. The owner calls this when a command has finished. */
void console_continue(const struct console *console);
/* Returns the message for input that ends inside a command. */
const char *console_describe_incomplete(struct session *session, enum language language);
/* Refuses an incomplete command, as at the end of the input. Returns false if there is none. */
bool console_discard_incomplete(const struct console *console);

#endif
