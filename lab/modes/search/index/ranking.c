/* Scores and sorts the documents, and takes the best questions from them. See ranking.h. */
#include "lab/modes/search/index/ranking.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "lab/course/path/home.h"
#include "lab/course/path/home_faq.h"
#include "lab/modes/search/index/terms.h"

#define RANKING_TOKEN_WEIGHT   0.5f /* A word has one meaning, but several tokens. */
#define RANKING_SUBJECT_WEIGHT 0.5
#define RANKING_MIN_COVERAGE   0.4
#define RANKING_MIN_LEAD       0.05

struct ranking_query {
    struct cue_text text;
    struct meanings meanings;
    struct token_set terms;  /* The meanings, and the tokens of the words that have one. */
    uint64_t untaught_words; /* One bit for each word that names a subject which no lesson has. */
};

static void ranking_read_query(struct ranking_query *query, const struct search_index *index,
                               const char *typed)
{
    char informative[2 * FIELD_BYTES];
    text_add(&TEXT_CLEARED(informative), typed);
    cues_read_question(&query->text, typed);
    meanings_collect(&query->meanings, &index->thesaurus, &query->text);

    for (unsigned i = 0; i < query->text.word_count; i++) {
        const struct cue_word *word = &query->text.words[i];
        const size_t offset = (size_t)(word->start - typed);
        if (query->meanings.ignored_words >> i & 1 && offset + word->length <= strlen(informative))
            memset(informative + offset, ',', word->length);
    }

    struct token_set *terms = &query->terms;
    tokens_collect(terms, informative, strlen(informative));
    for (unsigned i = 0; i < terms->count; i++)
        terms->items[i].weight *= RANKING_TOKEN_WEIGHT;
    for (unsigned i = 0; i < query->meanings.count && terms->count < TOKEN_SET_MAX; i++)
        terms->items[terms->count++] = (struct token){query->meanings.items[i].id, 1};

    const struct search_terms *shared = search_terms_get_shared();
    query->untaught_words = 0;
    for (uint32_t i = 0; i < shared->count; i++)
        query->untaught_words |= cues_match(&query->text, shared->entries[i].untaught);
}

/* The order of the index breaks ties, so a word that only a lesson's prose has finds the lesson. */
static int ranking_compare(const void *left, const void *right)
{
    const struct ranked_document *a = left, *b = right;
    if (a->score != b->score)
        return a->score > b->score ? -1 : 1;
    return (int)(a->document - b->document);
}

static void ranking_sort_documents(struct ranking *ranking, const struct search_index *index,
                                   const struct token_set *terms)
{
    static double own_scores[BM25_DOCUMENTS], subject_scores[BM25_DOCUMENTS];
    bm25_score(&index->texts, terms, own_scores);
    bm25_score(&index->subjects, terms, subject_scores);

    for (uint32_t i = 0; i < index->count; i++) {
        const struct search_document *document = &index->documents[i];
        uint32_t lesson = SEARCH_ABSENT;
        for (uint32_t k = 0; k < index->lesson_count; k++)
            if (document->lessons >> k & 1 &&
                (lesson == SEARCH_ABSENT || subject_scores[k] > subject_scores[lesson]))
                lesson = k;

        const uint32_t subject =
            document->lessons ? lesson : HOME_LESSONS + document->target.experiment;
        const double score = own_scores[i] + RANKING_SUBJECT_WEIGHT * subject_scores[subject];
        if (score > 0)
            ranking->items[ranking->count++] = (struct ranked_document){document, lesson, score};
    }
    qsort(ranking->items, ranking->count, sizeof *ranking->items, ranking_compare);
}

/* Returns 0 if the query names an untaught subject that the document lacks. */
static double ranking_measure_coverage(const struct search_index *index,
                                       const struct ranking_query *query,
                                       const struct search_document *document)
{
    const uint32_t number = (uint32_t)(document - index->documents);
    double covered = 0, total = 0;

    for (unsigned i = 0; i < query->meanings.count; i++) {
        const struct meaning *meaning = &query->meanings.items[i];
        const double idf = bm25_get_idf(&index->texts, meaning->id);
        const double frequency = bm25_get_frequency(&index->texts, number, meaning->id);
        if (frequency == 0 && query->untaught_words >> meaning->word & 1)
            return 0;

        /* A Korean verb is often rare, but it seldom says what the question is about. */
        if (frequency == 0 && meaning->is_verb)
            continue;
        covered += idf * fmin(1, frequency);
        total += idf;
    }
    return covered / fmax(1, total);
}

/* Returns the share of a question of the lab that the query has. */
static double ranking_measure_asked_share(const struct search_index *index,
                                          const struct ranking_query *query, const char *question)
{
    struct cue_text text;
    struct meanings meanings;
    double asked = 0, total = 0;
    cues_read_text(&text, question, strlen(question));
    meanings_collect(&meanings, &index->thesaurus, &text);

    for (unsigned i = 0; i < meanings.count; i++) {
        const double idf = bm25_get_idf(&index->texts, meanings.items[i].id);
        const bool is_asked = tokens_contain(&query->terms, meanings.items[i].id);
        if (is_asked)
            asked += idf;
        if (is_asked || !meanings.items[i].is_verb)
            total += idf;
    }
    return asked / fmax(1, total);
}

static void ranking_take_candidates(struct ranking *ranking, const struct model *model,
                                    const struct search_index *index,
                                    const struct ranking_query *query)
{
    struct search_candidates *candidates = &ranking->candidates;
    double scores[SEARCH_MAX_CANDIDATES] = {0}, coverage = 0;

    for (uint32_t i = 0; i < ranking->count && candidates->count < SEARCH_MAX_CANDIDATES; i++) {
        const struct ranked_document *ranked = &ranking->items[i];
        if (!candidates->count) {
            coverage = ranking_measure_coverage(index, query, ranked->document);
            ranking->is_answered |= coverage >= RANKING_MIN_COVERAGE;
        }
        if (!ranked->document->is_question)
            continue;

        scores[candidates->count] = ranked->score;
        candidates->items[candidates->count] = ranked->document->target;
        candidates->items[candidates->count++].lesson = ranked->lesson;
    }

    candidates->is_technical = ranking->is_answered || query->untaught_words;
    if (scores[1] >= (1 - RANKING_MIN_LEAD) * scores[0])
        return;

    /* A broad query is covered by many narrow questions, so it must also cover the question. */
    struct search_candidate best = candidates->items[0];
    double asked = ranking_measure_asked_share(
        index, query, search_get_candidate_question(model, &best, ranking->language));

    /* A table's first entry also answers the table's own question. */
    if (best.entry && best.question != SEARCH_ABSENT &&
        best.entry == faq_find_by_table(home_get_faq(model), best.entry->table_experiment,
                                        best.entry->table)) {
        best.entry = NULL;
        const char *question = search_get_candidate_question(model, &best, ranking->language);
        asked = fmax(asked, ranking_measure_asked_share(index, query, question));
    }
    candidates->is_clear = coverage * asked >= RANKING_MIN_COVERAGE;
}

static bool ranking_asks_definition(const struct cue_text *text)
{
    const uint16_t topic_marker = u'란';
    for (unsigned i = 1; i < text->letter_count; i++)
        if (text->letters[i] == topic_marker && text->letters[i + 1] == ' ')
            return true;

    /* "What is the best size?" and "차이가 뭔가요?" ask for advice in the same words. */
    const uint64_t what_is = cues_match(text, "$what_is"), advice = cues_match(text, "$advice");
    return cues_match(text, "$meaning") || (what_is && !(advice & (what_is << 1 | what_is >> 1)));
}

void ranking_compute(struct ranking *ranking, struct model *model, const char *query)
{
    static struct ranking_query parsed; /* It is too large for the page's stack. */
    const struct search_index *index = search_index_get(model);

    memset(ranking, 0, sizeof *ranking);
    ranking->language = strpbrk(query, "\xea\xeb\xec\xed") ? LANGUAGE_KO : LANGUAGE_EN;
    tokens_collect(&ranking->query, query, strlen(query));
    for (unsigned i = 0; i < ranking->query.count; i++)
        ranking->idfs[i] = bm25_get_idf(&index->subjects, ranking->query.items[i].hash);

    ranking_read_query(&parsed, index, query);
    ranking_sort_documents(ranking, index, &parsed.terms);
    ranking_take_candidates(ranking, model, index, &parsed);
    ranking->candidates.asks_definition = ranking_asks_definition(&parsed.text);
}
