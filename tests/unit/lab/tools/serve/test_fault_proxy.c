/*
 * Tests the fault proxy in front of a real server socket: the effect of each fault on both ends,
 * and the proxy's limits.
 */
/* Tier: ci, serve. */
#include "tests/unit/fixtures/fault_proxy_fixture.h"

#include <stdlib.h>
#include <sys/resource.h>

#include "lab/tools/serve/proxy/commands.h"

static enum target_error read_one(const char *argument)
{
    return targets_add(&(struct targets){0}, argument);
}

/* These targets are only parsed. No proxy is opened with them. */
static void only_loopback_targets_are_accepted(void **)
{
    static const char *const local_targets[] = {"db=127.0.0.1:5432", "a-b_1=127.255.0.9:1",
                                                "db=[::1]:65535", "db=::1:80", "db=localhost:3306"};
    static const char *const remote_targets[] = {
        "db=192.0.2.1:1",  "db=example.invalid:1",   "db=0.0.0.0:1",     "db=[::]:1",
        "db=127.1:1",      "db=127.0.0.1.invalid:1", "db=127.0.0.256:1", "db=127.0.0.01:1",
        "db=1270.0.0.1:1", "db=localhost.invalid:1", "db=128.0.0.1:1",   "db=:1",
        "db=2130706433:1", "db=[::ffff:192.0.2.1]:1"};
    for (size_t i = 0; i < sizeof local_targets / sizeof *local_targets; i++)
        assert_int_equal(read_one(local_targets[i]), TARGET_OK);
    for (size_t i = 0; i < sizeof remote_targets / sizeof *remote_targets; i++)
        assert_int_equal(read_one(remote_targets[i]), TARGET_NOT_LOCAL);
    assert_int_equal(read_one("127.0.0.1:5432"), TARGET_BAD_FORM);
    assert_int_equal(read_one("db=localhost"), TARGET_BAD_FORM);
    assert_int_equal(read_one("d b=localhost:1"), TARGET_BAD_NAME);
    assert_int_equal(read_one("db=localhost:0"), TARGET_BAD_PORT);
    assert_int_equal(read_one("db=localhost:65536"), TARGET_BAD_PORT);
    struct targets targets = {0};
    assert_int_equal(targets_add(&targets, "a=localhost:7001"), TARGET_OK);
    assert_int_equal(targets_add(&targets, "a=localhost:7005"), TARGET_DUPLICATE_NAME);
    assert_int_equal(targets_add(&targets, "b=localhost:7005"), TARGET_OK);
    assert_int_equal(targets_check_ports(&targets, 7000), TARGET_OWN_PORT);
    assert_int_equal(targets_check_ports(&targets, 7002), TARGET_OK);
    assert_int_equal(targets_check_ports(&targets, 65535), TARGET_NO_PORTS);
}

static void a_response_arrives_after_a_half_close(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    put(fixture, sockets.app, "ask");
    shutdown(sockets.app, SHUT_WR);
    assert_receives(fixture, sockets.server, "ask");
    assert_receives(fixture, sockets.server, "");
    put(fixture, sockets.server, "answer");
    close(sockets.server);
    assert_receives(fixture, sockets.app, "answer");
    assert_receives(fixture, sockets.app, "");
    RUN_PROXY_UNTIL(fixture, rig_snapshot(fixture)->links == 0);
    assert_int_equal(fixture->snapshot.counts.sent, 3);
    assert_int_equal(fixture->snapshot.counts.received, 6);
    assert_int_equal(fixture->snapshot.counts.timeouts, 0);
    close(sockets.app);
}

static void a_partition_holds_data_and_closes_until_tcp_would_retransmit(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    fault_proxy_set(fixture->through, 0, ENDPOINT_PARTITIONED);
    put(fixture, sockets.app, "ask");
    int late = app_open(fixture);
    advance_time(fixture, 4000);
    assert_false(is_ready(late, POLLOUT));
    close(late);
    assert_int_equal(rig_snapshot(fixture)->longest_ns, 4 * FAULT_PROXY_SECOND);
    close(sockets.app);
    RUN_PROXY_UNTIL(fixture, rig_snapshot(fixture)->counts.timeouts == 1);
    assert_no_data(fixture, sockets.server);
    fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY);
    advance_time(fixture, 2199); /* Retransmissions are at 0.2, 0.6, 1.4, 3.0 and 6.2 s. */
    assert_no_data(fixture, sockets.server);
    assert_int_equal(rig_snapshot(fixture)->links, 1);
    assert_no_data(fixture,
                   fixture->server); /* The proxy's own filler connection is not forwarded. */
    advance_time(fixture, 1);
    assert_receives(fixture, sockets.server, "ask");
    assert_receives(fixture, sockets.server, "");
    close(sockets.server);
    socket_pair_close(socket_pair_open(fixture));
}

static void a_frozen_server_accepts_and_responds_later(void **state)
{
    struct rig *fixture = *state;
    fault_proxy_set(fixture->through, 0, ENDPOINT_FROZEN);
    int app = app_open(fixture);
    RUN_PROXY_UNTIL(fixture, is_ready(app, POLLOUT));
    put(fixture, app, "ask");
    advance_time(fixture, 60000);
    assert_no_data(fixture, fixture->server);
    fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY);
    int server = server_accept(fixture);
    assert_receives(fixture, server, "ask");
    put(fixture, server, "answer");
    assert_receives(fixture, app, "answer");
    assert_int_equal(rig_snapshot(fixture)->counts.last_latency_ns, 60 * FAULT_PROXY_SECOND);
    socket_pair_close((struct socket_pair){app, server});
}

static void slow_responses_keep_their_order(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    fault_proxy_set_delay(fixture->through, 0, 300 * FAULT_PROXY_MS);
    fault_proxy_set(fixture->through, 0, ENDPOINT_SLOW);
    put(fixture, sockets.server, "one");
    advance_time(fixture, 100);
    put(fixture, sockets.server, "two");
    advance_time(fixture, 199);
    assert_no_data(fixture, sockets.app);
    advance_time(fixture, 1);
    assert_receives(fixture, sockets.app, "one");
    assert_no_data(fixture, sockets.app);
    fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY);
    put(fixture, sockets.server, "three");
    assert_receives(fixture, sockets.app, "twothree");
    socket_pair_close(sockets);
}

static void a_dropped_response_ends_in_a_reset_but_spares_idle_connections(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture), idle = socket_pair_open(fixture);
    fault_proxy_set(fixture->through, 0, ENDPOINT_DROPS_RESPONSES);
    put(fixture, sockets.app, "COMMIT");
    assert_receives(fixture, sockets.server, "COMMIT");
    put(fixture, sockets.server, "done");
    RUN_PROXY_UNTIL(fixture, rig_snapshot(fixture)->counts.lost == 1);
    assert_no_data(fixture, sockets.app);
    fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY);
    assert_recv_fails(fixture, sockets.app, ECONNRESET);
    put(fixture, idle.app, "ask");
    assert_receives(fixture, idle.server, "ask");
    socket_pair_close(sockets);
    socket_pair_close(idle);
}

static void a_kill_resets_and_refuses(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    fault_proxy_set(fixture->through, 0, ENDPOINT_KILLED);
    assert_recv_fails(fixture, sockets.app, ECONNRESET);
    assert_recv_fails(fixture, sockets.server, ECONNRESET);
    int late = app_open(fixture);
    assert_recv_fails(fixture, late, ECONNREFUSED);
    assert_true(fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY));
    socket_pair_close(socket_pair_open(fixture));
    socket_pair_close(sockets);
    close(late);
}

static char pattern(size_t at)
{
    return (char)(at % 251);
}

/* The server echoes. While it is frozen, the app's writes must block. */
static void a_flood_gets_backpressure_and_is_echoed_unchanged(void **state)
{
    enum { PART = 251 * 200 };
    static char out[PART + 251], in[PART];
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    size_t sent = 0, received = 0;
    for (size_t i = 0; i < sizeof out; i++)
        out[i] = pattern(i);
    fault_proxy_set(fixture->through, 0, ENDPOINT_FROZEN);
    for (ssize_t bytes; (bytes = send(sockets.app, out + sent % 251, PART, 0)) > 0;
         advance_time(fixture, 0))
        sent += (size_t)bytes;
    assert_in_range(rig_snapshot(fixture)->buffered_bytes, 1, FAULT_PROXY_FLOW_BYTES);
    assert_true(sent > FAULT_PROXY_FLOW_BYTES);
    fault_proxy_set(fixture->through, 0, ENDPOINT_HEALTHY);
    while (received < sent) {
        fault_proxy_poll(fixture->through);
        ssize_t bytes = recv(sockets.server, in, PART, MSG_PEEK);
        if (bytes > 0 && (bytes = send(sockets.server, in, (size_t)bytes, 0)) > 0)
            assert_int_equal(recv(sockets.server, in, (size_t)bytes, 0), bytes);
        if ((bytes = recv(sockets.app, in, PART, 0)) > 0) {
            assert_int_equal(memcmp(in, out + received % 251, (size_t)bytes), 0);
            received += (size_t)bytes;
        }
    }
    socket_pair_close(sockets);
}

static void thousands_of_waiting_connections_are_sorted_by_wait_time(void **state)
{
    struct rig *fixture = *state;
    static struct socket_pair connections[2000];
    struct rlimit limit;
    getrlimit(RLIMIT_NOFILE, &limit);
    uint32_t count = limit.rlim_cur > 8100 ? 2000 : (uint32_t)limit.rlim_cur / 5;
    fault_proxy_set_delay(fixture->through, 0, 10 * FAULT_PROXY_SECOND);
    fault_proxy_set(fixture->through, 0, ENDPOINT_SLOW);
    for (uint32_t i = 0; i < count; i++) {
        connections[i] = socket_pair_open(fixture);
        put(fixture, connections[i].app, "ask");
        put(fixture, connections[i].server, "answer");
        advance_time(fixture, 1);
    }
    assert_int_equal(rig_snapshot(fixture)->in_state[LINK_WAITING], count);
    for (uint32_t i = 0; i < FAULT_PROXY_ROWS; i++)
        assert_int_equal(fixture->snapshot.rows[i].duration_ns, (count - i) * FAULT_PROXY_MS);
    advance_time(fixture, 10000 - count + 99);
    assert_int_equal(rig_snapshot(fixture)->in_state[LINK_IDLE], 100);
    advance_time(fixture, count);
    for (uint32_t i = 0; i < count; i++) {
        assert_receives(fixture, connections[i].app, "answer");
        socket_pair_close(connections[i]);
    }
}

static void without_descriptors_the_proxy_resets_connections_and_continues(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    struct rlimit limit;
    getrlimit(RLIMIT_NOFILE, &limit);
    int app = app_open(fixture), lowest_free_fd = dup(app);
    close(lowest_free_fd);
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){(rlim_t)lowest_free_fd, limit.rlim_max});
    RUN_PROXY_UNTIL(fixture, is_ready(app, POLLIN));
    setrlimit(RLIMIT_NOFILE, &limit);
    assert_recv_fails(fixture, app, ECONNRESET);
    assert_int_equal(fixture->event_counts[PROXY_CONNECTION_LIMIT], 1);
    put(fixture, sockets.app, "ask");
    assert_receives(fixture, sockets.server, "ask");
    socket_pair_close(socket_pair_open(fixture));
    socket_pair_close(sockets);
    close(app);
}

static void a_server_that_is_down_is_reported_once(void **)
{
    static struct rig fixture;
    rig_open(&fixture, false);
    for (int i = 0; i < 2; i++) {
        int app = app_open(&fixture);
        assert_recv_fails(&fixture, app, ECONNRESET);
        close(app);
    }
    assert_int_equal(fixture.event_counts[PROXY_SERVER_DOWN], 1);
    listen(fixture.server, 1);
    socket_pair_close(socket_pair_open(&fixture));
    assert_int_equal(fixture.event_counts[PROXY_SERVER_UP], 1);
    rig_close(&fixture);
}

static void a_port_in_use_is_reported_or_skipped(void **state)
{
    struct rig *fixture = *state;
    struct targets targets = {{*fault_proxy_target(fixture->through, 0)}, 1};
    struct fault_proxy_options options = {.port = fixture->port, .wall_ns = test_clock};
    uint16_t failed_port;
    assert_null(fault_proxy_open(&targets, &options, &failed_port));
    assert_int_equal(errno, EADDRINUSE);
    assert_int_equal(failed_port, fixture->port);
    options.port = 0;
    struct proxy *second = fault_proxy_open(&targets, &options, &failed_port);
    fault_proxy_snapshot(second, 0, &fixture->snapshot);
    assert_true(fixture->snapshot.port > fixture->port);
    fault_proxy_close(second);
}

static void assert_command_output(struct rig *fixture, const char *command, const char *expected)
{
    char line[64], output[2048] = "";
    FILE *stream = fmemopen(output, sizeof output, "w");
    snprintf(line, sizeof line, "%s", command);
    assert_true(proxy_run_command(fixture->through, line, LANGUAGE_EN, stream));
    fclose(stream);
    if (!strstr(output, expected))
        fail_msg("`%s` answers: %s", command, output);
}

static void commands_set_faults_and_invalid_ones_change_nothing(void **state)
{
    struct rig *fixture = *state;
    struct socket_pair sockets = socket_pair_open(fixture);
    assert_command_output(fixture, "slow db 250ms", "db: SLOW +250 ms");
    assert_command_output(fixture, "slow 11min", "between 1ms and 10min");
    assert_command_output(fixture, "cut cache", "Invalid argument");
    assert_command_output(fixture, "explode", "Unknown command");
    assert_int_equal(rig_snapshot(fixture)->state, ENDPOINT_SLOW);
    assert_int_equal(fixture->snapshot.delay_ns, 250 * FAULT_PROXY_MS);
    assert_command_output(fixture, " cut\r", "db: PARTITIONED");
    put(fixture, sockets.app, "secret");
    advance_time(fixture, 2500);
    assert_command_output(fixture, "status", "waiting 2.5 s, sent 6 B, received 0 B");
    assert_false(proxy_run_command(fixture->through, (char[]){"quit"}, LANGUAGE_EN, stdout));
    socket_pair_close(sockets);
}

static int set_up(void **state)
{
    static struct rig fixture;
    rig_open(&fixture, true);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    rig_close(*state);
    return 0;
}

#define WITH_PROXY(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_loopback_targets_are_accepted),
        WITH_PROXY(a_response_arrives_after_a_half_close),
        WITH_PROXY(a_partition_holds_data_and_closes_until_tcp_would_retransmit),
        WITH_PROXY(a_frozen_server_accepts_and_responds_later),
        WITH_PROXY(slow_responses_keep_their_order),
        WITH_PROXY(a_dropped_response_ends_in_a_reset_but_spares_idle_connections),
        WITH_PROXY(a_kill_resets_and_refuses),
        WITH_PROXY(a_flood_gets_backpressure_and_is_echoed_unchanged),
        WITH_PROXY(thousands_of_waiting_connections_are_sorted_by_wait_time),
        WITH_PROXY(without_descriptors_the_proxy_resets_connections_and_continues),
        cmocka_unit_test(a_server_that_is_down_is_reported_once),
        WITH_PROXY(a_port_in_use_is_reported_or_skipped),
        WITH_PROXY(commands_set_faults_and_invalid_ones_change_nothing)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
