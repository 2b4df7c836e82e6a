/*
 * `view: tcp-close` shows the packets that close a client's first connection, numbered as the steps
 * of the 4-way handshake, between the states of the two sockets.
 */
#include "lab/pictures/http/packet_capture.h"
#include "sim/net/tcp/tcp_state.h"

enum {
    CLOSE_MAX_PACKETS = 8,
    CLOSE_STEPS = 4,
    CLOSE_MIN_COLUMNS = 34,
    CLOSE_WIDE_COLUMNS = 76,
    CLOSE_STATE_COLUMNS = 10
};

struct close_packet {
    const struct ladder_segment *segment;
    bool acknowledges_fin;
};

struct close_handshake {
    struct close_packet packets[CLOSE_MAX_PACKETS];
    int count;
};

static struct close_handshake read_close_handshake(const struct ladder_side *capture,
                                                   uint32_t client)
{
    struct close_handshake handshake = {.count = 0};
    handle connection = 0;
    uint32_t fin_end[2] = {0, 0}; /* Each side's sequence number after its FIN, by `opener`. */
    bool is_acknowledged[2] = {false, false};
    for (uint32_t i = 0; capture && i < capture->record.count; i++) {
        const struct ladder_segment *segment = ladder_at(&capture->record, i);
        const struct wire_segment *wire = &segment->wire;
        bool is_fin = (wire->flags & WIRE_FIN) != 0, peer = !wire->opener;
        if (!connection && is_fin && (wire->opener ? wire->from : wire->to) == client)
            connection = wire->connection;
        if (!connection || wire->connection != connection || handshake.count == CLOSE_MAX_PACKETS)
            continue;
        bool acknowledges = fin_end[peer] && wire->ack == fin_end[peer] && !is_acknowledged[peer];
        if (acknowledges && !ladder_segment_is_lost(segment))
            is_acknowledged[peer] = true;
        if (is_fin)
            fin_end[wire->opener] = wire->seq + wire->length + 1;
        if (is_fin || acknowledges || (wire->flags & WIRE_RST))
            handshake.packets[handshake.count++] = (struct close_packet){segment, acknowledges};
    }
    return handshake;
}

static const char *get_close_packet_label(struct frame_context *frame,
                                          const struct close_packet *packet, bool closed_first,
                                          int columns)
{
    const struct wire_segment *wire = &packet->segment->wire;
    const char *ack = closed_first ? "4. ACK" : "2. ACK", *fin = closed_first ? "1. FIN" : "3. FIN";
    if (wire->flags & WIRE_RST)
        return "RST";
    if (!(wire->flags & WIRE_FIN))
        return ack;
    if (packet->acknowledges_fin)
        return UI_FIT(columns, PRINT("%s + %s in one packet", "%s + %s (패킷 하나)", ack, fin),
                      frame_context_print(frame, "%s + %s", ack, fin), "ACK+FIN");
    if (wire->again)
        return UI_FIT(columns, PRINT("%s, resent", "%s 재전송", fin), fin);
    if (packet->segment->http_status)
        return UI_FIT(columns, PRINT("%s, with the response", "%s (응답과 함께)", fin), fin);
    return fin;
}

/* Returns the state in which a packet leaves one of the sockets, or `previous` if it has not
 * reached that socket. */
static unsigned get_socket_state_after(const struct ladder_segment *segment, bool is_client,
                                       unsigned previous)
{
    if (segment->wire.opener == is_client)
        return segment->wire.from_state;
    if (segment->fate != WIRE_ARRIVED)
        return previous;
    /* The capture has the state after the program's reaction. A program that closes at once has
     * already passed through CLOSE_WAIT, and its own FIN then shows LAST_ACK. */
    if (previous == TCP_ESTABLISHED && segment->to_state == TCP_LAST_ACK)
        return TCP_CLOSE_WAIT;
    return segment->to_state;
}

/* The names are those of netstat. */
static const char *get_socket_state_label(struct frame_context *frame, unsigned state, int columns)
{
    static const char *const names[] = {
        [TCP_CLOSED] = "CLOSED",         [TCP_SYN_SENT] = "SYN_SENT",
        [TCP_SYN_RECEIVED] = "SYN_RECV", [TCP_ESTABLISHED] = "ESTABLISHED",
        [TCP_FIN_WAIT_1] = "FIN_WAIT1",  [TCP_FIN_WAIT_2] = "FIN_WAIT2",
        [TCP_CLOSING] = "CLOSING",       [TCP_CLOSE_WAIT] = "CLOSE_WAIT",
        [TCP_LAST_ACK] = "LAST_ACK"};
    if (state != TCP_TIME_WAIT)
        return UI_FIT(columns, names[state]);
    return UI_FIT(columns,
                  PRINT(UI_WARN_BOLD("TIME_WAIT") " for %s", "%s간 " UI_WARN_BOLD("TIME_WAIT"),
                        frame_context_age(frame, LADDER_TIME_WAIT_NS)),
                  UI_WARN_BOLD("TIME_WAIT"));
}

static void draw_close_packet(struct frame_context *frame, struct canvas *canvas, struct rect line,
                              const struct close_packet *packet, bool closed_first, uint64_t now_ns)
{
    const struct wire_segment *wire = &packet->segment->wire;
    struct captured_packet arrow = {
        .name = get_close_packet_label(frame, packet, closed_first, line.columns - 3),
        .sent_ns = wire->time_ns,
        .arrival_ns = wire->arrival_ns,
        .phase = PHASE_CLOSE,
        .from_client = wire->opener,
        .lost = ladder_segment_is_lost(packet->segment)};
    packet_ladder_draw_packet(canvas, line, &arrow, now_ns);
}

static void draw_tcp_close(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct endpoints endpoints;
    if (frame->unanswered || canvas->rows < CLOSE_STEPS || canvas->columns < CLOSE_MIN_COLUMNS ||
        !endpoints_find(frame->looks[side], &endpoints)) {
        picture_time_wait.draw(frame, side, canvas);
        return;
    }
    struct close_handshake handshake =
        read_close_handshake(endpoints_capture(frame, side), endpoints.client->id);
    int margin = canvas->columns >= CLOSE_WIDE_COLUMNS ? canvas->columns / 4 : CLOSE_STATE_COLUMNS;
    int left = margin + 1, right = canvas->columns - margin - 2;
    int count = ui_max(handshake.count, CLOSE_STEPS), step = canvas->rows > 2 * count ? 2 : 1;
    ui_text(canvas, 0, left - 1, 0, STYLE_STRONG, SAY("app", "앱"));
    ui_text(canvas, 0, right - 2, 0, STYLE_STRONG, SAY("server", "서버"));
    for (int row = 1; row < ui_min(canvas->rows, count * step + 1); row++) {
        ui_text(canvas, row, left, 0, STYLE_LINE, "│");
        ui_text(canvas, row, right, 0, STYLE_LINE, "│");
    }
    unsigned client = TCP_ESTABLISHED, server = TCP_ESTABLISHED;
    int first = ui_max(0, handshake.count + 1 - canvas->rows);
    for (int i = first; i < handshake.count; i++) {
        const struct close_packet *packet = &handshake.packets[i];
        int row = (i - first + 1) * step;
        draw_close_packet(frame, canvas, (struct rect){row, left + 1, 1, right - left - 1}, packet,
                          packet->segment->wire.opener == handshake.packets[0].segment->wire.opener,
                          endpoints.snapshot->now_ns);
        unsigned next_client = get_socket_state_after(packet->segment, true, client);
        unsigned next_server = get_socket_state_after(packet->segment, false, server);
        if (next_client != client)
            ui_right(canvas, row, margin, STYLE_TEXT,
                     get_socket_state_label(frame, next_client, margin));
        if (next_server != server)
            ui_text(canvas, row, right + 2, 0, STYLE_TEXT,
                    get_socket_state_label(frame, next_server, margin));
        client = next_client;
        server = next_server;
    }
}

const struct picture picture_tcp_close = {.name = "tcp-close",
                                          .draw = draw_tcp_close,
                                          .required_records = RECORDS_WIRE,
                                          .has_time_axis = true,
                                          .heights = {.full = 9, .compact = 6}};
