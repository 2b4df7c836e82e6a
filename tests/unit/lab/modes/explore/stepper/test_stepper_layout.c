/* Tests how the stepper draws its requests, its table and its buttons at several sizes. */
#include "tests/unit/fixtures/tiny_race.h"

#define TRANSACTION                                                                                \
    "begin; balance = select t 1 for update; if balance > 0 update t 1 = balance - 1 where value " \
    "> 0; commit"
#define EIGHT_LINES "c = 1; d = 2; e = 3; f = 4; g = 5; h = 6; i = 7; j = 8"
#define FIVE_ROWS                                                                                  \
    RACE_VERSIONS "value locked \"Locked\" route a \"" TRANSACTION "\"\n"                          \
                  "value eight \"Eight\" route a \"" EIGHT_LINES "\"\n" RACE_BROKEN_ROW

typedef void draw_function(const struct model *model, struct canvas *canvas, struct rect area);

static void draw_requests(const struct model *model, struct canvas *canvas, struct rect area)
{
    stepper_draw_requests(model, canvas, area, NULL);
}

static void draw_alone(draw_function *draw, int columns, int rows)
{
    canvas_clear(&tiny.lab->canvas);
    draw(tiny.model, &tiny.lab->canvas, (struct rect){0, 0, rows, columns});
}

static const char *outline(draw_function *draw, int rows)
{
    draw_alone(draw, tiny.model->columns - 2, rows);
    tiny_append_outline(&TEXT_CLEARED(tiny.text), &tiny.lab->canvas, rows);
    return tiny.text;
}

static const char *format(draw_function *draw, int columns, int rows)
{
    struct text text = TEXT_CLEARED(tiny.text);
    char line[2048];
    draw_alone(draw, columns, rows);
    for (int i = 0; i < rows; i++) {
        canvas_row(&tiny.lab->canvas, i, line, sizeof line);
        text_printf(&text, "%s\n", line);
    }

    return tiny.text;
}

static void fill_five_rows(void)
{
    race_set_counts(0, 1000, 1, 1);
    race_set_counts(1, 2, 0, 0);
    race_set_counts(2, 6, 0, 2)->needs_only_retry = true;
    race_stop_at_limit(race_set_counts(3, 20000, 0, 0));
    race_fail_search(race_set_counts(4, 1, 0, 0));
}

static void a_terminal_shows_both_requests_above_the_table(void **)
{
    race_open(FIVE_ROWS RACE_CRASH, "code=locked order=AABB");
    fill_five_rows();
    tiny_assert_screen("stepper-80x24");
}

static void a_large_screen_has_the_shared_data_in_the_middle(void **)
{
    race_open(RACE_VERSIONS "measure t.rows \"rows\"\n", "order=ABAB", .columns = 120, .rows = 40,
              .language = LANGUAGE_KO);
    race_set_counts(0, 6, 4, 0);
    tiny_assert_screen("stepper-120x40-ko");
    tiny_send_keys("R a a b b");
    page_resize(tiny.lab, 80, 24);
    assert_int_equal(tiny_find_style("1 · stock 98"), STYLE_GOOD);
}

static void a_phone_shows_either_the_requests_or_the_table(void **)
{
    race_open(FIVE_ROWS RACE_CRASH, "code=locked order=AAA", .columns = 44, .rows = 32);
    fill_five_rows();
    tiny_assert_screen("stepper-44x32");
    tiny_send_keys("O");
    tiny_assert_screen("stepper-orders-44x32");
    race_set_counts(2, 6, 0, 2);
    assert_shows(tiny.lab, "Deadlock");
    tiny_send_keys("O");
    assert_shows(tiny.lab, "A: buyer");
    tiny_send_keys("O b");
    assert_shows(tiny.lab, "A: buyer");
    tiny_send_keys("O R");
    assert_shows(tiny.lab, "A: buyer");
    tiny_send_keys("Down");
    assert_hides(tiny.lab, "The search");
    tiny_send_keys("Down");
    assert_shows(tiny.lab, "● Broken");
    page_resize(tiny.lab, 80, 24);
    assert_shows(tiny.lab, "● Broken");
}

static void on_a_phone_a_possible_move_replaces_the_main_button(void **)
{
    race_open(RACE_TWICE("work 1ms; lock m in redis lease=1s; unlock m") RACE_SECOND_TAB
              "action z \"Restart\" set redis appendonly=yes\n",
              .columns = 44, .rows = 30);
    assert_shows(tiny.lab, "Try: On");
    race_play("a");
    assert_hides(tiny.lab, "Try: On");
    race_play("z");
    assert_shows(tiny.lab, "Try: On");
    race_play("a");
    assert_hides(tiny.lab, "Try: On");
    assert_shows(tiny.lab, "A's lease expires");
    tiny_send_keys("O");
    assert_hides(tiny.lab, "A's lease expires");
    page_resize(tiny.lab, 80, 24);
    assert_shows(tiny.lab, "A's lease expires");
    page_resize(tiny.lab, 44, 30);
    stepper_play_execution_order(tiny.model, "ab");
    stepper_advance_autoplay(tiny.explore, SECOND_NS);
    assert_shows(tiny.lab, "Try: On");
}

static void a_short_terminal_gives_up_gaps_and_then_rows(void **)
{
    race_open(FIVE_ROWS, "code=eight", .rows = 30);
    assert_string_equal(outline(stepper_draw, 25), "YI.Acdefghij.R.C.EPALEB.E");
    assert_string_equal(outline(stepper_draw, 24), "YI.Acdefghij.R.C.EPALEBE");
    assert_string_equal(outline(stepper_draw, 23), "YIAcdefghij.R.C.EPALEBE");
    assert_string_equal(outline(stepper_draw, 22), "YIAcdefghij.RC.EPALEBE");
    assert_string_equal(outline(stepper_draw, 19), "YIAcdefghi.RC.ELEBE");
    assert_string_equal(outline(stepper_draw, 15), "YIAcdef.RC.2LEE");
    fill_five_rows();
    assert_int_equal(tiny_find_row("The search"), tiny_find_row("○ Broken") + 1);
    assert_int_equal(tiny_find_style("The search"), STYLE_WARN);
}

static void a_challenge_has_only_the_requests(void **)
{
    race_open(RACE_VERSIONS RACE_TOUR, .starts_tour = true);
    tiny_send_keys("Enter");
    assert_string_equal(outline(stepper_draw, 14), "C..sAnU.R....h");
    assert_int_equal(tiny_find_column("h  Hint"), 2);
    page_click_on(tiny.lab, "Run B's next line");
    page_click_on(tiny.lab, "Run A's next line");
    assert_string_equal(tiny.explore->position.order, "ba");
    race_open(RACE_PLAIN);
    assert_string_equal(outline(stepper_draw, 14), "YI.trnU.R.ET.e");
}

static void the_table_stays_beside_the_editor(void **)
{
    race_open(FIVE_ROWS);
    tiny_send_keys("e");
    assert_int_equal(tiny_find_row("↓3"), 20);
    assert_int_equal(tiny_find_row("Edit the code"), 2);
    page_resize(tiny.lab, 120, 40);
    assert_int_equal(tiny_find_row("Every order"), 22);
    page_resize(tiny.lab, 44, 30);
    assert_int_equal(tiny_find_row("● Plain"), 4);
    assert_int_equal(tiny_find_row("Edit the code"), 6);
}

static void a_box_scrolls_to_keep_the_next_line_in_its_middle(void **)
{
    race_open(RACE_TWICE(EIGHT_LINES));
    race_play("aaa");
    assert_string_equal(outline(draw_requests, 5), "refg.");
    assert_text_has(format(draw_requests, 78, 5), "┃");
    race_play("aaaaa");
    assert_string_equal(outline(draw_requests, 5), "rhijf");
}

static void stacked_boxes_share_the_rows(void **)
{
    race_open(RACE_OF(EIGHT_LINES, "select t 1"), .columns = 44, .rows = 30);
    assert_int_equal(stepper_measure_requests_height(tiny.model, &tiny.lab->canvas, 59),
                     1 + 10 + 3);
    assert_int_equal(stepper_measure_requests_height(tiny.model, &tiny.lab->canvas, 60), 1 + 10);
    assert_string_equal(outline(draw_requests, 15), "trcdefghij.rS..");
    assert_string_equal(outline(draw_requests, 11), "trcdefg.rS.");
    assert_string_equal(outline(draw_requests, 7), "trc.rS.");
    assert_string_equal(outline(draw_requests, 6), "rc.rS.");
    assert_string_equal(outline(draw_requests, 5), "rcde.");
    assert_string_equal(outline(draw_requests, 2), "..");
}

static void the_middle_box_needs_room_and_short_names(void **)
{
    race_open(RACE_OF("get redis abcdefghij; get redis b", "get redis c"), .columns = 120,
              .rows = 40);
    assert_int_equal(stepper_measure_requests_height(tiny.model, &tiny.lab->canvas, 96), 2 + 2 * 3);
    assert_int_equal(stepper_measure_requests_height(tiny.model, &tiny.lab->canvas, 95), 1 + 4 + 2);
    assert_int_equal(tiny_find_row("Redis c"), tiny_find_row("Redis b") + 2);
    assert_string_equal(outline(draw_requests, 10), "rRGGRn.Rn.");
    assert_string_equal(outline(draw_requests, 5), "rGG..");
    page_resize(tiny.lab, 119, 40);
    assert_shows(tiny.lab, "null · Redis b");
    race_open(RACE_OF("get redis abcdefghijk", "get redis b"), .columns = 120, .rows = 40);
    assert_shows(tiny.lab, "null · Redis b");
    race_open(RACE_TWICE("return"), .columns = 120, .rows = 40);
    assert_shows(tiny.lab, "╮  ╭");
}

static void sql_wraps_before_a_clause_and_leaves_room_for_its_result(void **)
{
    race_open(RACE_OF("n = select t 1; if n > 10 abcdefghijklmnop = n + 1000000", "return"));
    race_play("a");
    assert_text_has(format(draw_requests, 37, 12), "n = SELECT value FROM t  n = 100│");
    assert_text_has(format(draw_requests, 36, 12), "n = SELECT value FROM t     100│");
    assert_text_has(tiny.text, "if (n > 10)  ");
    assert_text_has(format(draw_requests, 34, 12), "n = SELECT value FROM t   100│");
    assert_text_has(format(draw_requests, 33, 12), "│     FROM t             n = 100│");
    assert_text_has(format(draw_requests, 20, 16), "n = SELECT     │");
    assert_text_has(tiny.text, "│     abcdefghijklm│\n│     nop");
}

static void dots_move_closer_and_then_stand_for_several_orders(void **)
{
    race_open(RACE_PLAIN);
    /* In 47 columns, 10 are left for the dots. */
    race_set_counts(0, 5, 1, 0);
    assert_text_has(format(stepper_draw_table, 47, 2), "5  ● ● ● ● ×  ");
    race_set_counts(0, 10, 1, 0);
    assert_text_has(format(stepper_draw_table, 47, 2), "10  ●●●●●●●●●×  ");
    race_set_counts(0, 16, 8, 0);
    assert_text_has(format(stepper_draw_table, 47, 2), "16  ●●●●××××  ");
    assert_text_lacks(format(stepper_draw_table, 42, 2), "×");
    assert_int_equal(tiny_find_style("● ●"), STYLE_GOOD);
    struct order_counts *counts = race_set_counts(0, 50, 0, 0);
    counts->verdict = RACE_INCONCLUSIVE;
    counts->scope.gaps[RACE_GAP_RANDOM].is_found = true;
    assert_int_equal(tiny_find_style("●●"), STYLE_MUTED);
    race_set_counts(0, 50, 1, 0)->is_complete = false;
    assert_int_equal(tiny_find_style("●●"), STYLE_MUTED);
    race_fail_search(race_set_counts(0, 50, 0, 0));
    assert_hides(tiny.lab, "Incomplete");
}

static void a_phone_keeps_its_buttons_at_the_bottom(void **)
{
    race_open(FIVE_ROWS, .columns = 44, .rows = 40);
    assert_int_equal(tiny_find_row("Run A's line"), 35);
    assert_int_equal(tiny_find_row("Try: Atomic"), 38);
    tiny.explore->experiment->controls[0].values[1].label.in[0] =
        "One atomic statement that needs no lock at all";
    page_click(tiny.lab, 38, 37); /* This is the gap before the menu's button. */
    assert_string_equal(tiny_plan(), "");
    tiny_send_keys("Down Down Down");
    assert_string_equal(outline(stepper_draw, 17), "YnI.Acd.rc..R..T.");
}

static void each_button_is_as_wide_as_the_box_of_its_request(void **)
{
    race_open(RACE_PLAIN, .columns = 120, .rows = 40);
    const int row = tiny_find_row("Run A's next line"), corner = tiny_find_column("╮");
    page_click(tiny.lab, row, corner + 1);
    assert_string_equal(tiny.explore->position.order, "");
    page_click(tiny.lab, row, corner);
    assert_string_equal(tiny.explore->position.order, "a");
    assert_hides(tiny.lab, "another row");
}

static void only_a_line_with_a_result_or_a_condition_leaves_room_for_it(void **)
{
    race_open(RACE_OF("commit_count = 1; if 1 == 2 return", "begin; update t 1 = 1; commit"));
    assert_text_has(format(draw_requests, 29, 16), "if (1 == 2) return ");
    assert_text_lacks(format(draw_requests, 28, 16), "if (1 == 2) return");
    assert_text_has(format(draw_requests, 16, 24), "COMMIT");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_terminal_shows_both_requests_above_the_table),
        cmocka_unit_test(a_large_screen_has_the_shared_data_in_the_middle),
        cmocka_unit_test(a_phone_shows_either_the_requests_or_the_table),
        cmocka_unit_test(on_a_phone_a_possible_move_replaces_the_main_button),
        cmocka_unit_test(a_short_terminal_gives_up_gaps_and_then_rows),
        cmocka_unit_test(a_challenge_has_only_the_requests),
        cmocka_unit_test(the_table_stays_beside_the_editor),
        cmocka_unit_test(a_box_scrolls_to_keep_the_next_line_in_its_middle),
        cmocka_unit_test(stacked_boxes_share_the_rows),
        cmocka_unit_test(the_middle_box_needs_room_and_short_names),
        cmocka_unit_test(sql_wraps_before_a_clause_and_leaves_room_for_its_result),
        cmocka_unit_test(dots_move_closer_and_then_stand_for_several_orders),
        cmocka_unit_test(a_phone_keeps_its_buttons_at_the_bottom),
        cmocka_unit_test(each_button_is_as_wide_as_the_box_of_its_request),
        cmocka_unit_test(only_a_line_with_a_result_or_a_condition_leaves_room_for_it),
    };
    return tiny_run_tests(tests);
}
