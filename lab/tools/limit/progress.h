/* Reports the progress of a search's current run, for a screen that works in time slices. */
#ifndef LAB_TOOLS_LIMIT_PROGRESS_H
#define LAB_TOOLS_LIMIT_PROGRESS_H

#include <stdint.h>

#include "lab/tools/limit/limit.h"

enum limit_activity { LIMIT_STARTING, LIMIT_CONNECTING, LIMIT_WARMING_UP, LIMIT_MEASURING };

struct limit_progress {
    enum limit_activity activity;
    /* The simulated time of this activity.  The plan is an estimate, because a run may end early or
     * be extended, but it is never less than `done_ns`. */
    uint64_t done_ns, planned_ns;
    /* Set while users with persistent connections are connecting, and otherwise 0. */
    uint64_t connected, users;
};

/* Call this between two calls of limit_work.  It does not affect the result. */
struct limit_progress limit_get_progress(const struct limit_search *search);

#endif
