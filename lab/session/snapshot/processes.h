/* The requests and database connections of each server and worker. A part of the snapshot. */
#ifndef LAB_SESSION_SNAPSHOT_PROCESSES_H
#define LAB_SESSION_SNAPSHOT_PROCESSES_H

#include "sim/pool/view.h"
#include "sim/route/view.h"

#define LOOK_MAX_PROCESSES   12
#define LOOK_MAX_CONNECTIONS 50

struct look_processes {
    uint32_t count, connection_count;
    struct look_process {
        uint32_t id;
        struct process_view view;
    } list[LOOK_MAX_PROCESSES];
    /* The first server's open connections, each of which keeps its index. */
    struct pool_connection_status connections[LOOK_MAX_CONNECTIONS];
};

void look_processes_take(struct look_processes *processes, const struct world *world);
/* Returns an empty view if the process was left out. */
struct process_view look_processes_find(const struct look_processes *processes, uint32_t id);

#endif
