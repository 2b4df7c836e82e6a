/* Builds the lesson that stands for a tour in a meeting. See topic_lesson.h. */
#include "lab/course/experiment/topic_lesson.h"

#include <assert.h>

#include "lab/base/files/alloc.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"

static_assert(EXPERIMENT_CHOICES <= LESSON_CHOICES, "every choice of a guess must fit");

#define TOPIC_ID_BYTES sizeof(((struct lesson *)NULL)->id)

struct topic_lesson {
    struct lesson lesson; /* It comes first, so that lesson_close() frees the whole struct. */
    char experiment[TOPIC_ID_BYTES], tour[TOPIC_ID_BYTES];
};

static const struct experiment_tour *find_first_guessed_tour(const struct experiment *experiment)
{
    for (int i = 0; i < experiment->tour_count; i++)
        if (tour_find_guess_stop(&experiment->tours[i]) != EXPERIMENT_NONE)
            return &experiment->tours[i];
    return NULL;
}

/* A lesson keeps its questions as they were written, whereas an experiment has parsed them. */
static char *copy_with_backticks(const char *prose)
{
    char *copy = xstrdup(prose);
    for (char *mark = copy; (mark = strpbrk(mark, "\x03\x04")) != NULL;)
        *mark = '`';
    return copy;
}

/* The flow always has a current question, so a tour without a guess gets an empty one. */
static struct question *make_topic_question(const struct experiment_tour *tour,
                                            enum language language)
{
    struct question *question = xcalloc(1, sizeof *question);
    const int stop = tour_find_guess_stop(tour);
    if (stop == EXPERIMENT_NONE)
        return question;

    const struct tour_guess *guess = &tour->stops[stop].guess;
    text_add(&TEXT(question->name), guess->name);
    question->form = QUESTION_CHOICE;
    question->words = copy_with_backticks(guess->question.in[language]);
    for (int i = 0; i < guess->choice_count; i++)
        question->choices[i] = copy_with_backticks(guess->choices[i].label.in[language]);
    question->button = xstrdup(tour->stops[stop].button.in[language]);
    return question;
}

struct lesson *topic_lesson_make(const struct experiment *experiment,
                                 const struct experiment_tour *tour, struct words title)
{
    if (strlen(experiment->name) + 1 + strlen(tour->name) >= TOPIC_ID_BYTES)
        return NULL;

    struct topic_lesson *topic = xcalloc(1, sizeof *topic);
    struct text id = TEXT(topic->lesson.id);
    text_add(&id, experiment->name);
    if (tour != find_first_guessed_tour(experiment))
        text_printf(&id, ".%s", tour->name);
    text_add(&TEXT(topic->experiment), experiment->name);
    text_add(&TEXT(topic->tour), tour->name);
    topic->lesson.whole = true;

    struct words asks = title;
    if (experiment->question_count)
        asks = questions_get_table(experiment, tour_find_answer(experiment, tour))->question;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lesson_text *text = &topic->lesson.text[language];
        text->path = xstrdup(experiment->path);
        text->title = text->front[FRONT_TITLE].words = xstrdup(title.in[language]);
        text->asks = text->front[FRONT_ASKS].words = xstrdup(asks.in[language]);
        text->questions = make_topic_question(tour, language);
        text->question_count = tour_find_guess_stop(tour) != EXPERIMENT_NONE;
        for (int step = 0; step < STEP_COUNT; step++)
            text->part_count[step] = 1;
    }
    return &topic->lesson;
}

const char *topic_lesson_get_experiment(const struct lesson *topic)
{
    assert(lesson_is_topic(topic));
    return ((const struct topic_lesson *)topic)->experiment;
}

const char *topic_lesson_get_tour(const struct lesson *topic)
{
    assert(lesson_is_topic(topic));
    return ((const struct topic_lesson *)topic)->tour;
}

struct experiment *topic_lesson_open_experiment(const struct lesson *topic,
                                                const struct experiment_tour **tour,
                                                enum language language)
{
    char ignored[1];
    const struct lesson_text *text = &topic->text[language];
    struct experiment *experiment = experiment_open_listed(text->path, language, &TEXT(ignored));
    if (!experiment)
        return NULL;

    *tour = experiment_find_tour(experiment, topic_lesson_get_tour(topic));
    if (*tour && (tour_find_guess_stop(*tour) != EXPERIMENT_NONE) == (text->question_count > 0))
        return experiment;
    experiment_free(experiment);
    return NULL;
}
