/* Tests pipelines over a pooled and a Lettuce connection: results, errors, timeouts and faults. */
/* Tier: ci, costly. */
#include "sim/sim.h"
#include "tests/unit/fixtures/build_fixture.h"
#include "tests/unit/fixtures/dice.h"

#define SYSTEM                                                                                     \
    "network latency=0.5ms\nmachine phones\nmachine app-1\nmachine redis-1\nmachine db-1\n"        \
    "add mysql db on db-1\nadd table fans on db rows=50\nadd table none on db\n"                   \
    "add store redis on redis-1 save=\"\"\nadd server a on app-1 stack=tomcat\n"                   \
    "route job \"list = select fans limit 50; for k in list n = incr redis c:k by=k "              \
    "pipeline=yes timeout=100ms; if n == 50 return last\"\n"                                       \
    "add client users on phones to=a route=job rate=0/s timeout=1min\n"

/* The test's state is the command that selects the Redis client. */
static struct session *start(void **state)
{
    step_log[0] = '\0';
    struct session *session = open_built_session(SYSTEM);
    type(session, *state);
    return session;
}

static void send_request(struct session *session)
{
    type(session, "rush users 1 within 1ms");
    type(session, "run 2s");
}

static void each_command_is_a_write_and_the_last_reply_is_the_result(void **state)
{
    struct session *session = start(state);
    send_request(session);
    assert_int_equal(figure(session, "job.last"), 1);
    assert_int_equal(figure(session, "redis.keys"), 50);
    type(session, "restart redis after 1s");
    type(session, "run 5s");
    assert_int_equal(figure(session, "world.acked_lost"), 50);
    session_close(session);
}

static void an_empty_list_sends_nothing(void **state)
{
    struct session *session = start(state);
    type(session, "edit job replace 1 \"list = select none limit 50\"");
    send_request(session);
    assert_int_equal(figure(session, "job.ok"), 1);
    assert_int_equal(figure(session, "redis.total_commands_processed"), 0);
    session_close(session);
}

static void errors_retries_and_timeouts_cover_the_batch(void **state)
{
    struct session *session = start(state);
    type(session, "tell redis MSET c:3 text c:4 text");
    type(session, "set a retry=1");
    send_request(session);
    assert_int_equal(figure(session, "job.refused"), 1);
    assert_int_equal(figure(session, "job.retries"), 1);
    assert_int_equal(figure(session, "redis.keys"), 50);
    type(session, "pause redis");
    send_request(session);
    assert_int_equal(figure(session, "job.timeout"), 1);
    session_close(session);
}

static void nothing_leaks_after_faults(void **state)
{
    static const char *const faults[][2] = {
        {"kill a", "start a"},
        {"kill redis", "start redis"},
        {"pause redis", "resume redis"},
        {"cut app-1 redis-1", "heal app-1 redis-1"},
        {"tell redis CLIENT KILL TYPE normal", "set a retry=1"}};
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct dice rng = {seed};
        struct session *session = start(state);
        char text[300];
        type(session, "set users rate=200/s");
        for (unsigned i = 0; i < 6; i++) {
            const char *const *fault = faults[draw(&rng, sizeof faults / sizeof *faults)];
            for (unsigned phase = 0; phase < 2; phase++) {
                snprintf(text, sizeof text, "run %ums", 1 + draw(&rng, 300));
                type(session, text);
                type(session, fault[phase]);
                if (!world_check(world_of(session), &TEXT(text)))
                    fail_msg("%s\n%s", step_log, text);
            }
        }
        type(session, "set users rate=0/s");
        type(session, "run 2min");
        assert_int_equal(figure(session, "job.running"), 0);
        assert_true(world_check(world_of(session), &TEXT(text)));
        session_close(session);
    }
}

#define WITH_BOTH_CLIENTS(test)                                                                    \
    cmocka_unit_test_prestate(test, pool), cmocka_unit_test_prestate(test, lettuce)

int main(void)
{
    static char pool[] = "set a redis_client=pool", lettuce[] = "set a redis_client=lettuce";
    const struct CMUnitTest tests[] = {
        WITH_BOTH_CLIENTS(each_command_is_a_write_and_the_last_reply_is_the_result),
        WITH_BOTH_CLIENTS(an_empty_list_sends_nothing),
        WITH_BOTH_CLIENTS(errors_retries_and_timeouts_cover_the_batch),
        WITH_BOTH_CLIENTS(nothing_leaks_after_faults)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
