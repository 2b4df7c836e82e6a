/* Implements sockets_streams.h with epoll. */
#include "lab/tui/term/sockets_streams.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#define STREAM_LISTEN_BACKLOG 4096
#define TIMER_TAG             UINT32_MAX
#define FLAGS                 (SOCK_NONBLOCK | SOCK_CLOEXEC)

static bool epoll_add(struct streams *streams, int descriptor, uint32_t events, uint32_t tag)
{
    struct epoll_event event = {.events = events, .data.u32 = tag};
    return epoll_ctl(streams->descriptor, EPOLL_CTL_ADD, descriptor, &event) == 0;
}

static void close_descriptor(int *descriptor)
{
    int reason = errno;
    if (*descriptor >= 0)
        close(*descriptor);
    *descriptor = -1;
    errno = reason;
}

bool streams_open(struct streams *streams)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) ==
        0) { /* The default is usually 1,024, and each proxied connection needs two. */
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_NOFILE, &limit);
    }
    streams->wakeup_ns = 0;
    streams->descriptor = epoll_create1(EPOLL_CLOEXEC);
    streams->timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    streams->spare = fcntl(streams->timer, F_DUPFD_CLOEXEC, 0);
    if (streams->spare >= 0 && epoll_add(streams, streams->timer, EPOLLIN, TIMER_TAG))
        return true;
    streams_close(streams);
    return false;
}

void streams_close(struct streams *streams)
{
    close_descriptor(&streams->spare);
    close_descriptor(&streams->timer);
    close_descriptor(&streams->descriptor);
}

void streams_wake(struct streams *streams, uint64_t wall_ns)
{
    struct itimerspec when = {.it_value = {.tv_sec = (time_t)(wall_ns / 1000000000),
                                           .tv_nsec = (long)(wall_ns % 1000000000)}};
    if (wall_ns != streams->wakeup_ns)
        timerfd_settime(streams->timer, TFD_TIMER_ABSTIME, &when, NULL);
    streams->wakeup_ns = wall_ns;
}

int streams_events(struct streams *streams, struct stream_event events[STREAM_EVENTS])
{
    struct epoll_event ready_events[STREAM_EVENTS];
    int count = 0, ready_count = epoll_wait(streams->descriptor, ready_events, STREAM_EVENTS, 0);
    for (int i = 0; i < ready_count; i++) {
        uint32_t flags = ready_events[i].events;
        bool broken = flags & (EPOLLERR | EPOLLHUP), closed = broken || flags & EPOLLRDHUP;
        if (ready_events[i].data.u32 != TIMER_TAG)
            events[count++] =
                (struct stream_event){ready_events[i].data.u32, closed || flags & EPOLLIN,
                                      broken || flags & EPOLLOUT, closed};
    }
    return count;
}

/* --- Ports ------------------------------------------------------------------------------------ */

static struct sockaddr_in address_of(uint32_t host, uint16_t port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons(port),
                                .sin_addr.s_addr = htonl(UINT32_C(127) << 24 | (host & 0xffffff))};
}

bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag)
{
    const int on = 1;
    struct sockaddr_in address = address_of(1, number);
    *port = (struct stream_port){socket(AF_INET, SOCK_STREAM | FLAGS, 0), -1, tag, number,
                                 PORT_REFUSING};
    if (port->descriptor < 0)
        return false;
    setsockopt(port->descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(port->descriptor, (struct sockaddr *)&address, sizeof address) == 0 &&
        stream_port_set(streams, port, PORT_OPEN))
        return true;
    close_descriptor(&port->descriptor);
    return false;
}

/* Linux does not answer a SYN while the accept queue is full, so this fills the minimal queue
 * with a connection of our own. */
static void fill_queue(struct stream_port *port)
{
    struct sockaddr_in address = address_of(1, port->number);
    if (port->filler >= 0)
        return;
    port->filler = socket(AF_INET, SOCK_STREAM | FLAGS, 0);
    if (port->filler >= 0)
        (void)!connect(port->filler, (struct sockaddr *)&address, sizeof address);
}

bool stream_port_set(struct streams *streams, struct stream_port *port, enum port_state state)
{
    if (port->state == state)
        return true;
    if (state != PORT_REFUSING &&
        listen(port->descriptor, state == PORT_OPEN ? STREAM_LISTEN_BACKLOG : 0) != 0)
        return false;
    if (port->state == PORT_OPEN)
        epoll_ctl(streams->descriptor, EPOLL_CTL_DEL, port->descriptor, NULL);
    if (state == PORT_REFUSING || (port->filler >= 0 && !stream_is_connected(port->filler)))
        close_descriptor(&port->filler); /* Otherwise stream_accept finds it in the queue. */
    if (state == PORT_REFUSING)
        shutdown(port->descriptor, SHUT_RD);
    else if (state == PORT_SILENT)
        fill_queue(port);
    else
        epoll_add(streams, port->descriptor, EPOLLIN, port->tag);
    port->state = state;
    return true;
}

void stream_port_close(struct stream_port *port)
{
    close_descriptor(&port->filler);
    close_descriptor(&port->descriptor);
}

/* --- Streams ---------------------------------------------------------------------------------- */

static int register_stream(struct streams *streams, int stream, uint32_t tag)
{
    const int on = 1;
    setsockopt(stream, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    if (epoll_add(streams, stream, EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, tag))
        return stream;
    stream_close(stream, true);
    return STREAM_NO_DESCRIPTORS;
}

/* Uses the spare descriptor to accept and reset a connection, which would otherwise stay in the
 * queue and wake the loop forever. */
static int reject_pending_connection(struct streams *streams, const struct stream_port *port)
{
    close_descriptor(&streams->spare);
    int stream = accept4(port->descriptor, NULL, NULL, FLAGS);
    if (stream >= 0)
        stream_close(stream, true);
    streams->spare = fcntl(streams->timer, F_DUPFD_CLOEXEC, 0);
    return stream >= 0 ? STREAM_NO_DESCRIPTORS : STREAM_WOULD_BLOCK;
}

int stream_accept(struct streams *streams, struct stream_port *port, uint32_t tag,
                  uint16_t *source_port)
{
    struct sockaddr_in peer = {0}, own = {0};
    socklen_t bytes = sizeof peer;
    int stream = accept4(port->descriptor, (struct sockaddr *)&peer, &bytes, FLAGS);
    if (stream < 0)
        return errno == EMFILE || errno == ENFILE ? reject_pending_connection(streams, port)
                                                  : STREAM_WOULD_BLOCK;
    if (port->filler >= 0 && getsockname(port->filler, (struct sockaddr *)&own, &bytes) == 0 &&
        own.sin_port == peer.sin_port) {
        stream_close(stream, true);
        close_descriptor(&port->filler);
        return STREAM_WOULD_BLOCK;
    }
    *source_port = ntohs(peer.sin_port);
    return register_stream(streams, stream, tag);
}

int stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag)
{
    struct sockaddr_in ipv4 = address_of(to->host, to->port);
    struct sockaddr_in6 ipv6 = {
        .sin6_family = AF_INET6, .sin6_port = htons(to->port), .sin6_addr = in6addr_loopback};
    int stream = socket(to->is_ipv6 ? AF_INET6 : AF_INET, SOCK_STREAM | FLAGS, 0);
    if (stream < 0)
        return errno == EAFNOSUPPORT ? STREAM_BROKEN : STREAM_NO_DESCRIPTORS;
    int failed = to->is_ipv6 ? connect(stream, (struct sockaddr *)&ipv6, sizeof ipv6)
                             : connect(stream, (struct sockaddr *)&ipv4, sizeof ipv4);
    if (!failed || errno == EINPROGRESS)
        return register_stream(streams, stream, tag);
    close(stream);
    return STREAM_BROKEN;
}

/* A socket can connect to itself if its ephemeral port equals the port of a server that is down,
 * so that case is excluded. */
bool stream_is_connected(int stream)
{
    struct sockaddr_storage own = {0}, peer = {0};
    socklen_t own_bytes = sizeof own, bytes = sizeof peer;
    if (getpeername(stream, (struct sockaddr *)&peer, &bytes) != 0) {
        char byte; /* The server may already have accepted, responded and closed. */
        return recv(stream, &byte, 1, MSG_PEEK) > 0;
    }
    return getsockname(stream, (struct sockaddr *)&own, &own_bytes) == 0 &&
           memcmp(&own, &peer, bytes) != 0;
}

static long io_result(ssize_t bytes)
{
    return bytes >= 0 ? bytes : errno == EAGAIN ? STREAM_WOULD_BLOCK : STREAM_BROKEN;
}

long stream_read(int stream, char *at, size_t bytes)
{
    return io_result(recv(stream, at, bytes, 0));
}

long stream_write(int stream, const char *at, size_t bytes)
{
    return io_result(send(stream, at, bytes, MSG_NOSIGNAL));
}

void stream_finish(int stream)
{
    shutdown(stream, SHUT_WR);
}

void stream_close(int stream, bool reset)
{
    const struct linger no_linger = {.l_onoff = 1};
    if (reset)
        setsockopt(stream, SOL_SOCKET, SO_LINGER, &no_linger, sizeof no_linger);
    close(stream);
}
