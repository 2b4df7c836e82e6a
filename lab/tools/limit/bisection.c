/*
 * The load doubles until a run fails, and then the gap is bisected.
 *
 * With an estimate of the limit, the search first tries the two loads at which the bisection would
 * end if the estimate were right.  It tries no load that the bisection could not reach.  So
 * unless a load passes above one that fails, the estimate changes only the number of runs.
 */
#include "lab/tools/limit/bisection.h"

#include <assert.h>

#define GUIDED_RUNS 3 /* Two confirm an exact estimate, and the third allows for a near miss. */

static uint64_t bisect_loads(uint64_t low, uint64_t high)
{
    if (high - low <= 1 || high * 100 <= low * (100 + BISECTION_PERCENT))
        return 0;
    uint64_t sum = low + high;
    return sum / 2 + (sum % 4 == 3); /* A half is rounded to the even number. */
}

uint64_t bisection_choose_next_load(const struct bisection *gap, uint64_t start, uint64_t max)
{
    if (!gap->high && !gap->low)
        return start;
    if (!gap->high)
        return gap->low == max ? 0 : gap->low * 2 < max ? gap->low * 2 : max;
    if (!gap->low)
        return gap->high / 2;
    uint64_t low = gap->first_low, high = gap->first_high;
    for (uint64_t load; (load = bisect_loads(low, high));) {
        bool is_unknown = load > gap->low && load < gap->high;
        if (is_unknown && !gap->guided_runs)
            return load;
        *((is_unknown ? load <= gap->estimate : load <= gap->low) ? &low : &high) = load;
    }
    /* The higher load comes first, because a run that fails ends sooner. */
    return high < gap->high ? high : low > gap->low ? low : 0;
}

void bisection_record(struct bisection *gap, uint64_t load, const struct limit_verdict *verdict)
{
    assert(load != 0); /* A bound of 0 means that it is not known yet. */
    bool passed = !verdict || verdict->has_passed;
    *(passed ? &gap->low : &gap->high) = load;
    *(passed ? &gap->low_verdict : &gap->high_verdict) = verdict;
    gap->guided_runs -= gap->guided_runs > 0;
    if (!gap->low || !gap->high)
        return;
    if (!gap->first_high) {
        gap->first_low = gap->low;
        gap->first_high = gap->high;
    }
    uint64_t estimate = gap->high_verdict->estimate;
    if (!gap->estimate && estimate >= gap->low && estimate < gap->high) {
        gap->estimate = estimate;
        gap->guided_runs = GUIDED_RUNS;
    }
}

void bisection_assume_result(struct bisection *gap, uint64_t load)
{
    static const struct limit_verdict failure = {.has_passed = false};
    bisection_record(gap, load, gap->guided_runs > 0 && load > gap->estimate ? &failure : NULL);
}
