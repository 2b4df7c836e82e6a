/*
 * Tests that the pictures of polling, push and chat servers show each state of lessons 10 and 11.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/network_pictures.h"

enum { TAXI_LESSON = 10, SECOND_SERVER = 11 };

static struct canvas canvas;

/* Returns the style of the last cell that starts this ASCII text. */
static enum style find_style(struct frame_context *frame, const char *text)
{
    int style = -1;
    assert_true(canvas_resize(&canvas, 9, 114));
    canvas_clear(&canvas);
    picture_draw_frame(frame, &canvas);
    for (int cell = 0; cell + (int)strlen(text) <= canvas.rows * canvas.columns; cell++) {
        int length = 0;
        while (text[length] && canvas.cells[cell + length].bytes[0] == text[length])
            length++;
        style = text[length] ? style : (int)canvas.cells[cell].style;
    }
    assert_true(style >= 0);
    return (enum style)style;
}

static void cases_with_one_transport_have_their_own_names(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, TAXI_LESSON);
    assert_draws(lab, "At night");
    assert_omits(lab, "Polling");
    skip_to_result(lab);
    assert_draws(lab, "By day");
    assert_draws_metric(lab, "night:riders.updates_seen", "new positions");
    assert_int_equal(large_number(lab), 100);
    next_question(lab);
    skip_to_result(lab);
    assert_draws(lab, "Long polling");
    assert_int_equal(large_number(lab), 2);
    close_lab(lab);
}

static void only_the_client_that_stopped_reconnecting_is_red(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, TAXI_LESSON);
    skip_to_question(lab, 2);
    watch_until(lab, 3500);
    assert_int_equal(find_style(current_frame(lab), "TAXI"), STYLE_FLOW);
    watch_until(lab, 12500);
    assert_int_equal(times_drawn(lab, "not reconnecting"), 1);
    assert_int_equal(times_drawn(lab, "up to date"), 1);
    assert_int_equal(find_style(current_frame(lab), "TAXI"), STYLE_BAD);
    close_lab(lab);
}

static void only_a_websocket_has_an_upgrade(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, TAXI_LESSON);
    skip_to_question(lab, 2);
    watch_until(lab, 3500);
    struct frame_context *frame = current_frame(lab);
    frame->detail = "upgrade";
    assert_int_equal(find_style(frame, "101 Switching Protocols"), STYLE_TEXT);
    assert_int_equal(find_style(frame, "TAXI"), STYLE_FLOW);
    close_lab(lab);
}

static void a_crashed_server_is_not_blamed_on_redis(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, SECOND_SERVER);
    skip_to_question(lab, 1);
    skip_to_result(lab);
    assert_true(metric(lab, "users.missed") > 0);
    assert_omits(lab, "lost");
    assert_omits(lab, "missed");
    assert_draws(lab, "│×╌");
    assert_draws(lab, "6 of 6 received it");
    close_lab(lab);
}

static void a_server_with_most_users_is_amber(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, SECOND_SERVER);
    skip_to_question(lab, 2);
    watch_until(lab, 10000);
    assert_int_equal(find_style(current_frame(lab), "1,000"), STYLE_STRONG);
    watch_until(lab, 38000);
    assert_int_equal(find_style(current_frame(lab), "2,000"), STYLE_WARN);
    close_lab(lab);
}

static int release_canvas(void **)
{
    canvas_release(&canvas);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cases_with_one_transport_have_their_own_names),
        cmocka_unit_test(only_the_client_that_stopped_reconnecting_is_red),
        cmocka_unit_test(only_a_websocket_has_an_upgrade),
        cmocka_unit_test(a_crashed_server_is_not_blamed_on_redis),
        cmocka_unit_test(a_server_with_most_users_is_amber),
    };
    return cmocka_run_group_tests(tests, NULL, release_canvas);
}
