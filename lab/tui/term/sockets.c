/* Numbers the connections of sockets.h, and buffers what they send. */
#include "lab/tui/term/sockets.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"

#define READ_BUFFER_BYTES (64u << 10) /* Maximum read per connection and iteration. */
#define KEPT_BYTES (64u << 10) /* Maximum send buffer kept by a connection with no unsent data. */
#define ACCEPT_BATCH_MAX 64
#define FIRST_PORT_TAG   (SOCKETS_MAX + 2) /* The lower tags are the numbers of connections. */

struct connection {
    struct stream *stream; /* NULL if the slot is unused. */
    char *unsent;          /* The unsent data is the range from `sent` to `bytes`. */
    size_t sent, bytes, capacity;
    bool needs_flush; /* Has data queued in this iteration. */
    bool is_blocked;  /* The kernel accepted only part of the data. */
    bool is_read_paused;
    bool ended;     /* No more input will be read. */
    bool finishing; /* Close once all data has been sent. */
};

struct sockets {
    struct sockets_callbacks callbacks;
    struct streams *streams;
    struct connection connections[SOCKETS_MAX];
    uint32_t flush_list[SOCKETS_MAX];
    uint32_t flush_count;
    struct stream_port ports[PORTS_MAX];
    char read_buffer[READ_BUFFER_BYTES];
};

static struct connection *connection_of(struct sockets *sockets, uint32_t number)
{
    if (number == 0 || number > SOCKETS_MAX || !sockets->connections[number - 1].stream)
        return NULL;
    return &sockets->connections[number - 1];
}

int sockets_connection_descriptor(struct sockets *sockets, uint32_t number)
{
    const struct connection *connection = connection_of(sockets, number);
    return connection ? stream_descriptor(connection->stream) : -1;
}

static void connection_watch(const struct connection *connection)
{
    stream_watch(connection->stream, !connection->is_read_paused && !connection->ended,
                 connection->is_blocked);
}

static void connection_release(struct connection *connection, bool reset)
{
    stream_close(connection->stream, reset);
    free(connection->unsent);
    *connection = (struct connection){0};
}

static void handle_peer_disconnect(struct sockets *sockets, uint32_t number)
{
    bool closed_by_owner = connection_of(sockets, number)->finishing;
    connection_release(connection_of(sockets, number), false);
    if (!closed_by_owner)
        sockets->callbacks.on_end(sockets->callbacks.user, number, true);
}

/* --- Ports ------------------------------------------------------------------------------------ */

static void accept_connections(struct sockets *sockets, uint32_t port_index)
{
    static const char full[] = "-ERR max number of clients reached\r\n";
    for (int i = 0; i < ACCEPT_BATCH_MAX; i++) {
        uint32_t number = 1;
        while (connection_of(sockets, number))
            number++;
        struct stream *stream = stream_accept(&sockets->ports[port_index], number, &(uint16_t){0});
        /* Without descriptors, a connection would stay in the queue and wake the loop forever. */
        if (!stream && stream_lacks_descriptors() &&
            stream_port_reject(&sockets->ports[port_index]))
            continue;
        if (!stream)
            return;
        if (number > SOCKETS_MAX) {
            stream_write(stream, full, sizeof full - 1);
            stream_close(stream, false);
            continue;
        }
        sockets->connections[number - 1] = (struct connection){.stream = stream};
        connection_watch(connection_of(sockets, number));
        sockets->callbacks.on_open(sockets->callbacks.user, number, port_index);
    }
}

bool sockets_bind_port(struct sockets *sockets, uint32_t port_index, uint16_t port)
{
    return stream_port_open(sockets->streams, &sockets->ports[port_index], port,
                            FIRST_PORT_TAG + port_index) &&
           sockets_set_port(sockets, port_index, PORT_REFUSING);
}

bool sockets_set_port(struct sockets *sockets, uint32_t port_index, enum port_state state)
{
    if (state == PORT_SILENT && sockets->ports[port_index].state == PORT_OPEN)
        accept_connections(sockets, port_index); /* Their handshakes are already complete. */
    return stream_port_set(&sockets->ports[port_index], state);
}

/* --- Connections ------------------------------------------------------------------------------ */

static void read_piece(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    long bytes = stream_read(connection->stream, sockets->read_buffer, READ_BUFFER_BYTES);
    if (bytes > 0) {
        sockets->callbacks.on_data(sockets->callbacks.user, number, sockets->read_buffer,
                                   (size_t)bytes);
    } else if (bytes == 0) {
        connection->ended = true;
        sockets->callbacks.on_end(sockets->callbacks.user, number, false);
    } else if (bytes == STREAM_BROKEN) {
        handle_peer_disconnect(sockets, number);
    }
}

/* Sends as much buffered data as the kernel accepts. */
static void send_unsent(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    while (connection->sent < connection->bytes) {
        long sent = stream_write(connection->stream, connection->unsent + connection->sent,
                                 connection->bytes - connection->sent);
        if (sent == STREAM_BROKEN) {
            handle_peer_disconnect(sockets, number);
            return;
        }
        if (sent == STREAM_WOULD_BLOCK)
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
        connection_release(connection, false);
        return;
    }
    connection_watch(connection);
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
    connection_watch(connection);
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
        connection_watch(connection);
}

void sockets_reset(struct sockets *sockets, uint32_t number)
{
    struct connection *connection = connection_of(sockets, number);
    if (!connection)
        return;
    if (connection->bytes > connection->sent) /* This data precedes the reset. */
        stream_write(connection->stream, connection->unsent + connection->sent,
                     connection->bytes - connection->sent);
    connection_release(connection, true);
}

/* --- Event loop and lifecycle ----------------------------------------------------------------- */

static void on_socket_event(void *user, const struct stream_event *event)
{
    struct sockets *sockets = user;
    const uint32_t number = event->tag;
    if (number >= FIRST_PORT_TAG) {
        accept_connections(sockets, number - FIRST_PORT_TAG);
        return;
    }

    const struct connection *connection = connection_of(sockets, number);
    if (event->writable && connection->is_blocked)
        send_unsent(sockets, number);
    else if (event->broken && connection->ended)
        handle_peer_disconnect(sockets, number); /* The client no longer reads either. */
    else if (event->readable && !connection->ended)
        read_piece(sockets, number);
    if (connection->stream)
        connection_watch(connection);
}

struct sockets *sockets_open(const struct sockets_callbacks *callbacks)
{
    struct sockets *sockets = xcalloc(1, sizeof *sockets);
    sockets->callbacks = *callbacks;
    sockets->streams = streams_open(SOCKETS_MAX, on_socket_event, sockets);
    if (sockets->streams)
        return sockets;
    free(sockets);
    return NULL;
}

struct streams *sockets_streams(const struct sockets *sockets)
{
    return sockets->streams;
}

void sockets_close(struct sockets *sockets)
{
    for (uint32_t number = 1; number <= SOCKETS_MAX; number++)
        sockets_reset(sockets, number);
    for (uint32_t i = 0; i < PORTS_MAX; i++)
        stream_port_close(&sockets->ports[i]);
    streams_close(sockets->streams);
    free(sockets);
}
