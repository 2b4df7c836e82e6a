/*
 * Measures the evidence that one of the lab's questions answers a query, and weighs it.
 *
 * The weighted sum is the logarithm of the odds against "nothing fits", as in a multinomial
 * logistic regression. tests/modes/search/fit computes the weights from labelled questions.
 */
#ifndef LAB_MODES_SEARCH_INDEX_EVIDENCE_H
#define LAB_MODES_SEARCH_INDEX_EVIDENCE_H

#include "lab/modes/search/index/index.h"
#include "lab/modes/search/index/query.h"

enum evidence_kind {
#define EVIDENCE(name, weight) EVIDENCE_##name,
#include "lab/modes/search/index/evidence.def"
#undef EVIDENCE
    EVIDENCE_KINDS
};

struct evidence {
    double values[EVIDENCE_KINDS];
};

struct ranked_document {
    const struct search_document *document;
    uint32_t lesson; /* The best of the document's lessons, or SEARCH_ABSENT. */
    double score;
};

/* The document must be a question. `best_score` is that of the first question. */
struct evidence evidence_measure(const struct search_index *index,
                                 const struct ranking_query *query,
                                 const struct ranked_document *ranked, double best_score);
/* Returns how many times as likely this answer is as none at all. */
double evidence_get_odds(const struct evidence *evidence);

#endif
