/*
 * Tests a machine's network card: all its links share it, burst credit is spent and refilled, and
 * packets that wait for the receiver's card stay in order.
 */
#include "tests/unit/fixtures/net_fixture.h"

#define MBIT         1000000ull
#define PACKET_BYTES 1500u /* 0.12 ms at 100 Mbit/s */
#define LATENCY_NS   (500 * US_NS)
#define SEEDS        20

static struct world *world;
static uint32_t a, b, c;

static int open_three(void **)
{
    world = net_open(7);
    a = net_machine(world, "a");
    b = net_machine(world, "b");
    c = net_machine(world, "c");
    return 0;
}

static int close_world(void **)
{
    free(world);
    return 0;
}

static void set_card_limits(uint32_t machine, uint64_t bandwidth, uint64_t baseline,
                            uint64_t credit_bytes)
{
    parameter_put(world, machine, MACHINE_BANDWIDTH, bandwidth);
    parameter_put(world, machine, MACHINE_BASELINE_BANDWIDTH, baseline);
    parameter_put(world, machine, MACHINE_NETWORK_CREDIT, credit_bytes);
    network_card_changed(world, machine);
}

/* Returns when a packet sent now arrives, excluding latency, or 0 if it is dropped. */
static uint64_t send_packet(uint32_t from, uint32_t to, uint32_t bytes)
{
    struct trip trip;
    return packet_leaves(world, from, to, bytes, PACKET_DATA, &trip) ? trip.arrival_ns - LATENCY_NS
                                                                     : 0;
}

/* Two links share one card and take turns. Incoming and local packets do not wait for it. */
static void test_all_links_share_the_card(void **)
{
    set_card_limits(a, 100 * MBIT, 0, 0);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), 120 * US_NS);
    assert_int_equal(send_packet(a, c, PACKET_BYTES), 240 * US_NS);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), 360 * US_NS);
    assert_int_equal(send_packet(b, c, PACKET_BYTES), 12 * US_NS);
    assert_int_equal(send_packet(a, a, PACKET_BYTES) + LATENCY_NS, LOOPBACK_LATENCY_NS);
    const struct machine_state *machine = component_state(world, a);
    assert_int_equal(machine->card.traffic[NETWORK_CARD_OUT].packets, 3);
    assert_int_equal(machine->card.traffic[NETWORK_CARD_OUT].bytes, 3 * PACKET_BYTES);
}

/* The slower of the card and the link determines the time. Their times do not add up. */
static void test_the_slower_of_card_and_link_decides(void **)
{
    set_card_limits(a, 100 * MBIT, 0, 0);
    link_set(world, a, b, LINK_BANDWIDTH, 10 * MBIT, true);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), 1200 * US_NS);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), 2400 * US_NS);
    world->now_ns = SECOND_NS;
    set_card_limits(a, 5 * MBIT, 0, 0);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), SECOND_NS + 2400 * US_NS);
    assert_int_equal(send_packet(a, b, PACKET_BYTES), SECOND_NS + 4800 * US_NS);
}

/* One packet leaves, ten wait and the others are dropped. Packets that wait for the card do not
 * fill the link's queue. */
static void test_a_full_queue_drops_packets(void **)
{
    unsigned delivered = 0;
    parameter_put(world, a, MACHINE_NETWORK_QUEUE, 10);
    set_card_limits(a, 100 * MBIT, 0, 0);
    link_set(world, a, b, LINK_QUEUE, 0, true);
    for (unsigned i = 0; i < 30; i++)
        delivered += send_packet(a, b, PACKET_BYTES) != 0;
    assert_int_equal(delivered, 11);
    const struct machine_state *machine = component_state(world, a);
    assert_int_equal(machine->card.traffic[NETWORK_CARD_OUT].dropped, 19);
    assert_int_equal(way_at(world, way_find(world, a, b))->dropped, 19);
    assert_int_equal(network_card_use(world, a, NETWORK_CARD_OUT).delayed, 29);
}

/* Sends continuously for one second and returns the bytes sent. */
static uint64_t flood(void)
{
    uint64_t bytes = 0, end_ns = world->now_ns + SECOND_NS;
    while (world->now_ns < end_ns) {
        world->now_ns = send_packet(a, bytes / PACKET_BYTES % 2 == 0 ? b : c, PACKET_BYTES);
        bytes += PACKET_BYTES;
    }
    return bytes;
}

/* The baseline is 10 Mbit/s, plus a burst of 500 kB. Half a second of idle time earns 625 kB,
 * which refills all of it. */
static void test_burst_credit_is_spent_and_refilled(void **)
{
    set_card_limits(a, 100 * MBIT, 10 * MBIT, 500000);
    assert_int_equal(network_card_use(world, a, NETWORK_CARD_OUT).credit, 500000);
    assert_in_range(flood(), 1750000 - 2 * PACKET_BYTES, 1750000 + 2 * PACKET_BYTES);
    assert_in_range(network_card_use(world, a, NETWORK_CARD_OUT).credit, 0, PACKET_BYTES);
    assert_in_range(network_card_use(world, a, NETWORK_CARD_OUT).busy, 99 * PERCENT_ONE,
                    100 * PERCENT_ONE);
    assert_in_range(flood(), 1250000 - 2 * PACKET_BYTES, 1250000 + 2 * PACKET_BYTES);
    world->now_ns += 200 * MS_NS;
    assert_in_range(network_card_use(world, a, NETWORK_CARD_OUT).credit, 250000,
                    250000 + PACKET_BYTES);
    world->now_ns += 300 * MS_NS;
    assert_int_equal(network_card_use(world, a, NETWORK_CARD_OUT).credit, 500000);
    assert_in_range(network_card_use(world, a, NETWORK_CARD_OUT).busy, 49 * PERCENT_ONE,
                    51 * PERCENT_ONE);
    /* The remaining credit survives a change of settings, and a full bucket stays full when the
     * credit is raised. */
    set_card_limits(a, 100 * MBIT, 20 * MBIT, 900000);
    assert_int_equal(network_card_use(world, a, NETWORK_CARD_OUT).credit, 900000);
    assert_int_equal(network_card_use(world, a, NETWORK_CARD_IN).credit, 900000);
}

/* With two senders of random latency and size, the receiver gets no more than its card allows,
 * both get their share, and every byte arrives. */
static void check_receiver_limit(uint64_t seed)
{
    struct stream rng = stream_of(seed, "card", "receiver");
    uint64_t bandwidth = 5 * MBIT + stream_below(&rng, 20 * MBIT);
    uint32_t from[2] = {b, c}, clients[2], connections[2];
    uint32_t server = net_peer(world, "server", a);
    set_card_limits(a, bandwidth, 0, 0);
    tcp_listen(world, server, 511);
    for (unsigned i = 0; i < 2; i++) {
        link_set(world, a, from[i], LINK_LATENCY, 1 + stream_below(&rng, 5 * MS_NS), true);
        clients[i] = net_peer(world, i == 0 ? "one" : "two", from[i]);
        connections[i] = tcp_connect(world, clients[i], server, NULL);
    }
    net_run(world, 100 * MS_NS);
    for (unsigned i = 0; i < 2; i++)
        for (unsigned n = 0; n < 30; n++)
            assert_true(
                tcp_send(world, connections[i], clients[i], &(struct message){.bytes = 20000}));
    const struct network_card_traffic *in =
        &((struct machine_state *)component_state(world, a))->card.traffic[NETWORK_CARD_IN];
    uint64_t before = in->bytes, start_ns = world->now_ns;
    while (peers[server].received < 60) {
        net_run(world, world->now_ns + 20 * MS_NS);
        uint64_t max_bytes = (world->now_ns - start_ns) * bandwidth / 8 / SECOND_NS;
        assert_true(in->bytes - before <= max_bytes + PACKET_BYTES);
        assert_true(world->now_ns < 20 * SECOND_NS);
    }
    /* The time covers 1.2 MB plus headers, with less than a tenth of it idle. */
    assert_true((world->now_ns - start_ns) * bandwidth / 8 / SECOND_NS < 1500000 + bandwidth / 80);
    assert_true(network_card_use(world, a, NETWORK_CARD_IN).delayed > 0);
}

static void test_the_receivers_card_limits_all_senders(void **state)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        if (seed > 1) {
            close_world(state);
            open_three(state);
        }
        check_receiver_limit(seed);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, open_three, close_world)
    const struct CMUnitTest tests[] = {
        TEST(test_all_links_share_the_card),
        TEST(test_the_slower_of_card_and_link_decides),
        TEST(test_a_full_queue_drops_packets),
        TEST(test_burst_credit_is_spent_and_refilled),
        TEST(test_the_receivers_card_limits_all_senders),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
