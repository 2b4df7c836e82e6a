/*
 * Manages the single timer of a TCP endpoint, which serves retransmission timeouts, delayed ACKs,
 * keepalive and TIME_WAIT.
 *
 * A busy endpoint moves its deadlines with every segment but leaves the timer alone. The timer
 * fires early, finds nothing due, and is set again.
 *
 * A quiet endpoint gets its ACK long before the timeout, so its timer would fire needlessly. A
 * timer is therefore only reserved at first (queue_reserve). It stays out of the event queue while
 * it would do nothing, or while one of the connection's segments will arrive earlier, because that
 * segment's event decides again. A timer that is queued late fires exactly when it otherwise would
 * have.
 */
#include "sim/net/tcp/tcp_inside.h"

#include "sim/engine/component_log.h"
#include "sim/machine/machine.h"
#include "sim/net/way.h"

/* --- Keepalive -------------------------------------------------------------------------------- */

/* Keepalive applies only while there is no unsent or unacknowledged data. */
static bool keepalive_applies(const struct world *world, const struct tcp_end *end)
{
    const struct tcp_flight *flight = tcp_flight(world, end);
    return end_is(end, END_KEEPALIVE) && end->snd_nxt == end->snd_end &&
           (flight == NULL || flight->sent_count == 0) &&
           (end->state == TCP_ESTABLISHED || end->state == TCP_CLOSE_WAIT ||
            end->state == TCP_FIN_WAIT_2);
}

/* As in Linux's tcp_keepalive_timer, the time counts from the last segment received. */
static uint64_t keepalive_due(const struct world *world, const struct tcp_end *end)
{
    struct tcp_keepalive options = tcp_keepalive_of(world, end);
    uint64_t wait_ns = options.idle_s + (uint64_t)options.interval_s * end->probes;
    return world->now_ns - since_ns(world, end->heard_ms) + wait_ns * SECOND_NS;
}

static void run_keepalive(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    if (!keepalive_applies(world, end) || keepalive_due(world, end) > world->now_ns)
        return;
    struct tcp_keepalive options = tcp_keepalive_of(world, end);
    bool expired = end->probes >= options.count;
    if (options.user_timeout_ms != 0) /* TCP_USER_TIMEOUT overrides the probe count. */
        expired =
            end->probes > 0 && since_ns(world, end->heard_ms) >= options.user_timeout_ms * MS_NS;
    if (expired) {
        tcp_send_reset(world, index, e);
        tcp_end_fail(world, index, e, SOCKET_RESET, TCP_TIMED_OUT);
        return;
    }
    /* A new setting can make a probe overdue, but the next one still waits a full interval. */
    end->heard_ms += (uint32_t)((world->now_ns - keepalive_due(world, end)) / MS_NS);
    end->probes++;
    tcp_neighbour_tried(world, index, e);
    tcp_send_stale(world, index, e);
}

/* --- The timer -------------------------------------------------------------------------------- */

static void lower_tcp_deadline(uint64_t *due_ns, uint64_t at_ns)
{
    if (at_ns != 0 && (*due_ns == 0 || at_ns < *due_ns))
        *due_ns = at_ns;
}

static void timer_reserve(struct world *world, struct tcp_end *end, uint64_t at_ns)
{
    world_cancel(world, end->timer);
    end->timer = queue_reserve(&world->queue);
    end->timer_at_ns = at_ns;
}

void tcp_timer_queue(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    const struct event event = {.time_ns = end->timer_at_ns > world->now_ns ? end->timer_at_ns
                                                                            : world->now_ns,
                                .kind = KIND_NETWORK << 8 | TCP_EVENT_TIMER,
                                .who = world->network,
                                .payload = {.u32 = {index, e}}};
    end->timer = queue_push_reserved(&world->region, &world->queue, end->timer, &event);
}

/* Only a reserved timer that had nothing to do can pass its time without firing. */
static bool timer_passed(const struct world *world, const struct tcp_end *end)
{
    return queue_passed(&world->queue, end->timer, end->timer_at_ns, world->now_ns);
}

/* Returns whether tcp_timers_review is certain to run for the connection before that time. */
static bool is_reviewed_before(const struct world *world, uint32_t index, uint64_t time_ns)
{
    const struct connection *connection = tcp_at(world, index);
    return connection->in_flight > 0 && way_is_clear_before(world, connection->ways[0], time_ns) &&
           way_is_clear_before(world, connection->ways[1], time_ns);
}

void tcp_timer_review(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    if (end->flight == 0 && end->state == TCP_ESTABLISHED && !end_is(end, END_KEEPALIVE))
        return; /* The timer would do nothing. tcp_timer_arm handles any new deadline. */
    if (timer_passed(world, end))
        end->timer = 0;
    else if (!is_reviewed_before(world, index, end->timer_at_ns))
        tcp_timer_queue(world, index, e);
}

static bool is_lingering(const struct tcp_end *end)
{
    return end->state == TCP_TIME_WAIT || (end->state == TCP_FIN_WAIT_2 && !end_is(end, END_OWNED));
}

void tcp_end_lingers(struct world *world, uint32_t index, unsigned e, uint64_t delay_ns)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    tcp_flight_clear(world, end);
    timer_reserve(world, end, world->now_ns + delay_ns);
    tcp_timer_queue(world, index, e);
}

/* Returns tcp_max_tw_buckets. Linux's default is half the size of its connection hash table,
 * which has one bucket per 128 KiB of memory, rounded up to a power of two (tcp_init,
 * inet_twsk_alloc). */
static uint64_t time_wait_limit(const struct world *world, uint32_t machine)
{
    uint64_t configured = parameter_get(world, machine, MACHINE_TCP_MAX_TW_BUCKETS);
    uint64_t buckets = 1, min_buckets = parameter_get(world, machine, MACHINE_RAM) / (128 << 10);
    while (buckets < min_buckets && buckets < 512 << 10)
        buckets *= 2;
    return configured != 0 ? configured : buckets / 2;
}

void tcp_time_wait_begin(struct world *world, uint32_t index, unsigned e)
{
    uint32_t machine = end_machine(world, index, e);
    if (tcp_time_wait(world, machine) <= time_wait_limit(world, machine)) {
        tcp_end_lingers(world, index, e, TCP_TIME_WAIT_NS);
        return;
    }
    tcp_add(world, index, e, TCP_TIME_WAIT_OVERFLOWS);
    component_log_often_at(world, machine, SEVERITY_WARN, "TCP: time wait bucket table overflow");
    tcp_end_gone(world, index, e);
}

COLD void tcp_timer_arm_any(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    const struct tcp_flight *flight = tcp_flight(world, end);
    uint64_t due_ns = 0;
    if (is_lingering(end))
        return;
    if (flight != NULL) {
        lower_tcp_deadline(&due_ns, flight->transmit_at_ns);
        lower_tcp_deadline(&due_ns, flight->ack_at_ns);
    }
    if (keepalive_applies(world, end))
        lower_tcp_deadline(&due_ns, keepalive_due(world, end));
    if (due_ns == 0)
        return;
    bool reserved = event_is_reserved(end->timer);
    if (end->timer == 0 || end->timer_at_ns > due_ns || (reserved && timer_passed(world, end)))
        timer_reserve(world, end, due_ns);
    else if (!reserved)
        return;
    if (!is_reviewed_before(world, index, end->timer_at_ns))
        tcp_timer_queue(world, index, e);
}

static void run_due_tcp_deadlines(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    struct tcp_flight *flight = tcp_flight(world, end);
    if (flight != NULL && flight->ack_at_ns != 0 && flight->ack_at_ns <= world->now_ns) {
        end_clear(end, END_INTERACTIVE); /* The response did not come in time to carry the ACK. */
        tcp_send_ack(world, index, e);
    }
    if (flight != NULL && flight->transmit_at_ns != 0 && flight->transmit_at_ns <= world->now_ns)
        tcp_transmit_due(world, index, e);
    tcp_flight_settle(world, end);
    run_keepalive(world, index, e);
}

/* Fast path for a timer that fires early: sets it to the next deadline.  Returns false if the end
 * needs the full handling. */
static bool rearm_early_timer(struct world *world, uint32_t index, unsigned e)
{
    struct tcp_end *end = &tcp_at(world, index)->ends[e];
    const struct tcp_flight *flight = tcp_flight(world, end);
    if (flight == NULL || end->state != TCP_ESTABLISHED || end_is(end, END_KEEPALIVE) ||
        !end_has_power(world, index, e))
        return false;
    uint64_t due_ns = flight->transmit_at_ns;
    lower_tcp_deadline(&due_ns, flight->ack_at_ns);
    if (due_ns <= world->now_ns)
        return false;
    end->timer = queue_reserve(&world->queue);
    end->timer_at_ns = due_ns;
    tcp_timers_review(world, index);
    return true;
}

COLD void tcp_timer(struct world *world, uint32_t index, unsigned e)
{
    if (rearm_early_timer(world, index, e))
        return;
    struct connection *connection = tcp_at(world, index);
    struct tcp_end *end = &connection->ends[e];
    end->timer = 0;
    connection->in_flight++;
    if (!end_has_power(world, index, e) || is_lingering(end))
        tcp_end_gone(world, index, e);
    else
        run_due_tcp_deadlines(world, index, e);
    tcp_timer_arm(world, index, e);
    connection->in_flight--;
    tcp_release(world, index);
}
