/* Tests a quorum queue on three brokers (rabbit.quorum.1). */
#include "tests/unit/fixtures/plain_world.h"

static struct world *open_three(const char *client)
{
    struct world *world = plain_open();
    char line[300];
    plain_say(world, "seed 5");
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine shop-1");
    plain_say(world, "machine mail-1");
    plain_say(world, "machine mq-1");
    plain_say(world, "machine mq-2");
    plain_say(world, "machine mq-3");
    plain_say(world, "add rabbitmq mq on mq-1 type=quorum");
    plain_say(world, "add rabbitmq mq2 on mq-2 join=mq");
    plain_say(world, "add rabbitmq mq3 on mq-3 join=mq");
    plain_run_ms(world, 3000);
    snprintf(line, sizeof line,
             "add client orders on shop-1 to=mq2,mq3,mq op=publish rate=200/s arrival=constant "
             "confirms=yes timeout=1h %s",
             client);
    plain_say(world, line);
    return world;
}

static void assert_text_metric(struct world *world, const char *name, const char *expected)
{
    struct metric_ref metric;
    struct error error;
    struct value value = {.number = 0};
    assert_true(world_metric(world, name, &metric, &error) && world_read(world, metric, &value));
    assert_string_equal(value.words, expected);
}

/* Returns how long no confirm arrives, measured from now. */
static int64_t measure_confirm_gap_ms(struct world *world, int64_t max_ms)
{
    int64_t acked = plain_metric(world, "orders.acked"), ms = 0;
    while (ms < max_ms && plain_metric(world, "orders.acked") <= acked + 1) {
        plain_run(world, world->now_ns + 10 * MS_NS);
        ms += 10;
    }
    return ms;
}

static void the_first_node_leads_and_all_nodes_have_all_messages(void **)
{
    struct world *world = open_three("count=500");
    plain_run_ms(world, 8000);
    assert_text_metric(world, "mq3.leader", "mq");
    same(world, "orders.acked", 500);
    same(world, "mq.ready", 500);
    same(world, "mq2.ready", 500);
    same(world, "mq3.ready", 500);
    plain_say(world, "add worker mail on mail-1 from=mq3,mq work=1ms prefetch=10");
    plain_run_ms(world, 12000);
    same(world, "mail.done", 500);
    same(world, "mq2.ready", 0);
    same(world, "orders.done_twice", 0);
    plain_check(world);
    plain_close(world);
}

static void a_killed_leader_is_replaced_quickly(void **)
{
    struct world *world = open_three("");
    plain_run_ms(world, 6000);
    plain_say(world, "kill mq");
    int64_t ms = measure_confirm_gap_ms(world, 5000);
    assert_true(ms >= 100 && ms < 1500);
    plain_run_ms(world, 12000);
    same(world, "orders.refused", 0);
    same(world, "orders.acked_lost", 0);
    same(world, "orders.duplicated", 0);
    assert_true(plain_metric(world, "orders.in_flight") < 5);
    assert_int_equal(plain_metric(world, "mq2.ready"), plain_metric(world, "mq3.ready"));
    plain_say(world, "start mq");
    plain_run_ms(world, 30000);
    between(world, "mq.ready", plain_metric(world, "mq2.ready") - 2,
            plain_metric(world, "mq2.ready") + 2);
    plain_check(world);
    plain_close(world);
}

static void a_frozen_node_is_detected_by_polling(void **)
{
    struct world *world = open_three("");
    plain_run_ms(world, 6000);
    plain_say(world, "pause mq");
    int64_t ms = measure_confirm_gap_ms(world, 30000);
    assert_true(ms >= 8000 && ms < 15000);
    plain_say(world, "resume mq");
    plain_run(world, world->now_ns + 5 * SECOND_NS);
    same(world, "orders.acked_lost", 0);
    same(world, "orders.refused", 0);
    plain_check(world);
    plain_close(world);
}

/* Publishers get neither a confirm nor an error until a node is back. */
static void without_a_majority_publishers_get_no_response(void **)
{
    struct world *world = open_three("");
    plain_run_ms(world, 6000);
    plain_say(world, "kill mq");
    plain_say(world, "kill mq3");
    plain_run_ms(world, 6100);
    int64_t acked = plain_metric(world, "orders.acked");
    plain_run_ms(world, 16000);
    same(world, "orders.acked", acked);
    same(world, "orders.refused", 0);
    assert_true(plain_metric(world, "orders.unreachable") > 0);
    plain_say(world, "start mq3");
    plain_run_ms(world, 30000);
    same(world, "orders.unreachable", 0);
    same(world, "orders.acked_lost", 0);
    assert_true(plain_metric(world, "orders.in_flight") < 5);
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_node_leads_and_all_nodes_have_all_messages),
        cmocka_unit_test(a_killed_leader_is_replaced_quickly),
        cmocka_unit_test(a_frozen_node_is_detected_by_polling),
        cmocka_unit_test(without_a_majority_publishers_get_no_response),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
