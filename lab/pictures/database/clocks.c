/*
 * `view: clocks` shows each order on two time axes: at the time when it was placed, and at the time
 * in its Snowflake ID. Where the lines of two orders cross, their IDs are out of order.
 */
#include "lab/pictures/database/ids_latest.h"
#include "lab/pictures/shapes.h"
#include "sim/engine/minmax.h"

/* An ID is made a few round trips before its commit, which is not skew. */
#define CLOCK_MIN_SKEW_NS (100 * MS_NS)

enum { CLOCK_REGIONS = 2, CLOCK_MIN_ROWS = 5, CLOCK_MIN_COLUMNS = 36, CLOCK_WIDE_COLUMNS = 70 };

static const char *const region_marks[CLOCK_REGIONS] = {"●", "■"};

struct clock_axes {
    const struct look *snapshot;
    int top, bottom; /* The rows of the real time and of the IDs' time. */
    int left, right; /* The first and the last column. */
    uint64_t column_ns, end_ns;
};

/* The sources were found from the route's last line upwards. */
static int get_id_region(const struct id_sample *id)
{
    return CLOCK_REGIONS - 1 - id->source;
}

/* Returns how far the ID's timestamp is ahead of the real time. */
static uint64_t get_id_skew_ns(const struct id_sample *id)
{
    const uint64_t stamp_ns = id->key > 0 ? (uint64_t)(id->key / SNOWFLAKE_TIME_UNIT) * MS_NS : 0;
    return stamp_ns >= id->time_ns + CLOCK_MIN_SKEW_NS ? stamp_ns - id->time_ns : 0;
}

/* Each of the two times is rounded separately, so that all marks scroll together. */
static int get_clock_column(const struct clock_axes *axes, uint64_t time_ns)
{
    const uint64_t columns_back = axes->end_ns / axes->column_ns - time_ns / axes->column_ns;
    return axes->right - (int)min_u64(columns_back, (uint64_t)axes->right);
}

static void draw_region_clock(struct frame_context *frame, struct canvas *canvas, int region,
                              const struct part *server)
{
    const struct look *snapshot = frame->looks[0];
    const struct look_ids *ids = &snapshot->ids;
    const struct part *database =
        look_part_id(snapshot, ids->databases[CLOCK_REGIONS - 1 - region]);
    const uint64_t offset_ns =
        look_setting(snapshot, look_part_id(snapshot, server->machine), "clock_offset");
    const struct part *labeled = frame_context_state(frame, 0, database) ? database : server;
    const char *title = frame_context_print(frame, UI_FLOW("%s") " %s", region_marks[region],
                                            database ? database->name : server->name);
    const int column = shape_draw_component_label(
        frame, canvas, (struct rect){region, 0, 1, canvas->columns}, labeled, title);
    if (frame_context_state(frame, 0, labeled))
        return;
    const char *clock = PRINT("clock " UI_STYLED("%.1f s"), "시계 " UI_STYLED("%.1f초"),
                              UI_LETTER(offset_ns ? STYLE_WARN | STYLE_BOLD : STYLE_STRONG),
                              (double)(snapshot->now_ns + offset_ns) / SECOND_NS);
    const char *with_id = clock;
    for (int i = IDS_LATEST - 1; i >= 0 && ids->latest[i].present && with_id == clock; i--)
        if (get_id_region(&ids->latest[i]) == region)
            with_id = frame_context_print(frame, "%s  ID " UI_TEXT("%s"), clock,
                                          format_generated_id(frame, ids, ids->latest[i].key));
    const char *with_format =
        region == 0 && with_id != clock
            ? PRINT("%s (ms-worker-sequence)", "%s (밀리초-워커-일련번호)", with_id)
            : with_id;
    ui_text(canvas, region, column, 0, STYLE_MUTED,
            UI_FIT(canvas->columns - column, with_format, with_id, clock));
}

static bool has_straight_line(const struct clock_axes *axes, uint64_t time_ns)
{
    const struct id_sample *ids = axes->snapshot->ids.latest;
    for (const struct id_sample *id = ids; id < ids + IDS_LATEST; id++)
        if (id->present && !get_id_skew_ns(id) &&
            id->time_ns / axes->column_ns == time_ns / axes->column_ns)
            return true;
    return false;
}

/* Overlapping lines could not be followed, so only the first order of each period gets one. */
static void draw_skewed_lines(struct canvas *canvas, const struct clock_axes *axes)
{
    const struct id_sample *ids = axes->snapshot->ids.latest;
    const int middle = (axes->top + axes->bottom) / 2;
    uint64_t previous_ns = 0;
    int free_column = 0;
    for (const struct id_sample *id = ids; id < ids + IDS_LATEST; id++) {
        const uint64_t skew_ns = id->present ? get_id_skew_ns(id) : 0;
        if (!skew_ns || has_straight_line(axes, id->time_ns))
            continue;
        const uint64_t period_ns = (skew_ns / CLOCK_MIN_SKEW_NS + 1) * CLOCK_MIN_SKEW_NS * 6 / 5;
        const bool is_first = id->time_ns / period_ns != previous_ns / period_ns;
        const int from = get_clock_column(axes, id->time_ns),
                  to = get_clock_column(axes, id->time_ns + skew_ns);
        const bool is_oldest = previous_ns == 0;
        previous_ns = id->time_ns;
        if (!is_first || is_oldest || from < free_column || to <= ui_max(from, axes->left))
            continue;
        free_column = to + 1;
        const int start = ui_max(from, axes->left);
        ui_repeat(canvas, middle, start, to - start, STYLE_TEXT, "─");
        for (int row = axes->top + 1; row <= middle && from >= axes->left; row++)
            ui_text(canvas, row, from, 0, STYLE_TEXT, row == middle ? "╰" : "│");
        for (int row = middle; row < axes->bottom; row++)
            ui_text(canvas, row, to, 0, STYLE_TEXT, row == middle ? "╮" : "│");
    }
}

/* Orders may share a column, where the later mark replaces the earlier one. */
static void put_order_mark(struct canvas *canvas, int row, int column, enum style style,
                           const char *mark)
{
    canvas_fill(canvas, row, column, 1, 1, STYLE_BASE);
    ui_text(canvas, row, column, 0, style, mark);
}

/* Returns whether any ID of this class is on the axes. */
static bool draw_order_marks(struct canvas *canvas, const struct clock_axes *axes,
                             enum id_class id_class)
{
    const struct id_sample *ids = axes->snapshot->ids.latest;
    const enum style style = id_styles[id_class].style;
    bool is_shown = false;
    for (const struct id_sample *id = ids; id < ids + IDS_LATEST; id++) {
        if (!id->present || id->id_class != id_class)
            continue;
        const int from = get_clock_column(axes, id->time_ns),
                  to = get_clock_column(axes, id->time_ns + get_id_skew_ns(id));
        const char *mark = region_marks[get_id_region(id)];
        if (to < axes->left)
            continue;
        is_shown = true;
        if (from >= axes->left)
            put_order_mark(canvas, axes->top, from, style, mark);
        for (int row = axes->top + 1; from == to && row < axes->bottom; row++)
            ui_text(canvas, row, to, 0, id_class == ID_IN_ORDER ? STYLE_LINE : style, "│");
        put_order_mark(canvas, axes->bottom, to, style | STYLE_BOLD,
                       id_class == ID_IN_ORDER ? mark : id_styles[id_class].prefix);
    }
    return is_shown;
}

static struct clock_axes lay_out_clock_axes(const struct look *snapshot,
                                            const struct canvas *canvas,
                                            const struct part *const *servers)
{
    const bool is_wide = canvas->columns >= CLOCK_WIDE_COLUMNS;
    struct clock_axes axes = {.snapshot = snapshot,
                              .top = CLOCK_REGIONS + (canvas->rows >= 9),
                              .bottom = canvas->rows - 1 - (canvas->rows > CLOCK_MIN_ROWS),
                              .left = is_wide ? 12 : 5,
                              .right = canvas->columns - 2,
                              .column_ns = (is_wide ? 100 : 250) * MS_NS,
                              .end_ns = snapshot->now_ns};
    for (int i = 0; i < CLOCK_REGIONS; i++)
        axes.end_ns = max_u64(
            axes.end_ns,
            snapshot->now_ns + look_setting(snapshot, look_part_id(snapshot, servers[i]->machine),
                                            "clock_offset"));
    for (const struct id_sample *id = snapshot->ids.latest; id < snapshot->ids.latest + IDS_LATEST;
         id++)
        axes.end_ns = max_u64(axes.end_ns, id->time_ns + get_id_skew_ns(id));
    /* At least 45% of the axes show the past. */
    while (get_clock_column(&axes, snapshot->now_ns) <
           axes.left + (axes.right - axes.left) * 45 / 100)
        axes.column_ns *= 2;
    return axes;
}

static void draw_clocks(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *servers[CLOCK_REGIONS];
    int count = 0;
    for (uint32_t i = 0; i < snapshot->part_count && count < CLOCK_REGIONS; i++)
        if (snapshot->parts[i].kind == KIND_SERVER)
            servers[count++] = &snapshot->parts[i];
    if (!frame->exploring || count < CLOCK_REGIONS || snapshot->ids.source_count != CLOCK_REGIONS ||
        !snapshot->ids.is_snowflake || canvas->rows < CLOCK_MIN_ROWS ||
        canvas->columns < CLOCK_MIN_COLUMNS) {
        picture_ids.draw(frame, side, canvas);
        return;
    }
    const struct clock_axes axes = lay_out_clock_axes(snapshot, canvas, servers);
    const int now = get_clock_column(&axes, snapshot->now_ns);
    for (int i = 0; i < CLOCK_REGIONS; i++)
        draw_region_clock(frame, canvas, i, servers[i]);
    ui_text(canvas, axes.top, 0, 0, STYLE_TEXT,
            UI_FIT(axes.left - 1, SAY("real time", "실제 시각"), SAY("real", "실제")));
    ui_text(canvas, axes.bottom, 0, 0, STYLE_TEXT,
            UI_FIT(axes.left - 1, SAY("time in ID", "ID의 시각"), "ID"));
    ui_wire(canvas, axes.top, axes.left, now + 2 - axes.left, &(struct ui_wire){0});
    ui_wire(canvas, axes.bottom, axes.left, axes.right + 2 - axes.left, &(struct ui_wire){0});
    shape_write_if_blank(canvas, axes.top, now + 3, STYLE_MUTED, SAY("now", "현재"));
    draw_skewed_lines(canvas, &axes);
    draw_order_marks(canvas, &axes, ID_IN_ORDER);
    const char *legend = "";
    if (draw_order_marks(canvas, &axes, ID_OUT_OF_ORDER))
        legend = SAY(UI_WARN("↓") " out of order  ", UI_WARN("↓") " 순서 역전  ");
    if (draw_order_marks(canvas, &axes, ID_DUPLICATE))
        legend = PRINT("%s" UI_BAD("!") " duplicate", "%s" UI_BAD("!") " 중복", legend);
    if (!shape_write_if_blank(canvas, axes.bottom + 1, axes.left, STYLE_MUTED, legend))
        shape_write_if_blank(canvas, 1, canvas->columns - ui_width(legend), STYLE_MUTED, legend);
}

const struct picture picture_clocks = {.name = "clocks", .draw = draw_clocks};
