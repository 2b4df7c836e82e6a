/* The shell of the person at a session's prompt: where they are logged in, and their pipes. */
#ifndef LAB_SESSION_SHELL_H
#define LAB_SESSION_SHELL_H

#include "lab/session/language/shell/shell.h"
#include "lab/session/session.h"

struct shell *session_shell(struct session *session);
/* While it is on, what the session says goes through the pipes of the shell's last line. */
void session_pipe(struct session *session, bool on);
/* The machine for the prompt; "": at the desk, or there is no session. */
const char *session_host(const struct session *session);

#endif
