/* LOST, LATENCY, CAPACITY: always these three, on every screen that shows a world. */
#ifndef LAB_APP_VIEW_VITALS_H
#define LAB_APP_VIEW_VITALS_H

#include "lab/app/view/stage.h"

void vitals_take(struct stage *stage, struct fact facts[FACTS_MOST]);

#endif
