/* Writes the opening of a topic in a meeting's summary: the question, the answer and the table. */
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/course/progress/conclusion.h"
#include "lab/course/progress/retro.h"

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

static void write_topic_answer(const struct retro *retro, const struct retro_lesson *page,
                               uint32_t index)
{
    struct conclusion conclusion;
    struct planned_answer asked;
    planned_answer_load(retro->progress, page->attempt.meeting_ms, page->attempt.lesson, index,
                        &asked);
    bool has_table =
        conclusion_load(retro->progress, &page->attempt, index, retro->language, &conclusion);
    const char *heading = page->attempt.lesson;
    if (asked.question[0])
        heading = asked.question;
    else if (has_table)
        heading = conclusion.parts[CONCLUSION_QUESTION];
    else if (page->lesson)
        heading = page->lesson->text[retro->language].title;
    retro_write_block(retro->file, "## ", heading, MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
    retro_write_labeled(retro, RETRO_ASKED_BY, asked.askers, 0);
    if (!has_table && index < page->due_count && planned_answer_has_table(&asked))
        retro_write_block(retro->file, "", retro_say(retro->language, RETRO_NO_TABLE), 0);
    if (!has_table)
        return;
    /* The table may answer a narrower question than the group's, so the reader sees both. */
    char answer[2 * CONCLUSION_BYTES];
    struct text text = TEXT_CLEARED(answer);
    if (strcmp(heading, conclusion.parts[CONCLUSION_QUESTION]) != 0)
        text_printf(&text, "(%s) ", conclusion.parts[CONCLUSION_QUESTION]);
    text_add(&text, conclusion.parts[CONCLUSION_ANSWER]);
    if (asked.asks_definition)
        retro_write_labeled(retro, RETRO_DEFINITION, conclusion.definition, MARKDOWN_BACKTICKS);
    retro_write_labeled(retro, RETRO_ANSWER, answer, MARKDOWN_BACKTICKS);
    write_conclusion_table(retro->file, conclusion.parts[CONCLUSION_CELLS],
                           conclusion.column_count);
    retro_write_block(retro->file, "", conclusion.parts[CONCLUSION_CONDITIONS],
                      MARKDOWN_BLOCK | MARKDOWN_BACKTICKS);
    if (!asked.asks_definition)
        retro_write_labeled(retro, RETRO_TERM, conclusion.definition, MARKDOWN_BACKTICKS);
    text_clear(&text);
    conclusion_append_option(&text, &conclusion);
    if (text.used)
        text_add(&text,
                 tr(retro->language, " (the code is at the end)", " (코드는 문서 끝에 있습니다)"));
    retro_write_labeled(retro, RETRO_SETTINGS, answer, MARKDOWN_BACKTICKS);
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
            !conclusion.settings[0])
            continue;
        fprintf(retro->file, "## %s: ", retro_say(retro->language, RETRO_SETTINGS));
        retro_write_block(retro->file, "", conclusion.parts[CONCLUSION_QUESTION],
                          MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
        conclusion_write_settings(retro->file, &conclusion);
    }
}
