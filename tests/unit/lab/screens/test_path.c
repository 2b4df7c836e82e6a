/* Follows the topics by the main button. Only the ends of lessons are played, to keep it cheap. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/phone_fixture.h"
#include "tests/unit/fixtures/progress_fixture.h"

#include <signal.h>
#include <sys/resource.h>

#include "lab/app/explore/tradeoffs/view.h"
#include "lab/page_bridge.h"
#include "lab/screens/lesson/flow/save.h"

#define CORE_TOPICS      5
#define MAX_TOUR_PRESSES 6

/* Returns the number of the tour's buttons that were pressed. */
static int finish_tour(struct lab *lab)
{
    const struct explore *explore = explore_get_state(&lab->model);
    for (int i = 0; explore_is_touring(explore) || explore_awaits_result(explore); i++) {
        assert_true(i <= 2 * EXPERIMENT_STOPS);
        /* Only an introduction may be read before its requests have finished. */
        if (explore->is_live && explore->player.is_clip && explore->position.stop > 0)
            assert_false(explore_stop_is_immediate(explore, explore_get_tour_stop(explore)));
        bool skips = explore_get_next_step(explore).kind == EXPLORE_SKIP_TO_RESULT;
        press(lab, KEY_CODE_ENTER);
        if (skips) /* A tour goes on only once it has shown its result. */
            page_wait(lab, FRAME_NS);
    }
    return explore->position.stop;
}

static bool is_done(struct lab *lab, enum path_kind kind, uint32_t index)
{
    return path_describe_step(&lab->model, path_make_step(kind, index), LANGUAGE_EN).is_done;
}

static void assert_is_first_showing(struct text *shown, const struct explore *explore)
{
    char name[200];
    text_printf(&TEXT(name), "<%s %s>", explore->experiment->name,
                tradeoffs_is_open(explore)
                    ? explore->experiment->tradeoffs->question.in[LANGUAGE_EN]
                    : explore->tour->name);
    if (strstr(shown->at, name))
        fail_msg("%s is shown twice", name);
    text_add(shown, name);
}

static void play_step(struct lab *lab, uint32_t step, struct text *shown)
{
    struct model *model = &lab->model;
    const struct explore *explore = explore_get_state(model);
    if (explore_is_shown(model))
        assert_is_first_showing(shown, explore);
    if (path_get_kind(step) == PATH_LESSON) {
        assert_ptr_equal(flow_of(model)->lesson, home_of(model)->lessons[step]);
        flow_step(model, STEP_WORK);
        if (tradeoffs_is_shown(model)) {
            assert_is_first_showing(shown, explore);
            press(lab, KEY_CODE_ENTER);
        }
        return;
    }
    if (path_get_kind(step) == PATH_DRILL) {
        assert_string_equal(drill_about(drill_view_of(model)->drill)->id,
                            path_get_drill(model, step)->id);
        for (int i = 0; i < 100 && model->screen == &drill_screen; i++)
            press(lab, KEY_CODE_ENTER);
        return;
    }
    assert_string_equal(explore->experiment->name, path_get_experiment(model, step)->name);
    if (path_get_kind(step) == PATH_TOUR) {
        assert_ptr_equal(explore->tour, explore->experiment->tours);
        assert_in_range(finish_tour(lab), 1, MAX_TOUR_PRESSES);
    } else {
        assert_true(tradeoffs_is_shown(model));
        assert_int_equal(explore->tradeoffs.question, 0);
    }
}

static void enter_visits_every_step_once_and_names_the_next(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct path *path = path_list_topics(&lab->model);
    static const char *const buttons[] = {[PATH_ANSWER] = "Enter  See the answer",
                                          [PATH_LESSON] = "Enter  Next lesson",
                                          [PATH_DRILL] = "Enter  Drill"};
    char names[16384] = "";
    struct text shown = TEXT(names);
    for (int i = 0; i < path->topic_count; i++) {
        const struct path_topic *topic = &path->topics[i];
        assert_int_equal(path_get_kind(topic->steps[0]), i < CORE_TOPICS ? PATH_TOUR : PATH_LESSON);
        assert_shows(lab, topic->name.in[LANGUAGE_EN]);
        for (int k = 0; k < topic->step_count; k++) {
            if (k)
                assert_shows(lab, buttons[path_get_kind(topic->steps[k])]);
            press(lab, KEY_CODE_ENTER);
            play_step(lab, topic->steps[k], &shown);
        }
        assert_int_equal(path_count_done(&lab->model, topic), topic->step_count);
    }
    page_click_on(lab, "Finish and go home");
    assert_shows(lab, "You have finished every topic.");
    close_lab(lab);
}

static void free_play_hides_later_lessons_and_returns_to_its_stop(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct explore *explore = explore_get_state(&lab->model);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "step 2 of");
    page_click_on(lab, "Free play");
    assert_false(explore_is_touring(explore));
    assert_int_not_equal(explore->hidden.controls, 0);
    wait_for_result(lab);
    page_click_on(lab, "Back to the tour");
    assert_shows(lab, "step 2 of");
    assert_false(is_done(lab, PATH_TOUR, 0));
    close_lab(lab);
}

static void a_lesson_skips_what_was_seen_only_on_the_path(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct flow *flow = flow_of(&lab->model);
    press(lab, KEY_CODE_ENTER);
    finish_tour(lab);
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow->step, STEP_PREDICT);
    type(lab, "[");
    assert_int_equal(flow->step, STEP_TRY);
    flow_step(&lab->model, STEP_WORK);
    assert_false(tradeoffs_is_shown(&lab->model));
    type(lab, "[");
    assert_true(tradeoffs_is_shown(&lab->model));
    home_of(&lab->model)->done[0] = false;
    location_go(&lab->model, "#1");
    assert_int_equal(flow->step, STEP_TRY);
    flow_step(&lab->model, STEP_WORK);
    assert_true(tradeoffs_is_shown(&lab->model));
    close_lab(lab);
}

static void a_released_link_ends_on_the_main_answer_and_leads_on(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(open_link(lab, "#explore=keep-alive"));
    for (int round = 0; round < 2; round++) {
        for (int i = 0; !tradeoffs_is_shown(&lab->model); i++) {
            assert_true(i < 100);
            press(lab, KEY_CODE_ENTER);
        }
        assert_int_equal(explore_get_state(&lab->model)->tradeoffs.question, 0);
        assert_shows(lab, "Enter  Next lesson");
        if (!round) /* Watching a figure's run is a detour, and not a loop. */
            press(lab, KEY_CODE_RIGHT);
        press(lab, KEY_CODE_ENTER);
    }
    assert_int_equal(flow_of(&lab->model)->lesson->number, 7);
    close_lab(lab);
}

static void a_tick_that_cannot_be_stored_is_reported(void **state)
{
    (void)state;
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct rlimit original;
    save_open(&lab->model, progress, NULL);
    const struct experiment *experiment =
        path_get_experiment(&lab->model, path_make_step(PATH_TOUR, 0));
    path_mark_seen(&lab->model, PATH_TOUR, experiment, 0);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &original), 0);
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, original.rlim_max}), 0);
    path_mark_seen(&lab->model, PATH_ANSWER, experiment, 0);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &original), 0);
    assert_shows(lab, "cannot write");
    assert_true(is_done(lab, PATH_ANSWER, 0));
    close_lab(lab);
    progress_close(progress);
    place_remove(&place);
}

static void ticks_are_stored_and_exported(void **state)
{
    (void)state;
    struct where places[] = {place_make(), place_make()};
    struct progress *first = open_good(&places[0]), *second = open_good(&places[1]);
    struct lab *lab = open_lab(LANGUAGE_EN);
    char error[200];
    uint32_t added;
    save_open(&lab->model, first, NULL);
    press(lab, KEY_CODE_ENTER);
    finish_tour(lab);
    press(lab, KEY_CODE_ENTER);
    close_lab(lab);
    char *text = text_of(first);
    assert_true(progress_import(second, text, strlen(text), &added, LANGUAGE_EN, &TEXT(error)));
    const struct saved_attempt finished = attempt_of("12-spof", NOW);
    assert_true(progress_save(second, &finished, NOW) && progress_done(second, &finished, NOW));
    lab = open_lab(LANGUAGE_EN);
    save_open(&lab->model, second, NULL);
    for (uint32_t i = 0; i < CORE_TOPICS; i++) {
        assert_int_equal(is_done(lab, PATH_TOUR, i), i == 0 || i == 4);
        assert_int_equal(is_done(lab, PATH_ANSWER, i), i == 0 || i == 4);
    }
    assert_int_equal(home_of(&lab->model)->cursor, lesson_numbered(lab, 1));
    close_lab(lab);
    free(text);
    progress_close(first);
    progress_close(second);
    place_remove(&places[0]);
    place_remove(&places[1]);
}

static void assert_address_leads_back(struct lab *lab, const char *part)
{
    char address[LINE_BYTES] = "", again[LINE_BYTES] = "";
    assert_true(location_address_add(&TEXT(address), &lab->model));
    assert_non_null(strstr(address, part));
    location_go(&lab->model, "");
    assert_shows(lab, "Menu");
    location_go(&lab->model, address);
    assert_true(location_address_add(&TEXT(again), &lab->model));
    assert_string_equal(address, again);
    page_assert_nothing_cut(lab);
}

static void each_step_has_an_address(void **state)
{
    (void)state;
    struct lab *lab = page_open(LANGUAGE_EN, PHONE_COLUMNS, PHONE_ROWS);
    lab->model.slices = true;
    page_click_on(lab, "Redis persistence");
    assert_address_leads_back(lab, "#list=topic&part=1");
    tap(lab, spot_key("Enter"));
    assert_address_leads_back(lab, "&step=try&stop=1");
    tap(lab, spot_key("Enter"));
    assert_address_leads_back(lab, "&step=try&stop=2");
    tap(lab, spot_key("]"));
    assert_address_leads_back(lab, "&step=tradeoffs");
    close_lab(lab);
}

static void empty_lines_follow_the_path_in_plain_mode(void **state)
{
    (void)state;
    static char output[32768];
    const char *rest = output;
    shell_run("yes '' | head -8 | OUTAGE_PROGRESS= \"$OUTAGE_PROGRAM\" --plain --lang en", output,
              sizeof output);
    for (const char *const *text =
             (const char *[]){"Enter: Try it", "Enter: Cut the power", "Enter: See the answer",
                              "Enter: Next lesson", "Guess", NULL};
         *text; text++) {
        rest = strstr(rest, *text);
        if (!rest)
            fail_msg("`%s` is missing from:\n%s", *text, output);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(enter_visits_every_step_once_and_names_the_next),
        cmocka_unit_test(free_play_hides_later_lessons_and_returns_to_its_stop),
        cmocka_unit_test(a_lesson_skips_what_was_seen_only_on_the_path),
        cmocka_unit_test(a_released_link_ends_on_the_main_answer_and_leads_on),
        cmocka_unit_test(a_tick_that_cannot_be_stored_is_reported),
        cmocka_unit_test(ticks_are_stored_and_exported),
        cmocka_unit_test(each_step_has_an_address),
        cmocka_unit_test(empty_lines_follow_the_path_in_plain_mode),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
