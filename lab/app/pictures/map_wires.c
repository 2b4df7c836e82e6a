/* Draws the diagram's wires, which show the state of each call. */
#include "lab/app/pictures/map_layout.h"

#include <stdlib.h>

enum { LEFT = 1, RIGHT = 2, UP = 4, DOWN = 8 };

struct map_wire {
    struct map_node *from, *to;
    enum ui_wire_state state;
    int bundle; /* Wires that share an end or a row share their vertical line. */
};

static enum ui_wire_state state_of(const struct look_call *call, const struct map_node *from,
                                   const struct map_node *to)
{
    if (from->name_only || to->name_only)
        return WIRE_IDLE;
    if (from->box.state || (!call->used && !call->copies))
        return WIRE_UNUSED;
    if (to->box.state || call->cut)
        return WIRE_FAILING;
    if (to->box.border == STYLE_WARN && !call->copies)
        return WIRE_WAITING;
    return from->active && (to->active || call->copies) ? WIRE_FLOWING : WIRE_IDLE;
}

/* Returns false if one of the call's ends is not shown. */
static bool make_wire(struct map *map, const struct look_call *call, struct map_wire *wire)
{
    *wire =
        (struct map_wire){.from = map_node_of(map, call->from), .to = map_node_of(map, call->to)};
    if (!wire->from || !wire->to || !wire->from->area.rows || !wire->to->area.rows)
        return false;
    wire->state = state_of(call, wire->from, wire->to);
    return true;
}

/* Whether the wire joins two boxes of which one is directly above the other. */
static bool is_vertical(const struct map_wire *wire)
{
    const struct rect *from = &wire->from->area, *to = &wire->to->area;
    return wire->from->tier == wire->to->tier && from->rows > 1 &&
           abs(from->row - to->row) <= from->rows + 1;
}

/* Whether a failing wire would cross another caller's working one. The two would share their
 * vertical line, and each caller would seem to use the other's target. */
static bool crosses_working_wire(struct map *map, const struct map_wire *failing)
{
    bool crosses = false;
    if (failing->state != WIRE_FAILING || failing->to->tier != failing->from->tier + 1 ||
        failing->from->area.rows == 1 ||
        ui_width(failing->to->component->name) + 7 > failing->from->area.columns)
        return false; /* The caller's box could not name the target instead. */
    for (uint32_t i = 0; i < map->snapshot->call_count; i++) {
        struct map_wire other;
        if (!make_wire(map, &map->snapshot->calls[i], &other) || other.state == WIRE_UNUSED ||
            other.state == WIRE_FAILING || other.from->tier != failing->from->tier ||
            other.to->tier != failing->to->tier)
            continue;
        if (other.from == failing->from)
            return false;
        crosses |= (other.from->wire_row - failing->from->wire_row) *
                       (other.to->wire_row - failing->to->wire_row) <
                   0;
    }
    return crosses;
}

/* Whether the caller's box names the target instead. */
static bool is_named_in_box(struct map *map, const struct map_wire *wire)
{
    return !is_vertical(wire) &&
           (wire->to->tier != wire->from->tier + 1 || crosses_working_wire(map, wire));
}

/* A dashed wire to a failed target would be mistaken for the failing call that a box names. */
static bool is_drawn_in_gap(struct map *map, const struct map_wire *wire)
{
    for (uint32_t i = 0; wire->state == WIRE_UNUSED && i < map->snapshot->call_count; i++) {
        struct map_wire other;
        if (make_wire(map, &map->snapshot->calls[i], &other) && other.to == wire->to &&
            crosses_working_wire(map, &other))
            return false;
    }
    return !is_vertical(wire) && !is_named_in_box(map, wire);
}

void map_wires_annotate(struct map *map)
{
    for (uint32_t i = 0; i < map->snapshot->call_count; i++) {
        struct map_wire wire;
        if (!make_wire(map, &map->snapshot->calls[i], &wire) || map->snapshot->calls[i].copies ||
            !is_named_in_box(map, &wire))
            continue;
        struct ui_box *box = &wire.from->box;
        const char *note = frame_context_print(
            map->frame, "%s%s%s %s", box->legend ? box->legend : "", box->legend ? " " : "",
            wire.state == WIRE_FAILING             ? UI_BAD_BOLD("×")
            : map->snapshot->calls[i].subscription ? "←"
                                                   : "→",
            wire.to->component->name);
        if (ui_width(note) + 5 <= wire.from->area.columns)
            box->legend = note;
    }
}

static void draw_vertical_wire(struct canvas *canvas, const struct map_wire *wire)
{
    bool down = wire->from->area.row < wire->to->area.row;
    const struct rect *upper = down ? &wire->from->area : &wire->to->area;
    int row = (down ? wire->to->area.row : wire->from->area.row) - 1;
    bool on_border = row < upper->row + upper->rows; /* The legend is at its right end. */
    canvas_write(canvas, row, upper->column + (on_border ? 1 : upper->columns / 2), 0,
                 wire->state == WIRE_FAILING   ? STYLE_BAD | STYLE_BOLD
                 : wire->state == WIRE_FLOWING ? STYLE_FLOW
                                               : STYLE_LINE,
                 wire->state == WIRE_FAILING ? "×"
                 : down                      ? "▼"
                                             : "▲");
}

/* --- Wires between two tiers ------------------------------------------------------------------ */

struct gap {
    struct map_wire wires[LOOK_CALLS];
    int count, column, columns;
    uint8_t *cells; /* The directions in which each cell's line leaves it. */
};

static void assign_bundles(struct gap *gap)
{
    for (struct map_wire *wire = gap->wires; wire < gap->wires + gap->count; wire++) {
        wire->bundle = (int)(wire - gap->wires);
        for (struct map_wire *other = gap->wires; other < wire; other++) {
            int from = wire->bundle, to = other->bundle;
            bool is_touching = other->from == wire->from || other->to == wire->to ||
                               other->from->wire_row == wire->to->wire_row ||
                               other->to->wire_row == wire->from->wire_row;
            if (from == to || !is_touching)
                continue;
            for (struct map_wire *member = gap->wires; member <= wire; member++)
                member->bundle = member->bundle == from ? to : member->bundle;
        }
    }
}

/* Returns the column of the wire's vertical line. Bundles of one lane get different ones if they
 * can. */
static int bend_column(const struct gap *gap, const struct map_wire *wire)
{
    int bend = gap->columns < 7 ? (gap->columns - 1) / 3 : (gap->columns - 3) / 2;
    for (int i = 0; i < wire->bundle; i++)
        if (gap->wires[i].bundle == i && gap->wires[i].from->lane == wire->from->lane)
            bend += bend + 3 < gap->columns ? 2 : 0;
    return bend;
}

/* Adds a path that goes right to the column `bend`, up or down, and right again. */
static void add_path(struct gap *gap, int from_row, int to_row, int bend)
{
    for (int i = 0; i <= bend; i++)
        gap->cells[from_row * gap->columns + i] |= i < bend ? LEFT | RIGHT : LEFT;
    for (int row = ui_min(from_row, to_row); row < ui_max(from_row, to_row); row++) {
        gap->cells[row * gap->columns + bend] |= DOWN;
        gap->cells[(row + 1) * gap->columns + bend] |= UP;
    }
    for (int i = bend; i < gap->columns; i++)
        gap->cells[to_row * gap->columns + i] |= i > bend ? LEFT | RIGHT : RIGHT;
}

/* Returns the most active state of the wires that start at `from` or end at `to`. */
static enum ui_wire_state state_at(const struct gap *gap, const struct map_node *from,
                                   const struct map_node *to)
{
    static const int rank[] = {[WIRE_UNUSED] = 1,
                               [WIRE_IDLE] = 2,
                               [WIRE_FAILING] = 3,
                               [WIRE_WAITING] = 4,
                               [WIRE_FLOWING] = 5};
    enum ui_wire_state state = WIRE_UNUSED;
    for (const struct map_wire *wire = gap->wires; wire < gap->wires + gap->count; wire++)
        if ((wire->from == from || wire->to == to) && rank[wire->state] > rank[state])
            state = wire->state;
    return state;
}

static void draw_wire_ends(const struct gap *gap, const struct map_wire *wire,
                           struct canvas *canvas, unsigned beat)
{
    int bend = bend_column(gap, wire), from = wire->from->wire_row, to = wire->to->wire_row;
    int start = gap->cells[to * gap->columns + bend] == (LEFT | RIGHT) ? 0 : bend + 1;
    enum ui_wire_state outbound_state = state_at(gap, wire->from, NULL);
    ui_wire(canvas, to, gap->column + start, gap->columns - start,
            &(struct ui_wire){.state = state_at(gap, NULL, wire->to), .animation_step = beat});
    if (bend == 0 || gap->cells[from * gap->columns + bend] == (LEFT | RIGHT))
        return;
    if (outbound_state == WIRE_UNUSED || outbound_state == WIRE_FAILING)
        ui_repeat(canvas, from, gap->column, bend, STYLE_LINE, "╌");
    else if (outbound_state == WIRE_FLOWING && bend > 1)
        ui_text(canvas, from, gap->column + (int)((beat + 1) % (unsigned)bend), 0, STYLE_FLOW, "●");
    if (outbound_state == WIRE_FAILING) /* The far end may show another caller's traffic. */
        for (const struct map_wire *other = gap->wires; other < gap->wires + gap->count; other++)
            if (other->from == wire->from && other->state == WIRE_FAILING && !other->to->box.state)
                ui_text(canvas, from, gap->column + bend - 1, 0, STYLE_BAD | STYLE_BOLD, "×");
}

static void draw_gap(struct map *map, struct gap *gap, struct canvas *canvas)
{
    static const char *const glyphs[16] = {"",  "─", "─", "─", "│", "╯", "╰", "┴",
                                           "│", "╮", "╭", "┬", "│", "┤", "├", "┼"};
    if (!map->framed && gap->columns >= 5) /* A name needs a space that a border does not. */
        gap->column++, gap->columns -= 2;
    gap->cells = calloc((size_t)canvas->rows, (size_t)gap->columns);
    if (!gap->cells)
        return;
    assign_bundles(gap);
    for (const struct map_wire *wire = gap->wires; wire < gap->wires + gap->count; wire++)
        add_path(gap, wire->from->wire_row, wire->to->wire_row, bend_column(gap, wire));
    for (int i = 0; i < canvas->rows * gap->columns; i++)
        canvas_write(canvas, i / gap->columns, gap->column + i % gap->columns, 0, STYLE_LINE,
                     glyphs[gap->cells[i]]);
    for (const struct map_wire *wire = gap->wires; wire < gap->wires + gap->count; wire++)
        draw_wire_ends(gap, wire, canvas, map->frame->animation_tick);
    free(gap->cells);
}

void map_wires_draw(struct map *map, struct canvas *canvas)
{
    static struct gap gap;
    for (int tier = 0, column = map->groups[0].area.column; tier < map->tiers; tier++) {
        gap.count = 0;
        gap.column = column + map->columns[tier];
        gap.columns = map->wires[tier];
        column = gap.column + gap.columns;
        for (uint32_t i = 0; i < map->snapshot->call_count; i++) {
            struct map_wire *wire = &gap.wires[gap.count];
            if (!make_wire(map, &map->snapshot->calls[i], wire) || wire->from->tier != tier)
                continue;
            if (is_vertical(wire))
                draw_vertical_wire(canvas, wire);
            gap.count += is_drawn_in_gap(map, wire);
        }
        if (gap.count)
            draw_gap(map, &gap, canvas);
    }
}
