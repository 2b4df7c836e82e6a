/* `view: ladder` shows the packets of one exchange between an app and a server, one row each. */
#include <string.h>

#include "lab/app/history/ladders.h"
#include "lab/pictures/endpoints.h"
#include "lab/pictures/explore.h"
#include "lab/session/guess.h"

#define MAX_PACKETS 32

/* Packets are left out by kind, in this order, until the rest fit. */
enum packet_kind { PACKET_LAST_ACK, PACKET_HANDSHAKE_ACK, PACKET_CLOSE, PACKET_ESSENTIAL };

struct packet {
    const struct ladder_segment *segment;
    const char *name;
    enum packet_kind kind;
};

struct exchange {
    struct packet packets[MAX_PACKETS];
    int count;
    const struct ladder_segment *request, *response;
    uint64_t start_ns;
    bool has_handshake; /* It begins with a handshake. */
};

/* A packet has the same name as in Explore, which learners see first. */
static const char *get_packet_name(const struct ladder_segment *segment, const char *inspector_name)
{
    const struct wire_segment *wire = &segment->wire;
    if (segment->http_status == 200)
        return "200 OK";
    if (wire->flags & WIRE_SYN)
        return wire->opener ? "SYN" : "SYN-ACK";
    return (wire->flags & WIRE_FIN) && !wire->length ? "FIN" : inspector_name;
}

/* An ACK for data explains nothing, so only those that open or close a connection are kept. */
static struct exchange read_exchange(const struct ladder_side *capture)
{
    struct exchange exchange = {.start_ns = capture ? capture->scene.start_ns : 0,
                                .has_handshake = capture && capture->scene.opens};
    unsigned previous = 0;
    for (uint32_t i = 0; capture && i < capture->scene.count && exchange.count < MAX_PACKETS; i++) {
        const struct ladder_row *row = &capture->scene.rows[i];
        if (!row->number)
            continue;
        const struct ladder_segment *segment = ladder_at(&capture->record, row->segment);
        bool ack = !segment->wire.length && !segment->wire.options.sacks &&
                   !(segment->wire.flags & (WIRE_SYN | WIRE_FIN | WIRE_RST));
        if (ack && !(previous & (WIRE_SYN | WIRE_FIN)))
            continue;
        bool closes = (exchange.response || segment->wire.opener) &&
                      (segment->wire.flags & WIRE_FIN) && !segment->begins &&
                      !ladder_segment_is_lost(segment);
        enum packet_kind kind = !ack                  ? closes ? PACKET_CLOSE : PACKET_ESSENTIAL
                                : previous & WIRE_SYN ? PACKET_HANDSHAKE_ACK
                                                      : PACKET_LAST_ACK;
        const char *name = get_packet_name(segment, row->words);
        exchange.packets[exchange.count++] = (struct packet){segment, name, kind};
        previous = segment->wire.flags;
        if (segment->wire.opener && segment->begins)
            exchange.request = segment;
        if (!segment->wire.opener && segment->ends)
            exchange.response = segment;
        if (segment->wire.flags &
            WIRE_RST) /* It ends the connection, and more resets only repeat it. */
            break;
    }
    return exchange;
}

/* Leaves out minor packets first, and then the oldest. */
static void fit_exchange(struct exchange *exchange, int rows)
{
    for (enum packet_kind kind = 0; kind <= PACKET_ESSENTIAL && exchange->count > rows; kind++) {
        int kept_count = 0;
        for (int i = 0; i < exchange->count; i++)
            if (kind == PACKET_ESSENTIAL ? i >= exchange->count - rows
                                         : exchange->packets[i].kind != kind)
                exchange->packets[kept_count++] = exchange->packets[i];
        exchange->count = kept_count;
    }
}

static bool has_arrived(const struct ladder_segment *segment)
{
    return segment && segment->fate == WIRE_ARRIVED;
}

/* Whether the request reached a socket that the server had already closed. */
static bool is_too_late(const struct exchange *exchange)
{
    for (int i = 0; has_arrived(exchange->request) && i < exchange->count; i++) {
        const struct wire_segment *wire = &exchange->packets[i].segment->wire;
        if (!wire->opener && (wire->flags & WIRE_FIN) &&
            wire->time_ns < exchange->request->settled_ns)
            return true;
    }
    return false;
}

/* Returns the index of the first of two adjacent packets, the request and the server's FIN, that
 * were in transit at the same time, or -1. */
static int find_crossing(const struct exchange *exchange)
{
    for (int i = 0; i + 1 < exchange->count; i++) {
        const struct ladder_segment *first = exchange->packets[i].segment;
        const struct ladder_segment *second = exchange->packets[i + 1].segment;
        const struct wire_segment *fin = first == exchange->request ? &second->wire : &first->wire;
        if ((first == exchange->request || second == exchange->request) && !fin->opener &&
            (fin->flags & WIRE_FIN) && second->wire.time_ns < first->wire.arrival_ns)
            return i;
    }
    return -1;
}

/* A packet in transit ends in a dot, and the rest of its path is dashed.  On a `line` of two rows,
 * the packet leaves on the first and arrives on the second, and it is named on both. */
static void draw_packet(struct canvas *canvas, struct rect line, const struct packet *packet,
                        uint64_t now_ns, bool rejected)
{
    const struct wire_segment *wire = &packet->segment->wire;
    bool lost = ladder_segment_is_lost(packet->segment);
    int last = line.columns - 1, half = line.columns / 2;
    bool crosses = line.rows > 1;
    int span = !crosses ? line.columns : line.columns >= 34 ? half - 7 : half - 1;
    int head = lost ? last * 3 / 4 : last;
    if (packet->segment->fate == WIRE_LEFT && now_ns < wire->arrival_ns)
        head = now_ns <= wire->time_ns ? 0
                                       : (int)((now_ns - wire->time_ns) * (uint64_t)last /
                                               (wire->arrival_ns - wire->time_ns));
    if (crosses && head < last) /* The dot stays clear of the names. */
        head = head < half ? span - 1 : line.columns - span;
    enum style style = wire->flags & WIRE_RST ? STYLE_BAD : wire->length ? STYLE_FLOW : STYLE_LINE;
    for (int i = 0; i <= last; i++) {
        int column = line.column + (wire->opener ? i : last - i);
        int row = line.row + (i >= span);
        const char *arrow = wire->opener ? "▶" : "◀";
        const char *path = i >= head ? "╌" : i == span - 1 ? arrow : "─";
        if (i >= span && i <= last - span)
            continue;
        if (i != head)
            ui_text(canvas, row, column, 0, i < head ? style : STYLE_RAISED, path);
        else if (lost || rejected)
            ui_text(canvas, row, column, 0, STYLE_BAD | STYLE_BOLD, "×");
        else if (head < last)
            ui_text(canvas, row, column, 0, STYLE_FLOW, "●");
        else
            ui_text(canvas, row, column, 0, style, arrow);
    }
    int width = ui_width(packet->name) + 2;
    for (int i = 0; width + 2 <= span && i < line.rows && head >= i * (line.columns - span); i++) {
        int start = line.column + (wire->opener == (i > 0) ? line.columns - span : 0);
        ui_printf(canvas, line.row + i, start + (span - width) / 2, 0,
                  wire->length ? STYLE_STRONG : STYLE_TEXT, " %s ", packet->name);
    }
}

static const char *clock_text(struct frame_context *frame, uint64_t time_ns)
{
    return PRINT("%.2f s", "%.2f초", (double)time_ns / SECOND_NS);
}

/* On a reused connection, the times on the clock show which packet came first. */
static const char *reuse_note(struct frame_context *frame, const struct ladder_segment *segment,
                              int columns)
{
    bool sent = segment->wire.opener;
    const char *time = clock_text(frame, sent ? segment->wire.time_ns : segment->settled_ns);
    return sent ? UI_FIT(columns, PRINT("sent at %s", "%s 전송", time), time)
                : UI_FIT(columns, PRINT("FIN arrives at %s", "%s FIN 수신", time),
                         PRINT("got FIN %s", "%s 수신", time), time);
}

/* Returns the note beside a packet on the app's side: when the app sent or received it. */
static const char *app_note(struct frame_context *frame, const struct exchange *exchange,
                            const struct packet *packet, int columns)
{
    const struct ladder_segment *segment = packet->segment;
    if (!segment->wire.opener && !has_arrived(segment))
        return "";
    if (exchange->request && !exchange->response && (segment->wire.flags & WIRE_FIN))
        return !segment->wire.opener
                   ? exchange->has_handshake ? "" : reuse_note(frame, segment, columns)
                   : UI_FIT(columns,
                            SAY(UI_BAD("closes, GET fails"), UI_BAD("커넥션 종료, 요청 실패")),
                            SAY(UI_BAD("request fails"), UI_BAD("요청 실패")),
                            SAY(UI_BAD("fails"), UI_BAD("실패")));
    if (!exchange->has_handshake && segment != exchange->response)
        return segment == exchange->request ? reuse_note(frame, segment, columns) : "";
    uint64_t at_ns = segment->wire.opener ? segment->wire.time_ns : segment->settled_ns;
    const char *time = frame_context_print(
        frame, "%s ms",
        frame_context_count(frame, (int64_t)((at_ns - exchange->start_ns) / MS_NS)));
    if (segment == exchange->response &&
        !exchange->has_handshake) /* The other notes are clock times. */
        return UI_FIT(columns, PRINT(UI_GOOD("%s later"), UI_GOOD("%s 뒤 응답"), time),
                      frame_context_print(frame, UI_GOOD("+%s"), time));
    if (segment == exchange->response)
        return UI_FIT(columns, PRINT(UI_GOOD("response at %s"), UI_GOOD("응답 도착 %s"), time),
                      frame_context_print(frame, UI_GOOD("%s"), time));
    if ((segment->wire.flags & WIRE_SYN) && !segment->wire.opener)
        return UI_FIT(columns, PRINT("connected at %s", "연결 완료 %s", time), time);
    return UI_FIT(columns, time);
}

static const char *server_note(struct frame_context *frame, const struct exchange *exchange,
                               const struct packet *packet, int columns)
{
    const struct wire_segment *wire = &packet->segment->wire;
    if (packet->segment == exchange->request && is_too_late(exchange))
        return UI_FIT(columns,
                      PRINT(UI_BAD("too late at %s"), UI_BAD("%s 도착, 이미 닫힘"),
                            clock_text(frame, packet->segment->settled_ns)),
                      SAY(UI_BAD("already closed"), UI_BAD("이미 닫힌 소켓")),
                      SAY(UI_BAD("closed"), UI_BAD("닫힘")));
    if (!wire->opener && (wire->flags & WIRE_FIN) && !exchange->response)
        return UI_FIT(
            columns,
            PRINT(UI_WARN("idle timeout at %s"), UI_WARN("%s 유휴 타임아웃"),
                  clock_text(frame, wire->time_ns)),
            PRINT(UI_WARN("closes at %s"), UI_WARN("%s 종료"), clock_text(frame, wire->time_ns)),
            SAY(UI_WARN("idle timeout"), UI_WARN("유휴 타임아웃")),
            PRINT(UI_WARN("FIN %s"), UI_WARN("%s FIN"), clock_text(frame, wire->time_ns)));
    if (ladder_segment_is_lost(packet->segment))
        return UI_FIT(columns, SAY(UI_BAD("lost"), UI_BAD("손실")));
    if (wire->opener && (wire->flags & WIRE_SYN))
        return UI_FIT(columns, SAY("handshake", "핸드셰이크"));
    if (packet->segment == exchange->request)
        return UI_FIT(columns, SAY("request", "요청"));
    if (packet->kind == PACKET_CLOSE && wire->opener && exchange->response)
        return UI_FIT(columns, wire->again ? SAY("resent", "재전송") : SAY("close", "커넥션 종료"));
    return "";
}

static void draw_idle_timer(struct frame_context *frame, struct canvas *canvas, struct rect area,
                            const char *label, int64_t idle_ns, int64_t limit_ns)
{
    idle_ns = idle_ns < 0 ? 0 : idle_ns < limit_ns ? idle_ns : limit_ns;
    double idle = (double)idle_ns / SECOND_NS, limit = (double)limit_ns / SECOND_NS;
    const char *value = UI_FIT(area.columns - ui_width(label) - 1,
                               PRINT("%.2f of %.2f s", "%.2f / %.2f초", idle, limit),
                               PRINT("%.2f s", "%.2f초", idle));
    ui_meter(canvas, area.row, area.column, area.columns,
             &(struct ui_meter){label, value, idle_ns, limit_ns, .style = STYLE_FLOW});
}

/* The server's timer starts when the response leaves, and the app's when it arrives. */
static void draw_idle_timers(struct frame_context *frame, unsigned side, struct canvas *canvas,
                             const struct endpoints *endpoints,
                             const struct ladder_segment *response)
{
    uint64_t now_ns = endpoints->snapshot->now_ns;
    int half = (canvas->columns - (canvas->columns < 60 ? 2 : 6)) / 2, row = canvas->rows - 1;
    bool wide = half >= 34;
    draw_idle_timer(frame, canvas, (struct rect){row, 0, 1, half},
                    wide ? SAY("app waits", "앱 대기") : SAY("app", "앱"),
                    has_arrived(response) ? (int64_t)(now_ns - response->settled_ns) : 0,
                    frame_context_setting(frame, side, endpoints->client, "think"));
    if (look_setting(endpoints->snapshot, endpoints->server, "keepalive_timeout") == UINT64_MAX)
        return;
    draw_idle_timer(frame, canvas, (struct rect){row, canvas->columns - half, 1, half},
                    wide ? SAY("server idle", "서버 유휴") : SAY("server", "서버"),
                    (int64_t)(now_ns - response->wire.time_ns),
                    frame_context_setting(frame, side, endpoints->server, "keepalive_timeout"));
}

/* With few rows the two names move from above the lifelines to the canvas's edges. */
static void draw_lifelines(struct frame_context *frame, unsigned side, struct canvas *canvas,
                           const struct endpoints *endpoints, struct rect area)
{
    int left = area.column - 1, right = area.column + area.columns;
    const char *app = SAY("app", "앱"),
               *state = frame_context_state(frame, side, endpoints->server);
    const char *server = SAY("server", "서버");
    server =
        UI_FIT(canvas->columns - right - 1,
               state ? frame_context_print(frame, "%s " UI_BAD_BOLD("%s"), server, state) : server,
               frame_context_print(frame, UI_BAD_BOLD("%s"), server));
    for (int row = area.row; row < area.row + area.rows; row++) {
        ui_text(canvas, row, left, 0, STYLE_LINE, "│");
        ui_text(canvas, row, right, 0, state ? STYLE_BAD : STYLE_LINE, "│");
    }
    ui_regions_add(canvas, (struct rect){0, 0, canvas->rows, area.column}, "app",
                   endpoints->client->name);
    ui_regions_add(canvas, (struct rect){0, right, canvas->rows, canvas->columns - right}, "server",
                   endpoints->server->name);
    ui_text(canvas, 0, area.row ? left - 1 : 0, 0, STYLE_STRONG, app);
    if (area.row)
        ui_text(canvas, 0, right - 2, 0, STYLE_STRONG, server);
    else
        ui_right(canvas, 0, canvas->columns, STYLE_STRONG, server);
}

static const char *packet_callout_name(const struct exchange *exchange, const struct packet *packet)
{
    const struct ladder_segment *segment = packet->segment;
    if (segment == exchange->request || segment == exchange->response)
        return segment == exchange->request ? "request" : "response";
    if (segment->wire.flags & (WIRE_FIN | WIRE_RST))
        return "close";
    return segment->wire.flags & WIRE_SYN ? "handshake" : NULL;
}

static void draw_ladder(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    if (frame->exploring && packet_ladder_draw_first_request(frame, canvas))
        return;
    struct endpoints endpoints;
    if (!endpoints_find_or_draw_map(frame, side, canvas, &endpoints))
        return;
    if (frame->unanswered) {
        endpoints_draw_question(
            frame, side, canvas, &endpoints,
            frame->current.question && !look_setting(endpoints.snapshot, endpoints.client, "think")
                ? SAY("response after " UI_HIDDEN " ms", "응답까지 " UI_HIDDEN " ms")
                : SAY("next request: " UI_HIDDEN, "다음 요청: " UI_HIDDEN));
        return;
    }
    struct exchange exchange = read_exchange(endpoints_capture(frame, side));
    bool has_idle_time =
        exchange.response && look_setting(endpoints.snapshot, endpoints.client, "think") > 0;
    int margin = ui_max(canvas->columns / 4 + 2, 9), top = canvas->rows >= 5;
    struct rect area = {top, margin,
                        canvas->rows - top - (has_idle_time ? 1 + (canvas->rows >= 6) : 0),
                        canvas->columns - 2 * margin};
    if (frame->undecorated && !has_idle_time) /* The callouts need the rows that no packet uses. */
        area.rows = ui_min(area.rows, ui_max(1, exchange.count));
    if (area.columns < 8 || area.rows < 1) {
        area = (struct rect){0, 0, canvas->rows, canvas->columns};
    } else {
        draw_lifelines(frame, side, canvas, &endpoints, area);
        if (has_idle_time)
            draw_idle_timers(frame, side, canvas, &endpoints, exchange.response);
    }
    struct exchange visible = exchange;
    fit_exchange(&visible, area.rows);
    int crossing = find_crossing(&visible);
    for (int i = 0; i < visible.count; i++) {
        struct packet *packet = &visible.packets[i];
        /* The handshake's last ACK leaves with the first data, so they can share a row. */
        if (i && (packet[-1].segment->wire.flags & WIRE_SYN) && packet->segment->wire.length)
            packet->name = frame_context_print(frame, "ACK, %s", packet->name);
        /* A request and a FIN that cross share two rows, so time runs down on both sides. */
        bool crosses = crossing >= 0 && (i == crossing || i == crossing + 1);
        if (crosses && !strcmp(packet->name, "GET /"))
            packet->name = "GET"; /* It has less than half of the row. */
        if (crosses && area.columns >= 34)
            ui_center(canvas, area.row + i, area.column, area.columns, STYLE_MUTED,
                      i == crossing                   ? SAY("both sent", "양쪽이 전송")
                      : has_arrived(exchange.request) ? SAY("both arrive", "엇갈려 도착")
                                                      : "");
        bool from_app = packet->segment->wire.opener;
        int row = area.row + (crosses ? crossing : i), room = area.column - 2;
        int app_row = row + (crosses && !from_app), server_row = row + (crosses && from_app);
        draw_packet(canvas, (struct rect){row, area.column, 1 + crosses, area.columns}, packet,
                    endpoints.snapshot->now_ns,
                    packet->segment == exchange.request && is_too_late(&exchange));
        ui_regions_add(canvas, (struct rect){row, area.column, 1 + crosses, area.columns},
                       packet_callout_name(&exchange, packet), NULL);
        ui_right(canvas, app_row, area.column - 2, STYLE_MUTED,
                 app_note(frame, &exchange, packet, app_row ? room : room - 4));
        ui_text(canvas, server_row, area.column + area.columns + 2, 0, STYLE_MUTED,
                server_note(frame, &exchange, packet, server_row ? room : room - 9));
    }
}

/* A latency counts up while the first request waits.  A choice is about requests that fail. */
static bool count(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct endpoints endpoints;
    if (!endpoints_find(frame->looks[side], &endpoints))
        return false;
    if (frame->current.question->form == QUESTION_CHOICE) {
        int64_t failed = look_number(endpoints.snapshot, endpoints.client, "failed");
        *tally = (struct running_count){
            .known = true,
            .number = failed,
            .label = SAY(failed == 1 ? "request failed" : "requests failed", "건 실패"),
            .style = failed ? STYLE_BAD : STYLE_FLOW};
        return true;
    }
    if (!question_asks_for(frame, "latency_mean", METRIC_NOW) ||
        look_number(endpoints.snapshot, endpoints.client, "acked"))
        return false;
    *tally = (struct running_count){
        .known = true,
        .number = question_time(frame, look_number(endpoints.snapshot, endpoints.client, "waits")),
        .label = SAY("ms waiting", "ms째 대기"),
        .style = STYLE_WARN,
        .provisional = true};
    return true;
}

const struct picture picture_ladder = {.name = "ladder",
                                       .draw = draw_ladder,
                                       .count = count,
                                       .required_records = RECORDS_WIRE,
                                       .has_time_axis = true,
                                       .heights = {.full = 11, .compact = 7}};
