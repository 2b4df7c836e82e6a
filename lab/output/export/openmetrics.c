/*
 * Records a run for the OpenMetrics export. Each component has a table of values, which gains a row
 * at each sample.
 */
#include "lab/output/export/openmetrics.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/output/export/exporter_names.h"
#include "lab/base/files/grow.h"
#include "sim/engine/str.h"
#include "sim/monitor/exporter.h"
#include "sim/monitor/samples.h"
#include "sim/route/route.h"

/* The samples of one component in one variant. Column 0 is `up`, and the kind's metrics follow,
 * with one column per bucket for a histogram. NAN means no value. */
struct table {
    char variant[32], name[NAME_BYTES];
    const struct kind *kind;
    uint32_t first_sample; /* The sample index of its first row. */
    uint32_t row_count, row_capacity;
    uint32_t column_count;
    uint32_t *first_columns; /* The first column of each metric. */
    double *values;
    char (*outcomes)[64]; /* For a route, the label of each of its outcome metrics. */
};

struct openmetrics {
    uint64_t *times_ns;
    uint32_t time_count, time_capacity;
    struct table *tables;
    uint32_t table_count, table_capacity;
    /* Where the next table search starts, because components usually come in the same order. */
    uint32_t search_start;
};

struct openmetrics *openmetrics_open(void)
{
    return xcalloc(1, sizeof(struct openmetrics));
}

void openmetrics_close(struct openmetrics *metrics)
{
    for (uint32_t i = 0; metrics && i < metrics->table_count; i++) {
        free(metrics->tables[i].first_columns);
        free(metrics->tables[i].outcomes);
        free(metrics->tables[i].values);
    }
    if (metrics) {
        free(metrics->tables);
        free(metrics->times_ns);
    }
    free(metrics);
}

/* --- Sampling --------------------------------------------------------------------------------- */

static struct table *table_new(struct openmetrics *metrics, const char *variant, const char *name,
                               const struct kind *kind)
{
    metrics->tables = array_grow(metrics->tables, metrics->table_count, &metrics->table_capacity,
                                 sizeof *metrics->tables);
    struct table *table = &metrics->tables[metrics->table_count++];
    *table =
        (struct table){.kind = kind, .first_sample = metrics->time_count - 1, .column_count = 1};
    text_add(&TEXT(table->variant), variant);
    text_add(&TEXT(table->name), name);
    unsigned outcomes = kind->own_metric ? ROUTE_OUTCOMES_MAX : 0;
    table->outcomes = outcomes ? xcalloc(outcomes, sizeof *table->outcomes) : NULL;
    table->first_columns =
        xcalloc(kind_metric_count(kind) + outcomes + 1u, sizeof *table->first_columns);
    for (unsigned i = 0; i < kind_metric_count(kind) + outcomes; i++) {
        table->first_columns[i] = table->column_count;
        table->column_count += metric_is_histogram(&kind->metrics[i]) ? BUCKET_COUNT : 1;
    }
    return table;
}

static struct table *table_of(struct openmetrics *metrics, const char *variant, const char *name,
                              const struct kind *kind)
{
    for (uint32_t i = 0; i < metrics->table_count; i++) {
        uint32_t at = (metrics->search_start + i) % metrics->table_count;
        struct table *table = &metrics->tables[at];
        if (table->kind == kind && strcmp(table->name, name) == 0 &&
            strcmp(table->variant, variant) == 0) {
            metrics->search_start = at + 1;
            return table;
        }
    }
    return table_new(metrics, variant, name, kind);
}

/* Returns the row for the current sample. The rows of any samples that the table missed are
 * filled with NAN. */
static double *row_add(struct openmetrics *metrics, struct table *table)
{
    while (table->first_sample + table->row_count < metrics->time_count) {
        table->values = array_grow(table->values, table->row_count, &table->row_capacity,
                                   table->column_count * sizeof *table->values);
        double *row = &table->values[(size_t)table->row_count++ * table->column_count];
        for (uint32_t i = 0; i < table->column_count; i++)
            row[i] = NAN;
    }
    return &table->values[(size_t)(table->row_count - 1) * table->column_count];
}

static void sample_component_metrics(struct openmetrics *metrics, const char *variant,
                                     struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    struct exported_value values[EXPORTED_VALUES_MAX];
    struct table *table = table_of(metrics, variant, component->name, component_kind(world, id));
    double *row = row_add(metrics, table);
    bool is_responding =
        (component->up && !component->paused) || kind_is_scraped_by_name(table->kind);
    uint32_t count = is_responding ? exporter_values(world, id, values) : 0;
    for (unsigned i = 0; table->outcomes && table->kind->own_metric(world, id, i); i++) {
        text_printf(&TEXT(table->outcomes[i]), "outcome=\"%s\"",
                    table->kind->own_metric(world, id, i));
        for (char *hyphen; (hyphen = strchr(table->outcomes[i], '-'));)
            *hyphen = '_'; /* This matches exported alerts, where a hyphen would be a minus sign. */
    }
    row[0] = count > 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct exported_value *value = &values[i];
        bool is_choice = table->kind->metrics[value->metric].unit == UNIT_CHOICE;
        row[table->first_columns[value->metric] + (value->bucket ? value->bucket - 1u : 0u)] =
            is_choice
                ? (double)exporter_choice_value(table->kind, value->metric, (uint64_t)value->value)
                : value->value;
    }
}

void openmetrics_sample(struct openmetrics *metrics, struct session *session)
{
    metrics->times_ns = array_grow(metrics->times_ns, metrics->time_count, &metrics->time_capacity,
                                   sizeof *metrics->times_ns);
    metrics->times_ns[metrics->time_count++] = session_now(session);
    for (uint32_t i = 0; i < session_variants(session); i++) {
        const struct variant *variant = session_variant(session, i);
        struct world *world = variant->world;
        for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
            if (kind_is_scraped(component_kind(world, id)))
                sample_component_metrics(metrics, variant->name, world, id);
    }
}

void openmetrics_rewind(struct openmetrics *metrics, uint64_t time_ns)
{
    while (metrics->time_count && metrics->times_ns[metrics->time_count - 1] > time_ns)
        metrics->time_count--;
    for (uint32_t i = 0; i < metrics->table_count; i++) {
        struct table *table = &metrics->tables[i];
        uint32_t max_rows = table->first_sample < metrics->time_count
                                ? metrics->time_count - table->first_sample
                                : 0;
        table->row_count = table->row_count < max_rows ? table->row_count : max_rows;
        table->first_sample = table->row_count ? table->first_sample : metrics->time_count;
    }
}

/* --- Writing the file ------------------------------------------------------------------------- */

/* Writes 15 significant digits, or 17 if that is needed to read back the same number. */
static void write_openmetrics_number(FILE *file, double number)
{
    char text[32];
    snprintf(text, sizeof text, "%.15g", number);
    if (strtod(text, NULL) != number)
        snprintf(text, sizeof text, "%.17g", number);
    fputs(text, file);
}

static void write_openmetrics_sample(FILE *file, const struct table *table, const char *metric,
                                     const char *labels, unsigned bucket, double value,
                                     uint64_t time_ns)
{
    char time[32];
    text_add_decimal(&TEXT(time), (int64_t)time_ns, 9);
    fprintf(file, "%s{name=\"%s\"", metric, table->name);
    if (table->variant[0])
        fprintf(file, ",variant=\"%s\"", table->variant);
    if (labels)
        fprintf(file, ",%s", labels);
    if (bucket)
        fprintf(file, ",le=\"%s\"", bucket_bound(bucket));
    fputs("} ", file);
    write_openmetrics_number(file, value);
    fprintf(file, " %s\n", time);
}

static void write_openmetrics_column(const struct openmetrics *metrics, FILE *file,
                                     const struct table *table, uint32_t column, unsigned buckets,
                                     const char *metric, const char *labels)
{
    for (uint32_t row = 0; row < table->row_count; row++)
        for (unsigned i = 0; i < (buckets ? buckets : 1); i++) {
            double value = table->values[(size_t)row * table->column_count + column + i];
            if (!isnan(value))
                write_openmetrics_sample(file, table, metric, labels, buckets ? i + 1 : 0, value,
                                         metrics->times_ns[table->first_sample + row]);
        }
}

/* Writes the TYPE and HELP lines. OpenMetrics requires a counter's name to end with _total, so
 * other counters get the type "unknown". */
static void write_openmetrics_header(FILE *file, const struct metric *definition, const char *name)
{
    bool is_total = str_ends_with(name, "_total"), is_histogram = metric_is_histogram(definition);
    const char *type = is_histogram                         ? "histogram"
                       : is_total                           ? "counter"
                       : definition->type == METRIC_COUNTER ? "unknown"
                                                            : "gauge";
    size_t bytes = strlen(name) - (is_total       ? strlen("_total")
                                   : is_histogram ? strlen(BUCKET_SUFFIX)
                                                  : 0);
    fprintf(file, "# TYPE %.*s %s\n# HELP %.*s ", (int)bytes, name, type, (int)bytes, name);
    for (const char *help = definition->en; *help; help++) {
        if (*help == '\\' || *help == '"')
            putc('\\', file);
        putc(*help, file);
    }
    putc('\n', file);
}

/* Builds the exported name. Returns false if an earlier metric has the same exported name,
 * because only the first is written. */
static bool build_unique_exported_name(const struct kind *kind, unsigned metric, struct text *name,
                                       const char **labels)
{
    char other[160];
    bool known;
    text_clear(name);
    *labels = exporter_name_append(name, kind, metric, &known);
    for (unsigned i = 0; i < metric; i++) {
        exporter_name_append(&TEXT(other), kind, i, &known);
        if (strcmp(other, name->at) == 0)
            return false;
    }
    return true;
}

static void write_openmetrics_metric(const struct openmetrics *metrics, FILE *file,
                                     const struct kind *kind, unsigned metric)
{
    const struct metric *definition = &kind->metrics[metric];
    char name_text[160];
    struct text name = TEXT(name_text);
    const char *labels;
    if (definition->unit == UNIT_TEXT || !build_unique_exported_name(kind, metric, &name, &labels))
        return;
    write_openmetrics_header(file, definition, name_text);
    bool is_outcome = metric == kind_metric_count(kind);
    for (const struct table *table = metrics->tables;
         table < metrics->tables + metrics->table_count; table++)
        for (unsigned i = 0; table->kind == kind && i < (is_outcome ? ROUTE_OUTCOMES_MAX : 1); i++)
            write_openmetrics_column(metrics, file, table, table->first_columns[metric + i],
                                     metric_is_histogram(definition) ? BUCKET_COUNT : 0, name_text,
                                     is_outcome ? table->outcomes[i] : labels);
}

void openmetrics_write(const struct openmetrics *metrics, FILE *file)
{
    fputs("# TYPE up gauge\n# HELP up 1: its exporter answers\n", file);
    for (uint32_t i = 0; i < metrics->table_count; i++)
        write_openmetrics_column(metrics, file, &metrics->tables[i], 0, 0, "up", NULL);
    for (unsigned id = 1; id < KIND_COUNT; id++) {
        bool has_tables = false;
        for (uint32_t i = 0; i < metrics->table_count; i++)
            has_tables |= metrics->tables[i].kind == catalog[id];
        for (unsigned metric = 0; has_tables && metric < kind_metric_count(catalog[id]) +
                                                             (catalog[id]->own_metric ? 1u : 0u);
             metric++)
            write_openmetrics_metric(metrics, file, catalog[id], metric);
    }
    fputs("# EOF\n", file);
}
