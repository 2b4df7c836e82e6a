/*
 * Describes the commands (verbs) that change a world, and the effect of each. The table's rows are
 * in sim/build.def and sim/fault/verbs.def.
 */
#ifndef SIM_ENGINE_VERB_H
#define SIM_ENGINE_VERB_H

#include "sim/engine/command.h"
#include "sim/engine/error.h"

struct world;

enum verb_effect {
    EFFECT_BUILD,    /* Declares or configures the system. */
    EFFECT_ADMIN,    /* Runs an admin tool, so the effect depends on the words that follow. */
    EFFECT_CHANGE,   /* Is a normal event in production, such as a deployment or a backup. */
    EFFECT_FAULT,    /* Breaks something. */
    EFFECT_RECOVERY, /* Ends a fault or repairs its damage. */
};

/* The type of target that a verb's arguments name. */
enum verb_target {
    ACTS_ON_ANY,
    ACTS_ON_CLIENT,
    ACTS_ON_PROCESS,
    ACTS_ON_SERVER,
    ACTS_ON_DATABASE,
    ACTS_ON_PRIMARY,
    ACTS_ON_STANDBY,
    ACTS_ON_POSTGRES,
    ACTS_ON_LINK,
    ACTS_ON_HOST,
};

enum {
    VERB_INTERRUPTS = 1, /* The target stops responding altogether. */
    VERB_STARTS = 2,     /* The target runs afterwards, even if it was down or paused. */
    VERB_KILLS = 4,      /* The process loses its memory, but the page cache survives. */
    VERB_CUTS_POWER = 8, /* The host loses its page cache, too. */
    VERB_WIPES_DISK = 16,
    VERB_PARTITIONS = 32,
};

/* One row of the command table, which the parser, help and completion all use. */
struct verb {
    const char *name;
    const char *usage;
    const char *en, *ko;
    bool (*act)(struct world *world, const struct command *command, struct text *output,
                struct error *error);
    enum verb_effect effect;
    enum verb_target target;
    uint32_t flags;
    const char *undone_by; /* The verb that reverses this one, or NULL. */
    const char *neutral;   /* The amount that ends the fault, as in `burn app-1 0%`, or NULL. */
};
extern const struct verb verbs[]; /* ends with a row whose name is NULL */
const struct verb *verb_find(const char *name);
/* Whether `name` is a verb with any of these flags. */
bool verb_has_flags(const char *name, uint32_t flags);
/* The effect of a command's verb, except that a neutral amount makes a fault a recovery. A command
 * of the lab, such as `ramp`, counts as a change. */
enum verb_effect command_effect(const struct command *command);

#endif
