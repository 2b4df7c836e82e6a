/* The steps behind Watch, played by keys: Explain, Vary, and the way back. */
#include "tests/unit/fixtures/lab_fixture.h"

enum { PLUG, SAVE_POINT, LOG, COPY, REFEREES, SLOTS }; /* places on the home screen */

static struct lab *open_at(uint32_t lesson, int rows, int columns)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
    flow_open(&lab->model, lesson_numbered(lab, lesson + 1));
    return lab;
}

static void guess(struct lab *lab, const char *words)
{
    for (int i = 0; i < 10 && lab->model.asking != FIELD_GUESS; i++)
        press(lab, KEY_CODE_ENTER);
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
}

/* Returns the frames that it took. */
static unsigned run_to(struct lab *lab, uint64_t ms)
{
    unsigned frames = 0;
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    for (; now_ns(lab) < ms * MS_NS && drive_moving(&lab->model.drive); frames++)
        pass(lab, FRAME_NS);
    if (drive_moving(&lab->model.drive))
        type(lab, " ");
    return frames;
}

static void vary_is_fast_up_to_the_fault_and_slow_around_it(void **state)
{
    (void)state;
    struct lab *lab = open_at(PLUG, 24, 80);
    guess(lab, "1");
    flow_step(&lab->model, STEP_VARY);
    type(lab, "1");
    assert_in_range(run_to(lab, 41300) * FRAME_NS, SECOND_NS, 3 * SECOND_NS);
    assert_shows(lab, "holds so far");
    assert_in_range(run_to(lab, 43300) * FRAME_NS, 1800 * MS_NS, 2200 * MS_NS);
    assert_shows(lab, "NO POWER");
    assert_shows(lab, "now counting");
    assert_shows(lab, "not known yet"); /* nobody has judged the writes: that is no success */
    run_to(lab, 60000);
    assert_shows(lab, "Passed.");
    assert_shows(lab, "LOST  322 orders");
    close_lab(lab);
}

static void a_change_that_answers_nobody_looks_like_an_outage(void **state)
{
    (void)state;
    struct lab *lab = open_at(LOG, 24, 80);
    guess(lab, "1");
    guess(lab, "a");
    flow_step(&lab->model, STEP_VARY);
    type(lab, "1"); /* appendfsync=always on a slow disk */
    run_to(lab, 10000);
    assert_shows(lab, "gets no OK");
    assert_shows(lab, "CAPACITY  0 of 1,000/s");
    assert_hides(lab, "empty"); /* the disk has what the app gave up on */
    close_lab(lab);
}

static void a_dark_zone_shows_who_is_left(void **state)
{
    (void)state;
    struct lab *lab = open_at(REFEREES, 40, 120);
    guess(lab, "1");
    pass_all(lab);
    press(lab, KEY_CODE_ENTER);
    guess(lab, "1");
    flow_step(&lab->model, STEP_VARY);
    assert_shows(lab, "zone c");
    assert_hides(lab, "majority");
    type(lab, "12"); /* two more Sentinels */
    run_to(lab, 42000);
    assert_shows(lab, "red NO POWER");
    assert_shows(lab, "3 of 5 Sentinels run: a majority");
    type(lab, "0");
    run_to(lab, 42000);
    assert_shows(lab, "2 of 4 Sentinels run: no majority");
    close_lab(lab);
}

static void two_cases_have_a_curve_each_on_one_scale(void **state)
{
    (void)state;
    struct lab *lab = open_at(LOG, 40, 120);
    guess(lab, "1000");
    guess(lab, "a");
    pass_all(lab);
    type(lab, "{orders.acked} `as typed`");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "you wrote  {orders.acked} `as typed`");
    assert_shows(lab, "scale to 3,941");
    assert_hides(lab, "scale to 1,480");
    assert_shows(lab, "30.5 s  redis-1: lost power");
    assert_shows(lab, "30.5 s  cache: killed");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "kernel cache"); /* the picture, above the text */
    close_lab(lab);
}

static void escape_from_the_next_question_leads_to_the_explanation(void **state)
{
    (void)state;
    struct lab *lab = open_at(COPY, 24, 80);
    guess(lab, "0");
    pass_all(lab);
    for (int i = 0; i < 10 && flow_of(&lab->model)->act == 0; i++)
        press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "FLUSHALL");
    press(lab, KEY_CODE_ESCAPE);
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_shows(lab, "counted  50 orders");
    close_lab(lab);
}

/* Who is right was decided by the first run; what is watched again has no winner before its end. */
static void a_run_that_is_watched_again_counts_again(void **state)
{
    (void)state;
    struct lab *lab = open_at(PLUG, 24, 80);
    guess(lab, "0");
    pass_all(lab);
    assert_shows(lab, "you were right");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "9");
    run_to(lab, 20000);
    assert_shows(lab, "orders there now");
    assert_hides(lab, "you were right");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(vary_is_fast_up_to_the_fault_and_slow_around_it),
        cmocka_unit_test(a_change_that_answers_nobody_looks_like_an_outage),
        cmocka_unit_test(a_dark_zone_shows_who_is_left),
        cmocka_unit_test(two_cases_have_a_curve_each_on_one_scale),
        cmocka_unit_test(escape_from_the_next_question_leads_to_the_explanation),
        cmocka_unit_test(a_run_that_is_watched_again_counts_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
