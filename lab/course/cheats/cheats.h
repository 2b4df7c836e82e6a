/* Compares a learner's system with the original, to find changes that only ease the simulation. */
#ifndef LAB_COURSE_CHEATS_CHEATS_H
#define LAB_COURSE_CHEATS_CHEATS_H

#include "lab/course/cheats/parameter_class.h"

/* A parameter's configured value, which includes a change that waits for a restart. */
struct configured_value {
    char text[200];
    uint64_t number;  /* A list has its maximum here. */
    bool is_explicit; /* It is neither a default nor a preset of the stack. */
    bool is_off;
};

struct configured_value cheats_read_value(const struct world *world, uint32_t id,
                                          unsigned parameter);
/* Returns the number itself, or the maximum of a list. */
uint64_t cheats_max_item(const struct world *world, uint64_t value);
/* A difference that only follows from the choice of a stack or a database does not count. */
bool cheats_values_differ(const struct configured_value *from, const struct configured_value *to);

/* Returns the component of `world` that another world's component is or imitates, or 0. It is the
 * one of the same kind with the most similar name. */
uint32_t cheats_find_original(const struct world *world, const struct component *component);
/* Returns the parameter that this word of a command assigns, or -1. It understands
 * `VERB NAME KEY=VALUE` and `VERB NAME.KEY`, and stores the component in `id`. */
int cheats_find_assigned(const struct world *world, const struct command *command, unsigned word,
                         uint32_t *id);

uint64_t cheats_route_cpu_ns(const struct world *world, uint32_t id);
/* Returns the name of a route that uses less CPU time or has a faster query, or NULL. */
const char *cheats_find_faster_route(const struct world *before, const struct world *after);

#endif
