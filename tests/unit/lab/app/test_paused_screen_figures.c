/*
 * Tests that the screen is accurate whenever the clock is paused, because that is when users read
 * it aloud.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"
#include "lab/app/commands/command.h"

static void resize(struct lab *lab, int rows, int columns)
{
    canvas_release(&lab->canvas);
    assert_true(canvas_init(&lab->canvas, rows, columns));
    lab->model.rows = rows;
    lab->model.columns = columns;
    lab->model.redraw = true;
}

/* --- The user injects a fault before the file does -------------------------------------------- */

/* Each row has the user's early command and the command that the file runs later. */
static void a_manual_fault_never_ends_a_run(void **)
{
    static const char *const rows[][2] = {{"kill cache", "kill cache"},
                                          {"kill cache", "stop cache"},
                                          {"kill cache", "pause cache"},
                                          {"power-cut redis-1", "kill cache"},
                                          {"power-cut redis-1", "power-cut redis-1"},
                                          {"power-cut redis-1", "start cache"},
                                          {"power-cut redis-1", "restart cache"},
                                          {"print cache.keys", "kill cache\nat 3s kill cache"},
                                          {"print cache.keys", "kill cache\nat 3s pause cache"},
                                          {"pause cache", "pause cache"},
                                          {"kill cache", "resume cache"},
                                          {"destroy redis-1", "power-cut redis-1"},
                                          {"remove orders", "set orders rate=1/s"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = open_lab(LANGUAGE_KO);
        char script[600];
        snprintf(script, sizeof script,
                 "machine app-1\nmachine redis-1\nadd store cache on redis-1\n"
                 "add client orders on app-1 to=cache rate=10/s\nat 3s %s\n",
                 rows[i][1]);
        assert_true(model_open_script(&lab->model, "test", script, strlen(script)));
        lab->model.screen = PLACE_WORLD;
        type(lab, " ");
        pass(lab, SECOND_NS);
        assert_true(model_command(&lab->model, rows[i][0]));
        pass(lab, 4 * SECOND_NS);
        bool changed = strncmp(rows[i][0], "print", 5) != 0;
        /* A mistake in the file itself does end the run. */
        assert_int_equal(now_ns(lab) > 4 * SECOND_NS, changed);
        assert_int_equal(lab->model.drive.playing, changed);
        close_lab(lab);
    }
}

/* --- The data of a dead machine --------------------------------------------------------------- */

static struct lab *open_world(const char *script)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    resize(lab, 40, 120);
    assert_true(model_open_script(&lab->model, "test", script, strlen(script)));
    lab->model.screen = PLACE_WORLD;
    type(lab, " ");
    return lab;
}

static void writes_are_lost_only_when_the_master_returns_empty(void **)
{
    struct lab *lab =
        open_world("machine app-1\nmachine redis-1\nmachine redis-2\nmachine redis-3\n"
                   "add store cache on redis-1 save=\"\"\n"
                   "add store copy1 on redis-2 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add store copy2 on redis-3 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add client users on app-1 to=cache rate=100/s arrival=constant\n"
                   "at 8.005s power-cut redis-1\nat 12s power-on redis-1\n");
    pass(lab, 7500 * MS_NS);
    pass(lab, 2 * SECOND_NS);
    type(lab, " ");
    assert_shows(lab, "Data lost");
    assert_shows(lab, "  none  ");
    type(lab, " ");
    pass(lab, 6 * SECOND_NS); /* It came back empty, and its replicas followed it. */
    type(lab, " ");
    assert_shows(lab, "801 in total");
    close_lab(lab);
}

static void an_age_is_shown_as_precisely_as_it_is_known(void **)
{
    static const struct {
        uint64_t age_s;
        const char *expected;
    } rows[] = {{9, "9 s"}, {78, "78 s"}, {119, "119 s"}, {780, "13 min"}};
    struct lab *lab = open_world("machine app-1\nmachine redis-1\nadd store cache on redis-1\n"
                                 "add client users on app-1 to=cache rate=1/s\n"
                                 "add client batch on app-1 to=cache rate=1/s\n"
                                 "at 2s power-cut redis-1\n");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        drive_rush(&lab->model, (2 + rows[i].age_s) * SECOND_NS + 50 * MS_NS);
        pass_all(lab);
        char words[60];
        snprintf(words, sizeof words, "down %s", rows[i].expected);
        assert_shows(lab, words);
    }
    close_lab(lab);
}

/* After a replica is promoted, the screen suggests it instead of the former master, which has no
 * power. */
static void a_host_without_power_is_not_credited_with_writes(void **)
{
    struct lab *lab =
        open_world("machine app-1\nmachine redis-1\nmachine redis-2\nadd store cache on redis-1\n"
                   "add store copy on redis-2 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add client users on app-1 to=cache rate=100/s\n"
                   "at 5s power-cut redis-1\nat 6s tell copy REPLICAOF NO ONE\n");
    pass(lab, 8 * SECOND_NS);
    type(lab, " ");
    while (update_work(&lab->model))
        continue;
    assert_shows(lab, "Switch to copy");
    close_lab(lab);
}

/* --- Which run a number belongs to ------------------------------------------------------------ */

static void the_sandbox_does_not_change_the_lessons_result(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 10);
    guess(lab, "2");
    to_its_end(lab);
    type(lab, "s");
    assert_true(model_command(&lab->model, "set riders mode=longpoll"));
    assert_true(model_command(&lab->model, "run 30s"));
    pass_all(lab);
    for (int i = 0; i < 6 && flow_of(&lab->model)->step != STEP_EXPLAIN; i++) {
        press(lab, flow_active(&lab->model) ? KEY_CODE_ENTER : KEY_CODE_ESCAPE);
        pass_all(lab);
    }
    assert_shows(lab, "1,526 ms average delay");
    assert_int_equal(flow_judge(&lab->model, 0, flow_of(&lab->model)->guesses[0][0].number),
                     VERDICT_RIGHT);
    assert_int_equal(metric(lab, "day:riders.requests"), 9947);
    close_lab(lab);
}

static void an_explanation_names_the_case_of_each_number(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 10);
    reach(lab, 10, 0, AT_WHY);
    assert_shows(lab, "At night ───");
    assert_shows(lab, "By day ───");
    assert_counts(lab, " ", metric(lab, "night:riders.updates_seen"), " new positions");
    assert_counts(lab, " ", metric(lab, "day:riders.updates_seen"), " new positions");
    close_lab(lab);
}

static void the_inspector_shows_the_settings_of_this_question(void **)
{
    static const struct {
        uint32_t lesson, question;
        const char *component, *parameter, *expected;
    } rows[] = {{8, 1, "visitor", " count  ", " 4"},
                {8, 0, "visitor", " think  ", " 10s"},
                {10, 0, "riders", " update  ", " 30s"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = open_at(LANGUAGE_EN, rows[i].lesson);
        reach(lab, rows[i].lesson, rows[i].question, AT_RESULT);
        /* A lesson's own picture has no component to select. */
        snprintf(lab->model.selected, sizeof lab->model.selected, "%s", rows[i].component);
        type(lab, "i");
        assert_non_null(
            strstr(page_row(lab, page_find(lab, rows[i].parameter).row), rows[i].expected));
        close_lab(lab);
    }
}

static void a_request_that_races_the_close_shows_both_packets(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 8);
    reach(lab, 8, 2, AT_RESULT);
    assert_shows(lab, "─ FIN ─");
    assert_shows(lab, "─ GET ─");
    assert_shows(lab, "sent at 61.15 s");
    assert_shows(lab, "─ RST ─");
    assert_shows(lab, "too late at 61.20 s");
    assert_shows(lab, "request failed");
    close_lab(lab);
}

/* --- Red is reserved for failures ------------------------------------------------------------- */

/* Returns the style of a component's border. */
static enum style style_of(struct lab *lab, const char *name)
{
    const struct canvas *canvas = &lab->canvas;
    view_render(&lab->model, &lab->canvas);
    for (int i = 2 * canvas->columns; i + 3 < canvas->rows * canvas->columns; i++) {
        const struct cell *cell = &canvas->cells[i];
        bool framed = strcmp(cell[0].bytes, "─") == 0 || strcmp(cell[0].bytes, ">") == 0;
        if (framed && cell[1].bytes[0] == ' ' && strcmp(cell[2].bytes, name) == 0 &&
            cell[3].bytes[0] == ' ')
            return cell[0].style;
    }
    fail_msg("no frame of %s", name);
    return STYLE_TEXT;
}

static void a_healthy_idle_component_is_not_red(void **)
{
    struct lab *lab = /* a restarts, then b, so all users end up on a. */
        open_world("machine users-1\nmachine edge-1\nmachine chat-1\nmachine chat-2\n"
                   "add server a on chat-1 stack=netty websocket=yes\n"
                   "add server b on chat-2 stack=netty websocket=yes\n"
                   "add balancer lb on edge-1 to=a,b\n"
                   "add client users on users-1 to=lb op=ws connections=2000 connect_rate=1000/s "
                   "room=10 send=0/s retry=unlimited retry_delay=1s\n"
                   "at 30.5s restart a after 2s\nat 40.5s restart b after 2s\n");
    resize(lab, 60, 120); /* Make room for both. */
    drive_rush(&lab->model, 41 * SECOND_NS);
    pass_all(lab);
    assert_int_not_equal(style_of(lab, "a"), STYLE_BAD);
    assert_int_equal(style_of(lab, "b"), STYLE_BAD); /* while it is down */
    drive_rush(&lab->model, 50 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "2,000 connect");
    assert_int_not_equal(style_of(lab, "b"), STYLE_BAD); /* It is back, and has no users. */
    close_lab(lab);
}

static void faults_and_quiet_seconds_are_labelled_as_the_diagram_shows_them(void **)
{
    struct lab *lab = open_world("machine users-1\nmachine app-1\nadd server web on app-1\n"
                                 "add client users on users-1 to=web op=http rate=50/s timeout=1s\n"
                                 "at 2s remove web\nat 2s add server web on app-1\n"
                                 "at 5s power-cut app-1\n");
    resize(lab, 40, 120);
    run_to(lab, 4000);
    assert_shows(lab, "web: restarted to apply a change");
    assert_hides(lab, "web: removed");
    type(lab, "d");
    for (unsigned ms = 6000; ms < 12000 && !shows(lab, "timeouts/s"); ms += 250)
        run_to(lab, ms);
    assert_shows(lab, "timeouts/s");
    run_to(lab, 12000);
    assert_hides(lab, "power-cut app-1");
    assert_shows(lab, "Power cut at 5 s");
    assert_shows(lab, "××××");
    assert_shows(lab, "308");
    assert_hides(lab, "failed so far"); /* The status bar has the total. */
    assert_hides(lab, "timeouts/s");    /* Here that rate differs from what is sent. */
    type(lab, "l");
    assert_shows(lab, "web (host app-1): lost power");
    type(lab, "l");
    resize(lab, 30, 100);
    pass_all(lab);
    assert_shows(lab, "Space ");
    close_lab(lab);
}

static void a_dead_cache_is_named_although_requests_succeed(void **)
{
    struct lab *lab =
        open_world("machine users-1\nmachine app-1\nmachine redis-1\nmachine db-1\n"
                   "add store cache on redis-1\nadd mysql db on db-1\n"
                   "add server web on app-1 calls=db calls_op=select calls_keys=50 cache=cache\n"
                   "add client users on users-1 to=web op=http rate=100/s\nat 5s kill cache\n");
    run_to(lab, 9000);
    assert_shows(lab, "cache is down.");
    assert_shows(lab, "Requests are succeeding.");
    assert_hides(lab, "went from");
    close_lab(lab);
}

static void the_caption_does_not_blame_an_idle_resource_for_slow_requests(void **)
{
    struct lab *lab = open_world("machine users-1\nmachine app-1\nadd server web on app-1\n"
                                 "add client users on users-1 to=web op=http rate=100/s\n"
                                 "at 2s link users-1 app-1 latency=300ms\n");
    run_to(lab, 1900);
    assert_shows(lab, "Requests are succeeding.");
    run_to(lab, 6000);
    assert_hides(lab, "saturated");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_caption_does_not_blame_an_idle_resource_for_slow_requests),
        cmocka_unit_test(a_manual_fault_never_ends_a_run),
        cmocka_unit_test(writes_are_lost_only_when_the_master_returns_empty),
        cmocka_unit_test(an_age_is_shown_as_precisely_as_it_is_known),
        cmocka_unit_test(a_host_without_power_is_not_credited_with_writes),
        cmocka_unit_test(the_sandbox_does_not_change_the_lessons_result),
        cmocka_unit_test(an_explanation_names_the_case_of_each_number),
        cmocka_unit_test(the_inspector_shows_the_settings_of_this_question),
        cmocka_unit_test(faults_and_quiet_seconds_are_labelled_as_the_diagram_shows_them),
        cmocka_unit_test(a_dead_cache_is_named_although_requests_succeed),
        cmocka_unit_test(a_healthy_idle_component_is_not_red),
        cmocka_unit_test(a_request_that_races_the_close_shows_both_packets),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
