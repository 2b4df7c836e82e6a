/* Builds the lesson that stands for a core topic in a meeting. See topic_lesson.h. */
#include "lab/course/experiment/topic_lesson.h"

#include "lab/base/files/alloc.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"

_Static_assert(EXPERIMENT_CHOICES <= LESSON_CHOICES, "every choice of a guess must fit");

const struct experiment_tour *topic_lesson_find_tour(const struct experiment *experiment)
{
    for (int i = 0; experiment && experiment->question_count && i < experiment->tour_count; i++)
        if (tour_find_guess_stop(&experiment->tours[i]) != EXPERIMENT_NONE)
            return &experiment->tours[i];
    return NULL;
}

int topic_lesson_find_last_stop(const struct experiment_tour *tour)
{
    int answer_stop = tour->stops[tour_find_guess_stop(tour)].guess.answer_stop;
    int last = tour->stop_count - 1;
    return last - (tour->ending != TOUR_ENDS_FREELY && answer_stop < last);
}

/* A lesson keeps its questions as they were written, whereas an experiment has parsed them. */
static char *copy_with_backticks(const char *prose)
{
    char *copy = xstrdup(prose);
    for (char *mark = copy; (mark = strpbrk(mark, "\x03\x04")) != NULL;)
        *mark = '`';
    return copy;
}

static struct question *make_topic_question(const struct experiment *experiment,
                                            enum language language)
{
    const struct experiment_tour *tour = topic_lesson_find_tour(experiment);
    const int stop = tour_find_guess_stop(tour);
    const struct tour_guess *guess = &tour->stops[stop].guess;
    struct question *question = xcalloc(1, sizeof *question);
    text_add(&TEXT(question->name), guess->name);
    question->form = QUESTION_CHOICE;
    question->words = copy_with_backticks(guess->question.in[language]);
    for (int i = 0; i < guess->choice_count; i++)
        question->choices[i] = copy_with_backticks(guess->choices[i].label.in[language]);
    question->button = xstrdup(tour->stops[stop].button.in[language]);
    return question;
}

struct lesson *topic_lesson_make(const struct experiment *experiment, struct words title)
{
    if (!topic_lesson_find_tour(experiment))
        return NULL;
    const int answer = tour_find_answer(experiment, topic_lesson_find_tour(experiment));
    struct lesson *topic = xcalloc(1, sizeof *topic);
    text_add(&TEXT(topic->id), experiment->name);
    topic->whole = true;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lesson_text *text = &topic->text[language];
        text->path = xstrdup(experiment->path);
        text->title = text->front[FRONT_TITLE].words = xstrdup(title.in[language]);
        text->asks = text->front[FRONT_ASKS].words =
            xstrdup(questions_get_table(experiment, answer)->question.in[language]);
        text->questions = make_topic_question(experiment, language);
        text->question_count = 1;
        for (int step = 0; step < STEP_COUNT; step++)
            text->part_count[step] = 1;
    }
    return topic;
}

struct experiment *topic_lesson_open_experiment(const struct lesson *topic, enum language language)
{
    char ignored[1];
    struct experiment *experiment =
        experiment_open_listed(topic->text[language].path, language, &TEXT(ignored));
    if (topic_lesson_find_tour(experiment))
        return experiment;
    experiment_free(experiment);
    return NULL;
}
