/* Finds cut network links and disks that are full or failing. */
#include "lab/world_edit/repair.h"

#include <string.h>

#include "sim/machine/inside.h"
#include "sim/net/way.h"

#define CHECKED_MACHINES_MAX                                                                       \
    64 /* Beyond this many machines, only the chosen one's links are checked. */

static bool is_cut_from(const struct world *world, uint32_t machine)
{
    for (uint32_t other = 0; (other = component_next(world, other, KIND_MACHINE)) != 0;) {
        uint32_t there = way_find(world, machine, other), back = way_find(world, other, machine);
        if ((there && way_at(world, there)->cut) || (back && way_at(world, back)->cut))
            return true;
    }
    return false;
}

void broken_find(struct broken *broken, const struct world *world, const char *chosen)
{
    uint32_t part = component_find(world, chosen), seen = 0;
    uint32_t own = part ? component_at(world, part)->machine : 0;
    *broken = (struct broken){0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0; seen++) {
        const struct machine_state *machine = machine_at(world, id);
        if (!broken->cut && (seen < CHECKED_MACHINES_MAX || id == own))
            broken->cut = is_cut_from(world, id);
        if ((machine->disk.fails || machine->disk_filled) && (!broken->disk_verb || id == own)) {
            broken->disk_verb = machine->disk.fails ? "mend-disk" : "free-disk";
            memcpy(broken->machine, component_at(world, id)->name, sizeof broken->machine);
        }
    }
}
