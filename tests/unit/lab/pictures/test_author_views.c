/* Tests the views that only users' lessons name, with the lesson in fixtures/views_data. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/network_pictures.h"

static void a_host_without_power_sends_nothing(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    skip_to_question(lab, 1);
    assert_int_equal(times_drawn(lab, "? connections open"), 1);
    watch_until(lab, 15000);
    assert_int_equal(times_drawn(lab, "100 connections open"), 2);
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 100);
    assert_int_equal(times_drawn(lab, "100 connections open"), 1);
    assert_draws(lab, " 0 connections open");
    assert_draws(lab, "FIN");
    assert_draws(lab, "no packet");
    close_lab(lab);
}

static void a_new_connection_doubles_the_latency(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    skip_to_question(lab, 2);
    assert_draws(lab, "? ms per request");
    watch_until(lab, 1650);
    assert_int_equal(large_number(lab), 200);
    /* The reused connection also needed one handshake. */
    assert_int_equal(times_drawn(lab, " 200 ms"), 3 + 1);
    assert_int_equal(times_drawn(lab, " 100 ms"), 4);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "GET 100"), 2);
    close_lab(lab);
}

static void all_three_protocols_are_drawn(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    skip_to_question(lab, 3);
    static const char *const means[] = {"h1:visitor.latency_mean", "h2:visitor.latency_mean",
                                        "h3:visitor.latency_mean"};
    assert_int_equal(times_drawn(lab, "?"), 3);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "HTTP/"), 3);
    for (size_t i = 0; i < 3; i++) {
        char expected[40];
        snprintf(expected, sizeof expected, " %d ms  │",
                 (int)(metric(lab, means[i]) / (int64_t)MS_NS));
        assert_draws(lab, expected);
    }
    close_lab(lab);
}

static void the_threads_run_out_first(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    skip_to_question(lab, 4);
    assert_shows(lab, "? of 50 busy");
    assert_shows(lab, "? waiting");
    assert_shows(lab, "? errors");
    guess(lab, "1");
    run_to(lab, 60000);
    assert_counts(lab, " ", metric(lab, "shop.threads_busy"), " of 50");
    assert_hides(lab, "full at");
    assert_hides(lab, "since");
    run_to(lab, 84000);
    assert_counts(lab, " ", metric(lab, "shop.queued"), " waiting");
    assert_counts(lab, " ",
                  (metric(lab, "shop-1.cpu") + (int64_t)PERCENT_ONE / 2) / (int64_t)PERCENT_ONE,
                  "%");
    assert_shows(lab, "since 74 s");
    assert_hides(lab, "since 8");
    to_its_end(lab);
    assert_shows(lab, " full ");
    assert_hides(lab, "199 waiting");
    assert_shows(lab, "since 86 s");
    assert_counts(lab, " ", metric(lab, "users.failed"), " errors");
    close_lab(lab);
}

static void two_components_take_everything_down(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    watch_until(lab, 2000);
    assert_omits(lab, "synced");
    watch_until(lab, 25000);
    assert_true(metric(lab, "users.throughput") > 0);
    assert_shows(lab, "chat-1 goes down, but requests still succeed");
    watch_until(lab, 100000);
    assert_int_equal(metric(lab, "users.throughput"), 0);
    assert_shows(lab, "cache is down, and every request fails");
    skip_to_result(lab);
    assert_int_equal(metric(lab, "users.throughput"), 0);
    assert_shows(lab, "each take the whole service down");
    assert_int_equal(metric(lab, "spof.count"), 2);
    close_lab(lab);
}

static void assert_view_draws(struct lab *lab, const char *view, const char *text)
{
    char row[1024];
    bool is_drawn = false;
    struct canvas canvas;
    struct frame_context *frame = current_frame(lab);
    frame->picture = picture_named(view);
    assert_ptr_not_equal(frame->picture, picture_named(NULL));

    assert_true(canvas_init(&canvas, 12, 114));
    picture_draw_frame(frame, &canvas);
    for (int i = 0; i < canvas.rows; i++) {
        canvas_row(&canvas, i, row, sizeof row);
        is_drawn |= strstr(row, text) != NULL;
    }
    canvas_release(&canvas);
    if (!is_drawn)
        fail_msg("`%s` does not draw: %s", view, text);
}

static void a_replica_a_server_and_a_queue_are_drawn(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 12);
    watch_until(lab, 5000);
    assert_view_draws(lab, "copies", "cache-2");
    assert_view_draws(lab, "server", " of 200");
    close_lab(lab);

    lab = open_at(LANGUAGE_EN, 12);
    skip_to_question(lab, 5);
    watch_until(lab, 6000);
    assert_in_range(metric(lab, "mq.ready"), 79, 81); /* 20 messages a second, for 4 s. */
    assert_view_draws(lab, "queue", GROUPED((uint64_t)metric(lab, "mq.ready")));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_without_power_sends_nothing),
        cmocka_unit_test(a_new_connection_doubles_the_latency),
        cmocka_unit_test(all_three_protocols_are_drawn),
        cmocka_unit_test(the_threads_run_out_first),
        cmocka_unit_test(a_replica_a_server_and_a_queue_are_drawn),
        cmocka_unit_test(two_components_take_everything_down),
    };
    return cmocka_run_group_tests(tests, use_views_lesson, NULL);
}
