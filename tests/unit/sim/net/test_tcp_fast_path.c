/*
 * Tests that TCP's fast path leaves the world in the same state as the slow path. Two worlds get
 * the same random traffic and faults, and their bytes are compared after each step. One has a wire
 * listener, which forces the slow path. The same method shows that timers which are only reserved,
 * not queued, change no segment.
 *
 * Usage: test_tcp_fast_path [SEEDS] runs that many seeds.
 */
/* Tier: first, tcp. */
#include "tests/unit/fixtures/net_fixture.h"

#include "sim/net/tcp/tcp_rules.h"
#include "sim/net/wire.h"

#define MACHINES 3
#define SESSIONS 6 /* Each has its own client. Those on the server's machine use loopback. */
#define STEPS    1500

static uint64_t seeds = 20;

/* Counts how often each path was attempted or taken. */
struct path_counts {
    uint64_t inputs, fast_inputs, outputs, fast_outputs, retransmissions;
};

struct twin {
    struct world *world;
    struct outside outside;
    struct stream rng;
    uint32_t connections[SESSIONS]; /* 0 if the session's client has no connection. */
    struct path_counts *path_counts;
    bool queues_timers;    /* Every timer is queued immediately. */
    bool in_ticks;         /* Steps begin at whole ticks, so that many events have equal times. */
    uint64_t timers_fired; /* Number of timers that fired. */
    uint64_t segment_hash; /* A hash of the received segments and their times, in order. */
};

static struct twin *twin; /* The world that is currently running. */
static uint32_t machines[MACHINES], clients[SESSIONS], server;

static uint32_t below(uint64_t limit)
{
    return (uint32_t)stream_below(&twin->rng, limit);
}

/* Usually sends one segment, but sometimes an exact multiple of the segment size, a few
 * segments, or more than the windows hold. */
static void send_random_message(uint32_t connection, uint32_t id)
{
    static const uint32_t max_bytes[] = {100, 100, 100, 100, 1500, 1500, 6000, 6000, 20000, 200000};
    struct world *world = twin->world;
    struct message message = {
        .bytes = 1 + below(max_bytes[below(sizeof max_bytes / sizeof max_bytes[0])])};
    if (below(10) == 0)
        message.bytes = (1 + below(3)) * TCP_MSS_BYTES;
    if (below(5) == 0)
        payload_write(world, &message, 24);
    if (!tcp_send_more(world, connection, id, &message))
        return;
    twin->path_counts->outputs++;
    struct tcp_site site = tcp_site(world, connection, id == server);
    if (tcp_short_output(world, &site))
        twin->path_counts->fast_outputs++;
    else
        tcp_output(world, connection, id == server);
}

static void release_client_connection(uint32_t id)
{
    for (unsigned i = 0; i < SESSIONS; i++)
        if (clients[i] == id)
            twin->connections[i] = 0;
}

/* The server usually responds. Occasionally an owner leaves a message unread or resets the
 * connection. */
static void read_messages(struct world *world, uint32_t id, uint32_t connection)
{
    struct message message;
    while (below(20) != 0 && tcp_receive(world, connection, id, &message))
        if (below(10) < (id == server ? 7u : 1u))
            send_random_message(connection, id);
    if (below(500) == 0) {
        tcp_abort(world, connection, id);
        release_client_connection(id);
    }
}

static void on_socket_event(struct world *world, uint32_t id, uint32_t connection,
                            enum socket_event event)
{
    if (event == SOCKET_ACCEPTABLE)
        while ((connection = tcp_accept(world, id)) != 0)
            tcp_set_option(world, connection, id, TCP_OPTION_NODELAY, below(2));
    if (event == SOCKET_READABLE)
        read_messages(world, id, connection);
    if (event == SOCKET_CLOSED)
        tcp_close(world, connection, id);
    if (event == SOCKET_CLOSED || event == SOCKET_FAILED || event == SOCKET_RESET)
        release_client_connection(id);
}

static void step_client(void)
{
    struct world *world = twin->world;
    unsigned i = below(SESSIONS), choice = below(200);
    uint32_t connection = twin->connections[i];
    if (connection == 0) {
        struct tcp_options options = {.keepidle_ns = SECOND_NS, .nodelay = below(2) == 0};
        options.keepalive = below(2) == 0;
        twin->connections[i] = tcp_connect(world, clients[i], server, &options);
    } else if (choice == 0) {
        tcp_close(world, connection, clients[i]);
        release_client_connection(clients[i]);
    } else if (choice == 1) {
        tcp_shutdown(world, connection, clients[i]);
    } else if (choice < 20) {
        tcp_set_reading(world, connection, clients[i], choice > 4);
    } else {
        for (unsigned count = 1 + below(3); count > 0; count--)
            send_random_message(connection, clients[i]);
    }
}

/* Runs the current world. power_cut() needs it, so that packets arrive while the power is off. */
static void run_for(uint64_t duration_ns);
static void power_cut(uint32_t machine)
{
    struct world *world = twin->world;
    tcp_machine_lost(world, machine);
    for (unsigned i = 0; i < SESSIONS; i++)
        if (component_at(world, clients[i])->machine == machine)
            twin->connections[i] = 0;
    component_at(world, machine)->up = 0;
    run_for(below(50 * MS_NS));
    component_at(world, machine)->up = 1;
    if (component_at(world, server)->machine == machine)
        tcp_listen(world, server, 511);
}

static void step_machine(uint32_t machine)
{
    struct world *world = twin->world;
    unsigned choice = below(12);
    if (choice == 0) {
        power_cut(machine);
    } else if (choice == 1) {
        tcp_process_paused(world, server);
        run_for(below(300 * MS_NS));
        tcp_process_resumed(world, server);
    } else if (choice == 2 && machine == machines[0]) {
        parameter_put(world, machine, MACHINE_BANDWIDTH, 5000000 + below(100000000));
        network_card_changed(world, machine);
    } else {
        parameter_put(world, machine, MACHINE_TCP_RMEM, 4096 + below(1000000));
        parameter_put(world, machine, MACHINE_TCP_WMEM, 4096 + below(1000000));
    }
}

static void step_link(uint32_t from, uint32_t to)
{
    struct world *world = twin->world;
    unsigned choice = below(20);
    if (choice == 0) {
        link_set_cut(world, from, to, true);
        run_for(below(500 * MS_NS));
        link_heal_all(world);
    } else if (choice == 1 && below(4) == 0) {
        tcp_path_forgets(world, from, to);
    } else if (choice < 8) {
        link_set(world, from, to, LINK_LOSS, choice < 4 ? below(10 * PERCENT_ONE) : 0, true);
    } else if (choice < 10) {
        link_set(world, from, to, LINK_JITTER, below(10 * MS_NS), false);
    } else if (choice < 13) {
        link_set(world, from, to, LINK_LATENCY, below(60 * MS_NS), false);
    } else if (choice < 15) {
        link_set(world, from, to, LINK_BANDWIDTH, 2000000 + below(100000000), false);
        link_set(world, from, to, LINK_QUEUE, 5 + below(100), false);
    } else {
        link_drop_next(world, from, to, below(PACKET_OTHER + 1), 1 + below(3));
    }
}

static uint64_t next_event_ns(struct world *world)
{
    for (uint32_t i = 1; twin->queues_timers && i < world->region.slabs[SLAB_CONNECTION].used; i++)
        for (unsigned e = 0; e < 2; e++)
            if (event_is_reserved(tcp_at(world, i)->ends[e].timer))
                tcp_timer_queue(world, i, e);
    return queue_next(&world->region, &world->queue);
}

static void note_event(const struct event *event)
{
    struct segment s;
    memcpy(&s, &event->payload, sizeof s);
    const uint64_t fields[] = {event->time_ns, s.connection, s.seq, s.ack, s.flags, s.window, s.to};
    if (event_what(event) == TCP_EVENT_TIMER)
        twin->timers_fired++;
    else
        for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
            twin->segment_hash = (twin->segment_hash ^ fields[i]) * 0x100000001b3;
}

static void run_for(uint64_t duration_ns)
{
    struct world *world = twin->world;
    uint64_t until_ns = world->now_ns + duration_ns;
    struct event event;
    if (twin->in_ticks)
        until_ns -= until_ns % TCP_TICK_NS;
    while (next_event_ns(world) <= until_ns) {
        assert_true(queue_pop_until(&world->region, &world->queue, TIME_NEVER, &event));
        world->now_ns = event.time_ns;
        note_event(&event);
        bool is_segment = event_what(&event) == TCP_EVENT_SEGMENT;
        twin->path_counts->inputs += is_segment;
        if (is_segment && tcp_short_input(world, &event))
            twin->path_counts->fast_inputs++;
        else
            catalog[event.kind >> 8]->event(world, event.who, &event);
        payloads_free_temporary(world);
    }
    payloads_free_temporary(world);
    world->now_ns = until_ns;
}

static void step_randomly(void)
{
    unsigned choice = below(100), from = below(MACHINES - 1);
    if (choice < 94)
        step_client();
    else if (choice < 96)
        step_machine(machines[below(MACHINES)]);
    else if (choice < 98)
        step_link(machines[from], machines[MACHINES - 1]);
    else
        step_link(machines[MACHINES - 1], machines[from]);
    run_for(stream_exponential(&twin->rng, below(10) == 0 ? 300 * MS_NS : 5 * MS_NS));
}

static void open_instance(struct twin *opened, uint64_t seed, struct path_counts *path_counts)
{
    struct world *world = net_open(seed);
    *opened = (struct twin){
        .world = world, .rng = stream_of(seed, "test", "dice"), .path_counts = path_counts};
    world->outside = &opened->outside;
    for (unsigned i = 0; i < MACHINES; i++)
        machines[i] = net_machine(world, (const char *[]){"a", "b", "c"}[i]);
    for (unsigned i = 0; i < SESSIONS; i++)
        clients[i] = net_peer(world, (char[]){(char)('p' + i), 0}, machines[i % MACHINES]);
    server = net_peer(world, "server", machines[MACHINES - 1]);
    for (unsigned i = 0; i < COMPONENTS; i++)
        peers[i].hears = on_socket_event;
    tcp_listen(world, server, 511);
}

/* Compares everything that a world copy includes: connections, events, counters and the digest. */
static bool same_bytes(struct world *a, struct world *b)
{
    struct outside *saved_outside = b->outside;
    bool same = true;
    b->outside = a->outside;
    for (int i = 0; i < REGION_SPANS && same; i++) {
        struct region_span span = region_span(&a->region, i);
        same = memcmp((char *)a + span.offset, (char *)b + span.offset, span.bytes) == 0;
    }
    b->outside = saved_outside;
    return same;
}

static void count_retransmission(void *user, struct world *, const struct wire_segment *segment)
{
    ((struct path_counts *)user)->retransmissions += segment->again;
}

static void compare_paths(uint64_t seed, unsigned steps, struct path_counts *fast,
                          struct path_counts *slow)
{
    static struct twin instances[2];
    open_instance(&instances[0], seed, fast);
    open_instance(&instances[1], seed, slow);
    wire_listen(instances[1].world, count_retransmission, slow);
    for (unsigned i = 0; i < steps; i++) {
        for (twin = instances; twin < instances + 2; twin++)
            step_randomly();
        if (!same_bytes(instances[0].world, instances[1].world))
            fail_msg("seed %u: the worlds differ after step %u", (unsigned)seed, i);
    }
    assert_int_equal(instances[0].world->region.full, 0);
    free(instances[0].world);
    free(instances[1].world);
}

/* Few faults have accumulated in a short run, so most segments must take the fast path. */
static void test_young_connections_take_the_fast_path(void **)
{
    static struct path_counts fast, slow;
    for (uint64_t seed = 1001; seed <= 1004; seed++)
        compare_paths(seed, 150, &fast, &slow);
    assert_true(fast.fast_inputs > fast.inputs / 2);
    assert_true(fast.fast_outputs > fast.outputs / 4);
}

static void test_both_paths_leave_the_same_world(void **)
{
    static struct path_counts fast, slow;
    for (uint64_t seed = 1; seed <= seeds; seed++)
        compare_paths(seed, STEPS, &fast, &slow);
    /* Both paths were exercised heavily, and lost segments were retransmitted between idle
     * periods. */
    assert_in_range(fast.fast_inputs, fast.inputs / 4, fast.inputs * 9 / 10);
    assert_in_range(fast.fast_outputs, fast.outputs / 4, fast.outputs * 9 / 10);
    assert_int_equal(slow.fast_inputs + slow.fast_outputs, 0);
    assert_true(slow.retransmissions > 100 * seeds);
}

static void test_reserved_timers_change_no_segment(void **)
{
    static struct twin instances[2];
    static struct path_counts path_counts;
    uint64_t timers_avoided = 0;
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        open_instance(&instances[0], seed, &path_counts);
        open_instance(&instances[1], seed, &path_counts);
        instances[0].in_ticks = instances[1].in_ticks = seed % 2 == 0;
        instances[1].queues_timers = true;
        for (unsigned i = 0; i < STEPS; i++) {
            for (twin = instances; twin < instances + 2; twin++)
                step_randomly();
            if (instances[0].segment_hash != instances[1].segment_hash ||
                instances[0].world->digest != instances[1].world->digest)
                fail_msg("seed %u: the segments differ after step %u", (unsigned)seed, i);
        }
        timers_avoided += instances[1].timers_fired - instances[0].timers_fired;
        free(instances[0].world);
        free(instances[1].world);
    }
    assert_in_range(timers_avoided, 10 * seeds, STEPS * seeds);
}

int main(int argc, char **argv)
{
    if (argc > 1)
        seeds = strtoull(argv[1], NULL, 10);
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_young_connections_take_the_fast_path),
                                       cmocka_unit_test(test_both_paths_leave_the_same_world),
                                       cmocka_unit_test(test_reserved_timers_change_no_segment)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
