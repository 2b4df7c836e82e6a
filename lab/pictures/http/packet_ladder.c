/*
 * Draws `view: ladder` in Explore: the packets of one request, with those that travel together as
 * one arrow. With few rows, the reply is drawn beside what it answers, so a row is a round trip.
 */
#include <assert.h>

#include "lab/pictures/http/packet_capture.h"
#include "lab/pictures/explore.h"
#include "sim/net/tls.h"

enum {
    PACKET_LADDER_MIN_COLUMNS = 34,
    PACKET_LADDER_WIDE_COLUMNS = 66, /* From this width on, the margins hold names and phases. */
    PACKET_LADDER_MAX_COLUMNS = 100,
    PACKET_LADDER_CLOSE_FLIGHTS = 2, /* Each side sends a FIN. */
    PACKET_LADDER_TIME_COLUMNS = 8,
    PACKET_LADDER_PHASE_COLUMNS = 15
};

struct flight {
    const char *names;
    struct captured_packet last; /* The last packet is the one that the flight is sent for. */
};

struct packet_ladder {
    struct flight list[CAPTURED_MAX_PACKETS];
    int count;
    uint64_t now_ns;
};

static struct packet_ladder group_packets_into_flights(struct frame_context *frame,
                                                       const struct captured_request *request,
                                                       uint64_t now_ns,
                                                       enum request_phase last_phase)
{
    assert(request->count <= CAPTURED_MAX_PACKETS);
    struct packet_ladder flights = {.now_ns = now_ns};
    for (int i = 0; i < request->count; i++) {
        const struct captured_packet *packet = &request->packets[i];
        struct flight *flight = flights.count ? &flights.list[flights.count - 1] : NULL;
        if (packet->phase > last_phase || packet->sent_ns > now_ns)
            continue;
        if (!flight || flight->last.from_client != packet->from_client || flight->last.lost ||
            packet->lost || packet->sent_ns >= flight->last.arrival_ns) {
            flights.list[flights.count++] = (struct flight){packet->name, *packet};
            continue;
        }
        flight->names = frame_context_print(frame, "%s, %s", flight->names, packet->name);
        if (packet->phase != PHASE_CLOSE)
            flight->last = *packet;
    }
    return flights;
}

static const char *get_phase_name(const struct frame_context *frame, enum request_phase phase)
{
    switch (phase) {
    case PHASE_TCP:
        return SAY("TCP handshake", "TCP 핸드셰이크");
    case PHASE_TLS:
        return SAY("TLS handshake", "TLS 핸드셰이크");
    case PHASE_QUIC:
        return SAY("QUIC handshake", "QUIC 핸드셰이크");
    case PHASE_REQUEST:
        return SAY("request", "요청");
    default:
        return SAY("close", "커넥션 종료");
    }
}

/* A flight in transit ends in a dot, and the rest of its path is dashed. */
static void draw_flight_arrow(struct canvas *canvas, struct rect line, const struct flight *flight,
                              uint64_t now_ns, bool leftward)
{
    const struct captured_packet *packet = &flight->last;
    enum style style = packet->lost ? STYLE_BAD : get_request_phase_style(packet->phase);
    int last = line.columns - 1, head = last;
    if (now_ns < packet->arrival_ns)
        head = (int)((now_ns - packet->sent_ns) * (uint64_t)last /
                     (packet->arrival_ns - packet->sent_ns));
    const char *name = UI_FIT(last, flight->names, packet->name);
    const char *tip = packet->lost ? "×" : head < last ? "●" : leftward ? "◀" : "▶";
    int width = ui_width(name), gap = width > 0 && width + 4 <= last;
    int start = line.column + leftward + (last - width) / 2;
    for (int i = 0; i <= last; i++) {
        int column = line.column + (leftward ? last - i : i);
        const char *glyph = i == head ? tip : i > head || packet->lost ? "╌" : "─";
        if (column < start - gap || column >= start + width + gap)
            ui_text(canvas, line.row, column, 0, i > head ? STYLE_RAISED : style, glyph);
    }
    ui_text(canvas, line.row, start, 0, STYLE_STRONG, name);
}

void packet_ladder_draw_packet(struct canvas *canvas, struct rect line,
                               const struct captured_packet *packet, uint64_t now_ns)
{
    draw_flight_arrow(canvas, line, &(struct flight){packet->name, *packet}, now_ns,
                      !packet->from_client);
}

/* Writes when the client sent or received the flight, ending before the column `end`. */
static void draw_flight_time(struct frame_context *frame, struct canvas *canvas, int row, int end,
                             const struct flight *flight, uint64_t now_ns)
{
    const struct captured_packet *packet = &flight->last;
    bool is_response = !packet->from_client && packet->phase == PHASE_REQUEST;
    uint64_t time_ns = packet->from_client ? packet->sent_ns : packet->arrival_ns;
    if (time_ns <= now_ns && (packet->from_client || !packet->lost))
        ui_right(canvas, row, end, is_response ? STYLE_STRONG : STYLE_MUTED,
                 format_packet_capture_time(frame, time_ns));
}

static void draw_phase_name(struct frame_context *frame, struct canvas *canvas, int row, int column,
                            enum request_phase phase)
{
    ui_text(canvas, row, column, 0, get_request_phase_style(phase),
            UI_FIT(canvas->columns - column, get_phase_name(frame, phase)));
}

/* --- One round trip in each row --------------------------------------------------------------- */

struct round_trips {
    const struct flight *sent[CAPTURED_MAX_PACKETS], *received[CAPTURED_MAX_PACKETS];
    int count;
};

/* If there are too many rows, those of the close are dropped first, and then the oldest. */
static int pair_flights_into_round_trips(const struct packet_ladder *flights, int max_rows,
                                         struct round_trips *trips)
{
    *trips = (struct round_trips){.count = 0};
    for (int i = 0; i < flights->count; i++) {
        const struct flight *flight = &flights->list[i];
        if (flight->last.from_client || trips->count == 0 || trips->received[trips->count - 1]) {
            if (flight->last.phase == PHASE_CLOSE && trips->count >= max_rows)
                break;
            trips->count++;
        }
        (flight->last.from_client ? trips->sent : trips->received)[trips->count - 1] = flight;
    }
    return ui_max(0, trips->count - max_rows);
}

static void draw_one_round_trip_per_row(struct frame_context *frame,
                                        const struct packet_ladder *flights, struct canvas *canvas)
{
    const char *app = SAY("app", "앱"), *server = SAY("server", "서버");
    int columns = ui_min(canvas->columns, PACKET_LADDER_MAX_COLUMNS + PACKET_LADDER_PHASE_COLUMNS);
    bool wide = columns >= PACKET_LADDER_WIDE_COLUMNS, has_phases = columns >= 76;
    /* A wide picture has the names in its first row, between the arrows. */
    int top = !wide, edge = wide ? 5 : 1, center = wide ? 8 : 1;
    int left = columns >= 96 ? PACKET_LADDER_TIME_COLUMNS : 0;
    int end = columns - (has_phases ? PACKET_LADDER_PHASE_COLUMNS + 2 : 0);
    int arrow = (end - left - PACKET_LADDER_TIME_COLUMNS - 2 * edge - center) / 2;
    int middle = left + edge + arrow, right = middle + center + arrow;
    struct round_trips trips;
    int first = pair_flights_into_round_trips(flights, canvas->rows - top, &trips);
    ui_center(canvas, 0, left, wide ? edge : ui_width(app), STYLE_STRONG, app);
    ui_center(canvas, 0, middle + center / 2 - 3, 7, STYLE_STRONG, server);
    ui_center(canvas, 0, right - !wide, wide ? edge : ui_width(app), STYLE_STRONG, app);
    for (int row = 1; row < ui_max(trips.count - first + top, ui_min(canvas->rows, 3)); row++) {
        ui_text(canvas, row, left + edge / 2, 0, STYLE_LINE, "│");
        ui_text(canvas, row, middle + center / 2, 0, STYLE_LINE, "│");
        ui_text(canvas, row, right + edge / 2, 0, STYLE_LINE, "│");
    }
    for (int i = first; i < trips.count; i++) {
        const struct flight *sent = trips.sent[i], *received = trips.received[i];
        int row = top + i - first;
        /* Below the names, the arrows reach from one lifeline to the next. */
        int inset = row > 0 ? edge / 2 : 0, before = row > 0 ? center / 2 : 0;
        int after = row > 0 ? (center - 1) / 2 : 0;
        if (sent)
            draw_flight_arrow(canvas,
                              (struct rect){row, left + edge - inset, 1, arrow + inset + before},
                              sent, flights->now_ns, false);
        if (received)
            draw_flight_arrow(canvas,
                              (struct rect){row, middle + center - after, 1, arrow + after + inset},
                              received, flights->now_ns, false);
        if (sent && left)
            draw_flight_time(frame, canvas, row, left, sent, flights->now_ns);
        if (received || !left)
            draw_flight_time(frame, canvas, row, end, received ? received : sent, flights->now_ns);
        enum request_phase phase = (sent ? sent : received)->last.phase;
        const struct flight *above = i == first ? NULL : trips.sent[i - 1];
        if (has_phases && (!above || above->last.phase != phase))
            draw_phase_name(frame, canvas, row, end + 2, phase);
    }
}

void packet_ladder_draw_handshake(struct frame_context *frame,
                                  const struct captured_request *request, uint64_t now_ns,
                                  struct canvas *canvas)
{
    struct packet_ladder flights = group_packets_into_flights(frame, request, now_ns, PHASE_QUIC);
    draw_one_round_trip_per_row(frame, &flights, canvas);
}

/* --- One flight in each row ------------------------------------------------------------------- */

/* Returns the flights of a request up to its second FIN, so that the layout is known before they
 * have been sent. */
static int count_expected_flights(const struct endpoints *endpoints)
{
    uint64_t tls = look_setting(endpoints->snapshot, endpoints->client, "tls");
    return 6 + (tls == TLS_1_2 ? 4 : tls == TLS_1_3 ? 2 : 0);
}

static void draw_one_flight_per_row(struct frame_context *frame, const struct endpoints *endpoints,
                                    struct packet_ladder *flights, struct canvas *canvas)
{
    int top = count_expected_flights(endpoints) < canvas->rows, rows = canvas->rows - top;
    bool wide = canvas->columns >= PACKET_LADDER_WIDE_COLUMNS;
    int margin = wide ? ui_max(canvas->columns / 5, PACKET_LADDER_PHASE_COLUMNS + 9) : 0;
    int left = wide ? margin : PACKET_LADDER_TIME_COLUMNS + 1, right = canvas->columns - 1 - margin;
    const char *app = SAY("app", "앱"), *server = SAY("server", "서버");
    while (flights->count > rows && flights->list[flights->count - 1].last.phase == PHASE_CLOSE)
        flights->count--;
    for (int row = top; row < canvas->rows; row++) {
        ui_text(canvas, row, left, 0, STYLE_LINE, "│");
        ui_text(canvas, row, right, 0, STYLE_LINE, "│");
    }
    if (top) {
        ui_text(canvas, 0, left - 1, 0, STYLE_STRONG, app);
        ui_right(canvas, 0, wide ? right + 3 : canvas->columns, STYLE_STRONG, server);
    } else if (wide) {
        ui_right(canvas, 0, left - PACKET_LADDER_TIME_COLUMNS - 2, STYLE_STRONG, app);
        ui_text(canvas, 0, right + 2, 0, STYLE_STRONG, server);
    }
    for (int first = ui_max(0, flights->count - rows), i = first; i < flights->count; i++) {
        const struct flight *flight = &flights->list[i];
        int row = top + i - first;
        draw_flight_arrow(canvas, (struct rect){row, left + 1, 1, right - left - 1}, flight,
                          flights->now_ns, !flight->last.from_client);
        draw_flight_time(frame, canvas, row, left - 1, flight, flights->now_ns);
        if (wide && (i == first || flight[-1].last.phase != flight->last.phase))
            draw_phase_name(frame, canvas, row, right + 2 + (row == 0 ? ui_width(server) + 2 : 0),
                            flight->last.phase);
    }
}

bool packet_ladder_draw_first_request(struct frame_context *frame, struct canvas *canvas)
{
    struct endpoints endpoints;
    struct captured_requests requests;
    if (canvas->rows < 3 || canvas->columns < PACKET_LADDER_MIN_COLUMNS ||
        !endpoints_find(frame->looks[0], &endpoints))
        return false;
    read_captured_requests(frame, 0, &endpoints, &requests);
    struct packet_ladder flights =
        group_packets_into_flights(frame, &requests.list[0], requests.now_ns, PHASE_CLOSE);
    /* Arrows in both directions are easier to read, so they are used if the response fits. */
    if (canvas->rows >= count_expected_flights(&endpoints) - PACKET_LADDER_CLOSE_FLIGHTS)
        draw_one_flight_per_row(frame, &endpoints, &flights, canvas);
    else
        draw_one_round_trip_per_row(frame, &flights, canvas);
    return true;
}
