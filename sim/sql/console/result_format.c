/* Formats result rows as psql and the mysql client do. */
#include "sim/sql/admin_session.h"
#include "sim/sql/console/internal.h"

#define STARS "***************************"

struct cell {
    char words[CONSOLE_TEXT_BYTES];
    size_t width;
    bool is_number;
};

struct layout {
    size_t widths[CONSOLE_COLUMNS];
    bool right[CONSOLE_COLUMNS];
    size_t widest_name;
};

static void cell_read(struct query *query, unsigned column, struct cell *cell)
{
    struct datum datum;
    struct text text = TEXT_CLEARED(cell->words);
    query_value(query, query->columns.at[column].node, &datum);
    datum_add(query->tell, &text, &datum);
    cell->width = console_width(cell->words, text.used);
    cell->is_number =
        datum.type == DATUM_NUMBER || (datum.type == DATUM_BOOLEAN && query->tell->mysql);
}

static size_t name_width(const struct query *query, unsigned column)
{
    return console_width(query->columns.at[column].name, CONSOLE_NAME_BYTES);
}

/* Computes the column widths. This pass evaluates each value exactly once, so it is also the
 * pass that sends signals. */
static void measure_result_columns(struct query *query, const struct group *groups, uint32_t count,
                                   struct layout *layout)
{
    struct cell cell;
    query->signals = true;
    for (unsigned c = 0; c < query->columns.count; c++) {
        size_t width = name_width(query, c);
        layout->widest_name = width > layout->widest_name ? width : layout->widest_name;
        for (uint32_t i = 0; i < count; i++) {
            query->group = groups[i];
            cell_read(query, c, &cell);
            width = cell.width > width ? cell.width : width;
            layout->right[c] = layout->right[c] || cell.is_number;
        }
        layout->widths[c] = width;
    }
    query->signals = false;
}

static void append_repeated_char(struct text *text, char c, size_t count)
{
    while (count-- != 0)
        text_add_char(text, c);
}

static void rule_add(const struct query *query, const struct layout *layout)
{
    struct text *text = query->tell->answer;
    for (unsigned c = 0; c < query->columns.count; c++) {
        text_add(text, c != 0 || query->tell->mysql ? "+" : "");
        append_repeated_char(text, '-', layout->widths[c] + 2);
    }
    text_add(text, query->tell->mysql ? "+\n" : "\n");
}

static void append_padded_cell(const struct query *query, unsigned column, const char *words,
                               size_t before, size_t after)
{
    struct text *text = query->tell->answer;
    bool last = column + 1 == query->columns.count, mysql = query->tell->mysql;
    text_add(text, column != 0 ? " | " : mysql ? "| " : " ");
    append_repeated_char(text, ' ', before);
    text_add(text, words);
    append_repeated_char(text, ' ', last && !mysql ? 0 : after);
    text_add(text, !last ? "" : mysql ? " |\n" : "\n");
}

static void table_add(struct query *query, const struct group *groups, uint32_t count,
                      const struct layout *layout)
{
    struct cell cell;
    if (query->tell->mysql)
        rule_add(query, layout);
    for (unsigned c = 0; c < query->columns.count; c++) {
        size_t padding = layout->widths[c] - name_width(query, c);
        size_t before = query->tell->mysql ? 0 : padding / 2;
        append_padded_cell(query, c, query->columns.at[c].name, before, padding - before);
    }
    rule_add(query, layout);
    for (uint32_t i = 0; i < count && !query->tell->answer->cut; i++)
        for (unsigned c = 0; c < query->columns.count; c++) {
            query->group = groups[i];
            cell_read(query, c, &cell);
            size_t padding = layout->widths[c] > cell.width ? layout->widths[c] - cell.width : 0;
            append_padded_cell(query, c, cell.words, layout->right[c] ? padding : 0,
                               layout->right[c] ? 0 : padding);
        }
    if (query->tell->mysql)
        rule_add(query, layout);
}

static void vertical_add(struct query *query, const struct group *groups, uint32_t count,
                         const struct layout *layout)
{
    struct text *text = query->tell->answer;
    struct cell cell;
    for (uint32_t i = 0; i < count && !text->cut; i++) {
        text_add(text, STARS " ");
        text_add_u64(text, i + 1u);
        text_add(text, ". row " STARS "\n");
        for (unsigned c = 0; c < query->columns.count; c++) {
            query->group = groups[i];
            cell_read(query, c, &cell);
            append_repeated_char(text, ' ', layout->widest_name - name_width(query, c));
            text_printf(text, "%s: %s\n", query->columns.at[c].name, cell.words);
        }
    }
}

void query_print(struct query *query, const struct group *groups, uint32_t count)
{
    const struct console *tell = query->tell;
    struct layout layout = {0};
    measure_result_columns(query, groups, count, &layout);
    if (tell->own_signal != SQL_FINE)
        admin_session_error_add(tell->answer, tell->world, tell->id,
                                (enum sql_error)tell->own_signal, 0);
    if (tell->failed || tell->own_signal != SQL_FINE)
        return;
    if (tell->mysql && count == 0) {
        text_add(tell->answer, "Empty set\n");
        return;
    }
    (tell->vertical ? vertical_add : table_add)(query, groups, count, &layout);
    text_add(tell->answer, tell->mysql ? "" : "(");
    text_printf(tell->answer, "%u%s%s", count, count == 1 ? " row" : " rows",
                tell->mysql ? " in set\n" : ")\n");
}
