/* Tests a balancer with nginx's limits and its rule for trying the next server. */
#include <stdlib.h>

#include "sim/balancer/nginx.h"
#include "sim/balancer/balancer.h"
#include "tests/unit/fixtures/balancer_fixture.h"

static bool log_has(struct world *world, const char *text)
{
    struct log_line line;
    for (uint32_t i = 0; component_log_line(world, component_find(world, "lb"), i, &line); i++)
        if (strstr(line.words, text) != NULL)
            return true;
    return false;
}

static struct world *open_large_world(uint32_t clients)
{
    struct world_limits limits = plain_limits;
    limits.components += clients;
    struct world *world = plain_open_sized(&limits, world_bytes(&limits) + (256ull << 20));
    plain_say(world, "machine users-1");
    plain_say(world, "machine edge-1");
    plain_say(world, "machine app-1");
    plain_say(world, "add server a on app-1");
    return world;
}

/* The expected responses are those of nginx 1.22.1 to 305 requests. The order within one
 * millisecond may differ. */
static void the_same_requests_are_refused_as_by_nginx(void **)
{
    enum { ROWS = 305 };
    unsigned long at_ms[ROWS + 1] = {0};
    bool passed[ROWS] = {false};
    char line[400], *rest;
    unsigned rows = 0;
    snprintf(line, sizeof line, "%s/tests/truth/cures/limit_req-trace.csv",
             getenv("OUTAGE_SOURCE"));
    FILE *file = fopen(line, "r");
    assert_non_null(file);
    assert_non_null(fgets(line, sizeof line, file));
    for (; rows < ROWS && fgets(line, sizeof line, file) != NULL; rows++) {
        at_ms[rows] = strtoul(line, &rest, 10);
        passed[rows] = strncmp(rest, ",200", 4) == 0;
    }
    fclose(file);
    assert_int_equal(rows, ROWS);
    struct world *world = open_large_world(ROWS);
    plain_say(
        world,
        "add balancer lb on edge-1 to=a program=nginx limit_req=\"rate=10r/s burst=5 nodelay\"");
    for (unsigned i = 0; i < ROWS; i++) {
        run_more_ms(world, at_ms[i] - at_ms[i > 0 ? i - 1 : 0]);
        snprintf(line, sizeof line, "add client c%u on users-1 to=lb op=http rate=max count=1", i);
        plain_say(world, line);
    }
    run_more_ms(world, 1000);
    int64_t extra_accepted = 0;
    for (unsigned i = 0; i < ROWS; i++) {
        snprintf(line, sizeof line, "c%u.acked", i);
        extra_accepted += plain_metric(world, line) - passed[i];
        if (extra_accepted != 0 && at_ms[i + 1] != at_ms[i])
            fail_msg("the request at %lu ms", at_ms[i]);
    }
    assert_true(log_has(world, "limiting requests, excess: 5."));
    plain_close(world);
}

static void each_user_has_a_separate_limit(void **)
{
    struct world *world =
        balanced("check=no limit_req=\"rate=1r/m burst=1 nodelay\" limit_key=binary_remote_addr",
                 "people=300 rate=1000/s count=6000");
    run_more_ms(world, 9000);
    assert_int_equal(plain_metric(world, "users.acked"), 600);
    assert_int_equal(plain_metric(world, "lb.rate_limited"), 5400);
    assert_int_equal(plain_metric(world, "lb.responses_5xx"), 5400);
    plain_close(world);
}

static void a_refusal_has_its_status_and_keeps_the_connection(void **)
{
    struct world *world = balanced("check=no limit_req=\"rate=1r/m\" limit_req_status=429",
                                   "rate=max connections=1 count=10");
    run_more_ms(world, 5000);
    assert_int_equal(plain_metric(world, "users.refused"), 9);
    assert_int_equal(plain_metric(world, "lb.responses_5xx"), 0);
    assert_int_equal(plain_metric(world, "users.connects"), 1);
    plain_close(world);
}

static void a_client_that_times_out_frees_its_slot(void **)
{
    static const char *const clients[] = {"http=1.1", "http=2"};
    for (unsigned i = 0; i < 2; i++) {
        char line[120];
        snprintf(line, sizeof line, "rate=50/s timeout=300ms %s", clients[i]);
        struct world *world = balanced("check=no limit_conn=3 worker_connections=40 "
                                       "limit_req=\"rate=20r/s burst=10\"",
                                       line);
        plain_say(world, "pause a");
        run_more_ms(world, 3000);
        assert_true(log_has(world, "delaying request, excess: "));
        plain_say(world, "remove users");
        plain_say(world, "set lb limit_req=no");
        run_more_ms(world, 1000);
        plain_say(world, "set lb to=b,c");
        plain_say(world,
                  "add client later on users-1 to=lb op=http rate=max connections=9 count=9");
        run_more_ms(world, 1000);
        assert_int_equal(plain_metric(world, "later.acked"), 3);
        assert_true(log_has(world, "limiting connections by zone \"lb\""));
        plain_close(world);
    }
}

static void the_next_server_is_tried_as_configured(void **)
{
    static const struct {
        const char *conditions, *fault, *method;
        int64_t acked, retries;
    } cases[] = {{"error", "kill", "POST", 1, 2},
                 {"off", "kill", "GET", 0, 0},
                 {"timeout", "kill", "GET", 0, 0},
                 {"error proxy_next_upstream_tries=2", "kill", "GET", 0, 1},
                 {"error", "pause", "GET", 0, 0},
                 {"timeout", "pause", "GET", 1, 2},
                 {"timeout", "pause", "POST", 0, 0},
                 {"timeout,non_idempotent", "pause", "POST", 1, 2}};
    for (unsigned i = 0; i < sizeof cases / sizeof *cases; i++) {
        char line[160];
        snprintf(line, sizeof line, "check=no proxy_read_timeout=1s proxy_next_upstream=%s",
                 cases[i].conditions);
        struct world *world = balanced(line, "");
        for (int name = 'a'; name <= 'b'; name++) {
            snprintf(line, sizeof line, "%s %c", cases[i].fault, name);
            plain_say(world, line);
        }
        snprintf(line, sizeof line,
                 "add client users on users-1 to=lb op=http rate=max count=1 timeout=9s method=%s",
                 cases[i].method);
        plain_say(world, line);
        run_more_ms(world, 4000);
        assert_int_equal(plain_metric(world, "users.acked"), cases[i].acked);
        assert_int_equal(plain_metric(world, "users.refused"), 1 - cases[i].acked);
        assert_int_equal(plain_metric(world, "lb.retries"), cases[i].retries);
        assert_true(log_has(world, cases[i].fault[0] == 'k' ? "connect() failed (111"
                                                            : "upstream timed out (110"));
        plain_close(world);
    }
}

/* `nginx -t` fails on both. */
static void a_burst_or_delay_of_zero_is_refused(void **)
{
    struct limit_req limit;
    assert_true(limit_req_parse("rate=10r/s burst=2 delay=1", &limit));
    assert_false(limit_req_parse("rate=10r/s burst=0", &limit));
    assert_false(limit_req_parse("rate=10r/s burst=2 delay=0", &limit));
}

static void idle_connections_make_room_for_new_ones(void **)
{
    struct world *world = balanced("check=no", "people=100 rate=100/s count=100");
    run_more_ms(world, 2000);
    assert_true(plain_metric(world, "lb.connections") > 32);
    plain_say(world, "set lb worker_connections=32 worker_processes=1");
    plain_say(world, "add client later on users-1 to=lb op=http people=50 rate=10/s count=40");
    run_more_ms(world, 9000);
    assert_true(plain_metric(world, "lb.connections") <= 30);
    assert_true(plain_metric(world, "later.acked") >= 25);
    assert_true(log_has(world, "32 worker_connections are not enough, reusing connections"));
    plain_close(world);
}

/* The expected orders are those of nginx 1.22.1. In the last two, server a refuses connections. */
static void the_round_robin_has_the_order_of_nginx(void **)
{
    static const struct {
        const char *settings, *order;
    } cases[] = {
        {"program=nginx weights=5,1,2", "acaabacaacaabacaacaa"},
        {"program=nginx weights=3,1,2 max_fails=0", "cbcccbcccbcccbcccbcc"},
        {"program=nginx weights=6,1,2 server_max_fails=3", "cbcccbccbccbccbccbcc"},
    };
    for (unsigned i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct world *world = balanced(cases[i].settings, "rate=0/s");
        if (i > 0)
            plain_say(world, "kill a");
        for (const char *server = cases[i].order; *server != 0; server++) {
            char metric[] = "?.requests";
            metric[0] = *server;
            const int64_t before = plain_metric(world, metric);
            plain_say(world, "rush users 1 within 1ms");
            run_more_ms(world, 200);
            same(world, metric, before + 1);
        }
        plain_close(world);
    }
}

static void reloads_and_faults_leak_no_connection(void **)
{
    static const char *const commands[] = {"tell lb reload",
                                           "tell lb reload",
                                           "tell lb reload",
                                           "restart lb clean",
                                           "restart lb",
                                           "pause lb for 300ms",
                                           "restart a after 400ms",
                                           "pause b for 1s",
                                           "restart users",
                                           "restart streams",
                                           "restart chat",
                                           "set lb down=a",
                                           "set lb down=b",
                                           "set lb to=a,b",
                                           "set lb to=c,b,a",
                                           "set lb worker_shutdown_timeout=200ms",
                                           "set lb nofile=24",
                                           "set lb nofile=100",
                                           "set lb keepalive_connections=1",
                                           "set lb client_keepalive_timeout=50ms",
                                           "set lb proxy_buffering=no",
                                           "set c response=6MB",
                                           "set c response=1KB"};
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct stream random = stream_of(seed, "lb", "commands");
        struct world *world =
            balanced("program=nginx keepalive=yes fail_timeout=1s timeout_server=700ms "
                     "timeout_tunnel=1min worker_connections=40 worker_processes=1",
                     "rate=10/s connections=5 timeout=2s");
        const uint32_t id = component_find(world, "lb");
        plain_say(world, "link users-1 edge-1 bandwidth=50Mbit");
        plain_say(world, "set a websocket=yes");
        plain_say(world, "add client streams on users-1 to=lb op=http http=2 tls=1.3 rate=10/s");
        plain_say(world, "add client chat on users-1 to=lb op=ws people=5");

        for (unsigned step = 0; step < 60; step++) {
            plain_try(world, commands[stream_below(&random, sizeof commands / sizeof *commands)]);
            run_more_ms(world, stream_below(&random, 400));
            plain_check(world);
        }

        plain_try(world, "kill users");
        plain_try(world, "kill streams");
        plain_try(world, "kill chat");
        run_more_ms(world, 200000);
        same(world, "lb.up", 1);
        same(world, "lb.connections", 0);
        same(world, "lb.most_connections", 0);
        assert_int_equal(balancer_old_workers(world, id), 0);
        assert_int_equal(balancer_workers_of(world, id).used, 2);
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_same_requests_are_refused_as_by_nginx),
        cmocka_unit_test(each_user_has_a_separate_limit),
        cmocka_unit_test(a_refusal_has_its_status_and_keeps_the_connection),
        cmocka_unit_test(a_client_that_times_out_frees_its_slot),
        cmocka_unit_test(the_next_server_is_tried_as_configured),
        cmocka_unit_test(a_burst_or_delay_of_zero_is_refused),
        cmocka_unit_test(idle_connections_make_room_for_new_ones),
        cmocka_unit_test(the_round_robin_has_the_order_of_nginx),
        cmocka_unit_test(reloads_and_faults_leak_no_connection),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
