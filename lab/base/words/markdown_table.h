/* Writes a GitHub Markdown table cell by cell. The first row has the headings. */
#ifndef LAB_BASE_WORDS_MARKDOWN_TABLE_H
#define LAB_BASE_WORDS_MARKDOWN_TABLE_H

#include "lab/base/words/markdown.h"

struct markdown_table {
    struct text *text;
    int numeric_columns; /* The number of right-aligned columns after the first. */
    int row_count, cell_count;
};

/* The cell is escaped as plain text, except for the formatting marks of parsed prose. */
void markdown_table_add_cell(struct markdown_table *table, const char *cell);
void markdown_table_end_row(struct markdown_table *table);

#endif
