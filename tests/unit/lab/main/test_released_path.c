/* Checks what a learner gets back from the progress of 0.14.0 and 0.15.0. */
#include "tests/unit/fixtures/main_path_fixture.h"

#include "lab/session/language/text_file.h"

#define RELEASED OUTAGE_SOURCE_DIR "/tests/released/"
#define LEVEL_3  "bus,sockets,threads,twin,aof,autostart,fetch"

static char *read_released(const char *path)
{
    size_t bytes;
    char *text = text_file_read(path, &bytes, &(struct error){0});
    assert_non_null(text);
    return text;
}

static struct where import_text(const char *path)
{
    struct where place = place_make();
    struct progress *progress = open_good(&place);
    char *text = read_released(path), why[LINE_BYTES] = "";
    uint32_t added;
    if (!progress_import(progress, text, strlen(text), &added, LANGUAGE_EN, &TEXT(why)))
        fail_msg("%s", why);
    free(text);
    progress_close(progress);
    return place;
}

static bool has_printed(const struct drill *drill, const char *text)
{
    const struct oncall *console = drill_console(drill);
    for (uint32_t i = 0; i < oncall_entry_count(console); i++)
        if (oncall_entry(console, i).kind == ONCALL_OUTPUT &&
            strstr(oncall_entry(console, i).text, text))
            return true;
    return false;
}

/* --- The progress file ------------------------------------------------------------------------ */

static void assert_home_is_restored(struct lab *lab)
{
    const struct path_topic *topics = path_list_topics(&lab->model)->topics;
    for (int i = 0; i < 7; i++)
        assert_int_equal(path_count_done(&lab->model, &topics[i]),
                         i < 4 ? topics[i].required_count : 0);

    const struct home_drills *drills = home_get_drills(&lab->model);
    for (uint32_t i = 0; i < drills->count; i++)
        assert_int_equal(drills->is_passed[i], word_listed(drills->items[i].id, "aof site-down"));
    assert_false(path_has_passed_brief(&lab->model));
}

static void assert_lesson_is_restored(struct lab *lab)
{
    const struct flow *flow = flow_of(&lab->model);
    struct saved_guess guess;
    press_keys(lab, "j" KEYS_MAIN_BUTTON); /* Its topic is below the row of stages. */
    assert_non_null(flow->lesson);
    assert_string_equal(flow->lesson->id, "01-plug");
    assert_int_equal(flow->step, STEP_WATCH);

    struct standing standing;
    assert_true(progress_standing(lab->model.progress, "01-plug", &standing));
    assert_int_equal(
        progress_guesses(lab->model.progress, "01-plug", standing.attempt.started_ms, &guess, 1),
        1);
    assert_int_equal(guess.number, 500);
}

static void assert_meeting_is_restored(const struct where *place)
{
    static char summary[1 << 16];
    static const char *const parts[] = {"Does Redis lose data when it crashes?",
                                        "우리 팀 회식은 언제 하나요?",
                                        "Writes, but not reads",
                                        "Mina",
                                        "The AOF loses about one second",
                                        "전원 차단은 다릅니다"};
    assert_int_equal(place_outage(place, "retro --lang en", summary, sizeof summary), 0);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (!strstr(summary, parts[i]))
            fail_msg("%s is missing in:\n%s", parts[i], summary);
}

static void assert_levels_are_restored(struct lab *lab)
{
    static const char *const passed[] = {"sockets,threads", "sockets,threads,aof,autostart",
                                         LEVEL_3};
    const struct design *design = open_stored_level(lab);
    assert_int_equal(design->levels.level, 4);
    assert_int_equal(design->levels.changes,
                     parse_changes(design, "bus,sockets,threads,second,aof,autostart,fetch,"
                                           "heartbeat"));

    for (uint32_t level = 3; level > 0; level--) {
        press_keys(lab, KEYS_LEVEL_PREVIOUS);
        assert_int_equal(design->levels.level, level);
        assert_int_equal(design->levels.changes, parse_changes(design, passed[level - 1]));
    }
}

/* The learner passed this brief, and then changed the design once more. */
static void assert_design_is_restored(struct lab *lab)
{
    const struct design *design = design_of(&lab->model);
    struct listed_brief entry = {.is_in_won = true};
    location_go(&lab->model, "#shop-sessions");
    assert_ptr_equal(lab->model.screen, PLACE_DESIGN);
    assert_non_null(strstr(design->text, "sessions=hub maxThreads=100\n"));
    assert_non_null(strstr(design->text, "add balancer lb on web-1 to=shop,shop-2\n"));

    stored_design_read_status(&lab->model, design->brief, &entry);
    assert_true(entry.has_passed);
    assert_int_equal(entry.best_cost.won, 20000);
}

/* The journal has each kind of record. Its last edit is the repair, which has not been tested. */
static void assert_incident_is_restored(struct lab *lab)
{
    const struct drill *drill = open_stored_drill(lab, "site-down-again");
    assert_false(file_editor_is_open(&lab->model));
    assert_string_equal(oncall_host(drill_console(drill)), "app-1");
    assert_true(has_printed(drill, "Out of memory: Killed process"));
    assert_true(has_printed(drill, "JAVA_OPTS=\"-Xms320m -Xmx320m\""));
    assert_true(diagnosis_get_method_step(drill, 0).is_done);
    assert_int_equal(drill_verdict(drill), DRILL_UNTESTED);

    run_command(lab, "test");
    assert_int_equal(drill_verdict(drill), DRILL_PASSED);
}

static void assert_drill_is_restored(struct lab *lab)
{
    const struct drill *drill = open_stored_drill(lab, "replica");
    assert_true(drill_step(drill, 0).is_done);
    assert_true(drill_step(drill, 1).is_current);
    run_command(lab, "redis-cli -h redis-2 INFO replication");
    assert_true(has_printed(drill, "master_link_status:up"));
}

static void assert_everything_is_restored(struct where *place)
{
    assert_meeting_is_restored(place);

    struct lab *lab = start_program(place);
    assert_home_is_restored(lab);
    assert_lesson_is_restored(lab);
    assert_levels_are_restored(lab);
    assert_design_is_restored(lab);
    assert_incident_is_restored(lab);
    assert_drill_is_restored(lab);
    kill_program(lab);
    place_remove(place);
}

static void the_progress_file_restores_every_mode(void **state)
{
    (void)state;
    struct where place = place_make();
    char command[2 * PATH_OF] = "", output[1];
    text_printf(&TEXT(command), "cp \"$OUTAGE_SOURCE\"/tests/released/progress-0.14.0.db '%s'",
                place.file);
    assert_int_equal(shell_run(command, output, sizeof output), 0);
    assert_everything_is_restored(&place);
}

static void its_export_restores_every_mode(void **state)
{
    (void)state;
    struct where place = import_text(RELEASED "progress-0.14.0.txt");
    assert_everything_is_restored(&place);
}

static void a_finished_chat_stays_passed(void **state)
{
    (void)state;
    struct where place = import_text(RELEASED "levels-0.14.0.txt");
    struct lab *lab = start_program(&place);
    assert_true(path_has_passed_brief(&lab->model));

    const struct design *design = open_stored_level(lab);
    assert_int_equal(design->levels.level, 6);
    assert_int_equal(design->levels.changes,
                     parse_changes(design, "bus,sockets,threads,second,aof,autostart,fetch,move,"
                                           "standby,heartbeat,sentinel,follow,mysql,slow,down"));
    kill_program(lab);
    place_remove(&place);
}

/* This file stores each fact of a level, and the learner's position, as a result record. */
static void result_records_restore_the_level_and_the_position(void **state)
{
    (void)state;
    struct where place = import_text(RELEASED "progress-0.15.0.txt");
    struct lab *lab = start_program(&place);
    const struct design *design = design_of(&lab->model);
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_int_equal(design->levels.level, 3);
    assert_int_equal(design->levels.changes,
                     parse_changes(design, "bus,sockets,threads,second,always,autostart"));
    kill_program(lab);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_progress_file_restores_every_mode),
        cmocka_unit_test(its_export_restores_every_mode),
        cmocka_unit_test(a_finished_chat_stays_passed),
        cmocka_unit_test(result_records_restore_the_level_and_the_position)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
