/* Draws the diagram's wires, which show the state of each call. */
#include "lab/pictures/map/map_layout.h"

#include <stdlib.h>

struct map_wire {
    struct map_node *from, *to;
    enum ui_wire_state state;
};

static enum ui_wire_state state_of(const struct look_call *call, const struct map_node *from,
                                   const struct map_node *to)
{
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
    wire->state = map->options->is_preview ? WIRE_IDLE : state_of(call, wire->from, wire->to);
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
    if (map->folds & FOLD_STACKED)
        return wire->to->tier != wire->from->tier + 1;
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
    ui_graph_draw_arrowhead(canvas, row, upper->column + (on_border ? 1 : upper->columns / 2),
                            wire->state == WIRE_UNUSED ? WIRE_IDLE : wire->state, down ? "▼" : "▲");
}

/* Stacked tiers have no gaps, so the calls from above end on the border of their target. */
static void draw_stacked_wire(struct map *map, struct canvas *canvas, const struct map_node *node)
{
    enum ui_wire_state state = WIRE_UNUSED;
    struct map_wire wire;
    for (uint32_t i = 0; i < map->snapshot->call_count; i++)
        if (map->snapshot->calls[i].to == node->component->id &&
            make_wire(map, &map->snapshot->calls[i], &wire) && wire.from->tier + 1 == node->tier)
            state = ui_graph_merge_states(state, wire.state);

    if (node->area.rows > 1)
        ui_graph_draw_arrowhead(canvas, node->area.row, node->area.column + 1, state, "▼");
    else
        ui_graph_draw_arrowhead(canvas, node->area.row, node->area.column - 2, state, "▶");
}

static void draw_group_wires(struct map *map, struct canvas *canvas, const struct map_node *first)
{
    static struct ui_graph_edge edges[LOOK_CALLS]; /* It is too large for the web page's stack. */
    int count = 0;
    for (uint32_t i = 0; i < map->snapshot->call_count; i++) {
        struct map_wire wire;
        if (!make_wire(map, &map->snapshot->calls[i], &wire) || wire.to->tier != first->tier ||
            wire.to->lane != first->lane)
            continue;
        if (is_vertical(&wire))
            draw_vertical_wire(canvas, &wire);
        if (is_drawn_in_gap(map, &wire))
            edges[count++] =
                (struct ui_graph_edge){wire.from->wire_row, wire.to->wire_row, wire.state,
                                       .is_cut = wire.state == WIRE_FAILING && !wire.to->box.state};
    }

    struct ui_graph_column column = map->columns[first->tier];
    if (!map->framed && column.gap >= 5) /* A name needs a space that a border does not. */
        column.left--, column.gap -= 2;
    ui_graph_draw_edges(canvas, &column, edges, count, map->frame->animation_tick);
}

void map_wires_draw(struct map *map, struct canvas *canvas)
{
    canvas->legends |= LEGEND_PICTURE;
    if (map->folds & FOLD_STACKED)
        for (int i = 0; i < map->count; i++)
            draw_stacked_wire(map, canvas, map->order[i]);
    else
        for (int i = 0; i < map->group_count; i++)
            if (map->groups[i].visible_count > 0)
                draw_group_wires(map, canvas, map->groups[i].nodes[0]);
}
