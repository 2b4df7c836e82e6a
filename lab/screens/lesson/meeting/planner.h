/* Turns the group's own questions into the topics of its agenda. */
#ifndef LAB_SCREENS_LESSON_MEETING_PLANNER_H
#define LAB_SCREENS_LESSON_MEETING_PLANNER_H

#include "lab/app/search/relevance.h"
#include "lab/screens/lesson/meeting/meeting.h"

struct planner_match {
    struct relevance relevance;
    uint32_t subject; /* The one that answers or is related, or MEETING_NO_SUBJECT. */
    char answer[SAVED_QUESTION_BYTES]; /* As the name of a planned_answer. */
    bool is_answered;                  /* Otherwise the question becomes a discussion. */
    const struct faq_entry *runner_up; /* It fits almost as well as the answer, and may be NULL. */
};

struct planner_match planner_match_question(const struct model *model, const char *question);
/* Appends the lab's own question that answers the match or is related to it, as styled text. */
void planner_append_own_question(struct text *to, const struct model *model,
                                 const struct planner_match *match, enum language language);
/* Questions that need the same run share it, and each gets its own answer. `asker` may be "". Both
 * functions return false if the plan has no room. */
bool planner_add_question(struct model *model, const char *question, const char *asker);
/* Adds the lab's own question that is related to this one. */
bool planner_add_related(struct model *model, const char *question);
void planner_clear(struct model *model);

#endif
