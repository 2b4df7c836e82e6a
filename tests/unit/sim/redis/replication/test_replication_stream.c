/*
 * Tests the replication stream, its backlog, and how INFO and `report replication` show them. The
 * expected values follow replication.c and genRedisInfoString of Redis 7.0.15.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/replication_fixture.h"

#include "sim/net/bus_message.h"

static void assert_replication_section(const char *name, const char *head)
{
    char expected[1000];
    text_printf(&TEXT(expected),
                "# Replication\n%smaster_failover_state:no-failover\n"
                "master_replid:%s\nmaster_replid2:" NO_REPLID "\n"
                "master_repl_offset:50\nsecond_repl_offset:-1\n"
                "repl_backlog_active:1\nrepl_backlog_size:1048576\n"
                "repl_backlog_first_byte_offset:1\nrepl_backlog_histlen:50",
                head, INFO("a", "master_replid"));
    assert_reply(name, "INFO replication", expected);
}

/* Collapses each run of spaces, so that the widths of the columns do not matter. */
static const char *report(enum language language)
{
    static char table[1000];
    store_replication_report(fixture.world, &TEXT_CLEARED(table), language);
    char *to = table;
    for (const char *at = table; *at != '\0'; at++)
        if (at[0] != ' ' || at[1] != ' ')
            *to++ = *at;
    *to = '\0';
    return table;
}

static void info_and_role_describe_both_ends(void **)
{
    start_replicating("", "replicaof=a port=6380");
    play("pause c; until 3500");
    assert_replication_section("a", "role:master\nconnected_slaves:2\n"
                                    "slave0:ip=10.0.0.2,port=6379,state=online,offset=50,lag=0\n"
                                    "slave1:ip=10.0.0.3,port=6380,state=online,offset=50,lag=1\n");
    assert_replication_section("b", "role:slave\nmaster_host:10.0.0.1\nmaster_port:6379\n"
                                    "master_link_status:up\nmaster_last_io_seconds_ago:2\n"
                                    "master_sync_in_progress:0\nslave_read_repl_offset:50\n"
                                    "slave_repl_offset:50\nslave_priority:100\nslave_read_only:1\n"
                                    "replica_announced:1\nconnected_slaves:0\n");
    assert_reply("a", "ROLE",
                 "1) \"master\"\n2) (integer) 50\n"
                 "3) 1) 1) \"10.0.0.2\"\n      2) \"6379\"\n      3) \"50\"\n"
                 "   2) 1) \"10.0.0.3\"\n      2) \"6380\"\n      3) \"50\"");
    assert_reply(
        "b", "ROLE",
        "1) \"slave\"\n2) \"10.0.0.1\"\n3) (integer) 6379\n4) \"connected\"\n5) (integer) 50");
    const struct info_value id = read_info("a", "master_replid");
    assert_int_equal(strspn(id.string, "0123456789abcdef"), 40);
    assert_memory_not_equal(id.string + 24, id.string + 32, 8);
}

static void a_master_that_never_had_a_replica_has_no_stream(void **)
{
    add_redis("a", "");
    play("tell a SET k v; tell a WAIT 1 10; until 1500");
    assert_info("a", "master_repl_offset:0 second_repl_offset:-1 repl_backlog_active:0 "
                     "repl_backlog_first_byte_offset:0 mem_total_replication_buffers:0");
    assert_string_not_equal(INFO("a", "master_replid"), NO_REPLID);
    assert_log("a", "WAIT 1: (integer) 0");
}

/* Each size is the length of the command in RESP. MULTI takes 15 bytes, and EXEC 14. */
static void the_offset_grows_by_the_bytes_of_each_command(void **)
{
    static const struct {
        const char *command;
        int bytes;
    } steps[] = {{"SET k w", 27},      {"GET k", 0},
                 {"DEL none", 0},      {"MSET x 1 y 2", 42},
                 {"INCR x", 21},       {"DEL x y", 27},
                 {"SELECT 10", 0},     {"SET k v", 24 + 27},
                 {"MSET x 1 y 2", 42}, {"MULTI", 0},
                 {"SET x 3", 0},       {"SELECT 2", 0},
                 {"SET y 4", 0},       {"EXEC", 15 + 27 + 23 + 27 + 14},
                 {"SET z 5", 27},      {"MOVE z 3", 28},
                 {"SELECT 0", 0},      {"SET z 6", 23 + 27}};
    start_replicating("", "replicaof=b");
    add_external_app(fixture.world);
    app_open_connection(fixture.world, 1, "a");
    int offset = 50;
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        app_request(fixture.world, 1, steps[i].command);
        offset += steps[i].bytes;
        assert_metric("a.master_repl_offset", offset);
    }
    play("until 2600");
    assert_in_sync("b", "a");
    assert_in_sync("c", "b");
    assert_info("c", "db2:keys=1,expires=0,avg_ttl=0 db10:keys=3,expires=0,avg_ttl=0");
}

static void a_replica_counts_the_commands_of_its_master(void **)
{
    start_replicating("", NULL);
    const long long sent = INFO_NUMBER("a", "total_net_output_bytes");
    play("tell a SET x 1; tell a INCR x; tell a DEL x; tell a LPUSH l 1; until 2600");
    assert_memory_equal(INFO("b", "cmdstat_set"), "calls=2,", 8);
    assert_memory_equal(INFO("b", "cmdstat_del"), "calls=1,", 8);
    assert_info("b", "cmdstat_ping:absent");
    assert_int_equal(INFO_NUMBER("a", "total_net_output_bytes") - sent, 27 + 21 + 20 + 29);
}

static void commands_of_one_iteration_share_a_segment(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    play("until 1500");
    fixture.data_segments = 0;
    play("tell a SET k v; until 1501");
    assert_int_equal(fixture.data_segments, 1);
    assert_in_sync("b", "a");
}

/* incrementalTrimReplicationBacklog frees a block only if the rest exceeds the size. */
static void the_backlog_is_trimmed_in_whole_blocks(void **)
{
    start_replicating("repl-backlog-size=32768", NULL);
    int64_t previous = 50;
    for (int64_t written = 4096; written <= 102400; written += 4096) {
        write_kibibytes(4);
        const int64_t length = plain_metric(fixture.world, "a.repl_backlog_histlen");
        if (length != previous + 4096) {
            assert_in_range(previous + 4096 - length, 16384, 20480);
            assert_true(length >= 32768);
        }
        assert_true(length <= 32768 + 20480);
        between(fixture.world, "a.mem_total_replication_buffers", length, length + 20480);
        assert_int_equal(INFO_NUMBER("a", "repl_backlog_first_byte_offset"),
                         50 + written - length + 1);
        previous = length;
    }
}

static void the_backlog_keeps_what_the_slowest_replica_still_needs(void **)
{
    play("set m-1 tcp_wmem=16KiB; set m-2 tcp_rmem=16KiB");
    start_replicating("repl-backlog-size=16384", "replicaof=a");
    play("pause b");
    write_kibibytes(200);
    between(fixture.world, "a.repl_backlog_histlen", 100000, 204850);
    assert_in_sync("c", "a");
    play("resume b; until 2790");
    assert_in_sync("b", "a");
    play("pause b");
    write_kibibytes(200);
    play("kill b; until 3100");
    between(fixture.world, "a.repl_backlog_histlen", 16384, 16384 + 20480);
    assert_in_sync("c", "a");
}

/* canFeedReplicaReplBuffer skips a replica whose snapshot has not started. */
static void a_replica_holds_no_backlog_before_the_fork(void **)
{
    add_redis("a", "repl-backlog-size=16384 repl-diskless-sync-delay=5");
    add_redis("b", "replicaof=a");
    play("until 100");
    write_kibibytes(60);
    between(fixture.world, "a.repl_backlog_histlen", 16384, 16384 + 20480);
}

static void a_backlog_returns_its_memory(void **)
{
    add_redis("a", "");
    const uint64_t before = fixture.world->region.arena_live;
    repl_backlog_open(fixture.world, id_of("a"));
    for (int i = 0; i < 200; i++)
        repl_push(fixture.world, id_of("a"), &(struct repl_item){.bytes = 14, .kind = REPL_PING});
    uint64_t item = 0;
    assert_true(repl_backlog_find(fixture.world, id_of("a"), 1400, &item));
    assert_int_equal(item, 100);
    assert_false(repl_backlog_find(fixture.world, id_of("a"), 1401, &item));
    assert_false(repl_wait_told(fixture.world, id_of("a"), 1, 0, &item));
    assert_non_null(vector_push(&fixture.world->region,
                                &repl_of(fixture.world, id_of("a"))->replicas,
                                sizeof(struct replica)));
    repl_forget(fixture.world, id_of("a"));
    assert_int_equal(fixture.world->region.arena_live, before);
    assert_false(repl_backlog_find(fixture.world, id_of("a"), 0, &item));
}

/* processCommand panics, because a replica cannot reject a command of its master. */
static void a_replica_that_cannot_persist_crashes_on_the_next_write(void **)
{
    start_replicating("repl-ping-replica-period=1",
                      "replicaof=a replica-ignore-disk-write-errors=yes");
    play("set b save=\"60 1\"; fail-disk m-2; tell b BGSAVE; set c save=\"60 1\"; "
         "fail-disk m-3; tell c BGSAVE; until 3500");
    assert_in_sync("b", "a");
    play("tell a SET x 1; until 3600");
    assert_metric("b.up", 0);
    assert_in_sync("c", "a");
}

static void a_write_is_safe_from_disk_loss_only_if_it_can_reach_a_replica(void **)
{
    play("link m-1 m-2 latency=50ms");
    start_replicating("", NULL);
    play("add client first on app-1 to=a count=3; until 2530; tell a WAIT 2 1");
    assert_metric("a.at_risk_disk", 0);
    play("cut m-1 m-2");
    assert_metric("a.at_risk_disk", 3);
    play("heal all; kill b");
    assert_metric("a.at_risk_disk", 3);
}

static void the_replica_that_is_furthest_ahead_decides_the_risk(void **)
{
    play("link m-1 m-2 latency=50ms");
    start_replicating("", NULL);
    play("set a repl-diskless-sync-delay=5");
    add_redis("c", "replicaof=a");
    play("add client orders on app-1 to=a count=3; until 2530");
    assert_metric("orders.acked", 3);
    assert_metric("a.at_risk_disk", 0);
}

static void the_report_lists_replicas_below_their_master(void **)
{
    assert_string_equal(report(LANGUAGE_EN), "There is no master.\n");
    start_replicating("", "replicaof=b");
    play("cut m-1 m-2; tell a SET x 1; until 4500");
    assert_string_equal(report(LANGUAGE_EN), "a 77 master, backlog from 0\n"
                                             " b 50 -27 B ack 50 lag 2 s link up\n"
                                             " c 50 -0 B ack 50 lag 0 s link up\n");
    play("kill c; tell a CLIENT KILL TYPE replica; tell b CLIENT KILL TYPE master");
    assert_string_equal(report(LANGUAGE_EN), "a 77 master, backlog from 0\n"
                                             " b 50 -27 B link down, can resync partially\n"
                                             " c 0 down\n");
    play("kill a");
    assert_string_equal(report(LANGUAGE_KO), "a 0 마스터, 다운\n"
                                             " b 50 -0 B 연결 끊김, 전체 동기화 필요\n"
                                             " c 0 다운\n");
}

static void the_report_follows_a_full_sync(void **)
{
    start_replicating("rdb-key-save-delay=1000000", "");
    play("set m-3 fsync=2s; tell c REPLICAOF a; until 3200");
    const char *expected = "a 50 master, backlog from 0\n"
                           " b 50 -0 B ack 50 lag 0 s link up\n"
                           " c 0 -50 B ack 0 lag 0 s receiving a snapshot\n";
    assert_string_equal(report(LANGUAGE_EN), expected);
    struct store_stream stream;
    store_stream_read(fixture.world, id_of("b"), &stream);
    assert_true(stream.master == id_of("a") && !stream.goes_on);
    play("until 3900");
    assert_string_equal(report(LANGUAGE_EN), expected);
    play("until 6000; tell c REPLICAOF NO ONE; tell c SET x 1");
    assert_non_null(strstr(report(LANGUAGE_EN), "\nc 100 master, backlog from 50\n"));
}

static void a_published_message_passes_through_a_chain_and_leaves_the_backlogs(void **)
{
    start_replicating("repl-backlog-size=16384", "replicaof=b");
    add_external_app(fixture.world);
    app_open_connection(fixture.world, 1, "c");
    app_request(fixture.world, 1, "SUBSCRIBE news");
    play("tell a PUBLISH news hi; until 2600");
    assert_non_null(strstr(app_connections[1].at, "message\r\n$4\r\nnews\r\n$2\r\nhi\r\n"));
    assert_info("c", "slave_repl_offset:85");
    const struct message post = sent_by("a", RESP_STREAM_POST).last;
    const struct bus_message *message = bus_message_at(fixture.world, bus_message_of(&post));
    assert_int_equal(message->retained, 3);
    write_kibibytes(40);
    assert_int_equal(message->retained, 2);
    play("kill c");
    assert_int_equal(message->retained, 1);
}

/* feedReplicationBuffer checks the limit before the kernel can take any of the bytes. */
static void a_value_above_the_output_limit_drops_a_healthy_replica(void **)
{
    start_replicating("repl-backlog-size=16384 client-output-buffer-limit=\"replica 64kb 0 0\"",
                      NULL);
    play("add client small on app-1 to=a value=30KB count=1; until 2550");
    assert_in_sync("b", "a");
    play("add client large on app-1 to=a value=100KB count=1; until 2600");
    assert_log("a", "for overcoming of output buffer limits|"
                    "Connection with replica 10.0.0.2:6379 lost.");
}

static void count_short_segments(void *count, struct world *, const struct wire_segment *segment)
{
    if (segment->fate == WIRE_LEFT && segment->to == id_of("b") && segment->length % 1448 != 0)
        ++*(unsigned *)count;
}

/* _writeToClient writes one block of the backlog at a time, and each write ends a segment. */
static void a_batch_of_more_than_16_kib_takes_two_writes(void **)
{
    static unsigned writes;
    start_replicating("", NULL);
    /* The large value opens the congestion window. */
    play("add client large on app-1 to=a count=1 value=200KB; until 2550");
    play("set m-1 fsync=100ms; tell a SAVE"); /* The commands queue up for a single turn. */
    play("add client batch on app-1 to=a count=24 connections=24 value=1KB; until 2620");
    wire_listen(fixture.world, count_short_segments, &writes);
    play("until 2800");
    assert_in_sync("b", "a");
    assert_int_equal(writes, 2);
}

/* sentinelSendHello sends the name under which the master is monitored. */
static void a_hello_carries_the_monitored_name(void **)
{
    add_redis("a", "");
    play("add sentinel s on m-2 watch=none; tell s SENTINEL MONITOR mymaster 10.0.0.1 6379 1");
    add_external_app(fixture.world);
    app_open_connection(fixture.world, 1, "a");
    app_request(fixture.world, 1, "SUBSCRIBE __sentinel__:hello");
    play("until 4000");
    assert_non_null(strstr(app_connections[1].at, ",0,mymaster,"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        REPLICATION_TEST(info_and_role_describe_both_ends),
        REPLICATION_TEST(a_master_that_never_had_a_replica_has_no_stream),
        REPLICATION_TEST(the_offset_grows_by_the_bytes_of_each_command),
        REPLICATION_TEST(a_replica_counts_the_commands_of_its_master),
        REPLICATION_TEST(commands_of_one_iteration_share_a_segment),
        REPLICATION_TEST(the_backlog_is_trimmed_in_whole_blocks),
        REPLICATION_TEST(the_backlog_keeps_what_the_slowest_replica_still_needs),
        REPLICATION_TEST(a_replica_holds_no_backlog_before_the_fork),
        REPLICATION_TEST(a_backlog_returns_its_memory),
        REPLICATION_TEST(a_replica_that_cannot_persist_crashes_on_the_next_write),
        REPLICATION_TEST(a_write_is_safe_from_disk_loss_only_if_it_can_reach_a_replica),
        REPLICATION_TEST(the_replica_that_is_furthest_ahead_decides_the_risk),
        REPLICATION_TEST(the_report_lists_replicas_below_their_master),
        REPLICATION_TEST(the_report_follows_a_full_sync),
        REPLICATION_TEST(a_published_message_passes_through_a_chain_and_leaves_the_backlogs),
        REPLICATION_TEST(a_value_above_the_output_limit_drops_a_healthy_replica),
        REPLICATION_TEST(a_batch_of_more_than_16_kib_takes_two_writes),
        REPLICATION_TEST(a_hello_carries_the_monitored_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
