/* Tests the status bar at every size by reading the grid. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/status_fixture.h"

#include "lab/app/view/page.h"
#include "lab/app/view/status_bar.h"

static char screen[65536];
static struct sampled_world healthy, broken;

static int open_worlds(void **)
{
    sampled_run_commands(&healthy, REDIS_ORDERS " arrival=constant");
    sampled_run_until(&healthy, 14000);
    sampled_run_commands(&broken, REDIS_ORDERS " arrival=constant");
    sampled_run_until(&broken, 12000);
    sampled_run_commands(&broken, "power-cut b");
    sampled_run_until(&broken, 14000);
    return 0;
}

static int close_worlds(void **)
{
    sampled_close(&healthy);
    sampled_close(&broken);
    return 0;
}

static struct status_bar bar_of(const struct sampled_world *first,
                                const struct sampled_world *second)
{
    struct status_bar bar = {.cases = {{&first->status, &first->history, "Power cut"}},
                             .case_count = 1,
                             .lost_unit = "orders"};
    if (second)
        bar.cases[bar.case_count++] =
            (struct status_case){&second->status, &second->history, "No fault"};
    return bar;
}

/* Leaves the text in `screen`, and fails if anything is cut or lies outside the bar's rows. */
static void draw(const struct status_bar *bar, int columns, int rows)
{
    struct canvas canvas;
    assert_true(canvas_init(&canvas, rows, columns));
    struct rect area = page_body(&canvas);
    area.row += area.rows - (canvas.large ? 5 : 2);
    area.rows = (canvas.large ? 5 : 2);
    status_bar_draw(&canvas, area, bar);
    screen[0] = 0;
    for (int row = 0; row < rows; row++) {
        char line[2048];
        canvas_row(&canvas, row, line, sizeof line);
        assert_true(!line[0] || (row >= area.row && row < area.row + area.rows));
        if (line[0])
            strcat(strcat(screen, line), "\n");
    }
    for (int i = 0; i < rows * columns; i++)
        if (canvas.cells[i].flaw)
            fail_msg("cut at %dx%d, row %d:\n%s", columns, rows, i / columns, screen);
    canvas_release(&canvas);
}

static void assert_shows(const char *text, bool is_expected)
{
    if ((strstr(screen, text) != NULL) != is_expected)
        fail_msg("%s: %s\n%s", is_expected ? "missing" : "shown", text, screen);
}

static void every_size_shows_the_same_values(void **)
{
    struct status_bar fixed = bar_of(&healthy, NULL);
    fixed.wrong_unit = STATUS_DUPLICATES;
    draw(&fixed, 120, 40);
    assert_shows("wrong", true);
    assert_shows("0 duplicates", true);
    static const int sizes[][2] = {{80, 23}, {100, 30}, {120, 40}, {160, 50}, {200, 60}};
    char lost[40];
    snprintf(lost, sizeof lost, "%s orders",
             GROUPED((uint64_t)plain_metric(broken.world, "orders.acked")));
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        struct status_bar bar = bar_of(&broken, NULL);
        draw(&bar, sizes[i][0], sizes[i][1]);
        assert_shows(lost, true);
        assert_shows("no response", true);
        assert_shows("0/s (1,000 sent)", true);
        assert_shows(" 0% CPU", true);
        assert_shows("0% Redis", false);
        assert_shows("capacity used", true);
        bar = bar_of(&healthy, NULL);
        draw(&bar, sizes[i][0], sizes[i][1]);
        assert_shows("1,000/s", true);
        assert_shows(" of 1,000", false);
    }
}

static void a_lesson_has_one_row_for_each_case(void **)
{
    struct status_bar bar = bar_of(&healthy, NULL);
    bar.one_row = true;
    draw(&bar, 120, 40);
    assert_shows("lost 0       failed 0       latency p99 ", true);
    assert_shows("throughput 1,000/s           capacity used ", true);

    bar = bar_of(&broken, &healthy);
    bar.one_row = true;
    draw(&bar, 80, 24);
    assert_shows(" Power cut  lost ", true);
    assert_shows("\n No fault   lost 0 ", true);
    assert_shows("throughput", false);
}

static void a_phone_shows_the_two_fields_that_got_worse(void **)
{
    struct status_bar bar = bar_of(&broken, NULL);
    draw(&bar, 40, 33);
    assert_shows("lost", true);
    assert_shows("failed\n", true);
    bar = bar_of(&healthy, NULL);
    draw(&bar, 40, 33);
    assert_shows("latency p99", true);
    assert_shows("throughput\n", true);
}

static void a_hidden_field_has_no_number_and_no_history(void **)
{
    struct sampled_world guessing = broken;
    struct status_bar bar = bar_of(&guessing, NULL);
    for (int i = 0; i < STATUS_FIELDS; i++)
        guessing.status.hidden[i] = true;
    for (int rows = 40; rows <= 60; rows += 20) {
        draw(&bar, 120, rows);
        assert_shows("? shown later", true);
        assert_null(strpbrk(screen, "012345678"));
        assert_shows("▁", false);
    }
}

static void a_backlog_that_drains_is_not_shown_as_a_share(void **)
{
    struct sampled_world run = healthy;
    struct status_bar bar = bar_of(&run, NULL);
    run.status.values[STATUS_THROUGHPUT] = 100;
    run.status.offered = 55;
    draw(&bar, 120, 40);
    assert_shows("100/s", true);
    assert_shows(" of 55", false);
    run.status.retrying = true;
    draw(&bar, 120, 40);
    assert_shows("100/s with retries", true);
    draw(&bar, 80, 24);
    assert_shows("100/s + retries", true);
    run.status.retrying = false;
    run.status.values[STATUS_THROUGHPUT] = 70;
    run.status.offered = 83;
    draw(&bar, 80, 24);
    assert_shows("70/s", true);
    run.status.failing = true;
    draw(&bar, 80, 24);
    assert_shows("70/s (83 sent)", true);
}

static void retries_and_failures_are_not_hidden_in_the_rates(void **)
{
    struct system_status status = healthy.status;
    struct status_bar bar = bar_of(&healthy, NULL);
    bar.cases[0].status = &status;
    status.retrying = status.failing = true;
    status.values[STATUS_THROUGHPUT] = 6;
    status.offered = 68;
    draw(&bar, 160, 50);
    assert_shows("6 of 68 new/s", true);
    assert_shows("ms of successes", true);
    draw(&bar, 80, 23);
    assert_shows("6 of 68 new/s", true);
    assert_shows("ms success", true);
    bar.cases[1] = bar.cases[0];
    bar.cases[0] = (struct status_case){&healthy.status, &healthy.history, "A"};
    bar.cases[1].name = "B";
    bar.case_count = 2;
    bar.main_case = 1;
    bar.language = LANGUAGE_KO;
    draw(&bar, 80, 23);
    assert_shows("(성공)", true);
}

static void throughput_says_what_it_counts(void **)
{
    struct sampled_world run = healthy;
    struct status_bar bar = bar_of(&run, NULL);
    bar.measuring = true;
    draw(&bar, 80, 24);
    assert_shows("measuring", true);
    assert_shows("1,000/s", false);
    bar.measuring = false;
    run.status.offered = run.status.values[STATUS_THROUGHPUT] = 0;
    run.status.lost_unit = STATUS_MESSAGES;
    draw(&bar, 80, 24);
    assert_shows("0/s published", true);
    assert_shows("publish p99", true);
}

static void one_slow_second_is_not_a_shortfall(void **)
{
    struct system_status status = healthy.status, earlier = healthy.status;
    const struct status_history history = {&earlier, .count = 1};
    const struct status_bar bar = {.cases = {{&status, &history, ""}}, .case_count = 1};
    earlier.now_ns -= SECOND_NS;
    status.values[STATUS_THROUGHPUT] = 800;
    draw(&bar, 120, 40);
    assert_shows("800/s", true);
    assert_int_equal(status_style(&bar, &status, STATUS_THROUGHPUT), STYLE_STRONG);
    earlier.values[STATUS_THROUGHPUT] = 800;
    draw(&bar, 120, 40);
    assert_shows("800/s (1,000 sent)", true);
    assert_int_equal(status_style(&bar, &status, STATUS_THROUGHPUT), STYLE_WARN);
}

static void no_throughput_is_not_red_if_nothing_is_sent(void **)
{
    struct system_status status = {.response = STATUS_NO_RESPONSE};
    const struct status_bar bar = {.cases = {{&status, NULL, ""}}, .case_count = 1};
    assert_int_equal(status_style(&bar, &status, STATUS_THROUGHPUT), STYLE_STRONG);
    status.offered = 100;
    assert_int_equal(status_style(&bar, &status, STATUS_THROUGHPUT), STYLE_BAD);
}

static void capacity_keeps_its_resource(void **)
{
    struct sampled_world run = healthy;
    struct status_bar bar = bar_of(&run, &healthy);
    run.status.values[STATUS_CAPACITY] = 100;
    run.status.resource = RESOURCE_CONNECTIONS;
    bar.cases[0].name = "Process is killed";
    draw(&bar, 80, 24);
    assert_shows("100% sockets", true);
    draw(&bar, 120, 40);
    assert_shows("connections", true);
    bar.language = LANGUAGE_KO;
    bar.cases[0].name = "프로세스 강제 종료";
    draw(&bar, 80, 24);
    assert_shows("프로세스 강제 종료", true);
    assert_shows("커넥션", true);
    run.status.resource = RESOURCE_POOL;
    draw(&bar, 120, 40);
    assert_shows("Redis 커넥션 풀 100%", true);
    assert_shows("사용률", true);
}

/* Returns where the bar's labels begin, as one number. */
static size_t label_positions(const struct status_bar *bar)
{
    size_t positions = 0;
    for (enum status_field field = 0; field < STATUS_FIELDS; field++) {
        char line[2048];
        const char *label =
            strstr(screen, field == STATUS_LATENCY    ? "p99"
                           : field == STATUS_CAPACITY ? tr(bar->language, "capacity", "사용률")
                                                      : status_label(field, bar->language));
        const char *start = label;
        while (label && start > screen && start[-1] != '\n')
            start--;
        if (!label && field != STATUS_THROUGHPUT)
            fail_msg("missing: %s\n%s", status_label(field, bar->language), screen);
        snprintf(line, sizeof line, "%.*s", (int)(label - start), label ? start : "");
        positions = 256 * positions + (size_t)canvas_width(line);
    }
    return positions;
}

/* The values range from those of a healthy system to the longest that a run can produce. */
static void assert_fits_and_does_not_move(struct status_bar bar, int columns, int rows)
{
    struct system_status huge = broken.status;
    const struct system_status *const statuses[] = {&healthy.status, &broken.status, &huge};
    size_t positions = 0;
    huge.response = STATUS_RESPONDING;
    huge.failing = huge.retrying = true;
    huge.offered = huge.values[STATUS_LOST] = huge.values[STATUS_FAILURES] = 123456789;
    huge.values[STATUS_THROUGHPUT] = 1234567;
    huge.values[STATUS_LATENCY] = 123 * (int64_t)SECOND_NS;
    huge.values[STATUS_CAPACITY] = 100;
    for (size_t i = 0; i < sizeof statuses / sizeof(void *); i++) {
        bar.cases[0].status = statuses[i];
        draw(&bar, columns, rows);
        if (columns < CANVAS_PHONE_COLUMNS)
            continue;
        assert_true(i == 0 || label_positions(&bar) == positions);
        positions = label_positions(&bar);
    }
}

static void nothing_is_cut_or_moves_at_any_width(void **)
{
    for (int columns = 40; columns <= 200; columns++)
        for (int i = 0; i < 16; i++) {
            struct status_bar bar = bar_of(&healthy, i & 1 ? &healthy : NULL);
            bar.cases[0].name = "min-replicas-to-write";
            bar.language = i & 2 ? LANGUAGE_KO : LANGUAGE_EN;
            bar.one_row = i & 4;
            assert_fits_and_does_not_move(bar, columns, i & 8 ? 40 : 33);
        }
}

static void every_case_is_named_and_nothing_is_cut(void **)
{
    struct status_bar bar = bar_of(&broken, &healthy);
    draw(&bar, 80, 24);
    assert_shows("Power cut", true); /* Two rows have room for only one case. */
    assert_shows("no response", true);
    assert_shows("No fault", false);
    bar.main_case = 1;
    draw(&bar, 80, 24);
    assert_shows("No fault", true);
    assert_shows("no response", false);
    bar.main_case = 0;
    bar = bar_of(&broken, &healthy);
    draw(&bar, 120, 40);
    assert_shows("No fault   0 orders", true);
    for (int columns = 40; columns <= 200; columns += 4)
        for (int i = 0; i < 12; i++) {
            bar.language = i % 2 ? LANGUAGE_KO : LANGUAGE_EN;
            bar.case_count = 1u + (i % 4 >= 2);
            draw(&bar, columns, (int[]){33, 40, 57}[i / 4]);
        }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_size_shows_the_same_values),
        cmocka_unit_test(a_lesson_has_one_row_for_each_case),
        cmocka_unit_test(one_slow_second_is_not_a_shortfall),
        cmocka_unit_test(no_throughput_is_not_red_if_nothing_is_sent),
        cmocka_unit_test(nothing_is_cut_or_moves_at_any_width),
        cmocka_unit_test(a_phone_shows_the_two_fields_that_got_worse),
        cmocka_unit_test(a_hidden_field_has_no_number_and_no_history),
        cmocka_unit_test(a_backlog_that_drains_is_not_shown_as_a_share),
        cmocka_unit_test(retries_and_failures_are_not_hidden_in_the_rates),
        cmocka_unit_test(throughput_says_what_it_counts),
        cmocka_unit_test(capacity_keeps_its_resource),
        cmocka_unit_test(every_case_is_named_and_nothing_is_cut)};
    return cmocka_run_group_tests(tests, open_worlds, close_worlds);
}
