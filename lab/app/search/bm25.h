/* An inverted index that scores documents with Okapi BM25: a word counts for more the fewer
 * documents have it, and for less the longer its document is. */
#ifndef LAB_APP_SEARCH_BM25_H
#define LAB_APP_SEARCH_BM25_H

#include "lab/app/search/tokens.h"

#define BM25_DOCUMENTS 512

struct bm25_index {
    struct bm25_posting {
        uint32_t token, document;
        float frequency;
    } * postings;
    size_t count, capacity;
    float lengths[BM25_DOCUMENTS];
    uint32_t document_count;
    float average_length;
};

struct bm25_match {
    double score;
    double coverage; /* The share of the query that the document has, weighted by rarity. */
};

/* Each token of the text counts `weight` times. The text may be NULL. */
void bm25_add_text(struct bm25_index *index, uint32_t document, const char *text, float weight);
void bm25_add_token(struct bm25_index *index, uint32_t document, uint32_t token, float weight);
/* Call it once, after the last text and before the first query. */
void bm25_finish(struct bm25_index *index);
void bm25_release(struct bm25_index *index);

/* Returns the number of documents that have the token, whose postings start at `first`. */
size_t bm25_find_postings(const struct bm25_index *index, uint32_t token, size_t *first);
/* Returns the inverse document frequency. */
double bm25_get_idf(const struct bm25_index *index, uint32_t token);
/* Every question has words that the lab never uses, so only those that `vocabulary` has count for
 * the coverage. */
void bm25_score(const struct bm25_index *index, const struct bm25_index *vocabulary,
                const struct token_set *query, struct bm25_match matches[BM25_DOCUMENTS]);

#endif
