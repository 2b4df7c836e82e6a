/*
 * TCP streams within this computer, for a relay: it accepts them, opens them, and decides itself
 * when to read and write.  No call waits.  A stream is its descriptor.
 */
#ifndef LAB_TUI_TERM_SOCKETS_STREAMS_H
#define LAB_TUI_TERM_SOCKETS_STREAMS_H

#include "lab/tui/term/sockets.h"

/* An address of this computer: the type can hold no other. */
struct loopback {
    bool six;      /* ::1 */
    uint32_t host; /* else the 24 bits after 127 */
    uint16_t port;
};

struct streams {
    int descriptor; /* readable when streams_events has some, or streams_wake's time has come */
    int timer, spare;
    uint64_t wakes_ns;
};
bool streams_open(struct streams *streams); /* false: errno */
void streams_close(struct streams *streams);
void streams_wake(struct streams *streams, uint64_t wall_ns); /* 0: never */

/* A stream reports each change once: read or write until STREAM_WAITS before you expect another. */
#define STREAM_EVENTS 256
struct stream_event {
    uint32_t tag;
    bool readable, writable, closed;
};
int streams_events(struct streams *streams, struct stream_event events[STREAM_EVENTS]);

/* A port at 127.0.0.1.  It is readable as long as a connection waits. */
struct stream_port {
    int descriptor, filler;
    uint32_t tag;
    uint16_t number;
    enum port_state state;
};
/* False: errno. */
bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag);
/* False: another program took the port while it refused. */
bool stream_port_set(struct streams *streams, struct stream_port *port, enum port_state state);
void stream_port_close(struct stream_port *port);

enum { STREAM_WAITS = -1, STREAM_BROKEN = -2, STREAM_NO_ROOM = -3 };
/* A stream, STREAM_WAITS, or STREAM_NO_ROOM: descriptors ran out, and the connection was reset. */
int stream_accept(struct streams *streams, struct stream_port *port, uint32_t tag, uint16_t *from);
/* A stream, STREAM_BROKEN or STREAM_NO_ROOM.  Once it is writable, ask stream_is_connected. */
int stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag);
bool stream_is_connected(int stream);
/* Bytes, STREAM_WAITS or STREAM_BROKEN; reading 0 is the end. */
long stream_read(int stream, char *at, size_t bytes);
long stream_write(int stream, const char *at, size_t bytes);
void stream_finish(int stream); /* sends a FIN; reading goes on */
void stream_close(int stream, bool reset);

#endif
