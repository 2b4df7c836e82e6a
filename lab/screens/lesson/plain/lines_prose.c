/* A lesson's prose as lines, and the word that asks for its situation again. */
#include "lab/screens/lesson/plain/lines.h"

#include <stdio.h>
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/prose_words.h"

void plain_prose(const struct model *model, const char *words)
{
    char text[4096];
    struct text to = TEXT(text);
    text_clear(&to);
    prose_add(&to, model, words);
    printf("%s\n", text);
}

void plain_blocks(const struct model *model, enum lesson_step step)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (!flow_shows(model, step, block))
            continue;
        if (block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_CODE)
            plain_prose(model, block->words);
        else if (block->kind == BLOCK_ITEM)
            printf("- "), plain_prose(model, block->words);
    }
}

/* The situation, the question that is open, and in vary the goals. */
static void say_situation(const struct model *model)
{
    const struct question *question = flow_question(model);
    plain_blocks(model, STEP_BRIEF);
    if (model->asking == FIELD_GUESS && question)
        plain_prose(model, question->words);
    for (uint32_t i = 0; flow_of(model)->step == STEP_VARY && i < flow_text(model)->goal_count; i++)
        printf("%s: %s\n", model_say(model, WORD_GOALS), flow_text(model)->goals[i].words);
}

bool plain_answers(struct model *model, const char *line, bool letters)
{
    if (strcmp(line, "brief") != 0 && strcmp(line, "상황") != 0 &&
        (strcmp(line, "b") != 0 || !letters || flow_takes_letter(model)))
        return plain_ours(model, line);
    say_situation(model);
    return true;
}
