/*
 * Stubs that replace sockets.c and sockets_ports.c on platforms without epoll (macOS and the
 * browser). sockets_open always fails, so the functions that need an open instance are never
 * called.
 */
#include "lab/tui/term/sockets.h"

#include <errno.h>

bool sockets_supported(void)
{
    return false;
}

struct sockets *sockets_open(const struct sockets_callbacks *callbacks)
{
    (void)callbacks;
    errno = ENOSYS;
    return NULL;
}

void sockets_close(struct sockets *sockets)
{
    (void)sockets;
}

int sockets_descriptor(const struct sockets *sockets)
{
    (void)sockets;
    return -1;
}

void sockets_wake(struct sockets *sockets, uint64_t wall_ns)
{
    (void)sockets, (void)wall_ns;
}

void sockets_turn(struct sockets *sockets)
{
    (void)sockets;
}

void sockets_flush(struct sockets *sockets)
{
    (void)sockets;
}

bool sockets_bind_port(struct sockets *sockets, uint32_t port_index, uint16_t port)
{
    (void)sockets, (void)port_index, (void)port;
    return false;
}

bool sockets_set_port(struct sockets *sockets, uint32_t port_index, enum port_state state)
{
    (void)sockets, (void)port_index, (void)state;
    return false;
}

void sockets_send(struct sockets *sockets, uint32_t number, const char *at, size_t bytes)
{
    (void)sockets, (void)number, (void)at, (void)bytes;
}

void sockets_set_reading(struct sockets *sockets, uint32_t number, bool enabled)
{
    (void)sockets, (void)number, (void)enabled;
}

void sockets_finish(struct sockets *sockets, uint32_t number)
{
    (void)sockets, (void)number;
}

void sockets_reset(struct sockets *sockets, uint32_t number)
{
    (void)sockets, (void)number;
}

void sockets_peers(struct sockets *sockets, struct peer *peers, uint32_t count)
{
    (void)sockets, (void)peers, (void)count;
}

uint32_t sockets_segments(struct sockets *sockets, uint32_t number)
{
    (void)sockets, (void)number;
    return 0;
}
