/* Declares the state and functions that the files of the fault proxy share. */
#ifndef LAB_SERVE_PROXY_STATE_H
#define LAB_SERVE_PROXY_STATE_H

#include "lab/serve/proxy/fault_proxy.h"

#define PIECE_BYTES (64u << 10)
#define DUE_NEVER   UINT64_MAX

enum { APP, SERVER, SIDES };

/* The data returned by one read. */
struct piece {
    struct piece *next;
    uint64_t read_ns;
    uint32_t bytes, written;
    char at[];
};

/* The app's or the server's socket, with the bytes read from it and not yet forwarded. */
struct side {
    int stream; /* -1 until the socket is opened. */
    bool readable, writable;
    bool broken; /* The connection was reset. */
    /* The last byte has been read; the FIN has been sent to the other side. */
    bool ended, finished;
    struct piece *first, *last;
    size_t held; /* Memory used by the buffered chunks. */
    uint64_t ended_ns;
    uint64_t again_ns; /* After a partition, nothing is forwarded before this time. */
};

/* A connection from the app, paired with the proxy's connection to the server. */
struct link {
    struct side sides[SIDES];
    bool open, connected, lost, app_closed;
    uint8_t tries; /* Attempts to connect to the server. */
    enum link_state state;
    uint16_t from;
    uint32_t line;
    uint32_t place;     /* 1-based index in the heap, or 0 if not in the heap. */
    uint32_t next_free; /* Index of the next free link plus 1. */
    uint64_t turn;      /* The loop iteration in which link_pump last ran. */
    uint64_t since_ns, due_ns, sent, received;
};

struct proxy_endpoint {
    struct stream_port port;
    enum line_state state;
    bool down, full;
    uint64_t since_ns, delay_ns;
    struct line_counts counts;
    /* A second of the clock, and the responses in it and in the second before. */
    uint64_t second, answers[2];
};

struct through {
    struct targets targets;
    struct fault_proxy_options options;
    struct streams streams;
    struct proxy_endpoint lines[TARGETS_MAX];
    uint64_t now_ns, turn;
    size_t held;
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
void link_schedule(struct through *through, struct link *link, uint64_t due_ns);

/* link.c */
void link_pump(struct through *through, struct link *link);
void link_close(struct through *through, struct link *link, bool reset);
void link_schedule_retransmit(struct through *through, struct link *link);
void line_count_rejection(struct through *through, uint32_t line);

#endif
