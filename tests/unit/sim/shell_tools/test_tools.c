/*
 * Tests that a machine's tools print the same text as the real ones (tests/sim/shell_output) and
 * report the world's true state.
 */
#include "tests/unit/fixtures/plain_world.h"

#include <ctype.h>

/* As in tests/sim/shell_output/record, host-2 responds, host-3 has no power and host-4 is
 * partitioned. */
static struct world *open_test_hosts(void)
{
    static const char *const lines[] = {"network latency=1ms",
                                        "machine host-1",
                                        "machine host-2",
                                        "machine host-3",
                                        "machine host-4",
                                        "machine host-5",
                                        "machine far zone=b",
                                        "add store cache on host-2 save= appendonly=yes",
                                        "add store still on host-2 save= port=6380",
                                        "add server api on host-5 calls=cache calls_timeout=1s",
                                        "add balancer lb on host-2 to=api timeout_server=3s",
                                        "power-cut host-3",
                                        "cut host-1 host-4"};
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        plain_say(world, lines[i]);
    plain_run_ms(world, 30000);
    plain_say(world, "pause still");
    return world;
}

/* Normalizes output: each number becomes #, runs of spaces become one, and the date and the
 * lines that curl prints only to a pipe are removed. */
static void normalize_output(const char *input, char *output)
{
    for (const char *begin = output; *input != 0;)
        if (strncmp(input, ";; WHEN", 7) == 0 || strncmp(input, "{ [", 3) == 0 ||
            strncmp(input, "* Connection #0", 15) == 0 || strncmp(input, "Linux ", 6) == 0) {
            input += strcspn(input, "\n");
        } else if (strncmp(input, "redis   ", 8) == 0) { /* `record` starts Redis as root. */
            memcpy(output, "root", 4);
            output += 4;
            input += 5;
        } else if (isdigit((unsigned char)*input)) {
            input += strspn(input, "0123456789.");
            *output++ = '#';
        } else if (isspace((unsigned char)*input)) {
            input += strspn(input, " \t\r\n");
            if (output != begin && output[-1] != ' ')
                *output++ = ' ';
        } else {
            *output++ = *input++;
        }
    *output = 0;
}

/* Asserts that the output starts with the first `lines` lines of a real tool's output, or equals
 * all of it if `lines` is 0. */
static void assert_matches_real_output(struct world *world, const char *name, const char *line,
                                       unsigned lines)
{
    static char path[4096], buffer[8192], expected[8192], actual[8192];
    snprintf(path, sizeof path, "%s/tests/sim/shell_output/%s.txt", OUTAGE_SOURCE_DIR, name);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    buffer[fread(buffer, 1, sizeof buffer - 1, file)] = 0;
    fclose(file);
    char *end = buffer;
    for (unsigned i = 0; i < lines; i++)
        end += strcspn(end, "\n") + 1;
    if (lines != 0)
        *end = 0;
    normalize_output(buffer, expected);
    snprintf(buffer, sizeof buffer, "%s\n", plain_answer(world, line));
    normalize_output(buffer, actual);
    if (lines != 0)
        actual[strlen(expected)] = 0;
    assert_string_equal(actual, expected);
}

static void assert_output_has(struct world *world, const char *line, const char *expected)
{
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("%s: no `%s` in\n%s", line, expected, output);
}

static void the_tools_print_the_same_text_as_the_real_ones(void **)
{
    static const char *const rows[][2] = {{"ping", "ping -c 3 host-2"},
                                          {"ping-address", "ping -c3 10.0.0.2"},
                                          {"ping-dead", "ping -c 3 host-3"},
                                          {"ping-cut", "ping host-4 -c 3"},
                                          {"ping-unknown", "ping nobody"},
                                          {"curl-refused", "curl host-2:8080"},
                                          {"curl-refused-v", "curl -v http://host-2:8080/"},
                                          {"curl-dead", "curl -sS host-3"},
                                          {"curl-dead-v", "curl --verbose host-3"},
                                          {"curl-cut", "curl -m 2 host-4"},
                                          {"curl-paused", "curl --max-time 2 host-2:6380"},
                                          {"curl-redis", "curl host-2:6379"},
                                          {"curl-unknown", "curl nobody"},
                                          {"nc", "nc -zv host-2 6379"},
                                          {"nc-refused", "nc -zv host-2 8080"},
                                          {"nc-dead", "nc -zv host-3 6379"},
                                          {"nc-cut", "nc -zv -w 2 host-4 6379"},
                                          {"nc-unknown", "nc -zv nobody 80"},
                                          {"ssh-dead", "ssh host-3"},
                                          {"ssh-cut", "ssh root@host-4 uptime"},
                                          {"ssh-unknown", "ssh nobody"},
                                          {"redis-cli-refused", "redis-cli -h host-2 -p 7000 PING"},
                                          {"redis-cli-dead", "redis-cli -h host-3 PING"},
                                          {"redis-cli-unknown", "redis-cli -h nobody PING"},
                                          {"dig", "dig host-2"},
                                          {"dig-unknown", "dig nobody"},
                                          {"tail-missing", "tail /var/log/nothing.log"},
                                          {"iostat", "iostat"},
                                          {"iostat-x", "iostat -x 1"}};
    struct world *world = open_test_hosts();
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char line[100];
        snprintf(line, sizeof line, "tell host-1 %s", rows[i][1]);
        assert_matches_real_output(world, rows[i][0], line, 0);
    }
    assert_matches_real_output(world, "vmstat", "tell host-1 vmstat 1", 3);
    assert_matches_real_output(world, "netstat", "tell host-2 netstat -ant", 3);
    assert_matches_real_output(world, "netstat-listening", "tell host-2 netstat -tlnp", 2);
    plain_say(world, "kill cache");
    plain_say(world, "kill lb");
    assert_matches_real_output(world, "ps-aux", "tell host-2 ps u -C redis-server", 0);
    assert_matches_real_output(world, "ps-ef", "tell host-2 ps -fC redis-server", 0);
    plain_run_ms(world, 3700000);
    assert_matches_real_output(world, "uptime", "tell host-1 ssh host-2", 0);
    plain_close(world);
}

static void curl_follows_a_request(void **)
{
    struct world *world = open_test_hosts();
    assert_output_has(world, "tell host-1 curl -I lb", "HTTP/1.1 200 OK");
    plain_say(world, "pause cache");
    assert_output_has(world,
                      "tell host-5 curl -so /dev/null -w %{http_code}:%{time_total} localhost",
                      "504:1.00");
    assert_output_has(world, "tell host-1 curl lb/health", "200 OK");
    assert_output_has(world, "tell host-1 curl -i lb/actuator/health", "503 Service Unavailable");
    plain_say(world, "kill cache");
    assert_output_has(world, "tell host-1 curl lb/actuator/health", "{\"status\":\"DOWN\"}");
    assert_output_has(world, "tell host-1 curl lb/actuator/health/liveness", "{\"status\":\"UP\"}");
    assert_output_has(world, "tell host-1 curl lb", "502 Bad Gateway");
    plain_say(world, "pause api");
    assert_matches_real_output(world, "curl-504", "tell host-1 curl -i host-2", 0);
    plain_say(world, "kill api");
    assert_matches_real_output(world, "curl-503", "tell host-1 curl host-2", 0);
    run_more_ms(world, 10000);
    assert_matches_real_output(world, "curl-503-v", "tell host-1 curl -v host-2", 0);
    assert_matches_real_output(world, "curl-503-head", "tell host-1 curl -I host-2", 0);
    assert_matches_real_output(world, "curl-503-f", "tell host-1 curl -f host-2", 0);
    assert_output_has(world, "tell host-2 tail -n 2 /var/log/haproxy.log",
                      " remaining in queue.\n");
    assert_output_has(world, "tell host-2 grep DOWN /var/log/lb.log", "Server back/api is DOWN");
    assert_null(strstr(plain_answer(world, "tell host-2 tail -1 /var/log/lb.log"), "DOWN"));
    plain_close(world);
}

static void a_full_accept_queue_drops_new_connections(void **)
{
    struct world *world = open_test_hosts();
    plain_say(world, "add server small on far acceptCount=2");
    run_more_ms(world, 20000);
    plain_say(world, "pause small");
    assert_output_has(world, "tell host-1 nc -z small 80", "succeeded!");
    plain_say(world, "add client users on host-1 to=small op=http rate=100/s connections=20");
    run_more_ms(world, 1000);
    assert_output_has(world, "tell host-1 nc -z small 80", "failed: Connection timed out");
    assert_output_has(world, "tell far netstat -tln", "tcp        3      0 0.0.0.0:80 ");
    plain_close(world);
}

static void ping_measures_the_link_without_changing_the_world(void **)
{
    struct world *world = open_test_hosts();
    assert_output_has(world, "tell host-1 ping cache", "time=2.00 ms");
    assert_output_has(world, "tell host-4 ping host-2", " 0% packet loss");
    plain_say(world, "power-cut far");
    assert_output_has(world, "tell host-1 ping far", "0 received, 100% packet loss");
    plain_say(world, "cut host-5 -> host-1");
    assert_output_has(world, "tell host-1 ping host-5", "100% packet loss");
    plain_say(world, "set host-1~host-2 loss=30%");
    uint64_t digest = trace_digest(world), link_count = world->links.count;
    const char *summary = strstr(plain_answer(world, "tell host-1 ping -qc 1000 host-2"), "ted, ");
    assert_in_range(strtoul(summary + 5, NULL, 10), 430, 550); /* 0.7 each way gives about 49%. */
    assert_output_has(world, "tell host-4 redis-cli -h cache PING", "PONG");
    assert_int_equal(trace_digest(world), digest);
    assert_int_equal(world->links.count, link_count);
    assert_int_equal(plain_try(world, "tell host-2 redis-cli FLUSHALL").id, ERROR_TOOL_ONLY_LOOKS);
    assert_int_equal(plain_try(world, "tell host-1 ping -c 1001 far").id, ERROR_TOOL_WORDS);
    assert_int_equal(plain_try(world, "tell host-1 curl --").id, ERROR_TOOL_WORDS);
    plain_close(world);
}

static void systemctl_reports_how_a_process_ended(void **)
{
    struct world *world = open_test_hosts();
    assert_output_has(world, "tell host-2 systemctl status still",
                      "Active: active (running) since Thu ");
    assert_output_has(world, "tell host-2 systemctl status api",
                      "Unit api.service could not be found.");
    plain_say(world, "kill cache");
    assert_output_has(world, "tell host-2 systemctl status cache",
                      "Active: failed (Result: signal)");
    assert_output_has(world, "tell host-2 journalctl -u cache",
                      "process exited, code=killed, status=9/KILL\n");
    assert_output_has(world, "tell host-5 journalctl -u api", "systemd[1]: Started api.service.");
    plain_say(world, "set api restart=always RestartSec=5s");
    plain_say(world, "kill api");
    assert_output_has(world, "tell host-5 systemctl status api.service",
                      "activating (auto-restart)");
    run_more_ms(world, 6000);
    assert_output_has(world, "tell host-5 journalctl -u api",
                      "host-5 systemd[1]: api.service: Scheduled");
    plain_say(world, "stop lb");
    run_more_ms(world, 1000);
    assert_string_equal(plain_answer(world, "tell host-2 systemctl is-active haproxy"), "inactive");
    plain_close(world);
}

static void backoffs_are_logged_as_go_durations(void **)
{
    struct world *world = open_test_hosts();
    plain_say(world, "add server pod on host-1 restart_by=kubernetes");
    plain_say(world, "add server box on host-1 restart=always restart_by=docker");
    plain_say(world, "crash-after pod 1s");
    plain_say(world, "crash-after box 1s");
    run_more_ms(world, 10000);
    assert_output_has(world, "tell host-1 journalctl -u box", "after 800ms,");
    assert_output_has(world, "tell host-1 journalctl -u box", "after 1.6s,");
    run_more_ms(world, 320000);
    assert_output_has(world, "tell host-1 journalctl -u box", "after 1m0s,");
    assert_output_has(world, "tell host-1 journalctl -u pod", "back-off 2m40s restarting");
    assert_output_has(world, "tell host-1 journalctl -u pod", "back-off 5m0s restarting");
    plain_close(world);
}

static void iostat_counts_the_last_second(void **)
{
    struct world *world = open_test_hosts();
    plain_say(world, "add client users on host-1 to=cache rate=100/s value=10KB arrival=constant");
    run_more_ms(world, 10500);
    char *cursor = strstr(plain_answer(world, "tell host-2 iostat -d 1"), "vda") + 3;
    assert_true(strtod(cursor, &cursor) >= 1);
    assert_true(strtod(cursor, &cursor) == 0);
    assert_in_range((unsigned)strtod(cursor, &cursor), 900, 1100);
    plain_say(world, "kill users");
    run_more_ms(world, 60000);
    assert_output_has(world, "tell host-2 iostat -d 1",
                      "vda               0.00         0.00         0.00");
    plain_close(world);
}

static void assert_output_lacks(struct world *world, const char *line, const char *unexpected)
{
    const char *output = plain_answer(world, line);
    if (strstr(output, unexpected) != NULL)
        fail_msg("%s: `%s` in\n%s", line, unexpected, output);
}

static void assert_output_order(struct world *world, const char *line, const char *first,
                                const char *second)
{
    const char *output = plain_answer(world, line), *match = strstr(output, first);
    if (match == NULL || strstr(match, second) == NULL)
        fail_msg("%s: no `%s` before `%s` in\n%s", line, first, second, output);
}

static void a_machine_has_its_own_processes_and_a_boot(void **)
{
    struct world *world = open_test_hosts();
    assert_output_order(world, "tell host-2 ps aux", "/sbin/init\n", "redis-server *:6379\n");
    assert_output_order(world, "tell host-2 ps -ef", " -bash\n", " ps -ef");
    assert_output_order(world, "tell host-2 ps aux --sort=-%mem", "haproxy", "[kthreadd]");
    assert_output_lacks(world, "tell host-2 ps", "redis");
    assert_string_equal(plain_answer(world, "tell host-2 ps -o comm= -p 1"), "systemd");
    assert_string_equal(plain_answer(world, "tell host-2 pgrep -c redis|cron"), "3");
    assert_output_has(world, "tell host-2 top -bn1",
                      "Tasks:  17 total,   1 running,  15 sleeping,   1 stopped");
    assert_output_lacks(world, "tell host-2 ps -o rss= -C haproxy", " 0");
    assert_output_has(world, "tell host-2 w", "\nroot     pts/0 ");
    assert_int_equal(plain_try(world, "tell host-2 ps -eo nope").id, ERROR_TOOL_WORDS);
    assert_output_has(world, "tell host-2 dmesg -T",
                      "[Thu Jan  1 00:00:00 2026] Linux version 6.1.0");
    assert_output_has(world, "tell host-2 journalctl -k", "host-2 kernel: Linux version");
    assert_output_lacks(world, "tell host-2 dmesg --level=err,warn", "[");
    assert_output_has(world, "tell host-2 dmesg -l nope", "dmesg: unknown level 'nope'");
    char line[60];
    snprintf(line, sizeof line, "tell host-2 cat /proc/%u/status",
             component_pid(world, component_find(world, "still")));
    assert_output_has(world, line, "State:\tT (stopped)");
    assert_output_has(world, "tell host-2 cat /proc/99/status", "No such file or directory");
    assert_output_has(world, "tell host-2 grep host-2 /etc/hosts", "10.0.0.2\thost-2");
    assert_int_equal(plain_try(world, "tell host-2 cat /proc/vmstat").id, ERROR_TOOL_WORDS);
    assert_int_equal(plain_try(world, "tell host-2 cat /etc/passwd").id, ERROR_TOOL_WORDS);
    assert_output_has(world, "tell host-2 systemctl cat redis-server", "\nRestart=no\nRestartSec=");
    assert_output_order(world, "tell host-2 ls -la /var/log/", " ..\n", " redis\n");
    assert_string_equal(plain_answer(world, "tell host-2 ls /var/log/redis"), "redis-server.log");
    plain_close(world);
}

static void log_lines_have_the_prefixes_of_their_programs(void **)
{
    struct world *world = open_test_hosts();
    plain_say(world, "tell cache BGSAVE");
    run_more_ms(world, 1000);
    plain_say(world, "kill api");
    run_more_ms(world, 10000);
    assert_output_has(world, "tell host-2 cat /var/log/cache.log",
                      ":M 01 Jan 2026 00:00:30.000 * Background sav");
    assert_output_has(world, "tell host-2 grep disk /var/log/cache.log",
                      ":C 01 Jan 2026 00:00:30.");
    assert_output_order(world, "tell host-2 tail -1 /var/log/lb.log", "2026-01-01T00:00:3",
                        " host-2 haproxy[");
    plain_say(world, "restart still");
    assert_output_has(world, "tell host-2 grep just /var/log/still.log",
                      ":C 01 Jan 2026 00:00:00.000 # Redis v");
    assert_output_order(world, "tell host-2 ls /var/log", "journal", "lb.log");
    assert_output_order(world, "tell host-2 ls -r /var/log", "lb.log", "journal");
    assert_output_order(world, "tell host-2 ls -t /var/log", "lb.log", "journal");
    assert_output_order(world, "tell host-2 ls -ltr /var/log", "redis", "lb.log");
    assert_output_order(world, "tell host-2 ls -S /var/log", "redis", "lb.log");
    assert_output_order(world, "tell host-5 systemctl status api",
                        "   Duration: 31s\n    Process: ", "signal=KILL)\n        CPU: ");
    plain_close(world);
}

/* The counts of the first part are those of redis-server 7.0.15 after the same commands. */
static void info_counts_commands_and_errors(void **)
{
    static const char *const commands[] = {
        "SET a b", "GET a", "GET", "INCR a", "LPUSH a 1", "NOPE", "CONFIG GET port", "CONFIG NOPE"};
    struct world *world = open_test_hosts();
    plain_say(world, "kill api");
    run_more_ms(world, 100);
    plain_say(world, "tell cache CONFIG RESETSTAT");
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        char line[60];
        snprintf(line, sizeof line, "tell cache %s", commands[i]);
        plain_try(world, line);
    }
    const char *stats = "tell cache INFO commandstats";
    assert_output_has(world, stats,
                      "_get:calls=1,usec=1,usec_per_call=1.00,rejected_calls=1,failed_calls=0");
    assert_output_has(world, stats,
                      "_incr:calls=1,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=1");
    assert_output_has(world, stats, "cmdstat_config|get:calls=1,");
    assert_output_lacks(world, stats, "cmdstat_config:");
    assert_output_order(world, "tell cache INFO", "errorstat_ERR:count=4",
                        "errorstat_WRONGTYPE:count=1");
    assert_output_has(world, "tell cache INFO stats", "total_error_replies:5");
    assert_output_has(world, "tell cache INFO clients",
                      "output_buffer:0\nblocked_clients:0\ntracking_clients:0");
    assert_output_lacks(world, "tell cache INFO", "cmdstat");
    assert_output_has(world, "tell cache INFO all", "cmdstat_set:calls=1,");
    plain_say(world, "tell cache CONFIG RESETSTAT");
    assert_output_lacks(world, "tell cache INFO everything", "errorstat_");
    plain_say(world, "add client users on host-1 to=cache op=set rate=100/s arrival=constant");
    run_more_ms(world, 1005);
    uint64_t calls = strtoul(strstr(plain_answer(world, stats), "_set:calls=") + 11, NULL, 10);
    assert_in_range(calls, 99, 101);
    plain_say(world, "tell cache CONFIG SET maxmemory 1");
    run_more_ms(world, 1000);
    assert_output_has(world, stats, "rejected_calls=100,failed_calls=0");
    assert_output_has(world, "tell cache INFO errorstats", "errorstat_OOM:count=100");
    plain_say(world, "kill users");
    plain_say(world, "restart cache");
    run_more_ms(world, 5000);
    assert_output_lacks(world, "tell cache INFO all", "errorstat_OOM");
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_tools_print_the_same_text_as_the_real_ones),
        cmocka_unit_test(a_machine_has_its_own_processes_and_a_boot),
        cmocka_unit_test(log_lines_have_the_prefixes_of_their_programs),
        cmocka_unit_test(info_counts_commands_and_errors),
        cmocka_unit_test(curl_follows_a_request),
        cmocka_unit_test(a_full_accept_queue_drops_new_connections),
        cmocka_unit_test(ping_measures_the_link_without_changing_the_world),
        cmocka_unit_test(systemctl_reports_how_a_process_ended),
        cmocka_unit_test(backoffs_are_logged_as_go_durations),
        cmocka_unit_test(iostat_counts_the_last_second)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
