/*
 * Tests where a refused request is retried and how long its client waits. The expected values are
 * those of HAProxy 2.6.12.
 */
#include "tests/unit/fixtures/balancer_fixture.h"

struct trial {
    const char *balancer; /* Its backends are a, b and c, and the client's address maps to a. */
    const char *dead;
    bool refused;
    int64_t after_ms;
};

/* Sends one request and checks its outcome and latency. Runs `command`, unless it is NULL, while
 * the request waits. */
static void one_request(const struct trial *trial, const char *meanwhile)
{
    char line[200];
    snprintf(line, sizeof line, "check=no %s", trial->balancer);
    struct world *world = balanced(line, "");
    for (const char *name = trial->dead; *name != 0; name++) {
        snprintf(line, sizeof line, "kill %c", *name);
        plain_say(world, line);
    }
    plain_say(world, "add client users on users-1 to=lb op=http rate=max count=1 timeout=1min");
    uint64_t begun_ns = world->now_ns;
    run_more_ms(world, 400);
    if (meanwhile != NULL)
        plain_say(world, meanwhile);
    while (plain_metric(world, "users.acked") + plain_metric(world, "users.refused") == 0)
        run_more_ms(world, 10);
    int64_t lasted_ms = (int64_t)((world->now_ns - begun_ns) / MS_NS);
    if (plain_metric(world, "users.refused") != trial->refused || lasted_ms < trial->after_ms ||
        lasted_ms > trial->after_ms + 420) /* polling and network delays */
        fail_msg("%s, %s dead, %s: %s after %d ms", trial->balancer, trial->dead,
                 meanwhile != NULL ? meanwhile : "",
                 plain_metric(world, "users.refused") != 0 ? "refused" : "acked", (int)lasted_ms);
    plain_close(world);
}

static void a_retry_goes_where_the_policy_says(void **unused)
{
    static const struct trial trials[] = {
        {"policy=leastconn", "a", false, 0},
        {"policy=leastconn", "ab", false, 0},
        {"policy=leastconn mode=tcp", "ab", false, 0},
        {"policy=roundrobin", "ab", false, 0},
        {"policy=leastconn", "abc", true, 0},
        {"policy=source", "bc", false, 0},
        {"policy=source", "a", true, 2000},
        {"policy=source retries=1", "a", true, 0},
        {"policy=source retries=2", "a", true, 1000},
        {"policy=source retries=5", "a", true, 4000},
        {"policy=leastconn redispatch=no", "a", true, 3000},
    };
    (void)unused;
    for (size_t i = 0; i < sizeof trials / sizeof trials[0]; i++)
        one_request(&trials[i], NULL);
}

static void the_only_server_gets_a_second_before_each_retry(void **unused)
{
    static const struct trial trials[] = {
        {"weights=1,0,0 retries=0", "a", true, 0},
        {"weights=1,0,0 retries=1", "a", true, 1000},
        {"weights=1,0,0", "a", true, 3000},
        {"weights=1,0,0 retries=5", "a", true, 5000},
        {"weights=1,0,0 retries=5 timeout_connect=300ms", "a", true, 1500},
        {"weights=1,0,0 max_fails=1", "a", true, 0}, /* nginx does not retry it */
    };
    (void)unused;
    for (size_t i = 0; i < sizeof trials / sizeof trials[0]; i++)
        one_request(&trials[i], NULL);
}

/* A request that is waiting to retry a server still does so, and moves to another server when it
 * is refused. */
static void a_server_is_taken_out_while_a_request_waits(void **unused)
{
    static const struct trial three = {"policy=source", "a", false, 1000},
                              two = {"policy=source weights=1,1,0", "a", false, 2000},
                              same = {"policy=source redispatch=no", "a", true, 3000},
                              drains = {"policy=source", "a", false, 2000};
    (void)unused;
    one_request(&three, "tell lb disable server a");
    one_request(&two, "tell lb disable server a");
    one_request(&same, "tell lb disable server a");
    one_request(&drains, "tell lb set server a state drain");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_retry_goes_where_the_policy_says),
        cmocka_unit_test(the_only_server_gets_a_second_before_each_retry),
        cmocka_unit_test(a_server_is_taken_out_while_a_request_waits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
