/*
 * Tracks the backlogs that are not in a broker: tables that a relay drains, and replication lag.
 *
 * They rise and fall with every batch, so the lowest values of two periods are compared: one that
 * ends in the middle of the run, and one that ends with the run.
 */
#ifndef LAB_TOOLS_LIMIT_BACKLOGS_H
#define LAB_TOOLS_LIMIT_BACKLOGS_H

#include "lab/tools/limit/goals.h"

struct backlog;
struct backlogs {
    struct backlog *list;
    uint32_t count;
};

/* Returns whether the process has a `scheduled` route that drains a table. */
bool backlogs_has_relay(const struct world *world, uint32_t process);

void backlogs_begin(struct backlogs *backlogs, struct world *world);
/* Call this at regular intervals. */
void backlogs_sample(struct backlogs *backlogs, struct world *world, uint64_t measured_ns,
                     uint64_t planned_ns);
/* Call this when half of the planned time is over, or before the run's length is doubled. */
void backlogs_mark_halfway(struct backlogs *backlogs);
/* Adds the growing backlogs to `judgment`. Returns false if the run is too short to decide and
 * `may_continue` is set. */
bool backlogs_judge(const struct backlogs *backlogs, struct world *world, uint64_t measured_ns,
                    bool may_continue, struct goals_judgment *judgment);
/* Returns whether every backlog is within random noise. For a lag in nanoseconds, that means no
 * lag. */
bool backlogs_are_negligible(const struct backlogs *backlogs, struct world *world);
void backlogs_end(struct backlogs *backlogs);

#endif
