/* Rows and columns.  The columns are boxes, so that none covers another and no number is cut. */
#include "lab/tui/widgets/table.h"

static bool has_heading(const struct table *table)
{
    for (int i = 0; i < TABLE_COLUMNS; i++)
        if (table->columns[i].title)
            return true;
    return false;
}

int table_rows(const struct table *table)
{
    return table->count + has_heading(table);
}

/* Of all rows, also those out of sight: columns stand still while the table scrolls. */
static struct share share_of(const struct table *table, int column)
{
    struct share share = table->columns[column].share;
    const char *title = table->columns[column].title;
    int widest = title ? canvas_width(title) : 0;
    for (int i = 0; i < table->count; i++) {
        const struct entry *entry = &table->rows[i].at[column];
        int width = entry->words && !entry->runs_on ? canvas_width(entry->words) : 0;
        widest = width > widest ? width : widest;
    }
    share.wish = share.wish > widest ? share.wish : widest;
    if (!share.least || (share.least > share.wish && !share.weight))
        share.least = widest;
    return share;
}

/* A column without words or share takes no room. */
static void lay(const struct table *table, int columns, struct area areas[TABLE_COLUMNS])
{
    struct box boxes[1 + TABLE_COLUMNS] = {{.across = true}};
    struct area laid[1 + TABLE_COLUMNS];
    int count = 1, wished = 0, place[TABLE_COLUMNS];
    for (int i = 0; i < TABLE_COLUMNS; i++) {
        struct share share = share_of(table, i);
        place[i] = share.least || share.wish || share.weight ? count : 0;
        if (!place[i])
            continue;
        boxes[count++] = (struct box){.rank = table->columns[i].rank, .columns = share};
        wished += (share.wish > share.least ? share.wish : share.least) + 2;
    }
    boxes[0].gap = wished - 2 <= columns && !table->tight ? 2 : 1;
    boxes_lay(boxes, count, 1, columns, laid);
    for (int i = 0, end = 0; i < TABLE_COLUMNS; i++) {
        areas[i] = place[i] ? laid[place[i]] : (struct area){.at = {0, end}};
        end = areas[i].size[1] ? areas[i].at[1] + areas[i].size[1] + boxes[0].gap : end;
    }
}

static void draw_entry(struct canvas *canvas, int row, const struct area *area, bool right,
                       const struct entry *entry)
{
    int column = area->at[1], columns = entry->runs_on ? canvas->columns - column : area->size[1];
    struct canvas part;
    if (columns < 1)
        return;
    if (entry->words) {
        int spare = right && !entry->runs_on ? columns - canvas_width(entry->words) : 0;
        canvas_write(canvas, row, column + (spare > 0 ? spare : 0), column + columns, entry->style,
                     entry->words);
    } else if (entry->draw && entry->what && canvas_init(&part, 1, columns)) {
        part.ascii = canvas->ascii;
        entry->draw(&part, entry->what);
        canvas_paste(canvas, row, column, &part);
        canvas_release(&part);
    }
}

static void draw_row(struct canvas *canvas, int row, const struct table *table,
                     const struct area *areas, int at)
{
    for (int i = 0; i < TABLE_COLUMNS; i++) {
        const struct entry title = {.words = table->columns[i].title, .style = STYLE_DIM};
        const struct entry *entry = at < 0 ? &title : &table->rows[at].at[i];
        draw_entry(canvas, row, &areas[i], table->columns[i].right, entry);
        if (entry->runs_on)
            break;
    }
    if (at >= 0 && table->rows[at].spot.kind)
        canvas_spot(canvas, row, 0, 1, canvas->columns, table->rows[at].spot);
}

static struct window window_of(const struct table *table, int count, int rows)
{
    struct window window = window_around(count, rows, table->place);
    if (table->quiet && rows > 0 && count > rows) {
        window.count = rows;
        window.first -= window.first + rows > count;
    }
    int over = count - window.count, place = table->place < over ? table->place : over;
    if (table->moves != TABLE_FOLLOWS)
        window.first = table->moves == TABLE_SCROLLS ? place : over - place;
    return window;
}

void table_draw(struct canvas *canvas, const void *what)
{
    const struct table *table = what;
    struct area areas[TABLE_COLUMNS];
    int row = 0, count = table->count - table->head - table->foot;
    lay(table, canvas->columns, areas);
    if (has_heading(table) && (canvas->rows > 1 || !table->count))
        draw_row(canvas, row++, table, areas, -1);
    for (int i = 0; i < table->head; i++)
        draw_row(canvas, row++, table, areas, i);
    int rows = canvas->rows - row - table->foot;
    const struct window window = window_of(table, count, rows);
    if (table->moves != TABLE_FOLLOWS)
        canvas_scrolls(canvas, count, window.count);
    for (int i = 0; i < window.count; i++)
        draw_row(canvas, row++, table, areas, table->head + window.first + i);
    if (window.count < count && window.count < rows) {
        int column = window_rest_draw(canvas, row, window, count);
        canvas_write(canvas, row++, column, 0, STYLE_DIM, table->more ? table->more : "");
    }
    for (int i = table->head + count; i < table->count; i++)
        draw_row(canvas, row++, table, areas, i);
}
