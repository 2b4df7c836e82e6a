/* Reads a client's first requests from the captured TCP segments and QUIC datagrams. */
#ifndef LAB_PICTURES_HTTP_PACKET_CAPTURE_H
#define LAB_PICTURES_HTTP_PACKET_CAPTURE_H

#include "lab/pictures/shapes.h"

#define CAPTURED_MAX_REQUESTS 5
#define CAPTURED_MAX_PACKETS  24

enum request_phase { PHASE_TCP, PHASE_TLS, PHASE_QUIC, PHASE_REQUEST, PHASE_CLOSE };

struct captured_packet {
    const char *name;
    uint64_t sent_ns, arrival_ns;
    enum request_phase phase;
    bool from_client, lost;
    bool is_ack; /* Nothing waits for it, so its loss delays nothing. */
};

/* Times count from the first packet of the first request.  Acknowledgements of data, session
 * tickets and further pieces of a message are left out, unless they were lost. */
struct captured_request {
    struct captured_packet packets[CAPTURED_MAX_PACKETS];
    int count;
    handle connection;
    uint64_t
        end_ns; /* When the response arrives, which may be in the future; 0 if none was sent. */
    bool is_quic, has_request;
    bool server_closes; /* The response has `Connection: close`. */
};

struct captured_requests {
    struct captured_request list[CAPTURED_MAX_REQUESTS];
    int count;
    uint64_t start_ns; /* The time of the first packet on the world's clock. */
    uint64_t now_ns;
    uint64_t round_trip_ns;
};

void read_captured_requests(const struct frame_context *frame, unsigned side,
                            const struct endpoints *endpoints, struct captured_requests *requests);
bool captured_request_has_handshake(const struct captured_request *request);
/* Returns the first packet that closes the request's connection, or NULL. */
const struct captured_packet *captured_request_find_close(const struct captured_request *request);
/* Formats a time with three significant digits at most: "0.5 ms", "1,200 ms". */
const char *format_packet_capture_time(struct frame_context *frame, uint64_t time_ns);
/* Rounds a time as the table does, which may show the same figure. */
uint64_t packet_capture_round_time(uint64_t time_ns);
/* Draws an axis from 0 to `axis_ns` along `line`. The labels take the next row if there is one. */
void packet_capture_draw_axis(struct frame_context *frame, struct canvas *canvas, struct rect line,
                              uint64_t axis_ns);
enum style get_request_phase_style(enum request_phase phase);
struct bar_style request_phase_get_bar_style(enum request_phase phase);

/* Draws one packet as an arrow along `line`, on whose left the client is. */
void packet_ladder_draw_packet(struct canvas *canvas, struct rect line,
                               const struct captured_packet *packet, uint64_t now_ns);
/* Draws the packets that open a request's connection, with one round trip in each row. */
void packet_ladder_draw_handshake(struct frame_context *frame,
                                  const struct captured_request *request, uint64_t now_ns,
                                  struct canvas *canvas);

#endif
