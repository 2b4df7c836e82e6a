/*
 * `view: latencies` shows one bar for each of the latest HTTP responses. A lost packet that delays
 * one response is a single spike, whereas head-of-line blocking raises several bars in a row.
 */
#include "lab/app/history/request_log.h"
#include "lab/pictures/http/packet_capture.h"
#include "lab/tui/ui/chart.h"
#include "sim/engine/minmax.h"

enum {
    LATENCIES_MIN_ROWS = 3,
    LATENCIES_MIN_COLUMNS = 30,
    LATENCIES_SCALE_COLUMNS = 10,
    /* The scale covers this multiple of the fastest response, so that it rarely has to change. */
    LATENCIES_MIN_SCALE = 4
};

static void draw_latency_bar(struct canvas *canvas, int column, int eighths, enum style style)
{
    static const char *const glyphs[] = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    for (int row = canvas->rows - 2; eighths > 0; row--, eighths -= 8)
        ui_text(canvas, row, column, 0, style, glyphs[ui_min(eighths, 8) - 1]);
}

static void draw_latencies(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct request_log *log =
        frame->recorded ? frame->requests : request_log_of(frame->model, frame->variants[side]);
    if (!log || frame->unanswered || canvas->rows < LATENCIES_MIN_ROWS ||
        canvas->columns < LATENCIES_MIN_COLUMNS) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    int left = LATENCIES_SCALE_COLUMNS, columns = canvas->columns - left, rows = canvas->rows - 1;
    ui_text(canvas, rows, left, 0, STYLE_MUTED,
            UI_FIT(columns,
                   SAY("Each bar is the latency of one response.",
                       "막대 하나가 응답 1건의 응답 시간입니다."),
                   SAY("1 bar = 1 response", "막대 1개 = 응답 1건")));
    uint64_t count = min_u64(log->latency_count, (uint64_t)ui_min(columns, REQUEST_LOG_LATENCIES));
    uint64_t first = log->latency_count - count, top_ns = LATENCIES_MIN_SCALE * log->min_latency_ns;
    if (!count)
        return;
    for (uint64_t i = first; i < log->latency_count; i++)
        top_ns = max_u64(top_ns, log->latencies_ns[i % REQUEST_LOG_LATENCIES]);
    top_ns = (uint64_t)ui_round_up((int64_t)max_u64(top_ns, MS_NS));
    ui_right(canvas, 0, left - 1, STYLE_MUTED, format_packet_capture_time(frame, top_ns));
    ui_right(canvas, rows - 1, left - 1, STYLE_MUTED, "0");
    for (uint64_t i = first; i < log->latency_count; i++) {
        uint64_t latency_ns = log->latencies_ns[i % REQUEST_LOG_LATENCIES];
        int eighths = (int)((latency_ns * 8 * (uint64_t)rows + top_ns / 2) / top_ns);
        bool is_delayed = latency_ns > log->min_latency_ns * 5 / 4;
        draw_latency_bar(canvas, left + (int)(i - first), ui_max(eighths, 1),
                         is_delayed ? STYLE_WARN : STYLE_FLOW);
    }
}

const struct picture picture_latencies = {.name = "latencies",
                                          .draw = draw_latencies,
                                          .required_records = RECORDS_REQUESTS,
                                          .heights = {.full = 7, .compact = 4}};
