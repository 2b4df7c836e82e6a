/* Measures the signals of faq_signals.def for each entry, and weighs them. See faq_match.h. */
#include "lab/app/search/faq_match.h"

#include <math.h>
#include <string.h>

#include "lab/app/open/home_experiments.h"
#include "lab/app/open/home_faq.h"
#include "lab/app/search/faq_index.h"
#include "lab/app/search/ranking.h"
#include "lab/course/experiment/questions.h"
#include "sim/engine/ascii.h"

#define FAQ_RELATED_ODDS      (-3.0)
#define FAQ_CLOSE_ODDS        (-2.0)
#define FAQ_CLOSE_SHARE       0.33
#define FAQ_CERTAIN_ODDS      2.5
#define FAQ_CERTAIN_SHARE     0.5
#define FAQ_RUNNER_UP_MARGIN  4.0
#define FAQ_MINOR_WORD_FACTOR 0.3
#define FAQ_COSINE_SCALE      3.0 /* It gives the cosine a range like that of the other signals. */
#define FAQ_ODDS_SCALE        4.0

enum faq_decision { FAQ_CHOICE, FAQ_ACCEPTANCE, FAQ_DECISIONS };

static const double faq_weights[FAQ_SIGNALS][FAQ_DECISIONS] = {
#define SIGNAL(name, choice, acceptance) {choice, acceptance},
#include "lab/app/search/faq_signals.def"
#undef SIGNAL
};

struct faq_candidate {
    struct relevance target;
    uint64_t lessons; /* One bit for each lesson on the entry's subject. */
    double signals[FAQ_SIGNALS];
};

struct faq_matcher {
    struct faq_index index;
    struct faq_candidate candidates[BM25_DOCUMENTS];
    struct faq_comparison comparison;
    bool is_built;
};

static struct faq_matcher *faq_match_get_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct faq_matcher)};
    return model_state(model, &type);
}

void faq_match_release(struct model *model)
{
    struct faq_matcher *matcher = faq_match_get_state(model);
    faq_index_release(&matcher->index);
    matcher->is_built = false;
}

static uint32_t faq_match_find_topic(const struct topics *topics, const char *experiment)
{
    for (uint32_t i = 0; topics && i < topics->entry_count; i++)
        if (topics->entries[i].kind <= TOPIC_TOUR &&
            strcmp(topics->entries[i].name, experiment) == 0)
            return topics->entries[i].topic;
    return RELEVANCE_ABSENT;
}

/* An experiment is on the subject of the lessons that use it, or else of those of its topic. */
static uint64_t faq_match_find_lessons(const struct model *model, const struct faq_entry *entry)
{
    const struct home *home = home_of(model);
    const int experiment = home_find_experiment(model, entry->experiment);
    const uint32_t topic = faq_match_find_topic(home->topics, entry->experiment);
    uint64_t own = 0, in_topic = 0;

    for (uint32_t i = 0; i < home->lesson_count; i++) {
        bool is_own = strcmp(home->lessons[i]->id, entry->lesson) == 0;
        if (experiment != EXPERIMENT_NONE)
            is_own = experiment_is_named_by_lesson(home_get_experiments(model)->items[experiment],
                                                   home->lessons[i]);
        own |= (uint64_t)is_own << i;
        in_topic |= (uint64_t)(home->topic[i] == topic) << i;
    }
    return own ? own : in_topic;
}

static struct relevance faq_match_locate(const struct model *model, const struct faq_entry *entry)
{
    struct relevance target = RELEVANCE_NOTHING;
    target.entry = entry;
    target.level = RELEVANCE_RELATED;

    int index = home_find_experiment(model, entry->experiment);
    if (index != EXPERIMENT_NONE)
        target.experiment = (uint32_t)index;

    index = home_find_experiment(model, entry->table_experiment);
    if (index == EXPERIMENT_NONE)
        return target;
    const struct experiment *experiment = home_get_experiments(model)->items[index];
    for (int i = 0; i < questions_count(experiment); i++) {
        if (strcmp(questions_get_name(experiment, i), entry->table) == 0) {
            target.experiment = (uint32_t)index;
            target.question = (uint32_t)i;
        }
    }
    return target;
}

static struct faq_matcher *faq_match_prepare(struct model *model)
{
    struct faq_matcher *matcher = faq_match_get_state(model);
    if (matcher->is_built)
        return matcher;

    const struct faq *faq = home_get_faq(model);
    faq_index_build(&matcher->index, faq);
    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        const struct faq_entry *entry = &faq->entries[i];
        matcher->candidates[i] =
            (struct faq_candidate){.target = faq_match_locate(model, entry),
                                   .lessons = faq_match_find_lessons(model, entry)};
    }
    matcher->is_built = true;
    return matcher;
}

/* A number or a Korean verb is often rare, but it seldom says what the question is about. */
static bool faq_match_is_minor(const struct faq_query *query, const struct meaning *meaning)
{
    return !meaning->has_synonyms && (query->predicates >> meaning->word & 1 ||
                                      ascii_is_digit(*query->text.words[meaning->word].start));
}

static double faq_match_measure_share(const struct faq_comparison *comparison,
                                      const struct faq_query *query, uint64_t meanings)
{
    double shared = 0, total = 0;
    for (unsigned i = 0; i < comparison->meanings.count; i++) {
        double weight = comparison->idfs[i];
        if (meanings >> i & 1)
            shared += weight;
        else if (faq_match_is_minor(query, &comparison->meanings.items[i]))
            weight *= FAQ_MINOR_WORD_FACTOR;
        total += weight;
    }
    return shared / fmax(1, total);
}

static void faq_match_measure_overlap(double *signals, const struct faq_comparison *comparison,
                                      const struct faq_query *query, const struct faq_overlap *own)
{
    signals[FAQ_SIGNAL_TOKENS] = log1p(own->token_score);
    signals[FAQ_SIGNAL_TOKENS_RELATIVE] = own->token_score / fmax(1, comparison->max_token_score);
    signals[FAQ_SIGNAL_MEANINGS] = log1p(own->meaning_score);
    signals[FAQ_SIGNAL_MEANINGS_RELATIVE] =
        own->meaning_score / fmax(1, comparison->max_meaning_score);
    signals[FAQ_SIGNAL_COSINE] = FAQ_COSINE_SCALE * own->cosine;
    signals[FAQ_SIGNAL_PAIRS] = log1p(own->pair_score);

    signals[FAQ_SIGNAL_IN_QUESTION] = faq_match_measure_share(comparison, query, own->in_question);
    signals[FAQ_SIGNAL_IN_WORDING] = faq_match_measure_share(comparison, query, own->in_wording);
    signals[FAQ_SIGNAL_IN_ENTRY] = faq_match_measure_share(comparison, query, own->in_any_text);
    signals[FAQ_SIGNAL_IN_WHOLE_PHRASE] =
        faq_match_measure_share(comparison, query, own->in_whole_phrase);

    signals[FAQ_SIGNAL_QUESTION_SHARE] = own->question_share;
    signals[FAQ_SIGNAL_SHARED_COUNT] = log1p(__builtin_popcountll(own->in_wording));
}

static void faq_match_measure_foreign_words(struct faq_matcher *matcher,
                                            const struct faq_query *query, uint32_t entry,
                                            uint64_t chores)
{
    const struct faq_comparison *comparison = &matcher->comparison;
    const struct faq_overlap *own = &comparison->overlaps[entry];
    double *signals = matcher->candidates[entry].signals;
    uint64_t in_subject = own->in_any_text, unmatched_words = 0;
    for (uint32_t i = 0; i < matcher->index.entry_count; i++)
        if (matcher->candidates[i].lessons & matcher->candidates[entry].lessons)
            in_subject |= comparison->overlaps[i].in_any_text;
    signals[FAQ_SIGNAL_IN_SUBJECT] = faq_match_measure_share(comparison, query, in_subject);

    for (unsigned i = 0; i < comparison->meanings.count; i++) {
        const struct meaning *meaning = &comparison->meanings.items[i];
        if (!(own->in_wording >> i & 1))
            unmatched_words |= UINT64_C(1) << meaning->word;
        if (in_subject >> i & 1 || faq_match_is_minor(query, meaning))
            continue;

        if (query->proper_nouns >> meaning->word & 1)
            signals[FAQ_SIGNAL_FOREIGN_NAMES]++;
        else if (meaning->has_synonyms)
            signals[FAQ_SIGNAL_FOREIGN_TERMS]++;
        else
            signals[FAQ_SIGNAL_FOREIGN_WORDS]++;
    }
    for (int i = FAQ_SIGNAL_FOREIGN_TERMS; i <= FAQ_SIGNAL_FOREIGN_NAMES; i++)
        signals[i] = sqrt(signals[i]);
    signals[FAQ_SIGNAL_UNTAUGHT] = (query->untaught_words & unmatched_words) != 0;
    signals[FAQ_SIGNAL_CHORE] = (chores & unmatched_words) != 0;
}

/* Also points the target at the best of the entry's lessons. */
static void faq_match_measure_subject(struct faq_candidate *candidate,
                                      const struct faq_query *query)
{
    const struct ranking *ranking = query->ranking;
    struct relevance *target = &candidate->target;
    double *signals = candidate->signals;

    double rank = -1;
    for (uint32_t i = 0; i < HOME_LESSONS; i++) {
        if (candidate->lessons >> i & 1 && ranking->lessons[i] > rank) {
            rank = ranking->lessons[i];
            target->lesson = i;
        }
    }
    if (!target->entry->lesson[0])
        rank = fmax(rank, ranking->experiments[target->experiment].score);
    signals[FAQ_SIGNAL_RANK] = log1p(rank);
    signals[FAQ_SIGNAL_RANK_RELATIVE] = rank / fmax(1, ranking->best);

    if (target->question != RELEVANCE_ABSENT && ranking->experiments[target->experiment].score > 0)
        rank = ranking->experiments[target->experiment].answers[target->question];
    signals[FAQ_SIGNAL_TABLE_RANK] = rank / fmax(1, ranking->best);
    signals[FAQ_SIGNAL_SAME_LESSON] = query->subject.lesson != RELEVANCE_ABSENT &&
                                      candidate->lessons >> query->subject.lesson & 1;
}

static void faq_match_measure(struct faq_matcher *matcher, const struct faq_query *query)
{
    const struct cue_text *text = &query->text;
    struct faq_comparison *comparison = &matcher->comparison;
    faq_index_compare(comparison, &matcher->index, text);

    const uint64_t chores = cues_match(text, "$chore") & ~cues_match(text, "$scene");
    const double common[FAQ_SIGNALS] = {[FAQ_SIGNAL_SUBJECT_ODDS] =
                                            tanh(query->subject_odds / FAQ_ODDS_SCALE),
                                        [FAQ_SIGNAL_DEFINITION] = query->subject.asks_definition,
                                        [FAQ_SIGNAL_TROUBLE] = cues_match(text, "$trouble") != 0,
                                        [FAQ_SIGNAL_STORY] = cues_match(text, "$story") != 0,
                                        [FAQ_SIGNAL_HOW_TO] = cues_match(text, "$how_to") != 0,
                                        [FAQ_SIGNAL_LENGTH] = log1p(text->word_count),
                                        [FAQ_SIGNAL_PRIOR] = 1};

    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        struct faq_candidate *candidate = &matcher->candidates[i];
        memcpy(candidate->signals, common, sizeof common);
        faq_match_measure_overlap(candidate->signals, comparison, query, &comparison->overlaps[i]);
        faq_match_measure_foreign_words(matcher, query, i, chores);
        faq_match_measure_subject(candidate, query);
    }
}

static double faq_match_weigh(const struct faq_candidate *candidate, enum faq_decision decision)
{
    double sum = 0;
    for (int i = 0; i < FAQ_SIGNALS; i++)
        sum += faq_weights[i][decision] * candidate->signals[i];
    return sum;
}

/* Considers the entries on the subject of the lesson, or all for RELEVANCE_ABSENT. */
static const struct faq_candidate *faq_match_choose(const struct faq_matcher *matcher,
                                                    uint32_t lesson)
{
    const struct faq_candidate *best = NULL;
    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        const struct faq_candidate *candidate = &matcher->candidates[i];
        if (lesson != RELEVANCE_ABSENT && !(candidate->lessons >> lesson & 1))
            continue;
        if (!best || faq_match_weigh(candidate, FAQ_CHOICE) > faq_match_weigh(best, FAQ_CHOICE))
            best = candidate;
    }
    return best;
}

struct relevance faq_match_judge(struct model *model, const struct faq_query *query)
{
    struct faq_matcher *matcher = faq_match_prepare(model);
    faq_match_measure(matcher, query);

    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        struct relevance target = matcher->candidates[i].target;
        if (strcmp(target.entry->question.in[query->ranking->language], query->text.source) == 0) {
            target.level = RELEVANCE_ANSWERED;
            return target;
        }
    }

    const struct faq_candidate *best = faq_match_choose(matcher, RELEVANCE_ABSENT);
    if (!best || faq_match_weigh(best, FAQ_ACCEPTANCE) < FAQ_RELATED_ODDS)
        return RELEVANCE_NOTHING;

    struct relevance target = best->target;
    if (faq_match_weigh(best, FAQ_ACCEPTANCE) > 0)
        target.level = RELEVANCE_ANSWERED;
    return target;
}

struct relevance faq_match_choose_in_lesson(struct model *model, uint32_t lesson)
{
    const struct faq_candidate *best = faq_match_choose(faq_match_prepare(model), lesson);
    struct relevance target = best ? best->target : RELEVANCE_NOTHING;
    target.lesson = lesson;
    target.level = RELEVANCE_RELATED;
    return target;
}

static const struct faq_candidate *faq_match_find_candidate(const struct faq_matcher *matcher,
                                                            const struct faq_entry *entry)
{
    for (uint32_t i = 0; i < matcher->index.entry_count; i++)
        if (matcher->candidates[i].target.entry == entry)
            return &matcher->candidates[i];
    return NULL;
}

bool faq_match_is_close(const struct model *model, const struct faq_entry *entry)
{
    const struct faq_candidate *candidate =
        faq_match_find_candidate(faq_match_get_state(model), entry);
    if (!candidate)
        return false;

    /* The same question about another product has low odds, but it shares much of the wording. */
    return faq_match_weigh(candidate, FAQ_ACCEPTANCE) > FAQ_CLOSE_ODDS ||
           candidate->signals[FAQ_SIGNAL_IN_WORDING] > FAQ_CLOSE_SHARE;
}

bool faq_match_is_doubtful(const struct model *model, const struct faq_entry *entry)
{
    const struct faq_candidate *candidate =
        faq_match_find_candidate(faq_match_get_state(model), entry);
    if (!candidate)
        return false;

    /* With negative odds, a shared term or a table's own question has chosen the entry. */
    const double odds = faq_match_weigh(candidate, FAQ_ACCEPTANCE);
    return odds > 0 && odds < FAQ_CERTAIN_ODDS &&
           candidate->signals[FAQ_SIGNAL_IN_WORDING] < FAQ_CERTAIN_SHARE;
}

const struct faq_entry *faq_match_find_runner_up(const struct model *model,
                                                 const struct faq_entry *entry)
{
    const struct faq_matcher *matcher = faq_match_get_state(model);
    const struct faq_candidate *chosen = faq_match_find_candidate(matcher, entry);
    if (!chosen)
        return NULL;

    const struct faq_entry *runner_up = NULL;
    double min_score = faq_match_weigh(chosen, FAQ_CHOICE) - FAQ_RUNNER_UP_MARGIN;
    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        const struct faq_candidate *candidate = &matcher->candidates[i];
        const double score = faq_match_weigh(candidate, FAQ_CHOICE);
        if (candidate != chosen && score > min_score &&
            faq_match_weigh(candidate, FAQ_ACCEPTANCE) > 0) {
            runner_up = candidate->target.entry;
            min_score = score;
        }
    }
    return runner_up;
}

const double *faq_match_get_signals(struct model *model, uint32_t entry)
{
    return faq_match_prepare(model)->candidates[entry].signals;
}

struct relevance faq_match_get_ranked(struct model *model, uint32_t rank)
{
    const struct faq_matcher *matcher = faq_match_prepare(model);
    for (uint32_t i = 0; i < matcher->index.entry_count; i++) {
        uint32_t better = 0;
        for (uint32_t k = 0; k < matcher->index.entry_count; k++)
            better += faq_match_weigh(&matcher->candidates[k], FAQ_CHOICE) >
                      faq_match_weigh(&matcher->candidates[i], FAQ_CHOICE);
        if (better == rank)
            return matcher->candidates[i].target;
    }
    return RELEVANCE_NOTHING;
}
