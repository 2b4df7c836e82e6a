/* Finds the faults in a world that persist until a command repairs them. */
#ifndef LAB_WORLD_EDIT_REPAIR_H
#define LAB_WORLD_EDIT_REPAIR_H

#include "sim/sim.h"

struct broken {
    bool cut;                 /* A network link between two machines is cut. */
    const char *disk_verb;    /* "free-disk" or "mend-disk", or NULL if all disks work. */
    char machine[NAME_BYTES]; /* The machine of that disk. */
};

/* Fills in `faults`. If several disks are faulty, the disk of `chosen` (a component or a
 * machine) takes precedence. */
void broken_find(struct broken *faults, const struct world *world, const char *chosen);

#endif
