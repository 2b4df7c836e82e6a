/*
 * `view: window` shows requests over time, with those that passed above the axis and the others
 * below.
 */
#include <string.h>

#include "lab/app/history/request_log.h"
#include "lab/pictures/endpoints.h"
#include "lab/tui/ui/chart.h"
#include "sim/engine/minmax.h"

#define WINDOW_MAX_BAR_ROWS 3
#define WINDOW_MIN_ROWS     5  /* Two rows of labels, two of bars, and the axis. */
#define WINDOW_MIN_SCALE    20 /* Per second. A light load must not look like a heavy one. */
#define WINDOW_MIN_COLUMNS  6  /* A line would hide too much of a narrower window. */
#define WINDOW_LONG_NS      (20 * SECOND_NS)
#define WINDOW_SLICE_NS     (200 * MS_NS)
#define WINDOW_BURST_NS     (2 * SECOND_NS) /* A label gives the duration of a burst only. */

struct window_plot {
    struct frame_context *frame;
    struct canvas *canvas;
    const struct look *snapshot;
    const struct request_log *log;
    uint64_t start_ns, span_ns, tick_ns;
    int first_expiry; /* Earlier ones have scrolled out of the plot. */
    int rows_above, rows_below;
    int axis_row, below_row; /* They are equal if there is no room for the axis. */
};

/* The counts in a column's bins, as rates, because columns differ in their number of bins. */
struct window_column {
    uint64_t per_second[REQUEST_RESULTS], passed, stopped;
};

static uint32_t passed_count(const struct logged_client *client)
{
    return client->counts[RESULT_SUCCEEDED] + client->counts[RESULT_DELAYED];
}

static uint32_t stopped_count(const struct logged_client *client)
{
    return client->counts[RESULT_REJECTED] + client->counts[RESULT_FAILED] +
           client->counts[RESULT_UNSENT];
}

/* A single request, such as the one that opens a window, must not keep the plot from zooming in. */
static bool is_plotted(const struct logged_client *client)
{
    return passed_count(client) + stopped_count(client) > 1;
}

static bool window_has_stopped(const struct request_log *log)
{
    for (int i = 0; i < log->client_count; i++)
        if (stopped_count(&log->clients[i]))
            return true;
    return false;
}

/* The plot starts at a tick before the first burst, and zooms out in steps as time passes.
 * Explore has a fixed scale instead. */
static void choose_window_range(struct window_plot *plot)
{
    static const uint64_t spans[] = {4, 6, 8, 12, 16, 20};
    const struct frame_context *frame = plot->frame;
    uint64_t now_ns = frame->exploring ? frame->span_ns : plot->snapshot->now_ns;
    uint64_t first_ns = frame->exploring ? 0 : now_ns;
    for (int i = plot->log->client_count; i-- > 0;)
        if (is_plotted(&plot->log->clients[i]))
            first_ns = plot->log->clients[i].first_ns;
    for (int64_t tick_ms = 500;; tick_ms = ui_round_up(tick_ms + 1)) {
        plot->tick_ns = (uint64_t)tick_ms * MS_NS;
        plot->start_ns = first_ns / plot->tick_ns * plot->tick_ns;
        for (size_t i = 0; i < sizeof spans / sizeof *spans; i++) {
            plot->span_ns = spans[i] * plot->tick_ns;
            if (plot->start_ns + plot->span_ns >= now_ns)
                return;
        }
    }
}

/* The plot follows the requests and not the clock, so that traffic that has ended stays in view. */
static void scroll_window(struct window_plot *plot)
{
    const struct request_log *log = plot->log;
    if (log->last_ns <= plot->start_ns + plot->span_ns)
        return;
    plot->start_ns = ((log->last_ns - plot->span_ns) / plot->tick_ns + 1) * plot->tick_ns;
    while (plot->first_expiry < log->expiry_count &&
           log->expiries_ns[plot->first_expiry] <
               plot->start_ns + plot->span_ns / (uint64_t)plot->canvas->columns)
        plot->first_expiry++;
}

static int window_column_at(const struct window_plot *plot, uint64_t time_ns)
{
    uint64_t offset_ns = time_ns > plot->start_ns ? time_ns - plot->start_ns : 0;
    int columns = plot->canvas->columns;
    return ui_min((int)(offset_ns * (uint64_t)columns / plot->span_ns), columns - 1);
}

static struct window_column read_window_column(const struct window_plot *plot, int column)
{
    struct window_column sums = {0};
    uint64_t bin_ns = request_log_bin_ns(plot->log), columns = (uint64_t)plot->canvas->columns;
    uint64_t from_ns = plot->start_ns + (plot->span_ns * (uint64_t)column / columns);
    uint64_t to_ns = plot->start_ns + (plot->span_ns * (uint64_t)(column + 1) / columns);
    /* A long plot shows round slices of time, because odd ones make a steady load look uneven. */
    if (plot->span_ns >= WINDOW_LONG_NS) {
        from_ns -= from_ns % WINDOW_SLICE_NS;
        to_ns -= to_ns % WINDOW_SLICE_NS;
        to_ns = to_ns > from_ns ? to_ns : from_ns + WINDOW_SLICE_NS;
    }
    /* A slice must not carry the requests of one window to the other side of its line. */
    for (int i = plot->first_expiry; i < plot->log->expiry_count; i++) {
        uint64_t expiry_ns = plot->log->expiries_ns[i];
        if (expiry_ns <= from_ns || expiry_ns >= to_ns)
            continue;
        int line = window_column_at(plot, expiry_ns);
        from_ns = column > line ? expiry_ns : from_ns;
        to_ns = column < line ? expiry_ns : to_ns;
    }
    uint64_t first = from_ns / bin_ns, end = to_ns / bin_ns;
    end = end > first ? end : first + 1;
    for (int result = 0; result < REQUEST_RESULTS; result++) {
        uint64_t count = 0, width_ns = (end - first) * bin_ns;
        for (uint64_t bin = first; bin < end && bin < REQUEST_LOG_BINS; bin++)
            count += plot->log->bins[bin][result];
        sums.per_second[result] = ((count * SECOND_NS) + width_ns - 1) / width_ns;
        *(result <= RESULT_DELAYED ? &sums.passed : &sums.stopped) += sums.per_second[result];
    }
    return sums;
}

/* Rounds up, so that a single request is visible. */
static int window_bar_steps(uint64_t value, uint64_t max, int steps)
{
    return (int)(((value * (uint64_t)steps) + max - 1) / max);
}

static void draw_window_bars(const struct window_plot *plot)
{
    static const char *const eighths[] = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    struct canvas *canvas = plot->canvas;
    uint64_t max = WINDOW_MIN_SCALE;
    for (int column = 0; column < canvas->columns; column++) {
        struct window_column sums = read_window_column(plot, column);
        max = sums.passed + sums.stopped > max ? sums.passed + sums.stopped : max;
    }
    for (int column = 0; column < canvas->columns; column++) {
        struct window_column sums = read_window_column(plot, column);
        int up = window_bar_steps(sums.passed, max, 8 * plot->rows_above);
        int down = window_bar_steps(sums.stopped, max, 2 * plot->rows_below);
        for (int i = 0; 8 * i < up; i++)
            ui_text(canvas, plot->axis_row - 1 - i, column, 0,
                    sums.per_second[RESULT_DELAYED] ? STYLE_WARN : STYLE_FLOW,
                    eighths[ui_min(up - (8 * i), 8) - 1]);
        for (int i = 0; 2 * i < down; i++)
            ui_text(canvas, plot->below_row + i, column, 0,
                    sums.per_second[RESULT_UNSENT] == sums.stopped ? STYLE_WARN : STYLE_BAD,
                    down - (2 * i) > 1 ? "█" : "▀");
    }
}

static void draw_window_axis(const struct window_plot *plot)
{
    struct canvas *canvas = plot->canvas;
    uint64_t step_ns = plot->tick_ns;
    while (step_ns * (uint64_t)canvas->columns / plot->span_ns < 14 && step_ns < plot->span_ns)
        step_ns = (uint64_t)ui_round_up((int64_t)step_ns + 1);
    ui_repeat(canvas, plot->axis_row, 0, canvas->columns, STYLE_LINE, "─");
    for (uint64_t offset_ns = 0; offset_ns < plot->span_ns; offset_ns += step_ns) {
        char time[24];
        int column = window_column_at(plot, plot->start_ns + offset_ns);
        ui_format_time(time, sizeof time, plot->start_ns + offset_ns, plot->frame->model->language);
        if (column + ui_width(time) + 3 <= canvas->columns)
            ui_printf(canvas, plot->axis_row, column, 0, STYLE_MUTED, UI_LINE("┼") " %s ", time);
    }
}

/* Each expiry is a vertical line. */
static void draw_expiries(const struct window_plot *plot)
{
    struct canvas *canvas = plot->canvas;
    int top = 1, rows = plot->below_row + plot->rows_below - top;
    for (int i = plot->first_expiry; i < plot->log->expiry_count; i++) {
        int column = window_column_at(plot, plot->log->expiries_ns[i]);
        for (int row = top; row < top + rows; row++)
            if (row < plot->axis_row || row >= plot->below_row)
                ui_text(canvas, row, column, 0, STYLE_STRONG, "│");
        if (i == plot->first_expiry)
            ui_regions_add(canvas, (struct rect){top, ui_max(column - 2, 0), rows, 3}, "expiry",
                           NULL);
    }
}

static bool window_cells_are_blank(const struct canvas *canvas, int row, int column, int end)
{
    bool blank = column >= 0 && end <= canvas->columns;
    for (; blank && column < end; column++)
        blank = strcmp(canvas->cells[(row * canvas->columns) + column].bytes, " ") == 0;
    return blank;
}

/* Labels the first line that has room on its left, beside the totals or else between the bars. */
static void draw_expiry_label(const struct window_plot *plot)
{
    struct frame_context *frame = plot->frame;
    for (int row = 0; row < 2; row++) {
        const char *label = PRINT("key expires %s", "키 만료 %s", row ? "" : "▼");
        for (int i = plot->first_expiry; i < plot->log->expiry_count; i++) {
            int end = window_column_at(plot, plot->log->expiries_ns[i]) + !row;
            if (window_cells_are_blank(plot->canvas, row, end - ui_width(label) - 1, end)) {
                ui_right(plot->canvas, row, end, STYLE_STRONG, label);
                return;
            }
        }
    }
}

static const char *passed_label(struct frame_context *frame, const struct logged_client *client,
                                int room)
{
    const char *count = styled_count(frame, passed_count(client), STYLE_FLOW);
    const char *short_text = PRINT("%s passed", "%s건 통과", count);
    if (!passed_count(client))
        return UI_FIT(room, short_text, count);
    uint64_t span_ns = client->last_success_ns - client->first_success_ns;
    int decimals = span_ns < 50 * MS_NS ? 3 : 1;
    const char *long_text =
        client->counts[RESULT_DELAYED]
            ? PRINT("%s, waited up to " UI_WARN("%s"), "%s, 최대 " UI_WARN("%s") " 대기",
                    short_text,
                    PRINT("%.1f s", "%.1f초", (double)client->max_latency_ns / SECOND_NS))
        : span_ns > WINDOW_BURST_NS ? short_text
                                    : PRINT("%s in %.*f s", "%s (%.*f초 동안)", short_text,
                                            decimals, (double)span_ns / SECOND_NS);
    return UI_FIT(room, long_text, short_text, count);
}

static const char *stopped_label(struct frame_context *frame, const struct logged_client *client,
                                 int room)
{
    uint32_t unsent = client->counts[RESULT_UNSENT], errors = stopped_count(client) - unsent;
    const char *count = styled_count(frame, errors, STYLE_BAD);
    const char *short_text = client->counts[RESULT_FAILED]
                                 ? PRINT("%s failed", "%s건 실패", count)
                                 : PRINT("%s rejected", "%s건 거절", count);
    if (!unsent)
        return UI_FIT(room, short_text, count);
    const char *unsent_text =
        PRINT("%s not sent", "%s건 보내지 않음", styled_count(frame, unsent, STYLE_WARN));
    return UI_FIT(room, frame_context_print(frame, "%s, %s", short_text, unsent_text),
                  errors ? short_text : unsent_text);
}

static const char *window_client_prefix(struct frame_context *frame, const struct part *client)
{
    const char *label = frame->label ? frame->label(frame->model, client->name) : NULL;
    return frame_context_print(frame, "%s: ", label ? label : client->name);
}

/* Each client's totals start where its requests do, unless the previous label needs the room. */
static void draw_client_totals(const struct window_plot *plot, int row, bool passed)
{
    const struct logged_client *clients[REQUEST_LOG_CLIENTS];
    int count = 0, free_column = 0, columns = plot->canvas->columns;
    for (int i = 0; i < plot->log->client_count; i++)
        if (is_plotted(&plot->log->clients[i]))
            clients[count++] = &plot->log->clients[i];
    for (int i = 0; i < count; i++) {
        const struct logged_client *client = clients[i];
        const struct part *component = look_part_id(plot->snapshot, client->id);
        const char *name =
            count > 1 && component ? window_client_prefix(plot->frame, component) : "";
        int room = (columns - free_column - (2 * (count - i - 1))) / (count - i);
        name = UI_FIT(room - ui_width(passed ? "000 passed" : "000 rejected"), name);
        const char *label =
            (passed ? passed_label : stopped_label)(plot->frame, client, room - ui_width(name));
        int width = ui_width(name) + ui_width(label);
        uint64_t from_ns =
            passed && passed_count(client) ? client->first_success_ns : client->first_ns;
        int column = ui_min(window_column_at(plot, from_ns), free_column + room - width);
        if (*label)
            free_column = 2 + ui_printf(plot->canvas, row, ui_max(column, free_column), 0,
                                        STYLE_MUTED, "%s%s", name, label);
    }
}

/* Explore has the totals in its table, so it counts each window here if all have room for that. */
static bool can_label_each_window(const struct window_plot *plot)
{
    const struct request_log *log = plot->log;
    bool labels_each_window = plot->frame->exploring && log->expiry_count > plot->first_expiry;
    /* Only the totals distinguish a rejection from a timeout, or from a request that was not
     * sent. */
    for (int i = plot->first_expiry; i <= log->expiry_count; i++)
        labels_each_window = labels_each_window && !log->windows[i][RESULT_FAILED] &&
                             !log->windows[i][RESULT_UNSENT];
    for (int i = plot->first_expiry, start = plot->first_expiry ? -WINDOW_MIN_COLUMNS : 0;
         i < log->expiry_count; i++) {
        int end = window_column_at(plot, log->expiries_ns[i]);
        labels_each_window = labels_each_window && end - start >= WINDOW_MIN_COLUMNS;
        start = end;
    }
    return labels_each_window;
}

/* Leaves out a client that is not plotted, so that the windows add up to the table's totals. */
static struct logged_client window_read_counts(const struct request_log *log, int index)
{
    struct logged_client window = {0};
    memcpy(window.counts, log->windows[index], sizeof window.counts);
    for (int i = 0; i < log->client_count; i++) {
        const struct logged_client *client = &log->clients[i];
        bool is_inside = (index == 0 || client->first_ns >= log->expiries_ns[index - 1]) &&
                         (index == log->expiry_count || client->first_ns < log->expiries_ns[index]);
        for (int result = 0; is_inside && !is_plotted(client) && result < REQUEST_RESULTS; result++)
            window.counts[result] -= min_u32(window.counts[result], client->counts[result]);
    }
    return window;
}

static void draw_window_counts(const struct window_plot *plot, int row, bool passed)
{
    struct frame_context *frame = plot->frame;
    const struct request_log *log = plot->log;
    int first_label_end = 0;
    for (int i = plot->first_expiry, column = 0; i <= log->expiry_count; i++) {
        const struct logged_client window = window_read_counts(log, i);
        int end = i < log->expiry_count ? window_column_at(plot, log->expiries_ns[i])
                                        : plot->canvas->columns;
        const char *count = passed ? styled_count(frame, passed_count(&window), STYLE_FLOW)
                                   : styled_count(frame, stopped_count(&window), STYLE_BAD);
        const char *label = passed ? PRINT("%s passed", "%s건 통과", count)
                                   : PRINT("%s rejected", "%s건 거절", count);
        /* Only the first of many windows needs the word, which may replace the next count. */
        if (i == plot->first_expiry) {
            first_label_end = ui_text(plot->canvas, row, 0, 0, STYLE_MUTED,
                                      UI_FIT(plot->canvas->columns, label, count));
        } else if (column > first_label_end) {
            ui_text(plot->canvas, row, column, 0, STYLE_MUTED,
                    UI_FIT(end - column, log->expiry_count - plot->first_expiry > 2 ? count : label,
                           count));
        }
        column = end + 2;
    }
}

/* A callout points at the columns that have bars, from the first to the last. */
static void add_callout_area(const struct window_plot *plot, bool passed)
{
    int first = -1, last = 0;
    for (int column = 0; column < plot->canvas->columns; column++) {
        struct window_column sums = read_window_column(plot, column);
        if (!(passed ? sums.passed : sums.stopped))
            continue;
        first = first < 0 ? column : first;
        last = column;
    }
    first = ui_max(first - 1, 0); /* A label may start one column before the bars. */
    /* Both areas reach the last row, so that no callout separates the bars from their axis. */
    int top = passed ? 0 : plot->below_row;
    struct rect area = {top, first, plot->below_row + plot->rows_below + 1 - top, last - first + 1};
    ui_regions_add(plot->canvas, area, passed ? "passed" : "rejected", NULL);
}

static void draw_window_question(struct frame_context *frame, unsigned side, struct canvas *canvas,
                                 const struct endpoints *endpoints)
{
    struct ui_node nodes[] = {
        {.box = endpoint_box(frame, side, endpoints->client, NULL, SAY("client", "클라이언트")),
         .columns = 30,
         .drop_order = 1},
        {.box =
             endpoint_box(frame, side, endpoints->server, NULL, SAY("rate limiter", "처리율 제한")),
         .columns = 30}};
    nodes[0].box.lines[0] = SAY("one user", "사용자 1명");
    if (look_setting(endpoints->snapshot, endpoints->client, "people") != 1)
        nodes[0].box.lines[0] = endpoints->client->name;
    nodes[1].box.lines[0] = SAY(UI_HIDDEN " passed", UI_HIDDEN "건 통과");
    nodes[1].box.lines[1] = SAY(UI_HIDDEN " rejected", UI_HIDDEN "건 거절");
    nodes[1].wire = (struct ui_wire){endpoints_are_busy(endpoints) ? WIRE_FLOWING : WIRE_IDLE,
                                     .animation_step = frame->animation_tick};
    ui_chain(canvas, ui_whole(canvas), nodes, 2);
}

static void draw_window(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct endpoints endpoints;
    if (!endpoints_find_or_draw_map(frame, side, canvas, &endpoints))
        return;
    struct window_plot plot = {.frame = frame,
                               .canvas = canvas,
                               .snapshot = endpoints.snapshot,
                               .log = frame->recorded
                                          ? frame->requests
                                          : request_log_of(frame->model, frame->variants[side])};
    /* Without requests and without room for the axis, the plot would be blank. */
    if (frame->unanswered || !plot.log ||
        (!plot.log->client_count && canvas->rows < WINDOW_MIN_ROWS)) {
        draw_window_question(frame, side, canvas, &endpoints);
        return;
    }
    choose_window_range(&plot);
    if (frame->exploring) {
        scroll_window(&plot);
        ui_regions_add(canvas, ui_whole(canvas), NULL, endpoints.server->name);
    }
    bool has_axis = canvas->rows >= WINDOW_MIN_ROWS;
    int bar_rows = ui_max(canvas->rows - 2 - has_axis, 0);
    plot.rows_below = ui_min(bar_rows / 2, WINDOW_MAX_BAR_ROWS);
    plot.rows_above = ui_min(bar_rows - plot.rows_below, WINDOW_MAX_BAR_ROWS);
    plot.axis_row = 1 + plot.rows_above;
    plot.below_row = plot.axis_row + has_axis;
    if (has_axis)
        draw_window_axis(&plot);
    draw_window_bars(&plot);
    bool labels_each_window = can_label_each_window(&plot);
    /* Many narrow windows are clearer without their lines. */
    bool has_lines =
        bar_rows && (labels_each_window || plot.log->expiry_count - plot.first_expiry <= 2);
    if (has_lines)
        draw_expiries(&plot);
    /* A wide column may hold most of a burst, which a line must not hide. */
    if (!labels_each_window && plot.span_ns > (uint64_t)canvas->columns * 100 * MS_NS)
        draw_window_bars(&plot);
    (labels_each_window ? draw_window_counts : draw_client_totals)(&plot, 0, true);
    if (has_lines)
        draw_expiry_label(&plot);
    /* In Why, a callout below "0 rejected" would seem to point at that label. */
    bool omits_zero = frame->undecorated && !frame->recorded && !window_has_stopped(plot.log);
    if (canvas->rows > 1 && !omits_zero)
        (labels_each_window ? draw_window_counts
                            : draw_client_totals)(&plot, plot.below_row + plot.rows_below, false);
    add_callout_area(&plot, true);
    add_callout_area(&plot, false);
}

const struct picture picture_window = {.name = "window",
                                       .draw = draw_window,
                                       .required_records = RECORDS_REQUESTS,
                                       .has_time_axis = true,
                                       .heights = {.full = 9, .compact = 5}};
