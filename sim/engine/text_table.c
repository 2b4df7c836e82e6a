/*
 * Formats human-readable tables. Each cell is written in place and padded when the next one starts.
 */
#include "sim/engine/text_table.h"

#include <assert.h>
#include <string.h>

#define NOTICE_BYTES 80 /* This holds the notice in either language, with any count. */

static void truncate_text(struct text *text, size_t used)
{
    text->used = used;
    text->at[used] = 0;
}

static bool notice_fits(const struct text *text, size_t offset)
{
    return text->bytes - offset > NOTICE_BYTES;
}

struct text_table text_table_begin(struct text *text, enum language language)
{
    return (struct text_table){.text = text, .language = language, .cut_offset = text->used};
}

void text_table_columns(struct text_table *table, const struct text_column *columns, size_t count)
{
    assert(count > 0 && count <= TEXT_TABLE_MAX_COLUMNS && table->cell_count == 0);
    for (size_t i = 0; i < TEXT_TABLE_MAX_COLUMNS; i++)
        table->columns[i] = columns[i < count ? i : count - 1];
}

void text_table_fit(struct text_table *table,
                    void (*append_rows)(struct text_table *table, const void *user),
                    const void *user)
{
    struct text saved = *table->text;
    table->measuring = true;
    append_rows(table, user);
    table->measuring = false;
    truncate_text(table->text, saved.used);
    table->text->cut = saved.cut;
}

static struct text_column *column_at(struct text_table *table, unsigned index)
{
    return &table->columns[index < TEXT_TABLE_MAX_COLUMNS ? index : TEXT_TABLE_MAX_COLUMNS - 1];
}

/* Aligns the current cell.  The last cell of a row needs no padding after it. */
static void end_cell(struct text_table *table, bool is_last)
{
    struct text *text = table->text;
    struct text_column *column = column_at(table, table->cell_count - 1);
    char *cell = text->at + table->cell_start;
    size_t bytes = text->used - table->cell_start, cells = text_cells(cell, bytes);
    if (table->measuring && column->fit && cells > column->width)
        column->width = (uint32_t)cells;
    if (table->measuring || cells >= column->width || (is_last && !column->right))
        return;
    size_t padding = column->width - cells;
    text_add_repeated(text, ' ', padding);
    if (column->right && !text->cut) {
        memmove(cell + padding, cell, bytes);
        memset(cell, ' ', padding);
    }
}

struct text *text_table_cell(struct text_table *table)
{
    struct text *text = table->text;
    size_t gap = column_at(table, table->cell_count)->gap;
    if (table->cell_count == 0)
        table->row_start = text->used;
    else
        end_cell(table, false);
    text_add_repeated(text, ' ', gap == 0 && table->cell_count > 0 ? 1 : gap);
    table->cell_start = text->used;
    table->cell_count++;
    return text;
}

static void end_line(struct text_table *table)
{
    struct text *text = table->text;
    if (table->cell_count == 0)
        text_table_cell(table);
    end_cell(table, true);
    table->cell_count = 0;
    /* A full text stays full, so that the remaining rows cost no more than counting them. */
    size_t end = table->measuring ? table->row_start : text->used;
    while (!text->cut && end > table->row_start && text->at[end - 1] == ' ')
        end--;
    truncate_text(text, end);
    if (!table->measuring)
        text_add_char(text, '\n');
}

void text_table_end_row(struct text_table *table)
{
    end_line(table);
    if (table->measuring)
        return;
    if (notice_fits(table->text, table->row_start)) {
        table->cut_offset = table->row_start;
        table->omitted_rows = 0;
    }
    table->omitted_rows++;
}

void text_table_heading(struct text_table *table, const char *titles)
{
    do {
        size_t bytes = strcspn(titles, "\t");
        text_add_bytes(text_table_cell(table), titles, bytes);
        titles += bytes;
    } while (*titles++);
    end_line(table);
}

void text_table_end(struct text_table *table)
{
    struct text *text = table->text;
    size_t end = table->cut_offset;
    if (!text->cut)
        return;
    /* If the text was almost full before the table began, earlier lines have to make room. */
    while (end > 0 && (!notice_fits(text, end) || text->at[end - 1] != '\n'))
        end--;
    truncate_text(text, end);
    text_printf(text,
                tr(table->language,
                   table->omitted_rows == 1 ? "... %s more row did not fit\n"
                                            : "... %s more rows did not fit\n",
                   "... 공간이 부족해 %s행을 생략했습니다\n"),
                GROUPED(table->omitted_rows));
}
