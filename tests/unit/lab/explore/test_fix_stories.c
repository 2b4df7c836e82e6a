/* Plays each core topic's story of "Fix it now" at 80x24, with keys that the screen shows. */
#include "lab/app/explore/fixes/fixes.h"
#include "tests/unit/fixtures/explore_fixture.h"

static void press_main_button(struct lab *lab, const char *label)
{
    finish_frame(lab);
    assert_shows(lab, label);
    page_assert_nothing_cut(lab);
    press(lab, KEY_CODE_ENTER);
    finish_frame(lab);
}

static void play_story(void **name)
{
    struct lab *lab = open_experiment(*name, LANGUAGE_EN, 80, 24);
    const struct explore *explore = explore_get_state(&lab->model);
    assert_shows(lab, "ix an outage");
    type(lab, "F");
    press_main_button(lab, "Skip to the result");
    press_main_button(lab, "Fix it now");
    assert_shows(lab, "choose a fix");
    assert_hides(lab, "✓ in");
    for (int i = 0; i < EXPERIMENT_RESPONSES; i++)
        press(lab, KEY_CODE_DOWN);
    press_main_button(lab, "Try this fix");
    press_main_button(lab, "Skip to the result");
    assert_true(explore_find_value_row(explore, 0)->result.fix.verdict > FIX_WORKED);
    while (explore_get_selected_row(explore)->result.fix.verdict != FIX_WORKED) {
        assert_true(fixes_get_selected_response(explore) > 0);
        press(lab, KEY_CODE_UP);
        finish_frame(lab);
    }
    assert_shows(lab, "✓ in");
    assert_shows(lab, "○ Do nothing");
    assert_shows(lab, explore->experiment->measures[fixes_get_trouble(explore)->measures[1]]
                          .label.in[LANGUAGE_EN]);
    if (getenv("SHOW")) {
        print_screen(lab);
        model_set_language(&lab->model, LANGUAGE_KO);
        page_resize(lab, 40, 30);
        shows(lab, "x");
        print_screen(lab);
        model_set_language(&lab->model, LANGUAGE_EN);
        page_resize(lab, 80, 24);
    }
    press_main_button(lab, "Keep this fix");
    assert_shows(lab, "+ - load");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        {.name = "persistence", .test_func = play_story, .initial_state = (char[]){"persistence"}},
        {.name = "replication", .test_func = play_story, .initial_state = (char[]){"replication"}},
        {.name = "keep-alive", .test_func = play_story, .initial_state = (char[]){"keep-alive"}},
        {.name = "websocket", .test_func = play_story, .initial_state = (char[]){"websocket"}},
        {.name = "spof", .test_func = play_story, .initial_state = (char[]){"spof"}},
    };
    return cmocka_run_group_tests(tests, use_shipped_lessons, NULL);
}
