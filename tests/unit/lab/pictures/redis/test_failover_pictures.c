/* Tests the pictures of replicas, Sentinels and shards against the runs that they show. */
#include "tests/unit/fixtures/explore_picture.h"

static const char replication[] =
    "network latency=0.5ms\nmachine app-1\nmachine redis-1\nmachine redis-2\nmachine admin-1\n"
    "add store master on redis-1 save=\"\" repl-diskless-sync-delay=0\n"
    "add client orders on app-1 to=master op=set rate=200/s arrival=constant connections=100";
#define REPLICA "add store replica on redis-2 save=\"\" replicaof=master\n"
#define SENTINELS(master, third_host)                                                              \
    "add sentinel s1 on app-1 watch=" master " down-after-milliseconds=5000\n"                     \
    "add sentinel s2 on redis-2 watch=" master " down-after-milliseconds=5000\n"                   \
    "add sentinel s3 on " third_host " watch=" master " down-after-milliseconds=5000\n"

static const char writer[] =
    "network latency=0.5ms\nmachine app-1 zone=c\n"
    "add client orders on app-1 op=set rate=100/s arrival=constant keys=1000 value=10KB";
#define NODE(n, zone)                                                                              \
    "machine redis-" n " zone=" zone "\nadd store n" n " on redis-" n                              \
    " cluster-enabled=yes cluster-node-timeout=2s maxmemory=8mb\n"
#define CLUSTER                                                                                    \
    NODE("1", "a")                                                                                 \
    NODE("2", "a") NODE("3", "b") "cluster create n1,n2,n3\nset orders via=n1,n2,n3\n"

static void a_replica_copies_a_master_that_restarted_empty(void **)
{
    open_run("line", replication, REPLICA "at 10.5s kill master\nat 11s start master");
    run_until(10900);
    draw_picture_at_all_sizes();
    assert_text_count(0, "lost");
    run_until(15000);
    draw_picture_at_all_sizes();
    assert_int_equal(read_metric("orders.acked_lost"), 2100);
    assert_text_count(2, "2,100 orders lost");
    assert_text_count(2, " 800 orders");
}

static void a_replaced_master_loses_the_orders_sent_to_its_address(void **)
{
    open_run("sentinels", replication,
             REPLICA SENTINELS("master", "admin-1") "at 10.5s pause master for 8s");
    run_until(24000);
    draw_picture_at_all_sizes();
    expect_text("✓ failover done");
    expect_number("%s only here", read_metric("master.at_risk_disk"));
    run_until(42000);
    draw_picture_at_all_sizes();
    expect_text("read-only");
    assert_true(read_metric("orders.acked_lost") > 0);
    expect_number("%s orders lost", read_metric("orders.lost"));
    assert_text_count(0, "in flight");
}

static void dead_sentinels_do_not_report_on_the_master(void **)
{
    open_run("sentinels", replication,
             REPLICA SENTINELS("master", "admin-1") "add store second on admin-1 replicaof=master\n"
                                                    "at 5s kill s1\nat 5s kill s2\nat 5s kill s3");
    run_until(6000);
    draw_picture(114, 9);
    expect_text("no monitoring");
    assert_text_count(0, "master responds");
}

static void a_single_redis_shows_its_keys_against_maxmemory(void **)
{
    open_run("slots", writer,
             "machine redis-1\nadd store n1 on redis-1 maxmemory=8mb\nset orders to=n1");
    run_until(2000);
    draw_picture_at_all_sizes();
    expect_number("%s keys", read_metric("n1.keys"));
    expect_number(" %s%%", (read_metric("n1.used_memory") * 100 + (4 << 20)) / (8 << 20));
    assert_text_count(0, "OOM");
    assert_text_count(0, "replica");
    run_until(15000);
    draw_picture_at_all_sizes();
    assert_true(read_metric("orders.refused") > 0);
    expect_text("OOM");
    expect_text("100%");
}

static void each_shard_shows_its_own_keys_at_every_width(void **)
{
    static const int sizes[][2] = {{38, 6}, {78, 4}, {114, 9}};
    open_run("slots", writer, CLUSTER);
    run_until(15000);
    draw_picture_at_all_sizes();
    expect_text("slots 0-5460");
    expect_text("slots 5461-10922");
    expect_text("slots 10923-16383");
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        draw_picture(sizes[i][0], sizes[i][1]);
        expect_number("%s keys", read_metric("n1.keys"));
        expect_number("%s keys", read_metric("n3.keys"));
        assert_text_count(0, "OOM");
    }
}

static void zones_show_a_master_that_has_no_majority(void **)
{
    open_run("zones", writer, CLUSTER "at 10s power-cut zone=a");
    run_until(9000);
    draw_picture(114, 9);
    assert_text_count(0, "majority");
    expect_text("app orders");
    run_until(16000);
    draw_picture(114, 9);
    expect_text("1 of 3 masters: no majority");
    assert_text_count(1, "CLUSTERDOWN");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_replica_copies_a_master_that_restarted_empty, close_run),
        cmocka_unit_test_teardown(a_replaced_master_loses_the_orders_sent_to_its_address,
                                  close_run),
        cmocka_unit_test_teardown(dead_sentinels_do_not_report_on_the_master, close_run),
        cmocka_unit_test_teardown(a_single_redis_shows_its_keys_against_maxmemory, close_run),
        cmocka_unit_test_teardown(each_shard_shows_its_own_keys_at_every_width, close_run),
        cmocka_unit_test_teardown(zones_show_a_master_that_has_no_majority, close_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
