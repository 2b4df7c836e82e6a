/*
 * Tests a cluster of three RabbitMQ nodes: which node may start first, and the effects of a network
 * partition.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/rabbitmq/broker.h"

#define NODES 3

static struct world *open_cluster(const char *type)
{
    struct world *world = plain_open();
    char line[200];
    plain_say(world, "seed 11");
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine shop");
    for (unsigned i = 1; i <= NODES; i++) {
        snprintf(line, sizeof line, "machine host-%u", i);
        plain_say(world, line);
        snprintf(line, sizeof line, "add rabbitmq mq%u on host-%u startup=3s %s%s", i, i,
                 i == 1 ? "type=" : "join=mq1", i == 1 ? type : "");
        plain_say(world, line);
    }
    run_more_ms(world, 2000);
    return world;
}

static void close_cluster(struct world *world)
{
    plain_check(world);
    plain_close(world);
}

static void run_on_node(struct world *world, const char *command_prefix, unsigned node)
{
    char line[80];
    snprintf(line, sizeof line, "%s%u", command_prefix, node);
    plain_say(world, line);
}

/* Returns a bit mask of the serving nodes: 1 for mq1, 2 for mq2 and 4 for mq3. */
static unsigned serving_nodes(const struct world *world)
{
    unsigned mask = 0;
    char name[8];
    for (unsigned i = 0; i < NODES; i++) {
        snprintf(name, sizeof name, "mq%u", i + 1);
        mask |= (unsigned)broker_is_serving(broker_of(world, component_find(world, name))) << i;
    }
    return mask;
}

static bool runs(const struct world *world, const char *name)
{
    return component_at(world, component_find(world, name))->up != 0;
}

/* --- Startup ---------------------------------------------------------------------------------- */

static const unsigned orders[6][NODES] = {{1, 2, 3}, {1, 3, 2}, {2, 1, 3},
                                          {2, 3, 1}, {3, 1, 2}, {3, 2, 1}};

/* Only the last node to stop may start alone. The others wait for it and then start without
 * intervention. */
static void the_last_node_to_stop_must_start_first(void **)
{
    static const char *const stop_commands[] = {"stop mq", "kill mq", "power-cut host-"};
    for (unsigned i = 0; i < 6 * 3; i++) {
        const unsigned *order = orders[i % 6];
        bool is_power_cut = i / 6 == 2;
        struct world *world = open_cluster(i % 2 != 0 ? "classic" : "quorum");
        for (unsigned n = 0; n < NODES; n++) {
            run_on_node(world, stop_commands[i / 6], order[n]);
            run_more_ms(world,
                        is_power_cut ? 76000 : 500); /* A power cut takes longer to detect. */
        }
        for (unsigned n = 0; n < NODES; n++) {
            run_on_node(world, is_power_cut ? "power-on host-" : "start mq", order[n]);
            run_more_ms(world, 20000);
            assert_int_equal(serving_nodes(world), n < NODES - 1 ? 0 : 7);
        }
        close_cluster(world);
        world = open_cluster("classic");
        for (unsigned n = 0; n < NODES; n++) {
            run_on_node(world, "stop mq", order[n]);
            run_more_ms(world, 500);
        }
        run_on_node(world, "start mq", order[2]);
        run_more_ms(world, 3100);
        assert_int_equal(serving_nodes(world), 1u << (order[2] - 1));
        close_cluster(world);
    }
}

/* No node saw another one stop, so each waits for all the others. */
static void after_a_total_power_cut_each_node_waits_for_the_others(void **)
{
    struct world *world = open_cluster("quorum");
    for (unsigned i = 1; i <= NODES; i++)
        run_on_node(world, "power-cut host-", i);
    run_more_ms(world, 5000);
    run_on_node(world, "power-on host-", 2);
    run_on_node(world, "power-on host-", 3);
    run_more_ms(world, 60000);
    assert_int_equal(serving_nodes(world), 0);
    run_on_node(world, "power-on host-", 1);
    run_more_ms(world, 5000);
    assert_int_equal(serving_nodes(world), 7);
    close_cluster(world);
}

/* A node makes ten attempts of 30 s if it reaches another node, and twenty if it reaches none. */
static void a_node_exits_when_its_wait_for_the_others_times_out(void **)
{
    struct world *world = open_cluster("classic");
    for (unsigned i = 1; i <= NODES; i++) {
        run_on_node(world, "stop mq", i);
        run_more_ms(world, 500);
    }
    plain_say(world, "start mq1");
    run_more_ms(world, 10000);
    plain_say(world, "start mq2");
    run_more_ms(world, 302000);
    assert_true(runs(world, "mq2"));
    run_more_ms(world, 2000);
    assert_false(runs(world, "mq2"));
    run_more_ms(world, 285000);
    assert_true(runs(world, "mq1"));
    run_more_ms(world, 5000);
    assert_false(runs(world, "mq1"));
    assert_int_equal(serving_nodes(world), 0);
    plain_say(world, "start mq3");
    plain_say(world, "start mq1");
    run_more_ms(world, 5000);
    assert_int_equal(serving_nodes(world), 5);
    close_cluster(world);
}

/* force_boot is the remedy if the last node is permanently gone. */
static void force_boot_starts_a_waiting_node(void **)
{
    struct world *world = open_cluster("classic");
    plain_say(world,
              "add client orders on shop to=mq1 op=publish rate=100/s count=50 confirms=yes");
    run_more_ms(world, 2000);
    for (unsigned i = 1; i <= NODES; i++) {
        assert_non_null(strstr(plain_answer(world, "tell mq3 rabbitmqctl force_boot"), "Error"));
        run_on_node(world, "stop mq", i);
        run_more_ms(world, 500);
    }
    plain_say(world, "start mq1");
    run_more_ms(world, 20000);
    assert_int_equal(serving_nodes(world), 0);
    plain_answer(world, "tell mq1 rabbitmqctl force_boot");
    plain_say(world, "restart mq1");
    plain_say(world, "start mq2");
    run_more_ms(world, 5000);
    assert_int_equal(serving_nodes(world), 3);
    same(world, "mq1.ready", 50);
    plain_say(world, "restart mq1"); /* It applies to only one start. */
    run_more_ms(world, 5000);
    assert_int_equal(serving_nodes(world), 3);
    close_cluster(world);
}

/* --- Network partitions ----------------------------------------------------------------------- */

/* Returns how many more of the client's confirmed messages are lost in ten seconds. */
static int64_t confirmed_messages_lost(struct world *world, const char *client)
{
    char metric[40];
    snprintf(metric, sizeof metric, "%s.acked_lost", client);
    int64_t before = plain_metric(world, metric);
    run_more_ms(world, 10000);
    return plain_metric(world, metric) - before;
}

static struct world *open_with_publishers(const char *type)
{
    struct world *world = open_cluster(type);
    char line[200];
    for (unsigned i = 1; i <= NODES; i++) {
        snprintf(line, sizeof line,
                 "add client c%u on shop to=mq%u op=publish rate=10/s arrival=constant "
                 "confirms=yes timeout=5s",
                 i, i);
        plain_say(world, line);
    }
    run_more_ms(world, 3000);
    return world;
}

static void partition_first_node(struct world *world, uint64_t ms)
{
    plain_say(world, "cut host-1 host-2");
    plain_say(world, "cut host-1 host-3");
    run_more_ms(world, ms);
    plain_say(world, "heal all");
}

static void a_short_fault_leaves_no_partition(void **)
{
    struct world *world = open_with_publishers("classic");
    partition_first_node(world, 40000);
    run_more_ms(world, 60000);
    same(world, "mq1.partitions", 0);
    same(world, "c2.acked_lost", 0);
    assert_int_equal(confirmed_messages_lost(world, "c3"), 0);
    close_cluster(world);
}

/* A restarted node has the queue in its tables again, and restarting the queue's own node
 * restores it on all nodes. */
static void after_a_long_fault_the_cluster_stays_split(void **)
{
    for (unsigned node = 1; node <= NODES; node++) {
        struct world *world = open_with_publishers("classic");
        partition_first_node(world, 100000);
        run_more_ms(world, 20000);
        same(world, "mq1.partitions", 2);
        same(world, "mq2.partitions", 1);
        assert_int_equal(confirmed_messages_lost(world, "c2"), 100);
        assert_int_equal(confirmed_messages_lost(world, "c3"), 100);
        same(world, "c1.acked_lost", 0);
        run_on_node(world, "restart mq", node);
        run_more_ms(world, 10000);
        assert_int_equal(confirmed_messages_lost(world, "c2"), node == 3 ? 100 : 0);
        assert_int_equal(confirmed_messages_lost(world, "c3"), node == 2 ? 100 : 0);
        same(world, "mq1.partitions", node == 1 ? 0 : 1);
        close_cluster(world);
    }
}

static void a_node_that_was_frozen_for_long_is_partitioned_too(void **)
{
    for (unsigned pause_s = 40; pause_s <= 100; pause_s += 60) {
        struct world *world = open_with_publishers("classic");
        char line[40];
        snprintf(line, sizeof line, "pause mq1 for %us", pause_s);
        plain_say(world, line);
        run_more_ms(world, pause_s * 1000 + 20000);
        same(world, "mq1.partitions", pause_s > 75 ? 2 : 0);
        same(world, "mq3.partitions", pause_s > 75 ? 1 : 0);
        assert_int_equal(confirmed_messages_lost(world, "c2"), pause_s > 75 ? 100 : 0);
        close_cluster(world);
    }
}

/* mq3 reaches both nodes but still loses one of them: the node that noticed the partition first
 * deleted the queue from its tables and disconnects. */
static void one_lost_connection_partitions_three_nodes(void **)
{
    struct world *world = open_with_publishers("classic");
    plain_say(world, "cut host-1 host-2");
    run_more_ms(world, 80000);
    assert_int_equal(plain_metric(world, "mq3.partitions"), 1);
    plain_say(world, "heal all");
    run_more_ms(world, 10000);
    assert_true(plain_metric(world, "mq1.partitions") + plain_metric(world, "mq2.partitions") >= 3);
    assert_int_equal(confirmed_messages_lost(world, "c2"), 100);
    plain_say(world, "restart mq1");
    run_more_ms(world, 10000);
    assert_int_equal(confirmed_messages_lost(world, "c2"), 0);
    assert_int_equal(confirmed_messages_lost(world, "c3"), 0);
    close_cluster(world);
}

/* Raft does not depend on those tables, so two nodes continue and the third rejoins soon after
 * the fault. */
static void a_quorum_queue_heals_by_itself(void **)
{
    struct world *world = open_with_publishers("quorum");
    partition_first_node(world, 150000);
    run_more_ms(world, 10000);
    same(world, "mq1.partitions", 2);
    int64_t acked = plain_metric(world, "c1.acked");
    run_more_ms(world, 10000);
    between(world, "c1.acked", acked + 99, acked + 101);
    between(world, "mq1.ready", plain_metric(world, "mq2.ready") - 2,
            plain_metric(world, "mq2.ready") + 2);
    for (unsigned i = 1; i <= NODES; i++) {
        char metric[40];
        snprintf(metric, sizeof metric, "c%u.acked_lost", i);
        same(world, metric, 0);
    }
    close_cluster(world);
}

/* --- cluster_partition_handling --------------------------------------------------------------- */

static void set_partition_handling(struct world *world, const char *mode)
{
    char line[80];
    for (unsigned i = 1; i <= NODES; i++) {
        snprintf(line, sizeof line, "set mq%u cluster_partition_handling=%s", i, mode);
        plain_say(world, line);
    }
}

/* The minority node rejects its clients, and recovers ten seconds after the network does. */
static void the_minority_pauses(void **)
{
    for (unsigned quorum = 0; quorum < 2; quorum++) {
        struct world *world = open_with_publishers(quorum != 0 ? "quorum" : "classic");
        set_partition_handling(world, "pause_minority");
        partition_first_node(world, 100000);
        assert_int_equal(serving_nodes(world), 6);
        assert_true(runs(world, "mq1"));
        int64_t refused = plain_metric(world, "c1.refused");
        assert_true(refused > 100);
        run_more_ms(world, 20000);
        assert_int_equal(serving_nodes(world), 7);
        same(world, "mq1.partitions", 0);
        same(world, "mq2.partitions", 0);
        assert_int_equal(confirmed_messages_lost(world, "c2"), 0);
        same(world, "c1.acked_lost", 0);
        assert_true(quorum == 0 || plain_metric(world, "c3.acked_lost") == 0);
        close_cluster(world);
    }
}

/* One node of two is not a majority. */
static void pause_minority_pauses_the_survivor_of_two_nodes(void **)
{
    struct world *world = open_cluster("classic");
    plain_say(world, "remove mq3");
    plain_say(world, "set mq1 cluster_partition_handling=pause_minority");
    plain_say(world, "kill mq2");
    run_more_ms(world, 30000);
    assert_int_equal(broker_of(world, component_find(world, "mq1"))->state, BROKER_PAUSED);
    plain_say(world, "start mq2");
    run_more_ms(world, 10000);
    assert_true(broker_is_serving(broker_of(world, component_find(world, "mq1"))));
    assert_true(broker_is_serving(broker_of(world, component_find(world, "mq2"))));
    close_cluster(world);
}

/* The side with fewer clients restarts and loses none of its messages. */
static void autoheal_restarts_the_smaller_partition(void **)
{
    for (unsigned has_extra_clients = 0; has_extra_clients < 2; has_extra_clients++) {
        struct world *world = open_with_publishers("classic");
        set_partition_handling(world, "autoheal");
        for (unsigned i = 0; i < 2 * has_extra_clients; i++)
            plain_say(world, i != 0 ? "add client c4 on shop to=mq1 op=publish rate=1/s"
                                    : "add client c5 on shop to=mq1 op=publish rate=1/s");
        partition_first_node(world, 100000);
        assert_int_equal(serving_nodes(world), 7);
        unsigned always_serving = 7;
        for (unsigned i = 0; i < 200; i++) {
            run_more_ms(world, 100);
            always_serving &= serving_nodes(world);
        }
        assert_int_equal(always_serving, has_extra_clients != 0 ? 1 : 6);
        assert_int_equal(serving_nodes(world), 7);
        for (unsigned i = 1; i <= NODES; i++) {
            char metric[40];
            snprintf(metric, sizeof metric, "mq%u.partitions", i);
            same(world, metric, 0);
        }
        assert_int_equal(
            confirmed_messages_lost(world, "c2") + confirmed_messages_lost(world, "c3"), 0);
        same(world, "c1.acked_lost", 0);
        close_cluster(world);
    }
}

/* The manual fix restarts the RabbitMQ application, not the process. */
static void stop_app_and_start_app_repair_a_partition(void **)
{
    struct world *world = open_with_publishers("classic");
    partition_first_node(world, 100000);
    run_more_ms(world, 10000);
    plain_answer(world, "tell mq2 rabbitmqctl stop_app");
    run_more_ms(world, 10000);
    assert_int_equal(serving_nodes(world), 5);
    plain_answer(world, "tell mq2 rabbitmqctl start_app");
    run_more_ms(world, 10000);
    assert_int_equal(serving_nodes(world), 7);
    assert_int_equal(confirmed_messages_lost(world, "c2"), 0);
    assert_int_equal(confirmed_messages_lost(world, "c3"), 100);
    close_cluster(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_last_node_to_stop_must_start_first),
        cmocka_unit_test(after_a_total_power_cut_each_node_waits_for_the_others),
        cmocka_unit_test(a_node_exits_when_its_wait_for_the_others_times_out),
        cmocka_unit_test(force_boot_starts_a_waiting_node),
        cmocka_unit_test(a_short_fault_leaves_no_partition),
        cmocka_unit_test(after_a_long_fault_the_cluster_stays_split),
        cmocka_unit_test(a_node_that_was_frozen_for_long_is_partitioned_too),
        cmocka_unit_test(one_lost_connection_partitions_three_nodes),
        cmocka_unit_test(a_quorum_queue_heals_by_itself),
        cmocka_unit_test(the_minority_pauses),
        cmocka_unit_test(pause_minority_pauses_the_survivor_of_two_nodes),
        cmocka_unit_test(autoheal_restarts_the_smaller_partition),
        cmocka_unit_test(stop_app_and_start_app_repair_a_partition),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
