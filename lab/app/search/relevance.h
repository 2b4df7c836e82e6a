/*
 * Decides whether the lab answers a question, has only something related, or has nothing.
 *
 * Ranking always has a best result, so it cannot say no. The judgment first finds the question's
 * subject from the ranking and the cues of search.yaml. That is one of the signals from which
 * faq_match.h then chooses an entry. For content without entries, the subject alone decides.
 */
#ifndef LAB_APP_SEARCH_RELEVANCE_H
#define LAB_APP_SEARCH_RELEVANCE_H

#include <stdbool.h>
#include <stdint.h>

#define RELEVANCE_ABSENT UINT32_MAX

struct faq_entry;
struct model;
struct ranking;

enum relevance_level { RELEVANCE_NONE, RELEVANCE_RELATED, RELEVANCE_ANSWERED };

/* Each index may be RELEVANCE_ABSENT, and with RELEVANCE_NONE they all are. */
struct relevance {
    enum relevance_level level;
    uint32_t lesson;     /* Among home's lessons. */
    uint32_t experiment; /* Among home's experiments. It is absent if only the lesson fits. */
    uint32_t question;   /* Among that experiment's questions. */
    const struct faq_entry *entry; /* It is NULL for content that lists no questions. */
    bool asks_definition;
    bool is_technical; /* It names a backend subject, taught or not, unlike a name or small talk. */
};

#define RELEVANCE_NOTHING                                                                          \
    ((struct relevance){                                                                           \
        .lesson = RELEVANCE_ABSENT, .experiment = RELEVANCE_ABSENT, .question = RELEVANCE_ABSENT})

/* Callers outside search use search_judge(), which also consults the shared terms. */
struct relevance relevance_judge(struct model *model, const struct ranking *ranking,
                                 const char *question);
/* Points the latest judgment at another lesson and its best entry, and keeps the level. */
void relevance_move_to_lesson(struct relevance *relevance, struct model *model, uint32_t lesson);
/* Returns the index of the lesson with this id, which has no number, or RELEVANCE_ABSENT. */
uint32_t relevance_find_lesson(const struct model *model, const char *id);

#endif
