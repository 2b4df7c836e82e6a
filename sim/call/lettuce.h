/*
 * Lettuce 6, Spring Boot's default Redis client, as Spring Data Redis configures it.
 *
 * All commands for a target share one connection, and Redis answers them in order.  While that
 * connection is down, commands wait in a buffer and the client reconnects with a backoff.  A
 * timeout never closes the connection.  Each pipeline opens a connection of its own.  Locks and a
 * chat's bus do not use this client.
 *
 * The owner has LETTUCE_PARAMETER_ROWS in its table, and calls lettuce_configure before it sets
 * its targets.
 */
#ifndef SIM_CALL_LETTUCE_H
#define SIM_CALL_LETTUCE_H

#include "sim/call/target.h"

enum lettuce_parameter {
    LETTUCE_CLIENT,
    LETTUCE_DISCONNECTED_BEHAVIOR,
    LETTUCE_RECONNECT_DELAY,
    LETTUCE_TCP_USER_TIMEOUT,
    LETTUCE_READ_FROM,
    LETTUCE_REFRESH_ADAPTIVE,
    LETTUCE_REFRESH_PERIOD,
    LETTUCE_PARAMETERS
};

#define LETTUCE_TIMEOUT_NS (60 * SECOND_NS) /* TRUTH lettuce.defaults */

/* Reads the rows from the index `first` on.  `timeout_ns` is the command timeout of the routes'
 * targets, or 0 for Lettuce's default.  A setting that a connection depends on replaces it. */
void lettuce_configure(struct world *world, uint32_t id, unsigned first, uint64_t timeout_ns);

/* Whether Lettuce carries the calls to these names.  `previous` counts if they were removed. */
bool lettuce_serves(const struct world *world, uint32_t id, const char *names,
                    enum call_lookup lookup, bool previous);

#endif
