/* Home: orders that really run, and the plug that opens the first lesson. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/mouse.h"
#include "lab/screens/home/cursor.h"
#include "lab/screens/home/orders.h"
#include "lab/screens/home/words.h"

static void wait_for(struct lab *lab, uint64_t wall_ns)
{
    for (uint64_t at = 0; at < wall_ns && update_wants_frames(&lab->model); at += FRAME_NS) {
        update_time(&lab->model, FRAME_NS);
        while (update_work(&lab->model))
            ;
    }
}

static int64_t figure(const struct lab *lab, const char *name)
{
    return look_figure(&lab->model.home.orders->look, name)->value.number;
}

static void the_orders_are_those_of_the_first_lesson(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_null(lab->model.home.orders); /* the first picture does not wait for them */
    wait_for(lab, 5 * SECOND_NS);
    type(lab, " ");
    assert_false(update_wants_frames(&lab->model));
    assert_null(lab->model.session);
    assert_shows(lab, "paused");
    assert_shows(lab, "LATENCY  1 ms");
    assert_hides(lab, "risk");
    assert_hides(lab, "disk");
    uint64_t now_ns = lab->model.home.orders->look.now_ns;
    int64_t acked = figure(lab, "orders.acked");
    struct value lessons;
    assert_in_range(acked, 5500, 6500);
    press(lab, KEY_CODE_ENTER);
    assert_null(lab->model.home.orders);
    session_advance(lab->model.session, now_ns, 0);
    assert_true(session_figure(lab->model.session, "orders.acked", &lessons));
    assert_int_equal(lessons.number, acked);
    close_lab(lab);
}

static void left_alone_no_plug_is_pulled_and_the_run_begins_anew(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    wait_for(lab, 55 * SECOND_NS);
    assert_in_range(figure(lab, "cache.keys"), 55000, 57000);
    assert_shows(lab, "LOST  0 orders");
    wait_for(lab, 6 * SECOND_NS);
    assert_in_range(figure(lab, "cache.keys"), 1000, 4000);
    close_lab(lab);
}

static void lessons_follow_each_other_as_the_file_order_says(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    assert_int_equal(lesson_numbered(lab, 1), 0);
    assert_int_equal(lesson_numbered(lab, 17), lesson_numbered(lab, 4) + 1);
    assert_int_equal(lesson_numbered(lab, 11), lesson_numbered(lab, 9) + 1);
    assert_int_equal(lesson_numbered(lab, 10), model->home.lesson_count - 1);
    for (uint32_t i = 1; i < model->home.lesson_count; i++)
        assert_shows(lab, model->home.lessons[i]->text[LANGUAGE_EN].title);
    flow_open(model, lesson_numbered(lab, 14));
    flow_step(model, STEP_WORK);
    flow_next(model);
    assert_int_equal(model->home.cursor, lesson_numbered(lab, 5));
    close_lab(lab);
}

static void nothing_runs_behind_another_screen(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    wait_for(lab, SECOND_NS);
    type(lab, "?");
    assert_false(update_wants_frames(&lab->model));
    type(lab, "xs");
    assert_false(update_wants_frames(&lab->model));
    type(lab, "q");
    assert_true(update_wants_frames(&lab->model));
    close_lab(lab);
}

static void one_key_pulls_the_plug(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, " 1"); /* paused, too */
    assert_shows(lab, "Pulling the plug");
    wait_for(lab, 2 * SECOND_NS);
    assert_ptr_equal(lab->model.asking, FIELD_GUESS);
    assert_true(flow_of(&lab->model)->by_hand);
    assert_shows(lab, "42,274 orders");
    assert_shows(lab, "LOST  ?");
    type(lab, "40000");
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_ptr_equal(lab->model.screen, PLACE_WATCH);
    assert_shows(lab, "LOST  42,274 orders");
    close_lab(lab);
}

static void a_number_and_enter_open_a_lesson_at_its_beginning(void **state)
{
    (void)state;
    static const struct {
        const char *first, *second;
        uint64_t between_ns;
        uint32_t lesson;
    } ways[] = {{"1", "", 0, 1}, {"1", "", 3 * SECOND_NS, 1}, {"1", "2", SECOND_NS / 2, 12}};
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        type(lab, ways[i].first);
        wait_for(lab, ways[i].between_ns);
        type(lab, ways[i].second);
        wait_for(lab, ways[i].second[0] ? 2 * SECOND_NS : 0);
        press(lab, KEY_CODE_ENTER);
        assert_ptr_equal(lab->model.screen, PLACE_BRIEF);
        assert_int_equal(flow_of(&lab->model)->lesson->number, ways[i].lesson);
        assert_int_equal(now_ns(lab), 0);
        assert_true(drive_moving(&lab->model.drive));
        close_lab(lab);
    }
}

static void another_key_lets_go_of_the_plug(void **state)
{
    (void)state;
    for (const char *key = "j?os\033"; *key; key++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        type(lab, "1");
        if (*key == '\033')
            press(lab, KEY_CODE_ESCAPE);
        else
            type(lab, (char[]){*key, 0});
        wait_for(lab, 2 * SECOND_NS);
        assert_false(flow_active(&lab->model));
        close_lab(lab);
    }
}

static int rows_highlighted(struct lab *lab)
{
    int rows = 0;
    view_render(&lab->model, &lab->canvas);
    for (int row = 0; row < lab->canvas.rows; row++) {
        bool any = false;
        for (int i = 0; i < lab->canvas.columns; i++)
            any = any || lab->canvas.cells[row * lab->canvas.columns + i].style == STYLE_SELECTED;
        rows += any;
    }
    return rows;
}

/* With all that can be due, and with more lessons than have room. */
static void one_place_is_highlighted_wherever_the_cursor_is(void **state)
{
    (void)state;
    static const int sizes[][2] = {{23, 80}, {40, 120}, {60, 200}};
    for (unsigned i = 0; i < 6; i++) {
        struct lab *lab = open_lab(i % 2 ? LANGUAGE_KO : LANGUAGE_EN);
        struct home *home = &lab->model.home;
        uint32_t real = home->lesson_count;
        assert_true(canvas_resize(&lab->canvas, sizes[i / 2][0], sizes[i / 2][1]));
        update_size(&lab->model, sizes[i / 2][0], sizes[i / 2][1]);
        for (; home->lesson_count < HOME_LESSONS; home->lesson_count++) {
            home->lessons[home->lesson_count] = home->lessons[1];
            home->own[home->lesson_count] = true;
        }
        home->go_on = home->review = 7;
        home->half_done = true;
        for (int step = 0; step < HOME_LESSONS + 3 + HOME_ENTRIES; step++) {
            assert_int_equal(rows_highlighted(lab), 1);
            assert_shows(lab, model_say(&lab->model, WORD_SEARCH));
            home_step(&lab->model, 1);
        }
        assert_int_equal(home->cursor, HOME_LESSONS + HOME_SEARCH);
        home->lesson_count = real;
        close_lab(lab);
    }
}

static uint64_t clock_ns;

static uint64_t told_clock(void)
{
    return clock_ns;
}

static void click(struct lab *lab, int row, int column)
{
    view_render(&lab->model, &lab->canvas);
    mouse_or_key(&lab->model, &lab->canvas,
                 &(struct key){.code = KEY_CODE_CLICK, .row = row, .column = column});
}

static void a_double_click_opens_the_row_also_where_the_list_moved(void **state)
{
    (void)state;
    for (int quick = 0; quick < 2; quick++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        lab->model.wall_ns = told_clock;
        clock_ns = SECOND_NS;
        type(lab, "/redis");
        press(lab, KEY_CODE_ENTER);
        click(lab, 18, 8);
        uint32_t chosen = found_of(&lab->model)->cursor;
        assert_true(chosen > 10);
        clock_ns += quick ? 200 * MS_NS : SECOND_NS;
        click(lab, 18, 8);
        assert_int_equal(found_of(&lab->model)->cursor == chosen, quick);
        assert_int_equal(lab->model.screen != PLACE_FOUND || lab->model.overlay, quick);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_orders_are_those_of_the_first_lesson),
        cmocka_unit_test(left_alone_no_plug_is_pulled_and_the_run_begins_anew),
        cmocka_unit_test(lessons_follow_each_other_as_the_file_order_says),
        cmocka_unit_test(nothing_runs_behind_another_screen),
        cmocka_unit_test(one_key_pulls_the_plug),
        cmocka_unit_test(a_number_and_enter_open_a_lesson_at_its_beginning),
        cmocka_unit_test(another_key_lets_go_of_the_plug),
        cmocka_unit_test(a_double_click_opens_the_row_also_where_the_list_moved),
        cmocka_unit_test(one_place_is_highlighted_wherever_the_cursor_is),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
