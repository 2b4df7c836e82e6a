/* `view: heap` shows the last 20 s of a server's heap. Garbage piles up on the live data until a
 * collection removes it, so a fuller heap has smaller and more frequent teeth. */
#include "lab/app/numbers/figures.h"
#include "lab/pictures/shapes.h"
#include "sim/engine/minmax.h"

enum {
    HEAP_CHART_MIN_ROWS = 5,
    HEAP_CHART_MIN_COLUMNS = 30,
    HEAP_CHART_MAX_ROWS = 14,
    HEAP_CHART_LEGEND_COLUMNS = 28,
    HEAP_CHART_WIDE_COLUMNS = 64, /* From this width on, the legend stands beside the chart. */
    EIGHTHS = 8
};

static const char *heap_chart_format_size(struct frame_context *frame, uint64_t bytes)
{
    char size[32] = "";
    figures_add_binary_size(&TEXT(size), (int64_t)bytes);
    return frame_context_print(frame, "%s", size);
}

/* A column that covers several slots shows the fullest of them. */
static struct heap_slot heap_chart_merge_slots(const struct heap_view *view, int column,
                                               int columns)
{
    const int first = column * HEAP_HISTORY_SLOTS / columns;
    struct heap_slot merged = view->slots[first];
    for (int i = first + 1; i < (column + 1) * HEAP_HISTORY_SLOTS / columns; i++) {
        merged.live_permille = view->slots[i].live_permille;
        merged.used_permille =
            (uint16_t)max_u64(merged.used_permille, view->slots[i].used_permille);
        merged.has_full_gc |= view->slots[i].has_full_gc;
    }
    return merged;
}

static void heap_chart_draw_column(struct canvas *canvas, struct rect area, struct heap_slot slot)
{
    static const char *const blocks[] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    const int live = shape_scale_amount(slot.live_permille, 1000, area.rows * EIGHTHS);
    const int used = shape_scale_amount(slot.used_permille, 1000, area.rows * EIGHTHS);
    enum style garbage_style = STYLE_LINE;
    if (slot.has_full_gc)
        garbage_style = STYLE_BAD;

    for (int height = 0; height < area.rows; height++) {
        const int row = area.row + area.rows - 1 - height;
        const int live_here = ui_min(ui_max(live - height * EIGHTHS, 0), EIGHTHS);
        const int used_here = ui_min(ui_max(used - height * EIGHTHS, 0), EIGHTHS);
        /* A cell has two colors, so garbage above live data either fills it or is left out. */
        const bool has_both = live_here > 0 && used_here > (live_here + EIGHTHS) / 2;
        if (has_both && !canvas->flat)
            canvas_fill(canvas, row, area.column, 1, 1, garbage_style);

        if (live_here > 0)
            ui_text(canvas, row, area.column, 0, STYLE_FLOW, blocks[live_here]);
        else if (!canvas->flat)
            ui_text(canvas, row, area.column, 0, garbage_style, blocks[used_here]);
        else if (used_here >= EIGHTHS / 2)
            ui_text(canvas, row, area.column, 0, garbage_style, "░");
    }
}

/* The row above the chart has the heap's maximum, without which a nearly full heap would seem to
 * have room left, and the marks of full collections. Returns whether there are any. */
static bool heap_chart_draw_history(struct canvas *canvas, struct rect area,
                                    const struct heap_view *view)
{
    bool has_full_gc = false, was_full = false;
    int next_mark_column = 0;
    for (int column = 0; column < area.columns; column++) {
        const struct heap_slot slot = heap_chart_merge_slots(view, column, area.columns);
        heap_chart_draw_column(canvas, (struct rect){area.row, area.column + column, area.rows, 1},
                               slot);
        if (slot.has_full_gc && !was_full && column >= next_mark_column) {
            ui_text(canvas, area.row - 1, area.column + column, 0, STYLE_BAD, "▼");
            next_mark_column = column + 2;
        } else {
            ui_text(canvas, area.row - 1, area.column + column, 0, STYLE_MUTED, "╌");
        }
        was_full = slot.has_full_gc;
        has_full_gc |= was_full;
    }
    return has_full_gc;
}

static void heap_chart_draw_legend(struct frame_context *frame, const struct look *snapshot,
                                   struct canvas *canvas, struct rect area, bool has_full_gc)
{
    const uint64_t live = snapshot->walls.memory.heap_live;
    const char *garbage = UI_LINE("■");
    if (canvas->flat)
        garbage = UI_LINE("░");
    const char *full_gc = "";
    if (has_full_gc && snapshot->heap.full_pause_ns != 0)
        full_gc = PRINT(UI_BAD("▼ full GC: %d ms pause"), UI_BAD("▼ Full GC: %d ms 정지"),
                        (int)(snapshot->heap.full_pause_ns / MS_NS));

    if (area.rows == 1) {
        const char *both = PRINT(UI_FLOW("■") " live data  %s garbage",
                                 UI_FLOW("■") " 라이브 데이터  %s 가비지", garbage);
        const char *all = both, *brief = both;
        if (has_full_gc) {
            all = frame_context_print(frame, "%s  %s", both,
                                      SAY(UI_BAD("▼ full GC"), UI_BAD("▼ Full GC")));
            brief = PRINT(UI_FLOW("■") " live %s garbage " UI_BAD("▼ full GC"),
                          UI_FLOW("■") " 라이브 %s 가비지 " UI_BAD("▼ Full GC"), garbage);
        }
        ui_text(canvas, area.row, area.column, 0, STYLE_MUTED,
                UI_FIT(area.columns, all, brief, both));
        return;
    }

    const int bottom = area.row + area.rows - 1;
    /* In the lowest chart, the pause replaces the label of the maximum. */
    const int full_gc_row = ui_min(area.row + 1, bottom - 2);
    if (full_gc_row > area.row || !full_gc[0])
        ui_text(canvas, area.row, area.column, 0, STYLE_MUTED, SAY("╌ maximum", "╌ 최대 크기"));
    ui_text(canvas, full_gc_row, area.column, 0, STYLE_MUTED, UI_FIT(area.columns, full_gc));
    ui_text(canvas, bottom - 1, area.column, 0, STYLE_MUTED,
            PRINT("%s garbage", "%s 가비지", garbage));
    ui_text(canvas, bottom, area.column, 0, STYLE_MUTED,
            PRINT(UI_FLOW("■") " live data: " UI_STRONG("%s"),
                  UI_FLOW("■") " 라이브 데이터: " UI_STRONG("%s"),
                  heap_chart_format_size(frame, live)));
}

static void heap_chart_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *server = look_part_id(snapshot, snapshot->walls.server);
    if (server == NULL || frame->unanswered || canvas->rows < HEAP_CHART_MIN_ROWS ||
        canvas->columns < HEAP_CHART_MIN_COLUMNS) {
        picture_budget.draw(frame, side, canvas);
        return;
    }

    const char *size = heap_chart_format_size(frame, snapshot->walls.of[WALL_HEAP].limit);
    struct ui_box box =
        endpoint_box(frame, side, server, "server", PRINT("heap: %s", "힙: %s", size));
    box.tag = SAY("last 20 s", "최근 20초");
    if (look_number(snapshot, server, "heap_exhausted") != 0) {
        box.state = "OutOfMemoryError";
        box.border = STYLE_BAD;
    }
    struct rect chart =
        ui_box(canvas, shape_center_area(canvas, 0, canvas->columns, HEAP_CHART_MAX_ROWS), &box);

    struct rect legend = {chart.row + chart.rows - 1, chart.column, 1, chart.columns};
    if (canvas->columns >= HEAP_CHART_WIDE_COLUMNS) {
        chart.columns -= HEAP_CHART_LEGEND_COLUMNS;
        legend = (struct rect){chart.row, chart.column + chart.columns + 2, chart.rows,
                               HEAP_CHART_LEGEND_COLUMNS - 2};
    } else {
        chart.rows--;
    }
    chart.row++;
    chart.rows--;
    heap_chart_draw_legend(frame, snapshot, canvas, legend,
                           heap_chart_draw_history(canvas, chart, &snapshot->heap));
}

const struct picture picture_heap = {.name = "heap",
                                     .draw = heap_chart_draw,
                                     .has_time_axis = true,
                                     .heights = {.full = 11, .compact = 7}};
