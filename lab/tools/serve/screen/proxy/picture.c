/* Draws the app, the proxy and the real server, and a meter for each waiting connection. */
#include "lab/app/view/live.h"
#include "lab/tools/serve/screen/proxy/screen.h"
#include "lab/tools/serve/proxy/messages.h"
#include "lab/tui/ui/status_layout.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/table.h"

#define MIN_SCALE_NS     (5 * FAULT_PROXY_SECOND)
#define LONG_WAIT_NS     (100 * FAULT_PROXY_MS) /* A shorter wait is normal processing time. */
#define PROXY_TR(en, ko) tr(view->language, en, ko)

struct proxy_view {
    struct frame_context *frame;
    enum language language;
    const struct proxy_screen_state *proxy;
    const struct endpoint_snapshot *snapshot;
};

static const char *duration(const struct proxy_view *view, uint64_t time_ns)
{
    if (time_ns < FAULT_PROXY_MS / 10)
        return "<0.1 ms";
    struct duration_text formatted = duration_text(time_ns, view->language);
    return frame_context_print(view->frame, "%s", formatted.text);
}

static const char *bytes_text(const struct proxy_view *view, uint64_t count)
{
    return count < 1000 ? frame_context_print(view->frame, "%u B", (unsigned)count)
                        : frame_context_value(view->frame, UNIT_BYTES, (int64_t)count);
}

static const char *counted(const struct proxy_view *view, const char *format, uint64_t count)
{
    return frame_context_print(view->frame, format,
                               frame_context_count(view->frame, (int64_t)count));
}

static const char *clock_label(const struct proxy_view *view, uint64_t time_ns)
{
    unsigned long long seconds = time_ns / FAULT_PROXY_SECOND;
    return frame_context_print(view->frame, "%02llu:%02llu", seconds / 60, seconds % 60);
}

static enum style state_style(enum line_state state)
{
    return state == ENDPOINT_HEALTHY ? STYLE_GOOD : state == ENDPOINT_SLOW ? STYLE_WARN : STYLE_BAD;
}

static void caption_draw(const struct proxy_view *view, struct canvas *canvas, struct rect *body)
{
    const struct endpoint_snapshot *snapshot = view->snapshot;
    const char *headline = endpoint_describe_effect(snapshot, view->language);
    const char *detail =
        PROXY_TR("Inject a fault. The proxy simulates it, and the real server keeps running.",
                 "장애를 주입해 보세요. 장애는 프록시가 재현하며 실제 서버는 계속 실행됩니다.");
    if (snapshot->state == ENDPOINT_HEALTHY && !snapshot->links && !snapshot->counts.sent &&
        !snapshot->down)
        headline = frame_context_print(view->frame,
                                       PROXY_TR("Point your app at 127.0.0.1:%u instead of %s.",
                                                "앱을 127.0.0.1:%u에 연결하세요(실제 서버: %s)."),
                                       snapshot->port, snapshot->target->address_text);
    else if (snapshot->counts.timeouts)
        detail = frame_context_print(
            view->frame,
            PROXY_TR("Your app last timed out after %s and closed the connection.",
                     "앱이 %s 동안 응답을 기다리다 커넥션을 닫았습니다."),
            duration(view, snapshot->counts.last_timeout_ns));
    else if (snapshot->state != ENDPOINT_HEALTHY)
        detail = PROXY_TR("The real server is still running.", "실제 서버는 그대로 실행 중입니다.");
    if (snapshot->state == ENDPOINT_SLOW && !snapshot->down)
        headline = frame_context_print(
            view->frame,
            PROXY_TR("Every response is delayed by %s.", "모든 응답이 %s씩 지연됩니다."),
            duration(view, snapshot->delay_ns));
    live_caption(canvas, body, headline, snapshot->down ? "" : detail);
}

static void chain_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct endpoint_snapshot *snapshot = view->snapshot;
    enum line_state state = snapshot->state;
    unsigned beat = (unsigned)(view->proxy->time_ns / (FAULT_PROXY_SECOND / BEATS_PER_SECOND));
    bool forwards_traffic =
        state == ENDPOINT_HEALTHY || state == ENDPOINT_SLOW || state == ENDPOINT_DROPS_RESPONSES;
    enum ui_wire_state traffic = snapshot->longest_ns >= LONG_WAIT_NS ? WIRE_WAITING
                                 : snapshot->rate                     ? WIRE_FLOWING
                                                                      : WIRE_IDLE;
    struct ui_node nodes[] = {
        {.columns = 24,
         .box = {.title = PROXY_TR("your app", "내 앱"),
                 .lines = {counted(
                               view,
                               PROXY_TR(UI_STRONG("%s") " waiting", "대기 " UI_STRONG("%s") "개"),
                               snapshot->in_state[LINK_WAITING]),
                           counted(view, PROXY_TR("%s idle", "유휴 %s개"),
                                   snapshot->in_state[LINK_IDLE])}}},
        {.columns = 32,
         .wire = {state == ENDPOINT_PARTITIONED || state == ENDPOINT_KILLED ? WIRE_FAILING
                                                                            : traffic,
                  .animation_step = beat},
         .box = {.title = PROXY_TR("proxy", "프록시"),
                 .border = state == ENDPOINT_HEALTHY ? STYLE_LINE : state_style(state),
                 .legend = frame_context_print(view->frame, PROXY_TR("%s buffered", "버퍼 %s"),
                                               bytes_text(view, snapshot->buffered_bytes)),
                 .lines = {frame_context_print(view->frame, UI_STYLED("%s"),
                                               UI_LETTER(state_style(state)),
                                               endpoint_state_text(state)->label[view->language]),
                           frame_context_print(view->frame, UI_CODE("127.0.0.1:%u"),
                                               snapshot->port)}}},
        {.columns = 28,
         .wire = {!forwards_traffic ? WIRE_UNUSED
                  : snapshot->down  ? WIRE_FAILING
                  : snapshot->rate  ? WIRE_FLOWING
                                    : WIRE_IDLE,
                  .animation_step = beat},
         .box = {.title = snapshot->target->name,
                 .border = snapshot->down ? STYLE_BAD : STYLE_LINE,
                 .lines = {snapshot->down ? PROXY_TR(UI_BAD("REFUSING"), UI_BAD("접속 거절"))
                                          : PROXY_TR("real server", "실제 서버"),
                           snapshot->target->address_text}}}};
    ui_chain(canvas, area, nodes, 3);
}

static void fault_bar_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct {
        enum line_state state;
        const char *key, *label;
    } faults[] = {{ENDPOINT_KILLED, "x", PROXY_TR("kill", "강제 종료")},
                  {ENDPOINT_FROZEN, "z", PROXY_TR("freeze", "프리즈")},
                  {ENDPOINT_PARTITIONED, "n", PROXY_TR("partition", "네트워크 단절")},
                  {ENDPOINT_SLOW, "d",
                   frame_context_print(view->frame, PROXY_TR("delay %s", "지연 %s"),
                                       duration(view, view->snapshot->delay_ns))},
                  {ENDPOINT_DROPS_RESPONSES, "f", PROXY_TR("drop responses", "응답 드롭")},
                  {ENDPOINT_HEALTHY, "r", PROXY_TR("recover", "복구")}};
    int column = area.column;
    for (int i = 0; i < ENDPOINT_STATES; i++) {
        bool current = faults[i].state == view->snapshot->state;
        if (!current || canvas->large)
            column = 1 + ui_button(canvas, area.row + area.rows / 2, column,
                                   &(struct ui_button){
                                       faults[i].key, faults[i].label,
                                       .primary = !current && faults[i].state == ENDPOINT_HEALTHY,
                                       .disabled = current, .padded = area.rows >= 3});
    }
}

/* Lists the servers around the selected one, as far as they fit. */
static void servers_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct proxy_screen_state *proxy = view->proxy;
    const char *labels[TARGETS_MAX];
    int column = area.column, end = area.column + area.columns, width = 0;
    uint32_t first = 0;
    for (uint32_t i = 0; i < proxy->count; i++) {
        labels[i] = frame_context_print(
            view->frame, "%s %s", proxy->snapshots[i].target->name,
            endpoint_state_text(proxy->snapshots[i].state)->label[view->language]);
        width += i <= proxy->selected ? ui_width(labels[i]) + 4 : 0;
    }
    while (width > area.columns && first < proxy->selected)
        width -= ui_width(labels[first++]) + 4;
    for (uint32_t i = first; i < proxy->count && column + ui_width(labels[i]) + 2 <= end; i++)
        column =
            2 + (i == proxy->selected ? ui_badge(canvas, area.row, column, STYLE_YOU, labels[i])
                                      : ui_text(canvas, area.row, column, end,
                                                state_style(proxy->snapshots[i].state), labels[i]));
}

static const char *connection_state(const struct proxy_view *view, const struct link_snapshot *link)
{
    const char *format =
        link->state == LINK_IDLE     ? PROXY_TR("idle for %s", "유휴 %s")
        : link->state == LINK_CLOSED ? PROXY_TR("closed by the app %s ago", "%s 전에 앱이 닫음")
        : link->lost_response ? PROXY_TR("waiting %s, response dropped", "%s째 대기, 응답 폐기됨")
                              : PROXY_TR("waiting %s", "%s째 대기");
    const char *text = frame_context_print(view->frame, format, duration(view, link->duration_ns));
    return link->retransmit_ns
               ? frame_context_print(view->frame,
                                     PROXY_TR("%s, retransmit in %s", "%s, %s 뒤 재전송"), text,
                                     duration(view, link->retransmit_ns))
               : text;
}

/* All meters share a scale, which doubles when the longest wait reaches its end. */
static void connections_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct endpoint_snapshot *snapshot = view->snapshot;
    uint64_t scale_ns = MIN_SCALE_NS;
    while (scale_ns < snapshot->longest_ns)
        scale_ns *= 2;
    ui_heading(canvas, area.row, area.column, area.columns, PROXY_TR("Connections", "커넥션"),
               snapshot->links ? PROXY_TR("longest wait first", "오래 기다린 순")
                               : PROXY_TR("none", "없음"));
    live_take_rows(&area, 1 + canvas->large);
    int count = ui_min((int)snapshot->row_count, area.rows - ((int)snapshot->links > area.rows)),
        label_columns = 24;
    const char *labels[FAULT_PROXY_ROWS];
    for (int i = 0; i < count; i++) {
        labels[i] = frame_context_print(view->frame, UI_MUTED(":%-5u") "  %s",
                                        snapshot->rows[i].source_port,
                                        connection_state(view, &snapshot->rows[i]));
        /* Growing in steps keeps the meters from jittering. */
        while (label_columns <= ui_width(labels[i]))
            label_columns += 8;
    }
    for (int i = 0; i < count; i++) {
        const struct link_snapshot *link = &snapshot->rows[i];
        bool is_wide = area.columns - label_columns >= 50;
        const char *traffic = frame_context_print(
            view->frame, PROXY_TR(UI_MUTED("sent %s, received %s"), UI_MUTED("송신 %s, 수신 %s")),
            bytes_text(view, link->sent), bytes_text(view, link->received));
        ui_meter(
            canvas, area.row + i, area.column, area.columns,
            &(struct ui_meter){
                labels[i], is_wide ? traffic : "",
                link->state == LINK_WAITING ? (int64_t)(link->duration_ns / FAULT_PROXY_MS) : 0,
                (int64_t)(scale_ns / FAULT_PROXY_MS),
                link->lost_response                ? STYLE_BAD
                : link->duration_ns < LONG_WAIT_NS ? STYLE_FLOW
                                                   : STYLE_WARN,
                .label_columns = label_columns, .value_columns = is_wide ? 34 : 0});
    }
    if (count >= 0 && count < area.rows)
        ui_hidden_rows(canvas, area.row + count, area.column, 0, (int)snapshot->links - count,
                       view->language);
}

static void events_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    if (area.rows < 2)
        return;
    ui_heading(canvas, area.row, area.column, area.columns, PROXY_TR("Events", "이벤트"),
               PROXY_TR("newest first", "최신순"));
    for (int i = 0; i < ui_min((int)view->proxy->log_count, area.rows - 1); i++) {
        const struct proxy_screen_event *event = &view->proxy->log[i];
        const char *description =
            event->is_detected
                ? proxy_event_message((enum proxy_event)event->code, view->language)
                : endpoint_state_text((enum line_state)event->code)->label[view->language];
        ui_text_ellipsis(
            canvas, area.row + 1 + i, area.column, area.column + area.columns, STYLE_TEXT,
            frame_context_print(
                view->frame, UI_MUTED("%s") "  %s: %s", clock_label(view, event->time_ns),
                view->proxy->snapshots[event->target_index].target->name, description));
    }
}

/* The proxy sees only bytes, so its status fields differ from those of a simulated system. */
static void status_draw(const struct proxy_view *view, struct canvas *canvas, struct rect *body)
{
    const struct endpoint_snapshot *snapshot = view->snapshot;
    const struct endpoint_counts *counts = &snapshot->counts;
    /* Measurements from before a fault that blocks all responses would look current. */
    bool is_responding = snapshot->state == ENDPOINT_HEALTHY || snapshot->state == ENDPOINT_SLOW;
    uint64_t rate = is_responding ? snapshot->rate : 0;
    const struct ui_status_field fields[] = {
        {PROXY_TR("dropped", "버린 응답"), counted(view, "%s", counts->lost),
         PROXY_TR(counts->lost == 1 ? " response" : " responses", "건"),
         counts->lost ? STYLE_BAD : STYLE_STRONG, 15},
        {PROXY_TR("app timeouts", "앱 타임아웃"), counted(view, "%s", counts->timeouts),
         PROXY_TR("", "회"), counts->timeouts ? STYLE_BAD : STYLE_STRONG, 14},
        {PROXY_TR("current wait", "현재 대기"),
         snapshot->in_state[LINK_WAITING] ? duration(view, snapshot->longest_ns)
                                          : PROXY_TR("none", "없음"),
         "", snapshot->longest_ns >= LONG_WAIT_NS ? STYLE_WARN : STYLE_STRONG, 15},
        {PROXY_TR("last latency", "최근 지연 시간"),
         !is_responding      ? PROXY_TR("no response", "응답 없음")
         : counts->responses ? duration(view, counts->last_latency_ns)
                             : "-",
         "",
         !is_responding                            ? STYLE_BAD
         : counts->last_latency_ns >= LONG_WAIT_NS ? STYLE_WARN
                                                   : STYLE_STRONG,
         17},
        {status_label(STATUS_THROUGHPUT, view->frame->model->language), counted(view, "%s", rate),
         "/s", !rate && snapshot->state != ENDPOINT_HEALTHY ? STYLE_BAD : STYLE_STRONG, 13}};
    live_take_last_rows(body, live_foot_rows(view->frame->model, canvas));
    ui_status_bar(canvas, body, fields, 5);
}

void view_fault_proxy(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    const struct proxy_screen_state *proxy = proxy_screen_of(model);
    const struct proxy_view view_storage = {&frame, model->language, proxy,
                                            &proxy->snapshots[proxy->selected]},
                            *view = &view_storage;
    frame_context_init(&frame, model);
    const char *clock = frame_context_print(
        &frame, PROXY_TR("%s for %llu s    " UI_STRONG("%s"), "%s %llu초째    " UI_STRONG("%s")),
        endpoint_state_text(view->snapshot->state)->label[view->language],
        (unsigned long long)(view->snapshot->duration_ns / FAULT_PROXY_SECOND),
        clock_label(view, proxy->snapshot_ns));
    struct rect body = page_header(
        canvas, &(struct page_header){.title = PROXY_TR("Fault proxy", "장애 주입 프록시"),
                                      .note = view->snapshot->target->name,
                                      .right = clock});
    status_draw(view, canvas, &body);
    caption_draw(view, canvas, &body);
    if (proxy->count > 1)
        servers_draw(view, canvas, live_take_rows(&body, 1 + canvas->large));
    chain_draw(view, canvas, live_take_rows(&body, 4 + canvas->large));
    fault_bar_draw(view, canvas, live_take_rows(&body, live_fault_bar_rows(canvas)));
    live_take_rows(&body, 1);
    events_draw(view, canvas,
                live_take_last_rows(
                    &body, body.rows >= 7 ? ui_min(1 + PROXY_LOG_ENTRIES, body.rows * 3 / 7) : 0));
    connections_draw(view, canvas, body);
}
