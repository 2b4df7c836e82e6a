/* Who believes what about the master, as a table over time; how far the copies are, as bars.  Of a
 * cluster: which node has which slots, and what each believes of the one that is in trouble. */
#include "lab/screens/copies/seen.h"
#include "lab/screens/copies/screen.h"
#include "sim/net/slot.h"

/* All slots as one bar; a blank parts two masters where both keep a cell. */
static void slots_draw(struct canvas *canvas, const void *what)
{
    const struct copies_seen *seen = what;
    int64_t slots = 0;
    for (unsigned i = 0; i < seen->seat_count; i++) {
        int from = fill_cells(slots, SLOTS, canvas->columns);
        slots += seen->seats[i].slots;
        int cells = fill_cells(slots, SLOTS, canvas->columns) - from;
        cells -= cells > 1 && slots < SLOTS;
        for (int row = 0; row < canvas->rows; row++)
            fill_row(canvas, row, from, cells, cells, seen->seats[i].fill);
    }
}

static void picture_draw(struct canvas *canvas, const void *what)
{
    const struct copies_seen *seen = what;
    const struct section sentinels[] = {
        section_of_table(&seen->beliefs_head, &seen->beliefs, 6),
        section_of_table(&seen->stores_head, &seen->stores, 4),
    };
    const struct section cluster[] = {
        {&seen->stores_head, slots_draw, seen, .rows = {1, 2 + canvas->large, 0}},
        section_of_table(NULL, &seen->stores, 3),
        section_of_table(&seen->beliefs_head, &seen->beliefs, 2),
    };
    if (seen->seat_count)
        sections_draw(cluster, sizeof cluster / sizeof *cluster, canvas);
    else
        sections_draw(sentinels, sizeof sentinels / sizeof *sentinels, canvas);
}

static bool has_log(const struct model *model)
{
    for (uint32_t i = 0; i < model->look.part_count; i++)
        if (model->look.parts[i].kind == KIND_KAFKA)
            return true;
    return false;
}

void view_copies(const struct model *model, struct canvas *canvas)
{
    struct copies_seen seen;
    if (has_log(model)) {
        screen_named(model, "partitions")->draw(model, canvas);
        return;
    }
    copies_look(model, &seen);
    inside_draw(seen.stage,
                (struct form){.picture = {picture_draw, &seen, {10, 0, 1}},
                              .answer = inside_answer(&seen.answered, canvas),
                              .bare = !canvas->large},
                canvas);
}
