/*
 * What a person typed in a session, key by key: to read it, to take the last key back, and to do
 * it again from the start.
 */
#ifndef LAB_SESSION_INPUT_HISTORY_H
#define LAB_SESSION_INPUT_HISTORY_H

#include "lab/session/session.h"

/* Commands that were typed for one variant, oldest first. */
struct input_history {
    struct input_history_line {
        struct command command;
        char variant[32]; /* "": it was typed before the fork, or there is none */
        bool joins;       /* one key typed it together with the one before */
        bool repeated;    /* a shared run did it */
        bool of_guest;    /* the lab did it for an app outside */
    } * lines;
    uint32_t count;
};

/* All that changed the run, also what is ahead after going back.  input_history_release frees it.
 */
void input_history_take(struct input_history *typed, struct session *session);
void input_history_release(struct input_history *typed);
/* Is it for this variant?  The name of the only world is "". */
bool input_history_is_for(const struct input_history_line *line, const char *variant);

/* How many commands were typed up to where the world stands. */
uint32_t typed_count(struct session *session);
/* One key typed all from this one on. */
void input_history_join(struct session *session, uint32_t first);
/* Takes the last key back: the clock returns to where it was pressed, and what came after never
 * was.  Adds its commands to `what`.  False: nothing was typed since the start or the fork. */
bool input_history_undo(struct session *session, struct text *what);

/* A line of the file that was carried out, from 0 on; false at the end.  `*building`: it stands
 * before the first `run`.  A line that is only for `variant` is returned without its prefix. */
bool session_file_line(const struct session *session, uint32_t variant, uint32_t i,
                       struct command *command, bool *building);
/* When a shared run does the next thing that somebody typed; TIME_NEVER: nothing is to come. */
uint64_t session_next_action(struct session *session);

#endif
