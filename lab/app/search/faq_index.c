/* Indexes both languages of an entry together, by tokens and by meanings. See faq_index.h. */
#include "lab/app/search/faq_index.h"

#include <math.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"

#define FAQ_PHRASE_MEANINGS 12
#define FAQ_QUESTION_WEIGHT 1.0F
#define FAQ_WORDS_WEIGHT    0.6F
#define FAQ_ANSWER_WEIGHT   0.25F

struct faq_phrase {
    uint32_t meanings[FAQ_PHRASE_MEANINGS];
    uint32_t count, entry;
    bool is_question;
};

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
}

void faq_index_release(struct faq_index *index)
{
    thesaurus_release(&index->thesaurus);
    bm25_release(&index->tokens);
    bm25_release(&index->meanings);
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
    if ((uint32_t)__builtin_popcountll(shared) == phrase->count) {
        overlap->in_whole_phrase |= shared;
        overlap->rarest_phrase = fmax(overlap->rarest_phrase, shared_idf);
    }
    if (!phrase->is_question)
        return;

    for (uint32_t i = 0; i < phrase->count; i++)
        total_idf += bm25_get_idf(&index->meanings, phrase->meanings[i]);
    overlap->in_question |= shared;
    overlap->question_share = fmax(overlap->question_share, shared_idf / total_idf);
}

void faq_index_compare(struct faq_comparison *comparison, const struct faq_index *index,
                       const struct cue_text *question)
{
    struct bm25_match matches[BM25_DOCUMENTS];
    struct token_set query;
    memset(comparison, 0, sizeof *comparison);

    tokens_collect(&query, question->source, strlen(question->source));
    bm25_score(&index->tokens, &index->tokens, &query, matches);
    for (uint32_t i = 0; i < index->entry_count; i++) {
        comparison->overlaps[i].token_score = matches[i].score;
        comparison->max_token_score = fmax(comparison->max_token_score, matches[i].score);
    }

    meanings_collect(&comparison->meanings, &index->thesaurus, question);
    query.count = comparison->meanings.count;
    for (unsigned i = 0; i < query.count; i++) {
        const uint32_t id = comparison->meanings.items[i].id;
        size_t first, count = bm25_find_postings(&index->meanings, id, &first);
        for (size_t k = first; k < first + count; k++) {
            uint32_t entry = index->meanings.postings[k].document;
            comparison->overlaps[entry].in_any_text |= UINT64_C(1) << i;
        }
        comparison->idfs[i] = bm25_get_idf(&index->meanings, id);
        query.items[i] = (struct token){id, 1};
    }
    bm25_score(&index->meanings, &index->meanings, &query, matches);
    for (uint32_t i = 0; i < index->entry_count; i++) {
        comparison->overlaps[i].meaning_score = matches[i].score;
        comparison->max_meaning_score = fmax(comparison->max_meaning_score, matches[i].score);
    }

    for (uint32_t i = 0; i < index->phrase_count; i++)
        faq_index_compare_phrase(comparison, index, &index->phrases[i]);
}
