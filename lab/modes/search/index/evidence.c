/* Compares a query with a question in both directions. See evidence.h. */
#include "lab/modes/search/index/evidence.h"

#include <math.h>

#include "lab/course/faq/faq.h"
#include "sim/engine/ascii.h"

static const double evidence_weights[] = {
#define EVIDENCE(name, weight) weight,
#include "lab/modes/search/index/evidence.def"
#undef EVIDENCE
};

static bool evidence_is_unknown_term(const struct search_index *index,
                                     const struct ranking_query *query,
                                     const struct meaning *meaning)
{
    return query->language == LANGUAGE_KO && meaning->kind == MEANING_STEM &&
           ascii_is_alnum(*query->text.words[meaning->word].start) &&
           !bm25_has_token(&index->subjects, ~meaning->id);
}

/* Measures what the document has of the query, and returns the rarity of the whole query. */
static double evidence_measure_query(double *values, const struct search_index *index,
                                     const struct ranking_query *query,
                                     const struct ranked_document *ranked)
{
    const uint32_t number = (uint32_t)(ranked->document - index->documents);
    const uint32_t subject = search_index_get_subject(ranked->document, ranked->lesson);
    double covered = 0, total = 0, shared = 0, foreign = 0, unknown = 0;

    for (unsigned i = 0; i < query->meanings.count; i++) {
        const struct meaning *meaning = &query->meanings.items[i];
        const double idf = bm25_get_idf(&index->texts, meaning->id);
        const double frequency = bm25_get_frequency(&index->texts, number, meaning->id);
        const bool is_component = meaning->kind == MEANING_COMPONENT;

        /* A Korean verb is often rare, but it seldom says what the question is about. */
        if (frequency > 0 || meaning->kind != MEANING_VERB)
            total += idf;
        if (frequency > 0)
            covered += idf;

        if (is_component && frequency > 0)
            shared += idf * fmin(1, frequency);
        else if (is_component && bm25_get_frequency(&index->subjects, subject, meaning->id) == 0)
            foreign += idf;
        else if (frequency == 0 && evidence_is_unknown_term(index, query, meaning))
            unknown++;
    }

    total = fmax(1, total);
    values[EVIDENCE_COVERAGE] = covered / total;
    values[EVIDENCE_SHARED_COMPONENTS] = log1p(shared);
    values[EVIDENCE_FOREIGN_COMPONENTS] = log1p(foreign);
    values[EVIDENCE_UNKNOWN_TERMS] = log1p(unknown);
    return total;
}

struct evidence_overlap {
    double asked, unasked, unasked_components;
    uint64_t query_meanings; /* One bit for each meaning of the query that the wording has. */
};

static struct evidence_overlap evidence_compare_wording(const struct search_index *index,
                                                        const struct ranking_query *query,
                                                        const struct search_wording *wording)
{
    struct evidence_overlap overlap = {0};
    for (uint32_t i = 0; i < wording->count; i++) {
        const struct meaning *meaning = &index->meanings[wording->first + i];
        const double idf = bm25_get_idf(&index->texts, meaning->id);
        const unsigned position = meanings_find(&query->meanings, meaning->id);

        if (position < query->meanings.count) {
            overlap.asked += idf;
            overlap.query_meanings |= UINT64_C(1) << position;
        } else if (meaning->kind != MEANING_VERB) {
            overlap.unasked += idf;
            if (meaning->kind == MEANING_COMPONENT)
                overlap.unasked_components += idf;
        }
    }
    return overlap;
}

/* Measures what the query has of the document's wordings. */
static void evidence_measure_wordings(double *values, const struct search_index *index,
                                      const struct ranking_query *query,
                                      const struct search_document *document, double query_idf)
{
    double best = 0, unasked_components = INFINITY, in_phrases = 0;
    uint64_t phrase_meanings = 0;

    for (uint32_t i = 0; i < document->wording_count; i++) {
        const struct evidence_overlap overlap =
            evidence_compare_wording(index, query, &index->wordings[document->first_wording + i]);
        const double share = overlap.asked / fmax(1, overlap.asked + overlap.unasked);

        best = fmax(best, overlap.asked * share * share);
        if (overlap.unasked == 0)
            phrase_meanings |= overlap.query_meanings;
        if (i < LANGUAGES)
            unasked_components = fmin(unasked_components, overlap.unasked_components);
    }

    for (unsigned i = 0; i < query->meanings.count; i++)
        if (phrase_meanings >> i & 1)
            in_phrases += bm25_get_idf(&index->texts, query->meanings.items[i].id);

    values[EVIDENCE_PHRASE_COVERAGE] = in_phrases / query_idf;
    values[EVIDENCE_BEST_WORDING] = log1p(best);
    values[EVIDENCE_UNASKED_COMPONENTS] = log1p(unasked_components);
    values[EVIDENCE_WORDING_COUNT] = log1p(document->wording_count);
}

struct evidence evidence_measure(const struct search_index *index,
                                 const struct ranking_query *query,
                                 const struct ranked_document *ranked, double best_score)
{
    const struct faq_entry *entry = ranked->document->target.entry;
    struct evidence evidence = {{[EVIDENCE_BASE] = 1,
                                 [EVIDENCE_SCORE] = log1p(ranked->score),
                                 [EVIDENCE_SCORE_SHARE] = ranked->score / best_score,
                                 [EVIDENCE_UNTAUGHT] = query->is_untaught,
                                 [EVIDENCE_HAS_TABLE] = entry && entry->table[0]}};

    const double query_idf = evidence_measure_query(evidence.values, index, query, ranked);
    evidence_measure_wordings(evidence.values, index, query, ranked->document, query_idf);
    return evidence;
}

double evidence_get_odds(const struct evidence *evidence)
{
    double sum = 0;
    for (enum evidence_kind kind = 0; kind < EVIDENCE_KINDS; kind++)
        sum += evidence_weights[kind] * evidence->values[kind];
    return exp(sum);
}
