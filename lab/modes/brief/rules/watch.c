/* Resolves and reads the sums of metrics that requirements and causes compare. */
#include "lab/base/errors.h"
#include "lab/modes/brief/rules/internal.h"

#include <stdio.h>

static bool add_term(struct world *world, struct watch *watch, const char *name,
                     struct error *error)
{
    struct metric_ref metric;
    if (!world_metric(world, name, &metric, error))
        return false;
    enum unit unit = world_metric_row(world, metric)->unit;
    if (unit_is_words(unit))
        return error_set(error, ERROR_NO_ORDER, 0, name);
    if (watch->count && unit_family(unit) != unit_family(watch->unit))
        return error_set(error, ERROR_UNLIKE_UNITS, 0,
                         world_metric_row(world, watch->terms[0])->name, name);
    if (watch->count == MAX_SUM_TERMS)
        return error_set(error, ERROR_LESSON_MOST, 0, "+", "64");
    if (metric.form == METRIC_PEAK) { /* Track the peak of the sum, rather than of each term. */
        watch->peak = true;
        metric.form = METRIC_NOW;
    }
    watch->unit = unit;
    watch->terms[watch->count++] = metric;
    return metric.form == METRIC_NOW || world_watch_peak(world, metric) ||
           error_set(error, ERROR_WORLD_MEMORY, 0, NULL);
}

/* Expands *.METRIC to all servers or, if servers have no such metric, to all components that
 * have it. */
static bool add_wildcard_terms(struct world *world, struct watch *watch, const char *rest,
                               struct error *error)
{
    char metric[64], name[4 * NAME_BYTES];
    bool exists = false;
    snprintf(metric, sizeof metric, "%.*s", (int)strcspn(rest, "."), rest);
    for (unsigned i = 1; i < KIND_COUNT; i++)
        exists = exists || metric_find(catalog[i], metric) >= 0;
    enum kind_id kind =
        !exists || metric_find(catalog[KIND_SERVER], metric) >= 0 ? KIND_SERVER : KIND_NONE;
    for (uint32_t id = 0; (id = component_next(world, id, kind)) != 0;) {
        if (kind == KIND_NONE && (!component_is_process(world, id) ||
                                  metric_find(component_kind(world, id), metric) < 0))
            continue;
        TEXT_TEMPLATE(&TEXT_CLEARED(name), "{0}.{1}", component_at(world, id)->name, rest);
        if (!add_term(world, watch, name, error))
            return false;
    }
    return true;
}

static bool watch_skips_term(const struct watch *watch, const struct world *world, const char *term)
{
    char owner[NAME_BYTES] = "";
    text_add_bytes(&TEXT(owner), term, strcspn(term, "."));
    return watch->allows_absent && strcmp(owner, "world") != 0 && !component_find(world, owner);
}

bool watch_resolve(struct watch *watch, struct world *world, const char *metrics,
                   uint16_t comparison, const char *threshold, struct error *error)
{
    char sum[COMMAND_BYTES] = "", *rest = NULL;
    text_add(&TEXT(sum), metrics);

    for (const char *term = strtok_r(sum, "+", &rest); term; term = strtok_r(NULL, "+", &rest)) {
        if (strncmp(term, "*.", 2) == 0) {
            if (!add_wildcard_terms(world, watch, term + 2, error))
                return false;
        } else if (!watch_skips_term(watch, world, term) && !add_term(world, watch, term, error)) {
            return false;
        }
    }

    watch->condition.operator= comparison;
    if (watch->count)
        return language_metric_number(threshold, watch->unit,
                                      world_metric_row(world, watch->terms[0])->flags,
                                      &watch->condition.number, error);

    /* Without a term the unit is unknown, and only a plain count can be compared with 0. */
    watch->unit = UNIT_COUNT;
    watch->allows_absent &=
        language_number(threshold, UNIT_COUNT, &watch->condition.number, &(struct error){0});
    return true;
}

bool watch_read(const struct watch *watch, struct world *world, struct value *sum)
{
    bool is_known = watch->allows_absent && watch->count == 0;
    *sum = (struct value){.unit = watch->unit};

    for (uint32_t i = 0; i < watch->count; i++) {
        struct value value;
        if (!world_read(world, watch->terms[i], &value))
            continue;
        sum->number += value.number;
        is_known = true;
    }
    return is_known;
}
