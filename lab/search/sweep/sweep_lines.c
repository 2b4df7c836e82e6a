/*
 * Writes a sweep's runs as CSV lines, and reads them back.
 *
 * Each line is self-describing: its last cell names the settings and metrics that it holds, with
 * their units, so that lines can be joined, sorted and split without their header.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/printable.h"
#include "lab/search/sweep/sweep.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "lab/output/export/document.h"
#include "lab/session/snapshot/metric_name.h"

#define FIRST       "file,variant,until,combination,seed"
#define LAST        "expects_failed,error,digest,version,columns"
#define FIRST_CELLS 5
#define LAST_CELLS  5
#define CELLS_MAX   (FIRST_CELLS + SWEEP_SETTINGS_MAX + SWEEP_METRICS_MAX + LAST_CELLS)

/* The units that a numeric metric can have. They are matched by unit_name(). */
static const enum unit units[] = {UNIT_COUNT,   UNIT_DURATION, UNIT_SIZE,
                                  UNIT_PERCENT, UNIT_BOOLEAN,  UNIT_PER_SECOND,
                                  UNIT_FACTOR,  UNIT_UNIXTIME, UNIT_DOLLARS};

/* `outage merge` has no world, so it looks a metric up by name alone. Where that would reverse the
 * order of the runs, the unit is followed by + if more is better and by - if it is worse. */
static const char *direction_suffix(const struct sweep_metric *metric)
{
    bool is_benefit = metric->sense == SENSE_BENEFIT;
    if (is_benefit == (metric_name_of(metric->name).sense == SENSE_BENEFIT))
        return "";
    return is_benefit ? "+" : "-";
}

static unsigned decimals_of(const struct sweep_metric *metric)
{
    if (metric->unit == UNIT_DOLLARS)
        return 2;
    return metric->unit == UNIT_PERCENT ? 3 : 0;
}

/* --- Writing ---------------------------------------------------------------------------------- */

void sweep_write_csv_header(FILE *file, const struct sweep_columns *columns)
{
    fputs(FIRST, file);
    for (uint32_t i = 0; i < columns->setting_count; i++) {
        putc(',', file);
        document_csv_words(file, columns->settings[i]);
    }
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        putc(',', file);
        document_csv_words(file, columns->metrics[i].name);
    }
    fputs("," LAST "\n", file);
}

/* Writes the `columns` cell, with the settings first: "cache.appendfsync=
 * orders.acked_lost:count". */
static void write_columns_cell(FILE *to, const struct sweep_columns *columns)
{
    char *cell;
    size_t bytes;
    FILE *file = or_abort(open_memstream(&cell, &bytes));
    for (uint32_t i = 0; i < columns->setting_count; i++)
        fprintf(file, "%s= ", columns->settings[i]);
    for (uint32_t i = 0; i < columns->metric_count; i++)
        fprintf(file, "%s%s:%s%s", i ? " " : "", columns->metrics[i].name,
                unit_name(columns->metrics[i].unit), direction_suffix(&columns->metrics[i]));
    if (fclose(file) != 0)
        abort();
    document_csv_words(to, cell);
    free(cell);
}

static void write_csv_value(FILE *file, const struct sweep_metric *metric, int64_t number)
{
    char words[32];
    struct text text = TEXT_CLEARED(words);
    if (number != SWEEP_NO_VALUE)
        text_add_decimal(&text, number, decimals_of(metric));
    fputs(words, file);
}

void sweep_write_csv_line(FILE *file, const struct sweep_columns *columns,
                          const struct sweep_run *run)
{
    const struct sweep_group *group = run->group;
    for (unsigned i = SWEEP_FILE; i <= SWEEP_UNTIL; i++) {
        document_csv_words(file, group->labels[i]);
        putc(',', file);
    }
    fprintf(file, "%" PRIu32 ",%" PRIu64 ",", group->number, run->seed);
    for (uint32_t i = 0; i < columns->setting_count; i++) {
        document_csv_words(file, group->labels[SWEEP_SETTINGS + i]);
        putc(',', file);
    }
    for (uint32_t i = 0; i < columns->metric_count; i++) {
        write_csv_value(file, &columns->metrics[i], run->values[i]);
        putc(',', file);
    }
    fprintf(file, "%" PRIu32 ",", run->expects_failed);
    document_csv_words(file, run->error ? run->error : "");
    fprintf(file, ",%016" PRIx64 ",", run->digest);
    document_csv_words(file, group->labels[SWEEP_VERSION]);
    putc(',', file);
    write_columns_cell(file, columns);
    putc('\n', file);
}

/* --- Reading ---------------------------------------------------------------------------------- */

/* Splits the line into cells in place. Returns their number, or 0 if a quote is not closed or
 * there are too many. */
static uint32_t split_csv_cells(char *line, char *cells[CELLS_MAX])
{
    uint32_t count = 0;
    char *from = line, *to;
    for (;;) {
        if (count == CELLS_MAX)
            return 0;
        cells[count++] = to = from;
        bool quoted = *from == '"';
        from += quoted;
        while (*from && (quoted || *from != ',')) {
            if (quoted && *from == '"' && *++from != '"') {
                quoted = false;
                continue;
            }
            *to++ = *from++;
        }
        bool more = *from == ',';
        *to = 0;
        cells[count - 1] = document_csv_unescape(cells[count - 1]);
        if (quoted)
            return 0;
        if (!more)
            return count;
        from++;
    }
}

static bool metric_read_name(struct sweep_metric *metric, const char *word, size_t bytes)
{
    const char *colon = NULL; /* The last colon. */
    for (size_t i = 0; i < bytes; i++)
        if (word[i] == ':')
            colon = word + i;
    if (!colon || colon == word || (size_t)(colon - word) >= sizeof metric->name)
        return false;
    size_t unit_length = bytes - (size_t)(colon + 1 - word);
    memcpy(metric->name, word, (size_t)(colon - word));
    metric->sense = metric_name_of(make_printable(metric->name)).sense;
    if (colon[unit_length] == '+' || colon[unit_length] == '-')
        metric->sense = colon[unit_length--] == '+' ? SENSE_BENEFIT : SENSE_NEUTRAL;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        const char *name = unit_name(units[i]);
        metric->unit = units[i];
        if (strlen(name) == unit_length && memcmp(name, colon + 1, unit_length) == 0)
            return true;
    }
    return false;
}

/* Parses the last cell of a line, which names its columns. */
static bool columns_read(struct sweep_columns *columns, const char *words)
{
    while (*words) {
        size_t bytes = strcspn(words, " ");
        if (bytes > 1 && words[bytes - 1] == '=' && columns->setting_count < SWEEP_SETTINGS_MAX &&
            !columns->metric_count)
            columns->settings[columns->setting_count++] = sweep_copy_string(words, bytes - 1);
        else if (columns->metric_count == SWEEP_METRICS_MAX ||
                 !metric_read_name(&columns->metrics[columns->metric_count++], words, bytes))
            return false;
        words += bytes + (words[bytes] == ' ');
    }
    return columns->metric_count > 0;
}

static bool number_read(const char *words, int base, uint64_t *number)
{
    char *end;
    *number = strtoull(words, &end, base);
    return words[0] >= '0' && words[0] <= (base == 16 ? 'f' : '9') && *end == 0;
}

/* Parses a fixed-point value. For a percentage, "99.5" becomes 99500. */
static bool value_read(const char *words, const struct sweep_metric *metric, int64_t *number)
{
    unsigned decimals = decimals_of(metric);
    bool negative = *words == '-', point = false, digit = false;
    uint64_t sum = 0;
    *number = SWEEP_NO_VALUE;
    if (!*words)
        return true;
    for (words += negative; *words; words++) {
        if (*words == '.' && !point && decimals) {
            point = true;
            continue;
        }
        if (*words < '0' || *words > '9' || (point && decimals == 0) || sum > INT64_MAX / 10 - 9)
            return false;
        sum = sum * 10 + (uint64_t)(*words - '0');
        decimals -= point;
        digit = true;
    }
    while (decimals-- > 0)
        sum *= 10;
    *number = negative ? -(int64_t)sum : (int64_t)sum;
    return digit;
}

static struct sweep_run *run_read(struct sweep_results *results, char *const *cells)
{
    const struct sweep_columns *columns = &results->columns;
    const char *labels[SWEEP_SETTINGS + SWEEP_SETTINGS_MAX];
    char *const *values = cells + FIRST_CELLS + columns->setting_count;
    char *const *last = values + columns->metric_count; /* expects_failed, error, digest, version */
    uint64_t number, failed;
    struct sweep_run *run = sweep_run_new(columns);
    bool valid = number_read(cells[3], 10, &number) && number <= UINT32_MAX &&
                 number_read(cells[4], 10, &run->seed) && number_read(last[0], 10, &failed) &&
                 failed <= UINT32_MAX && strlen(last[2]) == 16 &&
                 number_read(last[2], 16, &run->digest);
    for (uint32_t i = 0; valid && i < columns->metric_count; i++)
        valid = value_read(values[i], &columns->metrics[i], &run->values[i]);
    if (!valid) {
        sweep_run_free(run);
        return NULL;
    }
    run->expects_failed = (uint32_t)failed;
    run->error = last[1][0] ? sweep_copy_string(last[1], strlen(last[1])) : NULL;
    for (unsigned i = SWEEP_FILE; i <= SWEEP_UNTIL; i++)
        labels[i] = cells[i];
    labels[SWEEP_VERSION] = last[3];
    for (uint32_t i = 0; i < columns->setting_count; i++)
        labels[SWEEP_SETTINGS + i] = cells[FIRST_CELLS + i];
    run->group = sweep_group(results, (uint32_t)number, labels);
    return run;
}

static bool is_same_columns(const struct sweep_columns *a, const struct sweep_columns *b)
{
    if (a->setting_count != b->setting_count || a->metric_count != b->metric_count)
        return false;
    for (uint32_t i = 0; i < a->setting_count; i++)
        if (strcmp(a->settings[i], b->settings[i]) != 0)
            return false;
    for (uint32_t i = 0; i < a->metric_count; i++)
        if (strcmp(a->metrics[i].name, b->metrics[i].name) != 0 ||
            a->metrics[i].unit != b->metrics[i].unit)
            return false;
    return true;
}

static bool line_read(struct sweep_results *results, char *line, struct error *error)
{
    char *cells[CELLS_MAX];
    uint32_t count = split_csv_cells(line, cells);
    struct sweep_columns columns = {0};
    bool valid = count > FIRST_CELLS + LAST_CELLS && columns_read(&columns, cells[count - 1]) &&
                 count == FIRST_CELLS + LAST_CELLS + columns.setting_count + columns.metric_count;
    bool first = results->columns.metric_count == 0;
    bool same = first || is_same_columns(&columns, &results->columns);
    if (valid && first) {
        results->columns = columns;
    } else {
        for (uint32_t i = 0; i < columns.setting_count; i++)
            free(columns.settings[i]);
    }
    if (valid && !same)
        return error_set(error, ERROR_SWEEP_COLUMNS, 0, NULL);
    struct sweep_run *run = valid ? run_read(results, cells) : NULL;
    if (run)
        sweep_add_run(results, run);
    else
        error_set(error, ERROR_SWEEP_LINE, 0, NULL);
    return run != NULL;
}

static bool has_open_quote(const char *text)
{
    bool is_open = false;
    for (; (text = strchr(text, '"')) != NULL; text++)
        is_open = !is_open;
    return is_open;
}

/* Reads like getline, but continues while a quoted cell contains a line break. */
static ssize_t record_read(char **record, size_t *room, FILE *file, uint32_t *lines)
{
    char *line = NULL;
    size_t line_room = 0;
    ssize_t bytes = getline(record, room, file), more;
    bool is_open = bytes > 0 && has_open_quote(*record);
    for (*lines = 1; is_open && (more = getline(&line, &line_room, file)) > 0; ++*lines) {
        if ((size_t)(bytes + more) >= *room)
            *record = xrealloc(*record, *room = 2 * (size_t)(bytes + more));
        memcpy(*record + bytes, line, (size_t)more + 1);
        bytes += more;
        is_open = !has_open_quote(line);
    }
    free(line);
    return bytes;
}

bool sweep_lines_read(struct sweep_results *results, FILE *file, struct error *error)
{
    char *line = NULL;
    size_t room = 0;
    ssize_t bytes;
    uint32_t number = 0, next = 1, lines;
    bool valid = true;
    while (valid && (bytes = record_read(&line, &room, file, &lines)) > 0) {
        char *at = line;
        number = next;
        next += lines;
        while (bytes > 0 && (line[bytes - 1] == '\n' || line[bytes - 1] == '\r'))
            line[--bytes] = 0;
        if (number == 1 && strncmp(at, "\xEF\xBB\xBF", 3) == 0)
            at += 3; /* Skip the byte order mark. */
        if (*at && strncmp(at, FIRST ",", strlen(FIRST) + 1) != 0)
            valid = line_read(results, at, error);
    }
    free(line);
    error->line = number;
    error->column = 1;
    return valid;
}
