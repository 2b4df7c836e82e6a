/* Inside of the sockets: what connections and ports share. */
#ifndef LAB_TUI_TERM_SOCKETS_STATE_H
#define LAB_TUI_TERM_SOCKETS_STATE_H

#include "lab/tui/term/sockets.h"

/* What epoll says happened: a connection's number, or */
#define TIMER      (SOCKETS_MAX + 1)
#define FIRST_PORT (SOCKETS_MAX + 2)

struct connection {
    int descriptor; /* -1: none */
    uint32_t watched;
    char *unsent; /* from `sent` on, up to `bytes` */
    size_t sent, bytes, room;
    bool listed;    /* it has answers of this turn */
    bool rests;     /* the kernel took only a part */
    bool held;      /* nothing is read of it */
    bool ended;     /* it said its last word */
    bool finishing; /* closed when all was sent */
};

struct port {
    int descriptor; /* -1: none */
    int filler;     /* our own connection in its queue, -1 none */
    enum port_state state;
};

struct sockets {
    struct sockets_callbacks callbacks;
    int epoll, timer;
    uint64_t wakes_ns;
    char *piece;
    struct connection connections[SOCKETS_MAX];
    uint32_t listed[SOCKETS_MAX];
    uint32_t listed_count;
    struct port ports[PORTS_MAX];
};

void sockets_connected(struct sockets *sockets, int descriptor, uint32_t port);
void sockets_accept(struct sockets *sockets, uint32_t place);
void sockets_close_ports(struct sockets *sockets);

#endif
