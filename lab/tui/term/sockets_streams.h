/*
 * Non-blocking TCP streams and listening ports on the loopback interface. libuv reports when they
 * are ready, and the owner decides when to read and write.
 */
#ifndef LAB_TUI_TERM_SOCKETS_STREAMS_H
#define LAB_TUI_TERM_SOCKETS_STREAMS_H

#include <stddef.h>
#include <stdint.h>

struct streams;
struct stream;

/* A loopback address. The type cannot represent any other address. */
struct loopback {
    bool is_ipv6;  /* Use ::1. */
    uint32_t host; /* Otherwise, the 24 bits after 127. */
    uint16_t port;
};

/* An event repeats while it is true and watched. `closed` and `broken` need no watching. */
struct stream_event {
    uint32_t tag;
    bool readable, writable;
    bool closed; /* The peer has stopped sending, although some data may still be unread. */
    bool broken; /* The connection failed. Every other flag is then set, too. */
};
typedef void stream_callback(void *user, const struct stream_event *event);

/* Also raises the limit of open files for `max_streams`. Returns NULL and sets errno on failure. */
struct streams *streams_open(uint32_t max_streams, stream_callback *on_event, void *user);
void streams_close(struct streams *streams); /* Close every stream and port first. */
/* Returns a descriptor that is readable when streams_poll has work or the wakeup time has come. */
int streams_descriptor(const struct streams *streams);
/* Reports the pending events without waiting. Call streams_wake afterwards, because an expired
 * wakeup keeps the descriptor readable. */
void streams_poll(struct streams *streams);
void streams_wake(struct streams *streams, uint64_t wall_ns); /* 0 cancels the wakeup. */

/* How a port responds to a new connection. */
enum port_state {
    PORT_REFUSING,
    PORT_OPEN,
    PORT_SILENT /* No response, like a machine without power. */
};

/* A listening port on 127.0.0.1, which is readable while a connection is pending. */
struct stream_port {
    struct streams *streams;
    struct stream *listener;
    struct stream *filler; /* Our own connection in the accept queue of a silent port. */
    uint32_t tag;
    uint16_t number;
    enum port_state state;
};
/* Returns false and sets errno on failure, for example if the port is in use. */
bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag);
/* Returns false if another program took the port while it was refusing. */
bool stream_port_set(struct stream_port *port, enum port_state state);
void stream_port_close(struct stream_port *port); /* Also accepts a zeroed port. */

/* Returns whether the call that has just returned NULL ran out of descriptors. */
bool stream_lacks_descriptors(void);
/* Returns NULL if no connection is pending or descriptors ran out. */
struct stream *stream_accept(struct stream_port *port, uint32_t tag, uint16_t *source_port);
/* Resets a pending connection even if descriptors ran out. Returns false if there was none. */
bool stream_port_reject(struct stream_port *port);
/* Starts connecting, or returns NULL. Once the stream is writable, check stream_is_connected. */
struct stream *stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag);
bool stream_is_connected(const struct stream *stream);
int stream_descriptor(const struct stream *stream);
void stream_watch(struct stream *stream, bool readable, bool writable);

enum { STREAM_WOULD_BLOCK = -1, STREAM_BROKEN = -2 };
/* These return a byte count, STREAM_WOULD_BLOCK or STREAM_BROKEN. A read of 0 bytes means end of
 * stream. */
long stream_read(struct stream *stream, char *at, size_t bytes);
long stream_write(struct stream *stream, const char *at, size_t bytes);
void stream_finish(struct stream *stream);            /* Sends a FIN. Reading continues. */
void stream_close(struct stream *stream, bool reset); /* Also accepts NULL, and keeps errno. */

#endif
