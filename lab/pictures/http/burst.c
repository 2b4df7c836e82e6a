/*
 * `view: burst` is a waterfall of concurrent requests: the first five of the latest `rush`, each
 * split into what it waited for. `view: latest-burst` draws the same during a longer run.
 */
#include "lab/pictures/http/burst_phases.h"
#include "sim/engine/minmax.h"

enum {
    BURST_MIN_COLUMNS = 34,
    BURST_NAMED_COLUMNS = 60, /* From this width on, a row has a name and not just a number. */
    BURST_LATENCY_COLUMNS = 9,
    BURST_TRIPS_WITHOUT_REUSE = 3 /* TCP, TLS 1.3 and the request take one round trip each. */
};

static const struct {
    struct bar_style style;
    struct words label, short_label;
} burst_bars[BURST_PHASES] = {
    [BURST_WAITING] = {{STYLE_SURFACE, STYLE_MUTED, STYLE_LINE, "·"},
                       {{"waits for the connection", "커넥션 사용 대기"}},
                       {{"waits", "대기"}}},
    [BURST_TCP] = {{STYLE_WARN, STYLE_BASE, STYLE_WARN, "▒"}, {{"TCP", "TCP"}}, {{"TCP", "TCP"}}},
    [BURST_TLS] = {{STYLE_WARN_SOFT, STYLE_BASE, STYLE_WARN_SOFT, "░"},
                   {{"TLS", "TLS"}},
                   {{"TLS", "TLS"}}},
    [BURST_QUIC] = {{STYLE_WARN, STYLE_BASE, STYLE_WARN, "▒"},
                    {{"QUIC", "QUIC"}},
                    {{"QUIC", "QUIC"}}},
    [BURST_SENT] = {{STYLE_FLOW, STYLE_BASE, STYLE_FLOW, "█"}, {{"GET", "GET"}}, {{"GET", "GET"}}},
    [BURST_LOST] = {{STYLE_BAD, STYLE_BASE, STYLE_BAD, "×"},
                    {{"packet lost, must be resent", "패킷 손실, 재전송 대기"}},
                    {{"lost", "손실"}}},
    [BURST_BLOCKED] = {{STYLE_WARN, STYLE_BASE, STYLE_WARN, "▒"},
                       {{"arrived, but blocked", "도착했지만 막힘"}},
                       {{"blocked", "막힘"}}},
};

struct burst_view {
    struct burst_rows rows;
    uint64_t axis_ns;
    int left, track;
    unsigned drawn, labeled; /* Each has one bit for each phase. */
};

/* The axis is known in advance, so that the bars grow and different settings share a scale. */
static uint64_t burst_choose_axis_ns(const struct frame_context *frame,
                                     const struct burst_rows *rows)
{
    uint64_t end_ns =
        rows->start_ns + (rows->round_trip_ns * BURST_TRIPS_WITHOUT_REUSE * REQUEST_LOG_BURST);
    const uint64_t span_ns = max_u64(frame->span_ns, frame->previous_span_ns);
    if (frame->exploring && frame->picture->has_time_axis)
        end_ns = min_u64(end_ns, span_ns);
    return max_u64(max_u64(end_ns, rows->end_ns), rows->start_ns + MS_NS) - rows->start_ns;
}

static int burst_get_column(const struct burst_view *view, uint64_t time_ns)
{
    const uint64_t scaled = (time_ns - view->rows.start_ns) * (uint64_t)view->track;
    return view->left + (int)((scaled + (view->axis_ns / 2)) / view->axis_ns);
}

static void burst_draw_bars(struct frame_context *frame, struct burst_view *view,
                            struct canvas *canvas, int index)
{
    const struct burst_row *row = &view->rows.list[index];
    uint64_t end_ns = row->end_ns;
    for (int phase = BURST_PHASES; phase-- > 0;) {
        if (row->starts_ns[phase] >= end_ns)
            continue;
        const int column = burst_get_column(view, row->starts_ns[phase]);
        const int columns = burst_get_column(view, end_ns) - column;
        end_ns = row->starts_ns[phase];
        if (columns == 0)
            continue;

        const struct bar_style *style = &burst_bars[phase].style;
        const char *label = frame_context_translate(frame, &burst_bars[phase].label);
        if (ui_width(label) + 2 > columns)
            label = UI_FIT(columns, frame_context_translate(frame, &burst_bars[phase].short_label));
        if (phase == BURST_SENT && row->request->refusal)
            style = &burst_bars[BURST_LOST].style;
        shape_fill_bar(canvas, index, column, columns, style, label);

        /* A bar that is still growing gets its label in a moment, so it needs no legend. */
        if (row->request->has_ended && !row->request->refusal)
            view->drawn |= 1U << phase;
        if (label[0])
            view->labeled |= 1U << phase;
    }
}

static void burst_draw_result(struct frame_context *frame, const struct burst_view *view,
                              struct canvas *canvas, int index)
{
    const struct burst_row *row = &view->rows.list[index];
    const int column = burst_get_column(view, row->end_ns) + 1;
    const int room = canvas->columns - column;
    if (!row->request->refusal) {
        const uint64_t rounded_ns = packet_capture_round_time(row->request->latency_ns);
        ui_text(canvas, index, column, 0, STYLE_TEXT,
                UI_FIT(room, format_packet_capture_time(frame, rounded_ns)));
        return;
    }

    const char *text = SAY("failed", "실패");
    if (row->request->refusal == REFUSED_BROKEN)
        text = UI_FIT(room, SAY("failed: connection closed", "실패: 이미 닫힌 커넥션"), text);
    ui_text(canvas, index, column, 0, STYLE_BAD, text);
}

static void burst_draw_legend(struct frame_context *frame, const struct burst_view *view,
                              struct canvas *canvas, int row)
{
    int column = view->left;
    for (int phase = 0; phase < BURST_PHASES; phase++) {
        if (!(view->drawn & ~view->labeled & (1U << phase)))
            continue;
        const char *label = frame_context_translate(frame, &burst_bars[phase].short_label);
        if (column + 2 + ui_width(label) > canvas->columns)
            return;
        shape_fill_bar(canvas, row, column, 1, &burst_bars[phase].style, "");
        column = ui_text(canvas, row, column + 2, 0, STYLE_MUTED, label) + 2;
    }
}

static void burst_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct burst_view view = {.left = canvas->columns >= BURST_NAMED_COLUMNS ? 10 : 2};
    if (frame->unanswered || canvas->columns < BURST_MIN_COLUMNS ||
        !burst_read_rows(frame, side, &view.rows)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    view.track = canvas->columns - view.left - BURST_LATENCY_COLUMNS;
    view.axis_ns = burst_choose_axis_ns(frame, &view.rows);

    for (int i = 0; i < ui_min(REQUEST_LOG_BURST, canvas->rows); i++) {
        ui_text(canvas, i, 0, 0, STYLE_MUTED,
                UI_FIT(view.left - 1, PRINT("request %d", "요청 %d", i + 1),
                       frame_context_print(frame, "%d", i + 1)));
        if (i >= view.rows.count)
            continue;
        burst_draw_bars(frame, &view, canvas, i);
        if (view.rows.list[i].request->has_ended)
            burst_draw_result(frame, &view, canvas, i);
    }

    if (canvas->rows <= REQUEST_LOG_BURST || !view.rows.round_trip_ns)
        return;
    if (view.drawn & ~view.labeled)
        burst_draw_legend(frame, &view, canvas, REQUEST_LOG_BURST);
    else
        packet_capture_draw_axis(frame, canvas,
                                 (struct rect){REQUEST_LOG_BURST, view.left, 1, view.track},
                                 view.axis_ns);
}

const struct picture picture_burst = {.name = "burst",
                                      .draw = burst_draw,
                                      .required_records = RECORDS_WIRE | RECORDS_REQUESTS,
                                      .has_time_axis = true,
                                      .heights = {.full = 7, .compact = 6}};

const struct picture picture_latest_burst = {.name = "latest-burst",
                                             .draw = burst_draw,
                                             .required_records = RECORDS_WIRE | RECORDS_REQUESTS,
                                             .heights = {.full = 7, .compact = 5}};
