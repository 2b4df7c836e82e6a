/*
 * What the machines of a world cost a month, as the map says it.  A screen that wants it calls
 * cost_show after stage_take: the form then has the sum beside its question, and the boxes of
 * parts_draw have the price of their machine.
 */
#ifndef LAB_APP_VIEW_COST_H
#define LAB_APP_VIEW_COST_H

#include "lab/app/view/stage.h"

void cost_show(struct stage *stage);

/* "$24", "34,000원"; NULL: the stage shows no cost, or it is the machine of users. */
const char *cost_machine_words(struct stage *stage, unsigned side, const struct part *machine);
/* The longest words for the sum that have room in so many columns, else the shortest; no words:
 * there is nothing to say. */
struct phrase cost_sum_words(struct stage *stage, int columns);

#endif
