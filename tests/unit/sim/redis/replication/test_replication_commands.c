/*
 * Tests REPLICAOF, WAIT, FAILOVER and the settings that reject commands. The expected values follow
 * replication.c and processCommand of Redis 7.0.15.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/replication_fixture.h"

#include "sim/net/external_ports.h"

#define NOT_AN_INTEGER "ERR value is not an integer or out of range"
#define NEEDS_BOTH "ERR FAILOVER with force option requires both a timeout and target HOST and IP."

static void connect_app(const char *name)
{
    add_external_app(fixture.world);
    app_open_connection(fixture.world, 1, name);
}

static void invalid_arguments_are_rejected_and_change_nothing(void **)
{
    static const char *const rows[][2] = {
        {"REPLICAOF b 6379 x", "ERR wrong number of arguments for 'replicaof' command"},
        {"REPLICAOF nowhere", "ERR wrong number of arguments for 'replicaof' command"},
        {"REPLICAOF NO x", "ERR Invalid master port"},
        {"REPLICAOF b ONE", "ERR Invalid master port"},
        {"REPLICAOF b -1", "ERR Invalid master port"},
        {"REPLICAOF b 65536", "ERR Invalid master port"},
        {"REPLICAOF b 65535",
         "ERR no simulated Redis has this address (real Redis replies OK and keeps retrying)"},
        {"WAIT x 0", NOT_AN_INTEGER},
        {"WAIT 1 x", "ERR timeout is not an integer or out of range"},
        {"WAIT 1 -1", "ERR timeout is negative"},
        {"FAILOVER ABORT", "ERR No failover in progress."},
        {"FAILOVER ABORT FORCE", "ERR syntax error"},
        {"FAILOVER x y 1", "ERR syntax error"},
        {"FAILOVER TIMEOUT", "ERR syntax error"},
        {"FAILOVER TIMEOUT x", NOT_AN_INTEGER},
        {"FAILOVER TIMEOUT 0", "ERR FAILOVER timeout must be greater than 0"},
        {"FAILOVER TIMEOUT 1 TIMEOUT 1", "ERR syntax error"},
        {"FAILOVER TO b", "ERR syntax error"},
        {"FAILOVER TO b x", NOT_AN_INTEGER},
        {"FAILOVER TO b 6379 TO b 6379", "ERR syntax error"},
        {"FAILOVER FORCE FORCE", "ERR syntax error"},
        {"FAILOVER FORCE TIMEOUT 1", NEEDS_BOTH},
        {"FAILOVER FORCE TO b 6379", NEEDS_BOTH},
        {"FAILOVER TO b 6380", "ERR FAILOVER target HOST and PORT is not a replica."},
        {"FAILOVER TO c 6379", "ERR FAILOVER target HOST and PORT is not a replica."}};
    start_replicating("", "");
    connect_app("a");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char expected[120];
        text_printf(&TEXT(expected), "-%s\r\n", rows[i][1]);
        assert_app_reply(fixture.world, 1, rows[i][0], expected);
    }
    assert_info("a", "role:master master_failover_state:no-failover master_repl_offset:50");
}

static void commands_are_rejected_in_the_wrong_role(void **)
{
    start_replicating("", "");
    assert_reply("b", "FAILOVER", "(error) ERR FAILOVER is not valid when server is a replica.");
    assert_reply("c", "FAILOVER", "(error) ERR FAILOVER requires connected replicas.");
    assert_non_null(
        strstr(tell("b", "WAIT 0 0"), "ERR WAIT cannot be used with replica instances."));
    play("add client orders on app-1 to=b wait=1 count=1; set a repl-diskless-sync-delay=5; "
         "tell c REPLICAOF a; until 2600");
    assert_int_equal(sent_by("b", RESP_READONLY).count, 1);
    assert_int_equal(sent_by("b", RESP_ERROR).count, 1);
    assert_reply("a", "FAILOVER TO c 6379", "(error) ERR FAILOVER target replica is not online.");
}

static void a_cluster_node_rejects_replicaof_and_failover(void **)
{
    add_redis("a", "cluster-enabled=yes");
    connect_app("a");
    assert_app_reply(fixture.world, 1, "REPLICAOF NO ONE",
                     "-ERR REPLICAOF not allowed in cluster mode.\r\n");
    assert_app_reply(
        fixture.world, 1, "FAILOVER",
        "-ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.\r\n");
}

static void replicaof_accepts_every_name_of_a_server(void **)
{
    static const char *const commands[] = {"REPLICAOF a", "REPLICAOF m-1 6379",
                                           "REPLICAOF 10.0.0.1 6379", "REPLICAOF 127.0.0.1 7001",
                                           "REPLICAOF localhost 7001"};
    start_replicating("", "port=7001");
    connect_app("b");
    external_ports_put(fixture.world, id_of("a"), 7001);
    external_ports_put(fixture.world, id_of("app"), 7002);
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
        assert_app_reply(fixture.world, 1, commands[i],
                         "+OK Already connected to specified master\r\n");
    /* The ports of the real host exist only for external apps, and only on its loopback address. */
    assert_non_null(strstr(tell("b", "REPLICAOF 127.0.0.1 7001"), "no simulated Redis"));
    assert_non_null(
        strstr(app_request(fixture.world, 1, "REPLICAOF localhost 7002"), "no simulated Redis"));
    assert_app_reply(fixture.world, 1, "REPLICAOF m-3 7001", "+OK\r\n");
    assert_info("b", "master_host:10.0.0.3 master_port:7001");
    assert_app_reply(fixture.world, 1, "REPLICAOF localhost 6379", "+OK\r\n");
    assert_info("b", "master_host:10.0.0.2");
    assert_reply("a", "REPLICAOF NO ONE", "OK");
    assert_info("a", "second_repl_offset:-1");
}

/* Sentinel follows its REPLICAOF with CONFIG REWRITE. */
static void a_new_role_survives_a_restart_only_if_the_file_is_rewritten(void **)
{
    start_replicating("", "replicaof=a config-file=/etc/redis.conf");
    play("tell c REPLICAOF NO ONE; restart c; until 2600");
    assert_info("c", "role:slave");
    play("tell c CONFIG SET replica-priority 7");
    repl_order(fixture.world, id_of("c"), 0, true);
    play("restart c; until 2700");
    assert_info("c", "role:master");
    assert_reply("c", "CONFIG GET replica-priority", "1) \"replica-priority\"\n2) \"7\"");
}

/* refreshGoodSlavesCount accepts a lag that equals the limit. */
static void min_replicas_rejects_writes_once_the_lag_exceeds_the_limit(void **)
{
    start_replicating("min-replicas-to-write=2 min-replicas-max-lag=2",
                      "replicaof=a min-replicas-to-write=1");
    play("pause b; until 5000");
    assert_reply("a", "SET x 1", "OK");
    play("until 5002");
    assert_reply("a", "SET x 2", "(error) NOREPLICAS Not enough good replicas to write.");
    assert_info("a", "min_slaves_good_slaves:1");
    assert_info("c", "min_slaves_good_slaves:0");
    assert_reply("c", "SET x 2", "(error) READONLY You can't write against a read only replica.");
    play("kill c; until 5010");
    assert_info("a", "min_slaves_good_slaves:0");
    play("set a min-replicas-max-lag=0");
    assert_reply("a", "SET x 3", "OK");
    assert_info("a", "min_slaves_good_slaves:absent");
}

static void stale_reads_are_rejected_only_without_a_link(void **)
{
    start_replicating("replica-serve-stale-data=no", "replicaof=a replica-serve-stale-data=no");
    assert_reply("a", "GET k", "\"v\"");
    assert_reply("c", "GET k", "\"v\"");
    play("kill a; until 2600");
    assert_reply("b", "GET k", "\"v\"");
    assert_non_null(strstr(tell("c", "GET k"), "MASTERDOWN"));
}

/* The ACK does not include the GETACK that asked for it. */
static void wait_asks_for_acks_and_returns_after_one_round_trip(void **)
{
    start_replicating("", "replicaof=a");
    assert_reply("a", "WAIT 2 0", "(integer) 2");
    assert_reply("a", "WAIT -1 0", "(integer) 2");
    play("tell a SET x 1");
    assert_reply("a", "WAIT 2 0", "(blocked: the reply will appear in the log)");
    play("until 2600");
    assert_log("a", "02.501  WAIT 2: (integer) 2 after 1.0 ms\n");
    assert_info("a",
                "master_repl_offset:114 slave0:ip=10.0.0.2,port=6379,state=online,offset=77,lag=0");
    assert_reply("a", "WAIT 2 0", "(integer) 2");
}

/* An idle server notices a timeout when its next cron wakes the event loop. */
static void each_wait_ends_at_its_own_timeout(void **)
{
    start_replicating("", "replicaof=a");
    play("pause c; tell a SET x 1; tell a WAIT 3 201; tell a WAIT 2 9223372036855; "
         "tell a WAIT 4 402; tell a WAIT 4294967296 18446744073710; until 3500; resume c; "
         "until 3600");
    assert_log("a", "02.701  WAIT 3: (integer) 1 after 201.0 ms|03.001  WAIT 4: (integer) 1|"
                    "03.500  WAIT 2: (integer) 2");
    assert_int_equal(count_logged("a", "WAIT"), 3);
    play("tell a REPLICAOF b");
    assert_log("a", "UNBLOCKED after 1100.0 ms");
}

static void an_app_waits_only_for_its_own_writes(void **)
{
    start_replicating("", NULL);
    connect_app("a");
    assert_app_reply(fixture.world, 1, "SET x 1", "+OK\r\n");
    app_send(fixture.world, 1, "WAIT 1 0");
    assert_string_equal(app_receive(fixture.world, 1, 3), ":1\r\n");
    play("pause b; tell a SET y 1");
    app_open_connection(fixture.world, 2, "a");
    assert_app_reply(fixture.world, 2, "WAIT 1 0", ":1\r\n");
    assert_int_equal(sent_by("a", RESP_GETACK).count, 1);
    assert_app_reply(fixture.world, 2, "WAIT 2 50", ":1\r\n");
}

static void wait_blocks_the_rest_of_a_pipeline(void **)
{
    start_replicating("", NULL);
    play("pause b; add client orders on app-1 to=a wait=1 count=3 connections=1 pipeline=3; "
         "add client other on app-1 to=a wait=2 count=1; until 2600; kill other; until 2700");
    assert_metric("orders.acked", 0);
    assert_int_equal(sent_by("orders", RESP_WAIT).count, 3);
    assert_memory_equal(INFO("a", "cmdstat_set"), "calls=3,", 8);
    assert_info("a", "blocked_clients:1");
    play("resume b; until 2710");
    assert_metric("orders.acked", 3);
    assert_int_equal(sent_by("a", RESP_COUNT).bytes, 3 * strlen(":1\r\n"));
    assert_int_equal(sent_by("a", RESP_COUNT).last.count.replicas, 1);
    assert_int_equal(count_logged("a", "WAIT"), 0);
}

/* Only Redisson's lock sends this message with a timeout, so the test passes it in directly. */
static void a_simulated_wait_returns_the_count_at_its_timeout(void **)
{
    start_replicating("", NULL);
    struct message request = {.type = RESP_WAIT,
                              .wait = {.replicas = 1, .write = 5, .timeout_ms = 201, .tag = 7}};
    const struct message reply = repl_wait(fixture.world, id_of("a"), 0, &request);
    assert_true(reply.type == RESP_COUNT && reply.count.replicas == 1);
    assert_true(reply.count.write == 5 && reply.count.tag == 7);
    request.wait.replicas = 2;
    repl_wait(fixture.world, id_of("a"), repl_of(fixture.world, id_of("b"))->link, &request);
    play("until 2700");
    assert_int_equal(sent_by("a", RESP_COUNT).count, 0);
    play("until 2702");
    assert_int_equal(sent_by("a", RESP_COUNT).last.count.replicas, 1);
    assert_in_sync("b", "a");
}

/* replicationSetMaster calls disconnectAllBlockedClients. */
static void a_demotion_disconnects_blocked_clients(void **)
{
    start_replicating("", "");
    connect_app("a");
    app_send(fixture.world, 1, "BLPOP list 0");
    play("kill b; kill c; add client orders on app-1 to=a wait=1 count=1; until 2600; "
         "pause orders; tell a REPLICAOF c; until 2610");
    assert_int_equal(sent_by("a", RESP_UNBLOCKED).count, 1);
    assert_non_null(strstr(app_connections[1].at, "-UNBLOCKED"));
    assert_metric("a.connected_clients", 0);
    assert_metric("m-1.tcp_established", 0);
}

/* isReadyToShutdown needs the exact offset from every replica. */
static void a_shutdown_waits_for_the_last_replica(void **)
{
    start_replicating("", "replicaof=a");
    play("pause c; tell a SET x 1; stop a; until 4500");
    assert_metric("a.up", 1);
    play("resume c; until 5500");
    assert_metric("a.up", 0);
}

static void failover_picks_the_first_replica_that_catches_up(void **)
{
    start_replicating("", "replicaof=a");
    play("pause b; tell a SET x 1");
    assert_reply("a", "FAILOVER TIMEOUT 18446744073710", "OK");
    connect_app("a");
    assert_app_reply(fixture.world, 1, "FAILOVER", "-ERR FAILOVER already in progress.\r\n");
    assert_app_reply(fixture.world, 1, "REPLICAOF c",
                     "-ERR REPLICAOF not allowed while failing over.\r\n");
    play("add client orders on app-1 to=a count=1; until 3000");
    assert_info("a", "master_failover_state:waiting-for-sync master_repl_offset:77");
    play("until 3010");
    assert_log("a", "FAILOVER requested to any replica.|"
                    "03.001  Failover target 10.0.0.3:6379 is synced, failing over.");
    assert_log("c", "Failover request received for replid |MASTER MODE enabled (failover request");
    assert_info("a", "master_failover_state:no-failover");
    assert_int_equal(sent_by("a", RESP_READONLY).count, 1);
    assert_in_sync("a", "c");
    play("tell c REPLICAOF b; tell c REPLICAOF NO ONE");
    assert_log("c", "MASTER MODE enabled (user request");
}

/* replicationCron sends no PING during a failover with a timeout. */
static void failover_is_aborted_if_its_target_does_not_catch_up(void **)
{
    start_replicating("repl-ping-replica-period=5", "replicaof=a");
    play("pause b; tell a SET x 1; tell a FAILOVER TO 10.0.0.2 6379 TIMEOUT 801; "
         "add client orders on app-1 to=a count=1; until 3300");
    assert_info("a", "master_repl_offset:77");
    play("until 3310");
    assert_log("a",
               "FAILOVER requested to 10.0.0.2:6379.|"
               "03.301  FAILOVER to 10.0.0.2:6379 aborted: Replica never caught up before timeout");
    assert_info("a", "role:master master_failover_state:no-failover second_repl_offset:-1");
    assert_int_equal(count_logged("a", "failing over"), 0);
    assert_metric("orders.acked", 1);
}

static void a_forced_failover_loses_what_the_target_lacks(void **)
{
    start_replicating("", NULL);
    play("cut m-1 m-2; tell a SET x 1; tell a FAILOVER TO b 6379 TIMEOUT 50 FORCE; "
         "until 2600; heal all; until 2650");
    assert_log("a", "02.601  FAILOVER to 10.0.0.2:6379 time out exceeded, failing over.");
    assert_info("a", "master_failover_state:no-failover");
    assert_reply("a", "GET x", "(nil)");
    assert_in_sync("a", "b");
}

static void failover_abort_restores_the_master_in_both_states(void **)
{
    start_replicating("", "");
    play("pause b; tell a FAILOVER; until 2600");
    assert_info("a", "role:slave master_failover_state:failover-in-progress");
    assert_reply("a", "FAILOVER ABORT", "OK");
    assert_info("a", "role:master master_failover_state:no-failover");
    play("resume b; until 3500; pause b; tell a SET x 1; tell a FAILOVER; tell c REPLICAOF a; "
         "until 3600");
    assert_int_equal(sent_by("a", RESP_NOMASTERLINK).count, 1);
    assert_reply("a", "FAILOVER ABORT", "OK");
    assert_log("a", "FAILOVER to 10.0.0.2:6379 aborted: Failover manually aborted|"
                    "FAILOVER to any replica aborted: Failover manually aborted");
}

/* syncCommand accepts PSYNC FAILOVER only from the history that it replicates. */
static void a_target_with_another_history_rejects_the_failover(void **)
{
    start_replicating("", "");
    play("tell a FAILOVER; tell b REPLICAOF NO ONE; tell b REPLICAOF c; until 2600");
    assert_log("a", "FAILOVER to 10.0.0.2:6379 aborted: Failover target rejected psync request");
    assert_int_equal(sent_by("b", RESP_ERROR).count, 1);
    assert_info("a", "role:master master_failover_state:no-failover");
    assert_in_sync("b", "c");
}

/* beforeSleep holds GETACK back during the pause, and replicationFeedSlaves ignores a replica. */
static void a_wait_during_a_failover_does_not_move_the_offset(void **)
{
    start_replicating("", NULL);
    play("tell a SET x 1; tell a FAILOVER TIMEOUT 5000; tell a WAIT 2 0; until 3500");
    assert_info("a", "master_repl_offset:77");
    assert_in_sync("a", "b");
}

/* DEBUG SLEEP makes each replica read both connections in one iteration, in opposite orders. */
static void a_promotion_applies_the_masters_commands_at_most_once(void **)
{
    start_replicating("", "replicaof=a");
    connect_app("b");
    app_open_connection(fixture.world, 2, "c");
    play("until 2510; tell b DEBUG SLEEP 0.05; tell c DEBUG SLEEP 0.05");
    app_send(fixture.world, 2, "REPLICAOF NO ONE");
    play("until 2520; tell a RPUSH l 1; until 2530");
    app_send(fixture.world, 1, "REPLICAOF NO ONE");
    play("until 2600");
    assert_info("b", "role:master master_repl_offset:79");
    assert_reply("b", "LLEN l", "(integer) 1");
    const bool has_push = strcmp(tell("c", "LLEN l"), "(integer) 1") == 0;
    assert_metric("c.master_repl_offset", has_push ? 79 : 50);
}

/* A cluster node keeps its role in nodes.conf, so redis.conf is not rewritten. */
static void a_cluster_failover_silences_the_stream_and_saves_only_the_role(void **)
{
    const char *settings =
        "cluster-enabled=yes repl-ping-replica-period=1 config-file=/etc/redis.conf";
    add_redis("a", settings);
    add_redis("b", settings);
    play("add store c on m-3 cluster-enabled=yes; add store d on app-1 cluster-enabled=yes; "
         "tell b CONFIG SET replica-priority 7; cluster create a,c,d replicas=b; until 2500; "
         "tell b CLUSTER FAILOVER; pause b; until 2600");
    const int64_t offset = plain_metric(fixture.world, "a.master_repl_offset");
    play("tell a WAIT 2 0; until 4500");
    assert_metric("a.master_repl_offset", offset);
    play("restart b; until 4501");
    assert_info("b", "role:slave slave_priority:100");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        REPLICATION_TEST(invalid_arguments_are_rejected_and_change_nothing),
        REPLICATION_TEST(commands_are_rejected_in_the_wrong_role),
        REPLICATION_TEST(a_cluster_node_rejects_replicaof_and_failover),
        REPLICATION_TEST(replicaof_accepts_every_name_of_a_server),
        REPLICATION_TEST(a_new_role_survives_a_restart_only_if_the_file_is_rewritten),
        REPLICATION_TEST(min_replicas_rejects_writes_once_the_lag_exceeds_the_limit),
        REPLICATION_TEST(stale_reads_are_rejected_only_without_a_link),
        REPLICATION_TEST(wait_asks_for_acks_and_returns_after_one_round_trip),
        REPLICATION_TEST(each_wait_ends_at_its_own_timeout),
        REPLICATION_TEST(an_app_waits_only_for_its_own_writes),
        REPLICATION_TEST(wait_blocks_the_rest_of_a_pipeline),
        REPLICATION_TEST(a_simulated_wait_returns_the_count_at_its_timeout),
        REPLICATION_TEST(a_demotion_disconnects_blocked_clients),
        REPLICATION_TEST(a_shutdown_waits_for_the_last_replica),
        REPLICATION_TEST(failover_picks_the_first_replica_that_catches_up),
        REPLICATION_TEST(failover_is_aborted_if_its_target_does_not_catch_up),
        REPLICATION_TEST(a_forced_failover_loses_what_the_target_lacks),
        REPLICATION_TEST(failover_abort_restores_the_master_in_both_states),
        REPLICATION_TEST(a_target_with_another_history_rejects_the_failover),
        REPLICATION_TEST(a_wait_during_a_failover_does_not_move_the_offset),
        REPLICATION_TEST(a_promotion_applies_the_masters_commands_at_most_once),
        REPLICATION_TEST(a_cluster_failover_silences_the_stream_and_saves_only_the_role),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
