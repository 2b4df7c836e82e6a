/*
 * Tests the fault proxy in front of a real server socket: the effect of each fault on both ends,
 * and the proxy's limits.
 */
#include "tests/unit/fixtures/fault_proxy_fixture.h"

#include <stdlib.h>
#include <sys/resource.h>

#include "lab/serve/proxy/commands.h"

static enum target_error read_one(const char *words)
{
    return targets_add(&(struct targets){0}, words);
}

/* These targets are only parsed. No proxy is opened with them. */
static void only_this_computer_is_a_target(void **state)
{
    static const char *const here[] = {"db=127.0.0.1:5432", "a-b_1=127.255.0.9:1", "db=[::1]:65535",
                                       "db=::1:80", "db=localhost:3306"};
    static const char *const elsewhere[] = {
        "db=192.0.2.1:1",  "db=example.invalid:1",   "db=0.0.0.0:1",     "db=[::]:1",
        "db=127.1:1",      "db=127.0.0.1.invalid:1", "db=127.0.0.256:1", "db=127.0.0.01:1",
        "db=1270.0.0.1:1", "db=localhost.invalid:1", "db=128.0.0.1:1",   "db=:1",
        "db=2130706433:1", "db=[::ffff:192.0.2.1]:1"};
    (void)state;
    for (size_t i = 0; i < sizeof here / sizeof *here; i++)
        assert_int_equal(read_one(here[i]), TARGET_OK);
    for (size_t i = 0; i < sizeof elsewhere / sizeof *elsewhere; i++)
        assert_int_equal(read_one(elsewhere[i]), TARGET_NOT_LOCAL);
    assert_int_equal(read_one("127.0.0.1:5432"), TARGET_BAD_FORM);
    assert_int_equal(read_one("db=localhost"), TARGET_BAD_FORM);
    assert_int_equal(read_one("d b=localhost:1"), TARGET_BAD_NAME);
    assert_int_equal(read_one("db=localhost:0"), TARGET_BAD_PORT);
    assert_int_equal(read_one("db=localhost:65536"), TARGET_BAD_PORT);
    struct targets two = {0};
    assert_int_equal(targets_add(&two, "a=localhost:7001"), TARGET_OK);
    assert_int_equal(targets_add(&two, "a=localhost:7005"), TARGET_DUPLICATE_NAME);
    assert_int_equal(targets_add(&two, "b=localhost:7005"), TARGET_OK);
    assert_int_equal(targets_check_ports(&two, 7000), TARGET_OWN_PORT);
    assert_int_equal(targets_check_ports(&two, 7002), TARGET_OK);
    assert_int_equal(targets_check_ports(&two, 65535), TARGET_NO_PORTS);
}

static void a_response_arrives_after_a_half_close(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    put(rig, ends.app, "ask");
    shutdown(ends.app, SHUT_WR);
    assert_gets(rig, ends.server, "ask");
    assert_gets(rig, ends.server, "");
    put(rig, ends.server, "answer");
    close(ends.server);
    assert_gets(rig, ends.app, "answer");
    assert_gets(rig, ends.app, "");
    TURN_UNTIL(rig, look_at(rig)->links == 0);
    assert_int_equal(rig->look.counts.sent, 3);
    assert_int_equal(rig->look.counts.received, 6);
    assert_int_equal(rig->look.counts.gave_up, 0);
    close(ends.app);
}

static void a_partition_holds_data_and_closes_until_tcp_would_retransmit(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    fault_proxy_set(rig->through, 0, LINE_CUT);
    put(rig, ends.app, "ask");
    int late = app_open(rig);
    time_goes(rig, 4000);
    assert_false(is_ready(late, POLLOUT));
    close(late);
    assert_int_equal(look_at(rig)->longest_ns, 4 * FAULT_PROXY_SECOND);
    close(ends.app);
    TURN_UNTIL(rig, look_at(rig)->counts.gave_up == 1);
    assert_quiet(rig, ends.server);
    fault_proxy_set(rig->through, 0, LINE_HEALTHY);
    time_goes(rig, 2199); /* Retransmissions are at 0.2, 0.6, 1.4, 3.0 and 6.2 s. */
    assert_quiet(rig, ends.server);
    assert_int_equal(look_at(rig)->links, 1);
    assert_quiet(rig, rig->server); /* The proxy's own filler connection is not forwarded. */
    time_goes(rig, 1);
    assert_gets(rig, ends.server, "ask");
    assert_gets(rig, ends.server, "");
    close(ends.server);
    ends_close(ends_open(rig));
}

static void a_frozen_server_accepts_and_answers_later(void **state)
{
    struct rig *rig = *state;
    fault_proxy_set(rig->through, 0, LINE_FROZEN);
    int app = app_open(rig);
    TURN_UNTIL(rig, is_ready(app, POLLOUT));
    put(rig, app, "ask");
    time_goes(rig, 60000);
    assert_quiet(rig, rig->server);
    fault_proxy_set(rig->through, 0, LINE_HEALTHY);
    int server = server_accept(rig);
    assert_gets(rig, server, "ask");
    put(rig, server, "answer");
    assert_gets(rig, app, "answer");
    assert_int_equal(look_at(rig)->counts.answer_ns, 60 * FAULT_PROXY_SECOND);
    ends_close((struct ends){app, server});
}

static void slow_responses_keep_their_order(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    fault_proxy_set_delay(rig->through, 0, 300 * FAULT_PROXY_MS);
    fault_proxy_set(rig->through, 0, LINE_SLOW);
    put(rig, ends.server, "one");
    time_goes(rig, 100);
    put(rig, ends.server, "two");
    time_goes(rig, 199);
    assert_quiet(rig, ends.app);
    time_goes(rig, 1);
    assert_gets(rig, ends.app, "one");
    assert_quiet(rig, ends.app);
    fault_proxy_set(rig->through, 0, LINE_HEALTHY);
    put(rig, ends.server, "three");
    assert_gets(rig, ends.app, "twothree");
    ends_close(ends);
}

static void a_dropped_response_ends_in_a_reset_but_spares_idle_connections(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig), idle = ends_open(rig);
    fault_proxy_set(rig->through, 0, LINE_DROPS_RESPONSES);
    put(rig, ends.app, "COMMIT");
    assert_gets(rig, ends.server, "COMMIT");
    put(rig, ends.server, "done");
    TURN_UNTIL(rig, look_at(rig)->counts.lost == 1);
    assert_quiet(rig, ends.app);
    fault_proxy_set(rig->through, 0, LINE_HEALTHY);
    assert_fails(rig, ends.app, ECONNRESET);
    put(rig, idle.app, "ask");
    assert_gets(rig, idle.server, "ask");
    ends_close(ends);
    ends_close(idle);
}

static void a_kill_resets_and_refuses(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    fault_proxy_set(rig->through, 0, LINE_KILLED);
    assert_fails(rig, ends.app, ECONNRESET);
    assert_fails(rig, ends.server, ECONNRESET);
    int late = app_open(rig);
    assert_fails(rig, late, ECONNREFUSED);
    assert_true(fault_proxy_set(rig->through, 0, LINE_HEALTHY));
    ends_close(ends_open(rig));
    ends_close(ends);
    close(late);
}

static char pattern(size_t at)
{
    return (char)(at % 251);
}

/* The server echoes. While it is frozen, the app's writes must block. */
static void a_flood_is_held_back_and_comes_back_unchanged(void **state)
{
    enum { PART = 251 * 200 };
    static char out[PART + 251], in[PART];
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    size_t sent = 0, got = 0;
    for (size_t i = 0; i < sizeof out; i++)
        out[i] = pattern(i);
    fault_proxy_set(rig->through, 0, LINE_FROZEN);
    for (ssize_t bytes; (bytes = send(ends.app, out + sent % 251, PART, 0)) > 0; time_goes(rig, 0))
        sent += (size_t)bytes;
    assert_in_range(look_at(rig)->held, 1, FAULT_PROXY_FLOW_BYTES);
    assert_true(sent > FAULT_PROXY_FLOW_BYTES);
    fault_proxy_set(rig->through, 0, LINE_HEALTHY);
    while (got < sent) {
        fault_proxy_turn(rig->through);
        ssize_t bytes = recv(ends.server, in, PART, MSG_PEEK);
        if (bytes > 0 && (bytes = send(ends.server, in, (size_t)bytes, 0)) > 0)
            assert_int_equal(recv(ends.server, in, (size_t)bytes, 0), bytes);
        if ((bytes = recv(ends.app, in, PART, 0)) > 0) {
            assert_int_equal(memcmp(in, out + got % 251, (size_t)bytes), 0);
            got += (size_t)bytes;
        }
    }
    ends_close(ends);
}

static void thousands_of_waiting_connections_are_sorted_by_wait_time(void **state)
{
    struct rig *rig = *state;
    static struct ends all[2000];
    struct rlimit limit;
    getrlimit(RLIMIT_NOFILE, &limit);
    uint32_t count = limit.rlim_cur > 8100 ? 2000 : (uint32_t)limit.rlim_cur / 5;
    fault_proxy_set_delay(rig->through, 0, 10 * FAULT_PROXY_SECOND);
    fault_proxy_set(rig->through, 0, LINE_SLOW);
    for (uint32_t i = 0; i < count; i++) {
        all[i] = ends_open(rig);
        put(rig, all[i].app, "ask");
        put(rig, all[i].server, "answer");
        time_goes(rig, 1);
    }
    assert_int_equal(look_at(rig)->in_state[LINK_WAITS], count);
    for (uint32_t i = 0; i < FAULT_PROXY_ROWS; i++)
        assert_int_equal(rig->look.rows[i].for_ns, (count - i) * FAULT_PROXY_MS);
    time_goes(rig, 10000 - count + 99);
    assert_int_equal(look_at(rig)->in_state[LINK_IDLE], 100);
    time_goes(rig, count);
    for (uint32_t i = 0; i < count; i++) {
        assert_gets(rig, all[i].app, "answer");
        ends_close(all[i]);
    }
}

static void without_descriptors_the_proxy_resets_connections_and_continues(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    struct rlimit limit;
    getrlimit(RLIMIT_NOFILE, &limit);
    int app = app_open(rig), lowest = dup(app);
    close(lowest);
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){(rlim_t)lowest, limit.rlim_max});
    TURN_UNTIL(rig, is_ready(app, POLLIN));
    setrlimit(RLIMIT_NOFILE, &limit);
    assert_fails(rig, app, ECONNRESET);
    assert_int_equal(rig->news[NEWS_NO_ROOM], 1);
    put(rig, ends.app, "ask");
    assert_gets(rig, ends.server, "ask");
    ends_close(ends_open(rig));
    ends_close(ends);
    close(app);
}

static void a_server_that_is_down_is_reported_once(void **state)
{
    static struct rig rig;
    (void)state;
    rig_open(&rig, false);
    for (int i = 0; i < 2; i++) {
        int app = app_open(&rig);
        assert_fails(&rig, app, ECONNRESET);
        close(app);
    }
    assert_int_equal(rig.news[NEWS_SERVER_DOWN], 1);
    listen(rig.server, 1);
    ends_close(ends_open(&rig));
    assert_int_equal(rig.news[NEWS_SERVER_UP], 1);
    rig_close(&rig);
}

static void a_port_in_use_is_reported_or_skipped(void **state)
{
    struct rig *rig = *state;
    struct targets targets = {{*fault_proxy_target(rig->through, 0)}, 1};
    struct fault_proxy_options options = {.port = rig->port, .wall_ns = test_clock};
    uint16_t failed;
    assert_null(fault_proxy_open(&targets, &options, &failed));
    assert_int_equal(errno, EADDRINUSE);
    assert_int_equal(failed, rig->port);
    options.port = 0;
    struct through *second = fault_proxy_open(&targets, &options, &failed);
    fault_proxy_snapshot(second, 0, &rig->look);
    assert_true(rig->look.port > rig->port);
    fault_proxy_close(second);
}

static void assert_answers(struct rig *rig, const char *typed, const char *part)
{
    char line[64], answer[2048] = "";
    FILE *to = fmemopen(answer, sizeof answer, "w");
    snprintf(line, sizeof line, "%s", typed);
    assert_true(through_run_command(rig->through, line, LANGUAGE_EN, to));
    fclose(to);
    if (!strstr(answer, part))
        fail_msg("`%s` answers: %s", typed, answer);
}

static void commands_set_faults_and_invalid_ones_change_nothing(void **state)
{
    struct rig *rig = *state;
    struct ends ends = ends_open(rig);
    assert_answers(rig, "slow db 250ms", "db: SLOW +250 ms");
    assert_answers(rig, "slow 11min", "between 1ms and 10min");
    assert_answers(rig, "cut cache", "Invalid argument");
    assert_answers(rig, "explode", "Unknown command");
    assert_int_equal(look_at(rig)->state, LINE_SLOW);
    assert_int_equal(rig->look.delay_ns, 250 * FAULT_PROXY_MS);
    assert_answers(rig, " cut\r", "db: PARTITIONED");
    put(rig, ends.app, "secret");
    time_goes(rig, 2500);
    assert_answers(rig, "status", "waiting 2.5 s, sent 6 B, received 0 B");
    assert_false(through_run_command(rig->through, (char[]){"quit"}, LANGUAGE_EN, stdout));
    ends_close(ends);
}

static int set_up(void **state)
{
    static struct rig rig;
    rig_open(&rig, true);
    *state = &rig;
    return 0;
}

static int tear_down(void **state)
{
    rig_close(*state);
    return 0;
}

#define WITH_RIG(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_this_computer_is_a_target),
        WITH_RIG(a_response_arrives_after_a_half_close),
        WITH_RIG(a_partition_holds_data_and_closes_until_tcp_would_retransmit),
        WITH_RIG(a_frozen_server_accepts_and_answers_later),
        WITH_RIG(slow_responses_keep_their_order),
        WITH_RIG(a_dropped_response_ends_in_a_reset_but_spares_idle_connections),
        WITH_RIG(a_kill_resets_and_refuses),
        WITH_RIG(a_flood_is_held_back_and_comes_back_unchanged),
        WITH_RIG(thousands_of_waiting_connections_are_sorted_by_wait_time),
        WITH_RIG(without_descriptors_the_proxy_resets_connections_and_continues),
        cmocka_unit_test(a_server_that_is_down_is_reported_once),
        WITH_RIG(a_port_in_use_is_reported_or_skipped),
        WITH_RIG(commands_set_faults_and_invalid_ones_change_nothing)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
