/*
 * The parts of the configuration that a response must preserve: what a request does, and which
 * alerts page. Without them, deleting the failing step or its alert would look like a repair.
 */
#ifndef LAB_MODES_ON_CALL_RULES_INVARIANTS_H
#define LAB_MODES_ON_CALL_RULES_INVARIANTS_H

#include "lab/modes/on_call/rules/shards.h"

enum invariant_scope { INVARIANT_WORK = 1, INVARIANT_MONITORING = 2, INVARIANT_SHARDS = 4 };

struct invariant;
struct invariants {
    struct invariant *items;
    uint32_t count;
    struct shards shards;
};

void invariants_init(struct invariants *invariants, const struct world *world);
void invariants_copy(struct invariants *to, const struct invariants *from);
void invariants_release(struct invariants *invariants);
/* Accepts the script's own changes. Call it before each command of a response. */
void invariants_refresh(struct invariants *invariants, const struct world *world);
/* Returns the scopes that are violated. Call it after each command of a response. */
unsigned invariants_check(struct invariants *invariants, const struct world *world);
/* Stops enforcing the invariants that are violated in `copy`. */
void invariants_waive(struct invariants *invariants, const struct invariants *copy);
void invariants_waive_component(struct invariants *invariants, const char *name);

#endif
