/*
 * Tests AOF rewrites against rewriteAppendOnlyFileBackground, backgroundRewriteDoneHandler,
 * startAppendOnly and stopAppendOnly of Redis 7.0.15. A line of the manifest takes 44 bytes. An RDB
 * base takes 89 bytes, 5 more for a database, and 5 for each key like a=1.
 */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/persistence_fixture.h"

#define STARTED     "Background append only file rewriting started by pid ????"
#define CHILD_DONE  "Background AOF rewrite terminated with success"
#define FINISHED    CHILD_DONE "\nBackground AOF rewrite finished successfully"
#define FSYNC_ERROR "Fail to fsync the temp AOF file temp-" MANIFEST ": Input/output error."
#define MANIFEST_ERROR                                                                             \
    "Error trying to write the temporary AOF manifest file temp-appendonly.aof.manifest: "

static void a_rewrite_opens_a_new_file_and_then_replaces_the_old_ones(void **)
{
    open_redis("appendonly=yes appendfsync=no rdb-key-save-delay=2000000");
    play("until 1010; SET a 1; BGREWRITEAOF; wait 10; SET b 1; until 3000");
    assert_log(STARTED);
    assert_files(
        "1.base.rdb:89 1.incr.aof:50 2.incr.aof:50 manifest:132 temp-rewriteaof-?002.aof:*");
    assert_values(
        "aof_rewrite_in_progress:1 aof_rewrites:1 rdb_bgsave_in_progress:0 cache.aof_fsyncs:1");
    play("until 3100");
    assert_files("* manifest:132 temp-rewriteaof-bg-?002.aof:99");
    play("until 3110");
    assert_log(FINISHED);
    assert_files("2.base.rdb:99 2.incr.aof:50 manifest:88");
    assert_values("aof_rewrite_in_progress:0 aof_last_rewrite_time_sec:2 aof_base_size:149 "
                  "aof_current_size:149 aof_last_cow_size:[1-9]* rdb_last_cow_size:0");
    assert_int_equal(cache.last_traces[TRACE_REWRITTEN].a, 1);
    play("set cache rdb-key-save-delay=0 aof-use-rdb-preamble=no; BGREWRITEAOF; wait 100");
    assert_files("3.base.aof:77 3.incr.aof:0 manifest:88");
    restart_redis();
    assert_values("cache.keys:2 rdb_last_load_keys_loaded:0");
}

static void two_digit_sequence_numbers_lengthen_the_manifest(void **)
{
    open_redis("appendonly=yes");
    for (unsigned i = 0; i < 9; i++)
        play("BGREWRITEAOF; wait 110");
    assert_files("10.base.rdb:89 10.incr.aof:0 manifest:92");
}

static void the_new_file_is_fsynced_in_the_next_second(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; until 2010; BGREWRITEAOF; wait 10; SET b 1; until 2999");
    assert_values("a.page_cache_dirty:50 cache.aof_fsyncs:1");
    play("until 3010");
    assert_values("a.page_cache_dirty:0");
}

static void clients_wait_for_both_fsyncs_of_the_manifest(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=30ms; until 10; BGREWRITEAOF");
    write_orders("cache", 1, "");
    assert_values("c1.acked:0 aof_rewrite_in_progress:1");
    play("until 45");
    assert_values("c1.acked:1");
    play("until 105");
    write_orders("cache", 1, "");
    assert_values("c2.acked:0 aof_rewrite_in_progress:1");
    play("until 135");
    assert_values("c2.acked:1 aof_rewrite_in_progress:0");
}

static void a_rewrite_that_is_about_to_fork_excludes_other_children(void **)
{
    open_redis("appendonly=yes");
    play("SAVE; BGREWRITEAOF");
    assert_output("BGSAVE", "*ERR Another child process is active*");
    play("until 210; BGREWRITEAOF");
    assert_output("BGSAVE", "*ERR Another child process is active*");
    assert_output("BGREWRITEAOF", "*already in progress");
    assert_output("BGSAVE SCHEDULE", "Background saving scheduled");
    play("until 500");
    assert_values("total_forks:3");
    assert_files("3.base.rdb:89 3.incr.aof:0 dump.rdb:89 manifest:88");
}

static void an_automatic_rewrite_needs_more_than_the_minimum_size(void **)
{
    open_redis("appendonly=yes auto-aof-rewrite-min-size=50");
    play("SET a 1; wait 300; set cache auto-aof-rewrite-percentage=0 auto-aof-rewrite-min-size=49; "
         "wait 300");
    assert_log("");
    play("set cache auto-aof-rewrite-percentage=100; wait 500");
    assert_log("Starting automatic rewriting of AOF on 4900% growth\n" STARTED "\n" FINISHED);
    play("set cache auto-aof-rewrite-percentage=51; SET b 1; wait 300");
    assert_log("");
    play("set cache auto-aof-rewrite-percentage=50; wait 300");
    assert_log("Starting automatic rewriting of AOF on 50% growth\n" STARTED "\n" FINISHED);
}

/* redis-server left the same files. */
static void a_rewrite_with_the_aof_off_leaves_only_a_base(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; CONFIG SET appendonly no; BGREWRITEAOF; wait 200");
    assert_files("2.base.rdb:99 manifest:44");
    assert_values("aof_enabled:0");
    restart_redis();
    assert_files("1.incr.aof:0 2.base.rdb:99 manifest:88");
    assert_values("cache.keys:1");
}

static void turning_the_aof_on_logs_to_a_temporary_file(void **)
{
    open_redis("rdb-key-save-delay=300000");
    play("SET a 1; until 10; set cache appendonly=yes; wait 5; SET b 1");
    assert_files("temp-appendonly.aof.incr:50 temp-rewriteaof-?002.aof:*");
    play("until 410");
    assert_log(STARTED "\n" FINISHED);
    assert_files("1.base.rdb:99 1.incr.aof:50 manifest:88");
    play("BGREWRITEAOF; wait 10");
    assert_files("* 2.incr.aof:0 manifest:132 *");
    restart_redis();
    assert_values("cache.keys:2");
}

static void turning_the_aof_on_waits_for_a_snapshot(void **)
{
    open_redis("rdb-key-save-delay=100000");
    play("SET a 1; BGSAVE; CONFIG SET appendonly yes; SET b 1");
    assert_log("*\nAOF was enabled but there is already another background operation. An AOF "
               "background was scheduled to start when possible.");
    assert_values("aof_rewrite_scheduled:1 aof_rewrite_in_progress:0 aof_buffer_length:0");
    play("wait 1000");
    assert_values("aof_rewrite_scheduled:0 aof_rewrites:1");
    assert_files("1.base.rdb:104 1.incr.aof:0 dump.rdb:99 manifest:88");
}

static void turning_the_aof_on_restarts_a_running_rewrite(void **)
{
    open_redis("rdb-key-save-delay=100000");
    play("SET a 1; BGREWRITEAOF; wait 50; SET b 1; CONFIG SET appendonly yes; until 240");
    assert_files("temp-appendonly.aof.incr:0 temp-rewriteaof-?003.aof:*");
    play("until 310");
    assert_log(STARTED "\nAOF was enabled but there is already an AOF rewriting in background. "
                       "Stopping background AOF and starting a rewrite now.\n" STARTED
                       "\n" FINISHED);
    assert_files("1.base.rdb:104 1.incr.aof:0 manifest:88");
}

static void turning_the_aof_off_cancels_a_running_or_unreaped_rewrite(void **)
{
    for (unsigned delay_us = 0; delay_us <= 500000; delay_us += 500000) {
        open_redis("appendonly=yes");
        play("set cache rdb-key-save-delay=%u; SET a 1; BGREWRITEAOF; wait 50; SET b 1", delay_us);
        play("CONFIG SET appendonly no; SET c 1; wait 900");
        assert_files("1.base.rdb:89 1.incr.aof:50 2.incr.aof:50 manifest:132");
        assert_values("aof_enabled:0 a.page_cache_dirty:0 current_cow_size:0");
        assert_no_child_memory();
    }
}

static void turning_the_aof_off_cancels_a_scheduled_rewrite_but_no_snapshot(void **)
{
    open_redis("");
    play("BGSAVE; CONFIG SET appendonly yes; CONFIG SET appendonly no; wait 500");
    assert_files("dump.rdb:89");
}

static void an_abandoned_temporary_file_is_emptied_before_reuse(void **)
{
    open_redis("");
    play("until 10; set cache appendonly=yes; wait 5; INCR n; INCR n; set cache appendonly=no");
    play("INCR n; set cache appendonly=yes; wait 200; INCR n");
    restart_redis();
    assert_output("GET n", "\"4\"");
}

static void toggling_the_aof_during_a_manifest_fsync_loses_nothing(void **)
{
    for (unsigned at_ms = 15; at_ms <= 105; at_ms += 90) {
        open_redis("appendonly=yes");
        play("set a fsync=10ms; until 10; BGREWRITEAOF; until %u", at_ms);
        play("set cache appendonly=no; set cache appendonly=yes; INCR n; wait 50");
        assert_files("* temp-appendonly.aof.incr:0 *");
        play("wait 500; INCR n");
        restart_redis();
        assert_output("GET n", "\"2\"");
    }
}

static void a_rewrite_that_cannot_open_its_files_is_not_counted(void **)
{
    static const char *const rows[][2] = {
        {"fill-disk a", MANIFEST_ERROR "No space left on device"},
        {"fail-disk a", MANIFEST_ERROR "Input/output error"},
        {"fill-disk a; SET a 1", "*\n" MANIFEST_ERROR "No space left on device"},
        {"$ chmod 500 appendonlydir",
         "Can't open the append-only file appendonly.aof.2.incr.aof: Permission denied"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        play("until 10; BGSAVE; BGREWRITEAOF; until 150");
        take_log();
        play("%s; until 250", rows[i][0]);
        assert_log(rows[i][1]);
        assert_values("aof_last_bgrewrite_status:err aof_rewrites:0 aof_rewrite_in_progress:0 "
                      "aof_rewrites_consecutive_failures:0 aof_rewrite_scheduled:1");
        assert_files("1.base.rdb:89 1.incr.aof:0 *dump.rdb:89 manifest:88");
    }
}

static void a_failed_child_leaves_the_old_files_in_use(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; BGREWRITEAOF; fill-disk a; wait 200; free-disk a; SET b 1");
    assert_log(STARTED "\nWrite error writing append only file on disk: No space left on "
                       "device\nBackground AOF rewrite terminated with error");
    assert_files("1.base.rdb:89 1.incr.aof:50 2.incr.aof:50 manifest:132");
    assert_values("aof_rewrite_scheduled:0");
    play("CONFIG SET appendonly no");
    assert_values("aof_last_bgrewrite_status:err aof_rewrites_consecutive_failures:1");
    play("CONFIG SET appendonly yes; wait 200");
    assert_values("aof_last_bgrewrite_status:ok aof_rewrites_consecutive_failures:0");
    assert_files("2.base.rdb:104 3.incr.aof:0 manifest:88");
}

static void a_new_base_without_a_manifest_is_removed(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; BGREWRITEAOF; wait 50; fill-disk a; wait 100");
    assert_log(STARTED "\n" CHILD_DONE "\n" MANIFEST_ERROR "No space left on device");
    assert_files("1.base.rdb:89 1.incr.aof:50 2.incr.aof:0 manifest:132");
    assert_values("aof_rewrites_consecutive_failures:1 aof_rewrite_in_progress:0");
}

static void a_killed_child_is_reported_with_its_signal(void **)
{
    open_redis("");
    fork_and_run_out_of_memory("BGREWRITEAOF");
    play("wait 200");
    assert_log(STARTED "\nBackground AOF rewrite terminated by signal 9");
    assert_files("");
}

static void a_failed_fork_fails_the_rewrite(void **)
{
    open_redis("");
    play("set a ram=32MiB overcommit_memory=2");
    output_of("BGREWRITEAOF");
    assert_log("Can't rewrite append only file in background: fork: Cannot allocate memory");
    assert_values("aof_last_bgrewrite_status:err aof_rewrites:1 aof_rewrite_in_progress:0");
}

static void a_failed_first_rewrite_drops_its_buffer_and_is_retried(void **)
{
    open_redis("");
    play("until 10; fill-disk a; set cache appendonly=yes; wait 10; INCR n; until 150");
    assert_files("");
    assert_values("aof_buffer_length:0 aof_rewrite_scheduled:1");
    play("free-disk a; until 400");
    assert_files("1.base.rdb:99 1.incr.aof:0 manifest:88");
    restart_redis();
    assert_output("GET n", "\"1\"");
}

/* See aofRewriteLimited. */
static void the_delay_after_three_failures_doubles_up_to_an_hour(void **)
{
    static const unsigned delays_min[] = {1, 2, 4, 8, 16, 32, 60};
    unsigned retry_ms = 0;
    open_redis("");
    play("fill-disk a; CONFIG SET appendonly yes");
    for (unsigned i = 0; i < 7; i++) {
        char pattern[120];
        play("until %u", retry_ms + 900);
        text_printf(&TEXT(pattern),
                    "*error\nBackground AOF rewrite has repeatedly failed and triggered the limit, "
                    "will retry in %u minutes",
                    delays_min[i]);
        assert_log(pattern);
        same(cache.world, "cache.aof_rewrites", 3 + i);
        assert_in_range(cache.last_traces[TRACE_FORKED].time_ns / MS_NS, retry_ms, retry_ms + 500);
        retry_ms += delays_min[i] * 60000;
    }
}

/* See bgrewriteaofCommand. */
static void a_scheduled_manual_rewrite_resets_the_retry_limit(void **)
{
    open_redis("");
    play("fill-disk a; CONFIG SET appendonly yes; until 1000; BGSAVE; BGREWRITEAOF; until 2000");
    assert_values("aof_rewrites:6 aof_rewrites_consecutive_failures:3");
    assert_log("*retry in 1 minutes\n*retry in 1 minutes");
}

static void turning_the_aof_on_again_changes_nothing(void **)
{
    open_redis("appendonly=yes");
    play("CONFIG SET appendonly yes; add store lead on b; set cache replicaof=lead; REPLICAOF NO "
         "ONE; wait 200");
    assert_values("aof_rewrites:0");
}

static void a_write_between_two_attempts_is_only_in_the_base(void **)
{
    open_redis("");
    play("until 10; fill-disk a; set cache appendonly=yes; until 150; SET a 1");
    assert_values("aof_buffer_length:0 aof_last_write_status:ok");
}

static void a_scheduled_first_rewrite_waits_for_permission(void **)
{
    open_redis("");
    play("until 10; BGSAVE; CONFIG SET appendonly yes; wait 20; $ mkdir appendonlydir; until 250");
    assert_log("*\nCan't open the append-only file temp-appendonly.aof.incr: Permission denied");
    play("$ chown redis appendonlydir; wait 300");
    assert_values("aof_rewrites:1 aof_last_bgrewrite_status:ok");
}

static void always_exits_if_a_forced_flush_fails(void **)
{
    static const char *const commands[] = {"BGREWRITEAOF; fill-disk a",
                                           "fill-disk a; CONFIG SET appendonly no"};
    for (size_t i = 0; i < 2; i++) {
        open_redis("appendonly=yes appendfsync=always");
        play("until 10; SAVE; SET a 1; %s; wait 200", commands[i]);
        assert_log("*when the AOF fsync policy is 'always'. Exiting...");
        assert_trace_count(TRACE_FORKED, 0);
    }
}

static void bgrewriteaof_fails_if_the_manifest_cannot_be_written(void **)
{
    open_redis("appendonly=yes");
    leave_disk_space(131);
    assert_output("BGREWRITEAOF", "*ERR Can't execute an AOF background rewriting. *");
    assert_log(MANIFEST_ERROR "No space left on device");
    assert_values("aof_last_bgrewrite_status:err");
    play("free-disk a");
    leave_disk_space(132);
    assert_output("BGREWRITEAOF", "*started");
    play("wait 200; fail-disk a");
    assert_output("BGREWRITEAOF", "*ERR Can't execute *");
    assert_log("*" MANIFEST_ERROR "Input/output error");
    play("CONFIG SET appendonly no");
    assert_output("BGREWRITEAOF", "*started");
}

/* See writeAofManifestFile and openNewIncrAofForAppend. */
static void a_failed_first_fsync_of_the_manifest_keeps_the_old_file_open(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=20ms; until 10; SET a 1; BGREWRITEAOF; fail-disk a");
    write_orders("cache", 1, "op=get");
    play("until 90");
    assert_log(FSYNC_ERROR);
    assert_values("aof_last_bgrewrite_status:err aof_rewrites:0 aof_rewrite_in_progress:0 "
                  "aof_rewrites_consecutive_failures:0 keyspace_misses:1");
    disk_fail(cache.world, cache.host, false);
    play("SET b 1");
    assert_files("1.base.rdb:89 1.incr.aof:100 2.incr.aof:0 manifest:88");
    restart_redis();
    assert_values("cache.keys:2");
}

static void a_failed_second_fsync_of_the_manifest_removes_the_new_base(void **)
{
    open_redis("appendonly=yes");
    play("set a fsync=10ms; until 10; SET a 1; BGREWRITEAOF; until 105; fail-disk a; until 150");
    assert_log(STARTED "\n" CHILD_DONE "\n" FSYNC_ERROR);
    assert_files("1.base.rdb:89 1.incr.aof:50 2.incr.aof:0 manifest:132");
    assert_values("aof_rewrites_consecutive_failures:1 aof_rewrite_in_progress:0");
}

/* See aofOpenIfNeededOnServerStart. */
static void a_failed_fsync_of_the_first_manifest_prevents_the_start(void **)
{
    open_redis("");
    play("kill cache; set cache appendonly=yes; start cache; fail-disk a; wait 50");
    assert_log("*\n" FSYNC_ERROR);
    assert_false(component_at(cache.world, cache.id)->up);
}

static void bgrewriteaof_fails_without_permission(void **)
{
    open_redis("appendonly=yes");
    play("$ chmod 500 appendonlydir");
    assert_output("BGREWRITEAOF", "*ERR Can't execute *");
}

static void a_failed_fsync_does_not_reopen_an_aof_that_was_turned_off(void **)
{
    open_redis("appendonly=yes");
    play("until 10; BGREWRITEAOF; set cache appendonly=no; fail-disk a; wait 50");
    assert_log(FSYNC_ERROR);
    disk_fail(cache.world, cache.host, false);
    play("SET a 1; wait 200");
    assert_files("1.base.rdb:89 1.incr.aof:0 2.incr.aof:0 manifest:88");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        persistence_test(a_rewrite_opens_a_new_file_and_then_replaces_the_old_ones),
        persistence_test(two_digit_sequence_numbers_lengthen_the_manifest),
        persistence_test(the_new_file_is_fsynced_in_the_next_second),
        persistence_test(clients_wait_for_both_fsyncs_of_the_manifest),
        persistence_test(a_rewrite_that_is_about_to_fork_excludes_other_children),
        persistence_test(an_automatic_rewrite_needs_more_than_the_minimum_size),
        persistence_test(a_rewrite_with_the_aof_off_leaves_only_a_base),
        persistence_test(turning_the_aof_on_logs_to_a_temporary_file),
        persistence_test(turning_the_aof_on_waits_for_a_snapshot),
        persistence_test(turning_the_aof_on_restarts_a_running_rewrite),
        persistence_test(turning_the_aof_off_cancels_a_running_or_unreaped_rewrite),
        persistence_test(turning_the_aof_off_cancels_a_scheduled_rewrite_but_no_snapshot),
        persistence_test(an_abandoned_temporary_file_is_emptied_before_reuse),
        persistence_test(toggling_the_aof_during_a_manifest_fsync_loses_nothing),
        persistence_test(a_rewrite_that_cannot_open_its_files_is_not_counted),
        persistence_test(a_failed_child_leaves_the_old_files_in_use),
        persistence_test(a_new_base_without_a_manifest_is_removed),
        persistence_test(a_killed_child_is_reported_with_its_signal),
        persistence_test(a_failed_fork_fails_the_rewrite),
        persistence_test(a_failed_first_rewrite_drops_its_buffer_and_is_retried),
        persistence_test(the_delay_after_three_failures_doubles_up_to_an_hour),
        persistence_test(a_scheduled_manual_rewrite_resets_the_retry_limit),
        persistence_test(turning_the_aof_on_again_changes_nothing),
        persistence_test(a_write_between_two_attempts_is_only_in_the_base),
        persistence_test(a_scheduled_first_rewrite_waits_for_permission),
        persistence_test(always_exits_if_a_forced_flush_fails),
        persistence_test(bgrewriteaof_fails_if_the_manifest_cannot_be_written),
        persistence_test(a_failed_first_fsync_of_the_manifest_keeps_the_old_file_open),
        persistence_test(a_failed_second_fsync_of_the_manifest_removes_the_new_base),
        persistence_test(a_failed_fsync_of_the_first_manifest_prevents_the_start),
        persistence_test(bgrewriteaof_fails_without_permission),
        persistence_test(a_failed_fsync_does_not_reopen_an_aof_that_was_turned_off),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
