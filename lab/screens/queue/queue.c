/* A queue: what waits in it, the head of its line, who has which message, and what came again. */
#include "lab/screens/queue/seen.h"
#include "lab/screens/queue/screen.h"

static void draw_all(const struct queue_seen *seen, bool number, struct canvas *canvas)
{
    bool curve = seen->curve.count > 0;
    const struct section sections[] = {
        {.draw = strip_draw, .what = &seen->way, .rows = {1, 0, 0}},
        section_of_strip(&seen->brokers, 2),
        number ? inside_answer_section(&seen->waiting, canvas) : (struct section){0},
        section_of_table(&seen->line_head, &seen->line, 1),
        section_of_table(&seen->hands_head, &seen->hands, 2),
        section_of_strip(&seen->again, 1),
        {&seen->curve_head, curve_draw, &seen->curve, {curve ? 4 : 0, 0, curve}, 3},
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    draw_all(what, false, canvas);
}

void view_queue(const struct model *model, struct canvas *canvas)
{
    struct queue_seen seen;
    queue_look(model, &seen);
    inside_draw(seen.stage,
                (struct form){.picture = {picture_draw, &seen, {12, 0, 1}},
                              .answer = inside_answer(&seen.waiting, canvas)},
                canvas);
}
