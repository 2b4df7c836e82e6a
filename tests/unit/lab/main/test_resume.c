/* Leaves one part of each kind at every step, and resumes it. test_resume_all has the others. */
#include "tests/unit/fixtures/resume_fixture.h"

/* The program starts once for each step, so the course has only one topic and one lesson. */
static int use_one_topic(void **state)
{
    char output[1];
    assert_int_equal(use_small_levels(state), 0);
    return shell_run(
        "cd \"$OUTAGE_DATA/lessons\" && from=$OUTAGE_SOURCE/lessons &&"
        " ln -s \"$from\"/experiments \"$from\"/*-handshake . &&"
        " echo 'Failover | 페일오버: master-failure.explore aof.drill handshake' > order",
        output, sizeof output);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        resume_test(topic_kind, "#explore=master-failure&step=try", 10),
        resume_test(lesson_kind, "#handshake", 10),
        resume_test(drill_kind, "#drill=aof", 6),
        resume_test(level_kind, "#" PATH_BRIEF_ID, 20),
        resume_test(drill_kind, "#drill=logins-fail", 10),
    };
    return cmocka_run_group_tests(tests, use_one_topic, remove_small_data);
}
