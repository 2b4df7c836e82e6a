/* An inverted index that scores documents with Okapi BM25: a word counts for more the fewer
 * documents have it, and for less the longer its document is. */
#ifndef LAB_MODES_SEARCH_INDEX_BM25_H
#define LAB_MODES_SEARCH_INDEX_BM25_H

#include "lab/modes/search/index/tokens.h"

#define BM25_DOCUMENTS 1024

struct bm25_index {
    struct bm25_posting {
        uint32_t token, document;
        float frequency;
    } *postings;
    size_t count, capacity;
    float lengths[BM25_DOCUMENTS];
    uint32_t document_count;
    float average_length;
};

/* The token counts `weight` times, which is how BM25F weighs the fields of a document. */
void bm25_add_token(struct bm25_index *index, uint32_t document, uint32_t token, float weight);
/* Call it once, after the last text and before the first query. */
void bm25_finish(struct bm25_index *index);
void bm25_release(struct bm25_index *index);

bool bm25_has_token(const struct bm25_index *index, uint32_t token);
double bm25_get_frequency(const struct bm25_index *index, uint32_t document, uint32_t token);
/* Returns the inverse document frequency. */
double bm25_get_idf(const struct bm25_index *index, uint32_t token);
void bm25_score(const struct bm25_index *index, const struct token_set *query,
                double scores[BM25_DOCUMENTS]);

#endif
