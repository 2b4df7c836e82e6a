/* Tries the loopholes of a verdict: making the work cheaper, and diluting the failures. */
#include "tests/unit/fixtures/verdict_fixture.h"

static void simulated_costs_cannot_be_changed(void **state)
{
    static const char *const refused[] = {"set api-2 service=1ms",
                                          "after 5s set api-1 queue=5 accept_cost=0ms",
                                          "set network latency=0ms",
                                          "set host-3~internet latency=0ms",
                                          "add server api-3 on host-2 service=1ms",
                                          "add server api-3 on host-2 fallback=yes",
                                          "tell redis-1 debug populate 10"};
    static const char *const accepted[] = {"set api-2 queue=5 service=5ms", "set host-2 cores=8",
                                           "add server web on host-1 stack=netty",
                                           "set web queue=5"};
    struct oncall *oncall = open_test_oncall();
    (void)state;
    oncall_acknowledge(oncall);
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        const char *reply = run_oncall_command(oncall, refused[i]);
        if (!strstr(reply, "what is simulated"))
            fail_msg("`%s`: %s", refused[i], reply);
    }
    for (size_t i = 0; i < sizeof accepted / sizeof *accepted; i++) {
        run_oncall_command(oncall, accepted[i]);
        if (oncall_prompt_state(oncall) == ONCALL_PROMPT_PREDICTION)
            run_oncall_command(oncall, "");
        assert_int_equal(oncall->change_count, i + 1);
    }
    assert_string_equal(oncall->pending_changes[1].line,
                        "add server web on host-1 stack=netty service=5ms");
    oncall_close(oncall);
}

static void added_load_does_not_dilute_downtime(void **state)
{
    struct oncall *oncall = open_test_oncall();
    struct attempt attempt = {oncall->incident, oncall->session,
                              judge_open(oncall->incident, oncall->session)};
    (void)state;
    attempt_line(&attempt, "add client dummy on internet to=redis-1 op=get rate=200/s");
    assert_int_equal(
        advance_attempt(&attempt, oncall->paged_ns + 20 * SECOND_NS).totals[INCIDENT_DOWNTIME],
        20 * SECOND_NS);
    attempt_line(&attempt, "start api-1");
    assert_in_range(
        advance_attempt(&attempt, oncall->paged_ns + 40 * SECOND_NS).totals[INCIDENT_DOWNTIME],
        20 * SECOND_NS, 24 * SECOND_NS);
    judge_close(attempt.judge);
    oncall_close(oncall);
}

static void a_route_keeps_its_cpu_time(void **state)
{
    struct oncall *oncall = open_test_oncall();
    (void)state;
    assert_true(session_line(oncall->session, "route render \"work 5ms\"", &(struct error){0}));
    struct attempt attempt = {oncall->incident, oncall->session,
                              judge_open(oncall->incident, oncall->session)};
    attempt_line(&attempt, "route render \"work 1ms\"");
    assert_int_equal(judge_violations(attempt.judge, attempt.session), DEFECT_WORK);
    attempt_line(&attempt, "route render \"work 2ms; work 3ms\"");
    assert_int_equal(judge_violations(attempt.judge, attempt.session), 0);
    judge_close(attempt.judge);
    oncall_close(oncall);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(simulated_costs_cannot_be_changed),
                                       cmocka_unit_test(added_load_does_not_dilute_downtime),
                                       cmocka_unit_test(a_route_keeps_its_cpu_time)};
    return cmocka_run_group_tests(tests, incident_setup, incident_teardown);
}
