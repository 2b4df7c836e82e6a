/* Turns the group's own questions into the topics of its agenda. */
#ifndef LAB_SCREENS_LESSON_MEETING_PLANNER_H
#define LAB_SCREENS_LESSON_MEETING_PLANNER_H

#include "lab/screens/lesson/meeting/meeting.h"

#define PLANNER_NO_LESSON UINT32_MAX

struct planner_match {
    uint32_t lesson;             /* Its index in home's list, or PLANNER_NO_LESSON. */
    char answer[ACT_NAME_BYTES]; /* The question of the lesson's experiment that fits, or "". */
    bool is_not_simulated; /* The question names a subject that is known not to be simulated. */
};

/* Finds the lesson that search ranks first, if the question is about it. */
struct planner_match planner_match_question(const struct model *model, const char *question);
/* Questions on the same lesson share a topic, which shows each table that they match. One without a
 * lesson becomes a discussion. Returns false if the plan has no room for it. */
bool planner_add_question(struct model *model, const char *question);
void planner_clear(struct model *model);

#endif
