/* Prints a lesson's text, its questions and their results. */
#include "lab/modes/lesson/plain/lines.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/model/variants.h"
#include "lab/app/view/code_block.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/work.h"
#include "lab/pictures/database/code.h"

void plain_prose(const struct model *model, const char *prose)
{
    char text[PROSE_BYTES];
    prose_add(&TEXT(text), model, prose);
    printf("%s\n", text);
}

void plain_heading(const struct model *model, enum lesson_step step)
{
    printf("\n%d/7 %s\n\n", (int)step + 1, model_say(model, WORDS_OF_STEP + step));
}

void plain_blocks(const struct model *model, enum lesson_step step)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (!flow_shows(model, step, block))
            continue;
        if (block->kind == BLOCK_ITEM)
            printf("- ");
        if (block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_CODE ||
            block->kind == BLOCK_ITEM)
            plain_prose(model, block->words);
    }
}

static void print_work_block(const struct model *model, uint32_t index)
{
    const struct block *code = work_block(model, index);
    const struct code_heading heading = code_heading_of(lesson_code_heading(code), model->language);
    printf("\n[%u] %s%s%s\n", index + 1, heading.tag, heading.tag[0] ? ": " : "", heading.title);
    for (uint32_t i = 0; i <= work_count_notes(model, code); i++)
        plain_prose(model, code[i].words);
}

void plain_print_work(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    const uint32_t opening = work_find_opening_block(model);
    uint32_t index = 0;
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++) {
        const struct block *block = &text->blocks[STEP_WORK][i];
        if (block->kind == BLOCK_ITEM)
            printf("- ");
        if (block->kind == BLOCK_ITEM || block->kind == BLOCK_PARAGRAPH)
            plain_prose(model, block->words);
        if (block->kind != BLOCK_CODE)
            continue;

        if (index == 0)
            print_work_block(model, opening);
        if (index != opening)
            print_work_block(model, index);
        index++;
        i += work_count_notes(model, block);
    }
}

void plain_append_code(struct text *out, const struct model *model)
{
    static struct frame_context frame; /* It is too large for the stack. */
    flow_stage(&frame, model);
    code_append_routes(out, &frame);
}

static void print_departures(const struct model *model)
{
    const char *changed = flow_get_departures(model);
    if (changed[0])
        puts(changed);
}

void plain_print_facts(const struct model *model, bool has_shown_brief)
{
    char code[CODE_TEXT_BYTES] = "";
    if (!has_shown_brief && !flow_block(model, STEP_PREDICT, BLOCK_PARAGRAPH, NULL))
        plain_blocks(model, STEP_BRIEF);
    plain_blocks(model, STEP_PREDICT);
    print_departures(model);
    plain_append_code(&TEXT(code), model);
    fputs(code, stdout);
}

void plain_print_goals(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->goal_count; i++)
        printf("%s: %s\n", tr(model->language, "Goal", "목표"), text->goals[i].words);
}

void plain_news(const struct model *model)
{
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *entry = &model->news[i];
        char time[32], event[160];
        clock_add(&TEXT(time), entry->time_ns, 2);
        drive_news_add(&TEXT(event), model, entry, entry->whom);
        const char *variant = entry->variant < 0 || !twins_exist(model)
                                  ? ""
                                  : session_variant(model->session, (uint32_t)entry->variant)->name;
        printf("%s  %s%s%s  %s\n", time, variant, *variant ? ": " : "", entry->who, event);
    }
}

void plain_question(const struct model *model)
{
    const struct question *question = flow_question(model);
    const char *names[LESSON_MARKS];
    unsigned marks =
        question->form == QUESTION_MAP ? flow_marks(model, flow_of(model)->question, names) : 0;
    plain_prose(model, question->words);
    for (int i = 0; i < LESSON_CHOICES && question->choices[i]; i++) {
        printf("%c  ", 'a' + i);
        plain_prose(model, question->choices[i]);
    }
    for (unsigned i = 0; i < marks; i++)
        printf("%u  %s\n", i + 1, names[i]);
    printf("(%s)\n", flow_guess_format(model, question));
}

static void print_value(const struct model *model, const char *label, uint32_t index,
                        int64_t number)
{
    char value[512] = "";
    flow_value_add(&TEXT(value), model, index, number);
    printf("%s: ", label);
    plain_prose(model, value);
}

void plain_verdict(const struct model *model, uint32_t index)
{
    const struct flow *flow = flow_of(model);
    enum language language = model->language;
    int64_t guess = flow->guesses[index][0].number, answer = flow->counted[index].number;
    enum verdict verdict = flow_judge(model, index, guess);
    const char *names[LESSON_MARKS], *miss = flow_miss(model, index, guess);
    bool has_guessed = flow->guesses[index][0].locked;
    if (has_guessed)
        print_value(model, tr(language, "Your guess", "예측"), index, guess);
    if (verdict == VERDICT_NONE)
        return;
    print_value(model, tr(language, "Answer", "실제"), index, answer);
    if (!has_guessed)
        return;
    printf("%s\n", flow_verdict_name(verdict, language));
    if (miss) {
        char sentence[PROSE_BYTES];
        prose_format(&TEXT(sentence), model, miss);
        plain_prose(model, sentence);
    }
    bool is_map = flow_question_at(model, index)->form == QUESTION_MAP;
    for (unsigned i = 0, count = is_map ? flow_marks(model, index, names) : 0; i < count; i++)
        if (answer >> i & 1)
            printf("%s: %s\n", names[i],
                   guess >> i & 1 ? tr(language, "found", "맞힘") : tr(language, "missed", "놓침"));
}

bool plain_is_hint(const char *line)
{
    return strcmp(line, "h") == 0 || strcmp(line, "hint") == 0 || strcmp(line, "힌트") == 0;
}
