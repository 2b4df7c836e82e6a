/* Tests ephemeral ports, TIME-WAIT and listening ports, and how `ss` lists them. */
/* Tier: first, tcp. */
#include "sim/engine/resource.h"
#include "sim/net/address.h"
#include "sim/net/tcp/tcp_tell.h"

#include "tests/unit/fixtures/tcp_fixture.h"

/* Returns the local port of a new connection, or 0 if none was free. */
static unsigned next_port(void)
{
    connect_now();
    return tcp_port(world, connection, client);
}

/* The first end to close is in TIME-WAIT from the moment when this returns. */
static void close_both_ends(uint32_t socket, uint32_t first)
{
    peers[client].close_on_close = peers[server].close_on_close = true;
    pass_ms(200);
    tcp_close(world, socket, first);
    pass_ms(100);
}

static enum tcp_failure try_port(uint16_t port)
{
    peers[client].failure = TCP_FINE;
    connection = tcp_connect(world, client, server, &(struct tcp_options){.port = port});
    pass_ms(200);
    return peers[client].failure;
}

static unsigned log_lines_with(uint32_t machine, const char *words)
{
    struct log_line line;
    unsigned count = 0;
    for (uint32_t i = 0; component_log_line(world, machine, i, &line); i++)
        if (strstr(line.words, words) != NULL)
            count += 1 + (unsigned)line.again;
    return count;
}

/* --- Ephemeral ports -------------------------------------------------------------------------- */

/* __inet_hash_connect tries the ports with the parity of the lowest before the others. */
static void every_port_is_used_before_connect_fails(void **)
{
    uint32_t sockets[1800] = {0};
    set_port_range(left, "1001\t1800");
    link_set_cut(world, left, right, true);
    for (unsigned i = 0; i < 800; i++) {
        const unsigned port = next_port();
        assert_in_range(port, 1001, 1800);
        assert_int_equal(port % 2, i < 400);
        assert_int_equal(sockets[port - 1], 0);
        sockets[port - 1] = connection;
    }
    assert_int_equal(tcp_ports_free(world, left), 0);
    assert_int_equal(next_port(), 0);
    assert_int_equal(peers[client].failure, TCP_FINE);
    pass_ms(0);
    assert_int_equal(peers[client].failure, TCP_NO_PORT);
    assert_int_equal(tcp_count(world, left, TCP_ATTEMPT_FAILS), 0); /* As measured on Linux. */
    assert_int_equal(live_connections(), 800);
    static const unsigned freed[] = {1536, 1002, 1800, 1024, 1537, 1001, 1279, 1799, 1025};
    for (size_t i = 0; i < sizeof freed / sizeof freed[0]; i++) {
        tcp_close(world, sockets[freed[i] - 1], client);
        assert_int_equal(next_port(), freed[i]);
        assert_int_equal(next_port(), 0);
    }
}

/* The search remembers which chunks of 256 ports are full, but it has seen only a part of the chunk
 * in which it starts. */
static void a_free_port_just_behind_the_search_is_still_found(void **)
{
    uint32_t sockets[2048] = {0};
    set_port_range(left, "1024 2047");
    link_set_cut(world, left, right, true);
    for (unsigned i = 0; i < 512; i++) {
        const unsigned port = next_port();
        sockets[port] = connection;
    }
    for (unsigned i = 0; i < 3; i++) {
        tcp_close(world, sockets[1280], client);
        assert_int_equal(next_port(), 1280);
        sockets[1280] = connection;
    }
    assert_int_equal(next_port() % 2, 1);
}

static void a_freed_port_is_taken_last(void **)
{
    set_port_range(left, "2000 2005");
    for (unsigned i = 0; i < 5; i++) {
        assert_int_equal(next_port(), 2000 + i % 3 * 2);
        tcp_close(world, connection, client);
    }
}

static void a_new_range_applies_at_once(void **)
{
    static const struct {
        const char *range;
        unsigned port;
    } steps[] = {{"2000 2000", 2000},
                 {"2000 2001", 2001},
                 {"1999 2001", 1999},
                 {"65535 65535", 65535},
                 {"1024 1024", 1024}};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        set_port_range(left, steps[i].range);
        assert_int_equal(next_port(), steps[i].port);
        assert_int_equal(next_port(), 0);
        assert_int_equal(tcp_ports_free(world, left), 0);
    }
}

static void each_server_has_its_own_ports(void **)
{
    const uint32_t second = net_peer(world, "second", right);
    struct resource_list list = {0};
    connect_now();
    assert_int_equal(tcp_port(world, tcp_connect(world, client, second, NULL), client), 32768);
    assert_int_equal(next_port(), 32770);
    tcp_connect(world, client, client, NULL);
    tcp_ports_resource(world, client, "ports", &list);
    assert_int_equal(list.items[0].used, 2);
    assert_int_equal(list.items[0].limit, 28232);
    assert_int_equal(tcp_ports_free(world, right), 28232);
}

static void a_user_has_an_address_and_ports_of_their_own(void **)
{
    set_port_range(left, "2000 2000");
    connect_first();
    const uint32_t user = tcp_connect_from(world, client, server, NULL, USER_ADDRESS_BASE);
    pass_ms(200);
    assert_int_equal(tcp_port(world, user, client), 2000);
    assert_int_equal(tcp_end_address(world, user, 0), 0x64400000);
    assert_int_equal(tcp_end_address(world, user, 1), 0x0a000002);
    assert_int_equal(tcp_end_address(world, connection, 0), 0x0a000001);
    tcp_abort(world, user, client);
    assert_int_equal(next_port(), 0);
}

/* --- TIME-WAIT -------------------------------------------------------------------------------- */

static void time_wait_holds_a_port_for_a_minute(void **)
{
    set_port_range(left, "2000 2000");
    connect_now();
    close_both_ends(connection, client);
    pass_ms(59999);
    assert_int_equal(next_port(), 0);
    pass_ms(1);
    assert_int_equal(next_port(), 2000);
}

/* tcp_twsk_unique waits for tcp_tw_reuse_delay, which is one second. */
static void tcp_tw_reuse_frees_a_port_after_a_second(void **)
{
    set_port_range(left, "2000 2001");
    parameter_put(world, left, MACHINE_TCP_TW_REUSE, 1);
    const uint32_t even = tcp_connect(world, client, server, NULL);
    const uint32_t odd = tcp_connect(world, client, server, NULL);
    assert_int_equal(next_port(), 0);
    close_both_ends(even, client);
    close_both_ends(odd, client);
    pass_ms(400);
    for (unsigned i = 0; i < 2; i++) {
        pass_ms(299);
        assert_int_equal(next_port(), 0);
        pass_ms(1);
        assert_int_equal(next_port(), 2000 + i);
        assert_int_equal(tcp_time_wait(world, left), 1 - i);
        assert_int_equal(live_connections(), 2);
    }
}

static void tcp_tw_reuse_frees_several_ports_at_once(void **)
{
    set_port_range(left, "2000 2002");
    for (unsigned i = 0; i < 3; i++)
        close_both_ends(tcp_connect(world, client, server, NULL), client);
    parameter_put(world, left, MACHINE_TCP_TW_REUSE, 1);
    pass_ms(1000);
    set_port_range(left, "2000 2001");
    assert_int_equal(next_port(), 2000);
    assert_int_equal(next_port(), 2001);
    assert_int_equal(next_port(), 0);
    set_port_range(left, "2000 2002");
    assert_int_equal(next_port(), 2002);
}

static void a_port_stays_taken_when_only_the_server_is_gone(void **)
{
    set_port_range(left, "2000 2000");
    connect_first();
    tcp_machine_lost(world, right);
    assert_int_equal(next_port(), 0);
}

static void the_port_table_shrinks_again(void **)
{
    link_set_cut(world, left, right, true);
    uint64_t allocated_bytes[2];
    for (unsigned round = 0; round < 2; round++) {
        for (unsigned i = 0; i < 300; i++)
            tcp_close(world, tcp_connect(world, client, server, NULL), client);
        pass_ms(2000);
        allocated_bytes[round] = world->region.arena_live;
    }
    assert_int_equal(allocated_bytes[1], allocated_bytes[0]);
}

static void only_loopback_reuses_ports_by_default(void **)
{
    client = net_peer(world, "local", right);
    set_port_range(right, "2000 2000");
    connect_now();
    close_both_ends(connection, client);
    pass_ms(1000);
    assert_int_equal(next_port(), 2000);
    parameter_put(world, right, MACHINE_TCP_TW_REUSE, 0);
    close_both_ends(connection, client);
    pass_ms(1000);
    assert_int_equal(next_port(), 0);
}

/* See RFC 6191, and TRUTH net.timewait.exhaustion. */
static void a_new_syn_ends_the_time_wait_of_the_server(void **)
{
    set_port_range(left, "2000 2000");
    connect_now();
    close_both_ends(connection, server);
    pass_ms(100);
    assert_int_equal(next_port(), 2000);
    assert_int_equal(tcp_time_wait(world, right), 1);
    expect_arrivals(200, "cS sSA cA");
    assert_int_equal(tcp_time_wait(world, right), 0);
    assert_int_equal(live_connections(), 1);
    assert_int_equal(next_port(), 0);
}

/* The old connection expires while the SYN is lost, and another one gets its slot. */
static void expect_unrelated_time_wait_to_stay(uint32_t from, uint32_t to, const char *range)
{
    set_port_range(left, "2000 2000");
    connect_now();
    const uint32_t slot = connection;
    close_both_ends(slot, server);
    pass_ms(59900);
    link_drop_next(world, left, right, PACKET_SYN, 1);
    connect_now();
    pass_ms(200);
    set_port_range(component_at(world, from)->machine, range);
    tcp_listen(world, to, 5);
    peers[from].close_on_close = true;
    assert_int_equal(tcp_connect(world, from, to, NULL), slot);
    close_both_ends(slot, to);
    pass_ms(1000);
    assert_int_equal(tcp_established(world, right), 1);
    assert_int_equal(tcp_time_wait(world, right), 1);
}

static void a_syn_spares_the_time_wait_of_another_port(void **)
{
    expect_unrelated_time_wait_to_stay(client, server, "3000 3000");
}

static void a_syn_spares_the_time_wait_of_another_host(void **)
{
    expect_unrelated_time_wait_to_stay(net_peer(world, "local", right), server, "2000 2000");
}

static void a_syn_spares_the_time_wait_of_another_server(void **)
{
    expect_unrelated_time_wait_to_stay(client, net_peer(world, "second", right), "2000 2000");
}

/* tcp_init gives 1 MiB of memory 8 hash buckets, and allows half as many TIME-WAIT sockets. */
static void time_wait_overflows_at_tcp_max_tw_buckets(void **)
{
    static const struct {
        unsigned setting, sockets, overflows;
    } steps[] = {{2, 2, 1}, {0, 4, 2}};
    parameter_put(world, left, MACHINE_RAM, 1 << 20);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        parameter_put(world, left, MACHINE_TCP_MAX_TW_BUCKETS, steps[i].setting);
        for (unsigned n = 0; n < 3; n++)
            close_both_ends(tcp_connect(world, client, server, NULL), client);
        assert_int_equal(tcp_time_wait(world, left), steps[i].sockets);
        assert_int_equal(tcp_count(world, left, TCP_TIME_WAIT_OVERFLOWS), steps[i].overflows);
        assert_int_equal(log_lines_with(left, "time wait bucket table overflow"),
                         steps[i].overflows);
    }
}

/* --- Listeners -------------------------------------------------------------------------------- */

static void a_listener_can_open_one_port_first(void **)
{
    tcp_listen_at(world, server, 5, 8080);
    assert_int_equal(try_port(80), TCP_REFUSED);
    assert_int_equal(try_port(8080), TCP_FINE);
    assert_false(tcp_listens_at(world, server, 80));
    assert_true(tcp_listens_at(world, server, 8080));
    tcp_listen(world, server, 5);
    assert_int_equal(try_port(80), TCP_FINE);
    assert_true(tcp_listens_at(world, server, 80));
    assert_true(tcp_listens_at(world, server, 8080));
    tcp_unlisten(world, server);
    assert_int_equal(try_port(80), TCP_REFUSED);
    assert_false(tcp_listens_at(world, server, 80));
}

/* sk_acceptq_is_full allows one more connection than the backlog. */
static void a_full_accept_queue_drops_syns_but_not_for_the_exporter(void **)
{
    parameter_put(world, right, MACHINE_SOMAXCONN, 1);
    peers[server].never_accepts = true;
    for (unsigned i = 0; i < 3; i++) {
        assert_int_equal(tcp_accept_queue_is_full(world, server), i == 2);
        try_port(80);
    }
    assert_int_equal(peers[client].heard[SOCKET_CONNECTED], 2);
    assert_int_equal(peers[server].heard[SOCKET_ACCEPTABLE], 1);
    assert_int_equal(tcp_count(world, right, TCP_LISTEN_OVERFLOWS), 1);
    assert_int_equal(tcp_count(world, right, TCP_LISTEN_DROPS), 1);
    try_port(TCP_EXPORTER_PORT);
    ask(100);
    pass_ms(100);
    assert_int_equal(peers[server].received, 1);
    assert_int_equal(tcp_accept_queue(world, server), 2);
}

static void the_exporter_needs_only_a_running_process(void **)
{
    tcp_listen(world, server, 1);
    tcp_connect(world, client, server, &(struct tcp_options){.port = TCP_EXPORTER_PORT});
    connect_now();
    try_port(TCP_EXPORTER_PORT);
    assert_int_equal(log_lines_with(right, "SYN flooding"), 0);
    assert_int_equal(peers[server].heard[SOCKET_ACCEPTABLE], 1);
    server = net_peer(world, "worker", right);
    assert_int_equal(try_port(TCP_EXPORTER_PORT), TCP_FINE);
    link_drop_next(world, left, right, PACKET_OTHER, 1);
    try_port(TCP_EXPORTER_PORT);
    expect_arrivals(1000, "sSA cA");
    component_at(world, server)->up = 0;
    assert_int_equal(try_port(TCP_EXPORTER_PORT), TCP_REFUSED);
}

static void closing_a_listener_spares_other_connections(void **)
{
    const uint32_t second = net_peer(world, "second", right);
    tcp_listen(world, second, 5);
    connect_first();
    connect_now();
    tcp_connect(world, client, second, NULL);
    tcp_connect(world, client, server, &(struct tcp_options){.port = TCP_EXPORTER_PORT});
    pass_ms(60);
    tcp_unlisten(world, server);
    expect_arrivals(200, "sSA sSA sSA cA cA cA sR");
    assert_int_equal(tcp_established(world, right), 3);
}

/* tcp_syn_flood_action warns once for each listening socket. */
static void syn_cookies_serve_handshakes_beyond_the_backlog(void **)
{
    peers[server].answer_bytes = 10;
    for (unsigned round = 1; round <= 2; round++) {
        tcp_listen(world, server, 1);
        for (unsigned i = 0; i < 3; i++)
            connect_now();
        ask(100);
        pass_ms(1000);
        assert_int_equal(peers[server].accepted, 3 * round);
        assert_int_equal(peers[client].received, round);
        assert_int_equal(log_lines_with(right, "Possible SYN flooding on port 80."), round);
    }
}

static void connect_with_cookie(void)
{
    tcp_listen(world, server, 0);
    connect_now();
    pass_ms(60);
}

static void a_cookie_is_not_retransmitted_but_data_returns_it(void **)
{
    connect_with_cookie();
    link_drop_next(world, left, right, PACKET_OTHER, 1);
    expect_arrivals(5000, "sSA");
    ask(100);
    expect_arrivals(200, "cA100 sA");
    assert_int_equal(peers[server].received, 1);
    assert_in_range(tcp_rto(&tcp_at(world, connection)->ends[1]), 3 * RTT, SECOND_NS);
}

static void a_cookie_needs_its_listener(void **)
{
    connect_with_cookie();
    tcp_unlisten(world, server);
    expect_arrivals(200, "sSA cA sR");
}

static void a_reset_does_not_return_a_cookie(void **)
{
    connect_with_cookie();
    link_drop_next(world, left, right, PACKET_OTHER, 1);
    pass_ms(100);
    tcp_abort(world, connection, client);
    expect_arrivals(200, "cAR");
    assert_int_equal(tcp_count(world, right, TCP_ATTEMPT_FAILS), 0);
}

static void a_reboot_invalidates_a_used_cookie(void **)
{
    connect_with_cookie();
    pass_ms(200);
    tcp_machine_lost(world, right);
    tcp_listen(world, server, 0);
    ask(100);
    expect_arrivals(200, "cA100 sR");
}

/* See listen_overflow in tcp_check_req. */
static void a_full_queue_ignores_or_resets_the_last_ack(void **)
{
    tcp_listen(world, server, 2);
    peers[server].never_accepts = true;
    try_port(80);
    try_port(80);
    for (unsigned i = 0; i < 3; i++)
        connect_now(); /* The first fits, the second stays in SYN-RECV, and the third has a cookie.
                        */
    expect_arrivals(1000, "cS cS cS sSA sSA sSA cA cA cA");
    assert_int_equal(tcp_count(world, right, TCP_LISTEN_OVERFLOWS), 2);
    parameter_put(world, right, MACHINE_TCP_ABORT_ON_OVERFLOW, 1);
    expect_arrivals(9000, "sSA cA sR");
    assert_int_equal(tcp_owner_find(world, server)->handshakes, 0);
}

/* --- ss --------------------------------------------------------------------------------------- */

static void append_row(void *user, const struct ss_row *row)
{
    text_add(user, component_at(world, row->owner)->name);
    for (unsigned column = 0; column < SS_COLUMNS; column++)
        text_printf(user, "%s%s", column == SS_LOCAL_PORT || column == SS_PEER_PORT ? "" : " ",
                    row->words[column]);
    text_add(user, "\n");
}

static const char *sockets_of(uint32_t machine, const char *filter)
{
    static char rows[512];
    tcp_each_socket(world, machine, filter, append_row, &TEXT_CLEARED(rows));
    return rows;
}

static void ss_shows_the_queues_and_owners(void **)
{
    peers[server].never_accepts = true;
    try_port(80);
    ask(100);
    pass_ms(60);
    assert_string_equal(sockets_of(left, "established"),
                        "client ESTAB 0 100 10.0.0.1:32768 10.0.0.2:80\n");
    assert_string_equal(sockets_of(right, "established"),
                        "server ESTAB 100 0 10.0.0.2:80 10.0.0.1:32768\n");
    tcp_listen_at(world, server, 5, 8080);
    assert_string_equal(sockets_of(right, "listening"),
                        "server LISTEN 1 5 0.0.0.0:8080 0.0.0.0:*\n");
    assert_string_equal(sockets_of(right, "time-wait"), "");
}

static void ss_sums_the_sockets_by_state(void **)
{
    char summary[512];
    for (unsigned i = 0; i < 2; i++)
        close_both_ends(tcp_connect(world, client, server, NULL), server);
    close_both_ends(tcp_connect(world, client, server, NULL), client);
    try_port(80);
    const uint32_t orphan = connection;
    try_port(80);
    peers[server].never_accepts = true;
    try_port(80);
    tcp_close(world, orphan, server);
    /* The listener and the user's login are sockets, too. */
    tcp_ss_summary_add(world, right, 1, &TEXT(summary));
    assert_non_null(
        strstr(summary, "Total: 5\nTCP:   7 (estab 3, closed 2, orphaned 1, timewait 2)"));
    connect_now();
    pass_ms(60);
    tcp_ss_summary_add(world, right, 1, &TEXT(summary));
    assert_non_null(strstr(summary, "Total: 5\n"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(every_port_is_used_before_connect_fails),
        TCP_TEST(a_free_port_just_behind_the_search_is_still_found),
        TCP_TEST(a_freed_port_is_taken_last),
        TCP_TEST(a_new_range_applies_at_once),
        TCP_TEST(each_server_has_its_own_ports),
        TCP_TEST(a_user_has_an_address_and_ports_of_their_own),
        TCP_TEST(time_wait_holds_a_port_for_a_minute),
        TCP_TEST(tcp_tw_reuse_frees_a_port_after_a_second),
        TCP_TEST(tcp_tw_reuse_frees_several_ports_at_once),
        TCP_TEST(a_port_stays_taken_when_only_the_server_is_gone),
        TCP_TEST(the_port_table_shrinks_again),
        TCP_TEST(only_loopback_reuses_ports_by_default),
        TCP_TEST(a_new_syn_ends_the_time_wait_of_the_server),
        TCP_TEST(a_syn_spares_the_time_wait_of_another_port),
        TCP_TEST(a_syn_spares_the_time_wait_of_another_host),
        TCP_TEST(a_syn_spares_the_time_wait_of_another_server),
        TCP_TEST(time_wait_overflows_at_tcp_max_tw_buckets),
        TCP_TEST(a_listener_can_open_one_port_first),
        TCP_TEST(a_full_accept_queue_drops_syns_but_not_for_the_exporter),
        TCP_TEST(the_exporter_needs_only_a_running_process),
        TCP_TEST(closing_a_listener_spares_other_connections),
        TCP_TEST(syn_cookies_serve_handshakes_beyond_the_backlog),
        TCP_TEST(a_cookie_is_not_retransmitted_but_data_returns_it),
        TCP_TEST(a_cookie_needs_its_listener),
        TCP_TEST(a_reset_does_not_return_a_cookie),
        TCP_TEST(a_reboot_invalidates_a_used_cookie),
        TCP_TEST(a_full_queue_ignores_or_resets_the_last_ack),
        TCP_TEST(ss_shows_the_queues_and_owners),
        TCP_TEST(ss_sums_the_sockets_by_state),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
