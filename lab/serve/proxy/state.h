/* What the files of the plug share. */
#ifndef LAB_SERVE_PROXY_STATE_H
#define LAB_SERVE_PROXY_STATE_H

#include "lab/serve/proxy/fault_proxy.h"

#define PIECE_BYTES (64u << 10)
#define DUE_NEVER   UINT64_MAX

enum { APP, SERVER, SIDES };

/* What one read brought. */
struct piece {
    struct piece *next;
    uint64_t read_ns;
    uint32_t bytes, written;
    char at[];
};

/* The app's or the server's socket, with the bytes read from it and not yet forwarded. */
struct side {
    int stream; /* -1: not opened yet */
    bool readable, writable;
    bool broken;          /* it was reset */
    bool ended, finished; /* its last byte was read; the other side got the FIN */
    struct piece *first, *last;
    size_t held; /* memory of the pieces */
    uint64_t ended_ns;
    uint64_t again_ns; /* after a cut nothing passes before this time */
};

/* A connection of the app, and the plug's own to the server. */
struct link {
    struct side sides[SIDES];
    bool open, connected, lost, app_closed;
    uint8_t tries; /* to connect */
    enum link_state state;
    uint16_t from;
    uint32_t line;
    uint32_t place;     /* in the heap, from 1; 0: not in it */
    uint32_t next_free; /* index + 1 */
    uint64_t turn;      /* of its last pump */
    uint64_t since_ns, due_ns, sent, received;
};

struct plug_line {
    struct stream_port port;
    enum line_state state;
    bool down, full;
    uint64_t since_ns, delay_ns;
    struct line_counts counts;
    uint64_t second, answers[2]; /* in that second of the clock, and in the one before */
};

struct through {
    struct targets targets;
    struct through_options options;
    struct streams streams;
    struct plug_line lines[TARGETS_MAX];
    uint64_t now_ns, turn;
    size_t held;
    uint32_t used, first_free; /* links that were ever open; index + 1 */
    uint32_t due_count;
    struct link *due[THROUGH_LINKS_MAX + 1]; /* a heap by due_ns, from 1 */
    struct link links[THROUGH_LINKS_MAX];
    char buffer[PIECE_BYTES];
};

/* Tags of events: the lines' ports, then two for each link. */
static inline uint32_t link_tag(uint32_t index, unsigned side)
{
    return TARGETS_MAX + index * SIDES + side;
}

/* ready_queue.c: when link_pump runs next; DUE_NEVER: at the next event of its sockets. */
void link_due(struct through *through, struct link *link, uint64_t due_ns);

/* link.c */
void link_pump(struct through *through, struct link *link);
void link_close(struct through *through, struct link *link, bool reset);
void link_cut_ends(struct through *through, struct link *link);
void line_turned_away(struct through *through, uint32_t line);

#endif
