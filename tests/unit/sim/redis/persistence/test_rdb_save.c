/*
 * Tests SAVE, BGSAVE and the forked child against rdb.c and childinfo.c of Redis 7.0.15.
 * A snapshot takes 89 bytes, 5 more for a database, and 5 for each key like a=1.
 */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/persistence_fixture.h"

#include "sim/redis/store_state.h"

#define STARTED     "Background saving started by pid ?002\n"
#define BROKEN_PIPE "Child failed reporting info to parent, exiting. Broken pipe"

/* redis-server accepted and rejected the same rules. */
static void save_rules_are_pairs_of_numbers(void **)
{
    static const char *const valid[] = {"", "1 0", "90 19 3 4", "4294967296 1"};
    static const char *const invalid[] = {"0 1",  "1",   "1 1x",   "1 1 x",          "1 1 5x",
                                          "1 -1", "1 :", "1 1: 1", "1 1 99999999999"};
    for (size_t i = 0; i < sizeof valid / sizeof *valid; i++)
        assert_true(save_rules_valid(valid[i]));
    for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++)
        assert_false(save_rules_valid(invalid[i]));
}

static void a_rule_needs_its_changes_and_more_than_its_seconds(void **)
{
    open_redis("save=\"90 1 2 2\"");
    play("SET a 1; until 4000");
    assert_log("");
    play("SET b 1; until 4200");
    assert_log("2 changes in 2 seconds. Saving...\n*success");
    play("MSET a 2 b 2; until 7000");
    assert_log("");
    play("until 7002");
    assert_values("total_forks:2");
}

static void bgsave_saves_the_keys_at_the_fork(void **)
{
    open_redis("rdb-key-save-delay=1000000");
    play("MSET a 1 b 1; until 1010; BGSAVE; SET c 1; until 3005");
    assert_files("temp-?002.rdb:*");
    assert_values("rdb_bgsave_in_progress:1 current_save_keys_total:2 current_cow_size:[1-9]*");
    assert_int_equal(cache.last_traces[TRACE_FORKED].a, 2);
    assert_false(child_ended(cache.world, cache.id));
    assert_false(rdb_background(cache.world, cache.id));
    play("until 3015");
    assert_log(STARTED "DB saved on disk");
    assert_files("dump.rdb:104");
    assert_true(child_ended(cache.world, cache.id));
    assert_no_child_memory();
    play("until 3102");
    assert_log("Background saving terminated with success");
    assert_values("rdb_changes_since_last_save:1 rdb_last_bgsave_time_sec:2 rdb_saves:1 "
                  "cache.rdb_last_save_time:3 cache.bytes_written:104 a.page_cache_dirty:0 "
                  "rdb_last_cow_size:[1-9]* aof_last_cow_size:0 current_cow_size:0");
    assert_int_equal(cache.last_traces[TRACE_SNAPSHOTTED].a, 2);
    restart_redis();
    assert_values("cache.keys:2");
}

/* A fork takes 0.4 ms, and 22 ms for each GB of an empty server's 12.1 MB. */
static void the_fork_blocks_clients(void **)
{
    open_redis("latency-monitor-threshold=1");
    play("set a cpu-speed=1%%; until 10; BGSAVE");
    write_orders("cache", 1, "");
    play("until 75");
    assert_values("c1.acked:0 latest_fork_usec:666?? total_forks:1");
    assert_output("--raw LATENCY HISTORY fork", "*\n66");
    play("until 90");
    assert_values("c1.acked:1");
}

/* See updateDictResizePolicy. A table of 4 slots normally grows at the fifth key. */
static void the_hash_table_does_not_grow_while_a_child_exists(void **)
{
    static const char *const endings[] = {"wait 200", "FLUSHALL", "kill cache; start cache",
                                          "power-cut a; power-on a"};
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        open_redis("");
        play("BGSAVE; DEBUG POPULATE 6");
        assert_int_equal(store_at(cache.world, cache.id)->keys.slots, 4);
        play("%s; wait 10; DEBUG POPULATE 7", endings[i]);
        assert_int_equal(store_at(cache.world, cache.id)->keys.slots, 8);
        assert_values("current_cow_size:0 rdb_bgsave_in_progress:0");
    }
}

/* The fitted costs are 800 ns a key and 2.5 ns a byte. Compression adds 0.6 ns for each byte that
 * it reads and 3.2 ns for each that it writes. */
static void saving_takes_cpu_time_for_keys_bytes_and_compression(void **)
{
    static const struct {
        const char *steps;
        uint64_t cpu_us;
    } rows[] = {
        {"SAVE", 800 + 2530},
        {"BGSAVE", 800 + 2530},
        {"set cache compression_ratio=50% aof-use-rdb-preamble=no; BGSAVE",
         800 + 1265 + 607 + 1619},
        {"set cache compression_ratio=50%; BGREWRITEAOF", 800 + 1265 + 607 + 1619},
        {"set cache compression_ratio=50% aof-use-rdb-preamble=no; BGREWRITEAOF", 800 + 2585}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("");
        play("DEBUG POPULATE 1000 key 1000; until 10; set a cpu-speed=1%%; %s", rows[i].steps);
        run_more_ms(cache.world, rows[i].cpu_us / 10 - 2);
        assert_values("a.disk_written:0");
        play("wait 8");
        assert_values("a.disk_written:??????* a.page_cache_dirty:0");
    }
}

/* rdbSaveAuxFieldStrInt stores used-mem in 5 bytes if it fits 32 bits, and else as 10 digits. */
static void the_header_grows_above_two_gibibytes(void **)
{
    open_redis("dataset=3GB");
    const struct keyspace *keys = &store_at(cache.world, cache.id)->keys;
    assert_int_equal(rdb_file_bytes(cache.world, cache.id),
                     89 + 6 + databases_rdb_bytes(keys) + keys->rdb_bytes);
}

/* See REDIS_AUTOSYNC_BYTES. The child writes 10 MB in about a second. */
static void the_child_fsyncs_every_four_mebibytes(void **)
{
    open_redis("rdb-key-save-delay=100000");
    play("DEBUG POPULATE 10 key 1000000; BGSAVE; until 400");
    assert_values("a.disk_written:0");
    play("until 800");
    between(cache.world, "a.disk_written", 4 << 20, (4 << 20) + 200000);
    play("until 1000");
    between(cache.world, "a.disk_written", 8 << 20, (8 << 20) + 400000);
    play("until 1200");
    assert_files("dump.rdb:10000214");
}

static void save_blocks_clients_until_the_file_is_on_disk(void **)
{
    open_redis("");
    play("set a fsync=50ms; until 1010; SET a 1; SAVE");
    write_orders("cache", 1, "");
    assert_files("temp-?001.rdb:99");
    assert_values("c1.acked:0");
    play("until 1065");
    assert_log("DB saved on disk");
    assert_files("dump.rdb:99");
    assert_values(
        "c1.acked:1 rdb_changes_since_last_save:1 cache.rdb_last_save_time:1 rdb_saves:1");
    assert_output("--raw SLOWLOG GET", "*\n50???\nSAVE*");
    assert_int_equal(cache.last_traces[TRACE_SNAPSHOTTED].a, 1);
}

static void a_second_save_follows_the_first(void **)
{
    open_redis("");
    play("SET a 1; SAVE; SET b 1; SAVE; wait 50");
    assert_log("DB saved on disk\nDB saved on disk");
    assert_values("rdb_changes_since_last_save:0 cache.bytes_written:203");
    assert_files("dump.rdb:104");
}

static void bgsave_right_after_save_counts_each_change_once(void **)
{
    open_redis("");
    play("SET a 1; SAVE; SET b 1; BGSAVE; SET c 1; wait 200");
    assert_values("rdb_changes_since_last_save:1");
}

static void shutdown_waits_for_the_last_save(void **)
{
    open_redis("");
    play("SET a 1; SHUTDOWN SAVE; SET b 1; SAVE; wait 50");
    assert_values("cache.up:0");
    assert_files("dump.rdb:104");
}

static void a_failed_save_keeps_the_previous_snapshot(void **)
{
    static const char *const rows[][3] = {
        {"fill-disk a", "wait 0",
         "Write error saving DB on disk(rdbSaveRio): No space left on device"},
        {"fail-disk a", "wait 0", "Write error saving DB on disk(rdbSaveRio): Input/output error"},
        {"set a fsync=20ms", "wait 10; fail-disk a",
         "Write error saving DB on disk(fsync): Input/output error"},
        {"$ chmod 500 .", "wait 0",
         "Failed opening the temp RDB file temp-????.rdb (in server root dir /var/lib/redis) for "
         "saving: Permission denied"}};
    for (size_t i = 0; i < 2 * (sizeof rows / sizeof *rows); i++) {
        const bool is_background = i % 2 != 0;
        const char *const *row = rows[i / 2];
        char pattern[300];
        open_redis("");
        play("SAVE; wait 10; SET a 1; DEBUG POPULATE 1 key 9000; %s", row[0]);
        take_log();
        output_of(is_background ? "BGSAVE" : "SAVE");
        play("%s; wait 200", row[1]);
        text_printf(&TEXT(pattern), is_background ? STARTED "%s\nBackground saving error" : "%s",
                    row[2]);
        assert_log(pattern);
        assert_files("dump.rdb:89");
        assert_values("rdb_changes_since_last_save:1");
        assert_values(is_background ? "rdb_last_bgsave_status:err" : "rdb_last_bgsave_status:ok");
        assert_trace_count(TRACE_SNAPSHOT_FAILED, 1);
    }
}

static void a_failed_fork_is_retried_after_more_than_five_seconds(void **)
{
    open_redis("save=\"1 1\"");
    play("set a ram=32MiB overcommit_memory=2; SET a 1; until 8000");
    assert_log("1 changes in 1 seconds. Saving...\nCan't save in background: fork: Cannot allocate "
               "memory");
    assert_values("rdb_last_bgsave_status:err rdb_bgsave_in_progress:0");
    assert_trace_count(TRACE_SNAPSHOT_FAILED, 1);
    play("set a overcommit_memory=1; until 8200");
    assert_values("rdb_last_bgsave_status:ok");
}

static void save_clears_the_error_of_a_killed_child(void **)
{
    open_redis("");
    fork_and_run_out_of_memory("BGSAVE");
    play("wait 200");
    assert_log(STARTED "Background saving terminated by signal 9");
    assert_files("");
    assert_values("rdb_last_bgsave_status:err");
    play("SAVE; wait 10");
    assert_values("rdb_last_bgsave_status:ok");
}

static void flushall_kills_the_child_but_keeps_a_finished_snapshot(void **)
{
    static const char *const rows[][2] = {{"set cache rdb-key-save-delay=100000", ""},
                                          {"fill-disk a", ""},
                                          {"wait 0", "dump.rdb:99"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("");
        play("SET a 1; until 10; %s; BGSAVE; wait 50; FLUSHALL; wait 200", rows[i][0]);
        assert_files(rows[i][1]);
        assert_no_child_memory();
    }
}

/* The child needs more than two seconds, and reports to its parent once a second. */
static void open_with_slow_child(void)
{
    open_redis("dataset=10MB dataset_value=1KB rdb-key-save-delay=300");
    play("wait 10; BGSAVE");
}

static void an_orphan_exits_at_its_next_report_and_leaves_its_file(void **)
{
    open_with_slow_child();
    play("until 1500; kill cache; until 1990");
    assert_values("a.ram_used:[1-9]*");
    play("until 2100");
    assert_log(STARTED "*" BROKEN_PIPE);
    assert_files("temp-?002.rdb:*");
    assert_values("a.ram_used:0");
    assert_trace_count(TRACE_CHILD_ENDED, 1);
}

static void an_orphan_that_finishes_first_replaces_the_snapshot(void **)
{
    open_redis("rdb-key-save-delay=500000");
    play("SET a 1; BGSAVE; wait 100");
    restart_redis();
    restart_redis();
    play("until 600");
    assert_log("*\nDB saved on disk\n" BROKEN_PIPE);
    assert_files("dump.rdb:99");
    assert_values("cache.keys:0 cache.rdb_saves:0");
    assert_trace_count(TRACE_CHILD_ENDED, 0);
}

static void an_orphan_can_be_killed_for_memory(void **)
{
    open_with_slow_child();
    restart_redis();
    play("SET a 1; set cache rdb-key-save-delay=100000; BGSAVE; set a ram=30MiB; wait 300");
    assert_trace_count(TRACE_CHILD_ENDED, 1);
    assert_values("a.oom_kills:1 rdb_last_bgsave_status:ok");
    assert_files("dump.rdb:99 temp-?002.rdb:*");
}

static void two_orphans_both_free_their_memory(void **)
{
    open_with_slow_child();
    restart_redis();
    play("BGSAVE; kill cache; wait 1100");
    assert_values("a.ram_used:0");
}

static void a_power_cut_ends_the_child_and_the_orphan(void **)
{
    open_with_slow_child();
    restart_redis();
    play("BGSAVE; power-cut a; power-on a; wait 10; kill cache; wait 2000");
    assert_files("temp-?002.rdb:0 temp-?004.rdb:0");
}

static void open_with_syncing_replica(const char *parameters)
{
    open_redis(parameters);
    play("set cache repl-diskless-sync-delay=0 rdb-key-save-delay=2000000; SET a 1");
    play("add store copy on b save= replicaof=cache; until 1500");
    assert_values("rdb_bgsave_in_progress:1");
    take_log();
}

static void a_diskless_sync_is_not_a_snapshot(void **)
{
    open_with_syncing_replica("");
    play("until 4000");
    assert_values("copy.keys:1 rdb_saves:0 rdb_changes_since_last_save:1 rdb_bgsave_in_progress:0");
    assert_files("");
}

static void a_diskless_child_ends_with_its_parent(void **)
{
    open_with_syncing_replica("");
    play("kill cache");
    assert_no_child_memory();
}

static void only_a_diskless_child_ends_with_its_last_replica(void **)
{
    open_with_syncing_replica("");
    play("kill copy; wait 200");
    assert_log("*Diskless rdb transfer, last replica dropped, killing fork child.*");
    assert_values("rdb_bgsave_in_progress:0");
    open_with_syncing_replica("repl-diskless-sync=no save=\"900 1\"");
    play("kill copy; wait 2000");
    assert_files("dump.rdb:*");
}

static void killing_the_child_drops_its_replicas(void **)
{
    open_with_syncing_replica("repl-diskless-sync=no");
    play("FLUSHALL; wait 100");
    assert_log("*SYNC failed. BGSAVE child returned an error*");
}

static void a_diskless_child_waits_for_a_paused_replica(void **)
{
    open_redis("dataset=8MB repl-diskless-sync-delay=1");
    play("set a tcp_wmem=64KiB; set b tcp_rmem=64KiB");
    play("add store copy on b save= replicaof=cache; wait 100; pause copy; until 4000");
    assert_values("rdb_bgsave_in_progress:1");
    play("resume copy; until 6000");
    assert_values("rdb_bgsave_in_progress:0 sync_full:1");
    same(cache.world, "copy.keys", plain_metric(cache.world, "cache.keys"));
}

/* See rdbPopulateSaveInfo. */
static void a_snapshot_allows_a_partial_resync_after_a_restart(void **)
{
    static const char *const restarts[] = {
        "tell copy SAVE; wait 10; kill copy; start copy", "SAVE; wait 10; kill cache; start cache",
        ("pause cache; tell copy CLIENT KILL TYPE master; tell copy SAVE; wait 10; kill copy; "
         "resume cache; start copy")};
    for (size_t i = 0; i < sizeof restarts / sizeof *restarts; i++) {
        open_with_syncing_replica("");
        play("until 4500; INCR n; wait 10; %s; wait 2000", restarts[i]);
        assert_values("sync_partial_ok:1");
        assert_output("tell copy GET n", "\"1\"");
    }
}

static void a_child_that_has_ended_does_not_become_an_orphan(void **)
{
    open_redis("");
    play("until 10; BGSAVE; wait 20; kill cache; wait 100");
    assert_log(STARTED "DB saved on disk");
}

static void a_killed_child_writes_nothing_more(void **)
{
    open_redis("");
    fork_and_run_out_of_memory("BGSAVE");
    const int64_t written = plain_metric(cache.world, "cache.bytes_written");
    play("until 100");
    same(cache.world, "cache.bytes_written", written);
}

static void a_failed_incremental_fsync_is_a_write_error(void **)
{
    open_redis("");
    play("set a fsync=200ms; DEBUG POPULATE 10 key 1000000; BGSAVE; wait 100; fail-disk a; wait "
         "400");
    assert_log(STARTED "Write error saving DB on disk(rdbSaveRio): Input/output error\n*");
}

static void a_child_keeps_its_open_file_when_permissions_change(void **)
{
    open_with_slow_child();
    play("wait 100; $ chmod 500 .; wait 500");
    assert_values("rdb_bgsave_in_progress:1");
}

static void shutdown_is_canceled_if_the_last_save_fails(void **)
{
    open_redis("");
    play("SHUTDOWN SAVE; SAVE; fill-disk a; wait 50");
    assert_log("*Error trying to save the DB, can't exit.*");
}

static void a_diskless_child_waits_for_its_slowest_replica(void **)
{
    open_redis("dataset=16MB repl-diskless-sync-delay=1");
    play("set a tcp_wmem=64KiB; set b tcp_rmem=64KiB; add store fast on web save= replicaof=cache");
    play("add store copy on b save= replicaof=cache; wait 100; pause copy; until 4000");
    assert_values("rdb_bgsave_in_progress:1 fast.keys:0");
    play("kill copy; until 5000");
    same(cache.world, "fast.keys", plain_metric(cache.world, "cache.keys"));
}

/* Only saveCommand and rdbSaveBackground increment stat_rdb_saves, before they write. */
static void info_counts_attempts_and_the_metric_counts_snapshots(void **)
{
    open_redis("save=\"3600 1\"");
    play("FLUSHALL; wait 10");
    assert_values("rdb_saves:0 cache.rdb_saves:1");
    play("fill-disk a; BGSAVE; wait 200");
    assert_output("SAVE", "*ERR*");
    assert_values("rdb_saves:2 cache.rdb_saves:1");
    restart_redis();
    assert_values("rdb_saves:0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        persistence_test(save_rules_are_pairs_of_numbers),
        persistence_test(a_rule_needs_its_changes_and_more_than_its_seconds),
        persistence_test(bgsave_saves_the_keys_at_the_fork),
        persistence_test(the_fork_blocks_clients),
        persistence_test(the_hash_table_does_not_grow_while_a_child_exists),
        persistence_test(saving_takes_cpu_time_for_keys_bytes_and_compression),
        persistence_test(the_header_grows_above_two_gibibytes),
        persistence_test(the_child_fsyncs_every_four_mebibytes),
        persistence_test(save_blocks_clients_until_the_file_is_on_disk),
        persistence_test(a_second_save_follows_the_first),
        persistence_test(bgsave_right_after_save_counts_each_change_once),
        persistence_test(shutdown_waits_for_the_last_save),
        persistence_test(a_failed_save_keeps_the_previous_snapshot),
        persistence_test(a_failed_fork_is_retried_after_more_than_five_seconds),
        persistence_test(save_clears_the_error_of_a_killed_child),
        persistence_test(flushall_kills_the_child_but_keeps_a_finished_snapshot),
        persistence_test(an_orphan_exits_at_its_next_report_and_leaves_its_file),
        persistence_test(an_orphan_that_finishes_first_replaces_the_snapshot),
        persistence_test(an_orphan_can_be_killed_for_memory),
        persistence_test(two_orphans_both_free_their_memory),
        persistence_test(a_power_cut_ends_the_child_and_the_orphan),
        persistence_test(a_diskless_sync_is_not_a_snapshot),
        persistence_test(a_diskless_child_ends_with_its_parent),
        persistence_test(only_a_diskless_child_ends_with_its_last_replica),
        persistence_test(killing_the_child_drops_its_replicas),
        persistence_test(a_diskless_child_waits_for_a_paused_replica),
        persistence_test(a_snapshot_allows_a_partial_resync_after_a_restart),
        persistence_test(a_child_that_has_ended_does_not_become_an_orphan),
        persistence_test(a_killed_child_writes_nothing_more),
        persistence_test(a_failed_incremental_fsync_is_a_write_error),
        persistence_test(a_child_keeps_its_open_file_when_permissions_change),
        persistence_test(shutdown_is_canceled_if_the_last_save_fails),
        persistence_test(a_diskless_child_waits_for_its_slowest_replica),
        persistence_test(info_counts_attempts_and_the_metric_counts_snapshots),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
