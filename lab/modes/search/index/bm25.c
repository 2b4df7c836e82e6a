/* Keeps the postings in one array, sorted by token. See bm25.h. */
#include "lab/modes/search/index/bm25.h"

#include <assert.h>
#include <math.h>

#include "lab/base/files/alloc.h"

#define BM25_K1 1.2  /* Term frequency saturation. */
#define BM25_B  0.75 /* Document length normalization. */

void bm25_add_token(struct bm25_index *index, uint32_t document, uint32_t token, float weight)
{
    assert(document < BM25_DOCUMENTS);
    if (index->count == index->capacity) {
        index->capacity = 2 * index->capacity + 1024;
        index->postings = xrealloc(index->postings, index->capacity * sizeof *index->postings);
    }
    index->postings[index->count++] = (struct bm25_posting){token, document, weight};
    index->lengths[document] += weight;
}

/* The frequency breaks ties, so that the sums do not depend on the C library's sort. */
static int compare_postings(const void *left, const void *right)
{
    const struct bm25_posting *a = left, *b = right;
    if (a->token != b->token)
        return a->token < b->token ? -1 : 1;
    if (a->document != b->document)
        return a->document < b->document ? -1 : 1;
    return (a->frequency > b->frequency) - (a->frequency < b->frequency);
}

void bm25_finish(struct bm25_index *index)
{
    struct bm25_posting *postings = index->postings;
    size_t last = 0;
    float total_length = 0;
    if (!index->count)
        return;
    qsort(postings, index->count, sizeof *postings, compare_postings);
    for (size_t i = 1; i < index->count; i++) {
        if (postings[i].token == postings[last].token &&
            postings[i].document == postings[last].document)
            postings[last].frequency += postings[i].frequency;
        else
            postings[++last] = postings[i];
    }
    index->count = index->capacity = last + 1;
    index->postings = xrealloc(postings, index->count * sizeof *postings);
    for (size_t i = 0; i < BM25_DOCUMENTS; i++) {
        index->document_count += index->lengths[i] > 0;
        total_length += index->lengths[i];
    }
    index->average_length = total_length / (float)index->document_count;
}

void bm25_release(struct bm25_index *index)
{
    free(index->postings);
    *index = (struct bm25_index){0};
}

/* Returns the index of the first posting whose token is at least this one. */
static size_t bm25_find_bound(const struct bm25_index *index, uint64_t token)
{
    size_t low = 0, high = index->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (index->postings[middle].token < token)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* Returns the number of documents that have the token, whose postings start at `first`. */
static size_t bm25_find_postings(const struct bm25_index *index, uint32_t token, size_t *first)
{
    *first = bm25_find_bound(index, token);
    return bm25_find_bound(index, (uint64_t)token + 1) - *first;
}

bool bm25_has_token(const struct bm25_index *index, uint32_t token)
{
    size_t first;
    return bm25_find_postings(index, token, &first) > 0;
}

double bm25_get_frequency(const struct bm25_index *index, uint32_t document, uint32_t token)
{
    size_t first, count = bm25_find_postings(index, token, &first);
    for (size_t i = first; i < first + count; i++)
        if (index->postings[i].document == document)
            return index->postings[i].frequency;
    return 0;
}

double bm25_get_idf(const struct bm25_index *index, uint32_t token)
{
    size_t first;
    double count = (double)bm25_find_postings(index, token, &first);
    return log(1 + (index->document_count - count + 0.5) / (count + 0.5));
}

void bm25_score(const struct bm25_index *index, const struct token_set *query,
                double scores[BM25_DOCUMENTS])
{
    memset(scores, 0, BM25_DOCUMENTS * sizeof *scores);
    for (const struct token *token = query->items; token < query->items + query->count; token++) {
        size_t first, count = bm25_find_postings(index, token->hash, &first);
        double term_weight = token->weight * bm25_get_idf(index, token->hash);
        for (size_t i = first; i < first + count; i++) {
            const struct bm25_posting *posting = &index->postings[i];
            double relative_length = index->lengths[posting->document] / index->average_length;
            double damping = BM25_K1 * (1 - BM25_B + BM25_B * relative_length);
            scores[posting->document] +=
                term_weight * posting->frequency * (BM25_K1 + 1) / (posting->frequency + damping);
        }
    }
}
