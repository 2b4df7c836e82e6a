/* Lessons 1 to 3 on the live screen: where the orders are before the fault, at it, and after it. */
#include "tests/unit/fixtures/lab_fixture.h"

/* Home, the lesson, its guesses, and the run that they are about. */
static struct lab *watch(const char *lesson, const char *guesses[])
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, lesson);
    press(lab, KEY_CODE_ENTER);
    type(lab, " ");
    while (flow_of(&lab->model)->step < STEP_WATCH) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, *guesses++);
        press(lab, KEY_CODE_ENTER);
    }
    assert_true(drive_moving(&lab->model.drive));
    return lab;
}

/* The clock stands there: then each number on the screen is true. */
static void until(struct lab *lab, uint64_t time_ns)
{
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    while (drive_moving(&lab->model.drive) && now_ns(lab) < time_ns)
        pass(lab, FRAME_NS);
    assert_true(now_ns(lab) >= time_ns && now_ns(lab) < time_ns + SECOND_NS);
    type(lab, " ");
    assert_false(drive_moving(&lab->model.drive));
}

static void to_its_end(struct lab *lab)
{
    type(lab, " ");
    pass_all(lab);
}

/* So many cells of the screen have this sign. */
static int count(struct lab *lab, const char *sign)
{
    char row[1024];
    int signs = 0;
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        for (const char *at = row; (at = strstr(at, sign)) != NULL; at += strlen(sign))
            signs++;
    }
    return signs;
}

static void a_memory_fills_until_the_plug_is_pulled(void **state)
{
    (void)state;
    struct lab *lab = watch("1", (const char *[]){"42000"});
    until(lab, 20 * SECOND_NS);
    int filled = count(lab, "▒");
    assert_shows(lab, "empty"); /* the disk */
    assert_shows(lab, "orders there now");
    assert_shows(lab, "guess 42,000"); /* the bar has room at 80x24 */
    until(lab, 41 * SECOND_NS);
    assert_true(count(lab, "▒") > filled * 3 / 2);
    assert_int_equal(count(lab, "xx"), 0);
    until(lab, 42500 * MS_NS);
    assert_shows(lab, "NO POWER");
    assert_shows(lab, "gets no OK");
    assert_shows(lab, "no answer"); /* at once, not when the last second has gone by */
    assert_shows(lab, "42,274 orders gone");
    assert_shows(lab, "orders left");
    to_its_end(lab);
    assert_shows(lab, "42,274 orders gone"); /* it has power again, and the picture keeps it */
    assert_hides(lab, "NO POWER");
    assert_true(count(lab, "xx") > 20);
    close_lab(lab);
}

static void a_snapshot_takes_the_orders_from_the_memory_to_the_disk(void **state)
{
    (void)state;
    struct lab *lab = watch("2", (const char *[]){"1000", "a"});
    until(lab, 60 * SECOND_NS);
    assert_shows(lab, "59,841"); /* in the memory */
    assert_hides(lab, "60,847 saved");
    until(lab, 62 * SECOND_NS);
    assert_shows(lab, "60,847 saved");
    until(lab, 100600 * MS_NS);
    assert_shows(lab, "39,370 gone");
    assert_shows(lab, "500 gone"); /* the one with a log */
    to_its_end(lab);
    assert_shows(lab, "39,370 gone");
    assert_shows(lab, "60,847 saved");
    assert_shows(lab, "99,717 saved");
    close_lab(lab);
}

static void a_running_fsync_holds_up_the_log(void **state)
{
    (void)state;
    struct lab *lab = watch("3", (const char *[]){"1000", "a"});
    until(lab, 19 * SECOND_NS);
    assert_shows(lab, "●"); /* the disk keeps up */
    assert_hides(lab, "fsync 0");
    until(lab, 30 * SECOND_NS);
    assert_shows(lab, "fsync 0.9 s");
    assert_int_equal(count(lab, "●"), 0);
    until(lab, 30550 * MS_NS);
    assert_shows(lab, "1,480 gone");
    assert_shows(lab, "2,461 gone");  /* without power */
    assert_shows(lab, "2,461 saved"); /* the kernel lives */
    assert_shows(lab, "both failed");
    assert_shows(lab, "right, cache: killed");
    assert_shows(lab, "00:20.5  redis-1: fsync=1600ms"); /* why they were not on the disk */
    to_its_end(lab);
    assert_shows(lab, "3,941 | 1,480");

    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_memory_fills_until_the_plug_is_pulled),
        cmocka_unit_test(a_snapshot_takes_the_orders_from_the_memory_to_the_disk),
        cmocka_unit_test(a_running_fsync_holds_up_the_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
