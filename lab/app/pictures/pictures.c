/* Which picture a lesson shows; and those that a screen of their own draws already. */
#include <string.h>

#include "lab/screens/lesson/flow/flow.h"
#include "lab/app/pictures/picture.h"

static const struct picture *const pictures[] = {
#define VIEW(variable, name) &picture_##variable,
#include "lab/course/lesson/views.def"
#undef VIEW
    NULL,
};

const struct picture *picture_of(const struct stage *stage)
{
    const char *name = flow_view(stage->model);
    for (size_t i = 0; name && pictures[i]; i++)
        if (strcmp(pictures[i]->name, name) == 0)
            return pictures[i];
    return &picture_parts;
}

static void copies(struct stage *stage, unsigned side, struct canvas *canvas)
{
    (void)side;
    screen_named(stage->model, "copies")->draw_inside(stage->model, canvas);
}

static void server(struct stage *stage, unsigned side, struct canvas *canvas)
{
    (void)side;
    screen_named(stage->model, "server")->draw_inside(stage->model, canvas);
}

static void queue(struct stage *stage, unsigned side, struct canvas *canvas)
{
    (void)side;
    screen_named(stage->model, "queue")->draw_inside(stage->model, canvas);
}

const struct picture picture_copies = {.name = "copies", .draw = copies, .whole = true};
const struct picture picture_server = {.name = "server", .draw = server, .whole = true};
const struct picture picture_queue = {.name = "queue", .draw = queue, .whole = true};
