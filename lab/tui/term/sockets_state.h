/* State shared by the connection and port code behind sockets.h. */
#ifndef LAB_TUI_TERM_SOCKETS_STATE_H
#define LAB_TUI_TERM_SOCKETS_STATE_H

#include "lab/tui/term/sockets.h"

/* An epoll tag is a connection's number, TIMER_EVENT_TAG, or FIRST_PORT_TAG plus a port's index. */
#define TIMER_EVENT_TAG (SOCKETS_MAX + 1)
#define FIRST_PORT_TAG  (SOCKETS_MAX + 2)

struct connection {
    int descriptor; /* -1 if the slot is unused. */
    uint32_t epoll_events;
    char *unsent; /* The unsent data is the range from `sent` to `bytes`. */
    size_t sent, bytes, capacity;
    bool needs_flush;    /* Has data queued in this iteration. */
    bool is_blocked;     /* The kernel accepted only part of the data. */
    bool is_read_paused; /* Reading is paused. */
    bool ended;          /* No more input will be read. */
    bool finishing;      /* Close once all data has been sent. */
};

struct port {
    int descriptor; /* -1 if the slot is unused. */
    int filler;     /* Our own connection in the accept queue, or -1. */
    enum port_state state;
};

struct sockets {
    struct sockets_callbacks callbacks;
    int epoll, timer;
    uint64_t wakeup_ns;
    char *read_buffer;
    struct connection connections[SOCKETS_MAX];
    uint32_t flush_list[SOCKETS_MAX];
    uint32_t flush_count;
    struct port ports[PORTS_MAX];
};

void sockets_connected(struct sockets *sockets, int descriptor, uint32_t port);
void sockets_accept(struct sockets *sockets, uint32_t port_index);
void sockets_close_ports(struct sockets *sockets);

#endif
