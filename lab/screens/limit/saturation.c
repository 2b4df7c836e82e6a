/* Chooses the resource that the limit chart plots instead of the latency. See saturation.h. */
#include "lab/screens/limit/saturation.h"

#include <assert.h>

#define NEARLY_FULL_PERCENT 80

/* No request queues for these resources, so the latency gives no warning before they run out. */
static bool is_exhaustible_resource(enum resource_type type)
{
    return type == RESOURCE_CONNECTIONS || type == RESOURCE_FILES || type == RESOURCE_PORTS ||
           type == RESOURCE_HEAP || type == RESOURCE_MEMORY || type == RESOURCE_DISK_SPACE;
}

bool saturation_find_resource(const struct walk *walk, enum resource_type *type)
{
    const struct limit_tried *runs[LIMIT_TRIED_MAX];
    int count = walk_runs(walk, runs);
    if (!count)
        return false;
    const struct limit_tried *lowest = runs[0], *highest = runs[0];
    for (int i = 0; i < count; i++)
        highest = runs[i]->held ? runs[i] : highest;

    /* A level that does not grow with the load, such as an idle JVM's memory, explains nothing. */
    unsigned max = 0;
    for (enum resource_type each = 0; each < RESOURCE_TYPES; each++) {
        unsigned percent = highest->max_percent[each];
        if (percent > max &&
            (percent > lowest->max_percent[each] || percent >= NEARLY_FULL_PERCENT)) {
            max = percent;
            *type = each;
        }
    }
    if (!max)
        return false;
    if (is_exhaustible_resource(*type))
        return true;

    /* Latency usually rises only in the last runs, so it counts as flat only after the search. */
    return walk_is_answered(walk) && max >= NEARLY_FULL_PERCENT && highest != lowest &&
           2 * highest->judged.p99_ns <= 3 * lowest->judged.p99_ns;
}

int saturation_list_usages(const struct walk *walk, const struct limit_tried *run,
                           struct limit_usage usages[LIMIT_USAGES + 1])
{
    enum resource_type type = RESOURCE_TYPES;
    bool is_missing = saturation_find_resource(walk, &type);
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
