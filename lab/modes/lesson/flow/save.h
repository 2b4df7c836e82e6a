/*
 * What the lab keeps of a lesson while it goes on, and what home knows of it at the next start.
 *
 * Each call looks at the model and writes what is new; without progress (model->progress NULL)
 * nothing happens.  A record that could not be kept is said once, and the lesson goes on.
 */
#ifndef LAB_MODES_LESSON_FLOW_SAVE_H
#define LAB_MODES_LESSON_FLOW_SAVE_H

#include "lab/app/model/model.h"
#include "lab/course/lesson/lesson.h"

/* Progress and a clock for it, from the program: home stands at the lesson that was under way. */
void save_open(struct model *model, struct progress *progress, uint64_t (*clock_ms)(void));

void save_home(struct model *model); /* done, under way, due */
/* Begins an attempt or restores the unfinished one, and returns the step to enter. */
enum lesson_step save_begin(struct model *model);
void save_step(struct model *model); /* a step or a change further */
void save_guess(struct model *model,
                uint32_t person); /* of the question that is asked, locked now */
void save_counted(struct model *model);
/* Reads the answer that an earlier visit of this attempt has stored for a question. */
bool save_find_answer(const struct model *model, uint32_t index, struct value *answer);
void save_reflection(struct model *model, const char *words); /* Only --plain asks for one. */
void save_done(struct model *model);

#endif
