/*
 * Lettuce 6, Spring Boot's default Redis client, as Spring Data Redis configures it.
 *
 * All commands for a target share one connection, and Redis replies to them in order. While that
 * connection is down, commands wait in a buffer and the client reconnects with a backoff. A timeout
 * never closes the connection. Each pipeline opens a connection of its own. Locks do not use this
 * client.
 *
 * The owner has LETTUCE_PARAMETER_ROWS in its parameter table, which redis_client_configure reads.
 */
#ifndef SIM_OUTBOUND_LETTUCE_H
#define SIM_OUTBOUND_LETTUCE_H

#include "sim/outbound/redis_options.h"
#include "sim/outbound/target.h"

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

/* The choices of lettuce.read-from. Those after READ_FROM_UPSTREAM can read from a replica. */
enum read_from {
    READ_FROM_NONE,
    READ_FROM_UPSTREAM,
    READ_FROM_UPSTREAM_PREFERRED,
    READ_FROM_REPLICA_PREFERRED,
    READ_FROM_REPLICA,
    READ_FROM_LOWEST_LATENCY,
    READ_FROM_ANY,
    READ_FROM_ANY_REPLICA
};

/* TRUTH lettuce.defaults */
#define LETTUCE_TIMEOUT_NS         (60 * SECOND_NS)
#define LETTUCE_CONNECT_TIMEOUT_NS (10 * SECOND_NS)

/* Returns true if calls to these names use Lettuce. If the named component has been removed, it
 * returns the earlier result, `was_served`. */
bool lettuce_handles_target(const struct world *world, uint32_t id, const char *names,
                            enum call_lookup lookup, bool was_served);

/* A subscription starts the client's timer before any command does. All connections share that
 * timer, so a server resubscribes on the tick on which it sends its buffered publishes. */
void lettuce_start_timer(struct world *world, uint32_t id);
/* Returns the delay before the reconnect attempt with this number, which counts from 1. Unless the
 * timer was started earlier, its ticks count from the connection's `created_ns`. */
uint64_t lettuce_reconnect_delay(const struct world *world, uint32_t id, uint32_t attempt,
                                 uint64_t created_ns);
/* Makes a target look up its master again, unless it is connected to this one. */
void lettuce_follow_master(struct world *world, uint32_t id, uint32_t target, uint32_t master);

#endif
