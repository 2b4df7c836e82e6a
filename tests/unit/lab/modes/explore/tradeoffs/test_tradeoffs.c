/*
 * Tests the trade-off table and the scenes: their lines in an experiment file, their keys and their
 * screens.
 */
/* Tier: first, topic. */
#include "lab/course/experiment/check.h"
#include "lab/course/lesson/reading.h"
#include "lab/main/page_bridge.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "tests/unit/fixtures/explore_fixture.h"

#define THREADS_FILE OUTAGE_SOURCE_DIR "/tests/unit/lab/modes/explore/threads.lab"
#define FILE_BYTES   8192

static struct explore *get_explore(const struct lab *lab)
{
    return explore_get_state(&lab->model);
}

static void open_table(struct lab *lab)
{
    type(lab, "]");
    wait_for_result(lab);
    assert_true(tradeoffs_is_shown(&lab->model));
}

static void press_and_wait(struct lab *lab, enum key_code code)
{
    press(lab, code);
    page_wait(lab, 5 * SECOND_NS);
    wait_for_result(lab);
}

/* Appends threads.lab to `out`, with the first `original` replaced. Returns the number of the
 * changed line. */
static int edit_threads_file(struct text *out, const char *original, const char *replacement)
{
    char *source = reading_file(THREADS_FILE, NULL, &(struct error){0});
    const char *found = strstr(source, original);
    int line = 1;
    assert_non_null(found);
    for (const char *at = source; at < found; at++)
        line += *at == '\n';
    text_printf(out, "%.*s%s%s", (int)(found - source), source, replacement,
                found + strlen(original));
    free(source);
    return line;
}

/* --- The screen ------------------------------------------------------------------------------- */

static void keys_work_while_the_cells_are_pending(void **)
{
    struct lab *lab = open_experiment(THREADS_FILE, LANGUAGE_EN, 80, 24);
    type(lab, "]");
    assert_hides(lab, "With ten threads");
    assert_shows(lab, "Simulating...");
    assert_shows(lab, "Suits: A slow API");
    press(lab, KEY_CODE_UP);
    assert_shows(lab, "Suits: A fast API");
    type(lab, "Y");
    assert_shows(lab, "not complete yet");
    wait_for_result(lab);
    assert_shows(lab, "With ten threads, 137 requests fail.");
    assert_shows(lab, "[ × 137 ]");
    assert_shows(lab, "over 1,154");
    assert_hides(lab, "✓"); /* Both rows have a failure. */
    assert_shows(lab, "× down");
    assert_false(update_wants_frames(&lab->model));
    type(lab, "Y");
    assert_non_null(strstr(lab->model.answer, "| Ten threads | × 137 | 120 (limit: threads) |"));
    close_lab(lab);
}

static void a_cell_opens_its_run_and_escape_returns(void **)
{
    struct lab *lab = open_experiment(THREADS_FILE, LANGUAGE_EN, 120, 40);
    open_table(lab);
    page_click_on(lab, "× 137");
    wait_for_result(lab);
    assert_shows(lab, "Some requests fail.");
    assert_shows(lab, "137");
    assert_int_equal(get_explore(lab)->player.shown_ns, 4 * SECOND_NS);
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "[ × 137 ]");
    press(lab, KEY_CODE_RIGHT);
    press_and_wait(lab, KEY_CODE_ENTER);
    uint64_t ended_ns = explore_get_selected_row(get_explore(lab))->result.ended_early_ns;
    assert_in_range(ended_ns, MS_NS, 2 * SECOND_NS);
    assert_int_equal(get_explore(lab)->player.shown_ns, ended_ns);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "[ 120 ]");
    type(lab, "[");
    assert_hides(lab, "How many threads?");
    close_lab(lab);
}

static void a_phone_shows_one_column_for_all_options(void **)
{
    struct lab *lab = open_experiment(THREADS_FILE, LANGUAGE_EN, 44, 40);
    page_click_on(lab, "Answer");
    wait_for_result(lab);
    assert_hides(lab, "limit: threads");
    assert_shows(lab, "× 137");
    page_click_on(lab, "Failed with a slow API");
    assert_hides(lab, "limit: threads");
    assert_shows(lab, "over 1,154");
    page_click_on(lab, "Ten threads");
    assert_shows(lab, "limit: threads");
    page_click_on(lab, "Served in a surge");
    page_click_on(lab, "Watch this run");
    assert_int_equal(get_explore(lab)->position.plan.faults[0].action, 1);
    close_lab(lab);
}

static void the_longest_labels_are_never_cut(void **)
{
    static const int sizes[][2] = {{40, 28}, {59, 50}, {80, 24}, {100, 30}, {120, 40}, {250, 70}};
    char source[FILE_BYTES] = "";
    edit_threads_file(&TEXT(source), "\"Crash\"", "\"WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW\"");
    struct lab *lab = open_experiment_text(source, 80, 24);
    open_table(lab);
    press(lab, KEY_CODE_RIGHT);
    press(lab, KEY_CODE_RIGHT);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        page_resize(lab, sizes[i][0], sizes[i][1]);
        page_assert_nothing_cut(lab);
        assert_shows(lab, "× down");
    }
    close_lab(lab);
}

static void enter_walks_through_the_scenes_to_the_table(void **)
{
    static const char *const buttons[] = {"Enter  Slow down the API", "Enter  Replay with 50",
                                          "Enter  Replay: Try a surge", "Enter  See the answer"};
    struct lab *lab = open_experiment(THREADS_FILE, LANGUAGE_EN, 120, 40);
    wait_for_result(lab);
    assert_hides(lab, "Kill the server");
    for (size_t i = 0; i < sizeof buttons / sizeof *buttons; i++) {
        assert_shows(lab, buttons[i]);
        press_and_wait(lab, KEY_CODE_ENTER);
    }
    assert_shows(lab, "How many threads?");
    close_lab(lab);
}

static void a_fault_gets_the_time_of_the_displayed_frame(void **)
{
    for (uint64_t frames = 20; frames < 25; frames++) {
        struct lab *lab = open_experiment_text(SMALL_EXPERIMENT, 80, 24);
        page_wait(lab, frames * FRAME_NS);
        uint64_t shown_ns = get_explore(lab)->player.snapshot->current.now_ns;
        type(lab, "p");
        assert_int_equal(get_explore(lab)->position.plan.faults[0].time_ns, shown_ns);
        close_lab(lab);
    }
}

static void a_link_and_home_open_the_table(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    char address[LINE_BYTES] = "";
    type(lab, "jj]");
    assert_true(location_address_add(&TEXT(address), &lab->model));
    assert_string_equal(address, "#explore=keep-alive,question=reuse&step=tradeoffs");
    press(lab, KEY_CODE_ESCAPE);
    assert_false(tradeoffs_is_shown(&lab->model));
    assert_true(open_link(lab, "#explore=keep-alive&step=tradeoffs"));
    assert_true(tradeoffs_is_shown(&lab->model));
    close_lab(lab);
}

static void a_lesson_shows_the_table_only_in_the_at_work_step(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(open_link(lab, "#8"));
    type(lab, "]");
    assert_int_equal(flow_of(&lab->model)->step, STEP_PREDICT);
    flow_resume(&lab->model, STEP_VARY);
    page_wait(lab, 10 * SECOND_NS);
    type(lab, "Y");
    assert_non_null(strstr(lab->model.answer, "\n| No change | "));
    press(lab, KEY_CODE_ESCAPE);
    open_table(lab);
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(lab->model.screen->name, "work");
    type(lab, "[");
    press(lab, KEY_CODE_RIGHT);
    press_and_wait(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Back to the answer");
    press(lab, KEY_CODE_ESCAPE);
    assert_true(tradeoffs_is_shown(&lab->model));
    type(lab, "[");
    assert_int_equal(flow_of(&lab->model)->step, STEP_VARY);
    close_lab(lab);
}

/* --- An author's mistakes --------------------------------------------------------------------- */

static void collect_mistake(void *mistakes, const char *line)
{
    text_add(mistakes, line);
}

static void a_mistake_is_reported_with_its_line_and_cause(void **)
{
    static const struct {
        const char *original, *replacement, *cause;
    } mistakes[] = {
        {"tradeoffs question", "tradeoffs conditions", "must follow a `tradeoffs question`"},
        {"tradeoffs note", "tradeoffs remark", "`remark`"},
        {"threads=few", "threads=some", "few, many"},
        {"threads=few", "threads=few d@1s", "move the fault"},
        {"threads=few\ntradeoffs suits", "threads=few\n#", "add a `tradeoffs suits`"},
        {"option many", "option few", "`few`"},
        {"best=high", "best=most", "`most`"},
        {"best=high", "threads=many", "both this column and the option `few`"},
        {"usual users.latency_p99", "usual users.speed", "speed"},
        {"x@1s", "x@1s x@2s", "cannot happen with the option `few`"},
        {"{few:slow}", "{few:fast}", "no cell `few:fast`"},
        {"tradeoffs answer", "tradeoffs answer if=\"few:slow wins\"", "`few:slow wins`"},
        {"tradeoffs answer", "tradeoffs answer if=\"few:slow < few:usual\"", "usual"},
        {"tradeoffs answer", "tradeoffs recommend if=\"few:slow fails\"", "without if="},
        {"tradeoffs expect few:crash", "tradeoffs question \"Again?\" #", "appears twice"},
        {"tradeoffs expect few:crash", "tradeoffs include up ../a.lab #", "cannot be included"},
        {"tradeoffs expect few:crash", "tradeoffs include other missing.lab #", "missing.lab"},
        {"\"Usual p99\" before", "\"Usual p99\" capacity", "cannot have a fault"},
        {"seed 3", "field rate \"Rate\" 5/s 6/s..9/s", "inside the range"},
        {"seed 3", "field Rate \"Rate\" 5 1..9", "cannot name a field"},
        {"seed 3", " field rate \"Rate\" 5 1..9", "cannot be indented"},
        {"tradeoffs answer", "control late", "move it above line"},
        {"many:slow <", "many:slow >", "found 0, 137"},
        {"< few:slow", "< few:usual", "usual"},
        {"51ms", "soon", "`soon`"},
        {"== down", "< 10s", "found down"},
        {"\"Try a slow API\" d@1s", "\"Look\"", "the same figures"},
        {"after=x", "after=z", "no fault with the key `z`"}};
    for (size_t i = 0; i < sizeof mistakes / sizeof *mistakes; i++) {
        char source[FILE_BYTES] = "", path[] = TEMPORARY_PATH, found[FILE_BYTES] = "", position[32];
        text_printf(
            &TEXT(position), ".lab:%d:",
            edit_threads_file(&TEXT(source), mistakes[i].original, mistakes[i].replacement));
        write_temporary_file(path, source);
        uint32_t count = experiment_check_file(path, 0, LANGUAGE_EN, collect_mistake, &TEXT(found));
        assert_int_equal(unlink(path), 0);
        if (count != 1 || !strstr(found, position) || !strstr(found, mistakes[i].cause))
            fail_msg("%s at %s gave: %s", mistakes[i].replacement, position, found);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_work_while_the_cells_are_pending),
        cmocka_unit_test(a_cell_opens_its_run_and_escape_returns),
        cmocka_unit_test(a_phone_shows_one_column_for_all_options),
        cmocka_unit_test(the_longest_labels_are_never_cut),
        cmocka_unit_test(enter_walks_through_the_scenes_to_the_table),
        cmocka_unit_test(a_fault_gets_the_time_of_the_displayed_frame),
        cmocka_unit_test(a_link_and_home_open_the_table),
        cmocka_unit_test(a_lesson_shows_the_table_only_in_the_at_work_step),
        cmocka_unit_test(a_mistake_is_reported_with_its_line_and_cause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
