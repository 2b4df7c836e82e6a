/*
 * Ranks the documents of index.h for search, `outage help` and the meeting planner.
 *
 * A document's score is its own BM25 score plus half of that of its best subject. A ranking always
 * has a best question, so two measures say how far to trust it: its coverage, which is the share of
 * the query's words that it has, weighted by rarity, and its lead over the second question.
 */
#ifndef LAB_MODES_SEARCH_INDEX_RANKING_H
#define LAB_MODES_SEARCH_INDEX_RANKING_H

#include "lab/modes/search/index/index.h"

struct ranking {
    struct token_set query;
    double idfs[TOKEN_SET_MAX]; /* The rarity of each of the query's tokens among the subjects. */
    enum language language;     /* A query with any Hangul is Korean. */

    /* The documents that match, best first. */
    struct ranked_document {
        const struct search_document *document;
        uint32_t lesson; /* The best of the document's lessons, or SEARCH_ABSENT. */
        double score;
    } items[BM25_DOCUMENTS];
    uint32_t count;

    struct search_candidates candidates;
    bool is_answered; /* The best results cover the query, even if none of them clearly leads. */
};

void ranking_compute(struct ranking *ranking, struct model *model, const char *query);

#endif
