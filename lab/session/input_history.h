/*
 * Gives access to the commands that the user entered in a session, grouped by keypress, so that
 * they can be listed, undone or replayed from the start.
 */
#ifndef LAB_SESSION_INPUT_HISTORY_H
#define LAB_SESSION_INPUT_HISTORY_H

#include "lab/session/session.h"

/* The entered commands, oldest first. */
struct input_history {
    struct input_history_line {
        struct command command;
        /* Empty if the command was entered before the fork or there is no fork. */
        char variant[32];
        bool continues_keypress; /* The same keypress produced this command and the previous one. */
        bool is_replayed;        /* The command was replayed from a shared run. */
        bool is_app_setup;       /* The lab issued the command on behalf of an external app. */
    } *lines;
    uint32_t count;
};

/* Collects all commands that changed the run, including those that lie in the future after a
 * rewind. Free the result with input_history_release. */
void input_history_collect(struct input_history *history, struct session *session);
void input_history_release(struct input_history *history);
/* Returns true if the command applies to the variant. Without a fork, the variant's name is "". */
bool input_history_applies_to(const struct input_history_line *line, const char *variant);

/* Returns the number of commands entered up to the current simulated time. */
uint32_t typed_count(struct session *session);
/* Groups the commands from `first` onward as one keypress. */
void input_history_join(struct session *session, uint32_t first);
/* Undoes the last keypress: rewinds to the moment it was pressed and discards everything after
 * that. Appends its commands to `undone`. Returns false if nothing was entered since the start
 * or the fork. */
bool input_history_undo(struct session *session, struct text *undone);

/* Gets executed line `i` of the file, counting from 0, or returns false past the end. Sets
 * `*building` if the line precedes the first `run`. A line that applies only to `variant` is
 * returned without its prefix. */
bool session_file_line(const struct session *session, uint32_t variant, uint32_t i,
                       struct command *command, bool *building);
/* Returns the time at which a shared run replays its next user command, or TIME_NEVER if none is
 * left. */
uint64_t session_next_action(struct session *session);

#endif
