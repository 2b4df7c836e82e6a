/*
 * Tests what a start loads or refuses, against loadAppendOnlyFiles and rdbLoadRio of Redis 7.0.15.
 */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/persistence_fixture.h"

#include "sim/redis/store_state.h"
#include "tests/unit/fixtures/external_app_fixture.h"

#define STARTED    "Redis version=7.0.15, bits=64, pid=????, just started\n"
#define READY      "Ready to accept connections"
#define DENIED     ": Permission denied"
#define SHORT_READ "Short read or OOM loading DB. Unrecoverable error, aborting now."
#define BAD_FORMAT                                                                                 \
    "Bad file format reading the append only file " INCR_1                                         \
    ": make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>"
#define TRUNCATED_AT_50                                                                            \
    "!!! Warning: short read while loading the AOF file " INCR_1                                   \
    "!!!\n!!! Truncating the AOF " INCR_1 " at offset 50 !!!\nAOF " INCR_1                         \
    " loaded anyway because aof-load-truncated is enabled\n"

static void start_after(const char *steps)
{
    play("wait 10; kill cache; %s", steps);
    take_log();
    play("start cache; wait 20");
}

static void assert_refused(const char *reason)
{
    char pattern[500];
    text_printf(&TEXT(pattern), STARTED "%s", reason);
    assert_log(pattern);
    assert_false(component_at(cache.world, cache.id)->up);
    assert_trace_count(TRACE_REFUSED_START, 1);
}

static void a_start_without_files_is_ready_at_once(void **)
{
    open_redis("");
    play("kill cache; start cache");
    assert_log(STARTED READY);
}

static void the_first_start_with_an_aof_ignores_the_snapshot(void **)
{
    open_redis("");
    play("SET a 1; SAVE");
    start_after("set cache appendonly=yes; set a fsync=50ms");
    write_orders("cache", 1, "");
    assert_values("c1.acked:0 c1.failed:0");
    play("wait 100");
    assert_log(STARTED "Creating AOF base file " BASE_1 " on server start\n" READY);
    assert_values("c1.acked:1 cache.keys:1");
    play("power-cut a");
    assert_files("1.base.rdb:89 1.incr.aof:0 dump.rdb:99 manifest:88");
}

static void an_empty_base_without_a_preamble_loads(void **)
{
    open_redis("appendonly=yes aof-use-rdb-preamble=no");
    assert_files("1.base.aof:0 1.incr.aof:0 manifest:88");
    play("SET a 1");
    restart_redis();
    assert_values("cache.keys:1");
    play("BGREWRITEAOF; wait 200; SET b 1");
    start_after("truncate-file cache rdb 0");
    assert_output("--raw KEYS *", "b");
}

static void a_start_needs_space_for_the_base_and_the_manifest(void **)
{
    for (unsigned bytes = 88; bytes <= 89 + 87; bytes += 88) {
        open_redis("");
        leave_disk_space(bytes);
        start_after("set cache appendonly=yes");
        assert_refused("*No space left on device");
        assert_files(bytes < 89 ? "" : "1.base.rdb:89*");
    }
}

static void an_unusable_snapshot_prevents_the_start(void **)
{
    static const char *const rows[][2] = {
        {"flip-file cache rdb 0", "Fatal error loading the DB: Invalid argument. Exiting."},
        {"flip-file cache rdb 0; truncate-file cache rdb 50", "*Invalid argument. Exiting."},
        {"flip-file cache rdb 98", "Wrong RDB checksum expected: (*) but got (*). Aborting now."},
        {"truncate-file cache rdb 98", SHORT_READ},
        {"$ chmod 200 dump.rdb", "Fatal error loading the DB" DENIED ". Exiting."},
        {"$ chmod 600 .", "* FATAL CONFIG FILE ERROR *" DENIED}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("");
        play("SET a 1; SAVE");
        start_after(rows[i][0]);
        assert_refused(rows[i][1]);
    }
}

static void damage_that_redis_does_not_check_is_ignored(void **)
{
    open_redis("");
    play("SET a 1; SAVE");
    start_after("zero-file cache rdb 99 10");
    assert_log(STARTED "*keys loaded: 1*\nDB loaded from disk: 0.000 seconds\n" READY);
    start_after("set cache rdbchecksum=no; flip-file cache rdb 98");
    assert_values("cache.up:1 cache.keys:1");
}

static void an_unusable_aof_prevents_the_start(void **)
{
    static const char *const rows[][2] = {
        {"truncate-file cache manifest 0", "Found an empty AOF manifest"},
        {"truncate-file cache manifest 87", "Invalid AOF manifest file format"},
        {"flip-file cache manifest 0", "Invalid AOF manifest file format"},
        {"truncate-file cache rdb 88; $ chmod 0 appendonlydir/" INCR_1, SHORT_READ},
        {"remove-file cache rdb",
         "Unable to obtain the AOF file " BASE_1 " length. stat: No such *"},
        {"remove-file cache aof",
         "Unable to obtain the AOF file " INCR_1 " length. stat: No such *"},
        {"flip-file cache aof 0; truncate-file cache aof 49", BAD_FORMAT},
        {"zero-file cache aof 50 4", BAD_FORMAT},
        {"set cache aof-load-truncated=no; truncate-file cache aof 49",
         "Unexpected end of file reading the append only file " INCR_1 "*<filename.manifest>.*"},
        {"$ chmod 0 appendonlydir/" INCR_1,
         "Fatal error: can't open the append log file " INCR_1 " for reading" DENIED},
        {"$ chmod 400 appendonlydir/" INCR_1, "Can't open the append-only file " INCR_1 DENIED},
        {"set cache appendonly=no; $ chmod 200 appendonlydir/" MANIFEST,
         "Fatal error: can't open the AOF manifest *" DENIED},
        {"$ chmod -R 0 appendonlydir", "Error moving temp append only file *" DENIED},
        {"remove-file cache manifest; $ chmod 500 appendonlydir", "Error moving temp *" DENIED}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        play("SET a 1");
        start_after(rows[i][0]);
        assert_refused(rows[i][1]);
    }
}

static void only_the_last_file_must_be_writable(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; BGREWRITEAOF; wait 10; SET b 1");
    start_after("$ chmod 500 appendonlydir appendonlydir/" INCR_1);
    assert_values("cache.up:1 cache.keys:2");
}

/* The results are those of redis-server, which checks neither a value nor the CRLF after it. */
static void a_flipped_byte_matters_only_outside_a_value(void **)
{
    static const struct {
        unsigned offset;
        bool loads;
    } rows[] = {{0, false}, {23, false}, {43, false}, {48, true},
                {59, true}, {60, false}, {85, true},  {96, true}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        play("SET a 0123456789; add store other on b; tell other INCR n; SET b 0123456789");
        play("kill cache; flip-file cache aof %u; start cache; wait 10", rows[i].offset);
        assert_log(rows[i].loads ? "*" READY : STARTED BAD_FORMAT);
    }
}

static void zeros_that_reach_the_next_command_prevent_the_start(void **)
{
    open_redis("appendonly=yes");
    play("SET a 0123456789; SET b 1");
    start_after("zero-file cache aof 48 12");
    assert_values("cache.up:1");
    start_after("zero-file cache aof 48 13");
    assert_refused(BAD_FORMAT);
}

/* redis-server wrote SELECT 0, SET a, MULTI, SET b, SELECT 1, SET c, EXEC and SET d in 183 bytes.
 * SELECT 0 and MSET follow. */
static void write_mixed_commands(void)
{
    static const char *const commands[] = {"SET a 1", "MULTI", "SET b 1", "SELECT 1",
                                           "SET c 1", "EXEC",  "SET d 1"};
    add_external_app(cache.world);
    app_open_connection(cache.world, 1, "cache");
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
        app_request(cache.world, 1, commands[i]);
    assert_files("* 1.incr.aof:183 *");
    play("MSET e 1 f 1");
}

static void a_torn_tail_is_cut_after_the_last_command_or_transaction(void **)
{
    static const struct {
        unsigned length, kept, keys;
    } rows[] = {{22, 0, 0},    {23, 23, 0},   {49, 23, 0},   {50, 50, 1},
                {155, 50, 1},  {156, 156, 3}, {182, 156, 3}, {205, 183, 4},
                {206, 206, 4}, {247, 206, 4}, {248, 248, 6}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        write_mixed_commands();
        play("wait 1100; kill cache; truncate-file cache aof %u; start cache; wait 10",
             rows[i].length);
        same(cache.world, "cache.keys", rows[i].keys);
        assert_int_equal(strstr(take_log(), "Truncating") != NULL, rows[i].kept < rows[i].length);
        restart_redis();
        play("SET x 1; SET y 1");
        restart_redis();
        same(cache.world, "cache.keys", rows[i].keys + 2);
        assert_int_equal(file_at(cache.world, find_file(INCR_1))->length, rows[i].kept + 77);
    }
}

/* redis-server logged these lines, and had a and c after its second start. */
static void a_torn_earlier_file_prevents_only_the_first_start(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; SET b 1; BGREWRITEAOF; wait 10; SET c 1; kill cache");
    file_truncate(cache.world, find_file(INCR_1), 60);
    take_log();
    play("start cache; wait 10");
    assert_refused(TRUNCATED_AT_50 "Fatal error: the truncated file is not the last file");
    play("start cache; wait 10");
    assert_output("--raw MGET a b c", "1\n\n1");
}

static void a_write_as_the_rewrite_begins_is_replayed_once(void **)
{
    open_redis("appendonly=yes");
    for (unsigned i = 0; i < 2; i++) {
        play("DEL list; RPUSH list a; BGREWRITEAOF; RPUSH list b; wait 200");
        if (i == 1)
            play("RPUSH list c");
        restart_redis();
        assert_output("--raw LRANGE list 0 -1", i == 1 ? "a\nb\nc" : "a\nb");
    }
}

static void an_unfinished_manifest_is_never_used(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; BGREWRITEAOF; kill cache; set cache appendonly=no; start cache; BGREWRITEAOF");
    assert_files("* manifest:88 *");
}

/* aofOpenIfNeededOnServerStart opens the old file with O_APPEND, so the next start replays it. */
static void a_file_that_lost_its_manifest_is_appended_to(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; SET b 1");
    start_after("remove-file cache manifest; truncate-file cache aof 50");
    assert_values("cache.keys:0");
    play("SET c 1");
    restart_redis();
    assert_output("--raw MGET a b c", "1\n\n1");
}

static void a_single_aof_becomes_the_base(void **)
{
    open_redis("");
    play("SET a 1; SAVE");
    start_after("$ mv dump.rdb appendonly.aof");
    assert_files("");
    start_after("set cache appendonly=yes");
    assert_log(STARTED "Successfully migrated an old-style AOF file (appendonly.aof) into the AOF "
                       "directory (appendonlydir).\n*DB loaded from append only file: *");
    assert_files("1.incr.aof:0 appendonly.aof:99 manifest:77");
    play("BGREWRITEAOF; wait 200");
    assert_files("2.base.rdb:99 2.incr.aof:0 manifest:88");
}

static void a_single_aof_stays_if_it_cannot_be_migrated(void **)
{
    static const char *const faults[] = {"fill-disk a", "$ chmod 500 ."};
    for (size_t i = 0; i < 2; i++) {
        open_redis("");
        play("SAVE; wait 10; $ mv dump.rdb appendonly.aof; %s", faults[i]);
        start_after("set cache appendonly=yes");
        assert_refused("*");
        assert_files("");
    }
}

/* The fitted costs are 550 ns a key, 950 ns a command and 1.7 ns a byte of a snapshot. A command's
 * bytes cost 0.45 ns, and the memory that it adds 0.75 ns a byte. Decompression adds 1.6 ns for
 * each compressed byte. */
static void loading_takes_cpu_time_for_keys_commands_and_bytes(void **)
{
    static const struct {
        const char *parameters, *steps;
        int64_t time_ns;
    } rows[] = {{"", "SAVE", 2 * 550 + 104 * 17 / 10},
                {"compression_ratio=50%", "SAVE", 2 * 550 + (198 * 17 + 99 * 16) / 10},
                {"appendonly=yes", "kill cache; start cache; wait 10; SET c 1",
                 3 * 950 + (89 * 170 + 127 * 45) / 100},
                {"appendonly=yes aof-use-rdb-preamble=no", "BGREWRITEAOF",
                 2 * 950 + (77 * 45 + 10 * 75) / 100}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis(rows[i].parameters);
        play("SET a 1; SET b 1; %s; wait 200", rows[i].steps);
        restart_redis();
        between(cache.world, "cache.load_time", rows[i].time_ns, rows[i].time_ns + 1);
    }
    /* Half of these keys exceed the CPU's cache, and each miss costs 350 ns. */
    const struct load_work large = {.keys = 200000, .snapshot_keys = 10, .commands = 1};
    assert_int_equal(load_compute_cpu_ns(cache.world, cache.id, large), 10 * 725 + 1125);
}

static void loading_reports_the_bytes_of_cached_and_uncached_files(void **)
{
    static const char *const restarts[] = {"kill cache; start cache", "power-cut a; power-on a"};
    for (size_t i = 0; i < 2; i++) {
        open_redis("appendonly=yes");
        play("DEBUG POPULATE 1 key 1000000; BGREWRITEAOF; wait 200; SET a 1; wait 1000");
        play("set a cpu-speed=1%%; %s; wait 100", restarts[i]);
        assert_values("loading:1 loading_total_bytes:1000156 loading_loaded_bytes:1000156");
        play("wait 100");
        assert_log("*DB loaded from append only file: 0.170 seconds\n" READY);
    }
}

static void only_a_start_after_a_power_cut_reads_the_disk(void **)
{
    open_redis("");
    play("DEBUG POPULATE 1 key 1500000; SAVE; wait 100; set a disk-bandwidth=1MB");
    restart_redis();
    assert_values("loading:0");
    play("power-cut a; power-on a; wait 1600");
    assert_log("*DB loaded from disk: 1.50? seconds\n" READY);
    play("power-cut a; power-on a; fail-disk a; wait 1600");
    assert_refused("*");
}

static void a_dataset_beyond_the_memory_never_becomes_ready(void **)
{
    open_redis("dataset=20MB save=\"900 1\"");
    start_after("set a ram=16MiB");
    play("wait 200");
    assert_values("cache.up:0 a.oom_kills:1");
    assert_trace_count(TRACE_READY, 0);
}

static void damage_in_the_framing_of_other_commands_prevents_the_start(void **)
{
    /* Each offset is the dollar sign of the command's last argument. */
    static const struct {
        const char *command;
        unsigned offset;
    } rows[] = {{"INCR n", 37}, {"SET a 0123456789abcdef KEEPTTL", 66}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        play("%s; kill cache; flip-file cache aof %u; start cache; wait 10", rows[i].command,
             rows[i].offset);
        assert_refused(BAD_FORMAT);
    }
}

static void an_rdb_base_counts_as_loaded_keys(void **)
{
    open_redis("appendonly=yes");
    play("MSET a 1 b 1 c 1 d 1 e 1; BGREWRITEAOF; wait 200; SET f 1");
    restart_redis();
    assert_values("rdb_last_load_keys_loaded:5 cache.keys:6");
}

static void a_new_empty_base_protects_later_writes(void **)
{
    open_redis("aof-use-rdb-preamble=no");
    start_after("set cache appendonly=yes");
    assert_log("*Creating AOF base file appendonly.aof.1.base.aof on server start*");
    write_orders("cache", 1, "");
    assert_values("cache.at_risk_kill:0");
}

static void sequence_numbers_restart_without_a_manifest(void **)
{
    open_redis("appendonly=yes");
    start_after("$ rm -r appendonlydir; set cache appendonly=no");
    play("BGREWRITEAOF; wait 200");
    assert_files("1.base.rdb:89 manifest:44");
}

static void a_migrated_aof_replaces_the_previous_one(void **)
{
    open_redis("");
    play("SAVE");
    start_after("$ mv dump.rdb appendonly.aof; set cache appendonly=yes");
    play("SET a 1; SAVE");
    start_after("$ mv dump.rdb appendonly.aof; remove-file cache aof; remove-file cache manifest");
    assert_files("1.incr.aof:0 appendonly.aof:99 manifest:77");
}

static void a_promoted_replica_loads_the_writes_of_both_masters(void **)
{
    open_redis("appendonly=yes");
    play("add store lead on b repl-diskless-sync-delay=0; set cache replicaof=lead; wait 2500");
    play("tell lead SET a 1; wait 10; set cache replicaof=; SET b 1");
    restart_redis();
    assert_values("cache.keys:2");
}

static void restarts_and_moved_files_leak_no_memory(void **)
{
    uint64_t previous_bytes = 0;
    open_redis("appendonly=yes");
    play("SET a 1");
    for (unsigned round = 0; round < 4; round++) {
        previous_bytes = cache.world->region.arena_live;
        play("$ mv appendonlydir/" INCR_1 " /tmp; $ mv /tmp/" INCR_1 " appendonlydir");
        restart_redis();
        play("wait 1000");
    }
    assert_int_equal(cache.world->region.arena_live, previous_bytes);
}

/* rdbLoadRio sizes the hash table for the snapshot's keys. */
static void a_loaded_hash_table_forgets_deleted_keys(void **)
{
    open_redis("");
    play("MSET a 1 b 1 c 1 d 1 e 1; DEL a b c; SAVE; wait 10");
    restart_redis();
    assert_int_equal(store_at(cache.world, cache.id)->keys.slots, 4);
}

/* loadSingleAppendOnlyFile returns AOF_EMPTY, which is no error. */
static void an_emptied_base_is_skipped(void **)
{
    open_redis("appendonly=yes");
    write_orders("cache", 2, "");
    play("BGREWRITEAOF; wait 200");
    write_orders("cache", 1, "");
    play("kill cache; truncate-file cache rdb 0; start cache; wait 20");
    assert_log("*" READY);
    assert_values("cache.keys:1 c1.lost:2 c2.lost:0");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        persistence_test(a_start_without_files_is_ready_at_once),
        persistence_test(the_first_start_with_an_aof_ignores_the_snapshot),
        persistence_test(an_empty_base_without_a_preamble_loads),
        persistence_test(a_start_needs_space_for_the_base_and_the_manifest),
        persistence_test(an_unusable_snapshot_prevents_the_start),
        persistence_test(damage_that_redis_does_not_check_is_ignored),
        persistence_test(an_unusable_aof_prevents_the_start),
        persistence_test(only_the_last_file_must_be_writable),
        persistence_test(a_flipped_byte_matters_only_outside_a_value),
        persistence_test(zeros_that_reach_the_next_command_prevent_the_start),
        persistence_test(a_torn_tail_is_cut_after_the_last_command_or_transaction),
        persistence_test(a_torn_earlier_file_prevents_only_the_first_start),
        persistence_test(a_write_as_the_rewrite_begins_is_replayed_once),
        persistence_test(an_unfinished_manifest_is_never_used),
        persistence_test(a_file_that_lost_its_manifest_is_appended_to),
        persistence_test(a_single_aof_becomes_the_base),
        persistence_test(a_single_aof_stays_if_it_cannot_be_migrated),
        persistence_test(loading_takes_cpu_time_for_keys_commands_and_bytes),
        persistence_test(loading_reports_the_bytes_of_cached_and_uncached_files),
        persistence_test(only_a_start_after_a_power_cut_reads_the_disk),
        persistence_test(a_dataset_beyond_the_memory_never_becomes_ready),
        persistence_test(damage_in_the_framing_of_other_commands_prevents_the_start),
        persistence_test(an_rdb_base_counts_as_loaded_keys),
        persistence_test(a_new_empty_base_protects_later_writes),
        persistence_test(sequence_numbers_restart_without_a_manifest),
        persistence_test(a_migrated_aof_replaces_the_previous_one),
        persistence_test(a_promoted_replica_loads_the_writes_of_both_masters),
        persistence_test(restarts_and_moved_files_leak_no_memory),
        persistence_test(a_loaded_hash_table_forgets_deleted_keys),
        persistence_test(an_emptied_base_is_skipped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
