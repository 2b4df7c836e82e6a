/*
 * Tests the inspector: its tabs, the Overview, the write trace, and that every tab fits every
 * screen size.
 */
/* Tier: ci, exhaustive, slow. */
#include "lab/app/history/ladders.h"
#include "lab/app/input/mouse.h"
#include "tests/unit/fixtures/inspector_fixture.h"

#define WORLD(name) OUTAGE_SOURCE_DIR "/tests/term/" name ".lab"

static const char redis_world[] =
    "seed 7\nmachine redis-1\nmachine app-1\n"
    "add store cache on redis-1 appendonly=yes appendfsync=always maxclients=50\n"
    "add client orders on app-1 to=cache rate=10/s arrival=constant connections=1\n";

static struct lab *open_redis(void)
{
    struct lab *lab = open_script(LANGUAGE_EN, redis_world);
    run(lab, "run 2.05s");
    inspect(lab, "cache", INSPECT_OVERVIEW);
    return lab;
}

static void resize(struct lab *lab, int rows, int columns)
{
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
}

static void click_in_row(struct lab *lab, int row, const char *text)
{
    char line[1024];
    view_render(&lab->model, &lab->canvas);
    canvas_row(&lab->canvas, row, line, sizeof line);
    char *found = strstr(line, text);
    assert_non_null(found);
    *found = 0;
    mouse_handle_input(
        &lab->model, &lab->canvas,
        &(struct key){.code = KEY_CODE_CLICK, .row = row, .column = canvas_width(line)});
}

static void only_the_tabs_that_apply_are_offered(void **)
{
    struct lab *lab = open_redis();
    assert_hides(lab, "Replication");
    type(lab, "]");
    assert_tab(lab, INSPECT_PACKETS);
    type(lab, "[");
    assert_tab(lab, INSPECT_OVERVIEW);
    click_in_row(lab, 0, "Write trace");
    assert_tab(lab, INSPECT_TRACE);
    press(lab, KEY_CODE_TAB);
    assert_string_equal(lab->model.selected, "orders");
    assert_tab(lab, INSPECT_TRACE);
    press(lab, KEY_CODE_ESCAPE);
    assert_true(lab->model.screen->shows & SHOWS_WORLD);
    close_lab(lab);
}

static void a_tab_that_pauses_the_clock_resumes_it(void **)
{
    struct lab *lab = open_redis();
    type(lab, " ]");
    assert_false(lab->model.drive.playing);
    type(lab, "]");
    assert_false(lab->model.drive.playing);
    press(lab, KEY_CODE_ESCAPE);
    assert_true(lab->model.drive.playing);
    close_lab(lab);
}

static void a_process_that_is_down_shows_no_current_metrics(void **)
{
    struct lab *lab = open_redis();
    assert_hides(lab, "     -");
    run(lab, "kill cache");
    inspect(lab, "cache", INSPECT_OVERVIEW);
    assert_shows(lab, "     -");
    close_lab(lab);
}

static void the_overview_lists_changed_settings_first(void **)
{
    struct lab *lab = open_redis();
    assert_shows(lab, "cache is a Redis server without a replica.");
    assert_shows(lab, "▌ appendonly");
    assert_shows(lab, "1 of 50");
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "▌ maxclients");
    run(lab, "set cache.maxclients=10000"); /* The cursor follows it down the list. */
    assert_shows(lab, "▌ maxclients");
    assert_hides(lab, "appendonly");
    type(lab, "b");
    assert_non_null(strstr(lab->model.field.text, "set cache.maxclients=10000"));
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "l");
    assert_non_null(strstr(lab->model.answer, "Ready to accept connections"));
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "x");
    assert_shows(lab, "cache (DOWN)");
    press(lab, KEY_CODE_ENTER);
    assert_true(lab->model.screen != &inspector_screen || lab->model.asking);
    close_lab(lab);
}

static void every_metric_can_be_reached_and_a_hidden_one_is_masked(void **)
{
    static const char *const hidden[] = {"cache.keys", NULL};
    struct lab *lab = open_redis();
    const struct kind *kind = catalog[KIND_STORE];
    assert_shows(lab, "   21");
    session_hide(lab->model.session, hidden);
    model_look(&lab->model);
    assert_hides(lab, "   21");
    assert_shows(lab, "Submit your guess to see the log.");
    for (unsigned i = 0; i < kind_metric_count(kind); i++)
        press(lab, KEY_CODE_PAGE_DOWN);
    assert_shows(lab, kind->metrics[kind_metric_count(kind) - 1].name);
    inspect(lab, "cache", INSPECT_PACKETS);
    assert_shows(lab, "This tab is hidden");
    assert_null(ladders_of(&lab->model)->sides);
    close_lab(lab);
}

static void a_trace_follows_its_write(void **)
{
    struct lab *lab = open_redis();
    inspect(lab, "cache", INSPECT_TRACE);
    assert_shows(lab, "Write 21 reached the disk before it was acknowledged.");
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "Write 20 ");
    type(lab, "79");
    press(lab, KEY_CODE_BACKSPACE);
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "Write 7 ");
    type(lab, "999");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(lab->model.message, "Enter a number from 1 to 21.");
    run(lab, "set cache.appendfsync=no");
    run(lab, "run 1s");
    screen_enter(&lab->model, "trace", 30);
    assert_shows(lab, "Write 30 was acknowledged.");
    run(lab, "power-cut redis-1");
    run(lab, "power-on redis-1");

    run(lab, "run 60s");
    assert_shows(lab, "Write 30 was acknowledged, but it was lost.");
    assert_shows(lab, "× lost");
    assert_hides(lab, "loaded its files");
    close_lab(lab);
}

static void a_lesson_is_inspected_without_changing_it(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    type(lab, "1");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    view_render(&lab->model, &lab->canvas);
    char before[24][1024], after[1024];
    for (int row = 0; row < 24; row++)
        canvas_row(&lab->canvas, row, before[row], sizeof before[row]);
    uint64_t digest = session_digest(lab->model.session);
    type(lab, "i");
    assert_tab(lab, INSPECT_OVERVIEW);
    assert_hides(lab, "Change this setting");
    type(lab, " xR]f]");
    press(lab, KEY_CODE_TAB);
    pass_all(lab);
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(session_digest(lab->model.session), digest);
    view_render(&lab->model, &lab->canvas);
    for (int row = 0; row < 24; row++) {
        canvas_row(&lab->canvas, row, after, sizeof after);
        assert_string_equal(after, before[row]);
    }
    close_lab(lab);
}

static const struct example {
    const char *path, *run_command, *component;
    enum inspector_tab tab;
    const char *expected[LANGUAGES];
} examples[] = {
    {WORLD("queue"),
     "run 20.6s",
     "mail-2",
     INSPECT_QUEUE,
     {"with 10 unacked messages", "메시지 10건"}},
    {WORLD("log"), "run 31s", "k3", INSPECT_PARTITIONS, {"× mail-2", "× mail-2"}},
    {WORLD("heap"), "run 13s", "chat", INSPECT_THREADS, {"with an OutOfMemoryError", "GC 정지가"}},
    {WORLD("threads"), "run 1s", "chat", INSPECT_THREADS, {"of its 200 threads", "전체 200개"}},
    {WORLD("ghost"), "run 37s", "red", INSPECT_REPLICATION, {"red: odown", "red: odown"}},
    {WORLD("ghost"),
     "run 37s",
     "s1",
     INSPECT_REPLICATION,
     {"failover is not complete", "이전 마스터"}},
    {OUTAGE_SOURCE_DIR "/worlds/shop.lab",
     "run 20s",
     "db",
     INSPECT_PACKETS,
     {"In db: ", "db 처리 시간"}},
    {WORLD("buses"), "run 5s", "users", INSPECT_DELIVERY, {"× missed", "× 누락"}},
    {WORLD("keep-alive"), "run 30s", "web", INSPECT_PACKETS, {"SYN+ACK", "SYN+ACK"}},
    {OUTAGE_SOURCE_DIR "/worlds/shop.lab",
     "run 1s",
     "db",
     INSPECT_REPLICATION,
     {"replica of db", "db의 레플리카"}},
    {OUTAGE_SOURCE_DIR "/worlds/cluster.lab",
     "run 3s",
     "n1",
     INSPECT_REPLICATION,
     {"5461-10922", "5461-10922"}}};

static void assert_nothing_truncated(struct lab *lab)
{
    assert_shows(lab, lab->model.language == LANGUAGE_EN ? "capacity" : "사용률");
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++)
        if (lab->canvas.cells[i].flaw) {
            print_message("flaw in row %d, column %d\n", i / lab->canvas.columns,
                          i % lab->canvas.columns);
            assert_shows(lab, "nothing that is cut");
        }
}

static void every_tab_fits_every_size(void **)
{
    static const int sizes[][2] = {{23, 80}, {40, 120}, {60, 200}};
    uint32_t random = 1;
    for (const struct example *example = examples;
         example < examples + sizeof examples / sizeof *examples; example++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        assert_true(model_open_file(&lab->model, example->path));
        run(lab, example->run_command);
        inspect(lab, example->component, example->tab);
        do {
            for (unsigned i = 0; i < 8; i++) {
                random = random * 1664525 + 1013904223;
                model_set_language(&lab->model, i % 2 ? LANGUAGE_KO : LANGUAGE_EN);
                resize(lab, i < 5 ? sizes[i / 2][0] : 23 + (int)(random >> 8) % 38,
                       i < 5 ? sizes[i / 2][1] : 80 + (int)(random >> 16) % 121);
                assert_nothing_truncated(lab);
                if (inspector_tab(&lab->model) == example->tab)
                    assert_shows(lab, example->expected[lab->model.language]);
            }
            type(lab, "]");
        } while (inspector_tab(&lab->model) != example->tab);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_tabs_that_apply_are_offered),
        cmocka_unit_test(a_tab_that_pauses_the_clock_resumes_it),
        cmocka_unit_test(a_process_that_is_down_shows_no_current_metrics),
        cmocka_unit_test(the_overview_lists_changed_settings_first),
        cmocka_unit_test(every_metric_can_be_reached_and_a_hidden_one_is_masked),
        cmocka_unit_test(a_trace_follows_its_write),
        cmocka_unit_test(a_lesson_is_inspected_without_changing_it),
        cmocka_unit_test(every_tab_fits_every_size)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
