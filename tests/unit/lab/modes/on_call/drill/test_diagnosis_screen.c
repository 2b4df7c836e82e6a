/* Plays the six incidents on their screen with the main button alone, in the order of the path. */
/* Tier: ci, on-call, costly, slow, cost=10. */
#include "tests/unit/fixtures/host_fixture.h"

#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/app/file_editor/editor.h"
#include "lab/app/input/choice_list.h"
#include "lab/modes/on_call/drill/screen.h"

#define MAX_INCIDENT_TAPS 80

/* The last size is the smallest phone, on which the test then taps. */
static void check_incident_sizes(struct lab *lab)
{
    static const int sizes[][2] = {{120, 40}, {80, 24}, {PHONE_COLUMNS, PHONE_ROWS}};
    for (int i = 0; i < 3 * LANGUAGES; i++) {
        model_set_language(&lab->model, (enum language)(i / 3));
        page_resize(lab, sizes[i % 3][0], sizes[i % 3][1]);
        page_assert_nothing_cut(lab);
    }
}

static void follow_hints(struct lab *lab)
{
    const struct drill_view *view = drill_view_of(&lab->model);
    for (int taps = 0; lab->model.screen == &drill_screen; taps++) {
        assert_true(taps < MAX_INCIDENT_TAPS);
        assert_int_not_equal(drill_verdict(view->drill), DRILL_FAILED);

        /* The main button and the one beside it never both offer the test. */
        model_set_language(&lab->model, LANGUAGE_EN);
        page_resize(lab, 120, 40);
        if (!file_editor_is_open(&lab->model))
            assert_int_not_equal(shows(lab, "Enter  Test my repair"),
                                 shows(lab, "test  Test my repair"));

        check_incident_sizes(lab);
        tap(lab, spot_key("Enter"));
    }
}

static void hints_alone_finish_each_incident_and_lead_to_the_next(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct home_drills *drills = home_get_drills(&lab->model);
    const struct drill_view *view = drill_view_of(&lab->model);
    screen_enter(&lab->model, "calls", 0);
    press(lab, KEY_CODE_ENTER);

    for (int i = 0; i < 6; i++) {
        assert_int_equal(view->index, i);
        assert_true(drills->items[i].type->hides_cause);
        follow_hints(lab);

        /* The question precedes the hints that name the cause, and so any repair. */
        assert_false(drill_used_hints(view->drill));
        assert_int_equal(drill_verdict(view->drill), DRILL_UNTESTED);
        struct diagnosis_answer answer;
        assert_ptr_equal(lab->model.screen, &drill_question_screen);
        check_incident_sizes(lab);
        diagnosis_get_answer(view->drill, 0, &answer);
        tap(lab, choice_list_make_spot(0));
        assert_int_equal(shows(lab, "정답입니다"), answer.is_right);

        follow_hints(lab);
        assert_true(drills->is_passed[i]);
        assert_ptr_equal(lab->model.screen, &drill_ending_screen);
        check_incident_sizes(lab);
        assert_int_equal(shows(lab, "정답입니다"), answer.is_right);
        assert_int_equal(shows(lab, "오답입니다"), !answer.is_right);
        tap(lab, spot_key("Enter"));
    }
    assert_ptr_not_equal(lab->model.screen, &drill_screen);
    close_lab(lab);
}

static void a_skipped_question_returns_after_the_test(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(drill_screen_open(&lab->model, "logins-fail-again"));
    follow_hints(lab);
    press(lab, KEY_CODE_ESCAPE);
    follow_hints(lab);

    model_set_language(&lab->model, LANGUAGE_EN);
    page_resize(lab, 80, 24);
    assert_shows(lab, "What was it?");
    assert_shows(lab, "✓ passed with hints");
    close_lab(lab);
}

static void a_narrow_screen_has_the_method_in_one_line(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    assert_true(drill_screen_open(&lab->model, "logins-fail"));
    assert_shows(lab, "Where you have looked");
    assert_shows(lab, "the clock waits for you");

    page_resize(lab, 80, 24);
    assert_false(shows(lab, "The status code"));
    assert_shows(lab, "db-1 MySQL");

    const char *line = "curl -I localhost/login\n";
    send_key(lab, &(struct key){.code = KEY_CODE_PASTE, .text = line, .length = strlen(line)});
    drill_advance_until_ready(drill_view_of(&lab->model)->drill);
    assert_shows(lab, "● status  ○ nginx log  ○ process  ○ app log  ○ databases  ○ hosts");
    close_lab(lab);
}

static void a_phone_has_room_for_the_main_label(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, PHONE_COLUMNS, PHONE_ROWS);
    assert_true(drill_screen_open(&lab->model, "site-down"));
    assert_shows(lab, "Show a hint");
    tap(lab, spot_key("Enter"));
    assert_shows(lab, "Show the command");
    assert_target(lab, (struct spot){SPOT_ITEM, DRILL_TEST_ITEM});
    close_lab(lab);
}

static void a_table_is_narrowed_instead_of_wrapped(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const char *line = "ssh app-1 free -m\n";
    assert_true(drill_screen_open(&lab->model, "site-down"));
    send_key(lab, &(struct key){.code = KEY_CODE_PASTE, .text = line, .length = strlen(line)});
    assert_shows(lab, "buff/cache   available");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hints_alone_finish_each_incident_and_lead_to_the_next),
        cmocka_unit_test(a_skipped_question_returns_after_the_test),
        cmocka_unit_test(a_narrow_screen_has_the_method_in_one_line),
        cmocka_unit_test(a_table_is_narrowed_instead_of_wrapped),
        cmocka_unit_test(a_phone_has_room_for_the_main_label),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
