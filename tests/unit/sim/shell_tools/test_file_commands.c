/* Tests the file commands, and what Redis makes of copied files. The messages and outcomes are
 * those of Debian 12 and Redis 7.0.15. */
#include "tests/unit/fixtures/plain_world.h"

static void assert_output_has(struct world *world, const char *line, const char *expected)
{
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("`%s` lacks `%s`: %s", line, expected, output);
}

/* Runs commands that are separated by semicolons, and lets 300 ms pass after each. */
static void play(struct world *world, const char *lines)
{
    for (size_t bytes; *(lines += strspn(lines, "; ")); lines += bytes) {
        char line[300];
        bytes = strcspn(lines, ";");
        text_add_bytes(&TEXT(line), lines, bytes);
        plain_say(world, line);
        run_more_ms(world, 300);
    }
}

/* `live` holds 100 keys, of which 80 are in dump.rdb. */
static struct world *open_two_hosts(void)
{
    struct world *world = plain_open();
    play(world,
         "machine a; machine b; machine app; add store live on a config-file=/etc/redis/redis.conf;"
         "add store spare on b; add client orders on app to=live count=80 arrival=constant "
         "connections=1;"
         "tell live SAVE; set orders count=100");
    return world;
}

static void close_checked(struct world *world)
{
    plain_check(world);
    plain_close(world);
}

static void restored_writes_are_not_lost(void **)
{
    static const char *const faults[] = {"destroy a", "set orders to=spare; remove live"};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = open_two_hosts();
        play(world, "tell a scp /var/lib/redis/dump.rdb app:monday; tell spare SET k:1 own");
        play(world, faults[i]);
        play(world, "stop spare; tell b scp app:monday /var/lib/redis/dump.rdb; start spare; set "
                    "orders to=spare");
        same(world, "spare.keys", 80);
        same(world, "orders.acked_lost", 20);
        close_checked(world);
    }
}

static void a_download_forks_and_loads_as_a_single_aof(void **)
{
    struct world *world = open_two_hosts();
    play(world, "stop spare; set spare appendonly=yes; tell b redis-cli -h a --rdb "
                "/var/lib/redis/appendonly.aof; start spare");
    assert_output_has(world, "tell live INFO stats", "total_forks:1");
    assert_output_has(
        world, "tell b cat /var/lib/redis/appendonlydir/appendonly.aof.manifest",
        "file appendonly.aof seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i");
    same(world, "spare.keys", 100);
    same(world, "orders.acked_lost", 0);
    close_checked(world);
}

static void owners_and_modes_decide_what_redis_can_open(void **)
{
    struct world *world = open_two_hosts();
    play(world, "kill spare; tell a scp /var/lib/redis/dump.rdb b:/var/lib/redis; start spare");
    assert_output_has(world, "tell b ls -l", "-rw-r----- 1 root root ");
    assert_output_has(world, "tell b cat /var/log/spare.log", "loading the DB: Permission denied");
    same(world, "spare.up", 0);
    play(world, "tell b chmod o+r,g= dump.rdb --cwd=/var/lib/redis; start spare");
    assert_output_has(world, "tell b ls -l", "-rw----r-- 1 root root ");
    same(world, "spare.keys", 80);
    play(world, "tell b chown root: /var/lib/redis; tell spare BGSAVE");
    assert_output_has(world, "tell spare SET x y", "MISCONF");
    assert_output_has(world, "tell spare BGREWRITEAOF", "Can't execute an AOF");
    close_checked(world);
}

static void a_removed_aof_is_lost_unless_it_is_rewritten(void **)
{
    for (int rewrites = 0; rewrites < 2; rewrites++) {
        struct world *world = open_two_hosts();
        play(world, "set live appendonly=yes; tell a rm -r /var/lib/redis/appendonlydir; set "
                    "orders count=120");
        assert_string_equal(plain_answer(world, "tell a ls"), "dump.rdb");
        play(world, rewrites ? "tell live BGREWRITEAOF" : "");
        play(world, "kill live; start live");
        same(world, "orders.acked_lost", rewrites ? 0 : 120);
        close_checked(world);
    }
}

static void the_first_rewrite_must_finish(void **)
{
    for (int is_scheduled = 0; is_scheduled < 2; is_scheduled++) {
        struct world *world = open_two_hosts();
        play(world, "set live rdb-key-save-delay=50000");
        play(world, is_scheduled ? "tell live BGSAVE" : "");
        play(world, "tell live CONFIG SET appendonly yes; tell live CONFIG REWRITE");
        if (is_scheduled) {
            assert_output_has(world, "tell live INFO", "aof_rewrite_in_progress:0");
            assert_output_has(world, "tell live INFO", "aof_rewrite_scheduled:1");
        } else {
            play(world, "stop live");
            assert_output_has(world, "tell a cat /var/log/live.log",
                              "Writing initial AOF, can't exit");
            assert_ptr_equal(plain_try(world, "tell a rm -r /var/lib/redis/appendonlydir").id,
                             ERROR_PATH_BUSY);
        }
        play(world, "kill live; start live");
        same(world, "live.keys", 0);
        close_checked(world);
    }
}

static void toggling_the_aof_as_a_rewrite_begins_keeps_the_keys(void **)
{
    struct world *world = open_two_hosts();
    play(world, "set live appendonly=yes");
    plain_say(world, "tell live BGREWRITEAOF");
    plain_say(world, "set live appendonly=no");
    play(world, "set live appendonly=yes; kill live; start live");
    same(world, "live.keys", 100);
    close_checked(world);
}

static void an_aof_with_two_writers_loads(void **)
{
    struct world *world = open_two_hosts();
    play(world, "set live appendonly=yes; set spare appendonly=yes; kill spare;"
                "tell b scp -r /var/lib/redis/appendonlydir a:/var/lib/redis; set orders count=120;"
                "tell a scp -r /var/lib/redis/appendonlydir b:/var/lib/redis; start spare");
    same(world, "spare.keys", 20);
    close_checked(world);
}

static void copies_need_space_and_writeback(void **)
{
    struct world *world = open_two_hosts();
    play(world, "tell a scp /var/lib/redis/dump.rdb b:; power-cut b; power-on b; fill-disk a");
    assert_output_has(world, "tell b ls -l dump.rdb", "root root 0 ");
    assert_output_has(world, "tell a cp /var/lib/redis/dump.rdb x",
                      "cp: error writing 'x': No space left on device");
    close_checked(world);
}

static void errors_match_the_real_tools(void **)
{
    static const char *const rows[][2] = {
        {"cp x y", "cp: cannot stat 'x': No such file or directory"},
        {"cp . /tmp", "cp: -r not specified; omitting directory '.'"},
        {"cp dump.rdb .", "cp: 'dump.rdb' and './dump.rdb' are the same file"},
        {"cp dump.rdb /x/", "cp: cannot create regular file '/x/': Not a directory"},
        {"cp dump.rdb /root/x --as=redis",
         "cp: cannot create regular file '/root/x': Permission denied"},
        {"mv dump.rdb /x/y", "mv: cannot move 'dump.rdb' to '/x/y': No such file or directory"},
        {"rm -r .", "rm: refusing to remove '.' or '..' directory: skipping '.'"},
        {"mkdir /tmp", "mkdir: cannot create directory '/tmp': File exists"},
        {"chown redis:x dump.rdb", "chown: invalid group: 'redis:x'"},
        {"scp b:/x .", "scp: /x: No such file or directory"}};
    struct world *world = open_two_hosts();
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char line[100];
        text_printf(&TEXT(line), "tell a %s --cwd=/var/lib/redis", rows[i][0]);
        assert_string_equal(plain_answer(world, line), rows[i][1]);
    }
    close_checked(world);
}

static void a_refused_command_changes_nothing(void **)
{
    struct world *world = open_two_hosts();
    assert_ptr_equal(plain_try(world, "tell a rm -r /var/lib/redis/dump.rdb /etc/redis").id,
                     ERROR_PATH_CONFIG);
    assert_string_equal(plain_answer(world, "tell a ls"), "dump.rdb");
    play(world, "tell a mkdir -p x/1/2/3/4/5/6/7/8/9/0/1/2/3/4/5/6/7/8/9; tell a cp -r x y; tell a "
                "mv y x; tell a cp -r x y");
    assert_ptr_equal(plain_try(world, "tell a cp -r x z").id, ERROR_PATH_LIMIT);
    assert_string_equal(plain_answer(world, "tell a ls ."), "x\ny");
    close_checked(world);
}

static const char *pick_word(uint32_t *seed, const char *const words[], size_t count)
{
    *seed = *seed * 1664525u + 1013904223u;
    return words[(*seed >> 16) % count];
}
#define PICK(words) pick_word(&seed, words, sizeof(words) / sizeof *(words))

static void random_file_commands_keep_the_ledger_consistent(void **)
{
    static const char *const commands[] = {"tell {0} cp -a {2} {3}",
                                           "tell {0} mv {2} {3}",
                                           "tell {0} rm -r {2}",
                                           "tell {0} scp -r a:{2} {2}",
                                           "tell {0} scp -r {2} a:{3}",
                                           "tell {0} scp -r b:{2} /var/lib/redis",
                                           "tell {0} redis-cli -h a --rdb {2}",
                                           "tell {0} chown -R redis /var/lib/redis",
                                           "kill {1}",
                                           "stop {1}",
                                           "start {1}",
                                           "start {1}",
                                           "tell {1} BGSAVE",
                                           "tell {1} BGREWRITEAOF",
                                           "set {1} appendonly=yes",
                                           "set {1} appendonly=no",
                                           "set orders to={1}"};
    static const char *const hosts[] = {"a", "b"};
    static const char *const paths[] = {"x",
                                        "/var/lib/redis/dump.rdb",
                                        "/var/lib/redis/appendonly.aof",
                                        "/var/lib/redis/appendonlydir",
                                        "/var/lib/redis/appendonlydir/appendonly.aof.manifest",
                                        "/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb",
                                        "/var/lib/redis/appendonlydir/appendonly.aof.1.incr.aof"};
    for (uint32_t run = 1; run <= 20; run++) {
        uint32_t seed = run;
        struct world *world = open_two_hosts();
        play(world,
             "set live appendonly=yes; set spare appendonly=yes; set orders count=10000 rate=50/s");
        for (unsigned step = 0; step < 80; step++) {
            char line[300];
            const char *host = PICK(hosts), *from = PICK(paths), *to = PICK(paths);
            TEXT_TEMPLATE(&TEXT(line), PICK(commands), host, *host == 'a' ? "live" : "spare", from,
                          to);
            plain_try(world, line);
            run_more_ms(world, (seed >> 8) % 3 * 60ull);
            plain_check(world);
        }
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(restored_writes_are_not_lost),
        cmocka_unit_test(a_download_forks_and_loads_as_a_single_aof),
        cmocka_unit_test(owners_and_modes_decide_what_redis_can_open),
        cmocka_unit_test(a_removed_aof_is_lost_unless_it_is_rewritten),
        cmocka_unit_test(the_first_rewrite_must_finish),
        cmocka_unit_test(toggling_the_aof_as_a_rewrite_begins_keeps_the_keys),
        cmocka_unit_test(an_aof_with_two_writers_loads),
        cmocka_unit_test(copies_need_space_and_writeback),
        cmocka_unit_test(errors_match_the_real_tools),
        cmocka_unit_test(random_file_commands_keep_the_ledger_consistent),
        cmocka_unit_test(a_refused_command_changes_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
