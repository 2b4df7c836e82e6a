/* Review: one question with other numbers; then the counted number with the guess, why, and when
 * the question comes back. */
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/screens/lesson/flow/review_run.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/screens/lesson/steps/screen.h"

/* The paragraphs before the question in its part; or those behind it. */
static void put_paragraphs(struct prose *prose, bool behind)
{
    const struct model *model = prose->model;
    const struct lesson_text *text = &review_of(model)->lesson->text[model->language];
    bool asked = false;
    for (uint32_t i = 0; i < text->block_count[STEP_REVIEW]; i++) {
        const struct block *block = &text->blocks[STEP_REVIEW][i];
        if (!review_shows(model, block))
            continue;
        asked = asked || block->kind == BLOCK_QUESTION;
        if (block->kind == BLOCK_PARAGRAPH && asked == behind)
            prose_put(prose, (struct paragraph){.text.words = block->words});
    }
}

static void put_question(struct stage *stage, struct prose *prose)
{
    const struct question *question = review_question(stage->model);
    put_paragraphs(prose, false);
    prose_put(prose, (struct paragraph){.text.words = question->words});
    for (int i = 0; !review_of(stage->model)->locked && i < LESSON_CHOICES && question->choices[i];
         i++)
        prose_put(prose, (struct paragraph){{stage_print(stage, "%c", 'a' + i), STYLE_ACTION},
                                            {question->choices[i], STYLE_PLAIN},
                                            PARAGRAPH_PLAIN,
                                            i > 0});
}

static void put_result(struct stage *stage, struct prose *prose)
{
    const struct review_state *review = review_of(stage->model);
    const struct question *question = review_question(stage->model);
    const struct belief *belief = review->right ? NULL : review_belief(stage->model);
    bool map = question->form == QUESTION_MAP;
    prose_put_note(prose, stage_say(stage, WORD_MY_GUESS),
                   map ? review->field.text : guess_words(stage, question, review->number),
                   STYLE_GUESS);
    if (belief)
        prose_put(prose, (struct paragraph){
                             {"", STYLE_PLAIN}, {belief->words, STYLE_PLAIN}, .close = true});
    prose_put_note(prose, stage_say(stage, WORD_COUNTED),
                   map ? question->answer : guess_words(stage, question, review->counted.number),
                   STYLE_STRONG);
    put_paragraphs(prose, true);
}

static void result_draw(struct stage *stage, const struct prose *asked, struct canvas *canvas)
{
    const struct review_state *review = review_of(stage->model);
    const struct question *question = review_question(stage->model);
    struct prose said = {.model = stage->model};
    int64_t number = review->counted.number,
            most = number > review->number ? number : review->number;
    bool numbers = question->form == QUESTION_NUMBER;
    enum fill fill = guess_fill(question, number);
    const struct answer answer = {
        stage_count(stage, number),
        {guess_unit(stage, question->unit, number), fill_style(fill)},
        {review->right ? tr(stage->model->language, "you were right", "맞혔습니다") : NULL,
         STYLE_GUESS}};
    const struct guess_mark mark = {review->number,
                                    stage_print(stage, "%s %s", stage_say(stage, WORD_MY_GUESS),
                                                stage_count(stage, review->number)),
                                    true};
    const struct race race = {number, most + most / 6 + 1, fill, &mark, 1};
    put_result(stage, &said);
    struct box boxes[] = {
        {.gap = 1},
        page_prose(asked, canvas->columns, 0),
        {.rank = 1,
         .rows = {numbers ? canvas_digits_rows(canvas) : 0, 0, 0},
         .draw = answer_draw,
         .what = &answer},
        {.rank = 2, .rows = {2 * numbers, 5 * numbers, 0}, .draw = race_draw, .what = &race},
        page_prose(&said, canvas->columns, 0)};
    page_boxes_draw(boxes, 5, canvas);
}

static void body_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    struct prose asked = {.model = model};
    char understood[160];
    struct text read = TEXT(understood);
    put_question(stage, &asked);
    if (review_of(model)->locked) {
        result_draw(stage, &asked, canvas);
        return;
    }
    text_clear(&read);
    const struct typing typing = {stage_say(stage, WORD_MY_GUESS),
                                  review_understood(model, &read) ? understood : NULL,
                                  &review_of(model)->field};
    const struct phrase runs = {stage_say(stage, WORD_REVIEW_RUNS), STYLE_DIM};
    const struct box boxes[] = {{.gap = 1},
                                page_prose(&asked, canvas->columns, 0),
                                {.rows = {1, 0, 0}, .draw = typing_draw, .what = &typing},
                                {.rank = 1, .rows = {1, 0, 0}, .draw = text_draw, .what = &runs}};
    boxes_draw(boxes, 4, canvas);
}

void view_review(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    const struct review_state *review = review_of(model);
    if (!review_question(model))
        return;
    stage_take(&stage, model);
    page_draw(&stage,
              (struct form){.title = stage_print(&stage, "%u %s", review->lesson->number,
                                                 review->lesson->text[model->language].title),
                            .step = stage_say(&stage, WORD_REVIEW_DUE),
                            .clock = stage_say(&stage, WORD_REVIEW_TAKES)},
              body_draw, canvas);
    if (!review->locked || !review->kept)
        return;
    const struct words *next = review->right ? WORD_REVIEW_AFTER : WORD_REVIEW_SOON;
    draw_status(model, canvas, STYLE_STRONG,
                review->days ? stage_print(&stage, stage_say(&stage, next), review->days)
                             : stage_say(&stage, WORD_REVIEW_NEVER));
}
