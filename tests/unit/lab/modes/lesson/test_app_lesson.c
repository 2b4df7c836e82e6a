/* Guess, Watch and the result. The lesson has none of the optional lines, so it shows the defaults.
 * Its power is cut at 10 s and returns at 12 s, and about 5,000 orders are lost. */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/lesson_folder.h"
#include "tests/unit/fixtures/live_fixture.h"

static struct folder folder;

static struct lab *open_lesson(enum language language)
{
    folder = folder_open();
    return open_at(language, 1);
}

static void close_lesson(struct lab *lab)
{
    close_lab(lab);
    folder_close(&folder);
}

static struct lab *watch_after(const char *number, const char *choice)
{
    struct lab *lab = open_lesson(LANGUAGE_EN);
    guess(lab, number);
    guess(lab, choice);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    return lab;
}

/* --- Guess ------------------------------------------------------------------------------------ */

static void guess_shows_only_the_facts_and_the_question(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    assert_shows(lab, "An order app writes 500 orders a second");
    assert_shows(lab, "How many are gone?");
    assert_shows(lab, "question 1 of 2");
    assert_shows(lab, "h hint");
    assert_hides(lab, "tolerance"); /* The tolerance and the timeline hint at the answer. */
    assert_hides(lab, "Power cut at 10 s");
    assert_hides(lab, "failed");
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    guess(lab, "1");
    assert_shows(lab, "2 None at all");
    type(lab, "2");
    assert_shows(lab, "Enter  Cut the power");
    close_lesson(lab);
}

static void the_preview_loops_before_the_first_event(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    unsigned loops = 0;
    for (uint64_t wall_ns = 0, before_ns = 0; wall_ns < 25 * SECOND_NS; wall_ns += FRAME_NS) {
        pass(lab, FRAME_NS);
        assert_true(now_ns(lab) < 10 * SECOND_NS);
        loops += now_ns(lab) < before_ns;
        before_ns = now_ns(lab);
    }
    assert_int_equal(loops, 2);
    assert_true(session_hidden(lab->model.session, "cache.keys"));
    close_lesson(lab);
}

static void the_field_takes_suffixes_only_after_a_digit(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_KO);
    struct field *field = &flow_of(&lab->model)->guesses[0][0].field;
    type(lab, "k,.x");
    assert_string_equal(field->text, "");
    type(lab, "4");
    type_hangul(lab, "만", 0);
    type(lab, "h");
    assert_string_equal(field->text, "4만");
    assert_shows(lab, "힌트:");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->guesses[0][0].number, 40000);
    close_lesson(lab);
}

static void an_invalid_guess_is_shown_and_refused(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    guess(lab, "201ms");
    assert_false(flow_of(&lab->model)->locked[0]);
    assert_shows(lab, "201ms");
    assert_shows(lab, "That is not a valid guess. Type a number.");
    press(lab, KEY_CODE_BACKSPACE);
    press(lab, KEY_CODE_BACKSPACE);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->guesses[0][0].number, 201);
    close_lesson(lab);
}

/* Any example could be the answer to some question. */
static void the_format_of_a_guess_has_no_example(void **state)
{
    (void)state;
    static const char *const units[] = {"orders", "ms", "s", "MB", "%"};
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (int language = 0; language < LANGUAGES; language++)
        for (int form = QUESTION_NUMBER; form <= QUESTION_MAP; form++)
            for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
                struct question question = {.form = (enum question_form)form};
                snprintf(question.unit, sizeof question.unit, "%s", units[i]);
                lab->model.language = (enum language)language;
                assert_null(strpbrk(flow_guess_format(&lab->model, &question), "0123456789"));
            }
    close_lab(lab);
}

static void a_choice_is_not_preselected_and_follows_the_arrows(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    const struct field *field = &flow_of(&lab->model)->guesses[1][0].field;
    guess(lab, "1");
    type(lab, "3");
    assert_string_equal(field->text, "");
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_DOWN);
    assert_string_equal(field->text, "b");
    type(lab, "1");
    assert_string_equal(field->text, "a");
    press(lab, KEY_CODE_BACKSPACE);
    assert_string_equal(field->text, "");
    close_lesson(lab);
}

static void the_field_returns_after_the_prompt_which_cannot_change_the_run(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    type(lab, ":kill cache");
    press(lab, KEY_CODE_ENTER);
    assert_non_null(strstr(lab->model.message, "cannot be changed"));
    assert_true(session_touched(lab->model.session) == TIME_NEVER);
    press(lab, KEY_CODE_ESCAPE);
    guess(lab, "7");
    assert_int_equal(flow_of(&lab->model)->guesses[0][0].number, 7);
    close_lesson(lab);
}

/* --- Watch ------------------------------------------------------------------------------------ */

static void watch_starts_at_zero_and_says_what_happens(void **state)
{
    (void)state;
    struct lab *lab = open_lesson(LANGUAGE_EN);
    pass(lab, 3 * SECOND_NS);
    guess(lab, "2k");
    guess(lab, "2");
    assert_int_equal(now_ns(lab), 0);
    assert_true(lab->model.drive.playing);
    run_to(lab, 4000);
    assert_shows(lab, "Power cut in 6 s.");
    assert_shows(lab, "Watch what answer the app gets");
    assert_shows(lab, "orders at risk");
    assert_shows(lab, "Your guess: 2,000 orders");
    run_to(lab, 11000);
    assert_shows(lab, "redis-1 lost power 1 s ago.");
    close_lesson(lab);
}

static void each_guess_gets_its_verdict(void **state)
{
    (void)state;
    static const struct {
        const char *guess, *badge, *sentence;
    } cases[] = {
        {"5200", "✓ You guessed right: 5,200 orders", "(tolerance 10%)"},
        {"0", "× Your guess: 0 orders", "You may have assumed: it got an OK, so it was stored."},
        {"9000", "× Your guess: 9,000 orders", "✓ Answer: "}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct lab *lab = watch_after(cases[i].guess, "1");
        assert_hides(lab, cases[i].badge);
        to_its_end(lab);
        assert_shows(lab, cases[i].badge);
        assert_shows(lab, cases[i].sentence);
        assert_shows(lab, "✓ Answer: None at all");
        assert_counts(lab, "", metric(lab, "orders.acked_lost"), " orders");
        close_lesson(lab);
    }
}

static void a_skipped_guess_is_not_scored(void **state)
{
    (void)state;
    struct lab *lab = watch_after("", "");
    uint32_t guessed;
    to_its_end(lab);
    assert_shows(lab, "✓ Answer: None at all");
    assert_hides(lab, "Your guess");
    assert_int_equal(flow_score(&lab->model, &guessed), 0);
    assert_int_equal(guessed, 0);
    close_lesson(lab);
}

static void the_result_returns_to_the_worst_moment(void **state)
{
    (void)state;
    static const struct {
        const char *line;
        uint64_t min_ms, max_ms;
    } cases[] = {{"", 10000, 12500}, {"worst-moment 11.25s\n", 11250, 11250}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char lines[64];
        folder = folder_open();
        snprintf(lines, sizeof lines, "%sask \"", cases[i].line);
        folder_change_both(&folder, "ask \"", lines);
        folder_change(&folder, "world.lab", "expect orders.acked ~=", "run 8s\n# ");
        struct lab *lab = open_lab(LANGUAGE_EN);
        reach(lab, 1, 0, AT_RESULT);
        assert_true(flow_of(&lab->model)->end_ns >= 20 * SECOND_NS);
        assert_in_range(now_ns(lab) / MS_NS, cases[i].min_ms, cases[i].max_ms);
        assert_false(update_wants_frames(&lab->model));
        close_lesson(lab);
    }
}

static void moving_through_time_does_not_change_the_answer(void **state)
{
    (void)state;
    struct lab *lab = watch_after("1", "1");
    to_its_end(lab);
    int64_t answer = flow_of(&lab->model)->counted[0].number;
    close_lesson(lab);

    lab = watch_after("1", "1");
    type(lab, " .");
    pass_all(lab);
    assert_int_equal(now_ns(lab), 10 * SECOND_NS);
    press(lab, KEY_CODE_LEFT);
    assert_int_equal(now_ns(lab), 5 * SECOND_NS);
    type(lab, "R");
    press(lab, KEY_CODE_RIGHT);
    pass(lab, 2 * FRAME_NS);
    assert_true(now_ns(lab) >= 5 * SECOND_NS && lab->model.drive.playing);
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->counted[0].number, answer);
    assert_true(flow_at_result(&lab->model));
    close_lesson(lab);
}

static void a_replay_is_slow_at_the_fault_and_ends_at_the_result(void **state)
{
    (void)state;
    struct lab *lab = watch_after("1", "1");
    to_its_end(lab);
    for (const char *key = "v,"; *key; key++) {
        type(lab, (char[]){*key, 0});
        assert_int_equal(now_ns(lab), 9 * SECOND_NS);
        assert_shows(lab, "orders at risk");
        pass(lab, 4 * SECOND_NS);
        assert_in_range(now_ns(lab), 10 * SECOND_NS, 10300 * MS_NS);
        pass_all(lab);
        assert_true(flow_at_result(&lab->model));
        assert_hides(lab, "orders at risk");
    }
    close_lesson(lab);
}

static void the_speed_changes_from_the_lessons_pace(void **state)
{
    (void)state;
    struct lab *lab = watch_after("1", "1");
    assert_int_equal(drive_speed(&lab->model.drive), 1800);
    type(lab, "+");
    assert_int_equal(drive_speed(&lab->model.drive), 2000);
    type(lab, "--");
    assert_int_equal(drive_speed(&lab->model.drive), 500);
    close_lesson(lab);
}

static void watch_names_its_skip_key_and_the_result_its_tolerance(void **state)
{
    (void)state;
    struct lab *lab = watch_after("1", "1");
    assert_shows(lab, "Enter  Skip to the result");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_true(flow_at_result(&lab->model));
    assert_shows(lab, "(tolerance 10%)");
    close_lesson(lab);
}

static enum style style_of_text(struct lab *lab, const char *text)
{
    assert_shows(lab, text);
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++) {
        size_t length = 0;
        while (text[length] && lab->canvas.cells[i + (int)length].bytes[0] == text[length])
            length++;
        if (!text[length])
            return (enum style)lab->canvas.cells[i].style;
    }
    return STYLE_COUNT;
}

static void a_choice_counts_its_own_metric_in_the_color_of_its_sense(void **state)
{
    (void)state;
    static const struct {
        const char *metric;
        enum style style;
    } cases[] = {{"orders.acked_lost", STYLE_BAD},
                 {"orders.unacked_kept", STYLE_GOOD},
                 {"orders.sent", STYLE_STRONG}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char line[LINE_BYTES];
        int64_t number;
        folder = folder_open();
        snprintf(line, sizeof line, "predict lost choice a=Few b=Many label=tallied counter=%s",
                 cases[i].metric);
        folder_change_both(&folder, "predict lost number", line);
        folder_change_both(&folder, "= orders.acked_lost within 10%", "= b");
        folder_change_both(&folder, "miss lost 0..0", "miss lost a");
        folder_change_both(&folder, "miss lost 1..4000", "hint");
        struct lab *lab = open_at(LANGUAGE_EN, 1);
        guess(lab, "1");
        guess(lab, "1");
        to_its_end(lab);
        assert_true(flow_tally_final(&lab->model, 0, &number));
        assert_int_equal(style_of_text(lab, "tallied"), cases[i].style);
        assert_int_equal(number > 4000, cases[i].style != STYLE_GOOD);
        assert_shows(lab, "Your guess: Few");
        assert_shows(lab, "Answer: Many");
        close_lesson(lab);
    }
}

static void presenting_leaves_out_the_card(void **state)
{
    (void)state;
    struct lab *lab = watch_after("1", "1");
    to_its_end(lab);
    assert_shows(lab, "█");
    type(lab, "P");
    assert_hides(lab, "█");
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++)
        assert_int_equal(lab->canvas.cells[i].flaw, FLAW_NONE);
    assert_shows(lab, "✓ Answer: ");
    type(lab, "P");
    assert_shows(lab, "█");
    close_lesson(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(guess_shows_only_the_facts_and_the_question),
        cmocka_unit_test(watch_names_its_skip_key_and_the_result_its_tolerance),
        cmocka_unit_test(a_choice_counts_its_own_metric_in_the_color_of_its_sense),
        cmocka_unit_test(the_preview_loops_before_the_first_event),
        cmocka_unit_test(the_field_takes_suffixes_only_after_a_digit),
        cmocka_unit_test(an_invalid_guess_is_shown_and_refused),
        cmocka_unit_test(the_format_of_a_guess_has_no_example),
        cmocka_unit_test(a_choice_is_not_preselected_and_follows_the_arrows),
        cmocka_unit_test(the_field_returns_after_the_prompt_which_cannot_change_the_run),
        cmocka_unit_test(watch_starts_at_zero_and_says_what_happens),
        cmocka_unit_test(each_guess_gets_its_verdict),
        cmocka_unit_test(a_skipped_guess_is_not_scored),
        cmocka_unit_test(the_result_returns_to_the_worst_moment),
        cmocka_unit_test(moving_through_time_does_not_change_the_answer),
        cmocka_unit_test(a_replay_is_slow_at_the_fault_and_ends_at_the_result),
        cmocka_unit_test(the_speed_changes_from_the_lessons_pace),
        cmocka_unit_test(presenting_leaves_out_the_card),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
