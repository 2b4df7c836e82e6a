/* Tests RabbitMQ and Kafka as the bus of a chat server (docs/reference/chat.md). */
/* Tier: first, chat. */
#include "tests/unit/fixtures/chat_server_fixture.h"

#include "sim/kafka/broker.h"

/* --- RabbitMQ --------------------------------------------------------------------------------- */

static void add_rabbitmq(struct world *world)
{
    plain_say(world, "add rabbitmq hub on hub-1 heartbeat=4s startup=100ms");
    act(world, "add rabbitmq other on hub-2 heartbeat=4s startup=100ms join=hub", 1000);
}

/* AMQP sends a heartbeat every half of the timeout. The channel opens after four round trips. */
static void both_connections_send_heartbeats(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    add_chat(world, "bus=hub", "connections=1");
    run_checked(world, 500);
    send_from(world, 1, 4500);
    assert_sent(world, "hub", AMQP_HEARTBEAT, "1910 2511 3910 4511");
    assert_metric(world, "users.deliveries", 1);
    assert_string_equal(last_log_line(world), "");
}

static void a_shorter_heartbeat_moves_the_timer_forward(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    add_chat(world, "bus=hub", "connections=1");
    plain_say(world, "set hub heartbeat=1s");
    send_from(world, 1, 1200);
    assert_sent(world, "hub", AMQP_HEARTBEAT, "511 1011");
}

static void no_timer_runs_without_heartbeats(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    plain_say(world, "set hub heartbeat=0s");
    add_chat(world, "bus=hub", "connections=1");
    send_from(world, 1, 100);
    assert_int_equal(timer_count(world, SERVER_EVENT_BUS_MONITOR), 0);
}

static void a_silent_node_is_given_up_after_two_timeouts(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    add_chat(world, "bus=hub,other", "connections=1");
    send_from(world, 1, 100);
    mark(world);
    send_from(world, 1, 10);
    act(world, "pause hub", 8050);
    assert_traced(world, TRACE_BUS_LOST, "8003");
    assert_sent(world, "hub", FIN_SEGMENT, "8003 8003");
    assert_string_equal(last_log_line(world),
                        "com.rabbitmq.client.MissedHeartbeatException: Heartbeat missing");
    act(world, "kill hub", 1000);
    assert_sent(world, "other", SYN_SEGMENT, "8205");
    send_from(world, 1, 100);
    assert_metric(world, "users.deliveries", 3);
}

static void a_publisher_reconnects_after_missed_heartbeats(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    add_chat(world, "publish=hub", "connections=1");
    send_from(world, 1, 100);
    act(world, "pause hub for 9s", 9100);
    mark(world);
    send_from(world, 1, 100);
    assert_sent(world, "hub", SYN_SEGMENT, "1");
    assert_missed(world, MISSED_BUS, 0);
}

static void a_separate_publisher_keeps_its_own_order_of_nodes(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    plain_say(world, "kill hub");
    add_chat(world, "subscribe=hub,other publish=other,hub", "connections=1");
    run_checked(world, 100);
    send_from(world, 1, 100);
    assert_metric(world, "users.deliveries", 1);
}

static void deliveries_that_have_arrived_are_handled_before_a_close(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    add_chat(world, "bus=hub delivery_cost=50ms", "connections=1");
    send_from(world, 1, 100);
    mark(world);
    for (int i = 0; i < 3; i++)
        send_from(world, 1, 10);
    act(world, "kill hub", 200);
    assert_traced(world, TRACE_BUS_HEARD, "3 53 103");
    assert_traced(world, TRACE_BUS_LOST, "153");
}

static void a_close_during_the_handshake_ends_the_attempt(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    plain_say(world, "pause hub");
    add_server(world, "bus=hub");
    run_checked(world, 10);
    const uint32_t hub = component_find(world, "hub");
    tcp_shutdown(world, tcp_accept(world, hub), hub);
    run_checked(world, 200);
    assert_sent(world, "hub", SYN_SEGMENT, "0 111");
}

static void heartbeats_end_when_redis_replaces_rabbitmq(void **state)
{
    struct world *world = *state;
    add_rabbitmq(world);
    plain_say(world, "add store redis on hub-3");
    add_chat(world, "bus=hub", "connections=1");
    act(world, "set a bus=redis", 10000);
    assert_sent(world, "redis", AMQP_HEARTBEAT, "");
    assert_traced(world, TRACE_BUS_LOST, "");
}

/* --- Kafka ------------------------------------------------------------------------------------ */

static void add_kafka(struct world *world)
{
    plain_say(world, "add store redis on hub-3");
    act(world, "add kafka hub on hub-1 startup=100ms partitions=2", 1000);
}

/* The connection, the metadata and the offsets take one round trip each. */
static void a_consumer_is_subscribed_once_it_knows_its_offsets(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_server(world, "bus=hub");
    run_checked(world, 5);
    assert_string_equal(bus_state(world), "disconnected");
    assert_int_equal(server_bus_now(world, server_id(world)), BUS_AWAY);
    run_checked(world, 100);
    act(world, "set a ping=1h broker_cache_limit=5", 1000);
    assert_traced(world, TRACE_BUS_JOINED, "6");
    assert_sent(world, "hub", SYN_SEGMENT, "0");
    assert_string_equal(bus_state(world), "subscribed");
    plain_say(world, "pause hub");
    assert_string_equal(bus_state(world), "unreachable");
    act(world, "kill hub", 10);
    assert_string_equal(bus_state(world), "disconnected");
    act(world, "cut chat-1 hub-1", 2000);
    assert_string_equal(bus_state(world), "disconnected");
    assert_int_equal(server_bus_now(world, server_id(world)), BUS_HEARS);
}

static void a_consumer_needs_the_leader_of_every_partition(void **state)
{
    struct world *world = *state;
    plain_say(world, "add kafka hub on hub-1 partitions=2");
    act(world, "add kafka other on hub-2 join=hub", 1000);
    add_server(world, "bus=hub,other");
    run_checked(world, 1000);
    assert_metric(world, "a.bus_down", 0);
    plain_say(world, "cut chat-1 hub-1");
    assert_metric(world, "a.bus_down", 1);
    plain_say(world, "heal all");
    plain_say(world, "cut chat-1 hub-2");
    assert_metric(world, "a.bus_down", 1);
}

static void messages_are_produced_and_fetched_without_delay(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub", "connections=2 room=2");
    send_from(world, 1, 10);
    send_from(world, 2, 10);
    assert_sent(world, "hub", KAFKA_PRODUCE, "1 11");
    assert_traced(world, TRACE_BUS_HEARD, "3 13");
    assert_metric(world, "a.bus_sent", 2);
    assert_metric(world, "users.deliveries", 4);
    assert_metric(world, "a.threads_busy", 0);
}

static void a_paused_consumer_misses_nothing(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub", "connections=1 room=2");
    plain_say(world, "add server b on chat-2 subscribe=hub " FREE_SERVER);
    act(world, "add client far on users-1 to=b " QUIET_USERS " connections=1 join=users", 100);
    act(world, "pause b", 1000);
    send_from(world, 1, 100);
    send_from(world, 1, 100);
    assert_metric(world, "users.missed", 0);
    act(world, "resume b", 100);
    assert_metric(world, "users.deliveries", 4);
    /* A consumer of another cluster will never get the message. */
    act(world, "add kafka other on hub-2 partitions=2", 1000);
    act(world, "set b subscribe=other", 100);
    send_from(world, 1, 100);
    assert_metric(world, "users.missed", 1);
}

static void a_paused_server_does_not_reconnect(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub", "connections=1");
    act(world, "kill hub", 10);
    plain_say(world, "pause a");
    mark(world);
    act(world, "start hub", 2000);
    act(world, "resume a", 200);
    assert_sent(world, "hub", SYN_SEGMENT, "2090");
}

static void buffered_messages_survive_an_outage_until_the_delivery_timeout(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub delivery.timeout.ms=3000", "connections=1");
    act(world, "restart hub after 500ms", 50);
    send_from(world, 1, 2950);
    assert_metric(world, "users.deliveries", 1);
    act(world, "kill hub", 50);
    send_from(world, 1, 2990);
    assert_metric(world, "users.missed", 0);
    run_checked(world, 70);
    assert_missed(world, MISSED_BUS, 1);
    send_from(world, 1, 10);
    act(world, "restart a", 10);
    assert_missed(world, MISSED_SERVER, 1);
}

static void a_send_blocks_for_metadata_until_max_block_ms(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    plain_say(world, "kill hub");
    add_chat(world, "bus=hub max.block.ms=3000", "connections=2");
    send_from(world, 1, 2000);
    send_from(world, 2, 1000);
    assert_metric(world, "a.threads_busy", 2);
    run_checked(world, 2);
    assert_metric(world, "a.threads_busy", 1);
    assert_missed(world, MISSED_BUS, 1);
    assert_string_equal(last_log_line(world), "org.apache.kafka.common.errors.TimeoutException: "
                                              "Topic topic not present in metadata after 3000 ms.");
    act(world, "start hub", 1900);
    assert_metric(world, "a.bus_sent", 1);
    assert_metric(world, "a.threads_busy", 0);
}

/* The 32 MiB of buffer.memory hold 33 messages of 1 MB. */
static void a_send_blocks_while_the_buffer_is_full(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub max.block.ms=100", "connections=1 value=1MB");
    act(world, "kill hub", 10);
    for (int i = 0; i < 34; i++)
        send_from(world, 1, 50);
    run_checked(world, 200);
    assert_metric(world, "a.bus_sent", 33);
    assert_missed(world, MISSED_BUS, 1);
    assert_non_null(strstr(last_log_line(world), "BufferExhaustedException"));
}

static void a_later_send_can_time_out_first(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    plain_say(world, "kill hub");
    add_chat(world, "bus=hub", "connections=3");
    send_from(world, 1, 10);
    plain_say(world, "set a max.block.ms=100");
    send_from(world, 2, 10);
    plain_say(world, "set a max.block.ms=60000");
    send_from(world, 3, 200);
    assert_missed(world, MISSED_BUS, 1);
    act(world, "start hub", 2000);
    assert_metric(world, "a.bus_sent", 2);
    assert_metric(world, "a.threads_busy", 0);
}

static void a_blocked_send_moves_to_a_new_bus(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    plain_say(world, "kill hub");
    add_chat(world, "bus=hub max.block.ms=1000", "connections=1");
    send_from(world, 1, 10);
    act(world, "set a bus=redis", 2000);
    assert_metric(world, "a.bus_sent", 1);
    assert_metric(world, "users.deliveries", 1);
    assert_int_equal(timer_count(world, SERVER_EVENT_TOPIC), 0);
}

static void a_blocked_send_dies_with_the_server(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    plain_say(world, "kill hub");
    add_chat(world, "bus=hub", "connections=1");
    send_from(world, 1, 10);
    plain_say(world, "kill a");
    assert_missed(world, MISSED_SERVER, 1);
    act(world, "start hub", 1000);
    act(world, "start a", 100);
    assert_metric(world, "a.bus_sent", 0);
    assert_metric(world, "a.bus_down", 0);
}

static void a_message_above_max_request_size_fails_at_once(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub", "connections=1 value=1MiB");
    send_from(world, 1, 200);
    assert_missed(world, MISSED_BUS, 1);
    assert_metric(world, "a.bus_sent", 0);
    assert_metric(world, "a.threads_busy", 0);
    assert_sent(world, "hub", KAFKA_PRODUCE, "");
}

static void a_new_bus_closes_the_kafka_client(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "bus=hub", "connections=1");
    for (int cycle = 0; cycle < 2; cycle++) {
        act(world, "set a bus=redis", 100);
        assert_int_equal(sockets_to(world, "hub"), 0);
        send_from(world, 1, 100);
        plain_say(world, "set a bus=hub");
        mark(world);
        run_checked(world, 100);
        assert_traced(world, TRACE_BUS_JOINED, "6");
        send_from(world, 1, 100);
    }
    assert_metric(world, "users.deliveries", 4);
}

static void a_publisher_does_not_consume(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "", "connections=1");
    act(world, "set a publish=hub", 100);
    send_from(world, 1, 100);
    assert_sent(world, "hub", KAFKA_PRODUCE, "101");
    assert_sent(world, "hub", KAFKA_FETCH, "");
    assert_traced(world, TRACE_BUS_JOINED, "");
}

static void a_server_may_subscribe_to_redis_and_publish_to_kafka(void **state)
{
    struct world *world = *state;
    add_kafka(world);
    add_chat(world, "subscribe=redis publish=hub", "connections=1");
    send_from(world, 1, 100);
    assert_sent(world, "hub", KAFKA_PRODUCE, "1");
    assert_sent(world, "hub", KAFKA_FETCH, "");
    assert_string_equal(bus_state(world), "subscribed");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        chat_test(both_connections_send_heartbeats),
        chat_test(a_shorter_heartbeat_moves_the_timer_forward),
        chat_test(no_timer_runs_without_heartbeats),
        chat_test(a_silent_node_is_given_up_after_two_timeouts),
        chat_test(a_publisher_reconnects_after_missed_heartbeats),
        chat_test(a_separate_publisher_keeps_its_own_order_of_nodes),
        chat_test(deliveries_that_have_arrived_are_handled_before_a_close),
        chat_test(a_close_during_the_handshake_ends_the_attempt),
        chat_test(heartbeats_end_when_redis_replaces_rabbitmq),
        chat_test(a_consumer_is_subscribed_once_it_knows_its_offsets),
        chat_test(a_consumer_needs_the_leader_of_every_partition),
        chat_test(messages_are_produced_and_fetched_without_delay),
        chat_test(a_paused_consumer_misses_nothing),
        chat_test(a_paused_server_does_not_reconnect),
        chat_test(buffered_messages_survive_an_outage_until_the_delivery_timeout),
        chat_test(a_send_blocks_for_metadata_until_max_block_ms),
        chat_test(a_send_blocks_while_the_buffer_is_full),
        chat_test(a_later_send_can_time_out_first),
        chat_test(a_blocked_send_moves_to_a_new_bus),
        chat_test(a_blocked_send_dies_with_the_server),
        chat_test(a_message_above_max_request_size_fails_at_once),
        chat_test(a_new_bus_closes_the_kafka_client),
        chat_test(a_publisher_does_not_consume),
        chat_test(a_server_may_subscribe_to_redis_and_publish_to_kafka),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
