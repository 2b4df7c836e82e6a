/* Searches the lessons and the reference.  Incidents are left out, to keep their causes secret. */
#ifndef LAB_MODES_SEARCH_INDEX_SEARCH_H
#define LAB_MODES_SEARCH_INDEX_SEARCH_H

#include "lab/app/model/model.h"
#include "lab/modes/search/index/results.h"

#define SEARCH_MAX_CANDIDATES 3
#define SEARCH_ABSENT         UINT32_MAX

/* One of the lab's questions. Each index may be SEARCH_ABSENT. */
struct search_candidate {
    uint32_t lesson;     /* Among home's lessons. */
    uint32_t experiment; /* Among home's experiments. It is absent if only the lesson fits. */
    uint32_t question;   /* Among that experiment's questions. */
    const struct faq_entry *entry; /* It is NULL for content that lists no questions. */
};

struct search_candidates {
    struct search_candidate items[SEARCH_MAX_CANDIDATES]; /* The best comes first. */
    uint32_t count;
    bool is_clear; /* The first one answers the question. */
    bool asks_definition;
    bool is_technical; /* It names a backend subject, taught or not, unlike a name or small talk. */
};

/* Returns the ranking behind the candidates and the results. It is valid until the next search. */
const struct ranking *search_rank(struct model *model, const char *question);
/* Returns the lab's questions that may answer this one, or none if nothing fits. The first call
 * reads every lesson. */
struct search_candidates search_find_candidates(struct model *model, const char *question);
/* Returns the lab's own wording of the question. */
const char *search_get_candidate_question(const struct model *model,
                                          const struct search_candidate *candidate,
                                          enum language language);

/* Replaces the contents of `found`, and returns false if there is nothing to show. The text may be
 * a whole log. */
bool search(struct model *model, const char *typed, struct found *found);
/* Lists every answer, with an empty query. */
void search_list_answers(struct model *model, struct found *found);

#endif
