/* Tests the table that compares runs, through what it draws and where it can be clicked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/tui/ui/comparison_table.h"
#include "sim/engine/text.h"

static struct canvas canvas;
static struct ui_comparison_row rows[3];
static struct ui_comparison table;

static int make_table(void **)
{
    static const struct ui_comparison_row samples[] = {
        {"", "Do nothing", .figures = {"1,500", "$48"}, "× not fixed", "×", .amount = 1500},
        {"", "Boot the host", .figures = {"750", "$48"}, "✓ back in 30 s", "✓", .amount = 750},
        {"", "서버 추가", .figures = {"1", "$72"}, "✓ back in 1 s", "✓", .amount = 1}};
    for (int i = 0; i < 3; i++) {
        rows[i] = samples[i];
        rows[i].bar_style = STYLE_BAD;
        rows[i].target = (struct spot){SPOT_ITEM, 100 + i};
    }
    table = (struct ui_comparison){.labels.heading = "Fix",
                                   .figures = {{"Failed requests", 7}, {"Cost", 5}},
                                   .figure_count = 2,
                                   .verdicts = {"Result", 14},
                                   .short_verdict_width = 1,
                                   .rows = rows,
                                   .row_count = 3,
                                   .selected = 1};
    return 0;
}

static int release_canvas(void **)
{
    canvas_release(&canvas);
    return 0;
}

/* The canvas has one more row and column than the table, to show anything that overflows. */
static void draw_table(int height, int width, bool is_phone)
{
    canvas_release(&canvas);
    assert_true(canvas_init(&canvas, height + 1, width + 1));
    canvas.phone = is_phone;
    ui_comparison_draw(&canvas, (struct rect){0, 0, height, width}, &table);
}

static const char *get_row(int row)
{
    static char text[1024];
    canvas_row(&canvas, row, text, sizeof text);
    return text;
}

static void bars_share_a_scale_and_columns_stay_as_figures_change(void **)
{
    draw_table(4, 61, false);
    assert_string_equal(get_row(0), " Fix              Failed requests       Cost          Result");
    assert_string_equal(get_row(1), " ○ Do nothing       1,500  ━━━━━━━━━━    $48     × not fixed");
    assert_string_equal(get_row(2), " ● Boot the host      750  ━━━━━         $48  ✓ back in 30 s");
    assert_string_equal(get_row(3), " ○ 서버 추가            1  ━             $72   ✓ back in 1 s");

    text_add(&TEXT_CLEARED(rows[1].figures[0]), "100,000");
    rows[1].verdict[0] = 0;
    rows[0].waiting_amount = 600;
    table.min_scale = 3000;
    draw_table(4, 61, false);
    assert_string_equal(get_row(1), " ○ Do nothing       1,500  ━━━──         $48     × not fixed");
}

static void a_narrow_table_keeps_its_labels_and_first_figures(void **)
{
    draw_table(4, 44, false);
    assert_string_equal(get_row(2), " ● Boot the host      750  ━━━       $48  ✓");
    draw_table(4, 36, false);
    assert_string_equal(get_row(2), " ● Boot the host      750    $48  ✓");
    draw_table(4, 29, false);
    assert_string_equal(get_row(2), " ● Boot the host      750  ✓");
}

static void a_row_without_figures_says_why(void **)
{
    rows[0] = (struct ui_comparison_row){.label = "Do nothing", .note = "WAIT is not simulated"};
    draw_table(4, 61, false);
    assert_string_equal(get_row(1), " ○ Do nothing     WAIT is not simulated");
    draw_table(7, 38, true);
    assert_string_equal(get_row(2), "   WAIT is not simulated");
}

static void a_short_table_scrolls_to_its_selection_if_it_has_one(void **)
{
    table.selected = 2;
    draw_table(3, 61, false);
    assert_non_null(strstr(get_row(0), "Fix ↑1"));
    assert_true(spot_is(canvas_spot_at(&canvas, 0, 5), spot_key("Up")));
    assert_non_null(strstr(get_row(2), "● 서버 추가"));

    table.selected = UI_NO_SELECTION;
    draw_table(3, 61, false);
    assert_true(spot_is(canvas_spot_at(&canvas, 0, 5), spot_key("Down")));
    assert_non_null(strstr(get_row(1), "○ Do nothing"));
    assert_non_null(strstr(get_row(2), "○ Boot the host"));
}

static void a_numbered_selection_is_visible_without_colors(void **)
{
    rows[1].mark[0] = '1';
    draw_table(4, 61, false);
    canvas_clear(&canvas);
    canvas.flat = true;
    ui_comparison_draw(&canvas, ui_whole(&canvas), &table);
    assert_non_null(strstr(get_row(2), "▌1 Boot the host"));
}

static void assert_whole_and_clickable(int height, int width)
{
    int selected_rows = 0;
    for (int i = 0; i < canvas.rows * canvas.columns; i++)
        assert_int_equal(canvas.cells[i].flaw, FLAW_NONE);
    assert_string_equal(get_row(height), "");

    for (int row = 0; row < height; row++) {
        assert_true(canvas_is_blank(&canvas, row, width));
        if (strstr(get_row(row), "750"))
            selected_rows += spot_is(canvas_spot_at(&canvas, row, width - 1), rows[1].target);
    }
    assert_int_equal(selected_rows, 1);
}

static void nothing_is_cut_or_overflows_at_any_size(void **)
{
    for (int width = 20; width < 130; width++)
        for (int height = 2; height < 12; height++) {
            draw_table(height, width, width < 60);
            assert_whole_and_clickable(height, width);
        }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(bars_share_a_scale_and_columns_stay_as_figures_change, make_table),
        cmocka_unit_test_setup(a_narrow_table_keeps_its_labels_and_first_figures, make_table),
        cmocka_unit_test_setup(a_row_without_figures_says_why, make_table),
        cmocka_unit_test_setup(a_short_table_scrolls_to_its_selection_if_it_has_one, make_table),
        cmocka_unit_test_setup(a_numbered_selection_is_visible_without_colors, make_table),
        cmocka_unit_test_setup(nothing_is_cut_or_overflows_at_any_size, make_table)};
    return cmocka_run_group_tests(tests, NULL, release_canvas);
}
