/* Writes the texts of a story, a review and the ending, in both languages. */
#include "lab/modes/brief/state.h"

static void design_append_section(struct text *to, const struct lesson_text *text,
                                  enum brief_section section)
{
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const struct block *block = &text->blocks[section][i];
        if (to->used)
            text_add(to, block->kind == BLOCK_ITEM ? "\n" : "\n\n");
        if (block->kind == BLOCK_ITEM)
            text_add(to, "· ");
        text_add(to, block->words);
    }
}

static void design_append_review(struct text *to, const struct design *design,
                                 enum language language)
{
    const struct lesson_text *text = &design->brief->text[language];
    text_add(to, "\x01");
    brief_summary_add(to, design->brief, &design->attempt.result, language);
    text_add(to, "\x02");
    design_append_section(to, text, SECTION_PASSED);

    if (text->block_count[SECTION_TALK])
        text_printf(to, "\n\n" UI_STRONG("%s"),
                    tr(language, "Questions to discuss", "토론할 질문"));
    design_append_section(to, text, SECTION_TALK);
}

static void design_append_level_page(struct text *to, const struct design *design,
                                     enum language language)
{
    const struct level_progress *levels = &design->levels;
    const char *ending = design->brief->levels->ending[language];

    if (design->stage == STAGE_STORY) {
        text_add(to, levels_get(design->brief, levels->level)->story[language]);
    } else if (design->stage == STAGE_REVIEW) {
        const bool is_trimmed = !levels->trimming && levels->trimmed.passed;
        text_printf(to,
                    tr(language, UI_GOOD_BOLD("✓ Level %u passed.") "\n",
                       UI_GOOD_BOLD("✓ 레벨 %u 통과") "\n"),
                    levels->level);
        levels_append_review(to, design->brief, levels->level, levels->changes,
                             is_trimmed ? levels->extras : 0, language);
    } else if (design->stage == STAGE_ENDING && ending) {
        text_add(to, ending);
    }
}

void design_write_page(struct model *model)
{
    struct design *design = design_of(model);
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct text page = TEXT_CLEARED(design->page[language]);
        if (design->brief->levels)
            design_append_level_page(&page, design, language);
        else if (design->stage == STAGE_STORY)
            design_append_section(&page, &design->brief->text[language], SECTION_BRIEF);
        else if (design->stage == STAGE_REVIEW)
            design_append_review(&page, design, language);
    }
}
