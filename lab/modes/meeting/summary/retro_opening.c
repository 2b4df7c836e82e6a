/* Writes the opening of a topic in a meeting's summary: the question, the answer and the table. */
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/modes/meeting/summary/study_notes.h"

/* The numeric columns are between the options' labels and their "suits" descriptions. */
static void write_alignment_row(FILE *file, int columns)
{
    for (int i = 0; i < columns; i++)
        fputs(i > 0 && i < columns - 1 ? "| ---: " : "| --- ", file);
    fputs("|\n", file);
}

static void write_conclusion_table(FILE *file, char *cells, int columns)
{
    for (int count = 1; cells && *cells; count++) {
        fputs("| ", file);
        markdown_write(file, strsep(&cells, "\n"), MARKDOWN_CELL | MARKDOWN_BACKTICKS);
        fputs(count % columns ? " " : " |\n", file);
        if (count == columns)
            write_alignment_row(file, columns);
    }
    putc('\n', file);
}

static const char *choose_answer_heading(const struct retro *retro, const struct retro_lesson *page,
                                         const struct study_question *question)
{
    if (question->asked->question[0])
        return question->asked->question;
    if (study_notes_get_lab_question(question->conclusion)[0])
        return study_notes_get_lab_question(question->conclusion);
    if (page->lesson)
        return page->lesson->text[retro->language].title;
    return page->attempt.lesson;
}

static void write_study_notes(const struct retro *retro, const struct study_question *question,
                              const char *heading)
{
    char line[2 * CONCLUSION_BYTES];
    struct study_note notes[STUDY_NOTES_MAX];
    const int count = study_notes_list(notes, question);
    const char *lab_question = study_notes_get_lab_question(question->conclusion);
    for (int i = 0; i < count; i++) {
        /* The lab may answer a narrower question than the group's, so the reader sees both. */
        struct text text = TEXT_CLEARED(line);
        text_add(&text, notes[i].text);
        if (notes[i].label == RETRO_ANSWER && lab_question[0] && strcmp(heading, lab_question) != 0)
            text_printf(&text, tr(retro->language, " (Answers: %s)", " (답한 질문: %s)"),
                        lab_question);
        retro_write_labeled(retro, notes[i].label, line);
    }

    struct text text = TEXT_CLEARED(line);
    if (study_notes_append_steps_address(&text, question)) {
        fprintf(retro->file, "- **%s**: ", retro_say(retro->language, RETRO_STEPS));
        retro_write_link(retro, line);
    } else if (study_notes_include_steps(question->conclusion)) {
        conclusion_append_option(&text, question->conclusion);
        text_add(&text,
                 tr(retro->language, " (the code is at the end)", " (코드는 문서 끝에 있습니다)"));
        retro_write_labeled(retro, RETRO_SETTINGS, line);
    }
    putc('\n', retro->file);
}

static void write_topic_answer(const struct retro *retro, const struct retro_lesson *page,
                               uint32_t index)
{
    struct planned_answer asked;
    struct conclusion conclusion;
    struct conclusion_numbers numbers;
    planned_answer_load(retro->progress, page->attempt.meeting_ms, page->attempt.lesson,
                        page->earlier_attempts * TOPIC_ANSWERS_MAX + index, &asked);
    conclusion_load(retro->progress, &page->attempt, index, retro->language, &conclusion);
    conclusion_load_numbers(retro->progress, &page->attempt, index, &numbers);

    const struct study_question question = {&asked, &conclusion, &numbers, page->lesson};
    const char *heading = choose_answer_heading(retro, page, &question);
    retro_write_question(retro->file, heading, asked.askers);
    if (conclusion_exists(&conclusion))
        write_study_notes(retro, &question, heading);

    if (conclusion.column_count) {
        write_conclusion_table(retro->file, conclusion.parts[CONCLUSION_CELLS],
                               conclusion.column_count);
        retro_write_block(retro->file, "", conclusion.parts[CONCLUSION_CONDITIONS],
                          MARKDOWN_BLOCK | MARKDOWN_BACKTICKS);
    } else if (index < page->due_count && planned_answer_has_table(&asked)) {
        /* A question that nobody asked names no table, and its entry may have none. */
        if (!conclusion.sentence[0])
            retro_write_block(retro->file, "", retro_say(retro->language, RETRO_NO_TABLE), 0);
        else if (asked.entry[0])
            retro_write_block(retro->file, "", retro_say(retro->language, RETRO_PENDING_TABLE), 0);
    }
}

void retro_opening_write(const struct retro *retro, const struct retro_lesson *page)
{
    for (uint32_t i = 0; i < retro_lesson_count_answers(page); i++)
        write_topic_answer(retro, page, i);
}

void retro_settings_write(const struct retro *retro, const struct retro_lesson *page)
{
    struct conclusion conclusion;
    for (uint32_t i = 0; i < retro_lesson_count_answers(page); i++) {
        if (!conclusion_load(retro->progress, &page->attempt, i, retro->language, &conclusion) ||
            !study_notes_include_steps(&conclusion))
            continue;
        fprintf(retro->file, "## %s: ", retro_say(retro->language, RETRO_SETTINGS));
        retro_write_block(retro->file, "", conclusion.parts[CONCLUSION_QUESTION],
                          MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
        conclusion_write_settings(retro->file, &conclusion);
    }
}
