/* The walk through the call graph that the searches for requests and for backlogs share. */
#ifndef LAB_SESSION_SNAPSHOT_ROOT_CAUSE_SEARCH_H
#define LAB_SESSION_SNAPSHOT_ROOT_CAUSE_SEARCH_H

#include "lab/session/snapshot/root_cause.h"

#define ROOT_CAUSE_FULL_POOL_PERCENT 95

struct cause_search {
    const struct look *snapshot;
    struct root_causes causes, suspects;
    struct root_cause
        full_pool;           /* The first visited process without a free connection or thread. */
    bool ignores_saturation; /* Requests fail without waiting, so no resource is to blame. */
    bool is_for_backlog, is_for_open_websockets;
    bool is_visited[LOOK_PARTS];
};

void root_causes_insert(struct root_causes *causes, int index, struct root_cause cause);
/* A fault goes ahead of the saturated resources, because it may have saturated them. */
void root_causes_add(struct root_causes *causes, struct root_cause cause);
void root_causes_add_impairments(struct root_causes *causes, const struct part *process,
                                 uint64_t impairments);

bool root_cause_is_unavailable(const struct look *snapshot, const struct part *process);
/* Returns the process to which `caller` sends work in this call, or NULL. */
const struct part *root_cause_find_callee(const struct look *snapshot, const struct look_call *call,
                                          const struct part *caller);
/* Adds the causes behind the process before its own, because it may only be waiting for them. */
void root_cause_visit(struct cause_search *search, const struct part *process);
/* Returns the causes, or else the best suspect. A busy CPU that still has idle time limits less
 * than a full pool does. */
struct root_causes root_cause_conclude(const struct cause_search *search);

#endif
