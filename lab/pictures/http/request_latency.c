/* `view: stairs` shows the latest requests of an app as bars, split into handshake and request. */
#include <stdio.h>

#include "lab/pictures/endpoints.h"

#define MAX_REQUESTS  7
#define LABEL_COLUMNS 8
#define VALUE_COLUMNS 7

struct request {
    handle connection;
    uint64_t start_ns, sent_ns, end_ns; /* A time that has not come yet is 0. */
};

/* A ring of the latest requests. */
struct requests {
    struct request ring[MAX_REQUESTS];
    int count;
    uint64_t round_trip_ns;
};

static struct request *add_request(struct requests *requests, const struct wire_segment *wire)
{
    struct request *request = &requests->ring[requests->count++ % MAX_REQUESTS];
    *request = (struct request){.connection = wire->connection, .start_ns = wire->time_ns};
    return request;
}

static struct request *find_pending_request(struct requests *requests, handle connection)
{
    for (int i = 0; i < ui_min(requests->count, MAX_REQUESTS); i++)
        if (requests->ring[i].connection == connection && !requests->ring[i].end_ns)
            return &requests->ring[i];
    return NULL;
}

static struct requests read_requests(const struct ladder_side *capture)
{
    struct requests requests = {.count = 0};
    for (uint32_t i = 0; capture && i < capture->record.count; i++) {
        const struct ladder_segment *segment = ladder_at(&capture->record, i);
        const struct wire_segment *wire = &segment->wire;
        struct request *request = find_pending_request(&requests, wire->connection);
        if (!requests.round_trip_ns && wire->arrival_ns > wire->time_ns)
            requests.round_trip_ns = 2 * (wire->arrival_ns - wire->time_ns);
        if (wire->opener && !wire->again && (wire->flags & WIRE_SYN)) {
            add_request(&requests, wire);
        } else if (wire->opener && segment->begins) {
            request = request ? request : add_request(&requests, wire);
            request->sent_ns = request->sent_ns ? request->sent_ns : wire->time_ns;
        } else if (!wire->opener && segment->ends && request && segment->fate == WIRE_ARRIVED) {
            request->end_ns = segment->settled_ns;
        }
    }
    return requests;
}

/* The whole track represents two round trips, in every case that is compared. */
static int track_cells(const struct requests *requests, int track, uint64_t time_ns)
{
    uint64_t span_ns = 2 * requests->round_trip_ns;
    uint64_t cells = span_ns ? (time_ns * (uint64_t)track + span_ns / 2) / span_ns : 0;
    return cells < (uint64_t)track ? (int)cells : track;
}

static void draw_request(struct canvas *canvas, int row, const struct requests *requests, int index,
                         uint64_t now_ns)
{
    const struct request *request = &requests->ring[index % MAX_REQUESTS];
    /* The capture can be ahead of the snapshot, from which `now_ns` comes. */
    now_ns = now_ns > request->start_ns ? now_ns : request->start_ns;
    uint64_t end_ns = request->end_ns ? request->end_ns : now_ns;
    int column = canvas->columns < ENDPOINTS_MIN_COLUMNS ? 0 : LABEL_COLUMNS;
    int track = ui_max(0, canvas->columns - column - VALUE_COLUMNS);
    int handshake = track_cells(requests, track,
                                (request->sent_ns ? request->sent_ns : end_ns) - request->start_ns);
    int total = track_cells(requests, track, end_ns - request->start_ns);
    ui_regions_add(canvas, (struct rect){row, column, 1, handshake}, "handshake", NULL);
    ui_regions_add(canvas, (struct rect){row, column + handshake, 1, total - handshake}, "request",
                   NULL);
    if (column)
        ui_printf(canvas, row, 0, 0, STYLE_MUTED, "GET %d", index + 1);
    ui_repeat(canvas, row, column, handshake, STYLE_WARN, canvas->flat ? "▒" : "━");
    ui_repeat(canvas, row, column + handshake, total - handshake, STYLE_FLOW, "━");
    char value[24];
    snprintf(value, sizeof value, "%u ms", (unsigned)((end_ns - request->start_ns) / MS_NS));
    ui_text(canvas, row, column + total + 1, 0, request->end_ns ? STYLE_TEXT : STYLE_MUTED,
            UI_FIT(canvas->columns - column - total - 1, value));
}

static void draw_request_latency(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct endpoints endpoints;
    if (!endpoints_find_or_draw_map(frame, side, canvas, &endpoints))
        return;
    if (frame->unanswered) {
        endpoints_draw_question(frame, side, canvas, &endpoints,
                                SAY(UI_HIDDEN " ms per request", "요청당 " UI_HIDDEN " ms"));
        return;
    }
    struct requests requests = read_requests(endpoints_capture(frame, side));
    int rows = ui_min(ui_min(requests.count, MAX_REQUESTS), canvas->rows - 1);
    const char *legend =
        PRINT(UI_WARN("%s") " handshake   " UI_FLOW("━━") " request",
              UI_WARN("%s") " 핸드셰이크   " UI_FLOW("━━") " 요청", canvas->flat ? "▒▒" : "━━");
    if (canvas->columns >= LABEL_COLUMNS + ui_width(legend))
        ui_text(canvas, 0, LABEL_COLUMNS, 0, STYLE_MUTED, legend);
    else
        ui_text(canvas, 0, 0, 0, STYLE_MUTED,
                UI_FIT(canvas->columns, SAY(UI_WARN("handshake") " " UI_FLOW("request"),
                                            UI_WARN("핸드셰이크") " " UI_FLOW("요청"))));
    for (int i = 0; i < rows; i++)
        draw_request(canvas, 1 + i, &requests, requests.count - rows + i,
                     endpoints.snapshot->now_ns);
}

const struct picture picture_stairs = {
    .name = "stairs", .draw = draw_request_latency, .required_records = RECORDS_WIRE};
