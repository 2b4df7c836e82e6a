/*
 * The shell behind a session's prompt, which tracks the host that the user is logged in to and the
 * pipelines.
 */
#ifndef LAB_SESSION_SHELL_H
#define LAB_SESSION_SHELL_H

#include "lab/session/language/shell/shell.h"
#include "lab/session/session.h"

struct shell *session_shell(struct session *session);
/* While enabled, the session's output passes through the pipeline of the shell's last command
 * line. */
void session_pipe(struct session *session, bool on);
/* Returns the host name to show in the prompt, or "" if the user is not logged in to a host or
 * there is no session. */
const char *session_host(const struct session *session);
/* Returns redis-cli's prompt or a program's question, or "". `session` may be NULL. */
const char *session_program_prompt(const struct session *session);
/* Advances the clock while the shell's last command blocks. Returns false if the command still
 * blocks, because real time drives the clock or the wait takes too many events. */
bool session_wait_for_shell(struct session *session);

#endif
