/* A log: who leads each partition, which copies are in sync, and how far each group of readers is.
 */
#include "lab/screens/partitions/seen.h"
#include "lab/screens/partitions/screen.h"

static void draw_all(const struct partitions_seen *seen, bool number, struct canvas *canvas)
{
    const struct section sections[] = {
        section_of_strip(&seen->brokers, 0),
        section_of_table(NULL, &seen->partitions, 4),
        number ? inside_answer_section(&seen->lag, canvas) : (struct section){0},
        section_of_strip(&seen->notes, 1),
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    draw_all(what, false, canvas);
}

void view_partitions(const struct model *model, struct canvas *canvas)
{
    struct partitions_seen seen;
    partitions_look(model, &seen);
    inside_draw(seen.stage,
                (struct form){.picture = {picture_draw, &seen, {12, 0, 1}},
                              .answer = inside_answer(&seen.lag, canvas)},
                canvas);
}
