/* What is said below the counted number: of how many, what people thought, what they wrote. */
#ifndef LAB_SCREENS_LESSON_STEPS_BELIEFS_H
#define LAB_SCREENS_LESSON_STEPS_BELIEFS_H

#include "lab/screens/lesson/steps/prose.h"
#include "lab/app/view/stage.h"

void beliefs_put(struct stage *stage, struct prose *prose);
/* "Nearest guess: B (557 orders apart)"; of one guess only how far it was.  NULL: no number. */
const char *beliefs_nearest(struct stage *stage);

#endif
