/* Tests the meetings that run on a core topic's live system. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/meeting_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/explore/tradeoffs/view.h"
#include "lab/app/input/paste.h"
#include "lab/course/experiment/tour.h"
#include "lab/screens/lesson/meeting/guest.h"

static struct lab *begin_live_meeting(const struct where *place, const char *ids)
{
    struct lab *lab = place ? start_with_progress(place, LANGUAGE_EN) : open_lab(LANGUAGE_EN);
    set_size(lab, 80, 24);
    plan_lessons(lab, ids);
    meeting_of(&lab->model)->plan.has_tours = false;
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &group_guess_screen);
    finish_frame(lab);
    return lab;
}

static void guess_and_watch(struct lab *lab)
{
    paste(lab, "A: a\nB: b\nC: c");
    press(lab, KEY_CODE_ENTER);
    assert_fits_everywhere(lab);
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &live_watch_screen);
    assert_hides(lab, "Result:");
    finish_run(lab);
    assert_shows(lab, "Result:");
}

/* Each figure that the stop shares with the answer must be in that cell of the meeting's table. */
static void assert_answer_has_figures(struct lab *lab, const struct experiment *experiment,
                                      const struct experiment_stop *stop, const char *watched)
{
    struct tradeoffs_report report;
    tradeoffs_make_report(&report, explore_get_state(&lab->model), LANGUAGE_EN);
    assert_string_equal(report.table->question.in[0],
                        questions_get_table(experiment, 0)->question.in[0]);
    for (int i = 0; i < stop->agreement_count; i++) {
        struct tradeoffs_cell cell;
        enum tradeoffs_fact fact;
        assert_true(tradeoffs_parse_cell(report.table, stop->agreements[i].cell, &cell, &fact));
        const char *figure = report.figures[cell.option][cell.column].text;
        assert_contains(
            meeting_of(&lab->model)->records[0].conclusions[0][0].parts[CONCLUSION_CELLS], figure);
        /* A verdict and an outage without an end are words, whose agreement `outage check`
         * verifies. */
        if (report.table->columns[cell.column].kind != TRADEOFFS_VERDICT &&
            strcmp(figure, "down") != 0)
            assert_contains(watched, figure);
    }
}

static void describe_shown_stop(struct text *to, const struct lab *lab)
{
    struct explore_caption caption;
    explore_make_caption(&caption, &lab->model);
    text_printf(to, "%s %s\n", caption.headline, caption.detail);
    explore_append_table(to, explore_get_state(&lab->model), LANGUAGE_EN);
}

static void assert_topic_agrees(struct lab *learner, uint32_t index)
{
    char watched[CONCLUSION_BYTES];
    char toured[CONCLUSION_BYTES];
    const struct experiment *experiment = home_get_experiments(&learner->model)->items[index];
    const struct experiment_tour *tour = topic_lesson_find_tour(experiment);
    assert_non_null(tour);
    assert_non_null(questions_get_table(experiment, 0)->definition.in[LANGUAGE_KO]);
    const int answer_stop = tour->stops[tour_find_guess_stop(tour)].guess.answer_stop;
    assert_true(explore_open_from_request(
        &learner->model, &(struct explore_request){
                             .name = experiment->name, .tour = tour->name, .is_on_path = true}));
    explore_go_to_tour_stop(&learner->model, answer_stop);
    wait_for_result(learner);
    /* A stop without a fault shows its text before its clock pauses. */
    while (!explore_get_state(&learner->model)->player.is_auto_paused &&
           update_wants_frames(&learner->model))
        page_wait(learner, FRAME_NS);
    describe_shown_stop(&TEXT(toured), learner);
    model_home(&learner->model);

    struct lab *lab = begin_live_meeting(NULL, experiment->name);
    guess_and_watch(lab);
    assert_fits_everywhere(lab);
    describe_shown_stop(&TEXT(watched), lab);
    assert_string_equal(watched, toured);
    press(lab, KEY_CODE_ENTER);
    wait_for_result(lab);
    update_time(&lab->model, 0);
    assert_answer_has_figures(lab, experiment, &tour->stops[answer_stop], watched);
    assert_true(meeting_of(&lab->model)->records[0].conclusions[0][LANGUAGE_KO].settings[0]);
    close_lab(lab);
}

static void the_tour_the_meeting_and_the_answer_agree(void **state)
{
    (void)state;
    struct lab *learner = open_lab(LANGUAGE_EN);
    for (uint32_t i = 0; i < home_get_experiments(&learner->model)->count; i++)
        assert_topic_agrees(learner, i);
    close_lab(learner);
}

static void a_phone_guesses_and_the_meeting_survives_a_restart(void **state)
{
    (void)state;
    struct where place = place_make();
    struct lab *lab = open_lab(LANGUAGE_KO);
    set_size(lab, 40, 36);
    lab->model.slices = true;
    assert_true(guest_open(&lab->model, SHORT_TOPIC ",replication"));
    submit_words(lab, "Mina");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "]");
    finish_frame(lab);
    assert_fits_everywhere(lab);
    type(lab, "L]");
    submit_words(lab, "2");
    press(lab, KEY_CODE_ENTER);
    close_lab(lab);

    lab = begin_live_meeting(&place, "replication");
    paste(lab, host.copied);
    press(lab, KEY_CODE_ENTER);
    kill_lab(lab);
    lab = resume_meeting(&place);
    assert_string_equal(person_name(&lab->model, 0), "Mina");
    assert_string_equal(rounds_guess(&lab->model, 0)->field.text, "b");
    go_on_to(lab, &live_watch_screen);
    kill_lab(lab);
    lab = resume_meeting(&place);
    assert_ptr_equal(lab->model.screen, &live_watch_screen);
    go_on_to(lab, &summary_screen);
    assert_int_equal(meeting_of(&lab->model)->records[0].questions[0].guesses[0].last, 1);
    for (uint32_t i = 0; i < HOME_LESSONS; i++)
        assert_false(home_of(&lab->model)->begun[i]);
    type(lab, "1");
    finish_run(lab);
    assert_shows(lab, "Result:");
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, &summary_screen);
    kill_lab(lab);
    lab = start_with_progress(&place, LANGUAGE_EN);
    type(lab, "g"); /* What was played is not proposed again. */
    assert_string_equal(meeting_of(&lab->model)->plan.lessons[1], "keep-alive");
    kill_lab(lab);
    place_remove(&place);
}

static void a_what_if_returns_and_reaches_the_summary(void **state)
{
    char heading[LINE_BYTES] = "";
    (void)state;
    struct lab *lab = begin_live_meeting(NULL, "replication");
    guess_and_watch(lab);
    type(lab, "w");
    press(lab, KEY_CODE_RIGHT);
    wait_for_result(lab);
    explore_append_heading(&TEXT(heading), explore_get_state(&lab->model), LANGUAGE_EN);
    type(lab, "s");
    assert_non_null(lab->model.session);
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, &what_if_screen);
    press(lab, KEY_CODE_ESCAPE);
    finish_frame(lab);
    assert_shows(lab, "Result:");
    press(lab, KEY_CODE_ENTER);
    type(lab, "w");
    assert_ptr_equal(lab->model.screen, &what_if_screen);
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, &conclusion_screen);
    go_on_to(lab, &summary_screen);
    type(lab, "y");
    assert_contains(host.copied, heading);
    assert_contains(host.copied, "Study next: ");
    close_lab(lab);
}

/* These screens have an open lesson but no session, which no other screen has. */
static void every_key_leaves_the_meeting_resumable(void **state)
{
    (void)state;
    struct lab *lab = begin_live_meeting(NULL, "replication");
    for (enum lesson_step step = STEP_PREDICT; step <= STEP_WATCH; step++) {
        for (char key[2] = " "; key[0] <= '~'; key[0]++) {
            flow_step(&lab->model, step);
            type(lab, key);
            view_render(&lab->model, &lab->canvas);
            press(lab, KEY_CODE_ENTER);
            view_render(&lab->model, &lab->canvas);
            model_home(&lab->model);
            meeting_resume(&lab->model);
            assert_true(meeting_is_on(&lab->model));
        }
    }
    close_lab(lab);
}

static void clicks_enter_guesses(void **state)
{
    (void)state;
    struct lab *lab = begin_meeting(NULL, SHORT_TOPIC);
    int64_t guess = 0;
    set_size(lab, 120, 40);
    view_render(&lab->model, &lab->canvas);
    int cell = 120 * 40 - 1;
    while (cell && canvas_spot_at(&lab->canvas, cell / 120, cell % 120).kind != SPOT_ITEM)
        cell--;
    page_click(lab, cell / 120, cell % 120);
    assert_true(rounds_read(&lab->model, 0, &guess));
    assert_int_equal(guess, flow_scale(&lab->model, flow_of(&lab->model)->question));
    page_click_on(lab, "paste the chat");
    assert_true(paste_prompt_is_open(&lab->model));
    submit_words(lab, "B: 7");
    press(lab, KEY_CODE_ENTER);
    page_click_on(lab, "paste the chat");
    paste(lab, "A: 3\nC: 9");
    press(lab, KEY_CODE_ENTER);
    assert_true(rounds_in_second(&lab->model));
    assert_string_equal(rounds_guess(&lab->model, 1)->field.text, "7");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_tour_the_meeting_and_the_answer_agree),
        cmocka_unit_test(a_phone_guesses_and_the_meeting_survives_a_restart),
        cmocka_unit_test(a_what_if_returns_and_reaches_the_summary),
        cmocka_unit_test(every_key_leaves_the_meeting_resumable),
        cmocka_unit_test(clicks_enter_guesses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
