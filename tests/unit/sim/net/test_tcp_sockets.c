/* Tests the socket calls and events that tcp.h promises, also when a process pauses or dies. */
/* Tier: first, tcp. */
#include "sim/net/tcp/tcp_half_open.h"

#include "tests/unit/fixtures/tcp_fixture.h"

static const struct message small = {.bytes = 100}, kilobyte = {.bytes = 1000};

static unsigned events_of(uint32_t id)
{
    unsigned count = 0;
    for (unsigned event = 0; event <= SOCKET_RESET; event++)
        count += peers[id].heard[event];
    return count;
}

/* --- Writing and reading ---------------------------------------------------------------------- */

static void one_write_makes_one_segment(void **)
{
    const struct message three[] = {small, small, small};
    connect_first();
    assert_true(tcp_send_both(world, connection, client, &small, &kilobyte));
    expect_arrivals(200, "cA1100 sA");
    assert_true(tcp_send_more(world, connection, client, &small));
    assert_int_equal(tcp_send_kept(world, connection, client, three, 0), 0);
    expect_arrivals(100, "");
    assert_int_equal(tcp_send_kept(world, connection, client, three, 3), 3);
    assert_int_equal(tcp_unacked(world, connection, client), 400);
    expect_arrivals(200, "cA400 sA");
    tcp_shutdown(world, connection, server);
    pass_ms(200);
    assert_int_equal(tcp_send_kept(world, connection, client, three, 2), 2);
    expect_arrivals(200, "cA200 sA");
    assert_int_equal(peers[server].received, 8);
}

static void only_a_kept_payload_is_not_copied(void **)
{
    struct message copied = small, kept = small, received;
    connect_first();
    peers[server].leave_unread = true;
    memcpy(payload_write(world, &copied, 4), "abc", 4);
    payload_write_kept(world, &kept, 4);
    assert_true(tcp_send(world, connection, client, &copied));
    assert_int_equal(tcp_send_kept(world, connection, client, &kept, 1), 1);
    pass_ms(500);
    assert_int_equal(world->payloads, 2);
    assert_true(tcp_receive(world, connection, server, &received));
    assert_string_equal(payload_of(world, &received), "abc");
    pass_ms(1);
    assert_int_equal(world->payloads, 1);
}

static void a_closed_socket_refuses_every_call(void **)
{
    struct message received;
    connect_first();
    tcp_set_cookie(world, connection, client, 7);
    tcp_set_cookie(world, connection, server, 8);
    assert_int_equal(tcp_cookie(world, connection, client), 7);
    tcp_connect(world, client, server, NULL); /* An overrun would hit this neighbor. */
    pass_ms(200);
    ask(100);
    tcp_close(world, connection, client);
    struct connection before[2];
    memcpy(before, tcp_at(world, connection), sizeof before);
    assert_false(tcp_writable(world, connection, client));
    assert_false(tcp_send(world, connection, client, &small));
    assert_false(tcp_send_last(world, connection, client, &small));
    assert_int_equal(tcp_send_kept(world, connection, client, &small, 1), 0);
    assert_false(tcp_receive(world, connection, client, &received));
    assert_false(tcp_half_open(world, connection, client));
    assert_int_equal(tcp_unacked(world, connection, client), 0);
    assert_int_equal(tcp_waiting(world, connection, client), 0);
    assert_int_equal(tcp_cookie(world, connection, client), 0);
    tcp_set_cookie(world, connection, client, 9);
    tcp_set_option(world, connection, client, TCP_OPTION_LINGER0, 1);
    tcp_set_reading(world, connection, client, false);
    tcp_shutdown(world, connection, client);
    tcp_close(world, connection, client);
    tcp_abort(world, connection, client);
    assert_memory_equal(before, tcp_at(world, connection), sizeof before);
    assert_int_equal(tcp_cookie(world, connection, server), 8);
}

static void the_last_message_precedes_the_reset_for_unread_data(void **)
{
    connect_first();
    peers[server].leave_unread = true;
    ask(10);
    pass_ms(200);
    assert_true(tcp_send_last(world, connection, server, &small));
    expect_arrivals(60, "sA100 sAR");
    assert_int_equal(tcp_failure(world, connection), TCP_FINE);
}

static void peek_finds_the_last_complete_message_of_a_type(void **)
{
    const struct message messages[] = {{.bytes = 1, .type = 5},
                                       {.bytes = 2, .type = 5},
                                       {.bytes = 3, .type = 6},
                                       {.bytes = 50000, .type = 5}};
    connect_first();
    peers[server].leave_unread = true;
    assert_null(tcp_peek_last(world, connection, server, 5));
    tcp_send_kept(world, connection, client, messages, 4);
    pass_ms(60);
    assert_int_equal(tcp_peek_last(world, connection, server, 5)->bytes, 2);
    assert_int_equal(tcp_peek_last(world, connection, server, 6)->bytes, 3);
    assert_null(tcp_peek_last(world, connection, server, 7));
    assert_int_equal(tcp_waiting(world, connection, server), 3);
}

static void a_process_can_connect_to_itself(void **)
{
    const uint32_t opened = tcp_connect(world, server, server, NULL);
    pass_ms(1);
    assert_int_equal(ladder[1].segment.window, 65483); /* One loopback segment fits in 64 KiB. */
    const uint32_t accepted = peers[server].last_accepted;
    assert_int_equal(tcp_port(world, opened, server), 32768);
    assert_int_equal(tcp_port(world, accepted, server), 80);
    assert_int_equal(tcp_peer(world, opened, server), server);
    assert_true(tcp_send(world, accepted, server, &small));
    pass_ms(1);
    assert_int_equal(peers[server].connection, opened);
    assert_int_equal(peers[server].received, 1);
}

static void an_idle_connection_keeps_no_flight_record(void **)
{
    connect_now();
    const struct tcp_end *ends = tcp_at(world, connection)->ends;
    pass_ms(200);
    assert_int_equal(ends[0].flight + ends[1].flight, 0);
    peers[server].leave_unread = true;
    ask(3000);
    pass_ms(2000);
    assert_int_equal(peers[server].heard[SOCKET_READABLE], 1);
    peers[server].leave_unread = false;
    take_all(world, server, connection);
    assert_int_equal(ends[0].flight + ends[1].flight, 0);
    tcp_shutdown(world, connection, client);
    pass_ms(200);
    assert_int_equal(ends[0].flight + ends[1].flight, 0);
    assert_int_equal(peers[server].heard[SOCKET_READABLE], 1);
}

static void abort_on_data(struct world *from, uint32_t id, uint32_t socket, enum socket_event event)
{
    assert_int_equal(event, SOCKET_READABLE);
    tcp_abort(from, socket, id);
}

static void no_event_follows_a_close_inside_the_callback(void **)
{
    connect_first();
    peers[server].hears = abort_on_data;
    tcp_send_last(world, connection, client, &small);
    expect_arrivals(200, "cAF100 sAR");
    assert_int_equal(live_connections(), 0);
    assert_int_equal(world->queue.pending, 0);
}

static void a_close_inside_the_callback_frees_a_half_open_connection(void **)
{
    connect_first();
    peers[server].hears = abort_on_data;
    ask(100);
    tcp_machine_lost(world, left);
    link_set_cut(world, right, left, true);
    pass_ms(60);
    assert_int_equal(live_connections(), 0);
}

static void a_connection_that_is_reset_in_the_accept_queue_is_still_accepted(void **)
{
    peers[server].never_accepts = true;
    connect_now();
    pass_ms(200);
    tcp_abort(world, connection, client);
    pass_ms(200);
    assert_int_equal(tcp_accept(world, server), connection);
    pass_ms(0);
    assert_int_equal(peers[server].failure, TCP_RESET_BY_PEER);
}

static void a_reset_stops_the_timers_and_frees_the_queues(void **)
{
    connect_first();
    link_set_cut(world, left, right, true);
    ask(5000);
    tcp_abort(world, connection, client);
    assert_int_equal(world->queue.pending, 0);
    const struct tcp_flight *flight = tcp_flight(world, &tcp_at(world, connection)->ends[0]);
    assert_int_equal(flight->sent + flight->sent_count + flight->transmit_at_ns, 0);
}

static void a_segment_in_flight_keeps_its_connection_allocated(void **)
{
    connect_now();
    ask(100);
    tcp_close(world, connection, client);
    assert_int_equal(live_connections(), 1);
    expect_arrivals(200, "cS sSA cR");
    assert_int_equal(live_connections(), 0);
}

static void a_merged_retransmission_covers_what_had_arrived(void **)
{
    connect_first();
    tcp_set_option(world, connection, client, TCP_OPTION_NODELAY, 1);
    link_drop_next(world, right, left, PACKET_OTHER, 1);
    link_drop_next(world, left, right, PACKET_DATA, 1);
    ask(100);
    ask(100);
    link_drop_next(world, left, right, PACKET_DATA, 2);
    ask(100);
    expect_arrivals(2000, "cA100 cA300 sA");
    assert_int_equal(peers[server].received, 3);
}

/* --- A reader that stops ---------------------------------------------------------------------- */

static void an_idle_reader_gets_data_and_eof_when_it_reads_again(void **)
{
    connect_first();
    tcp_set_reading(world, connection, server, false);
    tcp_set_reading(world, connection, server, true);
    pass_ms(1);
    tcp_set_reading(world, connection, server, false);
    tcp_send_last(world, connection, client, &small);
    pass_ms(200);
    tcp_set_reading(world, connection, server, true);
    assert_int_equal(events_of(server), 1);
    pass_ms(0);
    assert_int_equal(peers[server].received, 1);
    assert_int_equal(peers[server].heard[SOCKET_CLOSED], 1);
    tcp_set_reading(world, connection, server, false);
    tcp_set_reading(world, connection, server, true);
    pass_ms(1);
    assert_int_equal(events_of(server), 3);
}

static void reading_again_repeats_readable_for_a_waiting_message(void **)
{
    connect_first();
    peers[server].leave_unread = true;
    ask(100);
    pass_ms(200);
    tcp_set_reading(world, connection, server, true);
    pass_ms(1);
    assert_int_equal(peers[server].heard[SOCKET_READABLE], 1);
    tcp_set_reading(world, connection, server, false);
    tcp_set_reading(world, connection, server, true);
    pass_ms(1);
    assert_int_equal(peers[server].heard[SOCKET_READABLE], 2);
}

/* --- Pauses and deaths ------------------------------------------------------------------------ */

static void an_idle_reader_gets_a_reset_after_a_pause(void **)
{
    connect_first();
    tcp_set_reading(world, connection, server, false);
    ask(100);
    pass_ms(200);
    tcp_process_paused(world, server);
    tcp_abort(world, connection, client);
    pass_ms(200);
    tcp_process_resumed(world, server);
    assert_int_equal(peers[server].heard[SOCKET_RESET], 1);
    assert_int_equal(live_connections(), 0);
}

static void each_pause_delivers_only_its_own_events(void **)
{
    tcp_process_paused(world, server);
    connect_now();
    pass_ms(200);
    assert_int_equal(events_of(server), 0);
    tcp_process_resumed(world, server);
    assert_int_equal(peers[server].accepted, 1);
    for (unsigned round = 1; round <= 2; round++) {
        tcp_process_paused(world, server);
        ask(100);
        pass_ms(200);
        peers[server].leave_unread = true;
        const uint64_t allocated_bytes = world->region.arena_live;
        tcp_process_resumed(world, server);
        assert_true(world->region.arena_live < allocated_bytes);
        assert_int_equal(events_of(server), 1 + round);
    }
}

static void a_death_during_a_pause_drops_the_waiting_events(void **)
{
    connect_first();
    tcp_process_paused(world, server);
    ask(100);
    pass_ms(200);
    connect_now();
    pass_ms(60);
    tcp_process_ended(world, server);
    assert_int_equal(tcp_owner_find(world, server)->waiting.count, 0);
    tcp_listen(world, server, 5); /* The new listener does not inherit the handshake. */
    expect_arrivals(200, "sSA sAR cA sR");
}

static void a_restarted_process_inherits_nothing(void **)
{
    peers[server].never_accepts = true;
    for (unsigned i = 0; i < 2; i++)
        connect_now();
    tcp_process_paused(world, server);
    pass_ms(200);
    tcp_accept(world, server);
    connect_now();
    pass_ms(60);
    tcp_process_ended(world, server);
    expect_arrivals(200, "sSA sAF sAR cA cA sR");
    tcp_listen(world, server, 5);
    connect_now();
    pass_ms(200);
    assert_int_equal(events_of(server), 1);
    assert_int_equal(tcp_accept(world, server), connection);
    tcp_process_paused(world, server);
    tcp_process_resumed(world, server);
    assert_int_equal(events_of(server), 1);
}

static void a_process_without_sockets_can_resume_and_end(void **)
{
    const uint32_t idle = net_peer(world, "idle", right);
    connect_first();
    tcp_process_resumed(world, idle);
    tcp_unlisten(world, idle);
    tcp_process_ended(world, idle);
    assert_int_equal(tcp_accept(world, idle), 0);
    assert_int_equal(tcp_accept_queue(world, idle), 0);
    assert_false(tcp_listening(world, idle));
    expect_arrivals(200, "");
}

static void a_power_cut_leaves_the_peer_half_open(void **)
{
    connect_first();
    assert_false(tcp_half_open(world, connection, client));
    component_at(world, right)->up = 0;
    tcp_process_ended(world, server);
    expect_arrivals(200, "");
    assert_true(tcp_half_open(world, connection, client));
    ask(100);
    assert_false(tcp_half_open(world, connection, client));
}

static void a_cancelled_connect_is_freed_at_once(void **)
{
    link_set_cut(world, left, right, true);
    connect_now();
    assert_false(tcp_half_open(world, connection, client));
    tcp_close(world, connection, client);
    connect_now();
    tcp_abort(world, connection, client);
    assert_int_equal(live_connections(), 0);
    connect_now();
    tcp_process_ended(world, client);
    assert_int_equal(live_connections(), 0);
}

/* After the first 64, each close takes 8.5 us (TRUTH net.close.many). */
static void many_closes_are_spaced_out(void **)
{
    uint32_t sockets[66];
    peers[server].close_on_close = true;
    for (unsigned round = 0; round < 2; round++) {
        for (unsigned i = 0; i < 66; i++)
            sockets[i] = tcp_connect(world, client, server, NULL);
        pass_ms(1000);
        const uint64_t arrival_ns = world->now_ns + T;
        tcp_close(world, tcp_connect(world, client, client, NULL), client);
        tcp_abort(world, tcp_connect(world, client, client, NULL), client);
        for (unsigned i = 0; i < 65; i++)
            tcp_close(world, sockets[i], client);
        tcp_abort(world, sockets[65], client);
        pass_ms(1);
        ladder_count = 0;
        pass_ms(1000);
        assert_int_equal(ladder[63].time_ns, arrival_ns);
        assert_int_equal(ladder[64].time_ns, arrival_ns + 8500);
        assert_int_equal(ladder[64].segment.flags, SEGMENT_FIN | SEGMENT_ACK);
        assert_int_equal(ladder[65].time_ns, arrival_ns + 17000);
        assert_int_equal(ladder[65].segment.flags, SEGMENT_RST | SEGMENT_ACK);
    }
}

static void a_deferred_close_survives_a_power_cut(void **)
{
    for (unsigned i = 0; i < 65; i++)
        tcp_connect(world, server, server, NULL);
    pass_ms(1);
    tcp_process_ended(world, server);
    tcp_machine_lost(world, right);
    pass_ms(1);
    assert_int_equal(live_connections(), 0);
}

/* --- Options ---------------------------------------------------------------------------------- */

static void options_apply_from_connect(void **)
{
    const struct tcp_options options = {.nodelay = true, .linger0 = true};
    connection = tcp_connect(world, client, server, &options);
    pass_ms(200);
    assert_int_equal(tcp_peer(world, connection, client), server);
    assert_int_equal(tcp_peer(world, connection, server), client);
    ask(1);
    ask(2);
    tcp_close(world, connection, client);
    expect_arrivals(60, "cA1 cA2 cAR");
}

/* The defaults in tcp(7) are 7,200 s, then 9 probes 75 s apart. */
static void keepalive_ends_a_forgotten_connection(void **)
{
    static const struct {
        struct tcp_options options;
        uint64_t lifetime_s;
    } cases[] = {
        {{.keepalive = true}, 7200 + 9 * 75},
        {{.keepalive = true, .keepidle_ns = 5 * SECOND_NS, .keepcnt = 2}, 5 + 2 * 75},
        {{.keepalive = true, .keepintvl_ns = SECOND_NS}, 7200 + 9},
        {{.keepalive = true, .user_timeout_ns = 7300 * SECOND_NS}, 7200 + 2 * 75},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const uint64_t connected_ns = world->now_ns + RTT;
        tcp_connect(world, client, server, &cases[i].options);
        pass_ms(200);
        assert_int_equal(tcp_path_forgets(world, right, left), 1);
        pass_ms(8000 * 1000);
        expect_near(peers[client].at_ns[SOCKET_RESET],
                    connected_ns + cases[i].lifetime_s * SECOND_NS);
    }
}

static void only_keepalive_probes_an_idle_connection(void **)
{
    peers[server].leave_unread = true;
    connect_first();
    ask(100);
    expect_arrivals(8000 * 1000, "cA100 sA");
    ask(100);
    tcp_set_option(world, connection, client, TCP_OPTION_KEEPALIVE, 1);
    expect_arrivals(8000 * 1000, "cA100 sA cA sA");
}

/* The waits are 1, 2, ... 64 s, and then TCP_RTO_MAX, which is 120 s. */
static void the_backoff_stays_at_two_minutes(void **)
{
    parameter_put(world, left, MACHINE_TCP_SYN_RETRIES, 70);
    parameter_put(world, left, MACHINE_TCP_SYN_LINEAR_TIMEOUTS, 4);
    link_set_cut(world, left, right, true);
    connect_now();
    pass_ms(9000 * 1000);
    assert_int_equal(peers[client].at_ns[SOCKET_FAILED], (4 + 127 + 64 * 120) * SECOND_NS);
}

static void a_firewall_forgets_only_the_open_connections_of_its_path(void **)
{
    const uint32_t other = net_peer(world, "other", net_machine(world, "third"));
    tcp_connect(world, other, server, NULL);
    tcp_connect(world, client, server, NULL);
    connect_now();
    pass_ms(200);
    tcp_connect(world, client, server, NULL);
    assert_int_equal(tcp_path_forgets(world, left, right), 2);
    ask(100);
    tcp_send(world, connection, server, &small);
    expect_arrivals(1000, "cS sSA cA");
}

/* Linux sent the first probe at its next timer tick, and the second one a full interval later. */
static void a_shortened_idle_time_sends_one_probe_at_a_time(void **)
{
    connect_first();
    tcp_set_option(world, connection, client, TCP_OPTION_KEEPINTVL, SECOND_NS);
    tcp_set_option(world, connection, client, TCP_OPTION_KEEPALIVE, 1);
    pass_ms(60000);
    tcp_set_option(world, connection, client, TCP_OPTION_KEEPIDLE, 5 * SECOND_NS);
    expect_arrivals(900, "cA sA");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(one_write_makes_one_segment),
        TCP_TEST(only_a_kept_payload_is_not_copied),
        TCP_TEST(a_closed_socket_refuses_every_call),
        TCP_TEST(the_last_message_precedes_the_reset_for_unread_data),
        TCP_TEST(peek_finds_the_last_complete_message_of_a_type),
        TCP_TEST(a_process_can_connect_to_itself),
        TCP_TEST(an_idle_connection_keeps_no_flight_record),
        TCP_TEST(no_event_follows_a_close_inside_the_callback),
        TCP_TEST(a_close_inside_the_callback_frees_a_half_open_connection),
        TCP_TEST(a_connection_that_is_reset_in_the_accept_queue_is_still_accepted),
        TCP_TEST(a_reset_stops_the_timers_and_frees_the_queues),
        TCP_TEST(a_segment_in_flight_keeps_its_connection_allocated),
        TCP_TEST(a_merged_retransmission_covers_what_had_arrived),
        TCP_TEST(an_idle_reader_gets_data_and_eof_when_it_reads_again),
        TCP_TEST(reading_again_repeats_readable_for_a_waiting_message),
        TCP_TEST(an_idle_reader_gets_a_reset_after_a_pause),
        TCP_TEST(each_pause_delivers_only_its_own_events),
        TCP_TEST(a_death_during_a_pause_drops_the_waiting_events),
        TCP_TEST(a_restarted_process_inherits_nothing),
        TCP_TEST(a_process_without_sockets_can_resume_and_end),
        TCP_TEST(a_power_cut_leaves_the_peer_half_open),
        TCP_TEST(a_cancelled_connect_is_freed_at_once),
        TCP_TEST(many_closes_are_spaced_out),
        TCP_TEST(a_deferred_close_survives_a_power_cut),
        TCP_TEST(options_apply_from_connect),
        TCP_TEST(keepalive_ends_a_forgotten_connection),
        TCP_TEST(only_keepalive_probes_an_idle_connection),
        TCP_TEST(the_backoff_stays_at_two_minutes),
        TCP_TEST(a_firewall_forgets_only_the_open_connections_of_its_path),
        TCP_TEST(a_shortened_idle_time_sends_one_probe_at_a_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
