/* Lists the texts of lessons, answers and experiments that search indexes, each with its weight. */
#ifndef LAB_APP_SEARCH_CORPUS_H
#define LAB_APP_SEARCH_CORPUS_H

#include "lab/course/experiment/tradeoffs.h"

struct corpus_visitor {
    /* The text is never NULL. `is_sentence` is true if it makes sense without its context. */
    void (*visit)(void *user, const char *text, float weight, bool is_sentence);
    void *user;
    enum language language;
};

/* Visits what names the lesson's subject: its title, its terms and their synonyms. */
void corpus_visit_lesson_keywords(const struct corpus_visitor *visitor,
                                  const struct lesson *lesson);
void corpus_visit_lesson_prose(const struct corpus_visitor *visitor, const struct lesson *lesson);
void corpus_visit_answer(const struct corpus_visitor *visitor, const struct tradeoffs *table);
void corpus_visit_answer_notes(const struct corpus_visitor *visitor, const struct tradeoffs *table);
void corpus_visit_answer_vocabulary(const struct corpus_visitor *visitor,
                                    const struct experiment *experiment, int question);
/* Visits the title, the settings and the faults. */
void corpus_visit_experiment_keywords(const struct corpus_visitor *visitor,
                                      const struct experiment *experiment);
void corpus_visit_experiment_prose(const struct corpus_visitor *visitor,
                                   const struct experiment *experiment);
void corpus_visit_scene(const struct corpus_visitor *visitor, const struct experiment *experiment,
                        const struct experiment_scene *scene);

#endif
