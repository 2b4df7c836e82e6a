/* Works out when the lines of a session's file act, without running it. */
#ifndef LAB_SESSION_FILE_SCHEDULE_H
#define LAB_SESSION_FILE_SCHEDULE_H

#include "lab/session/session.h"

/* Returns when the command first acts if its line is reached at `now_ns`, or TIME_NEVER if that is
 * unknown. `*verb` becomes the index of the word after its variant and its time. */
uint64_t find_command_time(const struct command *command, uint64_t now_ns, unsigned *verb);
/* These return the time after a line and after the file, or TIME_NEVER if only a run can tell. */
uint64_t advance_file_clock(const struct command_packed *line, uint64_t now_ns);
uint64_t read_file_clock(const struct session *session);

struct file_action {
    uint32_t next_index; /* The index of the line after it. */
    uint64_t clock_ns;   /* When the line is reached. */
    uint64_t time_ns;    /* When the command acts. */
    struct command command;
};

/* Steps to the next line that changes the system. Start with a zeroed action. */
bool file_action_next(const struct session *session, struct file_action *action);

/* Returns whether the file is a talk in the form that recording gives it, with commands or stops
 * after the lines that build and schedule. Those may have made another line fail, as when the
 * presenter removed the target of a scheduled fault. */
bool session_is_recorded_talk(const struct session *session);
/* Returns whether only a mistake in the line itself explains the error. */
bool session_error_is_typo(const struct session *session, const struct error *error);
/* Appends the sentence which says that a line of the file was skipped, and why. */
void skipped_command_append(struct text *to, const struct command *command,
                            const struct error *error, enum language language);

#endif
