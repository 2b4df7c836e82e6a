/* Indexes both languages of an entry together, by tokens and by meanings. See faq_index.h. */
#include "lab/app/search/faq_index.h"

#include <math.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "sim/engine/hash.h"

#define FAQ_PHRASE_MEANINGS 12
#define FAQ_QUESTION_WEIGHT 1.0F
#define FAQ_WORDS_WEIGHT    0.6F
#define FAQ_ANSWER_WEIGHT   0.25F

struct faq_phrase {
    uint32_t meanings[FAQ_PHRASE_MEANINGS];
    uint32_t count, entry;
    bool is_question;
};

/* The order does not count, because English and Korean often reverse it. */
static uint32_t faq_index_hash_pair(const struct meaning *second)
{
    uint32_t ids[2];
    const bool is_ascending = second[-1].id < second->id;
    ids[is_ascending] = second->id;
    ids[!is_ascending] = second[-1].id;
    return (uint32_t)hash_add_bytes(HASH_START, ids, sizeof ids);
}

static double faq_index_weigh_posting(const struct faq_index *index,
                                      const struct bm25_posting *posting)
{
    return log1p((double)posting->frequency) * bm25_get_idf(&index->meanings, posting->token);
}

static struct faq_phrase faq_index_add_text(struct faq_index *index, uint32_t entry,
                                            const char *source, float weight)
{
    struct faq_phrase phrase = {.entry = entry};
    struct cue_text text;
    struct meanings meanings;
    cues_read_text(&text, source, strlen(source));
    meanings_collect(&meanings, &index->thesaurus, &text);

    bm25_add_text(&index->tokens, entry, source, weight);
    for (unsigned i = 0; i < meanings.count; i++) {
        bm25_add_token(&index->meanings, entry, meanings.items[i].id, weight);
        if (i > 0)
            bm25_add_token(&index->pairs, entry, faq_index_hash_pair(&meanings.items[i]), weight);
        if (phrase.count < FAQ_PHRASE_MEANINGS)
            phrase.meanings[phrase.count++] = meanings.items[i].id;
    }
    return phrase;
}

static void faq_index_add_phrase(struct faq_index *index, struct faq_phrase phrase)
{
    index->phrases =
        array_grow(index->phrases, index->phrase_count, &index->phrase_capacity, sizeof phrase);
    index->phrases[index->phrase_count++] = phrase;
}

static void faq_index_add_entry(struct faq_index *index, const struct faq_entry *entry,
                                enum language language)
{
    const uint32_t number = index->entry_count;
    struct faq_phrase question =
        faq_index_add_text(index, number, entry->question.in[language], FAQ_QUESTION_WEIGHT);
    question.is_question = true;
    faq_index_add_phrase(index, question);

    char *words = xstrdup(entry->words.in[language]), *rest = NULL;
    for (char *item = strtok_r(words, ",", &rest); item; item = strtok_r(NULL, ",", &rest))
        faq_index_add_phrase(index, faq_index_add_text(index, number, item, FAQ_WORDS_WEIGHT));
    free(words);

    faq_index_add_text(index, number, entry->conclusion.in[language], FAQ_ANSWER_WEIGHT);
    faq_index_add_text(index, number, entry->fix.in[language], FAQ_ANSWER_WEIGHT);
}

void faq_index_build(struct faq_index *index, const struct faq *faq)
{
    thesaurus_read(&index->thesaurus);
    for (; index->entry_count < faq->count && index->entry_count < BM25_DOCUMENTS;
         index->entry_count++)
        for (enum language language = 0; language < LANGUAGES; language++)
            faq_index_add_entry(index, &faq->entries[index->entry_count], language);

    bm25_finish(&index->tokens);
    bm25_finish(&index->meanings);
    bm25_finish(&index->pairs);

    for (size_t i = 0; i < index->meanings.count; i++) {
        const struct bm25_posting *posting = &index->meanings.postings[i];
        const double weight = faq_index_weigh_posting(index, posting);
        index->norms[posting->document] = hypot(index->norms[posting->document], weight);
    }
}

void faq_index_release(struct faq_index *index)
{
    thesaurus_release(&index->thesaurus);
    bm25_release(&index->tokens);
    bm25_release(&index->meanings);
    bm25_release(&index->pairs);
    free(index->phrases);
    memset(index, 0, sizeof *index);
}

static void faq_index_compare_phrase(struct faq_comparison *comparison,
                                     const struct faq_index *index, const struct faq_phrase *phrase)
{
    struct faq_overlap *overlap = &comparison->overlaps[phrase->entry];
    uint64_t shared = 0;
    double shared_idf = 0, total_idf = 0;
    for (uint32_t i = 0; i < phrase->count; i++) {
        int position = meanings_find(&comparison->meanings, phrase->meanings[i]);
        if (position >= 0) {
            shared |= UINT64_C(1) << position;
            shared_idf += comparison->idfs[position];
        }
    }
    if (!shared)
        return;

    overlap->in_wording |= shared;
    if ((uint32_t)__builtin_popcountll(shared) == phrase->count)
        overlap->in_whole_phrase |= shared;
    if (!phrase->is_question)
        return;

    for (uint32_t i = 0; i < phrase->count; i++)
        total_idf += bm25_get_idf(&index->meanings, phrase->meanings[i]);
    overlap->in_question |= shared;
    overlap->question_share = fmax(overlap->question_share, shared_idf / total_idf);
}

static void faq_index_compare_vectors(struct faq_comparison *comparison,
                                      const struct faq_index *index)
{
    const struct meanings *meanings = &comparison->meanings;
    double norm = 0;
    for (unsigned i = 0; i < meanings->count; i++) {
        comparison->idfs[i] = bm25_get_idf(&index->meanings, meanings->items[i].id);
        norm = hypot(norm, comparison->idfs[i]);
    }

    for (unsigned i = 0; i < meanings->count; i++) {
        size_t first, count = bm25_find_postings(&index->meanings, meanings->items[i].id, &first);
        for (size_t k = first; k < first + count; k++) {
            const uint32_t entry = index->meanings.postings[k].document;
            const double weight = faq_index_weigh_posting(index, &index->meanings.postings[k]);
            struct faq_overlap *overlap = &comparison->overlaps[entry];
            overlap->in_any_text |= UINT64_C(1) << i;
            overlap->cosine += weight * comparison->idfs[i] / (norm * index->norms[entry]);
        }
    }
}

static void faq_index_score(struct faq_comparison *comparison, const struct faq_index *index,
                            const char *question)
{
    struct token_set tokens, meanings = {0}, pairs = {0};
    tokens_collect(&tokens, question, strlen(question));
    for (unsigned i = 0; i < comparison->meanings.count; i++) {
        const struct meaning *meaning = &comparison->meanings.items[i];
        meanings.items[meanings.count++] = (struct token){meaning->id, 1};
        if (i > 0)
            pairs.items[pairs.count++] = (struct token){faq_index_hash_pair(meaning), 1};
    }

    struct bm25_match by_token[BM25_DOCUMENTS], by_meaning[BM25_DOCUMENTS], by_pair[BM25_DOCUMENTS];
    bm25_score(&index->tokens, &index->tokens, &tokens, by_token);
    bm25_score(&index->meanings, &index->meanings, &meanings, by_meaning);
    bm25_score(&index->pairs, &index->pairs, &pairs, by_pair);

    for (uint32_t i = 0; i < index->entry_count; i++) {
        comparison->overlaps[i].token_score = by_token[i].score;
        comparison->overlaps[i].meaning_score = by_meaning[i].score;
        comparison->overlaps[i].pair_score = by_pair[i].score;
        comparison->max_token_score = fmax(comparison->max_token_score, by_token[i].score);
        comparison->max_meaning_score = fmax(comparison->max_meaning_score, by_meaning[i].score);
    }
}

void faq_index_compare(struct faq_comparison *comparison, const struct faq_index *index,
                       const struct cue_text *question)
{
    memset(comparison, 0, sizeof *comparison);
    meanings_collect(&comparison->meanings, &index->thesaurus, question);

    faq_index_score(comparison, index, question->source);
    faq_index_compare_vectors(comparison, index);
    for (uint32_t i = 0; i < index->phrase_count; i++)
        faq_index_compare_phrase(comparison, index, &index->phrases[i]);
}
