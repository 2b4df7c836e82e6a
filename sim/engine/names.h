/*
 * Interns the names that routes use (outcomes, variables, Redis keys, lists of targets) as
 * world-wide IDs. An ID fits in a message, so a failure keeps its name from one process to the
 * next.
 */
#ifndef SIM_ENGINE_NAMES_H
#define SIM_ENGINE_NAMES_H

#include "sim/engine/world.h"

typedef uint16_t name_id;

/* These names exist in every world.  The six errors are NAME_TIMEOUT to NAME_REFUSED. */
enum {
    NAME_NONE,
    NAME_OK,
    NAME_TIMEOUT,
    NAME_LOCK_TIMEOUT,
    NAME_DUPLICATE_KEY,
    NAME_DEADLOCK,
    NAME_CONFLICT,
    NAME_REFUSED,
    NAME_ERROR, /* `catch error` matches every failure. */
    NAME_FIRST_CUSTOM
};

/* Returns NAME_NONE if the world does not have the name. */
name_id name_lookup(const struct world *world, const char *name);
/* Adds the name if necessary.  Returns NAME_NONE if there is no room. */
name_id name_intern(struct world *world, const char *name);
/* The text is empty for NAME_NONE, and lives as long as the world. */
const char *name_text(const struct world *world, name_id name);

/* The error that a route sees for a refusal, and the refusal that stands for a route's failure. */
name_id name_of_refusal(enum refusal refusal);
enum refusal refusal_of_name(name_id error);

#endif
