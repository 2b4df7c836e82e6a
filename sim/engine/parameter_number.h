/*
 * Gives each parameter a stable number for the trace. The number is part of the digest, so it must
 * not change, even though a new parameter shifts the restart rows at the end of its kind's table.
 */
#ifndef SIM_ENGINE_PARAMETER_NUMBER_H
#define SIM_ENGINE_PARAMETER_NUMBER_H

#include "sim/engine/world.h"

/* The number of the first restart row, for kinds that have gained parameters. */
static inline unsigned first_restart_number(const struct world *world, uint32_t id)
{
    static const uint8_t numbers[KIND_COUNT] = {
        [KIND_CLIENT] = 95, [KIND_SERVER] = 121, [KIND_WORKER] = 66,   [KIND_POSTGRES] = 25,
        [KIND_MYSQL] = 23,  [KIND_MARIADB] = 22, [KIND_BALANCER] = 36, [KIND_STORE] = 57};
    unsigned number = numbers[component_at(world, id)->kind];
    return number ? number : restart_first_row(component_kind(world, id));
}

static inline unsigned parameter_number(const struct world *world, uint32_t id, unsigned row)
{
    unsigned first = first_restart_number(world, id),
             own_count = restart_first_row(component_kind(world, id));
    if (row >= own_count + RESTART_CONTAINER)
        return PARAMETERS_MOST + row - own_count - RESTART_CONTAINER;
    return row < first ? row : row < own_count ? row + RESTART_CONTAINER : row - own_count + first;
}

#endif
