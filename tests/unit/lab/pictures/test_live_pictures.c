/* Tests the names, heights and arrows of the pictures in the built-in experiments. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/explore_fixture.h"

#include "lab/session/snapshot/job_name.h"

static struct lab *lab;
static struct frame_context frame;
static char drawing[16384];

static int open_page(void **)
{
    lab = page_open(LANGUAGE_EN, 120, 40);
    return 0;
}

static int close_page(void **)
{
    close_lab(lab);
    return 0;
}

static void open_state(const char *arguments)
{
    char link[LINE_BYTES] = "";
    text_printf(&TEXT(link), "#explore=%s", arguments);
    assert_true(open_link(lab, link));
    finish_frame(lab);
    page_wait(lab, FRAME_NS);
    finish_frame(lab);
    assert_true(explore_prepare_stage_from_snapshot(&frame, &lab->model));
}

static void draw_intact(int columns, int rows)
{
    struct canvas canvas = {0};
    assert_true(canvas_init(&canvas, rows, columns));
    canvas.phone = columns < 76;
    frame_context_rewind(&frame, 0);
    picture_draw_frame(&frame, &canvas);

    struct text text = TEXT_CLEARED(drawing);
    for (int row = 0; row < rows; row++) {
        char line[2048];
        canvas_row(&canvas, row, line, sizeof line);
        text_printf(&text, "%s\n", line);
    }
    for (int i = 0; i < rows * columns; i++)
        if (canvas.cells[i].flaw)
            fail_msg("cut at %dx%d:\n%s", columns, rows, drawing);
    canvas_release(&canvas);
}

/* Each form is intact in both languages, and the English one has the text. */
static void expect_in_every_form(const char *expected)
{
    static const int widths[] = {38, 76, 78, 96, 114};
    for (size_t i = 0; i < sizeof widths / sizeof *widths; i++) {
        struct picture_heights heights = picture_measure_heights(&frame, widths[i]);
        assert_in_range(heights.compact, 3, heights.full);
        for (int rows = heights.compact; rows <= heights.full; rows++) {
            lab->model.language = LANGUAGE_KO;
            draw_intact(widths[i], rows);
            lab->model.language = LANGUAGE_EN;
            draw_intact(widths[i], rows);
            if (!strstr(drawing, expected))
                fail_msg("no %s at %dx%d:\n%s", expected, widths[i], rows, drawing);
        }
    }
}

static const struct part *find_component(const char *name)
{
    const struct part *component = look_part(frame.looks[0], name);
    assert_non_null(component);
    return component;
}

static void expect_job(const char *name, const char *en, const char *ko)
{
    struct job_name job = job_name_of(frame.looks[0], find_component(name), LANGUAGE_EN);
    assert_string_equal(job.text, en);
    job = job_name_of(frame.looks[0], find_component(name), LANGUAGE_KO);
    assert_string_equal(job.text, ko);
}

static void expect_target(const char *app, const char *redis)
{
    assert_ptr_equal(look_used_store(frame.looks[0], find_component(app)), find_component(redis));
}

static void components_are_called_by_their_jobs(void **)
{
    open_state("spof,servers=two,balancers=two,caches=sentinel,databases=failover,@6s");
    expect_job("lb", "load balancer", "로드 밸런서");
    expect_job("lb-2", "standby balancer", "예비 로드 밸런서");
    expect_job("cache", "Redis", "Redis");
    expect_job("copy", "MySQL replica", "MySQL 레플리카");
    expect_job("db-1", "MySQL host", "MySQL 호스트");
    expect_job("s2", "Sentinel s2", "Sentinel s2");
    expect_job("chat-2", "chat-2", "chat-2");
    expect_in_every_form("MySQL replica");

    open_state("spof,databases=failover,7@6s,@30s");
    expect_job("copy", "promoted MySQL", "승격된 MySQL");
    expect_in_every_form("promoted MySQL");
    assert_non_null(strstr(drawing, "─▶│ promoted MySQL"));
}

static void a_split_has_two_sides_with_their_own_orders(void **)
{
    open_state("replication,setup=apps,n@10.5s,@30s");
    expect_target("shop-2", "master");
    expect_target("shop", "replica");
    expect_in_every_form("old master");
    expect_in_every_form("new master");
    expect_in_every_form("shop-2");

    /* Each order is a key, so the acknowledged orders that one master lacks are on the other. */
    const struct look *snapshot = frame.looks[0];
    int64_t acked = look_number(snapshot, find_component("orders"), "acked");
    static const char *const masters[] = {"master", "replica"};
    for (int i = 0; i < 2; i++) {
        int64_t lacking = acked - look_number(snapshot, find_component(masters[1 - i]), "keys");
        uint64_t shown = find_component(masters[i])->own_writes.exclusive;
        assert_in_range(shown, lacking - 1, lacking + 1);
        char amount[40] = "";
        text_printf(&TEXT(amount), " %d orders", (int)shown);
        expect_in_every_form(amount);
    }

    open_state("replication,setup=apps,n@10.5s,3@30s,@36s");
    expect_target("shop-2", "master");
    expect_in_every_form("0 Sentinels");

    /* The death of the new master promotes nothing on the other side. */
    open_state("replication,setup=apps,n@10.5s,p@30s,@36s");
    expect_in_every_form("old master");
    assert_true(strstr(drawing, "old master") < strstr(drawing, "new master"));
}

static void an_arrow_stays_with_the_connection_that_the_app_uses(void **)
{
    open_state("replication,setup=sentinel,client=lettuce,p@6s,@25s");
    expect_target("shop", "master");

    open_state("spof,caches=replica,3@6s,@25s");
    expect_target("chat-1", "cache");
    draw_intact(114, 7);
    assert_non_null(strstr(drawing, "╌▶│ MySQL")); /* No request gets past Redis. */

    open_state("spof,caches=sentinel,3@6s,@25s");
    expect_target("chat-1", "cache-2");
}

static void every_height_holds_the_story(void **)
{
    static const char *const states[][2] = {
        {"persistence,persistence=aof,p@5.6s,@12s", "lost"},
        {"replication,setup=sentinel,p@10.5s,@30s", "new master"},
        {"replication,setup=replica,p@10.5s,1@15s,@18s", "STARTING"},
        {"spof,2@6s,@9s", "MySQL"},
        {"websocket,@1s", "threads"},
        {"websocket,question=stack,stack=webflux,@1s", "connected"},
        {"keep-alive,traffic=load,@2s", "TIME_WAIT"},
        {"keep-alive,traffic=loss,@2s", "ms"},
        {"cache-dies,@2s", "hit rate"},
        {"slots,@2s", "keys"},
        {"rate-limit,@2s", "rejected"},
        {"taxi,@4s", "TAXI"},
        {"queue,@2s", "RabbitMQ"},
        {"missed-messages,@2s", "MySQL"},
        {"ten-connections,@2s", "waiting"},
        {"commit,@2s", "page cache"},
        {"consistent-hashing,@2s", "server"},
        {"clocks,@2s", "east"},
        {"alarm,@2s", "phone"},
        {"n-plus-one,@2s", "round trips"},
        {"coupon-locks,@2s", "stock"},
        {"unique-ids,@2s", "Redis"},
        {"retry-storm,@2s", "capacity"},
        {"news-feed,@2s", "feeds"},
        {"second-server,@2s", "server a"}};
    for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
        open_state(states[i][0]);
        expect_in_every_form(states[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(components_are_called_by_their_jobs),
        cmocka_unit_test(a_split_has_two_sides_with_their_own_orders),
        cmocka_unit_test(an_arrow_stays_with_the_connection_that_the_app_uses),
        cmocka_unit_test(every_height_holds_the_story)};
    return cmocka_run_group_tests(tests, open_page, close_page);
}
