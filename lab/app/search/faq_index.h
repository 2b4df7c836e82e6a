/* Measures how much a question has in common with each entry of faq.h. */
#ifndef LAB_APP_SEARCH_FAQ_INDEX_H
#define LAB_APP_SEARCH_FAQ_INDEX_H

#include "lab/app/search/bm25.h"
#include "lab/app/search/meanings.h"
#include "lab/course/faq/faq.h"

/* An entry's wording is its question and its `words`. */
struct faq_index {
    struct thesaurus thesaurus;
    struct bm25_index tokens, meanings, pairs; /* Of all texts. A document is an entry. */
    struct faq_phrase *phrases;                /* The questions, and the items of `words`. */
    /* The length of each entry's TF-IDF vector of meanings. */
    double norms[BM25_DOCUMENTS];
    uint32_t phrase_count, phrase_capacity;
    uint32_t entry_count; /* Entries beyond BM25_DOCUMENTS are left out. */
};

struct faq_overlap {
    double token_score, meaning_score, pair_score; /* These are BM25 scores. */
    double cosine;
    /* These have a bit for each of the question's meanings. */
    uint64_t in_question, in_wording, in_any_text;
    uint64_t in_whole_phrase; /* The question has the rest of that phrase too. */
    double question_share;    /* The part of the entry's question that was asked. */
};

struct faq_comparison {
    struct meanings meanings;
    double idfs[MEANINGS_MAX];
    struct faq_overlap overlaps[BM25_DOCUMENTS];
    double max_token_score, max_meaning_score;
};

void faq_index_build(struct faq_index *index, const struct faq *faq);
void faq_index_release(struct faq_index *index);
void faq_index_compare(struct faq_comparison *comparison, const struct faq_index *index,
                       const struct cue_text *question);

#endif
