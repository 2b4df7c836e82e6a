/* The small TCP rules that the slow path and the fast path (tcp_fast_path.c) share. */
#ifndef SIM_NET_TCP_TCP_RULES_H
#define SIM_NET_TCP_TCP_RULES_H

#include "sim/net/tcp/tcp_inside.h"
#include "sim/net/way.h"

/* An endpoint and its context, looked up once. It is valid until a socket's owner is notified of
 * an event. */
struct tcp_site {
    uint32_t index; /* the connection's index */
    unsigned e;
    struct connection *connection;
    struct tcp_end *end, *peer;
    struct way *path; /* the network path to the peer */
    uint32_t machine;
    struct machine_state *kernel;
    const uint64_t *settings; /* the machine's parameters */
};

/* Equivalent to &connection->ends[e], which gcc recomputes at every use. */
static inline struct tcp_end *tcp_end_at(struct connection *connection, unsigned e)
{
    return e == 0 ? &connection->ends[0] : &connection->ends[1];
}

HOT struct tcp_site tcp_context_on(const struct world *world, uint32_t index, unsigned e,
                                   uint32_t machine)
{
    struct connection *connection = tcp_at(world, index);
    return (struct tcp_site){.index = index,
                             .e = e,
                             .connection = connection,
                             .end = tcp_end_at(connection, e),
                             .peer = tcp_end_at(connection, e ^ 1),
                             .path = way_at(world, connection->ways[e]),
                             .machine = machine,
                             .kernel = component_state(world, machine),
                             .settings =
                                 arena_at(&world->region, component_at(world, machine)->running)};
}

HOT struct tcp_site tcp_site(const struct world *world, uint32_t index, unsigned e)
{
    return tcp_context_on(world, index, e, way_at(world, tcp_at(world, index)->ways[e])->from);
}

/* --- Sending ---------------------------------------------------------------------------------- */

static inline uint32_t way_mss(const struct way *path)
{
    return path->from == path->to ? TCP_MSS_LOOPBACK_BYTES : TCP_MSS_BYTES;
}

/* Linux tcp_event_data_sent: data sent within 40 ms of receiving data is a response, which can
 * carry the ACKs. */
static inline void note_data_sent(const struct world *world, struct tcp_end *end)
{
    end->sent_ms = time_ms(world);
    if (end_is(end, END_DATA) && end->sent_ms - end->received_ms < TCP_DELAYED_ACK_NS / MS_NS)
        end_set(end, END_INTERACTIVE);
}

static inline bool window_allows(const struct tcp_end *end, uint32_t length)
{
    return length == 0 || !seq_before(end->snd_una + end->snd_wnd, end->snd_nxt + length);
}

/* Linux tcp_nagle_check with Minshall's variant: only one small segment may be in flight. */
static inline bool nagle_holds(const struct tcp_end *end, const struct tcp_flight *flight,
                               uint32_t length, uint32_t mss, bool fin)
{
    return length < mss && !fin && !end_is(end, END_NODELAY) && flight->sent_count > 0 &&
           seq_before(end->snd_una, flight->small_seq);
}

/* Linux tcp_cwnd_validate: records how much of cwnd was used in this round trip. */
static inline void note_usage(const struct tcp_end *end, struct tcp_flight *flight)
{
    bool limited = tcp_in_flight(flight) >= end->cwnd;
    if (seq_before(end->snd_una, flight->usage_seq) && !limited &&
        (flight->cwnd_limited || flight->sent_count <= flight->packets_most))
        return;
    flight->cwnd_limited = limited;
    flight->packets_most = flight->sent_count;
    flight->usage_seq = end->snd_nxt;
}

/* Clears the pending ACK when a segment that carries it is sent. `flight` may be NULL. */
static inline void tcp_clear_pending_ack(struct tcp_end *end, struct tcp_flight *flight)
{
    end->rcv_acked = end->rcv_nxt;
    end_clear(end, END_ACK);
    end_clear(end, END_ACK_NOW);
    if (flight != NULL)
        flight->ack_at_ns = 0;
    if (end->quick_acks > 0)
        end->quick_acks--;
}

/* Linux tcp_is_cwnd_limited: a window that is not used does not grow. */
static inline bool window_is_used(const struct tcp_end *end, const struct tcp_flight *flight)
{
    return flight->cwnd_limited ||
           (end->cwnd < end->ssthresh && end->cwnd < 2 * flight->packets_most);
}

/* Returns whether an idle period may have changed cwnd, which it cannot if cwnd never grew
 * (tcp_idle_restart). */
static inline bool may_restart(const struct world *world, const struct tcp_end *end)
{
    return (end->cwnd > TCP_INITIAL_WINDOW || end->ssthresh < end->cwnd || end->cubic != 0) &&
           since_ns(world, end->sent_ms) > TCP_RTO_LEAST_NS;
}

/* --- The receive window ----------------------------------------------------------------------- */

/* Returns whether the process reads data as it arrives. */
static inline bool end_reads(const struct world *world, const struct tcp_end *end)
{
    const struct socket_owner *owner = tcp_owner_find(world, end->component);
    return end_is(end, END_OWNED) && !end_is(end, END_IDLE_READER) &&
           (owner == NULL || owner->paused == 0);
}

/* Returns the receive buffer size. It grows beyond its initial size only while the program
 * reads, up to twice the data per round trip plus 16 segments (Linux tcp_rcv_space_adjust). The
 * peer's cwnd serves as the data per round trip, so a bulk transfer never waits for the buffer
 * and a chat leaves it small (TRUTH ws.slow.kernel-buffers). */
static inline uint32_t receive_buffer_bytes(const struct world *world,
                                            const struct tcp_site *context)
{
    const struct tcp_end *end = context->end;
    uint64_t rmem_max = context->settings[MACHINE_TCP_RMEM];
    uint64_t buffer_bytes = TCP_UNREAD_MOST;
    uint64_t grown = (2 * (uint64_t)context->peer->cwnd + 16) * end->receive_mss;
    if (grown > buffer_bytes && end_reads(world, end))
        buffer_bytes = grown;
    return (uint32_t)(buffer_bytes < rmem_max ? buffer_bytes : rmem_max);
}

/* Returns the window to advertise now. It never shrinks a window that was already offered. */
static inline uint32_t tcp_window_select(const struct world *world, const struct tcp_site *context)
{
    const struct tcp_end *end = context->end;
    uint32_t buffer_bytes = receive_buffer_bytes(world, context);
    uint32_t unread = end->rcv_nxt - end->rcv_read;
    uint32_t window = unread < buffer_bytes ? buffer_bytes - unread : 0;
    if (window < end->receive_mss || window < buffer_bytes / 16)
        window = 0; /* Avoid silly window syndrome (RFC 9293 3.8.6.2.2). */
    uint32_t offered = end->rcv_acked + end->rcv_wnd - end->rcv_nxt;
    if ((int32_t)offered > 0 && window < offered)
        window = offered;
    return window;
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* Linux tcp_incr_quickack: half the segments that fit in the window, and at most 16. */
static inline void quick_acks(struct tcp_end *end)
{
    uint32_t quick = end->rcv_wnd / (2u * end->receive_mss);
    quick = quick < 2 ? 2 : quick > TCP_QUICK_ACKS ? TCP_QUICK_ACKS : quick;
    if (quick > end->quick_acks)
        end->quick_acks = (uint8_t)quick;
}

/* Linux tcp_event_data_recv: the first data, and data after a long idle period, is acknowledged
 * quickly. */
static inline void note_data(const struct world *world, struct tcp_end *end, uint32_t length)
{
    uint64_t silent_ns = since_ns(world, end->received_ms);
    end->received_ms = time_ms(world);
    if (!end_is(end, END_DATA) || (silent_ns > TCP_RTO_LEAST_NS && silent_ns > tcp_rto(end)))
        quick_acks(end);
    end_set(end, END_DATA);
    if (length > end->receive_mss)
        end->receive_mss =
            (uint16_t)(length < TCP_MSS_LOOPBACK_BYTES ? length : TCP_MSS_LOOPBACK_BYTES);
}

/* Marks the peer's messages that have now arrived completely, and returns how many are new. */
static inline uint32_t mark_complete_messages(const struct world *world, struct tcp_flight *writer,
                                              uint32_t rcv_nxt)
{
    uint32_t complete_before = writer->whole;
    while (writer->fresh != 0) {
        const struct tcp_message *message = tcp_message_at(world, writer->fresh);
        if (seq_before(rcv_nxt, message->end_seq))
            break;
        writer->whole++;
        writer->fresh = message->next;
    }
    return writer->whole - complete_before;
}

/* An ACK is sent immediately in quick-ACK mode, after more than one full segment, and when no
 * data could carry it. */
static inline bool ack_is_due(const struct tcp_end *end)
{
    if (end_is(end, END_ACK_NOW) || (end->quick_acks > 0 && !end_is(end, END_INTERACTIVE)))
        return true;
    if (end->state == TCP_CLOSING || end->state == TCP_TIME_WAIT)
        return true;
    return end->rcv_nxt - end->rcv_acked > end->receive_mss;
}

/* If no data has ever arrived, the delay is 0, which a tick-based timer rounds up to the next
 * tick (Linux tcp_send_delayed_ack with ato 0). A program that responds to a FIN before then
 * saves the separate ACK. */
static inline uint64_t delayed_ack_deadline_ns(const struct world *world, const struct tcp_end *end)
{
    if (end_is(end, END_DATA))
        return world->now_ns + TCP_DELAYED_ACK_NS;
    return world->now_ns - world->now_ns % TCP_TICK_NS + TCP_TICK_NS;
}

static inline void tcp_ack_or_delay(struct world *world, uint32_t index, unsigned e,
                                    struct tcp_end *end)
{
    if (!end_is(end, END_ACK))
        return;
    if (ack_is_due(end)) {
        tcp_send_ack(world, index, e);
        return;
    }
    struct tcp_flight *flight = tcp_flight_need(world, end);
    if (flight != NULL && flight->ack_at_ns == 0)
        flight->ack_at_ns = delayed_ack_deadline_ns(world, end);
}

/* Returns the kind whose socket callback receives this endpoint's events. */
static inline const struct kind *tcp_owner_kind(const struct world *world,
                                                const struct connection *connection, unsigned e)
{
    if (is_exporter(connection, e))
        return catalog[KIND_MONITOR];
    unsigned kind = component_at(world, connection->ends[e].component)->kind;
    /* A machine's own sockets belong to its kubelet (sim/probe). */
    return catalog[kind == KIND_MACHINE && catalog[KIND_WORLD] != NULL ? KIND_WORLD : kind];
}

#endif
