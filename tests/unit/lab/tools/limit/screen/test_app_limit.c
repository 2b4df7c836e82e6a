/*
 * Tests the screen that finds the limit: guesses, the runs of the search, the bottleneck and the
 * next bottleneck.
 */
/* Tier: ci, analysis, slow. */
#include "tests/unit/fixtures/chat_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/app/input/command_response.h"
#include "lab/app/input/mouse.h"
#include "lab/tools/limit/range.h"
#include "lab/tools/limit/screen/connection_limit.h"
#include "lab/tools/limit/screen/bottleneck_rounds.h"

/* Two threads that wait 100 ms each can do 20 requests a second. */
static const char shop_world[] =
    "machine web-1\n"
    "machine app-1\n"
    "add server web on web-1 maxThreads=2 external=100ms\n"
    "add client users on app-1 to=web op=http rate=6/s arrival=constant "
    "connections=50\n";

/* The connection limit comes first, and the heap runs out at a few thousand users. */
static const char rooms[] =
    "machine chat-1\n"
    "machine app-1\n"
    "add server chat on chat-1 stack=tomcat websocket=yes maxConnections=100 heap=128m\n"
    "add client users on app-1 to=chat op=ws connections=30 connect_rate=500/s send=0.05/s "
    "room=2\n";

static struct lab *open_world(enum language language, const char *script)
{
    struct lab *lab = open_lab(language);
    lab->model.slices = true;
    assert_true(model_open_script(&lab->model, "shop.lab", script, strlen(script)));
    model_show_first(&lab->model, PLACE_WORLD);
    return lab;
}

static void advance_frame(struct lab *lab)
{
    update_time(&lab->model, 5 * FRAME_NS);
    for (int i = 0; i < 20 && update_work(&lab->model); i++)
        ;
}

static const struct limit_result *result_of(const struct lab *lab)
{
    return limit_result(finder_of(&lab->model)->search);
}

static void finish_search(struct lab *lab)
{
    const struct finder *walk = finder_of(&lab->model);
    while (!finder_has_result(walk) || finder_is_searching(walk)) {
        assert_true(update_wants_frames(&lab->model));
        advance_frame(lab);
    }
    for (int i = 0; i < 4; i++) /* Let the picture catch up. */
        advance_frame(lab);
}

static uint64_t limit_of(struct lab *lab)
{
    press(lab, KEY_CODE_ENTER);
    finish_search(lab);
    return finder_limit(finder_of(&lab->model));
}

static void assert_fits_all_sizes(struct lab *lab)
{
    static uint32_t call_count; /* Each call also tries another size in between. */
    call_count++;
    const int sizes[][2] = {{60, 200},
                            {40, 120},
                            {23 + (int)(call_count * 7 % 30), 80 + (int)(call_count * 13 % 70)},
                            {23, 80}};
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        assert_true(canvas_resize(&lab->canvas, sizes[i][0], sizes[i][1]));
        update_size(&lab->model, sizes[i][0], sizes[i][1]);
        assert_shows(lab, tr(lab->model.language, "capacity", "사용률"));
        for (int at = 0; at < sizes[i][0] * sizes[i][1]; at++)
            if (lab->canvas.cells[at].flaw)
                assert_shows(lab, "a screen on which nothing is cut");
    }
}

static void escape_goes_back_one_level(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    const struct finder *walk = finder_of(&lab->model);
    type(lab, "m30");
    uint64_t limit = limit_of(lab);
    for (const char *key = "vi\n"; *key; key++) { /* the replay, the details, and the next guess */
        if (*key == '\n')
            press(lab, KEY_CODE_ENTER);
        else
            type(lab, (char[]){*key, 0});
        assert_true(walk->phase != FINDER_RUNS || lab->model.overlay == OVERLAY_ANSWER);
        press(lab, KEY_CODE_ESCAPE);
        assert_shows(lab, "You guessed 30/s.");
        assert_shows(lab, "Too high");
        assert_shows(lab, "web CPU"); /* A guess hides no resource. */
        assert_int_equal(finder_limit(walk), limit);
    }
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    close_lab(lab);
}

static void an_edited_goal_is_searched_again(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    type(lab, "m");
    limit_of(lab);
    type(lab, "e");
    assert_shows(lab, "errors under 0.1%"); /* Exactly 0.1% fails, so both must be strict. */
    assert_shows(lab, "users.availability > 99.9%, users.latency_p99 <= 200ms");
    assert_hides(lab, "Try this fix");
    assert_in_range(limit_of(lab), 18, 20);
    type(lab, "e");
    field_set(&lab->model.field, "users.speed \"high");
    press(lab, KEY_CODE_ENTER);
    assert_non_null(lab->model.asking);
    assert_in_range(finder_limit(finder_of(&lab->model)), 18, 20);
    field_set(&lab->model.field, "users.latency_p99 < 50ms");
    assert_int_equal(limit_of(lab), 0);
    assert_shows(lab, "even at 1 request/s");
    assert_fits_all_sizes(lab);
    close_lab(lab);
}

static void runs_appear_one_by_one_and_the_closest_guess_is_named(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, shop_world);
        const struct finder *walk = finder_of(&lab->model);
        type(lab, "mAnn 40k");
        press(lab, KEY_CODE_TAB);
        type(lab, "30");
        press(lab, KEY_CODE_TAB);
        type(lab, "1");
        type_hangul(lab, "만", 0);
        press(lab, KEY_CODE_TAB);
        assert_shows(lab, "C 10,000");
        for (int i = 0; i < 10; i++) /* The search is already running, but shows nothing yet. */
            advance_frame(lab);
        assert_fits_all_sizes(lab);
        assert_int_equal(walk->shown_count, 0);
        assert_hides(lab, "maxThreads");
        press(lab, KEY_CODE_ENTER);
        for (uint32_t seen = 0; !finder_has_result(walk); seen = walk->shown_count) {
            assert_hides(lab, "maxThreads");
            advance_frame(lab);
            assert_in_range(walk->shown_count, seen, seen + 1);
            if (walk->shown_count != seen)
                assert_fits_all_sizes(lab);
        }
        finish_search(lab);
        assert_in_range(finder_limit(walk), 18, 20);
        assert_shows(lab, tr(lab->model.language, "Closest guess: B", "가장 가까운 예측: B"));
        assert_shows(lab, "Ann 40,000");
        assert_shows(lab, tr(language, "from 2 to 4", "maxThreads: 2 → 4"));
        assert_fits_all_sizes(lab);
        press(lab, KEY_CODE_RIGHT);
        type(lab, "v");
        finish_search(lab);
        assert_int_equal(walk->preview.load, result_of(lab)->failing_load);
        assert_fits_all_sizes(lab);
        press(lab, KEY_CODE_ESCAPE);
        press(lab, KEY_CODE_ENTER); /* The players who guessed are asked again. */
        assert_ptr_equal(lab->model.asking, FIELD_LOAD);
        for (int i = 0; i < 10; i++)
            advance_frame(lab);
        assert_fits_all_sizes(lab);
        close_lab(lab);
    }
}

static void a_fix_changes_the_system_only_when_it_is_kept(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    const struct look *look = &lab->model.look;
    type(lab, "m");
    assert_in_range(limit_of(lab), 18, 20);
    assert_shows(lab, "Try this fix");
    assert_shows(lab, "web CPU");
    assert_hides(lab, "web-1 CPU");
    struct key click = {
        .code = KEY_CODE_CLICK, .row = lab->canvas.rows - 2, .column = lab->canvas.columns / 2 + 6};
    while (!spot_is(canvas_spot_at(&lab->canvas, click.row, click.column), spot_key("Enter")))
        assert_true(--click.row > 0);
    mouse_handle_input(&lab->model, &lab->canvas, &click);
    assert_shows(lab, "after 1 fix");
    finish_search(lab);
    assert_in_range(finder_limit(finder_of(&lab->model)), 37, 40);
    assert_int_equal(look_setting(look, look_part(look, "web"), "maxThreads"), 2);
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "or Esc again to discard them");
    type(lab, "a");
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    assert_int_equal(look_setting(look, look_part(look, "web"), "maxThreads"), 4);
    type(lab, "m");
    assert_in_range(limit_of(lab), 37, 40);
    close_lab(lab);
}

static void recovery_and_the_next_bottleneck_wait_for_their_key(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, shop_world);
        type(lab, "m");
        const uint64_t limit = limit_of(lab);
        assert_false(update_work(&lab->model));
        assert_false(result_of(lab)->recovery_tested);
        assert_int_equal(result_of(lab)->bottleneck_count, 1);
        assert_fits_all_sizes(lab);
        assert_shows(lab, tr(language, "Press t to test recovery", "t를 누르면 과부하 후"));

        type(lab, "t");
        assert_fits_all_sizes(lab);
        assert_shows(lab, tr(language, "Testing recovery", "회복 테스트 중"));
        assert_shows(lab, tr(language, "Measuring the new limit", "새 한계를 측정하는 중"));
        assert_hides(lab, tr(language, "t more tests", "t 추가 테스트"));

        finish_search(lab);
        assert_int_equal(finder_limit(finder_of(&lab->model)), limit);
        assert_in_range(result_of(lab)->bottlenecks[0].limit, 37, 40);
        assert_fits_all_sizes(lab);
        assert_shows(lab, tr(language, "After a 10 s overload", "10초간 과부하 후"));
        assert_shows(lab, tr(language, "Estimated limit", "예상 한계"));

        limit_of(lab); /* The next round waits for the key again. */
        assert_false(result_of(lab)->recovery_tested);
        assert_shows(lab, tr(language, "t more tests", "t 추가 테스트"));
        close_lab(lab);
    }
}

static void the_recovery_fits_beside_a_large_limit(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, shop_world);
        type(lab, "m");
        limit_of(lab);
        type(lab, "t");
        finish_search(lab);

        /* A real search for six digits takes many seconds, and only the widths matter here. */
        struct limit_result *result = (struct limit_result *)result_of(lab);
        result->limit = result->highest = 123456;
        result->recovers_at = 98765;
        assert_fits_all_sizes(lab);
        assert_shows(lab, tr(language, "An overload ends", "낮추면 회복"));
        assert_shows(lab, "98,700/s");
        close_lab(lab);
    }
}

static void more_tests_do_not_reveal_the_next_guess(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    type(lab, "m30");
    limit_of(lab);
    type(lab, "t");
    finish_search(lab);
    assert_shows(lab, "After a 10 s overload");
    assert_shows(lab, "What is the new limit?");
    assert_true(result_of(lab)->bottlenecks[0].limit == LIMIT_UNKNOWN);
    close_lab(lab);
}

static void escape_returns_to_the_unchanged_world(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    type(lab, " ");
    pass(lab, 2 * SECOND_NS);
    uint64_t digest = session_digest(lab->model.session), before_ns = now_ns(lab);
    type(lab, ":limit 25");
    press(lab, KEY_CODE_ENTER);
    for (int i = 0; i < 5; i++)
        advance_frame(lab);
    assert_shows(lab, "your guess 25/s");
    assert_shows(lab, " s elapsed");
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    assert_true(lab->model.drive.playing);
    assert_int_equal(now_ns(lab), before_ns);
    assert_int_equal(session_digest(lab->model.session), digest);
    close_lab(lab);
}

static void the_goals_of_the_file_are_used(void **)
{
    char script[sizeof shop_world + 80];
    snprintf(script, sizeof script, "%srun 1s\ngoal \"Quick\" users.latency_p99 < 50ms\n",
             shop_world);
    struct lab *lab = open_world(LANGUAGE_EN, script);
    type(lab, "m");
    assert_int_equal(limit_of(lab), 0);
    assert_shows(lab, "even at 1 request/s");
    assert_hides(lab, "Try this fix");
    close_lab(lab);
}

static void a_world_that_cannot_be_searched_gets_an_explanation(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, "machine a\nadd store cache on a\n");
    type(lab, "m");
    assert_shows(lab, "has no client");
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    close_lab(lab);

    lab = open_world(LANGUAGE_EN, shop_world);
    type(lab, "mmany");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Enter a number above 0");
    assert_int_equal(finder_of(&lab->model)->phase, FINDER_GUESS);
    close_lab(lab);

    lab = open_lab(LANGUAGE_EN);
    screen_enter(&lab->model, "lesson", lesson_numbered(lab, 9));
    model_command(&lab->model, "limit");
    assert_shows(lab, "reveal an answer");
    assert_ptr_not_equal(lab->model.screen, PLACE_LIMIT);
    close_lab(lab);
}

static void a_lesson_offers_the_search_after_its_questions(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    screen_enter(&lab->model, "lesson", lesson_numbered(lab, 9));
    for (uint32_t i = 0; i < QUESTIONS_MAX; i++)
        flow_of(&lab->model)->locked[i] = true;
    flow_of(&lab->model)->is_past_tradeoffs = true;
    flow_step(&lab->model, STEP_WORK);
    type(lab, "m");
    assert_shows(lab, "What is the highest load");
    press(lab, KEY_CODE_ESCAPE);
    press(lab, KEY_CODE_ESCAPE); /* The search runs in the sandbox. */
    assert_ptr_equal(lab->model.screen, screen_named(&lab->model, "work"));
    close_lab(lab);
}

static void plain_mode_prints_the_whole_result_at_once(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    struct app_answer answer;
    char text[ANSWER_BYTES] = "";
    lab->model.slices = false;
    app_answer(&lab->model, "limit Ann 5, Bo 25", &answer);
    lab->model.screen->tell(&lab->model, &TEXT(text));
    assert_non_null(strstr(text, "Closest guess: Bo"));
    assert_non_null(strstr(text, "set web maxThreads=4"));
    assert_non_null(strstr(text, "new limit"));
    assert_non_null(strstr(text, "After a 10 s overload"));
    close_lab(lab);
}

static void tab_completes_the_command(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    const struct screen *world = lab->model.screen;
    type(lab, ":lim");
    press(lab, KEY_CODE_TAB);
    assert_string_equal(lab->model.field.text, "limit ");
    type(lab, "20");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(lab->model.screen->name, "limit");
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, world);
    close_lab(lab);
}

static void guesses_come_from_the_chat(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    const struct limit_guesses *guesses = &finder_of(&lab->model)->draft;
    type(lab, "m");
    for (size_t format = 0; format < CHAT_FORMAT_COUNT; format++) {
        paste_three(lab, format, "4만2천", "한 30?", "500/s");
        assert_shows(lab, "3 used");
        press(lab, format + 1 < CHAT_FORMAT_COUNT ? KEY_CODE_ESCAPE : KEY_CODE_ENTER);
    }
    assert_int_equal(guesses->count, 3);
    assert_true(guesses->items[0].number == 42000 && guesses->items[2].number == 500);
    assert_shows(lab, "지연 30");
    for (int minute = 0; minute < 2; minute++) { /* A truncated name is still the same player. */
        paste(lab, minute ? "Alexandria Kim — Today at 3:31 PM\nq\n21"
                          : "Alexandria Kim — Today at 3:30 PM\n90");
        press(lab, KEY_CODE_ENTER);
        assert_int_equal(guesses->count, 4);
    }
    for (int i = 0; i < 10; i++)
        advance_frame(lab);
    assert_shows(lab, "Kim 21");
    assert_string_equal(guesses->items[3].name, "Alexandria Kim");
    assert_fits_all_sizes(lab);
    assert_false(finder_of(&lab->model)->phase != FINDER_GUESS || lab->model.quit);
    assert_in_range(limit_of(lab), 18, 20);
    assert_shows(lab, "Closest guess: Kim");
    assert_fits_all_sizes(lab);
    close_lab(lab);
}

static void a_connection_limit_is_lifted_with_one_enter(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, rooms);
        const struct look *look = &lab->model.look;
        type(lab, "m");
        assert_in_range(limit_of(lab), 96, 100);
        assert_shows(lab, tr(language, "Utilization of connections", "부하별 커넥션 수 사용률"));
        assert_shows(lab, "30%"); /* The first run is below what the status bar would list. */
        assert_shows(lab, tr(language, "unlimited on chat", "unlimited"));
        assert_hides(lab, tr(language, "more tests", "추가 테스트")); /* None would add anything. */
        assert_fits_all_sizes(lab);
        type(lab, "i");
        assert_shows(lab, "maxConnections=unlimited");
        press(lab, KEY_CODE_ESCAPE);
        press(lab, KEY_CODE_ENTER);
        assert_shows(lab, tr(language, "passed before the fix", "변경 전에는"));
        assert_fits_all_sizes(lab);
        finish_search(lab);
        assert_true(finder_limit(finder_of(&lab->model)) > 4 * 100);
        assert_string_equal(finder_of(&lab->model)->fix.list[0].key, "heap");
        assert_shows(lab, tr(language, "Utilization of heap", "부하별 힙 사용률"));
        assert_fits_all_sizes(lab);
        type(lab, "a");
        assert_int_equal(look_setting(look, look_part(look, "chat"), "maxConnections"), UINT64_MAX);
        close_lab(lab);
    }
}

static void only_connection_limits_are_lifted_and_none_is_lowered(void **)
{
    static struct limit_changes changes = {4,
                                           {{"db", "max_connections", "400", "100"},
                                            {"web", "maxThreads", "400", "200"},
                                            {"lb", "maxconn", "800000", "200000"},
                                            {"web", "nofile", "4096", "1024"}}};
    assert_true(raise_connection_limits(&changes));
    const char *const values[] = {"400", "400", "800000", "1048576"};
    for (uint32_t i = 0; i < changes.count; i++)
        assert_string_equal(changes.list[i].value, values[i]);
    assert_false(raise_connection_limits(&changes));
}

/* Returns the provisional range of a search that has both bounds. */
static const char *format_range(const struct lab *lab)
{
    static char text[64];
    const struct finder *finder = finder_of(&lab->model);
    const struct limit_range range = limit_range_of(result_of(lab), finder->shown_count);
    assert_in_range(range.passed, 1, range.failed - 1);
    text_printf(&TEXT(text), tr(lab->model.language, "limit: %s to %s", "잠정 한계: %s~%s"),
                GROUPED(range.passed), GROUPED(range.failed));
    return text;
}

/* One slice of work every quarter of a second simulates a very slow machine. */
static void a_slow_search_shows_its_bounds_and_every_activity(void **)
{
    static const char *const stage_words[][LANGUAGES] = {
        [LIMIT_DIAGNOSING] = {"Finding bottleneck", "병목 찾는 중"},
        [LIMIT_VERIFYING] = {"Retesting", "재검증 중"}};
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, rooms);
        const struct finder *walk = finder_of(&lab->model);
        bool activity_seen[LIMIT_MEASURING + 1] = {false}, stage_seen[LIMIT_DONE] = {false};
        type(lab, "m");
        press(lab, KEY_CODE_ENTER);
        while (!finder_has_result(walk)) {
            limit_work(walk->search, 200);
            if (finder_has_result(walk))
                break;
            lab->model.redraw = false;
            update_time(&lab->model, SECOND_NS / DRAWS_PER_SECOND);
            assert_true(lab->model.redraw);
            assert_true(walk->progress.done_ns <= walk->progress.planned_ns);
            if (finder_has_unseen_run(walk))
                continue;
            const enum limit_stage stage = result_of(lab)->stage;
            if (stage != LIMIT_SEARCHING) {
                if (!stage_seen[stage]) {
                    assert_fits_all_sizes(lab);
                    assert_shows(lab, format_range(lab));
                    assert_shows(lab, stage_words[stage][language]);
                }
                stage_seen[stage] = true;
                continue;
            }
            if (!activity_seen[walk->progress.activity])
                assert_fits_all_sizes(lab);
            activity_seen[walk->progress.activity] = true;
            if (walk->shown_count == 1)
                assert_shows(lab,
                             tr(language, "Provisional limit: at least 30", "잠정 한계: 30 이상"));
            if (walk->shown_count == 1 && walk->progress.activity == LIMIT_CONNECTING)
                assert_shows(lab, tr(language, " connected", "명 접속"));
            if (walk->shown_count && !finder_selected_run(walk)->has_passed)
                assert_shows(lab, format_range(lab));
        }
        assert_true(activity_seen[LIMIT_CONNECTING] && activity_seen[LIMIT_WARMING_UP] &&
                    activity_seen[LIMIT_MEASURING]);
        assert_true(stage_seen[LIMIT_DIAGNOSING] && stage_seen[LIMIT_VERIFYING]);
        close_lab(lab);
    }
}

static void the_progress_fits_beside_a_large_load(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_world(language, "machine a\nmachine b\nadd store cache on a\n"
                                               "add client users on b to=cache rate=1000000/s\n");
        type(lab, "m");
        press(lab, KEY_CODE_ENTER);
        finder_of(&lab->model)->progress = (struct limit_progress){
            LIMIT_CONNECTING, 1500 * SECOND_NS, 2005 * SECOND_NS, 750000, 1000000};
        assert_fits_all_sizes(lab);
        assert_shows(lab, "750,000");
        assert_shows(lab, "1500.00");
        close_lab(lab);
    }
}

static void the_chart_keeps_a_latency_that_rises(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, shop_world);
    type(lab, "m");
    limit_of(lab);
    assert_shows(lab,
                 "Utilization of threads"); /* Constant arrivals never queue below the limit. */
    close_lab(lab);

    lab = open_world(LANGUAGE_EN,
                     "machine a\nmachine b\nadd server web on a maxThreads=2 external=20ms\n"
                     "add client users on b to=web op=http rate=10/s connections=50\n");
    type(lab, "m");
    limit_of(lab);
    assert_shows(lab, "p99 latency by load");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(escape_goes_back_one_level),
        cmocka_unit_test(an_edited_goal_is_searched_again),
        cmocka_unit_test(runs_appear_one_by_one_and_the_closest_guess_is_named),
        cmocka_unit_test(a_fix_changes_the_system_only_when_it_is_kept),
        cmocka_unit_test(recovery_and_the_next_bottleneck_wait_for_their_key),
        cmocka_unit_test(the_recovery_fits_beside_a_large_limit),
        cmocka_unit_test(more_tests_do_not_reveal_the_next_guess),
        cmocka_unit_test(guesses_come_from_the_chat),
        cmocka_unit_test(escape_returns_to_the_unchanged_world),
        cmocka_unit_test(tab_completes_the_command),
        cmocka_unit_test(the_goals_of_the_file_are_used),
        cmocka_unit_test(a_world_that_cannot_be_searched_gets_an_explanation),
        cmocka_unit_test(a_lesson_offers_the_search_after_its_questions),
        cmocka_unit_test(a_connection_limit_is_lifted_with_one_enter),
        cmocka_unit_test(only_connection_limits_are_lifted_and_none_is_lowered),
        cmocka_unit_test(a_slow_search_shows_its_bounds_and_every_activity),
        cmocka_unit_test(the_chart_keeps_a_latency_that_rises),
        cmocka_unit_test(the_progress_fits_beside_a_large_load),
        cmocka_unit_test(plain_mode_prints_the_whole_result_at_once)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
