/* Works out what each request of a burst was waiting for, from the trace and the packets. */
#ifndef LAB_PICTURES_HTTP_BURST_PHASES_H
#define LAB_PICTURES_HTTP_BURST_PHASES_H

#include "lab/app/history/request_log.h"
#include "lab/pictures/http/packet_capture.h"

/* A request passes through some of these phases, in this order. */
enum burst_phase {
    BURST_WAITING, /* It has no connection yet. */
    BURST_TCP,
    BURST_TLS,
    BURST_QUIC,
    BURST_SENT,
    BURST_LOST,    /* One of its own packets was lost. */
    BURST_BLOCKED, /* Its response has arrived, but TCP still lacks an earlier segment. */
    BURST_PHASES
};

/* All times are on the world's clock. */
struct burst_row {
    uint64_t starts_ns[BURST_PHASES]; /* A phase that did not occur has TIME_NEVER. */
    uint64_t end_ns;                  /* It is the present while the request is in flight. */
    const struct logged_request *request;
};

struct burst_rows {
    struct burst_row list[REQUEST_LOG_BURST];
    int count;
    uint64_t start_ns, end_ns;
    uint64_t round_trip_ns; /* It is 0 before the first packet. */
    bool is_multiplexed;    /* Several requests were in flight as HTTP/2 or HTTP/3 streams. */
};

/* Returns false if the frame has no request log. The rows point into that log. */
bool burst_read_rows(const struct frame_context *frame, unsigned side, struct burst_rows *rows);

#endif
