/*
 * TCP connections to a virtual IP that moves between machines.
 *
 * A client sends each segment to the machine that has the address at that moment.  If another
 * machine accepted the connection, the receiver has no socket for it and answers with a reset
 * (RFC 9293, 3.10.7.1).  A client that sends nothing therefore notices nothing.
 */
#include "sim/net/tcp/tcp_virtual_ip.h"

#include <assert.h>
#include <string.h>

#include "sim/net/tcp/tcp_inside.h"
#include "sim/net/way.h"
#include "sim/net/wire_inside.h"

/* A row of network_state.virtual_ip_rows, at the index of its connection. */
struct virtual_ip_row {
    handle connection; /* The row is invalid unless this is the current handle. */
    uint32_t address;
    uint32_t address_order; /* This detects that the owner of the address was removed. */
    uint32_t is_firewalled; /* 1: a firewall drops the segments between the two ends. */
    uint32_t unused;
};

/* A segment on a network path other than its connection's. It does not keep the connection
 * alive. */
struct diverted_segment {
    uint32_t connection, generation;
    uint32_t path, epoch;
    uint32_t seq, ack, length;
    uint16_t flags, to;
};
static_assert(sizeof(struct diverted_segment) == sizeof(struct payload), "rides in its event");

static struct vector *virtual_ip_table(const struct world *world)
{
    return &((struct network_state *)component_state(world, world->network))->virtual_ip_rows;
}

/* Returns NULL unless a standby has held the connection's address during its life. */
static struct virtual_ip_row *virtual_ip_find_entry(const struct world *world, uint32_t index)
{
    if (index >= virtual_ip_table(world)->count)
        return NULL;
    struct virtual_ip_row *entry = vector_at(&world->region, virtual_ip_table(world), index);
    return entry->connection == slab_handle(&world->region, SLAB_CONNECTION, index) ? entry : NULL;
}

uint32_t tcp_address_holder(const struct world *world, uint32_t component)
{
    const struct socket_owner *owner = tcp_owner_find(world, component);
    return owner == NULL ? 0 : owner->holder;
}

uint32_t virtual_ip_resolve(const struct world *world, uint32_t address, uint32_t machine)
{
    uint32_t holder = tcp_address_holder(world, address);
    if (holder == 0)
        return address;
    const struct component *owner = component_at(world, address);
    bool owner_is_running = owner->up && !owner->paused && component_at(world, owner->machine)->up;
    bool is_reachable =
        !way_is_cut(world, machine, owner->machine) && !way_is_cut(world, owner->machine, machine);
    return owner_is_running && is_reachable ? address : holder;
}

/* Returns the component that gets the client's segments in place of the peer, or 0. */
static uint32_t virtual_ip_find_new_holder(const struct world *world, uint32_t index)
{
    const struct virtual_ip_row *entry = virtual_ip_find_entry(world, index);
    const struct component *owner = entry == NULL ? NULL : component_at(world, entry->address);
    if (owner == NULL || owner->kind == KIND_NONE || owner->order != entry->address_order)
        return 0;
    uint32_t holder = virtual_ip_resolve(world, entry->address, end_machine(world, index, 0));
    return component_at(world, holder)->machine != end_machine(world, index, 1) ? holder : 0;
}

void virtual_ip_track_connection(struct world *world, uint32_t index, uint32_t address)
{
    if (!vector_reach(&world->region, virtual_ip_table(world), index,
                      sizeof(struct virtual_ip_row)))
        return;
    struct tcp_end *client = &tcp_at(world, index)->ends[0];
    *(struct virtual_ip_row *)vector_at(&world->region, virtual_ip_table(world), index) =
        (struct virtual_ip_row){.connection = slab_handle(&world->region, SLAB_CONNECTION, index),
                                .address = address,
                                .address_order = component_at(world, address)->order,
                                .is_firewalled = end_is(client, END_FORGOTTEN)};
    end_set(client, END_FORGOTTEN);
}

void virtual_ip_mark_dropped_by_firewall(const struct world *world, uint32_t index)
{
    struct virtual_ip_row *entry = virtual_ip_find_entry(world, index);
    if (entry != NULL)
        entry->is_firewalled = 1;
}

void tcp_address_take(struct world *world, uint32_t component, uint32_t holder)
{
    struct socket_owner *owner =
        holder != 0 ? tcp_owner_need(world, component) : tcp_owner_find(world, component);
    if (owner == NULL)
        return;
    owner->holder = holder;
    for (uint32_t i = 1; i < world->region.slabs[SLAB_CONNECTION].used; i++) {
        struct tcp_end *server = &tcp_at(world, i)->ends[1];
        if (tcp_at(world, i)->ends[0].component == 0 || is_exporter(tcp_at(world, i), 1))
            continue;
        const struct virtual_ip_row *entry = virtual_ip_find_entry(world, i);
        if (entry == NULL && holder != 0 && server->component == component)
            virtual_ip_track_connection(world, i, component);
        if (entry == NULL || entry->address != component || entry->is_firewalled != 0 ||
            server->component == component)
            continue;
        /* A standby that gives the address back cannot send from it any more.  The sockets of a
         * standby that died are closed before its address is removed. */
        const struct component *standby = component_at(world, server->component);
        if (server->component == holder)
            end_clear(server, END_FORGOTTEN);
        else if (standby->up && standby->machine != component_at(world, component)->machine)
            end_set(server, END_FORGOTTEN);
    }
}

bool virtual_ip_redirect_syn(struct world *world, uint32_t index)
{
    struct connection *connection = tcp_at(world, index);
    assert(connection->ends[0].state == TCP_SYN_SENT);
    uint32_t holder = virtual_ip_find_new_holder(world, index);
    /* The timer holds one reference. A segment in flight still needs the old network paths. */
    if (holder == 0 || connection->in_flight > 1)
        return true;
    uint32_t client_machine = end_machine(world, index, 0),
             holder_machine = component_at(world, holder)->machine;
    uint32_t forward = way_need(world, client_machine, holder_machine),
             reverse = way_need(world, holder_machine, client_machine);
    if (forward == 0 || reverse == 0)
        return true;
    tcp_end_gone(world, index, 1);
    tcp_port_free(world, index);
    tcp_port_forget(world, index);
    connection->ways[0] = forward;
    connection->ways[1] = reverse;
    connection->ends[1].component = holder;
    end_clear(&connection->ends[1], END_FORGOTTEN);
    end_clear(&connection->ends[1], END_COOKIE);
    connection->ends[0].port = tcp_port_take(world, index);
    return connection->ends[0].port != 0;
}

static void diverted_segment_send(struct world *world, uint32_t path, struct segment segment,
                                  bool is_retransmission)
{
    struct trip trip;
    segment.sacks = 0;
    bool was_sent =
        way_send(world, path, segment_bytes(world, &segment), tcp_packet_kinds(&segment), &trip);
    if (path != 0 && wire_is_heard(world))
        wire_sent(world, &segment, path, &trip, is_retransmission);
    const struct diverted_segment diverted = {
        .connection = segment.connection,
        .generation =
            (uint32_t)(slab_handle(&world->region, SLAB_CONNECTION, segment.connection) >> 32),
        .path = path,
        .epoch = trip.epoch,
        .seq = segment.seq,
        .ack = segment.ack,
        .length = segment.length,
        .flags = segment.flags,
        .to = segment.to};
    struct payload payload;
    memcpy(&payload, &diverted, sizeof payload);
    if (was_sent)
        world_at(world, trip.arrival_ns, world->network, TCP_EVENT_DIVERTED, &payload);
}

enum segment_route virtual_ip_route_segment(struct world *world, const struct segment *segment,
                                            bool is_retransmission)
{
    const struct virtual_ip_row *entry = virtual_ip_find_entry(world, segment->connection);
    if (entry == NULL || segment->to == 0)
        return ROUTE_DROPPED;
    uint32_t holder = virtual_ip_find_new_holder(world, segment->connection);
    if (holder == 0 || (segment->flags & SEGMENT_SYN) != 0)
        return entry->is_firewalled != 0 ? ROUTE_DROPPED : ROUTE_TO_PEER;
    uint32_t path = way_need(world, end_machine(world, segment->connection, 0),
                             component_at(world, holder)->machine);
    diverted_segment_send(world, path, *segment, is_retransmission);
    return ROUTE_DIVERTED;
}

/* The kernel of the new holder has no socket for the segment. */
static void reset_diverted_segment(struct world *world, const struct segment *segment,
                                   uint32_t client_machine, uint32_t holder_machine)
{
    const struct component *machine = component_at(world, holder_machine);
    if (machine->kind != KIND_MACHINE || !machine->up)
        return;
    tcp_machine(world, holder_machine)->counters[TCP_IN_SEGS]++;
    if ((segment->flags & SEGMENT_RST) != 0)
        return;
    assert((segment->flags & SEGMENT_ACK) != 0);
    const struct segment reset = {
        .connection = segment->connection, .seq = segment->ack, .flags = SEGMENT_RST};
    tcp_machine(world, holder_machine)->counters[TCP_OUT_SEGS]++;
    diverted_segment_send(world, way_need(world, holder_machine, client_machine), reset, false);
}

void virtual_ip_receive_segment(struct world *world, const struct event *event)
{
    struct diverted_segment diverted;
    memcpy(&diverted, &event->payload, sizeof diverted);
    const struct segment segment = {.connection = diverted.connection,
                                    .seq = diverted.seq,
                                    .ack = diverted.ack,
                                    .length = diverted.length,
                                    .flags = diverted.flags,
                                    .to = diverted.to};
    unsigned outcome =
        way_delivers(world, diverted.path, segment_bytes(world, &segment), diverted.epoch, event);
    handle sender = (handle)diverted.generation << 32 | diverted.connection;
    if (outcome == WIRE_LEFT || slab_index(&world->region, SLAB_CONNECTION, sender) == 0)
        return;
    struct connection *connection = tcp_at(world, segment.connection);
    connection->in_flight++;
    if (outcome == WIRE_ARRIVED && segment.to == 1) {
        const struct way *path = way_at(world, diverted.path);
        reset_diverted_segment(world, &segment, path->from, path->to);
    } else if (outcome == WIRE_ARRIVED) {
        /* The reset must not count as traffic from the machine that accepted the connection. */
        uint64_t last_arrival_ns = way_at(world, connection->ways[1])->came_ns;
        tcp_segment(world, &segment);
        way_at(world, connection->ways[1])->came_ns = last_arrival_ns;
    }
    if (wire_is_heard(world))
        wire_came(world, &segment, diverted.path, outcome);
    connection->in_flight--;
    tcp_release(world, segment.connection);
}
