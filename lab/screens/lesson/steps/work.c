/* Work: what to type at one's own service today, and what comes next. */
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/page.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/screens/lesson/steps/screen.h"

/* Presented, only the lines to type are left. */
static void body_draw(struct stage *stage, struct canvas *canvas)
{
    struct prose all = {.model = stage->model}, shown = {.model = stage->model, .scrolls = true};
    prose_put_step(&all, STEP_WORK);
    for (int i = 0; i < all.count; i++)
        if (!lessons_of(stage->model)->present || all.rows[i].kind == PARAGRAPH_LINES)
            prose_put(&shown, all.rows[i]);
    int rows = prose_rows(&shown, canvas->columns);
    const struct box boxes[] = {
        {0},
        {.rows = {rows + 2 <= canvas->rows, 0, 0}},
        {.rows = {1, 0, 1}, .draw = prose_draw, .what = shown.count ? &shown : &all},
        {.rows = {rows > canvas->rows, 0, 0}}}; /* there the foot says that more is below */
    boxes_draw(boxes, 4, canvas);
}

void view_work(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    const struct lesson *after = flow_after(model);
    stage_take(&stage, model);
    page_draw(&stage,
              (struct form){.step = stage_say(&stage, WORDS_OF_STEP + STEP_WORK), .clock = ""},
              body_draw, canvas);
    if (after)
        draw_status(model, canvas, STYLE_PLAIN,
                    stage_print(&stage, stage_say(&stage, WORD_NEXT_LESSON), after->number,
                                after->text[model->language].title));
}
