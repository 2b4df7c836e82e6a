/* When a session looks for warnings about settings and routes. */
#ifndef LAB_SESSION_WARNINGS_H
#define LAB_SESSION_WARNINGS_H

#include "lab/session/session.h"

struct touched_setting {
    uint32_t id; /* 0: a later command has replaced the value. */
    uint32_t variant, line, column, parameter;
    bool indirect; /* The command changed another component, on which this setting depends. */
    /* For a route, `parameter` is the index of a line, or ROUTE_LINES_MAX for the whole route. */
    bool is_indented; /* The line is indented further than the line above it. */
};

/* Notes the settings of a command that has just acted. */
void warnings_note(struct session *session, uint32_t variant, const struct command *command);
void warnings_judge(struct session *session);
/* Judges the lines of routes before an `edit` moves them. */
void warnings_judge_steps(struct session *session);
void warnings_judge_earlier(struct session *session); /* only if the clock has moved since */
/* Someone who types a mistake again is warned again. */
void warnings_forget_typed(struct session *session);

#endif
