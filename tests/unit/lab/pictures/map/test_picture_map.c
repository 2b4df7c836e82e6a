/* Tests the default picture at every size by reading the grid. */
#include "tests/unit/fixtures/status_fixture.h"

#include "lab/pictures/map/map.h"

#define CHAT                                                                                       \
    "add store cache on c; machine d; add store cache-2 on d replicaof=cache;"                     \
    "add server chat-1 on b calls=cache; add server chat-2 on b calls=cache;"                      \
    "add balancer lb on b to=chat-1,chat-2; add client users on a to=lb op=http rate=30/s"

static struct model model;
static struct frame_context frame;
static struct sampled_world run;
static char screen[65536];
static const char *const names[] = {"lb", "chat-1", "chat-2", "cache", "cache-2"};

static void run_and_snapshot(uint64_t ms, look_hidden *hidden)
{
    sampled_run_until(&run, ms);
    look_take(&model.look, run.world, hidden, NULL);
    frame = (struct frame_context){.model = &model, .looks = {&model.look}, .sides = 1};
}

static int close_world(void **)
{
    look_release(&model.look);
    sampled_close(&run);
    run = (struct sampled_world){0};
    model.language = LANGUAGE_EN;
    return 0;
}

/* Leaves the text in `screen`, and fails if anything is cut. */
static void draw(int columns, int rows, const struct map_marks *marks)
{
    struct canvas canvas;
    assert_true(canvas_init(&canvas, rows, columns));
    frame_context_rewind(&frame, 0);
    map_show(&frame, &canvas, ui_whole(&canvas), &(struct map_options){.marks = marks});
    screen[0] = 0;
    for (int row = 0; row < rows; row++) {
        char line[2048];
        canvas_row(&canvas, row, line, sizeof line);
        strcat(strcat(screen, line), "\n");
    }
    for (int i = 0; i < rows * columns; i++)
        if (canvas.cells[i].flaw)
            fail_msg("cut at %dx%d:\n%s", columns, rows, screen);
    canvas_release(&canvas);
}

static void assert_shows(const char *expected)
{
    if (!strstr(screen, expected))
        fail_msg("missing: %s\n%s", expected, screen);
}

static void a_dead_server_and_a_late_balancer_are_visible(void **)
{
    sampled_run_commands(&run, CHAT);
    run_and_snapshot(3000, NULL);
    draw(114, 9, NULL);
    assert_shows("replica");
    assert_null(strstr(screen, "×"));
    sampled_run_commands(&run, "kill chat-1");
    run_and_snapshot(3500, NULL);
    draw(114, 9, NULL);
    assert_shows("reports 2");
    assert_shows(frame_context_state(&frame, 0, look_part(&model.look, "chat-1")));
    draw(38, 4, NULL);
    assert_shows("chat-1 ×");
}

static void the_failure_count_stays_and_is_labeled_as_a_total(void **)
{
    sampled_run_commands(&run,
                         "add server web on b; add client users on a to=web op=http rate=200/s "
                         "connections=1000 timeout=1s");
    run_and_snapshot(2000, NULL);
    sampled_run_commands(&run, "power-cut b");
    for (uint64_t ms = 3500; ms < 9000; ms += 500) {
        char total[40];
        run_and_snapshot(ms, NULL);
        text_printf(&TEXT(total), "%s failed",
                    GROUPED((uint64_t)plain_metric(run.world, "users.failed")));
        for (int columns = 40; columns <= 114; columns += 37) {
            draw(columns, 9, NULL);
            assert_shows(total);
            assert_shows("so far");
        }
    }
}

static void every_candidate_has_a_checkbox_at_every_width(void **)
{
    const struct map_marks marks = {names, 5, .marked = 1u << 3, .cursor = 1};
    sampled_run_commands(&run, CHAT);
    run_and_snapshot(2000, NULL);
    for (int columns = 38; columns <= 114; columns += 4)
        for (int rows = 4; rows <= 10; rows++) {
            draw(columns, rows, &marks);
            for (unsigned i = 0; i < marks.count; i++)
                assert_shows(frame_context_print(&frame, "%s %s", i == 3 ? "■" : "○", names[i]));
        }
}

static bool hides_keys(void *, const char *metric)
{
    return strcmp(metric, "cache.keys") == 0;
}

static void a_hidden_metric_is_a_question_mark(void **)
{
    sampled_run_commands(&run, REDIS_ORDERS);
    run_and_snapshot(2000, hides_keys);
    draw(78, 4, NULL);
    assert_shows("? keys");
}

static void a_large_system_keeps_its_failed_component_in_sight(void **)
{
    sampled_run_commands(
        &run, "add rabbitmq jobs on b; add client orders on a to=jobs op=publish rate=9/s;"
              "add monitor prom on a");
    for (int i = 1; i <= 12; i++) {
        char line[80];
        snprintf(line, sizeof line, "add worker mail-%d on c from=jobs", i);
        sampled_run_commands(&run, line);
    }
    run_and_snapshot(1000, NULL);
    sampled_run_commands(&run, "kill mail-11");
    run_and_snapshot(2000, NULL);
    for (int columns = 18; columns <= 114; columns += 3)
        for (int rows = 3; rows <= 10; rows++) {
            model.language = (columns + rows) % 2 ? LANGUAGE_KO : LANGUAGE_EN;
            draw(columns, rows, NULL);
            assert_shows("mail-11 ×");
        }
}

static void components_beyond_the_snapshot_are_not_undercounted(void **)
{
    for (int i = 1; i <= 50; i++) {
        char line[80];
        snprintf(line, sizeof line, "add store s%d on b port=%d", i, 7000 + i);
        sampled_run_commands(&run, line);
    }
    run_and_snapshot(0, NULL);
    model.look.omitted_processes = 250; /* The fixture's world is smaller than a snapshot. */
    draw(114, 9, NULL);
    assert_shows("and more");
    draw(38, 4, NULL);
    int visible_count = 0;
    for (const char *at = screen; (at = strchr(at, 's')) != NULL; at++)
        visible_count += at[1] >= '1' && at[1] <= '9';
    assert_shows(frame_context_print(&frame, "+%d", 300 - visible_count));
}

static void a_subscription_is_shown(void **)
{
    sampled_run_commands(&run,
                         "add store hub on c; add server msg on b publish=hub;"
                         "add server ws on a stack=netty websocket=yes subscribe=hub calls=msg");
    run_and_snapshot(0, NULL);
    draw(114, 9, NULL);
    assert_null(strstr(screen, "subscription down"));
    assert_shows("← hub");
    sampled_run_commands(&run, "kill hub");
    run_and_snapshot(1000, NULL);
    draw(114, 9, NULL);
    assert_shows("× hub");
}

static void a_balancer_is_labeled_with_its_program(void **)
{
    static const char *const steps[][2] = {{"set lb limit_req=rate=10r/s limit_conn=5", "HAProxy"},
                                           {"set lb max_fails=1", "nginx"},
                                           {"set lb max_fails=0", "nginx"},
                                           {"kill lb; set lb program=haproxy; start lb", "HAProxy"},
                                           {"set lb worker_connections=512", "HAProxy"},
                                           {"kill lb; set lb program=nginx; start lb", "nginx"}};
    sampled_run_commands(&run, CHAT);
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        sampled_run_commands(&run, steps[i][0]);
        run_and_snapshot(100 * (i + 1), NULL);
        draw(114, 9, NULL);
        assert_shows(steps[i][1]);
    }
}

static void the_one_saturated_server_shows_its_cpu_like_the_others(void **)
{
    sampled_run_commands(
        &run, "machine h cores=1; add server hot on h maxThreads=20 stack=tomcat service=10ms;"
              "add server w1 on b; add server w2 on b; add server w3 on c;"
              "add balancer lb on c to=hot,w1,w2,w3;"
              "add client users on a to=lb op=http rate=800/s connections=2000");
    run_and_snapshot(5000, NULL);
    assert_true(plain_metric(run.world, "hot.queued") >= 10);
    draw(94, 7, NULL);
    assert_shows("100%");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_dead_server_and_a_late_balancer_are_visible, close_world),
        cmocka_unit_test_teardown(every_candidate_has_a_checkbox_at_every_width, close_world),
        cmocka_unit_test_teardown(components_beyond_the_snapshot_are_not_undercounted, close_world),
        cmocka_unit_test_teardown(a_balancer_is_labeled_with_its_program, close_world),
        cmocka_unit_test_teardown(the_one_saturated_server_shows_its_cpu_like_the_others,
                                  close_world),
        cmocka_unit_test_teardown(a_subscription_is_shown, close_world),
        cmocka_unit_test_teardown(a_hidden_metric_is_a_question_mark, close_world),
        cmocka_unit_test_teardown(the_failure_count_stays_and_is_labeled_as_a_total, close_world),
        cmocka_unit_test_teardown(a_large_system_keeps_its_failed_component_in_sight, close_world)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
