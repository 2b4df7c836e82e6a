/* Declares the screen that opens a lesson from the search results. */
#ifndef LAB_MODES_LESSON_FLOW_SEARCH_HIT_H
#define LAB_MODES_LESSON_FLOW_SEARCH_HIT_H

#include "lab/app/model/screens.h"

/* Its `open` takes the lesson's index in the home list. */
extern const struct screen lesson_hit_screen;

#endif
