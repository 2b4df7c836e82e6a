/*
 * Declares the functions of run.c that only the flow uses. They are documented as members of struct
 * guide.
 */
#ifndef LAB_MODES_LESSON_FLOW_RUN_H
#define LAB_MODES_LESSON_FLOW_RUN_H

#include "lab/app/model/guide.h"
#include "lab/modes/lesson/flow/flow.h"

enum guided_run run_state(const struct model *model);
uint64_t run_due(const struct model *model);
bool run_turn(struct model *model);
void run_idle(struct model *model);

#endif
