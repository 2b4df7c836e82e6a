/* All that can end a system's growth, of every kind: what is used of it now (`report walls`). */
#ifndef SIM_SATURATION_H
#define SIM_SATURATION_H

#include "sim/engine/world.h"

/* One thing of which a part has only so much. */
struct wall_sight {
    const char *const *words; /* what it is, in each language */
    const char *setting;      /* the parameter that gives more of it, or one of the words below */
    const char *of;           /* the part that it leads to, or "" */
    uint64_t used, limit;     /* UINT64_MAX: it has no limit */
    uint32_t unit;
    bool full;
    uint64_t waiting; /* for it, now */
    uint64_t refused; /* for lack of it, so far */
};

#define WALL_ONE_CORE   "one core"
#define WALL_LOCKS      "locks"
#define WALL_ROUTE_LOCK "route locks"
#define WALL_DISK       "disk"

#define WALL_SIGHTS_MOST 64

/* Of a part or a machine; returns how many.  Those of a server's own table have no words. */
unsigned walls_of_part(const struct world *world, uint32_t id,
                       struct wall_sight sights[WALL_SIGHTS_MOST]);

extern const struct kind_report walls_report;

#endif
