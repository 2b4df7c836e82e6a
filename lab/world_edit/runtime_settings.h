/*
 * Finds the settings that an admin command, such as CONFIG SET or SET GLOBAL, has changed. It
 * compares values instead of reading the commands, because a command may have been refused, or
 * undone by a restart.
 */
#ifndef LAB_WORLD_EDIT_RUNTIME_SETTINGS_H
#define LAB_WORLD_EDIT_RUNTIME_SETTINGS_H

#include "sim/sim.h"

struct runtime_component {
    const struct world *world;
    uint32_t id;
    const struct command *declaration; /* Its `add` line, with every `set` merged into it. */
    unsigned first_pair;               /* The index of that line's first key=value. */
    bool is_rewound; /* The declaration may contain a `set` that the world has not reached yet. */
};

/* Appends key=value and returns true if the parameter's current value is not the declared one. */
bool runtime_setting_append(struct text *pair, const struct runtime_component *component,
                            unsigned parameter);

#endif
