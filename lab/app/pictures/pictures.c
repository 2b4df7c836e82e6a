/* Which picture a lesson shows; and those that a screen of their own draws already. */
#include <string.h>

#include "lab/app/pictures/picture.h"
#include "lab/app/screens.h"
#include "lab/app/view/form.h"

static const struct picture *const pictures[] = {
#define VIEW(variable, name) &picture_##variable,
#include "lab/course/lesson/views.def"
#undef VIEW
    NULL,
};

const struct picture *picture_named(const char *view)
{
    for (size_t i = 0; view && pictures[i]; i++)
        if (strcmp(pictures[i]->name, view) == 0)
            return pictures[i];
    return &picture_parts;
}

void picture_draw_stage(struct stage *stage, struct canvas *canvas)
{
    if (stage->picture->whole)
        stage->picture->draw(stage, 0, canvas);
    else
        form_halves(stage, canvas, true, stage->picture->draw);
}

static void queue(struct stage *stage, unsigned side, struct canvas *canvas)
{
    (void)side;
    screen_named(stage->model, "queue")->draw_inside(stage->model, canvas);
}

const struct picture picture_queue = {.name = "queue", .draw = queue, .whole = true};
