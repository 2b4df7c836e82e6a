/*
 * Tests the messages for an unreachable component, and for a configuration file that differs from
 * its running process.
 */
#include "sim/reachability.h"
#include "tests/unit/fixtures/session_fixture.h"

static void assert_reachability_message(struct session *session, const char *name,
                                        enum reachability_status result, const char *expected)
{
    const struct world *world = session_variant(session, 0)->world;
    uint32_t id = component_find(world, name);
    char message[200] = "";
    assert_int_equal(reachability_check(world, id).status, result);
    reachability_append_error(&TEXT(message), world, id, result);
    assert_string_equal(message, expected);
}

static void an_unreachable_component_gives_its_client_programs_error(void **)
{
    static const struct {
        const char *command;
        enum reachability_status result;
        const char *expected;
    } rows[] = {{"kill cache", REACHABILITY_REFUSED,
                 "Could not connect to Redis at cache:6379: Connection refused\n"},
                {"start cache", REACHABILITY_OK, ""},
                {"pause cache", REACHABILITY_NO_RESPONSE, ""},
                {"resume cache", REACHABILITY_OK, ""},
                {"isolate redis-1", REACHABILITY_TIMED_OUT,
                 "Could not connect to Redis at cache:6379: Connection timed out\n"},
                {"heal redis-1", REACHABILITY_OK, ""},
                {"power-cut redis-1", REACHABILITY_NO_ROUTE,
                 "Could not connect to Redis at cache:6379: No route to host\n"}};
    struct session *session = opened(WORLD);
    refused(session, "tell nobody PING", ERROR_NOTHING_NAMED, 6);
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        line(session, "run 100ms");
        line(session, rows[i].command);
        line(session, "run 100ms");
        assert_reachability_message(session, "cache", rows[i].result, rows[i].expected);
    }
    assert_reachability_message(session, "redis-1", REACHABILITY_NO_ROUTE,
                                "ssh: connect to host redis-1 port 22: No route to host\n");
    session_close(session);
}

static void tell_to_a_stopped_component_is_refused(void **)
{
    struct session *session = opened(WORLD "kill cache\n");
    session_build(session);
    refused(session, "tell cache PING", ERROR_NOT_UP, 6);
    session_close(session);
}

static void show_marks_settings_that_differ_from_the_config_file(void **)
{
    struct session *session = opened(WORLD);
    session_build(session);
    line(session, "show cache");
    assert_null(strstr(said, "config file:"));
    line(session, "tell cache CONFIG SET appendonly yes save \"60 1\"");
    line(session, "show cache");
    assert_non_null(strstr(said, " yes  (config file: no)\n"));
    assert_non_null(strstr(said, " 60 1  (config file: \"\")\n"));
    session_language(session, LANGUAGE_KO);
    line(session, "show cache");
    assert_non_null(strstr(said, " yes  (설정 파일: no)\n"));
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unreachable_component_gives_its_client_programs_error),
        cmocka_unit_test(tell_to_a_stopped_component_is_refused),
        cmocka_unit_test(show_marks_settings_that_differ_from_the_config_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
