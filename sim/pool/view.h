/* The pools of a client, server or worker as screens and reports see them; nothing changes. */
#ifndef SIM_POOL_VIEW_H
#define SIM_POOL_VIEW_H

#include "sim/engine/world.h"

enum pool_line_state {
    POOL_LINE_CONNECTS = 1,
    POOL_LINE_IDLE,
    POOL_LINE_TESTED, /* before it is given out, or by keepaliveTime */
    POOL_LINE_ASKS,   /* a statement waits for its answer */
    POOL_LINE_HELD,   /* The application holds it while it does something else. */
    POOL_LINE_LEAKED
};

struct pool_sight {
    uint32_t database; /* component; 0: it was removed */
    uint32_t size;     /* 0: no limit */
    uint32_t active, idle, waiting;
    uint64_t waits_since_ns; /* the first in the queue; TIME_NEVER: nobody waits */
};
struct pool_line_sight {
    uint32_t pool;     /* from 0, as pool_sight counts; UINT32_MAX: its pool was replaced */
    uint32_t number;   /* in the order of opening, from 1 */
    uint32_t socket;   /* the database's session has the same; 0: it has ended unnoticed */
    uint32_t database; /* component */
    enum pool_line_state state;
    uint64_t since_ns;
};

/* The pool `i`, from 0 on; false: there are no more, or the part has none. */
bool pool_sight(const struct world *world, uint32_t id, uint32_t i, struct pool_sight *sight);
/* The next connection; *at is 0 at first.  A connection keeps its `at`.  False at the end. */
bool pool_line_sight(const struct world *world, uint32_t id, uint32_t *at,
                     struct pool_line_sight *sight);
/* How long a new caller would wait for a connection to this database, judged by the pool's state;
 * TIME_NEVER if it would get none.  *timeout_ns becomes connectionTimeout. */
uint64_t pool_expected_wait(const struct world *world, uint32_t id, const char *name,
                            uint64_t *timeout_ns);
/* Appends each pool that has a size limit. */
void pools_resources(struct world *world, uint32_t id, struct resource_list *list);

/* Is it of a kind that has pools? */
bool pools_are_in(const struct world *world, uint32_t id);
/* `report errors NAME`: the exceptions that its callers got.  0: of all parts. */
void pools_report_errors(const struct world *world, uint32_t id, struct text *text,
                         enum language language);

#endif
