/* Tests how a server writes a message to its room, and how it treats a user who stops reading. */
/* Tier: first, chat. */
#include "tests/unit/fixtures/chat_server_fixture.h"

static bool is_seated(const struct world *world, uint32_t user)
{
    return server_seats(world, server_id(world), component_find(world, "users"), user);
}

/* Shows for which of three users the process holds a message, as in "x--". */
static const char *held_for(const struct world *world, const char *client, uint64_t message)
{
    static char marks[4];
    bool waits[4] = {false};
    server_holds(world, server_id(world), component_find(world, client), message,
                 (struct ws_room){1, 3}, waits);
    assert_false(waits[3]);
    for (int i = 0; i < 3; i++)
        marks[i] = waits[i] ? 'x' : '-';
    return marks;
}

/* --- Rooms ------------------------------------------------------------------------------------ */

static void a_message_costs_cpu_time_for_each_recipient(void **state)
{
    struct world *world = *state;
    add_chat(world, "message_cost=10ms delivery_cost=2ms deflate_cost=5ms permessage-deflate=yes",
             "connections=2 room=4 permessage-deflate=no");
    act(world,
        "add client browsers on chat-2 to=a " QUIET_USERS
        " connections=2 join=users permessage-deflate=yes",
        100);
    mark(world);
    send_from(world, 1, 100);
    assert_sent(world, "users", WS_DELIVERY, "29 29");         /* 1 + 10 + 4 * 2 + 2 * 5 */
    assert_sent_bytes(world, "users", WS_DELIVERY, "102 102"); /* RFC 6455, section 5.2 */
    between(world, "a.latency_p99", 27 * MS_NS, 29 * MS_NS);
    act(world, "kill browsers", 10);
    mark(world);
    send_from(world, 1, 100);
    assert_sent(world, "users", WS_DELIVERY, "15 15");
    assert_missed(world, MISSED_AWAY, 2);
    assert_metric(world, "a.deliveries", 6);
}

static void a_large_room_is_written_in_slices_of_64(void **state)
{
    struct world *world = *state;
    add_chat(world, "message_cost=10ms delivery_cost=1ms acceptCount=200",
             "connections=129 room=129");
    send_from(world, 1, 75);
    assert_metric(world, "a.deliveries", 0);
    run_checked(world, 1);
    assert_metric(world, "a.deliveries", 64);
    run_checked(world, 63);
    assert_metric(world, "a.deliveries", 64);
    run_checked(world, 1);
    assert_metric(world, "a.deliveries", 128);
    run_checked(world, 1);
    assert_metric(world, "a.deliveries", 129);
    send_from(world, 1, 100);
    act(world, "kill a", 10);
    assert_missed(world, MISSED_SERVER, 65);
}

static void a_missed_delivery_tells_an_offline_user_from_one_on_another_server(void **state)
{
    struct world *world = *state;
    add_chat(world, "", "connections=1 room=4");
    plain_say(world, "add server b on chat-2 " FREE_SERVER);
    plain_say(world, "add client far on users-1 to=b " QUIET_USERS " connections=2 join=users");
    act(world, "add client offline on users-1 to=a " QUIET_USERS " connections=1 join=users", 100);
    assert_true(is_seated(world, 4));
    act(world, "kill offline", 10);
    assert_false(is_seated(world, 4));
    assert_false(is_seated(world, 17));
    assert_false(server_passes_on(world, server_id(world)));
    send_from(world, 1, 10);
    assert_missed(world, MISSED_ELSEWHERE, 2);
    assert_missed(world, MISSED_AWAY, 1);
}

static void servers_on_a_bus_count_an_offline_user_once(void **state)
{
    struct world *world = *state;
    plain_say(world, "add store hub on hub-1");
    add_chat(world, "bus=hub", "connections=1 room=6");
    plain_say(world, "add server b on chat-2 bus=hub " FREE_SERVER);
    plain_say(world, "add server alone on chat-2 " FREE_SERVER);
    plain_say(world, "add client offline on users-1 to=b " QUIET_USERS " connections=2 join=users");
    act(world, "add client far on users-1 to=alone " QUIET_USERS " connections=3 join=users", 100);
    act(world, "kill offline", 10);
    send_from(world, 1, 500);
    assert_metric(world, "users.missed", 5);
    assert_missed(world, MISSED_AWAY, 2);
}

static void a_user_who_connects_after_the_fan_out_counts_as_offline(void **state)
{
    struct world *world = *state;
    plain_say(world, "add store hub on hub-1");
    add_chat(world, "bus=hub", "connections=1 room=5");
    plain_say(world, "add server b on chat-2 bus=hub message_cost=50ms");
    plain_say(world, "add server alone on chat-2 " FREE_SERVER);
    plain_say(world, "add server slow on hub-2 bus=hub message_cost=200ms");
    plain_say(world, "add client far on users-1 to=alone " QUIET_USERS " connections=2 join=users");
    act(world, "add client late on users-1 to=a " QUIET_USERS " connections=2 join=users", 100);
    act(world, "kill late", 10);
    send_from(world, 1, 100);
    act(world, "start late", 500);
    assert_missed(world, MISSED_AWAY, 2);
    assert_missed(world, MISSED_ELSEWHERE, 2);
}

static void a_user_who_gets_a_message_from_two_servers_counts_once(void **state)
{
    struct world *world = *state;
    plain_say(world, "add store hub on hub-1");
    add_chat(world, "bus=hub", "connections=1");
    act(world, "add server b on chat-2 bus=hub " FREE_SERVER " message_cost=200ms", 100);
    act(world, "add client far on users-1 to=b " QUIET_USERS " connections=1 join=users", 100);
    send_from(world, 1, 20);
    plain_say(world, "set users to=b");
    act(world, "restart users", 500);
    assert_metric(world, "a.deliveries", 1);
    assert_metric(world, "b.deliveries", 1);
    assert_metric(world, "users.deliveries", 1);
}

static void a_failed_route_delivers_to_nobody(void **state)
{
    struct world *world = *state;
    plain_say(world, "route broken \"throw failure\"");
    add_chat(world, "route=broken", "connections=3 room=3");
    send_from(world, 1, 10);
    assert_missed(world, MISSED_FAILED, 3);
    assert_metric(world, "a.threads_busy", 0);
}

static void a_client_may_be_removed_while_its_message_is_handled(void **state)
{
    struct world *world = *state;
    add_chat(world, "external=50ms", "connections=2 room=2");
    send_from(world, 1, 10);
    act(world, "remove users", 100);
    assert_metric(world, "a.threads_busy", 0);
}

/* A user who reconnects can leave older connections behind, which close in any order. */
static void the_newest_open_connection_of_a_user_gets_its_messages(void **state)
{
    struct world *world = *state;
    add_chat(world, "", "connections=3");
    const uint32_t id = server_id(world);
    const struct server *server = server_of(world, id);
    const struct ws_who user = {ws_client_key(world, component_find(world, "users")), 1};
    for (uint32_t channel = 2; channel <= 3; channel++) {
        room_leave(world, id, channel);
        room_join(world, id, channel, user);
    }
    channel_close(world, id, 2);
    assert_int_equal(room_channel(world, server, 1, 1), 3);
    channel_close(world, id, 3);
    assert_int_equal(room_channel(world, server, 1, 1), 1);
    channel_close(world, id, 1);
    assert_int_equal(room_channel(world, server, 1, 1), 0);
}

static void the_server_shows_whose_message_it_holds(void **state)
{
    struct world *world = *state;
    add_chat(world, "external=50ms", "connections=3 room=3");
    act(world, "add client others on users-1 to=a " QUIET_USERS " connections=3 room=3", 100);
    send_from(world, 1, 10);
    assert_int_equal(server_deliveries(world, server_id(world), component_find(world, "others")),
                     0);
    assert_string_equal(held_for(world, "users", 1), "xxx");
    assert_string_equal(held_for(world, "users", 2), "---");
    assert_string_equal(held_for(world, "others", 1), "---");
    run_checked(world, 50);
    assert_string_equal(held_for(world, "users", 1), "---");
    plain_say(world, "add store hub on hub-1");
    act(world, "set a bus=hub", 100);
    send_from(world, 1, 10);
    assert_string_equal(held_for(world, "users", 2), "---");
    act(world, "kill a", 10);
    assert_missed(world, MISSED_SERVER, 3);
    assert_false(is_seated(world, 1));
}

/* --- Blocking writes -------------------------------------------------------------------------- */

/* Tomcat's blocking send gives up after 20 s (ws.slow.tomcat-blocking in tests/truth/ws.tsv). */
static void a_blocked_write_holds_the_room_for_20_seconds(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "");
    send_from(world, 2, 100);
    send_from(world, 3, 19800);
    assert_traced(world, TRACE_MESSAGE_BLOCKED, "1 101");
    assert_metric(world, "a.threads_busy", 2);
    assert_metric(world, "a.deliveries", 3);
    run_checked(world, 500);
    assert_traced(world, TRACE_SLOW_CLOSED, "20001");
    assert_metric(world, "a.closed_slow", 1);
    assert_metric(world, "a.threads_busy", 0);
    assert_metric(world, "users.deliveries", 6);
    assert_missed(world, MISSED_CLOSED, 2);
}

static void blocked_writes_continue_when_the_user_reads_again(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "");
    for (int cycle = 0; cycle < 2; cycle++) {
        send_from(world, 2, 100);
        send_from(world, 3, 100);
        assert_metric(world, "a.threads_busy", 2);
        act(world, "stall users 0", 1000);
        assert_metric(world, "users.deliveries", 9 * (cycle + 1));
        assert_int_equal(timer_count(world, SERVER_EVENT_STUCK), 0);
        stall_first_user(world);
    }
}

static void a_paused_server_closes_the_slow_user_when_it_resumes(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "send_timeout=1s");
    send_from(world, 2, 100);
    act(world, "pause a for 2s", 3000);
    assert_traced(world, TRACE_SLOW_CLOSED, "2100");
}

static void a_blocked_write_does_not_stop_the_subscription(void **state)
{
    struct world *world = *state;
    plain_say(world, "add store hub on hub-1");
    add_stalled_chat(world, "bus=hub send_timeout=2s");
    send_from(world, 2, 100);
    send_from(world, 2, 100);
    assert_metric(world, "a.bus_received", 3);
    act(world, "stall users 0", 1000);
    assert_metric(world, "users.deliveries", 9);
    assert_metric(world, "users.missed", 0);
    stall_first_user(world);
    send_from(world, 2, 3000);
    assert_missed(world, MISSED_CLOSED, 1);
    assert_metric(world, "users.missed", 1);
}

static void a_write_does_not_block_ahead_of_buffered_frames(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "slow_consumer=grow");
    send_from(world, 2, 100);
    plain_say(world, "set a slow_consumer=block");
    send_from(world, 2, 100);
    assert_metric(world, "a.threads_busy", 0);
    assert_metric(world, "a.send_pending", 2 * LARGE_FRAME);
}

/* --- Buffered writes -------------------------------------------------------------------------- */

/* Netty's ChannelOutboundBuffer becomes unwritable above the high-water mark, and writable again
 * below the low-water mark, which is half of it. */
static void messages_are_dropped_between_the_water_marks(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "slow_consumer=drop send_buffer=30000B");
    for (int i = 0; i < 5; i++)
        send_from(world, 2, 100);
    assert_metric(world, "a.send_pending", 4 * LARGE_FRAME);
    assert_traced(world, TRACE_MESSAGE_DROPPED, "401");
    for (int64_t frames = 2; frames >= 1; frames--) {
        plain_say(world, "stall users 0");
        run_until(world, "a.send_pending", frames * LARGE_FRAME);
        stall_first_user(world);
        assert_missed(world, MISSED_DROPPED, 2);
        assert_metric(world, "a.send_pending", 2 * LARGE_FRAME);
    }
    act(world, "stall users 0", 1000);
    assert_metric(world, "users.deliveries", 8 * 3 - 2);
}

static void a_connection_is_closed_above_the_high_water_mark(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "slow_consumer=close send_buffer=20000B");
    for (int i = 0; i < 3; i++)
        send_from(world, 2, 100);
    assert_traced(world, TRACE_SLOW_CLOSED, "201");
    assert_missed(world, MISSED_CLOSED, 3);
    assert_metric(world, "a.send_pending", 0);
    assert_metric(world, "a.connections", 2);
}

/* Each entry costs 96 bytes beside its frame (ws.slow.netty). */
static void buffered_frames_use_the_heap_until_they_are_written(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "slow_consumer=grow send_buffer=1B");
    const int64_t idle_bytes = plain_metric(world, "a.heap_live");
    send_from(world, 2, 100);
    send_from(world, 2, 100);
    assert_metric(world, "a.heap_live", idle_bytes + 2 * (LARGE_FRAME + 96));
    assert_string_equal(held_for(world, "users", 1), "---");
    assert_string_equal(held_for(world, "users", 2), "x--");
    assert_string_equal(held_for(world, "users", 3), "x--");
    act(world, "stall users 0", 1000);
    assert_metric(world, "a.heap_live", idle_bytes);
    assert_metric(world, "users.deliveries", 9);
    stall_first_user(world);
    send_from(world, 2, 100);
    assert_int_equal(server_of(world, server_id(world))->kept.used, 2); /* Free rows are reused. */
    act(world, "kill users", 100);
    assert_missed(world, MISSED_LOST, 2);
    assert_string_equal(held_for(world, "users", 5), "---");
}

static void buffered_frames_die_with_the_server(void **state)
{
    struct world *world = *state;
    plain_say(world, "add store hub on hub-1");
    add_stalled_chat(world, "slow_consumer=grow bus=hub");
    send_from(world, 2, 100);
    send_from(world, 2, 100);
    assert_metric(world, "users.missed", 0);
    act(world, "kill a", 10);
    assert_missed(world, MISSED_SERVER, 2);
    assert_metric(world, "a.send_pending", 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        chat_test(a_message_costs_cpu_time_for_each_recipient),
        chat_test(a_large_room_is_written_in_slices_of_64),
        chat_test(a_missed_delivery_tells_an_offline_user_from_one_on_another_server),
        chat_test(servers_on_a_bus_count_an_offline_user_once),
        chat_test(a_user_who_connects_after_the_fan_out_counts_as_offline),
        chat_test(a_user_who_gets_a_message_from_two_servers_counts_once),
        chat_test(a_failed_route_delivers_to_nobody),
        chat_test(a_client_may_be_removed_while_its_message_is_handled),
        chat_test(the_newest_open_connection_of_a_user_gets_its_messages),
        chat_test(the_server_shows_whose_message_it_holds),
        chat_test(a_blocked_write_holds_the_room_for_20_seconds),
        chat_test(blocked_writes_continue_when_the_user_reads_again),
        chat_test(a_paused_server_closes_the_slow_user_when_it_resumes),
        chat_test(a_blocked_write_does_not_stop_the_subscription),
        chat_test(a_write_does_not_block_ahead_of_buffered_frames),
        chat_test(messages_are_dropped_between_the_water_marks),
        chat_test(a_connection_is_closed_above_the_high_water_mark),
        chat_test(buffered_frames_use_the_heap_until_they_are_written),
        chat_test(buffered_frames_die_with_the_server),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
