/*
 * Compares curl with a simulated user who sends the same request at the same moment, in seeded
 * systems with every kind of client, proxy and fault. The argument is the number of systems.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "tests/unit/fixtures/dice.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define MAX_WAIT_S   70
#define STEP_MS      10

/* The server `app` depends on the component `dep`, which runs on the host `data`. */
static const struct {
    const char *lines, *settings;
} dependencies[] = {
    {"add store dep on data", "calls=dep redis_client=lettuce"},
    {"add store dep on data", "calls=dep redis_client=pool"},
    {"add store dep on data", "sessions=dep redis_client=lettuce"},
    {"add store dep on data", "sessions=dep redis_client=pool"},
    {"add store dep on data\nadd mysql db on box", "calls=db cache=dep"},
    {"add store dep on data\nroute r \"lock k in dep wait=2s; sleep 2ms; unlock k\"", "route=r"},
    {"add store dep on data\nroute r \"lock k in dep lease=3s wait=1s poll=50ms; unlock k\"",
     "route=r"},
    {"add mysql dep on data", "calls=dep"},
    {"add postgres dep on data", "calls=dep"},
    {"add mysql dep on data\nadd table t on dep rows=5\n"
     "route r \"begin; select t 1 for update; insert t; commit\"",
     "route=r"},
    {"add postgres dep on data\nadd table t on dep rows=5\nroute r \"select t 1\"", "route=r"},
    {"add server dep on data", "calls=dep"},
    {"add rabbitmq dep on data\nroute r \"publish dep order confirms=yes\"", "route=r"},
    {"add kafka dep on data\nroute r \"publish dep order confirms=yes\"", "route=r"}};

static const char *const proxies[] = {"", "program=nginx check=no", "timeout_server=20s",
                                      "mode=tcp"};

static const char *const faults[] = {"",
                                     "kill dep",
                                     "stop dep",
                                     "pause dep",
                                     "pause dep for 8s",
                                     "restart dep after 7s",
                                     "power-cut data",
                                     "cut box data",
                                     "kill app",
                                     "pause app",
                                     "power-cut box",
                                     "isolate phones",
                                     "set app service=2s\nset users rate=20/s",
                                     "fail-answers app 100% status=503"};

enum outcome { SERVED, FAILED, NO_RESPONSE };
struct result {
    enum outcome outcome;
    int64_t time_ms;
};

static void run_lines(struct world *world, const char *lines)
{
    while (*lines != 0) {
        char line[400];
        const size_t bytes = strcspn(lines, "\n");
        text_add_bytes(&TEXT(line), lines, bytes);
        plain_say(world, line);
        lines += bytes + (lines[bytes] != 0);
    }
}

static struct result request_with_curl(struct world *world, const char *target)
{
    char line[200], *end;
    text_printf(&TEXT(line), "tell phones curl -s -o /dev/null -m %d -w %s %s", MAX_WAIT_S,
                "%{http_code}:%{time_total}", target);
    const uint64_t digest = trace_digest(world), now_ns = world->now_ns, events = world->events;
    const long status = strtol(plain_answer(world, line), &end, 10);
    assert_int_equal(*end, ':');
    assert_true(trace_digest(world) == digest && world->now_ns == now_ns &&
                world->events == events);

    struct result result = {FAILED, (int64_t)(strtod(end + 1, NULL) * 1000)};
    if (status == 200)
        result.outcome = SERVED;
    else if (result.time_ms >= MAX_WAIT_S * INT64_C(1000))
        result.outcome = NO_RESPONSE;
    return result;
}

static struct result request_as_user(struct world *world, const char *target)
{
    char line[200];
    text_printf(&TEXT(line),
                "add client one on phones to=%s op=http count=1 rate=100000/s arrival=constant "
                "connections=1 timeout=10min",
                target);
    plain_say(world, line);

    struct result result = {NO_RESPONSE, 0};
    while (result.outcome == NO_RESPONSE && result.time_ms < MAX_WAIT_S * INT64_C(1000)) {
        run_more_ms(world, STEP_MS);
        result.time_ms += STEP_MS;
        if (plain_metric(world, "one.acked") != 0)
            result.outcome = SERVED;
        else if (plain_metric(world, "one.failed") != 0)
            result.outcome = FAILED;
    }
    return result;
}

static unsigned system_count = 196;

/* Each round of systems has every pair of a dependency and a fault. */
static void curl_gets_what_a_user_gets(void **)
{
    unsigned outcomes[3] = {0}, mismatches = 0;
    for (unsigned seed = 0; seed < system_count; seed++) {
        struct dice dice = {seed + 1};
        const size_t dependency = seed % COUNT(dependencies);
        const char *fault = faults[seed / COUNT(dependencies) % COUNT(faults)];
        const char *proxy = proxies[draw(&dice, COUNT(proxies))];
        const char *target = proxy[0] != 0 ? "lb" : "app";

        char script[1000];
        struct text text = TEXT(script);
        text_printf(&text,
                    "seed %u\nmachine phones\nmachine edge\nmachine box\nmachine data\n%s\n"
                    "add server app on box stack=tomcat startup=0s %s\n"
                    "add balancer lb on edge to=app %s\n"
                    "add client users on phones to=%s op=http rate=%u/s timeout=5s",
                    seed + 1, dependencies[dependency].lines, dependencies[dependency].settings,
                    proxy, target, 1 + draw(&dice, 4));
        struct world *world = plain_open();
        run_lines(world, script);
        run_more_ms(world, 3000);
        run_lines(world, fault);
        run_more_ms(world, 100 + draw(&dice, 5000));

        const struct result curl = request_with_curl(world, target);
        const struct result user = request_as_user(world, target);
        outcomes[curl.outcome]++;
        if (curl.outcome != user.outcome || llabs(curl.time_ms - user.time_ms) > 2 * STEP_MS + 1) {
            print_error("%s\n%s\ncurl: outcome %d after %lld ms; user: %d after %lld ms\n\n",
                        script, fault, curl.outcome, (long long)curl.time_ms, user.outcome,
                        (long long)user.time_ms);
            mismatches++;
        }
        plain_close(world);
    }
    assert_int_equal(mismatches, 0);
    assert_true(outcomes[SERVED] != 0 && outcomes[FAILED] != 0 && outcomes[NO_RESPONSE] != 0);
}

static void assert_prints(struct world *world, const char *arguments, const char *expected)
{
    char line[300];
    text_printf(&TEXT(line), "tell phones curl %s", arguments);
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("%s: no `%s` in\n%s", line, expected, output);
}

#define STATUS_AND_TIME "-s -o /dev/null -w %{http_code}:%{time_total} "

/* Real Spring Boot returned 500 after 60.06 s, and 503 after 60.09 s. */
static void curl_waits_for_lettuce(void **)
{
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine box\nadd store redis on box\n"
                     "add server web on box stack=tomcat calls=redis redis_client=lettuce\n"
                     "add client users on phones to=web op=http rate=1/s timeout=2min");
    run_more_ms(world, 5000);
    plain_say(world, "stop redis");
    run_more_ms(world, 5000);
    assert_prints(world, STATUS_AND_TIME "web/", "500:60.0");
    assert_prints(world, STATUS_AND_TIME "web/actuator/health", "503:60.0");
    assert_prints(world, STATUS_AND_TIME "-m 2 web/actuator/health", "000:2.000000");

    plain_say(world, "pause web");
    assert_prints(world, "web", "^C");
    assert_int_equal(plain_try(world, "tell phones curl web").exit_status, 130);
    plain_close(world);
}

static void curl_needs_the_lock_but_changes_no_data(void **)
{
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine box\nadd store redis on box\n"
                     "route hog \"lock coupon in redis lease=10min; sleep 5min\"\n"
                     "route issue \"lock coupon in redis lease=3s wait=500ms; unlock coupon\"\n"
                     "route count \"n = incr redis visits; if n == 1 return first\"\n"
                     "add server shop on box");
    run_more_ms(world, 1000);
    assert_prints(world, STATUS_AND_TIME "shop/issue", "200:0.0");
    assert_prints(world, "shop/count", "first");
    assert_prints(world, "shop/count", "first");

    plain_say(world,
              "add client first on phones to=shop route=hog rate=10/s count=1 timeout=10min");
    run_more_ms(world, 3000);
    assert_prints(world, "shop/issue", "lock-timeout");
    plain_close(world);
}

static void the_health_check_reaches_the_database_of_a_route(void **)
{
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine box\nadd mysql db on box\nadd table t on db rows=1\n"
                     "route read \"select t 1\"\nadd server shop on box stack=tomcat route=read\n"
                     "add balancer lb on phones to=shop httpchk=/actuator/health inter=1s");
    run_more_ms(world, 5000);
    same(world, "lb.backends_up", 1);
    assert_prints(world, "shop/actuator/health", "UP");

    plain_say(world, "kill db");
    run_more_ms(world, 10000);
    same(world, "lb.backends_up", 0);
    assert_prints(world, STATUS_AND_TIME "shop/actuator/health", "503:30.0");
    plain_close(world);
}

static void repeated_commands_visit_every_backend(void **)
{
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine box\nadd server good on box port=8080\n"
                     "add server bad on box port=8081\nfail-answers bad 100% status=500\n"
                     "add balancer lb on box to=good,bad check=no");
    run_more_ms(world, 1000);
    for (int i = 0; i < 4; i++)
        assert_prints(world, STATUS_AND_TIME "lb", i % 2 == 0 ? "200:" : "500:");
    plain_close(world);
}

static void curl_speaks_tls_and_reaches_other_programs(void **)
{
    static const char *const rows[][2] = {
        {"https://new", "200 OK"},      {"https://old", "200 OK"},
        {"https://lb", "200 OK"},       {"http://new", "400 Bad Request"},
        {"https://plain", "curl: (7)"}, {"https://plain:80", "curl: (35)"},
        {"db:3306", "curl: (52)"},      {"pg:5432", "curl: (52)"},
        {"mq:5672", "curl: (52)"},      {"log:9092", "curl: (52)"},
        {"10.0.9.9", "curl: (7)"}};
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine a\nmachine b\nmachine c\nmachine d\n"
                     "add server new on a tls=1.3\nadd server old on b tls=1.2\n"
                     "add server plain on c\nadd balancer lb on d to=plain\nadd mysql db on a\n"
                     "add postgres pg on a\nadd rabbitmq mq on a\nadd kafka log on a");
    run_more_ms(world, 3000);
    for (size_t i = 0; i < COUNT(rows); i++)
        assert_prints(world, rows[i][0], rows[i][1]);

    /* The kernel accepts the connection, and resets it during the TLS handshake. */
    run_lines(world, "link phones b latency=1s\ncrash-after old 5500ms");
    assert_prints(world, "https://old", "curl: (35)");
    plain_close(world);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(curl_gets_what_a_user_gets),
        cmocka_unit_test(curl_waits_for_lettuce),
        cmocka_unit_test(curl_needs_the_lock_but_changes_no_data),
        cmocka_unit_test(the_health_check_reaches_the_database_of_a_route),
        cmocka_unit_test(repeated_commands_visit_every_backend),
        cmocka_unit_test(curl_speaks_tls_and_reaches_other_programs)};
    if (argc > 1)
        system_count = (unsigned)strtoul(argv[1], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
