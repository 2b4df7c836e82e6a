/* Tests the Fix step with key presses on the skeleton lesson. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/fix_skeleton.h"
#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/course/lesson/run.h"

static const char *format_lost_count(struct lab *lab, uint32_t row)
{
    static struct label text;
    text = fix_value(&table_of(lab)->trials[row].measurements[0].value, LANGUAGE_EN);
    return text.text;
}

static void each_option_runs_alone(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    assert_row(lab, "No change", "× ");
    assert_row(lab, "× Fail", "were not on disk when the power failed");
    assert_row(lab, AOF, "?");
    run_option(lab, 1);
    assert_row(lab, AOF, "✓ ");
    assert_row(lab, AOF, format_lost_count(lab, 1));
    assert_row(lab, "✓ Best", "The AOF reaches the disk");
    assert_hides(lab, "{orders");
    assert_row(lab, "No change", format_lost_count(lab, 0));
    assert_hides(lab, "set cache appendonly=yes");
    type(lab, "e");
    assert_shows(lab, "set cache appendonly=yes");
    press(lab, KEY_CODE_ESCAPE);
    run_option(lab, 2);
    assert_row(lab, RDB, "× ");
    assert_row(lab, RDB, format_lost_count(lab, 0));
    close_lab(lab);
}

/* Returns the rows of the picture at 120x40.  The caller frees them. */
static char *capture_picture(struct lab *lab)
{
    char rows[8192] = "";
    struct text text = TEXT(rows);
    for (int row = 7; row < 14; row++)
        text_printf(&text, "%s\n", page_row(lab, row));
    return strdup(rows);
}

static void the_arrows_switch_between_pictures_without_running_again(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    char *pictures[5];
    pictures[0] = capture_picture(lab);
    run_option(lab, 1);
    pictures[1] = capture_picture(lab);
    lab->model.slices = true;
    press(lab, KEY_CODE_DOWN);
    pictures[2] = capture_picture(lab);
    assert_shows(lab, "× Fail");
    press(lab, KEY_CODE_UP);
    pictures[3] = capture_picture(lab);
    press(lab, KEY_CODE_UP);
    pictures[4] = capture_picture(lab);
    assert_false(update_wants_frames(&lab->model));
    assert_string_not_equal(pictures[1], pictures[0]);
    assert_string_not_equal(pictures[2], pictures[1]);
    assert_string_equal(pictures[3], pictures[1]);
    assert_string_equal(pictures[4], pictures[0]);
    for (int i = 0; i < 5; i++)
        free(pictures[i]);
    close_lab(lab);
}

static void every_picture_freezes_at_the_worst_moment_of_vary(void **)
{
    remove_lines("worst-moment ");
    folder_change_both(&skeleton, "price disk", "worst-moment 10.25s\nprice disk");
    struct lab *lab = open_fix(1, 120, 40);
    assert_int_equal(selected_row_snapshot(lab)->now_ns, 10250 * MS_NS);
    run_option(lab, 1);
    assert_int_equal(selected_row_snapshot(lab)->now_ns, 10250 * MS_NS);
    assert_true(fix_selected(&lab->model)->now_ns > 12 * SECOND_NS);
    close_lab(lab);
}

static void inline_code_in_a_missed_goal_has_no_backticks(void **)
{
    folder_change(&skeleton, "en.md", "were not on disk", "were not in `dump.rdb`");
    struct lab *lab = open_fix(1, 120, 40);
    assert_row(lab, "× Fail", "were not in dump.rdb when");
    close_lab(lab);
}

static void the_worst_moment_defaults_to_the_one_in_watch(void **)
{
    remove_lines("worst-moment ");
    assert_no_change_agrees_with_watch();
}

static void the_packet_picture_shows_the_selected_rows_packets(void **)
{
    /* Only the packets may contain the text SET. */
    folder_change_both(&skeleton, "real \"CONFIG SET ", "real \"");
    remove_lines("worst-moment ");
    folder_change_both(&skeleton, "price disk", "view ladder\nworst-moment 5s\nprice disk");
    struct lab *lab = open_fix(1, 120, 40);
    assert_shows(lab, "SET");
    submit(lab, ":set orders op=get");
    assert_shows(lab, "GET");
    assert_hides(lab, "SET");
    close_lab(lab);
}

static void the_config_line_appears_next_to_the_verdict(void **)
{
    remove_lines("real ");
    folder_change_both(&skeleton, "set cache save=\"60 1\"",
                       "real \"appendonly yes\"\nset cache save=\"60 1\"");
    struct lab *lab = open_fix(1, 80, 24);
    assert_hides(lab, "appendonly yes");
    run_option(lab, 1);
    assert_row(lab, "✓ Best", "appendonly yes");
    close_lab(lab);
}

static int count_bar_cells(struct lab *lab, const char *label)
{
    int cells = 0, row = 0;
    while (!strstr(page_row(lab, row), label))
        assert_true(++row < lab->canvas.rows);
    for (int column = 0; column < lab->canvas.columns; column++) {
        const struct cell *cell = &lab->canvas.cells[row * lab->canvas.columns + column];
        cells += strcmp(cell->bytes, "━") == 0 && cell->style != STYLE_RAISED;
    }
    return cells;
}

static void the_bars_share_one_scale(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    submit(lab, ":set orders rate=2000/s");
    const int64_t unchanged = table_of(lab)->trials[0].measurements[0].value.number;
    const int64_t cells = count_bar_cells(lab, "set orders rate=2000/s") * unchanged /
                          fix_selected(&lab->model)->measurements[0].value.number;
    assert_true(cells > 1);
    assert_in_range(count_bar_cells(lab, "No change"), cells, cells + 1);
    close_lab(lab);
}

static void the_chart_gets_a_card_and_clicks_and_time_keys_open_the_replay(void **)
{
    folder_change_both(&skeleton, "price disk",
                       "chart cache.at_risk_power \"At risk\"\nprice disk");
    struct lab *lab = open_fix(1, 120, 40);
    assert_row(lab, "Data lost", "At risk");
    assert_row(lab, "Data lost", format_lost_count(lab, 0));
    run_option(lab, 1);
    assert_row(lab, "Data lost", format_lost_count(lab, 1));
    page_click_on(lab, "█");
    assert_shows(lab, "Replay: " AOF);
    press(lab, KEY_CODE_ESCAPE);

    const uint64_t shown_ns = selected_row_snapshot(lab)->now_ns;
    type(lab, "<");
    pass_all(lab);
    assert_shows(lab, "At risk");
    assert_int_equal(session_now(lab->model.session), shown_ns - 5 * SECOND_NS);
    close_lab(lab);
}

static void a_time_is_rounded_but_never_onto_its_limit(void **)
{
    static const struct {
        const char *metric;
        char *condition;
        int64_t time_ns;
        const char *expected;
    } cases[] = {{"a.latency_p50", NULL, 2113000, "2.1 ms"},
                 {"a.latency_max", NULL, 7776000, "7.78 ms"},
                 {"a.latency_p99", "a.latency_p99 < 5ms", 4996000, "4.99 ms"},
                 {"a.latency_p99", "a.latency_p99 <= 5ms", 5030000, "5.03 ms"}};
    static const struct trial trial;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fix_column column = {.metric = metric_name_of(cases[i].metric),
                                    .condition = cases[i].condition};
        assert_true(!column.condition || goal_parse(&column.goal, column.condition));
        struct measurement time = {.state = MEASURED,
                                   .value = {.unit = UNIT_DURATION, .number = cases[i].time_ns}};
        assert_string_equal(fix_cell(&column, &trial, &time, LANGUAGE_EN).text, cases[i].expected);
    }
}

static void enter_only_selects_the_first_option(void **)
{
    struct lab *lab = open_fix(1, 80, 24);
    assert_shows(lab, "Choose a fix");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_UP); /* As in a topic, the baseline joins the list once a fix has run. */
    assert_selected_row(lab, AOF);
    assert_row(lab, AOF, "?");

    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "✓ Best");
    assert_row(lab, MEMORY, "× ");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WORK);
    type(lab, "[");
    assert_row(lab, AOF, "✓ ");
    close_lab(lab);
}

static void a_digit_only_selects_an_option(void **)
{
    struct lab *lab = open_fix(1, 80, 24);
    type(lab, "23");
    assert_selected_row(lab, MEMORY);
    assert_row(lab, RDB, "?");
    assert_row(lab, MEMORY, "?");

    press(lab, KEY_CODE_ENTER);
    assert_selected_row(lab, "× ");
    close_lab(lab);
}

static void any_other_choice_leads_to_the_best_fix(void **)
{
    folder_change_both(&skeleton, "save=\"60 1\"", "save=\"1 1\"");
    struct lab *lab = open_fix(1, PHONE_COLUMNS, PHONE_ROWS);
    page_click_on(lab, "2 RDB");
    assert_shows(lab, "✓ Pass");
    assert_shows(lab, "Show the best fix");
    tap(lab, spot_key("Enter"));
    assert_shows(lab, "The AOF reaches the disk");

    /* From now on, only a failure leads back to the best fix. */
    run_option(lab, 2);
    assert_shows(lab, "Next: At work");
    run_option(lab, 3);
    assert_shows(lab, "Show the best fix");
    close_lab(lab);
}

static void without_a_recommendation_only_a_failure_leads_to_the_solution(void **)
{
    remove_lines("recommended");
    folder_change_both(&skeleton, "reveal set cache appendonly=yes",
                       "reveal set cache save=\"1 1\"");
    struct lab *lab = open_fix(1, 80, 24);
    run_option(lab, 1);
    assert_shows(lab, "Next: At work");
    submit(lab, "2");
    assert_selected_row(lab, "Solution");
    assert_shows(lab, "Next: At work");
    close_lab(lab);
}

static void a_row_plays_its_fault_and_then_needs_no_frames(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    uint64_t moment_ns = selected_row_snapshot(lab)->now_ns;
    lab->model.slices = true;
    run_option(lab, 1);
    page_wait(lab, SECOND_NS);
    assert_shows(lab, "Running");
    assert_row(lab, MEMORY, "?");
    assert_in_range(selected_row_snapshot(lab)->now_ns, 9 * SECOND_NS, moment_ns - 1);
    page_wait(lab, 3 * SECOND_NS);
    assert_shows(lab, "✓ Best");
    assert_int_equal(selected_row_snapshot(lab)->now_ns, moment_ns);
    assert_false(update_wants_frames(&lab->model));
    assert_row(lab, MEMORY, "× ");
    submit(lab, ":set redis-1 cores=2");
    type(lab, "q"); /* Leaving frees a run that is under way. */
    assert_null(table_of(lab));
    close_lab(lab);
}

static void enter_skips_to_a_result_that_counts_from_the_mark(void **)
{
    folder_change(&skeleton, "world.lab", "run until", "run 9s\nmark late\nrun until");
    folder_change_both(&skeleton, "orders.latency_p99 < 5ms", "orders.acked.since < 1000");
    struct lab *lab = open_fix(1, 120, 40);
    lab->model.slices = true;
    run_option(lab, 1);
    page_wait(lab, SECOND_NS);
    assert_shows(lab, "Skip to the result");
    press(lab, KEY_CODE_ENTER);
    page_wait(lab, FRAME_NS);
    assert_in_range(fix_selected(&lab->model)->measurements[1].value.number, 400, 600);
    close_lab(lab);
}

static void a_refused_option_works_in_a_combination(void **)
{
    folder_change_both(&skeleton, "set cache save=\"60 1\"", "machine spare");
    folder_change_both(&skeleton, "set redis-1 ram=8GiB &&", "set spare ram=8GiB &&");
    struct lab *lab = open_fix(1, 80, 24);
    run_option(lab, 3);
    assert_row(lab, MEMORY, "! ");
    assert_shows(lab, "`spare`");
    submit(lab, "a");
    assert_shows(lab, "Choose at least two");
    submit(lab, "12");
    assert_row(lab, "Options 1 + 2 + 3", "✓ ");
    assert_row(lab, "✓ Pass", "Changes: " AOF " + " RDB);
    type(lab, "a");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(table_of(lab)->trial_count, 5); /* The same change keeps its row. */
    close_lab(lab);
}

static void a_typed_change_becomes_a_row(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    submit(lab, ":set cache appendonli=yes");
    assert_shows(lab, "did you mean `appendonly`");
    assert_int_equal(table_of(lab)->trial_count, 4);
    press(lab, KEY_CODE_ESCAPE);
    submit(lab, ":print cache.keys");
    assert_shows(lab, "changes nothing");
    press(lab, KEY_CODE_ESCAPE);
    run_option(lab, 1);
    submit(lab, "e && set cache appendfsync=no");
    assert_selected_row(lab, "× ");
    assert_shows(lab, "set cache appendonly=yes && set cache");
    assert_shows(lab, "This is the same as with no change.");
    submit(lab, ":tell cache CONFIG SET save \"1 1\"");
    assert_row(lab, "tell cache CONFIG", "✓ ");
    close_lab(lab);
}

static void removing_the_fault_or_the_recovery_does_not_pass(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    submit(lab, ":unschedule 10s");
    assert_int_equal(fix_selected(&lab->model)->state, TRIAL_FAILED);
    assert_shows(lab, "must face the same scenario");
    submit(lab, ":set orders rate=10/s && unschedule 12s");
    assert_selected_row(lab, "unknown");
    assert_int_equal(fix_selected(&lab->model)->state, TRIAL_FAILED);
    close_lab(lab);
}

static void avoiding_the_work_does_not_pass(void **)
{
    static const char *const changes[][2] = {
        {":set orders rate=10/s", "changes the load"},
        {":set orders count=50", "changes the load"},
        {":at 100ms stop orders", "changes the load"},
        {":ramp orders.rate 20/s 10/s over 2s", "changes the load"},
        {":set cache maxmemory=1mb appendonly=yes", "must still serve orders"},
        {":at 100ms set cache min-replicas-to-write=1", "cannot schedule"}};
    struct lab *lab = open_fix(1, 120, 40);
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++) {
        submit(lab, changes[i][0]);
        assert_int_equal(fix_selected(&lab->model)->state, TRIAL_FAILED);
        assert_shows(lab, changes[i][1]);
    }
    submit(lab, ":set orders timeout=2s && set cache appendonly=yes");
    assert_int_equal(fix_selected(&lab->model)->state, TRIAL_PASSED);
    close_lab(lab);
}

static void a_latency_without_responses_is_not_zero(void **)
{
    folder_change_both(&skeleton, "orders.latency_p99 < 5ms", "orders.last_latency_p99 < 5ms");
    folder_change(&skeleton, "en.md", "## vary\n",
                  "## vary\n\n```lab world\nset redis-1 fsync=1600ms\nrun 10s\n```\n");
    struct lab *lab = open_fix(1, 120, 40);
    submit(lab, ":set cache appendonly=yes appendfsync=always");
    assert_selected_row(lab, "no response");
    /* The writes failed, so none was lost. */
    assert_int_equal(selected_row_snapshot(lab)->status.values[STATUS_LOST], 0);
    close_lab(lab);
}

static void with_many_variants_the_picture_shows_a_failing_one(void **)
{
    folder_change(&skeleton, "en.md", "## vary\n",
                  "## vary\n\nGoal: serve everyone. Two hosts fail.\n\n```lab world\n"
                  "add monitor prom on app-1 scrape_interval=1s scrape_timeout=1s "
                  "evaluation_interval=1s group_wait=0s\n"
                  "alert down \"up == 0\" for=0s severity=page\n"
                  "variant calm\nvariant crash at 1s kill cache\nvariant dark at 1s power-cut "
                  "redis-1\nvariant idle\nrun 6s\n```\n");
    folder_change_both(&skeleton, "orders.acked_lost <= 1000",
                       "calm,crash,dark,idle:orders.failed == 0");
    folder_change_both(&skeleton, "orders.latency_p99 < 5ms", "calm,crash,dark:prom.pages == 0");
    struct lab *lab = open_fix(1, 120, 40);
    assert_row(lab, "No change", "2 of 4");
    assert_string_equal(fix_cell(&table_of(lab)->columns[1], table_of(lab)->trials,
                                 &table_of(lab)->trials->measurements[1], LANGUAGE_EN)
                            .text,
                        "2");
    assert_shows(lab, "crash");
    /* The sentences after the goal appear only after `h` is pressed. */
    assert_hides(lab, "Two hosts fail");
    type(lab, "h");
    assert_shows(lab, "Two hosts fail");
    run_option(lab, 1);
    press(lab, KEY_CODE_UP);
    type(lab, "v");
    assert_shows(lab, "Replay: No change (crash)");
    assert_ptr_equal(model_world(&lab->model), session_variant(lab->model.session, 1)->world);
    close_lab(lab);
}

static void hints_come_before_the_solution(void **)
{
    folder_change_both(&skeleton, "reveal set cache appendonly=yes",
                       "reveal set cache save=\"1 1\"");
    struct lab *lab = open_fix(1, 80, 24);
    type(lab, "h");
    assert_shows(lab, "two kinds of file");
    run_option(lab, 2);
    type(lab, "h"); /* The hint was closed, so this only opens it again. */
    assert_hides(lab, "Solution");
    type(lab, "h");
    assert_row(lab, "Solution", "✓ ");
    assert_row(lab, "✓ Pass", "Changes: set cache save=\"1 1\"");
    type(lab, "e");
    assert_shows(lab, "set cache save=\"1 1\"");
    close_lab(lab);
}

static void a_replay_ends_with_the_numbers_of_its_row(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    struct value lost;
    run_option(lab, 1);
    type(lab, "v");
    assert_shows(lab, "Replay: " AOF);
    pass(lab, 3 * SECOND_NS);
    assert_in_range(now_ns(lab), 10 * SECOND_NS, 12 * SECOND_NS); /* The fault is in real time. */
    assert_shows(lab, "○ At most 1,000 orders lost");
    assert_false(model_command(&lab->model, "kill orders"));
    for (int round = 0; round < 2; round++) {
        pass_all(lab);
        assert_shows(lab, "✓ At most 1,000 orders lost");
        assert_int_equal(now_ns(lab), fix_selected(&lab->model)->now_ns);
        assert_true(session_figure(lab->model.session, "orders.acked_lost", &lost));
        assert_int_equal(lost.number, fix_selected(&lab->model)->measurements[0].value.number);
        for (int i = 0; i <= 2 * round; i++)
            press(lab, KEY_CODE_LEFT);
        type(lab, " ");
    }
    press(lab, KEY_CODE_ESCAPE);
    assert_row(lab, AOF, "✓ ");
    assert_false(update_wants_frames(&lab->model));
    close_lab(lab);
}

static void the_log_the_inspector_and_the_limit_use_the_selected_row(void **)
{
    struct lab *lab = open_fix(1, 120, 40);
    struct value value;
    run_option(lab, 1);
    lab->model.slices = true;
    type(lab, "l");
    page_wait(lab, 2 * SECOND_NS);
    assert_shows(lab, "redis-1  lost power");
    press(lab, KEY_CODE_ESCAPE);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "i");
    page_wait(lab, 2 * SECOND_NS);
    assert_true(lab->model.screen->shows & SHOWS_DETAIL);
    assert_true(session_figure(lab->model.session, "orders.acked_lost", &value));
    assert_int_equal(value.number, fix_selected(&lab->model)->measurements[0].value.number);
    press(lab, KEY_CODE_ESCAPE);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "m");
    assert_string_equal(lab->model.screen->name, "limit");
    assert_int_equal(lesson_place(lab->model.session, "cache.appendonly", &value), TOLD_KNOWN);
    assert_string_equal(value.words, "yes");
    close_lab(lab);
}

static void a_long_table_scrolls_at_every_size(void **)
{
    static const int sizes[][2] = {{40, 33}, {79, 36}, {80, 23}, {100, 30}, {120, 40}, {200, 48}};
    char options[2000] = "";
    struct text text = TEXT(options);
    for (int i = 1; i <= 25; i++)
        text_printf(&text, "set redis-1 cores=%d  # Cores: %d!\n", i, i);
    text_add(&text, "set cache save=\"60 1\"");
    folder_change_both(&skeleton, "set cache save=\"60 1\"", options);
    struct lab *lab = open_fix(1, 80, 24);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        page_resize(lab, sizes[i][0], sizes[i][1]);
        press(lab, KEY_CODE_HOME);
        assert_shows(lab, "No change");
        assert_shows(lab, "Fix ↓");
        page_assert_nothing_cut(lab);
        press(lab, KEY_CODE_END);
        assert_selected_row(lab, MEMORY);
        assert_shows(lab, "Try this fix");
        page_assert_nothing_cut(lab);
    }
    page_click_on(lab, "Cores: 25!");
    assert_row(lab, "Cores: 25!", "× ");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ON_SKELETON(each_option_runs_alone),
        ON_SKELETON(the_arrows_switch_between_pictures_without_running_again),
        ON_SKELETON(every_picture_freezes_at_the_worst_moment_of_vary),
        ON_SKELETON(inline_code_in_a_missed_goal_has_no_backticks),
        ON_SKELETON(the_worst_moment_defaults_to_the_one_in_watch),
        ON_SKELETON(the_packet_picture_shows_the_selected_rows_packets),
        ON_SKELETON(the_config_line_appears_next_to_the_verdict),
        ON_SKELETON(the_bars_share_one_scale),
        ON_SKELETON(the_chart_gets_a_card_and_clicks_and_time_keys_open_the_replay),
        cmocka_unit_test(a_time_is_rounded_but_never_onto_its_limit),
        ON_SKELETON(enter_only_selects_the_first_option),
        ON_SKELETON(a_digit_only_selects_an_option),
        ON_SKELETON(any_other_choice_leads_to_the_best_fix),
        ON_SKELETON(without_a_recommendation_only_a_failure_leads_to_the_solution),
        ON_SKELETON(a_row_plays_its_fault_and_then_needs_no_frames),
        ON_SKELETON(enter_skips_to_a_result_that_counts_from_the_mark),
        ON_SKELETON(a_refused_option_works_in_a_combination),
        ON_SKELETON(a_typed_change_becomes_a_row),
        ON_SKELETON(removing_the_fault_or_the_recovery_does_not_pass),
        ON_SKELETON(avoiding_the_work_does_not_pass),
        ON_SKELETON(a_latency_without_responses_is_not_zero),
        ON_SKELETON(with_many_variants_the_picture_shows_a_failing_one),
        ON_SKELETON(hints_come_before_the_solution),
        ON_SKELETON(a_replay_ends_with_the_numbers_of_its_row),
        ON_SKELETON(the_log_the_inspector_and_the_limit_use_the_selected_row),
        ON_SKELETON(a_long_table_scrolls_at_every_size),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
