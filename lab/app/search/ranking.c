/* Builds the search indexes and combines their scores. See ranking.h. */
#include "lab/app/search/ranking.h"

#include <math.h>
#include <string.h>

#include "lab/app/open/home_experiments.h"
#include "lab/app/search/bm25.h"
#include "lab/app/search/corpus.h"
#include "lab/app/search/faq_match.h"

/* These were tuned on tests/search/questions.tsv. */
#define PROSE_SHARE  0.4
#define ANSWER_SHARE 0.2
/* The share of the prose's score that a lesson without an answer gets. */
#define MISSING_ANSWER_SHARE 0.7
#define ANSWER_BASE          0.55
#define ANSWER_MAX           1.1
#define SCENE_BASE           0.2
#define SCENE_MIN            0.41 /* The best lesson's experiment is always just good enough to show. */
#define SCENE_MAX            1.05
#define UNTAUGHT_SHARE       0.8 /* For an experiment that no lesson has. */

/* A lesson is the subject of a query if it scores above SUBJECT_MIN, and either above SUBJECT_SHARE
 * of the rarity of all of the query's words, or above SUBJECT_CERTAIN. */
#define SUBJECT_KEYWORDS_MIN 2.5
#define SUBJECT_MIN          5.5
#define SUBJECT_SHARE        0.6
#define SUBJECT_CERTAIN      15.0

/* In `keywords` and `prose`, the experiments that no lesson has follow the lessons. */
struct search_indexes {
    struct bm25_index keywords, prose, answers, scenes;
    uint64_t lesson_masks[EXPERIMENTS_BUILT_IN_MAX]; /* One bit for each lesson that has it. */
    uint64_t answer_masks[BM25_DOCUMENTS];           /* The same for each answer. */
    bool is_omitted[EXPERIMENTS_BUILT_IN_MAX];       /* The experiment has no documents. */
    uint32_t lesson_count;
};

_Static_assert(HOME_LESSONS <= 64, "a set of lessons fits into 64 bits");
_Static_assert(HOME_LESSONS + EXPERIMENTS_BUILT_IN_MAX <= BM25_DOCUMENTS, "an index has room");

struct document {
    struct bm25_index *index;
    uint32_t number;
    bool is_unweighted;
};

static struct search_indexes *get_index_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct search_indexes)};
    return model_state(model, &type);
}

void ranking_release(struct model *model)
{
    struct search_indexes *indexes = get_index_state(model);
    bm25_release(&indexes->keywords);
    bm25_release(&indexes->prose);
    bm25_release(&indexes->answers);
    bm25_release(&indexes->scenes);
    faq_match_release(model);
    memset(indexes, 0, sizeof *indexes);
}

static void add_to_document(void *user, const char *text, float weight, bool is_sentence)
{
    const struct document *document = user;
    (void)is_sentence;
    if (document->number < BM25_DOCUMENTS)
        bm25_add_text(document->index, document->number, text,
                      document->is_unweighted ? 1 : weight);
}

#define INTO(language, ...)                                                                        \
    (&(struct corpus_visitor){add_to_document, &(struct document){.index = __VA_ARGS__}, language})

static void index_lesson(struct search_indexes *indexes, const struct lesson *lesson,
                         uint32_t number, enum language language)
{
    corpus_visit_lesson_keywords(INTO(language, &indexes->keywords, number), lesson);
    corpus_visit_lesson_keywords(INTO(language, &indexes->prose, number, true), lesson);
    corpus_visit_lesson_prose(INTO(language, &indexes->prose, number), lesson);
}

/* Such an experiment only adds a tour to another's questions, so search lists that other one. */
static bool has_only_question_copies(const struct model *model, uint32_t experiment)
{
    int count = questions_count(home_get_experiments(model)->items[experiment]);
    for (int i = 0; i < count; i++)
        if (!home_is_question_copy(model, experiment, i))
            return false;
    return count > 0;
}

static void index_experiments(struct search_indexes *indexes, const struct model *model,
                              enum language language)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (uint32_t i = 0, answer = 0, scene = 0; i < experiments->searchable_count; i++) {
        const struct experiment *experiment = experiments->items[i];
        uint64_t lessons = indexes->lesson_masks[i];
        uint32_t subject = lessons ? (uint32_t)__builtin_ctzll(lessons) : HOME_LESSONS + i;
        indexes->is_omitted[i] = !lessons && has_only_question_copies(model, i);
        if (indexes->is_omitted[i])
            continue;
        if (!lessons)
            corpus_visit_experiment_keywords(INTO(language, &indexes->keywords, subject),
                                             experiment);
        /* The captions of a shared experiment would blur what tells its lessons apart. */
        if (__builtin_popcountll(lessons) <= 1)
            corpus_visit_experiment_prose(INTO(language, &indexes->prose, subject), experiment);
        for (int k = 0; k < questions_count(experiment); k++, answer++) {
            if (answer < BM25_DOCUMENTS)
                indexes->answer_masks[answer] = lessons;
            corpus_visit_answer(INTO(language, &indexes->answers, answer),
                                questions_get_table(experiment, k));
            corpus_visit_answer_notes(INTO(language, &indexes->answers, answer),
                                      questions_get_table(experiment, k));
            corpus_visit_answer_vocabulary(INTO(language, &indexes->answers, answer), experiment,
                                           k);
        }
        corpus_visit_experiment_keywords(INTO(language, &indexes->scenes, scene++), experiment);
        for (int k = 0; k < experiment->scene_count; k++)
            corpus_visit_scene(INTO(language, &indexes->scenes, scene++), experiment,
                               &experiment->scenes[k]);
    }
}

/* Both languages share the indexes, because Korean readers often type the English term. */
static const struct search_indexes *get_indexes(struct model *model)
{
    struct search_indexes *indexes = get_index_state(model);
    const struct home_experiments *experiments = home_get_experiments(model);
    if (indexes->lesson_count == home_of(model)->lesson_count)
        return indexes;
    ranking_release(model);
    indexes->lesson_count = home_of(model)->lesson_count;
    for (uint32_t i = 0; i < indexes->lesson_count; i++) {
        const struct lesson *lesson = home_open(model, i);
        for (enum language language = 0; lesson && language < LANGUAGES; language++)
            index_lesson(indexes, lesson, i, language);
        for (uint32_t k = 0; lesson && k < experiments->searchable_count; k++)
            if (experiment_is_named_by_lesson(experiments->items[k], lesson))
                indexes->lesson_masks[k] |= UINT64_C(1) << i;
    }
    for (enum language language = 0; language < LANGUAGES; language++)
        index_experiments(indexes, model, language);
    bm25_finish(&indexes->keywords);
    bm25_finish(&indexes->prose);
    bm25_finish(&indexes->answers);
    bm25_finish(&indexes->scenes);
    return indexes;
}

/* Without `masks`, the documents are the lessons themselves. */
static uint64_t find_lessons_with_token(const struct bm25_index *index, uint32_t token,
                                        const uint64_t *masks)
{
    uint64_t lessons = 0;
    size_t first, count = bm25_find_postings(index, token, &first);
    for (size_t i = first; i < first + count; i++) {
        uint32_t document = index->postings[i].document;
        if (masks)
            lessons |= masks[document];
        else if (document < HOME_LESSONS)
            lessons |= UINT64_C(1) << document;
    }
    return lessons;
}

struct token_usage ranking_look_up(struct model *model, uint32_t token)
{
    const struct search_indexes *indexes = get_indexes(model);
    return (struct token_usage){
        bm25_get_idf(&indexes->prose, token),
        find_lessons_with_token(&indexes->keywords, token, NULL),
        find_lessons_with_token(&indexes->prose, token, NULL) |
            find_lessons_with_token(&indexes->answers, token, indexes->answer_masks)};
}

struct matches {
    struct bm25_match keywords[BM25_DOCUMENTS], prose[BM25_DOCUMENTS], answers[BM25_DOCUMENTS],
        scenes[BM25_DOCUMENTS];
};

static double score_subject(const struct matches *matches, uint32_t subject, double answer_score)
{
    double prose = matches->prose[subject].score;
    if (answer_score < 0)
        answer_score = MISSING_ANSWER_SHARE * prose;
    return matches->keywords[subject].score + PROSE_SHARE * prose + ANSWER_SHARE * answer_score;
}

static void rank_lessons(struct ranking *ranking, const struct search_indexes *indexes,
                         const struct home_experiments *experiments, const struct matches *matches)
{
    for (uint32_t lesson = 0; lesson < indexes->lesson_count; lesson++) {
        double best_answer = -1;
        for (uint32_t i = 0, answer = 0; i < experiments->searchable_count; i++)
            for (int k = 0; !indexes->is_omitted[i] && k < questions_count(experiments->items[i]);
                 k++, answer++)
                if (indexes->lesson_masks[i] >> lesson & 1 && answer < BM25_DOCUMENTS)
                    best_answer = fmax(best_answer, matches->answers[answer].score);
        ranking->lessons[lesson] = score_subject(matches, lesson, best_answer);
        ranking->keyword_scores[lesson] = matches->keywords[lesson].score;
        ranking->best = fmax(ranking->best, ranking->lessons[lesson]);
    }
}

static void rank_answers(struct ranked_experiment *ranked, double inherited,
                         const struct bm25_match *answers, int count)
{
    int best = 0;
    for (int i = 1; i < count; i++)
        if (answers[i].score > answers[best].score)
            best = i;
    for (int i = 0; i < count && answers[best].score > 0; i++)
        ranked->answers[i] = inherited * fmin(ANSWER_MAX, ANSWER_BASE + answers[best].coverage) *
                             sqrt(answers[i].score / answers[best].score);
}

/* The first of `scenes` stands for the whole experiment. */
static void rank_scenes(struct ranked_experiment *ranked, double inherited,
                        const struct bm25_match *scenes, int count)
{
    for (int i = 1; i < count; i++)
        if (scenes[i].score > scenes[ranked->scene_number].score)
            ranked->scene_number = i;
    double coverage = scenes[ranked->scene_number].coverage;
    /* An experiment as a whole says less than its lesson, but a scene may be just what was asked.
     */
    double limit = ranked->scene_number ? SCENE_MAX : UNTAUGHT_SHARE;
    ranked->score = inherited * fmax(SCENE_MIN, fmin(limit, SCENE_BASE + coverage));
}

void ranking_compute(struct ranking *ranking, struct model *model, const char *query)
{
    static struct matches matches; /* It is too large for the page's stack. */
    const struct search_indexes *indexes = get_indexes(model);
    const struct home_experiments *experiments = home_get_experiments(model);
    memset(ranking, 0, sizeof *ranking);
    ranking->language = strpbrk(query, "\xea\xeb\xec\xed") ? LANGUAGE_KO : LANGUAGE_EN;
    tokens_collect(&ranking->query, query, strlen(query));
    for (unsigned i = 0; i < ranking->query.count; i++)
        ranking->idfs[i] = bm25_get_idf(&indexes->prose, ranking->query.items[i].hash);
    bm25_score(&indexes->keywords, &indexes->keywords, &ranking->query, matches.keywords);
    bm25_score(&indexes->prose, &indexes->keywords, &ranking->query, matches.prose);
    bm25_score(&indexes->answers, &indexes->keywords, &ranking->query, matches.answers);
    bm25_score(&indexes->scenes, &indexes->keywords, &ranking->query, matches.scenes);
    rank_lessons(ranking, indexes, experiments, &matches);
    for (uint32_t i = 0, answer = 0, scene = 0; i < experiments->searchable_count; i++) {
        if (indexes->is_omitted[i])
            continue;
        struct ranked_experiment *ranked = &ranking->experiments[i];
        int answer_count = questions_count(experiments->items[i]);
        int scene_count = 1 + experiments->items[i]->scene_count;
        double inherited = UNTAUGHT_SHARE * score_subject(&matches, HOME_LESSONS + i, -1);
        for (uint32_t lesson = 0; lesson < indexes->lesson_count; lesson++)
            if (indexes->lesson_masks[i] >> lesson & 1)
                inherited = fmax(inherited, ranking->lessons[lesson]);
        if (answer + (uint32_t)answer_count > BM25_DOCUMENTS ||
            scene + (uint32_t)scene_count > BM25_DOCUMENTS)
            break;
        rank_answers(ranked, inherited, matches.answers + answer, answer_count);
        rank_scenes(ranked, inherited, matches.scenes + scene, scene_count);
        if (!indexes->lesson_masks[i])
            ranked->score = inherited;
        ranking->best = fmax(ranking->best, inherited);
        answer += (uint32_t)answer_count;
        scene += (uint32_t)scene_count;
    }
}

bool ranking_is_subject(const struct ranking *ranking, uint32_t lesson)
{
    double total_idf = 0;
    for (unsigned i = 0; i < ranking->query.count; i++)
        total_idf += ranking->query.items[i].weight * ranking->idfs[i];
    double threshold = fmax(SUBJECT_MIN, fmin(SUBJECT_CERTAIN, SUBJECT_SHARE * total_idf));
    return ranking->keyword_scores[lesson] >= SUBJECT_KEYWORDS_MIN &&
           ranking->lessons[lesson] >= threshold;
}
