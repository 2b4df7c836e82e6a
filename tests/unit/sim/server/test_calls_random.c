/*
 * Tests a server with several calls and a cache under random faults and changes. Its counters must
 * always be consistent, and after recovery no thread may be left waiting.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/plain_world.h"

static const char *const setup_commands[] = {
    "network latency=1ms",
    "machine users-1",
    "machine app-1",
    "machine db-1",
    "machine redis-1",
    "machine back-1",
    "add postgres db on db-1",
    "add mysql other on back-1",
    "add store redis on redis-1 save=\"\"",
    "add store counts on back-1 save=\"\"",
    "add server mail on back-1 calls=counts,other calls_op=set,insert",
    ("add server shop on app-1 maxThreads=30 calls=db calls_keys=5 cache=redis cache_ttl=100ms "
     "query_time=20ms connectionTimeout=1s socketTimeout=2s restart=always restart_by=docker"),
    "add client users on users-1 to=shop op=http rate=100/s connections=100 timeout=3s"};

/* A command that does not apply in the current state is rejected. */
static const char *const events[] = {
    "kill shop",
    "pause shop for 700ms",
    "kill db",
    "restart db after 500ms",
    "pause db for 1500ms",
    "restart redis after 300ms",
    "pause redis for 1500ms",
    "restart mail after 300ms",
    "cut app-1 db-1 for 1s",
    "set shop single_flight=yes",
    "set shop single_flight=yes cold=50%",
    "set shop single_flight=no",
    "set shop cache=\"\"",
    "set shop cache=redis",
    "set shop cache=counts",
    "set shop calls=\"\"",
    "set shop calls=db calls_op=select",
    "set shop calls=counts calls_op=set",
    "set shop calls=db,mail calls_op=update",
    "set shop calls=mail,db,db,other calls_op=http,select,transfer,insert",
    "set shop calls=other,counts calls_op=select,incr",
    "set shop calls_optional=yes",
    "set shop calls_optional=no",
    "set shop calls_timeout=200ms",
    "set shop calls_at_start=other,counts",
    "set shop calls_at_start=db",
    "set shop calls_at_start=\"\"",
    "set shop maximumPoolSize=2",
    "set shop calls_connections=3"};

static void assert_counters_consistent(struct world *world, uint64_t seed)
{
    char buffer[400] = "";
    struct text error_text = TEXT(buffer);
    if (!world_check(world, &error_text))
        fail_msg("seed %llu: %s", (unsigned long long)seed, buffer);
    assert_dead_processes_hold_nothing(world);
}

static void one_world(uint64_t seed)
{
    struct dice rng = {seed};
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof setup_commands / sizeof *setup_commands; i++)
        plain_say(world, setup_commands[i]);
    if (seed % 2 != 0)
        plain_say(world, "set shop model=eventloop");
    for (int i = 0; i < 40; i++) {
        plain_try(world, events[draw(&rng, sizeof events / sizeof *events)]);
        run_more_ms(world, draw(&rng, 400));
        assert_counters_consistent(world, seed);
    }
    run_more_ms(world, 3000);
    plain_try(world, "start db");
    plain_say(world, "set shop calls_at_start=\"\""); /* An INCR at startup could fail forever. */
    plain_say(world, "set users rate=0/s");
    run_more_ms(world, 120000);
    assert_counters_consistent(world, seed);
    assert_int_equal(plain_metric(world, "shop.up"), 1);
    assert_int_equal(plain_metric(world, "shop.threads_busy"), 0);
    assert_int_equal(plain_metric(world, "shop.pool_pending"), 0);
    int64_t acked = plain_metric(world, "users.acked");
    plain_say(world, "set shop calls=db calls_op=select calls_timeout=5s");
    plain_say(world, "set users rate=10/s arrival=constant");
    run_more_ms(world, 5000);
    assert_in_range(plain_metric(world, "users.acked") - acked, 40, 51);
    assert_nothing_leaks(world);
    plain_close(world);
}

static void nothing_is_left_waiting(void **)
{
    for (uint64_t seed = 1; seed <= 60; seed++)
        one_world(seed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(nothing_is_left_waiting)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
