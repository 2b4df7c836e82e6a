/*
 * Models the individual users of a client with people=N, numbered from 1.
 *
 * With long-lived connections, connection n belongs to user n. With op=http, each request is
 * assigned to a random idle user and waits for one of that user's connections.
 * Target n holds the connections of user n.
 */
#ifndef SIM_CLIENT_USERS_H
#define SIM_CLIENT_USERS_H

#include "sim/client/client.h"

struct client_user {
    struct browser browser;
    uint64_t session;  /* TLS session to resume on the next connection, or 0 */
    uint32_t requests; /* requests in progress */
    uint32_t next_changed;
    uint32_t is_changed; /* 1 while the user is in the queue of changed users */
};

static inline struct client_user *person_at(const struct world *world, const struct client *c,
                                            uint32_t user)
{
    return vector_at_sized(&world->region, &c->people.persons, user - 1,
                           sizeof(struct client_user));
}

/* Returns the number of users, or 0 if people= is not set or does not apply to the operation. */
uint32_t people_count(const struct world *world, uint32_t id);
/* Returns the address of user `number`, wrapping around at the user count. Returns 0 if the
 * client uses its machine's address. */
uint32_t people_address(struct world *world, uint32_t id, uint32_t number);
/* people_take returns the user for the next request, or 0 if the region is full. Call
 * people_release when that request ends. */
uint32_t people_take(struct world *world, uint32_t id);
void people_release(struct world *world, uint32_t id, uint32_t user);
/* Marks a user whose requests or connections have changed. pool_settle examines only marked
 * users. */
void people_mark_changed(struct world *world, struct client *c, uint32_t user);
/* Returns 0 if none is left. */
uint32_t people_next_changed(struct world *world, struct client *c);
/* Returns whether this user's connection should be closed because the client exceeds its number
 * of users or connections. */
bool users_has_excess_connection(const struct world *world, uint32_t id, uint32_t user);
void people_changed(struct world *world, uint32_t id);
void people_reset(struct world *world, uint32_t id); /* Called when the process exits. */

#endif
