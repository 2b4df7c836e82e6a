/* The life of one write, line by line. */
#include "lab/app/view/draw.h"
#include "lab/app/view/inside.h"

#include "lab/screens/life/screen.h"

/* A long line goes on further in, so that the times stand alone. */
static void life_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    canvas_scrolls(canvas, draw_lines(canvas, -(int)model->scroll, 0, canvas->rows, model->life),
                   canvas->rows);
}

void view_life(const struct model *model, struct canvas *canvas)
{

    inside_draw(inside_take(model),
                (struct form){.picture = {life_draw, model, {5, 0, 1}},
                              .actions = &(struct pairs){0},
                              .bare = !canvas->large},
                canvas);
}
