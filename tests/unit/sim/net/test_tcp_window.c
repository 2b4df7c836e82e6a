/*
 * TCP: who does not read, who writes too much, who accepts late.
 */
/* Tier: first, tcp. */
#include "sim/machine/machine.h"

#include "tests/unit/fixtures/tcp_fixture.h"

/* The sender stops after 128 KiB, probes the closed window, and goes on when it opens. */
static void test_not_reading(void **state)
{
    (void)state;
    connect_first();
    tcp_set_reading(world, connection, server, false);
    for (unsigned i = 0; i < 100; i++)
        ask(10000);
    net_run(world, 20 * SECOND_NS);
    const struct tcp_end *end = &tcp_at(world, connection)->ends[1];
    /* What was offered in the handshake is kept: RFC 9293 wants no window to shrink. */
    assert_in_range(end->rcv_nxt - end->rcv_read, TCP_UNREAD_MOST - 2 * TCP_MSS_BYTES,
                    TCP_UNREAD_MOST);
    assert_int_equal(peers[server].heard[SOCKET_READABLE], 0);
    assert_int_equal(tcp_at(world, connection)->ends[0].snd_wnd, 0);
    ladder_count = 0;
    net_run(world, 60 * SECOND_NS);
    assert_in_range(ladder_count, 4, 40); /* probes and their answers, further and further apart */
    for (unsigned i = 0; i < ladder_count; i++)
        assert_int_equal(ladder[i].segment.length, 0);
    tcp_set_reading(world, connection, server, true);
    net_run(world, 70 * SECOND_NS);
    assert_int_equal(peers[server].received, 100);
    assert_int_equal(tcp_unacked(world, connection, client), 0);
    assert_int_equal(tcp_count(world, left, TCP_RETRANS_SEGS), 0);
}

/* A paused process does not read either; a peer that is gone meanwhile is given up. */
static void test_probes_give_up(void **state)
{
    (void)state;
    connect_first();
    tcp_process_paused(world, server);
    for (unsigned i = 0; i < 100; i++)
        ask(10000);
    net_run(world, 20 * SECOND_NS);
    link_set_cut(world, left, right, true);
    net_run(world, 5000 * SECOND_NS);
    assert_int_equal(peers[client].failure, TCP_TIMED_OUT);
}

static unsigned written;

static void writes_more(struct world *w, uint32_t id, uint32_t c, enum socket_event what)
{
    struct message message = {.bytes = 1000};
    if (what != SOCKET_CONNECTED && what != SOCKET_WRITABLE)
        return;
    if (what == SOCKET_WRITABLE) /* a third is free */
        assert_true(tcp_unacked(w, c, id) <= 20000);
    while (written < 200 && tcp_send(w, c, id, &message))
        written++;
    assert_true(tcp_unacked(w, c, id) < 31000); /* the last message is taken whole */
}

static void test_send_buffer(void **state)
{
    (void)state;
    parameter_put(world, left, MACHINE_TCP_WMEM, 30000);
    peers[client].hears = writes_more;
    written = 0;
    connect_now();
    net_run(world, SECOND_NS * 60);
    assert_int_equal(written, 200);
    assert_int_equal(peers[server].received, 200);
    assert_true(peers[client].heard[SOCKET_WRITABLE] >= 6);
}

/* What came before accept() is told after it. */
static void test_accept_late(void **state)
{
    (void)state;
    peers[server].never_accepts = true;
    connect_now();
    ask(100);
    net_run(world, SECOND_NS);
    tcp_shutdown(world, connection, client);
    net_run(world, 2 * SECOND_NS);
    assert_int_equal(peers[server].heard[SOCKET_ACCEPTABLE], 1);
    assert_int_equal(peers[server].received, 0);
    assert_int_equal(tcp_accept(world, server), connection);
    assert_int_equal(tcp_accept(world, server), 0);
    assert_int_equal(peers[server].received, 0);
    net_run(world, 2 * SECOND_NS);
    assert_int_equal(peers[server].received, 1);
    assert_int_equal(peers[server].heard[SOCKET_CLOSED], 1);
    assert_int_equal(tcp_port(world, connection, server), 80);
    assert_int_equal(tcp_port(world, connection, client), 32768);
    assert_int_equal(tcp_address(world, right), 10 << 24 | 2);
}

/* Something came out of order: nothing of it is asked for again, and it is not lost. */
static void test_out_of_order(void **state)
{
    (void)state;
    connect_first();
    for (unsigned hole = 0; hole < 8; hole++) {
        uint64_t again = tcp_count(world, left, TCP_RETRANS_SEGS);
        for (unsigned i = 0; i < 8; i++) {
            if (i == hole)
                link_drop_next(world, left, right, PACKET_DATA, 1);
            ask(TCP_MSS_BYTES);
        }
        net_run(world, world->now_ns + 5 * SECOND_NS);
        assert_int_equal(peers[server].received, 8 * (hole + 1));
        assert_int_equal(tcp_count(world, left, TCP_RETRANS_SEGS), again + 1);
    }
}

/* --- The send buffer -------------------------------------------------------------------------- */

static const struct message kilobyte = {.bytes = 1000};

/* 1,000 bytes take 1,050 with the kernel's records. Linux wakes the writer when a third of the
 * buffer is free (sk_stream_is_writeable). */
static void a_full_buffer_is_flushed_and_wakes_the_writer_once(void **state)
{
    (void)state;
    const struct message four[] = {kilobyte, kilobyte, kilobyte, kilobyte};
    parameter_put(world, left, MACHINE_TCP_WMEM, 3150);
    connect_first();
    for (unsigned round = 1; round <= 2; round++) {
        assert_int_equal(tcp_send_kept(world, connection, client, four, 4), 3);
        assert_false(tcp_send_more(world, connection, client, &kilobyte));
        assert_false(tcp_writable(world, connection, client));
        expect_arrivals(200, "cA1448 cA1448 cA104 sA sA sA");
        assert_int_equal(peers[client].heard[SOCKET_WRITABLE], round);
        assert_true(tcp_writable(world, connection, client));
    }
}

static void the_writer_sleeps_until_a_third_is_free(void **state)
{
    (void)state;
    parameter_put(world, left, MACHINE_TCP_WMEM, 3150);
    connect_first();
    tcp_set_option(world, connection, client, TCP_OPTION_NODELAY, 1);
    ask(999);
    pass_ms(10);
    ask(1);
    pass_ms(10);
    ask(2000);
    assert_false(tcp_writable(world, connection, client));
    pass_ms(200);
    expect_near(peers[client].at_ns[SOCKET_WRITABLE], 10010 * MS_NS + RTT);
}

static void an_ordinary_writer_waits_for_tcp_wmem_and_not_the_tuned_size(void **state)
{
    (void)state;
    parameter_put(world, left, MACHINE_TCP_WMEM, 315000);
    connect_first();
    ask(300000);
    assert_false(tcp_writable(world, connection, client));
    pass_ms(1000); /* Three rounds of slow start acknowledge 70 segments, or 101,360 bytes. */
    expect_near(peers[client].at_ns[SOCKET_WRITABLE], 10 * SECOND_NS + 3 * RTT);
}

static unsigned fill_directly(void)
{
    unsigned count = 0;
    while (tcp_send_direct(world, connection, client, &kilobyte))
        count++;
    assert_false(tcp_writable_direct(world, connection, client));
    return count;
}

/* tcp_sndbuf_expand gives 3 x cwnd x 2,304 bytes: 69,120 for cwnd 10, and 138,240 for cwnd 20. */
static void the_tuned_buffer_grows_only_while_the_writer_waits(void **state)
{
    (void)state;
    connect_first();
    ask(10 * TCP_MSS_BYTES);
    pass_ms(110);
    assert_true(tcp_writable_direct(world, connection, client));
    assert_int_equal(fill_directly(), 66);
    assert_true(tcp_writable(world, connection, client));
    pass_ms(1000);
    assert_int_equal(peers[client].heard[SOCKET_WRITABLE], 1);
    assert_true(fill_directly() > 132);
}

static void a_full_congestion_window_keeps_the_buffer_small(void **state)
{
    (void)state;
    connect_first();
    assert_int_equal(fill_directly(), 66);
    pass_ms(110);
    assert_int_equal(peers[client].heard[SOCKET_WRITABLE], 0);
    assert_int_equal(fill_directly(), 14); /* The ACKs freed 1,000 + 9 x 1,448 bytes. */
}

/* A loopback segment takes 131,328 bytes, and `ss -m` shows tb3939840 for a new connection. */
static void the_loopback_buffer_starts_large(void **state)
{
    (void)state;
    client = net_peer(world, "local", right);
    connect_first();
    ask(3750000);
    assert_int_equal(fill_directly(), 3);
}

/* --- Window updates --------------------------------------------------------------------------- */

/* The message is larger than the receive buffer, so it completes only if the server reads. */
static void close_the_window(void)
{
    parameter_put(world, right, MACHINE_TCP_RMEM, 70000);
    ask(80000);
    pass_ms(8000);
    assert_int_equal(ladder[ladder_count - 1].segment.window, 0);
}

/* Linux announces the free space as soon as the program reads (tcp_cleanup_rbuf). */
static void expect_window_update(void)
{
    expect_arrivals(51, "sA");
    assert_int_equal(ladder[0].segment.window, 70000);
    pass_ms(500);
    assert_int_equal(tcp_unacked(world, connection, client), 0);
}

static void reading_again_opens_the_window(void **state)
{
    (void)state;
    connect_first();
    tcp_set_reading(world, connection, server, false);
    close_the_window();
    tcp_shutdown(world, connection, server);
    pass_ms(200);
    tcp_set_reading(world, connection, server, true);
    expect_window_update();
}

static void the_window_also_opens_in_fin_wait_1(void **state)
{
    (void)state;
    connect_first();
    tcp_set_reading(world, connection, server, false);
    close_the_window();
    link_drop_next(world, right, left, PACKET_FIN, 1);
    tcp_shutdown(world, connection, server);
    tcp_set_reading(world, connection, server, true);
    expect_window_update();
}

static void accepting_opens_the_window(void **state)
{
    (void)state;
    peers[server].never_accepts = true;
    connect_now();
    close_the_window();
    tcp_accept(world, server);
    expect_window_update();
}

static void taking_the_waiting_message_opens_the_window(void **state)
{
    (void)state;
    struct message received;
    connect_first();
    peers[server].leave_unread = true;
    ask(100);
    close_the_window();
    assert_true(tcp_receive(world, connection, server, &received));
    expect_window_update();
}

static void resuming_opens_the_window(void **state)
{
    (void)state;
    connect_first();
    for (unsigned round = 0; round < 2; round++) {
        tcp_process_paused(world, server);
        close_the_window();
        assert_int_equal(tcp_owner_find(world, server)->waiting.count, 1);
        tcp_process_resumed(world, server);
        expect_window_update();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(test_not_reading),
        TCP_TEST(test_probes_give_up),
        TCP_TEST(test_send_buffer),
        TCP_TEST(test_accept_late),
        TCP_TEST(test_out_of_order),
        TCP_TEST(a_full_buffer_is_flushed_and_wakes_the_writer_once),
        TCP_TEST(the_writer_sleeps_until_a_third_is_free),
        TCP_TEST(an_ordinary_writer_waits_for_tcp_wmem_and_not_the_tuned_size),
        TCP_TEST(the_tuned_buffer_grows_only_while_the_writer_waits),
        TCP_TEST(a_full_congestion_window_keeps_the_buffer_small),
        TCP_TEST(the_loopback_buffer_starts_large),
        TCP_TEST(reading_again_opens_the_window),
        TCP_TEST(the_window_also_opens_in_fin_wait_1),
        TCP_TEST(accepting_opens_the_window),
        TCP_TEST(taking_the_waiting_message_opens_the_window),
        TCP_TEST(resuming_opens_the_window),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
