/*
 * Handles one proxied connection: reads, buffers, drops or forwards its data according to the
 * active fault.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/serve/proxy/state.h"

#define TOTAL_BUFFER_BYTES                                                                         \
    (64u << 20) /* Above this total, each side buffers only one small chunk. */
#define SMALL_CHUNK_BYTES 2048u
/* A close this soon after a request, as with QUIT, is not counted as a timeout. */
#define QUIT_GRACE_NS (10 * FAULT_PROXY_MS)
#define RTO_MIN_NS    (200 * FAULT_PROXY_MS) /* Linux's TCP_RTO_MIN and TCP_RTO_MAX. */
#define RTO_MAX_NS    (120 * FAULT_PROXY_SECOND)

static void emit_proxy_event(const struct proxy *proxy, uint32_t endpoint_index,
                             enum proxy_event event)
{
    if (proxy->options.on_event)
        proxy->options.on_event(proxy->options.user, endpoint_index, event);
}

void endpoint_count_rejection(struct proxy *proxy, uint32_t endpoint_index)
{
    bool was_full = proxy->endpoints[endpoint_index].full;
    proxy->endpoints[endpoint_index].counts.rejected++;
    proxy->endpoints[endpoint_index].full = true;
    if (!was_full)
        emit_proxy_event(proxy, endpoint_index, PROXY_CONNECTION_LIMIT);
}

static void drop_first_chunk(struct proxy *proxy, struct side *side)
{
    struct piece *chunk = side->first;
    side->first = chunk->next;
    side->buffered_bytes -= sizeof *chunk + chunk->bytes;
    proxy->buffered_bytes -= sizeof *chunk + chunk->bytes;
    free(chunk);
}

void link_close(struct proxy *proxy, struct link *link, bool reset)
{
    for (struct side *side = link->sides; side < link->sides + SIDES; side++) {
        while (side->first)
            drop_first_chunk(proxy, side);
        stream_close(side->stream, reset);
    }
    link_schedule(proxy, link, DUE_NEVER);
    *link = (struct link){.next_free = proxy->first_free};
    proxy->first_free = (uint32_t)(link - proxy->links) + 1;
}

/* --- Tracking how long the app waits ---------------------------------------------------------- */

static void link_set_state(const struct proxy *proxy, struct link *link, enum link_state state)
{
    link->state = state;
    link->since_ns = proxy->now_ns;
}

static void link_app_closed(struct proxy *proxy, struct link *link)
{
    struct proxy_endpoint *endpoint = &proxy->endpoints[link->endpoint_index];
    if (link->state == LINK_CLOSED)
        return;
    if (link->state == LINK_WAITING && endpoint->state != ENDPOINT_HEALTHY &&
        proxy->now_ns - link->since_ns > QUIT_GRACE_NS) {
        endpoint->counts.timeouts++;
        endpoint->counts.last_timeout_ns = proxy->now_ns - link->since_ns;
    }
    link_set_state(proxy, link, LINK_CLOSED);
}

static void count_sent(struct proxy *proxy, struct link *link, uint64_t bytes)
{
    link->sent += bytes;
    proxy->endpoints[link->endpoint_index].counts.sent += bytes;
    if (link->state == LINK_IDLE)
        link_set_state(proxy, link, LINK_WAITING);
}

static void count_received(struct proxy *proxy, struct link *link, uint64_t bytes)
{
    struct proxy_endpoint *endpoint = &proxy->endpoints[link->endpoint_index];
    uint64_t second = proxy->now_ns / FAULT_PROXY_SECOND;
    link->received += bytes;
    endpoint->counts.received += bytes;
    if (link->state == LINK_WAITING) {
        if (second != endpoint->second) {
            endpoint->responses[1] = second == endpoint->second + 1 ? endpoint->responses[0] : 0;
            endpoint->responses[0] = 0;
            endpoint->second = second;
        }
        endpoint->responses[0]++;
        endpoint->counts.responses++;
        endpoint->counts.last_latency_ns = proxy->now_ns - link->since_ns;
    }
    if (link->state != LINK_CLOSED)
        link_set_state(proxy, link, LINK_IDLE);
}

/* --- Connecting to the server ----------------------------------------------------------------- */

static void record_server_state(struct proxy *proxy, uint32_t endpoint_index, bool down)
{
    bool changed = proxy->endpoints[endpoint_index].down != down;
    proxy->endpoints[endpoint_index].down = down;
    if (changed)
        emit_proxy_event(proxy, endpoint_index, down ? PROXY_SERVER_DOWN : PROXY_SERVER_UP);
}

/* Starts or completes the connection to the server. Returns false if the server cannot be
 * reached. */
static bool server_connect(struct proxy *proxy, struct link *link)
{
    const struct target *target = &proxy->targets.items[link->endpoint_index];
    struct side *server = &link->sides[SERVER];
    if (server->stream) {
        if (!server->writable)
            return true;
        link->connected = stream_is_connected(server->stream);
        if (link->connected) {
            record_server_state(proxy, link->endpoint_index, false);
            return true;
        }
        stream_close(server->stream, true);
        *server = (struct side){0};
    }
    while (link->connect_attempts < 1 + target->is_localhost) {
        struct loopback to = target->address;
        to.is_ipv6 |= link->connect_attempts++ > 0;
        server->stream =
            stream_connect(proxy->streams, &to, link_tag((uint32_t)(link - proxy->links), SERVER));
        if (server->stream)
            return true;
        if (stream_lacks_descriptors()) {
            endpoint_count_rejection(proxy, link->endpoint_index);
            return false;
        }
    }
    record_server_state(proxy, link->endpoint_index, true);
    return false;
}

/* --- Forwarding data -------------------------------------------------------------------------- */

/* Returns how many bytes may be read now. At 0, the kernel's buffers fill up and the sender
 * blocks. */
static size_t readable_bytes_allowed(const struct proxy *proxy, const struct side *side)
{
    if (!side->readable || side->ended || side->buffered_bytes >= FAULT_PROXY_FLOW_BYTES)
        return 0;
    if (proxy->buffered_bytes >= TOTAL_BUFFER_BYTES)
        return side->first ? 0 : SMALL_CHUNK_BYTES;
    size_t left = FAULT_PROXY_FLOW_BYTES - side->buffered_bytes;
    return left < PIECE_BYTES ? left : PIECE_BYTES;
}

/* Reads the available data into the side's buffer. Returns false if out of memory. */
static bool side_read(struct proxy *proxy, struct link *link, unsigned from)
{
    struct side *side = &link->sides[from];
    for (size_t room; (room = readable_bytes_allowed(proxy, side)) > 0;) {
        long bytes = stream_read(side->stream, proxy->buffer, room);
        if (bytes == STREAM_WOULD_BLOCK) {
            side->readable = false;
        } else if (bytes <= 0) {
            side->is_reset |= bytes < 0;
            side->ended = true;
            side->ended_ns = proxy->now_ns;
        } else {
            struct piece *chunk = malloc(sizeof *chunk + (size_t)bytes);
            if (!chunk)
                return false;
            *chunk = (struct piece){.read_ns = proxy->now_ns, .bytes = (uint32_t)bytes};
            memcpy(chunk->data, proxy->buffer, chunk->bytes);
            *(side->first ? &side->last->next : &side->first) = chunk;
            side->last = chunk;
            side->buffered_bytes += sizeof *chunk + chunk->bytes;
            proxy->buffered_bytes += sizeof *chunk + chunk->bytes;
            if (from == APP)
                count_sent(proxy, link, chunk->bytes);
        }
    }
    return true;
}

/* Returns when the side's next chunk, or its close if no data is left, may be forwarded. */
static uint64_t side_due_ns(const struct proxy *proxy, const struct link *link, unsigned from)
{
    const struct proxy_endpoint *endpoint = &proxy->endpoints[link->endpoint_index];
    const struct side *side = &link->sides[from];
    if (!link->connected || endpoint->state == ENDPOINT_PARTITIONED ||
        endpoint->state == ENDPOINT_FROZEN ||
        (from == SERVER && endpoint->state == ENDPOINT_DROPS_RESPONSES))
        return DUE_NEVER;
    if (side->first ? !link->sides[!from].writable
                    : !side->ended || (side->finished && !side->is_reset))
        return DUE_NEVER;
    uint64_t due_ns = side->first ? side->first->read_ns : side->ended_ns;
    due_ns += from == SERVER && endpoint->state == ENDPOINT_SLOW ? endpoint->delay_ns : 0;
    return due_ns > side->retransmit_ns ? due_ns : side->retransmit_ns;
}

/* Forwards the data that is due. Returns false if a reset must be forwarded. */
static bool side_forward(struct proxy *proxy, struct link *link, unsigned from)
{
    struct side *side = &link->sides[from], *to = &link->sides[!from];
    while (side_due_ns(proxy, link, from) <= proxy->now_ns) {
        struct piece *chunk = side->first;
        if (!chunk && side->is_reset)
            return false;
        if (!chunk) {
            stream_finish(to->stream);
            side->finished = true;
            continue;
        }
        long bytes =
            stream_write(to->stream, chunk->data + chunk->written, chunk->bytes - chunk->written);
        if (bytes == STREAM_WOULD_BLOCK) {
            to->writable = false;
        } else if (bytes == STREAM_BROKEN) { /* Its earlier data is still forwarded. */
            to->is_reset = to->readable = true;
            drop_first_chunk(proxy, side);
        } else {
            chunk->written += (uint32_t)bytes;
            if (from == SERVER)
                count_received(proxy, link, (uint64_t)bytes);
            if (chunk->written == chunk->bytes)
                drop_first_chunk(proxy, side);
        }
    }
    return true;
}

static void drop_buffered_responses(struct proxy *proxy, struct link *link)
{
    struct side *server = &link->sides[SERVER];
    proxy->endpoints[link->endpoint_index].counts.lost += server->first && !link->lost_response;
    link->lost_response |= server->first != NULL;
    while (server->first)
        drop_first_chunk(proxy, server);
}

/* Schedules retransmissions when a partition ends. The sender would have retried after 0.2 s and
 * doubled the interval each time. */
void link_schedule_retransmit(struct proxy *proxy, struct link *link)
{
    uint64_t partition_ns = proxy->endpoints[link->endpoint_index].since_ns;
    for (struct side *side = link->sides; side < link->sides + SIDES; side++) {
        if (!side->first && (!side->ended || side->finished))
            continue;
        uint64_t at_ns = side->first ? side->first->read_ns : side->ended_ns, rto_ns = RTO_MIN_NS;
        if (side->retransmit_ns < at_ns && at_ns < partition_ns)
            at_ns = partition_ns;
        do {
            at_ns += rto_ns;
            rto_ns = 2 * rto_ns < RTO_MAX_NS ? 2 * rto_ns : RTO_MAX_NS;
        } while (at_ns < proxy->now_ns);
        side->retransmit_ns = at_ns;
    }
}

/* Moves data in both directions. Returns false if the connection must be reset. */
static bool link_transfer(struct proxy *proxy, struct link *link)
{
    enum line_state state = proxy->endpoints[link->endpoint_index].state;
    bool stalled = state == ENDPOINT_PARTITIONED || state == ENDPOINT_FROZEN;
    /* Resuming after a dropped response would give the driver the response to a different
     * request. */
    if (link->lost_response && !stalled && state != ENDPOINT_DROPS_RESPONSES)
        return false;
    if (!link->connected && !stalled && !server_connect(proxy, link))
        return false;
    if (!side_read(proxy, link, APP) || (link->connected && !side_read(proxy, link, SERVER)))
        return false;
    if (link->app_closed)
        link_app_closed(proxy, link);
    if (state == ENDPOINT_DROPS_RESPONSES)
        drop_buffered_responses(proxy, link);
    return side_forward(proxy, link, SERVER) && side_forward(proxy, link, APP);
}

void link_pump(struct proxy *proxy, struct link *link)
{
    const struct side *app = &link->sides[APP], *server = &link->sides[SERVER];
    bool reset = !link_transfer(proxy, link);
    if (reset || (app->finished && (server->finished || (link->lost_response && server->ended)))) {
        link_close(proxy, link, reset || link->lost_response);
        return;
    }
    /* A socket that is known to be ready is not watched, or it would wake the loop forever. */
    for (struct side *side = link->sides; side < link->sides + SIDES && side->stream; side++)
        stream_watch(side->stream, !side->readable && !side->ended, !side->writable);

    uint64_t up_ns = side_due_ns(proxy, link, APP), down_ns = side_due_ns(proxy, link, SERVER);
    if (readable_bytes_allowed(proxy, app) ||
        (link->connected && readable_bytes_allowed(proxy, server)))
        link_schedule(proxy, link, proxy->now_ns); /* Run again after the other connections. */
    else
        link_schedule(proxy, link, up_ns < down_ns ? up_ns : down_ns);
}
