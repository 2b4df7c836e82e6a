/* What misleads somebody who sees the live screen for the first time: a hidden number shown as 0,
 * vitals that contradict the picture, building that looks like a fault, a slow second digit. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/figures.h"
#include "lab/course/lesson/run.h"

static struct lab *asked(uint32_t lesson, uint32_t act)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    flow_open(&lab->model, lesson_numbered(lab, lesson));
    while (flow_of(&lab->model)->act != act || lab->model.asking != FIELD_GUESS) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "a" : "1");
        press(lab, KEY_CODE_ENTER);
        if (flow_of(&lab->model)->step == STEP_WATCH)
            pass_all(lab);
    }
    pass_all(lab); /* up to the fault */
    return lab;
}

static void guess(struct lab *lab, const char *words)
{
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
}

static void pause_at(struct lab *lab, uint64_t ms)
{
    while (now_ns(lab) < ms * MS_NS && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    type(lab, " ");
}

static void assert_says(struct lab *lab, const char *before, const char *metric, uint64_t per,
                        const char *after)
{
    char words[160] = "";
    struct text text = TEXT(words);
    struct value value;
    assert_int_equal(lesson_place(lab->model.session, metric, &value), TOLD_KNOWN);
    assert_true(value.number > 0);
    text_add(&text, before);
    figures_add_count(&text, &lab->model, value.number / (int64_t)per);
    text_add(&text, after);
    assert_shows(lab, words);
}

static void a_hidden_rate_is_no_zero(void **state)
{
    (void)state;
    struct lab *lab = asked(6, 1);
    assert_shows(lab, "CAPACITY  ?");
    assert_hides(lab, "0/s");
    assert_hides(lab, "nobody asks");
    close_lab(lab);
}

static void vitals_follow_the_workers_when_nobody_asks(void **state)
{
    (void)state;
    struct lab *lab = asked(13, 1);
    assert_hides(lab, "nobody asks");
    guess(lab, "70");
    pause_at(lab, 46000);
    assert_says(lab, "LOST  none; ", "orders.done_twice", 1, " twice");
    assert_says(lab, "LATENCY  oldest ", "mail.oldest", SECOND_NS, " s");
    assert_shows(lab, "CAPACITY  200/s done");
    close_lab(lab);
}

static void partitions_without_a_worker_keep_what_waits(void **state)
{
    (void)state;
    struct lab *lab = asked(13, 2);
    guess(lab, "70");
    pause_at(lab, 49000); /* another group catches up, too */
    assert_says(lab, " ms, ", "mail-2.lag", 1, " wait");
    type(lab, " ");
    pause_at(lab, 76500);
    assert_shows(lab, "3 partitions, no worker");
    close_lab(lab);
}

static void nothing_is_on_the_line_before_the_first_sync(void **state)
{
    (void)state;
    struct lab *lab = asked(4, 0);
    guess(lab, "70");
    pause_at(lab, 1);
    assert_true(drive_rewind(&lab->model, 90 * MS_NS));
    model_look(&lab->model);
    assert_shows(lab, "the first sync");
    assert_true(look_figure(&lab->model.look, "copy.writes_behind")->value.number > 50);
    close_lab(lab);
}

static void a_choice_about_a_number_stands_on_the_bar(void **state)
{
    (void)state;
    struct lab *lab = asked(10, 1);
    guess(lab, "b");
    assert_shows(lab, "guess: About 70 % │");
    assert_hides(lab, "About 30 %");
    pass_all(lab);
    assert_shows(lab, "it was: About 30 %");
    close_lab(lab);
}

static void a_balancer_is_added_without_a_fault(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "s05");
    pass(lab, SECOND_NS);
    type(lab, "ab");
    pass(lab, 2 * SECOND_NS);
    type(lab, " ");
    assert_hides(lab, "killed");
    assert_shows(lab, "LOST  0 requests");
    assert_shows(lab, "x remove  0 undo  9 start over");
    assert_shows(lab, "s save");
    assert_true(look_figure(&lab->model.look, "lb.requests")->value.number > 300);
    close_lab(lab);
}

static struct lab *plug_pulled_by_a_digit(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "1");
    lab->model.screen->listener->time(&lab->model, 2 * SECOND_NS);
    assert_ptr_equal(lab->model.asking, FIELD_GUESS);
    return lab;
}

static void a_slow_second_digit_locks_no_guess(void **state)
{
    (void)state;
    struct lab *lab = plug_pulled_by_a_digit();
    guess(lab, "2");
    assert_false(flow_of(&lab->model)->locked[0]);
    assert_shows(lab, "lesson 12");
    type(lab, "o");
    assert_int_equal(flow_of(&lab->model)->lesson->number, 12);
    close_lab(lab);

    lab = plug_pulled_by_a_digit();
    guess(lab, "2");
    press(lab, KEY_CODE_ENTER);
    assert_true(flow_of(&lab->model)->locked[0]);
    close_lab(lab);

    lab = plug_pulled_by_a_digit();
    guess(lab, "20");
    assert_true(flow_of(&lab->model)->locked[0]);
    pass_all(lab); /* its run ends in the instant in which Redis is back */
    assert_shows(lab, "reconnects");
    assert_hides(lab, "gets no OK");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hidden_rate_is_no_zero),
        cmocka_unit_test(vitals_follow_the_workers_when_nobody_asks),
        cmocka_unit_test(partitions_without_a_worker_keep_what_waits),
        cmocka_unit_test(nothing_is_on_the_line_before_the_first_sync),
        cmocka_unit_test(a_choice_about_a_number_stands_on_the_bar),
        cmocka_unit_test(a_balancer_is_added_without_a_fault),
        cmocka_unit_test(a_slow_second_digit_locks_no_guess),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
