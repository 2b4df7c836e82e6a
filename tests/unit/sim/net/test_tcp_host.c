/* Tests the state that the sockets of a host share: the ARP cache, counters and kernel memory. */
/* Tier: first, tcp. */
#include "tests/unit/fixtures/tcp_fixture.h"

/* --- ARP -------------------------------------------------------------------------------------- */

static void cut_the_servers_power(void)
{
    component_at(world, right)->up = 0;
    tcp_machine_lost(world, right);
}

/* Without an ARP entry, connect() fails after three requests a second apart (arp(7)), and so does a
 * connect() that joins them. */
static void expect_no_arp_entry(void)
{
    const uint64_t start_ns = world->now_ns;
    connect_now();
    pass_ms(500);
    connect_now();
    pass_ms(2500);
    assert_int_equal(peers[client].heard[SOCKET_FAILED], 2);
    assert_int_equal(peers[client].at_ns[SOCKET_FAILED], start_ns + 3 * SECOND_NS);
    assert_int_equal(peers[client].failure, TCP_NO_ROUTE);
}

static void a_reboot_empties_the_arp_cache(void **)
{
    connect_first();
    cut_the_servers_power();
    connect_now();
    pass_ms(4000);
    tcp_machine_lost(world, left);
    expect_no_arp_entry();
}

static void keepalive_probes_expire_the_arp_entry(void **)
{
    tcp_connect(world, client, server, &(struct tcp_options){.keepalive = true});
    pass_ms(200);
    cut_the_servers_power();
    pass_ms(7220 * 1000);
    expect_no_arp_entry();
}

static void retransmissions_expire_the_arp_entry(void **)
{
    connect_first();
    cut_the_servers_power();
    ask(100);
    pass_ms(100 * 1000);
    expect_no_arp_entry();
}

/* --- Diagnostics ------------------------------------------------------------------------------ */

static void note_retransmission(void *user, struct world *from, const struct record *record)
{
    if (record->what == TRACE_RETRANSMIT)
        text_printf(user, "%s>%s#%u ", component_at(from, record->who)->name,
                    component_at(from, (uint32_t)record->b)->name, (unsigned)record->a);
}

/* TcpExtTCPTimeouts counts the timeouts of a SYN, a SYN-ACK and data, but no loss probe. */
static void retransmissions_are_traced_and_counted(void **)
{
    char lines[200];
    trace_listen(world, note_retransmission, &TEXT(lines));
    link_drop_next(world, left, right, PACKET_SYN, 1);
    link_drop_next(world, right, left, PACKET_SYNACK, 1);
    connect_first();
    assert_false(tcp_came_again(world, connection, server));
    link_drop_next(world, left, right, PACKET_DATA, 2);
    ask(100);
    assert_false(tcp_came_again(world, connection, server));
    while (peers[server].received == 0)
        pass_ms(10);
    assert_true(tcp_came_again(world, connection, server));
    assert_false(tcp_came_again(world, connection, client));
    assert_string_equal(lines, "client>right#1 server>left#1 client>right#1 client>right#2 ");
    assert_int_equal(tcp_count(world, left, TCP_TIMEOUTS), 2);
    assert_int_equal(tcp_count(world, right, TCP_TIMEOUTS), 1);
    trace_listen(world, NULL, NULL);
}

static void kernel_memory_follows_the_buffers(void **)
{
    const struct tcp_machine *sender = tcp_machine(world, left),
                             *receiver = tcp_machine(world, right);
    peers[server].leave_unread = true;
    connect_now();
    ask(100);
    pass_ms(60);
    assert_int_equal(sender->ends, 1);
    assert_int_equal(sender->bytes, 100);
    assert_int_equal(receiver->ends, 0); /* SYN-RECV has no full socket. */
    pass_ms(200);
    assert_int_equal(sender->bytes, 0);
    assert_int_equal(receiver->bytes, 100);
    tcp_shutdown(world, connection, server);
    pass_ms(200);
    tcp_close(world, connection, client);
    pass_ms(200);
    peers[server].leave_unread = false;
    take_all(world, server, connection);
    assert_int_equal(receiver->ends, 0); /* Neither has TIME-WAIT. */
    assert_int_equal(receiver->bytes, 0);
}

static void fill_memory(uint32_t process)
{
    const uint32_t machine = component_at(world, process)->machine;
    parameter_put(world, machine, MACHINE_RAM, 1 << 30);
    assert_true(memory_take(world, process, 4096));
    parameter_put(world, machine, MACHINE_RAM, memory_used(world, machine));
}

/* This world's machines handle no events, so the OOM killer is cancelled before it runs. */
static void expect_oom_killer(uint32_t machine, uint64_t delay_ns)
{
    struct machine_state *kernel = component_state(world, machine);
    const uint64_t expected_ns = world->now_ns + delay_ns;
    for (struct event event; kernel->killer == 0; tcp_event(world, &event)) {
        assert_true(queue_pop_until(&world->region, &world->queue, TIME_NEVER, &event));
        world->now_ns = event.time_ns;
    }
    expect_near(world->now_ns, expected_ns);
    world_cancel_timer(world, &kernel->killer);
    parameter_put(world, machine, MACHINE_RAM, 1 << 30);
    pass_ms(1000);
}

static void sockets_and_their_buffers_can_exhaust_the_memory(void **)
{
    fill_memory(client);
    connect_now();
    expect_oom_killer(left, 0);
    fill_memory(client);
    ask(100);
    expect_oom_killer(left, 0);
    for (unsigned round = 0; round < 2; round++) {
        fill_memory(server);
        ask(100);
        expect_oom_killer(right, T);
        tcp_set_reading(world, connection, server, false); /* This leaves the fast path. */
    }
}

static void the_memory_check_names_a_machine_with_a_wrong_total(void **)
{
    uint64_t *totals[] = {&tcp_machine(world, right)->ends, &tcp_machine(world, right)->bytes};
    connect_first();
    for (unsigned i = 0; i < 2; i++) {
        char why[100];
        ++*totals[i];
        assert_false(tcp_memory_check(world, &TEXT(why)));
        assert_string_equal(why, "right: memory of sockets is not that of its ends");
        --*totals[i];
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TCP_TEST(a_reboot_empties_the_arp_cache),
        TCP_TEST(keepalive_probes_expire_the_arp_entry),
        TCP_TEST(retransmissions_expire_the_arp_entry),
        TCP_TEST(retransmissions_are_traced_and_counted),
        TCP_TEST(kernel_memory_follows_the_buffers),
        TCP_TEST(sockets_and_their_buffers_can_exhaust_the_memory),
        TCP_TEST(the_memory_check_names_a_machine_with_a_wrong_total),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
