/* A review as lines: one question of a lesson with other numbers. */
#include <stdio.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/flow/review_run.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/words.h"

static void say_review(const struct model *model, bool behind)
{
    const struct lesson_text *text = &review_of(model)->lesson->text[model->language];
    bool asked = false;
    for (uint32_t i = 0; i < text->block_count[STEP_REVIEW]; i++) {
        const struct block *block = &text->blocks[STEP_REVIEW][i];
        if (!review_shows(model, block))
            continue;
        asked = asked || block->kind == BLOCK_QUESTION;
        if (block->kind == BLOCK_PARAGRAPH && asked == behind)
            plain_prose(model, block->words);
    }
}

enum plain_way plain_review(struct model *model)
{
    const struct review_state *review = review_of(model);
    char line[LINE_BYTES], words[200];
    struct text text = TEXT(words);
    say_review(model, false);
    plain_question(model, review_question(model));
    printf("(%s)\n", model_say(model, flow_how_to_write(review_question(model))));
    while (!review->locked) {
        enum plain_way way = plain_read(model, line, sizeof line, 0);
        if (way != PLAIN_LINE)
            return way;
        field_set(&review_of(model)->field, line);
        review_lock(model);
        if (model->message[0])
            printf("%s\n", model->message);
    }
    const struct belief *belief = review->right ? NULL : review_belief(model);
    text_clear(&text);
    review_understood(model, &text);
    printf("%s: %s%s%s\n", model_say(model, WORD_PLAIN_GUESS), words, belief ? "  " : "",
           belief ? belief->words : "");
    const struct question *question = review_question(model);
    text_clear(&text);
    if (question->form == QUESTION_CHOICE)
        text_add(&text, question->choices[review->counted.number]);
    else if (question->form == QUESTION_MAP)
        text_add(&text, question->answer);
    else
        word_amount(&text, model->language, review->counted.number, question->unit);
    printf("%s: %s\n", model_say(model, WORD_COUNTED), words);
    say_review(model, true);
    return PLAIN_HOME;
}
