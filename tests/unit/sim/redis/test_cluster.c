/*
 * Tests Redis Cluster in use: cluster-aware clients and servers, manual failover, partitions,
 * restarts, spare replicas and mistakes.
 */
/* Tier: ci, costly, cost=10. */
#include "tests/unit/fixtures/cluster_fixture.h"

static void clients_spread_their_keys_and_follow_redirects(void **)
{
    struct world *world = cluster_world(6, "cluster-node-timeout=2000");
    plain_say(world, "add client orders on app-1 via=n1,n2,n3 op=set rate=600/s "
                     "arrival=constant connections=300");
    plain_say(world, "add client lost on app-1 to=n1 op=set rate=30/s arrival=constant");
    run_more_ms(world, 10000);
    between(world, "orders.acked", 5990, 6000);
    same(world, "orders.refused", 0);
    between(world, "n1.keys", 1900, 2300);
    between(world, "n2.keys", 1900, 2300);
    /* With to=, the client knows no other node, so MOVED is an error. */
    between(world, "lost.refused", 180, 220);
    assert_true(text_metric_is(world, "n5", "replicaof", "n2") &&
                text_metric_is(world, "n2", "replicaof", ""));
    plain_say(world, "tell n5 CLUSTER FAILOVER");
    run_more_ms(world, 1000);
    assert_true(role_is(world, "n5", "master") && role_is(world, "n2", "replica"));
    assert_true(text_metric_is(world, "n2", "replicaof", "n5") &&
                text_metric_is(world, "n5", "replicaof", ""));
    run_more_ms(world, 5000);
    between(world, "orders.moved", 1, 200); /* Until it has the new slot map. */
    same(world, "orders.refused", 0);
    same(world, "orders.acked_lost", 0);
    between(world, "orders.throughput", 590, 610);
    plain_check(world);
    plain_close(world);
}

static void servers_find_the_node_of_each_key(void **)
{
    struct world *world = cluster_world(7, "cluster-node-timeout=2000");
    plain_say(world, "add server web on app-1 via=n4,n1 calls_op=set calls_keys=unique "
                     "calls_timeout=500ms calls_connections=20");
    plain_say(world, "add client users on app-1 to=web op=http rate=300/s connections=100");
    run_more_ms(world, 5000);
    same(world, "users.refused", 0);
    same(world, "web.calls_failed", 0);
    between(world, "n3.keys", 350, 650);
    plain_say(world, "kill n3");
    run_more_ms(world, 10000);
    assert_true(plain_metric(world, "web.calls_failed") > 0);
    int64_t failed = plain_metric(world, "web.calls_failed");
    run_more_ms(world, 3000);
    same(world, "web.calls_failed", failed); /* It now calls the promoted replica. */
    same(world, "users.acked_lost", 0);
    plain_check(world);
    plain_close(world);
}

static bool has_role_after_failover(struct world *world, const char *option, const char *role)
{
    char line[80];
    snprintf(line, sizeof line, "tell n4 CLUSTER FAILOVER %s", option);
    assert_string_equal(plain_answer(world, line), "OK");
    snprintf(line, sizeof line, "tell n5 CLUSTER FAILOVER %s", option);
    assert_string_equal(plain_answer(world, line), "OK");
    run_more_ms(world, 8000);
    return role_is(world, "n4", role) && role_is(world, "n5", role);
}

/* With two of three masters down, no election can succeed, not even a manual one. */
static void a_takeover_needs_no_votes(void **)
{
    struct world *world = cluster_world(9, "cluster-node-timeout=2000 appendonly=yes");
    plain_say(world, "add client orders on app-1 via=n3,n4,n5 op=set rate=300/s connections=50 "
                     "timeout=200ms");
    run_more_ms(world, 3000);
    plain_say(world, "power-cut redis-1");
    plain_say(world, "power-cut redis-2");
    run_more_ms(world, 20000);
    assert_true(role_is(world, "n4", "replica") && role_is(world, "n5", "replica"));
    assert_true(has_role_after_failover(world, "FORCE", "replica"));
    same(world, "n3.cluster_state", 0);
    assert_string_equal(plain_answer(world, "tell n4 CLUSTER FAILOVER NOW"),
                        "(error) ERR syntax error");
    assert_true(has_role_after_failover(world, "TAKEOVER", "master"));
    same(world, "n3.cluster_state", 1);
    between(world, "orders.throughput", 250, 350);
    assert_string_equal(plain_answer(world, "tell n4 CLUSTER FAILOVER TAKEOVER"),
                        "(error) ERR You should send CLUSTER FAILOVER to a replica");
    /* The old master finds that a newer epoch owns its slots. */
    plain_say(world, "power-on redis-1");
    plain_try(world, "start n1");
    run_more_ms(world, 15000);
    assert_true(role_is(world, "n4", "master") && role_is(world, "n1", "replica"));
    between(world, "orders.acked_lost", 0, 10);
    plain_check(world);
    plain_close(world);
}

/* Both a manual failover and a shutdown pause writes, which resume only when neither is in
 * progress. */
static void writes_stay_paused_until_both_reasons_end(void **)
{
    struct world *world = cluster_world(8, "cluster-node-timeout=60000");
    plain_say(world, "add client orders on app-1 via=n2 op=set rate=20000/s arrival=constant "
                     "connections=200 timeout=20s");
    run_more_ms(world, 1000);
    plain_say(world, "tell n5 CLUSTER FAILOVER");
    plain_say(world, "pause n5"); /* n2 learns of the failover and waits for the last writes. */
    run_more_ms(world, 100);
    int64_t keys = plain_metric(world, "n2.keys");
    plain_answer(world, "tell n2 SHUTDOWN");
    run_more_ms(world, 100);
    assert_string_equal(plain_answer(world, "tell n2 SHUTDOWN ABORT"), "OK");
    run_more_ms(world, 100);
    same(world, "n2.keys", keys); /* The failover still pauses the writes. */
    run_more_ms(world, 10000);
    assert_true(plain_metric(world, "n2.keys") > keys + 1000);
    plain_check(world);
    plain_close(world);
}

/* An isolated master keeps responding until cluster-node-timeout, and the writes that it accepts
 * until then are lost. */
static void an_isolated_master_stops_serving(void **)
{
    struct world *world = cluster_world(3, "cluster-node-timeout=2000 appendonly=yes");
    plain_say(world, "add client near on redis-2 via=n2 op=set rate=300/s connections=50 "
                     "timeout=200ms");
    run_more_ms(world, 2000);
    for (unsigned i = 1; i <= NODES; i++) {
        char line[60];
        snprintf(line, sizeof line, "cut redis-2 redis-%u", i);
        if (i != 2)
            plain_say(world, line);
    }
    run_more_ms(world, 1500);
    same(world, "n2.cluster_state", 1);
    run_more_ms(world, 6000);
    same(world, "n2.cluster_state", 0);
    same(world, "n1.cluster_state", 1);
    assert_true(role_is(world, "n2", "master") && role_is(world, "n5", "master"));
    assert_string_equal(plain_answer(world, "tell n2 SET key:1 x"),
                        "(error) CLUSTERDOWN The cluster is down");
    plain_say(world, "heal all");
    run_more_ms(world, 15000);
    assert_true(role_is(world, "n2", "replica"));
    between(world, "near.acked_lost", 50, 500);
    plain_check(world);
    plain_close(world);
}

static void a_restarted_node_reads_nodes_conf(void **)
{
    struct world *world = cluster_world(4, "cluster-node-timeout=2000 appendonly=yes");
    for (unsigned round = 0; round < 2; round++)
        for (unsigned i = 1; i <= NODES; i++) {
            char line[60];
            snprintf(line, sizeof line, round ? "power-on redis-%u" : "power-cut redis-%u", i);
            plain_say(world, line);
        }
    for (unsigned i = 1; i <= NODES; i++) {
        char line[60];
        snprintf(line, sizeof line, "start n%u", i);
        plain_try(world, line);
    }
    run_more_ms(world, 1000);
    same(world, "n1.cluster_state", 0); /* A master first waits to hear from the others. */
    run_more_ms(world, 4000);
    same(world, "n1.cluster_state", 1);
    same(world, "n6.cluster_slots_ok", 16384);
    plain_say(world, "destroy redis-5");
    plain_try(world, "power-on redis-5");
    plain_try(world, "start n5");
    run_more_ms(world, 6000);
    assert_string_equal(plain_answer(world, "tell n5 GET key:1"),
                        "(error) CLUSTERDOWN Hash slot not served");
    plain_close(world);
}

static void a_spare_replica_migrates_to_an_orphaned_master(void **)
{
    struct world *world = plain_open();
    plain_say(world, "seed 5");
    for (unsigned i = 1; i <= 7; i++) {
        char line[160];
        snprintf(line, sizeof line, "machine redis-%u", i);
        plain_say(world, line);
        snprintf(line, sizeof line,
                 "add store n%u on redis-%u cluster-enabled=yes cluster-node-timeout=1000 "
                 "repl-diskless-sync-delay=0",
                 i, i);
        plain_say(world, line);
    }
    plain_run_ms(world, 100);
    /* n1 has the replicas n4 and n7. */
    plain_say(world, "cluster create n1,n2,n3 replicas=n4,n5,n6,n7");
    run_more_ms(world, 3000);
    plain_say(world, "kill n5");
    run_more_ms(world, 15000);
    same(world, "n1.connected_replicas", 1);
    same(world, "n2.connected_replicas", 1);
    plain_close(world);
}

static void mistakes_are_reported(void **)
{
    static const struct {
        const char *line;
        const struct error_code *error;
    } rows[] = {
        {"cluster create n1,n2", ERROR_CLUSTER_FEW},
        {"cluster create n1,n2,nobody", ERROR_NOTHING_NAMED},
        {"cluster create n1,n2,redis-3", ERROR_CLUSTER_STORES},
        {"cluster create n1,n2,plain", ERROR_CLUSTER_OFF},
        {"cluster create n1,n2,n2", ERROR_CLUSTER_TWICE},
        {"cluster create n1,n2,n3 copies=n4", ERROR_EXTRA_WORD},
        {"cluster make n1,n2,n3", ERROR_EXTRA_WORD},
        {"cluster create", ERROR_MISSING_WORD},
        {"set n1 cluster-enabled=no", ERROR_NOT_WHILE_RUNNING},
        {"set n1 cluster-node-timeout=5", ERROR_NONE},
        {"set n1 cluster-node-timeout=5s", ERROR_NONE},
        {"cluster create n1,n2,n3 replicas=n4", ERROR_NONE},
        {"cluster create n1,n2,n3", ERROR_CLUSTER_NOT_EMPTY},
    };
    struct world *world = plain_open();
    for (unsigned i = 1; i <= 4; i++) {
        char line[120];
        snprintf(line, sizeof line, "machine redis-%u", i);
        plain_say(world, line);
        snprintf(line, sizeof line, "add store n%u on redis-%u cluster-enabled=yes", i, i);
        plain_say(world, line);
    }
    plain_say(world, "add store plain on redis-1");
    plain_run_ms(world, 100);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct error error = plain_try(world, rows[i].line);
        if (error.id != rows[i].error)
            fail_msg("%s: error `%s`, not `%s`", rows[i].line,
                     error_template(error.id, LANGUAGE_EN),
                     error_template(rows[i].error, LANGUAGE_EN));
    }
    assert_string_equal(plain_answer(world, "tell plain CLUSTER INFO"),
                        "ERR This instance has cluster support disabled");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(clients_spread_their_keys_and_follow_redirects),
        cmocka_unit_test(servers_find_the_node_of_each_key),
        cmocka_unit_test(a_takeover_needs_no_votes),
        cmocka_unit_test(writes_stay_paused_until_both_reasons_end),
        cmocka_unit_test(an_isolated_master_stops_serving),
        cmocka_unit_test(a_restarted_node_reads_nodes_conf),
        cmocka_unit_test(a_spare_replica_migrates_to_an_orphaned_master),
        cmocka_unit_test(mistakes_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
