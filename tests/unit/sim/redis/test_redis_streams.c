/* Tests Redis Streams under faults: which entries are delivered twice, lost or restored. */
#include "tests/unit/fixtures/store_fixture.h"

static const char next_job[] = "XREADGROUP GROUP g ann COUNT 1 STREAMS jobs >";

static void assert_contains(const char *text, const char *expected)
{
    if (strstr(text, expected) == NULL)
        fail_msg("`%s` is not in: %s", expected, text);
}

static void add_three_jobs(struct world *world)
{
    answers(world, "XGROUP CREATE jobs g 0 MKSTREAM", "OK");
    answers(world, "XADD jobs 1-* job one", "\"1-0\"");
    answers(world, "XADD jobs 2-* job two", "\"2-0\"");
    answers(world, "XADD jobs 3-* job three", "\"3-0\"");
}

static void power_cycle(struct world *world)
{
    plain_say(world, "power-cut redis-1");
    plain_say(world, "power-on redis-1");
    run_more_ms(world, 120000);
    same(world, "cache.up", 1);
}

static void a_delivery_that_was_not_saved_happens_again(void **)
{
    struct world *world = store_world("save=\"\"");
    add_three_jobs(world);
    assert_contains(ask(world, next_job), "one");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 40000);
    answers(world, "XACK jobs g 1-0", "(integer) 1");
    assert_contains(ask(world, next_job), "two");
    answers(world, "XADD jobs 4-0 job four", "\"4-0\"");
    power_cycle(world);
    answers(world, "XLEN jobs", "(integer) 3");
    assert_contains(ask(world, "XREADGROUP GROUP g ann STREAMS jobs 0"), "one");
    assert_contains(ask(world, next_job), "two");
    plain_check(world);
    plain_close(world);
}

static void a_synced_aof_keeps_deliveries_and_copies(void **)
{
    static char before[8192];
    struct world *world = store_world("save=\"\" appendonly=yes appendfsync=always");
    add_three_jobs(world);
    assert_contains(ask(world, "XREADGROUP GROUP g ann COUNT 2 STREAMS jobs >"), "two");
    assert_contains(ask(world, "XCLAIM jobs g bob 0 2-0"), "two");
    answers(world, "XDEL jobs 1-0", "(integer) 1");
    snprintf(before, sizeof before, "%s", ask(world, "XINFO STREAM jobs FULL"));
    answers(world, "COPY jobs other", "(integer) 1");
    run_more_ms(world, 100);
    power_cycle(world);
    answers(world, "XINFO STREAM jobs FULL", before);
    answers(world, "XINFO STREAM other FULL", before);
    assert_contains(ask(world, next_job), "three");
    answers(world, "XTRIM jobs MAXLEN 0", "(integer) 2");
    answers(world, "TYPE jobs", "stream");
    plain_check(world);
    plain_close(world);
}

static void a_new_master_repeats_deliveries_that_were_not_replicated(void **)
{
    struct world *world = store_world("save=\"\" repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 2000);
    add_three_jobs(world);
    assert_contains(ask(world, next_job), "one");
    run_more_ms(world, 1000);
    plain_say(world, "tell copy REPLICAOF NO ONE");
    assert_contains(ask(world, next_job), "two");
    run_more_ms(world, 1000);
    assert_contains(plain_answer(world, "tell copy XPENDING jobs g"), "1) (integer) 1\n2) \"1-0\"");
    assert_contains(plain_answer(world, "tell copy XREADGROUP GROUP g bob COUNT 1 STREAMS jobs >"),
                    "two");
    plain_close(world);
}

static void readers_wait_for_new_entries(void **)
{
    struct world *world = store_world("save=\"\"");
    add_three_jobs(world);
    answers(world, "XGROUP SETID jobs g $", "OK");
    ask(world, "XREAD BLOCK 0 STREAMS jobs $");
    ask(world, "XREADGROUP GROUP g ann BLOCK 0 STREAMS jobs >");
    ask(world, "XREADGROUP GROUP g bob BLOCK 0 STREAMS jobs >");
    answers(world, "XADD jobs 4-0 job four", "\"4-0\"");
    answers(world, "DEL jobs", "(integer) 1");
    run_more_ms(world, 10);
    assert_true(logged(world, "XREAD BLOCK 0 STREAMS jobs $: 1) 1) \"jobs\""));
    assert_true(logged(world, "ann BLOCK 0 STREAMS jobs >: 1) 1) \"jobs\""));
    assert_true(logged(world, "bob BLOCK 0 STREAMS jobs >: (error) UNBLOCKED"));
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_delivery_that_was_not_saved_happens_again),
        cmocka_unit_test(a_synced_aof_keeps_deliveries_and_copies),
        cmocka_unit_test(a_new_master_repeats_deliveries_that_were_not_replicated),
        cmocka_unit_test(readers_wait_for_new_entries),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
