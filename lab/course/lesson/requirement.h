/*
 * Reads a `require` line of the Fix step, and starts its follow-up run.
 *
 * A change can be tuned to one scenario, so a requirement may continue the finished run with other
 * commands, and state its condition for the end of that run.
 */
#ifndef LAB_COURSE_LESSON_REQUIREMENT_H
#define LAB_COURSE_LESSON_REQUIREMENT_H

#include "lab/session/language/goal.h"
#include "lab/session/session.h"

#define REQUIREMENT_CONDITION_BYTES 320

struct requirement {
    struct goal goal;
    /* A follow-up has a single variant, so its condition has no prefix. */
    char condition[REQUIREMENT_CONDITION_BYTES];
    char commands[COMMAND_BYTES]; /* They are joined by `&&`. */
    uint64_t follow_up_ns;        /* It is 0 if the condition is for the scenario's own end. */
};

/* Parses CONDITION [after DURATION of "COMMANDS"], and returns false if the text is not that. */
bool requirement_parse(struct requirement *requirement, const char *text);

/* Copies the first variant that the condition applies to, sets a mark, and applies the commands.
 * The caller advances the copy by `follow_up_ns` and closes it. Returns NULL with the error. */
struct session *requirement_open_follow_up(const struct requirement *requirement,
                                           struct session *ended, struct error *error);

#endif
