/* Plays a lesson's Fix step in a meeting, and records what the group chose. See answers.h. */
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/meeting/answers.h"
#include "lab/modes/meeting/storage.h"

const char *meeting_get_fix_option(const struct model *model)
{
    return agenda_find_fix_option(model, &meeting_of(model)->agenda, meeting_of(model)->at);
}

void meeting_open_fix(struct model *model)
{
    meeting_set_stage(model, MEETING_AT_FIX, 0);
    flow_resume(model, STEP_VARY);
}

/* A failed option is described by the first goal that it missed. */
static uint32_t find_deciding_column(const struct fix_table *table, const struct trial *trial)
{
    for (uint32_t i = 0; i < table->column_count; i++)
        if (table->columns[i].condition && !trial->measurements[i].met)
            return i;
    return 0;
}

static void record_chosen_trial(struct model *model, const struct trial *trial)
{
    struct recap *recaps = meeting_of(model)->records[meeting_of(model)->at].recaps;
    const uint32_t index = find_deciding_column(fix_of(model)->table, trial);
    const struct fix_column *column = &fix_of(model)->table->columns[index];
    const enum language shown_language = model->language;

    for (enum language language = 0; language < LANGUAGES; language++) {
        char result[LINE_BYTES] = "";
        model->language = language;
        text_printf(&TEXT(result), "%s %s: %s", trial->state == TRIAL_PASSED ? "✓" : "✗",
                    fix_heading(model, column).text,
                    fix_cell(column, trial, &trial->measurements[index], language).text);
        recap_add_choice(&recaps[language], fix_label(model, &trial->change).text, result);
    }
    model->language = shown_language;
}

void meeting_end_fix(struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    for (uint32_t row = 1; table && row < table->trial_count; row++)
        if (table->trials[row].is_chosen && trial_has_result(&table->trials[row]))
            record_chosen_trial(model, &table->trials[row]);
    store_recaps(model);

    meeting_open_answer(model, 0);
}
