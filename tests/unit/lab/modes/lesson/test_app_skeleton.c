/*
 * Tests that the lesson created by `outage new lesson`, which is the first that an author plays,
 * runs from the first key to the last page without any error.
 */
#include "tests/unit/fixtures/flow_steps.h"
#include "lab/app/commands/command.h"

/* Asserts that no line of the lesson's files is reported as invalid and no command is rejected. */
static void assert_no_error(struct lab *lab)
{
    if (strstr(lab->model.message, ".lab:") || strstr(lab->model.message, ".md:"))
        fail_msg("step %d: %s", (int)flow_of(&lab->model)->step, lab->model.message);
    assert_string_equal(lab->model.message, "");
}

static void play_lesson(enum language language)
{
    struct lab *lab = open_lab(language);
    open_first(lab);
    pass(lab, 5 * SECOND_NS);
    for (enum lesson_step step = STEP_PREDICT; step <= STEP_WORK; step++) {
        to_step(lab, step);
        assert_no_error(lab);
    }
    enter(lab);
    assert_int_equal(lab->model.screen, PLACE_HOME);
    assert_true(home_of(&lab->model)->done[0]);
    close_lab(lab);
}

static void the_skeleton_is_played_to_its_end(void **)
{
    struct folder folder = folder_open_skeleton();
    play_lesson(LANGUAGE_EN);
    play_lesson(LANGUAGE_KO);
    folder_close(&folder);
}

/* While a guess is open, the output of the world's own lines is suppressed, but the run
 * continues. */
static void a_worlds_own_lines_neither_reveal_the_answer_nor_stop_the_run(void **)
{
    struct folder folder = folder_open();
    folder_change(&folder, "world.lab", "at 10s power-cut",
                  "run 2s\nprint cache.keys\nreport ledger\ntell cache DBSIZE\n"
                  "expect cache.keys > 900\nrun until cache.keys > 2000 max 9s\n"
                  "at 10s power-cut");
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_first(lab);
    pass(lab, 6 * SECOND_NS);
    assert_no_error(lab);
    assert_true(now_ns(lab) > 5 * SECOND_NS);
    assert_string_equal(lab->model.answer, "");
    assert_false(model_command(&lab->model, "print cache.keys"));
    assert_shows(lab, "`cache.keys` is hidden until you submit your guess");
    close_lab(lab);
    folder_close(&folder);
}

/* A question may ask how much a metric grew since the world's mark, even if no line of the world
 * uses that form. */
static void an_answer_counts_from_the_mark(void **)
{
    struct folder folder = folder_open();
    folder_change(&folder, "world.lab", "run until orders.unreachable == 0",
                  "mark dark\nrun until orders.unreachable == 0");
    folder_change(&folder, "en.md", "answer lost = orders.acked_lost within 10%",
                  "answer lost = world.time.since within 10%");
    folder_change(&folder, "en.md", "unit=orders", "unit=s");
    struct lab *lab = open_lab(LANGUAGE_EN);
    to_step(lab, STEP_EXPLAIN);
    assert_true(flow_of(&lab->model)->counted_known[0]);
    assert_in_range(flow_of(&lab->model)->counted[0].number, 1, 4);

    close_lab(lab);
    folder_close(&folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_skeleton_is_played_to_its_end),
        cmocka_unit_test(an_answer_counts_from_the_mark),
        cmocka_unit_test(a_worlds_own_lines_neither_reveal_the_answer_nor_stop_the_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
