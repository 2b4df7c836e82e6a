/* Relates the entries of lessons/order to experiments. See topics.h. */
#include "lab/course/experiment/topics.h"

#include <string.h>

#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/lesson.h"

int topics_find_tour_answer(const struct experiment *experiment, const struct experiment_tour *tour)
{
    if (tour && tour->answer)
        return tour_find_answer(experiment, tour);
    return questions_count(experiment) ? 0 : EXPERIMENT_NONE;
}

bool topics_resolve_entry(struct topic_target *target, const struct experiment *experiment,
                          const struct topic_entry *entry)
{
    *target = (struct topic_target){NULL, topics_find_tour_answer(experiment, NULL)};
    if (entry->kind == TOPIC_ANSWER) {
        if (entry->item[0])
            target->question = questions_parse_name(experiment, entry->item, &(struct error){0});
        return target->question != EXPERIMENT_NONE;
    }

    if (entry->item[0])
        target->tour = experiment_find_tour(experiment, entry->item);
    else if (experiment->tour_count)
        target->tour = experiment->tours;
    target->question = topics_find_tour_answer(experiment, target->tour);
    return target->tour || !entry->item[0];
}

static const char *get_question_file(const struct experiment *experiment, int question)
{
    const struct experiment *root = experiment_get_root(experiment);
    const struct experiment *included = root->questions[question].included;
    return included ? included->path : root->path;
}

/* A file may have several tables of its own, which their wording tells apart. */
bool topics_is_same_question(const struct experiment *first, int first_question,
                             const struct experiment *second, int second_question)
{
    return strcmp(questions_get_table(first, first_question)->question.in[LANGUAGE_EN],
                  questions_get_table(second, second_question)->question.in[LANGUAGE_EN]) == 0 &&
           strcmp(get_question_file(first, first_question),
                  get_question_file(second, second_question)) == 0;
}

bool topics_names_lesson(const char *name, const struct lesson *lesson)
{
    char number[sizeof lesson->id];
    text_printf(&TEXT(number), "%u", lesson->number);
    return strcmp(name, lesson->id) == 0 || strcmp(name, number) == 0 ||
           strcmp(name, lesson->id + strspn(lesson->id, "0123456789-")) == 0;
}
