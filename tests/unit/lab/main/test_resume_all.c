/* Leaves every topic, incident and drill of the shipped course at every step, and resumes it. */
/* Tier: ci, exhaustive, slow. */
#include "tests/unit/fixtures/resume_fixture.h"

int main(void)
{
    const struct CMUnitTest tests[] = {
        resume_test(topic_kind, "#explore=persistence&step=try&tour=story", 10),
        resume_test(topic_kind, "#explore=master-failure&step=try", 10),
        resume_test(topic_kind, "#explore=keep-alive&step=try&tour=story", 10),
        resume_test(topic_kind, "#explore=websocket&step=try&tour=story", 10),
        resume_test(topic_kind, "#explore=redundancy&step=try", 10),
        resume_test(topic_kind, "#explore=two-servers&step=try", 10),
        resume_test(topic_kind, "#explore=monitoring&step=try", 10),
        resume_test(topic_kind, "#explore=brokers&step=try", 3),
        resume_test(lesson_kind, "#plug", 10),
        resume_test(drill_kind, "#drill=site-down", 5),
        resume_test(drill_kind, "#drill=site-down-again", 5),
        resume_test(drill_kind, "#drill=logins-fail-again", 5),
        resume_test(drill_kind, "#drill=chat-lags", 5),
        resume_test(drill_kind, "#drill=chat-lags-again", 5),
        resume_test(drill_kind, "#drill=backup", 5),
        resume_test(drill_kind, "#drill=replica", 5),
        resume_test(drill_kind, "#drill=sentinel", 5),
        resume_test(drill_kind, "#drill=cluster", 5),
        resume_test(drill_kind, "#drill=upgrade", 5),
        resume_test(drill_kind, "#drill=spare", 5),
        resume_test(drill_kind, "#drill=reuse", 5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
