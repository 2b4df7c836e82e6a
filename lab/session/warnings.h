/*
 * Records the settings and routes that commands change, and decides when to check them for
 * warnings.
 */
#ifndef LAB_SESSION_WARNINGS_H
#define LAB_SESSION_WARNINGS_H

#include "lab/session/session.h"

struct touched_setting {
    uint32_t id; /* 0 if a later command has replaced the value. */
    uint32_t variant, line, column, parameter;
    bool indirect; /* The command changed another component, on which this setting depends. */
    /* For a route, `parameter` is the index of a line, or ROUTE_LINES_MAX for the whole route. */
    bool is_indented; /* The line is indented further than the line above it. */
};

/* Records the settings of a command that has just been executed. */
void warnings_note(struct session *session, uint32_t variant, const struct command *command);
void warnings_check(struct session *session);
/* Checks the lines of routes before an `edit` moves them. */
void warnings_check_steps(struct session *session);
/* Checks only if the clock has moved since the last recorded command. */
void warnings_check_earlier(struct session *session);
/* Forgets the warnings for typed commands, so that repeating a mistake warns again. */
void warnings_forget_typed(struct session *session);

#endif
