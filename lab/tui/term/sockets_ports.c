/*
 * Implements the listening ports of sockets.h, which can be open, refusing, or silent like a
 * machine without power.
 */
#include <errno.h>
#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lab/tui/term/sockets_state.h"

#define LISTEN_BACKLOG   511 /* Redis's tcp-backlog. */
#define ACCEPT_BATCH_MAX 64

static struct sockaddr_in address_of(uint16_t port)
{
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

bool sockets_bind_port(struct sockets *sockets, uint32_t port_index, uint16_t port)
{
    const int on = 1;
    struct sockaddr_in address = address_of(port);
    int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return false;
    /* Connections from an earlier run may still be closing. With SO_REUSEADDR, a conflict may
     * show only in listen(). */
    setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(descriptor, (struct sockaddr *)&address, sizeof address) != 0 ||
        listen(descriptor, LISTEN_BACKLOG) != 0) {
        int reason = errno;
        close(descriptor);
        errno = reason;
        return false;
    }
    shutdown(descriptor, SHUT_RD);
    sockets->ports[port_index] = (struct port){.descriptor = descriptor, .filler = -1};
    return true;
}

/* Makes a port silent. Linux does not answer a SYN when the accept queue is full, so this
 * minimizes the backlog and fills it with a connection of our own. Pending connections are
 * accepted first. */
static void make_port_silent(struct sockets *sockets, uint32_t port_index)
{
    struct port *port = &sockets->ports[port_index];
    struct sockaddr_in address;
    socklen_t bytes = sizeof address;
    sockets_accept(sockets, port_index);
    listen(port->descriptor, 0);
    epoll_ctl(sockets->epoll, EPOLL_CTL_DEL, port->descriptor, NULL);
    port->filler = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (port->filler >= 0 &&
        getsockname(port->descriptor, (struct sockaddr *)&address, &bytes) == 0)
        (void)!connect(port->filler, (struct sockaddr *)&address, sizeof address);
}

/* Removes our own connection from the accept queue. */
static void empty_queue(struct port *port)
{
    int descriptor;
    if (port->filler < 0)
        return;
    while ((descriptor = accept4(port->descriptor, NULL, NULL, SOCK_CLOEXEC)) >= 0)
        close(descriptor);
    close(port->filler);
    port->filler = -1;
}

/* Stops listening. The port stays bound and refuses connections. */
static void stop_listening(struct sockets *sockets, struct port *port)
{
    epoll_ctl(sockets->epoll, EPOLL_CTL_DEL, port->descriptor, NULL);
    shutdown(port->descriptor, SHUT_RD);
}

bool sockets_set_port(struct sockets *sockets, uint32_t port_index, enum port_state state)
{
    struct port *port = &sockets->ports[port_index];
    struct epoll_event event = {.events = EPOLLIN, .data.u32 = FIRST_PORT_TAG + port_index};
    if (port->state == state)
        return true;
    empty_queue(port);
    if (state == PORT_REFUSING)
        stop_listening(sockets, port);
    else if (listen(port->descriptor, LISTEN_BACKLOG) != 0)
        return false;
    else if (port->state != PORT_OPEN)
        epoll_ctl(sockets->epoll, EPOLL_CTL_ADD, port->descriptor, &event);
    port->state = state;
    if (state == PORT_SILENT)
        make_port_silent(sockets, port_index);
    return true;
}

void sockets_accept(struct sockets *sockets, uint32_t port_index)
{
    for (int i = 0; i < ACCEPT_BATCH_MAX; i++) {
        int descriptor = accept4(sockets->ports[port_index].descriptor, NULL, NULL,
                                 SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (descriptor < 0)
            return;
        sockets_connected(sockets, descriptor, port_index);
    }
}

void sockets_close_ports(struct sockets *sockets)
{
    for (uint32_t i = 0; i < PORTS_MAX; i++) {
        if (sockets->ports[i].filler >= 0)
            close(sockets->ports[i].filler);
        if (sockets->ports[i].descriptor >= 0)
            close(sockets->ports[i].descriptor);
    }
}
