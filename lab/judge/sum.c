/* Resolves and reads sums of metrics. See sum.h. */
#include "lab/judge/sum.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/words/words.h"

static bool add_term(struct world *world, struct judge_sum *sum, const char *name,
                     struct error *error)
{
    struct metric_ref metric;
    if (!world_metric(world, name, &metric, error))
        return false;
    enum unit unit = world_metric_row(world, metric)->unit;
    if (unit_is_words(unit))
        return error_set(error, ERROR_NO_ORDER, 0, name);
    if (sum->count && unit_family(unit) != unit_family(sum->unit))
        return error_set(error, ERROR_UNLIKE_UNITS, 0, world_metric_row(world, sum->terms[0])->name,
                         name);
    if (sum->count == JUDGE_SUM_TERMS)
        return error_set(error, ERROR_LESSON_MOST, 0, "+", "64");
    if (metric.form == METRIC_PEAK) { /* Track the peak of the sum, rather than of each term. */
        sum->is_peak = true;
        metric.form = METRIC_NOW;
    }
    if (!sum->count)
        sum->metric_flags = world_metric_row(world, metric)->flags;
    sum->unit = unit;
    sum->terms[sum->count++] = metric;
    return metric.form == METRIC_NOW || world_watch_peak(world, metric) ||
           error_set(error, ERROR_WORLD_MEMORY, 0, NULL);
}

/* Expands *.METRIC to all servers or, if servers have no such metric, to all components that
 * have it. */
static bool add_wildcard_terms(struct world *world, struct judge_sum *sum, const char *rest,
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
        if (!add_term(world, sum, name, error))
            return false;
    }
    return true;
}

static bool judge_sum_skips_term(const struct judge_sum *sum, const struct world *world,
                                 const char *term)
{
    char owner[NAME_BYTES] = "";
    text_add_bytes(&TEXT(owner), term, strcspn(term, "."));
    return sum->allows_absent && strcmp(owner, "world") != 0 && !component_find(world, owner);
}

bool judge_sum_resolve_term(struct judge_sum *sum, struct world *world,
                            const struct condition_reader *reader, struct error *error)
{
    const struct command *words = reader->words;
    char terms[COMMAND_BYTES] = "", *rest = NULL;
    sum->unit = UNIT_COUNT;
    text_add(&TEXT(terms), command_word(words, reader->first));
    for (const char *term = strtok_r(terms, "+", &rest); term; term = strtok_r(NULL, "+", &rest)) {
        if (strncmp(term, "*.", 2) == 0) {
            if (!add_wildcard_terms(world, sum, term + 2, error))
                return false;
        } else if (!judge_sum_skips_term(sum, world, term) && !add_term(world, sum, term, error)) {
            return false;
        }
    }
    if (words->count == 1)
        return true;

    unsigned end = reader->first + 3;
    if (!language_operator(words, reader->first + 1, &sum->limit.operator, error))
        return false;
    if (language_metric_number(command_word(words, end - 1), sum->unit, sum->metric_flags,
                               &sum->limit.number, error) &&
        condition_read_tolerance(words, sum->unit, &sum->limit, &end, error))
        return end == reader->end || error_set(error, ERROR_EXTRA_WORD, (uint16_t)end,
                                               command_word(words, end), CONDITION_USAGE);

    /* Without a term the unit is unknown, and only a plain count can be compared with 0. */
    sum->allows_absent = false;
    return !sum->count;
}

bool judge_sum_resolve(struct judge_sum *sum, struct world *world, const char *condition,
                       struct error *error)
{
    struct command words;
    if (!language_split(&words, condition, 0, error))
        return false;
    const struct condition_reader whole = {.words = &words, .end = words.count};
    return judge_sum_resolve_term(sum, world, &whole, error);
}

bool judge_sum_read(const struct judge_sum *sum, struct world *world, struct value *value)
{
    bool is_known = sum->allows_absent && sum->count == 0;
    *value = (struct value){.unit = sum->unit};

    for (uint32_t i = 0; i < sum->count; i++) {
        struct value term;
        if (!world_read(world, sum->terms[i], &term))
            continue;
        value->number += term.number;
        is_known = true;
    }
    return is_known;
}

bool judge_sum_holds(const struct judge_sum *sum, struct value value)
{
    return condition_compare(value.number, sum->limit.number, &sum->limit);
}

bool judge_sum_counts(const struct judge_sum *sum, const struct world *world, const char *names)
{
    return sum->count && word_listed(world_metric_row(world, sum->terms[0])->name, names);
}
