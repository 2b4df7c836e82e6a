/* Lays out and draws a table. */
#include "lab/tui/ui/table.h"

static int heading_rows(const struct canvas *canvas)
{
    return 1 + canvas->large;
}

/* A phone has no room for columns, so it gives each cell of a record a row. Returns 1 for a table
 * with columns. */
static int count_record_rows(const struct canvas *canvas, const struct ui_table *table)
{
    int rows = 0;
    for (int i = 0; i < UI_TABLE_COLUMNS && table->headings[i]; i++)
        rows += !(table->optional_mask & 1u << i);
    return canvas->phone && rows < table->area.rows ? ui_max(1, rows) : 1;
}

void ui_table_window(struct ui_table *table, const struct canvas *canvas, struct rect area,
                     int total, int first)
{
    int rows = ui_min(area.rows - heading_rows(canvas), UI_TABLE_ROWS);
    table->area = area;
    table->total = total;
    table->count = ui_max(0, total > rows ? rows - 1 : total);
    if (count_record_rows(canvas, table) > 1)
        table->count = ui_min(total, rows / count_record_rows(canvas, table));
    if (table->is_selectable)
        first = table->selected - table->count / 2;
    table->first = ui_max(0, ui_min(first, total - table->count));
}

void ui_hidden_rows(struct canvas *canvas, int row, int column, int above, int below,
                    enum language language)
{
    const char *format = tr(language, "%s %d more", "%s %d개 더");
    if (above > 0)
        column = 3 + ui_printf(canvas, row, column, 0, STYLE_MUTED, format, "↑", above);
    if (below > 0)
        ui_printf(canvas, row, column, 0, STYLE_MUTED, format, "↓", below);
}

/* Sets each column's width, which is 0 if the column is left out, and returns the gap. */
static int measure_columns(const struct ui_table *table, int widths[UI_TABLE_COLUMNS])
{
    enum { MIN_GAP = 2, MAX_GAP = 6 };
    int count = 0, spare = table->area.columns - 2 + MIN_GAP;
    for (; count < UI_TABLE_COLUMNS && table->headings[count]; count++) {
        widths[count] = ui_max(1, ui_width(table->headings[count]));
        for (int row = 0; row < table->count; row++)
            widths[count] = ui_max(widths[count], ui_width(table->cells[row][count]));
        spare -= widths[count] + MIN_GAP;
    }
    for (int i = count - 1; i >= 0 && spare < 0; i--)
        if (table->optional_mask & 1u << i) {
            spare += widths[i] + MIN_GAP;
            widths[i] = 0;
        }
    for (; spare < 0; spare++) {
        int widest = 0;
        for (int i = 1; i < count; i++)
            widest = widths[i] > widths[widest] ? i : widest;
        widths[widest]--;
    }
    return ui_min(MAX_GAP, MIN_GAP + spare / ui_max(1, count));
}

static void draw_table_record(struct canvas *canvas, struct rect area, const struct ui_table *table,
                              int index)
{
    const int end = area.column + area.columns, steps = table->first + index - table->selected;
    if (table->is_selectable && steps == 0)
        ui_selection(canvas, area);

    ui_heading(canvas, area.row, area.column + 2, area.columns - 2, table->cells[index][0], NULL);
    for (int i = 1, row = area.row + 1; i < UI_TABLE_COLUMNS && table->headings[i]; i++) {
        if (table->optional_mask & 1u << i)
            continue;
        const int column =
            ui_text_ellipsis(canvas, row, area.column + 2, end, STYLE_MUTED, table->headings[i]);
        const char *cell = table->cells[index][i];
        ui_text_ellipsis(canvas, row++, ui_max(column + 1, end - ui_width(cell)), end, STYLE_TEXT,
                         cell);
    }
    if (table->is_selectable)
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns, spot_row(steps));
}

static int draw_table_records(struct canvas *canvas, const struct ui_table *table)
{
    struct rect area = table->area;
    area.rows = count_record_rows(canvas, table);
    for (int i = 0; i < table->count; i++, area.row += area.rows)
        draw_table_record(canvas, area, table, i);

    ui_hidden_rows(canvas, area.row, area.column + 2, table->first,
                   table->total - table->first - table->count, table->language);
    return area.row + (table->count < table->total);
}

int ui_table(struct canvas *canvas, const struct ui_table *table)
{
    struct rect area = table->area;
    if (area.rows <= heading_rows(canvas))
        return area.row;
    if (count_record_rows(canvas, table) > 1)
        return draw_table_records(canvas, table);

    int widths[UI_TABLE_COLUMNS] = {0}, gap = measure_columns(table, widths);
    int top = area.row + heading_rows(canvas);
    if (canvas->large)
        ui_rule(canvas, area.row + 1, area.column, area.columns);
    for (int i = -1; i < table->count; i++) {
        const char *const *cells = i < 0 ? table->headings : table->cells[i];
        int row = i < 0 ? area.row : top + i, column = area.column + 2;
        int selection_offset = table->first + i - table->selected;
        if (i >= 0 && table->is_selectable && selection_offset == 0)
            ui_selection(canvas, (struct rect){row, area.column, 1, area.columns});
        for (int k = 0; k < UI_TABLE_COLUMNS; k++) {
            if (widths[k] <= 0)
                continue;
            int indent =
                table->right_aligned_mask & 1u << k ? ui_max(0, widths[k] - ui_width(cells[k])) : 0;
            ui_text_ellipsis(canvas, row, column + indent, column + widths[k],
                             i < 0 ? STYLE_MUTED : STYLE_TEXT, cells[k]);
            column += widths[k] + gap;
        }
        if (i >= 0 && table->is_selectable)
            canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(selection_offset));
    }
    ui_hidden_rows(canvas, top + table->count, area.column + 2, table->first,
                   table->total - table->first - table->count, table->language);
    return top + table->count + (table->count < table->total);
}
