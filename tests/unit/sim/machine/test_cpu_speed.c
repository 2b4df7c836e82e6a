/*
 * Tests that cpu-speed scales all work on a machine, including the times that programs measure
 * themselves.
 */
#include "tests/unit/fixtures/external_app_fixture.h"

static int64_t number_after(const char *text, const char *prefix)
{
    const char *at = strstr(text, prefix);
    assert_non_null(at);
    return strtoll(at + strlen(prefix), NULL, 10);
}

static void set_cpu_speed(struct world *world, const char *machine, unsigned percent)
{
    char line[80];
    snprintf(line, sizeof line, "set %s cpu-speed=%u%%", machine, percent);
    plain_say(world, line);
}

static void assert_near(int64_t actual, int64_t expected, int64_t percent)
{
    assert_in_range(actual, expected - expected * percent / 100,
                    expected + expected * percent / 100);
}

struct work_done {
    int64_t acked, cpu_ns;
};

/* Measures one second of traffic to a server on the machine `host`. The two commands add the
 * server and its client. */
static struct work_done measure_one_second(const char *server_command, const char *client_command,
                                           unsigned percent)
{
    struct world *world = plain_open();
    plain_say(world, "network latency=10us");
    plain_say(world, "machine host cores=1");
    plain_say(world, "machine app-1");
    set_cpu_speed(world, "host", percent);
    plain_say(world, server_command);
    plain_say(world, client_command);
    plain_run_ms(world, 1000);
    struct work_done result = {plain_metric(world, "users.acked"),
                               (int64_t)component_at(world, component_find(world, "it"))->cpu_ns};
    plain_check(world);
    plain_close(world);
    return result;
}

static void half_the_speed_doubles_cpu_time_and_halves_capacity(void **)
{
    static const char *const rows[][3] = {
        {"add store it on host save=\"\"", "add client users on app-1 to=it op=get rate=500/s",
         "add client users on app-1 to=it op=get rate=max connections=20"},
        {"add server it on host service=1ms", "add client users on app-1 to=it op=http rate=50/s",
         "add client users on app-1 to=it op=http rate=max connections=4"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct work_done light = measure_one_second(rows[i][0], rows[i][1], 100);
        struct work_done saturated = measure_one_second(rows[i][0], rows[i][2], 100);
        assert_true(light.cpu_ns > 0 && saturated.acked > 900);
        assert_near(measure_one_second(rows[i][0], rows[i][1], 50).cpu_ns, light.cpu_ns * 2, 3);
        assert_near(measure_one_second(rows[i][0], rows[i][1], 200).cpu_ns, light.cpu_ns / 2, 3);
        assert_near(measure_one_second(rows[i][0], rows[i][2], 50).acked, saturated.acked / 2, 3);
        assert_near(measure_one_second(rows[i][0], rows[i][2], 200).acked, saturated.acked * 2, 3);
    }
}

static void the_cpu_metric_follows_a_change(void **)
{
    struct world *world = plain_open();
    plain_say(world, "machine web-1 cores=1");
    plain_say(world, "machine app-1");
    plain_say(world, "add server web on web-1 service=1ms");
    plain_say(world, "add client users on app-1 to=web op=http rate=200/s");
    plain_run_ms(world, 2000);
    int64_t before = plain_metric(world, "web-1.cpu");
    assert_near(before, 20 * PERCENT_ONE, 20);
    set_cpu_speed(world, "web-1", 40);
    plain_run_ms(world, 4000);
    assert_near(plain_metric(world, "web-1.cpu"), before * 5 / 2, 20);
    plain_say(world, "power-cut web-1");
    plain_say(world, "power-on web-1");
    assert_int_equal(cpu_time_ns(world, component_find(world, "web"), 400), 1000);
    plain_close(world);
}

/* A command takes 1.2 µs at full speed. */
static void commandstats_keep_the_time_of_each_speed(void **)
{
    struct world *world = external_app_world("save=\"\"");
    set_cpu_speed(world, "redis-1", 50);
    write_some(world, "first", "100", 100, "op=set");
    for (unsigned i = 0; i < 10; i++)
        assert_app_reply(world, 1, "GET a", "$-1\r\n");
    set_cpu_speed(world, "redis-1", 10);
    run_more_ms(world, 200);
    write_some(world, "second", "100", 100, "op=set");
    for (unsigned i = 0; i < 10; i++)
        assert_app_reply(world, 1, "GET a", "$-1\r\n");
    const char *stats = ask(world, "INFO commandstats");
    assert_int_equal(number_after(stats, "cmdstat_set:calls=200,usec="), 100 * (2 + 10) * 12 / 10);
    assert_int_equal(number_after(stats, "cmdstat_get:calls=20,usec="), 10 * (2 + 10) * 12 / 10);
    plain_close(world);
}

static void slowlog_reports_the_time_at_the_current_speed(void **)
{
    struct world *world = external_app_world("save=\"\" slowlog-log-slower-than=15");
    write_some(world, "first", "100", 5, "op=set");
    assert_app_reply(world, 1, "GET a", "$-1\r\n");
    assert_app_reply(world, 1, "SLOWLOG LEN", ":0\r\n");
    set_cpu_speed(world, "redis-1", 5);
    write_some(world, "second", "100", 5, "op=set");
    assert_app_reply(world, 1, "GET a", "$-1\r\n");
    assert_non_null(strstr(app_request(world, 1, "SLOWLOG GET 1"), ":24\r\n*2\r\n$3\r\nGET\r\n"));
    assert_app_reply(world, 1, "SLOWLOG LEN", ":7\r\n");
    plain_close(world);
}

static void a_fork_follows_the_speed_and_a_sleep_does_not(void **)
{
    static const unsigned speeds[] = {100, 25, 230};
    int64_t baseline_us = 0;
    for (size_t i = 0; i < sizeof speeds / sizeof *speeds; i++) {
        struct world *world = external_app_world("save=\"\" enable-debug-command=yes");
        set_cpu_speed(world, "redis-1", speeds[i]);
        assert_app_reply(world, 1, "PING", "+PONG\r\n");
        uint64_t start_ns = world->now_ns;
        assert_app_reply(world, 1, "DEBUG SLEEP 0.2", "+OK\r\n");
        assert_in_range(world->now_ns - start_ns, 200 * MS_NS, 203 * MS_NS);
        assert_non_null(strstr(app_request(world, 1, "SLOWLOG GET 1"), ":20000"));
        app_request(world, 1, "BGSAVE");
        run_more_ms(world, 200);
        int64_t fork_us = plain_metric(world, "cache.latest_fork_usec");
        baseline_us = i == 0 ? fork_us : baseline_us;
        assert_true(fork_us > 0);
        assert_near(fork_us, baseline_us * 100 / speeds[i], 2);
        plain_close(world);
    }
}

static void speeds_out_of_range_are_refused(void **)
{
    static const char *const lines[] = {"set redis-1 cpu-speed=0%", "set redis-1 cpu-speed=0.5%",
                                        "set redis-1 cpu-speed=1001%", "set redis-1 cpu-speed=-5%",
                                        "machine other cpu-speed=fast"};
    struct world *world = store_world("");
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        assert_int_not_equal(plain_try(world, lines[i]).id, ERROR_NONE);
    assert_int_equal(cpu_time_ns(world, component_find(world, "cache"), 1000), 1000);
    plain_say(world, "machine other cpu-speed=1000%");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(half_the_speed_doubles_cpu_time_and_halves_capacity),
        cmocka_unit_test(the_cpu_metric_follows_a_change),
        cmocka_unit_test(commandstats_keep_the_time_of_each_speed),
        cmocka_unit_test(slowlog_reports_the_time_at_the_current_speed),
        cmocka_unit_test(a_fork_follows_the_speed_and_a_sleep_does_not),
        cmocka_unit_test(speeds_out_of_range_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
