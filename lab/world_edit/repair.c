/* Finds cut network links and disks that are full or failing. */
#include "lab/world_edit/repair.h"

#include <string.h>

#include "sim/machine/inside.h"
#include "sim/net/way.h"

#define CHECKED_MACHINES_MAX                                                                       \
    64 /* Beyond this many machines, only the chosen one's links are checked. */

static bool has_cut_path(const struct world *world, uint32_t machine)
{
    for (uint32_t other = 0; (other = component_next(world, other, KIND_MACHINE)) != 0;)
        if (way_is_cut_either(world, machine, other))
            return true;
    return false;
}

void broken_find(struct broken *faults, const struct world *world, const char *chosen)
{
    uint32_t component = component_find(world, chosen), checked = 0;
    uint32_t chosen_machine = component ? component_at(world, component)->machine : 0;
    *faults = (struct broken){0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0; checked++) {
        const struct machine_state *machine = machine_at(world, id);
        if (!faults->cut && (checked < CHECKED_MACHINES_MAX || id == chosen_machine))
            faults->cut = has_cut_path(world, id);
        if ((machine->disk.fails || machine->disk_filled) &&
            (!faults->disk_verb || id == chosen_machine)) {
            faults->disk_verb = machine->disk.fails ? "mend-disk" : "free-disk";
            memcpy(faults->machine, component_at(world, id)->name, sizeof faults->machine);
        }
    }
}
