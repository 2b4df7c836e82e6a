/*
 * Dark seconds: whole seconds in which fewer than half of the requests that were due got their OK.
 *
 * An OK counts for the second in which its request was due, when it comes in that one or the next;
 * a later one counts for the second in which it comes.  So an answer that only crosses the border
 * of a second makes none dark, and a service that answers after a minute does not make that minute
 * good.  A second is judged when nothing can change it any more: at the latest a second after it.
 *
 * Who waits is not due again in the open loop.  A user of the closed loop asks nothing new while he
 * waits, so where nothing else was due, each second that he waits through is dark.  Of connections
 * that stay, each that should be open is due each second, and has its OK when it is open.
 */
#ifndef SIM_CLIENT_OUTAGE_SECONDS_H
#define SIM_CLIENT_OUTAGE_SECONDS_H

#include "sim/engine/world.h"

struct due_second {
    uint64_t due, acked;
    uint64_t open; /* of those that were due: not ended yet */
};

/* Of a client, or of all of them. */
struct outage_seconds {
    uint64_t seconds; /* judged dark so far */
    uint64_t second;  /* the number of the present one */
    uint64_t was;     /* 1: the last one that was judged was dark */
    struct due_second before, now;
    uint64_t waiting;        /* requests of the closed loop under way */
    uint64_t staying, stand; /* connections that should be open; those that are */
};

/* The state of the component world->self. */
struct outage_seconds *outage_seconds_of_all(const struct world *world);

void outage_seconds_due(struct world *world, uint32_t client);
/* A request that was due then has ended. */
void outage_seconds_ended(struct world *world, uint32_t client, uint64_t due_ns, bool acked);
/* How many of a client's users wait, and of its connections should be open and are. */
void outage_seconds_follow(struct world *world, uint32_t client);
uint64_t outage_seconds_ns(const struct world *world, const struct outage_seconds *dark);
/* For a running counter: outage_seconds_ns of all clients, plus the part of a continuing outage
 * that has not been judged yet. */
uint64_t outage_seconds_live_ns(const struct world *world);
/* For a second it has got no OK, though requests ended; or none of its connections is open. */
bool outage_seconds_now(const struct world *world, uint32_t client);

#endif
