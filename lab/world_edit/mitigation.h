/*
 * The standard mitigations, each applied with one keypress. A mitigation's plan chooses the
 * component to change and a value that suits this world.
 */
#ifndef LAB_WORLD_EDIT_MITIGATION_H
#define LAB_WORLD_EDIT_MITIGATION_H

#include "lab/world_edit/plan.h"

struct mitigation {
    void (*plan)(struct plan *plan, uint32_t chosen); /* NULL ends the table. */
    const char *const *group;
    bool is_setting; /* It changes the configuration, unlike a deployment. */
    const char *name[LANGUAGES], *summary[LANGUAGES], *trade_off[LANGUAGES];
};
extern const struct mitigation mitigations[];

/* The menu lists Lettuce's mitigations only in a system where they have an effect. */
bool mitigation_is_offered(const struct mitigation *mitigation, const struct world *world);
/* Plans a mitigation for the component `chosen`, or else for the nearest one that supports it. */
void plan_standard_mitigation(struct plan *plan, const struct world *world,
                              const struct mitigation *mitigation, const char *chosen);

/* Returns a fixed-rate client whose requests reach this component, or 0. */
uint32_t find_rate_client(const struct world *world, uint32_t id);
/* Returns the client's rate in requests per second, which is at least 1. */
uint64_t client_request_rate(const struct world *world, uint32_t client);

#endif
