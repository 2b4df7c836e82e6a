/*
 * TCP's fast path, for an endpoint in a steady state: established, with no loss and no reordering.
 * Like Linux's header prediction (tcp_rcv_established), it is one guard followed by straight-line
 * code.
 *
 * It leaves the world in exactly the same state as the slow path
 * (tests/unit/sim/net/test_tcp_fast_path.c). A world with a packet listener always uses the slow
 * path.
 */
#include "sim/net/tcp/tcp_rules.h"

#include <string.h>

#include "sim/net/wire_inside.h"

/* Returns whether no loss recovery is in progress at either end. In that case, no unacknowledged
 * segment has been retransmitted or flagged. */
static inline bool tcp_is_steady(const struct world *world, const struct tcp_end *end,
                                 const struct tcp_flight *flight)
{
    if (end->state != TCP_ESTABLISHED || end->backoff != 0 || end_is(end, END_FORGOTTEN) ||
        wire_is_heard(world))
        return false;
    return flight == NULL ||
           ((flight->recovery | flight->sacked | flight->lost | flight->again | flight->probe_seq |
             flight->ranges.count | (flight->dsack_from ^ flight->dsack_to)) == 0 &&
            flight->transmit_for <= TIMER_LOSS_PROBE);
}

/* --- Sending segments ------------------------------------------------------------------------- */

/* Sends a segment with the next `length` bytes, or a pure ACK. */
static inline __attribute__((always_inline)) void fast_send_segment(struct world *world,
                                                                    const struct tcp_site *site,
                                                                    struct tcp_flight *flight,
                                                                    uint32_t length)
{
    struct way *path = site->path;
    struct tcp_end *end = site->end;
    struct segment segment = {.connection = site->index,
                              .seq = end->snd_nxt,
                              .ack = end->rcv_nxt,
                              .length = length,
                              .epoch = path->epoch,
                              .flags = SEGMENT_ACK,
                              .to = (uint16_t)(1u - site->e),
                              .window = tcp_window_select(world, site)};
    end->snd_nxt += length;
    assert(send_sequence_is_valid(end));
    end->rcv_wnd = segment.window;
    tcp_clear_pending_ack(end, flight);
    uint64_t arrival_ns =
        way_send_plain(world, path, &site->kernel->card, length + TCP_HEADER_BYTES);
    if (arrival_ns == 0) {
        tcp_wire_put(world, &segment, false);
        return;
    }
    site->kernel->tcp[TCP_OUT_SEGS]++;
    struct payload payload;
    memcpy(&payload, &segment, sizeof payload);
    if (world_at(world, arrival_ns, world->network, TCP_EVENT_SEGMENT, &payload) != 0)
        site->connection->in_flight++;
}

bool tcp_short_ack(struct world *world, uint32_t connection, unsigned e)
{
    struct tcp_site site = tcp_site(world, connection, e);
    struct tcp_flight *flight = tcp_flight(world, site.end);
    if (!tcp_is_steady(world, site.end, flight))
        return false;
    fast_send_segment(world, &site, flight, 0);
    return true;
}

/* Returns the size of the next segment, or 0 if there is no data or it cannot be sent now. */
static inline uint32_t sendable_bytes(const struct tcp_end *end, const struct tcp_flight *flight,
                                      uint32_t mss)
{
    uint32_t unsent = end->snd_end - end->snd_nxt, length = unsent < mss ? unsent : mss;
    bool can_send = length != 0 && flight->sent_count < end->cwnd && window_allows(end, length) &&
                    !nagle_holds(end, flight, length, mss, false);
    return can_send ? length : 0;
}

/* The slow path sets the retransmission timeout for each segment. In a steady state, the loss
 * probe always replaces it. */
bool tcp_short_output(struct world *world, const struct tcp_site *site)
{
    struct tcp_end *end = site->end;
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight == NULL || !tcp_is_steady(world, end, flight))
        return false;
    uint32_t mss = way_mss(site->path), length = sendable_bytes(end, flight, mss);
    struct tcp_sent *sent = length == 0 ? NULL : tcp_sent_push(world, flight);
    if (sent == NULL)
        return false;
    note_data_sent(world, end);
    do {
        *sent = (struct tcp_sent){
            .time_ns = world->now_ns, .seq = end->snd_nxt, .end = end->snd_nxt + length};
        if (length < mss)
            flight->small_seq = sent->end;
        fast_send_segment(world, site, flight, length);
        length = sendable_bytes(end, flight, mss);
    } while (length != 0 && (sent = tcp_sent_push(world, flight)) != NULL);
    note_usage(end, flight);
    tcp_loss_probe_set(world->now_ns, end, flight, tcp_sent_at(world, flight, 0)->time_ns);
    tcp_timer_arm(world, site->index, site->e);
    return true;
}

/* --- Receiving segments ----------------------------------------------------------------------- */

/* Returns whether the segment is next in sequence, has only the ACK flag, and carries an ACK no
 * older than the last. Sequence number wraparound is left to the slow path. */
static inline bool is_expected(const struct tcp_end *end, const struct segment *segment)
{
    return segment->flags == SEGMENT_ACK && segment->sacks == 0 && segment->seq == end->rcv_nxt &&
           end->snd_una != 0 && end->snd_una <= segment->ack && segment->ack <= end->snd_nxt;
}

/* Returns whether the socket's owner is reading, can be notified immediately, and is waiting for
 * nothing else. */
static inline bool owner_is_ready(const struct world *world, const struct tcp_end *end)
{
    return (end->flags & (END_QUEUED | END_TOLD_SOON | END_WANTS_WRITE)) == 0 &&
           end_reads(world, end);
}

/* Returns whether the segment reaches the kernel directly, with no partition, rate-limited card
 * or power cut in the way. */
static inline bool reaches_kernel(const struct world *world, const struct tcp_site *site,
                                  const struct way *path, const struct segment *segment)
{
    const struct component *machine = component_at(world, site->machine);
    return path->epoch == segment->epoch && machine->kind == KIND_MACHINE && machine->up &&
           site->kernel->card.lines == 0;
}

/* The ACK covers one or more whole segments. */
static void fast_process_ack(struct world *world, struct tcp_end *end, struct tcp_flight *flight,
                             uint32_t ack)
{
    struct tcp_sent *sent = tcp_sent_at(world, flight, 0);
    uint64_t rtt_ns = world->now_ns - sent->time_ns;
    uint32_t packets = 0;
    assert(seq_before(end->snd_una, ack));
    end->snd_una = ack;
    assert(send_sequence_is_valid(end));
    flight->retrans_ns = 0;
    for (;; sent = tcp_sent_at(world, flight, 0)) {
        flight->rack_ns = sent->time_ns;
        flight->rack_seq = sent->end;
        packets++;
        tcp_sent_forget(world, flight, sent);
        if (flight->rack_seq == ack || flight->sent_count == 0)
            break;
    }
    flight->rack_rtt_us = (uint32_t)((world->now_ns - flight->rack_ns) / US_NS);
    tcp_rtt_sample(end, flight, rtt_ns);
    tcp_hystart(world, end, flight, (uint32_t)(rtt_ns / US_NS));
    if (flight->sent_count == 0)
        transmit_set(flight, TIMER_NONE, 0);
    else
        tcp_loss_probe_set(world->now_ns, end, flight, world->now_ns);
    if (window_is_used(end, flight))
        tcp_cubic_acked(world, end, packets);
}

/* Returns true if the data completes a message. */
static inline bool fast_process_data(struct world *world, const struct tcp_site *site,
                                     uint32_t length)
{
    struct tcp_end *end = site->end;
    struct tcp_flight *peer_flight = tcp_flight(world, site->peer);
    end->rcv_nxt += length;
    assert(!seq_before(end->rcv_nxt, end->rcv_read));
    site->kernel->tcp_bytes += length;
    memory_grown(world, site->machine);
    end_set(end, END_ACK);
    note_data(world, end, length);
    if (peer_flight != NULL && mark_complete_messages(world, peer_flight, end->rcv_nxt) > 0)
        return true;
    tcp_window_read(world, site->index, site->e);
    return false;
}

static inline void count_arrival(const struct world *world, const struct tcp_site *site,
                                 struct way *path, uint32_t length)
{
    path->came++;
    path->came_ns = world->now_ns;
    site->kernel->tcp[TCP_IN_SEGS]++;
    if (path->from != path->to) {
        site->kernel->card.traffic[NETWORK_CARD_IN].packets++;
        site->kernel->card.traffic[NETWORK_CARD_IN].bytes += length + TCP_HEADER_BYTES;
    }
}

/* Like tcp_output, but optimized for having nothing to send. */
static inline void output_pending_data(struct world *world, const struct tcp_site *site)
{
    const struct tcp_end *end = site->end;
    const struct tcp_flight *flight = tcp_flight(world, end);
    if (flight != NULL && (end->snd_nxt != end->snd_end || flight->sent_count >= end->cwnd))
        tcp_output(world, site->index, site->e);
    else
        tcp_timer_arm(world, site->index, site->e);
}

bool tcp_short_input(struct world *world, const struct event *event)
{
    struct segment segment;
    memcpy(&segment, &event->payload, sizeof segment);
    uint32_t index = segment.connection;
    unsigned e = segment.to != 0;
    struct way *path = way_at(world, tcp_at(world, index)->ways[e ^ 1]);
    struct tcp_site site = tcp_context_on(world, index, e, path->to);
    struct tcp_end *end = site.end;
    struct tcp_flight *flight = tcp_flight(world, end);
    if (event_what(event) != TCP_EVENT_SEGMENT || !is_expected(end, &segment) ||
        !tcp_is_steady(world, end, flight) || !owner_is_ready(world, end) ||
        !reaches_kernel(world, &site, path, &segment))
        return false;
    bool is_new_ack = flight != NULL && segment.ack != end->snd_una;
    if (is_new_ack && flight->rack_ns > tcp_sent_at(world, flight, 0)->time_ns)
        return false; /* A retransmission has overtaken the oldest segment, so RACK must decide. */
    count_arrival(world, &site, path, segment.length);
    end->heard_ms = time_ms(world);
    end->probes = 0;
    end->snd_wnd = segment.window;
    site.kernel->tcp_bytes -= segment.ack - end->snd_una;
    if (is_new_ack)
        fast_process_ack(world, end, flight, segment.ack);
    bool readable = segment.length > 0 && fast_process_data(world, &site, segment.length);
    tcp_ack_or_delay(world, index, e, end);
    output_pending_data(world, &site);
    const struct kind *kind = readable ? tcp_owner_kind(world, site.connection, e) : NULL;
    if (kind != NULL && kind->socket != NULL)
        kind->socket(world, end->component, tcp_socket_of(site.connection, index, e),
                     SOCKET_READABLE);
    tcp_flight_settle(world, end);
    site.connection->in_flight--;
    if (end->state == TCP_CLOSED) /* Its owner has reset it. */
        tcp_release(world, index);
    else
        tcp_timers_review(world, index);
    return true;
}
