/*
 * Tests connections to an address that moves to a standby. A host answers the segments of an
 * unknown connection with a reset (RFC 9293, 3.10.7.1).
 */
/* Tier: first, tcp. */
#include "sim/net/tcp/tcp_virtual_ip.h"
#include "sim/net/wire.h"

#include "tests/unit/fixtures/tcp_fixture.h"

static const struct message reply = {.bytes = 10};
static uint32_t spare, standby; /* The standby runs on the spare machine. */

static void add_standby(void)
{
    spare = net_machine(world, "spare");
    standby = net_peer(world, "standby", spare);
    link_set(world, left, spare, LINK_LATENCY, 10 * MS_NS, true);
    tcp_listen(world, standby, 511);
}

static void fail_over(void)
{
    component_at(world, server)->paused = 1;
    tcp_address_take(world, server, standby);
}

static void connect_then_fail_over(void)
{
    add_standby();
    connect_first();
    fail_over();
}

static void connect_to_standby(void)
{
    add_standby();
    fail_over();
    connect_now();
    pass_ms(200);
    assert_int_equal(peers[standby].accepted, 1);
}

static bool message_arrives(uint32_t socket, uint32_t from, uint32_t to)
{
    const uint64_t received = peers[to].received;
    assert_true(tcp_send(world, socket, from, &reply));
    pass_ms(150);
    return peers[to].received > received;
}

static void the_owner_keeps_the_clients_that_reach_it(void **)
{
    add_standby();
    tcp_address_take(world, server, standby);
    assert_int_equal(virtual_ip_resolve(world, server, left), server);
    const uint32_t parts[] = {server, right}, machines[] = {left, right};
    for (unsigned i = 0; i < 2; i++) {
        component_at(world, parts[i])->up = 0;
        assert_int_equal(virtual_ip_resolve(world, server, left), standby);
        component_at(world, parts[i])->up = 1;
        link_set_cut(world, machines[i], machines[1 - i], true);
        assert_int_equal(virtual_ip_resolve(world, server, left), standby);
        assert_int_equal(virtual_ip_resolve(world, server, spare), server);
        link_heal_all(world);
    }
}

static void an_address_moves_before_its_owner_ever_listened(void **)
{
    add_standby();
    server = net_peer(world, "new", right);
    tcp_address_take(world, server, 0);
    assert_int_equal(tcp_address_holder(world, server), 0);
    fail_over();
    assert_int_equal(tcp_address_holder(world, server), standby);
}

static void note_segment(void *user, struct world *from, const struct wire_segment *segment)
{
    text_printf(user, "%s %s %u, ", segment->fate == WIRE_LEFT ? "to" : "at",
                component_at(from, segment->to_machine)->name, segment->ip_bytes);
}

static void the_standby_resets_an_old_connection_when_it_is_used(void **)
{
    char segments[200];
    connect_then_fail_over();
    const uint64_t confirmed_ns = way_at(world, way_find(world, right, left))->came_ns;
    wire_listen(world, note_segment, &TEXT(segments));
    pass_ms(1000);
    assert_false(message_arrives(connection, client, server));
    wire_listen(world, NULL, NULL);
    assert_string_equal(segments, "to spare 62, to left 40, at spare 62, at left 40, ");
    expect_near(peers[client].at_ns[SOCKET_RESET], 11020 * MS_NS);
    assert_int_equal(tcp_count(world, spare, TCP_IN_SEGS), 1);
    assert_int_equal(tcp_count(world, spare, TCP_OUT_SEGS), 1);
    assert_int_equal(tcp_established(world, right), 1);
    /* The reset says nothing about the ARP entry of the old machine. */
    assert_int_equal(way_at(world, way_find(world, right, left))->came_ns, confirmed_ns);
}

static void the_reset_frees_a_connection_whose_server_is_gone(void **)
{
    connect_then_fail_over();
    tcp_machine_lost(world, right);
    parameter_put(world, spare, MACHINE_BANDWIDTH, 1000000);
    network_card_changed(world, spare);
    ask(2000);
    pass_ms(100);
    assert_int_equal(tcp_count(world, spare, TCP_IN_SEGS), 2);
    assert_int_equal(peers[client].heard[SOCKET_RESET], 1);
    assert_int_equal(live_connections(), 0);
}

static void a_reset_is_not_answered(void **)
{
    connect_then_fail_over();
    tcp_abort(world, connection, client);
    pass_ms(100);
    assert_int_equal(tcp_count(world, spare, TCP_IN_SEGS), 1);
    assert_int_equal(tcp_count(world, spare, TCP_OUT_SEGS), 0);
}

static void a_standby_without_power_is_silent(void **)
{
    connect_then_fail_over();
    component_at(world, spare)->up = 0;
    assert_false(message_arrives(connection, client, server));
    assert_int_equal(peers[client].failure, TCP_FINE);
}

static void diverted_segments_can_be_lost(void **)
{
    connect_then_fail_over();
    link_drop_next(world, left, spare, PACKET_DATA, 1);
    ask(10);
    pass_ms(305); /* The loss probe is in flight. */
    link_set_cut(world, left, spare, true);
    link_heal_all(world);
    pass_ms(310); /* The reset for the first timeout is in flight. */
    link_set_cut(world, spare, left, true);
    link_heal_all(world);
    pass_ms(1000);
    assert_int_equal(tcp_count(world, spare, TCP_IN_SEGS), 2);
    expect_near(peers[client].at_ns[SOCKET_RESET], 11220 * MS_NS);
}

static void dropped_and_diverted_acks_free_their_sack_blocks(void **)
{
    uint64_t allocated_bytes[2];
    connect_then_fail_over();
    link_set_cut(world, left, spare, true);
    link_set_cut(world, left, right, true);
    tcp_send(world, connection, server, &reply);
    for (unsigned round = 0; round < 2; round++) { /* Each retransmission gets a DSACK. */
        fail_over();
        pass_ms(120 * 1000);
        tcp_address_take(world, server, 0);
        pass_ms(120 * 1000);
        allocated_bytes[round] = world->region.arena_live;
    }
    assert_int_equal(allocated_bytes[1], allocated_bytes[0]);
}

static void a_late_reset_spares_the_next_connection_in_the_slot(void **)
{
    connect_then_fail_over();
    ask(10);
    pass_ms(15);
    tcp_machine_lost(world, right);
    tcp_abort(world, connection, client);
    const uint32_t local = net_peer(world, "local", left);
    tcp_listen(world, local, 5);
    assert_int_equal(tcp_connect(world, client, local, NULL), connection);
    pass_ms(100);
    tcp_address_take(world, server, 0);
    assert_true(message_arrives(connection, local, client));
    tcp_abort(world, connection, client);
    pass_ms(1);
    /* Nor does a connection to the standby's own address inherit the virtual one. */
    assert_int_equal(tcp_connect(world, client, standby, NULL), connection);
    pass_ms(100);
    tcp_address_take(world, server, 0);
    assert_true(message_arrives(connection, standby, client));
}

static void exporters_and_other_servers_do_not_move(void **)
{
    const struct tcp_options scrape = {.port = TCP_EXPORTER_PORT};
    const uint32_t other = net_peer(world, "other", right);
    tcp_listen(world, other, 5);
    const uint32_t to_other = tcp_connect(world, client, other, NULL);
    const uint32_t before = tcp_connect(world, client, server, &scrape);
    add_standby();
    fail_over();
    const uint32_t after = tcp_connect(world, client, server, &scrape);
    const uint32_t moved = tcp_connect(world, client, server, &(struct tcp_options){0});
    pass_ms(200);
    tcp_address_take(world, other, 0);
    assert_true(message_arrives(to_other, client, other));
    assert_true(message_arrives(before, client, server));
    assert_true(message_arrives(after, client, server));
    assert_true(message_arrives(moved, standby, client));
}

static void an_idle_connection_survives_failover_and_failback(void **)
{
    connect_then_fail_over();
    fail_over();
    tcp_address_take(world, server, 0);
    assert_true(message_arrives(connection, client, server));
    assert_true(message_arrives(connection, server, client));
}

static void a_standby_sends_only_while_it_has_the_address(void **)
{
    connect_to_standby();
    tcp_address_take(world, server, 0);
    assert_false(message_arrives(connection, standby, client));
    fail_over();
    pass_ms(1000);
    assert_int_equal(peers[client].received, 1);
    tcp_address_take(world, server, 0);
    assert_false(message_arrives(connection, client, standby));
    assert_int_equal(peers[client].failure, TCP_RESET_BY_PEER);
}

static void a_standby_that_dies_still_sends_its_fin(void **)
{
    connect_to_standby();
    component_at(world, standby)->up = 0;
    tcp_address_take(world, server, 0);
    tcp_process_ended(world, standby);
    pass_ms(11);
    assert_int_equal(peers[client].heard[SOCKET_CLOSED], 1);
}

static void a_standby_on_the_same_machine_keeps_its_connections(void **)
{
    standby = net_peer(world, "standby", right);
    tcp_listen(world, standby, 5);
    fail_over();
    connect_now();
    pass_ms(200);
    tcp_address_take(world, server, 0);
    assert_true(message_arrives(connection, standby, client));
    assert_true(message_arrives(connection, client, standby));
}

static void connections_stay_when_the_owner_is_removed(void **)
{
    connect_to_standby();
    tcp_address_take(world, server, 0);
    component_remove(world, server);
    assert_true(message_arrives(connection, client, standby));
}

static void a_firewall_drops_a_moved_connection(void **)
{
    connect_to_standby();
    tcp_path_forgets(world, left, spare);
    fail_over();
    assert_false(message_arrives(connection, client, standby));
    assert_false(message_arrives(connection, standby, client));
}

static void failback_does_not_repair_a_forgotten_connection(void **)
{
    add_standby();
    connect_first();
    tcp_path_forgets(world, left, right);
    fail_over();
    tcp_address_take(world, server, 0);
    assert_false(message_arrives(connection, client, server));
}

/* --- A SYN that is retransmitted -------------------------------------------------------------- */

static void a_retransmitted_syn_reaches_the_standby(void **)
{
    add_standby();
    set_port_range(left, "2000 2000");
    link_set_cut(world, right, left, true);
    connect_now();
    tcp_connect(world, client, server, NULL); /* This finds every port taken. */
    fail_over();
    pass_ms(1100);
    expect_near(peers[client].at_ns[SOCKET_CONNECTED], 1020 * MS_NS);
    assert_true(message_arrives(connection, client, standby));
    assert_int_equal(tcp_ports_free(world, left), 0);
    tcp_address_take(world, server, 0);
    connect_now();
    assert_int_equal(tcp_port(world, connection, client), 2000);
}

static void a_retransmitted_syn_follows_a_failback(void **)
{
    add_standby();
    fail_over();
    tcp_listen(world, standby, 0); /* It answers with a cookie, which is lost. */
    link_drop_next(world, spare, left, PACKET_SYNACK, 1);
    connect_now();
    pass_ms(100);
    tcp_address_take(world, server, 0);
    expect_arrivals(1100, "cS sSA cA");
    assert_int_equal(peers[server].accepted, 1);
}

static void a_slow_handshake_finishes_before_it_is_reset(void **)
{
    add_standby();
    link_set(world, left, right, LINK_LATENCY, 600 * MS_NS, true);
    connect_now();
    fail_over();
    pass_ms(5000);
    expect_near(peers[client].at_ns[SOCKET_CONNECTED], 1200 * MS_NS);
    expect_near(peers[client].at_ns[SOCKET_RESET], 1220 * MS_NS);
}

static void a_redirected_syn_needs_a_free_port(void **)
{
    add_standby();
    set_port_range(left, "2000 2000");
    link_set_cut(world, left, right, true);
    connect_now();
    fail_over();
    connect_now();
    pass_ms(1100);
    assert_int_equal(peers[client].failure, TCP_NO_PORT);
    assert_int_equal(live_connections(), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(the_owner_keeps_the_clients_that_reach_it),
        TCP_TEST(an_address_moves_before_its_owner_ever_listened),
        TCP_TEST(the_standby_resets_an_old_connection_when_it_is_used),
        TCP_TEST(the_reset_frees_a_connection_whose_server_is_gone),
        TCP_TEST(a_reset_is_not_answered),
        TCP_TEST(a_standby_without_power_is_silent),
        TCP_TEST(diverted_segments_can_be_lost),
        TCP_TEST(dropped_and_diverted_acks_free_their_sack_blocks),
        TCP_TEST(a_late_reset_spares_the_next_connection_in_the_slot),
        TCP_TEST(exporters_and_other_servers_do_not_move),
        TCP_TEST(an_idle_connection_survives_failover_and_failback),
        TCP_TEST(a_standby_sends_only_while_it_has_the_address),
        TCP_TEST(a_standby_that_dies_still_sends_its_fin),
        TCP_TEST(a_standby_on_the_same_machine_keeps_its_connections),
        TCP_TEST(connections_stay_when_the_owner_is_removed),
        TCP_TEST(a_firewall_drops_a_moved_connection),
        TCP_TEST(failback_does_not_repair_a_forgotten_connection),
        TCP_TEST(a_retransmitted_syn_reaches_the_standby),
        TCP_TEST(a_retransmitted_syn_follows_a_failback),
        TCP_TEST(a_slow_handshake_finishes_before_it_is_reset),
        TCP_TEST(a_redirected_syn_needs_a_free_port),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
