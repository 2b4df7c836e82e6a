/* Computes what each fault cost, as opposed to the running totals of the status bar. */
#ifndef LAB_APP_NUMBERS_FAULT_RESULTS_H
#define LAB_APP_NUMBERS_FAULT_RESULTS_H

#include "lab/app/model/model.h"

#define FAULT_UNKNOWN (-1) /* The same harm was already under way before the fault. */

#define MAX_FIX_TIMES 32

/* The times of the commands of the learner's fixes. A restart at such a time is not a fault. */
struct fix_times {
    uint64_t times_ns[MAX_FIX_TIMES];
    int count;
};
void fix_times_add(struct fix_times *fixes, uint64_t time_ns);

/* Faults overlap, and share one result, unless the clients were served normally between them. */
struct fault_result {
    uint64_t start_ns;
    enum trace_id trace; /* The event of the first fault. */
    unsigned fault_count;
    bool includes_fix; /* A fix stopped a process, so it shares the cost. */
    enum status_unit lost_unit;
    int64_t lost, failed; /* Each may be FAULT_UNKNOWN. */
    int64_t down_ns;
    bool is_outdated; /* The system recovered, and has since suffered from something else. */
};

/* Writes the latest result of a variant to results[0] and the one before it to results[1], and
 * returns how many of the two exist. `events` is in chronological order, and `fixes` may be NULL.
 */
int compute_latest_fault_results(struct fault_result results[2], const struct look *snapshot,
                                 uint32_t variant, const struct news *events, uint32_t event_count,
                                 const struct fix_times *fixes);

#endif
