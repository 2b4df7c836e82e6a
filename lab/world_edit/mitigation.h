/*
 * The standard cures, each as one key: which part gets it, and with a value that fits this world.
 */
#ifndef LAB_WORLD_EDIT_MITIGATION_H
#define LAB_WORLD_EDIT_MITIGATION_H

#include "lab/world_edit/plan.h"

struct cure {
    void (*plan)(struct plan *plan, uint32_t chosen); /* NULL ends the table. */
    const char *const *group;
    bool is_setting; /* It changes the configuration, unlike a deployment. */
    const char *name[LANGUAGES], *summary[LANGUAGES], *trade_off[LANGUAGES];
};
extern const struct cure cures[];

/* The menu lists Lettuce's mitigations only in a system where they have an effect. */
bool cure_is_offered(const struct cure *cure, const struct world *world);
/* `chosen`: the part that gets it, or else the nearest one that can. */
void plan_cure(struct plan *plan, const struct world *world, const struct cure *cure,
               const char *chosen);

/* The client whose requests reach this part and come at a rate; 0: none. */
uint32_t users_of(const struct world *world, uint32_t id);
/* Its rate, a second and 1 at least. */
uint64_t users_rate(const struct world *world, uint32_t client);

#endif
