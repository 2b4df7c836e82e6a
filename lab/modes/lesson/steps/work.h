/*
 * Declares At work, the last step of a lesson, which lists what learners should check in their own
 * service.
 */
#ifndef LAB_MODES_LESSON_STEPS_WORK_H
#define LAB_MODES_LESSON_STEPS_WORK_H

#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/steps/screen.h"

extern const struct screen work_screen;

struct work_state {
    uint32_t selected; /* The open code block, which `y` copies. */
};

/* Returns the code block number `index` of the open lesson, or NULL. */
const struct block *work_block(const struct model *model, uint32_t index);
/* Returns the index of the block on which the step opens. */
uint32_t work_find_opening_block(const struct model *model);
/* Returns the number of paragraphs that directly follow a code block. They are its notes. */
uint32_t work_count_notes(const struct model *model, const struct block *code);
/* Returns NULL after the last term. */
const struct annotation *work_term(const struct model *model, uint32_t index);

/* The following are in work_draw.c. */
void work_draw(const struct model *model, struct canvas *canvas);
/* Returns the scroll position closest to the current one that shows the selected block. */
uint32_t work_scroll_to_selection(const struct model *model);

#endif
