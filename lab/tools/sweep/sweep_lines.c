/*
 * Writes a sweep's runs as CSV lines, and reads them back.
 *
 * Each line is self-describing: its last cell names the settings and metrics that it holds, with
 * their units, so that lines can be joined, sorted and split without their header.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/printable.h"
#include "lab/tools/sweep/sweep.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "lab/output/export/document.h"
#include "lab/session/snapshot/metric_name.h"

#define FIRST          "file,variant,until,combination,seed"
#define LAST           "expects_failed,error,digest,version,columns"
#define LEADING_CELLS  5
#define TRAILING_CELLS 5
#define CELLS_MAX      (LEADING_CELLS + SWEEP_SETTINGS_MAX + SWEEP_METRICS_MAX + TRAILING_CELLS)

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
    char buffer[32];
    struct text text = TEXT_CLEARED(buffer);
    if (number != SWEEP_NO_VALUE)
        text_add_decimal(&text, number, decimals_of(metric));
    fputs(buffer, file);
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

static bool parse_metric_column(struct sweep_metric *metric, const char *word, size_t bytes)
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
static bool parse_columns(struct sweep_columns *columns, const char *text)
{
    while (*text) {
        size_t bytes = strcspn(text, " ");
        if (bytes > 1 && text[bytes - 1] == '=' && columns->setting_count < SWEEP_SETTINGS_MAX &&
            !columns->metric_count)
            columns->settings[columns->setting_count++] = sweep_copy_string(text, bytes - 1);
        else if (columns->metric_count == SWEEP_METRICS_MAX ||
                 !parse_metric_column(&columns->metrics[columns->metric_count++], text, bytes))
            return false;
        text += bytes + (text[bytes] == ' ');
    }
    return columns->metric_count > 0;
}

static bool number_read(const char *text, int base, uint64_t *number)
{
    char *end;
    *number = strtoull(text, &end, base);
    return text[0] >= '0' && text[0] <= (base == 16 ? 'f' : '9') && *end == 0;
}

/* Parses a fixed-point value. For a percentage, "99.5" becomes 99500. */
static bool parse_value(const char *text, const struct sweep_metric *metric, int64_t *number)
{
    unsigned decimals = decimals_of(metric);
    bool negative = *text == '-', has_point = false, has_digit = false;
    uint64_t sum = 0;
    *number = SWEEP_NO_VALUE;
    if (!*text)
        return true;
    for (text += negative; *text; text++) {
        if (*text == '.' && !has_point && decimals) {
            has_point = true;
            continue;
        }
        if (*text < '0' || *text > '9' || (has_point && decimals == 0) || sum > INT64_MAX / 10 - 9)
            return false;
        sum = sum * 10 + (uint64_t)(*text - '0');
        decimals -= has_point;
        has_digit = true;
    }
    while (decimals-- > 0)
        sum *= 10;
    *number = negative ? -(int64_t)sum : (int64_t)sum;
    return has_digit;
}

static struct sweep_run *parse_run(struct sweep_results *results, char *const *cells)
{
    const struct sweep_columns *columns = &results->columns;
    const char *labels[SWEEP_SETTINGS + SWEEP_SETTINGS_MAX];
    char *const *values = cells + LEADING_CELLS + columns->setting_count;
    char *const *trailing =
        values + columns->metric_count; /* expects_failed, error, digest, version */
    uint64_t number, failed;
    struct sweep_run *run = sweep_run_new(columns);
    bool valid = number_read(cells[3], 10, &number) && number <= UINT32_MAX &&
                 number_read(cells[4], 10, &run->seed) && number_read(trailing[0], 10, &failed) &&
                 failed <= UINT32_MAX && strlen(trailing[2]) == 16 &&
                 number_read(trailing[2], 16, &run->digest);
    for (uint32_t i = 0; valid && i < columns->metric_count; i++)
        valid = parse_value(values[i], &columns->metrics[i], &run->values[i]);
    if (!valid) {
        sweep_run_free(run);
        return NULL;
    }
    run->expects_failed = (uint32_t)failed;
    run->error = trailing[1][0] ? sweep_copy_string(trailing[1], strlen(trailing[1])) : NULL;
    for (unsigned i = SWEEP_FILE; i <= SWEEP_UNTIL; i++)
        labels[i] = cells[i];
    labels[SWEEP_VERSION] = trailing[3];
    for (uint32_t i = 0; i < columns->setting_count; i++)
        labels[SWEEP_SETTINGS + i] = cells[LEADING_CELLS + i];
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
    bool valid =
        count > LEADING_CELLS + TRAILING_CELLS && parse_columns(&columns, cells[count - 1]) &&
        count == LEADING_CELLS + TRAILING_CELLS + columns.setting_count + columns.metric_count;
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
    struct sweep_run *run = valid ? parse_run(results, cells) : NULL;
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
static ssize_t record_read(char **record, size_t *capacity, FILE *file, uint32_t *lines)
{
    char *line = NULL;
    size_t line_capacity = 0;
    ssize_t bytes = getline(record, capacity, file), more;
    bool is_open = bytes > 0 && has_open_quote(*record);
    for (*lines = 1; is_open && (more = getline(&line, &line_capacity, file)) > 0; ++*lines) {
        if ((size_t)(bytes + more) >= *capacity)
            *record = xrealloc(*record, *capacity = 2 * (size_t)(bytes + more));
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
    size_t capacity = 0;
    ssize_t bytes;
    uint32_t number = 0, next = 1, lines;
    bool valid = true;
    while (valid && (bytes = record_read(&line, &capacity, file, &lines)) > 0) {
        char *at = line;
        number = next;
        next += lines;
        while (bytes > 0 && (line[bytes - 1] == '\n' || line[bytes - 1] == '\r'))
            line[--bytes] = 0;
        if (number == 1 && strncmp(at, "\xEF\xBB\xBF", 3) == 0)
            at += 3; /* Skip the byte order mark. */
        if (memchr(line, 0, (size_t)bytes))
            valid = error_set(error, ERROR_ZERO_BYTE, 0, NULL);
        else if (*at && strncmp(at, FIRST ",", strlen(FIRST) + 1) != 0)
            valid = line_read(results, at, error);
    }
    free(line);
    error->line = number;
    error->column = 1;
    return valid;
}
