/* Tests the order in which the live screen gives up rows, and every timed experiment's layout. */
/* Tier: ci, exhaustive. */
#include <glob.h>

#include "tests/unit/fixtures/live_screen_checks.h"

static void a_lower_screen_drops_spacing_plot_rows_the_picture_and_then_the_plots(void **)
{
    const struct panel panel = {.charts = {panel_make_status_chart(NULL, STATUS_LOST)},
                                .chart_count = 1};
    const struct live_content content = {2, 4, 8, &panel, 5, 10, .has_buttons = true};
    const struct canvas canvas = {.rows = LIVE_GAP_ROWS, .columns = 120};
    static const struct {
        int rows, picture, cards, table;
    } cases[] = {{45, 8, 20, 10}, {35, 8, 10, 10}, {34, 8, 14, 5}, {27, 8, 7, 5},
                 {26, 4, 10, 5},  {23, 4, 7, 5},   {21, 4, 2, 5},  {17, 4, 2, 4}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct live_layout layout =
            live_layout_divide(&canvas, (struct rect){0, 0, cases[i].rows, 118}, &content);
        const struct rect *areas = layout.areas;
        assert_int_equal(areas[LIVE_PICTURE].rows, cases[i].picture);
        assert_int_equal(areas[LIVE_CARDS].rows, cases[i].cards);
        assert_int_equal(areas[LIVE_TABLE].rows, cases[i].table);
        assert_int_equal(areas[LIVE_BUTTONS].row, cases[i].rows - 1);
        for (int k = 1; k < LIVE_SECTIONS; k++)
            assert_true(areas[k].row > areas[k - 1].row + areas[k - 1].rows);
    }
}

/* test_explore_sizes makes the same checks at every stop of every tour, and after every fault. */
static void every_timed_experiment_opens_with_gaps_and_uncovered_plots(void **)
{
    static const int sizes[][2] = {{80, 24},  {80, 30},  {120, 30},
                                   {120, 40}, {200, 55}, {PHONE_COLUMNS, PHONE_ROWS}};
    glob_t files;
    assert_int_equal(glob(OUTAGE_SOURCE_DIR "/lessons/experiments/*.lab", 0, NULL, &files), 0);

    for (size_t file = 0; file < files.gl_pathc; file++) {
        struct lab *lab = open_experiment(files.gl_pathv[file], LANGUAGE_EN, 80, 24);
        const bool is_timed = !explore_get_state(&lab->model)->stepper;
        if (is_timed)
            finish_frame(lab);
        for (size_t i = 0; is_timed && i < LANGUAGES * sizeof sizes / sizeof *sizes; i++) {
            lab->model.language = (enum language)(i % LANGUAGES);
            page_resize(lab, sizes[i / LANGUAGES][0], sizes[i / LANGUAGES][1]);
            assert_live_screen_is_clear(lab);
        }
        close_lab(lab);
    }
    globfree(&files);
}

static void a_selected_row_that_is_not_simulated_shows_only_the_reason(void **)
{
    static const char *const arguments[] = {"setup=apps", "wait=both", "@6s"};
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    assert_true(explore_open_from_request(
        &lab->model,
        &(struct explore_request){"replication", .arguments = arguments, .argument_count = 3}));
    finish_frame(lab);

    assert_shows(lab, "WAIT is not simulated with 2 apps.");
    assert_shows(lab, "Orders served");
    assert_false(shows(lab, "/s now") || shows(lab, "╭"));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lower_screen_drops_spacing_plot_rows_the_picture_and_then_the_plots),
        cmocka_unit_test(a_selected_row_that_is_not_simulated_shows_only_the_reason),
        cmocka_unit_test(every_timed_experiment_opens_with_gaps_and_uncovered_plots),
    };
    return cmocka_run_group_tests(tests, use_shipped_lessons, NULL);
}
