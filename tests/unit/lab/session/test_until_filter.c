/*
 * Tests that `run until` on a recent percentile stops at the same event as checking the condition
 * after every event.
 */
#include "tests/unit/fixtures/session_fixture.h"

static const char slowdown[] =
    "machine web-1\nmachine users-1\n"
    "add server web on web-1 external=10ms service_distribution=exponential\n"
    "add client users on users-1 to=web op=http rate=300/s\n"
    "at 2s set web external=50ms\nat 4s set web external=1ms\nrun 1s\n";

static void expect_same_event(const char *condition)
{
    char script[512];
    snprintf(script, sizeof script, "%srun until %s max 9s\n", slowdown, condition);
    struct session *session = opened(script);
    assert_int_equal(session_finish(session, TIME_NEVER), SESSION_WAITING);
    const uint64_t events = session_variant(session, 0)->world->events;
    session_close(session);

    session = opened(slowdown);
    session_finish(session, SECOND_NS);
    assert_true(session_variant(session, 0)->world->events < events);
    while (!holds(session, condition)) {
        assert_true(session_variant(session, 0)->world->events < events);
        session_advance(session, 10 * SECOND_NS, 1);
    }
    assert_int_equal(session_variant(session, 0)->world->events, events);
    session_close(session);
}

static void every_bound_stops_at_the_first_event(void **)
{
    expect_same_event("users.last_latency_p99 > 120ms");
    expect_same_event("users.last_latency_p50 >= 25ms");
    expect_same_event("users.last_latency_p99 <= 20ms");
    expect_same_event("users.last_latency_p50 < 5ms");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_bound_stops_at_the_first_event)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
