/*
 * Tests where a refused request is retried and how long its client waits. The expected values are
 * those of HAProxy 2.6.12.
 */
#include "tests/unit/fixtures/balancer_fixture.h"

struct retry_case {
    const char *balancer; /* Its backends are a, b and c, and the client's address maps to a. */
    const char *dead_servers;
    bool refused;
    int64_t after_ms;
};

/* Sends one request and checks its outcome and latency. Runs `command`, unless it is NULL, while
 * the request waits. */
static void check_request(const struct retry_case *retry_case, const char *command)
{
    char line[200];
    snprintf(line, sizeof line, "check=no redispatch=yes %s", retry_case->balancer);
    struct world *world = balanced(line, "");
    for (const char *name = retry_case->dead_servers; *name != 0; name++) {
        snprintf(line, sizeof line, "kill %c", *name);
        plain_say(world, line);
    }
    plain_say(world, "add client users on users-1 to=lb op=http rate=max count=1 timeout=1min");
    uint64_t start_ns = world->now_ns;
    run_more_ms(world, 400);
    if (command != NULL)
        plain_say(world, command);
    while (plain_metric(world, "users.acked") + plain_metric(world, "users.refused") == 0)
        run_more_ms(world, 10);
    int64_t elapsed_ms = (int64_t)((world->now_ns - start_ns) / MS_NS);
    if (plain_metric(world, "users.refused") != retry_case->refused ||
        elapsed_ms < retry_case->after_ms ||
        elapsed_ms > retry_case->after_ms + 420) /* polling and network delays */
        fail_msg("%s, %s dead, %s: %s after %d ms", retry_case->balancer, retry_case->dead_servers,
                 command != NULL ? command : "",
                 plain_metric(world, "users.refused") != 0 ? "refused" : "acked", (int)elapsed_ms);
    plain_close(world);
}

static void the_policy_chooses_the_server_for_a_retry(void **)
{
    static const struct retry_case cases[] = {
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
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        check_request(&cases[i], NULL);
}

static void retries_to_the_only_server_are_one_second_apart(void **)
{
    static const struct retry_case cases[] = {
        {"weights=1,0,0 retries=0", "a", true, 0},
        {"weights=1,0,0 retries=1", "a", true, 1000},
        {"weights=1,0,0", "a", true, 3000},
        {"weights=1,0,0 retries=5", "a", true, 5000},
        {"weights=1,0,0 retries=5 timeout_connect=300ms", "a", true, 1500},
        {"weights=1,0,0 max_fails=1", "a", true, 0}, /* nginx does not retry it */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        check_request(&cases[i], NULL);
}

/* A request that is waiting to retry a server still does so, and moves to another server when it
 * is refused. */
static void a_server_is_disabled_while_a_request_waits(void **)
{
    static const struct retry_case three_servers = {"policy=source", "a", false, 1000},
                                   two_servers = {"policy=source weights=1,1,0", "a", false, 2000},
                                   no_redispatch = {"policy=source redispatch=no", "a", true, 3000},
                                   draining = {"policy=source", "a", false, 2000};
    check_request(&three_servers, "tell lb disable server a");
    check_request(&two_servers, "tell lb disable server a");
    check_request(&no_redispatch, "tell lb disable server a");
    check_request(&draining, "tell lb set server a state drain");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_policy_chooses_the_server_for_a_retry),
        cmocka_unit_test(retries_to_the_only_server_are_one_second_apart),
        cmocka_unit_test(a_server_is_disabled_while_a_request_waits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
