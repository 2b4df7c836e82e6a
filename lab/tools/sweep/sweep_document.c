/* Writes a sweep as one JSON document: its combinations with their statistics, and each run. */
#include "lab/tools/sweep/sweep.h"

#include "lab/output/export/json.h"

static void write_metric_value_json(struct json *json, const char *name,
                                    const struct sweep_metric *metric, int64_t number)
{
    const struct value value = {.unit = metric->unit, .number = number};
    if (number == SWEEP_NO_VALUE)
        json_null(json, name);
    else
        json_value(json, name, &value);
}

static void write_sweep_metrics_json(struct json *json, const struct sweep_columns *columns)
{
    json_open(json, "metrics", '[');
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        json_open(json, NULL, '{');
        json_string(json, "name", columns->metrics[i].name);
        json_string(json, "unit", unit_name(columns->metrics[i].unit));
        json_close(json, '}');
    }
    json_close(json, ']');
}

static void write_statistics_json(struct json *json, const struct sweep_columns *columns,
                                  const struct sweep_group *group)
{
    json_open(json, "metrics", '{');
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        const struct sweep_metric *metric = &columns->metrics[i];
        struct sweep_statistics statistics = sweep_statistics(group, columns, i);
        if (!statistics.runs)
            statistics.median = statistics.p5 = statistics.p95 = statistics.worst = SWEEP_NO_VALUE;
        json_open(json, metric->name, '{');
        json_u64(json, "runs", statistics.runs);
        write_metric_value_json(json, "median", metric, statistics.median);
        write_metric_value_json(json, "p5", metric, statistics.p5);
        write_metric_value_json(json, "p95", metric, statistics.p95);
        write_metric_value_json(json, "worst", metric, statistics.worst);
        if (statistics.runs)
            json_u64(json, "worst_seed", statistics.worst_run->seed);
        else
            json_null(json, "worst_seed");
        json_close(json, '}');
    }
    json_close(json, '}');
}

static void write_combination_json(struct json *json, const struct sweep_columns *columns,
                                   const struct sweep_group *group)
{
    uint32_t failed = 0, errors = 0;
    for (uint32_t i = 0; i < group->run_count; i++) {
        failed += group->runs[i]->expects_failed > 0;
        errors += group->runs[i]->error != NULL;
    }
    json_open(json, NULL, '{');
    json_string(json, "file", group->labels[SWEEP_FILE]);
    json_string(json, "variant", group->labels[SWEEP_VARIANT]);
    if (group->labels[SWEEP_UNTIL][0])
        json_string(json, "until", group->labels[SWEEP_UNTIL]);
    json_string(json, "version", group->labels[SWEEP_VERSION]);
    json_open(json, "settings", '{');
    for (uint32_t i = 0; i < columns->setting_count; i++)
        json_string(json, columns->settings[i], group->labels[SWEEP_SETTINGS + i]);
    json_close(json, '}');
    json_u64(json, "runs", group->run_count);
    json_u64(json, "runs_with_failed_expects", failed);
    json_u64(json, "runs_with_errors", errors);
    write_statistics_json(json, columns, group);
    json_close(json, '}');
}

static void write_sweep_run_json(struct json *json, const struct sweep_columns *columns,
                                 const struct sweep_run *run)
{
    char digest[17];
    struct text hex = TEXT_CLEARED(digest);
    text_add_hex(&hex, run->digest, 16);
    json_open(json, NULL, '{');
    json_u64(json, "seed", run->seed);
    json_u64(json, "combination", run->group->index);
    json_u64(json, "expects_failed", run->expects_failed);
    if (run->error)
        json_string(json, "error", run->error);
    json_string(json, "digest", digest);
    json_open(json, "metrics", '{');
    for (uint32_t i = 0; i < columns->metric_count; i++)
        write_metric_value_json(json, columns->metrics[i].name, &columns->metrics[i],
                                run->values[i]);
    json_close(json, '}');
    json_close(json, '}');
}

void sweep_write_json(FILE *file, const struct sweep_results *results)
{
    struct json json = {.file = file};
    json_open(&json, NULL, '{');
    json_string(&json, "schema", "outage.sweep/1");
    write_sweep_metrics_json(&json, &results->columns);
    json_open(&json, "combinations", '[');
    for (uint32_t i = 0; i < results->group_count; i++)
        write_combination_json(&json, &results->columns, results->groups[i]);
    json_close(&json, ']');
    json_open(&json, "runs", '[');
    for (uint32_t i = 0; i < results->run_count; i++)
        write_sweep_run_json(&json, &results->columns, results->runs[i]);
    json_close(&json, ']');
    json_close(&json, '}');
    putc('\n', file);
}
