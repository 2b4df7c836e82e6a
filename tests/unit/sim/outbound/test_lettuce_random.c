/*
 * Tests Lettuce and Redisson under random faults and changes, with a single Redis, Sentinels and a
 * cluster. The world must stay consistent, no thread may be left waiting, and requests must succeed
 * again in the end.
 */
/* Tier: ci, exhaustive, slow. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/plain_world.h"

static const char *const setup[] = {
    "network latency=1ms",
    "machine users-1",
    "machine app-1",
    "machine db-1",
    "machine redis-1",
    "machine redis-2",
    "machine redis-3",
    "add mysql db on db-1",
    "add store red on redis-1 save=\"\" repl-diskless-sync-delay=0",
    "add store blue on redis-2 save=\"\" repl-diskless-sync-delay=0 replicaof=red",
    "add store other on redis-3 save=\"\"",
    "add sentinel s1 on redis-1 watch=red quorum=2 down-after-milliseconds=500",
    "add sentinel s2 on redis-2 watch=red quorum=2 down-after-milliseconds=500",
    "add sentinel s3 on redis-3 watch=red quorum=2 down-after-milliseconds=500",
    "add store n1 on redis-1 cluster-enabled=yes",
    "add store n2 on redis-2 cluster-enabled=yes",
    "add store n3 on redis-3 cluster-enabled=yes",
    "cluster create n1,n2,n3",
    ("route mixed \"incr s1,s2,s3 n catch error; get n1 a:key sync=yes catch error; "
     "set n1 a:key = 1 ttl=100ms catch error; lock l:key in other wait=1s lease=1s; "
     "incr other n; unlock l:key\""),
    ("add server shop on app-1 maxThreads=50 calls=db calls_op=select calls_keys=5 cache=other "
     "cache_ttl=100ms redis_client=lettuce calls_timeout=2s restart=always restart_by=docker"),
    "add worker job on app-1 scheduled=mixed fixedDelay=50ms redis_client=lettuce",
    "add client users on users-1 to=shop op=http rate=50/s connections=100 timeout=3s",
    "add client phones on users-1 to=shop route=mixed keys=20 rate=30/s timeout=3s"};

/* A command that does not apply in the current state is rejected. */
static const char *const events[] = {
    "kill shop",
    "restart job after 100ms",
    "pause shop for 2500ms",
    "pause job for 700ms",
    "restart other after 300ms",
    "restart red after 2s",
    "restart n2 after 1s",
    "restart s3 after 1s",
    "pause other for 2500ms",
    "pause red for 3s",
    "power-cut redis-1",
    "power-on redis-1",
    "cut app-1 redis-3 for 1s",
    "cut app-1 redis-2 for 3s",
    "tell other CLIENT KILL TYPE normal",
    "tell s2 SENTINEL FAILOVER red",
    "set shop redis_client=pool",
    "set shop redis_client=lettuce",
    "set shop redis_client=lettuce retry=2 breaker=yes",
    "set shop lettuce.read-from=upstream",
    "set job lettuce.read-from=upstream",
    "set shop lettuce.read-from=replica-preferred",
    "set shop lettuce.read-from=any-replica",
    "set job lettuce.read-from=any",
    "set shop lettuce.read-from=none",
    "set shop disconnectedBehavior=reject_commands",
    "set shop disconnectedBehavior=accept_commands",
    "set shop tcpUserTimeout=500ms",
    "set shop cluster.refresh.period=200ms",
    "set shop cluster.refresh.adaptive=yes",
    "set shop calls_timeout=200ms",
    "set shop spring.data.redis.timeout=300ms",
    "set shop so_keepalive=yes tcp_keepidle=1s tcp_keepintvl=1s tcp_keepcnt=2",
    "set shop redis_client=pool readMode=slave retryAttempts=1",
    "set job redis_client=pool readMode=master_slave",
    "set shop readMode=master",
    "set shop cache=\"\"",
    "set shop cache=other single_flight=yes",
    "set shop cache=s1,s2,s3",
    "set shop sessions=other",
    "set shop via=\"\" calls=db calls_op=select",
    "set shop via=\"\" calls=other calls_op=incr",
    "set shop calls=red via=s1,s2,s3 calls_op=set",
    "set shop calls=n1 via=n1,n2 calls_op=set"};

static void assert_consistent(struct world *world, uint64_t seed)
{
    char message[400] = "";
    struct text reason = TEXT(message);
    if (!world_check(world, &reason))
        fail_msg("seed %llu: %s", (unsigned long long)seed, message);
    assert_dead_processes_hold_nothing(world);
}

static void check_random_world(uint64_t seed)
{
    struct dice rng = {seed};
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof setup / sizeof *setup; i++)
        plain_say(world, setup[i]);
    if (seed % 2 != 0)
        plain_say(world, "set shop model=eventloop");
    run_more_ms(world, 2500);
    for (int i = 0; i < 40; i++) {
        plain_try(world, events[draw(&rng, sizeof events / sizeof *events)]);
        run_more_ms(world, draw(&rng, 900));
        assert_consistent(world, seed);
    }
    run_more_ms(world, 4000);
    plain_try(world, "power-on redis-1");
    plain_say(world, "set users rate=0/s");
    plain_say(world, "set phones rate=0/s");
    for (unsigned s = 0; s < 120 && (s < 30 || plain_metric(world, "shop.threads_busy") != 0); s++)
        run_more_ms(world, 1000);
    assert_consistent(world, seed);
    assert_int_equal(plain_metric(world, "shop.up"), 1);
    assert_int_equal(plain_metric(world, "shop.threads_busy"), 0);
    int64_t acked = plain_metric(world, "users.acked");
    plain_say(world, "set shop via=\"\" calls=other calls_op=get cache=\"\" breaker=no");
    plain_say(world, "set users rate=10/s arrival=constant");
    run_more_ms(world, 5000);
    assert_in_range(plain_metric(world, "users.acked") - acked, 40, 51);
    assert_nothing_leaks(world);
    plain_close(world);
}

static void nothing_is_left_waiting(void **)
{
    for (uint64_t seed = 1; seed <= 30; seed++)
        check_random_world(seed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(nothing_is_left_waiting)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
