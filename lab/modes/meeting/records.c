/* Collects the guesses, answers and takeaways of a meeting. Questions are matched by name only,
 * so a question that a later version has replaced is never judged by its successor. */
#include "lab/modes/meeting/records.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/snapshot/snapshot.h"
#include "lab/app/view/picture.h"
#include "lab/course/lesson/annotations.h"
#include "lab/course/lesson/run.h"
#include "lab/course/path/home.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/meeting/pending_conclusions.h"
#include "lab/modes/meeting/storage.h"
#include "lab/modes/meeting/summary/retro.h"
#include "lab/session/link.h"
#include "lab/tui/term/host.h"

/* Returns NULL if there is no room for another question. */
static struct question_record *find_or_add(struct lesson_record *lesson, const char *id,
                                           const char *name)
{
    for (uint32_t i = 0; i < lesson->question_count; i++)
        if (strcmp(lesson->questions[i].answer.question, name) == 0)
            return &lesson->questions[i];
    if (lesson->question_count == QUESTIONS_MAX)
        return NULL;
    struct question_record *record = &lesson->questions[lesson->question_count++];
    text_add(&TEXT(record->answer.lesson), id);
    text_add(&TEXT(record->answer.question), name);
    return record;
}

static void add_guess(struct guess_record *record, int64_t number)
{
    record->first = record->guessed ? record->first : number;
    record->last = number;
    record->guessed = true;
}

static bool fill_measured(void *model, const char *name, struct text *out)
{
    char placeholder[100] = "";
    text_printf(&TEXT(placeholder), "{%s}", name);
    prose_format(out, model, placeholder);
    return true;
}

/* Records the recap in both languages, because the notes may be written in either language
 * later, when the measurements are no longer available. */
static void record_lesson_recaps(struct model *model, struct lesson_record *lesson)
{
    const enum language saved_language = model->language;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct recap *recap = &lesson->recaps[language];
        model->language = language;
        if (!lesson_is_topic(flow_of(model)->lesson))
            recap_from_lesson(recap, flow_text(model), flow_of(model)->act, fill_measured, model);
        meeting_append_next_steps(&TEXT_CLEARED(recap->parts[RECAP_NEXT]), model,
                                  flow_of(model)->lesson, language);
    }
    model->language = saved_language;
}

static enum style get_result_style(const struct model *model, uint32_t question)
{
    static struct frame_context frame; /* It is too large for the stack. */
    if (lesson_is_topic(flow_of(model)->lesson))
        return STYLE_TEXT;
    flow_stage(&frame, model);
    const struct running_count tally = flow_tally(&frame, question);
    return tally.known && !tally.provisional ? tally.style : STYLE_TEXT;
}

void records_from_flow(struct model *model)
{
    const struct flow *flow = flow_of(model);
    struct lesson_record *lesson = &meeting_of(model)->records[meeting_of(model)->at];
    model_look(model);
    record_lesson_recaps(model, lesson);
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        struct question_record *record =
            flow_asks(model, i)
                ? find_or_add(lesson, flow->lesson->id, flow_question_at(model, i)->name)
                : NULL;
        if (!record)
            continue;
        record->answered = flow->counted_known[i];
        record->style = get_result_style(model, i);
        record->answer.number = flow->counted[i].number;
        memset(record->wordings, 0, sizeof record->wordings);
        memset(record->guesses, 0, sizeof record->guesses);
        for (uint32_t person = 0; person < flow->people; person++) {
            if (flow->second[i] && flow->first[i][person].locked)
                add_guess(&record->guesses[person], flow->first[i][person].number);
            if (flow->guesses[i][person].locked)
                add_guess(&record->guesses[person], flow->guesses[i][person].number);
        }
    }
}

static void read_page(struct lesson_record *lesson, const struct retro *retro,
                      const struct retro_lesson *page)
{
    const char *names[PAGE_COUNTS], *id = page->attempt.lesson;
    struct question_record *record;
    uint32_t count = retro_lesson_questions(retro, page, names);
    for (struct retro per_language = {.progress = retro->progress};
         per_language.language < LANGUAGES; per_language.language++)
        retro_lesson_recap(&per_language, page, &lesson->recaps[per_language.language]);
    for (uint32_t i = 0; i < count; i++)
        find_or_add(lesson, id, names[i]);
    for (uint32_t i = 0; i < page->guess_count; i++) { /* They are sorted by round. */
        const struct saved_guess *guess = &page->guesses[i];
        if (guess->person < PEOPLE_MAX && (record = find_or_add(lesson, id, guess->question)))
            add_guess(&record->guesses[guess->person], guess->number);
    }
    for (uint32_t i = 0; i < page->counted_count; i++) {
        if ((record = find_or_add(lesson, id, page->counts[i].question))) {
            record->answer = page->counts[i];
            record->answered = true;
        }
    }
}

static void load_wordings(struct lesson_record *lesson, struct progress *progress,
                          const struct retro_lesson *page)
{
    for (uint32_t i = 0; i < lesson->question_count; i++) {
        struct question_record *record = &lesson->questions[i];
        for (struct retro retro = {.progress = progress}; retro.language < LANGUAGES;
             retro.language++)
            retro_lesson_wording(&retro, page, record->answer.question,
                                 &record->wordings[retro.language]);
    }
}

static void load_comparisons(struct lesson_record *record, struct progress *progress,
                             const struct saved_attempt *attempt)
{
    uint32_t count = 0;
    while (count < COMPARISONS_MAX &&
           comparison_load(progress, attempt, count, &record->comparisons[count]))
        count++;
    record->comparison_count = count;
}

static void read_closing_takeaways(struct meeting *meeting, const struct retro_lesson *page)
{
    for (uint32_t i = 0; i < page->sentence_count; i++) {
        const struct saved_sentence *sentence = &page->sentences[i];
        if (sentence->person < PEOPLE_MAX && retro_is_closing_takeaway(sentence))
            text_add(&TEXT_CLEARED(meeting->takeaways[sentence->person]), sentence->words);
    }
}

void records_from_progress(struct model *model)
{
    struct meeting *meeting = meeting_of(model);
    struct retro_lesson *page = meeting->started_ms ? malloc(sizeof *page) : NULL;
    struct lesson *subjects[MEETING_NO_SUBJECT];
    const struct retro retro = {.language = model->language,
                                .progress = model->progress,
                                .lessons = subjects,
                                .lesson_count = meeting_list_subjects(model, subjects)};
    struct saved_attempt attempt;
    for (uint32_t i = 0; page && i < meeting->agenda.lesson_count; i++) {
        uint32_t index = meeting_find_subject(model, meeting->agenda.lessons[i]);
        if (!find_attempt(model, i, &attempt))
            continue;
        if (index < home_of(model)->lesson_count)
            home_open(model, index);
        retro_lesson_read(&retro, &attempt, page);
        read_page(&meeting->records[i], &retro, page);
        load_wordings(&meeting->records[i], model->progress, page);
        read_closing_takeaways(meeting, page);
        for (uint32_t k = 0; k < agenda_count_answers(&meeting->agenda, i); k++) {
            conclusion_load_numbers(model->progress, &attempt, k, &meeting->records[i].numbers[k]);
            for (enum language language = 0; language < LANGUAGES; language++)
                conclusion_load(model->progress, &attempt, k, language,
                                &meeting->records[i].conclusions[k][language]);
        }
        pending_tables_add_missing(model, i, &attempt);
        load_comparisons(&meeting->records[i], model->progress, &attempt);
    }
    free(page);
}

const char *record_topic_question(const struct model *model, uint32_t position, uint32_t answer)
{
    const struct meeting *meeting = meeting_of(model);
    const struct conclusion *conclusion =
        &meeting->records[position].conclusions[answer][model->language];
    const struct lesson *lesson = meeting_lesson(model, meeting->agenda.lessons[position]);
    if (meeting->agenda.answers[position][answer].question[0])
        return meeting->agenda.answers[position][answer].question;
    if (study_notes_get_lab_question(conclusion)[0])
        return study_notes_get_lab_question(conclusion);
    return lesson ? lesson->text[model->language].title : meeting->agenda.lessons[position];
}

void record_append_sentence(struct text *out, const struct model *model, uint32_t position,
                            uint32_t answer)
{
    const struct lesson_record *record = &meeting_of(model)->records[position];
    const struct conclusion *conclusion = &record->conclusions[answer][model->language];
    const char *table_answer = conclusion->parts[CONCLUSION_ANSWER];
    if (conclusion->sentence[0])
        text_add(out, conclusion->sentence);
    else if (conclusion->column_count)
        text_add_bytes(out, table_answer, lesson_sentence_length(table_answer));
    else if (!pending_table_is_queued(model, position, answer))
        text_add(out, record->recaps[model->language].parts[RECAP_CAUSE]);
}

struct study_question record_get_study_question(const struct model *model, uint32_t position,
                                                uint32_t answer)
{
    const struct meeting *meeting = meeting_of(model);
    const struct lesson_record *record = &meeting->records[position];
    return (struct study_question){.asked = &meeting->agenda.answers[position][answer],
                                   .conclusion = &record->conclusions[answer][model->language],
                                   .numbers = &record->numbers[answer],
                                   .lesson =
                                       meeting_lesson(model, meeting->agenda.lessons[position])};
}

void record_append_steps_link(struct text *out, const struct study_question *question)
{
    char address[CONCLUSION_LINE_BYTES];
    if (study_notes_append_steps_address(&TEXT_CLEARED(address), question))
        retro_append_link(out, host_is_page() ? link_page() : NULL, address);
}

const struct question *record_question(const struct model *model,
                                       const struct question_record *record)
{
    const struct lesson *lesson = meeting_lesson(model, record->answer.lesson);
    const struct lesson_text *text = lesson ? &lesson->text[model->language] : NULL;
    for (uint32_t i = 0; text && i < text->question_count; i++)
        if (strcmp(text->questions[i].name, record->answer.question) == 0)
            return &text->questions[i];
    return NULL;
}

const char *record_text(const struct model *model, const struct question_record *record)
{
    const struct question *question = record_question(model, record);
    if (record->wordings[model->language].question[0])
        return record->wordings[model->language].question;
    if (question)
        return question->words;
    if (record->answer.asked[0])
        return record->answer.asked;
    return record->answer.question;
}

void record_add_value(struct text *out, const struct model *model,
                      const struct question_record *record, int64_t number)
{
    const struct question *question = record_question(model, record);
    const struct wording *wording = &record->wordings[model->language];
    char marks[LINE_BYTES] = "";
    const char *stored = wording_get_choice(wording, number);
    if (stored) {
        text_add(out, stored);
    } else if (!question && wording->unit[0]) {
        word_amount(out, model->language, number, wording->unit);
    } else if (question && question->form == QUESTION_MAP) {
        retro_marks_add(meeting_lesson(model, record->answer.lesson), question, number,
                        &TEXT(marks));
        text_add(out, marks);
    } else if (question ? question->form == QUESTION_NUMBER : !record->answer.choice) {
        word_amount(out, model->language, number, question ? question->unit : record->answer.unit);
    } else if (question && number >= 0 && number < LESSON_CHOICES && question->choices[number]) {
        text_add(out, question->choices[number]);
    } else {
        text_printf(out, "(%" PRIu64 ")", (uint64_t)number + 1);
    }
}

bool record_is_judged(const struct model *model, const struct question_record *record)
{
    return record->answered && record_question(model, record);
}

uint32_t record_correct_mask(const struct model *model, const struct question_record *record)
{
    const struct question *question = record_question(model, record);
    uint32_t correct_mask = 0;
    int64_t scale;
    if (!record_is_judged(model, record))
        return 0;
    const struct value answer = {.unit = lesson_unit(question, &scale),
                                 .number = record->answer.number};
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        if (record->guesses[i].guessed && lesson_right(question, &answer, record->guesses[i].last))
            correct_mask |= 1u << i;
    return correct_mask;
}

void record_add_verdict(struct text *out, const struct model *model,
                        const struct question_record *record)
{
    uint32_t correct_mask = record_correct_mask(model, record);
    bool has_guess = false;
    for (uint32_t i = 0; i < PEOPLE_MAX; i++)
        has_guess |= record->guesses[i].guessed;
    if (!has_guess || !record_is_judged(model, record))
        return;
    if (!correct_mask) {
        text_add(out, tr(model->language, "nobody was right", "맞힌 사람 없음"));
        return;
    }
    text_add(out, UI_GOOD("✓") " ");
    agenda_add_names(out, model, &meeting_of(model)->agenda, correct_mask, false, SAVED_NAME_BYTES);
    text_add(out, tr(model->language,
                     (correct_mask & (correct_mask - 1)) ? " were right" : " was right", " 정답"));
}
