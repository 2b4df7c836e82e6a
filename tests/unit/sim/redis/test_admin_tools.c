/*
 * Tests the Redis commands that an on-call engineer uses and their effect on clients: CLIENT PAUSE,
 * CLIENT KILL, FAILOVER and lists. The exact replies are in tests/sim/redis_replies.
 */
#include "tests/unit/fixtures/store_fixture.h"

/* Opens `cache` with the replica `copy`, runs `command`, and waits for the initial sync. */
static struct world *open_replicated_world(const char *command)
{
    struct world *world = store_world("save=\"\" repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    plain_say(world, command);
    run_more_ms(world, 3000);
    same(world, "copy.master_link_status", 0);
    return world;
}

#define WRITER "add client orders on app-1 to=cache op=set rate=200/s arrival=constant"

static void a_pause_holds_writes_and_loses_none(void **)
{
    struct world *world = open_replicated_world(WRITER);
    answers(world, "CLIENT PAUSE 400 WRITE", "OK");
    int64_t before = plain_metric(world, "orders.acked");
    run_more_ms(world, 300);
    assert_true(plain_metric(world, "orders.acked") <= before + 1);
    answers(world, "GET none", "(nil)"); /* Reads continue. */
    answers(world, "SET a 1", "(blocked: the reply will appear in the log)");
    run_more_ms(world, 300);
    assert_true(plain_metric(world, "orders.acked") >= before + 100);
    same(world, "orders.refused", 0);
    assert_true(logged(world, "SET a 1: OK after "));
    answers(world, "GET a", "\"1\"");
    plain_check(world);
    plain_close(world);
}

/* CLIENT PAUSE ALL also blocks UNPAUSE until the pause ends, as in redis-server 7.0.15. */
static void pause_all_also_blocks_unpause(void **)
{
    struct world *world = store_world("save=\"\"");
    answers(world, "CLIENT PAUSE 400", "OK");
    answers(world, "CLIENT UNPAUSE", "(blocked: the reply will appear in the log)");
    answers(world, "GET a", "(blocked: the reply will appear in the log)");
    run_more_ms(world, 390);
    assert_false(logged(world, "CLIENT UNPAUSE"));
    run_more_ms(world, 200);
    assert_true(logged(world, "CLIENT UNPAUSE: OK after "));
    assert_true(logged(world, "GET a: (nil) after "));
    answers(world, "GET a", "(nil)");
    plain_close(world);
}

static void a_manual_failover_loses_nothing(void **)
{
    struct world *world = open_replicated_world(WRITER);
    answers(world, "FAILOVER TO copy 6379 TIMEOUT 5000", "OK");
    answers(world, "FAILOVER", "(error) ERR FAILOVER already in progress.");
    answers(world, "REPLICAOF NO ONE", "(error) ERR REPLICAOF not allowed while failing over.");
    assert_non_null(
        strstr(ask(world, "INFO replication"), "master_failover_state:waiting-for-sync"));
    run_more_ms(world, 1500);
    assert_non_null(strstr(plain_answer(world, "tell copy ROLE"), "\"master\""));
    assert_non_null(strstr(ask(world, "ROLE"), "\"slave\""));
    same(world, "cache.master_link_status", 0);
    /* No additional full sync. */
    same(world, "cache.sync_full", plain_metric(world, "copy.sync_full") + 1);
    assert_true(logged(world, " is synced, failing over."));
    /* The client still writes to the old master. */
    assert_true(plain_metric(world, "orders.refused") > 0);
    plain_say(world, "set orders to=copy");
    ask(world, "CLIENT KILL TYPE normal"); /* The client keeps its connections as long as it can. */
    run_more_ms(world, 1000);
    same(world, "orders.acked_lost", 0);
    assert_true(plain_metric(world, "orders.acked") > 700);
    plain_check(world);
    plain_close(world);
}

/* An unreachable replica never catches up, so clients wait and then continue. */
static void a_failover_that_cannot_finish_is_aborted(void **)
{
    struct world *world = open_replicated_world(WRITER);
    plain_say(world, "pause copy");
    run_more_ms(world, 100);
    answers(world, "FAILOVER TIMEOUT 500", "OK");
    run_more_ms(world, 1000);
    assert_true(logged(world, "aborted: Replica never caught up before timeout"));
    answers(world, "FAILOVER", "OK");
    run_more_ms(world, 200);
    answers(world, "FAILOVER ABORT", "OK");
    run_more_ms(world, 500);
    assert_non_null(strstr(ask(world, "ROLE"), "\"master\""));
    same(world, "orders.refused", 0);
    same(world, "orders.acked_lost", 0);
    assert_true(plain_metric(world, "orders.acked") > 800);
    plain_check(world);
    plain_close(world);
}

static void a_killed_client_reconnects(void **)
{
    struct world *world = open_replicated_world(WRITER);
    int64_t before = plain_metric(world, "cache.total_connections_received");
    assert_non_null(strstr(ask(world, "CLIENT LIST TYPE normal"), " name=orders "));
    answers(world, "CLIENT KILL TYPE replica", "(integer) 1");
    assert_null(strstr(ask(world, "CLIENT LIST"), "flags=S"));
    answers(world, "CLIENT KILL TYPE normal", "(integer) 1");
    run_more_ms(world, 1500);
    assert_true(plain_metric(world, "cache.total_connections_received") >= before + 2);
    same(world, "copy.master_link_status", 0);
    same(world, "copy.sync_partial_err", 0);
    plain_check(world);
    plain_close(world);
}

/* The expected values are the growth of `used_memory` in redis-server 7.0.15 after each push. */
static void a_list_uses_as_much_memory_as_in_redis(void **)
{
    static const struct {
        int elements;
        const char *prefix;
        int64_t usage, used;
    } rows[] = {{1, "a", 144, 168}, {100, "", 352, 376}, {1000, "el1", 8320, 8344}};
    struct world *world = store_world("save=\"\" appendonly=no");
    answers(world, "SET warm 1", "OK");
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        int64_t before = plain_metric(world, "cache.used_memory");
        for (int n = 0; n < rows[i].elements; n++) {
            char command[60];
            snprintf(command, sizeof command,
                     rows[i].elements == 1000 ? "RPUSH abc %s%03d" : "RPUSH abc %s%d",
                     rows[i].prefix, n + (rows[i].elements == 100));
            ask(world, command);
        }
        char usage[40];
        snprintf(usage, sizeof usage, "(integer) %lld", (long long)rows[i].usage);
        if (i > 0)
            answers(world, "MEMORY USAGE abc", usage);
        assert_int_equal(plain_metric(world, "cache.used_memory") - before, rows[i].used);
        answers(world, "DEL abc", "(integer) 1");
    }
    plain_close(world);
}

/* A job queue survives a crash and is replicated, and a full Redis accepts no more jobs. */
static void a_queue_is_persisted_replicated_and_rejected_when_full(void **)
{
    struct world *world = open_replicated_world("set cache appendonly=yes");
    answers(world, "BLMOVE jobs working LEFT RIGHT 0",
            "(blocked: the reply will appear in the log)");
    answers(world, "BLMOVE jobs working LEFT RIGHT 0.5",
            "(blocked: the reply will appear in the log)");
    answers(world, "RPUSH jobs a", "(integer) 1");
    assert_true(logged(world, "BLMOVE jobs working LEFT RIGHT 0: \"a\" after 0.0 ms"));
    run_more_ms(world, 700);
    assert_true(logged(world, "BLMOVE jobs working LEFT RIGHT 0.5: (nil) after "));
    answers(world, "RPUSH jobs b c d", "(integer) 3");
    answers(world, "LPOP jobs", "\"b\"");
    run_more_ms(world, 1500);
    assert_string_equal(plain_answer(world, "tell copy LRANGE jobs 0 -1"), "1) \"c\"\n2) \"d\"");
    plain_say(world, "kill cache");
    back_again(world);
    answers(world, "LRANGE jobs 0 -1", "1) \"c\"\n2) \"d\"");
    answers(world, "LRANGE working 0 -1", "1) \"a\"");
    answers(world, "CONFIG SET maxmemory 1", "OK");
    answers(world, "BLMOVE jobs working LEFT RIGHT 0",
            "(error) OOM command not allowed when used memory > 'maxmemory'.");
    answers(world, "RPUSH jobs e",
            "(error) OOM command not allowed when used memory > 'maxmemory'.");
    answers(world, "LPOP jobs", "\"c\"");
    answers(world, "DEL working", "(integer) 1");
    plain_check(world);
    plain_close(world);
}

/* REMOVE and MONITOR survive a restart, and clients that ask a Sentinel follow its answer. */
static void a_reconfigured_sentinel_keeps_its_new_master(void **)
{
    struct world *world = open_replicated_world("add sentinel s1 on app-1 watch=cache quorum=1");
    plain_say(world, "add client users on app-1 via=s1 op=get rate=20/s timeout=500ms");
    run_more_ms(world, 1000);
    assert_string_equal(plain_answer(world, "tell s1 SENTINEL REMOVE cache"), "OK");
    answers(world, "CLIENT KILL TYPE normal", "(integer) 2");
    run_more_ms(world, 1000);
    int64_t before = plain_metric(world, "users.acked");
    run_more_ms(world, 1000);
    same(world, "users.acked", before); /* No Sentinel tells them where the master is. */
    plain_say(world, "kill s1");
    plain_say(world, "start s1");
    run_more_ms(world, 1000);
    assert_string_equal(plain_answer(world, "tell s1 SENTINEL MASTERS"), "(empty array)");
    assert_string_equal(plain_answer(world, "tell s1 SENTINEL MONITOR cache 10.0.0.1 6379 1"),
                        "OK");
    run_more_ms(world, 3000);
    assert_true(plain_metric(world, "users.acked") > before + 20);
    same(world, "s1.slaves", 1);
    plain_check(world);
    plain_close(world);
}

static void slow_operations_are_recorded(void **)
{
    static const char expected_slowlog[] =
        "1) 1) (integer) 0\n   2) (integer) 1\n   3) (integer) 20000\n"
        "   4) 1) \"DEBUG\"\n      2) \"SLEEP\"\n      3) \"0.02\"\n"
        "   5) \"127.0.0.1:0\"\n   6) \"\"";
    struct world *world = store_world("save=\"\" appendonly=yes appendfsync=always");
    run_more_ms(world, 1000);
    answers(world, "CONFIG SET latency-monitor-threshold 5", "OK");
    answers(world, "DEBUG SLEEP 0.02", "OK");
    answers(world, "SLOWLOG GET", expected_slowlog);
    answers(world, "LATENCY LATEST",
            "1) 1) \"command\"\n   2) (integer) 1\n   3) (integer) 20\n   4) (integer) 20");
    run_more_ms(world, 1000);
    answers(world, "DEBUG SLEEP 0.03", "OK");
    answers(world, "LATENCY HISTORY command",
            "1) 1) (integer) 1\n   2) (integer) 20\n2) 1) (integer) 2\n   2) (integer) 30");
    assert_non_null(strstr(ask(world, "LATENCY DOCTOR"),
                           "\n1. command: 2 latency spikes (average 25ms, mean deviation 5ms, "
                           "period 0.50 sec). Worst all time event 30ms.\n"));
    plain_say(world, "set redis-1 fsync=10ms");
    write_some(world, "app", "5", 20, "value=300B");
    assert_non_null(strstr(ask(world, "LATENCY LATEST"), "\"aof-fsync-always\""));
    answers(world, "CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 3", "OK");
    write_some(world, "more", "5", 20, "value=300B");
    answers(world, "SLOWLOG LEN", "(integer) 3");
    assert_non_null(strstr(ask(world, "SLOWLOG GET 1"), "... (172 more bytes)\""));
    answers(world, "LATENCY RESET", "(integer) 2");
    plain_check(world);
    plain_close(world);
}

static void work_that_grows_with_the_data_is_recorded(void **)
{
    static const char *const commands[][2] = {{"KEYS products::*", "\"KEYS\""},
                                              {"SCAN 0 MATCH none COUNT 99999", "\"SCAN\""},
                                              {"BGSAVE", "\"BGSAVE\""}};
    struct world *world = store_world("save=\"\" dataset=550MB");
    answers(world, "CONFIG SET latency-monitor-threshold 1 slowlog-log-slower-than 1000", "OK");
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        run_more_ms(world, 1000);
        ask(world, commands[i][0]);
        assert_non_null(strstr(ask(world, "SLOWLOG GET 1"), commands[i][1]));
        assert_non_null(strstr(ask(world, "LATENCY LATEST"), "\"command\""));
        ask(world, "LATENCY RESET");
    }
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pause_holds_writes_and_loses_none),
        cmocka_unit_test(pause_all_also_blocks_unpause),
        cmocka_unit_test(a_manual_failover_loses_nothing),
        cmocka_unit_test(a_failover_that_cannot_finish_is_aborted),
        cmocka_unit_test(a_killed_client_reconnects),
        cmocka_unit_test(a_reconfigured_sentinel_keeps_its_new_master),
        cmocka_unit_test(slow_operations_are_recorded),
        cmocka_unit_test(work_that_grows_with_the_data_is_recorded),
        cmocka_unit_test(a_list_uses_as_much_memory_as_in_redis),
        cmocka_unit_test(a_queue_is_persisted_replicated_and_rejected_when_full),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
