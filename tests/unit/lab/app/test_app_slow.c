/* Slow motion through a fault. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/clock/slow.h"
#include "lab/app/commands/command.h"

/* A power cut at 10 s in the sandbox, and five seconds after it. */
static struct lab *after_a_cut(enum language language)
{
    struct lab *lab = open_lab(language);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "run 10s"));
    pass_all(lab);
    assert_true(model_command(&lab->model, "power-cut redis-1"));
    assert_true(model_command(&lab->model, "run 5s"));
    pass_all(lab);
    assert_int_equal(now_ns(lab), 15 * SECOND_NS);
    return lab;
}

static void without_a_fault_it_says_what_to_do(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "run 2s"));
    pass_all(lab);
    type(lab, "v");
    assert_int_equal(now_ns(lab), 2 * SECOND_NS);
    assert_shows(lab, "no fault to replay");
    close_lab(lab);
}

static void from_one_second_before_to_a_hundredth_and_back(void **state)
{
    (void)state;
    struct lab *lab = after_a_cut(LANGUAGE_EN);
    uint64_t digest = session_variant(lab->model.session, 0)->world->events, wall_ns = 0;
    type(lab, ",");
    assert_int_equal(now_ns(lab), 9 * SECOND_NS);
    assert_string_equal(lab->model.last_command, "rewind 00:09.000");
    assert_shows(lab, "0.2× speed");
    int slowest = lab->model.drive.speed;
    while (now_ns(lab) < 12 * SECOND_NS) {
        pass(lab, FRAME_NS);
        wall_ns += FRAME_NS;
        uint64_t now = now_ns(lab);
        uint64_t away_ns = now < 10 * SECOND_NS ? 10 * SECOND_NS - now : now - 10 * SECOND_NS;
        if (lab->model.drive.speed < slowest)
            slowest = lab->model.drive.speed;
        if (away_ns < 9 * MS_NS)
            assert_int_equal(drive_speed(&lab->model.drive), 10);
        if (away_ns > 200 * MS_NS)
            assert_true(drive_speed(&lab->model.drive) >= 200);
    }
    assert_int_equal(slowest, SPEED_SLOWEST);
    assert_true(wall_ns > 10 * SECOND_NS && wall_ns < 25 * SECOND_NS);
    assert_int_equal(lab->model.drive.speed, SPEED_ONE);
    assert_true(lab->model.drive.playing);
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    while (now_ns(lab) < 15 * SECOND_NS) {
        type(lab, " ");
        pass(lab, FRAME_NS);
        type(lab, " ");
    }
    drive_rewind(&lab->model, 15 * SECOND_NS);
    assert_int_equal(session_variant(lab->model.session, 0)->world->events, digest);
    close_lab(lab);
}

static void a_speed_by_hand_ends_it(void **state)
{
    (void)state;
    struct lab *lab = after_a_cut(LANGUAGE_KO);
    type(lab, ",");
    assert_shows(lab, "0.2배속");
    type(lab, "+");
    assert_hides(lab, "0.2배속");
    assert_int_not_equal(lab->model.drive.slow, SLOW_FAULT);
    pass(lab, 4 * SECOND_NS);
    assert_true(now_ns(lab) > 10 * SECOND_NS);
    close_lab(lab);
}

/* News at x0.5 are seen at that speed, or at one that is chosen meanwhile, for a second of theirs.
 */
static void slow_by_hand_comes_back_a_second_after_the_news(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    assert_true(model_command(&lab->model, "run 2s"));
    pass_all(lab);
    type(lab, "-");
    assert_int_equal(drive_speed(&lab->model.drive), 500);
    assert_true(model_command(&lab->model, "kill cache"));
    type(lab, " ");
    pass(lab, SECOND_NS);
    assert_int_equal(drive_speed(&lab->model.drive), 500);
    type(lab, "-");
    pass(lab, SECOND_NS);
    assert_int_equal(drive_speed(&lab->model.drive), 200);
    assert_true(now_ns(lab) < 3 * SECOND_NS);
    while (now_ns(lab) < 3 * SECOND_NS)
        pass(lab, FRAME_NS);
    assert_int_equal(lab->model.drive.speed, SPEED_ONE);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_a_fault_it_says_what_to_do),
        cmocka_unit_test(from_one_second_before_to_a_hundredth_and_back),
        cmocka_unit_test(a_speed_by_hand_ends_it),
        cmocka_unit_test(slow_by_hand_comes_back_a_second_after_the_news),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
