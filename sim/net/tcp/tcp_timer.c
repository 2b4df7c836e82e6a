/*
 * TCP: round trip estimate, time-outs, tail loss probes.
 *
 * RFC 6298, Linux tcp_input.c (tcp_rtt_estimator), tcp_timer.c.
 */
#include "sim/net/tcp/tcp_inside.h"

#include "sim/machine/machine.h"
#include "sim/net/neighbour.h"
#include "sim/net/tcp/tcp_virtual_ip.h"

#define DOUBLINGS_MOST 10 /* 200 ms doubled ten times is past the largest RTO */

uint64_t tcp_rto(const struct tcp_end *end)
{
    uint64_t rto = tcp_rto_base(end)
                   << (end->backoff < DOUBLINGS_MOST ? end->backoff : DOUBLINGS_MOST);
    return rto < TCP_RTO_MOST_NS ? rto : TCP_RTO_MOST_NS;
}

/* --- the transmit timer ----------------------------------------------------------------- */

/* When the oldest segment has waited for an RTO; not before now (Linux tcp_rto_delta_us). */
static uint64_t oldest_due(const struct world *world, const struct tcp_end *end,
                           const struct tcp_flight *flight)
{
    uint64_t due = tcp_sent_at(world, flight, 0)->time_ns + tcp_rto(end);
    return due > world->now_ns ? due : world->now_ns + 1;
}

void tcp_rto_rearm(struct world *world, struct tcp_end *end)
{
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight->sent_count == 0) {
        transmit_set(flight, TIMER_NONE, 0);
        return;
    }
    uint64_t at_ns = world->now_ns + tcp_rto(end);
    if (flight->transmit_for == TIMER_LOSS_PROBE || flight->transmit_for == TIMER_REORDER)
        at_ns = oldest_due(world, end, flight);
    transmit_set(flight, TIMER_RTO, at_ns);
}

void tcp_transmit_rearm(struct world *world, uint32_t index, unsigned e, bool advancing)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight->sent_count > 0 && flight->recovery == RECOVERY_OPEN && end->backoff == 0)
        tcp_loss_probe_set(world->now_ns, end, flight,
                           advancing ? world->now_ns : tcp_sent_at(world, flight, 0)->time_ns);
    else if (advancing)
        tcp_rto_rearm(world, end);
}

/* --- giving up -------------------------------------------------------------------------- */

/* Linux tcp_model_timeout: how long after the first retransmission `retries` of them have had their
 * time, counted with the smallest RTO: 15 are 924.6 s. */
static uint64_t give_up_after(uint64_t retries)
{
    uint64_t total_ns = 0, rto_ns = TCP_RTO_LEAST_NS;
    for (uint64_t i = 0; i <= retries; i++) {
        total_ns += rto_ns;
        rto_ns = rto_ns * 2 < TCP_RTO_MOST_NS ? rto_ns * 2 : TCP_RTO_MOST_NS;
    }
    return total_ns;
}

static uint64_t patience_ns(const struct world *world, uint32_t index, unsigned e)
{
    const struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_keepalive options = tcp_keepalive_of(world, end);
    if (options.user_timeout_ms != 0)
        return options.user_timeout_ms * MS_NS;
    uint64_t retries = TCP_ORPHAN_RETRIES;
    if (end_is(end, END_OWNED) || end_is(end, END_QUEUED))
        retries = parameter_get(world, end_machine(world, index, e), MACHINE_TCP_RETRIES2);
    return give_up_after(retries);
}

/* When a segment is given up that is sent again (Linux retransmits_timed_out). */
static bool tcp_gave_up(const struct world *world, uint32_t index, unsigned e)
{
    const struct tcp_flight *flight = tcp_flight(world, &tcp_at(world, index)->ends[e]);
    return flight->retrans_ns != 0 &&
           world->now_ns - flight->retrans_ns >= patience_ns(world, index, e);
}

/* --- time-outs -------------------------------------------------------------------------- */

/* A packet leaves for somebody who may be gone.  Returns when the kernel gives up to ask for the
 * address, 0: the packet does not wait for it. */
uint64_t tcp_neighbour_tried(struct world *world, uint32_t index, unsigned e)
{
    const struct connection *connection = tcp_at(world, index);
    return neighbour_sent(world, connection->ways[e], connection->ways[1 - e]);
}

/* Linux tcp_clamp_rto_to_user_timeout. */
uint64_t tcp_within_patience(const struct world *world, const struct tcp_end *end, uint64_t wait_ns)
{
    uint64_t user_ns = tcp_keepalive_of(world, end).user_timeout_ms * MS_NS;
    if (user_ns == 0)
        return wait_ns;
    uint64_t end_ns = tcp_flight(world, end)->retrans_ns + user_ns;
    uint64_t left_ns = end_ns > world->now_ns ? end_ns - world->now_ns : 1;
    return wait_ns < left_ns ? wait_ns : left_ns;
}

static void note_again(struct world *world, uint32_t index, unsigned e, uint32_t tries)
{
    trace(world, tcp_at(world, index)->ends[e].component, TRACE_RETRANSMIT, tries,
          end_machine(world, index, 1 - e));
}

/* Kernels since 6.5 send the first ones a second apart: tcp_syn_linear_timeouts. */
static uint64_t syn_wait(const struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end end = tcp_at(world, index)->ends[e];
    uint64_t linear = 0;
    if (e == 0)
        linear =
            parameter_get(world, end_machine(world, index, e), MACHINE_TCP_SYN_LINEAR_TIMEOUTS);
    end.backoff = (uint8_t)(end.backoff > linear ? end.backoff - linear : 0);
    return tcp_rto(&end);
}

/* How long connect() goes on: as long as tcp_syn_retries take without the linear ones (Linux
 * retransmits_timed_out), or TCP_USER_TIMEOUT. */
static uint64_t connect_patience(const struct world *world, uint32_t index, unsigned e)
{
    const struct tcp_end *end = &tcp_at(world, index)->ends[e];
    uint64_t retries = parameter_get(world, end_machine(world, index, e), MACHINE_TCP_SYN_RETRIES);
    uint64_t user_ns = tcp_keepalive_of(world, end).user_timeout_ms * MS_NS;
    uint64_t total_ns = 0, rto_ns = TCP_RTO_FIRST_NS;
    for (uint64_t i = 0; i <= retries && user_ns == 0; i++) {
        total_ns += rto_ns;
        rto_ns = rto_ns * 2 < TCP_RTO_MOST_NS ? rto_ns * 2 : TCP_RTO_MOST_NS;
    }
    return user_ns != 0 ? user_ns : total_ns;
}

static bool connect_gave_up(const struct world *world, uint32_t index, unsigned e)
{
    const struct tcp_end *end = &tcp_at(world, index)->ends[e];
    uint32_t machine = end_machine(world, index, e);
    uint64_t most = parameter_get(world, machine, MACHINE_TCP_SYN_RETRIES) +
                    parameter_get(world, machine, MACHINE_TCP_SYN_LINEAR_TIMEOUTS);
    uint64_t lasted_ns = world->now_ns - tcp_flight(world, end)->retrans_ns;
    return end->backoff >= most ||
           (end->backoff != 0 && lasted_ns >= connect_patience(world, index, e));
}

void tcp_ask(struct world *world, uint32_t index, bool again)
{
    const struct tcp_end *end = &tcp_at(world, index)->ends[0];
    uint64_t wait_ns =
        again ? tcp_within_patience(world, end, syn_wait(world, index, 0)) : tcp_rto(end);
    tcp_send_syn(world, index, 0, again);
    uint64_t gone_ns = tcp_neighbour_tried(world, index, 0);
    bool first = gone_ns != 0 && gone_ns <= world->now_ns + wait_ns;
    transmit_set(tcp_flight(world, end), first ? TIMER_ADDRESS : TIMER_RTO,
                 first ? gone_ns : world->now_ns + wait_ns);
}

/* connect() gets no answer. */
static void connect_timeout(struct world *world, uint32_t index, unsigned use)
{
    const struct connection *connection = tcp_at(world, index);
    if (!virtual_ip_redirect_syn(world, index)) {
        tcp_end_fail(world, index, 0, SOCKET_FAILED, TCP_NO_PORT);
        return;
    }
    bool gone = use == TIMER_ADDRESS &&
                neighbour_is_silent(world, connection->ways[0], connection->ways[1]);
    if (gone || connect_gave_up(world, index, 0)) {
        tcp_end_fail(world, index, 0, SOCKET_FAILED, gone ? TCP_NO_ROUTE : TCP_TIMED_OUT);
        return;
    }
    struct tcp_end *end = &tcp_at(world, index)->ends[0];
    end->backoff++;
    tcp_add(world, index, 0, TCP_TIMEOUTS);
    note_again(world, index, 0, end->backoff);
    tcp_ask(world, index, true);
}

/* A SYN-ACK gets no answer: who listens gives up in silence. */
static void accept_timeout(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    bool has_listener = end->port == TCP_EXPORTER_PORT || tcp_listening(world, end->component);
    if (!has_listener || end->backoff >= TCP_SYNACK_RETRIES) {
        tcp_end_gone(world, index, e);
        return;
    }
    end->backoff++;
    tcp_add(world, index, e, TCP_TIMEOUTS);
    note_again(world, index, e, end->backoff);
    tcp_send_syn(world, index, e, true);
    transmit_set(tcp_flight(world, end), TIMER_RTO,
                 world->now_ns + tcp_within_patience(world, end, syn_wait(world, index, e)));
}

static void data_timeout(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight->sent_count == 0)
        return;
    if (end->backoff != 0 && tcp_gave_up(world, index, e)) {
        tcp_end_fail(world, index, e, SOCKET_RESET, TCP_TIMED_OUT);
        return;
    }
    tcp_add(world, index, e, TCP_TIMEOUTS);
    tcp_enter_loss(world, index, e);
    if (flight->retrans_ns == 0)
        flight->retrans_ns = world->now_ns;
    if (end->backoff < UINT8_MAX)
        end->backoff++;
    struct tcp_sent *oldest = tcp_sent_at(world, flight, 0);
    if ((oldest->flags & SENT_AGAIN) == 0)
        flight->again++;
    oldest->flags |= SENT_AGAIN;
    note_again(world, index, e, oldest->tries + 1);
    tcp_send_again(world, index, e, 0);
    transmit_set(flight, TIMER_RTO, world->now_ns + tcp_within_patience(world, end, tcp_rto(end)));
}

/* Linux tcp_send_loss_probe: new data where there is some, else the last segment again. */
static void loss_probe(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight->sent_count > 0 && flight->probe_seq == 0) {
        flight->probe_again = !tcp_output_probe(world, index, e);
        if (flight->probe_again) {
            uint32_t last = flight->sent_count - 1;
            note_again(world, index, e, tcp_sent_at(world, flight, last)->tries + 1);
            tcp_send_again(world, index, e, last);
        }
        flight->probe_seq = end->snd_nxt;
        tcp_rto_rearm(world, end);
    } else { /* Only a probe that is sent postpones the timeout. */
        transmit_set(flight, TIMER_RTO, oldest_due(world, end, flight));
    }
}

void tcp_transmit_due(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_flight *flight = tcp_flight(world, end);
    unsigned use = flight->transmit_for;
    transmit_set(flight, TIMER_NONE, 0);
    if (end->state == TCP_SYN_SENT) {
        connect_timeout(world, index, use);
        return;
    }
    tcp_neighbour_tried(world, index, e);
    if (end->state == TCP_SYN_RECEIVED)
        accept_timeout(world, index, e);
    else if (use == TIMER_LOSS_PROBE)
        loss_probe(world, index, e);
    else if (use == TIMER_REORDER)
        tcp_reorder_due(world, index, e);
    else if (use == TIMER_WINDOW_PROBE)
        tcp_window_probe(world, index, e);
    else
        data_timeout(world, index, e);
}
