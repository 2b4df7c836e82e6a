/* Finds what a database's statements are waiting for. Nothing here changes the world. */
#ifndef SIM_SQL_BLOCKER_H
#define SIM_SQL_BLOCKER_H

#include "sim/engine/world.h"

/* Sessions by their state. `active` also includes those that are executing. */
struct sql_waits {
    uint32_t active, for_lock, for_disk, for_standby;
    bool is_stalled; /* The binary log waits for disk space, and so does every commit. */
};

struct sql_waits sql_count_waits(const struct world *world, uint32_t id);
bool sql_has_dropped_table(const struct world *world, uint32_t id);

#endif
