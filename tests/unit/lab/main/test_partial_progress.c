/* Walks through a topic, the levels, an incident and a drill. Only the last step may be a pass. */
#include "tests/unit/fixtures/small_data_fixture.h"

typedef bool pass_check(struct lab *lab);

/* A pass must show in the running program, and also after a restart. */
static void assert_pass(struct lab *lab, const struct where *place, pass_check *has_passed,
                        bool expected)
{
    assert_int_equal(has_passed(lab), expected);
    struct lab *reopened = start_program(place);
    assert_int_equal(has_passed(reopened), expected);
    kill_program(reopened);
}

/* --- Levels ----------------------------------------------------------------------------------- */

/* The list of briefs and the path must agree. */
static bool has_passed_brief(struct lab *lab)
{
    const bool has_passed = path_has_passed_brief(&lab->model);
    if (lab->model.screen == PLACE_HOME) {
        screen_enter(&lab->model, "briefs", 0);
        assert_int_equal(briefs_of(&lab->model)->entries[0].has_passed, has_passed);
    }
    return has_passed;
}

static void only_the_last_level_passes_the_brief(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct design *design = open_stored_level(lab);

    for (uint32_t level = 1; level <= SMALL_LEVEL_COUNT; level++) {
        const bool is_last = level == SMALL_LEVEL_COUNT;
        char solution[CHANGE_NAME_BYTES] = "";
        text_printf(&TEXT(solution), "fix%u", level);
        assert_int_equal(design->levels.level, level);
        assert_false(run_design(lab));
        assert_pass(lab, &place, has_passed_brief, false);

        toggle_changes(lab, solution);
        assert_pass(lab, &place, has_passed_brief, false);

        assert_true(run_design(lab));
        assert_pass(lab, &place, has_passed_brief, is_last);

        press_keys(lab, KEYS_MAIN_BUTTON KEYS_MAIN_BUTTON);
        assert_pass(lab, &place, has_passed_brief, is_last);
    }
    assert_int_equal(design->stage, STAGE_ENDING);
    kill_program(lab);
    place_remove(&place);
}

static void the_last_level_needs_the_goals_of_the_earlier_ones(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    location_go(&lab->model, "#" PATH_BRIEF_ID "&level=4&changes=fix1,fix2,fix3,fix4");
    assert_pass(lab, &place, has_passed_brief, false);

    location_go(&lab->model, "#" PATH_BRIEF_ID "&level=4&changes=fix1,fix3,fix4");
    assert_false(run_design(lab));
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_pass(lab, &place, has_passed_brief, false);
    kill_program(lab);
    place_remove(&place);
}

static void the_first_real_level_does_not_pass_the_brief(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    open_stored_level(lab);
    toggle_changes(lab, "sockets,threads");
    assert_true(run_design(lab));
    assert_pass(lab, &place, has_passed_brief, false);
    kill_program(lab);
    place_remove(&place);
}

/* --- Incidents and drills --------------------------------------------------------------------- */

static bool has_passed_incident(struct lab *lab)
{
    return has_passed_drill(lab, "site-down");
}

static bool has_passed_aof_drill(struct lab *lab)
{
    return has_passed_drill(lab, "aof");
}

/* The lines end with NULL, and leave a system that passes its test. */
static void play_until_pass(const char *id, const char *const *lines, pass_check *has_passed)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct drill *drill = open_stored_drill(lab, id);
    for (; *lines; lines++) {
        run_command(lab, *lines);
        assert_false(drill_was_refused(drill));
        assert_pass(lab, &place, has_passed, false);
    }

    press_keys(lab, "test" KEYS_ENTER);
    assert_true(drill_busy(drill));
    assert_pass(lab, &place, has_passed, false);
    wait_for_prompt(lab);
    assert_pass(lab, &place, has_passed, true);

    const struct home_drills *drills = home_get_drills(&lab->model);
    for (uint32_t i = 0; i < drills->count; i++)
        assert_int_equal(drills->is_passed[i], strcmp(drills->items[i].id, id) == 0);
    kill_program(lab);
    place_remove(&place);
}

static void a_repaired_incident_passes_only_after_its_test(void **)
{
    static const char *const lines[] = {"ssh app-1",
                                        "test",
                                        "sed -i s/localhost/db-1/ /opt/chat/application.yml",
                                        "systemctl restart chat",
                                        "wait",
                                        NULL};
    play_until_pass("site-down", lines, has_passed_incident);
}

static void a_drill_passes_only_after_its_final_fault(void **)
{
    static const char *const lines[] = {
        "test", "undo", "redis-cli CONFIG SET appendonly yes", "wait", "redis-cli CONFIG REWRITE",
        NULL};
    play_until_pass("aof", lines, has_passed_aof_drill);
}

/* --- Topics ----------------------------------------------------------------------------------- */

static bool has_finished_every_topic(struct lab *lab)
{
    return path_count_stories_if_finished(&lab->model) > 0;
}

static void a_topic_needs_its_tour_and_its_answer(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct path_topic *topic = path_list_topics(&lab->model)->topics;

    for (; topic->takeaways != PATH_END; topic++) {
        const struct path_item *item = path_get_item(&lab->model, topic->takeaways);
        assert_int_equal(path_count_done(&lab->model, topic), 0);
        path_mark_seen(&lab->model, PATH_TOUR, item->experiment,
                       (int)(item->tour - item->experiment->tours));
        assert_int_equal(path_count_done(&lab->model, topic), topic->required_count - 1);
        assert_pass(lab, &place, has_finished_every_topic, false);

        path_mark_seen(&lab->model, PATH_ANSWER, item->experiment, item->question);
        assert_int_equal(path_count_done(&lab->model, topic), topic->required_count);
    }
    assert_pass(lab, &place, has_finished_every_topic, true);
    kill_program(lab);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        small_levels_test(only_the_last_level_passes_the_brief),
        small_levels_test(the_last_level_needs_the_goals_of_the_earlier_ones),
        no_lessons_test(the_first_real_level_does_not_pass_the_brief),
        no_lessons_test(a_repaired_incident_passes_only_after_its_test),
        no_lessons_test(a_drill_passes_only_after_its_final_fault),
        cmocka_unit_test(a_topic_needs_its_tour_and_its_answer)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
