/*
 * Implements sockets_streams.h on a libuv loop of its own.
 *
 * The handles are uv_poll_t instead of uv_tcp_t, because the faults need what the latter hides: a
 * port that stops listening, a close behind unread data, and a connection refused for lack of
 * descriptors.
 */
#include "lab/tui/term/sockets_streams.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uv.h>

#include "lab/base/files/alloc.h"
#include "lab/tui/term/sockets_host.h"

#define LISTEN_BACKLOG    4096
#define OTHER_DESCRIPTORS 200
#define WAKE_NOW_NS       1

struct streams {
    uv_loop_t uv;
    uv_poll_t timer_poll;
    int timer;
    int spare; /* Given up to reject a connection when descriptors have run out. */
    uint64_t wakeup_ns;
    bool has_new_watches;
    stream_callback *on_event;
    void *user;
};

struct stream {
    uv_poll_t poll;
    struct streams *streams;
    int descriptor, watched;
    uint32_t tag;
    bool closed;
};

/* --- The loop --------------------------------------------------------------------------------- */

/* The default is often 1,024 or less. macOS refuses more than a maximum that it does not report. */
static void raise_descriptor_limit(rlim_t wanted)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return;
    if (wanted > limit.rlim_max)
        wanted = limit.rlim_max;
    while (wanted > limit.rlim_cur &&
           setrlimit(RLIMIT_NOFILE, &(struct rlimit){wanted, limit.rlim_max}) != 0)
        wanted /= 2;
}

/* libuv aborts if it gets the number of a standard descriptor that the parent has closed. */
static void occupy_standard_descriptors(void)
{
    for (int descriptor = STDIN_FILENO; descriptor <= STDERR_FILENO; descriptor++)
        if (fcntl(descriptor, F_GETFD) < 0 && open("/dev/null", O_RDONLY) < 0)
            return;
}

/* The timer only has to make the loop's descriptor readable. */
static void on_timer_expired(uv_poll_t *, int, int)
{
}

/* libuv passes a new watch to the kernel only when its loop runs, so this asks for a poll. */
static void request_poll(struct streams *streams)
{
    streams_wake(streams, WAKE_NOW_NS);
    streams->has_new_watches = true;
}

struct streams *streams_open(uint32_t max_streams, stream_callback *on_event, void *user)
{
    occupy_standard_descriptors();
    raise_descriptor_limit(max_streams + OTHER_DESCRIPTORS);
    struct streams *streams = xcalloc(1, sizeof *streams);
    int status = uv_loop_init(&streams->uv);
    if (status != 0) {
        free(streams);
        errno = -status;
        return NULL;
    }

    streams->on_event = on_event;
    streams->user = user;
    streams->timer = host_timer_open();
    streams->spare = fcntl(uv_backend_fd(&streams->uv), F_DUPFD_CLOEXEC, 0);
    if (streams->timer < 0 || streams->spare < 0 ||
        uv_poll_init(&streams->uv, &streams->timer_poll, streams->timer) != 0) {
        int reason = errno;
        streams_close(streams);
        errno = reason;
        return NULL;
    }
    uv_poll_start(&streams->timer_poll, UV_READABLE, on_timer_expired);
    streams_poll(streams);
    return streams;
}

void streams_close(struct streams *streams)
{
    if (uv_is_active((uv_handle_t *)&streams->timer_poll))
        uv_close((uv_handle_t *)&streams->timer_poll, NULL);
    streams_poll(streams); /* Frees the closed streams. */
    uv_loop_close(&streams->uv);
    close(streams->spare);
    close(streams->timer);
    free(streams);
}

int streams_descriptor(const struct streams *streams)
{
    return uv_backend_fd(&streams->uv);
}

void streams_poll(struct streams *streams)
{
    streams->has_new_watches = false;
    uv_run(&streams->uv, UV_RUN_NOWAIT);
}

void streams_wake(struct streams *streams, uint64_t wall_ns)
{
    if (streams->has_new_watches || wall_ns == streams->wakeup_ns)
        return;
    streams->wakeup_ns = wall_ns;
    host_timer_set(streams->timer, wall_ns);
}

/* --- Streams ---------------------------------------------------------------------------------- */

/* Takes over a new socket. Returns NULL and keeps errno if the descriptor is -1. */
static struct stream *stream_adopt(struct streams *streams, int descriptor, uint32_t tag)
{
    const int on = 1;
    if (descriptor < 0)
        return NULL;
    struct stream *stream = xcalloc(1, sizeof *stream);
    *stream = (struct stream){.streams = streams, .descriptor = descriptor, .tag = tag};
    if (uv_poll_init_socket(&streams->uv, &stream->poll, descriptor) != 0) {
        close(descriptor);
        free(stream);
        errno = ENFILE;
        return NULL;
    }
    stream->poll.data = stream;
    fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    return stream;
}

static void on_stream_ready(uv_poll_t *poll, int status, int events)
{
    struct stream *stream = poll->data;
    const bool broken = status < 0;
    if (broken) {
        stream->watched = 0; /* libuv has stopped the handle. */
        events = UV_READABLE | UV_WRITABLE | UV_DISCONNECT;
    }
    stream->closed |= (events & UV_DISCONNECT) != 0;
    const struct stream_event event = {.tag = stream->tag,
                                       .readable = events & UV_READABLE,
                                       .writable = events & UV_WRITABLE,
                                       .closed = stream->closed,
                                       .broken = broken};
    stream->streams->on_event(stream->streams->user, &event);
}

static void watch_events(struct stream *stream, int events)
{
    if (events == stream->watched)
        return;
    stream->watched = events;
    uv_poll_start(&stream->poll, events, on_stream_ready);
    request_poll(stream->streams);
}

void stream_watch(struct stream *stream, bool readable, bool writable)
{
    watch_events(stream,
                 readable * UV_READABLE | writable * UV_WRITABLE | !stream->closed * UV_DISCONNECT);
}

static struct sockaddr_in loopback_address(uint32_t host, uint16_t port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons(port),
                                .sin_addr.s_addr = htonl(UINT32_C(127) << 24 | (host & 0xffffff))};
}

struct stream *stream_connect(struct streams *streams, const struct loopback *to, uint32_t tag)
{
    struct sockaddr_in ipv4 = loopback_address(to->host, to->port);
    struct sockaddr_in6 ipv6 = {
        .sin6_family = AF_INET6, .sin6_port = htons(to->port), .sin6_addr = in6addr_loopback};
    struct stream *stream =
        stream_adopt(streams, socket(to->is_ipv6 ? AF_INET6 : AF_INET, SOCK_STREAM, 0), tag);
    if (!stream)
        return NULL;
    int failed = to->is_ipv6 ? connect(stream->descriptor, (struct sockaddr *)&ipv6, sizeof ipv6)
                             : connect(stream->descriptor, (struct sockaddr *)&ipv4, sizeof ipv4);
    if (!failed || errno == EINPROGRESS)
        return stream;
    stream_close(stream, false);
    return NULL;
}

bool stream_lacks_descriptors(void)
{
    return errno == EMFILE || errno == ENFILE;
}

/* A socket can connect to itself if its ephemeral port equals the port of a server that is down,
 * so that case is excluded. */
bool stream_is_connected(const struct stream *stream)
{
    struct sockaddr_storage own = {0}, peer = {0};
    socklen_t own_bytes = sizeof own, bytes = sizeof peer;
    if (getpeername(stream->descriptor, (struct sockaddr *)&peer, &bytes) != 0) {
        char byte; /* The server may already have accepted, responded and closed. */
        return recv(stream->descriptor, &byte, 1, MSG_PEEK) > 0;
    }
    return getsockname(stream->descriptor, (struct sockaddr *)&own, &own_bytes) == 0 &&
           memcmp(&own, &peer, bytes) != 0;
}

int stream_descriptor(const struct stream *stream)
{
    return stream->descriptor;
}

static long io_result(ssize_t bytes)
{
    if (bytes >= 0)
        return bytes;
    return errno == EAGAIN ? STREAM_WOULD_BLOCK : STREAM_BROKEN;
}

long stream_read(struct stream *stream, char *at, size_t bytes)
{
    return io_result(recv(stream->descriptor, at, bytes, 0));
}

long stream_write(struct stream *stream, const char *at, size_t bytes)
{
    return io_result(send(stream->descriptor, at, bytes, MSG_NOSIGNAL));
}

void stream_finish(struct stream *stream)
{
    shutdown(stream->descriptor, SHUT_WR);
}

static void on_stream_closed(uv_handle_t *poll)
{
    free(poll->data);
}

void stream_close(struct stream *stream, bool reset)
{
    const struct linger no_linger = {.l_onoff = 1};
    const int reason = errno;
    if (!stream)
        return;
    if (reset)
        setsockopt(stream->descriptor, SOL_SOCKET, SO_LINGER, &no_linger, sizeof no_linger);
    uv_close((uv_handle_t *)&stream->poll, on_stream_closed);
    close(stream->descriptor);
    errno = reason;
}

/* --- Ports ------------------------------------------------------------------------------------ */

/* Connections from an earlier run may still be closing, so this sets SO_REUSEADDR. A conflict may
 * then show only in listen(). */
static bool port_bind(struct stream_port *port)
{
    const int on = 1;
    struct sockaddr_in address = loopback_address(1, port->number);
    port->listener = stream_adopt(port->streams, socket(AF_INET, SOCK_STREAM, 0), port->tag);
    if (!port->listener)
        return false;
    setsockopt(port->listener->descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(port->listener->descriptor, (struct sockaddr *)&address, sizeof address) == 0)
        return true;
    stream_port_close(port);
    return false;
}

static void port_close_filler(struct stream_port *port)
{
    stream_close(port->filler, false);
    port->filler = NULL;
}

void stream_port_close(struct stream_port *port)
{
    port_close_filler(port);
    stream_close(port->listener, false);
    port->listener = NULL;
    port->state = PORT_REFUSING;
}

bool stream_port_open(struct streams *streams, struct stream_port *port, uint16_t number,
                      uint32_t tag)
{
    *port = (struct stream_port){.streams = streams, .tag = tag, .number = number};
    if (stream_port_set(port, PORT_OPEN))
        return true;
    stream_port_close(port);
    return false;
}

/* A refusing port stays bound. Linux does not answer a SYN while the accept queue is full, so a
 * silent port has a minimal queue that a connection of our own fills. */
static bool port_change_in_place(struct stream_port *port, enum port_state state)
{
    if (!port->listener && !port_bind(port))
        return false;
    if (state == PORT_REFUSING)
        shutdown(port->listener->descriptor, SHUT_RD);
    else if (listen(port->listener->descriptor, state == PORT_OPEN ? LISTEN_BACKLOG : 0) != 0)
        return false;

    if (state == PORT_REFUSING || (port->filler && !stream_is_connected(port->filler)))
        port_close_filler(port); /* Otherwise stream_accept finds it in the queue. */
    if (state == PORT_SILENT && !port->filler)
        port->filler = stream_connect(port->streams, &(struct loopback){false, 1, port->number}, 0);
    return true;
}

/* A socket on macOS cannot stop listening, but it ignores a SYN while it is merely bound. */
static bool port_change_by_rebinding(struct stream_port *port, enum port_state state)
{
    stream_port_close(port);
    if (state == PORT_REFUSING)
        return true;
    return port_bind(port) &&
           (state == PORT_SILENT || listen(port->listener->descriptor, LISTEN_BACKLOG) == 0);
}

bool stream_port_set(struct stream_port *port, enum port_state state)
{
    if (port->state == state)
        return true;
    if (!(host_can_stop_listening ? port_change_in_place : port_change_by_rebinding)(port, state))
        return false;
    port->state = state;
    if (port->listener)
        watch_events(port->listener, state == PORT_OPEN ? UV_READABLE : 0);
    return true;
}

struct stream *stream_accept(struct stream_port *port, uint32_t tag, uint16_t *source_port)
{
    struct sockaddr_in peer = {0}, own = {0};
    socklen_t bytes = sizeof peer;
    struct stream *stream = stream_adopt(
        port->streams, accept(port->listener->descriptor, (struct sockaddr *)&peer, &bytes), tag);
    if (stream && port->filler &&
        getsockname(port->filler->descriptor, (struct sockaddr *)&own, &bytes) == 0 &&
        own.sin_port == peer.sin_port) {
        stream_close(stream, true);
        port_close_filler(port);
        errno = EAGAIN;
        return NULL;
    }
    *source_port = ntohs(peer.sin_port);
    return stream;
}

bool stream_port_reject(struct stream_port *port)
{
    struct streams *streams = port->streams;
    close(streams->spare);
    struct stream *stream = stream_accept(port, 0, &(uint16_t){0});
    const bool was_pending = stream != NULL;
    stream_close(stream, true);
    streams->spare = fcntl(uv_backend_fd(&streams->uv), F_DUPFD_CLOEXEC, 0);
    return was_pending;
}
