/*
 * How well a part of an experiment answers a question. A question in a user's own words seldom has
 * only words of the lab, so most of its terms have to match, but not all of them.
 */
#ifndef LAB_APP_SEARCH_RELEVANCE_H
#define LAB_APP_SEARCH_RELEVANCE_H

#include "lab/course/experiment/experiment.h"
#include "lab/app/search/terms.h"

/* A score is at most RELEVANCE_MAX, and 0 means that the part does not match. */
#define RELEVANCE_MAX    100
#define RELEVANCE_STRONG 40

unsigned relevance_score_tradeoffs(const struct terms *terms, const struct experiment *experiment,
                                   int question);
/* A scene matches only through a term that the experiment's title lacks. */
unsigned relevance_score_scene(const struct terms *terms, const struct experiment *experiment,
                               const struct experiment_scene *scene);
/* Scores the title, the settings and the faults. */
unsigned relevance_score_experiment(const struct terms *terms, const struct experiment *experiment);

#endif
