/*
 * What one key adds to a world: a part with its name, its machine, its connections and settings
 * that work at once.  What it needs and does not find comes with it.
 */
#ifndef LAB_EDITOR_ADD_H
#define LAB_EDITOR_ADD_H

#include "lab/editor/plan.h"

enum addition_id {
    ADD_USERS,
    ADD_WEB,
    ADD_SECOND,
    ADD_CACHE,
    ADD_REPLICA,
    ADD_SENTINELS,
    ADD_QUEUE,
    ADD_KAFKA,
    ADD_MONITOR,
    ADD_BALANCER,
    ADD_CHAT,
    ADD_WORKER,
    ADD_CLUSTER,
    ADD_MYSQL,
    ADD_POSTGRES,
    ADD_BOUNCER,
    ADDITIONS
};

struct addition {
    char key; /* that chooses it in the list */
    void (*plan)(struct plan *plan, uint32_t chosen);
    const char *name[LANGUAGES], *sentence[LANGUAGES];
};
extern const struct addition additions[ADDITIONS];

/* `chosen`: the name of the part behind which it goes; "" or an unknown one: wherever it fits. */
void plan_add(struct plan *plan, const struct world *world, enum addition_id what,
              const char *chosen);

/* What people add most behind a part of this kind; KIND_NONE: to an empty world. */
#define ADDITIONS_USUAL 4
const enum addition_id *additions_usual(enum kind_id kind);

#endif
