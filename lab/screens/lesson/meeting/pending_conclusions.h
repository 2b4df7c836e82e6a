/* Keeps a topic's table for the summary. If the group moves on before the table is complete, a
 * second model without a screen computes the rest. */
#ifndef LAB_SCREENS_LESSON_MEETING_PENDING_CONCLUSIONS_H
#define LAB_SCREENS_LESSON_MEETING_PENDING_CONCLUSIONS_H

#include "lab/screens/lesson/meeting/meeting.h"

/* Records the complete table that Explore has open, as that of the current topic. */
void pending_tables_record_shown(struct model *model);
/* Queues the table that Explore has open, with its question and its numbers. */
void pending_tables_add_shown(struct model *model);
bool pending_tables_exist(const struct model *model);
/* Does one slice of work, and returns true while more is due. */
bool pending_tables_work(struct model *model);
void pending_tables_drop(struct model *model);

#endif
