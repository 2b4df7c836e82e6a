/*
 * Tests that Home and two lessons can be used with taps alone. test_nothing_cut checks the tap
 * targets of all lessons.
 */
/* Tier: ci, costly, slow. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/course/experiment/experiment.h"

static void finish_by_taps(uint32_t number)
{
    struct lab *lab = page_open(LANGUAGE_EN, PHONE_COLUMNS, PHONE_ROWS);
    const struct flow *flow = flow_of(&lab->model);
    uint32_t lesson = lesson_numbered(lab, number);
    tap(lab, phone_show_step(lab, lesson));
    assert_int_equal(flow_lesson_index(&lab->model), lesson);
    for (int taps = 0; flow->step == STEP_TRY && taps < 3 * EXPERIMENT_STOPS; taps++) {
        bool has_challenge = explore_get_state(&lab->model)->stepper &&
                             stepper_has_challenge(explore_get_state(&lab->model));
        tap(lab, spot_key(has_challenge ? "h" : "Enter"));
        if (has_challenge)
            wait_for_result(lab);
        finish_skip(lab);
        page_assert_nothing_cut(lab);
    }
    assert_int_equal(flow->step, STEP_PREDICT);
    for (int taps = 0; flow->step < STEP_VARY && taps < 30; taps++) {
        scroll_to(lab, spot_key("Enter"));
        tap(lab, spot_key("Enter"));
        while (flow->step == STEP_WATCH && update_work(&lab->model))
            ;
    }
    assert_int_equal(flow->step, STEP_VARY);
    assert_fix_rows_can_be_tapped(lab);
    struct key first_row = page_find(lab, "No change");
    int row = first_row.row;
    while (!spot_is(canvas_spot_at(&lab->canvas, row, first_row.column), choice_list_make_spot(2)))
        assert_true(++row < lab->canvas.rows);
    page_click(lab, row, first_row.column);
    assert_true(trial_has_result(&fix_of(&lab->model)->table->trials[2]));
    tap(lab, spot_key("]"));
    assert_int_equal(flow->step, STEP_WORK);
    tap(lab, spot_key("Esc"));
    assert_ptr_equal(lab->model.screen, PLACE_HOME);
    close_lab(lab);
}

static void lessons_are_finished_without_typing(void **)
{
    finish_by_taps(1);
    finish_by_taps(19);
}

static void paging_through_home_shows_every_lesson(void **)
{
    for (int i = 0; i < 2 * 12; i++) {
        struct lab *lab =
            page_open((enum language)(i % LANGUAGES), PHONE_COLUMNS, PHONE_ROWS + i / 2);
        const struct home *home = home_of(&lab->model);
        page_assert_nothing_cut(lab);
        assert_target(lab, spot_key("L"));
        assert_target(lab, spot_key("Tab"));
        for (uint32_t lesson = 0; lesson < home->lesson_count; lesson++) {
            phone_show_step(lab, lesson);
            tap(lab, spot_key("Esc"));
        }
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lessons_are_finished_without_typing),
        cmocka_unit_test(paging_through_home_shows_every_lesson),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
