/*
 * Who gets an answer from a part, and what a client program says when there is none.
 *
 * Who asks here sits at a desk, outside all machines of the world: a machine is out of reach when
 * it has no power, or when it is cut off from all others.
 */
#ifndef SIM_REACHABILITY_H
#define SIM_REACHABILITY_H

#include "sim/engine/world.h"

enum reachability_end {
    REACHABILITY_ANSWERS,
    REACHABILITY_NO_ROUTE, /* its machine has no power: the last router says that nobody is there */
    REACHABILITY_TIMED_OUT, /* what is sent to its machine is dropped on the way */
    REACHABILITY_REFUSED,   /* the machine is there, the process is not */
    REACHABILITY_SILENT     /* the process is paused: its kernel takes the connection, and no answer
                               comes */
};

struct reachability {
    enum reachability_end end;
    uint64_t waits_ns; /* until the client program says so; TIME_NEVER: it waits for ever */
};

struct reachability world_reach(const struct world *world, uint32_t id);

/* The program's own words, e.g. of redis-cli: "Could not connect to Redis at redis-1:6379: No route
 * to host".  Nothing for REACHABILITY_ANSWERS and REACHABILITY_SILENT: the program says nothing. */
void reachability_add(struct text *text, const struct world *world, uint32_t id,
                      enum reachability_end end);

#endif
