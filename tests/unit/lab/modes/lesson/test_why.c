/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/scenario_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"
#include "tests/unit/fixtures/why_checks.h"

/* Tests the pages of the Why step, and runs with the user's own values. */
static void without_callouts_all_cases_are_shown_and_charts_are_on_detail_pages(void **)
{
    struct lab *lab = scenario_open_power_cut_and_kill();
    next_why(lab, "1600");
    assert_shows(lab, "Power cut ──");
    assert_shows(lab, "kill -9 ──");
    assert_shows(lab, "3,941"); /* It is in the second sentence. */
    assert_shows(lab, "┃ Concept");
    assert_hides(lab, "your guess");
    assert_hides(lab, "paused at");
    assert_hides(lab, "▼");
    assert_hides(lab, "Think about it");
    assert_non_null(strstr(letters_of_all_pages(lab), "▼"));
    assert_non_null(strstr(letters_of_all_pages(lab), "Thinkaboutit"));
    type(lab, "v");
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    assert_true(drive_moving(&lab->model.drive));
    close_lab(lab);
}

static int cells_with(struct lab *lab, const char *glyph, enum style style)
{
    int count = 0;
    screen_of(lab);
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++)
        count +=
            lab->canvas.cells[i].style == style && strcmp(lab->canvas.cells[i].bytes, glyph) == 0;
    return count;
}

static void a_chart_with_a_limit_is_on_a_large_first_page(void **)
{
    struct folder folder = folder_open_skeleton();
    struct lab *lab = lab_in_lesson(1);
    next_why(lab, "7");
    assert_complete_at_every_size(lab);
    assert_int_equal(first_page_failures, 0);
    lab->model.scroll = 0;
    assert_shows(lab, "one second of orders");
    assert_shows(lab, "orders only in memory");
    assert_shows(lab, "peak 5,0");
    assert_shows(lab, "  500 ");
    assert_true(cells_with(lab, "█", STYLE_WARN) > 0);
    assert_int_equal(cells_with(lab, "█", STYLE_BAD), 0);
    assert_int_equal(cells_with(lab, "▲", STYLE_STRONG), 2);
    assert_null(strstr(screen_of(lab), "{"));
    set_size(lab, 119, 39);
    assert_hides(lab, "one second of orders");
    assert_non_null(strstr(letters_of_all_pages(lab), "onesecondoforders"));
    close_lab(lab);
    folder_close(&folder);
}

static void watch_scales_its_chart_only_by_what_has_happened(void **)
{
    struct folder folder = folder_open_skeleton();
    struct lab *lab = lab_in_lesson(1);
    set_size(lab, 120, 40);
    assert_hides(lab, "Acknowledged writes at risk");
    next_why(lab, "7");
    type(lab, "[");
    pass_all(lab);
    int top_row = page_find(lab, "Acknowledged writes at risk").row + 2;
    assert_non_null(strstr(page_row(lab, top_row), " 6,000"));
    const uint64_t result_ns = now_ns(lab);
    type(lab, "<");
    pass_all(lab);
    assert_int_equal(now_ns(lab), result_ns - 5 * SECOND_NS);
    assert_shows(lab, "Acknowledged writes at risk");
    assert_hides(lab, "  orders only in memory"); /* Why's heading may give the answer away. */
    top_row = page_find(lab, "Acknowledged writes at risk").row + 2;
    assert_non_null(strstr(page_row(lab, top_row), " 4,000"));
    assert_hides(lab, "one second of orders");
    close_lab(lab);
    folder_close(&folder);
}

static void watch_and_why_each_use_their_own_chart_line(void **)
{
    struct lab *lab = lab_in_lesson(1);
    set_size(lab, 120, 40);
    next_why(lab, "7");
    assert_non_null(strstr(letters_of_all_pages(lab), "Ordersthatapowercutwouldlose"));
    type(lab, "[");
    pass_all(lab);
    assert_shows(lab, "Orders at risk");
    close_lab(lab);
}

static void a_collision_has_its_minor_steps_and_times_in_the_detail(void **)
{
    struct lab *lab = lab_in_lesson(19);
    next_why(lab, "7");
    assert_shows(lab, "request A");
    assert_shows(lab, "COMMIT  × overwrites A's update");
    assert_hides(lab, "INSERT INTO issued");
    assert_hides(lab, "0.0");
    assert_hides(lab, "Next example");
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "INSERT INTO issued");
    assert_shows(lab, "0.0");
    assert_shows(lab, "Next example (2 of");
    press(lab, KEY_CODE_RIGHT);
    assert_shows(lab, "Next example (3 of");
    press(lab, KEY_CODE_UP);
    assert_shows(lab, "UPDATE coupons SET stock = 99"); /* The first page keeps its example. */
    close_lab(lab);
}

static void a_preview_skips_the_setup_in_every_loop(void **)
{
    struct lab *lab = lab_in_lesson(9);
    next_why(lab, "7");
    next_why(lab, "7");
    press(lab, KEY_CODE_ENTER);
    for (int i = 0; i < 20; i++) {
        pass(lab, 500 * MS_NS);
        assert_in_range(now_ns(lab), 6 * SECOND_NS, 14 * SECOND_NS);
        assert_hides(lab, "more connecting");
    }
    close_lab(lab);
}

static void a_caption_shows_the_same_count_as_the_picture(void **)
{
    struct lab *lab = lab_in_lesson(19);
    char caption[PROSE_BYTES];
    next_why(lab, "7");
    /* A snapshot that is older than the world has other counts. */
    for (uint32_t i = 0; i < lab->model.look.code.fact_count; i++)
        lab->model.look.code.facts[i].value = 157;
    prose_format_live(&TEXT(caption), &lab->model, "{issued.rows} {coupons.sum}");
    assert_string_equal(caption, "157 157");
    close_lab(lab);
}

static void a_rate_that_only_stops_the_load_is_not_offered(void **)
{
    struct lab *lab = lab_in_lesson(23);
    next_why(lab, "7");
    next_why(lab, "7");
    type(lab, "e");
    assert_string_equal(values_of(&lab->model)->settings[0].original, "100/s");
    close_lab(lab);
}

static void custom_values_appear_beside_the_lesson(void **)
{
    struct lab *lab = lab_in_lesson(3);
    const struct values *values = values_of(&lab->model);
    next_why(lab, "1000");
    next_why(lab, "1000");
    type(lab, "e300/s");
    press(lab, KEY_CODE_DOWN);
    type(lab, "2s");
    assert_shows(lab, "lesson: 1600ms");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "rate=300/s fsync=2s");
    assert_shows(lab, "3,941");
    assert_in_range(values->runs[0].result.number, 1, 2000);
    type(lab, "soon");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "`soon`");
    assert_int_equal(values->count, 1);
    send_key(lab, (struct key[]){action_key(&(struct action){.label = "Ctrl-X"})});
    assert_string_equal(values->settings[1].field.text, "1600ms");

    assert_false(values_run(&lab->model, "set orders raet=300/s"));
    assert_non_null(strstr(lab->model.message, "did you mean `rate`"));
    assert_false(values_run(&lab->model, "kill cache"));
    assert_non_null(strstr(lab->model.message, "`kill` does not set a value"));
    close_lab(lab);
}

static void custom_values_appear_beside_a_numeric_guess(void **)
{
    struct lab *lab = lab_in_lesson(1);
    next_why(lab, "1000");
    next_why(lab, "1000");
    type(lab, "e300");
    set_size(lab, 80, 24);
    assert_shows(lab, "\"3600 1 300 100 60 10000\""); /* A long value is shown whole. */

    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, " 0 orders");
    assert_shows(lab, "1,000 orders");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_callouts_all_cases_are_shown_and_charts_are_on_detail_pages),
        cmocka_unit_test(a_chart_with_a_limit_is_on_a_large_first_page),
        cmocka_unit_test(watch_and_why_each_use_their_own_chart_line),
        cmocka_unit_test(watch_scales_its_chart_only_by_what_has_happened),
        cmocka_unit_test(a_collision_has_its_minor_steps_and_times_in_the_detail),
        cmocka_unit_test(a_rate_that_only_stops_the_load_is_not_offered),
        cmocka_unit_test(custom_values_appear_beside_the_lesson),
        cmocka_unit_test(a_caption_shows_the_same_count_as_the_picture),
        cmocka_unit_test(a_preview_skips_the_setup_in_every_loop),
        cmocka_unit_test(custom_values_appear_beside_a_numeric_guess),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
