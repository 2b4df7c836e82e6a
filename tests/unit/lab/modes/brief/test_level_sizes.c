/* Draws the lists and the ending of "Grow a chat" on every size of screen. */
#include "tests/unit/fixtures/design_screen_fixture.h"
#include "tests/unit/fixtures/main_path_fixture.h"

#include "lab/session/language/text_file.h"

#define LARGEST                                                                                    \
    "#grow-a-chat&level=6&changes=bus,sockets,threads,bigger,second,always,autostart,data,fetch,"  \
    "move,standby,heartbeat,sentinel,follow,mysql,witness,queue"

static const int sizes[][2] = {{24, 80}, {30, 120}, {40, 120}, {60, 200}, {28, 40}, {48, 42}};

static void assert_fits_everywhere(struct lab *lab)
{
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        set_size(lab, sizes[i][0], sizes[i][1]);
        for (enum language language = 0; language < LANGUAGES; language++) {
            model_set_language(&lab->model, language);
            assert_no_flaw(lab);
        }
    }
    model_set_language(&lab->model, LANGUAGE_EN);
    set_size(lab, 24, 80);
}

static void every_list_fits_beside_the_largest_design(void **state)
{
    (void)state;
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
    assert_shows(lab, "replica");
    assert_shows(lab, "50 users");
    close_lab(lab);
}

static void the_ending_offers_a_summary_and_the_sandbox(void **state)
{
    (void)state;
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
        cmocka_unit_test(the_ending_offers_a_summary_and_the_sandbox)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
