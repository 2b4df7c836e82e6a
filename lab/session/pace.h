/*
 * The playback speeds of a part of the Watch step, such as `pace x10 until 29s, x0.2 until 30.7s,
 * x1`. A lesson typically plays fast up to the moment that the question is about, and slowly
 * through it.
 */
#ifndef LAB_SESSION_PACE_H
#define LAB_SESSION_PACE_H

#include "sim/sim.h"

#define PACE_MAX_SEGMENTS 12

struct pace {
    struct pace_segment {
        uint64_t until_ns;    /* In simulated time. TIME_NEVER for the last entry. */
        uint64_t thousandths; /* The speed in thousandths of real time. */
    } segments[PACE_MAX_SEGMENTS];
    unsigned count; /* 0 if the lesson sets no pace. */
};

/* Parses the text after `pace`. On failure, returns false and sets *bad_word to the 0-based
 * index of the invalid word. */
bool pace_read(const char *text, struct pace *pace, unsigned *bad_word);

/* Returns the speed at an instant, and sets *until_ns to the time of the next change. */
uint64_t pace_at(const struct pace *pace, uint64_t now_ns, uint64_t *until_ns);

#endif
