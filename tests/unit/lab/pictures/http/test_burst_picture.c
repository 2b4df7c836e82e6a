/* Tests the waterfall of concurrent requests against the latencies and the faults of its runs. */
#include "tests/unit/fixtures/explore_picture.h"

static const char burst_world[] =
    "network latency=50ms bandwidth=100Mbit\nmachine app-1\nmachine web-1\n"
    "add server web on web-1 tls=1.3 keepalive_timeout=60s service=0ms response=200B\n"
    "add client visitor on app-1 to=web op=http tls=1.3 connections=1 rate=0/s timeout=5s";
#define USE_HTTP2    "set web http=2\nset visitor http=2\n"
#define USE_HTTP3    "set web http=3\nset visitor http=3\n"
#define FIVE_AT_ONCE "at 1ms rush visitor 5 within 1ms\n"
/* The responses leave the server every 4 ms, from 450 ms on. */
#define LOSS_AT(time)                                                                              \
    "at 1ms rush visitor 1 within 1ms\nat 400ms rush visitor 5 within 20ms\n"                      \
    "at " time " drop-next web-1 -> app-1 data\n"

/* `expected` has an x for each request whose row has the text, and a dot for each other one. */
static void expect_in_requests(const char *expected, const char *text)
{
    for (int row = 0; expected[row]; row++) {
        char line[1024];
        canvas_row(&shown.canvas, row, line, sizeof line);
        if ((strstr(line, text) != NULL) != (expected[row] == 'x'))
            fail_msg("expected %s in the rows %s:\n%s", text, expected, shown.text);
    }
}

static void draw_burst_at(uint64_t ms, const char *view, const char *changes)
{
    open_run(view, burst_world, changes);
    run_until(ms);
    draw_picture_at_all_sizes();
}

static void http1_requests_wait_for_their_connection(void **)
{
    draw_burst_at(150, "burst", FIVE_AT_ONCE);
    expect_in_requests("x....", "TLS");
    expect_in_requests(".xxxx", "waits");
    expect_in_requests(".....", "GET");

    run_until(1000);
    draw_picture_at_all_sizes();
    expect_in_requests("x....", "TLS");
    expect_in_requests(".xxxx", "waits");
    expect_in_requests("....x", "700 ms");
    assert_in_range(read_metric("visitor.latency_max"), 699 * MS_NS, 701 * MS_NS);

    draw_burst_at(1000, "burst", FIVE_AT_ONCE "set visitor connections=3");
    expect_in_requests("xxx..", "TLS");
}

static void streams_share_a_handshake_in_both_views(void **)
{
    draw_burst_at(1000, "burst", USE_HTTP3 FIVE_AT_ONCE);
    expect_in_requests("xxxxx", "QUIC");
    expect_in_requests("xxxxx", "GET");

    draw_burst_at(1000, "waterfall", USE_HTTP2 FIVE_AT_ONCE);
    expect_in_requests("xxxxx", "TLS");
    expect_in_requests("xxxxx", "300 ms");
}

static void a_loss_blocks_only_the_http2_responses_behind_it(void **)
{
    draw_burst_at(1000, "burst", USE_HTTP2 LOSS_AT("440ms"));
    expect_in_requests("x....", "lost");
    expect_in_requests(".xxxx", "blocked");

    draw_burst_at(1000, "burst", USE_HTTP2 LOSS_AT("456ms"));
    expect_in_requests("xx...", "100 ms");
    expect_in_requests("..x..", "lost");
    expect_in_requests("...xx", "blocked");
}

static void a_loss_blocks_no_other_http3_response(void **)
{
    draw_burst_at(1000, "burst", USE_HTTP3 LOSS_AT("440ms"));
    expect_in_requests("x....", "lost");
    expect_in_requests(".....", "blocked");
    expect_in_requests(".xxxx", "100 ms");
}

static void each_job_replaces_the_previous_one(void **)
{
    draw_burst_at(65000, "latest-burst",
                  FIVE_AT_ONCE "every 60.62s rush visitor 5 within 1ms\n"
                               "at 70s set visitor keepalive=no\nat 70s restart visitor after 8s");
    assert_int_equal(read_metric("visitor.failed"), 1);
    expect_in_requests("x....", "failed: connection closed");
    expect_in_requests(".x...", "TLS");

    run_until(125000);
    draw_picture_at_all_sizes();
    expect_in_requests(".....", "failed");
    expect_in_requests("xxxxx", "TLS");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(http1_requests_wait_for_their_connection),
        cmocka_unit_test(streams_share_a_handshake_in_both_views),
        cmocka_unit_test(a_loss_blocks_only_the_http2_responses_behind_it),
        cmocka_unit_test(a_loss_blocks_no_other_http3_response),
        cmocka_unit_test(each_job_replaces_the_previous_one),
    };
    return cmocka_run_group_tests(tests, NULL, close_run);
}
