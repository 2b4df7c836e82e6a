/* Tests EVAL under faults: the AOF, replicas, rejected scripts and scripts that never end. */
#include "lab/lua/engine.h"
#include "tests/unit/fixtures/cluster_fixture.h"
#include "tests/unit/fixtures/external_app_fixture.h"

#define LOG             "appendonly.aof.1.incr.aof"
#define TRANSFER        "EVAL \"redis.call('decr', 'a') return redis.call('incr', 'b')\" 0"
#define RETURN_ONE_SHA1 "e0e1f9fabfc9d4800c877a703b823ac0578ff8db" /* The SHA-1 of "return 1". */
#define NOSCRIPT        "-NOSCRIPT No matching script. Please use EVAL.\r\n"
#define BUSY                                                                                       \
    "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.\r\n"

/* Runs Lua with a limit that an endless script reaches immediately. */
static enum script_outcome run_with_low_limit(struct script_job *job,
                                              const struct script_host *host)
{
    job->instruction_limit = 1000000;
    return lua_script_engine.run(job, host);
}

static int install_lua_engine(void **)
{
    static struct script_engine engine;
    engine = (struct script_engine){lua_script_engine.check, run_with_low_limit};
    script_engine_set(&engine);
    return 0;
}

static void assert_contains(const char *text, const char *expected)
{
    if (strstr(text, expected) == NULL)
        fail_msg("%s\nhas not %s", text, expected);
}

static void reset_connection(struct world *world, uint32_t connection)
{
    world_input(world,
                &(struct external_app_input){.kind = EXTERNAL_APP_CLOSE, .number = connection});
    app_connections[connection].open = false;
}

static struct world *with_replica(const char *parameters)
{
    struct world *world = external_app_world(parameters);
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 7000);
    app_open_connection(world, 9, "copy");
    return world;
}

/* FIPS 180's examples: one block, and a length that needs a second one. */
static void sha1_matches_the_standard(void **)
{
    char hex[SHA1_HEX_BYTES + 1];
    sha1_hex("abc", 3, hex);
    assert_string_equal(hex, "a9993e364706816aba3e25717850c26c9cd0d89d");
    sha1_hex("abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq", 56, hex);
    assert_string_equal(hex, "84983e441c3bd26ebaae4aa1f95129e5e54670f1");
}

static void eval_reports_a_missing_lua_engine(void **unused)
{
    struct world *world = store_world("save=");
    script_engine_set(NULL);
    assert_contains(ask(world, "EVAL \"return 1\" 0"), "has no Lua");
    install_lua_engine(unused);
    answers(world, "EVAL \"return {KEYS[1], ARGV[1]}\" 1 k v", "1) \"k\"\n2) \"v\"");
    plain_close(world);
}

/* --- The AOF and replicas --------------------------------------------------------------------- */

static void the_aof_has_a_script_as_one_transaction(void **)
{
    struct world *world = external_app_world("save= appendonly=yes");
    assert_app_reply(world, 1, "EVAL \"return redis.call('SET', 'a', 1)\" 0", "+OK\r\n");
    assert_int_equal(file_length(world, LOG), 23 + 27); /* SELECT, SET */
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, TRANSFER, "+QUEUED\r\n");
    assert_app_reply(world, 1, "INCR b", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC", "*2\r\n:1\r\n:2\r\n");
    assert_int_equal(file_length(world, LOG), 23 + 27 + 15 + 3 * 21 + 14);
    assert_app_reply(world, 1, TRANSFER, ":3\r\n");
    run_more_ms(world, 1200);
    plain_say(world, "kill cache");
    plain_say(world, "truncate-file cache aof 180"); /* after the last DECR */
    back_again(world);
    answers(world, "MGET a b", "1) \"0\"\n2) \"2\"");
    plain_close(world);
}

static void a_restart_loses_the_writes_and_the_cache(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "SCRIPT LOAD \"return 1\"", "$40\r\n" RETURN_ONE_SHA1 "\r\n");
    assert_app_reply(world, 1, TRANSFER, ":1\r\n");
    assert_contains(app_request(world, 1, "INFO memory"), "number_of_cached_scripts:2\r\n");
    plain_say(world, "kill cache");
    back_again(world);
    same(world, "app.acked_lost", 2);
    assert_app_reply(world, 2, "EVALSHA " RETURN_ONE_SHA1 " 0", NOSCRIPT);
    assert_contains(app_request(world, 2, "INFO memory"), "used_memory_scripts_eval:0\r\n");
    plain_close(world);
}

static void a_replica_gets_the_writes_but_not_the_script(void **)
{
    struct world *world = with_replica("save=");
    assert_app_reply(world, 1, "EVAL \"return 1\" 0", ":1\r\n");
    assert_app_reply(world, 1, TRANSFER, ":1\r\n");
    assert_app_reply(world, 1, "WAIT 1 500", ":1\r\n");
    assert_app_reply(world, 9, "EVAL \"return redis.call('mget', 'a', 'b')\" 0",
                     "*2\r\n$2\r\n-1\r\n$1\r\n1\r\n");
    assert_contains(app_request(world, 9, TRANSFER),
                    "-READONLY You can't write against a read only replica. script:");
    assert_app_reply(world, 9, "EVAL \"#!lua\nreturn 1\" 0",
                     "-READONLY You can't write against a read only replica.\r\n");
    assert_app_reply(world, 9, "REPLICAOF NO ONE", "+OK\r\n");
    assert_app_reply(world, 9, "EVALSHA " RETURN_ONE_SHA1 " 0", NOSCRIPT);
    plain_check(world);
    plain_close(world);
}

/* --- What a script may do --------------------------------------------------------------------- */

static void a_script_that_has_written_continues_when_out_of_memory(void **)
{
    struct world *world = external_app_world("save= maxmemory=1");
    assert_contains(app_request(world, 1, TRANSFER), "-OOM command not allowed");
    assert_app_reply(world, 1, "EVAL \"redis.call('del', 'a') return redis.call('incr', 'b')\" 0",
                     ":1\r\n");
    assert_app_reply(world, 1, "EVAL \"#!lua flags=allow-oom\nreturn redis.call('incr', 'b')\" 0",
                     ":2\r\n");
    assert_contains(app_request(world, 1, "INFO errorstats"), "errorstat_OOM:count=1\r\n");
    plain_close(world);
}

static void a_script_may_use_only_the_keys_of_its_node(void **)
{
    struct world *world = cluster_world(1, "");
    add_external_app(world);
    app_open_connection(world, 1, "n1");
    assert_app_reply(world, 1, "EVAL \"return 1\" 1 a", "-MOVED 15495 10.0.0.4:6379\r\n");
    assert_contains(app_request(world, 1, "EVAL \"return 1\" 2 b 3"), "-CROSSSLOT");
    assert_contains(app_request(world, 1, TRANSFER), "access a non local key");
    assert_app_reply(world, 1, "EVAL \"return redis.call('incr', '3')\" 1 b", ":1\r\n");
    assert_contains(app_request(world, 1, "EVAL \"#!lua\nreturn redis.call('incr', '3')\" 1 b"),
                    "the same slot");
    assert_contains(app_request(world, 1, "EVAL \"#!lua flags=no-cluster\nreturn 1\" 0"),
                    "'no-cluster' flag is set");
    plain_close(world);
}

static void monitor_slowlog_and_errorstats_see_scripts(void **)
{
    struct world *world = external_app_world("save= slowlog-log-slower-than=2000");
    assert_app_reply(world, 2, "MONITOR", "+OK\r\n");
    assert_app_reply(world, 1, TRANSFER, ":1\r\n");
    run_more_ms(world, 5);
    assert_contains(strstr(app_connections[2].at, "\"EVAL\""), " [0 lua] \"decr\" \"a\"\r\n");
    reset_connection(world, 2);
    uint64_t before_ns = world->now_ns;
    assert_app_reply(world, 1, "EVAL \"for i = 1, 900000 do end\" 0", "$-1\r\n");
    assert_true(world->now_ns - before_ns > 6 * MS_NS);
    assert_app_reply(world, 1, "SLOWLOG LEN", ":1\r\n");
    for (unsigned i = 0; i < 140; i++) {
        char line[60];
        snprintf(line, sizeof line, "EVAL \"return {err = ARGV[1] .. ' x'}\" 0 E%u", i);
        app_request(world, 1, line);
    }
    assert_contains(app_request(world, 1, "INFO errorstats"), "errorstat_E127:count=1\r\n");
    assert_null(strstr(app_connections[1].at, "E128"));
    plain_close(world);
}

/* --- Endless scripts -------------------------------------------------------------------------- */

static void clients_wait_and_then_get_busy_errors_until_the_kill(void **)
{
    struct world *world = with_replica("save=");
    assert_app_reply(world, 2, "PING", "+PONG\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "INCR a", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EVAL \"while true do end\" 0", "+QUEUED\r\n");
    assert_app_reply(world, 1, "INCR a", "+QUEUED\r\n");
    app_send(world, 1, "EXEC");
    app_send(world, 1, "ECHO behind");
    app_send(world, 2, "GET a");
    assert_string_equal(app_receive(world, 2, 4900), "");
    assert_string_equal(app_receive(world, 2, 200), BUSY);
    assert_true(logged(world, "Slow script detected"));
    assert_app_reply(world, 9, "GET a", "$-1\r\n");
    assert_app_reply(world, 2, "SHUTDOWN", BUSY);
    assert_string_equal(app_connections[1].at, "");
    answers(world, "SCRIPT KILL", "OK");
    run_more_ms(world, 50);
    assert_contains(app_connections[1].at,
                    "*3\r\n:1\r\n-ERR Script killed by user with SCRIPT KILL... script: ");
    assert_contains(app_connections[1].at, ", on @user_script:1.\r\n:2\r\n$6\r\nbehind\r\n");
    assert_app_reply(world, 9, "GET a", "$1\r\n2\r\n");
    assert_app_reply(world, 2, "SCRIPT KILL", "-NOTBUSY No scripts in execution right now.\r\n");
    plain_check(world);
    plain_close(world);
}

static void writes_of_an_endless_script_reach_no_file_and_no_client(void **)
{
    struct world *world = with_replica("save= appendonly=yes");
    assert_app_reply(world, 1, "CONFIG SET lua-time-limit 10", "+OK\r\n");
    assert_app_reply(world, 1, "SET kept 1", "+OK\r\n");
    app_send(world, 3, "BLPOP l 0");
    run_more_ms(world, 10);
    app_send(world, 1, "EVAL \"redis.call('rpush', 'l', 'x') while true do end\" 0");
    run_more_ms(world, 1500);
    assert_contains(app_request(world, 2, "SCRIPT KILL"), "-UNKILLABLE");
    assert_app_reply(world, 9, "DBSIZE", ":1\r\n");
    assert_string_equal(app_connections[3].at, "");
    plain_check(world);
    app_request(world, 2, "SHUTDOWN NOSAVE");
    run_more_ms(world, 100);
    same(world, "cache.up", 0);
    back_again(world);
    answers(world, "KEYS *", "1) \"kept\"");
    same(world, "app.acked_lost", 0);
    plain_close(world);
}

static void a_busy_replica_catches_up_after_the_kill(void **)
{
    struct world *world = with_replica("save=");
    assert_app_reply(world, 9, "CONFIG SET busy-reply-threshold 10", "+OK\r\n");
    plain_answer(world, "tell copy EVAL \"while true do end\" 0");
    assert_app_reply(world, 1, "SET a 1", "+OK\r\n");
    assert_app_reply(world, 1, "WAIT 1 200", ":0\r\n");
    assert_app_reply(world, 9, "SCRIPT KILL", "+OK\r\n");
    assert_app_reply(world, 1, "WAIT 1 900", ":1\r\n");
    plain_check(world);
    plain_close(world);
}

static void simulated_clients_get_errors_while_a_script_is_busy(void **)
{
    struct world *world = store_world("save=");
    plain_say(world, "add client shop on app-1 to=cache rate=100/s");
    answers(world, "CONFIG SET busy-reply-threshold 10", "OK");
    run_more_ms(world, 200);
    ask(world, "EVAL \"while true do end\" 0");
    run_more_ms(world, 500);
    answers(world, "SCRIPT KILL", "OK");
    run_more_ms(world, 200);
    assert_true(logged(world, "Script killed by user"));
    assert_contains(ask(world, "INFO errorstats"), "errorstat_BUSY:count=");
    same(world, "shop.acked_lost", 0);
    plain_check(world);
    plain_close(world);
}

static void sentinel_kills_a_script_or_replaces_its_master(void **)
{
    struct world *world = with_replica("save=");
    plain_say(world, "add sentinel s1 on app-1 watch=cache quorum=1 down-after-milliseconds=6000");
    run_more_ms(world, 2000);
    app_send(world, 1, "EVAL \"while true do end\" 0");
    assert_string_equal(app_receive(world, 1, 5900), "");
    assert_contains(app_receive(world, 1, 3000), "Script killed by user");
    plain_check(world);
    plain_close(world);

    world = with_replica("save=");
    plain_say(world, "add sentinel s1 on app-1 watch=cache quorum=1 down-after-milliseconds=6000");
    run_more_ms(world, 2000);
    app_send(world, 1, "EVAL \"redis.call('incr', 'a') while true do end\" 0");
    run_more_ms(world, 12000);
    app_open_connection(world, 8, "copy");
    assert_app_reply(world, 8, "INCR a", ":1\r\n");
    assert_app_reply(world, 2, "PING", BUSY);
    plain_check(world);
    plain_close(world);
}

/* The script has few instructions, but each command does a lot of work. */
static void command_work_counts_toward_the_script_limit(void **unused)
{
    (void)unused;
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "CONFIG SET busy-reply-threshold 10", "+OK\r\n");
    assert_app_reply(world, 1, "SETRANGE big 1000000 x", ":1000001\r\n");
    script_engine_set(&lua_script_engine);
    app_send(world, 1, "EVAL \"for i = 1, 300 do redis.pcall('get', 'big') end\" 0");
    run_more_ms(world, 20);
    install_lua_engine(unused);
    assert_app_reply(world, 2, "PING", BUSY);
    plain_say(world, "kill cache");
    back_again(world);
    answers(world, "PING", "PONG");
    plain_close(world);
}

static void a_stale_replica_runs_only_scripts_that_allow_it(void **)
{
    struct world *world = with_replica("save=");
    assert_app_reply(world, 9, "CONFIG SET replica-serve-stale-data no", "+OK\r\n");
    plain_say(world, "kill cache");
    run_more_ms(world, 100);
    assert_contains(app_request(world, 9, "EVAL \"return 1\" 0"), "-MASTERDOWN");
    assert_app_reply(world, 9, "EVAL \"#!lua flags=allow-stale,no-writes\nreturn 1\" 0", ":1\r\n");
    assert_contains(
        app_request(world, 9,
                    "EVAL \"#!lua flags=allow-stale,no-writes\nredis.call('get', 'a')\" 0"),
        "on a stale replica");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sha1_matches_the_standard),
        cmocka_unit_test(eval_reports_a_missing_lua_engine),
        cmocka_unit_test(the_aof_has_a_script_as_one_transaction),
        cmocka_unit_test(a_restart_loses_the_writes_and_the_cache),
        cmocka_unit_test(a_replica_gets_the_writes_but_not_the_script),
        cmocka_unit_test(a_script_that_has_written_continues_when_out_of_memory),
        cmocka_unit_test(a_script_may_use_only_the_keys_of_its_node),
        cmocka_unit_test(monitor_slowlog_and_errorstats_see_scripts),
        cmocka_unit_test(clients_wait_and_then_get_busy_errors_until_the_kill),
        cmocka_unit_test(writes_of_an_endless_script_reach_no_file_and_no_client),
        cmocka_unit_test(a_busy_replica_catches_up_after_the_kill),
        cmocka_unit_test(simulated_clients_get_errors_while_a_script_is_busy),
        cmocka_unit_test(sentinel_kills_a_script_or_replaces_its_master),
        cmocka_unit_test(command_work_counts_toward_the_script_limit),
        cmocka_unit_test(a_stale_replica_runs_only_scripts_that_allow_it),
    };
    return cmocka_run_group_tests(tests, install_lua_engine, NULL);
}
