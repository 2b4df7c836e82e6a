/* Declares the state and functions that the files of the fault proxy share. */
#ifndef LAB_TOOLS_SERVE_PROXY_STATE_H
#define LAB_TOOLS_SERVE_PROXY_STATE_H

#include "lab/tools/serve/proxy/fault_proxy.h"

#define PIECE_BYTES (64u << 10)
#define DUE_NEVER   UINT64_MAX

enum { APP, SERVER, SIDES };

/* The data returned by one read. */
struct piece {
    struct piece *next;
    uint64_t read_ns;
    uint32_t bytes, written;
    char data[];
};

/* The app's or the server's socket, with the bytes read from it and not yet forwarded. */
struct side {
    struct stream *stream; /* NULL until the socket is opened. */
    bool readable, writable;
    bool is_reset; /* The connection was reset. */
    /* The last byte has been read; the FIN has been sent to the other side. */
    bool ended, finished;
    struct piece *first, *last;
    size_t buffered_bytes; /* Memory used by the buffered chunks. */
    uint64_t ended_ns;
    uint64_t retransmit_ns; /* After a partition, nothing is forwarded before this time. */
};

/* A connection from the app, paired with the proxy's connection to the server. */
struct link {
    struct side sides[SIDES];
    bool open, connected, lost_response, app_closed;
    uint8_t connect_attempts; /* Attempts to connect to the server. */
    enum link_state state;
    uint16_t source_port;
    uint32_t endpoint_index;
    uint32_t heap_index; /* 1-based index in the heap, or 0 if not in the heap. */
    uint32_t next_free;  /* Index of the next free link plus 1. */
    uint64_t iteration;  /* The loop iteration in which link_pump last ran. */
    uint64_t since_ns, due_ns, sent, received;
};

struct proxy_endpoint {
    struct stream_port port;
    enum line_state state;
    bool down, full;
    uint64_t since_ns, delay_ns;
    struct endpoint_counts counts;
    /* A second of the clock, and the responses in it and in the second before. */
    uint64_t second, responses[2];
};

struct proxy {
    struct targets targets;
    struct fault_proxy_options options;
    struct streams *streams;
    struct proxy_endpoint endpoints[TARGETS_MAX];
    uint64_t now_ns, iteration;
    size_t buffered_bytes;
    uint32_t used, first_free; /* Number of slots ever used, and the first free index plus 1. */
    uint32_t due_count;
    struct link *due[FAULT_PROXY_LINKS_MAX + 1]; /* A 1-based min-heap ordered by due_ns. */
    struct link links[FAULT_PROXY_LINKS_MAX];
    char buffer[PIECE_BYTES];
};

/* Returns the event tag of a socket. The listening ports come first, followed by two tags per
 * link. */
static inline uint32_t link_tag(uint32_t index, unsigned side)
{
    return TARGETS_MAX + index * SIDES + side;
}

/* Schedules the next link_pump (ready_queue.c). DUE_NEVER waits for the next socket event. */
void link_schedule(struct proxy *proxy, struct link *link, uint64_t due_ns);

/* link.c */
void link_pump(struct proxy *proxy, struct link *link);
void link_close(struct proxy *proxy, struct link *link, bool reset);
void link_schedule_retransmit(struct proxy *proxy, struct link *link);
void endpoint_count_rejection(struct proxy *proxy, uint32_t endpoint_index);

#endif
