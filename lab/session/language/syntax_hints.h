/* Names the cause of an error in a command that follows the syntax of Java, SQL or a shell. */
#ifndef LAB_SESSION_LANGUAGE_SYNTAX_HINTS_H
#define LAB_SESSION_LANGUAGE_SYNTAX_HINTS_H

#include "sim/sim.h"

/* Replaces the error of a failed command if syntax from another language explains it. */
void syntax_hint_explain(const struct command *command, struct error *error);
/* Refuses a line of a file that opens a route with a brace. */
bool syntax_hint_check_braces(const struct command *command, struct error *error);
/* Replaces the error of an unknown command that follows a route, if it looks like a step. */
void syntax_hint_explain_step(const struct command *command, struct error *error);

#endif
