/*
 * Leases: a caller acquires a connection, sends statements on it one at a time, and releases it.
 * After pools_next has run, pools_next_lease reports the acquired connection and each response.
 */
#ifndef SIM_POOL_LEASE_H
#define SIM_POOL_LEASE_H

#include "sim/net/sql_query.h"
#include "sim/pool/pool.h"

/* Opens pools for these targets in addition to those of pools_use, and closes unneeded ones. */
void pools_require(struct world *world, uint32_t id, const char *const *names, uint32_t count);

/* With `read_only`, a standby of read_from may serve the lease.  pools_end_view explains `view`.
 * Returns 0 if the region is full. */
uint32_t pools_acquire(struct world *world, uint32_t id, const char *name, uint32_t caller,
                       bool read_only, uint32_t view);
/* Returns true if the lease has a connection that is ready for a statement. */
bool pools_can_send(const struct world *world, uint32_t id, uint32_t lease);
/* The lease must have a connection. */
enum sql_dialect pools_dialect(const struct world *world, uint32_t id, uint32_t lease);
void pools_send(struct world *world, uint32_t id, uint32_t lease, struct message *statement);
/* Every lease must be released, even one that has failed. A connection that is waiting for a
 * response is closed. */
void pools_release(struct world *world, uint32_t id, uint32_t lease);

struct lease_result {
    struct sql_value value;
    uint64_t rows, log_position;
    ref keys;       /* `rows` keys or entities in the arena, which the caller must free, or 0. */
    uint16_t flags; /* The flags of the response message. */
    uint16_t row_bytes; /* The size of one item of `keys`. */
};
struct lease_event {
    uint32_t caller;
    uint32_t refusal; /* enum refusal, or 0 */
    uint32_t database;
    enum sql_dialect dialect;
    bool has_connection, is_standby;
    struct lease_result result;
};
/* Removes and reports the first lease that has a result. There must be at least one. */
void pools_next_lease(struct world *world, uint32_t id, struct lease_event *event);

#endif
