/*
 * What apps outside said to a world, each at its place: the part of a history that is too much for
 * its log of actions.
 *
 * A tape is a row of pieces that are only ever appended to.  Tapes that went the same way share
 * their pieces, so that a copy costs a row of pointers.  An input takes its words and about ten
 * bytes: what differs from the one before it.
 */
#ifndef LAB_SESSION_HISTORY_EXTERNAL_INPUT_LOG_H
#define LAB_SESSION_HISTORY_EXTERNAL_INPUT_LOG_H

#include "sim/client/external_app.h"

#define INPUT_LOG_BYTES_MOST ((uint64_t)256 << 20)

/* What all tapes of a session take, and may take. */
struct input_log_memory {
    uint64_t bytes, most;
};

struct input_log {
    struct input_log_memory *memory; /* not its own */
    struct input_log_stretch *stretches;
    uint32_t stretch_count, stretch_limit;
    uint64_t count;           /* of inputs */
    uint64_t time_ns, events; /* of the last one */
};

struct input_log_input {
    uint64_t time_ns, events;        /* heard after so many events */
    bool repeated;                   /* it came from a record, not from an app */
    struct external_app_input input; /* its words stand in the tape */
};

/* A place in a tape: in front of input `number`.  It holds while the tape grows, not when it is
 * cut. */
struct input_log_reader {
    const struct input_log *tape;
    uint64_t number;
    uint32_t stretch, at;
    uint64_t time_ns, events;
};

/* An empty tape is {.memory = ...}. */
void input_log_clear(struct input_log *tape);
/* False: there is no room, and the tape is as it was.  An app can always hang up. */
bool input_log_put(struct input_log *tape, const struct input_log_input *input);
/* Is there room for an input in so many tapes? */
bool input_log_room(const struct input_log_memory *memory, const struct external_app_input *input,
                    uint32_t tapes);
void input_log_cut(struct input_log *tape,
                   uint64_t count); /* forgets all behind the first so many */
/* An empty tape becomes the first `count` inputs of another one.  False: no memory. */
bool input_log_share(struct input_log *tape, const struct input_log *from, uint64_t count);
/* Goes on with another one, whose first input came after the last of this one. */
bool input_log_join(struct input_log *tape, const struct input_log *after);
uint64_t input_log_before(const struct input_log *tape,
                          uint64_t time_ns); /* how many inputs were earlier */

struct input_log_reader input_log_at(const struct input_log *tape, uint64_t number);
bool input_log_next(struct input_log_reader *reader,
                    struct input_log_input *input); /* false at the end */

#endif
