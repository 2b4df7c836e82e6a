/* The changes of "Grow a chat", as plans for any STOMP chat in the sandbox. */
#ifndef LAB_WORLD_EDIT_CHAT_CHANGES_H
#define LAB_WORLD_EDIT_CHAT_CHANGES_H

#include "lab/base/words/words.h"
#include "lab/world_edit/plan.h"

enum chat_tier {
    CHAT_TIER_SERVER,
    CHAT_TIER_USERS,
    CHAT_TIER_BALANCER,
    CHAT_TIER_NGINX, /* This is the load balancer again, if it is nginx. */
    CHAT_TIER_DATABASE,
    CHAT_TIER_REDIS,
    CHAT_TIER_SENTINEL,
    CHAT_TIERS
};

/* Holds one component of each tier, or 0 where the chat has none. */
struct chat_system {
    const struct world *world;
    uint32_t tiers[CHAT_TIERS];
};

#define CHAT_CHANGE_MAX_SETTINGS 3

/* The first pair of `off` tells whether the change is applied. */
struct chat_setting {
    enum chat_tier tier;
    const char *on, *off;
};

/* A change has either settings, or an alert rule, or a function that plans it. */
struct chat_change {
    const char *id; /* The same change has this id in "Grow a chat". NULL ends the table. */
    const struct words *group;
    struct words name, description;
    enum chat_tier required_tier;
    bool restarts; /* It would not affect the connections that are already open. */

    struct chat_setting settings[CHAT_CHANGE_MAX_SETTINGS];
    struct {
        const char *name, *expression, *duration;
    } alert;
    void (*plan)(struct plan *plan, const struct chat_system *chat);
    bool (*is_applied)(const struct chat_system *chat);
};
extern const struct chat_change chat_changes[];

/* Finds the chat that `chosen` belongs to. Returns false unless its server runs STOMP. */
bool chat_system_find(struct chat_system *chat, const struct world *world, const char *chosen);

/* Returns false if the change is for a program that this chat does not run. */
bool chat_change_is_listed(const struct chat_change *change, const struct chat_system *chat);
bool chat_change_is_applied(const struct chat_change *change, const struct chat_system *chat);
/* Plans the change. If its settings or its alert rule are already applied, the plan removes them.
 */
void chat_change_plan(struct plan *plan, const struct chat_change *change,
                      const struct chat_system *chat);

#endif
