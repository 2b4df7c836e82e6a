/*
 * Prints a sweep as a human-readable table, with a row for each combination of settings and the
 * command that reproduces the worst run.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/sweep/sweep.h"

#include "sim/engine/text_table.h"

#include "lab/base/words/printable.h"

#define NUMBER_COLUMN_WIDTH 11 /* Width of a numeric column. */
#define LINE_BYTES          4096

static const char *const names[SWEEP_SETTINGS] = {"file", "variant", "until", "version"};

/* --- Commands and values ---------------------------------------------------------------------- */

void sweep_append_command(struct text *text, const struct sweep_columns *columns,
                          const struct sweep_run *run)
{
    char *const *labels = run->group->labels;
    char buffer[LINE_BYTES];
    struct text setting = TEXT(buffer);
    text_add(text, "outage run ");
    shell_word_append(text, labels[SWEEP_FILE]);
    text_printf(text, " --seed %" PRIu64, run->seed);
    if (labels[SWEEP_UNTIL][0]) {
        text_add(text, " --until ");
        shell_word_append(text, labels[SWEEP_UNTIL]);
    }
    for (uint32_t i = 0; i < columns->setting_count; i++) {
        text_clear(&setting);
        text_add(&setting, columns->settings[i]);
        text_add_char(&setting, '=');
        text_add(&setting, labels[SWEEP_SETTINGS + i]);
        text_add(text, " --set ");
        shell_word_append(text, buffer);
    }
}

static void append_value(struct text *text, const struct sweep_metric *metric, int64_t number)
{
    const struct value value = {.unit = metric->unit, .number = number};
    if (metric->unit == UNIT_BOOLEAN)
        text_add_i64(text, number);
    else
        value_add_screen(text, &value);
}

/* --- Rows ------------------------------------------------------------------------------------- */

struct table {
    const struct sweep_results *results;
    enum language language;
    /* True for each label whose value differs between rows. */
    bool differs[SWEEP_SETTINGS + SWEEP_SETTINGS_MAX];
};

static const char *label_name(const struct sweep_results *results, uint32_t label)
{
    return label < SWEEP_SETTINGS ? names[label]
                                  : results->columns.settings[label - SWEEP_SETTINGS];
}

/* Appends a setting in the syntax of a .lab file, for example cache.save="60 1000". */
static void append_label(struct text *text, const char *name, const char *value)
{
    const char *quote = !value[0] || strpbrk(value, " #") ? "\"" : "";
    text_printf(text, "%s=%s%s%s", name, quote, value, quote);
}

/* Appends the labels that differ between the rows or, if `differing` is false, the labels that
 * all rows share. */
static void append_labels(struct text *text, const struct table *table,
                          const struct sweep_group *group, bool differing)
{
    for (uint32_t i = 0; i < group->label_count; i++) {
        bool shown = differing || (group->labels[i][0] && i != SWEEP_VARIANT && i != SWEEP_VERSION);
        if (table->differs[i] != differing || !shown)
            continue;
        if (text->used)
            text_add_char(text, ' ');
        if (i == SWEEP_FILE)
            text_add(text, group->labels[i]);
        else
            append_label(text, label_name(table->results, i), group->labels[i]);
    }
    make_printable(text->at);
}

static void append_group_name(struct text_table *out, const struct table *table,
                              const struct sweep_group *group)
{
    char name[LINE_BYTES] = "";
    append_labels(&TEXT(name), table, group, true);
    text_printf(text_table_cell(out), "  %s",
                name[0] ? name : tr(table->language, "all runs", "모든 실행"));
}

/* All metrics share one first column, so it must fit every name. */
static void append_all_names(struct text_table *out, const void *user)
{
    const struct table *table = user;
    for (uint32_t m = 0; m < table->results->columns.metric_count; m++)
        text_table_heading(out, table->results->columns.metrics[m].name);
    for (uint32_t g = 0; g < table->results->group_count; g++) {
        append_group_name(out, table, table->results->groups[g]);
        text_table_end_row(out);
    }
}

/* Each row is printed at once, because a sweep can have more rows than any buffer holds. */
static void flush_table_rows(struct text_table *out)
{
    fputs(out->text->at, stdout);
    text_clear(out->text);
}

static void append_statistics(struct text_table *out, const struct sweep_metric *metric,
                              const struct sweep_statistics *statistics)
{
    text_add_grouped(text_table_cell(out), statistics->runs);
    if (statistics->runs) {
        append_value(text_table_cell(out), metric, statistics->median);
        append_value(text_table_cell(out), metric, statistics->p5);
        append_value(text_table_cell(out), metric, statistics->p95);
        append_value(text_table_cell(out), metric, statistics->worst);
        text_add_u64(text_table_cell(out), statistics->worst_run->seed);
    }
    text_table_end_row(out);
}

static void print_metric(struct text_table *out, const struct table *table, uint32_t m)
{
    const struct sweep_results *results = table->results;
    const struct sweep_metric *metric = &results->columns.metrics[m];
    uint32_t worst;
    struct sweep_statistics *statistics = sweep_group_statistics(results, m, &worst);
    if (statistics[worst].runs) {
        putchar('\n');
        text_add(text_table_cell(out), metric->name);
    }
    if (statistics[worst].runs && sweep_is_constant(results, statistics)) {
        append_value(text_table_cell(out), metric, statistics->worst);
        text_add(text_table_cell(out), tr(out->language, "in every run", "(모든 실행)"));
        text_table_end_row(out);
    } else if (statistics[worst].runs) {
        text_table_heading(out, tr(out->language, "runs\tmedian\tp5\tp95\tworst\tseed",
                                   "실행 횟수\t중앙값\tp5\tp95\t최악\t시드"));
        for (uint32_t g = 0; g < results->group_count; g++) {
            append_group_name(out, table, results->groups[g]);
            append_statistics(out, metric, &statistics[g]);
            flush_table_rows(out);
        }
        text_add(out->text, tr(out->language, "  worst run: ", "  최악의 실행: "));
        sweep_append_command(out->text, &results->columns, statistics[worst].worst_run);
        text_add_char(out->text, '\n');
    }
    flush_table_rows(out);
    free(statistics);
}

void sweep_print_table(const struct sweep_results *results, enum language language)
{
    struct table table = {.results = results, .language = language};
    char lines[4 * LINE_BYTES] = ""; /* This holds a heading and a row with the longest name. */
    struct text text = TEXT(lines);
    struct text_table out = text_table_begin(&text, language);
    const struct text_column number = {.width = NUMBER_COLUMN_WIDTH, .right = true};
    if (!results->run_count)
        return;
    for (uint32_t i = 0; i < SWEEP_SETTINGS + results->columns.setting_count; i++)
        table.differs[i] = sweep_label_differs(results, i);
    TEXT_TABLE_COLUMNS(&out, {.fit = true}, number, number, number, number, number,
                       {.width = NUMBER_COLUMN_WIDTH - 1, .right = true});
    text_table_fit(&out, append_all_names, &table);
    append_labels(&text, &table, results->groups[0], false);
    printf("%s%s%u", lines, text.used ? ": " : "", results->run_count);
    puts(tr(language, results->run_count == 1 ? " run" : " runs", "회 실행"));
    text_clear(&text);
    for (uint32_t m = 0; m < results->columns.metric_count; m++)
        print_metric(&out, &table, m);
}
