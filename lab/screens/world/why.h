/* Why users suffer though it does not look so, and the command that would help. */
#ifndef LAB_SCREENS_WORLD_WHY_H
#define LAB_SCREENS_WORLD_WHY_H

#include "lab/app/view/stage.h"

#define WHY_MOST 3

/* Sentences, the most pressing first; how many. */
int why_take(struct stage *stage, int columns, struct phrase lines[WHY_MOST]);

#endif
