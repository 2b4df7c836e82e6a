/*
 * Follows a symptom along the calls of a snapshot to where it begins.
 *
 * The simulator records where a request waits, such as in an exhausted pool. The reason is usually
 * further on: in a process that is stopped, cut off or impaired. test_named_causes removes each
 * reported cause from the run, and requires the symptom to improve.
 */
#ifndef LAB_SESSION_SNAPSHOT_ROOT_CAUSE_H
#define LAB_SESSION_SNAPSHOT_ROOT_CAUSE_H

#include "lab/session/snapshot/look.h"

#define ROOT_CAUSES_MAX        4
#define ROOT_CAUSE_MIN_BACKLOG 20 /* A burst of messages briefly queues fewer than this. */

struct root_cause {
    const struct part *component;
    enum failure_reason reason; /* REASON_NONE if `impairment` is the cause. */
    enum impairment impairment;
};

/* The first is the root. Each later one follows from it, or would limit the system without it. */
struct root_causes {
    struct root_cause list[ROOT_CAUSES_MAX];
    int count;
};

/* Returns whether the reason says only where requests pile up, but not why. */
bool root_cause_is_downstream(enum failure_reason reason);

bool root_cause_is_saturation(struct root_cause cause);

/* Explains why a client is served badly. `recorded` may be empty. The result is empty if nothing
 * lies behind the recorded cause, and repeats that cause if it is itself a root. */
struct root_causes root_causes_of_client(const struct look *snapshot, const struct part *client,
                                         struct failure_cause recorded);

/* Returns whether the system has several servers or consumers, which all share this cause. */
bool root_cause_affects_all_peers(const struct look *snapshot, struct root_cause cause);

/* Returns whether messages have waited for a consumer for more than a second. */
bool root_cause_has_backlog(const struct look *snapshot, const struct part *consumer);
/* Returns whether any consumer has a backlog, or a queue is long without one. */
bool root_cause_has_any_backlog(const struct look *snapshot);
/* Explains why messages do not reach their broker, or wait there. It is empty if neither happens.
 */
struct root_causes root_causes_of_backlog(const struct look *snapshot);

#endif
