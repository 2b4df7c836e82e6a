/*
 * The pictures of the live screen: a file each, and a row of lab/course/lesson/views.def, by which
 * a lesson names it.  A picture draws one world; of two cases each gets a half of the screen.
 */
#ifndef LAB_APP_PICTURES_PICTURE_H
#define LAB_APP_PICTURES_PICTURE_H

#include "lab/app/view/picture.h"

#define VIEW(variable, name) extern const struct picture picture_##variable;
#include "lab/course/lesson/views.def"
#undef VIEW

/* Returns the picture with this name, or the default picture if there is none or `view` is NULL. */
const struct picture *picture_named(const char *view);
/* Draws stage->picture on the whole canvas. Two cases get a half and a heading each. */
void picture_draw_stage(struct stage *stage, struct canvas *canvas);

/* The stage with the questions, the cases and the picture of the lesson. */
void live_stage_take(struct stage *stage, const struct model *model);
const char *live_question_words(struct stage *stage); /* "question 1 of 3" */

/* The lesson's own run is over; one that is watched again, or was changed, counts for itself. */
bool tally_is_final(const struct stage *stage, uint32_t question);
void tally_take(struct stage *stage, unsigned side, struct tally *tally);

#endif
