/*
 * A sweep as a table for people: a row for each combination, and the command that opens the worst
 * run.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/search/sweep/sweep.h"

#define CELLS      11 /* of a number */
#define LINE_BYTES 4096

static const char *const names[SWEEP_SETTINGS] = {"file", "variant", "until", "version"};

/* What the table says beside numbers and names. */
enum said { SAID_MEDIAN, SAID_WORST, SAID_SEED, SAID_EACH, SAID_RUNS, SAID_ALL, SAID_COUNT };
static const char *const said[SAID_COUNT][LANGUAGES] = {
    [SAID_MEDIAN] = {"median", "중앙값"}, [SAID_WORST] = {"worst", "최악"},
    [SAID_SEED] = {"seed", "seed"},       [SAID_EACH] = {"in each run", "(모든 실행)"},
    [SAID_RUNS] = {"runs", "실행 횟수"},  [SAID_ALL] = {"all runs", "모든 실행"},
};

/* --- words ------------------------------------------------------------------------------------ */

/* Letters of an East Asian word take two cells each, and three bytes. */
static size_t cells_of(const char *words)
{
    size_t cells = 0;
    for (; *words; words++) {
        unsigned char byte = (unsigned char)*words;
        cells += byte < 0x80 ? 1 : byte >= 0xE0 ? 2 : 0;
    }
    return cells;
}

static void right(struct text *text, const char *words, size_t cells)
{
    for (size_t used = cells_of(words); used < cells; used++)
        text_add_char(text, ' ');
    text_add(text, words);
}

static void left(struct text *text, const char *words, size_t cells)
{
    text_add(text, words);
    for (size_t used = cells_of(words); used < cells; used++)
        text_add_char(text, ' ');
}

/* A word as a shell reads it back. */
static void shell_add(struct text *text, const char *words)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "_./:=,%+@-~";
    if (words[0] && words[0] != '~' && words[strspn(words, plain)] == 0) {
        text_add(text, words);
        return;
    }
    text_add_char(text, '\'');
    for (; *words; words++)
        if (*words == '\'')
            text_add(text, "'\\''");
        else
            text_add_char(text, *words);
    text_add_char(text, '\'');
}

void sweep_command_add(struct text *text, const struct sweep_columns *columns,
                       const struct sweep_run *run)
{
    char *const *labels = run->group->labels;
    char words[LINE_BYTES];
    struct text setting = TEXT(words);
    text_add(text, "outage run ");
    shell_add(text, labels[SWEEP_FILE]);
    text_add(text, " --seed ");
    text_add_u64(text, run->seed);
    if (labels[SWEEP_UNTIL][0]) {
        text_add(text, " --until ");
        shell_add(text, labels[SWEEP_UNTIL]);
    }
    for (uint32_t i = 0; i < columns->setting_count; i++) {
        text_clear(&setting);
        text_add(&setting, columns->settings[i]);
        text_add_char(&setting, '=');
        text_add(&setting, labels[SWEEP_SETTINGS + i]);
        text_add(text, " --set ");
        shell_add(text, words);
    }
}

void sweep_value_add(struct text *text, const struct sweep_metric *metric, int64_t number)
{
    const struct value value = {.unit = metric->unit, .number = number};
    if (metric->unit == UNIT_BOOLEAN)
        text_add_i64(text, number);
    else
        value_add_screen(text, &value);
}

/* --- rows ------------------------------------------------------------------------------------- */

struct table {
    const struct sweep_results *results;
    enum language language;
    bool differs[SWEEP_SETTINGS + SWEEP_SETTINGS_MAX]; /* this label tells the rows apart */
    size_t width;                                      /* of the first column */
};

static const char *label_name(const struct sweep_results *results, uint32_t label)
{
    return label < SWEEP_SETTINGS ? names[label]
                                  : results->columns.settings[label - SWEEP_SETTINGS];
}

/* As the language writes it: cache.save="60 1000". */
static void label_add(struct text *text, const char *name, const char *value)
{
    const char *quote = !value[0] || strpbrk(value, " #") ? "\"" : "";
    text_add(text, name);
    text_add_char(text, '=');
    text_add(text, quote);
    text_add(text, value);
    text_add(text, quote);
}

/* The labels that differ between the rows, or those that all rows share. */
static void labels_add(struct text *text, const struct table *table,
                       const struct sweep_group *group, bool differing)
{
    for (uint32_t i = 0; i < group->label_count; i++) {
        bool told = differing || (group->labels[i][0] && i != SWEEP_VARIANT && i != SWEEP_VERSION);
        if (table->differs[i] != differing || !told)
            continue;
        if (text->used)
            text_add_char(text, ' ');
        if (i == SWEEP_FILE)
            text_add(text, group->labels[i]);
        else
            label_add(text, label_name(table->results, i), group->labels[i]);
    }
}

static void row_name(struct text *text, const struct table *table, const struct sweep_group *group)
{
    text_clear(text);
    labels_add(text, table, group, true);
    if (text->used == 0)
        text_add(text, said[SAID_ALL][table->language]);
}

static void labels_look(struct table *table)
{
    const struct sweep_results *results = table->results;
    char words[LINE_BYTES];
    struct text text = TEXT(words);
    for (uint32_t i = 0; i < SWEEP_SETTINGS + results->columns.setting_count; i++)
        table->differs[i] = sweep_differs(results, i);
    for (uint32_t m = 0; m < results->columns.metric_count; m++) {
        size_t cells = strlen(results->columns.metrics[m].name);
        table->width = cells > table->width ? cells : table->width;
    }
    for (uint32_t g = 0; g < results->group_count; g++) {
        row_name(&text, table, results->groups[g]);
        size_t cells = 2 + cells_of(words);
        table->width = cells > table->width ? cells : table->width;
    }
}

static void number_add(struct text *text, const struct sweep_metric *metric, int64_t number)
{
    char words[64];
    struct text value = TEXT(words);
    text_clear(&value);
    sweep_value_add(&value, metric, number);
    text_add_char(text, ' ');
    right(text, words, CELLS);
}

static void row_put(const struct table *table, const struct sweep_group *group,
                    const struct sweep_metric *metric, const struct sweep_statistics *found)
{
    char words[LINE_BYTES], name[LINE_BYTES];
    struct text text = TEXT(words), label = TEXT(name);
    text_clear(&text);
    row_name(&label, table, group);
    text_add(&text, "  ");
    left(&text, name, table->width - 2);
    text_clear(&label);
    text_add_grouped(&label, found->runs);
    text_add_char(&text, ' ');
    right(&text, name, CELLS);
    if (found->runs) {
        number_add(&text, metric, found->median);
        number_add(&text, metric, found->low);
        number_add(&text, metric, found->high);
        number_add(&text, metric, found->worst);
        text_clear(&label);
        text_add_u64(&label, found->at->seed);
        right(&text, name, CELLS);
    }
    puts(words);
}

static void head_put(const struct table *table, const struct sweep_metric *metric)
{
    char words[LINE_BYTES];
    struct text text = TEXT(words);
    const char *const columns[] = {said[SAID_RUNS][table->language],
                                   said[SAID_MEDIAN][table->language],
                                   "5 %",
                                   "95 %",
                                   said[SAID_WORST][table->language],
                                   NULL};
    text_clear(&text);
    left(&text, metric->name, table->width);
    for (const char *const *column = columns; *column; column++) {
        text_add_char(&text, ' ');
        right(&text, *column, CELLS);
    }
    right(&text, said[SAID_SEED][table->language], CELLS);
    printf("\n%s\n", words);
}

/* One line for a metric that is the same in each run. */
static void same_put(const struct table *table, const struct sweep_metric *metric, int64_t value)
{
    char words[LINE_BYTES];
    struct text text = TEXT(words);
    text_clear(&text);
    left(&text, metric->name, table->width);
    number_add(&text, metric, value);
    printf("\n%s %s\n", words, said[SAID_EACH][table->language]);
}

static void metric_put(const struct table *table, uint32_t m)
{
    const struct sweep_results *results = table->results;
    const struct sweep_metric *metric = &results->columns.metrics[m];
    uint32_t worst;
    char words[LINE_BYTES];
    struct text text = TEXT(words);
    struct sweep_statistics *found = sweep_statistics_of_all(results, m, &worst);
    if (found[worst].runs && sweep_is_constant(results, found)) {
        same_put(table, metric, found->worst);
    } else if (found[worst].runs) {
        head_put(table, metric);
        for (uint32_t g = 0; g < results->group_count; g++)
            row_put(table, results->groups[g], metric, &found[g]);
        text_clear(&text);
        sweep_command_add(&text, &results->columns, found[worst].at);
        printf("  %s: %s\n", said[SAID_WORST][table->language], words);
    }
    free(found);
}

void sweep_table(const struct sweep_results *results, enum language language)
{
    struct table table = {.results = results, .language = language};
    char words[LINE_BYTES];
    struct text text = TEXT(words);
    if (!results->run_count)
        return;
    labels_look(&table);
    text_clear(&text);
    labels_add(&text, &table, results->groups[0], false);
    printf("%s%s%u", words, text.used ? ": " : "", results->run_count);
    puts(language == LANGUAGE_KO ? "번 실행" : results->run_count == 1 ? " run" : " runs");
    for (uint32_t m = 0; m < results->columns.metric_count; m++)
        metric_put(&table, m);
}
