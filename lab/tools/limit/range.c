/* Derives the provisional range of the limit. See range.h. */
#include "lab/tools/limit/range.h"

static bool range_uses_trial(const struct limit_trial *trial)
{
    return trial->fix_count == 0 && !trial->was_generator_limited;
}

/* A retest can fail at a load that has passed, and the later run then decides. */
static bool range_is_contradicted(const struct limit_trial *trial, const struct limit_trial *end)
{
    for (const struct limit_trial *later = trial + 1; later < end; later++) {
        if (!range_uses_trial(later) || later->has_passed == trial->has_passed)
            continue;
        if (later->has_passed && later->load >= trial->load)
            return true;
        if (!later->has_passed && later->load <= trial->load)
            return true;
    }
    return false;
}

struct limit_range limit_range_of(const struct limit_result *result, uint32_t trial_count)
{
    struct limit_range range = {0};
    if (trial_count > result->trial_count)
        trial_count = result->trial_count;

    const struct limit_trial *end = result->trials + trial_count;
    for (const struct limit_trial *trial = result->trials; trial < end; trial++) {
        if (!range_uses_trial(trial) || range_is_contradicted(trial, end))
            continue;
        if (trial->has_passed && trial->load > range.passed)
            range.passed = trial->load;
        if (!trial->has_passed && (!range.failed || trial->load < range.failed))
            range.failed = trial->load;
    }
    return range;
}
