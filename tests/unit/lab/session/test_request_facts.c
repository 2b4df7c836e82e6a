/* Tests that every due request is accounted for, and that a failure names its true origin. */
#include "tests/unit/fixtures/status_fixture.h"

#include "tests/unit/fixtures/request_audit.h"

#define ORDERS                                                                                     \
    "add store cache on b; add client orders on a to=cache rate=100/s arrival=constant timeout=1s"
#define TIERS                                                                                      \
    "machine d; machine e; add mysql db on c; add store cache on d; "                              \
    "add server web on b calls=cache,db calls_op=set,insert calls_keys=unique "                    \
    "redis_client=lettuce redis_timeout=1s; "                                                      \
    "add balancer lb on e to=web inter=1s fall=2 httpchk=/actuator/health/readiness; "             \
    "add client users on a to=lb op=http rate=30/s arrival=constant connections=100 timeout=2s"
#define WEB                                                                                        \
    "add server web on b; add client users on a to=web op=http rate=50/s connections=200 "         \
    "timeout=1s"
#define CHAT                                                                                       \
    "add server chat on b stack=netty websocket=yes; "                                             \
    "add client users on a to=chat op=ws connections=4 room=2 send=2/s timeout=1s "                \
    "retry=unlimited retry_delay=200ms"

static void a_failure_names_its_origin(void **)
{
    static const struct {
        const char *system, *fault, *reason, *component;
    } cases[] = {{ORDERS, "kill cache", "unavailable", "cache"},
                 {ORDERS, "pause cache", "unavailable", "cache"},
                 {ORDERS, "kill orders", "unavailable", "orders"},
                 {ORDERS, "cut a b", "partition", "cache"},
                 {ORDERS, "set orders wait=1", "no_replica", "cache"},
                 {ORDERS, "set cache maxmemory=1KB", "maxmemory", "cache"},
                 {TIERS, "kill db", "unavailable", "db"},
                 {TIERS, "power-cut c", "unavailable", "db"},
                 {TIERS, "cut b c", "partition", "db"},
                 {TIERS, "power-cut c; set web maxThreads=5", "unavailable", "db"},
                 {TIERS, "power-cut c; power-cut d", "unavailable", "cache"},
                 {TIERS, "set cache min-replicas-to-write=1", "no_replica", "cache"},
                 {TIERS, "power-cut c; kill web", "unavailable", "web"},
                 {TIERS, "kill web; power-cut e", "unavailable", "lb"},
                 {WEB, "add server api on c; set web calls=api; kill api", "unavailable", "api"},
                 {WEB, "set web maxThreads=1 external=100ms", "rejected", "web"},
                 {WEB, "set web maxThreads=1 external=100ms queue=1000", "threads", "web"},
                 {WEB, "set web external=2s", "no_response", "web"},
                 {WEB, "set a ip_local_port_range=\"60000 60099\"; set users keepalive=no",
                  "no_ports", "users"},
                 {CHAT, "kill chat", "unavailable", "chat"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sampled_world run = {0};
        sampled_run_commands(&run, cases[i].system);
        sampled_run_until(&run, 3000);
        assert_int_equal(run.status.requests.failure.reason, REASON_NONE);

        sampled_run_commands(&run, cases[i].fault);
        sampled_run_until(&run, 12000);
        const struct failure_cause cause = run.status.requests.failure;
        if (strcmp(failure_reason_name(cause.reason), cases[i].reason) != 0 ||
            cause.component != component_find(run.world, cases[i].component))
            fail_msg("%s: %s at component %u", cases[i].fault, failure_reason_name(cause.reason),
                     cause.component);
        sampled_close(&run);
    }
}

static void waiting_requests_name_their_blocker_before_any_fails(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, TIERS "; set users timeout=1min");
    sampled_run_until(&run, 3000);
    sampled_run_commands(&run, "pause db");
    sampled_run_until(&run, 5000);
    assert_int_equal(run.status.requests.failed, 0);
    assert_int_equal(run.status.requests.waiting, 61);
    assert_int_equal(run.status.requests.overdue, 30);
    assert_int_equal(run.status.requests.blocker.component, component_find(run.world, "db"));
    sampled_close(&run);
}

static void a_stopped_client_fails_what_it_never_sent(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, ORDERS);
    sampled_run_until(&run, 1000);
    sampled_run_commands(&run, "kill orders");
    assert_int_equal(sampled_run_until(&run, 3000)[STATUS_FAILURES], 200);
    assert_true(run.status.is_down);
    assert_int_equal(run.status.offered, 100);

    sampled_run_commands(&run, "start orders");
    sampled_run_until(&run, 5000);
    assert_int_equal(run.status.requests.due, 501);
    assert_int_equal(run.status.requests.failure.reason, REASON_NONE);
    assert_int_equal(metric_by_name(run.world, run.world->self, "failed"), 1);
    assert_int_equal(metric_by_name(run.world, run.world->self, "unserved"), 200);
    sampled_close(&run);
}

static void audit_record(void *audit, struct world *world, const struct record *record)
{
    request_audit_record(audit, world, record);
}

static void the_totals_match_an_independent_count(void **)
{
    static const char *const stories[][7] = {
        {ORDERS, "kill orders", "set orders rate=300/s", "start orders", "pause orders",
         "resume orders"},
        {(ORDERS " retry=3"), "kill cache", "start cache", "cut a b", "heal a b"},
        {WEB "; set users rate=max think=1s", "kill web", "kill users", "start users"},
        {CHAT, "pause chat", "kill chat", "start chat"}};
    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++) {
        struct sampled_world run = {0};
        struct request_audit audit = {0};
        for (uint64_t step = 0; stories[i][step]; step++) {
            sampled_run_commands(&run, stories[i][step]);
            trace_listen(run.world, audit_record, &audit);
            request_audit_step(&audit, run.world);
            sampled_run_until(&run, 2000 * (step + 1));
            request_audit_step(&audit, run.world);
            request_audit_check(&audit, run.world);
        }
        sampled_close(&run);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failure_names_its_origin),
        cmocka_unit_test(waiting_requests_name_their_blocker_before_any_fails),
        cmocka_unit_test(a_stopped_client_fails_what_it_never_sent),
        cmocka_unit_test(the_totals_match_an_independent_count),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
