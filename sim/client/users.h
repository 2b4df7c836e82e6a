/*
 * people=N: a client that stands for N persons, numbered from 1.
 *
 * Of a crowd the n-th connection is the n-th person's.  With op=http a request is of the person who
 * has rested longest, and waits for a connection of that person: the n-th target is the n-th
 * person's.
 */
#ifndef SIM_CLIENT_USERS_H
#define SIM_CLIENT_USERS_H

#include "sim/client/client.h"

struct person {
    struct browser browser;
    uint64_t session;  /* of TLS, kept for the next connection; 0 none */
    uint32_t requests; /* that have not ended */
    uint32_t next_resting, next_stirred;
    uint32_t stirred; /* 1: it stands among the stirred */
};

static inline struct person *person_at(const struct world *world, const struct client *c,
                                       uint32_t person)
{
    return vector_at_sized(&world->region, &c->people.persons, person - 1, sizeof(struct person));
}

/* How many it stands for; 0: it has no people=, or its operation knows none. */
uint32_t people_count(const struct world *world, uint32_t id);
/* Of the n-th person, counted round and round; 0: the client has its machine's address. */
uint32_t people_address(struct world *world, uint32_t id, uint32_t number);
/* Whose the next request is; 0: the region is full.  people_rest: it has ended. */
uint32_t people_take(struct world *world, uint32_t id);
void people_rest(struct world *world, uint32_t id, uint32_t person);
/* The person's requests or connections changed: pool_settle looks at those only. */
void people_stir(struct world *world, struct client *c, uint32_t person);
uint32_t people_next_stirred(struct world *world, struct client *c); /* 0: none is left */
/* There are fewer people or connections than it has: this one of the person is not kept. */
bool people_have_too_many(const struct world *world, uint32_t id, uint32_t person);
void people_changed(struct world *world, uint32_t id);
void people_forget(struct world *world, uint32_t id); /* the process is gone */

#endif
