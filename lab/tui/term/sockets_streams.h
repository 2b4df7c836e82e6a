/*
 * Non-blocking loopback TCP streams for a proxy, which accepts and opens them and decides when to
 * read and write. A stream is represented by its descriptor.
 */
#ifndef LAB_TUI_TERM_SOCKETS_STREAMS_H
#define LAB_TUI_TERM_SOCKETS_STREAMS_H

#include "lab/tui/term/sockets.h"

/* A loopback address. The type cannot represent any other address. */
struct loopback {
    bool is_ipv6;  /* Use ::1. */
    uint32_t host; /* Otherwise, the 24 bits after 127. */
    uint16_t port;
};

struct streams {
    int descriptor; /* Readable when events are pending or the streams_wake time has come. */
    int timer, spare;
    uint64_t wakeup_ns;
};
bool streams_open(struct streams *streams); /* Returns false and sets errno on failure. */
void streams_close(struct streams *streams);
void streams_wake(struct streams *streams, uint64_t wall_ns); /* 0 cancels the wakeup. */

/* Events are edge-triggered: read or write until STREAM_WOULD_BLOCK before expecting another. */
#define STREAM_EVENTS 256
struct stream_event {
    uint32_t tag;
    bool readable, writable, closed;
};
int streams_events(struct streams *streams, struct stream_event events[STREAM_EVENTS]);

/* A listening port on 127.0.0.1, which is readable while a connection is pending. */
struct stream_port {
    int descriptor, filler;
    uint32_t tag;
    uint16_t number;
    enum port_state state;
};
/* Returns false and sets errno on failure. */
bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag);
/* Changes the port's state. Returns false if another program took the port while it was
 * refusing. */
bool stream_port_set(struct streams *streams, struct stream_port *port, enum port_state state);
void stream_port_close(struct stream_port *port);

enum { STREAM_WOULD_BLOCK = -1, STREAM_BROKEN = -2, STREAM_NO_DESCRIPTORS = -3 };
/* Returns a stream or STREAM_WOULD_BLOCK. Returns STREAM_NO_DESCRIPTORS if descriptors ran out
 * and the connection was reset. */
int stream_accept(struct streams *streams, struct stream_port *port, uint32_t tag,
                  uint16_t *source_port);
/* Starts connecting and returns a stream, STREAM_BROKEN or STREAM_NO_DESCRIPTORS. Once the
 * stream is writable, check stream_is_connected. */
int stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag);
bool stream_is_connected(int stream);
/* These return a byte count, STREAM_WOULD_BLOCK or STREAM_BROKEN. A read of 0 bytes means end of
 * stream. */
long stream_read(int stream, char *at, size_t bytes);
long stream_write(int stream, const char *at, size_t bytes);
void stream_finish(int stream); /* Sends a FIN. Reading continues. */
void stream_close(int stream, bool reset);

#endif
