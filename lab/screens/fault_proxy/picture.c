/* Draws the app, the proxy and the real server, and a meter for each waiting connection. */
#include "lab/app/view/live.h"
#include "lab/screens/fault_proxy/screen.h"
#include "lab/serve/proxy/messages.h"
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
    const struct line_snapshot *look;
};

static const char *duration(const struct proxy_view *view, uint64_t time_ns)
{
    if (time_ns < FAULT_PROXY_MS / 10)
        return "<0.1 ms";
    struct wait_words words = wait_words(time_ns, view->language);
    return frame_context_print(view->frame, "%s", words.at);
}

static const char *bytes(const struct proxy_view *view, uint64_t count)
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
    return state == LINE_HEALTHY ? STYLE_GOOD : state == LINE_SLOW ? STYLE_WARN : STYLE_BAD;
}

static void caption_draw(const struct proxy_view *view, struct canvas *canvas, struct rect *body)
{
    const struct line_snapshot *look = view->look;
    const char *headline = line_app_sees(look, view->language);
    const char *detail =
        PROXY_TR("Inject a fault. The proxy simulates it, and the real server keeps running.",
                 "장애를 주입해 보세요. 장애는 프록시가 재현하며 실제 서버는 계속 실행됩니다.");
    if (look->state == LINE_HEALTHY && !look->links && !look->counts.sent && !look->down)
        headline = frame_context_print(view->frame,
                                       PROXY_TR("Point your app at 127.0.0.1:%u instead of %s.",
                                                "앱을 127.0.0.1:%u에 연결하세요(실제 서버: %s)."),
                                       look->port, look->target->words);
    else if (look->counts.gave_up)
        detail = frame_context_print(
            view->frame,
            PROXY_TR("Your app last timed out after %s and closed the connection.",
                     "앱이 %s 동안 응답을 기다리다 커넥션을 닫았습니다."),
            duration(view, look->counts.gave_up_ns));
    else if (look->state != LINE_HEALTHY)
        detail = PROXY_TR("The real server is still running.", "실제 서버는 그대로 실행 중입니다.");
    if (look->state == LINE_SLOW && !look->down)
        headline = frame_context_print(
            view->frame,
            PROXY_TR("Every response is delayed by %s.", "모든 응답이 %s씩 지연됩니다."),
            duration(view, look->delay_ns));
    live_caption(canvas, body, headline, look->down ? "" : detail);
}

static void chain_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct line_snapshot *look = view->look;
    enum line_state state = look->state;
    unsigned beat = (unsigned)(view->proxy->time_ns / (FAULT_PROXY_SECOND / BEATS_PER_SECOND));
    bool passes = state == LINE_HEALTHY || state == LINE_SLOW || state == LINE_DROPS_RESPONSES;
    enum ui_wire_state traffic = look->longest_ns >= LONG_WAIT_NS ? WIRE_WAITING
                                 : look->rate                     ? WIRE_FLOWING
                                                                  : WIRE_STILL;
    struct ui_node nodes[] = {
        {.columns = 24,
         .box = {.title = PROXY_TR("your app", "내 앱"),
                 .lines =
                     {counted(view,
                              PROXY_TR(UI_STRONG("%s") " waiting", "대기 " UI_STRONG("%s") "개"),
                              look->in_state[LINK_WAITS]),
                      counted(view, PROXY_TR("%s idle", "유휴 %s개"), look->in_state[LINK_IDLE])}}},
        {.columns = 32,
         .wire = {state == LINE_CUT || state == LINE_KILLED ? WIRE_FAILING : traffic, .beat = beat},
         .box = {.title = PROXY_TR("proxy", "프록시"),
                 .border = state == LINE_HEALTHY ? STYLE_LINE : state_style(state),
                 .legend = frame_context_print(view->frame, PROXY_TR("%s buffered", "버퍼 %s"),
                                               bytes(view, look->held)),
                 .lines = {frame_context_print(view->frame, UI_STYLED("%s"),
                                               UI_LETTER(state_style(state)),
                                               line_words(state)->is[view->language]),
                           frame_context_print(view->frame, UI_CODE("127.0.0.1:%u"), look->port)}}},
        {.columns = 28,
         .wire = {!passes      ? WIRE_UNUSED
                  : look->down ? WIRE_FAILING
                  : look->rate ? WIRE_FLOWING
                               : WIRE_STILL,
                  .beat = beat},
         .box = {.title = look->target->name,
                 .border = look->down ? STYLE_BAD : STYLE_LINE,
                 .lines = {look->down ? PROXY_TR(UI_BAD("REFUSING"), UI_BAD("접속 거절"))
                                      : PROXY_TR("real server", "실제 서버"),
                           look->target->words}}}};
    ui_chain(canvas, area, nodes, 3);
}

static void fault_bar_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct {
        enum line_state state;
        const char *key, *label;
    } faults[] = {{LINE_KILLED, "x", PROXY_TR("kill", "강제 종료")},
                  {LINE_FROZEN, "z", PROXY_TR("freeze", "프리즈")},
                  {LINE_CUT, "n", PROXY_TR("partition", "네트워크 단절")},
                  {LINE_SLOW, "d",
                   frame_context_print(view->frame, PROXY_TR("delay %s", "지연 %s"),
                                       duration(view, view->look->delay_ns))},
                  {LINE_DROPS_RESPONSES, "f", PROXY_TR("drop responses", "응답 드롭")},
                  {LINE_HEALTHY, "r", PROXY_TR("recover", "복구")}};
    int column = area.column;
    for (int i = 0; i < LINE_STATES; i++) {
        bool current = faults[i].state == view->look->state;
        if (!current || canvas->large)
            column = 1 + ui_button(canvas, area.row + area.rows / 2, column,
                                   &(struct ui_button){
                                       faults[i].key, faults[i].label,
                                       .primary = !current && faults[i].state == LINE_HEALTHY,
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
        labels[i] = frame_context_print(view->frame, "%s %s", proxy->looks[i].target->name,
                                        line_words(proxy->looks[i].state)->is[view->language]);
        width += i <= proxy->chosen ? ui_width(labels[i]) + 4 : 0;
    }
    while (width > area.columns && first < proxy->chosen)
        width -= ui_width(labels[first++]) + 4;
    for (uint32_t i = first; i < proxy->count && column + ui_width(labels[i]) + 2 <= end; i++)
        column = 2 + (i == proxy->chosen ? ui_badge(canvas, area.row, column, STYLE_YOU, labels[i])
                                         : ui_text(canvas, area.row, column, end,
                                                   state_style(proxy->looks[i].state), labels[i]));
}

static const char *connection_state(const struct proxy_view *view, const struct link_snapshot *link)
{
    const char *format =
        link->state == LINK_IDLE     ? PROXY_TR("idle for %s", "유휴 %s")
        : link->state == LINK_CLOSED ? PROXY_TR("closed by the app %s ago", "%s 전에 앱이 닫음")
        : link->lost ? PROXY_TR("waiting %s, response dropped", "%s째 대기, 응답 폐기됨")
                     : PROXY_TR("waiting %s", "%s째 대기");
    const char *text = frame_context_print(view->frame, format, duration(view, link->for_ns));
    return link->again_ns
               ? frame_context_print(view->frame,
                                     PROXY_TR("%s, retransmit in %s", "%s, %s 뒤 재전송"), text,
                                     duration(view, link->again_ns))
               : text;
}

/* All meters share a scale, which doubles when the longest wait reaches its end. */
static void connections_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    const struct line_snapshot *look = view->look;
    uint64_t scale_ns = MIN_SCALE_NS;
    while (scale_ns < look->longest_ns)
        scale_ns *= 2;
    ui_heading(canvas, area.row, area.column, area.columns, PROXY_TR("Connections", "커넥션"),
               look->links ? PROXY_TR("longest wait first", "오래 기다린 순")
                           : PROXY_TR("none", "없음"));
    live_take_rows(&area, 1 + canvas->large);
    int count = ui_min((int)look->row_count, area.rows - ((int)look->links > area.rows)),
        label_columns = 24;
    const char *labels[FAULT_PROXY_ROWS];
    for (int i = 0; i < count; i++) {
        labels[i] = frame_context_print(view->frame, UI_MUTED(":%-5u") "  %s", look->rows[i].from,
                                        connection_state(view, &look->rows[i]));
        /* Growing in steps keeps the meters from jittering. */
        while (label_columns <= ui_width(labels[i]))
            label_columns += 8;
    }
    for (int i = 0; i < count; i++) {
        const struct link_snapshot *link = &look->rows[i];
        bool wide = area.columns - label_columns >= 50;
        const char *traffic = frame_context_print(
            view->frame, PROXY_TR(UI_MUTED("sent %s, received %s"), UI_MUTED("송신 %s, 수신 %s")),
            bytes(view, link->sent), bytes(view, link->received));
        ui_meter(canvas, area.row + i, area.column, area.columns,
                 &(struct ui_meter){
                     labels[i], wide ? traffic : "",
                     link->state == LINK_WAITS ? (int64_t)(link->for_ns / FAULT_PROXY_MS) : 0,
                     (int64_t)(scale_ns / FAULT_PROXY_MS),
                     link->lost                    ? STYLE_BAD
                     : link->for_ns < LONG_WAIT_NS ? STYLE_FLOW
                                                   : STYLE_WARN,
                     .label_columns = label_columns, .value_columns = wide ? 34 : 0});
    }
    if (count >= 0 && count < area.rows)
        ui_hidden_rows(canvas, area.row + count, area.column, 0, (int)look->links - count,
                       view->language);
}

static void events_draw(const struct proxy_view *view, struct canvas *canvas, struct rect area)
{
    if (area.rows < 2)
        return;
    ui_heading(canvas, area.row, area.column, area.columns, PROXY_TR("Events", "이벤트"),
               PROXY_TR("newest first", "최신순"));
    for (int i = 0; i < ui_min((int)view->proxy->logged, area.rows - 1); i++) {
        const struct proxy_screen_event *event = &view->proxy->log[i];
        const char *what = event->found
                               ? line_news_words((enum line_news)event->what, view->language)
                               : line_words((enum line_state)event->what)->is[view->language];
        ui_text_ellipsis(canvas, area.row + 1 + i, area.column, area.column + area.columns,
                         STYLE_TEXT,
                         frame_context_print(view->frame, UI_MUTED("%s") "  %s: %s",
                                             clock_label(view, event->time_ns),
                                             view->proxy->looks[event->line].target->name, what));
    }
}

/* The proxy sees only bytes, so its status fields differ from those of a simulated system. */
static void status_draw(const struct proxy_view *view, struct canvas *canvas, struct rect *body)
{
    const struct line_snapshot *look = view->look;
    const struct line_counts *counts = &look->counts;
    /* Measurements from before a fault that blocks all responses would look current. */
    bool responds = look->state == LINE_HEALTHY || look->state == LINE_SLOW;
    uint64_t rate = responds ? look->rate : 0;
    const struct ui_band_field fields[] = {
        {PROXY_TR("dropped", "버린 응답"), counted(view, "%s", counts->lost),
         PROXY_TR(counts->lost == 1 ? " response" : " responses", "건"),
         counts->lost ? STYLE_BAD : STYLE_STRONG, 15},
        {PROXY_TR("app timeouts", "앱 타임아웃"), counted(view, "%s", counts->gave_up),
         PROXY_TR("", "회"), counts->gave_up ? STYLE_BAD : STYLE_STRONG, 14},
        {PROXY_TR("current wait", "현재 대기"),
         look->in_state[LINK_WAITS] ? duration(view, look->longest_ns) : PROXY_TR("none", "없음"),
         "", look->longest_ns >= LONG_WAIT_NS ? STYLE_WARN : STYLE_STRONG, 15},
        {PROXY_TR("last latency", "최근 지연 시간"),
         !responds         ? PROXY_TR("no response", "응답 없음")
         : counts->answers ? duration(view, counts->answer_ns)
                           : "-",
         "",
         !responds                           ? STYLE_BAD
         : counts->answer_ns >= LONG_WAIT_NS ? STYLE_WARN
                                             : STYLE_STRONG,
         17},
        {status_label(STATUS_THROUGHPUT, view->frame->model->language), counted(view, "%s", rate),
         "/s", !rate && look->state != LINE_HEALTHY ? STYLE_BAD : STYLE_STRONG, 13}};
    live_take_last_rows(body, live_foot_rows(view->frame->model, canvas));
    ui_band(canvas, body, fields, 5);
}

void view_through(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    const struct proxy_screen_state *proxy = proxy_screen_of(model);
    const struct proxy_view shared = {&frame, model->language, proxy, &proxy->looks[proxy->chosen]},
                            *view = &shared;
    frame_context_init(&frame, model);
    const char *clock = frame_context_print(
        &frame, PROXY_TR("%s for %llu s    " UI_STRONG("%s"), "%s %llu초째    " UI_STRONG("%s")),
        line_words(view->look->state)->is[view->language],
        (unsigned long long)(view->look->for_ns / FAULT_PROXY_SECOND),
        clock_label(view, proxy->looked_ns));
    struct rect body = page_header(
        canvas, &(struct page_header){.title = PROXY_TR("Fault proxy", "장애 주입 프록시"),
                                      .note = view->look->target->name,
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
