/*
 * Stubs that replace sockets_streams_linux.c. streams_open always fails, so the other functions are
 * never called.
 */
#include "lab/tui/term/sockets_streams.h"

#include <errno.h>

bool streams_open(struct streams *streams)
{
    (void)streams;
    errno = ENOSYS;
    return false;
}

void streams_close(struct streams *streams)
{
    (void)streams;
}

void streams_wake(struct streams *streams, uint64_t wall_ns)
{
    (void)streams, (void)wall_ns;
}

int streams_events(struct streams *streams, struct stream_event events[STREAM_EVENTS])
{
    (void)streams, (void)events;
    return 0;
}

bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag)
{
    (void)streams, (void)port, (void)number, (void)tag;
    return false;
}

bool stream_port_set(struct streams *streams, struct stream_port *port, enum port_state state)
{
    (void)streams, (void)port, (void)state;
    return false;
}

void stream_port_close(struct stream_port *port)
{
    (void)port;
}

int stream_accept(struct streams *streams, struct stream_port *port, uint32_t tag,
                  uint16_t *source_port)
{
    (void)streams, (void)port, (void)tag, (void)source_port;
    return STREAM_WOULD_BLOCK;
}

int stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag)
{
    (void)streams, (void)to, (void)tag;
    return STREAM_WOULD_BLOCK;
}

bool stream_is_connected(int stream)
{
    (void)stream;
    return false;
}

long stream_read(int stream, char *at, size_t bytes)
{
    (void)stream, (void)at, (void)bytes;
    return STREAM_WOULD_BLOCK;
}

long stream_write(int stream, const char *at, size_t bytes)
{
    (void)stream, (void)at, (void)bytes;
    return STREAM_WOULD_BLOCK;
}

void stream_finish(int stream)
{
    (void)stream;
}

void stream_close(int stream, bool reset)
{
    (void)stream, (void)reset;
}
