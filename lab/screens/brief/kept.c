/* Designs in the progress file.  Each change is kept at once, so it survives a kill. */
#include <stdio.h>

#include "lab/screens/brief/state.h"

char *kept_design(const struct model *model, const struct brief *brief)
{
    struct saved_design saved;
    char *text = NULL;
    return progress_design_find(model->progress, brief->id, DESIGN_LAST, &saved, &text) ? text
                                                                                        : NULL;
}

void kept_look(const struct model *model, const struct brief *brief, struct listed_brief *listed)
{
    struct saved_design saved;
    listed->begun = progress_design_find(model->progress, brief->id, DESIGN_LAST, &saved, NULL);
    listed->passed =
        progress_design_find(model->progress, brief->id, DESIGN_CHEAPEST_PASSED, &saved, NULL);
    if (listed->passed)
        listed->best = amount_in(brief->currency, (struct money){saved.won, saved.cents});
}

static void keep(struct model *model, bool passed)
{
    const struct design *design = design_of(model);
    const struct money month = cost_of_look(prices_used(), &model->look).month;
    struct saved_design saved = {.passed = passed, .won = month.won, .cents = month.cents};
    text_add(&TEXT(saved.brief), design->brief->id);
    if (model->progress &&
        !progress_design(model->progress, &saved, design->text, model->wall_ms()))
        snprintf(model->trouble, sizeof model->trouble, "%s",
                 tr(model->language,
                    "The design cannot be kept for next time. s saves it as a file.",
                    "설계를 기록하지 못했습니다. s를 누르면 파일로 저장합니다."));
}

void kept_change(struct model *model)
{
    keep(model, false);
}

void kept_pass(struct model *model)
{
    keep(model, true);
}
