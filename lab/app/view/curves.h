/* What a world watches, over time, with its faults; where it watches nothing, what its users get.
 */
#ifndef LAB_APP_VIEW_CURVES_H
#define LAB_APP_VIEW_CURVES_H

#include "lab/app/view/stage.h"

#define CURVES_LEAST_ROWS 4

/* As many as have room.  Two cases have the same scales of time and of height. */
void curves_draw(struct stage *stage, unsigned side, struct canvas *canvas);
int curves_count(const struct stage *stage);

#endif
