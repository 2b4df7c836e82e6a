/*
 * Stores designs in the progress file. Each change is written at once, so it survives if the
 * program is killed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/modes/brief/state.h"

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

/* A brief with levels stores "level N", and then a line "N CHANGE,CHANGE" for each level at which
 * the user has a design. */
static void stored_levels_append(struct text *to, const struct design *design)
{
    text_printf(to, "level %u\n", design->levels.level);
    for (uint32_t level = 1; level <= design->brief->levels->count; level++) {
        if (!(design->levels.visited & (1U << level)))
            continue;
        text_printf(to, "%u ", level);
        levels_append_names(to, design->brief, design->levels.designs[level]);
        text_add_char(to, '\n');
    }
}

/* Levels and changes that the brief no longer has are skipped, so a stored design always opens. */
void stored_levels_load(struct model *model)
{
    struct design *design = design_of(model);
    struct level_progress *levels = &design->levels;
    char *text = stored_design_load(model, design->brief), *rest = NULL;
    levels->level = 1;
    if (!text)
        return;

    for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        const bool is_current = strncmp(line, "level ", 6) == 0;
        char *names, unknown[CHANGE_NAME_BYTES];
        const unsigned long level = strtoul(is_current ? line + 6 : line, &names, 10);
        if (level == 0 || level > design->brief->levels->count)
            continue;

        if (is_current) {
            levels->level = (uint32_t)level;
        } else {
            levels->designs[level] =
                levels_parse_names(design->brief, (uint32_t)level, names, unknown);
            levels->visited |= 1U << level;
        }
    }
    free(text);
}

void stored_design_save(struct model *model, bool passed)
{
    const struct design *design = design_of(model);
    const struct money monthly = design_monthly_cost(model).monthly;
    struct saved_design saved = {.passed = passed, .won = monthly.won, .cents = monthly.cents};
    char levels[LEVELS_MAX * (CHANGE_LIST_BYTES + 8)] = "";
    const char *text = design->text;
    const char *warning =
        tr(model->language, "Your design could not be stored. Press w to save it to a file.",
           "설계를 보관하지 못했습니다. w를 눌러 파일로 저장하세요.");
    text_add(&TEXT(saved.brief), design->brief->id);

    if (design->brief->levels) {
        stored_levels_append(&TEXT(levels), design);
        text = levels;
        warning = tr(model->language, "Your design could not be stored. Press y to copy its link.",
                     "설계를 보관하지 못했습니다. y를 눌러 링크를 복사해 두세요.");
    }
    if (model->progress && !progress_design(model->progress, &saved, text, model->wall_ms()))
        snprintf(model->trouble, sizeof model->trouble, "%s", warning);
}
