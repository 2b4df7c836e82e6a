/*
 * The live screen of a lesson, from its first page to the fault: the question, the picture, the
 * number that runs towards everybody's guess, LOST, LATENCY and CAPACITY.  Each keeps its place.
 */
#ifndef LAB_SCREENS_LESSON_STEPS_LIVE_H
#define LAB_SCREENS_LESSON_STEPS_LIVE_H

#include "lab/app/model.h"
#include "lab/tui/canvas/canvas.h"

void view_live(const struct model *model, struct canvas *canvas);

#endif
