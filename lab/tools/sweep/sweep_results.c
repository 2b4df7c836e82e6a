/* Stores the results of a sweep by group, sorts them, and computes their statistics. */
#include "lab/tools/sweep/sweep.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

/* --- Memory ----------------------------------------------------------------------------------- */

void *sweep_alloc(size_t bytes)
{
    void *memory = calloc(1, bytes);
    if (!memory)
        abort();
    return memory;
}

char *sweep_copy_string(const char *source, size_t bytes)
{
    char *copy = sweep_alloc(bytes + 1);
    memcpy(copy, source, bytes);
    return copy;
}

struct sweep_run *sweep_run_new(const struct sweep_columns *columns)
{
    struct sweep_run *run = sweep_alloc(sizeof *run + columns->metric_count * sizeof *run->values);
    for (uint32_t i = 0; i < columns->metric_count; i++)
        run->values[i] = SWEEP_NO_VALUE;
    return run;
}

void sweep_run_free(struct sweep_run *run)
{
    if (run)
        free(run->error);
    free(run);
}

int sweep_run_status(const struct sweep_run *run)
{
    if (run->error)
        return strncmp(run->error, "defect: ", 8) == 0 ? STATUS_DEFECT : STATUS_WRONG;
    return run->expects_failed ? STATUS_FAILED : STATUS_HELD;
}

/* --- Groups ----------------------------------------------------------------------------------- */

/* Orders by file, then by the combinations' order on the command line, and then by the other
 * labels. */
static int group_compare(const void *a, const void *b)
{
    const struct sweep_group *x = a, *y = b;
    int order = strcmp(x->labels[SWEEP_FILE], y->labels[SWEEP_FILE]);
    if (order == 0 && x->number != y->number)
        order = x->number < y->number ? -1 : 1;
    for (uint32_t i = 0; order == 0 && i < x->label_count; i++)
        order = strcmp(x->labels[i], y->labels[i]);
    return order;
}

static int group_pointer_compare(const void *a, const void *b)
{
    return group_compare(*(struct sweep_group *const *)a, *(struct sweep_group *const *)b);
}

static void group_free(struct sweep_group *group)
{
    for (uint32_t i = 0; i < group->label_count; i++)
        free(group->labels[i]);
    free(group);
}

struct sweep_group *sweep_group(struct sweep_results *results, uint32_t number,
                                const char *const *labels)
{
    uint32_t count = SWEEP_SETTINGS + results->columns.setting_count;
    struct sweep_group *group = sweep_alloc(sizeof *group + count * sizeof *group->labels);
    group->number = number;
    group->label_count = count;
    for (uint32_t i = 0; i < count; i++)
        group->labels[i] = sweep_copy_string(labels[i], strlen(labels[i]));
    void *node = tsearch(group, &results->tree, group_compare);
    if (!node)
        abort();
    struct sweep_group *existing = *(struct sweep_group **)node;
    if (existing != group) {
        group_free(group);
        return existing;
    }
    results->groups = array_grow(results->groups, results->group_count, &results->group_capacity,
                                 sizeof(struct sweep_group *));
    return results->groups[results->group_count++] = group;
}

/* --- Runs ------------------------------------------------------------------------------------- */

void sweep_add_run(struct sweep_results *results, struct sweep_run *run)
{
    results->runs = array_grow(results->runs, results->run_count, &results->run_capacity,
                               sizeof(struct sweep_run *));
    results->runs[results->run_count++] = run;
}

static int run_compare(const void *a, const void *b)
{
    const struct sweep_run *x = *(struct sweep_run *const *)a, *y = *(struct sweep_run *const *)b;
    if (x->seed != y->seed)
        return x->seed < y->seed ? -1 : 1;
    return x->group->index < y->group->index ? -1 : x->group->index > y->group->index;
}

static bool has_same_result(const struct sweep_run *a, const struct sweep_run *b, uint32_t metrics)
{
    bool same_error = a->error && b->error ? strcmp(a->error, b->error) == 0 : a->error == b->error;
    return same_error && a->digest == b->digest && a->expects_failed == b->expects_failed &&
           memcmp(a->values, b->values, metrics * sizeof *a->values) == 0;
}

/* Of adjacent identical runs, only the first is kept. Returns the first duplicate whose results
 * differ, or NULL. */
static const struct sweep_run *drop_duplicate_runs(struct sweep_results *results)
{
    const struct sweep_run *conflict = NULL;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < results->run_count; i++) {
        struct sweep_run *run = results->runs[i], *last = kept ? results->runs[kept - 1] : NULL;
        bool is_duplicate = last && last->seed == run->seed && last->group == run->group;
        bool same = is_duplicate && has_same_result(last, run, results->columns.metric_count);
        if (is_duplicate && !same && !conflict)
            conflict = run;
        if (same)
            sweep_run_free(run);
        else
            results->runs[kept++] = run;
    }
    results->run_count = kept;
    return conflict;
}

/* Gives each group a slice of one shared array of runs. */
static void assign_runs_to_groups(struct sweep_results *results)
{
    uint32_t at = 0;
    free(results->by_group);
    results->by_group = sweep_alloc((results->run_count + 1) * sizeof(struct sweep_run *));
    for (uint32_t i = 0; i < results->group_count; i++)
        results->groups[i]->run_count = 0;
    for (uint32_t i = 0; i < results->run_count; i++)
        results->runs[i]->group->run_count++;
    for (uint32_t i = 0; i < results->group_count; i++) {
        struct sweep_group *group = results->groups[i];
        group->runs = results->by_group + at;
        at += group->run_count;
        group->run_count = 0;
    }
    for (uint32_t i = 0; i < results->run_count; i++) {
        struct sweep_group *group = results->runs[i]->group;
        group->runs[group->run_count++] = results->runs[i];
    }
}

const struct sweep_run *sweep_sort_runs(struct sweep_results *results)
{
    if (results->group_count)
        qsort(results->groups, results->group_count, sizeof(struct sweep_group *),
              group_pointer_compare);
    for (uint32_t i = 0; i < results->group_count; i++)
        results->groups[i]->index = i;
    if (results->run_count)
        qsort(results->runs, results->run_count, sizeof(struct sweep_run *), run_compare);
    const struct sweep_run *conflict = drop_duplicate_runs(results);
    if (!conflict)
        assign_runs_to_groups(results);
    return conflict;
}

void sweep_close(struct sweep_results *results)
{
    for (uint32_t i = 0; i < results->group_count; i++)
        tdelete(results->groups[i], &results->tree, group_compare);
    for (uint32_t i = 0; i < results->run_count; i++)
        sweep_run_free(results->runs[i]);
    for (uint32_t i = 0; i < results->group_count; i++)
        group_free(results->groups[i]);
    for (uint32_t i = 0; i < results->columns.setting_count; i++)
        free(results->columns.settings[i]);
    free(results->runs);
    free(results->by_group);
    free(results->groups);
    *results = (struct sweep_results){0};
}

/* --- Statistics ------------------------------------------------------------------------------- */

bool sweep_is_worse(const struct sweep_metric *metric, int64_t value, int64_t other)
{
    return metric->sense == SENSE_BENEFIT ? value < other : value > other;
}

static int value_compare(const void *a, const void *b)
{
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return x < y ? -1 : x > y;
}

/* Returns the nearest-rank percentile: `percent` percent of the runs had at most this value. */
static int64_t percentile(const int64_t *values, uint32_t count, uint32_t percent)
{
    uint64_t rank = ((uint64_t)count * percent + 99) / 100;
    return values[rank ? rank - 1 : 0];
}

struct sweep_statistics sweep_statistics(const struct sweep_group *group,
                                         const struct sweep_columns *columns, uint32_t metric)
{
    struct sweep_statistics statistics = {0};
    const struct sweep_metric *definition = &columns->metrics[metric];
    int64_t *values = sweep_alloc((group->run_count + 1) * sizeof *values);
    for (uint32_t i = 0; i < group->run_count; i++) {
        int64_t value = group->runs[i]->values[metric];
        if (value == SWEEP_NO_VALUE)
            continue;
        values[statistics.runs++] = value;
        if (statistics.runs == 1 || sweep_is_worse(definition, value, statistics.worst)) {
            statistics.worst = value;
            statistics.worst_run = group->runs[i];
        }
        if (statistics.runs == 1 || sweep_is_worse(definition, statistics.best, value))
            statistics.best = value;
    }
    if (statistics.runs) {
        qsort(values, statistics.runs, sizeof *values, value_compare);
        statistics.p5 = percentile(values, statistics.runs, 5);
        statistics.median = percentile(values, statistics.runs, 50);
        statistics.p95 = percentile(values, statistics.runs, 95);
    }
    free(values);
    return statistics;
}

struct sweep_statistics *sweep_group_statistics(const struct sweep_results *results,
                                                uint32_t metric, uint32_t *worst)
{
    const struct sweep_metric *definition = &results->columns.metrics[metric];
    struct sweep_statistics *statistics =
        sweep_alloc((results->group_count + 1) * sizeof *statistics);
    *worst = 0;
    for (uint32_t i = 0; i < results->group_count; i++) {
        statistics[i] = sweep_statistics(results->groups[i], &results->columns, metric);
        if (statistics[i].runs &&
            (!statistics[*worst].runs ||
             sweep_is_worse(definition, statistics[i].worst, statistics[*worst].worst)))
            *worst = i;
    }
    return statistics;
}

bool sweep_is_constant(const struct sweep_results *results,
                       const struct sweep_statistics *statistics)
{
    for (uint32_t i = 0; i < results->group_count; i++)
        if (statistics[i].runs != results->groups[i]->run_count ||
            statistics[i].worst != statistics[0].worst || statistics[i].best != statistics[0].worst)
            return false;
    return true;
}

bool sweep_label_differs(const struct sweep_results *results, uint32_t label)
{
    for (uint32_t i = 1; i < results->group_count; i++)
        if (strcmp(results->groups[i]->labels[label], results->groups[0]->labels[label]) != 0)
            return true;
    return false;
}
