/* Copies the rows of the Fix table that have run, as Markdown. */
#include "lab/app/messenger/share_text.h"
#include "lab/base/words/markdown_table.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/flow/flow.h"

#define FIX_MARKDOWN_BYTES 65536

static void add_unstyled_cell(struct markdown_table *markdown, const char *styled)
{
    struct label plain;
    ui_unstyled(plain.text, sizeof plain.text, styled);
    markdown_table_add_cell(markdown, plain.text);
}

static void append_fix_headings(struct markdown_table *markdown, const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    markdown_table_add_cell(markdown, tr(model->language, "Option", "대응책"));
    for (uint32_t i = 0; i < table->column_count; i++) {
        struct label heading = {""}, limit = fix_limit(model, table, i);
        struct text text = TEXT(heading.text);
        text_add(&text, fix_heading(model, &table->columns[i]).text);
        if (limit.text[0])
            text_printf(&text, tr(model->language, " (goal: %s)", " (목표: %s)"), limit.text);
        add_unstyled_cell(markdown, heading.text);
    }
    markdown_table_add_cell(markdown, tr(model->language, "Result", "결과"));
    markdown_table_add_cell(markdown, tr(model->language, "Config or code", "설정 또는 코드"));
    markdown_table_end_row(markdown);
}

static void append_fix_trial(struct markdown_table *markdown, const struct model *model,
                             const struct trial *trial)
{
    const struct fix_table *table = fix_of(model)->table;
    enum language language = model->language;
    add_unstyled_cell(markdown, fix_label(model, &trial->change).text);
    for (uint32_t i = 0; i < table->column_count; i++)
        add_unstyled_cell(
            markdown, fix_cell(&table->columns[i], trial, &trial->measurements[i], language).text);
    markdown_table_add_cell(markdown, trial->state == TRIAL_PASSED ? tr(language, "pass", "통과")
                                                                   : tr(language, "fail", "실패"));
    add_unstyled_cell(markdown, fix_config_text(model, &trial->change));
    markdown_table_end_row(markdown);
}

void fix_copy_markdown(struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    char buffer[FIX_MARKDOWN_BYTES] = "";
    struct text text = TEXT(buffer);
    struct markdown_table markdown = {.text = &text, .numeric_columns = (int)table->column_count};
    struct label link = {""};
    text_add(&text, "## ");
    markdown_escape(&text, flow_text(model)->title, MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
    text_add(&text, "\n\n");
    const char *changed =
        lesson_get_departures(flow_of(model)->lesson, STEP_VARY, 0, model->language);
    markdown_escape(&text, changed, MARKDOWN_BLOCK);
    text_add(&text, changed[0] ? "\n\n" : "");
    append_fix_headings(&markdown, model);
    for (uint32_t i = 0; i < table->trial_count; i++)
        if (trial_has_result(&table->trials[i]))
            append_fix_trial(&markdown, model, &table->trials[i]);
    bool is_url = share_text_append_link(&TEXT(link.text), flow_of(model)->lesson->id);
    text_add(&text, "\n");
    markdown_escape(&text, link.text, is_url ? MARKDOWN_URL : MARKDOWN_CODE_SPAN);
    text_add(&text, "\n");
    share_text_markdown(model, buffer);
}
