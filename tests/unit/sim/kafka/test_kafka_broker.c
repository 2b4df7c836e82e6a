/*
 * Tests a Kafka topic on several brokers: partition placement, settings and limits, and the state
 * of its consumer groups.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/pool/view.h"
#include "sim/kafka/kafka.h"

/* Opens three brokers, a producer and machines for consumers. `topic` has the settings of the
 * first broker. */
static struct world *open_three_brokers(const char *topic, const char *client)
{
    static const char *const lines[] = {
        "seed 5",         "network latency=0.5ms", "machine shop-1",  "machine work-1",
        "machine work-2", "machine kafka-1",       "machine kafka-2", "machine kafka-3",
    };
    struct world *world = plain_open();
    char line[300];
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++)
        plain_say(world, lines[i]);
    snprintf(line, sizeof line, "add kafka k1 on kafka-1 %s", topic);
    plain_say(world, line);
    plain_say(world, "add kafka k2 on kafka-2 join=k1");
    plain_say(world, "add kafka k3 on kafka-3 join=k1");
    snprintf(line, sizeof line,
             "add client orders on shop-1 to=k1,k2,k3 op=produce arrival=constant %s", client);
    plain_say(world, line);
    return world;
}

/* Asserts that the component's log has a line with this text. */
static void assert_logged(struct world *world, const char *component, const char *expected)
{
    char lines[16384];
    struct text text = TEXT(lines);
    text_clear(&text);
    component_log_add(world, component_find(world, component), &text, COMPONENT_LOG_LINES);
    if (strstr(lines, expected) == NULL)
        fail_msg("the log of %s does not say \"%s\":\n%s", component, expected, lines);
}

/* The expected values come from another implementation, which agrees with the vectors in Kafka's
 * own tests. */
static void a_key_maps_to_the_same_partition_as_in_kafka(void **)
{
    static const struct {
        uint64_t key;
        uint32_t partition;
    } rows[] = {{0, 4}, {1, 6}, {17, 8}, {255, 1}, {4096, 4}, {1234567, 11}};
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        assert_int_equal(kafka_partition(rows[i].key, 12), rows[i].partition);
}

static void settings_apply_to_all_brokers(void **)
{
    struct world *world = open_three_brokers("partitions=3 replication.factor=2", "rate=30/s");
    plain_run_ms(world, 1000);
    same(world, "k1.leads", 1);
    same(world, "k3.leads", 1);
    plain_say(world, "set k3 partitions=12");
    plain_run_ms(world, 2000);
    same(world, "k1.leads", 4);
    same(world, "k2.leads", 4);
    /* Dots, dashes and underscores are interchangeable. */
    plain_say(world, "set k2 min-insync_replicas=2");
    plain_say(world, "set k1 replica.lag.time.max.ms=10000");
    assert_non_null(
        strstr(plain_answer(world, "tell k1 kafka-topics.sh --describe"), "min.insync.replicas=2"));
    plain_say(world, "set k1 broker.session.timeout=8000");
    plain_say(world, "set k1 unclean.leader.election.enable=true");
    plain_say(world, "set orders linger.ms=5");
    plain_say(world, "add worker mail on work-1 from=k1 session.timeout.ms=30000 "
                     "auto.offset.reset=earliest max.poll.interval.ms=60000");
    assert_int_equal(plain_try(world, "set orders timeout=5").id, ERROR_NO_UNIT);
    assert_int_equal(plain_try(world, "set k1 partitions=11").id, ERROR_OUT_OF_RANGE);
    assert_int_equal(plain_try(world, "add client c on shop-1 to=shop-1 op=produce").id,
                     ERROR_NO_LOG);
    plain_check(world);
    plain_close(world);
}

/* After InvalidReplicationFactor the topic does not exist, so the producer waits. */
static void a_topic_needs_enough_brokers(void **)
{
    struct world *world = open_three_brokers("partitions=2 replication.factor=4", "rate=30/s");
    plain_run_ms(world, 5000);
    same(world, "k1.offline", 2);
    same(world, "orders.acked", 0);
    same(world, "orders.refused", 0);
    plain_say(world, "machine kafka-4");
    plain_say(world, "add kafka k4 on kafka-4 join=k1");
    plain_run_ms(world, 8000);
    same(world, "k1.offline", 0);
    between(world, "orders.acked", 238, 241);
    plain_check(world);
    plain_close(world);
}

/* The producer rejects a record that exceeds its own limit, and the broker rejects an oversized
 * batch. */
static void large_records_are_refused(void **)
{
    struct world *world =
        open_three_brokers("partitions=2 replication.factor=2", "rate=20/s value=1100KB");
    plain_say(world, "add client small on shop-1 to=k2 op=produce rate=50/s keys=10");
    plain_run_ms(world, 5000);
    same(world, "orders.acked", 0);
    same(world, "orders.refused", 101);
    same(world, "orders.unacked_kept", 0);
    assert_logged(world, "orders",
                  "larger than 1048576, which is the value of the max.request.size");
    plain_say(world, "set orders max.request.size=3145728");
    plain_run_ms(world, 10000);
    same(world, "orders.acked", 0);
    assert_logged(world, "orders", "larger than the max message size the server will accept");
    plain_say(world, "set k3 message.max.bytes=3MiB");
    plain_run_ms(world, 20000);
    assert_true(plain_metric(world, "orders.acked") > 195);
    same(world, "orders.duplicated", 0);
    same(world, "small.refused", 0);
    same(world, "small.duplicated", 0);
    same(world, "small.out_of_order", 0);
    plain_say(world, "set orders max.request.size=1GiB value=40MB");
    plain_run_ms(world, 21000);
    assert_logged(world, "orders", "larger than the total memory buffer");
    plain_check(world);
    plain_close(world);
}

/* A batch of several records is not split if it is no larger than batch.size, so it is resent
 * until it times out. */
static void a_batch_may_be_too_large(void **)
{
    struct world *world = open_three_brokers(
        "message.max.bytes=2000", "rate=50/s value=500B linger=100ms timeout=40s idempotence=no");
    plain_run_ms(world, 39000);
    same(world, "orders.acked", 0);
    same(world, "orders.refused", 0);
    plain_run_ms(world, 50000);
    between(world, "orders.timed_out", 495, 515);
    plain_say(world, "set k2 message.max.bytes=20000");
    plain_run_ms(world, 52000);
    between(world, "orders.acked", 2080, 2120);
    plain_close(world);
}

/* The app calls send() again as soon as it throws. */
static void refused_records_take_time(void **)
{
    struct world *world = open_three_brokers("", "rate=max connections=3 value=2MB");
    plain_say(world, "add client again on shop-1 to=k1 op=produce rate=10/s value=2MB "
                     "retry=unlimited retry_delay=0s");
    plain_run_ms(world, 1000);
    assert_true(plain_metric(world, "again.retries") > 1000);
    between(world, "orders.refused", 1000, 40000);
    same(world, "orders.in_flight", 0);
    plain_close(world);
}

/* A broker accepts session timeouts from 6 s to 30 min. With a timeout below the heartbeat
 * interval, the consumer is not even created. The app keeps running, and a valid value fixes it. */
static void session_timeouts_have_limits(void **)
{
    struct world *world = open_three_brokers("partitions=6", "rate=20/s");
    plain_say(world, "add worker never on work-1 from=k1 group=mail session-timeout=2500ms");
    plain_say(world, "add worker short on work-1 from=k1 group=mail session.timeout.ms=5999");
    plain_say(world, "add worker long on work-2 from=k1 group=mail session-timeout=31min");
    plain_say(world, "add worker right on work-2 from=k1 group=mail session-timeout=6s");
    plain_run_ms(world, 20000);
    same(world, "right.partitions", 6);
    assert_logged(world, "never", "Heartbeat must be set lower than the session timeout");
    assert_logged(world, "short",
                  "The session timeout is not within the range allowed by the broker");
    assert_logged(world, "long",
                  "The session timeout is not within the range allowed by the broker");
    plain_say(world, "set never session-timeout=30min");
    plain_say(world, "set short session-timeout=7s");
    plain_run_ms(world, 30000);
    same(world, "never.partitions", 2);
    same(world, "short.partitions", 2);
    same(world, "long.partitions", 0);
    plain_say(world, "set right session-timeout=3s");
    plain_run_ms(world, 31000);
    same(world, "right.partitions", 0);
    same(world, "short.partitions", 3);
    plain_check(world);
    plain_close(world);
}

/* delivery.timeout.ms must cover one request plus linger.ms. Otherwise the producer is not
 * created and every send() fails. The app keeps running, and a valid value fixes it. */
static void the_delivery_timeout_must_cover_one_request(void **)
{
    struct world *world = open_three_brokers("", "rate=40/s linger=500ms timeout=30s");
    plain_say(world, "add client just on shop-1 to=k1 op=produce rate=40/s linger=500ms "
                     "timeout=30500ms");
    plain_say(world, "add client usual on shop-1 to=k1 op=produce rate=40/s linger=95s");
    plain_run_ms(world, 10000);
    same(world, "orders.acked", 0);
    same(world, "orders.refused", 401);
    same(world, "orders.connects", 0);
    assert_logged(world, "orders",
                  "should be equal to or larger than linger.ms + request.timeout.ms");
    assert_true(plain_metric(world, "just.acked") > 300);
    same(world, "usual.refused", 0);
    plain_say(world, "set orders timeout=1min");
    plain_run_ms(world, 20000);
    assert_true(plain_metric(world, "orders.acked") > 370);
    plain_say(world, "set orders timeout=5s"); /* Requests in flight continue. */
    plain_run_ms(world, 30000);
    between(world, "orders.refused", 795, 805);
    same(world, "orders.in_flight", 0);
    plain_check(world);
    plain_close(world);
}

/* Clients refresh their metadata when it is 5 minutes old, and a group consumes only the
 * partitions that its leader knows about. */
static void clients_discover_new_partitions_late(void **)
{
    struct world *world = open_three_brokers("partitions=3 replication.factor=2", "rate=50/s");
    plain_say(world, "add worker one on work-1 from=k1,k2,k3 group=mail work=1ms");
    plain_run_ms(world, 60000);
    plain_say(world, "set k1 partitions=8");
    plain_run_ms(world, 100000);
    plain_say(world, "add worker two on work-2 from=k1,k2,k3 group=mail work=1ms");
    plain_run_ms(world, 290000);
    same(world, "one.partitions", 2);
    same(world, "two.partitions", 1); /* although it knows about 8 */
    plain_run_ms(world, 310000);
    same(world, "one.partitions", 4);
    same(world, "two.partitions", 4);
    plain_check(world);
    plain_close(world);
}

/* A client that loses a connection refreshes its metadata at once, and so learns about new
 * partitions too. */
static void an_error_refreshes_the_partition_metadata(void **)
{
    struct world *world = open_three_brokers("partitions=3 replication.factor=3", "rate=50/s");
    plain_say(world, "add worker mail on work-1 from=k1,k2,k3 work=1ms");
    plain_run_ms(world, 20000);
    plain_say(world, "set k1 partitions=6");
    plain_run_ms(world, 40000);
    same(world, "mail.partitions", 3);
    plain_say(world, "stop k3");
    plain_run_ms(world, 45000);
    same(world, "mail.partitions", 6);
    plain_close(world);
}

static void a_partition_without_a_leader_blocks_no_other(void **)
{
    struct world *world = open_three_brokers("partitions=3", "rate=300/s keys=3000");
    plain_run_ms(world, 5000);
    plain_say(world, "kill k2");
    plain_run_ms(world, 20000);
    same(world, "k1.offline", 1);
    between(world, "orders.in_flight", 1350, 1650);
    assert_true(plain_metric(world, "orders.last_latency_p99") < 5 * (int64_t)MS_NS);
    between(world, "orders.unreachable", 400, 600);
    plain_say(world, "start k2");
    plain_run_ms(world, 40000);
    same(world, "orders.unreachable", 0);
    assert_true(plain_metric(world, "orders.in_flight") < 5);
    plain_check(world);
    plain_close(world);
}

static void each_group_reads_all_records(void **)
{
    struct world *world =
        open_three_brokers("partitions=4 replication.factor=3", "rate=200/s count=4000");
    plain_say(world, "add worker mail on work-1 from=k1,k2 group=mail work=1ms commit=after "
                     "auto-offset-reset=earliest");
    plain_say(world, "add worker stats on work-2 from=k3 work=1ms auto-offset-reset=earliest");
    plain_run_ms(world, 30000);
    same(world, "mail.done", 4000);
    same(world, "stats.done", 4000);
    same(world, "orders.done", 4000);
    same(world, "orders.done_twice", 0);
    same(world, "mail.lag", 0);
    plain_close(world);
}

/* Offsets and members are stored as records, so another broker can take over the group. */
static void a_group_survives_the_loss_of_its_coordinator(void **)
{
    struct world *world = open_three_brokers("partitions=4 replication.factor=3", "rate=200/s");
    plain_say(world, "add worker one on work-1 from=k1,k2,k3 group=mail work=1ms commit=after "
                     "auto-offset-reset=earliest");
    plain_say(world, "add worker two on work-2 from=k1,k2,k3 group=mail work=1ms commit=after "
                     "auto-offset-reset=earliest");
    plain_run_ms(world, 15000);
    same(world, "one.partitions", 2);
    plain_say(world, "kill k1"); /* It leads __consumer_offsets and is the controller. */
    plain_run_ms(world, 45000);
    same(world, "one.partitions", 2);
    same(world, "two.partitions", 2);
    assert_true(plain_metric(world, "one.lag") < 20);
    assert_true(plain_metric(world, "orders.done_twice") <= 4);
    assert_non_null(
        strstr(plain_answer(world, "tell k2 kafka-consumer-groups --describe --group mail"),
               "LOG-END-OFFSET"));
    plain_check(world);
    plain_close(world);
}

/* A killed consumer returns with a new member ID, and the group waits for the old one. */
static void a_restarted_consumer_waits_for_its_old_member_id(void **)
{
    struct world *world = open_three_brokers("partitions=4", "rate=100/s");
    plain_say(world, "add worker mail on work-1 from=k1,k2,k3 work=1ms commit=after "
                     "auto-offset-reset=earliest");
    plain_run_ms(world, 10000);
    plain_say(world, "restart mail");
    plain_run_ms(world, 50000);
    assert_true(plain_metric(world, "mail.lag") > 3900);
    plain_run_ms(world, 62000);
    assert_true(plain_metric(world, "mail.lag") < 20);
    plain_close(world);
}

/* When all its log directories have failed, the broker exits and the others take over its
 * partitions. */
static void a_full_disk_stops_the_broker(void **)
{
    struct world *world = open_three_brokers("partitions=3 replication.factor=3", "rate=300/s");
    plain_run_ms(world, 5000);
    plain_say(world, "fill-disk kafka-3");
    plain_run_ms(world, 20000);
    same(world, "k1.offline", 0);
    same(world, "k3.leads", 0);
    assert_int_equal(component_at(world, component_find(world, "k3"))->up, 0);
    assert_true(plain_metric(world, "orders.in_flight") < 5);
    same(world, "orders.acked_lost", 0);
    plain_check(world);
    plain_close(world);
}

static void a_broker_can_be_removed(void **)
{
    struct world *world =
        open_three_brokers("partitions=3 replication.factor=3", "rate=300/s keys=100");
    plain_run_ms(world, 5000);
    plain_say(world, "remove k1");
    plain_run_ms(world, 15000);
    plain_say(world, "add kafka k4 on kafka-1 join=k2"); /* It may reuse the ID of k1. */
    plain_run_ms(world, 25000);
    same(world, "k2.offline", 0);
    same(world, "orders.acked_lost", 0);
    assert_true(plain_metric(world, "orders.in_flight") < 5);
    plain_check(world);
    plain_close(world);
}

/* The broker remembers the partitions that a consumer has requested, even when leaders change. */
static void a_thousand_partitions_survive_a_broker_restart(void **)
{
    struct world *world =
        open_three_brokers("partitions=1000 replication.factor=3", "rate=200/s keys=40");
    plain_say(world, "add worker one on work-1 from=k1,k2,k3 group=mail work=1ms commit=after "
                     "auto-offset-reset=earliest");
    plain_run_ms(world, 8000);
    plain_say(world, "restart k2");
    plain_run_ms(world, 30000);
    plain_say(world, "set orders rate=0/s");
    plain_run_ms(world, 80000);
    same(world, "one.partitions", 1000);
    same(world, "one.lag", 0);
    same(world, "one.done", plain_metric(world, "orders.acked"));
    assert_true(plain_metric(world, "orders.acked") > 5900);
    same(world, "orders.acked_lost", 0);
    plain_check(world);
    plain_close(world);
}

static void kafka_topics_filters_partitions(void **)
{
    struct world *world =
        open_three_brokers("partitions=3 replication.factor=2 min.insync.replicas=2", "rate=30/s");
    const char *under_replicated_command =
        "tell k1 kafka-topics --describe --under-replicated-partitions";
    plain_run_ms(world, 1000);
    assert_string_equal(plain_answer(world, under_replicated_command), "");
    plain_say(world, "stop k3");
    plain_run_ms(world, 5000);
    assert_string_equal(plain_answer(world, under_replicated_command),
                        "\tTopic: topic\tPartition: 1\tLeader: k2\tReplicas: k2,k3\tIsr: k2\n"
                        "\tTopic: topic\tPartition: 2\tLeader: k1\tReplicas: k3,k1\tIsr: k1");
    assert_string_equal(
        plain_answer(world, "tell k1 kafka-topics --describe --at-min-isr-partitions"),
        "\tTopic: topic\tPartition: 0\tLeader: k1\tReplicas: k1,k2\tIsr: k1,k2");
    assert_string_equal(
        plain_answer(world, "tell k1 kafka-topics --describe --unavailable-partitions"), "");
    assert_non_null(strstr(plain_answer(world, "tell k1 kafka-topics --alter --partitions 6"),
                           "--alter is not simulated"));
    plain_close(world);
}

static void the_error_report_lists_a_producers_exceptions(void **)
{
    struct world *world = open_three_brokers("message.max.bytes=2000", "rate=10/s value=5KiB");
    struct text report = TEXT((char[1024]){0});
    plain_run_ms(world, 1000);
    plain_say(world, "set orders timeout=5s");
    plain_run_ms(world, 2000);
    pools_report_errors(world, component_find(world, "orders"), &report, LANGUAGE_EN);
    assert_non_null(strstr(report.at, "RecordTooLargeException"));
    assert_non_null(strstr(report.at, "ConfigException"));
    assert_null(strstr(report.at, "error reply"));
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_maps_to_the_same_partition_as_in_kafka),
        cmocka_unit_test(settings_apply_to_all_brokers),
        cmocka_unit_test(kafka_topics_filters_partitions),
        cmocka_unit_test(the_error_report_lists_a_producers_exceptions),
        cmocka_unit_test(a_topic_needs_enough_brokers),
        cmocka_unit_test(large_records_are_refused),
        cmocka_unit_test(a_batch_may_be_too_large),
        cmocka_unit_test(refused_records_take_time),
        cmocka_unit_test(session_timeouts_have_limits),
        cmocka_unit_test(the_delivery_timeout_must_cover_one_request),
        cmocka_unit_test(clients_discover_new_partitions_late),
        cmocka_unit_test(an_error_refreshes_the_partition_metadata),
        cmocka_unit_test(a_partition_without_a_leader_blocks_no_other),
        cmocka_unit_test(each_group_reads_all_records),
        cmocka_unit_test(a_group_survives_the_loss_of_its_coordinator),
        cmocka_unit_test(a_restarted_consumer_waits_for_its_old_member_id),
        cmocka_unit_test(a_full_disk_stops_the_broker),
        cmocka_unit_test(a_broker_can_be_removed),
        cmocka_unit_test(a_thousand_partitions_survive_a_broker_restart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
