/* Turns the group's own questions into the topics of its agenda. */
#ifndef LAB_MODES_MEETING_PLANNER_H
#define LAB_MODES_MEETING_PLANNER_H

#include "lab/modes/meeting/meeting.h"
#include "lab/modes/search/index/search.h"

/* Returns those of the search's candidates that a meeting can answer. */
struct search_candidates planner_find_candidates(const struct model *model, const char *question);
/* Questions that need the same run share it, and each gets its own answer. `asker` may be "". Both
 * functions return false if the plan has no room. */
bool planner_add_answer(struct model *model, const struct search_candidate *candidate,
                        const char *question, const char *asker);
bool planner_add_discussion(struct model *model, const char *question, const char *asker);
/* Appends the question to the last discussion, or returns false if that has no room. Once the
 * agenda's rows are used up, planner_add_discussion() shares one too. */
bool planner_share_discussion(struct model *model, const char *question, const char *asker);
void planner_clear(struct model *model);

#endif
