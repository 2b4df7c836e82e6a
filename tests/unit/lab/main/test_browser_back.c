/* Tests that the browser's Back button loses no input. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/meeting_fixture.h"

#include "lab/app/building/building.h"
#include "lab/app/commands/command.h"
#include "lab/main/page_bridge.h"
#include "lab/modes/on_call/drill/advanced/advanced.h"

static void an_unsaved_world_is_saved(void **)
{
    struct where location = place_make();
    char path[PATH_OF + 64];
    assert_int_equal(setenv("XDG_DATA_HOME", location.folder, 1), 0);
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    model_command(&lab->model, "machine spare-1");
    assert_true(building_is_unsaved(&lab->model));
    location_go(&lab->model, "#");
    assert_ptr_equal(lab->model.screen, lab->model.screens[0]);
    snprintf(path, sizeof path, "%s/outage/worlds/unsaved.lab", location.folder);
    char *saved = read_whole(path);
    assert_contains(saved, "machine spare-1");
    free(saved);
    for (; strcmp(path, location.folder) != 0; *strrchr(path, '/') = 0)
        assert_int_equal(remove(path), 0);
    close_lab(lab);
    place_remove(&location);
}

static void a_running_incident_warns_first(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(advanced_open(&lab->model, "1", 0));
    for (int i = 0; i < 600 && !shows(lab, "You have been paged."); i++) {
        update_time(&lab->model, SECOND_NS / 2);
        while (update_work(&lab->model))
            ;
    }
    press(lab, KEY_CODE_ENTER);
    type(lab, "top");
    location_go(&lab->model, "#list=on-call");
    assert_string_equal(lab->model.screen->name, "drill");
    assert_string_equal(lab->model.field.text, "top");
    assert_shows(lab, "again to leave");
    location_go(&lab->model, "#");
    assert_ptr_equal(lab->model.screen, lab->model.screens[0]);
    close_lab(lab);
}

static void a_host_keeps_a_guess_and_a_takeaway(void **)
{
    struct where location = place_make();
    struct lab *lab = begin_meeting(&location, SHORT_TOPIC);
    struct saved_sentence stored[4];
    type(lab, "4321");
    location_go(&lab->model, "#");
    kill_lab(lab);
    lab = resume_meeting(&location);
    assert_true(rounds_guess(&lab->model, 0)->locked);
    assert_int_equal(rounds_guess(&lab->model, 0)->number, 4321);
    go_on_to(lab, &takeaway_screen);
    type(lab, "fsync");
    location_go(&lab->model, "#");
    assert_ptr_equal(lab->model.screen, lab->model.screens[0]);
    assert_int_equal(progress_sentences(lab->model.progress, SHORT_LESSON, NOW, stored, 4), 1);
    assert_string_equal(stored[0].words, "fsync");
    kill_lab(lab);
    place_remove(&location);
}

static void a_guest_only_switches_the_round(void **)
{
    const char *first_round_link = "#meeting=01-plug:plug&part=1&question=1&round=1";
    char address[LINE_BYTES] = "";
    struct lab *lab = open_lab(LANGUAGE_EN);
    lab->model.slices = true;
    location_go(&lab->model, "#meeting=01-plug:plug");
    submit_words(lab, "Minsu");
    submit_words(lab, "400");
    type(lab, "2");
    location_go(&lab->model, first_round_link);
    location_address_add(&TEXT(address), &lab->model);
    assert_string_equal(address, first_round_link);
    assert_string_equal(rounds_field(&lab->model)->text, "400");
    send_key(lab, &(struct key){.code = KEY_CODE_CONTROL, .letter = 'e', .control = true});
    type(lab, "0"); /* The page appends to a field in this way. */
    assert_string_equal(rounds_field(&lab->model)->text, "4000");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "Copy this line.");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unsaved_world_is_saved),
        cmocka_unit_test(a_running_incident_warns_first),
        cmocka_unit_test(a_host_keeps_a_guess_and_a_takeaway),
        cmocka_unit_test(a_guest_only_switches_the_round),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
