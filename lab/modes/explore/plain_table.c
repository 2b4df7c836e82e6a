/* Writes the table of Explore as text or as Markdown. */
#include "lab/modes/explore/story/story.h"
#include "lab/modes/explore/stepper/stepper.h"
#include "lab/base/words/markdown_table.h"

#define CELL_GAP 3

/* A column is one of the experiment's measures, or in a decision one of the answer's columns. */
static int list_printed_columns(const struct explore *explore, int columns[EXPERIMENT_MEASURES])
{
    if (!story_is_at_decision(explore))
        return explore_list_visible_metrics(explore, explore->position.tab, columns);

    const int count = story_get_decision_table(explore)->column_count;
    for (int i = 0; i < count; i++)
        columns[i] = i;
    return count;
}

static const struct experiment_measure *get_printed_measure(const struct explore *explore,
                                                            int column)
{
    if (story_is_at_decision(explore))
        return &story_get_decision_table(explore)->columns[column].measure;
    return &explore->experiment->measures[column];
}

/* Line 0 has the headings, and column 0 the labels. */
static void append_table_cell(struct text *to, const struct explore *explore, int value,
                              int measure, enum language language)
{
    const struct experiment *experiment = explore->experiment;
    char styled[EXPLORE_LABEL_BYTES] = "";
    struct text cell = TEXT(styled);
    if (value == EXPERIMENT_NONE && measure == EXPERIMENT_NONE)
        explore_append_table_title(&cell, explore, language);
    else if (value == EXPERIMENT_NONE)
        text_add(&cell, get_printed_measure(explore, measure)->label.in[language]);
    else if (measure == EXPERIMENT_NONE)
        explore_append_row_label(&cell, explore, value, language);
    else if (explore_hides_result(explore, value))
        text_add(&cell, "?");
    else if (explore_find_unsupported_reason(explore, value, language))
        text_add(&cell, "-");
    else if (story_is_at_decision(explore))
        story_append_cell(&cell, explore, value, measure, language);
    else
        explore_append_measure(&cell, experiment, explore_find_value_row(explore, value),
                               &experiment->measures[measure], language);
    if (value == EXPERIMENT_NONE && measure != EXPERIMENT_NONE && explore->is_live &&
        explore->player.rows[0]->shown.plan.fault_count &&
        experiment->probes[get_printed_measure(explore, measure)->probe].before_fault)
        text_add(&cell, tr(language, " (pre-fault)", "(장애 전)"));
    lesson_plain(to, styled, styled + cell.used);
}

static void append_row_note(struct text *to, const struct explore *explore, int value,
                            enum language language)
{
    const struct explore_row *row = explore_find_value_row(explore, value);
    char note[EXPLORE_TEXT_BYTES] = "";
    const char *unsupported = explore_find_unsupported_reason(explore, value, language);
    if (unsupported)
        lesson_plain(&TEXT(note), unsupported, unsupported + strlen(unsupported));
    else if (row && row->result.error.id)
        experiment_append_error(&TEXT(note), explore->experiment, &row->result.error, language);
    else if (!explore_hides_result(explore, value))
        explore_append_skipped_faults(&TEXT(note), explore->experiment, row, language);
    if (note[0])
        text_printf(to, "   (%s)", note);
}

void explore_append_table(struct text *to, const struct explore *explore, enum language language)
{
    const struct explore_position *position = &explore->position;
    int values[1 + EXPERIMENT_VALUES] = {EXPERIMENT_NONE};
    int measures[1 + EXPERIMENT_MEASURES] = {EXPERIMENT_NONE},
                     widths[1 + EXPERIMENT_MEASURES] = {0};
    if (explore->stepper)
        stepper_append_table(to, explore, language);
    if (explore->stepper || position->tab == EXPERIMENT_NONE)
        return;
    int lines = 1 + explore_list_values(explore, values + 1);
    int columns = 1 + list_printed_columns(explore, measures + 1);
    if (values[lines - 1] != EXPERIMENT_NONE && !explore_find_value_row(explore, values[lines - 1]))
        lines--; /* It is a typed value without a number. */
    char cells[1 + EXPERIMENT_VALUES][1 + EXPERIMENT_VISIBLE_MEASURES][EXPLORE_LABEL_BYTES];
    for (int line = 0; line < lines; line++)
        for (int i = 0; i < columns; i++) {
            append_table_cell(&TEXT_CLEARED(cells[line][i]), explore, values[line], measures[i],
                              language);
            widths[i] = ui_max(widths[i], canvas_width(cells[line][i]));
        }
    for (int line = 0; line < lines; line++) {
        bool is_chosen = line > 0 && values[line] == explore_get_selected_value(explore);
        text_add(to, is_chosen ? "* " : "  ");
        if (story_lists_responses(explore) && !explore->is_printed)
            text_printf(to, "%s ", line > 1 ? GROUPED((uint64_t)line - 1) : " ");
        text_printf(to, "%-*s", widths[0], cells[line][0]);
        for (int i = 1; i < columns; i++)
            text_printf(to, "%*s", widths[i] + CELL_GAP, cells[line][i]);
        if (line > 0)
            append_row_note(to, explore, values[line], language);
        text_add(to, "\n");
    }
}

void explore_append_markdown_table(struct text *to, const struct explore *explore,
                                   enum language language)
{
    int values[1 + EXPERIMENT_VALUES] = {EXPERIMENT_NONE};
    int measures[1 + EXPERIMENT_MEASURES] = {EXPERIMENT_NONE};
    if (explore->stepper) {
        stepper_append_markdown_table(to, explore, language);
        return;
    }
    int lines = 1 + explore_list_values(explore, values + 1);
    struct markdown_table table = {.text = to,
                                   .numeric_columns = list_printed_columns(explore, measures + 1)};
    for (int line = 0; line < lines; line++) {
        if (line > 0 && !explore_find_value_row(explore, values[line]))
            continue;
        for (int i = 0; i <= table.numeric_columns; i++) {
            char buffer[EXPLORE_TEXT_BYTES] = "";
            struct text cell = TEXT(buffer);
            append_table_cell(&cell, explore, values[line], measures[i], language);
            if (line > 0 && i == 0)
                append_row_note(&cell, explore, values[line], language);
            markdown_table_add_cell(&table, buffer);
        }
        markdown_table_end_row(&table);
    }
}

void explore_append_heading(struct text *to, const struct explore *explore, enum language language)
{
    const struct experiment *experiment = explore->experiment;
    const struct experiment_plan shown = explore_make_shown_plan(explore), *plan = &shown;
    char styled[EXPLORE_TEXT_BYTES] = "";
    struct text heading = TEXT(styled);
    explore_append_table_title(&heading, explore, language);
    for (int i = 0; i < experiment->control_count; i++) {
        if ((i == explore->position.tab && !fixes_get_trouble(explore)) ||
            plan->values[i] == experiment->defaults.values[i])
            continue;
        text_printf(&heading, " · %s: ", experiment->controls[i].label.in[language]);
        explore_append_value_label(&heading, experiment, plan, i, plan->values[i], language);
    }
    for (int i = 0; i < plan->fault_count - fixes_are_listed(explore); i++) {
        const struct explore_row *row = explore_get_selected_row(explore);
        char clock[32] = "";
        text_add(&heading, " · ");
        if (explore_row_has_figures(row) && i < row->plan.fault_count &&
            !bitset_contains(row->result.skipped_faults, i))
            operation_append_label(&heading, experiment, plan, row->result.operations[i], language);
        else
            text_add(&heading, experiment->actions[plan->faults[i].action].label.in[language]);
        explore_append_clock(&TEXT(clock), plan->faults[i].time_ns, language);
        text_printf(&heading, tr(language, " at %s", "(%s)"), clock);
    }
    lesson_plain(to, styled, styled + heading.used);
}
