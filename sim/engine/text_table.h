/*
 * Tables that people read, written row by row into a struct text.
 *
 *     struct text_table table = text_table_begin(text, language);
 *     TEXT_TABLE_COLUMNS(&table, {.width = 15}, {.gap = 2, .width = 9, .right = true});
 *     text_table_heading(&table, "machine\tcores");
 *     text_add(text_table_cell(&table), name);
 *     text_add_u64(text_table_cell(&table), cores);
 *     text_table_end_row(&table);
 *     text_table_end(&table);
 *
 * Widths count screen cells.  A cell that is wider than its column moves the rest of its row to the
 * right, so two cells never touch.  No row ends with a blank.  Between two rows the caller may
 * append whole lines to the text, or print the text and clear it.
 */
#ifndef SIM_ENGINE_TEXT_TABLE_H
#define SIM_ENGINE_TEXT_TABLE_H

#include "sim/engine/language.h"
#include "sim/engine/text.h"

#define TEXT_TABLE_MAX_COLUMNS 40

struct text_column {
    uint32_t width; /* The minimum width, without the gap. */
    uint8_t gap;    /* The blanks before the column.  Only the first column can have none. */
    bool right;     /* The cells are aligned to the right. */
    bool fit;       /* text_table_fit widens the column to its widest cell. */
};

struct text_table {
    struct text *text;
    enum language language;
    struct text_column columns[TEXT_TABLE_MAX_COLUMNS];
    unsigned cell_count;          /* The cells that the current row has so far. */
    size_t row_start, cell_start; /* Offsets into the text. */
    size_t cut_offset;     /* The start of the last row that the truncation notice can replace. */
    uint64_t omitted_rows; /* The rows from that offset on. */
    bool measuring;
};

struct text_table text_table_begin(struct text *text, enum language language);

/* Sets the columns of the rows that follow.  The last column repeats for any further cells. */
void text_table_columns(struct text_table *table, const struct text_column *columns, size_t count);
#define TEXT_TABLE_COLUMNS(table, ...)                                                             \
    text_table_columns(table, (const struct text_column[]){__VA_ARGS__},                           \
                       sizeof((const struct text_column[]){__VA_ARGS__}) /                         \
                           sizeof(struct text_column))

/* Calls `append_rows` only to measure the columns that have `fit`; its output is
 * discarded. */
void text_table_fit(struct text_table *table,
                    void (*append_rows)(struct text_table *table, const void *user),
                    const void *user);

/* Starts the next cell, and returns the text to which its content is appended. */
struct text *text_table_cell(struct text_table *table);
void text_table_end_row(struct text_table *table);

/* Appends a cell for each of the tab-separated titles and ends the line, which is not counted as a
 * row. */
void text_table_heading(struct text_table *table, const char *titles);

/* If the text is full, this cuts it after a whole row and adds a line that says how many rows did
 * not fit; `cut` stays set.  Call it after any closing lines, so that the notice comes last. */
void text_table_end(struct text_table *table);

#endif
