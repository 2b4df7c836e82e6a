/* Tests that work survives a second window, a reload and an undo, or that the user is warned. */
/* Tier: ci. */
#include "tests/unit/fixtures/small_data_fixture.h"

#include <signal.h>
#include <sys/resource.h>

#include "lab/app/file_editor/editor.h"

static struct lab *open_window(const struct where *place, const char *address)
{
    struct lab *lab = start_program(place);
    location_go(&lab->model, address);
    update_finish(&lab->model);
    while (drill_screen.listener->work(&lab->model))
        continue;
    return lab;
}

static void run_line(struct lab *lab, const char *line)
{
    press_keys(lab, line);
    press_keys(lab, KEYS_ENTER);
    while (drill_busy(drill_view_of(&lab->model)->drill))
        update_time(&lab->model, SECOND_NS / 4);
}

static void a_second_window_does_not_replace_an_incident(void **)
{
    struct where place = place_make();
    struct lab *first = open_window(&place, "#drill=site-down");
    struct lab *second = open_window(&place, "#drill=site-down");
    run_line(first, "ssh app-1");
    run_line(first, "echo first > /tmp/note");
    run_line(second, "echo second > /tmp/note");
    assert_shows(second, "another window");
    press_keys(second, KEYS_ESCAPE);
    assert_shows(second, "again to leave");
    press_keys(second, KEYS_ESCAPE);

    /* Only looking at the work does not take it from the first window. */
    location_go(&second->model, "#drill=site-down");
    update_finish(&second->model);
    assert_shows(second, "echo first");
    run_line(first, "echo more >> /tmp/note");
    assert_hides(first, "another window");
    kill_program(first);
    kill_program(second);

    first = open_window(&place, "#drill=site-down");
    assert_shows(first, "echo more");
    kill_program(first);
    place_remove(&place);
}

static void a_meeting_keeps_what_the_first_window_stored(void **)
{
    struct where place = place_make();
    struct progress *first = open_good(&place), *second = open_good(&place);
    struct saved_result plan = {.topic = "meeting-plan", .subject = "next", .name = "people"};
    assert_true(progress_result_text(first, &plan, "Minsu\n", NOW));
    assert_true(progress_result_text(second, &plan, "Minsu\n", NOW));
    assert_true(progress_result_text(first, &plan, "Minsu\nYuna\n", NOW));
    assert_false(progress_result_text(second, &plan, "Minsu\nJun\n", NOW));
    assert_true(progress_has_words(second) && !progress_has_words(first));
    progress_result_find(second, &plan, plan.words, sizeof plan.words);
    assert_string_equal(plan.words, "Minsu\nYuna\n");
    assert_true(progress_result_text(second, &plan, "Minsu\nYuna\nJun\n", NOW));

    struct saved_sentence sentence = {.lesson = "01-plug", .started_ms = NOW, .words = "first"};
    struct saved_guess guess = {.lesson = "01-plug", .started_ms = NOW, .round = 1, .words = "1"};
    assert_true(progress_sentence(first, &sentence, NOW) && progress_guess(first, &guess));
    sentence.words[0] = guess.words[0] = '2';
    assert_false(progress_sentence(second, &sentence, NOW));
    assert_false(progress_guess(second, &guess));
    sentence.person = guess.person = 1;
    assert_true(progress_sentence(second, &sentence, NOW) && progress_guess(second, &guess));
    progress_close(first);
    progress_close(second);
    place_remove(&place);
}

static void assert_editor_resumes(const char *address, const char *first_keys)
{
    struct where place = place_make();
    struct lab *lab = open_window(&place, address);
    press_keys(lab, first_keys);
    run_line(lab, "nano /tmp/note");
    press_keys(lab, "before the kill");
    assert_true(update_wants_frames(&lab->model));
    update_time(&lab->model, SECOND_NS);
    kill_program(lab);

    lab = open_window(&place, address);
    assert_shows(lab, "before the kill");
    assert_shows(lab, "not saved");
    assert_hides(lab, "Restored");
    press_keys(lab, "before Back, ");
    location_go(&lab->model, "#");
    assert_ptr_equal(lab->model.screen, PLACE_HOME);
    kill_program(lab);

    lab = open_window(&place, address);
    assert_shows(lab, "before Back, before the kill");
    press_keys(lab, "\030n"); /* Ctrl-X and n discard the text. */
    run_line(lab, "nano /tmp/note");
    kill_program(lab);

    lab = open_window(&place, address);
    assert_true(file_editor_is_open(&lab->model));
    assert_hides(lab, "before the kill");
    kill_program(lab);
    place_remove(&place);
}

static void the_text_of_an_editor_survives(void **)
{
    assert_editor_resumes("#drill=site-down", "");
    assert_editor_resumes("#error-pages", KEYS_ENTER "ssh host-1" KEYS_ENTER);
}

static void a_full_disk_warns_about_the_text_of_an_editor(void **)
{
    struct where place = place_make();
    struct lab *lab = open_window(&place, "#drill=site-down");
    run_line(lab, "nano /tmp/note");

    struct rlimit original;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &original), 0);
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){1, original.rlim_max}), 0);
    press_keys(lab, "text");
    update_time(&lab->model, SECOND_NS);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &original), 0);
    assert_shows(lab, "cannot write");
    kill_program(lab);
    place_remove(&place);
}

static void up_recalls_the_commands_after_a_reload(void **)
{
    struct where place = place_make();
    struct lab *lab = open_window(&place, "#drill=site-down");
    run_line(lab, "echo kept > /tmp/note");
    run_line(lab, "nano /tmp/note");
    press_keys(lab, "\030"); /* Ctrl-X leaves the editor with a line that nobody typed. */
    kill_program(lab);

    lab = open_window(&place, "#drill=site-down");
    press(lab, KEY_CODE_UP);
    assert_string_equal(lab->model.field.text, "nano /tmp/note");
    press(lab, KEY_CODE_UP);
    assert_string_equal(lab->model.field.text, "echo kept > /tmp/note");
    kill_program(lab);
    place_remove(&place);
}

static void a_shortened_paste_cannot_be_run(void **)
{
    struct where place = place_make();
    struct lab *lab = open_window(&place, "#drill=site-down");
    char line[2 * FIELD_BYTES] = "rm /tmp/";
    memset(line + strlen(line), 'x', FIELD_BYTES);
    update_key(&lab->model,
               &(struct key){.code = KEY_CODE_PASTE, .text = line, .length = strlen(line)});
    assert_shows(lab, "too long");
    assert_string_equal(lab->model.field.text, "");
    kill_program(lab);
    place_remove(&place);
}

static void change_design(struct lab *lab, const char *line)
{
    press_keys(lab, ":");
    press_keys(lab, line);
    press_keys(lab, KEYS_ENTER);
}

static void a_reopened_design_is_undone_one_change_at_a_time(void **)
{
    struct where place = place_make();
    struct lab *lab = open_window(&place, "#shop-sessions");
    const struct design *design = design_of(&lab->model);
    press_keys(lab, KEYS_MAIN_BUTTON);
    change_design(lab, "machine spare-1");
    change_design(lab, "machine spare-2");
    change_design(lab, "machine mistake");
    press_keys(lab, "u");
    change_design(lab, "machine spare-3");
    assert_non_null(strstr(design->text, "spare-3"));
    kill_program(lab);

    lab = open_window(&place, "#shop-sessions");
    struct lab *other = open_window(&place, "#shop-sessions");
    design = design_of(&lab->model);
    press_keys(lab, "u");
    assert_true(strstr(design->text, "spare-2") && !strstr(design->text, "spare-3"));
    press_keys(lab, "u");
    assert_true(strstr(design->text, "spare-1") && !strstr(design->text, "spare-2"));
    assert_null(strstr(design->text, "mistake"));
    change_design(lab, "machine spare-4");

    change_design(other, "machine elsewhere");
    assert_shows(other, "another window");
    kill_program(other);
    kill_program(lab);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_second_window_does_not_replace_an_incident),
        cmocka_unit_test(a_meeting_keeps_what_the_first_window_stored),
        cmocka_unit_test(the_text_of_an_editor_survives),
        cmocka_unit_test(a_full_disk_warns_about_the_text_of_an_editor),
        cmocka_unit_test(up_recalls_the_commands_after_a_reload),
        cmocka_unit_test(a_shortened_paste_cannot_be_run),
        cmocka_unit_test(a_reopened_design_is_undone_one_change_at_a_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
