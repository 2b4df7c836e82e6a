/*
 * Tests that an app's MULTI, EXEC and WATCH are atomic, including in the files after a power cut.
 */
#include "tests/unit/fixtures/cluster_fixture.h"
#include "tests/unit/fixtures/external_app_fixture.h"

/* Abandons a connection that has not noticed the server's crash, so that the next command opens
 * a new one. */
static void connect_again(struct world *world, uint32_t connection)
{
    world_input(world,
                &(struct external_app_input){.kind = EXTERNAL_APP_CLOSE, .number = connection});
    app_connections[connection].open = false;
}

/* --- Execution -------------------------------------------------------------------------------- */

static void exec_runs_the_queued_commands(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET a 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "MULTI", "-ERR MULTI calls can not be nested\r\n");
    assert_app_reply(world, 1, "WATCH a", "-ERR WATCH inside MULTI is not allowed\r\n");
    assert_app_reply(world, 1, "LPUSH a x", "+QUEUED\r\n");
    assert_app_reply(world, 1, "BLMOVE none to LEFT LEFT 0", "+QUEUED\r\n");
    assert_app_reply(world, 2, "GET a", "$-1\r\n");
    assert_app_reply(
        world, 1, "EXEC",
        "*3\r\n+OK\r\n-WRONGTYPE Operation against a key holding the wrong kind of value\r\n"
        "$-1\r\n");
    assert_app_reply(world, 2, "GET a", "$1\r\n1\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SAVE", "-ERR Command not allowed inside a transaction\r\n");
    assert_app_reply(world, 1, "DEL a", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC",
                     "-EXECABORT Transaction discarded because of previous errors.\r\n");
    assert_app_reply(world, 1, "EXEC", "-ERR EXEC without MULTI\r\n");
    assert_app_reply(world, 2, "GET a", "$1\r\n1\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "BGSAVE", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC", "*1\r\n+Background saving scheduled\r\n");
    answers(world, "MULTI", "OK"); /* Each `tell` is a separate connection. */
    answers(world, "EXEC", "(error) ERR EXEC without MULTI");
    plain_check(world);
    plain_close(world);
}

static void exec_fails_if_a_watched_key_changed(void **)
{
    static const struct {
        const char *before, *meanwhile;
        bool should_run;
    } rows[] = {{"SET a 1", "SET a 1", false},      {"SET a 1", "SET b 1", true},
                {"SET a 1", "FLUSHALL", false},     {"SET b 1", "FLUSHALL", true},
                {"SET a 1", "EXPIRE a 100", false}, {"SET a 1 PX 20", "PING", false},
                {"DEL a", "SET a 1", false},        {"SET a 1", "DEL a", false},
                {"DEL a", "DEL a", true},           {"SET a 1", "GET a", true}};
    struct world *world = external_app_world("save=");
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        ask(world, "FLUSHALL");
        ask(world, rows[i].before);
        assert_app_reply(world, 1, "WATCH a", "+OK\r\n");
        ask(world, rows[i].meanwhile);
        run_more_ms(world, 30);
        assert_app_reply(world, 1, "MULTI", "+OK\r\n");
        assert_app_reply(world, 1, "PING", "+QUEUED\r\n");
        assert_app_reply(world, 1, "EXEC", rows[i].should_run ? "*1\r\n+PONG\r\n" : "*-1\r\n");
    }
    plain_close(world);
}

static void exec_that_writes_is_refused_with_the_reason(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET a 1", "+QUEUED\r\n");
    assert_app_reply(world, 2, "MULTI", "+OK\r\n");
    assert_app_reply(world, 2, "GET a", "+QUEUED\r\n");
    answers(world, "CONFIG SET maxmemory 1", "OK");
    assert_app_reply(
        world, 1, "EXEC",
        "-EXECABORT Transaction discarded because of: OOM command not allowed when used memory > "
        "'maxmemory'.\r\n");
    assert_app_reply(world, 2, "EXEC", "*1\r\n$-1\r\n");
    plain_close(world);
}

/* The keys b and 3 are in two slots of n1, and a belongs to another node. */
static void a_transaction_stays_in_one_slot(void **)
{
    struct world *world = cluster_world(1, "");
    memset(app_connections, 0, sizeof app_connections);
    world->outside->guest = on_app_output;
    plain_say(world, "machine laptop");
    plain_say(world, "add guest app on laptop");
    app_open_connection(world, 1, "n1");
    assert_app_reply(world, 1, "EXEC", "-ERR EXEC without MULTI\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET b 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "INCR b", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC", "*2\r\n+OK\r\n:2\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET b 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "SET 3 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC",
                     "-CROSSSLOT Keys in request don't hash to the same slot\r\n");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET a 1", "-MOVED 15495 10.0.0.4:6379\r\n");
    assert_app_reply(world, 1, "EXEC",
                     "-EXECABORT Transaction discarded because of previous errors.\r\n");
    plain_check(world);
    plain_close(world);
}

/* --- Persistence ------------------------------------------------------------------------------ */

/* TRUTH: the sizes are those of redis-server 7.0.15. */
static void the_aof_wraps_several_writes_in_a_transaction(void **)
{
    struct world *world = external_app_world("save= appendonly=yes");
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET a 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "GET a", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC", "*2\r\n+OK\r\n$1\r\n1\r\n");
    assert_int_equal(file_length(world, "appendonly.aof.1.incr.aof"), 23 + 27);
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    assert_app_reply(world, 1, "SET a 1", "+QUEUED\r\n");
    assert_app_reply(world, 1, "DEL a", "+QUEUED\r\n");
    assert_app_reply(world, 1, "EXEC", "*2\r\n+OK\r\n:1\r\n");
    assert_int_equal(file_length(world, "appendonly.aof.1.incr.aof"), 23 + 27 + 15 + 27 + 20 + 14);
    plain_close(world);
}

static void queue_transfer(struct world *world, const char *a, const char *b)
{
    char line[60];
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    snprintf(line, sizeof line, "SET a %s", a);
    assert_app_reply(world, 1, line, "+QUEUED\r\n");
    snprintf(line, sizeof line, "SET b %s", b);
    assert_app_reply(world, 1, line, "+QUEUED\r\n");
    assert_app_reply(world, 1, "LPUSH l x", "+QUEUED\r\n");
}

static void a_torn_aof_restores_none_of_a_transaction(void **)
{
    static const char *const log = "appendonly.aof.1.incr.aof";
    struct world *world = external_app_world("save= appendonly=yes");
    queue_transfer(world, "10", "90");
    assert_app_reply(world, 1, "EXEC", "*3\r\n+OK\r\n+OK\r\n:1\r\n");
    for (int64_t cut = 1; cut < 110; cut += 13) {
        char line[80];
        int64_t before = file_length(world, log);
        queue_transfer(world, "50", "50");
        assert_app_reply(world, 1, "EXEC", "*3\r\n+OK\r\n+OK\r\n:2\r\n");
        assert_true(file_length(world, log) > before + 110);
        run_more_ms(world, 1200); /* Wait for the fsync. */
        plain_say(world, cut % 2 == 1 ? "kill cache" : "power-cut redis-1");
        snprintf(line, sizeof line, "truncate-file cache aof %lld",
                 (long long)(file_length(world, log) - cut));
        plain_say(world, line);
        if (cut % 2 != 1)
            plain_say(world, "power-on redis-1");
        else
            back_again(world);
        run_more_ms(world, 300);
        answers(world, "MGET a b", "1) \"10\"\n2) \"90\"");
        answers(world, "LLEN l", "(integer) 1");
        plain_check(world);
        connect_again(world, 1);
    }
    plain_close(world);
}

/* The power is cut while the disk has only some of the values. */
static void a_power_cut_loses_a_transaction_as_a_whole(void **)
{
    static char value[1 << 16];
    struct world *world = external_app_world("save= appendonly=yes appendfsync=no");
    uint32_t id = file_find(world, component_find(world, "cache"), "appendonly.aof.1.incr.aof");
    const struct file *file = file_at(world, id);
    memset(value, 'v', sizeof value);
    plain_say(world, "set redis-1 disk-bandwidth=1MB dirty_expire=100ms dirty_writeback=50ms");
    assert_app_reply(world, 1, "SET a old", "+OK\r\n");
    run_more_ms(world, 500);
    same(world, "cache.at_risk_power", 0);
    assert_app_reply(world, 1, "MULTI", "+OK\r\n");
    for (unsigned i = 0; i < 32; i++) {
        const char name[] = {(char)('a' + i), '\0'};
        const struct string arguments[] = {
            string_of("SET"), string_of(name), {value, sizeof value - 1}};
        app_send_arguments(world, 1, arguments, 3);
    }
    run_more_ms(world, 100);
    app_send_arguments(world, 1, &(struct string){"EXEC", 4}, 1);
    while (file->written < 10 * sizeof value)
        run_more_ms(world, 10);
    assert_true(file->length > 32 * sizeof value);
    same(world, "app.acked_lost", 0);
    plain_say(world, "power-cut redis-1");
    plain_say(world, "power-on redis-1");
    run_more_ms(world, 300);
    answers(world, "GET a", "\"old\"");
    answers(world, "DBSIZE", "(integer) 1");
    same(world, "app.acked_lost", 32);
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(exec_runs_the_queued_commands),
        cmocka_unit_test(exec_fails_if_a_watched_key_changed),
        cmocka_unit_test(exec_that_writes_is_refused_with_the_reason),
        cmocka_unit_test(a_transaction_stays_in_one_slot),
        cmocka_unit_test(the_aof_wraps_several_writes_in_a_transaction),
        cmocka_unit_test(a_torn_aof_restores_none_of_a_transaction),
        cmocka_unit_test(a_power_cut_loses_a_transaction_as_a_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
