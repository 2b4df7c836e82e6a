/* Splits the `explore:` line of a lesson. See lesson_names.h. */
#include "lab/course/experiment/lesson_names.h"

#include <string.h>

#include "lab/course/experiment/questions.h"
#include "lab/course/lesson/lesson.h"

struct experiment_lesson_names experiment_read_lesson_names(const struct lesson *lesson)
{
    struct experiment_lesson_names names = {0};
    const char *words = lesson->text[LANGUAGE_EN].front[FRONT_EXPLORE].words;
    char word[sizeof names.tour];
    if (!words || !text_list_next(&words, names.experiment, sizeof names.experiment))
        return names;
    text_add(&TEXT(names.answer_experiment), names.experiment);
    for (int i = 0; text_list_next(&words, word, sizeof word); i++) {
        if (strncmp(word, TRADEOFFS_OPTION, strlen(TRADEOFFS_OPTION)) == 0)
            text_add(&TEXT_CLEARED(names.answer_experiment), word + strlen(TRADEOFFS_OPTION));
        else if (strncmp(word, QUESTION_WORD, strlen(QUESTION_WORD)) == 0)
            text_add(&TEXT_CLEARED(names.question), word + strlen(QUESTION_WORD));
        else if (i == 0)
            text_add(&TEXT(names.tour), word);
    }
    return names;
}
