/* Scores the parts of an experiment for a query. See relevance.h. */
#include "lab/app/search/relevance.h"

#include "lab/course/experiment/tradeoffs.h"

/* What a term is worth in each kind of text. */
enum {
    WEIGHT_HEADING = RELEVANCE_MAX,
    WEIGHT_LABEL = 70,
    WEIGHT_SENTENCE = 40,
    SYNONYM_PENALTY = 30,
};

struct relevance {
    const struct terms *terms;
    unsigned weights[TERMS_MAX]; /* Of the best place in which each term was found. */
};

static void weigh_text(struct relevance *relevance, const char *text, unsigned weight)
{
    uint32_t found = terms_find(relevance->terms, text, true);
    uint32_t literal = found ? terms_find(relevance->terms, text, false) : 0;
    for (int i = 0; i < TERMS_MAX; i++) {
        unsigned worth = bitset_contains(literal, i) ? weight : weight - SYNONYM_PENALTY;
        if (bitset_contains(found, i) && worth > relevance->weights[i])
            relevance->weights[i] = worth;
    }
}

static void weigh_words(struct relevance *relevance, const struct words *words, unsigned weight)
{
    for (unsigned language = 0; language < LANGUAGES; language++)
        weigh_text(relevance, words->in[language], weight);
}

static void weigh_setting(struct relevance *relevance, const struct experiment_control *control,
                          uint32_t values)
{
    weigh_words(relevance, &control->label, WEIGHT_LABEL);
    for (int i = 0; i < control->value_count; i++)
        if (bitset_contains(values, i)) {
            weigh_words(relevance, &control->values[i].label, WEIGHT_LABEL);
            weigh_text(relevance, control->values[i].real, WEIGHT_LABEL);
        }
}

static struct relevance weigh_title(const struct terms *terms, const struct experiment *experiment)
{
    struct relevance relevance = {.terms = terms};
    weigh_text(&relevance, experiment->name, WEIGHT_HEADING);
    weigh_words(&relevance, &experiment->title, WEIGHT_HEADING);
    return relevance;
}

static unsigned count_matched_terms(const struct relevance *relevance)
{
    unsigned count = 0;
    for (unsigned i = 0; i < relevance->terms->count; i++)
        count += relevance->weights[i] > 0;
    return count;
}

static unsigned compute_score(const struct relevance *relevance)
{
    unsigned sum = 0, count = relevance->terms->count, matched = count_matched_terms(relevance);
    /* One word of two says too little: "page cache" is not "cache". */
    if (!count || 2 * matched < count || (count == 2 && matched == 1))
        return 0;
    for (unsigned i = 0; i < count; i++)
        sum += relevance->weights[i];
    return sum / count;
}

unsigned relevance_score_tradeoffs(const struct terms *terms, const struct experiment *experiment,
                                   int question)
{
    const struct tradeoffs *table = questions_get_table(experiment, question);
    struct relevance relevance = weigh_title(terms, experiment);
    weigh_words(&relevance, &table->question, WEIGHT_HEADING);
    /* Every table says what its options cost, whichever words it uses. */
    weigh_text(&relevance, "cost, trade-off, 비용, 트레이드오프, 장단점", WEIGHT_SENTENCE);
    for (int i = 0; i < table->option_count; i++) {
        weigh_words(&relevance, &table->options[i].label, WEIGHT_LABEL);
        weigh_words(&relevance, &table->options[i].suits, WEIGHT_SENTENCE);
    }
    for (int i = 0; i < table->column_count; i++)
        weigh_words(&relevance, &table->columns[i].measure.label, WEIGHT_LABEL);
    for (int i = 0; i < table->sentence_count; i++)
        weigh_words(&relevance, &table->answer[i].text, WEIGHT_LABEL);
    for (int i = 0; i < table->recommendation_count; i++)
        weigh_words(&relevance, &table->recommendations[i].text, WEIGHT_LABEL);
    if (table->warning.in[LANGUAGE_EN])
        weigh_words(&relevance, &table->warning, WEIGHT_SENTENCE);
    return compute_score(&relevance);
}

unsigned relevance_score_scene(const struct terms *terms, const struct experiment *experiment,
                               const struct experiment_scene *scene)
{
    struct relevance relevance = weigh_title(terms, experiment);
    unsigned in_title = count_matched_terms(&relevance);
    weigh_words(&relevance, &scene->button, WEIGHT_HEADING);
    weigh_setting(&relevance, &experiment->controls[scene->tab], scene->values);
    for (int i = 0; i < experiment->measure_count; i++)
        if (plan_meets_filter(experiment, &scene->plan, scene->tab, &experiment->measures[i].when))
            weigh_words(&relevance, &experiment->measures[i].label, WEIGHT_LABEL);
    for (int i = 0; i < experiment->headline_count; i++) {
        const struct experiment_headline *headline = &experiment->headlines[i];
        /* A headline that does not depend on the scene's setting says nothing about the scene. */
        if ((headline->when.tabs || headline->when.values[scene->tab]) &&
            plan_meets_filter(experiment, &scene->plan, scene->tab, &headline->when)) {
            weigh_words(&relevance, &headline->text.headline, WEIGHT_SENTENCE);
            weigh_words(&relevance, &headline->text.detail, WEIGHT_SENTENCE);
        }
    }
    return count_matched_terms(&relevance) > in_title ? compute_score(&relevance) : 0;
}

unsigned relevance_score_experiment(const struct terms *terms, const struct experiment *experiment)
{
    struct relevance relevance = weigh_title(terms, experiment);
    weigh_text(&relevance, "experiment, 실험", WEIGHT_LABEL);
    for (int i = 0; i < experiment->control_count; i++)
        weigh_setting(&relevance, &experiment->controls[i], UINT32_MAX);
    for (int i = 0; i < experiment->action_count; i++)
        weigh_words(&relevance, &experiment->actions[i].label, WEIGHT_LABEL);
    return compute_score(&relevance);
}
