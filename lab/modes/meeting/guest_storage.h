/* Keeps a guest's answers on the guest's device, so that a reload loses none of them. */
#ifndef LAB_MODES_MEETING_GUEST_STORAGE_H
#define LAB_MODES_MEETING_GUEST_STORAGE_H

#include "lab/app/model/model.h"

enum guest_answer { ANSWER_TYPED, ANSWER_SUBMITTED };

/* Both functions concern the open question. Without a progress file nothing is stored. */
void guest_answer_store(struct model *model, enum guest_answer kind, uint32_t round,
                        const char *text);
/* Returns false if there is no such answer, or if it is from an earlier day's meeting. */
bool guest_answer_load(const struct model *model, enum guest_answer kind, uint32_t round,
                       struct field *out);

#endif
