/* Groups captured packets by the request that they belong to.  See packet_capture.h. */
#include "lab/pictures/http/packet_capture.h"

#include <assert.h>

#include "lab/app/numbers/figures.h"
#include "lab/tui/ui/chart.h"
#include "sim/net/http.h"
#include "sim/net/protocol.h"
#include "sim/net/tls.h"

static struct captured_request *find_latest_request(struct captured_requests *requests,
                                                    handle connection)
{
    for (int i = requests->count; i-- > 0;)
        if (requests->list[i].connection == connection)
            return &requests->list[i];
    return NULL;
}

/* Returns NULL if the list is full.  The connection's earlier requests then get no more packets. */
static struct captured_request *begin_captured_request(struct captured_requests *requests,
                                                       handle connection, uint64_t time_ns)
{
    for (int i = 0; i < requests->count; i++)
        if (requests->list[i].connection == connection)
            requests->list[i].connection = 0;
    if (requests->count == CAPTURED_MAX_REQUESTS)
        return NULL;
    if (requests->count == 0)
        requests->start_ns = time_ns;
    requests->list[requests->count].connection = connection;
    return &requests->list[requests->count++];
}

/* The packet's times are on the world's clock.  A packet without a name only ends a response. */
static void add_packet_to_request(struct captured_requests *requests,
                                  struct captured_request *request, struct captured_packet packet)
{
    packet.sent_ns -= requests->start_ns;
    packet.arrival_ns = packet.lost ? packet.sent_ns : packet.arrival_ns - requests->start_ns;
    if (!requests->round_trip_ns)
        requests->round_trip_ns = 2 * (packet.arrival_ns - packet.sent_ns);
    if (packet.phase == PHASE_REQUEST && packet.from_client && !packet.is_ack)
        request->has_request = true;
    if (packet.name && request->count < CAPTURED_MAX_PACKETS)
        request->packets[request->count++] = packet;
}

static bool is_application_message_type(uint16_t type)
{
    return type != 0 && type >> PROTOCOL_SHIFT != PROTOCOL_TLS && type != HTTP_PREFACE &&
           type != HTTP_SETTINGS_ACK;
}

static const char *get_message_name(const struct frame_context *frame, uint16_t type,
                                    unsigned http_status)
{
    const struct message_row *row = message_row_of(&(struct message){.type = type});
    if (type == HTTP_RESPONSE)
        return http_status == 200 ? "200 OK" : SAY("response", "응답");
    return row && row->name[0] ? row->name : SAY("data", "데이터");
}

/* --- TCP -------------------------------------------------------------------------------------- */

/* Returns whether a segment without data is the ACK that completes a handshake or a close. */
static bool is_final_ack(const struct captured_request *request, const struct wire_segment *wire)
{
    assert(request->count > 1);
    const struct captured_packet *last = &request->packets[request->count - 1];
    return !last->is_ack && !last->lost && last->from_client != wire->opener &&
           ((last->phase == PHASE_TCP && wire->opener) ||
            (last->phase == PHASE_CLOSE && last[-1].phase == PHASE_CLOSE));
}

static void add_tcp_segment(const struct frame_context *frame, struct captured_requests *requests,
                            const struct ladder_segment *segment)
{
    const struct wire_segment *wire = &segment->wire;
    struct captured_request *request = find_latest_request(requests, wire->connection);
    uint16_t type = segment->message_type;
    bool is_new = wire->opener && !wire->again;
    bool is_payload = is_application_message_type(type);
    if (is_new && ((wire->flags & WIRE_SYN) ||
                   (is_payload && segment->begins && (!request || request->has_request))))
        request = begin_captured_request(requests, wire->connection, wire->time_ns);
    if (!request)
        return;
    struct captured_packet packet = {.sent_ns = wire->time_ns,
                                     .arrival_ns = segment->settled_ns ? segment->settled_ns
                                                                       : wire->arrival_ns,
                                     .from_client = wire->opener,
                                     .lost = ladder_segment_is_lost(segment)};
    if (wire->flags & WIRE_SYN) {
        packet.name = wire->opener ? "SYN" : "SYN-ACK";
    } else if (is_payload) {
        packet.phase = PHASE_REQUEST;
        packet.name = segment->begins ? get_message_name(frame, type, segment->http_status) : NULL;
        if (!wire->opener && segment->ends && !packet.lost)
            request->end_ns = packet.arrival_ns - requests->start_ns;
        if (type == HTTP_RESPONSE)
            request->server_closes = (segment->message_flags & HTTP_FLAG_CLOSE) != 0;
    } else if (type >= TLS_CLIENT_HELLO && type <= TLS_SERVER_FINISHED && segment->begins) {
        packet.phase = PHASE_TLS;
        packet.name = get_message_name(frame, type, 0);
    } else if (!wire->length && !(wire->flags & (WIRE_FIN | WIRE_RST)) && request->count > 1 &&
               is_final_ack(request, wire)) {
        packet.phase = request->packets[request->count - 1].phase;
        packet.name = "ACK";
        packet.is_ack = true;
    } else if (wire->length && (packet.lost || wire->again) && request->count > 0 &&
               !(wire->opener && request->end_ns)) {
        /* TCP delivers in order, so even a lost session ticket holds back the response. */
        packet.phase = request->packets[request->count - 1].phase;
        packet.name = get_message_name(frame, type, 0);
        if (request->end_ns && type && !packet.lost)
            request->end_ns = packet.arrival_ns - requests->start_ns;
    } else if (packet.lost && !(wire->flags & (WIRE_FIN | WIRE_RST)) && request->count > 0) {
        packet.phase = request->packets[request->count - 1].phase;
        packet.name = type ? get_message_name(frame, type, 0) : "ACK";
        packet.is_ack = true;
    }
    add_packet_to_request(requests, request, packet);
    if (wire->flags & (WIRE_FIN | WIRE_RST)) {
        packet.phase = PHASE_CLOSE;
        packet.name = wire->flags & WIRE_RST ? "RST" : "FIN";
        add_packet_to_request(requests, request, packet);
    }
}

/* --- QUIC ------------------------------------------------------------------------------------- */

static void add_quic_datagram(const struct frame_context *frame, struct captured_requests *requests,
                              const struct wire_datagram *datagram)
{
    struct captured_request *request = find_latest_request(requests, datagram->connection);
    uint16_t type = datagram->message.type;
    bool is_data = datagram->type == DATAGRAM_DATA;
    if (is_data && !is_application_message_type(type))
        return;
    /* Until the response has been sent, further packets from the client can only be
     * retransmissions. */
    if (datagram->opener && (is_data || datagram->type == DATAGRAM_INITIAL) &&
        (!request || request->end_ns))
        request = begin_captured_request(requests, datagram->connection, datagram->time_ns);
    if (!request || request->count == CAPTURED_MAX_PACKETS)
        return;
    struct captured_packet packet = {.name = datagram->opener ? "Initial" : "Handshake",
                                     .sent_ns = datagram->time_ns,
                                     .arrival_ns = datagram->arrival_ns,
                                     .phase = PHASE_QUIC,
                                     .from_client = datagram->opener,
                                     .lost = datagram->arrival_ns == 0};
    request->is_quic = true;
    if (datagram->type == DATAGRAM_CLOSE) {
        packet.phase = PHASE_CLOSE;
        packet.name = "CLOSE";
    } else if (datagram->type == DATAGRAM_ACK) {
        packet.phase = PHASE_REQUEST;
        packet.name = "ACK";
        packet.is_ack = true;
    } else if (is_data) {
        bool is_continuation = !datagram->opener && request->end_ns;
        packet.phase = PHASE_REQUEST;
        packet.name =
            is_continuation ? NULL : get_message_name(frame, type, datagram->message.http.status);
        if (!datagram->opener && !packet.lost)
            request->end_ns = datagram->arrival_ns - requests->start_ns;
    }
    add_packet_to_request(requests, request, packet);
}

void read_captured_requests(const struct frame_context *frame, unsigned side,
                            const struct endpoints *endpoints, struct captured_requests *requests)
{
    /* A capture with only QUIC datagrams has no scene, so endpoints_capture() would omit it. */
    const struct ladder_side *capture =
        frame->recorded ? frame->capture : endpoints_capture(frame, side);
    uint32_t client = endpoints->client->id;
    memset(requests, 0, sizeof *requests);
    for (uint32_t i = 0; capture && i < capture->record.datagram_count; i++) {
        const struct wire_datagram *datagram = &capture->record.datagrams[i];
        if ((datagram->opener ? datagram->from : datagram->to) == client)
            add_quic_datagram(frame, requests, datagram);
    }
    bool is_quic = requests->count > 0;
    for (uint32_t i = 0; capture && !is_quic && i < capture->record.count; i++) {
        const struct ladder_segment *segment = ladder_at(&capture->record, i);
        if ((segment->wire.opener ? segment->wire.from : segment->wire.to) == client)
            add_tcp_segment(frame, requests, segment);
    }
    if (requests->count > 0 && endpoints->snapshot->now_ns > requests->start_ns)
        requests->now_ns = endpoints->snapshot->now_ns - requests->start_ns;
}

const char *format_packet_capture_time(struct frame_context *frame, uint64_t time_ns)
{
    uint64_t tenths = time_ns / (MS_NS / 10), ms = time_ns / MS_NS;
    if (ms >= 10000)
        return frame_context_age(frame, time_ns);
    if (ms < 20 && tenths % 10 != 0)
        return frame_context_print(frame, "%d.%d ms", (int)ms, (int)(tenths % 10));
    return frame_context_print(
        frame, "%s ms", frame_context_count(frame, (int64_t)(ms >= 1000 ? ms / 10 * 10 : ms)));
}

uint64_t packet_capture_round_time(uint64_t time_ns)
{
    const struct value time = {.unit = UNIT_DURATION, .number = (int64_t)time_ns};
    return (uint64_t)figures_round_time(0, time).number;
}

void packet_capture_draw_axis(struct frame_context *frame, struct canvas *canvas, struct rect line,
                              uint64_t axis_ns)
{
    enum { TICK_COLUMNS = 13 };
    uint64_t ticks = (uint64_t)ui_max(2, line.columns / TICK_COLUMNS);
    uint64_t step_ns = (uint64_t)ui_round_up((int64_t)(axis_ns / ticks * 19 / 20));
    if (line.row >= canvas->rows || step_ns < MS_NS / 10)
        return;

    if (line.row + 1 < canvas->rows)
        ui_repeat(canvas, line.row++, line.column, line.columns, STYLE_LINE, "─");
    for (uint64_t time_ns = 0; time_ns <= axis_ns; time_ns += step_ns) {
        const char *label = format_packet_capture_time(frame, time_ns);
        int offset = (int)((time_ns * (uint64_t)line.columns + axis_ns / 2) / axis_ns);
        int column = line.column + ui_max(0, offset - ui_width(label) / 2);
        shape_write_if_blank(canvas, line.row, ui_min(column, canvas->columns - ui_width(label)),
                             STYLE_MUTED, label);
    }
}

enum style get_request_phase_style(enum request_phase phase)
{
    return phase == PHASE_REQUEST ? STYLE_FLOW
           : phase == PHASE_CLOSE ? STYLE_MUTED
           : phase == PHASE_TLS   ? STYLE_WARN_SOFT
                                  : STYLE_WARN;
}

struct bar_style request_phase_get_bar_style(enum request_phase phase)
{
    static const char *const glyphs[] = {[PHASE_TCP] = "▒",
                                         [PHASE_TLS] = "░",
                                         [PHASE_QUIC] = "▒",
                                         [PHASE_REQUEST] = "█",
                                         [PHASE_CLOSE] = "▒"};
    const enum style style = get_request_phase_style(phase);
    return (struct bar_style){style, STYLE_BASE, style, glyphs[phase]};
}

bool captured_request_has_handshake(const struct captured_request *request)
{
    return request->count > 0 && request->packets[0].phase < PHASE_REQUEST;
}

const struct captured_packet *captured_request_find_close(const struct captured_request *request)
{
    for (int i = 0; i < request->count; i++)
        if (request->packets[i].phase == PHASE_CLOSE)
            return &request->packets[i];
    return NULL;
}
