/* Selects the act of a lesson that a meeting plays, and names it in links and stored plans. */
#ifndef LAB_MODES_MEETING_SCENARIOS_H
#define LAB_MODES_MEETING_SCENARIOS_H

#include "lab/modes/meeting/meeting.h"

#define AGENDA_LIST_BYTES (MEETING_LESSONS * (SAVED_LESSON_BYTES + ACT_NAME_BYTES))

/* Returns the act that the lesson proposes with `meeting:`, or else its first one. */
uint32_t act_default(const struct lesson *lesson);
/* Returns the act with this name, or else the default act. */
uint32_t act_find(const struct lesson *lesson, const char *name);
/* Returns a name for act_find(), which is empty if the lesson has only one act. */
const char *act_name(const struct lesson *lesson, uint32_t act);
bool act_is_retired(const struct lesson *lesson, const char *name);
/* Returns the act's first question, or NULL. */
const struct question *act_first_question(const struct lesson_text *text, uint32_t act);
/* Returns the sentence of that question that actually asks it, which is normally the last. */
const char *act_headline(const struct lesson_text *text, uint32_t act);

/* Appends the lessons from `first` on: "01-plug:restart,03-log". */
void agenda_list_add(struct text *out, const struct agenda *agenda, uint32_t first);
/* Replaces the lessons and acts with those of such a list. */
void agenda_list_read(struct agenda *agenda, const char *list);

#endif
