/* Read-only access to the pools of a client, server or worker, for screens and reports. */
#ifndef SIM_POOL_VIEW_H
#define SIM_POOL_VIEW_H

#include "sim/engine/world.h"

enum pool_connection_state {
    POOL_CONN_CONNECTING = 1,
    POOL_CONN_IDLE,
    POOL_CONN_VALIDATING, /* Being validated before checkout or because of keepaliveTime. */
    POOL_CONN_QUERYING,   /* Waiting for the response to a statement. */
    POOL_CONN_HELD,       /* The application holds it while it does something else. */
    POOL_CONN_LEAKED
};

struct pool_status {
    uint32_t database; /* The component, or 0 if it was removed. */
    uint32_t size;     /* 0 means no limit. */
    uint32_t active, idle, waiting;
    /* When the oldest waiting call began, or TIME_NEVER if none is waiting. */
    uint64_t waiting_since_ns;
};
struct pool_connection_status {
    uint32_t pool;   /* The index for pool_status, or UINT32_MAX if the pool was replaced. */
    uint32_t number; /* Connections are numbered from 1 in the order of opening. */
    /* The same socket as in the database's session, or 0 if the connection has ended unnoticed. */
    uint32_t socket;
    uint32_t database; /* The component. */
    enum pool_connection_state state;
    uint64_t since_ns;
};

/* Describes pool `i` (from 0). Returns false after the last pool, or if the component has none. */
bool pool_status(const struct world *world, uint32_t id, uint32_t i, struct pool_status *status);
/* Iterates over the connections, starting with *cursor set to 0. Each connection keeps its
 * cursor value. Returns false at the end. */
bool pool_connection_status(const struct world *world, uint32_t id, uint32_t *cursor,
                            struct pool_connection_status *status);
/* Appends each pool that has a size limit. */
void pools_resources(struct world *world, uint32_t id, struct resource_list *list);

/* Returns true if the component has SQL pools. */
bool pools_exist_in(const struct world *world, uint32_t id);
/* Implements `report errors NAME`, which lists the exceptions that callers received. An `id` of
 * 0 selects all components. */
void pools_report_errors(const struct world *world, uint32_t id, struct text *text,
                         enum language language);

#endif
