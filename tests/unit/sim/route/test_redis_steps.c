/*
 * Tests that a route's Redis steps keep their counters consistent and leak nothing after faults at
 * random moments.
 */
/* Tier: ci, costly. */
#include "sim/redis/store.h"
#include "sim/sim.h"
#include "tests/unit/fixtures/build_fixture.h"
#include "tests/unit/fixtures/dice.h"

#define SEEDS 12u

#define SYSTEM                                                                                     \
    "network latency=0.5ms\nmachine phones\nmachine app-1\nmachine app-2\nmachine redis-1\n"       \
    "machine db-1\nadd mysql db on db-1\nadd table prices on db rows=5 value=3\n"                  \
    "add store redis on redis-1 appendonly=yes\n"                                                  \
    "add server a on app-1 stack=tomcat\nadd server b on app-2 stack=tomcat\n"
#define CLIENTS                                                                                    \
    "add client left on phones to=a route=job keys=3 rate=100/s start=1s count=300 "               \
    "connections=300 timeout=5min\n"                                                               \
    "add client right on phones to=b route=job keys=3 rate=100/s start=1s count=300 "              \
    "connections=300 timeout=5min\n"

static void assert_consistent(struct session *session)
{
    char error_text[300] = "";
    if (!world_check(world_of(session), &TEXT(error_text)))
        fail_msg("%s\n%s", step_log, error_text);
}

static void each_update_is_in_the_value_or_counted_as_lost(void **)
{
    struct session *session = open_built_session(
        SYSTEM "route job \"n = get redis views; if key == 1 sleep 30ms; "
               "if key != 3 set redis views = n + 1; if key == 3 incr redis views\"\n" CLIENTS);
    int64_t views = 0;
    type(session, "run 10s");
    struct world *world = world_of(session);
    assert_true(store_peek_number(world, component_find(world, "redis"), "views", &views));
    assert_int_equal(figure(session, "job.ok"), 600);
    assert_in_range(views, 1, 500);
    assert_int_equal(views + figure(session, "redis.lost_updates"), 600);
    assert_consistent(session);
    session_close(session);
}

static void nothing_is_left_after_faults(void **)
{
    static const char *const faults[][2] = {
        {"kill a", "start a"},
        {"pause b", "resume b"},
        {"kill redis", "start redis"},
        {"pause redis", "resume redis"},
        {"power-cut redis-1", "power-on redis-1"},
        {"cut app-1 redis-1", "heal app-1 redis-1"},
        {"tell redis CLIENT KILL TYPE pubsub", "tell redis DEL prices:1 prices:2"},
        {"edit job replace lock \"lock {a}seat:key in redis lease=50ms wait=200ms\"",
         "edit job replace lock \"lock {a}seat:key in redis\""},
        {"break job incr pause for 300ms", "break job set sleep 1s"}};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct dice rng = {seed};
        char wait[32];
        step_log[0] = '\0';
        struct session *session = open_built_session(
            SYSTEM
            "route job \"v = get redis prices:key sync=yes; if v == nil w = select prices key; "
            "if v == nil set redis prices:key = w ttl=100ms; lock {a}seat:key in redis; "
            "incr redis sold ttl=1s; sleep 5ms; unlock {a}seat:key\"\n" CLIENTS "run 1s\n");
        for (unsigned i = 0; i < 4; i++) {
            const char *const *fault = faults[draw(&rng, sizeof faults / sizeof *faults)];
            for (unsigned phase = 0; phase < 2; phase++) {
                snprintf(wait, sizeof wait, "run %ums", 1 + draw(&rng, 900));
                type(session, wait);
                type(session, fault[phase]);
                assert_consistent(session);
            }
        }
        type(session, "run 4min");
        if (figure(session, "job.running") != 0 || figure(session, "redis.keys") != 0)
            fail_msg("%s\na run or a key is left", step_log);
        assert_consistent(session);
        session_close(session);
    }
}

/* Commands wait for their retries, and locks for their replica, while processes and hosts fail. */
static void nothing_leaks_after_redisson_retries(void **)
{
    static const char *const faults[][2] = {{"kill a", "start a"},
                                            {"pause b", "resume b"},
                                            {"kill redis", "start redis"},
                                            {"pause redis", "resume redis"},
                                            {"pause replica", "resume replica"},
                                            {"kill replica", "start replica"},
                                            {"cut app-1 redis-1", "heal app-1 redis-1"},
                                            {"set a retryAttempts=0", "set a retryAttempts=4"}};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct dice rng = {seed};
        char wait[32];
        step_log[0] = '\0';
        struct session *session = open_built_session(
            SYSTEM "add store replica on db-1 replicaof=redis repl-diskless-sync-delay=0\n"
                   "set a retryAttempts=4\nset b retryAttempts=4\n"
                   "route job \"get redis prices:key; lock seat:key in redis "
                   "replicas=connected; set redis last = id ttl=1s; sleep 5ms\"\n" CLIENTS
                   "run 1s\n");
        for (unsigned i = 0; i < 4; i++) {
            const char *const *fault = faults[draw(&rng, sizeof faults / sizeof *faults)];
            for (unsigned phase = 0; phase < 2; phase++) {
                snprintf(wait, sizeof wait, "run %ums", 1 + draw(&rng, phase == 0 ? 500 : 3000));
                type(session, wait);
                type(session, fault[phase]);
                assert_consistent(session);
            }
        }
        type(session, "run 4min");
        if (figure(session, "job.running") != 0 || figure(session, "redis.keys") != 0)
            fail_msg("%s\na run or a key is left", step_log);
        assert_consistent(session);
        session_close(session);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_update_is_in_the_value_or_counted_as_lost),
        cmocka_unit_test(nothing_is_left_after_faults),
        cmocka_unit_test(nothing_leaks_after_redisson_retries)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
