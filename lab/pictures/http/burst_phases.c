/* Matches a burst's requests with their packets. See burst_phases.h. */
#include "lab/pictures/http/burst_phases.h"

#include "sim/engine/minmax.h"
#include "sim/net/http.h"
#include "sim/net/tls.h"

struct burst_source {
    const struct logged_burst *burst;
    const struct ladder_record *record; /* It may be NULL. */
    uint64_t now_ns;
    bool has_streams;
};

/* This is what a TCP segment and a QUIC datagram have in common. */
struct burst_packet {
    uint64_t connection, sent_ns, arrival_ns;
    uint64_t requests;      /* See ladder_get_request_bit(). */
    enum burst_phase phase; /* The handshake that it begins, or else BURST_SENT. */
    bool from_client, is_lost;
};

static uint32_t burst_count_packets(const struct burst_source *source)
{
    return source->record ? source->record->datagram_count + source->record->count : 0;
}

/* Returns false if the packet belongs to another client. */
static bool burst_read_packet(const struct burst_source *source, uint32_t index,
                              struct burst_packet *packet)
{
    const struct ladder_record *record = source->record;
    if (index < record->datagram_count) {
        const struct wire_datagram *datagram = &record->datagrams[index];
        *packet = (struct burst_packet){.connection = datagram->connection,
                                        .sent_ns = datagram->time_ns,
                                        .arrival_ns = datagram->arrival_ns,
                                        .requests = ladder_get_request_bit(&datagram->message),
                                        .phase = BURST_SENT,
                                        .from_client = datagram->opener,
                                        .is_lost = datagram->arrival_ns == 0};
        if (datagram->opener && datagram->type == DATAGRAM_INITIAL)
            packet->phase = BURST_QUIC;
        return (datagram->opener ? datagram->from : datagram->to) == source->burst->client;
    }

    const struct ladder_segment *segment = ladder_at(record, index - record->datagram_count);
    const struct wire_segment *wire = &segment->wire;
    *packet = (struct burst_packet){.connection = wire->connection,
                                    .sent_ns = wire->time_ns,
                                    .arrival_ns = wire->arrival_ns,
                                    .requests = segment->http_requests,
                                    .phase = BURST_SENT,
                                    .from_client = wire->opener,
                                    .is_lost = ladder_segment_is_lost(segment)};
    if (wire->opener && (wire->flags & WIRE_SYN))
        packet->phase = BURST_TCP;
    else if (segment->message_type == TLS_CLIENT_HELLO)
        packet->phase = BURST_TLS;
    return (wire->opener ? wire->from : wire->to) == source->burst->client;
}

static void burst_begin_phase(struct burst_row *row, enum burst_phase phase, uint64_t time_ns)
{
    time_ns = max_u64(time_ns, row->starts_ns[BURST_WAITING]);
    row->starts_ns[phase] = min_u64(row->starts_ns[phase], time_ns);
}

/* A response is blocked if it arrives while an earlier segment of its connection is missing. */
static bool burst_follows_gap(const struct burst_source *source, uint32_t index)
{
    const struct ladder_record *record = source->record;
    if (index < record->datagram_count)
        return false;

    index -= record->datagram_count;
    const struct wire_segment *response = &ladder_at(record, index)->wire;
    uint64_t missing_bytes = 0;
    for (uint32_t i = 0; i < index; i++) {
        const struct ladder_segment *segment = ladder_at(record, i);
        if (segment->wire.connection != response->connection || segment->wire.opener)
            continue;
        if (ladder_segment_is_lost(segment) && !segment->wire.again)
            missing_bytes += segment->wire.length;
        else if (!ladder_segment_is_lost(segment) && segment->wire.again)
            missing_bytes -= min_u64(missing_bytes, segment->wire.length);
    }
    return missing_bytes > 0;
}

/* Returns the request's connection. Before it is sent, that is the one which was opened last. */
static uint64_t burst_read_exchange(const struct burst_source *source, uint64_t number,
                                    struct burst_row *row)
{
    const uint64_t bit =
        ladder_get_request_bit(&(struct message){.type = HTTP_REQUEST, .http.number = number});
    uint64_t connection = 0;
    bool is_on_wire = false;
    struct burst_packet packet;

    for (uint32_t i = 0; i < burst_count_packets(source); i++) {
        if (!burst_read_packet(source, i, &packet) || packet.sent_ns > row->end_ns)
            continue;
        if (!is_on_wire && packet.phase != BURST_SENT)
            connection = packet.connection;
        if (!(packet.requests & bit) || packet.sent_ns < row->starts_ns[BURST_SENT])
            continue;

        if (!is_on_wire)
            connection = packet.connection;
        is_on_wire = true;
        if (packet.is_lost)
            burst_begin_phase(row, BURST_LOST, packet.sent_ns);
        else if (!packet.from_client && row->starts_ns[BURST_LOST] == TIME_NEVER &&
                 burst_follows_gap(source, i))
            burst_begin_phase(row, BURST_BLOCKED, packet.arrival_ns);
    }
    return connection;
}

/* Only the requests that a connection carries first have waited for its handshakes. */
static void burst_read_handshakes(const struct burst_source *source, uint64_t connection,
                                  struct burst_row *row)
{
    const uint64_t sent_ns = min_u64(row->starts_ns[BURST_SENT], row->end_ns);
    struct burst_row opened = *row;
    struct burst_packet packet;

    for (uint32_t i = 0; i < burst_count_packets(source); i++) {
        if (!burst_read_packet(source, i, &packet) || packet.connection != connection ||
            packet.sent_ns >= sent_ns || packet.sent_ns < source->burst->start_ns)
            continue;
        if (packet.requests)
            opened = *row;
        else if (packet.phase != BURST_SENT)
            burst_begin_phase(&opened, packet.phase, packet.sent_ns);
    }
    *row = opened;
}

/* The trace dates a request's start only when it succeeds. Until then, the row begins when the
 * request is certain to exist. */
static void burst_read_row(const struct burst_source *source, int index, struct burst_row *row)
{
    const struct logged_burst *burst = source->burst;
    const struct logged_request *request = &burst->requests[index];
    *row = (struct burst_row){.request = request, .end_ns = source->now_ns};
    for (int phase = 0; phase < BURST_PHASES; phase++)
        row->starts_ns[phase] = TIME_NEVER;
    if (request->has_ended)
        row->end_ns = request->end_ns;
    if (request->is_sent)
        row->starts_ns[BURST_SENT] = request->sent_ns;

    uint64_t due_ns = min_u64(row->starts_ns[BURST_SENT], row->end_ns);
    if (request->has_ended && !request->refusal)
        due_ns = request->end_ns - request->latency_ns;
    else if (burst->count)
        due_ns = min_u64(due_ns, burst->start_ns + burst->within_ns);
    row->starts_ns[BURST_WAITING] = due_ns;

    const uint64_t connection =
        burst_read_exchange(source, burst->earlier_count + 1 + (uint64_t)index, row);
    const bool is_next = index == 0 || request[-1].is_sent || request[-1].has_ended;
    if (request->is_sent || is_next || source->has_streams)
        burst_read_handshakes(source, connection, row);
}

bool burst_read_rows(const struct frame_context *frame, unsigned side, struct burst_rows *rows)
{
    const struct look *snapshot = frame->looks[side];
    const struct request_log *log = frame->requests;
    const struct ladder_side *capture = frame->capture;
    if (!frame->recorded) {
        log = request_log_of(frame->model, frame->variants[side]);
        capture = endpoints_capture(frame, side);
    }
    *rows = (struct burst_rows){.start_ns = snapshot->now_ns};
    if (!log || !log->burst.client)
        return log != NULL;

    const struct part *client = look_part_id(snapshot, log->burst.client);
    if (!client)
        return false;
    const struct burst_source source = {
        .burst = &log->burst,
        .record = capture ? &capture->record : NULL,
        .now_ns = snapshot->now_ns,
        .has_streams = http_has_streams((enum http_version)look_setting(snapshot, client, "http"))};
    const int64_t due = look_number(snapshot, client, "sent") - (int64_t)log->burst.earlier_count;

    for (; rows->count < due && rows->count < REQUEST_LOG_BURST; rows->count++) {
        struct burst_row *row = &rows->list[rows->count];
        burst_read_row(&source, rows->count, row);
        rows->is_multiplexed |= source.has_streams && row->starts_ns[BURST_SENT] < rows->end_ns;
        rows->start_ns = min_u64(rows->start_ns, row->starts_ns[BURST_WAITING]);
        rows->end_ns = max_u64(rows->end_ns, row->end_ns);
    }

    struct burst_packet packet;
    for (uint32_t i = 0; !rows->round_trip_ns && i < burst_count_packets(&source); i++)
        if (burst_read_packet(&source, i, &packet) && !packet.is_lost)
            rows->round_trip_ns = 2 * (packet.arrival_ns - packet.sent_ns);
    return true;
}
