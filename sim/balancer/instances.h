/* Functions shared by instances.c and backends.c. */
#ifndef SIM_BALANCER_INSTANCES_H
#define SIM_BALANCER_INSTANCES_H

#include "sim/engine/world.h"

bool copies_are_named(const struct world *world, const char *list);
void copies_read(struct world *world, uint32_t id);

void backend_add(struct world *world, uint32_t id, uint32_t place, uint32_t component);

#endif
