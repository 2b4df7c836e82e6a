/*
 * Ranks the lessons, answers and experiments for a query in the user's own words.
 *
 * The lessons have the most text, so they decide what the query is about. An answer or a scene then
 * inherits the score of its lesson, in proportion to how much of the query it covers.
 */
#ifndef LAB_APP_SEARCH_RANKING_H
#define LAB_APP_SEARCH_RANKING_H

#include "lab/app/open/home.h"
#include "lab/app/search/tokens.h"
#include "lab/course/experiment/experiment.h"

/* A score of 0 means no match. The indexes are those of home's lessons and experiments. */
struct ranking {
    struct token_set query;
    /* The inverse document frequency of each of the query's tokens. */
    double idfs[TOKEN_SET_MAX];
    enum language language; /* A query with any Hangul is Korean. */
    double best;            /* The highest score of a lesson or an experiment. */
    double lessons[HOME_LESSONS];
    double keyword_scores[HOME_LESSONS]; /* The part that a lesson's subject contributes. */
    struct ranked_experiment {
        double score;
        int scene_number; /* The scene that matches best, from 1, or 0 for the whole. */
        double answers[EXPERIMENT_QUESTIONS];
    } experiments[EXPERIMENTS_BUILT_IN_MAX];
};

struct token_usage {
    double idf;
    uint64_t as_keyword; /* One bit for each lesson whose title, terms or vocabulary have it. */
    uint64_t in_passing; /* Likewise for the lessons' prose and answers. */
};

struct token_usage ranking_look_up(struct model *model, uint32_t token);
/* The first call reads and indexes every lesson. */
void ranking_compute(struct ranking *ranking, struct model *model, const char *query);
void ranking_release(struct model *model); /* Frees that index. */
/* Returns false if the lesson shares only everyday words with the query, as with small talk. */
bool ranking_is_subject(const struct ranking *ranking, uint32_t lesson);

#endif
