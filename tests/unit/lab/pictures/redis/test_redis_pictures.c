/* Tests the pictures of lessons 1 to 6 before, during and after each fault, at several sizes. */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/lab_fixture.h"
#include "tests/unit/fixtures/scenario_fixture.h"

#include "lab/pictures/picture.h"

static struct lab *lab;
static struct frame_context frame;
static char text[32768];
static const struct picture *override; /* Drawn in place of the lesson's own picture. */

static int close_lesson(void **)
{
    override = NULL;
    close_lab(lab);
    return 0;
}

/* Leaves the picture in `text`, and fails if anything in it is cut. */
static void draw(int columns, int rows)
{
    struct canvas canvas;
    bool cut = false;
    assert_true(canvas_init(&canvas, rows, columns));
    canvas.large = columns >= 114;
    flow_stage(&frame, &lab->model);
    frame.picture = override ? override : frame.picture;
    picture_draw_frame(&frame, &canvas);
    struct text all = TEXT(text);
    text_clear(&all);
    for (int row = 0; row < rows; row++) {
        char line[2048];
        canvas_row(&canvas, row, line, sizeof line);
        text_printf(&all, "%s\n", line);
    }
    for (int i = 0; i < rows * columns; i++)
        cut = cut || canvas.cells[i].flaw;
    canvas_release(&canvas);
    if (cut)
        fail_msg("cut at %dx%d:\n%s", columns, rows, text);
}

/* Ends with the English picture of a 120x40 screen. */
static void draw_every_size(void)
{
    static const int sizes[][2] = {{32, 4}, {38, 4}, {51, 4}, {65, 6}, {78, 4}, {93, 6}, {114, 9}};
    for (int language = LANGUAGES - 1; language >= 0; language--) {
        lab->model.language = (enum language)language;
        for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++)
            draw(sizes[i][0], sizes[i][1]);
    }
}

static void open_guess(uint32_t lesson, uint32_t act)
{
    lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, lesson));
    flow_of(&lab->model)->act = act;
    flow_step(&lab->model, STEP_PREDICT);
    draw_every_size();
}

static void open_scenario(const struct scenario *scenario)
{
    lab = scenario_open(scenario);
    draw_every_size();
}

/* Skips the guesses that are still open. */
static void run_to(uint64_t ms)
{
    for (int i = 0; i < 4 && flow_of(&lab->model)->step == STEP_PREDICT; i++)
        press(lab, KEY_CODE_ENTER);
    drive_play(&lab->model, false);
    drive_rush(&lab->model, ms * MS_NS);
    pass_all(lab);
    draw_every_size();
}

static int occurrences(const char *needle)
{
    int count = 0;
    for (const char *at = text; (at = strstr(at, needle)) != NULL; at += strlen(needle))
        count++;
    return count;
}

static void expect(int count, const char *needle)
{
    if (occurrences(needle) != count)
        fail_msg("expected %d times: %s\n%s", count, needle, text);
}

static void memory_fills_until_the_power_cut(void **)
{
    open_guess(1, 0);
    expect(1, "?");
    expect(0, "empty");
    expect(1, "orders so far");
    run_to(31000);
    expect(1, "30,999 acknowledged");
    expect(1, "30,999 orders only in memory");
    expect(1, "empty");
    expect(0, "○");
    run_to(43000);
    expect(1, "╌×");
    expect(1, frame_context_state(&frame, 0, frame_context_data_store(&frame, 0)));
    expect(1, "42,274 orders lost");
    expect(85 + 1, "○"); /* 42,274 orders at 500 a dot, and the legend. */
    run_to(44200);
    expect(1, "NO POWER");
    expect(1, "42,274 acknowledged");
    expect(1, "906 failed");
}

static void a_snapshot_saves_only_the_older_orders(void **)
{
    open_guess(2, 0);
    run_to(15000);
    expect(2, "older data");
    close_lab(lab);
    open_guess(2, 1);
    expect(1, "?");
    close_lab(lab);
    static const struct scenario scenario = {.lesson = "02-save-point",
                                             .view = "disk",
                                             .script = "variant rdb\n"
                                                       "variant aof set cache appendonly=yes\n"
                                                       "at 100.5s power-cut redis-1\n"
                                                       "at 103.5s power-on redis-1\n"
                                                       "run 104s\n",
                                             .fault = "power-cut redis-1",
                                             .answer = "rdb:orders.acked_lost",
                                             .unit = "orders"};
    open_scenario(&scenario);
    run_to(60000);
    expect(0, "60,847");
    run_to(62000);
    expect(2, "60,847 orders");
    run_to(103400);
    expect(1, "39,370 orders lost");
    expect(1, "60,847 orders");
    expect(1, "500 orders lost");
    expect(1, "99,717 orders");
    expect(2, "○ = 2,000 orders"); /* The cases share one scale. */
}

static void a_restart_with_a_new_aof_ignores_the_snapshot(void **)
{
    static const struct scenario scenario = {
        .lesson = "02-save-point",
        .view = "disk",
        .script = "set orders count=20000\n"
                  "variant file\n"
                  "variant live at 22s tell cache CONFIG SET appendonly yes\n"
                  "at 25s stop cache\n"
                  "at 27s set cache appendonly=yes\n"
                  "at 27s start cache\n"
                  "run 30s\n",
        .fault = "stop cache",
        .answer = "file:cache.keys",
        .unit = "orders"};
    open_scenario(&scenario);
    run_to(26500);
    expect(2, "20,000 orders");
    run_to(29000);
    expect(1, "20,000 orders lost");
    expect(1, "RDB ignored");
    expect(0, "redis-1"); /* The variants stand for two servers. */
}

static void only_a_power_cut_wipes_the_page_cache(void **)
{
    open_guess(3, 1);
    expect(3, "?");
    close_lab(lab);
    lab = scenario_open_power_cut_and_kill();
    run_to(19000);
    expect(0, "slow disk");
    run_to(30000);
    expect(2, "slow disk");
    run_to(33400);
    expect(2, "1,480");
    expect(1, "2,461");
    expect(3, " lost");
    expect(1, "28,941 orders"); /* After the kill, the OS has flushed its page cache. */
}

static void orders_in_flight_reach_neither_server(void **)
{
    static const struct scenario scenario = {
        .lesson = "04-copy",
        .view = "line",
        .fault = "cut redis-1 redis-2",
        .answer = "orders.acked_lost",
        .unit = "orders",
        .hides = "cache.at_risk_power,cache.at_risk_kill,cache.at_risk_disk,copy.keys"};
    open_scenario(&scenario);
    expect(1, "?");
    run_to(33400);
    expect(1, "30,500 acknowledged");
    expect(1, "50 lost");
    expect(1, "in flight");
    expect(1, "30,450 orders");
    run_to(35000);
    expect(1, "new master");
    expect(1, "50 lost");
}

static void flushall_is_replicated_like_a_write(void **)
{
    open_guess(4, 2);
    run_to(25525);
    expect(1, "FLUSHALL");
    expect(1, "25,000 deleted");
    run_to(25560);
    expect(2, "25,000 deleted");
}

static void sentinels_wait_before_they_fail_over(void **)
{
    static const struct scenario scenario = {.lesson = "05-referees",
                                             .view = "sentinels",
                                             .fault = "power-cut redis-1",
                                             .answer = "orders.failed",
                                             .unit = "orders"};
    open_scenario(&scenario);
    run_to(29000);
    expect(1, "master responds");
    run_to(33500);
    expect(1, "2.5 of 5 s");
    expect(1, "100 failed");
    run_to(36800);
    expect(1, "failing over");
    expect(0, " of 5 s"); /* A full meter would look like a finished failover. */
    run_to(38500);
    expect(1, "failover done");
    expect(1, "new master");
}

static void an_old_master_keeps_accepting_writes(void **)
{
    open_guess(5, 2);
    run_to(58000);
    expect(1, "849 only here");
    run_to(64000);
    expect(1, "1,275 lost");
}

static void the_picture_shows_the_nodes_actual_mset_reply(void **)
{
    open_guess(6, 1);
    expect(1, "user:17");
    expect(0, "slot");
    expect(0, "CROSSSLOT");
    run_to(10000);
    expect(1, "slot 4,440");
    expect(1, "slot 3,747");
    expect(0, "CROSSSLOT");
    run_to(11000);
    expect(1, "CROSSSLOT");
    assert_non_null(strstr(lab->model.answer, "CROSSSLOT"));
}

static void healthy_masters_reject_requests_only_with_full_coverage(void **)
{
    open_guess(6, 0);
    run_to(30000);
    expect(2, "▼  ▼  ▼");
    expect(0, "CLUSTERDOWN");
    close_lab(lab);
    static const struct scenario scenario = {.lesson = "06-slots",
                                             .view = "slots",
                                             .script = "at 10.5s kill n5\n"
                                                       "at 20.5s kill n2\n"
                                                       "run 31s\n",
                                             .fault = "kill n2",
                                             .answer = "orders.throughput",
                                             .unit = "requests"};
    open_scenario(&scenario);
    run_to(19000);
    expect(1, "DOWN");
    run_to(23000);
    expect(2, "▼  ▼  ▼");
    run_to(30000);
    expect(2, "CLUSTERDOWN");
    expect(0, "▼  ▼  ▼");
}

static void a_replica_takes_its_masters_box(void **)
{
    static const struct scenario scenario = {.lesson = "06-slots",
                                             .view = "slots",
                                             .script = "at 30.5s kill n2\n"
                                                       "run 40s\n",
                                             .fault = "kill n2",
                                             .answer = "orders.refused",
                                             .unit = "requests"};
    open_scenario(&scenario);
    run_to(36400);
    expect(2, "CLUSTERDOWN");
    run_to(37000);
    expect(3, "▼  ▼  ▼");
    expect(1, "promoted");
}

static void zones_show_whether_a_majority_of_sentinels_is_left(void **)
{
    struct error error;
    override = &picture_zones;
    open_guess(5, 0);
    expect(1, "Sentinel s1 s2");
    run_to(1000);
    expect(0, "majority");
    assert_true(flow_redo(&lab->model, "power-cut zone=a", &error));
    run_to(2000);
    expect(1, "DOWN");
    expect(1, "master red");
    expect(1, "1 of 3 Sentinels: no majority");
}

/* A lesson may name any picture, even one that was made for another kind of system. */
static void every_picture_can_draw_any_system(void **state)
{
    static const uint32_t lessons[] = {1, 5, 6, 9};
    const struct picture *const pictures[] = {&picture_disk,    &picture_line,   &picture_sentinels,
                                              &picture_masters, &picture_zones,  &picture_slots,
                                              &picture_keys,    &picture_copies, NULL};
    for (size_t i = 0; i < sizeof lessons / sizeof *lessons; i++) {
        open_guess(lessons[i], 0);
        for (size_t k = 0; pictures[k]; k++) {
            override = pictures[k];
            draw(114, 9);
            assert_true(text[strspn(text, " \n")] != 0);
        }
        close_lesson(state);
    }
}

static void an_old_master_that_needs_a_replica_rejects_writes(void **)
{
    struct error error;
    open_guess(5, 2);
    run_to(5000);
    assert_true(
        flow_redo(&lab->model, "set red min-replicas-to-write=1 min-replicas-max-lag=2", &error));
    run_to(58000);
    expect(1, "rejects writes");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(memory_fills_until_the_power_cut, close_lesson),
        cmocka_unit_test_teardown(a_snapshot_saves_only_the_older_orders, close_lesson),
        cmocka_unit_test_teardown(a_restart_with_a_new_aof_ignores_the_snapshot, close_lesson),
        cmocka_unit_test_teardown(only_a_power_cut_wipes_the_page_cache, close_lesson),
        cmocka_unit_test_teardown(orders_in_flight_reach_neither_server, close_lesson),
        cmocka_unit_test_teardown(flushall_is_replicated_like_a_write, close_lesson),
        cmocka_unit_test_teardown(sentinels_wait_before_they_fail_over, close_lesson),
        cmocka_unit_test_teardown(an_old_master_keeps_accepting_writes, close_lesson),
        cmocka_unit_test_teardown(the_picture_shows_the_nodes_actual_mset_reply, close_lesson),
        cmocka_unit_test_teardown(healthy_masters_reject_requests_only_with_full_coverage,
                                  close_lesson),
        cmocka_unit_test_teardown(a_replica_takes_its_masters_box, close_lesson),
        cmocka_unit_test_teardown(zones_show_whether_a_majority_of_sentinels_is_left, close_lesson),
        cmocka_unit_test(every_picture_can_draw_any_system),
        cmocka_unit_test_teardown(an_old_master_that_needs_a_replica_rejects_writes, close_lesson),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
