/*
 * A non-blocking TCP server for other programs on this computer. It always listens on 127.0.0.1,
 * which cannot be changed.
 *
 * No call blocks. The caller watches the descriptor of sockets_streams, calls streams_poll to read,
 * and then calls sockets_flush to write the responses of the whole iteration. Each connection gets
 * the lowest free number, starting at 1.
 */
#ifndef LAB_TUI_TERM_SOCKETS_H
#define LAB_TUI_TERM_SOCKETS_H

#include "lab/tui/term/sockets_streams.h"

#define SOCKETS_MAX 1000u /* Maximum number of connections. */
#define PORTS_MAX   64u

struct sockets;

/* Called by streams_poll and sockets_flush. */
struct sockets_callbacks {
    void *user;
    void (*on_open)(void *user, uint32_t number, uint32_t port); /* `port` is the port's index. */
    void (*on_data)(void *user, uint32_t number, const char *at, size_t bytes);
    /* The client has stopped sending. If `is_closed`, it no longer receives either and its
     * number is free again. Otherwise it can receive until sockets_finish or sockets_reset. */
    void (*on_end)(void *user, uint32_t number, bool is_closed);
    /* Called with true when the client has stopped reading and the kernel's buffer is full, and
     * with false when it reads again. */
    void (*on_blocked)(void *user, uint32_t number, bool is_blocked);
};

/* Returns NULL and sets errno on failure. */
struct sockets *sockets_open(const struct sockets_callbacks *callbacks);
void sockets_close(struct sockets *sockets); /* Resets the open connections. */

struct streams *sockets_streams(const struct sockets *sockets);
void sockets_flush(struct sockets *sockets);

/* --- Ports ------------------------------------------------------------------------------------ */

/* Binds a port, which refuses connections at first. Returns false and sets errno on failure, for
 * example if the port is in use. */
bool sockets_bind_port(struct sockets *sockets, uint32_t port_index, uint16_t port);
/* Changes a port's state. Returns false if another program took the port while it was refusing,
 * in which case the state does not change. */
bool sockets_set_port(struct sockets *sockets, uint32_t port_index, enum port_state state);

/* --- Connections ------------------------------------------------------------------------------ */

void sockets_send(struct sockets *sockets, uint32_t number, const char *at, size_t bytes);
void sockets_set_reading(struct sockets *sockets, uint32_t number,
                         bool enabled); /* False pauses reading. */
/* Closes after the queued data has been sent. */
void sockets_finish(struct sockets *sockets, uint32_t number);
void sockets_reset(struct sockets *sockets, uint32_t number);

/* --- The app's end of a connection (sockets_host_*.c) ----------------------------------------- */

/* Returns -1 if the number is not in use. */
int sockets_connection_descriptor(struct sockets *sockets, uint32_t number);

enum peer_keepalive {
    /* The socket is not in this computer's table, as in a container or on macOS. */
    PEER_UNKNOWN,
    PEER_NO_KEEPALIVE,
    PEER_KEEPALIVE
};
struct peer {
    uint32_t number; /* Set by the caller. */
    enum peer_keepalive keepalive;
    uint64_t timer_ns; /* Time until its keepalive timer expires. */
};
/* Fills in all peers with a single pass over the kernel's tables. */
void sockets_peers(struct sockets *sockets, struct peer *peers, uint32_t count);
/* Returns the number of TCP segments received from the app. On an idle connection, each new one
 * is a keepalive probe. */
uint32_t sockets_segments(struct sockets *sockets, uint32_t number);

#endif
