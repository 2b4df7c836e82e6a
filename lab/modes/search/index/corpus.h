/* Lists the texts of lessons, answers and experiments that search indexes, each with its weight. */
#ifndef LAB_MODES_SEARCH_INDEX_CORPUS_H
#define LAB_MODES_SEARCH_INDEX_CORPUS_H

#include "lab/course/beliefs/beliefs.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/faq/faq.h"

/* A word counts this often in each kind of text. */
#define CORPUS_TITLE   1.0f
#define CORPUS_KEYWORD 0.5f
#define CORPUS_SUMMARY 0.25f
#define CORPUS_PROSE   0.125f

struct corpus_visitor {
    /* The text is never NULL. `is_sentence` is true if it makes sense without its context. */
    void (*visit)(void *user, const char *text, float weight, bool is_sentence);
    void *user;
    enum language language;
};

void corpus_visit_entry(const struct corpus_visitor *visitor, const struct faq_entry *entry);
void corpus_visit_belief(const struct corpus_visitor *visitor, const struct common_belief *belief);
/* Visits what names the lesson's subject: its title, its terms and their synonyms. */
void corpus_visit_lesson_keywords(const struct corpus_visitor *visitor,
                                  const struct lesson *lesson);
/* Visits its other texts, and the search words of its answers. */
void corpus_visit_lesson_prose(const struct corpus_visitor *visitor, const struct lesson *lesson);
void corpus_visit_answer(const struct corpus_visitor *visitor, const struct tradeoffs *table);
/* Visits what an answer's first screen lacks: its notes and its search words. */
void corpus_visit_answer_notes(const struct corpus_visitor *visitor,
                               const struct experiment *experiment, int question);
void corpus_visit_experiment(const struct corpus_visitor *visitor,
                             const struct experiment *experiment);
void corpus_visit_scene(const struct corpus_visitor *visitor, const struct experiment *experiment,
                        const struct experiment_scene *scene);

#endif
