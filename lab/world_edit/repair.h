/*
 * What is broken in a world and stays so until a command mends it.
 */
#ifndef LAB_WORLD_EDIT_REPAIR_H
#define LAB_WORLD_EDIT_REPAIR_H

#include "sim/sim.h"

struct broken {
    bool cut;                 /* a line between two machines */
    const char *disk_verb;    /* "free-disk", "mend-disk"; NULL: all disks work */
    char machine[NAME_BYTES]; /* of that disk */
};

/* Of several disks that of `chosen`, a part or a machine, comes first. */
void broken_find(struct broken *broken, const struct world *world, const char *chosen);

#endif
