/* The form of every screen that shows a world, as a table of boxes. */
#include "lab/app/view/form.h"

#include "lab/app/view/cost.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/rows.h"
#include "lab/app/view/title.h"
#include "lab/app/view/vitals.h"

#define QUESTION_ROWS 3
#define BELOW_ROWS    4  /* so that the vitals keep their row; a large screen has more */
#define LOG_LEAST     30 /* columns */
#define LOG_WISH      38
#define BLOCKS_MOST   3
#define BLOCKS_APART  3
#define COST_APART    2

struct half {
    struct stage *stage;
    unsigned side;
    void (*draw)(struct stage *stage, unsigned side, struct canvas *canvas);
};

static void half_draw(struct canvas *canvas, const void *what)
{
    const struct half *half = what;
    half->draw(half->stage, half->side, canvas);
}

void form_halves(struct stage *stage, struct canvas *canvas, bool named,
                 void (*draw)(struct stage *stage, unsigned side, struct canvas *canvas))
{
    if (stage->sides == 1) {
        draw(stage, 0, canvas);
        return;
    }
    const struct half sides[STAGE_SIDES] = {{stage, 0, draw}, {stage, 1, draw}};
    const struct phrase names[STAGE_SIDES] = {{stage->cases[0], STYLE_STRONG},
                                              {stage->cases[1], STYLE_STRONG}};
    int gap = STAGE_GAP(canvas->columns), half = (canvas->columns - gap) / 2;
    enum { ALL, LEFT, LEFT_NAME, LEFT_SIDE, RIGHT, RIGHT_NAME, RIGHT_SIDE, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true, .gap = gap},
        [LEFT] = {ALL, .columns = {half, 0, 0}},
        [LEFT_NAME] = {LEFT, .rows = {named, 0, 0}, .draw = heading_draw, .what = &names[0]},
        [LEFT_SIDE] = {LEFT, .rows = {1, 0, 1}, .draw = half_draw, .what = &sides[0]},
        [RIGHT] = {ALL, .columns = {half, 0, 0}},
        [RIGHT_NAME] = {RIGHT, .rows = {named, 0, 0}, .draw = heading_draw, .what = &names[1]},
        [RIGHT_SIDE] = {RIGHT, .rows = {1, 0, 1}, .draw = half_draw, .what = &sides[1]},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    if (stage->picture->whole)
        stage->picture->draw(stage, 0, canvas);
    else
        form_halves(stage, canvas, true, stage->picture->draw);
}

static struct box box_of(const struct form_box *own, struct box usual)
{
    if (own->draw) {
        usual.draw = own->draw;
        usual.what = own->what;
    }
    if (own->rows.least || own->rows.wish || own->rows.weight)
        usual.rows = own->rows;
    return usual;
}

/* The question, and at the right end what the machines cost. */
struct top {
    struct phrase question, cost;
    int cost_columns, rows;
};

static struct top top_take(struct stage *stage, const struct form *form, int columns)
{
    struct top top = {.question = {form->question, STYLE_STRONG}};
    int asked = form->question ? canvas_width(form->question) : 0;
    if (!form->asked.draw)
        top.cost = cost_sum_words(stage, columns - asked - COST_APART);
    if (top.cost.words) {
        top.cost_columns = canvas_width(top.cost.words);
        columns -= top.cost_columns + COST_APART;
    }
    int lines = form->question ? canvas_wrap(form->question, columns, NULL, NULL) : 0;
    top.rows = lines > QUESTION_ROWS ? QUESTION_ROWS : lines ? lines : top.cost.words != NULL;
    return top;
}

static void top_draw(struct canvas *canvas, const void *what)
{
    const struct top *top = what;
    const struct box boxes[] = {
        {.across = true, .gap = COST_APART},
        {.columns = {1, 0, 1}, .draw = text_draw, .what = &top->question},
        {.columns = {top->cost_columns, 0, 0}, .draw = text_draw, .what = &top->cost}};
    boxes_draw(boxes, top->cost.words ? 3 : 2, canvas);
}

/* Actions side by side, in blocks of as many rows as there are. */
struct blocks {
    struct pairs at[BLOCKS_MOST];
    int count, rows, columns;
};

static void blocks_cut(struct blocks *blocks, const struct pairs *actions, int each)
{
    blocks->count = 0;
    blocks->columns = -BLOCKS_APART;
    for (int first = 0; first < actions->count && blocks->count < BLOCKS_MOST; first += each) {
        int left = actions->count - first;
        struct pairs *block = &blocks->at[blocks->count++];
        *block = (struct pairs){actions->rows + first, left < each ? left : each, false};
        blocks->columns += BLOCKS_APART + pairs_width(block);
    }
}

/* Four in a block, as the digits belong together.  What follows the digits 1 to 8 gives way to the
 * log; the digits themselves take more rows where they have no room beside each other. */
static void blocks_take(struct blocks *blocks, const struct pairs *actions,
                        const struct canvas *canvas)
{
    int room = canvas->columns - LOG_LEAST;
    blocks->rows = canvas->large ? canvas->rows / 8 : BELOW_ROWS;
    blocks_cut(blocks, actions, actions->count <= blocks->rows ? blocks->rows : BELOW_ROWS);
    if (blocks->columns > room)
        blocks_cut(blocks, actions, blocks->rows);
    if (blocks->columns > canvas->columns - LOG_WISH && blocks->count == BLOCKS_MOST)
        blocks->columns -= BLOCKS_APART + pairs_width(&blocks->at[--blocks->count]);
    if (blocks->columns <= room + LOG_LEAST / 3 || blocks->count < 2)
        return;
    blocks->rows = actions->count;
    blocks_cut(blocks, actions, blocks->rows);
}

static void blocks_draw(struct canvas *canvas, const void *what)
{
    const struct blocks *blocks = what;
    struct box boxes[1 + BLOCKS_MOST] = {{.across = true, .gap = BLOCKS_APART}};
    for (int i = 0; i < blocks->count; i++)
        boxes[1 + i] = (struct box){.columns = {1, pairs_width(&blocks->at[i]), 0},
                                    .draw = pairs_draw,
                                    .what = &blocks->at[i]};
    boxes_draw(boxes, 1 + blocks->count, canvas);
}

/* Picture and answer ask for so many rows too many: the larger one gives way, not what is below. */
static void give_way(struct share *picture, struct share *answer, int rows)
{
    for (; rows > 0 && picture->least + answer->least > 0; rows--)
        (answer->least > picture->least ? answer : picture)->least--;
}

static void body_draw(struct stage *stage, const struct form *form, struct canvas *canvas)
{
    bool large = canvas->large, bare = form->bare;
    const struct top top = top_take(stage, form, canvas->columns);
    struct pair news_rows[ROWS_MOST], action_rows[ROWS_MOST];
    struct pairs news, actions;
    struct fact facts[FACTS_MOST];
    if (!form->facts)
        vitals_take(stage, facts);
    rows_news(stage, news_rows, &news);
    if (form->actions)
        actions = *form->actions;
    else
        rows_actions(stage, action_rows, &actions);
    struct blocks blocks;
    blocks_take(&blocks, &actions, canvas);
    enum { ALL, TITLE, QUESTION, PICTURE, ANSWER, FACTS, BELOW, LOG, ACTIONS, FOOT, BOXES };
    struct box boxes[BOXES] = {
        [ALL] = {.gap = large},
        [TITLE] = {.rows = {2 - large, 0, 0}},
        [QUESTION] = box_of(&form->asked,
                            (struct box){.rows = {top.rows, 0, 0}, .draw = top_draw, .what = &top}),
        [PICTURE] = box_of(
            &form->picture,
            (struct box){.rows = {5, large ? 10 : 7, 2}, .draw = picture_draw, .what = &stage}),
        [ANSWER] = box_of(&form->answer, (struct box){0}),
        [FACTS] = {.rows = {1, 0, 0},
                   .draw = facts_draw,
                   .what = form->facts ? form->facts : facts},
        [BELOW] = {.across = true,
                   .gap = 2,
                   .rows = {bare ? 0 : blocks.rows - form->spare_rows, 0, 0}},
        [LOG] = box_of(&form->log, (struct box){BELOW, .columns = {20, 0, 1}, .draw = pairs_draw,
                                                .what = &news}),
        [ACTIONS] = {BELOW, .columns = {0, blocks.columns, 0}, .draw = blocks_draw,
                     .what = &blocks},
        [FOOT] = {.rows = {2 + large, 0, 0}},
    };
    int room = canvas->rows + large;
    for (int i = TITLE; i < BOXES; i++)
        room -= boxes[i].in == ALL ? boxes[i].rows.least + large : 0;
    give_way(&boxes[PICTURE].rows, &boxes[ANSWER].rows, -room);
    boxes_draw(boxes, BOXES, canvas);
}

void form_draw(struct stage *stage, const struct form *form, struct canvas *canvas)
{
    struct canvas body;
    if (!canvas_init(&body, canvas->rows, canvas->columns - 2 * MARGIN))
        return;
    body.ascii = canvas->ascii;
    body.large = canvas->large;
    body_draw(stage, form, &body);
    canvas_paste(canvas, 0, MARGIN, &body);
    canvas->scroll_most = body.scroll_most;
    canvas_release(&body);
    title_draw(stage, form, canvas);
    if (!form->leads)
        draw_last_command(stage->model, canvas);
    draw_time_words(stage->model, canvas);
}
