/*
 * Stores designs in the progress file. Each change is written at once, so it survives if the
 * program is killed.
 */
#include <stdio.h>

#include "lab/screens/brief/state.h"

char *stored_design_load(const struct model *model, const struct brief *brief)
{
    struct saved_design saved;
    char *text = NULL;
    return progress_design_find(model->progress, brief->id, DESIGN_LAST, &saved, &text) ? text
                                                                                        : NULL;
}

void stored_design_read_status(const struct model *model, const struct brief *brief,
                               struct listed_brief *entry)
{
    struct saved_design saved;
    entry->is_started = progress_design_find(model->progress, brief->id, DESIGN_LAST, &saved, NULL);
    entry->has_passed =
        progress_design_find(model->progress, brief->id, DESIGN_CHEAPEST_PASSED, &saved, NULL);
    if (entry->has_passed)
        entry->best_cost = entry->is_in_won ? saved.won : saved.cents;
}

void stored_design_save(struct model *model, bool passed)
{
    const struct design *design = design_of(model);
    const struct money monthly = design_monthly_cost(model).monthly;
    struct saved_design saved = {.passed = passed, .won = monthly.won, .cents = monthly.cents};
    text_add(&TEXT(saved.brief), design->brief->id);
    if (model->progress &&
        !progress_design(model->progress, &saved, design->text, model->wall_ms()))
        snprintf(model->trouble, sizeof model->trouble, "%s",
                 tr(model->language,
                    "Your design could not be stored. Press w to save it to a file.",
                    "설계를 보관하지 못했습니다. w를 눌러 파일로 저장하세요."));
}
