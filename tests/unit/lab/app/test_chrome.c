/* Tests the elements that screens share: the key bar, messages, help, command output and clicks. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/tui/term/screen.h"
#include "lab/tui/ui/chart.h"

static char pressed;
static uint64_t seek_target_ns;
static unsigned seek_count;

static bool record_key(struct model *, const struct key *key)
{
    pressed = (char)key->letter;
    return true;
}

static bool never(const struct model *)
{
    return false;
}

static void record_seek(struct model *, uint64_t time_ns)
{
    seek_target_ns = time_ns;
    seek_count++;
}

static void draw(const struct model *, struct canvas *canvas)
{
    ui_text(canvas, 0, 0, 0, STYLE_STRONG, "title");
    for (int second = 0; second <= 30; second++)
        canvas_spot(canvas, 2, second, 1, 1, (struct spot){SPOT_TIME, second * 1000});
}

#define KEY(label, words, ...) {label, ON_LINE, {words, words}, .act = record_key, __VA_ARGS__}

static const struct action keys[] = {KEY("<-", "back, forward", .shown = "←→", .group = KEYS_TIME),
                                     {"->", UNLISTED, .act = record_key},
                                     KEY("a", "alpha", .on = 0),
                                     KEY("b", "beta", .on = 0),
                                     KEY("c", "gamma", .on = 0),
                                     KEY("d", "delta", .on = 0),
                                     KEY("e", "epsilon", .on = 0),
                                     KEY("f", "zeta", .on = 0),
                                     KEY("R", "restart", .group = KEYS_TIME),
                                     KEY("z", "absent", .here = never),
                                     KEY("Esc", "home", .group = KEYS_GENERAL),
                                     {0}};

static const struct screen page = {.name = "page",
                                   .shows = SHOWS_PHONE,
                                   .back = TO_HOME,
                                   .draw = draw,
                                   .keys = keys,
                                   .seek = record_seek};

static struct lab *open_page(int columns, int rows)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    model_show(&lab->model, &page);
    page_resize(lab, columns, rows);
    return lab;
}

static void run_line(struct lab *lab, const char *line)
{
    type(lab, line);
    press(lab, KEY_CODE_ENTER);
}

static void the_key_bar_has_five_keys_and_ends_with_help(void **)
{
    struct lab *lab = open_page(120, 40);
    assert_non_null(
        strstr(page_row(lab, -1), "←→ back, forward   a alpha   b beta   c gamma   Esc home "));
    assert_int_equal(page_find(lab, "? help").column, 111);
    page_click_on(lab, "gamma");
    assert_int_equal(pressed, 'c');
    page_resize(lab, 200, 60);
    assert_hides(lab, "delta");
    page_resize(lab, 40, 33);
    assert_string_equal(page_row(lab, -1), "");
    close_lab(lab);
}

static void help_groups_the_keys_that_work_and_blanks_the_screen(void **)
{
    struct lab *lab = open_page(120, 40);
    type(lab, "?");
    assert_int_equal(page_find(lab, "Shift-R").column, page_find(lab, "Time ─").column);
    assert_shows(lab, "zeta");
    assert_hides(lab, "Status bar");
    assert_hides(lab, "Symbols");
    assert_hides(lab, "absent");
    assert_hides(lab, "title");
    page_click(lab, page_find(lab, "This screen").row + 6, page_find(lab, "This screen").column);
    assert_int_equal(pressed, 'f');
    assert_int_equal(lab->model.overlay, OVERLAY_NONE);
    type(lab, "?/");
    assert_ptr_equal(lab->model.asking, FIELD_SEARCH);
    close_lab(lab);
}

static void help_scrolls_to_its_end_on_small_screens(void **)
{
    struct lab *lab = open_page(80, 23);
    screen_enter(&lab->model, "events", 0); /* It has a status bar. */
    for (int i = 0; i < 4; i++) {
        page_resize(lab, i / 2 ? 40 : 80, i / 2 ? 33 : 23);
        type(lab, "?");
        press(lab, KEY_CODE_END);
        assert_shows(lab, i % 2 ? "사용률" : "capacity used");
        page_assert_nothing_cut(lab);
        page_click(lab, 0, 0);
        type(lab, "L");
    }
    close_lab(lab);
}

static void an_error_appears_above_the_prompt_and_the_keys(void **)
{
    struct lab *lab = open_page(40, 33);
    type(lab, "u");
    assert_string_equal(lab->model.message, "");
    run_line(lab, ":kill nobody");
    assert_non_null(strstr(page_row(lab, -4), ": kill nobody"));
    assert_shows(lab, "`nobody`");
    page_assert_nothing_cut(lab);
    page_click_on(lab, "cancel");
    assert_hides(lab, "nobody");
    close_lab(lab);
}

static void long_output_opens_a_scrolling_overlay(void **)
{
    struct lab *lab = open_page(120, 40);
    run_line(lab, ":show cache");
    assert_shows(lab, "╭─ show cache ─");
    press(lab, KEY_CODE_END);
    assert_true(lab->model.scroll > 0);
    page_click_on(lab, "Esc close");
    assert_int_equal(lab->model.overlay, OVERLAY_NONE);
    close_lab(lab);
}

static void a_click_on_the_timeline_seeks(void **)
{
    struct lab *lab = open_page(80, 24);
    page_click(lab, 2, 12);
    assert_int_equal(seek_target_ns, 12 * SECOND_NS);
    close_lab(lab);
}

static void send_mouse(struct lab *lab, enum key_code code, int row, int column)
{
    mouse_handle_input(&lab->model, &lab->canvas,
                       &(struct key){.code = code, .row = row, .column = column});
}

static struct lab *open_and_press(int row, int column)
{
    struct lab *lab = open_page(80, 24);
    view_render(&lab->model, &lab->canvas);
    lab->model.redraw = false;
    seek_count = 0;
    send_mouse(lab, KEY_CODE_PRESS, row, column);
    return lab;
}

static void a_drag_seeks_once_per_frame_and_stops_at_the_ends(void **)
{
    struct lab *lab = open_and_press(2, 5);
    for (int column = 6; column <= 20; column++)
        send_mouse(lab, KEY_CODE_MOTION, 9, column);
    assert_true(update_wants_frames(&lab->model));
    update_time(&lab->model, 0);
    assert_int_equal(seek_count, 1);
    assert_int_equal(seek_target_ns, 20 * SECOND_NS);
    for (int column = 50; column < 60; column++) {
        send_mouse(lab, KEY_CODE_MOTION, 0, column);
        update_time(&lab->model, 0);
    }
    assert_int_equal(seek_count, 2);
    assert_int_equal(seek_target_ns, 30 * SECOND_NS);
    send_mouse(lab, KEY_CODE_MOTION, 2, 8);
    send_mouse(lab, KEY_CODE_DRAG, 2, 5);
    assert_int_equal(seek_target_ns, 8 * SECOND_NS);
    assert_hides(lab, "hold Shift");
    close_lab(lab);
}

static void a_drag_elsewhere_only_shows_the_hint(void **)
{
    struct lab *lab = open_and_press(0, 5);
    send_mouse(lab, KEY_CODE_MOTION, 2, 20);
    assert_false(lab->model.redraw);
    send_mouse(lab, KEY_CODE_DRAG, 0, 5);
    assert_int_equal(seek_count, 0);
    assert_shows(lab, "hold Shift");
    close_lab(lab);
}

static void a_drag_does_not_seek_under_an_overlay(void **)
{
    struct lab *lab = open_and_press(2, 5);
    type(lab, "?");
    send_mouse(lab, KEY_CODE_MOTION, 2, 20);
    send_mouse(lab, KEY_CODE_DRAG, 2, 5);
    assert_int_equal(seek_count, 0);
    close_lab(lab);
}

static void the_prompt_at_home_switches_the_theme(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    run_line(lab, ":theme");
    assert_int_equal(screen_theme(), THEME_LIGHT);
    type(lab, ":th");
    press(lab, KEY_CODE_TAB);
    run_line(lab, "dark");
    assert_int_equal(screen_theme(), THEME_DARK);
    run_line(lab, ":theme pink");
    assert_shows(lab, "The themes are dark and light.");
    press(lab, KEY_CODE_ESCAPE);
    run_line(lab, ":kill cache");
    assert_shows(lab, "No system is running, so only theme and quit work.");
    press(lab, KEY_CODE_ESCAPE);
    run_line(lab, ":quit");
    assert_true(lab->model.quit);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_key_bar_has_five_keys_and_ends_with_help),
        cmocka_unit_test(help_groups_the_keys_that_work_and_blanks_the_screen),
        cmocka_unit_test(help_scrolls_to_its_end_on_small_screens),
        cmocka_unit_test(an_error_appears_above_the_prompt_and_the_keys),
        cmocka_unit_test(long_output_opens_a_scrolling_overlay),
        cmocka_unit_test(a_click_on_the_timeline_seeks),
        cmocka_unit_test(a_drag_seeks_once_per_frame_and_stops_at_the_ends),
        cmocka_unit_test(a_drag_elsewhere_only_shows_the_hint),
        cmocka_unit_test(a_drag_does_not_seek_under_an_overlay),
        cmocka_unit_test(the_prompt_at_home_switches_the_theme),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
