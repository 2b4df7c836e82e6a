/* Home's cursor.  It goes over the plug, the other lessons, what is due, and what else there is. */
#ifndef LAB_SCREENS_HOME_CURSOR_H
#define LAB_SCREENS_HOME_CURSOR_H

#include "lab/app/home.h"

uint32_t home_plug(const struct model *model); /* its place in the list; lesson_count: none */

/* The lessons but the plug, as places in the list; so many of them stand in the left column. */
struct listed {
    uint32_t at[HOME_LESSONS];
    uint32_t count, left;
    bool asks; /* one column has room for all, with what each lesson asks */
};
void home_listed(const struct model *model, struct listed *listed);
bool home_is_large(const struct model *model);

void home_step(struct model *model, int by);
int home_steps_to(const struct model *model, uint32_t row); /* from the cursor */
void home_across(struct model *model, int by); /* to the lesson beside it: 1 right, -1 left */
void home_forget_digits(struct home *home);
/* The lesson at the cursor, or that its row leads to; NULL none. */
const struct lesson *home_lesson(const struct model *model);

#endif
