/*
 * Separates the parameters that an engineer can change at work from those that only describe what
 * is simulated. Fix, On call and design briefs all judge a learner's change by these classes.
 */
#ifndef LAB_JUDGE_CHEATS_PARAMETER_CLASS_H
#define LAB_JUDGE_CHEATS_PARAMETER_CLASS_H

#include "sim/engine/world.h"

enum parameter_class {
    PARAMETER_SETTING,  /* A real program has this setting. */
    PARAMETER_CAPACITY, /* It is the size of a host. */
    PARAMETER_HARDWARE, /* It is the speed of a disk or network card, which briefs cannot price. */
    PARAMETER_COST,     /* It is a simulated cost, so a lower value is a cheat. */
    PARAMETER_SPEED,    /* It is a simulated speed, so a higher value is a cheat. */
    PARAMETER_MODEL,    /* It is an assumption of the simulation, such as the network. */
    PARAMETER_DATA,     /* It describes the initial data, which a new component does not have. */
    PARAMETER_WORK,     /* It says what a request asks of its backend. */
    PARAMETER_FALLBACK, /* It lets a request succeed without that work. */
    PARAMETER_BACKEND,  /* It names a request's backends, which may be replaced but not removed. */
    PARAMETER_FEATURE,  /* It selects a mechanism that may be replaced but not turned off. */
    PARAMETER_RATE,     /* It says how many requests users send. */
    PARAMETER_LOAD,     /* It says what users send, and when. */
    PARAMETER_CLASSES
};

enum parameter_class parameter_class_of(const struct kind *kind, unsigned parameter);
/* Returns whether the class describes the simulation, so that nobody could set it at work. */
bool parameter_class_is_simulated(enum parameter_class class);

#endif
