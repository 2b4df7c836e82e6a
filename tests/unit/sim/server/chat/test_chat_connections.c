/* Tests what a server does for each WebSocket: pings, compression, positions and stored messages.
 */
/* Tier: first, chat. */
#include "tests/unit/fixtures/chat_server_fixture.h"

#include "sim/sql/history.h"

/* --- Pings ------------------------------------------------------------------------------------ */

/* The upgrade reaches the server 3 ms after the client starts, which is 97 ms before the mark. */
static void each_connection_is_pinged_at_intervals_from_its_upgrade(void **state)
{
    struct world *world = *state;
    add_chat(world, "ping=1s", "connections=2 connect_rate=20/s");
    run_checked(world, 2000);
    assert_sent(world, "users", WS_PING, "903 953 1903 1953");
    assert_sent_bytes(world, "users", WS_PING, "2 2 2 2");
    mark(world);
    act(world, "set a delivery_cost=5ms", 1000);
    assert_sent(world, "users", WS_PING, "908 958");
    mark(world);
    act(world, "set a ping=0s", 5000);
    assert_sent(world, "users", WS_PING, "");
    assert_metric(world, "a.connections", 2);
}

static void a_silent_user_is_closed_at_the_first_ping_after_the_timeout(void **state)
{
    struct world *world = *state;
    add_chat(world, "ping=1s ping_timeout=2", "connections=1");
    act(world, "pause users", 5000);
    assert_sent(world, "users", WS_PING, "903 1903");
    assert_traced(world, TRACE_PEER_DEAD, "2903");
    assert_metric(world, "a.connections", 0);
}

static void a_ping_is_not_sent_to_a_connection_that_has_closed(void **state)
{
    struct world *world = *state;
    add_chat(world, "ping=1s delivery_cost=50ms", "connections=1");
    run_checked(world, 910);
    act(world, "restart users after 10ms", 200);
    assert_metric(world, "a.connections", 1);
    assert_sent(world, "users", WS_PING, "");
}

/* --- Compression ------------------------------------------------------------------------------ */

/* zlib's deflater fills a window of 64 KiB and 32,768 two-byte links, and its inflater a window of
 * 32 KiB. The other sizes are measured (ws.deflate.zlib in tests/truth/ws.tsv). */
enum {
    ZLIB_IDLE = 88500,
    ZLIB_FIRST = 5000,
    ZLIB_FULL = ZLIB_IDLE + 2 * ZLIB_FIRST + 65536 + 2 * 32768 + 32768
};

static void zlib_memory_grows_until_the_windows_are_full(void **state)
{
    struct world *world = *state;
    add_chat(world, "stack=tomcat max_message=64KiB",
             "connections=2 room=2 permessage-deflate=yes");
    assert_metric(world, "a.native_memory", 2 * ZLIB_IDLE);
    for (int i = 1; i <= 2; i++) {
        send_from(world, 1, 10); /* Two deflaters and one inflater see 100 bytes. */
        assert_metric(world, "a.native_memory",
                      2 * ZLIB_IDLE + 3 * ZLIB_FIRST + i * (2 * 300 + 100));
    }
    plain_say(world, "set users value=40KB");
    send_from(world, 1, 100);
    send_from(world, 2, 100);
    assert_metric(world, "a.native_memory", 2 * ZLIB_FULL);
    plain_say(world, "set a external=1s");
    send_from(world, 1, 100);
    channel_close(world, server_id(world), 1);
    run_checked(world, 10);
    assert_metric(world, "a.native_memory", ZLIB_FULL);
}

static void a_long_chat_starts_with_full_windows(void **state)
{
    struct world *world = *state;
    add_chat(world, "stack=tomcat", "connections=2 permessage-deflate=yes long_chat=yes");
    assert_metric(world, "a.native_memory", 2 * ZLIB_FULL);
}

static void assert_deflate_heap(struct world *world, const char *stack, int64_t connection_bytes,
                                int64_t message_bytes)
{
    add_chat(world, stack, "connections=1 permessage-deflate=yes");
    assert_metric(world, "a.heap_live", 1001000 + connection_bytes);
    const int64_t used_bytes = plain_metric(world, "a.heap_used");
    send_from(world, 1, 10);
    assert_metric(world, "a.heap_used", used_bytes + message_bytes);
}

#define SMALL_HEAP " permessage-deflate=yes base_heap=1MB conn_memory=1KB alloc=0B gc=g1"

static void tomcat_compresses_with_buffers_on_the_heap(void **state)
{
    struct world *world = *state;
    assert_deflate_heap(world, "stack=tomcat" SMALL_HEAP, 17768, 8192);
}

static void netty_compresses_without_the_heap(void **state)
{
    struct world *world = *state;
    assert_deflate_heap(world, "stack=netty" SMALL_HEAP, 0, 0);
}

/* --- Positions -------------------------------------------------------------------------------- */

/* The position changes every second, and the mark is set at such a change. */
static void add_viewer(struct world *world, const char *server, const char *viewer)
{
    add_chat(world, server, viewer);
    const struct view *view = view_at(world, client_of(world, component_find(world, "users")), 1);
    plain_run(world, SECOND_NS + view->at_ns - 1);
    mark(world);
}

#define VIEWER "op=location update=1s connections=1 "

static void each_move_is_pushed_unless_the_server_is_paused(void **state)
{
    struct world *world = *state;
    add_viewer(world, "message_cost=2ms delivery_cost=3ms", VIEWER "mode=ws");
    const int64_t deliveries = plain_metric(world, "a.deliveries");
    run_checked(world, 1500);
    act(world, "pause a for 2s", 3000);
    assert_sent(world, "users", WS_POSITION, "5 1005 4005");
    assert_sent_bytes(world, "users", WS_POSITION, "90 90 90");
    assert_metric(world, "a.deliveries", deliveries + 3);
    assert_metric(world, "users.updates_missed", 2);
    between(world, "users.delay_max", 6 * MS_NS, 7 * MS_NS);
}

static void pushes_end_with_the_connection(void **state)
{
    struct world *world = *state;
    add_viewer(world, "message_cost=50ms", VIEWER "mode=ws");
    channel_close(world, server_id(world), 1);
    act(world, "kill users", 100);
    assert_int_equal(timer_count(world, SERVER_EVENT_PUSH), 0);
    assert_metric(world, "a.threads_busy", 0);
    act(world, "start users", 1000);
    assert_sent(world, "users", WS_POSITION, "1050");
    assert_int_equal(server_of(world, server_id(world))->vehicles.used,
                     1); /* The free row is reused. */
}

/* Tomcat keeps 104 KB for a waiting request (ws.mem-per-conn.tomcat-long-poll). */
static void a_long_poll_waits_for_the_move_without_a_thread(void **state)
{
    struct world *world = *state;
    add_viewer(world, "stack=tomcat base_heap=1MB alloc=0B", VIEWER "mode=longpoll");
    run_checked(world, 500);
    mark(world);
    assert_metric(world, "a.threads_busy", 0);
    assert_metric(world, "a.heap_live", 1104000);
    run_checked(world, 1000);
    act(world, "pause a for 1s", 2000);
    assert_sent(world, "users", POSITION, "500 2000 2500");
    mark(world);
    act(world, "pause users for 2s", 2600);
    assert_sent(world, "users", POSITION,
                "500 2001 2500"); /* An outdated poll is answered at once. */
}

static void a_poll_is_answered_at_once(void **state)
{
    struct world *world = *state;
    add_viewer(world, "", VIEWER "mode=poll interval=100ms");
    const int64_t responses = plain_metric(world, "a.responses");
    run_checked(world, 1000);
    assert_metric(world, "a.responses", responses + 10);
}

/* --- Stored messages -------------------------------------------------------------------------- */

#define STORING "route=send history=messages history_route=sync "

static void add_database(struct world *world)
{
    plain_say(world, "add postgres db on hub-1");
    plain_say(world, "add table messages on db");
    plain_say(world, "add table notes on db");
    plain_say(world, "route send \"insert messages id\"");
    plain_say(world, "route sync \"sleep 20ms\"");
    plain_say(world, "route repeat \"return repeated\"");
    plain_say(world, "route broken \"throw failure\"");
}

/* The client `phone` misses three messages. Once started, it requests them after 5 ms. */
static void miss_three_messages(struct world *world)
{
    add_database(world);
    add_chat(world, STORING, "connections=1 room=2");
    act(world,
        "add client phone on users-1 to=a " QUIET_USERS " connections=1 join=users catch_up=gap",
        500);
    act(world, "kill phone", 10);
    for (int i = 0; i < 3; i++)
        send_from(world, 1, 100);
    assert_sent_bytes(world, "users", WS_ACK, "16 16 16");
    mark(world);
}

static void a_page_follows_the_route_and_the_cpu_time_of_its_messages(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    plain_say(world, "set a delivery_cost=10ms");
    act(world, "start phone", 100);
    assert_sent(world, "phone", WS_PAGE, "55");
    assert_sent_bytes(world, "phone", WS_PAGE, "320");
    assert_metric(world, "users.recovered", 3);
    assert_metric(world, "a.deliveries", 6);
    assert_metric(world, "a.threads_busy", 0);
    mark(world);
    act(world, "restart phone", 100);
    assert_sent_bytes(world, "phone", WS_PAGE, "18");
}

static void a_page_may_fill_both_buffers_exactly(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    plain_say(world, "set users value=5000B");
    send_from(world, 1, 100);
    plain_say(world, "set chat-1 tcp_wmem=5000B");
    plain_say(world, "set a send_buffer=319B");
    act(world, "start phone", 100);
    assert_metric(world, "a.closed_slow", 1);
    plain_say(world, "set a send_buffer=320B");
    act(world, "restart phone", 100);
    assert_sent_bytes(world, "phone", WS_PAGE, "5320");
}

static void a_page_for_a_closed_connection_is_discarded(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    act(world, "start phone", 10);
    const struct server *server = server_of(world, server_id(world));
    channel_close(world, server_id(world), room_channel(world, server, 1, 2));
    run_checked(world, 100);
    assert_metric(world, "a.closed_slow", 0);
    assert_metric(world, "a.deliveries", 3);
    assert_metric(world, "a.threads_busy", 0);
}

static void a_page_for_a_full_socket_closes_the_connection(void **state)
{
    struct world *world = *state;
    add_database(world);
    add_stalled_chat(world, STORING);
    const struct client *users = client_of(world, component_find(world, "users"));
    const struct message request = {
        .bytes = WS_CATCH_UP_BYTES, .type = WS_CATCH_UP, .page = {.room = 1, .after = 1}};
    tcp_send(world, member_at(world, users, 1)->socket, component_find(world, "users"), &request);
    run_checked(world, 100);
    assert_traced(world, TRACE_SLOW_CLOSED, "21");
}

static void a_message_that_arrived_live_is_not_fetched_again(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    act(world, "start phone", 100);
    send_from(world, 1, 100);
    mark(world);
    act(world, "restart phone", 100);
    assert_sent_bytes(world, "phone", WS_PAGE, "18");
}

static void a_failed_catch_up_closes_the_connection(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    plain_say(world, "set a history_route=broken");
    act(world, "start phone", 100);
    assert_sent(world, "phone", FIN_SEGMENT, "5");
    assert_metric(world, "a.closed_slow", 0);
    assert_metric(world, "a.threads_busy", 0);
}

static void a_server_without_a_history_sends_an_empty_page(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    plain_say(world, "add server b on chat-2 history=messages");
    plain_say(world, "set a history=");
    act(world, "start phone", 100);
    assert_sent(world, "phone", WS_PAGE, "5");
    assert_sent_bytes(world, "phone", WS_PAGE, "18");
}

static void a_page_is_freed_when_it_is_sent(void **state)
{
    struct world *world = *state;
    miss_three_messages(world);
    plain_say(world, "set a delivery_cost=10ms");
    act(world, "start phone", 30);
    const ref page = job_at(world, server_of(world, server_id(world)), 1)->page;
    assert_false(is_freed(world, page));
    run_checked(world, 30);
    assert_true(is_freed(world, page));
}

static void the_outcome_of_the_route_decides_on_acknowledgment_and_broadcast(void **state)
{
    struct world *world = *state;
    add_database(world);
    plain_say(world, "add store hub on hub-2");
    add_chat(world, "history=messages", "connections=2 room=2");
    for (int pass = 1; pass <= 2; pass++) {
        mark(world);
        plain_say(world, "set a route=sync");
        send_from(world, 1, 100);
        plain_say(world, "set a route=repeat");
        send_from(world, 1, 100);
        plain_say(world, "set a route=broken");
        send_from(world, 1, 100);
        assert_sent(world, "users", WS_ACK, "21 101");
        assert_metric(world, "users.deliveries", 2 * pass);
        assert_missed(world, MISSED_RETURNED, 2 * pass);
        assert_missed(world, MISSED_FAILED, 2 * pass);
        act(world, "set a bus=hub", 100);
    }
    mark(world);
    plain_say(world, "set a history= route=sync");
    send_from(world, 1, 100);
    assert_sent(world, "users", WS_ACK, "");
    assert_metric(world, "users.deliveries", 6);
}

static void the_history_lasts_while_any_server_has_it(void **state)
{
    struct world *world = *state;
    add_database(world);
    add_server(world, "");
    plain_say(world, "add server b on chat-2 history=messages");
    plain_say(world, "add server c on hub-2 history=messages");
    plain_say(world, "add server d on hub-3");
    assert_int_equal(plain_try(world, "set a history=nothing").id, ERROR_NOTHING_NAMED);
    assert_string_equal(error_of(world, "set a history=b"),
                        "`b` is of kind server, but history= requires a table");
    assert_string_not_equal(error_of(world, "set a history_route=b"), "");
    assert_string_equal(error_of(world, "set a history=notes"),
                        "b already has history=messages, and all servers must use the same table");
    plain_say(world, "remove b");
    assert_int_equal(history_table(world), component_find(world, "messages"));
    plain_say(world, "set c history=notes");
    assert_int_equal(history_table(world), component_find(world, "notes"));
    plain_say(world, "remove c");
    assert_int_equal(history_table(world), 0);
}

static void the_pods_of_a_deployment_change_their_table_together(void **state)
{
    struct world *world = *state;
    add_database(world);
    add_server(world, "");
    plain_say(world, "add server pods on chat-2 replicas=2 history=messages");
    assert_string_equal(error_of(world, "set pods history=notes"), "");
    plain_say(world, "set a history=notes");
    assert_string_equal(error_of(world, "set pods history=messages"),
                        "a already has history=notes, and all servers must use the same table");
}

static void a_full_socket_gets_no_ping(void **state)
{
    struct world *world = *state;
    add_stalled_chat(world, "ping=1s ping_timeout=10");
    send_from(world, 2, 690);
    /* Just before the ping, the kernel gets room, but reports it only with the next ACK. */
    act(world, "set chat-1 tcp_wmem=1MiB", 100);
    act(world, "stall users 0", 500);
    assert_sent_bytes(world, "users", WS_PING, "2 2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        chat_test(each_connection_is_pinged_at_intervals_from_its_upgrade),
        chat_test(a_silent_user_is_closed_at_the_first_ping_after_the_timeout),
        chat_test(a_ping_is_not_sent_to_a_connection_that_has_closed),
        chat_test(zlib_memory_grows_until_the_windows_are_full),
        chat_test(a_long_chat_starts_with_full_windows),
        chat_test(tomcat_compresses_with_buffers_on_the_heap),
        chat_test(netty_compresses_without_the_heap),
        chat_test(each_move_is_pushed_unless_the_server_is_paused),
        chat_test(pushes_end_with_the_connection),
        chat_test(a_long_poll_waits_for_the_move_without_a_thread),
        chat_test(a_poll_is_answered_at_once),
        chat_test(a_page_follows_the_route_and_the_cpu_time_of_its_messages),
        chat_test(a_page_may_fill_both_buffers_exactly),
        chat_test(a_page_for_a_closed_connection_is_discarded),
        chat_test(a_page_for_a_full_socket_closes_the_connection),
        chat_test(a_message_that_arrived_live_is_not_fetched_again),
        chat_test(a_failed_catch_up_closes_the_connection),
        chat_test(a_server_without_a_history_sends_an_empty_page),
        chat_test(a_page_is_freed_when_it_is_sent),
        chat_test(the_outcome_of_the_route_decides_on_acknowledgment_and_broadcast),
        chat_test(the_history_lasts_while_any_server_has_it),
        chat_test(the_pods_of_a_deployment_change_their_table_together),
        chat_test(a_full_socket_gets_no_ping),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
