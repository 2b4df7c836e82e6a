/* What the screens of a lesson around the live one share. */
#include "lab/screens/lesson/steps/page.h"

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/title.h"
#include "lab/app/view/vitals.h"

struct body {
    struct stage *stage;
    void (*draw)(struct stage *stage, struct canvas *canvas);
};

static void body_draw(struct canvas *canvas, const void *what)
{
    const struct body *body = what;
    body->draw(body->stage, canvas);
}

void page_draw(struct stage *stage, struct form form,
               void (*body)(struct stage *stage, struct canvas *canvas), struct canvas *canvas)
{
    const struct model *model = stage->model;
    const struct body own = {stage, body};
    enum { ALL, TITLE, MIDDLE, LEFT, BODY, RIGHT, FOOT, BOXES };
    const struct box boxes[BOXES] = {
        [TITLE] = {.rows = {2, 0, 0}},
        [MIDDLE] = {.across = true, .rows = {1, 0, 1}},
        [LEFT] = {MIDDLE, .columns = {MARGIN, 0, 0}},
        [BODY] = {MIDDLE, .columns = {1, 0, 1}, .draw = body_draw, .what = &own},
        [RIGHT] = {MIDDLE, .columns = {MARGIN, 0, 0}},
        [FOOT] = {.rows = {2 + canvas->large, 0, 0}},
    };
    boxes_draw(boxes, BOXES, canvas);
    if (!form.title)
        form.title =
            stage_print(stage, "%u %s", flow_of(model)->lesson->number, flow_text(model)->title);
    form.leads = true;
    title_draw(stage, &form, canvas);
}

struct box page_prose(const struct prose *prose, int columns, int rank)
{
    return (struct box){.rank = rank,
                        .rows = {prose_rows(prose, columns), 0, 0},
                        .draw = prose_draw,
                        .what = prose};
}

void page_boxes_draw(struct box *boxes, int count, struct canvas *canvas)
{
    for (int i = 1; i < count; i++) {
        const struct share *rows = &boxes[i].rows;
        if (!boxes[i].in && !rows->least && !rows->wish && !rows->weight)
            boxes[i].rank = BOXES_MOST; /* no rank is given room so late */
    }
    boxes_draw(boxes, count, canvas);
}

void page_picture_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    if (stage->picture->whole)
        stage->picture->draw(stage, 0, canvas);
    else
        form_halves(stage, canvas, true, stage->picture->draw);
}

void page_vitals_draw(struct canvas *canvas, const void *what)
{
    struct fact facts[FACTS_MOST];
    vitals_take(*(struct stage *const *)what, facts);
    facts_draw(canvas, facts);
}

void typing_draw(struct canvas *canvas, const void *what)
{
    const struct typing *typing = what;
    int column = typing->label ? canvas_write(canvas, 0, 0, 0, STYLE_STRONG, typing->label) + 2 : 0;
    canvas_write(canvas, 0, column, 0, STYLE_ACTION, ">");
    draw_field(canvas, 0, column + 2, typing->field);
    if (typing->understood)
        canvas_print(canvas, 0, canvas->cursor_column + 3, 0, STYLE_STRONG, "= %s",
                     typing->understood);
}
