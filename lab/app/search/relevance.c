/* Picks a question's subject, and measures how much of the question it covers. See relevance.h. */
#include "lab/app/search/relevance.h"

#include <math.h>
#include <string.h>

#include "lab/app/open/home_experiments.h"
#include "lab/app/open/home_faq.h"
#include "lab/app/search/faq_match.h"
#include "lab/app/search/ranking.h"
#include "lab/app/search/terms.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/experiment/tradeoffs.h"
#include "sim/engine/ascii.h"

/* These were tuned on tests/search/relevance.tsv. A word's weight is its IDF, from 0 to about 4. */
#define CUE_WORD_WEIGHT       3.0
#define PROPER_NOUN_FACTOR    2.0
#define PREDICATE_FACTOR      0.3
#define PASSING_MENTION_SHARE 0.6
#define LESSON_RANK_WORDS     3.0 /* The best-ranked lesson counts like this many words of a cue. */
#define ANSWER_RANK_WORDS     0.9
#define COVERAGE_COMPLETE     0.95
#define COVERAGE_RELATED      0.4

/* The terms of the log-odds that a subject answers a question. They were adjusted from a logistic
 * regression on the same file. */
#define ODDS_PRIOR         (-11.8)
#define ODDS_CUE           4.2
#define ODDS_CUE_WORD      0.6
#define ODDS_CUE_WORDS_MAX 4
#define ODDS_COVERAGE      3.0
#define ODDS_LOG_RANK      2.4
#define ODDS_TROUBLE       1.5
#define ODDS_TELLTALE      3.0
#define ODDS_CHORE         (-3.5)
#define ODDS_FOREIGN_NAME  (-0.45)

#define ODDS_STORY           0.8
#define ODDS_STORY_WORD      0.2
#define ODDS_STORY_WORDS_MAX 14
#define ODDS_STORY_COVERAGE  (-1.5)
#define ODDS_HOW_TO          (-1.5)

struct word_coverage {
    double share;         /* The covered part of the weight of all informative words. */
    double foreign_names; /* The weight of the products and APIs that the lesson never mentions. */
};

uint32_t relevance_find_lesson(const struct model *model, const char *id)
{
    for (uint32_t i = 0; *id && i < home_of(model)->lesson_count; i++) {
        const struct lesson *lesson = home_of(model)->lessons[i];
        if (lesson->whole && strcmp(lesson->id + strspn(lesson->id, "0123456789-"), id) == 0)
            return i;
    }
    return RELEVANCE_ABSENT;
}

static struct relevance relevance_locate(const struct model *model,
                                         const struct search_entry *subject)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    struct relevance target = RELEVANCE_NOTHING;
    target.lesson = relevance_find_lesson(model, subject->lesson);
    for (uint32_t i = 0; i < experiments->searchable_count; i++) {
        if (strcmp(experiments->items[i]->name, subject->experiment) != 0)
            continue;
        for (int k = 0; k < questions_count(experiments->items[i]); k++)
            if (strcmp(questions_get_name(experiments->items[i], k), subject->question) == 0)
                target.question = (uint32_t)k;
        if (target.question != RELEVANCE_ABSENT || !subject->question[0])
            target.experiment = i;
    }
    return target;
}

static double relevance_score_rank(const struct ranking *ranking, struct relevance target)
{
    if (target.lesson == RELEVANCE_ABSENT)
        return LESSON_RANK_WORDS + ANSWER_RANK_WORDS;
    double lesson = ranking->lessons[target.lesson], answer = lesson;
    if (target.question != RELEVANCE_ABSENT)
        answer = ranking->experiments[target.experiment].answers[target.question];
    return (LESSON_RANK_WORDS * fmax(lesson, fmin(answer, ranking->best)) +
            ANSWER_RANK_WORDS * answer) /
           fmax(1, ranking->best);
}

/* Returns the words that the best subject's cues explain, or 0 if no cue matches. */
static uint64_t relevance_pick_subject(struct relevance *best, const struct model *model,
                                       const struct ranking *ranking, const struct cue_text *text)
{
    uint64_t best_words = 0, context = 0;
    double best_score = 0;
    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++) {
        const struct search_entry *subject = &terms->entries[i];
        uint64_t words = cues_match(text, subject->cues);
        /* A lesson's later answers refine its first, so they also explain that one's words. */
        if (i == 0 || strcmp(subject->lesson, subject[-1].lesson) != 0)
            context = words;
        else if (subject->question[0] && words & ~context)
            words |= context;
        if (!words)
            continue;
        struct relevance target = relevance_locate(model, subject);
        if (target.lesson == RELEVANCE_ABSENT && target.experiment == RELEVANCE_ABSENT)
            continue;
        /* Many subjects share Redis, so naming it favors none of them. */
        double score = __builtin_popcountll(words & ~cues_match(text, "$redis")) +
                       relevance_score_rank(ranking, target);
        if (score > best_score) {
            *best = target;
            best_score = score;
            best_words = words;
        }
    }
    return best_words;
}

/* Takes the best-ranked lesson, and one of its answers if that outranks it. */
static struct relevance relevance_pick_by_rank(const struct model *model,
                                               const struct ranking *ranking)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    struct relevance target = RELEVANCE_NOTHING;
    double best = 0;
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
        if (ranking->lessons[i] > best) {
            best = ranking->lessons[i];
            target.lesson = i;
        }
    for (uint32_t i = 0; best > 0 && i < experiments->searchable_count; i++)
        for (uint32_t k = 0; k < EXPERIMENT_QUESTIONS; k++)
            if (ranking->experiments[i].answers[k] > best &&
                experiment_is_named_by_lesson(experiments->items[i],
                                              home_of(model)->lessons[target.lesson])) {
                best = ranking->experiments[i].answers[k];
                target.experiment = i;
                target.question = k;
            }
    return target;
}

/* An uncovered product or API name probably is the subject, whereas a Korean verb rarely is. */
static double relevance_weigh_uncovered(const struct cue_text *text, unsigned index)
{
    static const char endings[] = "요까죠데면고서지게는던다니야며려해된한할될을은어아라냐음됨함";
    const struct cue_word *word = &text->words[index];
    const size_t syllable = strlen("요");
    if (!ascii_is_alnum(*word->start))
        return memmem(endings, sizeof endings, word->start + word->length - syllable, syllable)
                   ? PREDICATE_FACTOR
                   : 1;
    bool starts_sentence = index == 0 || strchr(".?!", word->start[-2]);
    for (size_t i = starts_sentence; i < word->length; i++)
        if (ascii_is_upper(word->start[i]))
            return PROPER_NOUN_FACTOR;
    return text->compounds ? PROPER_NOUN_FACTOR : 1;
}

static struct word_coverage relevance_measure(struct model *model, const struct cue_text *text,
                                              uint32_t lesson, uint64_t cue_words)
{
    const uint64_t skipped = cue_words | cues_match(text, "$everyday");
    const uint64_t lesson_bit = lesson == RELEVANCE_ABSENT ? UINT64_MAX : UINT64_C(1) << lesson;
    double covered = CUE_WORD_WEIGHT * __builtin_popcountll(cue_words), total = covered;
    struct word_coverage coverage = {0};
    for (unsigned i = 0; i < text->word_count; i++) {
        const struct cue_word *word = &text->words[i];
        struct token_set tokens;
        tokens_collect(&tokens, word->start, word->length);
        if (!tokens.count || skipped >> i & 1 || ascii_is_digit(*word->start))
            continue;
        /* The stem is the second token of an English word, and the first of a Korean one. */
        struct token stem = tokens.items[ascii_is_letter(*word->start) && tokens.count > 1];
        struct token_usage usage = ranking_look_up(model, stem.hash);
        double weight = stem.weight * usage.idf;
        double factor = 1;
        if (usage.as_keyword & lesson_bit)
            covered += weight;
        else if (usage.in_passing & lesson_bit)
            covered += PASSING_MENTION_SHARE * weight;
        else
            factor = relevance_weigh_uncovered(text, i);
        if (factor > 1)
            coverage.foreign_names += weight;
        total += factor * weight;
    }
    coverage.share = covered / fmax(1, total);
    return coverage;
}

static double relevance_weigh_wording(const struct cue_text *text, uint64_t cue_words,
                                      struct word_coverage coverage)
{
    int count = __builtin_popcountll(cue_words & ~cues_match(text, "$redis"));
    uint64_t chores = cues_match(text, "$chore") & ~cue_words & ~cues_match(text, "$scene");
    return ODDS_CUE_WORD * fmin(count, ODDS_CUE_WORDS_MAX) + ODDS_COVERAGE * coverage.share +
           ODDS_FOREIGN_NAME * coverage.foreign_names +
           ODDS_TROUBLE * (cues_match(text, "$trouble") != 0) +
           ODDS_TELLTALE * ((cues_match(text, "$telltale") & cue_words) != 0) +
           ODDS_CHORE * (chores != 0);
}

/* Someone who tells what happened uses many words that no lesson has, and seldom a whole cue, so a
 * story needs less of both than a request for instructions does. */
static double relevance_weigh_story(const struct cue_text *text, bool has_cue, double coverage)
{
    double odds = ODDS_STORY * (cues_match(text, "$story") != 0) +
                  ODDS_STORY_WORD * fmin(text->word_count, ODDS_STORY_WORDS_MAX) +
                  ODDS_STORY_COVERAGE * coverage + ODDS_HOW_TO * (cues_match(text, "$how_to") != 0);
    return fmax(0, has_cue ? odds / 2 : odds);
}

static bool relevance_has_subject(const struct model *model, uint32_t lesson)
{
    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++)
        if (terms->entries[i].cues[0] &&
            relevance_find_lesson(model, terms->entries[i].lesson) == lesson)
            return true;
    return false;
}

static bool relevance_asks_definition(const struct cue_text *text)
{
    uint64_t what_is = cues_match(text, "$what_is"), advice = cues_match(text, "$advice");
    const uint16_t topic_marker = u'란';
    for (unsigned i = 1; i < text->letter_count; i++)
        if (text->letters[i] == topic_marker && text->letters[i + 1] == ' ')
            return true;
    /* "What is the best size?" and "차이가 뭔가요?" ask for advice in the same words. */
    return cues_match(text, "$meaning") || (what_is && !(advice & (what_is << 1 | what_is >> 1)));
}

static void relevance_set_table_entry(struct relevance *result, const struct model *model)
{
    const struct experiment *experiment = home_get_experiments(model)->items[result->experiment];
    result->entry = faq_find_by_table(home_get_faq(model), experiment->name,
                                      questions_get_name(experiment, (int)result->question));

    for (uint32_t i = 0; result->entry && i < home_of(model)->lesson_count; i++)
        if (strcmp(home_of(model)->lessons[i]->id, result->entry->lesson) == 0)
            result->lesson = i;
}

/* An answer's own question needs no cue, so search finds a new topic without one. */
static bool relevance_pick_verbatim(struct relevance *result, const struct model *model,
                                    const char *question, enum language language)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        for (int k = 0; k < questions_count(experiments->items[i]); k++) {
            const struct tradeoffs *table = questions_get_table(experiments->items[i], k);
            if (strcmp(table->question.in[language], question) != 0 ||
                home_is_question_copy(model, i, k))
                continue;
            result->experiment = i;
            result->question = (uint32_t)k;
            result->level = RELEVANCE_ANSWERED;
            relevance_set_table_entry(result, model);
            return true;
        }
    return false;
}

static void relevance_read_question(struct faq_query *query, const char *question)
{
    const struct search_terms *shared = search_terms_get_shared();
    cues_read_question(&query->text, question);
    for (uint32_t i = 0; i < shared->count; i++)
        query->untaught_words |= cues_match(&query->text, shared->entries[i].untaught);

    for (unsigned i = 0; i < query->text.word_count; i++) {
        double factor = relevance_weigh_uncovered(&query->text, i);
        query->proper_nouns |= (uint64_t)(factor > 1) << i;
        query->predicates |= (uint64_t)(factor < 1) << i;
    }
}

static void relevance_judge_subject(struct faq_query *query, struct model *model)
{
    const struct ranking *ranking = query->ranking;
    const struct cue_text *text = &query->text;
    struct relevance result = relevance_pick_by_rank(model, ranking);
    bool is_ranked =
        result.lesson != RELEVANCE_ABSENT && ranking_is_subject(ranking, result.lesson);
    uint64_t cue_words = relevance_pick_subject(&result, model, ranking, text);
    struct word_coverage coverage = relevance_measure(model, text, result.lesson, cue_words);

    /* A user's own lesson may have no cues, so its title and terms stand in for them. */
    bool has_cue = cue_words || (is_ranked && !relevance_has_subject(model, result.lesson));
    double rank =
        result.lesson == RELEVANCE_ABSENT ? ranking->best : ranking->lessons[result.lesson];
    double odds = ODDS_PRIOR + ODDS_CUE * has_cue + ODDS_LOG_RANK * log(1 + rank) +
                  relevance_weigh_wording(text, cue_words, coverage) +
                  relevance_weigh_story(text, has_cue, coverage.share);

    /* A short question ranks low, but it may consist of nothing but its subject. */
    bool is_covered = odds > 0 || (has_cue && coverage.share >= COVERAGE_COMPLETE);
    is_covered &= cue_words || result.lesson != RELEVANCE_ABSENT;
    if (is_covered && !query->untaught_words)
        result.level = RELEVANCE_ANSWERED;
    else if (cue_words || (is_ranked && coverage.share >= COVERAGE_RELATED))
        result.level = RELEVANCE_RELATED;

    result.asks_definition = relevance_asks_definition(text);
    result.is_technical = query->untaught_words || is_ranked || cue_words;
    query->subject = result;
    query->subject_odds = odds;
}

static bool relevance_has_entries(struct model *model, const struct relevance *subject)
{
    if (subject->lesson != RELEVANCE_ABSENT)
        return faq_find_default(home_get_faq(model), home_of(model)->lessons[subject->lesson]->id,
                                NULL);
    const struct experiment *experiment = home_get_experiments(model)->items[subject->experiment];
    return faq_find_default(home_get_faq(model), experiment->name, NULL);
}

/* Where no entry answers the question, the cues and the ranking know better what is related. */
static struct relevance relevance_find_related(struct model *model, struct relevance subject,
                                               struct relevance closest)
{
    if (subject.lesson == RELEVANCE_ABSENT)
        return closest;
    if (subject.level == RELEVANCE_NONE && subject.lesson != closest.lesson)
        return RELEVANCE_NOTHING;
    if (subject.question == RELEVANCE_ABSENT)
        return faq_match_choose_in_lesson(model, subject.lesson);

    subject.level = RELEVANCE_RELATED;
    relevance_set_table_entry(&subject, model);
    return subject;
}

/* Several experiments may include an entry's table, but search lists it only once. */
static void relevance_select_listed_table(struct relevance *result, const struct model *model)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    if (result->question == RELEVANCE_ABSENT)
        return;

    const struct experiment *owner = experiments->items[result->experiment];
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        for (int k = 0; k < questions_count(experiments->items[i]); k++) {
            if (!topics_is_same_question(owner, (int)result->question, experiments->items[i], k) ||
                home_is_question_copy(model, i, k))
                continue;
            result->experiment = i;
            result->question = (uint32_t)k;
            return;
        }
}

struct relevance relevance_judge(struct model *model, const struct ranking *ranking,
                                 const char *question)
{
    struct faq_query query = {.ranking = ranking};
    relevance_read_question(&query, question);
    relevance_judge_subject(&query, model);

    struct relevance result = faq_match_judge(model, &query), subject = query.subject;
    bool is_verbatim =
        result.entry && strcmp(result.entry->question.in[ranking->language], question) == 0;
    bool prefers_subject = subject.level != RELEVANCE_NONE && subject.level >= result.level &&
                           !relevance_has_entries(model, &subject);
    if (!is_verbatim &&
        (relevance_pick_verbatim(&subject, model, question, ranking->language) || prefers_subject))
        result = subject;
    else if (result.level == RELEVANCE_RELATED ||
             (result.level == RELEVANCE_NONE && subject.level == RELEVANCE_ANSWERED))
        result = relevance_find_related(model, subject, result);

    relevance_select_listed_table(&result, model);
    result.asks_definition = subject.asks_definition;
    result.is_technical = subject.is_technical || result.level == RELEVANCE_ANSWERED;
    return result;
}

void relevance_move_to_lesson(struct relevance *relevance, struct model *model, uint32_t lesson)
{
    const struct relevance best = faq_match_choose_in_lesson(model, lesson);
    relevance->lesson = lesson;
    relevance->experiment = best.experiment;
    relevance->question = best.question;
    relevance->entry = best.entry;
}
