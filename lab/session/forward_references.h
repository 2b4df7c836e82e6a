/* Lets a route name a component that a later line of the file adds. */
#ifndef LAB_SESSION_FORWARD_REFERENCES_H
#define LAB_SESSION_FORWARD_REFERENCES_H

#include "lab/session/session.h"

/* Executes the file's next line.  If it is a route that names something which is added before the
 * next `run`, the lines that add it move in front of the route and are executed first.  On failure,
 * `command` is the line that failed. */
bool line_execute_next(struct session *session, struct command *command, struct error *error);

#endif
