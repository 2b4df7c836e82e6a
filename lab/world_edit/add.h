/*
 * The rows of the add menu.  Each adds a component with its name, host, connections and working
 * settings, together with anything else that it needs and the system lacks.
 */
#ifndef LAB_WORLD_EDIT_ADD_H
#define LAB_WORLD_EDIT_ADD_H

#include "lab/world_edit/plan.h"

/* clang-format off */
enum addition_id {
    ADD_USERS, ADD_WEB, ADD_SECOND_SERVER, ADD_BALANCER, ADD_CHAT,
    ADD_CACHE, ADD_MYSQL, ADD_POSTGRES, ADD_REPLICA, ADD_SENTINELS, ADD_CLUSTER, ADD_PGBOUNCER,
    ADD_ENDPOINT,
    ADD_QUEUE, ADD_QUORUM_QUEUE, ADD_KAFKA, ADD_WORKER, ADD_PUBSUB,
    ADD_MONITOR,
    ADDITION_COUNT
};
/* clang-format on */

struct addition {
    void (*plan)(struct plan *plan, uint32_t chosen);
    const char *const *group;
    const char *name[LANGUAGES], *summary[LANGUAGES];
};
extern const struct addition additions[ADDITION_COUNT];

/* Plans an addition next to the component named `chosen`. If there is no such component, the
 * addition goes wherever it fits. */
void plan_add(struct plan *plan, const struct world *world, enum addition_id addition_id,
              const char *chosen);

/* Returns a chat server that has no broker, preferring the one nearest to `chosen`, or 0. */
uint32_t find_chat_server_without_broker(const struct world *world, uint32_t chosen);

/* Returns the additions that the keys 5 to 8 make in --plain, for a component of this kind or
 * KIND_NONE. */
const enum addition_id *additions_usual(enum kind_id kind);

/* Lists the databases and Redis masters that can get a replica, with that of `chosen` first. */
#define MAX_PRIMARIES 3
unsigned find_primaries(const struct world *world, uint32_t chosen, uint32_t ids[MAX_PRIMARIES]);

#endif
