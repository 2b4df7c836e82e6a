/* What each question of a meeting came to, read from the progress when the meeting ends: some may
 * have been asked on another evening. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/course/progress/retro.h"
#include "lab/screens/lesson/meeting/meeting.h"

#define ATTEMPTS_MOST 16
#define GUESSES_MOST  (2 * QUESTIONS_MAX * SAVED_PEOPLE_MAX)

struct records {
    struct saved_attempt attempts[ATTEMPTS_MOST];
    struct saved_counted counts[QUESTIONS_MAX];
    struct saved_guess guesses[GUESSES_MOST];
    struct saved_sentence sentences[SAVED_PEOPLE_MAX];
};

/* The first question that asks for a number and was counted; else the first of any form. */
static void take_counted(struct meeting_result *result, const struct lesson_text *text,
                         const struct saved_counted *counts, uint32_t count)
{
    for (uint32_t i = 0; i < text->question_count; i++)
        for (uint32_t k = 0; k < count && k < QUESTIONS_MAX; k++) {
            const struct question *question = &text->questions[i];
            bool better =
                !result->known || (question->form == QUESTION_NUMBER &&
                                   text->questions[result->question].form != QUESTION_NUMBER);
            if (better && strcmp(counts[k].question, question->name) == 0)
                *result = (struct meeting_result){
                    .known = true, .question = i, .number = counts[k].number};
        }
}

static void take_result(struct model *model, uint32_t at, const struct saved_attempt *attempt,
                        struct records *records)
{
    struct meeting_result *result = &meeting_of(model)->results[at];
    const struct lesson_text *text = &meeting_lesson(model, at)->text[model->language];
    struct progress *progress = model->progress;
    take_counted(result, text, records->counts,
                 progress_counts(progress, attempt->lesson, attempt->started_ms, records->counts,
                                 QUESTIONS_MAX));
    uint32_t count = progress_guesses(progress, attempt->lesson, attempt->started_ms,
                                      records->guesses, GUESSES_MOST);
    for (uint32_t i = 0; result->known && i < count && i < GUESSES_MOST; i++) {
        const struct saved_guess *guess = &records->guesses[i]; /* the second round comes later */
        if (guess->person >= PEOPLE_MAX ||
            strcmp(guess->question, text->questions[result->question].name) != 0)
            continue;
        if (!result->guessed[guess->person])
            result->first[guess->person] = guess->number;
        snprintf(result->marks[guess->person], LINE_BYTES, "%.399s", guess->words);
        result->guessed[guess->person] = true;
        result->guesses[guess->person] = guess->number;
    }
    struct text marks = TEXT(result->marks[PEOPLE_MAX]);
    if (result->known && text->questions[result->question].form == QUESTION_MAP)
        retro_marks_add(meeting_lesson(model, at), &text->questions[result->question],
                        result->number, &marks);
    count = progress_sentences(progress, attempt->lesson, attempt->started_ms, records->sentences,
                               SAVED_PEOPLE_MAX);
    for (uint32_t i = 0; i < count && i < SAVED_PEOPLE_MAX; i++)
        if (records->sentences[i].person < PEOPLE_MAX)
            snprintf(result->sentences[records->sentences[i].person], LINE_BYTES, "%.399s",
                     records->sentences[i].words);
}

void meeting_take_results(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    struct records *records = model->progress ? calloc(1, sizeof *records) : NULL;
    uint32_t count = records ? progress_meeting_attempts(model->progress, meeting->started_ms,
                                                         records->attempts, ATTEMPTS_MOST)
                             : 0;
    memset(meeting->results, 0, sizeof meeting->results);
    for (uint32_t at = 0; at < meeting->lesson_count; at++)
        for (uint32_t i = 0; i < count && i < ATTEMPTS_MOST; i++)
            if (strcmp(records->attempts[i].lesson, meeting->lessons[at]) == 0 &&
                meeting_read(model, at))
                take_result(model, at, &records->attempts[i], records);
    free(records);
}
