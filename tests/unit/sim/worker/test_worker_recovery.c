/*
 * Tests that a worker resumes after a fault at any instant of connecting, joining, fetching and
 * committing.
 */
/* Tier: first, slow. */
#include "tests/unit/fixtures/plain_world.h"

struct fault {
    const char *inject, *repair;
};

static const struct fault faults[] = {
    {"stop mq", "start mq"},   {"kill mq", "start mq"},      {"power-cut mq-1", "power-on mq-1"},
    {"pause mq", "resume mq"}, {"isolate mq-1", "heal all"}, {"pause mail", "resume mail"}};

static struct world *create_world_with_broker(unsigned seed, const char *broker,
                                              const char *settings)
{
    struct world *world = plain_open();
    char line[200];
    snprintf(line, sizeof line, "seed %u", seed);
    plain_say(world, line);
    plain_say(world, "network latency=5ms");
    plain_say(world, "machine app-1");
    plain_say(world, "machine mq-1");
    snprintf(line, sizeof line, "add %s mq on mq-1 startup=1s", broker);
    plain_say(world, line);
    snprintf(line, sizeof line, "add worker mail on app-1 from=mq work=1ms %s", settings);
    plain_say(world, line);
    return world;
}

/* Messages that are sent after the repair must be processed within a minute. */
static void assert_worker_recovers(struct world *world, const struct fault *fault, uint64_t at_ms,
                                   const char *client)
{
    plain_run_ms(world, at_ms);
    plain_say(world, fault->inject);
    run_more_ms(world, at_ms % 2 != 0 ? 7000 : 40000);
    plain_say(world, fault->repair);
    run_more_ms(world, 5000);
    plain_say(world, client);
    run_more_ms(world, 55000);
    if (plain_metric(world, "mail.done") != 5)
        fail_msg("The worker is stuck after `%s` at %" PRIu64 " ms.", fault->inject, at_ms);
    plain_check(world);
    plain_close(world);
}

static void a_kafka_consumer_resumes(void **)
{
    static const char *const settings[] = {
        "auto-offset-reset=earliest max-poll-interval=20s",
        "auto-offset-reset=earliest max-poll-interval=20s commit=batch concurrency=2",
        "auto-offset-reset=earliest max-poll-interval=20s commit=before"};
    /* It sends its JoinGroup in the first window, and gets its partitions in the others. */
    static const uint64_t windows_ms[] = {0, 2950, 5950};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        for (size_t window = 0; window < sizeof windows_ms / sizeof *windows_ms; window++)
            for (unsigned step = 0; step < 12; step++)
                assert_worker_recovers(
                    create_world_with_broker(1 + step, "kafka", settings[step % 3]), &faults[i],
                    windows_ms[window] + 25 * step,
                    "add client orders on app-1 to=mq rate=10/s count=5");
}

/* While the broker syncs its records, it refuses the OffsetFetch and reports no coordinator. */
static void a_coordinator_that_resigns_after_the_assignment_is_asked_again(void **)
{
    for (unsigned step = 0; step < 12; step++) {
        struct world *world =
            create_world_with_broker(1 + step, "kafka", "auto-offset-reset=earliest");
        plain_say(world, "network latency=0.5ms");
        plain_say(world, "add client orders on app-1 to=mq rate=20/s count=30");
        plain_run_ms(world, 2990 + 10 * step);
        plain_say(world, "stop mq");
        plain_run_ms(world, 8000);
        plain_say(world, "start mq");
        plain_run_ms(world, 30000);
        same(world, "mail.done", 30);
        plain_close(world);
    }
}

static void a_rabbitmq_consumer_resumes(void **)
{
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        for (unsigned step = 0; step < 12; step++)
            assert_worker_recovers(create_world_with_broker(1, "rabbitmq", "prefetch=1"),
                                   &faults[i], 5 * step,
                                   "add client orders on app-1 to=mq op=publish rate=10/s count=5");
}

/* The broker's new process has no record of the JoinGroup, and the consumer sends nothing else. */
static void a_lost_join_times_out(void **)
{
    struct world *world = create_world_with_broker(1, "kafka", "max-poll-interval=40s");
    plain_run_ms(world, 2000);
    plain_say(world, "isolate mq-1");
    plain_say(world, "power-cut mq-1");
    plain_run_ms(world, 4000);
    plain_say(world, "heal all");
    plain_say(world, "power-on mq-1");
    plain_run_ms(world, 45000);
    same(world, "mail.partitions", 0);
    plain_run_ms(world, 55000);
    between(world, "mail.partitions", 1, 100);
    plain_close(world);
}

static void sigterm_during_the_handshake_ends_the_worker(void **)
{
    for (uint64_t at_ms = 0; at_ms <= 70; at_ms += 3) {
        struct world *world = create_world_with_broker(1, "rabbitmq", "");
        plain_run_ms(world, at_ms);
        plain_say(world, "stop mail");
        run_more_ms(world, 1000);
        assert_false(component_at(world, component_find(world, "mail"))->up);
        plain_close(world);
    }
}

static void the_handshake_timeout_also_ends_a_shutdown(void **)
{
    struct world *world = create_world_with_broker(1, "rabbitmq", "");
    plain_say(world, "pause mq");
    plain_run_ms(world, 1000);
    plain_say(world, "stop mail");
    plain_run_ms(world, 10100);
    assert_false(component_at(world, component_find(world, "mail"))->up);
    plain_close(world);
}

static void acks_wait_for_room_in_the_send_buffer(void **)
{
    struct world *world = create_world_with_broker(1, "rabbitmq", "prefetch=1000");
    plain_say(world, "set mail work=5ms");
    plain_say(world, "add client orders on mq-1 to=mq op=publish rate=10000/s count=1500");
    plain_say(world, "set app-1 tcp_wmem=4KiB");
    plain_run_ms(world, 1000);
    plain_say(world, "cut app-1 mq-1");
    plain_run_ms(world, 6000);
    plain_say(world, "heal all");
    plain_run_ms(world, 30000);
    same(world, "mail.done", 1500);
    same(world, "mail.done_twice", 0);
    same(world, "mq.unacked", 0);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_kafka_consumer_resumes),
        cmocka_unit_test(a_coordinator_that_resigns_after_the_assignment_is_asked_again),
        cmocka_unit_test(a_rabbitmq_consumer_resumes),
        cmocka_unit_test(a_lost_join_times_out),
        cmocka_unit_test(sigterm_during_the_handshake_ends_the_worker),
        cmocka_unit_test(the_handshake_timeout_also_ends_a_shutdown),
        cmocka_unit_test(acks_wait_for_room_in_the_send_buffer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
