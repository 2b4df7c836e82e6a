/* Chooses the resource that the limit chart plots instead of the latency. See saturation.h. */
#include "lab/tools/limit/screen/saturation.h"

#include <assert.h>

#define NEARLY_FULL_PERCENT 80

/* No request queues for these resources, so the latency gives no warning before they run out. */
static bool is_exhaustible_resource(enum resource_type type)
{
    return type == RESOURCE_CONNECTIONS || type == RESOURCE_FILES || type == RESOURCE_PORTS ||
           type == RESOURCE_HEAP || type == RESOURCE_MEMORY || type == RESOURCE_DISK_SPACE;
}

bool saturation_find_resource(const struct finder *finder, enum resource_type *type)
{
    const struct limit_trial *runs[LIMIT_TRIALS_MAX];
    int count = finder_list_runs(finder, runs);
    if (!count)
        return false;
    const struct limit_trial *lowest = runs[0], *highest = runs[0];
    for (int i = 0; i < count; i++)
        highest = runs[i]->has_passed ? runs[i] : highest;

    /* A level that does not grow with the load, such as an idle JVM's memory, explains nothing. */
    unsigned max = 0;
    for (enum resource_type candidate = 0; candidate < RESOURCE_TYPES; candidate++) {
        unsigned percent = highest->max_percent[candidate];
        if (percent > max &&
            (percent > lowest->max_percent[candidate] || percent >= NEARLY_FULL_PERCENT)) {
            max = percent;
            *type = candidate;
        }
    }
    if (!max)
        return false;
    if (is_exhaustible_resource(*type))
        return true;

    /* Latency usually rises only in the last runs, so it counts as flat only after the search. */
    return finder_has_result(finder) && max >= NEARLY_FULL_PERCENT && highest != lowest &&
           2 * highest->judgment.p99_ns <= 3 * lowest->judgment.p99_ns;
}

int saturation_list_usages(const struct finder *finder, const struct limit_trial *run,
                           struct limit_usage usages[LIMIT_USAGES + 1])
{
    enum resource_type type = RESOURCE_TYPES;
    bool is_missing = saturation_find_resource(finder, &type);
    int count = 0;
    for (; count < LIMIT_USAGES && run->busiest[count].owner[0]; count++) {
        usages[count] = run->busiest[count];
        is_missing = is_missing && usages[count].type != type;
    }
    if (!is_missing)
        return count;
    assert(type < RESOURCE_TYPES);
    int at = count;
    for (; at > 0 && usages[at - 1].percent < run->max_percent[type]; at--)
        usages[at] = usages[at - 1];
    usages[at] = (struct limit_usage){.type = type, .percent = run->max_percent[type]};
    return count + 1;
}
