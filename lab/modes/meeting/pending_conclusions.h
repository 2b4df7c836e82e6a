/* Keeps a topic's table for the summary. If the group moves on before the table is complete, a
 * second model without a screen computes the rest. */
#ifndef LAB_MODES_MEETING_PENDING_CONCLUSIONS_H
#define LAB_MODES_MEETING_PENDING_CONCLUSIONS_H

#include "lab/modes/meeting/meeting.h"

/* Gives the table that Explore has just opened the numbers that the group typed earlier. */
void pending_tables_restore_numbers(struct model *model);
/* Stores the open table's numbers if the group has changed them, and queues their table. */
void pending_tables_record_numbers(struct model *model);
/* Records the complete table that Explore has open, as the current answer. A recorded answer is
 * replaced only after the group has changed its numbers. */
void pending_tables_record_shown(struct model *model);
/* Queues the table that Explore has open, unless it is already recorded. */
void pending_tables_add_shown(struct model *model);
/* Queues a topic's tables that are due, but neither recorded nor queued. */
void pending_tables_add_missing(struct model *model, uint32_t position,
                                const struct saved_attempt *attempt);
bool pending_table_is_queued(const struct model *model, uint32_t position, uint32_t answer);
bool pending_tables_exist(const struct model *model);
/* Does one slice of work, and returns true while more is due. */
bool pending_tables_work(struct model *model);
void pending_tables_drop(struct model *model);

#endif
