/*
 * Declares the pictures of the live screen. Each is listed in lab/pictures/views.def under the
 * name that lessons use. A picture draws one world, and when two cases are compared, each gets half
 * of the screen.
 */
#ifndef LAB_PICTURES_PICTURE_H
#define LAB_PICTURES_PICTURE_H

#include <string.h>

#include "lab/app/model/screens.h"
#include "lab/app/view/picture.h"
#include "lab/tui/ui/picture_regions.h"

#define VIEW(variable, name, parts) extern const struct picture picture_##variable;
#include "lab/pictures/views.def"
#undef VIEW

/* Returns the picture with this name, or the default picture if there is none or `view` is NULL. */
const struct picture *picture_named(const char *view);

/* Whether the question's answer is this form of this metric, of any component and variant. */
static inline bool question_asks_for(const struct frame_context *frame, const char *name,
                                     enum metric_form form)
{
    const struct question *question = frame->current.question;
    return question && question->metric.form == form && strcmp(question->metric.name, name) == 0;
}

#endif
