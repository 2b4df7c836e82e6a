/*
 * Tests what the diagram and its caption show about a running system, and the order of the
 * selection.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/pictures/map/map.h"
#include "lab/app/diagram/system.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/app/view/caption.h"
#include "lab/session/snapshot/metric_history.h"

#define HOSTS "seed 1;machine u;machine e;machine a;machine b;machine r;machine q;"
#define USERS                                                                                      \
    "add balancer lb on e to=one,two;add client users on u to=lb op=http rate=100/s "              \
    "arrival=constant;"
#define CHAT                                                                                       \
    HOSTS "add store cache on r repl-diskless-sync-delay=0;"                                       \
          "add store copy on q replicaof=cache repl-diskless-sync-delay=0;"                        \
          "add server one on a service=1ms calls=cache calls_op=set;"                              \
          "add server two on b service=1ms calls=cache calls_op=set;" USERS
#define SHOP                                                                                       \
    HOSTS "add mysql db on r;add mysql db-2 on q replicaof=db;add store cache on b;"               \
          "add server web on a stack=tomcat calls=db calls_op=select calls_keys=50 cache=cache;"   \
          "add client users on u to=web op=http rate=100/s arrival=constant;"
#define SENTINELS                                                                                  \
    "add sentinel s1 on a watch=cache down-after-milliseconds=1000;"                               \
    "add sentinel s2 on b watch=cache down-after-milliseconds=1000;"                               \
    "add sentinel s3 on e watch=cache down-after-milliseconds=1000;"

static struct lab *lab;
static struct map_options options;
static char screen[16384]; /* The caption and the diagram. */

static void redraw(void)
{
    static struct frame_context frame;
    frame_context_init(&frame, &lab->model);
    struct system_caption caption = caption_of_system(&frame, 0, 114, true);
    ui_unstyled(screen, sizeof screen,
                frame_context_print(&frame, "%s\n%s\n", caption.headline, caption.detail));
    assert_true(canvas_resize(&lab->canvas, 14, 160));
    canvas_clear(&lab->canvas);
    map_show(&frame, &lab->canvas, ui_whole(&lab->canvas), &options);
    for (int row = 0; row < lab->canvas.rows; row++) {
        canvas_row(&lab->canvas, row, screen + strlen(screen), 1024);
        strcat(screen, "\n");
    }
}

/* The commands are separated by semicolons. */
static void run(const char *commands)
{
    if (!lab) {
        lab = open_lab(LANGUAGE_EN);
        assert_true(model_open_script(&lab->model, "test.lab", "\n", 1));
        model_show(&lab->model, PLACE_WORLD);
    }
    for (size_t length; *commands; commands += length + (commands[length] != 0)) {
        char line[LINE_BYTES];
        length = strcspn(commands, ";");
        snprintf(line, sizeof line, "%.*s", (int)length, commands);
        if (!model_command(&lab->model, line))
            fail_msg("%s: %s", line, lab->model.message);
        pass_all(lab);
    }
    redraw();
}

static int teardown(void **)
{
    close_lab(lab);
    lab = NULL;
    options = (struct map_options){0};
    return 0;
}

static void expect(const char *text, bool is_expected)
{
    if ((strstr(screen, text) != NULL) != is_expected)
        fail_msg("%s: %s\n%s", is_expected ? "missing" : "unexpected", text, screen);
}

/* Returns the index of the first cell of the component's box, or -1. */
static int cell_of(const char *name)
{
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++)
        if (spot_is(canvas_spot_at(&lab->canvas, i / lab->canvas.columns, i % lab->canvas.columns),
                    spot_part(name)))
            return i;
    return -1;
}

static bool is_selected(const char *name)
{
    return lab->canvas.cells[cell_of(name) + 3].background == STYLE_YOU;
}

static void each_kind_shows_its_own_numbers(void **)
{
    run(SHOP "run 8s");
    expect("Requests are succeeding.", true);
    expect("hit rate ━━━━━━━━━━", true);
    expect("100%", true);
    expect("50 keys", true);
    expect(" 0 queries/s", true);
    expect("replica of db", true);
    expect("of 200 threads", true);
    run("kill db;run 1s");
    run("promote db-2;run 1s");
    expect("No replica has been promoted", false);
}

/* Arrivals are random, and the moments lie between samples, also after these have been merged. */
static void a_server_and_its_client_count_the_same_second(void **)
{
    run(HOSTS
        "add server web on a service=1ms;add client users on u to=web op=http rate=200/s;run 2s");
    for (int i = 0; i < 40; i++) {
        const struct look *snapshot = &lab->model.look;
        int64_t served;
        struct track track;
        run(i == 20 ? "run 260s" : "run 130ms");
        served = snapshot->status.values[STATUS_THROUGHPUT];
        assert_true(
            track_named(snapshot, look_part(snapshot, "web"), "requests+messages_in", &track));
        assert_in_range(track.current, served - 3, served + 3);
    }
}

static void a_cached_database_shows_its_reads_and_writes(void **)
{
    run(HOSTS "add mysql db on r;add store cache on b;add server web on a calls=db,db "
              "calls_op=select,insert calls_keys=50,unique cache=cache;"
              "add client users on u to=web op=http rate=100/s arrival=constant;run 8s");
    expect("100 writes, 0 reads/s", true);
}

static void callers_of_a_dns_endpoint_connect_to_the_database(void **)
{
    run(HOSTS "add mysql db on r;add endpoint writer on e to=db;add server web on a calls=writer "
              "calls_op=insert;"
              "add client users on u to=web op=http rate=100/s;run 2s");
    assert_int_equal(cell_of("writer") % lab->canvas.columns, cell_of("db") % lab->canvas.columns);
    expect("╌▶│", true);
}

static void the_caption_explains_a_half_open_subscription(void **)
{
    run("machine a;machine b;machine c;add redis hub on a;"
        "add server chat on b websocket=yes bus=hub;"
        "add client phones on c to=chat op=ws connections=10 room=5 send=1/s;"
        "run 3s;power-cut a;run 3s");
    expect("hub has no power.\nNo message is being delivered.", true);
    run("power-on a;run 20s");
    expect("subscription down", true);
    expect("chat's subscription is half-open.", true);
    run("set chat so_keepalive=yes tcp_keepidle=10s;run 3s");
    expect("subscription", false);
}

static void the_caption_follows_the_balancer(void **)
{
    run(CHAT "run 3s;power-cut a");
    expect("one has no power.\n\n", true);
    run("run 2s");
    expect("one has no power.", true);
    expect("still in rotation", true);
    expect("reports 2 of 2 up", true);
    run("run 15s");
    expect("one has no power. Health checks removed one only after 11 s.\nRequests are succeeding.",
           true);
    expect("reports 1 of 2 up", true);
    expect("cannot reach", false);
    run("kill two;run 3s");
    expect("two is down.", true);
    expect("Requests are succeeding.", false);
}

static void an_optional_dependency_is_not_reported_unreachable(void **)
{
    run(CHAT "set one calls_optional=yes calls_timeout=50ms;run 2s;kill cache;run 2s");
    expect("cannot reach cache", true);
    assert_null(strstr(strstr(screen, "cannot reach") + 1, "cannot reach"));
}

static void a_failover_moves_no_box(void **)
{
    run(CHAT SENTINELS "set one via=s1,s2,s3;run 11s");
    int cache = cell_of("cache"), copy = cell_of("copy");
    expect("watching cache", true);
    run("kill cache;run 900ms");
    expect("cache is down. No replica has been promoted yet.", true);
    run("run 10s");
    expect("watching copy", true);
    assert_int_equal(cell_of("cache"), cache);
    assert_int_equal(cell_of("copy"), copy);
}

static void the_link_points_to_the_standby_after_failover(void **)
{
    run(HOSTS "add server web on a;add balancer lb-2 on b to=web;add balancer lb on e to=web "
              "standby=lb-2;"
              "add client users on u to=lb op=http rate=100/s;run 2s;power-cut e;run 8s");
    assert_string_equal(lab->canvas.cells[cell_of("lb-2") + 2 * lab->canvas.columns - 1].bytes,
                        "▶");
}

static void dots_move_only_with_traffic(void **)
{
    run(CHAT "run 2s");
    expect("●", true);
    run("set users rate=0/s;run 4s");
    expect("●", false);
    expect("No requests are in flight.", true);
}

static void nothing_reveals_a_hidden_metric(void **)
{
    run(HOSTS "add server one on a maxThreads=1 service=1s;add server two on b;" USERS "run 4s");
    expect("All threads of one are busy", true);
    session_hide(lab->model.session, (const char *const[]){"one.threads_busy", NULL});
    model_look(&lab->model);
    redraw();
    expect("? of 1 threads", true);
    expect("All threads", false);
    expect("saturated", false);
}

static void options_select_hosts_and_withhold_states(void **)
{
    options = (struct map_options){.selected = "a", .hosts = true};
    run(CHAT "add store extra on a;run 1s;kill two");
    assert_true(is_selected("one") && is_selected("extra") && !is_selected("two"));
    options = (struct map_options){.is_preview = true};
    redraw();
    expect("DOWN", false);
    expect("×", false);
    expect("CPU", false);
}

static void tab_reaches_every_component_and_arrows_reach_hosts(void **)
{
    run(CHAT "run 1s");
    struct model *model = &lab->model;
    diagram_select(model, look_part(&model->look, "users"));
    static const char *const order[] = {"lb", "one", "two", "cache", "copy", "u", "e"};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
        diagram_move_selection(model, 1);
        assert_string_equal(model->selected, order[i]);
    }
    run("kill two;pause lb");
    diagram_select(model, look_part(&model->look, "users"));
    for (int i = 0; i < 3; i++) {
        system_next(model, 1);
        assert_string_equal(model->selected, order[i]);
    }

    /* A large system has too many components to walk through. */
    for (int i = 0; i < 12; i++) {
        char line[60];
        snprintf(line, sizeof line, "add store spare-%d on e", i);
        run(line);
    }
    system_next(model, 1);
    assert_string_equal(model->selected, "lb");
}

static void a_stalled_worker_shows_its_backlog_in_a_single_line(void **)
{
    run(HOSTS "add rabbitmq mq on q;add worker w1 on a from=mq work=1ms;"
              "add worker w2 on a from=mq work=1ms;add worker w3 on a from=mq work=1ms;"
              "add worker w4 on a from=mq work=1ms;add worker w5 on a from=mq work=1min prefetch=7;"
              "add client users on u to=mq rate=50/s;run 5s");
    assert_non_null(strstr(screen, "backlog 6"));
    assert_null(strstr(screen, "backlog 0"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(each_kind_shows_its_own_numbers, teardown),
        cmocka_unit_test_teardown(the_caption_follows_the_balancer, teardown),
        cmocka_unit_test_teardown(an_optional_dependency_is_not_reported_unreachable, teardown),
        cmocka_unit_test_teardown(a_server_and_its_client_count_the_same_second, teardown),
        cmocka_unit_test_teardown(callers_of_a_dns_endpoint_connect_to_the_database, teardown),
        cmocka_unit_test_teardown(a_cached_database_shows_its_reads_and_writes, teardown),
        cmocka_unit_test_teardown(a_stalled_worker_shows_its_backlog_in_a_single_line, teardown),
        cmocka_unit_test_teardown(a_failover_moves_no_box, teardown),
        cmocka_unit_test_teardown(the_link_points_to_the_standby_after_failover, teardown),
        cmocka_unit_test_teardown(dots_move_only_with_traffic, teardown),
        cmocka_unit_test_teardown(nothing_reveals_a_hidden_metric, teardown),
        cmocka_unit_test_teardown(the_caption_explains_a_half_open_subscription, teardown),
        cmocka_unit_test_teardown(options_select_hosts_and_withhold_states, teardown),
        cmocka_unit_test_teardown(tab_reaches_every_component_and_arrows_reach_hosts, teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
