/* Tests the paths, modes and formats of Redis's files, and changes to them while it runs. */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/persistence_fixture.h"

#include "sim/redis/persistence/data_files.h"
#include "sim/redis/store.h"

#define DATA "/var/lib/redis/"
#define AOF  DATA "appendonlydir/"

/* Returns the first file on the host whose path matches the pattern. */
static uint32_t file_matching(const char *pattern)
{
    for (uint32_t file = 0; (file = file_next(cache.world, cache.host, file)) != 0;) {
        char path[FILE_PATH_BYTES];
        file_append_path(&TEXT(path), cache.world, file);
        if (fnmatch(pattern, path, 0) == 0)
            return file;
    }
    fail_msg("no file matches %s", pattern);
    return 0;
}

static void assert_attributes(const char *pattern, enum data_format format, unsigned mode)
{
    const struct file_attributes found = data_file_attributes(cache.world, file_matching(pattern));
    assert_int_equal(found.format, format);
    assert_int_equal(found.mode, mode);
}

static bool is_busy(const char *pattern)
{
    return data_file_is_busy(cache.world, file_matching(pattern));
}

/* Under Debian's umask of 007, fopen gives 0660, open(0644) gives 0640, and mkdir(0755) 0750. */
static void files_have_the_paths_and_modes_of_debian(void **)
{
    open_redis("appendonly=yes aof-use-rdb-preamble=no");
    play("SAVE; BGREWRITEAOF; wait 20; $ cp -p dump.rdb /tmp/backup");
    assert_attributes("/var/lib/redis", DATA_FOLDER, 0750);
    assert_attributes(DATA "appendonlydir", DATA_FOLDER, 0750);
    assert_attributes(DATA "dump.rdb", DATA_RDB, 0660);
    assert_attributes("/tmp/backup", DATA_RDB, 0660);
    assert_attributes(AOF MANIFEST, DATA_MANIFEST, 0640);
    assert_attributes(AOF INCR_1, DATA_AOF_INCR, 0640);
    assert_attributes(AOF "*.base.aof", DATA_AOF_BASE, 0660);
    assert_attributes(DATA "temp-rewriteaof-*", DATA_AOF_BASE, 0660);
    play("wait 100; set cache aof-use-rdb-preamble=yes; BGREWRITEAOF; wait 20");
    assert_attributes(DATA "temp-rewriteaof-*", DATA_RDB, 0660);
}

static void other_programs_have_their_own_files(void **)
{
    open_redis("appendonly=yes");
    play("add store second on a; tell second SAVE; wait 10; kill second");
    assert_output("$ ls /var/lib/redis-second", "dump.rdb");
    play("$ cp -p /var/lib/redis-second/dump.rdb .; add client other on a to=cache; kill other");
    assert_files("* dump.rdb:89 *");
    assert_false(store_has_aof_files(cache.world, component_find(cache.world, "second")));
    file_create(cache.world, component_find(cache.world, "other"), "temp.log");
    assert_attributes("/var/lib/temp.log", DATA_OTHER, 0644);
    assert_false(is_busy("/var/lib/temp.log"));
}

static void a_path_that_redis_opens_accepts_only_its_format(void **)
{
    enum { ANY = 0xff };
    static const struct {
        const char *path;
        unsigned formats;
    } rows[] = {{DATA "dump.rdb", 1 << DATA_RDB},
                {DATA "appendonly.aof", 1 << DATA_RDB},
                {DATA "appendonlydir", 1 << DATA_FOLDER},
                {AOF "appendonly.aof", 1 << DATA_RDB},
                {AOF MANIFEST, 1 << DATA_MANIFEST},
                {AOF BASE_1, 1 << DATA_RDB},
                {AOF "appendonly.aof.90.base.aof", 1 << DATA_RDB | 1 << DATA_AOF_BASE},
                {AOF INCR_1, 1 << DATA_AOF_INCR},
                {AOF INCR_1 ".bak", ANY},
                {AOF "appendonly.aof-1.incr.aof", ANY},
                {AOF "appendonly.aof.123456789012345678901234.incr.aof", ANY},
                {DATA "appendonlydir-" INCR_1, ANY},
                {"/var/lib/redis-dump.rdb", ANY},
                {"/var/lib/redix/dump.rdb", ANY}};
    open_redis("");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        for (enum data_format format = DATA_FOLDER; format <= DATA_MANIFEST; format++)
            assert_int_equal(data_path_accepts(cache.world, cache.host, rows[i].path, format),
                             rows[i].formats >> format & 1);
}

static void a_directory_needs_a_searchable_parent(void **)
{
    open_redis("appendonly=yes");
    play("$ chmod 100 .");
    assert_true(store_may_use_directory(cache.world, cache.id, AOF_DIRECTORY, FILE_WRITE));
    play("$ chmod 600 .");
    assert_false(store_may_use_directory(cache.world, cache.id, AOF_DIRECTORY, 0));
}

static void a_temporary_file_is_busy_while_it_has_a_writer(void **)
{
    open_redis("rdb-key-save-delay=3000000");
    play("SET a 1; SAVE");
    assert_true(is_busy("*/temp-*"));
    play("wait 10; BGSAVE");
    assert_true(is_busy("*/temp-*"));
    assert_false(is_busy("*/dump.rdb"));
    restart_redis();
    assert_true(is_busy("*/temp-*"));
    play("wait 1100");
    assert_false(is_busy("*/temp-*"));
    play("add store lead on b repl-diskless-sync-delay=0 rdb-key-save-delay=3000000");
    file_remove(cache.world, file_matching("*/temp-*"));
    play("tell lead SET a 1; set cache replicaof=lead; wait 2000");
    assert_true(is_busy("*/temp-*"));
}

static void all_files_are_busy_during_a_load_or_a_manifest_change(void **)
{
    open_redis("appendonly=yes");
    play("$ cp " AOF BASE_1 " backup; set a fsync=10ms; BGREWRITEAOF");
    assert_true(is_busy(AOF MANIFEST));
    assert_false(is_busy(DATA "backup"));
    play("until 100");
    assert_false(is_busy(AOF MANIFEST));
    play("until 105");
    assert_true(is_busy(AOF MANIFEST));
    play("until 200; kill cache; start cache");
    assert_true(is_busy(AOF MANIFEST));
}

static void an_open_aof_may_not_take_another_name_that_redis_uses(void **)
{
    open_redis("appendonly=yes");
    play("add store second on a; kill second");
    const uint32_t file = find_file(INCR_1);
    assert_true(data_file_may_move(cache.world, file, "/tmp/x"));
    assert_true(data_file_may_move(cache.world, file, AOF "x"));
    assert_true(data_file_may_move(cache.world, file, AOF INCR_1));
    assert_false(data_file_may_move(cache.world, file, AOF "appendonly.aof.2.incr.aof"));
    assert_false(data_file_may_move(cache.world, file, "/var/lib/redis-second/x"));
    assert_true(data_file_may_move(cache.world, find_file(BASE_1), DATA "dump.rdb"));
}

static void redis_keeps_writing_to_a_moved_aof(void **)
{
    open_redis("appendonly=yes");
    play("SET a 1; $ mv " AOF INCR_1 " /tmp/x; SET b 1");
    assert_files("1.base.rdb:89 manifest:88");
    assert_attributes("/tmp/x", DATA_AOF_INCR, 0640);
    assert_int_equal(file_find_path(cache.world, cache.host, "/tmp/y"), 0);
    play("$ mv /tmp/x " AOF INCR_1);
    assert_int_equal(file_find_path(cache.world, cache.host, "/tmp/x"), 0);
    restart_redis();
    assert_values("cache.keys:2");
}

static void a_removed_aof_keeps_its_space_until_it_is_closed(void **)
{
    static const char *const rows[][2] = {{"kill cache", "a.disk_used:0"},
                                          {"CONFIG SET appendonly no", "a.disk_used:0"},
                                          {"BGREWRITEAOF; wait 200", "a.disk_used:187"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        open_redis("appendonly=yes");
        play("$ rm -r appendonlydir; SET a 1; add store second on a; kill second");
        assert_files("");
        assert_values("a.disk_used:50");
        play("%s", rows[i][0]);
        assert_values(rows[i][1]);
    }
}

static void redis_appends_to_an_aof_that_was_overwritten(void **)
{
    for (unsigned is_buffered = 0; is_buffered < 2; is_buffered++) {
        open_redis("appendonly=yes");
        play("set a fsync=50ms; SET a 1; $ cp " AOF INCR_1 " /tmp/x; SET b 1");
        if (is_buffered)
            play("until 1010; SET c 1; $ cp /tmp/x " AOF INCR_1 "; wait 200");
        else
            play("$ cp /tmp/x " AOF INCR_1 "; SET c 1");
        restart_redis();
        assert_output("--raw MGET a b c", "1\n\n1");
    }
}

static void a_busy_server_cannot_fork(void **)
{
    static const char *const steps[] = {"BGSAVE", "BGREWRITEAOF", "SAVE", "SHUTDOWN",
                                        "pause cache"};
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        open_redis("appendonly=yes");
        assert_true(store_can_fork(cache.world, cache.id));
        play("%s", steps[i]);
        assert_false(store_can_fork(cache.world, cache.id));
    }
}

static void the_best_snapshot_is_the_largest_intact_one(void **)
{
    static const char *const faults[] = {"flip-file cache rdb 50", "truncate-file cache rdb 103",
                                         "remove-file cache rdb"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        open_redis("appendonly=yes");
        assert_int_equal(machine_best_snapshot(cache.world, cache.host).file, find_file(BASE_1));
        assert_int_equal(file_snapshot_summary(cache.world, find_file(MANIFEST)).file, 0);
        play("set cache appendonly=no; SET a 1; SAVE; wait 10; $ cp dump.rdb /tmp/x; SET b 1; "
             "SAVE; wait 10");
        assert_int_equal(machine_best_snapshot(cache.world, cache.host).keys, 2);
        play("kill cache; %s", faults[i]);
        assert_int_equal(store_dump_summary(cache.world, cache.id).file, 0);
        assert_int_equal(machine_best_snapshot(cache.world, cache.host).keys, 1);
    }
}

static void a_fault_names_the_snapshot_that_a_start_would_load(void **)
{
    open_redis("");
    assert_int_equal(store_file(cache.world, cache.id, "rdb"), 0);
    open_redis("appendonly=yes");
    play("set cache appendonly=no");
    assert_int_equal(store_file(cache.world, cache.id, "rdb"), find_file(BASE_1));
    assert_int_equal(store_file(cache.world, cache.id, "other"), 0);
    play("SAVE; wait 10");
    assert_int_equal(store_find_closed_snapshot(cache.world, cache.id), find_file("dump.rdb"));
    play("kill cache; set cache appendonly=yes");
    assert_int_equal(store_file(cache.world, cache.id, "rdb"), find_file(BASE_1));
    assert_int_equal(store_find_closed_snapshot(cache.world, cache.id), 0);
    play("start cache");
    assert_int_equal(store_find_closed_snapshot(cache.world, cache.id), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        persistence_test(files_have_the_paths_and_modes_of_debian),
        persistence_test(other_programs_have_their_own_files),
        persistence_test(a_path_that_redis_opens_accepts_only_its_format),
        persistence_test(a_directory_needs_a_searchable_parent),
        persistence_test(a_temporary_file_is_busy_while_it_has_a_writer),
        persistence_test(all_files_are_busy_during_a_load_or_a_manifest_change),
        persistence_test(an_open_aof_may_not_take_another_name_that_redis_uses),
        persistence_test(redis_keeps_writing_to_a_moved_aof),
        persistence_test(a_removed_aof_keeps_its_space_until_it_is_closed),
        persistence_test(redis_appends_to_an_aof_that_was_overwritten),
        persistence_test(a_busy_server_cannot_fork),
        persistence_test(the_best_snapshot_is_the_largest_intact_one),
        persistence_test(a_fault_names_the_snapshot_that_a_start_would_load),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
