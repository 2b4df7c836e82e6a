/*
 * Draws the traffic between the bands. Each tier has one vertical wire on its left, and traffic
 * that passes a tier takes the lane below the last band.
 */
#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/modes/brief/bands_layout.h"

#define BANDS_DOT_SPACING 6

enum { WIRE_UP = 1, WIRE_DOWN = 2, WIRE_LEFT = 4, WIRE_RIGHT = 8 };

struct bands_wire_cell {
    uint8_t sides;
    bool is_live;     /* Some of its traffic reaches a component that runs. */
    const char *head; /* An arrow or a cross at the end of a wire, or NULL. */
};

struct bands_wiring {
    const struct bands_layout *layout;
    struct bands_wire_cell *cells;
    int columns;
    int row, column; /* The end of the wire that is being laid. */
    bool is_live;
};

static struct bands_wire_cell *bands_get_wire_cell(const struct bands_wiring *wiring)
{
    return &wiring->cells[wiring->row * wiring->columns + wiring->column];
}

static void bands_step_wire(struct bands_wiring *wiring, int down, int right, unsigned leaving,
                            unsigned entering)
{
    bands_get_wire_cell(wiring)->sides |= (uint8_t)leaving;
    bands_get_wire_cell(wiring)->is_live |= wiring->is_live;
    wiring->row += down;
    wiring->column += right;
    bands_get_wire_cell(wiring)->sides |= (uint8_t)entering;
    bands_get_wire_cell(wiring)->is_live |= wiring->is_live;
}

/* Goes to the right first, and then up or down. */
static void bands_extend_wire(struct bands_wiring *wiring, int row, int column)
{
    while (wiring->column < ui_min(column, wiring->columns - 1))
        bands_step_wire(wiring, 0, 1, WIRE_RIGHT, WIRE_LEFT);
    while (wiring->row < row)
        bands_step_wire(wiring, 1, 0, WIRE_DOWN, WIRE_UP);
    while (wiring->row > row)
        bands_step_wire(wiring, -1, 0, WIRE_UP, WIRE_DOWN);
}

static void bands_lay_wire(struct bands_wiring *wiring, const struct bands_cell *from,
                           const struct bands_cell *to)
{
    const struct bands_layout *layout = wiring->layout;
    const enum bands_tier next = bands_find_next_tier(layout, from->tier);
    if (next != to->tier && !layout->lane)
        return;

    wiring->row = from->row;
    wiring->column = ui_min(from->end + 1, layout->columns[next].trunk);
    bands_get_wire_cell(wiring)->sides |= WIRE_LEFT;
    if (next != to->tier)
        bands_extend_wire(wiring, layout->lane, layout->columns[next].trunk);
    bands_extend_wire(wiring, to->row, layout->columns[to->tier].trunk);
    bands_extend_wire(wiring, to->row, layout->columns[to->tier].start - 2);
    bands_get_wire_cell(wiring)->head = wiring->is_live ? "▶" : "×";
}

/* Follows the calls from the users onward, so a standby that gets no traffic sends none. */
static void bands_lay_calls(struct bands_wiring *wiring, const struct frame_context *frame)
{
    const struct look *snapshot = frame->looks[0];
    bool is_reached[LOOK_PARTS] = {false};

    for (enum bands_tier tier = TIER_USERS; tier < TIER_OTHER; tier++) {
        for (const struct look_call *call = snapshot->calls;
             call < snapshot->calls + snapshot->call_count; call++) {
            const struct part *from = look_part_id(snapshot, call->from);
            const struct part *to = look_part_id(snapshot, call->to);
            if (!from || !to || !call->used || call->copies)
                continue;

            const struct bands_cell *source = &wiring->layout->cells[from - snapshot->parts];
            const struct bands_cell *target = &wiring->layout->cells[to - snapshot->parts];
            if (source->tier != tier || target->tier <= tier || target->tier >= TIER_OTHER ||
                (tier != TIER_USERS && !is_reached[from - snapshot->parts]))
                continue;

            wiring->is_live = !frame_context_is_dead(frame, 0, to) && !call->cut;
            is_reached[to - snapshot->parts] |= wiring->is_live;
            if (source->row >= 0 && target->row >= 0)
                bands_lay_wire(wiring, source, target);
        }
    }
}

static void bands_draw_wire_cell(const struct frame_context *frame, struct canvas *canvas, int row,
                                 int column, const struct bands_wire_cell *cell)
{
    static const char *const glyphs[16] = {" ", "│", "│", "│", "─", "╯", "╮", "┤",
                                           "─", "╰", "╭", "├", "─", "┴", "┬", "┼"};
    const bool is_flowing = frame->looks[0]->status.values[STATUS_THROUGHPUT] > 0;
    const unsigned phase = frame->animation_tick % BANDS_DOT_SPACING;
    const enum style style = cell->is_live ? STYLE_LINE : STYLE_BAD;

    if (cell->head)
        ui_text(canvas, row, column, 0, style, cell->head);
    else if (is_flowing && cell->is_live && cell->sides == (WIRE_LEFT | WIRE_RIGHT) &&
             (unsigned)column % BANDS_DOT_SPACING == phase)
        ui_text(canvas, row, column, 0, STYLE_FLOW, "●");
    else
        ui_text(canvas, row, column, 0, style, glyphs[cell->sides]);
}

void bands_draw_wires(const struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct bands_layout *layout)
{
    struct bands_wiring wiring = {
        .layout = layout,
        .cells = xcalloc((size_t)layout->rows * (size_t)area.columns, sizeof *wiring.cells),
        .columns = area.columns};
    bands_lay_calls(&wiring, frame);

    const struct bands_wire_cell *cell = wiring.cells;
    for (int row = 0; row < layout->rows; row++)
        for (int column = 0; column < area.columns; column++, cell++)
            if (cell->sides)
                bands_draw_wire_cell(frame, canvas, area.row + row, area.column + column, cell);
    free(wiring.cells);
}
