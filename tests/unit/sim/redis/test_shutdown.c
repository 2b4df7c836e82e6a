/*
 * Tests SHUTDOWN and its options: when Redis waits, when it aborts, and when it exits regardless.
 */
#include "tests/unit/fixtures/store_fixture.h"

/* Opens a world whose replica is frozen, so that `cache` has to wait for it. */
static struct world *open_with_frozen_replica(void)
{
    struct world *world = store_world("save=\"\" repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 save= replicaof=cache");
    run_more_ms(world, 3000);
    plain_say(world, "pause copy");
    answers(world, "SET a 1", "OK");
    run_more_ms(world, 100);
    return world;
}

static void shutdown_waits_for_a_replica_depending_on_its_options(void **)
{
    static const struct {
        const char *command;
        int up_after_1s, up_after_11s;
    } rows[] = {{"SHUTDOWN", 1, 0}, {"SHUTDOWN NOSAVE", 1, 0}, {"SHUTDOWN NOW", 0, 0}};
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct world *world = open_with_frozen_replica();
        answers(world, rows[i].command, "Connection closed");
        run_more_ms(world, 1000);
        same(world, "cache.up", rows[i].up_after_1s);
        run_more_ms(world, 10000);
        same(world, "cache.up", rows[i].up_after_11s);
        plain_close(world);
    }
}

/* Writes that were paused in the meantime get their replies. */
static void an_abort_lets_redis_continue(void **)
{
    struct world *world = open_with_frozen_replica();
    answers(world, "SHUTDOWN", "Connection closed");
    plain_say(world, "add client c on app-1 to=cache op=set rate=100/s count=50 timeout=30s");
    run_more_ms(world, 2000);
    same(world, "c.acked", 0);
    answers(world, "SHUTDOWN ABORT", "OK");
    answers(world, "SHUTDOWN ABORT", "(error) ERR No shutdown in progress.");
    run_more_ms(world, 15000);
    same(world, "cache.up", 1);
    same(world, "c.acked", 50);
    assert_true(logged(world, "Shutdown manually aborted."));
    plain_check(world);
    plain_close(world);
}

static void only_force_exits_when_there_is_no_room_to_save(void **)
{
    struct world *world = store_world("save=\"3600 1\"");
    answers(world, "SET a 1", "OK");
    plain_say(world, "fill-disk redis-1");
    answers(world, "SHUTDOWN", "Connection closed");
    run_more_ms(world, 1000);
    same(world, "cache.up", 1);
    assert_true(logged(world, "Error trying to save the DB, can't exit."));
    answers(world, "SHUTDOWN FORCE", "Connection closed");
    run_more_ms(world, 1000);
    same(world, "cache.up", 0);
    assert_true(logged(world, "Error trying to save the DB. Exit anyway."));
    plain_close(world);
}

/* A partly loaded dataset must not overwrite the complete file. */
static void a_shutdown_during_loading_saves_nothing(void **)
{
    struct world *world = store_world("save=\"3600 1\"");
    answers(world, "DEBUG POPULATE 200000 k 1000", "OK");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 20000);
    plain_say(world, "kill cache");
    plain_say(world, "start cache");
    run_more_ms(world, 20);
    assert_non_null(strstr(ask(world, "GET a"), "LOADING"));
    answers(world, "SHUTDOWN SAVE", "Connection closed");
    same(world, "cache.up", 0);
    plain_say(world, "start cache");
    run_more_ms(world, 10000);
    same(world, "cache.keys", 200000);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shutdown_waits_for_a_replica_depending_on_its_options),
        cmocka_unit_test(an_abort_lets_redis_continue),
        cmocka_unit_test(only_force_exits_when_there_is_no_room_to_save),
        cmocka_unit_test(a_shutdown_during_loading_saves_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
