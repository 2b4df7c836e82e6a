/* Lets a balancer follow the instances of a scaled server. Shared by instances.c and backends.c. */
#ifndef SIM_BALANCER_INSTANCES_H
#define SIM_BALANCER_INSTANCES_H

#include "sim/engine/world.h"

bool backend_list_names_fleet(const struct world *world, const char *list);
uint32_t backends_find_or_add_slot(struct world *world, uint32_t id, uint32_t component);
void backends_sync_instances(struct world *world, uint32_t id);

void backend_add(struct world *world, uint32_t id, uint32_t index, uint32_t component);

#endif
