/* Draws the runs, the lists and the ending of "Grow a chat" on every size of screen. */
/* Tier: ci, design, exhaustive, slow. */
#include "tests/unit/fixtures/design_screen_fixture.h"
#include "tests/unit/fixtures/golden_canvas.h"
#include "tests/unit/fixtures/main_path_fixture.h"
#include "tests/unit/fixtures/phone_fixture.h"

#include "lab/session/language/text_file.h"

#define LARGEST                                                                                    \
    "#grow-a-chat&level=6&changes=bus,sockets,threads,bigger,second,always,autostart,data,fetch,"  \
    "move,standby,heartbeat,sentinel,follow,mysql,witness,queue"

#define WITHOUT_MYSQL_REPLICA                                                                      \
    "#grow-a-chat&level=5&changes=bus,sockets,threads,second,aof,autostart,fetch,move,heartbeat,"  \
    "standby,sentinel,follow"

static const int sizes[][2] = {{24, 80}, {30, 120}, {40, 120}, {60, 200},
                               {28, 40}, {44, 40},  {48, 42}};

/* Every target must contain a block of a finger's size. Only the clock may be finer. */
static void assert_targets_fit_a_finger(struct lab *lab)
{
    const struct canvas *canvas = &lab->canvas;
    struct spot checked = {0};
    for (int i = 0; i < canvas->rows * canvas->columns; i++) {
        const struct spot spot = canvas_spot_at(canvas, i / canvas->columns, i % canvas->columns);
        if (spot.kind == SPOT_NONE || spot.kind == SPOT_TIME || spot_is(spot, checked))
            continue;
        assert_target(lab, spot);
        checked = spot;
    }
}

static void assert_fits_everywhere(struct lab *lab)
{
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        set_size(lab, sizes[i][0], sizes[i][1]);
        for (enum language language = 0; language < LANGUAGES; language++) {
            model_set_language(&lab->model, language);
            assert_no_flaw(lab);
            if (lab->canvas.phone)
                assert_targets_fit_a_finger(lab);
        }
    }
    model_set_language(&lab->model, LANGUAGE_EN);
    set_size(lab, 24, 80);
}

static void assert_golden_screen(struct lab *lab, int rows, int columns, const char *name)
{
    set_size(lab, rows, columns);
    assert_no_flaw(lab);
    assert_golden_canvas(&lab->canvas, name);
}

static void every_list_fits_beside_the_largest_design(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct design *design = open_stored_level(lab);
    for (int level = 1; level <= 6; level++, type(lab, "]"))
        assert_fits_everywhere(lab);

    location_go(&lab->model, LARGEST);
    type(lab, "e");
    for (uint32_t level = 6; level > 0; level--, press(lab, KEY_CODE_TAB)) {
        const struct level *listed = levels_get(design->brief, level);
        for (uint32_t row = 0; row < listed->offer_count; row++, press(lab, KEY_CODE_DOWN)) {
            assert_fits_everywhere(lab);
            assert_shows(lab, design->brief->levels->changes[listed->offers[row]].title[0]);
            assert_shows(lab, "ops-1");
        }
    }

    enter(lab);
    assert_fits_everywhere(lab);
    assert_shows(lab, "50 users");
    assert_golden_screen(lab, 24, 80, "level-largest-80x24");
    assert_golden_screen(lab, 44, 40, "level-largest-phone");
    assert_golden_screen(lab, 40, 120, "level-largest-120x40");
    assert_shows(lab, "Redis replica");
    close_lab(lab);
}

static void a_failed_host_shows_its_culprit_and_then_its_failovers(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    location_go(&lab->model, WITHOUT_MYSQL_REPLICA);
    assert_false(run_design(lab));
    assert_fits_everywhere(lab);
    assert_golden_screen(lab, 24, 80, "level-failed-80x24");
    assert_golden_screen(lab, 30, 120, "level-failed-120x30");
    assert_golden_screen(lab, 44, 40, "level-failed-phone");

    /* The sockets of a dead nginx stay open on the servers, but their users are offline. */
    set_size(lab, 40, 120);
    lab->model.screen->seek(&lab->model, 12 * SECOND_NS);
    assert_shows(lab, "chat-a 0 users");
    assert_shows(lab, "chat-b 0 users");
    assert_hides(lab, "no replica");

    toggle_changes(lab, "mysql");
    assert_true(run_design(lab));
    assert_shows(lab, "✓ nginx failover   ✓ Redis failover   ✓ MySQL failover");
    assert_golden_screen(lab, 40, 120, "level-passed-120x40");
    set_size(lab, 44, 40);
    assert_shows(lab, "✓ nginx/Redis/MySQL failover");
    set_size(lab, 24, 80);
    assert_shows(lab, "✓ nginx, Redis, MySQL failover");
    for (int i = 0; i < 3; i++) {
        press(lab, KEY_CODE_DOWN);
        assert_fits_everywhere(lab);
        assert_hides(lab, "never"); /* That previous figure belongs to host-1 alone. */
    }
    close_lab(lab);
}

static const char *get_played_title(const struct lab *lab)
{
    return attempt_get_test(&design_of(&lab->model)->attempt)->title[LANGUAGE_EN];
}

/* An alert without a delay passes the first two tests of level 6, but not the third. */
static void the_test_that_failed_last_plays_first_after_a_pass(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_stored_level(lab);
    type(lab, "]]]]]");
    toggle_changes(lab, "slow,down-now");
    assert_false(run_design(lab));
    assert_string_equal(get_played_title(lab), "A deploy, and then a hiccup");
    assert_shows(lab, "Test 3 of");

    press(lab, KEY_CODE_UP);
    assert_shows(lab, "This test passes, but another one fails.");
    assert_shows(lab, "host-2 DEAD");
    toggle_changes(lab, "down-now");
    toggle_changes(lab, "down");
    assert_true(run_design(lab));
    assert_string_equal(get_played_title(lab), "A deploy, and then a hiccup");
    assert_shows(lab, "Test 3 of 4");
    close_lab(lab);
}

static void tab_first_lists_the_level_that_has_the_remedy(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct level_progress *levels = &design_of(&lab->model)->levels;
    location_go(&lab->model, "#grow-a-chat&level=3&changes=threads,aof,autostart,twin,bus,fetch");
    assert_false(run_design(lab));

    press_keys(lab, KEYS_MAIN_BUTTON KEYS_LEVEL_EARLIER);
    assert_int_equal(levels->listed_level, 1);
    press_keys(lab, KEYS_LEVEL_EARLIER KEYS_LEVEL_EARLIER);
    assert_int_equal(levels->listed_level, 2);
    close_lab(lab);
}

static void a_finger_reaches_every_test_and_every_brief(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "d");
    for (int rows = 28; rows <= 44; rows += 16) {
        set_size(lab, rows, 40);
        assert_shows(lab, "start here");
        assert_target(lab, spot_row(1));
    }

    location_go(&lab->model, "#grow-a-chat&level=2&changes=sockets,threads");
    assert_false(run_design(lab));
    assert_shows(lab, "Power cut on host-1");
    tap(lab, spot_key(TESTS_MENU_KEY));
    assert_shows(lab, "× Redis crashes");
    tap(lab, spot_key("2"));
    assert_shows(lab, "Redis runs again");
    close_lab(lab);
}

static void the_ending_offers_a_summary_and_the_sandbox(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    struct progress *progress = lab->model.progress;
    struct saved_design saved;
    size_t bytes;
    open_stored_level(lab);
    assert_int_equal(chdir(place.folder), 0);
    type(lab, "]]]]]e56");
    assert_false(
        progress_design_find(progress, "grow-a-chat", DESIGN_CHEAPEST_PASSED, &saved, NULL));

    for (int i = 0; i < 3; i++) {
        enter(lab);
        assert_fits_everywhere(lab);
    }
    assert_shows(lab, "Your first design");
    assert_golden_screen(lab, 40, 120, "level-ending-120x40");
    assert_true(
        progress_design_find(progress, "grow-a-chat", DESIGN_CHEAPEST_PASSED, &saved, NULL));
    assert_int_equal(saved.cents, 3400);

    type(lab, "w");
    char *summary = text_file_read("grow-a-chat.md", &bytes, &(struct error){0});
    assert_non_null(strstr(summary, "examples/chat"));
    assert_non_null(strstr(summary, "level=6&changes=bus,sockets"));
    free(summary);

    lab->model.slices = true;
    type(lab, "s");
    assert_string_equal(lab->model.screen->name, "world");
    pass(lab, 6 * SECOND_NS);
    assert_true(lab->model.look.status.values[STATUS_THROUGHPUT] > 100);
    kill_program(lab);
    assert_int_equal(chdir("/"), 0);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_list_fits_beside_the_largest_design),
        cmocka_unit_test(a_failed_host_shows_its_culprit_and_then_its_failovers),
        cmocka_unit_test(the_test_that_failed_last_plays_first_after_a_pass),
        cmocka_unit_test(tab_first_lists_the_level_that_has_the_remedy),
        cmocka_unit_test(a_finger_reaches_every_test_and_every_brief),
        cmocka_unit_test(the_ending_offers_a_summary_and_the_sandbox)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
