/* Implements the Threads tab, which shows a server's limits, threads, heap and throughput. */
#include "lab/app/history/trails.h"
#include "lab/modes/inspector/tab.h"

static const char *headline(struct frame_context *frame, const struct part *server,
                            const struct server_lanes *threads, bool uses_event_loops)
{
    const char *state = frame_context_state(frame, 0, server);
    if (state)
        return frame_context_print(frame, "%s: " UI_BAD_BOLD("%s"), server->name, state);
    if (threads->of[LANE_DEAD])
        return PRINT("%s has stopped with an " UI_BAD_BOLD("OutOfMemoryError") ".",
                     "%s 서버가 " UI_BAD_BOLD("OutOfMemoryError") "로 멈췄습니다.", server->name);
    if (threads->of[LANE_COLLECTS])
        return SAY("A GC pause has stopped all threads.", "GC 때문에 모든 스레드가 멈춰 있습니다.");
    return PRINT(uses_event_loops ? "%s is using %s of its %s event loops."
                                  : "%s is using %s of its %s threads.",
                 uses_event_loops ? "%s 서버가 이벤트 루프 %s개를 사용 중입니다(전체 %s개)."
                                  : "%s 서버가 스레드 %s개를 사용 중입니다(전체 %s개).",
                 server->name,
                 frame_context_count(frame, (int64_t)(threads->count - threads->of[LANE_IDLE])),
                 frame_context_count(frame, (int64_t)threads->count));
}

/* Rounds a rate to two significant digits. The status bar measures at the clients, so exact
 * rates would seem to contradict it. */
static const char *rounded_rate_text(struct frame_context *frame, int64_t rate)
{
    int64_t unit = 1;
    while (rate / unit >= 100)
        unit *= 10;
    return frame_context_count(frame, (rate + unit / 2) / unit * unit);
}

static const char *detail(struct frame_context *frame, const struct part *server)
{
    const struct trail *trail = trails_of(frame->model, server->id);
    uint64_t now_ns = frame->looks[0]->now_ns;
    int64_t in, out;
    const char *queued = figure_text(frame, server, "queued");
    if (!trail_rate(trail, TRAIL_IN, now_ns, &in) || !trail_rate(trail, TRAIL_OUT, now_ns, &out))
        return PRINT("The queue length is %s.", "대기 중인 요청은 %s건입니다.", queued);
    return PRINT("Traffic is about %s/s in and %s/s out, and the queue length is %s.",
                 "초당 약 %s건이 들어오고 %s건을 처리합니다. 대기 중인 요청은 %s건입니다.",
                 rounded_rate_text(frame, in), rounded_rate_text(frame, out), queued);
}

/* Returns the live heap at the first time when GC took most of a sample, or 0. */
static int64_t thrashing_heap(const struct trail *trail, uint64_t now_ns)
{
    const struct chart *paused = trail ? &trail->rows[TRAIL_PAUSED] : NULL;
    for (uint32_t i = 1; paused && i < paused->count && (i + 1) * paused->step_ns <= now_ns; i++)
        if ((paused->samples[i] - paused->samples[i - 1]) * 2 > (int64_t)paused->step_ns)
            return trail->rows[TRAIL_LIVE].samples[i];
    return 0;
}

static const char *size_text(struct frame_context *frame, int64_t bytes)
{
    return styled(frame, STYLE_TEXT, frame_context_value(frame, UNIT_SIZE, bytes > 0 ? bytes : 0));
}

static const char *heap_note(struct frame_context *frame, const struct part *server)
{
    const struct look *snapshot = frame->looks[0];
    int64_t base = (int64_t)look_setting(snapshot, server, "base_heap");
    int64_t native = look_number(snapshot, server, "native_memory");
    int64_t connections = look_number(snapshot, server, "memory_per_connection") *
                              look_number(snapshot, server, "connections") -
                          native;
    int64_t live = look_number(snapshot, server, "heap_live");
    int64_t used = look_number(snapshot, server, "heap_used");
    int64_t thrashing = thrashing_heap(trails_of(frame->model, server->id), snapshot->now_ns);
    if (!used)
        return NULL;
    const char *text =
        PRINT("Heap: base %s, connections %s, requests %s, garbage %s",
              "힙: 기본 %s, 커넥션 %s, 요청 %s, 가비지 %s", size_text(frame, base),
              size_text(frame, connections), size_text(frame, live - base - connections),
              size_text(frame, used - live));
    if (native > 0)
        text = PRINT("%s\nOutside the heap: compression %s", "%s\n힙 외 메모리: 압축 %s", text,
                     size_text(frame, native));
    return !thrashing ? text
                      : PRINT("%s\nLong GC pauses began when the live heap was %s.",
                              "%s\n힙의 생존 객체가 %s일 때부터 GC 정지가 길어졌습니다.", text,
                              size_text(frame, thrashing));
}

static void draw_limits(struct frame_context *frame, struct canvas *canvas, struct rect area,
                        const struct part *server)
{
    struct ui_meter meters[MAX_LIMITS];
    int count = limits_read(frame, server, true, meters), label_columns = 0, value_columns = 0;
    ui_heading(canvas, live_take_rows(&area, 1 + canvas->large).row, area.column, area.columns,
               SAY("Limits", "한도"), NULL);
    for (int i = 0; i < count; i++) {
        label_columns = ui_max(label_columns, ui_width(meters[i].label));
        value_columns = ui_max(value_columns, ui_width(meters[i].value));
    }
    for (int i = 0; i < count && i < area.rows; i++) {
        meters[i].label_columns = label_columns;
        meters[i].value_columns = value_columns;
        ui_meter(canvas, area.row + i, area.column, area.columns, &meters[i]);
    }
}

static void draw_threads(struct frame_context *frame, struct canvas *canvas, struct rect area,
                         const struct server_lanes *threads, bool uses_event_loops)
{
    static const struct {
        const char *label[LANGUAGES];
        enum style style;
    } states[LANE_KINDS] = {[LANE_IDLE] = {{"idle", "유휴"}, STYLE_MUTED},
                            [LANE_RUNS] = {{"runnable", "실행 중"}, STYLE_FLOW},
                            [LANE_WAITS] = {{"blocked on a call", "외부 응답 대기"}, STYLE_WARN},
                            [LANE_SENDS] = {{"blocked on a send", "전송 대기"}, STYLE_WARN},
                            [LANE_COLLECTS] = {{"paused by GC", "GC로 정지"}, STYLE_BAD},
                            [LANE_DEAD] = {{"OutOfMemoryError", "OutOfMemoryError"}, STYLE_BAD}};
    const uint64_t *counts = threads->of;
    int heading = live_take_rows(&area, 1 + canvas->large).row;
    for (int i = 0; i < LANE_KINDS; i++)
        if (counts[i] || i <= LANE_WAITS) {
            int row = live_take_rows(&area, 1).row;
            ui_right(canvas, row, area.column + 6,
                     counts[i] ? states[i].style | STYLE_BOLD : STYLE_MUTED,
                     frame_context_count(frame, (int64_t)counts[i]));
            ui_text(canvas, row, area.column + 7, 0, STYLE_MUTED,
                    states[i].label[frame->model->language]);
        }
    live_take_rows(&area, canvas->large);
    /* The grid ends at the last thread, so that an exhausted pool shows no free dots. */
    int64_t slots = ui_max(1, ui_min(area.rows, UI_MAX_DOT_ROWS) * ((area.columns + 1) / 2));
    int64_t per_dot = ui_round_up(((int64_t)threads->count + slots - 1) / slots);
    struct ui_dots dots = {{{(int64_t)(counts[LANE_COLLECTS] + counts[LANE_DEAD]), STYLE_BAD},
                            {(int64_t)counts[LANE_RUNS], STYLE_FLOW},
                            {(int64_t)(counts[LANE_WAITS] + counts[LANE_SENDS]), STYLE_WARN}},
                           .capacity = ((int64_t)threads->count + per_dot - 1) / per_dot};
    for (int i = 0; i < UI_DOT_GROUPS; i++)
        dots.groups[i].amount = (dots.groups[i].amount + per_dot - 1) / per_dot;
    ui_dots(canvas, area, &dots);
    ui_heading(canvas, heading, area.column, area.columns,
               uses_event_loops ? SAY("Event loops", "이벤트 루프") : SAY("Threads", "스레드"),
               per_dot > 1
                   ? PRINT("● = %s threads", "● = 스레드 %s개", frame_context_count(frame, per_dot))
                   : NULL);
}

static void draw_throughput(struct frame_context *frame, struct canvas *canvas, struct rect area,
                            const struct trail *trail)
{
    int64_t values[HISTORY_SAMPLES];
    uint8_t styles[HISTORY_SAMPLES];
    const struct chart *out = &trail->rows[TRAIL_OUT], *paused = &trail->rows[TRAIL_PAUSED];
    int end = ui_min((int)out->count, (int)(frame->looks[0]->now_ns / out->step_ns));
    int count = ui_min(HISTORY_SAMPLES, end - 1 - (int)out->first);
    bool has_pause = false;
    for (int i = 0, at = end - count; i < count; i++, at++) {
        values[i] =
            (out->samples[at] - out->samples[at - 1]) * 1000 / (int64_t)(out->step_ns / MS_NS);
        styles[i] = paused->samples[at] > paused->samples[at - 1] ? STYLE_WARN : STYLE_FLOW;
        has_pause |= styles[i] == STYLE_WARN;
    }
    draw_history(
        frame, canvas, area,
        join_texts(frame, SAY("Responses and messages sent per second", "초당 보낸 응답과 메시지"),
                   "  ",
                   has_pause ? SAY(UI_WARN("■ with a GC pause"), UI_WARN("■ GC 정지 발생")) : ""),
        (struct ui_series){values, count, .style = STYLE_FLOW, .styles = styles}, out->step_ns);
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *server)
{
    struct server_lanes threads;
    const struct trail *trail = trails_of(frame->model, server->id);
    bool uses_event_loops = look_setting(frame->looks[0], server, "model") == SERVER_EVENTLOOP;
    server_lanes_read(model_world(frame->model), server->id, &threads);
    draw_caption(canvas, &area, headline(frame, server, &threads, uses_event_loops),
                 detail(frame, server));
    struct rect left = live_take_rows(&area, canvas->large ? 11 : 10), right = left;
    int gap = canvas->large ? 6 : 3;
    if (canvas->phone) {
        right = live_take_rows(&area, 8);
    } else {
        left.columns = (area.columns - gap) / 2 + (canvas->large ? 0 : 8);
        right.column += left.columns + gap;
        right.columns -= left.columns + gap;
    }
    draw_limits(frame, canvas, left, server);
    draw_threads(frame, canvas, right, &threads, uses_event_loops);
    live_take_rows(&area, 1);
    live_take_rows(&area, 1 + ui_paragraph(canvas, area, 0, STYLE_MUTED, heap_note(frame, server)));
    if (trail)
        draw_throughput(frame, canvas, area, trail);
}

static bool applies(const struct model *, const struct part *component)
{
    return component->kind == KIND_SERVER;
}

const struct tab threads_tab = {{"Threads", "스레드"}, applies, .draw = draw};
