/* Tests large terminals: the recorded metric history, and that screens use the available space. */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/session/snapshot/metric_history.h"

static const char script[] = "machine redis-1\n"
                             "machine app-1\n"
                             "add store cache on redis-1 save=\"\" appendonly=no\n"
                             "add client orders on app-1 to=cache rate=200/s arrival=constant\n"
                             "watch orders.sent\n";

static struct lab *open_world(enum language language, int rows, int columns)
{
    struct lab *lab = open_lab(language);
    assert_true(model_open_script(&lab->model, "orders.lab", script, sizeof script - 1));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
    return lab;
}

static void command(struct lab *lab, const char *line)
{
    if (!model_command(&lab->model, line))
        fail_msg("%s: %s", line, lab->model.message);
    pass_all(lab);
}

static struct track find_track(const struct lab *lab, const char *name, const char *metric)
{
    const struct part *component = look_part(&lab->model.look, name);
    struct track track;
    for (unsigned i = 0; catalog[component->kind]->over_time[i].metric; i++)
        if (strcmp(catalog[component->kind]->over_time[i].metric, metric) == 0 &&
            track_of(&lab->model.look, component, i, &track))
            return track;
    fail_msg("%s.%s is not recorded", name, metric);
    return track;
}

static int64_t value_at(const struct track *track, uint64_t time_ns)
{
    int64_t value;
    assert_true(track_at(track, look_sample_at(track->chart, time_ns), &value));
    return value;
}

static void a_counter_is_shown_as_a_rate(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, 40, 120);
    command(lab, "run 10s");
    struct track acked = find_track(lab, "orders", "acked");
    assert_int_equal(acked.unit, UNIT_PER_SECOND);
    for (uint64_t time_ns = 2 * SECOND_NS; time_ns <= 10 * SECOND_NS; time_ns += SECOND_NS / 2)
        assert_int_equal(value_at(&acked, time_ns), 200);
    assert_int_equal(acked.current, 200);
    struct track keys = find_track(lab, "cache", "keys");
    assert_int_equal(keys.current,
                     look_number(&lab->model.look, look_part(&lab->model.look, "cache"), "keys"));
    close_lab(lab);
}

static void the_screen_shows_what_a_fault_changed(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, 60, 200);
    command(lab, "run 10s");
    assert_hides(lab, " 0/s now");
    command(lab, "kill cache");
    command(lab, "run 3s");
    assert_shows(lab, " 0/s now");
    assert_shows(lab, "DOWN");
    close_lab(lab);
}

/* After a rewind, the history ends at that time. Running on either restores the old future or
 * records a new one. */
static void the_history_follows_a_rewind(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, 60, 200);
    command(lab, "run 10s");
    command(lab, "kill cache");
    command(lab, "run 3s");
    command(lab, "rewind 6s");
    assert_hides(lab, " 0/s now");
    assert_hides(lab, "DOWN");
    struct track acked = find_track(lab, "orders", "acked");
    assert_int_equal(acked.current, 200);
    command(lab, "run 6s");
    assert_shows(lab, " 0/s now");
    command(lab, "rewind 6s");
    command(lab, "pause cache");
    command(lab, "run 3s");
    assert_hides(lab, "DOWN");
    assert_shows(lab, "FROZEN");
    command(lab, "branches");
    press(lab, KEY_CODE_ESCAPE);
    close_lab(lab);
}

static void each_variant_has_its_own_history(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, 60, 200);
    command(lab, "run 10s");
    command(lab, "variant a");
    command(lab, "variant b kill cache");
    command(lab, "run 3s");
    lab->model.twins.large = 1;
    model_look(&lab->model);
    assert_int_equal(find_track(lab, "orders", "acked").current, 200);
    lab->model.twins.large = 2;
    model_look(&lab->model);
    assert_int_equal(find_track(lab, "orders", "acked").current, 0);
    command(lab, "keep a");
    assert_int_equal(find_track(lab, "orders", "acked").current, 200);
    close_lab(lab);
}

/* --- Every size ------------------------------------------------------------------------------- */

/* Returns the longest run of empty rows in the body, as a percentage of the body. */
static int empty_rows_percent(struct lab *lab)
{
    int longest = 0, run = 0, end = lab->canvas.rows - 3;
    view_render(&lab->model, &lab->canvas);
    for (int row = 2; row < end; row++) {
        run = canvas_is_blank(&lab->canvas, row, 0) ? run + 1 : 0;
        longest = run > longest ? run : longest;
    }
    return 100 * longest / (end - 2);
}

static void resize_screen(struct lab *lab, int rows, int columns)
{
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
}

/* Checks that the 80x24 screen is unchanged after any larger size. */
static void assert_small_screen_unchanged(struct lab *lab)
{
    static const int sizes[][2] = {{40, 120}, {60, 200}, {39, 120},
                                   {40, 119}, {24, 300}, {100, 80}};
    char before[24][1024], after[1024];
    for (int row = 0; row < 24; row++)
        canvas_row(&lab->canvas, row, before[row], sizeof before[row]);
    for (size_t i = 0; i < 2 * sizeof sizes / sizeof *sizes; i++) {
        lab->canvas.ascii = i % 2 != 0;
        resize_screen(lab, sizes[i / 2][0], sizes[i / 2][1]);
        view_render(&lab->model, &lab->canvas);
    }
    lab->canvas.ascii = false;
    resize_screen(lab, 24, 80);
    view_render(&lab->model, &lab->canvas);
    for (int row = 0; row < 24; row++) {
        canvas_row(&lab->canvas, row, after, sizeof after);
        assert_string_equal(after, before[row]);
    }
}

static void check_sizes(struct lab *lab, int max_empty_percent)
{
    resize_screen(lab, 24, 80);
    view_render(&lab->model, &lab->canvas);
    assert_small_screen_unchanged(lab);
    resize_screen(lab, 40, 120);
    if (empty_rows_percent(lab) > max_empty_percent)
        fail_msg("%d %% of the screen %s are empty", empty_rows_percent(lab),
                 lab->model.screen->name);
}

static void the_first_lesson_uses_the_available_space(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_lab(language);
        check_sizes(lab, 15);
        open_lesson_at_guess(lab, lesson_numbered(lab, 1));
        check_sizes(lab, 40); /* As in a topic, the rows below the answer are empty. */
        type(lab, "40000");
        press(lab, KEY_CODE_ENTER);
        assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
        pass(lab, 5 * SECOND_NS); /* The card's plot starts empty. */
        check_sizes(lab, 15);
        pass_all(lab);
        check_sizes(lab, 15);
        press(lab, KEY_CODE_ENTER);
        assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
        check_sizes(lab, 35); /* The buttons are at the bottom, as on every screen. */
        close_lab(lab);
    }
}

static void the_result_is_one_line_on_the_largest_screen(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    resize_screen(lab, 60, 200);
    type(lab, "100");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "× Your guess: 100 orders   ✓ Answer: 42,274 orders");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_counter_is_shown_as_a_rate),
        cmocka_unit_test(the_screen_shows_what_a_fault_changed),
        cmocka_unit_test(the_history_follows_a_rewind),
        cmocka_unit_test(each_variant_has_its_own_history),
        cmocka_unit_test(the_first_lesson_uses_the_available_space),
        cmocka_unit_test(the_result_is_one_line_on_the_largest_screen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
