/*
 * Plays a tour in a meeting: its opening stops (STEP_TRY), the group's guess, and then the rest
 * with the choice of a fix (STEP_WATCH). A tour without a guess has only the last of these steps.
 */
#ifndef LAB_MODES_MEETING_LIVE_TOPIC_H
#define LAB_MODES_MEETING_LIVE_TOPIC_H

#include "lab/modes/meeting/meeting.h"

/* Counts the stops that play before the guess opens. */
int live_topic_count_opening_stops(const struct experiment_tour *tour);
/* Returns the stop whose run decides the guess, or EXPERIMENT_NONE. */
int live_topic_find_result_stop(const struct experiment_tour *tour);

/* Returns the styled reply to a wrong guess, or "" if there is no result or nobody was wrong. */
const char *live_topic_get_feedback(const struct model *model);

/* Records the fix that has just played, even if the rows beside it are still computing. */
void live_topic_record_before_leaving(struct model *model);
void live_topic_skip_to_result(struct model *model);
void live_topic_choose_again(struct model *model);
/* Remembers the position to which a "what if" and the answer return. */
void live_topic_keep_position(struct model *model);
/* Goes to the answer, or from a replay to the summary. */
void live_topic_finish(struct model *model);

#endif
