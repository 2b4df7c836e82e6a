/* Tests CLUSTER MEET, REPLICATE, FORGET and redis-cli --cluster. The replies are Redis 7.0.15's. */
#include "tests/unit/fixtures/cluster_fixture.h"

#include "sim/redis/cluster_view.h"

#define ID(name) (cluster_node_id(world, component_find(world, name)).string)
#define CLI      "tell app-1 redis-cli --cluster "

/* Runs the line with `id` appended. */
static void expect_output(struct world *world, const char *start, const char *id,
                          const char *expected)
{
    char line[400];
    snprintf(line, sizeof line, "%s %s", start, id);
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("%s printed\n%s\nwithout\n%s", line, output, expected);
}

static uint32_t known_nodes(const struct world *world, const char *name)
{
    return cluster_known_nodes(world, component_find(world, name));
}

static void wrong_arguments_get_redis_errors(void **)
{
    static const char *const rows[][3] = {
        {"tell n1 CLUSTER MEET redis-2 6379", NULL, "Invalid node address specified: redis-2:6379"},
        {"tell n1 CLUSTER MEET 10.0.0.2 60000", NULL, "ERR Invalid node address specified"},
        {"tell n1 CLUSTER MEET 10.0.0.2 x", NULL, "ERR Invalid TCP base port specified: x"},
        {"tell n4 CLUSTER RESET bogus", NULL, "ERR syntax error"},
        {"tell n4 CLUSTER RESET SOFT HARD", NULL, "wrong number of arguments"},
        {"tell n1 CLUSTER FORGET redis-2", NULL, "ERR Unknown node redis-2"},
        {"tell n1 CLUSTER FORGET", "n1", "can't forget myself"},
        {"tell n4 CLUSTER FORGET", "n1", "ERR Can't forget my master!"},
        {"tell n4 CLUSTER REPLICATE", "n4", "ERR Can't replicate myself"},
        {"tell n4 CLUSTER REPLICATE", "n5", "ERR I can only replicate a master"},
        {"tell n1 CLUSTER REPLICATE", "n2", "must be empty and without assigned slots"},
        {CLI "create redis-1 redis-2", NULL, "Invalid address format: redis-1"},
        {CLI "check redis-1", NULL, "[ERR] Invalid arguments"},
        {CLI "check redis-1 7000", NULL, "redis-1:7000: Connection refused"},
        {CLI "add-node redis-1:6379", NULL, "[ERR] Wrong number of arguments"},
        {CLI "add-node redis-4:6379 redis-1:6379", NULL, "[ERR] Node redis-4:6379 is not empty."},
        {CLI "del-node redis-1:6379", "n2", "[ERR] Node 10.0.0.3:6379 is not empty! Reshard"},
        {CLI "call redis-1:6379 GET foo", NULL, "redis-1:6379: MOVED 12182 10.0.0.4:6379\n\n"}};
    struct world *world = cluster_world(1, "");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        expect_output(world, rows[i][0], rows[i][1] != NULL ? ID(rows[i][1]) : "", rows[i][2]);
    assert_int_equal(plain_try(world, CLI "check redis-1:6379").exit_status, 0);
    plain_say(world, "kill n2");
    assert_int_equal(plain_try(world, CLI "check redis-1:6379").exit_status, 1);
    plain_close(world);
}

static void useless_handshakes_are_dropped(void **)
{
    struct world *world = cluster_world(1, "cluster-node-timeout=2s");
    plain_say(world, "tell n1 CLUSTER MEET 10.0.0.3 6379");
    plain_say(world, "tell n1 CLUSTER MEET 10.0.0.99 6379");
    plain_say(world, "tell n1 CLUSTER MEET 10.0.0.99 6379");
    assert_int_equal(known_nodes(world, "n1"), 8);
    plain_run_ms(world, 4900);
    assert_int_equal(known_nodes(world, "n1"), 7);
    expect_output(world, "tell n1 CLUSTER NODES", "", "10.0.0.99:6379@16379 handshake - 0 0 0 dis");
    plain_run_ms(world, 5200);
    assert_int_equal(known_nodes(world, "n1"), 6);
    assert_int_equal(known_nodes(world, "n2"), 6);
    plain_close(world);
}

static void a_forgotten_master_returns_after_the_ban(void **)
{
    struct world *world = cluster_world(1, "cluster-node-timeout=5s");
    expect_output(world, "tell n6 CLUSTER FORGET", ID("n1"), "OK");
    expect_output(world, "tell n6 GET bar", "", "CLUSTERDOWN Hash slot not served");
    expect_output(world, CLI "check redis-2:6379", "", "[ERR] Nodes don't agree");
    expect_output(world, "tell n6 CLUSTER FORGET", ID("n3"), "Can't forget my master!");
    plain_run_ms(world, 63000);
    assert_int_equal(known_nodes(world, "n6"), 5);
    plain_run_ms(world, 67000);
    expect_output(world, CLI "check redis-2:6379", "", "[OK] All nodes agree");
    plain_close(world);
}

static void a_deleted_replica_can_join_again(void **)
{
    struct world *world = cluster_world(1, "cluster-node-timeout=2s");
    plain_say(world, "tell n1 SET bar 1");
    plain_run_ms(world, 3100);
    expect_output(world, CLI "del-node redis-1:6379", ID("n4"), "CLUSTER RESET SOFT");
    expect_output(world, "tell n4 DBSIZE", "", "(integer) 0");
    assert_int_equal(known_nodes(world, "n2"), 5);
    plain_say(world, "tell n4 CLUSTER RESET HARD"); /* The new ID is not banned. */
    plain_say(world, CLI "add-node redis-4:6379 redis-2:6379 --cluster-slave");
    assert_true(cluster_is_gossiping(world));
    plain_run_ms(world, 6000);
    assert_false(cluster_is_gossiping(world));
    expect_output(world, CLI "add-node redis-4:6379 redis-2:6379 --cluster-slave --resume", "",
                  "replica of 10.0.0.2:6379.\n[OK]");
    plain_run_ms(world, 9000);
    plain_say(world, "kill n1");
    plain_run_ms(world, 15000);
    expect_output(world, "tell n4 GET bar", "", "\"1\"");
    plain_close(world);
}

static void replicas_avoid_the_host_of_their_master(void **)
{
    char line[100];
    struct world *world = plain_open();
    plain_say(world, "machine app-1");
    plain_say(world, "machine a");
    plain_say(world, "machine b");
    for (unsigned i = 0; i < NODES; i++) {
        snprintf(line, sizeof line, "add store n%u on %c cluster-enabled=yes port=%u", i,
                 "ab"[i / 3], 7000 + i % 3);
        plain_say(world, line);
    }
    plain_run_ms(world, 100);
    expect_output(world, CLI "create a:7000 a:7001 a:7002 b:7000 b:7001 b:7002",
                  "--cluster-replicas 1 --cluster-yes",
                  "Adding replica b:7002 to a:7000\nAdding replica a:7002 to b:7000\nAdding "
                  "replica b:7001 to a:7001\n");
    assert_int_equal(cluster_replica(world, component_find(world, "n0"), 0),
                     component_find(world, "n5"));
    plain_close(world);
}

static void only_a_hard_reset_changes_the_epoch_and_loses_the_address(void **)
{
    struct world *world = cluster_world(1, "cluster-node-timeout=2s");
    plain_say(world, "tell n3 CLUSTER RESET");
    expect_output(world, "tell n3 CLUSTER INFO", "", "cluster_my_epoch:3");
    plain_say(world, "tell n3 CLUSTER RESET HARD");
    expect_output(world, "tell n3 CLUSTER INFO", "", "cluster_current_epoch:0");
    plain_run_ms(world, 15000);
    expect_output(world, "tell n1 CLUSTER NODES", "", " :0@0 master,noaddr ");
    expect_output(world, "tell n1 CLUSTER INFO", "", "cluster_state:ok");
    expect_output(world, "tell n1 GET foo", "", "MOVED 12182 :0");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(wrong_arguments_get_redis_errors),
        cmocka_unit_test(only_a_hard_reset_changes_the_epoch_and_loses_the_address),
        cmocka_unit_test(useless_handshakes_are_dropped),
        cmocka_unit_test(a_forgotten_master_returns_after_the_ban),
        cmocka_unit_test(a_deleted_replica_can_join_again),
        cmocka_unit_test(replicas_avoid_the_host_of_their_master),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
