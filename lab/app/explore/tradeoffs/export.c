/* Writes a trade-off table as plain text and as Markdown. */
#include <string.h>

#include "lab/app/explore/tradeoffs/cells.h"
#include "lab/base/words/markdown_table.h"
#include "sim/engine/text_table.h"

static void append_without_markup(struct text *to, const char *prose, const char *suffix)
{
    lesson_plain(to, prose, prose + strlen(prose));
    text_add(to, suffix);
}

/* Row -1 has the headings, column -1 has the labels, and the column after the figures has each
 * option's use case. */
static void append_exported_cell(struct text *to, const struct tradeoffs_report *report, int row,
                                 int column)
{
    const struct tradeoffs *table = report->table;
    enum language language = report->language;
    if (column < 0) {
        text_add(to, row < 0 ? tradeoffs_get_option_heading(table, language)
                             : table->options[row].label.in[language]);
    } else if (column == table->column_count) {
        text_add(to, row < 0 ? tradeoffs_get_use_case_heading(table, language)
                             : table->options[row].use_case.in[language]);
    } else if (row < 0) {
        text_add(to, table->columns[column].measure.label.in[language]);
    } else {
        tradeoffs_append_marked_figure(to, &report->figures[row][column]);
        if (report->figures[row][column].note)
            text_printf(to, " (%s)", report->figures[row][column].note);
    }
}

static void append_exported_rows(struct text_table *rows, const void *user)
{
    const struct tradeoffs_report *report = user;
    char cell[EXPLORE_TEXT_BYTES];
    for (int row = -1; row < report->table->option_count; row++) {
        for (int column = -1; column < report->table->column_count; column++) {
            append_exported_cell(&TEXT_CLEARED(cell), report, row, column);
            append_without_markup(text_table_cell(rows), cell, "");
        }
        text_table_end_row(rows);
    }
}

void tradeoffs_append_text(struct text *to, const struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    enum language language = report->language;
    append_without_markup(to, table->question.in[language], "\n");
    append_without_markup(to, report->answer, "\n\n");
    append_without_markup(to, report->conditions, "\n");
    struct text_table rows = text_table_begin(to, language);
    TEXT_TABLE_COLUMNS(&rows, {.fit = true}, {.gap = 3, .right = true, .fit = true});
    text_table_fit(&rows, append_exported_rows, report);
    append_exported_rows(&rows, report);
    text_printf(to, "%s\n\n", tradeoffs_get_legend(language));
    if (table->warning.in[language]) {
        text_printf(to, "%s ", tradeoffs_get_warning_label(language));
        append_without_markup(to, table->warning.in[language], "\n\n");
    }
    text_printf(to, "%s\n",
                table->is_cumulative
                    ? tr(language, "Notes:", "참고:")
                    : tr(language, "What each option suits:", "선택지별 적합한 경우:"));
    for (int i = 0; i < table->option_count; i++) {
        text_add(to, "  ");
        append_without_markup(to, table->options[i].label.in[language], ": ");
        append_without_markup(to, table->options[i].use_case.in[language], "\n");
    }
    text_table_end(&rows);
}

void tradeoffs_append_markdown(struct text *to, const struct tradeoffs_report *report)
{
    const struct tradeoffs *table = report->table;
    struct markdown_table rows = {.text = to, .numeric_columns = table->column_count};
    char cell[EXPLORE_TEXT_BYTES];
    text_add(to, "## ");
    markdown_escape(to, table->question.in[report->language], MARKDOWN_HEADING | MARKDOWN_MARKS);
    text_add(to, "\n\n");
    markdown_escape(to, report->answer, MARKDOWN_BLOCK | MARKDOWN_MARKS);
    text_add(to, "\n\n");
    markdown_escape(to, report->conditions, MARKDOWN_BLOCK | MARKDOWN_MARKS);
    text_add(to, "\n\n");
    for (int row = -1; row < table->option_count; row++) {
        for (int column = -1; column <= table->column_count; column++) {
            append_exported_cell(&TEXT_CLEARED(cell), report, row, column);
            markdown_table_add_cell(&rows, cell);
        }
        markdown_table_end_row(&rows);
    }
    text_printf(to, "\n%s\n", tradeoffs_get_legend(report->language));
    if (!table->warning.in[report->language])
        return;
    text_printf(to, "\n**%s** ", tradeoffs_get_warning_label(report->language));
    markdown_escape(to, table->warning.in[report->language], MARKDOWN_BLOCK | MARKDOWN_MARKS);
    text_add(to, "\n");
}

void tradeoffs_append_caveats(struct text *to, const struct tradeoffs_report *report)
{
    for (int i = 0; i < report->table->caveat_count; i++) {
        text_add(to, i ? "- " : "\n- ");
        markdown_escape(to, report->table->caveats[i].in[report->language],
                        MARKDOWN_BLOCK | MARKDOWN_MARKS);
        text_add(to, "\n");
    }
}

/* Without `settings` lines, the option's values may still have their real configuration syntax. */
static void append_option_settings(struct text *to, const struct experiment *experiment,
                                   const struct tradeoffs_option *option)
{
    if (option->settings) {
        text_add(to, option->settings);
        return;
    }
    for (int i = 0; i < experiment->control_count; i++) {
        const char *config_syntax =
            experiment->controls[i].values[option->plan.values[i]].real_name;
        if (config_syntax && bitset_contains(option->controls, i))
            text_printf(to, "%s\n", config_syntax);
    }
}

void tradeoffs_append_settings(struct text *to, const struct tradeoffs_report *report, int option)
{
    for (int i = report->table->is_cumulative ? 0 : option; i <= option; i++)
        append_option_settings(to, report->experiment, &report->table->options[i]);
}

void tradeoffs_append_notes(struct text *to, const struct tradeoffs_report *report, int option)
{
    const struct tradeoffs *table = report->table;
    enum language language = report->language;
    append_without_markup(to, table->options[option].label.in[language], ": ");
    append_without_markup(to, table->options[option].use_case.in[language], "\n\n");
    size_t before_settings = to->used;
    tradeoffs_append_settings(to, report, option);
    text_add(to, to->used > before_settings ? "\n" : "");
    append_without_markup(to, report->conditions, "\n");
    for (int i = 0; i < table->caveat_count; i++) {
        text_add(to, "\n");
        append_without_markup(to, table->caveats[i].in[language], "\n");
    }
}
