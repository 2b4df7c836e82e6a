/* Tests a chat server's bus settings, and its subscription to Redis, directly or through Sentinel.
 */
/* Tier: first, chat. */
#include "tests/unit/fixtures/chat_server_fixture.h"

#include "sim/net/resp.h"

static void assert_bus(struct world *world, const char *state, enum server_bus shown)
{
    assert_string_equal(bus_state(world), state);
    assert_int_equal(server_bus_now(world, server_id(world)), shown);
    assert_metric(world, "a.bus_down", strcmp(state, "subscribed") != 0);
}

static void add_stores(struct world *world)
{
    plain_say(world, "add store hub on hub-1 save=");
    act(world, "add store other on hub-2 save=", 100);
}

/* --- Settings --------------------------------------------------------------------------------- */

static void wrong_buses_are_rejected(void **state)
{
    struct world *world = *state;
    static const char *const rows[][2] = {
        {"set a bus=nothing", "nothing"},
        {"set a bus=hub,chat-1", "`chat-1` is of kind machine"},
        {"set a subscribe=a", "`a` is of kind server"},
        {"set a publish=chat-1", "`chat-1` is of kind machine"},
        {"set a bus=s1,hub", "hub"},
        {"set a bus=hub subscribe=hub", "subscribe= conflicts with bus="},
        {"set a bus=hub publish=hub", "publish= conflicts with bus="},
    };
    add_stores(world);
    plain_say(world, "add sentinel s1 on hub-3 watch=hub");
    add_server(world, "");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (strstr(error_of(world, rows[i][0]), rows[i][1]) == NULL)
            fail_msg("%s", rows[i][0]);
    assert_int_equal(plain_try(world, "set a bus=nothing").id, ERROR_NOTHING_NAMED);
    plain_say(world, "set a bus=other");
    plain_say(world, "remove other");
    assert_string_equal(error_of(world, "set a ping=1s"), "");
    run_checked(world, 500);
    assert_bus(world, "disconnected", BUS_AWAY);
}

static void a_new_bus_replaces_both_connections(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "bus=hub", "connections=1");
    send_from(world, 1, 100);
    assert_int_equal(sockets_to(world, "hub"), 2);
    mark(world);
    act(world, "set a ping=1h", 0);
    act(world, "set a broker_cache_limit=5", 100);
    assert_sent(world, "hub", FIN_SEGMENT, "");
    mark(world);
    act(world, "set a bus=other", 100);
    assert_sent(world, "hub", FIN_SEGMENT, "0 0");
    assert_traced(world, TRACE_BUS_JOINED, "4");
    send_from(world, 1, 100);
    assert_metric(world, "users.deliveries", 2);
    assert_metric(world, "a.bus_sent", 2);
    assert_metric(world, "a.bus_received", 2);
    act(world, "set a bus=", 100);
    assert_int_equal(sockets_to(world, "other"), 0);
    assert_string_equal(bus_state(world), "");
    assert_int_equal(server_bus_now(world, server_id(world)), BUS_NONE);
    assert_int_equal(server_of(world, server_id(world))->channels.used,
                     2); /* The subscription reuses its row. */
}

static void publishing_and_subscribing_are_set_separately(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "publish=hub", "connections=1");
    assert_true(server_passes_on(world, server_id(world)));
    send_from(world, 1, 100);
    assert_metric(world, "users.missed", 1);
    act(world, "set a subscribe=other", 100);
    assert_int_equal(sockets_to(world, "hub"), 1);
    mark(world);
    plain_say(world, "set a publish=other");
    send_from(world, 1, 100);
    assert_sent(world, "hub", FIN_SEGMENT, "0");
    assert_traced(world, TRACE_BUS_JOINED, "");
    assert_metric(world, "users.deliveries", 1);
    plain_say(world, "set a publish=");
    assert_true(server_passes_on(world, server_id(world)));
}

/* Both connections send a probe after tcp_keepidle, and give up after tcp_keepcnt of them (tcp(7)).
 */
static void keepalive_detects_a_silent_bus(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "bus=hub", "connections=1");
    send_from(world, 1, 100);
    mark(world);
    act(world, "set a so_keepalive=yes tcp_keepidle=5s tcp_keepintvl=2s", 100);
    assert_sent(world, "hub", FIN_SEGMENT, "0");
    plain_say(world, "set a tcp_keepcnt=2");
    for (int cycle = 0; cycle < 2; cycle++) {
        send_from(world, 1, 100);
        act(world, "cut chat-1 hub-1", 8800);
        assert_int_equal(sockets_to(world, "hub"), 2);
        assert_bus(world, "unreachable", BUS_AWAY);
        run_checked(world, 150);
        assert_int_equal(sockets_to(world, "hub"), 0);
        act(world, "heal all", 1000);
    }
    plain_say(world, "set a so_keepalive=no");
    act(world, "cut chat-1 hub-1", 20000);
    assert_bus(world, "unreachable", BUS_AWAY);
}

/* --- Redis ------------------------------------------------------------------------------------ */

static void a_lost_subscription_is_retried_every_100_ms(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_server(world, "bus=hub");
    run_checked(world, 100);
    assert_sent(world, "hub", RESP_PSUBSCRIBE, "2");
    assert_traced(world, TRACE_BUS_JOINED, "4");
    for (int cycle = 0; cycle < 2; cycle++) {
        mark(world);
        act(world, "kill hub", 250);
        assert_bus(world, "disconnected", BUS_AWAY);
        assert_true(subscription_is_down(world, server_id(world)));
        assert_int_equal(sockets_to(world, "hub"), 0);
        act(world, "start hub", 100);
        assert_traced(world, TRACE_BUS_LOST, "1");
        assert_sent(world, "hub", SYN_SEGMENT, "101 203 305");
        assert_traced(world, TRACE_BUS_JOINED, "309");
        assert_bus(world, "subscribed", BUS_HEARS);
        assert_false(subscription_is_down(world, server_id(world)));
        assert_int_equal(timer_count(world, SERVER_EVENT_BUS), 0);
    }
    act(world, "kill hub", 50);
    plain_say(world, "set a bus=");
    assert_false(subscription_is_down(world, server_id(world)));
    assert_int_equal(timer_count(world, SERVER_EVENT_BUS), 0);
}

static void a_subscription_without_a_reply_times_out(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "pause hub");
    add_server(world, "bus=hub calls_timeout=12s");
    run_checked(world, 12200);
    assert_sent(world, "hub", FIN_SEGMENT, "12000");
    assert_sent(world, "hub", SYN_SEGMENT, "0 12100");
    assert_traced(world, TRACE_BUS_LOST, "");
}

static void an_error_reply_is_followed_by_another_attempt(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "set hub maxclients=1");
    act(world, "add server b on chat-2 bus=hub", 100);
    add_server(world, "bus=hub");
    run_checked(world, 150);
    assert_sent(world, "hub", SYN_SEGMENT, "0 104");
    assert_traced(world, TRACE_BUS_JOINED, "");
    assert_int_equal(sockets_to(world, "hub"), 0);
    act(world, "kill b", 100);
    assert_traced(world, TRACE_BUS_JOINED, "212");
}

/* The read of the reply returns the end of the stream, so no client waits for its timeout. */
static void a_close_before_the_reply_ends_the_attempt_at_once(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "pause hub");
    add_server(world, "bus=hub");
    run_checked(world, 10);
    const uint32_t hub = component_find(world, "hub");
    tcp_shutdown(world, tcp_accept(world, hub), hub);
    run_checked(world, 200);
    assert_sent(world, "hub", FIN_SEGMENT, "11");
    assert_sent(world, "hub", SYN_SEGMENT, "0 111");
}

static void lettuce_connects_for_10_seconds_or_its_shorter_command_timeout(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "pause hub");
    add_server(world, "subscribe=hub redis_client=lettuce calls_timeout=12s");
    run_checked(world, 10500);
    assert_sent(world, "hub", FIN_SEGMENT, "10000");
    plain_say(world, "set a subscribe= calls_timeout=3s");
    mark(world);
    act(world, "set a subscribe=hub", 3500);
    assert_sent(world, "hub", FIN_SEGMENT, "3000");
}

/* The delays double from 1 ms and are rounded up to ticks of 100 ms. The first seven take a tick
 * each, and the next five 2, 3, 6, 11 and 21, so attempts 11 and 12 come by 2.9 s and 5 s. */
static void lettuce_backs_off_from_the_start_in_each_outage(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_server(world, "subscribe=hub redis_client=lettuce");
    run_checked(world, 100);
    for (int cycle = 0; cycle < 2; cycle++) {
        act(world, "restart hub after 3s", 4850);
        assert_metric(world, "a.bus_down", 1);
        run_checked(world, 200);
        assert_metric(world, "a.bus_down", 0);
    }
    act(world, "kill hub", 4000);
    plain_say(world, "restart other after 150ms");
    act(world, "set a subscribe=other", 400);
    assert_metric(world, "a.bus_down", 0);
}

static void a_paused_server_reconnects_when_it_resumes(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_server(world, "bus=hub");
    run_checked(world, 100);
    mark(world);
    act(world, "kill hub", 50);
    act(world, "pause a for 450ms", 500);
    act(world, "pause a for 10ms", 100);
    assert_sent(world, "hub", SYN_SEGMENT, "500 602");
}

static void a_new_bus_discards_the_timer_that_expired_during_a_pause(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "kill hub");
    add_server(world, "bus=hub");
    run_checked(world, 50);
    act(world, "pause a", 100);
    mark(world);
    plain_say(world, "set a bus=other");
    act(world, "resume a", 200);
    assert_traced(world, TRACE_BUS_JOINED, "4");
}

static void messages_that_have_arrived_are_handled_in_turn_before_a_close(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "bus=hub delivery_cost=50ms", "connections=1");
    for (int i = 0; i < 3; i++)
        send_from(world, 1, 10);
    act(world, "kill hub", 200);
    assert_traced(world, TRACE_BUS_HEARD, "5 55 105");
    assert_traced(world, TRACE_BUS_LOST, "155");
    assert_metric(world, "users.deliveries", 3);
}

static void a_new_bus_is_not_affected_by_the_close_of_the_old_one(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "bus=hub delivery_cost=50ms", "connections=1");
    send_from(world, 1, 10);
    act(world, "kill hub", 10);
    act(world, "set a bus=other", 200);
    assert_traced(world, TRACE_BUS_LOST, "");
}

/* The user's connection gets the number of the socket that the subscription has lost. */
static void a_lost_socket_is_not_closed_again(void **state)
{
    struct world *world = *state;
    add_stores(world);
    plain_say(world, "kill hub");
    add_server(world, "bus=hub");
    run_checked(world, 10);
    act(world, "add client users on users-1 to=a " QUIET_USERS " connections=1", 10);
    assert_metric(world, "users.connections", 1);
    act(world, "set a bus=other", 100);
    assert_metric(world, "users.connections", 1);
}

static void a_message_from_an_operator_has_no_recipients(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_chat(world, "bus=hub", "connections=1");
    act(world, "tell hub PUBLISH room:1 hello", 100);
    assert_metric(world, "a.bus_received", 1);
    assert_traced(world, TRACE_BUS_HEARD, "");
}

static void the_state_shows_failures_that_the_server_has_not_detected(void **state)
{
    struct world *world = *state;
    add_stores(world);
    add_server(world, "bus=hub");
    run_checked(world, 100);
    plain_say(world, "pause hub");
    assert_bus(world, "unreachable", BUS_HEARS);
    plain_say(world, "resume hub");
    plain_say(world, "cut chat-1 -> hub-1");
    assert_bus(world, "unreachable", BUS_AWAY);
    plain_say(world, "heal all");
    plain_say(world, "cut hub-1 -> chat-1");
    assert_bus(world, "unreachable", BUS_AWAY);
    plain_say(world, "heal all");
    plain_say(world, "forget chat-1 hub-1");
    assert_bus(world, "half_open", BUS_STALE);
    act(world, "restart a", 100);
    assert_bus(world, "subscribed", BUS_HEARS);
    plain_say(world, "power-cut hub-1");
    assert_bus(world, "unreachable", BUS_AWAY);
    act(world, "power-on hub-1", 60000);
    assert_bus(world, "half_open", BUS_STALE);
    plain_say(world, "pause hub");
    act(world, "restart a", 100);
    assert_bus(world, "disconnected", BUS_AWAY);
}

/* --- Sentinel --------------------------------------------------------------------------------- */

/* Only s1 can fail over, and it never learns of s2 and s3, which watch another master. */
static void add_sentinels(struct world *world)
{
    add_stores(world);
    plain_say(world, "add store replica on chat-2 replicaof=hub save=");
    plain_say(world, "set hub repl-diskless-sync-delay=0");
    run_checked(world, 1000);
    plain_say(world, "add sentinel s1 on hub-3 watch=hub quorum=1 down-after-milliseconds=1500");
    plain_say(world, "add sentinel s2 on hub-2 watch=other");
    act(world, "add sentinel s3 on users-1 watch=other", 1000);
}

/* go-redis checks a Pub/Sub connection every 3 s (checkInterval in pubsub.go). */
static void sentinels_are_pinged_every_3_seconds(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "bus=s2,s3");
    run_checked(world, 6500);
    assert_traced(world, TRACE_BUS_JOINED, "8");
    assert_sent_bytes(world, "s3", RESP_QUERY, "40"); /* SUBSCRIBE +switch-master */
    assert_sent(world, "s2", RESP_PING, "3000 6000");
    assert_sent(world, "s3", RESP_PING, "3000 6000");
    assert_int_equal(server_of(world, server_id(world))->subscription.sentinels.count, 2);
    assert_sent(world, "s3", RESP_GET_MASTER, "2");
    mark(world);
    act(world, "pause a for 2720ms", 6000);
    assert_sent(world, "s3", RESP_PING, "2800 5800");
}

static void a_lost_sentinel_is_reconnected_at_the_next_ping(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "bus=s2,s3");
    run_checked(world, 1000);
    act(world, "restart s3 after 3s", 6000);
    assert_sent(world, "s3", FIN_SEGMENT, "1001");
    assert_sent(world, "s3", SYN_SEGMENT, "0 3000 6000");
    assert_sent(world, "s3", RESP_QUERY, "2 6002");
    mark(world);
    plain_say(world, "set users-1 boot=100ms");
    plain_say(world, "power-cut users-1");
    act(world, "power-on users-1", 5500);
    assert_sent(world, "s3", RESP_PING, "2000");
    assert_sent(world, "s3", SYN_SEGMENT, "5000");
    plain_say(world, "remove s3");
    run_checked(world, 7000);
    assert_bus(world, "subscribed", BUS_HEARS);
}

static void an_unreachable_sentinel_is_skipped_after_the_timeout(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    plain_say(world, "cut chat-1 users-1");
    add_server(world, "bus=s3,s2");
    run_checked(world, 4000);
    assert_traced(world, TRACE_BUS_JOINED, "1108");
    assert_int_equal(sockets_to(world, "s3"), 1);
}

static void the_lookup_is_repeated_if_every_sentinel_refuses(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    plain_say(world, "kill s2");
    plain_say(world, "kill s3");
    add_server(world, "bus=s2,s3 follow_failover=no");
    run_checked(world, 150);
    assert_sent(world, "s2", SYN_SEGMENT, "0 104");
    assert_sent(world, "s3", SYN_SEGMENT, "2 106");
}

static void lettuce_listens_to_sentinels_only_on_request(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "subscribe=s2,s3 redis_client=lettuce");
    run_checked(world, 100);
    assert_int_equal(sockets_to(world, "s3"), 0);
    act(world, "set a follow_failover=no", 100);
    act(world, "set a follow_failover=yes", 100);
    assert_int_equal(sockets_to(world, "s3"), 1);
    mark(world);
    act(world, "set a ping=1h", 100);
    act(world, "set a follow_failover=no", 100);
    assert_sent(world, "s3", FIN_SEGMENT, "100");
    act(world, "set a follow_failover=yes", 100);
    assert_sent(world, "s3", RESP_QUERY, "202");
    plain_say(world, "kill a");
    mark(world);
    act(world, "set a subscribe=s3", 100);
    assert_sent(world, "s3", SYN_SEGMENT, "");
}

static void assert_follows_failover(struct world *world, const char *settings)
{
    add_sentinels(world);
    add_chat(world, settings, "connections=1");
    send_from(world, 1, 100);
    act(world, "pause hub", 6000);
    assert_string_equal(last_log_line(world), "sentinel: new master addr=replica, resubscribing");
    assert_string_not_equal(list_observed(world, 0, TRACE_BUS_LOST, false), "");
    assert_int_equal(sockets_to(world, "hub"), 0);
    assert_int_equal(server_of(world, server_id(world))->subscription.discovery.told,
                     component_find(world, "replica"));
    send_from(world, 1, 100);
    assert_metric(world, "users.deliveries", 2);
    /* A Sentinel that confirms the current master changes nothing. */
    mark(world);
    act(world, "restart s1", 4000);
    assert_sent(world, "replica", FIN_SEGMENT, "");
}

static void both_connections_follow_a_failover(void **state)
{
    struct world *world = *state;
    assert_follows_failover(world, "bus=s1");
}

static void lettuce_follows_a_failover_on_request(void **state)
{
    struct world *world = *state;
    assert_follows_failover(world, "bus=s1 redis_client=lettuce follow_failover=yes");
}

static void a_switch_counts_even_if_another_sentinel_disagrees(void **state)
{
    struct world *world = *state;
    assert_follows_failover(world, "bus=s1,s2");
}

static void a_failover_leaves_other_connections_alone(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_chat(world, "subscribe=other calls=other", "connections=1");
    plain_say(world, "set a publish=s1");
    send_from(world, 1, 100);
    act(world, "pause hub", 6000);
    assert_int_equal(sockets_to(world, "hub"), 0);
    assert_sent(world, "other", FIN_SEGMENT, "");
    send_from(world, 1, 100);
    act(world, "restart s1", 4000);
    assert_sent(world, "replica", FIN_SEGMENT, "");
}

static void a_publisher_listens_to_its_sentinels(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "publish=s2,s3");
    run_checked(world, 100);
    assert_sent(world, "s3", RESP_QUERY, "2");
}

static void a_direct_publisher_ignores_the_sentinels(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_chat(world, "subscribe=s1 publish=other", "connections=1");
    for (int cycle = 0; cycle < 2; cycle++) {
        send_from(world, 1, 100);
        mark(world);
        act(world, "restart s1", 4000);
        assert_sent(world, "other", FIN_SEGMENT, "");
        plain_say(world, "set a redis_client=lettuce follow_failover=yes");
    }
}

static void a_switch_during_the_reconnect_delay_waits_for_the_next_attempt(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "bus=s1");
    run_checked(world, 100);
    mark(world);
    act(world, "kill hub", 6000);
    assert_traced(world, TRACE_BUS_LOST, "1");
    assert_bus(world, "subscribed", BUS_HEARS);
    assert_int_equal(sockets_to(world, "replica"), 1);
    assert_string_equal(last_log_line(world), "");
}

static void a_reported_master_counts_only_if_no_sentinel_contradicts_it(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    add_server(world, "bus=s1,s2,s3");
    run_checked(world, 100);
    assert_bus(world, "old_master", BUS_STALE);
    act(world, "restart s3", 4000);
    assert_traced(world, TRACE_BUS_LOST, "");
    plain_say(world, "kill s3");
    assert_bus(world, "subscribed", BUS_HEARS); /* A tie is no majority. */
    plain_say(world, "kill s1");
    plain_say(world, "pause other");
    act(world, "start s3", 3500);
    assert_traced(world, TRACE_BUS_LOST, "6004");
    assert_sent(world, "other", SYN_SEGMENT, "6004 7110");
}

/* JedisSentinelPool.initSentinels continues after a nil reply, but Lettuce's lookupRedis fails. */
static void a_sentinel_without_a_master_is_skipped_except_by_lettuce(void **state)
{
    struct world *world = *state;
    add_sentinels(world);
    plain_say(world, "tell s2 SENTINEL REMOVE other");
    add_chat(world, "bus=s2,s1", "connections=1");
    send_from(world, 1, 100);
    assert_metric(world, "users.deliveries", 1);
    act(world, "add client writer on users-1 via=s2,s1 count=1", 100);
    assert_metric(world, "writer.acked", 1);
    plain_say(world, "kill a");
    plain_say(world, "set a bus= publish=s2,s1 redis_client=lettuce");
    act(world, "start a", 100);
    act(world, "restart users", 3000);
    mark(world);
    send_from(world, 1, 5000);
    assert_string_not_equal(
        list_observed(world, component_find(world, "s2"), RESP_GET_MASTER, false), "");
    assert_int_equal(sockets_to(world, "hub"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        chat_test(wrong_buses_are_rejected),
        chat_test(a_new_bus_replaces_both_connections),
        chat_test(publishing_and_subscribing_are_set_separately),
        chat_test(keepalive_detects_a_silent_bus),
        chat_test(a_lost_subscription_is_retried_every_100_ms),
        chat_test(a_subscription_without_a_reply_times_out),
        chat_test(an_error_reply_is_followed_by_another_attempt),
        chat_test(a_close_before_the_reply_ends_the_attempt_at_once),
        chat_test(lettuce_connects_for_10_seconds_or_its_shorter_command_timeout),
        chat_test(lettuce_backs_off_from_the_start_in_each_outage),
        chat_test(a_paused_server_reconnects_when_it_resumes),
        chat_test(a_new_bus_discards_the_timer_that_expired_during_a_pause),
        chat_test(messages_that_have_arrived_are_handled_in_turn_before_a_close),
        chat_test(a_new_bus_is_not_affected_by_the_close_of_the_old_one),
        chat_test(a_lost_socket_is_not_closed_again),
        chat_test(a_message_from_an_operator_has_no_recipients),
        chat_test(the_state_shows_failures_that_the_server_has_not_detected),
        chat_test(sentinels_are_pinged_every_3_seconds),
        chat_test(a_lost_sentinel_is_reconnected_at_the_next_ping),
        chat_test(an_unreachable_sentinel_is_skipped_after_the_timeout),
        chat_test(the_lookup_is_repeated_if_every_sentinel_refuses),
        chat_test(lettuce_listens_to_sentinels_only_on_request),
        chat_test(both_connections_follow_a_failover),
        chat_test(lettuce_follows_a_failover_on_request),
        chat_test(a_switch_counts_even_if_another_sentinel_disagrees),
        chat_test(a_failover_leaves_other_connections_alone),
        chat_test(a_publisher_listens_to_its_sentinels),
        chat_test(a_direct_publisher_ignores_the_sentinels),
        chat_test(a_switch_during_the_reconnect_delay_waits_for_the_next_attempt),
        chat_test(a_reported_master_counts_only_if_no_sentinel_contradicts_it),
        chat_test(a_sentinel_without_a_master_is_skipped_except_by_lettuce),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
