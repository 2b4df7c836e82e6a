/*
 * Tests a full synchronization, from the master's fork to the last byte, and the failures of
 * each step. The expected values follow replication.c of Redis 7.0.15.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/replication_fixture.h"

#include "sim/redis/persistence/aof_files.h"

#define SYNC_LOG "MASTER <-> REPLICA sync: "

/* The master's child needs 3.3 s for a snapshot. */
static void add_slow_master(const char *settings)
{
    add_redis("a", settings);
    play("set a rdb-key-save-delay=1100000; tell a DEBUG POPULATE 3 key 1000");
}

/* The snapshot has about 200 KB, which is far more than the sockets hold. */
static void add_large_master(const char *settings)
{
    play("set m-1 tcp_wmem=32KiB; set m-2 tcp_rmem=32KiB; set m-3 tcp_rmem=32KiB");
    add_redis("a", settings);
    play("tell a DEBUG POPULATE 20 key 10000");
}

/* The stream is "$EOF:", a mark of 40 bytes, CRLF, the snapshot, and the mark again. */
static void a_diskless_sync_replaces_the_data_and_the_snapshot(void **)
{
    add_large_master("");
    add_redis("b", "");
    const struct info_value first_id = read_info("a", "master_replid");
    play("tell b SET old 1; tell b REPLICAOF a; until 500");
    assert_log("a", "Starting BGSAVE for SYNC with target: replicas sockets|"
                    "Synchronization with replica 10.0.0.2:6379 succeeded");
    assert_log("b", SYNC_LOG "receiving streamed RDB from master with EOF to disk|" SYNC_LOG
                             "Flushing old data|" SYNC_LOG "Loading DB in memory|" SYNC_LOG
                             "Finished with success");
    assert_string_not_equal(INFO("a", "master_replid"), first_id.string);
    assert_null(find_file("a", "dump.rdb"));
    play("tell a SAVE; until 600");
    const uint64_t bytes = find_file("a", "dump.rdb")->length;
    assert_int_equal(find_file("b", "dump.rdb")->durable, bytes);
    assert_int_equal(sent_by("a", RESP_BULK_HEAD).bytes, 47);
    assert_int_equal(sent_by("a", RESP_BULK).bytes, bytes + 40);
    assert_int_equal(sent_by("a", RESP_BULK).count, 13);
    assert_int_equal(sent_by("b", RESP_ACK).count, 1);
    assert_int_equal(find_file("b", "dump.rdb")->mark[SNAPSHOT_KEYS], 20);
    assert_metric("b.bytes_written", bytes + 40);
    assert_in_range(INFO_NUMBER("a", "total_net_output_bytes"), bytes + 40, bytes + 200);
    assert_true(was_traced("a", TRACE_RESYNC_FULL, id_of("b"), 0));
    assert_true(was_traced("a", TRACE_REPLICA_ONLINE, id_of("b"), 0));
    assert_true(was_traced("b", TRACE_SYNCED, 20, 0));
    assert_true(was_traced("b", TRACE_LINK_UP, id_of("a"), 0));
    assert_in_sync("b", "a");
    play("power-cut m-2; power-on m-2; until 700");
    assert_reply("b", "DBSIZE", "(integer) 20");
}

/* The header is "$", six digits and CRLF, and the commands follow without waiting for an ACK. */
static void a_sync_from_disk_sends_the_file_and_then_the_stream(void **)
{
    add_large_master("repl-diskless-sync=no repl-diskless-sync-delay=5");
    add_redis("b", "replicaof=a");
    play("until 50; tell a SET k v; until 190");
    const uint64_t bytes = find_file("a", "dump.rdb")->length;
    char line[80];
    text_printf(&TEXT(line), "receiving %" PRIu64 " bytes from master to disk", bytes);
    assert_log("b", line);
    assert_log("a", "00.004  Starting BGSAVE for SYNC with target: disk");
    assert_int_equal(find_file("b", "dump.rdb")->durable, bytes);
    assert_int_equal(sent_by("a", RESP_BULK_HEAD).bytes, 9);
    assert_int_equal(sent_by("a", RESP_BULK).bytes, bytes);
    assert_int_equal(sent_by("a", RESP_BULK).count, 13);
    assert_int_equal(sent_by("b", RESP_ACK).count, 0);
    assert_in_range(INFO_NUMBER("a", "total_net_output_bytes"), bytes + 50, bytes + 200);
    assert_metric("a.min_slaves_good_slaves", 1);
    assert_in_sync("b", "a");
    play("kill a; restart b; until 300");
    assert_reply("b", "DBSIZE", "(integer) 20");
    play("kill b");
    text_printf(&TEXT(line), "truncate-file b rdb %" PRIu64 "B; start b; until 400", bytes - 1);
    play(line);
    assert_metric("b.up", 0);
}

/* shouldStartChildReplication counts the delay from the replica that has waited longest. */
static void replicas_that_arrive_during_the_delay_share_one_fork(void **)
{
    add_redis("a", "repl-diskless-sync-delay=5 repl-timeout=2");
    play("until 1000");
    add_redis("b", "replicaof=a repl-timeout=2");
    play("until 3000");
    add_redis("c", "replicaof=a");
    play("until 5500; tell a INCR n");
    assert_info("a", "slave0:ip=10.0.0.2,port=6379,state=wait_bgsave,offset=0,lag=0 total_forks:0");
    assert_metric("a.min_slaves_good_slaves", 0);
    assert_reply("a", "ROLE", "1) \"master\"\n2) (integer) 44\n3) (empty array)");
    play("until 6500; tell a INCR n; until 7500");
    assert_log("a", "06.001  Starting BGSAVE for SYNC");
    assert_info("a", "total_forks:1 sync_full:2 master_repl_offset:88");
    assert_int_equal(sent_by("a", RESP_NEWLINE).bytes, 5 + 3);
    assert_reply("b", "GET n", "\"2\"");
    assert_in_sync("b", "a");
    assert_in_sync("c", "a");
}

static void newlines_keep_a_replica_waiting_for_a_slow_snapshot(void **)
{
    add_slow_master("repl-diskless-sync=no repl-timeout=1");
    add_redis("b", "replicaof=a repl-timeout=1");
    play("until 3000");
    assert_info("b", "master_sync_in_progress:1 master_sync_total_bytes:-1 "
                     "master_sync_read_bytes:0 master_sync_left_bytes:-1 master_sync_perc:-0.00 "
                     "master_sync_last_io_seconds_ago:1 slave_repl_offset:1");
    assert_info("a", "slave0:ip=10.0.0.2,port=6379,state=wait_bgsave,offset=0,lag=0");
    assert_non_null(strstr(tell("b", "ROLE"), "\"sync\""));
    assert_non_null(find_file("b", "temp-0."));
    play("until 4500");
    assert_int_equal(sent_by("a", RESP_NEWLINE).bytes, 3);
    assert_int_equal(count_logged("a", "lost"), 0);
    assert_in_sync("b", "a");
}

/* syncCommand copies the output buffer of a replica that waits for the same file. */
static void a_second_replica_joins_a_snapshot_on_disk(void **)
{
    start_replicating("repl-diskless-sync=no rdb-key-save-delay=500000", NULL);
    play("destroy m-2; power-on m-2; until 2600; tell a INCR n");
    add_redis("c", "replicaof=a");
    play("until 3500");
    assert_info("a", "total_forks:2 sync_full:3 sync_partial_ok:0");
    assert_true(was_traced("c", TRACE_SYNCED, 1, 50));
    assert_in_sync("b", "a");
    assert_in_sync("c", "a");
}

/* checkChildrenDone starts the next fork, and a newline would corrupt the running transfer. */
static void a_second_replica_waits_for_the_end_of_a_diskless_sync(void **)
{
    add_slow_master("");
    add_redis("b", "replicaof=a");
    play("until 500");
    add_redis("c", "replicaof=a");
    play("until 2500");
    assert_info("b", "master_sync_total_bytes:0 master_sync_perc:0.00");
    assert_int_equal(INFO_NUMBER("b", "master_sync_left_bytes"),
                     -(int64_t)find_file("b", "temp-")->length);
    assert_info("c", "master_sync_in_progress:0");
    play("until 7500");
    assert_log("a", "Synchronization with replica 10.0.0.2:6379 succeeded\n00:03.3|"
                    "Starting BGSAVE for SYNC");
    assert_int_equal(sent_by("a", RESP_NEWLINE).count, 3);
    assert_info("a", "total_forks:2 sync_full:2");
    assert_in_sync("b", "a");
    assert_in_sync("c", "a");
}

static void a_replica_cannot_join_a_snapshot_that_a_user_started(void **)
{
    start_replicating("repl-diskless-sync=no repl-diskless-sync-delay=5 rdb-key-save-delay=250000",
                      NULL);
    play("tell a BGSAVE; tell a SET x 1");
    add_redis("c", "replicaof=a");
    play("until 3500");
    assert_log("a", "02.801  Starting BGSAVE for SYNC with target: disk");
    assert_int_equal(sent_by("a", RESP_BULK_HEAD).count, 2);
    assert_in_sync("b", "a");
    assert_in_sync("c", "a");
}

/* replconfCommand reaps a finished child, so the first ACK does not have to wait for a cron. */
static void an_early_ack_starts_the_stream(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    play("until 5; tell a SET k v; until 20");
    assert_in_sync("b", "a");
}

static void a_failed_snapshot_drops_every_waiting_replica(void **)
{
    add_slow_master("repl-diskless-sync=no");
    add_redis("b", "replicaof=a");
    add_redis("c", "replicaof=a");
    play("until 450; fill-disk m-1; fail-disk m-1");
    run_until_logged("a", "SYNC failed. BGSAVE child returned an error");
    assert_info("a", "connected_slaves:0");
    run_more_ms(fixture.world, 1);
    assert_log("b", "I/O error trying to sync with MASTER: connection lost|"
                    "Reconnecting to MASTER 10.0.0.1:6379 after failure");
    assert_null(find_file("b", "temp-"));
}

static void a_failed_snapshot_does_not_send_the_previous_file(void **)
{
    add_redis("a", "repl-diskless-sync=no");
    play("tell a SAVE; until 10; fail-disk m-1");
    add_redis("b", "replicaof=a");
    play("until 150");
    assert_log("a", "00.101  SYNC failed.");
    assert_int_equal(sent_by("a", RESP_BULK_HEAD).count, 0);
}

static void a_failed_fork_drops_every_waiting_replica(void **)
{
    play("set m-1 ram=256MiB overcommit_memory=2");
    add_redis("a", "repl-diskless-sync-delay=1");
    play("tell a DEBUG POPULATE 80 key 1000000");
    add_redis("b", "replicaof=a");
    add_redis("c", "replicaof=a");
    play("until 1050");
    assert_log("a", "01.001  Can't save in background: fork: Cannot allocate memory");
    assert_info("a", "connected_slaves:0");
    assert_int_equal(sent_by("a", RESP_FULLRESYNC).count, 0);
    assert_connections(0);
}

/* rdbPipeReadHandler reads the next chunk only when every replica has taken the previous one. */
static void a_stuck_replica_delays_the_others_until_it_times_out(void **)
{
    add_large_master("repl-diskless-sync-delay=1 repl-timeout=2 rdb-key-save-delay=20000");
    add_redis("b", "replicaof=a");
    add_redis("c", "replicaof=a");
    play("until 500; pause b; until 4000");
    assert_info("c", "master_sync_in_progress:1");
    play("until 4500");
    assert_log("a", "04.001  Disconnecting timedout replica (full sync): 10.0.0.2:6379");
    assert_info("a", "total_forks:1 connected_slaves:1");
    assert_in_sync("c", "a");
}

static void a_slow_replica_does_not_time_out_while_it_makes_progress(void **)
{
    add_large_master("repl-timeout=2");
    play("link m-1 m-2 bandwidth=320Kbit");
    add_redis("b", "replicaof=a");
    play("until 7500");
    assert_int_equal(count_logged("a", "lost"), 0);
    assert_in_sync("b", "a");
}

static void a_replica_that_was_stuck_briefly_does_not_time_out_later(void **)
{
    add_large_master("repl-timeout=2 rdb-key-save-delay=300000");
    add_redis("b", "replicaof=a");
    play("until 100; pause b; until 2900; resume b; until 8500");
    assert_int_equal(count_logged("a", "lost"), 0);
    assert_in_sync("b", "a");
}

static void a_stalled_transfer_shows_its_progress_and_times_out(void **)
{
    add_large_master("repl-diskless-sync=no repl-timeout=1");
    add_redis("b", "replicaof=a repl-timeout=2");
    play("until 105; cut m-1 m-2; until 3000");
    const long long total = (long long)find_file("a", "dump.rdb")->length;
    const long long received = (long long)find_file("b", "temp-")->length;
    assert_in_range(received, 2 * 16384, total - 1);
    char fields[200];
    snprintf(fields, sizeof fields,
             "master_sync_total_bytes:%lld master_sync_read_bytes:%lld master_sync_left_bytes:%lld "
             "master_sync_perc:%.2f",
             total, received, total - received, 100.0 * (double)received / (double)total);
    assert_info("b", fields);
    assert_info("a", "slave0:ip=10.0.0.2,port=6379,state=send_bulk,offset=0,lag=0");
    play("until 3100");
    assert_log("b", "03.001  Timeout receiving bulk data from MASTER... If the problem persists");
    assert_null(find_file("b", "temp-"));
}

/* REPL_MAX_WRITTEN_BEFORE_FSYNC is 8 MiB. */
static void a_replica_flushes_the_transfer_every_8_mib(void **)
{
    add_redis("a", "");
    play("tell a DEBUG POPULATE 12 key 1000000; set m-2 disk-bandwidth=100GB");
    add_redis("b", "replicaof=a");
    play("until 10");
    for (unsigned ms = 0; ms < 500 && find_file("b", "temp-")->length < 11000000; ms++)
        run_more_ms(fixture.world, 1);
    assert_in_range(find_file("b", "temp-")->durable, 8u << 20, (8u << 20) + 16384);
}

static void a_full_disk_aborts_the_transfer_and_keeps_the_old_data(void **)
{
    add_large_master("repl-diskless-sync-delay=1");
    add_redis("b", "");
    play("tell b SET old 1; fill-disk m-2; tell b REPLICAOF a; until 1500");
    assert_int_equal(count_logged("b", "Write error or short write writing to the DB dump file"),
                     1);
    assert_log("a", "Diskless rdb transfer, last replica dropped, killing fork child.");
    assert_reply("b", "KEYS *", "1) \"old\"");
    assert_null(find_file("b", "temp-"));
    play("free-disk m-2; until 3500");
    assert_in_sync("b", "a");
}

static void a_promotion_during_the_transfer_discards_it(void **)
{
    add_slow_master("");
    add_redis("b", "replicaof=a");
    play("until 500; tell b REPLICAOF NO ONE; until 1500");
    assert_int_equal(count_logged("b", "Connecting"), 1);
    assert_null(find_file("b", "temp-"));
    assert_info("b", "role:master aof_enabled:0 total_forks:0");
    assert_info("a", "connected_slaves:0 rdb_bgsave_in_progress:0");
    assert_connections(0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        REPLICATION_TEST(a_diskless_sync_replaces_the_data_and_the_snapshot),
        REPLICATION_TEST(a_sync_from_disk_sends_the_file_and_then_the_stream),
        REPLICATION_TEST(replicas_that_arrive_during_the_delay_share_one_fork),
        REPLICATION_TEST(newlines_keep_a_replica_waiting_for_a_slow_snapshot),
        REPLICATION_TEST(a_second_replica_joins_a_snapshot_on_disk),
        REPLICATION_TEST(a_second_replica_waits_for_the_end_of_a_diskless_sync),
        REPLICATION_TEST(a_replica_cannot_join_a_snapshot_that_a_user_started),
        REPLICATION_TEST(an_early_ack_starts_the_stream),
        REPLICATION_TEST(a_failed_snapshot_drops_every_waiting_replica),
        REPLICATION_TEST(a_failed_snapshot_does_not_send_the_previous_file),
        REPLICATION_TEST(a_failed_fork_drops_every_waiting_replica),
        REPLICATION_TEST(a_stuck_replica_delays_the_others_until_it_times_out),
        REPLICATION_TEST(a_slow_replica_does_not_time_out_while_it_makes_progress),
        REPLICATION_TEST(a_replica_that_was_stuck_briefly_does_not_time_out_later),
        REPLICATION_TEST(a_stalled_transfer_shows_its_progress_and_times_out),
        REPLICATION_TEST(a_replica_flushes_the_transfer_every_8_mib),
        REPLICATION_TEST(a_full_disk_aborts_the_transfer_and_keeps_the_old_data),
        REPLICATION_TEST(a_promotion_during_the_transfer_discards_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
