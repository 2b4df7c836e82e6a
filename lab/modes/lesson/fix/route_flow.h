/* Traces where the keys, values and conditions of a route's steps come from. */
#ifndef LAB_MODES_LESSON_FIX_ROUTE_FLOW_H
#define LAB_MODES_LESSON_FIX_ROUTE_FLOW_H

#include "sim/route/route.h"

enum flow_input {
    FLOW_ID = 1,       /* The request's number. */
    FLOW_CLOCK = 2,    /* The time. */
    FLOW_VARYING = 4,  /* A key, a user, a random number or a remainder. */
    FLOW_ANY_ROWS = 8, /* The step picks its own keys, as `limit` and AUTO_INCREMENT do. */
    FLOW_RANDOM = 16,  /* A random number, which is also FLOW_VARYING. */
    FLOW_KEY = 32,     /* The item that was requested, which is also FLOW_VARYING. */
    FLOW_USER = 64,    /* The sender, which is also FLOW_VARYING. */
};

/* What a term depends on. It is a constant if it has neither inputs nor data. */
struct flow_sources {
    unsigned inputs;  /* enum flow_input */
    uint64_t data;    /* A Bloom filter of the tables and Redis keys whose results it uses. */
    int64_t constant; /* It is INT64_MIN if it has several sources. */
    bool is_computed; /* An operator has changed it. */
};

/* A step that reads or writes a table, a Redis key or a queue, or calls a server. */
struct flow_access {
    const struct route_step *step;
    const char *target, *object;
    struct flow_sources key, value;
    unsigned transaction; /* The line of its `commit`, or 0 outside a transaction. */
    bool is_write;
    bool is_cached_row; /* It is a Redis key of the form TABLE:KEY. */
    bool is_listener;   /* It runs after the commit, so its failure cannot roll anything back. */
    bool is_repeated;   /* It covers every item of a list. */
    bool is_optional;   /* The route can succeed without it, for a reason other than stored data. */
};

struct route_flow {
    struct flow_access accesses[ROUTE_LINES_MAX];
    uint32_t count;
    bool renames_success;           /* Each run that reaches the end returns a named result. */
    bool updates_cache;             /* It deletes, sets or expires a cached row. */
    uint32_t hard_coded_conditions; /* They depend only on the request's number or the time. */
};

/* In a world that has run, lines that were never reached are left out. */
void route_flow_trace(struct route_flow *flow, const struct world *world, uint32_t route);

static inline bool route_flow_is_constant(const struct flow_sources *sources)
{
    return !sources->inputs && !sources->data;
}

#endif
