/*
 * How fast a part of Watch plays: `pace x10 until 29s, x0.2 until 30.7s, x1`.  Fast up to the
 * moment that the question is about, slow through it.
 */
#ifndef LAB_COURSE_LESSON_PACE_H
#define LAB_COURSE_LESSON_PACE_H

#include "sim/sim.h"

#define PACE_PARTS 12

struct pace {
    struct pace_part {
        uint64_t until_ns;    /* of simulated time; of the last one TIME_NEVER */
        uint64_t thousandths; /* of the wall's speed */
    } parts[PACE_PARTS];
    unsigned count; /* 0: there is none */
};

/* The words behind `pace`.  False: *wrong is the word that cannot be understood, from 0. */
bool pace_read(const char *words, struct pace *pace, unsigned *wrong);

/* The speed at an instant, and where it changes next. */
uint64_t pace_at(const struct pace *pace, uint64_t now_ns, uint64_t *until_ns);

#endif
