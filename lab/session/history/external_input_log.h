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

#define TAPE_BYTES_MOST ((uint64_t)256 << 20)

/* What all tapes of a session take, and may take. */
struct tape_memory {
    uint64_t bytes, most;
};

struct tape {
    struct tape_memory *memory; /* not its own */
    struct tape_stretch *stretches;
    uint32_t stretch_count, stretch_limit;
    uint64_t count;           /* of inputs */
    uint64_t time_ns, events; /* of the last one */
};

struct tape_input {
    uint64_t time_ns, events; /* heard after so many events */
    bool repeated;            /* it came from a record, not from an app */
    struct guest_input input; /* its words stand in the tape */
};

/* A place in a tape: in front of input `number`.  It holds while the tape grows, not when it is
 * cut. */
struct tape_reader {
    const struct tape *tape;
    uint64_t number;
    uint32_t stretch, at;
    uint64_t time_ns, events;
};

/* An empty tape is {.memory = ...}. */
void tape_clear(struct tape *tape);
/* False: there is no room, and the tape is as it was.  An app can always hang up. */
bool tape_put(struct tape *tape, const struct tape_input *input);
/* Is there room for an input in so many tapes? */
bool tape_room(const struct tape_memory *memory, const struct guest_input *input, uint32_t tapes);
void tape_cut(struct tape *tape, uint64_t count); /* forgets all behind the first so many */
/* An empty tape becomes the first `count` inputs of another one.  False: no memory. */
bool tape_share(struct tape *tape, const struct tape *from, uint64_t count);
/* Goes on with another one, whose first input came after the last of this one. */
bool tape_join(struct tape *tape, const struct tape *after);
uint64_t tape_before(const struct tape *tape, uint64_t time_ns); /* how many inputs were earlier */

struct tape_reader tape_at(const struct tape *tape, uint64_t number);
bool tape_next(struct tape_reader *reader, struct tape_input *input); /* false at the end */

#endif
