/*
 * Tests when the AOF is written and fsynced, as in flushAppendOnlyFile of Redis 7.0.15.
 * In the file, SELECT 0 takes 23 bytes, and SET a 1 takes 27.
 */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/persistence_fixture.h"

#define NO_SPACE "Error writing to the AOF file: No space left on device"

static void a_disabled_aof_buffers_nothing(void **)
{
    open_redis("appendfsync=always");
    play("SET a 1; wait 1100");
    assert_values("mem_aof_buffer:0 cache.aof_fsyncs:0");
    assert_files("");
}

static void select_is_written_when_the_database_changes(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; SET b 1");
    assert_values("aof_current_size:77 cache.bytes_written:77 aof_buffer_length:0");
    play("-n 10 SET a 1; -n 10 SET b 1; SET c 1");
    assert_files("* 1.incr.aof:205 *");
    assert_trace_count(TRACE_WRITTEN, 5);
    assert_int_equal(cache.last_traces[TRACE_WRITTEN].a, 5);
    restart_redis();
    play("SET d 1");
    assert_values("cache.keys:6 aof_base_size:89 aof_current_size:344");
}

static void debug_populate_bypasses_the_aof(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; DEBUG POPULATE 3; SET b 1; SET c 1");
    assert_files("* 1.incr.aof:104 *");
    restart_redis();
    assert_values("cache.keys:3");
}

static void everysec_fsyncs_once_in_each_second_with_new_data(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=50ms; SET a 1; until 1000");
    assert_values("aof_pending_bio_fsync:0 cache.aof_fsyncs:0");
    play("until 1021");
    assert_values("aof_pending_bio_fsync:1 cache.aof_fsync_time:20000000");
    play("until 1100; SET b 1; until 1999; SET c 1");
    assert_values("aof_pending_bio_fsync:0 cache.aof_fsyncs:1");
    play("until 2000; SET d 1");
    assert_values("aof_pending_bio_fsync:1");
    play("until 5000");
    assert_values("cache.aof_fsyncs:2");
    assert_int_equal(cache.last_traces[TRACE_FSYNCED].a, 4);
    assert_log("");
}

static void a_restart_does_not_fsync_the_loaded_file(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; until 2000");
    restart_redis();
    play("until 4000");
    assert_values("cache.aof_fsyncs:0");
    restart_redis();
    play("SET b 1; until 4990");
    assert_values("cache.aof_fsyncs:0");
}

static void appendfsync_no_leaves_the_file_to_the_kernel(void **)
{
    open_redis("appendonly=yes appendfsync=no");
    play("until 1500; SET a 1; until 3000");
    assert_values("cache.aof_fsyncs:0 a.page_cache_dirty:50");
    play("CONFIG SET appendfsync always; wait 5");
    assert_values("cache.aof_fsyncs:1 a.page_cache_dirty:0");
}

static void always_replies_after_the_fsync(void **)
{
    open_redis("appendonly=yes appendfsync=always latency-monitor-threshold=1");
    play("set a fsync=50ms; until 1080");
    write_orders("cache", 1, "");
    play("until 1130");
    assert_values("c1.acked:0");
    play("until 1135");
    assert_values("c1.acked:1 cache.aof_fsyncs:1");
    assert_output("--raw LATENCY LATEST", "aof-fsync-always\n*\n50\n50");
    play("until 1500; CONFIG SET appendfsync everysec; SET a 1; until 1999");
    assert_values("cache.aof_fsyncs:1");
}

static void always_blocks_other_clients_when_it_is_turned_on(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=50ms; until 10; SET a 1; CONFIG SET appendfsync always");
    write_orders("cache", 1, "");
    assert_values("cache.keys:1");
}

static void a_child_suspends_fsync_only_with_no_appendfsync_on_rewrite(void **)
{
    static const char *const policies[] = {"always", "everysec"};
    for (size_t i = 0; i < 2; i++) {
        open_redis("appendonly=yes rdb-key-save-delay=3000000");
        play("set cache appendfsync=%s; DEBUG POPULATE 1; BGSAVE; SET a 1; until 1500",
             policies[i]);
        assert_values("cache.aof_fsyncs:1");
        play("set cache no-appendfsync-on-rewrite=yes; SET b 1; until 3000");
        assert_values("cache.aof_fsyncs:1");
        play("until 3200");
        assert_values("cache.aof_fsyncs:2");
    }
}

/* The fsync runs from 1 s to 21 s, and its journal commit blocks writes from about 6 s to 11 s. */
static void open_with_slow_fsync(void)
{
    open_redis("appendonly=yes latency-monitor-threshold=1");
    play("set a fsync=20s; until 1000; SET a 1");
}

static void a_write_is_postponed_for_two_clock_seconds(void **)
{
    open_with_slow_fsync();
    play("until 1950; SET b 1; -n 1 SET c 1; DEBUG POPULATE 2; -n 1 SET d 1; until 3000");
    assert_values("cache.aof_buffer_length:104 cache.aof_delayed_fsync:0");
    play("until 3002");
    assert_values("aof_buffer_length:0 aof_delayed_fsync:1 cache.aof_fsync_time:2002000000");
    assert_log("Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer "
               "without waiting for fsync to complete, this may slow down Redis.");
    play("SET e 1; until 4999");
    assert_values("aof_buffer_length:50 aof_delayed_fsync:1");
    restart_redis();
    assert_values("cache.keys:4");
    assert_files("* 1.incr.aof:154 *");
}

static void another_policy_does_not_wait_for_the_background_fsync(void **)
{
    open_with_slow_fsync();
    play("CONFIG SET appendfsync no; SET b 1");
    assert_values("aof_buffer_length:0");
}

static void turning_the_aof_off_writes_the_postponed_buffer(void **)
{
    open_with_slow_fsync();
    play("until 7000; SET b 1; CONFIG SET appendonly no");
    assert_files("* 1.incr.aof:77 *");
}

static void a_journal_commit_blocks_the_write_and_every_client(void **)
{
    open_with_slow_fsync();
    play("until 5000; SET b 1; until 7100");
    write_orders("cache", 1, "timeout=20s");
    play("until 10500");
    assert_values("cache.aof_write_waits:1 cache.aof_current_size:50 c1.acked:0");
    assert_trace_count(TRACE_WRITE_WAITS, 1);
    play("until 11500");
    assert_values("cache.aof_current_size:77 c1.acked:1");
    assert_output("--raw LATENCY HISTORY aof-write-pending-fsync", "*\n[34]???");
}

static void the_aof_may_be_turned_off_while_a_write_blocks(void **)
{
    open_with_slow_fsync();
    play("until 5000; SET b 1; until 7100; CONFIG SET appendonly no; until 11500");
    write_orders("cache", 1, "");
    assert_values("c1.acked:1 cache.aof_delayed_fsync:1");
    assert_trace_count(TRACE_WRITTEN, 2);
}

static void always_still_fsyncs_after_a_blocked_write(void **)
{
    open_with_slow_fsync();
    play("until 7010; CONFIG SET appendfsync always");
    write_orders("cache", 1, "timeout=60s");
    play("until 20000");
    assert_values("cache.aof_write_waits:1 cache.aof_buffer_length:0 c1.acked:0");
    play("until 42000");
    assert_values("c1.acked:1");
}

static void a_short_write_is_undone_and_retried(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; until 1000");
    leave_disk_space(26);
    play("SET b 1");
    assert_log("Short write while writing to the AOF file: (nwritten=26, expected=27)");
    assert_files("* 1.incr.aof:50 *");
    assert_values("aof_last_write_status:err aof_buffer_length:27 aof_pending_bio_fsync:0");
    assert_output("SET c 1", "*MISCONF Errors writing to the AOF file: No space left on device");
    play("free-disk a; wait 100; SET c 1");
    assert_log("AOF write error looks solved, Redis can write again.");
    restart_redis();
    assert_values("cache.keys:3");
}

static void write_errors_are_logged_more_than_30_seconds_apart(void **)
{
    open_redis("appendonly=yes");
    play("fill-disk a; SET a 1");
    assert_log(NO_SPACE);
    play("until 31000");
    assert_log("");
    play("until 31002");
    assert_log(NO_SPACE);
    play("fail-disk a; until 62002");
    assert_log("Error writing to the AOF file: Input/output error");
    assert_output("SET c 1", "*MISCONF Errors writing to the AOF file: Input/output error");
}

/* See bioProcessBackgroundJobs and startAppendOnly. */
static void a_failed_background_fsync_rejects_writes_until_the_aof_is_reopened(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; fail-disk a; until 1100; mend-disk a; until 3000");
    assert_log("Fail to fsync the AOF file: Input/output error");
    assert_values("aof_last_write_status:err cache.aof_fsyncs:0");
    assert_output("SET b 1", "*MISCONF Errors writing to the AOF file: Input/output error");
    play("CONFIG SET appendonly no; CONFIG SET appendonly yes");
    assert_output("SET b 1", "OK");
}

static void reopening_ignores_an_fsync_that_failed_while_the_aof_was_off(void **)
{
    open_with_slow_fsync();
    play("CONFIG SET appendonly no; fail-disk a; until 45000; mend-disk a; set a fsync=1ms");
    play("CONFIG SET appendonly yes");
    assert_output("SET b 1", "OK");
}

static void always_exits_without_a_reply_if_the_write_fails(void **)
{
    open_redis("appendonly=yes appendfsync=always");
    play("fill-disk a");
    write_orders("cache", 1, "");
    assert_log(
        NO_SPACE
        "\nCan't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
    assert_values("cache.up:0 c1.acked:0");
}

static void always_exits_without_a_reply_if_the_fsync_fails(void **)
{
    open_redis("appendonly=yes appendfsync=always");
    play("set a fsync=50ms");
    write_orders("cache", 1, "");
    play("fail-disk a; wait 100");
    assert_log("Can't persist AOF for fsync error when the AOF fsync policy is 'always': "
               "Input/output error. Exiting...");
    assert_values("cache.up:0 c1.acked:0");
    assert_trace_count(TRACE_FSYNCED, 0);
}

static void a_buffer_with_two_databases_can_be_cut_between_them(void **)
{
    open_with_slow_fsync();
    play("SET b 1; -n 1 MSET c 1 d 1; -n 2 SET e 1; until 3100");
    play("kill cache; truncate-file cache aof 150; start cache; wait 10");
    assert_values("cache.keys:4");
    assert_files("* 1.incr.aof:142 *");
}

static void an_fsync_that_ends_late_is_followed_by_the_next_at_once(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=3500ms; until 1000; SET a 1; SET b 1; until 4700");
    assert_values("cache.aof_fsyncs:1 aof_pending_bio_fsync:1");
}

static void writeback_protects_the_writes_that_it_reached(void **)
{
    open_redis("appendonly=yes appendfsync=no");
    write_orders("cache", 2, "");
    play("until 36000");
    write_orders("cache", 1, "");
    play("wait 200");
    assert_values("cache.at_risk_power:1");
    play("power-cut a; power-on a; wait 100");
    assert_values("cache.keys:2");
    assert_files("* 1.incr.aof:283 *");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        persistence_test(a_disabled_aof_buffers_nothing),
        persistence_test(select_is_written_when_the_database_changes),
        persistence_test(debug_populate_bypasses_the_aof),
        persistence_test(everysec_fsyncs_once_in_each_second_with_new_data),
        persistence_test(a_restart_does_not_fsync_the_loaded_file),
        persistence_test(appendfsync_no_leaves_the_file_to_the_kernel),
        persistence_test(always_replies_after_the_fsync),
        persistence_test(always_blocks_other_clients_when_it_is_turned_on),
        persistence_test(a_child_suspends_fsync_only_with_no_appendfsync_on_rewrite),
        persistence_test(a_write_is_postponed_for_two_clock_seconds),
        persistence_test(another_policy_does_not_wait_for_the_background_fsync),
        persistence_test(turning_the_aof_off_writes_the_postponed_buffer),
        persistence_test(a_journal_commit_blocks_the_write_and_every_client),
        persistence_test(the_aof_may_be_turned_off_while_a_write_blocks),
        persistence_test(always_still_fsyncs_after_a_blocked_write),
        persistence_test(a_short_write_is_undone_and_retried),
        persistence_test(write_errors_are_logged_more_than_30_seconds_apart),
        persistence_test(a_failed_background_fsync_rejects_writes_until_the_aof_is_reopened),
        persistence_test(reopening_ignores_an_fsync_that_failed_while_the_aof_was_off),
        persistence_test(always_exits_without_a_reply_if_the_write_fails),
        persistence_test(always_exits_without_a_reply_if_the_fsync_fails),
        persistence_test(a_buffer_with_two_databases_can_be_cut_between_them),
        persistence_test(an_fsync_that_ends_late_is_followed_by_the_next_at_once),
        persistence_test(writeback_protects_the_writes_that_it_reached),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
