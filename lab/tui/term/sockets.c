/* Manages the connections of sockets.h with epoll. The listening ports are in sockets_ports.c. */
#include "lab/tui/term/sockets.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "lab/tui/term/sockets_state.h"

#define READ_BUFFER_BYTES (64u << 10) /* Maximum read per connection and iteration. */
#define KEPT_BYTES        (64u << 10) /* Maximum send buffer kept by a connection with no unsent data. */
#define EVENTS            256

static struct connection *connection_of(struct sockets *sockets, uint32_t number)
{
    struct connection *connection =
        number == 0 || number > SOCKETS_MAX ? NULL : &sockets->connections[number - 1];
    return connection && connection->descriptor >= 0 ? connection : NULL;
}

/* --- Event registration ----------------------------------------------------------------------- */

static void update_epoll_events(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    uint32_t wanted = (connection->is_read_paused || connection->ended ? 0 : EPOLLIN) |
                      (connection->is_blocked ? EPOLLOUT : 0);
    struct epoll_event event = {.events = wanted, .data.u32 = number};
    if (wanted == connection->epoll_events)
        return;
    connection->epoll_events = wanted;
    epoll_ctl(sockets->epoll, EPOLL_CTL_MOD, connection->descriptor, &event);
}

void sockets_wake(struct sockets *sockets, uint64_t wall_ns)
{
    struct itimerspec when = {.it_value = {.tv_sec = (time_t)(wall_ns / 1000000000),
                                           .tv_nsec = (long)(wall_ns % 1000000000)}};
    if (wall_ns == sockets->wakeup_ns)
        return;
    sockets->wakeup_ns = wall_ns;
    timerfd_settime(sockets->timer, TFD_TIMER_ABSTIME, &when, NULL);
}

int sockets_descriptor(const struct sockets *sockets)
{
    return sockets->epoll;
}

/* --- Connections ------------------------------------------------------------------------------ */

static void release_socket_connection(struct connection *connection)
{
    close(connection->descriptor);
    free(connection->unsent);
    *connection = (struct connection){.descriptor = -1};
}

void sockets_connected(struct sockets *sockets, int descriptor, uint32_t port)
{
    static const char full[] = "-ERR max number of clients reached\r\n";
    const int on = 1;
    uint32_t number = 1;
    while (number <= SOCKETS_MAX && connection_of(sockets, number))
        number++;
    struct epoll_event event = {.events = EPOLLIN, .data.u32 = number};
    if (number > SOCKETS_MAX || epoll_ctl(sockets->epoll, EPOLL_CTL_ADD, descriptor, &event) != 0) {
        (void)!write(descriptor, full, sizeof full - 1);
        close(descriptor);
        return;
    }
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    sockets->connections[number - 1] =
        (struct connection){.descriptor = descriptor, .epoll_events = EPOLLIN};
    sockets->callbacks.on_open(sockets->callbacks.user, number, port);
}

static void handle_peer_disconnect(struct sockets *sockets, uint32_t number)
{
    bool closed_by_owner = connection_of(sockets, number)->finishing;
    release_socket_connection(connection_of(sockets, number));
    if (!closed_by_owner)
        sockets->callbacks.on_end(sockets->callbacks.user, number, true);
}

static void read_piece(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    ssize_t bytes = recv(connection->descriptor, sockets->read_buffer, READ_BUFFER_BYTES, 0);
    if (bytes > 0) {
        sockets->callbacks.on_data(sockets->callbacks.user, number, sockets->read_buffer,
                                   (size_t)bytes);
    } else if (bytes == 0) {
        connection->ended = true;
        update_epoll_events(sockets, number);
        sockets->callbacks.on_end(sockets->callbacks.user, number, false);
    } else if (errno != EAGAIN && errno != EINTR) {
        handle_peer_disconnect(sockets, number);
    }
}

/* Sends as much buffered data as the kernel accepts. */
static void send_unsent(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    while (connection->sent < connection->bytes) {
        ssize_t sent = send(connection->descriptor, connection->unsent + connection->sent,
                            connection->bytes - connection->sent, MSG_NOSIGNAL);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0 && errno != EAGAIN) {
            handle_peer_disconnect(sockets, number);
            return;
        }
        if (sent < 0)
            break;
        connection->sent += (size_t)sent;
    }
    bool is_blocked = connection->sent < connection->bytes;
    bool changed = is_blocked != connection->is_blocked;
    if (!is_blocked)
        connection->sent = connection->bytes = 0;
    if (!is_blocked && connection->capacity > KEPT_BYTES) {
        free(connection->unsent);
        connection->unsent = NULL;
        connection->capacity = 0;
    }
    connection->is_blocked = is_blocked;
    if (!is_blocked && connection->finishing) {
        release_socket_connection(connection);
        return;
    }
    update_epoll_events(sockets, number);
    if (changed && !connection->finishing)
        sockets->callbacks.on_blocked(sockets->callbacks.user, number, is_blocked);
}

void sockets_send(struct sockets *sockets, uint32_t number, const char *at, size_t bytes)
{
    struct connection *connection = connection_of(sockets, number);
    if (!connection || connection->finishing)
        return;
    if (connection->sent > 0 && connection->bytes + bytes > connection->capacity) {
        connection->bytes -= connection->sent;
        memmove(connection->unsent, connection->unsent + connection->sent, connection->bytes);
        connection->sent = 0;
    }
    if (connection->bytes + bytes > connection->capacity) {
        size_t capacity = connection->capacity ? connection->capacity : 256;
        while (capacity < connection->bytes + bytes)
            capacity *= 2;
        char *resized = realloc(connection->unsent, capacity);
        if (!resized) {
            sockets_reset(sockets, number);
            return;
        }
        connection->unsent = resized;
        connection->capacity = capacity;
    }
    memcpy(connection->unsent + connection->bytes, at, bytes);
    connection->bytes += bytes;
    if (!connection->needs_flush)
        sockets->flush_list[sockets->flush_count++] = number;
    connection->needs_flush = true;
}

void sockets_flush(struct sockets *sockets)
{
    uint32_t count = sockets->flush_count;
    for (uint32_t i = 0; i < count; i++) {
        struct connection *connection = connection_of(sockets, sockets->flush_list[i]);
        if (!connection || !connection->needs_flush)
            continue;
        connection->needs_flush = false;
        if (!connection->is_blocked)
            send_unsent(sockets, sockets->flush_list[i]);
    }
    sockets->flush_count = 0;
}

void sockets_set_reading(struct sockets *sockets, uint32_t number, bool enabled)
{
    struct connection *connection = connection_of(sockets, number);
    if (!connection)
        return;
    connection->is_read_paused = !enabled;
    update_epoll_events(sockets, number);
}

void sockets_finish(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    if (!connection)
        return;
    connection->finishing = connection->ended = true;
    if (!connection->is_blocked)
        send_unsent(sockets, number);
    else
        update_epoll_events(sockets, number);
}

void sockets_reset(struct sockets *sockets, uint32_t number)
{
    static const struct linger no_linger = {.l_onoff = 1};
    struct connection *connection = connection_of(sockets, number);
    if (!connection)
        return;
    if (connection->bytes > connection->sent) /* This data precedes the reset. */
        (void)!send(connection->descriptor, connection->unsent + connection->sent,
                    connection->bytes - connection->sent, MSG_NOSIGNAL);
    setsockopt(connection->descriptor, SOL_SOCKET, SO_LINGER, &no_linger, sizeof no_linger);
    release_socket_connection(connection);
}

/* --- Event loop and lifecycle ----------------------------------------------------------------- */

void sockets_turn(struct sockets *sockets)
{
    struct epoll_event events[EVENTS];
    int count = epoll_wait(sockets->epoll, events, EVENTS, 0);
    for (int i = 0; i < count; i++) {
        uint32_t tag = events[i].data.u32;
        if (tag == TIMER_EVENT_TAG)
            sockets->wakeup_ns = 0; /* No read is needed, because rearming clears the timer. */
        else if (tag >= FIRST_PORT_TAG)
            sockets_accept(sockets, tag - FIRST_PORT_TAG);
        else if (connection_of(sockets, tag) && (events[i].events & EPOLLOUT))
            send_unsent(sockets, tag);
        else if (connection_of(sockets, tag) && connection_of(sockets, tag)->ended)
            handle_peer_disconnect(sockets, tag); /* The client no longer reads either. */
        else if (connection_of(sockets, tag))
            read_piece(sockets, tag);
    }
}

/* Raises the descriptor limit, because many systems default to 1,024 but allow more on request. */
static void raise_descriptor_limit(void)
{
    struct rlimit limit;
    const rlim_t wanted = SOCKETS_MAX + 200;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted)
        return;
    limit.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
    setrlimit(RLIMIT_NOFILE, &limit);
}

bool sockets_supported(void)
{
    return true;
}

struct sockets *sockets_open(const struct sockets_callbacks *callbacks)
{
    struct sockets *sockets = calloc(1, sizeof *sockets);
    if (!sockets)
        return NULL;
    raise_descriptor_limit();
    sockets->callbacks = *callbacks;
    sockets->read_buffer = malloc(READ_BUFFER_BYTES);
    sockets->epoll = epoll_create1(EPOLL_CLOEXEC);
    sockets->timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    for (uint32_t i = 0; i < SOCKETS_MAX; i++)
        sockets->connections[i].descriptor = -1;
    for (uint32_t i = 0; i < PORTS_MAX; i++)
        sockets->ports[i] = (struct port){.descriptor = -1, .filler = -1};
    struct epoll_event event = {.events = EPOLLIN, .data.u32 = TIMER_EVENT_TAG};
    if (sockets->read_buffer && sockets->epoll >= 0 && sockets->timer >= 0 &&
        epoll_ctl(sockets->epoll, EPOLL_CTL_ADD, sockets->timer, &event) == 0)
        return sockets;
    sockets_close(sockets);
    return NULL;
}

void sockets_close(struct sockets *sockets)
{
    if (!sockets)
        return;
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++)
        sockets_reset(sockets, number);
    sockets_close_ports(sockets);
    if (sockets->timer >= 0)
        close(sockets->timer);
    if (sockets->epoll >= 0)
        close(sockets->epoll);
    free(sockets->read_buffer);
    free(sockets);
}
