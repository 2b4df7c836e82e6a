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
#include "sim/monitor/exporter.h"
#include "sim/monitor/samples.h"
#include "sim/route/route.h"

/* The samples of one component in one variant. Column 0 is `up`, and the kind's metrics follow,
 * with one column per bucket for a histogram. NAN means no value. */
struct table {
    char variant[32], name[NAME_BYTES];
    const struct kind *kind;
    uint32_t first; /* The sample index of its first row. */
    uint32_t rows, row_limit;
    uint32_t columns;
    uint32_t *column; /* The first column of each metric. */
    double *values;
    char (*outcomes)[64]; /* For a route, the label of each of its outcome metrics. */
};

struct openmetrics {
    uint64_t *times_ns;
    uint32_t time_count, time_limit;
    struct table *tables;
    uint32_t table_count, table_limit;
    /* Where the next table search starts, because components usually come in the same order. */
    uint32_t next;
};

struct openmetrics *openmetrics_open(void)
{
    return xcalloc(1, sizeof(struct openmetrics));
}

void openmetrics_close(struct openmetrics *metrics)
{
    for (uint32_t i = 0; metrics && i < metrics->table_count; i++) {
        free(metrics->tables[i].column);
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
    metrics->tables = array_grow(metrics->tables, metrics->table_count, &metrics->table_limit,
                                 sizeof *metrics->tables);
    struct table *table = &metrics->tables[metrics->table_count++];
    *table = (struct table){.kind = kind, .first = metrics->time_count - 1, .columns = 1};
    text_add(&TEXT(table->variant), variant);
    text_add(&TEXT(table->name), name);
    unsigned outcomes = kind->own_metric ? ROUTE_OUTCOMES_MAX : 0;
    table->outcomes = outcomes ? xcalloc(outcomes, sizeof *table->outcomes) : NULL;
    table->column = xcalloc(kind_metric_count(kind) + outcomes + 1u, sizeof *table->column);
    for (unsigned i = 0; i < kind_metric_count(kind) + outcomes; i++) {
        table->column[i] = table->columns;
        table->columns += metric_is_histogram(&kind->metrics[i]) ? BUCKETS : 1;
    }
    return table;
}

static struct table *table_of(struct openmetrics *metrics, const char *variant, const char *name,
                              const struct kind *kind)
{
    for (uint32_t i = 0; i < metrics->table_count; i++) {
        uint32_t at = (metrics->next + i) % metrics->table_count;
        struct table *table = &metrics->tables[at];
        if (table->kind == kind && strcmp(table->name, name) == 0 &&
            strcmp(table->variant, variant) == 0) {
            metrics->next = at + 1;
            return table;
        }
    }
    return table_new(metrics, variant, name, kind);
}

/* Returns the row for the current sample. The rows of any samples that the table missed are
 * filled with NAN. */
static double *row_add(struct openmetrics *metrics, struct table *table)
{
    while (table->first + table->rows < metrics->time_count) {
        table->values = array_grow(table->values, table->rows, &table->row_limit,
                                   table->columns * sizeof *table->values);
        double *row = &table->values[(size_t)table->rows++ * table->columns];
        for (uint32_t i = 0; i < table->columns; i++)
            row[i] = NAN;
    }
    return &table->values[(size_t)(table->rows - 1) * table->columns];
}

static void sample_component_metrics(struct openmetrics *metrics, const char *variant,
                                     struct world *world, uint32_t id)
{
    const struct component *part = component_at(world, id);
    struct exported values[EXPORTED_VALUES_MAX];
    struct table *table = table_of(metrics, variant, part->name, component_kind(world, id));
    double *row = row_add(metrics, table);
    bool is_responding = (part->up && !part->paused) || kind_is_scraped_by_name(table->kind);
    uint32_t count = is_responding ? exporter_values(world, id, values) : 0;
    for (unsigned i = 0; table->outcomes && table->kind->own_metric(world, id, i); i++) {
        text_printf(&TEXT(table->outcomes[i]), "outcome=\"%s\"",
                    table->kind->own_metric(world, id, i));
        for (char *hyphen; (hyphen = strchr(table->outcomes[i], '-'));)
            *hyphen = '_'; /* This matches exported alerts, where a hyphen would be a minus sign. */
    }
    row[0] = count > 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct exported *value = &values[i];
        bool word = table->kind->metrics[value->metric].unit == UNIT_CHOICE;
        row[table->column[value->metric] + (value->bucket ? value->bucket - 1u : 0u)] =
            word ? (double)exporter_word(table->kind, value->metric, (uint64_t)value->value)
                 : value->value;
    }
}

void openmetrics_sample(struct openmetrics *metrics, struct session *session)
{
    metrics->times_ns = array_grow(metrics->times_ns, metrics->time_count, &metrics->time_limit,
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

void openmetrics_rewound(struct openmetrics *metrics, uint64_t time_ns)
{
    while (metrics->time_count && metrics->times_ns[metrics->time_count - 1] > time_ns)
        metrics->time_count--;
    for (uint32_t i = 0; i < metrics->table_count; i++) {
        struct table *table = &metrics->tables[i];
        uint32_t max_rows =
            table->first < metrics->time_count ? metrics->time_count - table->first : 0;
        table->rows = table->rows < max_rows ? table->rows : max_rows;
        table->first = table->rows ? table->first : metrics->time_count;
    }
}

/* --- Writing the file ------------------------------------------------------------------------- */

/* Writes 15 significant digits, or 17 if that is needed to read back the same number. */
static void write_openmetrics_number(FILE *file, double number)
{
    char words[32];
    snprintf(words, sizeof words, "%.15g", number);
    if (strtod(words, NULL) != number)
        snprintf(words, sizeof words, "%.17g", number);
    fputs(words, file);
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
    for (uint32_t row = 0; row < table->rows; row++)
        for (unsigned i = 0; i < (buckets ? buckets : 1); i++) {
            double value = table->values[(size_t)row * table->columns + column + i];
            if (!isnan(value))
                write_openmetrics_sample(file, table, metric, labels, buckets ? i + 1 : 0, value,
                                         metrics->times_ns[table->first + row]);
        }
}

static bool ends_with(const char *words, const char *end)
{
    size_t bytes = strlen(words), last = strlen(end);
    return bytes > last && strcmp(words + bytes - last, end) == 0;
}

/* Writes the TYPE and HELP lines. OpenMetrics requires a counter's name to end with _total, so
 * other counters get the type "unknown". */
static void write_openmetrics_header(FILE *file, const struct metric *row, const char *name)
{
    bool total = ends_with(name, "_total"), histogram = metric_is_histogram(row);
    const char *type = histogram                     ? "histogram"
                       : total                       ? "counter"
                       : row->type == METRIC_COUNTER ? "unknown"
                                                     : "gauge";
    size_t bytes = strlen(name) - (total       ? strlen("_total")
                                   : histogram ? strlen(BUCKET_SUFFIX)
                                               : 0);
    fprintf(file, "# TYPE %.*s %s\n# HELP %.*s ", (int)bytes, name, type, (int)bytes, name);
    for (const char *words = row->en; *words; words++) {
        if (*words == '\\' || *words == '"')
            putc('\\', file);
        putc(*words, file);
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
    *labels = exporter_name_add(name, kind, metric, &known);
    for (unsigned i = 0; i < metric; i++) {
        exporter_name_add(&TEXT(other), kind, i, &known);
        if (strcmp(other, name->at) == 0)
            return false;
    }
    return true;
}

static void write_openmetrics_metric(const struct openmetrics *metrics, FILE *file,
                                     const struct kind *kind, unsigned metric)
{
    const struct metric *row = &kind->metrics[metric];
    char words[160];
    struct text name = TEXT(words);
    const char *labels;
    if (row->unit == UNIT_TEXT || !build_unique_exported_name(kind, metric, &name, &labels))
        return;
    write_openmetrics_header(file, row, words);
    bool is_outcome = metric == kind_metric_count(kind);
    for (const struct table *table = metrics->tables;
         table < metrics->tables + metrics->table_count; table++)
        for (unsigned i = 0; table->kind == kind && i < (is_outcome ? ROUTE_OUTCOMES_MAX : 1); i++)
            write_openmetrics_column(metrics, file, table, table->column[metric + i],
                                     metric_is_histogram(row) ? BUCKETS : 0, words,
                                     is_outcome ? table->outcomes[i] : labels);
}

void openmetrics_write(const struct openmetrics *metrics, FILE *file)
{
    fputs("# TYPE up gauge\n# HELP up 1: its exporter answers\n", file);
    for (uint32_t i = 0; i < metrics->table_count; i++)
        write_openmetrics_column(metrics, file, &metrics->tables[i], 0, 0, "up", NULL);
    for (unsigned id = 1; id < KIND_COUNT; id++) {
        bool any = false;
        for (uint32_t i = 0; i < metrics->table_count; i++)
            any |= metrics->tables[i].kind == catalog[id];
        for (unsigned metric = 0;
             any && metric < kind_metric_count(catalog[id]) + (catalog[id]->own_metric ? 1u : 0u);
             metric++)
            write_openmetrics_metric(metrics, file, catalog[id], metric);
    }
    fputs("# EOF\n", file);
}
