/*
 * `tell MACHINE WORDS`: what ss(8), nstat(8) and sysctl(8) say of the machine's kernel, in their
 * own formats (iproute2 6.1 into a pipe, procps).
 */
#include "sim/net/tcp/tcp_tell.h"

#include <string.h>

#include "sim/net/tcp/tcp_inside.h"
#include "sim/net/address.h"
#include "sim/net/wire.h"

/* --- rows of ss -tan -------------------------------------------------------------------- */

static void put_address(char words[24], uint32_t address)
{
    struct text text = {words, 24, 0, false};
    text_add_ip(&text, address);
    text_add_char(&text, ':');
}

static void row_of_listener(const struct world *world, uint32_t component, uint16_t port,
                            struct ss_row *row)
{
    row->owner = component;
    text_add(&TEXT(row->words[SS_STATE]), "LISTEN");
    text_add_u64(&TEXT(row->words[SS_RECV]), tcp_accept_queue(world, component));
    text_add_u64(&TEXT(row->words[SS_SEND]), tcp_backlog(world, component));
    put_address(row->words[SS_LOCAL], tcp_bound_address(world, component));
    text_add_u64(&TEXT(row->words[SS_LOCAL_PORT]), port);
    text_add(&TEXT(row->words[SS_PEER]), "0.0.0.0:");
    text_add(&TEXT(row->words[SS_PEER_PORT]), "*");
}

static void row_of_end(const struct world *world, uint32_t index, unsigned e, struct ss_row *row)
{
    const struct connection *connection = tcp_at(world, index);
    const struct tcp_end *end = &connection->ends[e];
    const struct tcp_end *peer = &connection->ends[1 - e];
    bool waits = end->state == TCP_TIME_WAIT;
    row->owner = end->component;
    text_add(&TEXT(row->words[SS_STATE]), wire_state_name(end->state));
    text_add_u64(&TEXT(row->words[SS_RECV]), waits ? 0 : end->rcv_nxt - end->rcv_read);
    text_add_u64(&TEXT(row->words[SS_SEND]), end->snd_end - end->snd_una);
    put_address(row->words[SS_LOCAL], tcp_end_address(world, index, e));
    text_add_u64(&TEXT(row->words[SS_LOCAL_PORT]), end->port);
    put_address(row->words[SS_PEER], tcp_end_address(world, index, 1 - e));
    text_add_u64(&TEXT(row->words[SS_PEER_PORT]), peer->port);
}

/* The names that a filter `state NAME` takes: ESTAB is `established` there, the others are as they
 * stand but for case (text_same_key). */
static bool state_is(const struct ss_row *row, const char *filter)
{
    const char *state = row->words[SS_STATE];
    if (filter == NULL)
        return true;
    if (strcmp(state, "ESTAB") == 0)
        return text_same_key(filter, "established");
    if (strcmp(state, "LISTEN") == 0)
        return text_same_key(filter, "listening");
    return text_same_key(filter, state);
}

/* How many ports of this machine a component listens at. */
static unsigned ports_open(const struct world *world, uint32_t component, uint32_t machine)
{
    unsigned count = 0;
    if (!tcp_listening(world, component) || component_at(world, component)->machine != machine)
        return 0;
    if (tcp_owner_find(world, component)->port != 0)
        return 1;
    while (count < KIND_PORTS && component_kind(world, component)->ports[count] != 0)
        count++;
    return count;
}

static uint16_t port_open(const struct world *world, uint32_t component, unsigned p)
{
    uint32_t only = tcp_owner_find(world, component)->port;
    uint16_t port =
        p != 0 ? component_kind(world, component)->ports[p] : component_port(world, component);
    return only != 0 ? (uint16_t)only : port;
}

/* All sockets of a machine: who listens, then the connections in the order of their slots. */
void tcp_each_socket(const struct world *world, uint32_t machine, const char *filter,
                     ss_row_callback *take, void *user)
{
    struct ss_row row;
    for (uint32_t i = 1; i < world->listeners.count; i++)
        for (unsigned p = 0; p < ports_open(world, i, machine); p++) {
            row_of_listener(world, i, port_open(world, i, p), &row);
            if (state_is(&row, filter))
                take(user, &row);
        }
    for (uint32_t i = 1; i < world->region.slabs[SLAB_CONNECTION].used; i++) {
        if (tcp_at(world, i)->ends[0].component == 0)
            continue;
        for (unsigned e = 0; e < 2; e++) {
            if (tcp_at(world, i)->ends[e].state == TCP_CLOSED ||
                end_machine(world, i, e) != machine)
                continue;
            row_of_end(world, i, e, &row);
            if (state_is(&row, filter))
                take(user, &row);
        }
    }
}

/* --- ss -s ------------------------------------------------------------------------------ */

struct totals {
    uint64_t all, established, time_wait, half, orphans;
};

static void totals_of(const struct world *world, uint32_t machine, struct totals *totals)
{
    for (uint32_t i = 1; i < world->region.slabs[SLAB_CONNECTION].used; i++)
        for (unsigned e = 0; tcp_at(world, i)->ends[0].component != 0 && e < 2; e++) {
            const struct tcp_end *end = &tcp_at(world, i)->ends[e];
            if (end->state == TCP_CLOSED || end_machine(world, i, e) != machine)
                continue;
            totals->established += end->state == TCP_ESTABLISHED;
            totals->time_wait += end->state == TCP_TIME_WAIT;
            totals->half += end->state == TCP_SYN_RECEIVED;
            if (end->state == TCP_TIME_WAIT || end->state == TCP_SYN_RECEIVED)
                continue; /* these are no sockets yet, or no more */
            totals->all++;
            totals->orphans += !end_is(end, END_OWNED) && !end_is(end, END_QUEUED);
        }
}

static void summary_row(struct text *text, const char *name, uint64_t sockets)
{
    text_printf(text, "%s\t  %-9" PRIu64 " %-9" PRIu64 " %-9d\n", name, sockets, sockets, 0);
}

void tcp_ss_summary_add(const struct world *world, uint32_t machine, uint64_t listeners,
                        struct text *text)
{
    struct totals totals = {.all = listeners + 1, .established = 1}; /* with the user's login */
    totals_of(world, machine, &totals);
    text_printf(text, "Total: %" PRIu64 "\nTCP:   %" PRIu64, totals.all,
                totals.all + totals.half + totals.time_wait);
    /* ss counts the sockets in TIME-WAIT as closed, too. */
    text_printf(text,
                " (estab %" PRIu64 ", closed %" PRIu64 ", orphaned %" PRIu64 ", timewait %" PRIu64
                ")\n\n",
                totals.established, totals.time_wait, totals.orphans, totals.time_wait);
    text_add(text, "Transport Total     IP        IPv6\n");
    summary_row(text, "RAW", 0);
    summary_row(text, "UDP", 0);
    summary_row(text, "TCP", totals.all);
    summary_row(text, "INET", totals.all);
    summary_row(text, "FRAG", 0);
}

/* --- nstat ------------------------------------------------------------------------------ */

void tcp_nstat_add(const struct world *world, uint32_t machine, struct text *text)
{
    static const struct {
        const char *name;
        enum tcp_counter counter;
    } rows[] = {
        {"TcpActiveOpens", TCP_ACTIVE_OPENS},
        {"TcpPassiveOpens", TCP_PASSIVE_OPENS},
        {"TcpAttemptFails", TCP_ATTEMPT_FAILS},
        {"TcpEstabResets", TCP_ESTAB_RESETS},
        {"TcpInSegs", TCP_IN_SEGS},
        {"TcpOutSegs", TCP_OUT_SEGS},
        {"TcpRetransSegs", TCP_RETRANS_SEGS},
        {"TcpExtListenOverflows", TCP_LISTEN_OVERFLOWS},
        {"TcpExtListenDrops", TCP_LISTEN_DROPS},
        {"TcpExtTCPTimeouts", TCP_TIMEOUTS},
        {"TcpExtTCPTimeWaitOverflow", TCP_TIME_WAIT_OVERFLOWS},
    };
    text_add(text, "#kernel\n");
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        uint64_t count = tcp_count(world, machine, rows[i].counter);
        if (count != 0) /* nstat -z also shows the counters that are 0. */
            text_printf(text, "%-32s%-16" PRIu64 "   0.0\n", rows[i].name, count);
    }
}

/* --- for who asks without a socket ------------------------------------------------------ */

bool tcp_listens_at(const struct world *world, uint32_t component, uint64_t port)
{
    for (unsigned p = 0; p < ports_open(world, component, component_at(world, component)->machine);
         p++)
        if (port_open(world, component, p) == port)
            return true;
    return false;
}

bool tcp_accept_queue_is_full(const struct world *world, uint32_t component)
{
    return tcp_accept_queue(world, component) > tcp_backlog(world, component);
}

bool tcp_can_accept(const struct world *world, uint32_t component)
{
    return tcp_accept_queue(world, component) != 0;
}

uint64_t tcp_silence_ns(const struct world *world, uint32_t connection, uint32_t component)
{
    const unsigned end = tcp_resolve_socket(world, &connection, component);
    if (end == 2)
        return TIME_NEVER;
    return since_ns(world, tcp_at(world, connection)->ends[end].received_ms);
}
