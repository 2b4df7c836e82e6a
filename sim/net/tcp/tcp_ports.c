/*
 * TCP: addresses and ephemeral ports.
 *
 * A port is taken towards one server (its machine and port), so another server gives another
 * 28,232 of them (TRUTH net.timewait.exhaustion).  connect(2) takes the ports that are as even or
 * odd as the first of the range before the others (Linux __inet_hash_connect).
 */
#include "sim/net/tcp/tcp_inside.h"

#include <string.h>

#include "sim/machine/machine.h"
#include "sim/net/address.h"
#include "sim/net/way.h"
#include "sim/engine/resource.h"

#define CHUNKS      256u
#define CHUNK_PORTS 256u
#define CHUNK_BYTES (CHUNK_PORTS * sizeof(uint32_t))
#define END_GONE    (1u << 31) /* in an entry: the end is closed, so a search needs not look at it */
#define TW_REUSE_NS SECOND_NS  /* Linux tcp_tw_reuse_delay */

/* The ports of a machine towards one server: a list hangs on the way to it. */
struct port_set {
    ref next;
    uint32_t server, server_port;
    uint32_t last;                  /* the one that was given last */
    uint32_t first_port, last_port; /* the range that `full` speaks of */
    uint64_t full[2][CHUNKS / 64];  /* a search found no port of this parity, and none of the chunk
                                     * was freed since */
    uint64_t reuse_ns;              /* before it no TIME_WAIT is old enough to give its port */
    uint16_t used[CHUNKS];          /* entries of a chunk that are not 0 */
    ref chunks[CHUNKS]; /* u32[CHUNK_PORTS]: the port's connection, as long as it is there */
};

uint32_t tcp_address(const struct world *world, uint32_t machine)
{
    uint32_t n = 0;
    for (uint32_t m = component_next(world, 0, KIND_MACHINE); m != 0;
         m = component_next(world, m, KIND_MACHINE)) {
        n++;
        if (m == machine)
            break;
    }
    return 10u << 24 | n;
}

static bool is_of_person(const struct connection *connection)
{
    return connection->address >= USER_ADDRESS_BASE;
}

uint32_t tcp_end_address(const struct world *world, uint32_t index, unsigned end)
{
    const struct connection *connection = tcp_at(world, index);
    return end == 0 && is_of_person(connection)
               ? connection->address
               : tcp_address(world, end_machine(world, index, end));
}

uint16_t tcp_port(const struct world *world, uint32_t index, uint32_t component)
{
    const struct connection *connection = tcp_at(world, index & ~TCP_SELF_OPENED);
    const bool is_opener =
        connection->ends[0].component == component && index == tcp_socket_of(connection, index, 0);
    return connection->ends[is_opener ? 0 : 1].port;
}

/* --- sets ------------------------------------------------------------------------------- */

static struct port_set *set_find(const struct world *world, uint32_t way,
                                 const struct tcp_end *server)
{
    ref at = way == 0 ? 0 : way_at(world, way)->ports;
    while (at != 0) {
        struct port_set *set = arena_at(&world->region, at);
        if (set->server == server->component && set->server_port == server->port)
            return set;
        at = set->next;
    }
    return NULL;
}

static struct port_set *set_need(struct world *world, uint32_t way, const struct tcp_end *server)
{
    struct port_set *set = set_find(world, way, server);
    if (set != NULL || way == 0)
        return set;
    ref at = arena_take(&world->region, sizeof *set);
    if (at == 0)
        return NULL;
    set = arena_at(&world->region, at);
    set->server = server->component;
    set->server_port = server->port;
    set->next = way_at(world, way)->ports;
    way_at(world, way)->ports = at;
    return set;
}

static uint32_t *port_entry(const struct world *world, const struct port_set *set, uint32_t port)
{
    ref chunk = set->chunks[port / CHUNK_PORTS];
    return chunk == 0 ? NULL : (uint32_t *)arena_at(&world->region, chunk) + port % CHUNK_PORTS;
}

/* The connection that has the port, 0 none. */
static uint32_t port_connection(const struct world *world, const struct port_set *set,
                                uint32_t port)
{
    const uint32_t *entry = port_entry(world, set, port);
    return entry == NULL ? 0 : *entry & ~END_GONE;
}

static void port_note(struct world *world, struct port_set *set, uint32_t port, uint32_t index)
{
    ref *chunk = &set->chunks[port / CHUNK_PORTS];
    if (*chunk == 0 && index != 0)
        *chunk = arena_take(&world->region, CHUNK_BYTES);
    if (*chunk == 0)
        return;
    uint32_t *entry = port_entry(world, set, port);
    uint16_t *used = &set->used[port / CHUNK_PORTS];
    *used = (uint16_t)(*used + (*entry == 0 && index != 0) - (*entry != 0 && index == 0));
    *entry = index;
    if (*used == 0) {
        arena_give(&world->region, *chunk, CHUNK_BYTES);
        *chunk = 0;
    }
}

/* May a connection take the port?  One in TIME_WAIT for a second, where tcp_tw_reuse allows it. */
static bool port_may_be_had(const struct world *world, const struct port_set *set, uint32_t port,
                            bool reuse)
{
    const uint32_t *entry = port_entry(world, set, port);
    if (entry == NULL || *entry == 0 || (*entry & END_GONE) != 0)
        return true;
    const struct tcp_end *end = &tcp_at(world, *entry)->ends[0];
    return reuse && end->state == TCP_TIME_WAIT &&
           end->timer_at_ns + TW_REUSE_NS <= world->now_ns + TCP_TIME_WAIT_NS;
}

/* --- taking ----------------------------------------------------------------------------- */

static void range_read(const struct world *world, uint32_t machine, uint32_t range[2])
{
    const char *words = parameter_text(world, machine, MACHINE_IP_LOCAL_PORT_RANGE);
    for (unsigned i = 0; i < 2; i++) {
        range[i] = 0;
        while (*words == ' ' || *words == '\t')
            words++;
        while (*words >= '0' && *words <= '9')
            range[i] = range[i] * 10 + (uint32_t)(*words++ - '0');
    }
}

/* The next port of one parity after the last that was given, 0 when none may be had.  Chunks that
 * are known to be full are passed over (full NULL: nothing is known). */
static uint32_t port_of_parity(const struct world *world, const struct port_set *set,
                               uint32_t first, uint32_t last, uint64_t *full)
{
    if (first > last)
        return 0;
    uint32_t steps = (last - first) / 2 + 1;
    uint32_t start = set->last >= first && set->last <= last ? (set->last - first) / 2 + 1 : 0;
    for (uint32_t i = 0; i < steps;) {
        uint32_t step = start + i < steps ? start + i : start + i - steps;
        uint32_t port = first + step * 2, chunk = port / CHUNK_PORTS;
        if (full == NULL || (full[chunk / 64] >> chunk % 64 & 1) == 0) {
            if (port_may_be_had(world, set, port, full == NULL))
                return port;
            i++;
            /* After a whole chunk without a free port, later searches can skip that chunk. */
            if (full != NULL && i >= CHUNK_PORTS / 2 && (port + 2) / CHUNK_PORTS != chunk)
                full[chunk / 64] |= (uint64_t)1 << chunk % 64;
            continue;
        }
        uint32_t of_chunk = (CHUNK_PORTS - 1 - port % CHUNK_PORTS) / 2 + 1;
        uint32_t of_round = steps - step;
        i += of_chunk < of_round ? of_chunk : of_round;
    }
    return 0;
}

/* As long as no port was freed since, a search that found none needs not be repeated. */
static uint32_t port_unless_full(const struct world *world, struct port_set *set, unsigned parity)
{
    uint64_t *full = set->full[parity], all = UINT64_MAX;
    for (unsigned i = 0; i < CHUNKS / 64; i++)
        all &= full[i];
    if (all == UINT64_MAX)
        return 0;
    uint32_t port = port_of_parity(world, set, set->first_port + parity, set->last_port, full);
    if (port == 0)
        memset(full, 0xff, sizeof set->full[parity]);
    return port;
}

/* When the first TIME_WAIT will be old enough: one of those that are there, or one that begins now.
 */
static uint64_t reuse_begins(const struct world *world, const struct port_set *set)
{
    uint64_t soonest_ns = world->now_ns + TW_REUSE_NS;
    for (uint32_t port = set->first_port; port <= set->last_port; port++) {
        uint32_t holder = port_connection(world, set, port);
        const struct tcp_end *end = &tcp_at(world, holder)->ends[0];
        if (holder == 0 || end->state != TCP_TIME_WAIT)
            continue;
        uint64_t from_ns = end->timer_at_ns + TW_REUSE_NS - TCP_TIME_WAIT_NS;
        soonest_ns = from_ns < soonest_ns ? from_ns : soonest_ns;
    }
    return soonest_ns;
}

/* A port that a connection in TIME_WAIT has; a search that found none is not repeated in vain. */
static uint32_t port_reused(const struct world *world, struct port_set *set)
{
    if (world->now_ns < set->reuse_ns)
        return 0;
    uint32_t port = port_of_parity(world, set, set->first_port, set->last_port, NULL);
    if (port == 0)
        port = port_of_parity(world, set, set->first_port + 1, set->last_port, NULL);
    if (port == 0)
        set->reuse_ns = reuse_begins(world, set);
    return port;
}

static uint32_t port_find(const struct world *world, struct port_set *set, uint32_t way)
{
    uint32_t range[2], machine = way_at(world, way)->from;
    uint64_t reuse = parameter_get(world, machine, MACHINE_TCP_TW_REUSE);
    bool loopback = machine == way_at(world, way)->to;
    bool may_reuse = reuse == 1 || (reuse == 2 && loopback);
    range_read(world, machine, range);
    if (range[0] != set->first_port || range[1] != set->last_port) {
        memset(set->full, 0, sizeof set->full);
        set->reuse_ns = 0;
    }
    set->first_port = range[0];
    set->last_port = range[1];
    uint32_t port = port_unless_full(world, set, 0);
    if (port == 0)
        port = port_unless_full(world, set, 1);
    return port == 0 && may_reuse ? port_reused(world, set) : port;
}

/* A person has the whole range and few connections: nobody keeps books of those ports. */
static uint16_t port_of_person(const struct world *world, uint32_t index)
{
    uint32_t range[2];
    range_read(world, end_machine(world, index, 0), range);
    return (uint16_t)(range[0] + (world->events + index) % (range[1] - range[0] + 1));
}

uint16_t tcp_port_take(struct world *world, uint32_t index)
{
    struct connection *connection = tcp_at(world, index);
    if (is_of_person(connection))
        return port_of_person(world, index);
    uint32_t way = connection->ways[0];
    struct port_set *set = set_need(world, way, &connection->ends[1]);
    uint32_t port = set == NULL ? 0 : port_find(world, set, way);
    if (port == 0)
        return 0;
    uint32_t before = port_connection(world, set, port);
    if (before != 0 && tcp_at(world, before)->ends[0].state == TCP_TIME_WAIT) {
        tcp_end_gone(world, before, 0);
        tcp_release(world, before);
        before = port_connection(world, set, port);
    }
    connection->replaces = before;
    port_note(world, set, port, index);
    set->last = port;
    return (uint16_t)port;
}

static struct port_set *set_of(const struct world *world, uint32_t index)
{
    const struct connection *connection = tcp_at(world, index);
    return connection->ends[0].port == 0 || is_of_person(connection)
               ? NULL
               : set_find(world, connection->ways[0], &connection->ends[1]);
}

void tcp_port_free(struct world *world, uint32_t index)
{
    struct port_set *set = set_of(world, index);
    uint32_t port = tcp_at(world, index)->ends[0].port, chunk = port / CHUNK_PORTS;
    if (set == NULL)
        return;
    if (port_connection(world, set, port) == index)
        *port_entry(world, set, port) |= END_GONE;
    /* The other chunks are as full as they were. */
    set->full[(port - set->first_port) & 1][chunk / 64] &= ~((uint64_t)1 << chunk % 64);
}

void tcp_port_forget(struct world *world, uint32_t index)
{
    struct port_set *set = set_of(world, index);
    uint32_t port = tcp_at(world, index)->ends[0].port;
    if (set != NULL && port_connection(world, set, port) == index)
        port_note(world, set, port, 0);
}

uint32_t tcp_ports_all(const struct world *world, uint32_t machine)
{
    uint32_t range[2];
    range_read(world, machine, range);
    return range[1] - range[0] + 1;
}

uint32_t tcp_ports_free(const struct world *world, uint32_t machine)
{
    uint32_t range[2], most = 0;
    range_read(world, machine, range);
    for (uint32_t way = 1; way < world->links.count; way++) {
        ref at = way_at(world, way)->from == machine ? way_at(world, way)->ports : 0;
        while (at != 0) {
            const struct port_set *set = arena_at(&world->region, at);
            uint32_t taken = 0;
            for (unsigned chunk = 0; chunk < CHUNKS; chunk++)
                taken += set->used[chunk];
            most = taken > most ? taken : most;
            at = set->next;
        }
    }
    uint32_t all = range[1] - range[0] + 1;
    return most < all ? all - most : 0;
}

void tcp_ports_resource(const struct world *world, uint32_t id, const char *metric,
                        struct resource_list *list)
{
    uint32_t machine = component_at(world, id)->machine;
    uint32_t all = tcp_ports_all(world, machine);
    resource_add(list, (struct resource){.type = RESOURCE_PORTS,
                                         .metric = metric,
                                         .used = all - tcp_ports_free(world, machine),
                                         .limit = all});
}
