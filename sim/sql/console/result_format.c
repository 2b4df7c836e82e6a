/* Formats result rows as psql and the mysql client do. */
#include "sim/sql/admin_session.h"
#include "sim/sql/console/internal.h"

#define STARS "***************************"

struct cell {
    char text[CONSOLE_TEXT_BYTES];
    size_t width;
    bool is_number;
};

struct layout {
    size_t widths[CONSOLE_COLUMNS];
    bool align_right[CONSOLE_COLUMNS];
    size_t widest_name;
};

static void read_cell(struct query *query, unsigned column, struct cell *cell)
{
    struct datum datum;
    struct text text = TEXT_CLEARED(cell->text);
    query_evaluate(query, query->columns.items[column].node, &datum);
    datum_append(query->console, &text, &datum);
    cell->width = console_width(cell->text, text.used);
    cell->is_number =
        datum.type == DATUM_NUMBER || (datum.type == DATUM_BOOLEAN && query->console->mysql);
}

static size_t name_width(const struct query *query, unsigned column)
{
    return console_width(query->columns.items[column].name, CONSOLE_NAME_BYTES);
}

/* Computes the column widths. This pass evaluates each value exactly once, so it is also the
 * pass that sends signals. */
static void measure_result_columns(struct query *query, const struct group *groups, uint32_t count,
                                   struct layout *layout)
{
    struct cell cell;
    query->sends_signals = true;
    for (unsigned c = 0; c < query->columns.count; c++) {
        size_t width = name_width(query, c);
        layout->widest_name = width > layout->widest_name ? width : layout->widest_name;
        for (uint32_t i = 0; i < count; i++) {
            query->group = groups[i];
            read_cell(query, c, &cell);
            width = cell.width > width ? cell.width : width;
            layout->align_right[c] = layout->align_right[c] || cell.is_number;
        }
        layout->widths[c] = width;
    }
    query->sends_signals = false;
}

static void append_repeated_char(struct text *text, char c, size_t count)
{
    while (count-- != 0)
        text_add_char(text, c);
}

static void append_separator(const struct query *query, const struct layout *layout)
{
    struct text *text = query->console->output;
    for (unsigned c = 0; c < query->columns.count; c++) {
        text_add(text, c != 0 || query->console->mysql ? "+" : "");
        append_repeated_char(text, '-', layout->widths[c] + 2);
    }
    text_add(text, query->console->mysql ? "+\n" : "\n");
}

static void append_padded_cell(const struct query *query, unsigned column, const char *value,
                               size_t before, size_t after)
{
    struct text *text = query->console->output;
    bool last = column + 1 == query->columns.count, mysql = query->console->mysql;
    text_add(text, column != 0 ? " | " : mysql ? "| " : " ");
    append_repeated_char(text, ' ', before);
    text_add(text, value);
    append_repeated_char(text, ' ', last && !mysql ? 0 : after);
    text_add(text, !last ? "" : mysql ? " |\n" : "\n");
}

static void append_table(struct query *query, const struct group *groups, uint32_t count,
                         const struct layout *layout)
{
    struct cell cell;
    if (query->console->mysql)
        append_separator(query, layout);
    for (unsigned c = 0; c < query->columns.count; c++) {
        size_t padding = layout->widths[c] - name_width(query, c);
        size_t before = query->console->mysql ? 0 : padding / 2;
        append_padded_cell(query, c, query->columns.items[c].name, before, padding - before);
    }
    append_separator(query, layout);
    for (uint32_t i = 0; i < count && !query->console->output->cut; i++)
        for (unsigned c = 0; c < query->columns.count; c++) {
            query->group = groups[i];
            read_cell(query, c, &cell);
            size_t padding = layout->widths[c] > cell.width ? layout->widths[c] - cell.width : 0;
            append_padded_cell(query, c, cell.text, layout->align_right[c] ? padding : 0,
                               layout->align_right[c] ? 0 : padding);
        }
    if (query->console->mysql)
        append_separator(query, layout);
}

static void append_vertical(struct query *query, const struct group *groups, uint32_t count,
                            const struct layout *layout)
{
    struct text *text = query->console->output;
    struct cell cell;
    for (uint32_t i = 0; i < count && !text->cut; i++) {
        text_add(text, STARS " ");
        text_add_u64(text, i + 1u);
        text_add(text, ". row " STARS "\n");
        for (unsigned c = 0; c < query->columns.count; c++) {
            query->group = groups[i];
            read_cell(query, c, &cell);
            append_repeated_char(text, ' ', layout->widest_name - name_width(query, c));
            text_printf(text, "%s: %s\n", query->columns.items[c].name, cell.text);
        }
    }
}

void query_print(struct query *query, const struct group *groups, uint32_t count)
{
    const struct console *console = query->console;
    struct layout layout = {0};
    measure_result_columns(query, groups, count, &layout);
    if (console->self_signal != SQL_NO_ERROR)
        admin_session_append_error(console->output, console->world, console->id,
                                   (enum sql_error)console->self_signal, 0);
    if (console->failed || console->self_signal != SQL_NO_ERROR)
        return;
    if (console->mysql && count == 0) {
        text_add(console->output, "Empty set\n");
        return;
    }
    (console->vertical ? append_vertical : append_table)(query, groups, count, &layout);
    text_add(console->output, console->mysql ? "" : "(");
    text_printf(console->output, "%u%s%s", count, count == 1 ? " row" : " rows",
                console->mysql ? " in set\n" : ")\n");
}
