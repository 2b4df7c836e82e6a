/*
 * Warns about text that is too long to be read at a glance. Words are counted only in English,
 * because a Korean word conveys more. Width limits apply to both languages.
 */
#include "lab/base/errors.h"
#include "lab/course/lesson/check.h"

#include <string.h>

#include "sim/engine/ascii.h"

enum {
    FACTS_WORDS = 25,
    QUESTION_WORDS = 15,
    CHOICE_WORDS = 8,
    CAPTION_WORDS = 15,
    MISS_WORDS = 20,
    CAUSE_WORDS = 16,
    CALLOUT_WORDS = 14,
    DEFINITION_WORDS = 12,
    GOAL_WORDS = 15,
    WHY_WORDS = 20,
    OPTIONS_MAX = 6,
    OPTION_COLUMNS = 28,
    REAL_COLUMNS = 34,
    SHORT_LABEL_COLUMNS = 30,
    NAME_COLUMNS = 48,
    PROSE_BYTES = 4096
};

struct budget_check {
    struct check *check;
    const struct lesson_text *text;
};

/* Counts the runs of non-blanks that have a letter or a digit, so a {placeholder} is one word. */
static unsigned count_words(const char *prose, size_t length)
{
    unsigned count = 0;
    bool counted = false;
    for (size_t i = 0; i < length; i++) {
        const bool is_alphanumeric = ascii_is_alnum(prose[i]);
        count += is_alphanumeric && !counted;
        counted = prose[i] != ' ' && prose[i] != '\n' && (counted || is_alphanumeric);
    }
    return count;
}

static void warn_above(struct budget_check budget, uint32_t line, const struct error_code *id,
                       size_t found, size_t max)
{
    if (found > max)
        check_warn(budget.check, spot_text(budget.text, line, NULL), id, GROUPED(found),
                   GROUPED(max));
}

static void check_word_count(struct budget_check budget, uint32_t line, const char *prose,
                             unsigned max)
{
    if (prose)
        warn_above(budget, line, ERROR_LESSON_WORDS, count_words(prose, strlen(prose)), max);
}

static void check_first_sentence(struct budget_check budget, enum lesson_step step, uint32_t part,
                                 unsigned max)
{
    for (uint32_t i = 0; i < budget.text->block_count[step]; i++) {
        const struct block *block = &budget.text->blocks[step][i];
        if (block->part != part || block->kind != BLOCK_PARAGRAPH)
            continue;
        warn_above(budget, block->line, ERROR_LESSON_SENTENCE_WORDS,
                   count_words(block->words, lesson_sentence_length(block->words)), max);
        return;
    }
}

static void check_question_words(struct budget_check budget, enum lesson_step step,
                                 const struct question *question, bool is_first_of_part)
{
    char facts[PROSE_BYTES] = "";
    lesson_facts(&TEXT(facts), budget.text, step, question->part);
    const unsigned fact_words = count_words(facts, strlen(facts));
    if (is_first_of_part)
        warn_above(budget, question->line, ERROR_LESSON_FACTS_WORDS, fact_words, FACTS_WORDS);
    /* A review usually states its facts in the question, which then has both budgets. */
    const bool states_facts = step == STEP_REVIEW && fact_words == 0;
    check_word_count(budget, question->line, question->words,
                     QUESTION_WORDS + (states_facts ? FACTS_WORDS : 0));
    for (unsigned i = 0; i < LESSON_CHOICES; i++)
        check_word_count(budget, question->line, question->choices[i], CHOICE_WORDS);
    for (uint32_t i = 0; i < question->belief_count; i++)
        check_word_count(budget, question->beliefs[i].line, question->beliefs[i].words, MISS_WORDS);
}

static bool is_concept(const struct lesson_text *text, const struct annotation *term)
{
    for (uint32_t part = 0; part < text->part_count[STEP_EXPLAIN]; part++)
        if (lesson_concept(text, part) == term)
            return true;
    return false;
}

static void check_annotation_words(struct budget_check budget, const struct annotation *annotation)
{
    const enum annotation_kind kind = annotation->kind;
    if (kind == ANNOTATION_CAPTION || kind == ANNOTATION_RESULT) {
        check_word_count(budget, annotation->line, annotation->text, CAPTION_WORDS);
        check_word_count(budget, annotation->line, annotation->detail, CAPTION_WORDS);
    } else if (kind == ANNOTATION_CALLOUT) {
        check_word_count(budget, annotation->line, annotation->detail, CALLOUT_WORDS);
    } else if (kind == ANNOTATION_WHY) {
        check_word_count(budget, annotation->line, annotation->text, WHY_WORDS);
    } else if (kind == ANNOTATION_TERM && is_concept(budget.text, annotation)) {
        check_word_count(budget, annotation->line, annotation->detail, DEFINITION_WORDS);
    }
}

static void check_word_budgets(struct budget_check budget)
{
    const struct lesson_text *text = budget.text;
    struct lesson_option option = {0};
    uint32_t options = 0;
    for (uint32_t i = 0; i < text->question_count; i++)
        check_question_words(budget, STEP_PREDICT, &text->questions[i],
                             i == 0 || text->questions[i].part != text->questions[i - 1].part);
    for (uint32_t i = 0; i < text->review_count; i++)
        check_question_words(budget, STEP_REVIEW, &text->reviews[i], true);
    for (uint32_t i = 0; i < text->annotation_count; i++)
        check_annotation_words(budget, &text->annotations[i]);
    for (uint32_t part = 0; part < text->part_count[STEP_EXPLAIN]; part++)
        check_first_sentence(budget, STEP_EXPLAIN, part, CAUSE_WORDS);
    check_first_sentence(budget, STEP_VARY, 0, GOAL_WORDS);
    while (lesson_option(text, options, &option) && !option.is_unlisted)
        options++;
    warn_above(budget, option.line, ERROR_LESSON_OPTIONS, options, OPTIONS_MAX);
}

static void check_width(struct budget_check budget, uint32_t line, const char *label, size_t max)
{
    char plain[COMMAND_BYTES] = "";
    struct text text = TEXT(plain);
    if (!label)
        return;
    lesson_plain(&text, label, label + strlen(label));
    warn_above(budget, line, ERROR_LESSON_CUT, text_cells(plain, text.used), max);
}

static void check_annotation_width(struct budget_check budget, const struct annotation *annotation)
{
    const enum annotation_kind kind = annotation->kind;
    if (kind == ANNOTATION_REAL)
        check_width(budget, annotation->line, annotation->text, REAL_COLUMNS);
    else if (kind == ANNOTATION_EVENT || kind == ANNOTATION_COLUMN)
        check_width(budget, annotation->line, annotation->text, SHORT_LABEL_COLUMNS);
    else if (kind == ANNOTATION_TERM)
        check_width(budget, annotation->line, annotation->text, NAME_COLUMNS);
    else if (kind == ANNOTATION_CHART || kind == ANNOTATION_LABEL || kind == ANNOTATION_REQUIRE)
        check_width(budget, annotation->line, annotation->detail, NAME_COLUMNS);
    check_width(budget, annotation->line, annotation->limit_label, SHORT_LABEL_COLUMNS);
}

static void check_question_width(struct budget_check budget, const struct question *question)
{
    check_width(budget, question->line, question->button, SHORT_LABEL_COLUMNS);
    check_width(budget, question->line, question->label, SHORT_LABEL_COLUMNS);
}

static void check_widths(struct budget_check budget)
{
    const struct lesson_text *text = budget.text;
    struct lesson_option option;
    for (uint32_t i = 0; i < text->question_count; i++)
        check_question_width(budget, &text->questions[i]);
    for (uint32_t i = 0; i < text->review_count; i++)
        check_question_width(budget, &text->reviews[i]);
    for (uint32_t i = 0; i < text->annotation_count; i++)
        check_annotation_width(budget, &text->annotations[i]);
    for (uint32_t i = 0; lesson_option(text, i, &option); i++)
        check_width(budget, option.line, option.label, OPTION_COLUMNS);
}

void check_budgets(struct check *check)
{
    check_word_budgets((struct budget_check){check, &check->lesson->text[LANGUAGE_EN]});
    for (unsigned language = 0; language < LANGUAGES; language++)
        check_widths((struct budget_check){check, &check->lesson->text[language]});
}
