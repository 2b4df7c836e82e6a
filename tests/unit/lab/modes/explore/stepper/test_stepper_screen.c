/*
 * Tests how the stepper's screen shows a line's result, the buttons for other moves and a row's
 * execution orders.
 */
#include "lab/modes/explore/stepper/listing.h"
#include "tests/unit/fixtures/race_fixture.h"

static bool is_on_screen(struct lab *lab, int rows, const char *text)
{
    for (int row = 0; row < rows; row++)
        if (strstr(page_row(lab, row), text))
            return true;
    return false;
}

static void a_refused_set_and_a_taken_return_show_their_result(void **)
{
    struct race_file *file = open_race_file(
        RACE_WORLD("mysql") "route a \"set redis x = 1\"\n"
                            "route b \"set redis x = 2 nx; if 1 == 1 return done\"\n" TWO_REQUESTS
                            "invariant redis.keys == 1\n");
    const struct race_run *run = play_whole_execution_order(file, "abb");
    const char *const expected[] = {"1", "null", "true"};
    for (int i = 0; i < 3; i++) {
        char result[LISTING_RESULT_BYTES] = "";
        listing_append_result(&TEXT(result), run, &run->steps[i], false, LANGUAGE_EN);
        assert_string_equal(result, expected[i]);
    }
    close_race_file(file);
}

static void a_phone_has_a_button_for_a_crash(void **)
{
    struct lab *lab = open_experiment_text(
        RACE_WORLD("mysql") "route a \"incr redis x; incr redis x\"\nroute b \"incr redis "
                            "y\"\n" TWO_REQUESTS "invariant redis.keys == 2\n"
                            "control code \"Code\"\nvalue one \"One\"\n"
                            "value two \"A label that fills the row\" edit b add \"incr redis y\"\n"
                            "action x \"Crash A\" during=A kill shop\n",
        40, 33);
    wait_for_result(lab);
    page_click_on(lab, "Run A's line");
    page_click_on(lab, "Crash A");
    assert_string_equal(explore_get_state(&lab->model)->stepper->run.order, "ax");
    close_lab(lab);
}

static void a_short_row_keeps_one_mark_per_order_next_to_a_long_row(void **)
{
    struct lab *lab = open_experiment_text(
        RACE_WORLD(
            "mysql") "route a \"incr redis x; incr redis x; incr redis x; incr redis x\"\n"
                     "route b \"incr redis y\"\n" TWO_REQUESTS "invariant redis.keys == 0\n"
                     "control code \"Code\"\nvalue one \"Short\"\n"
                     "value two \"Long\" edit b add \"incr redis y; incr redis y; incr redis y\"\n",
        80, 24);
    wait_for_result(lab);
    assert_true(is_on_screen(lab, 24, "70 of 70"));
    assert_true(is_on_screen(lab, 24, " ××××× "));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_refused_set_and_a_taken_return_show_their_result),
        cmocka_unit_test(a_phone_has_a_button_for_a_crash),
        cmocka_unit_test(a_short_row_keeps_one_mark_per_order_next_to_a_long_row),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
