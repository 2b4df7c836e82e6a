/* The first two rows of the live screen: title; clock, true speed, last fault; the line of time. */
#ifndef LAB_APP_VIEW_TITLE_H
#define LAB_APP_VIEW_TITLE_H

#include "lab/app/view/form.h"

void title_draw(struct stage *stage, const struct form *form, struct canvas *canvas);

#endif
