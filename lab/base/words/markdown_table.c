/* Writes GitHub Markdown tables. See markdown_table.h. */
#include "lab/base/words/markdown_table.h"

void markdown_table_add_cell(struct markdown_table *table, const char *cell)
{
    text_add(table->text, "| ");
    markdown_escape(table->text, cell, MARKDOWN_CELL | MARKDOWN_MARKS);
    text_add(table->text, " ");
    table->cell_count++;
}

void markdown_table_end_row(struct markdown_table *table)
{
    text_add(table->text, "|\n");
    if (table->row_count++ == 0) {
        for (int i = 0; i < table->cell_count; i++)
            text_add(table->text, i > 0 && i <= table->numeric_columns ? "| ---: " : "| --- ");
        text_add(table->text, "|\n");
    }
    table->cell_count = 0;
}
