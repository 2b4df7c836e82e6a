/* Boxes, dots, wires and meters. */
#include "lab/tui/ui/diagram.h"

#include <stdio.h>
#include <string.h>

#include "lab/tui/ui/graph.h"
#include "lab/tui/ui/picture_regions.h"
#include "sim/engine/text.h"

enum { MIN_WIRE_COLUMNS = 3, MAX_BOX_ROWS = 10, MIN_PADDED_COLUMNS = 20 };

#define MIN_TRACK_COLUMNS 4 /* In a shorter meter, any small share looks large. */

enum style ui_utilization_style(int64_t used, int64_t total)
{
    double fraction = total > 0 ? (double)used / (double)total : 0;
    return fraction >= 0.98 ? STYLE_BAD : fraction >= 0.8 ? STYLE_WARN : STYLE_FLOW;
}

void ui_meter(struct canvas *canvas, int row, int column, int columns, const struct ui_meter *meter)
{
    enum style style =
        meter->style ? meter->style : ui_utilization_style(meter->used, meter->total);
    const char *value = meter->hidden ? UI_HIDDEN : meter->value;
    int label = ui_max(meter->label_columns, ui_width(meter->label)), end = column + columns;
    int value_columns = ui_max(meter->value_columns, ui_width(value));
    ui_regions_add_meter(canvas, row, column, meter);
    if (value_columns > columns)
        return;
    if (label + value_columns < columns) {
        ui_text(canvas, row, column, end, STYLE_MUTED, meter->label);
        column += label + (label > 0);
    }
    int track = end - column - value_columns - (value_columns > 0), filled = 0;
    if (track < MIN_TRACK_COLUMNS)
        track = 0;
    bool shows_zero = value && strcmp(value, "0%") == 0;
    if (!meter->hidden && !shows_zero && meter->used > 0 && meter->total > 0 && track > 0)
        filled = meter->used >= meter->total
                     ? track
                     : ui_max(1, (int)((double)meter->used / (double)meter->total * track + 0.5));
    ui_repeat(canvas, row, column, filled, style, "━");
    ui_repeat(canvas, row, column + filled, track - filled,
              canvas->flat ? STYLE_LINE : STYLE_RAISED, canvas->flat ? "─" : "━");
    ui_right(canvas, row, end,
             style == STYLE_WARN || style == STYLE_BAD ? style | STYLE_BOLD : STYLE_TEXT, value);
}

static int64_t amount_per_dot(int64_t capacity, int slots)
{
    static const int tenths[] = {10, 20, 25, 50};
    int64_t needed = (capacity - 1) / slots + 1;
    for (int64_t power = 1; power < INT64_MAX / 100; power *= 10)
        for (size_t i = 0; i < sizeof tenths / sizeof *tenths; i++)
            if (power * tenths[i] % 10 == 0 && power * tenths[i] / 10 >= needed)
                return power * tenths[i] / 10;
    return needed;
}

static void draw_dots_as_bar(struct canvas *canvas, struct rect area, const struct ui_dots *dots)
{
    int drawn = 0;
    double sum = 0;
    for (const struct ui_dot_group *group = dots->groups; group < dots->groups + UI_DOT_GROUPS;
         group++) {
        if (group->amount < 1)
            continue;
        sum += (double)group->amount;
        double fraction = sum < (double)dots->capacity ? sum / (double)dots->capacity : 1;
        int end = ui_min(area.columns, ui_max(drawn + 1, (int)(fraction * area.columns + 0.5)));
        ui_repeat(canvas, area.row, area.column + drawn, end - drawn, group->style,
                  group->style == STYLE_WARN && canvas->flat ? "▒" : "━");
        drawn = end;
    }
    ui_repeat(canvas, area.row, area.column + drawn, area.columns - drawn,
              canvas->flat ? STYLE_LINE : STYLE_RAISED, canvas->flat ? "─" : "━");
}

int64_t ui_dots(struct canvas *canvas, struct rect area, const struct ui_dots *dots)
{
    int dots_per_row = (area.columns + 1) / 2, rows = ui_min(area.rows, UI_MAX_DOT_ROWS), drawn = 0;
    if (dots_per_row < 1 || rows < 1 || dots->capacity < 1)
        return 0;
    int64_t per_dot = amount_per_dot(dots->capacity, rows * dots_per_row), sum = 0;
    int slots = rows * dots_per_row;
    if (rows == 1 && per_dot > 1) {
        draw_dots_as_bar(canvas, area, dots);
        return 0;
    }
    if (per_dot == 1) { /* A pool shows exactly its connections. */
        slots = (int)dots->capacity;
        rows = (slots + dots_per_row - 1) / dots_per_row;
    } else if (dots->is_limit) { /* A spare dot would look like a free connection. */
        slots = (int)((dots->capacity + per_dot / 2) / per_dot);
    }
    for (int i = 0; i <= UI_DOT_GROUPS; i++) {
        struct ui_dot_group group =
            i < UI_DOT_GROUPS ? dots->groups[i] : (struct ui_dot_group){0, STYLE_LINE};
        const char *free_glyph = canvas->ascii ? " " : "·"; /* In ASCII, a period is a lost dot. */
        const char *glyph = i == UI_DOT_GROUPS                          ? free_glyph
                            : group.style == STYLE_BAD                  ? "○"
                            : group.style == STYLE_WARN && canvas->flat ? "▒"
                                                                        : "●";
        sum += group.amount > 0 ? group.amount : 0;
        int64_t end = i == UI_DOT_GROUPS ? slots : (sum + per_dot / 2) / per_dot;
        if (group.amount > 0 && end <= drawn) /* A small amount must not look like none. */
            end = drawn + 1;
        int reserved = 0;
        for (int later = i + 1; later < UI_DOT_GROUPS; later++)
            reserved += dots->groups[later].amount > 0;
        for (; drawn < end && drawn < slots - reserved; drawn++)
            canvas_write(canvas, area.row + rows - 1 - drawn % rows,
                         area.column + 2 * (drawn / rows), 0, group.style, glyph);
    }
    return per_dot;
}

void ui_wire(struct canvas *canvas, int row, int column, int columns, const struct ui_wire *wire)
{
    bool dashed = wire->state == WIRE_FAILING || wire->state == WIRE_UNUSED;
    if (wire->state == WIRE_NONE)
        return;
    for (int i = 0; i < columns; i++) {
        int to_head = columns - 1 - i;
        const char *glyph = dashed ? "╌" : "─";
        enum style style = STYLE_LINE;
        if (to_head == 0) {
            glyph = wire->state == WIRE_FAILING ? "×" : wire->leftward ? "◀" : "▶";
            style = wire->state == WIRE_FAILING ? STYLE_BAD | STYLE_BOLD : STYLE_LINE;
        } else if (wire->state == WIRE_FLOWING &&
                   i % 4 == (int)((wire->animation_step + 1) % (columns > 4 ? 4 : 2))) {
            glyph = "●";
            style = STYLE_FLOW;
        } else if (wire->state == WIRE_WAITING && to_head % 2 == 0 && to_head <= 6) {
            glyph = "●";
            style = STYLE_WARN;
        }
        canvas_write(canvas, row, column + (wire->leftward ? to_head : i), 0, style, glyph);
    }
    ui_center(canvas, row - 1, column, columns, STYLE_MUTED, UI_FIT(columns, wire->above));
    ui_center(canvas, row + 1, column, columns, STYLE_MUTED, UI_FIT(columns, wire->below));
}

static int line_count(const struct ui_box *box)
{
    int count = 0;
    for (int i = 0; i < UI_BOX_LINES; i++)
        count += box->lines[i] != NULL;
    return count;
}

static int content_width(const struct ui_box *box, bool shortest)
{
    int width = box->dots.capacity ? 5 : 1;
    for (int i = 0; i < UI_BOX_LINES; i++)
        width = ui_max(
            width, ui_width(shortest && box->short_lines[i] ? box->short_lines[i] : box->lines[i]));
    if (box->meter.total)
        width = ui_max(width, ui_width(box->meter.label) + ui_width(box->meter.value) +
                                  (shortest ? 1 : 8));
    return width;
}

/* The state is never left out: in a narrow box it moves to the bottom border. */
static void draw_box_frame(struct canvas *canvas, struct rect area, const struct ui_box *box,
                           const char *legend)
{
    char state[120];
    struct ui_frame frame = {box->title, box->tag, legend,
                             box->border     ? box->border
                             : box->selected ? STYLE_YOU
                                             : STYLE_LINE};
    if (box->state) {
        snprintf(state, sizeof state, UI_STYLED("%s"),
                 UI_LETTER((box->border ? box->border : STYLE_BAD) | STYLE_BOLD), box->state);
        *(ui_width(box->title) + ui_width(state) + 9 <= area.columns ? &frame.tag : &frame.legend) =
            state;
    }
    ui_frame(canvas, area, 0, &frame);
    if (box->selected && ui_width(box->title) + 5 <= area.columns)
        ui_badge(canvas, area.row, area.column + 2, STYLE_YOU, box->title);
}

static struct rect draw_box(struct canvas *canvas, struct rect area, const struct ui_box *box)
{
    char legend[80];
    int padding = canvas->large && content_width(box, false) + 6 <= area.columns ? 3 : 2;
    struct rect free_area = {area.row + 1, area.column + padding, area.rows - 2,
                             area.columns - 2 * padding};
    int lines = line_count(box), graphics = (box->meter.total != 0) + (box->dots.capacity != 0);
    if (lines == 1 && !graphics && free_area.rows == 3) /* A single line sits on the wire's row. */
        free_area.row++, free_area.rows--;
    lines = ui_min(lines, ui_max(free_area.rows - graphics, ui_min(1, free_area.rows)));
    for (int i = 0; i < UI_BOX_LINES && lines > 0; i++) {
        if (!box->lines[i])
            continue;
        const char *line = UI_FIT(free_area.columns, box->lines[i], box->short_lines[i]);
        if (strcmp(line, UI_HIDDEN) == 0)
            ui_center(canvas, free_area.row, free_area.column, free_area.columns, STYLE_MUTED,
                      line);
        else
            ui_text(canvas, free_area.row, free_area.column, 0, STYLE_MUTED, line);
        free_area.row++, free_area.rows--, lines--;
    }
    if (box->meter.total && free_area.rows > 0) {
        ui_meter(canvas, free_area.row, free_area.column, free_area.columns, &box->meter);
        free_area.row++, free_area.rows--;
    }
    int64_t per_dot = 0;
    if (box->dots.capacity && free_area.rows > 0) {
        int gap = free_area.rows > UI_MAX_DOT_ROWS;
        /* A longer line must not add a column of dots, because that could change their scale. */
        int margin = canvas->large && area.columns >= MIN_PADDED_COLUMNS ? 3 : 2;
        per_dot = ui_dots(canvas,
                          (struct rect){free_area.row + gap, area.column + margin,
                                        free_area.rows - gap, area.columns - 2 * margin},
                          &box->dots);
        free_area.rows = 0;
    }
    bool has_dot_legend = per_dot > 1 && box->dots.unit && !box->legend && area.rows > 4;
    if (has_dot_legend)
        snprintf(legend, sizeof legend, "%s = %s%s",
                 box->dots.groups[0].style == STYLE_BAD && box->dots.groups[0].amount ? "○" : "●",
                 GROUPED((uint64_t)per_dot), box->dots.unit);
    draw_box_frame(canvas, area, box, has_dot_legend ? legend : box->legend);
    ui_regions_add_box(canvas, area, box);
    return free_area;
}

struct rect ui_box(struct canvas *canvas, struct rect area, const struct ui_box *box)
{
    struct ui_box edited = *box;
    ui_regions_edit_box(canvas, &edited);
    return draw_box(canvas, area, &edited);
}

static int min_node_width(const struct ui_node *node)
{
    const struct ui_box *box = &node->box;
    return ui_max(content_width(box, true),
                  ui_max(ui_width(box->title), box->state ? ui_width(box->state) + 1 : 0)) +
           4;
}

static int node_rows(const struct ui_node *node, int columns, int max_rows)
{
    int rows = 2 + line_count(&node->box) + (node->box.meter.total != 0) + node->extra_rows;
    int64_t capacity = node->box.dots.capacity, dots_per_row = ui_max(1, (columns - 5) / 2);
    if (capacity)
        rows += capacity > dots_per_row * UI_MAX_DOT_ROWS
                    ? UI_MAX_DOT_ROWS + 1
                    : (int)((capacity + dots_per_row - 1) / dots_per_row);
    return ui_min(max_rows > 4 ? ui_max(rows, 5) : 4, ui_min(max_rows, MAX_BOX_ROWS));
}

/* Leaves out boxes until the rest fit at their smallest, and returns the columns that are left. */
static int drop_nodes(const struct ui_node *nodes, struct ui_graph_column *columns, int count,
                      struct rect area)
{
    for (;;) {
        int spare = ui_graph_place_columns(columns, count, area), victim = -1;
        for (int i = 0; i < count; i++)
            if (columns[i].width &&
                nodes[i].drop_order > (victim < 0 ? 0 : nodes[victim].drop_order))
                victim = i;
        if (spare >= 0 || victim < 0)
            return spare;
        columns[victim].widths[0] = 0;
    }
}

/* If there is room, each box gets exactly its own `columns`, so that it stays where it is in every
 * step of a lesson. */
static bool fit_fixed_widths(const struct ui_node *nodes, const struct ui_graph_column *columns,
                             int count, int spare)
{
    for (int i = 0; i < count; i++) {
        if (columns[i].width == 0 || nodes[i].box.full_columns > nodes[i].columns)
            return false;
        spare -= nodes[i].columns - columns[i].width;
    }
    return spare >= 2 * (count - 1);
}

static void place_nodes(const struct canvas *canvas, const struct ui_node *nodes,
                        struct ui_graph_column *columns, int count, struct rect area)
{
    int spare = drop_nodes(nodes, columns, count, area);
    const bool is_fixed = fit_fixed_widths(nodes, columns, count, spare);
    for (; spare < 0 && !is_fixed; spare++) { /* The widest box loses its longest lines. */
        int widest = 0;
        for (int i = 1; i < count; i++)
            widest = columns[i].width > columns[widest].width ? i : widest;
        columns[widest].width -= columns[widest].width > 0;
    }

    for (int i = 0; i < count; i++) {
        const struct ui_node *node = &nodes[i];
        const int label = ui_max(ui_width(node->wire.above), ui_width(node->wire.below));
        const int content = node->box.full_columns;
        columns[i] = (struct ui_graph_column){
            {columns[i].width, content, ui_max(node->columns, content + 2 * canvas->large)},
            .gaps = {MIN_WIRE_COLUMNS, 5, ui_max(7, label + 2), 30}};
        if (is_fixed)
            columns[i].widths[0] = columns[i].widths[2] = node->columns;
    }
    ui_graph_place_columns(columns, count, area);
}

void ui_chain(struct canvas *canvas, struct rect area, struct ui_node *nodes, int count)
{
    struct ui_graph_column places[UI_MAX_NODES] = {0};
    int middle = area.row + (area.rows - 1) / 2, gap = 0;
    count = ui_min(count, UI_MAX_NODES);
    for (int i = 0; i < count; i++) {
        struct ui_box *box = &nodes[i].box;
        if (ui_regions_edit_box(canvas, box) && !nodes[i].hidden)
            nodes[i].drop_order = 0;
        box->min_columns = ui_max(box->min_columns, min_node_width(&nodes[i]));
        box->full_columns = box->full_columns ? box->full_columns : content_width(box, false) + 4;
        places[i] = (struct ui_graph_column){{box->min_columns}, .gaps = {MIN_WIRE_COLUMNS}};
    }
    place_nodes(canvas, nodes, places, count, area);

    for (int i = 0; i < count; i++) {
        struct ui_node *node = &nodes[i];
        int wire = places[i].gap, columns = places[i].width, column = places[i].left - wire;
        node->area = node->free_area = (struct rect){0};
        if (!columns)
            continue;
        if (node->hidden) {
            gap += wire + columns;
            continue;
        }
        if (wire)
            ui_wire(canvas, middle, column - gap, gap + wire, &node->wire);
        gap = 0;
        int rows = node_rows(node, columns, area.rows);
        node->area = (struct rect){ui_min(middle - (rows - 1) / 2, area.row + area.rows - rows),
                                   column + wire, rows, columns};
        node->free_area = draw_box(canvas, node->area, &node->box);
    }
}
