/* Tests what the widgets of lab/tui/ui draw, and that they never truncate a number at any size. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/tui/ui/chart.h"
#include "lab/tui/ui/diagram.h"

#define SECOND INT64_C(1000000000)

static struct canvas canvas;

static void reset_canvas(int rows, int columns)
{
    canvas_release(&canvas);
    assert_true(canvas_init(&canvas, rows, columns));
}

static int release(void **)
{
    canvas_release(&canvas);
    return 0;
}

static const char *row_text(int row)
{
    static char text[2048];
    canvas_row(&canvas, row, text, sizeof text);
    return text;
}

static const struct cell *cell(int row, int column)
{
    return &canvas.cells[row * canvas.columns + column];
}

static int count_glyph(const char *glyph)
{
    int count = 0;
    for (int i = 0; i < canvas.rows * canvas.columns; i++)
        count += strcmp(canvas.cells[i].bytes, glyph) == 0;
    return count;
}

static void styles_nest_and_last_across_lines(void **)
{
    const char *text = "a " UI_BAD("bb " UI_STRONG("cc") " dd") " e";
    reset_canvas(2, 7);
    assert_int_equal(ui_width(text), 12);
    assert_int_equal(ui_paragraph(&canvas, ui_whole(&canvas), 0, STYLE_MUTED, text), 2);
    assert_string_equal(row_text(0), "a bb cc");
    assert_int_equal(cell(0, 2)->style, STYLE_BAD);
    assert_int_equal(cell(0, 5)->style, STYLE_STRONG);
    assert_int_equal(cell(1, 0)->style, STYLE_BAD);
    assert_int_equal(cell(1, 3)->style, STYLE_MUTED);
}

static const char *url_at(int row, int column)
{
    return canvas_get_url(&canvas, canvas_spot_at(&canvas, row, column));
}

static void a_wrapped_link_keeps_its_url_on_another_canvas(void **)
{
    static const char url[] = "https://example.org/a/long/path";
    const struct rect area = {1, 2, 3, 20};
    struct canvas part;
    reset_canvas(4, 30);
    canvas_link(&canvas, 0, 0, 4, "http://example.com/");
    assert_true(ui_part_begin(&part, &canvas, area));
    ui_paragraph_with_link(&part, ui_whole(&part), STYLE_TEXT,
                           "http://plain.test/ https://example.org/a/long/path", url);
    ui_part_end(&part, &canvas, area);

    assert_string_equal(url_at(0, 3), "http://example.com/");
    assert_null(url_at(1, 2));
    assert_string_equal(url_at(2, 2), url);
    assert_string_equal(url_at(3, 12), url);
    assert_null(url_at(3, 13));
}

static void only_web_addresses_become_links(void **)
{
    static const char *const others[] = {"javascript:alert(1)", "file:///etc/passwd", "#1",
                                         "outage '#1'", ""};
    reset_canvas(1, 30);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        ui_paragraph_with_link(&canvas, ui_whole(&canvas), STYLE_TEXT, others[i], others[i]);
        assert_null(url_at(0, 0));
    }
}

static void an_ellipsis_never_splits_a_number(void **)
{
    reset_canvas(1, 10);
    ui_text_ellipsis(&canvas, 0, 0, 0, STYLE_TEXT, "lost 42,274 orders");
    assert_string_equal(row_text(0), "lost ..");
}

static void a_pool_has_one_dot_for_each_connection(void **)
{
    reset_canvas(3, 30);
    const struct ui_dots pool = {{{3, STYLE_FLOW}, {2, STYLE_BAD}}, .capacity = 10};
    assert_int_equal(ui_dots(&canvas, ui_whole(&canvas), &pool), 1);
    assert_int_equal(count_glyph("●"), 3);
    assert_int_equal(count_glyph("○"), 2);
    assert_int_equal(count_glyph("·"), 5);
}

static void a_full_pool_has_no_free_dot(void **)
{
    reset_canvas(5, 15);
    const struct ui_dots pool = {{{100, STYLE_FLOW}}, .capacity = 100, .is_limit = true};
    assert_int_equal(ui_dots(&canvas, ui_whole(&canvas), &pool), 5);
    assert_int_equal(count_glyph("●"), 20);
    assert_int_equal(count_glyph("·"), 0);
}

static void a_small_loss_gets_a_dot_even_in_a_full_grid(void **)
{
    reset_canvas(5, 39);
    const struct ui_dots orders = {{{49999, STYLE_FLOW}, {1, STYLE_BAD}}, .capacity = 50000};
    assert_int_equal(ui_dots(&canvas, ui_whole(&canvas), &orders), 500);
    assert_int_equal(count_glyph("●"), 99);
    assert_int_equal(count_glyph("○"), 1);
}

/* Ten dots would show 42,274 orders as "eight" of something. */
static void a_single_row_of_dots_becomes_a_bar(void **)
{
    reset_canvas(1, 20);
    const struct ui_dots orders = {{{42274, STYLE_BAD}}, .capacity = 50000};
    assert_int_equal(ui_dots(&canvas, ui_whole(&canvas), &orders), 0);
    assert_int_equal(count_glyph("○"), 0);
    assert_int_equal(cell(0, 16)->style, STYLE_BAD);
    assert_int_not_equal(cell(0, 17)->style, STYLE_BAD);
}

static void a_hidden_meter_reveals_nothing(void **)
{
    reset_canvas(1, 20);
    ui_meter(&canvas, 0, 0, 20, &(struct ui_meter){"CPU", "99%", 99, 100, .hidden = true});
    assert_null(strstr(row_text(0), "99"));
    assert_string_equal(cell(0, 19)->bytes, "?");
    for (int column = 4; column < 18; column++)
        assert_int_equal(cell(0, column)->style, STYLE_RAISED);
    ui_meter(&canvas, 0, 0, 20, &(struct ui_meter){"CPU", "0%", .used = 1, .total = 1000});
    assert_int_equal(cell(0, 4)->style, STYLE_RAISED);
}

static void a_button_is_clickable_and_gets_brackets_without_greys(void **)
{
    reset_canvas(1, 80);
    canvas.flat = true;
    int end = ui_button(&canvas, 0, 0, &(struct ui_button){.key = "v", .label = "Replay"});
    assert_string_equal(row_text(0), "[v  Replay]");
    assert_true(spot_is(canvas_spot_at(&canvas, 0, end - 1), spot_key("v")));
    ui_overlay(&canvas, (struct rect){0, 40, 1, 10}, &(struct ui_frame){0});
    assert_int_equal(canvas_spot_at(&canvas, 0, end - 1).kind, SPOT_NONE);
}

static void a_guess_is_drawn_at_its_value_or_at_the_end(void **)
{
    const struct ui_marker guesses[] = {{.at = 20000, .label = "A"}, {.at = 900000, .label = "B"}};
    reset_canvas(3, 61);
    ui_guess_bar(&canvas, 0, 0, 61,
                 &(struct ui_guess_bar){40000, 50000, STYLE_BAD, " orders", guesses, 2});
    assert_string_equal(cell(0, 24)->bytes, "▼");
    assert_string_equal(cell(0, 60)->bytes, "▼");
    assert_int_equal(cell(1, 48)->style, STYLE_BAD);
    assert_int_equal(cell(1, 49)->style, STYLE_RAISED);
    assert_non_null(strstr(row_text(2), "50,000 orders"));
    assert_string_equal(cell(2, 60)->bytes, "s"); /* The last label ends where the bar does. */
}

static void a_low_chart_ends_its_tallest_bar_at_the_top_gridline(void **)
{
    const int64_t values[] = {250, 250};
    reset_canvas(4, 24);
    struct rect plot = ui_chart(&canvas, ui_whole(&canvas),
                                &(struct ui_chart){{values, .count = 2}, .end_ns = 20 * SECOND});
    assert_non_null(strstr(row_text(0), "260"));
    assert_string_equal(cell(0, plot.column)->bytes, "╻");
    assert_string_equal(cell(2, 23)->bytes, "┸");
    /* With a marker, no bar reaches the row of its label. */
    const int64_t round[] = {600, 600};
    const struct ui_marker restart = {10 * SECOND, "Restart", "Restart", STYLE_BAD};
    for (int rows = 4; rows < 13; rows++) {
        reset_canvas(rows, 40);
        ui_chart(&canvas, ui_whole(&canvas),
                 &(struct ui_chart){{round, .count = 2},
                                    .end_ns = 20 * SECOND,
                                    .markers = &restart,
                                    .marker_count = 1});
        assert_non_null(strstr(row_text(0), "Restart"));
        assert_null(strstr(row_text(0), "╻"));
    }
}

/* --- Random sizes ----------------------------------------------------------------------------- */

static int random_in(int min, int max)
{
    static uint64_t state = 1;
    state = state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return min + (int)((state >> 33) % (uint64_t)(max - min + 1));
}

static int64_t random_amount(void)
{
    return (int64_t)random_in(0, 1000) << random_in(0, 20);
}

static const struct ui_marker events[] = {
    {20 * SECOND, "Power cut at 20 s", "Power cut", STYLE_BAD},
    {21 * SECOND, "1초 뒤 전원 복구", "복구", STYLE_GOOD},
    {60 * SECOND, "your guess 1,234,567", "1,234,567", STYLE_YOU}};

static void draw_chain(struct rect area)
{
    struct ui_node nodes[] = {
        {.box = {"order app", "app-1", .lines = {"42,274 acknowledged", "1,004 timed out"}},
         .drop_order = 1},
        {.wire = {WIRE_WAITING, .above = "SET", .below = "1,012 wait"},
         .box = {"Redis", .state = "DOWN", .border = STYLE_BAD, .lines = {"주문 1,234,567건 남음"},
                 .short_lines = {"1,234,567건"}, .meter = {"CPU", "100%", .used = 1, .total = 1},
                 .dots = {{{random_amount(), STYLE_FLOW}}, random_amount(), " orders", false}},
         .columns = 44},
        {.wire = {.state = WIRE_UNUSED}, .box = {"disk", .lines = {"15.9 MB"}}, .drop_order = 2}};
    ui_chain(&canvas, area, nodes, 3);
}

static void draw_chart(struct rect area)
{
    int64_t values[120];
    int count = random_in(0, 120);
    for (int i = 0; i < count; i++)
        values[i] = i % 7 ? random_amount() : UI_NO_VALUE;
    ui_chart(&canvas, area,
             &(struct ui_chart){{values, count, .span = 120},
                                .end_ns = 60 * SECOND,
                                .markers = events,
                                .marker_count = 3});
}

static void draw_guess_bar(struct rect area)
{
    ui_guess_bar(&canvas, area.row, area.column, area.columns,
                 &(struct ui_guess_bar){random_amount(), ui_round_up(random_amount()), STYLE_BAD,
                                        " orders", events, 3});
}

static void draw_field(struct rect area)
{
    area.rows = area.rows % 2 ? 3 : 1;
    ui_field(&canvas, area,
             &(struct ui_field){.text = "1,234,567", .unit = "orders", .focused = true});
}

static void draw_paragraph(struct rect area)
{
    ui_paragraph(
        &canvas, area, 0, STYLE_TEXT,
        "You guessed " UI_STRONG("20,000") ", but 주문 42,274건이 유실되었습니다 after 44.3 s.");
}

static void assert_within_area(struct rect area, size_t widget)
{
    for (int row = 0; row < canvas.rows; row++)
        for (int column = 0; column < canvas.columns; column++) {
            bool inside = row >= area.row && row < area.row + area.rows && column >= area.column &&
                          column < area.column + area.columns;
            if (cell(row, column)->flaw == FLAW_NONE &&
                (inside || strcmp(cell(row, column)->bytes, " ") == 0))
                continue;
            for (int i = 0; i < canvas.rows; i++)
                print_message("|%s\n", row_text(i));
            fail_msg("widget %zu at %dx%d: row %d, column %d", widget, area.columns, area.rows, row,
                     column);
        }
}

static void widgets_stay_in_bounds_and_truncate_nothing_at_any_size(void **)
{
    static void (*const widgets[])(struct rect) = {draw_chain, draw_chart, draw_guess_bar,
                                                   draw_field, draw_paragraph};
    for (int round = 0; round < 400; round++)
        for (size_t i = 0; i < sizeof widgets / sizeof *widgets; i++) {
            struct rect area = {1, 2, random_in(3, 12), random_in(18, round % 2 ? 40 : 194)};
            reset_canvas(area.rows + 2, area.columns + 4);
            canvas.large = random_in(0, 1);
            canvas.flat = random_in(0, 1);
            canvas.ascii = random_in(0, 3) == 0;
            widgets[i](area);
            assert_within_area(area, i);
        }
}

static void no_word_is_left_alone_on_the_last_line(void **)
{
    static const char text[] = "Keep the p99 latency under the goal";
    reset_canvas(3, 32);
    assert_int_equal(ui_paragraph(&canvas, ui_whole(&canvas), 0, STYLE_TEXT, text),
                     ui_paragraph_rows(32, text));
    assert_string_equal(row_text(1), "the goal");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_word_is_left_alone_on_the_last_line),
        cmocka_unit_test(styles_nest_and_last_across_lines),
        cmocka_unit_test(a_wrapped_link_keeps_its_url_on_another_canvas),
        cmocka_unit_test(only_web_addresses_become_links),
        cmocka_unit_test(an_ellipsis_never_splits_a_number),
        cmocka_unit_test(a_full_pool_has_no_free_dot),
        cmocka_unit_test(a_pool_has_one_dot_for_each_connection),
        cmocka_unit_test(a_small_loss_gets_a_dot_even_in_a_full_grid),
        cmocka_unit_test(a_single_row_of_dots_becomes_a_bar),
        cmocka_unit_test(a_hidden_meter_reveals_nothing),
        cmocka_unit_test(a_button_is_clickable_and_gets_brackets_without_greys),
        cmocka_unit_test(a_guess_is_drawn_at_its_value_or_at_the_end),
        cmocka_unit_test(a_low_chart_ends_its_tallest_bar_at_the_top_gridline),
        cmocka_unit_test(widgets_stay_in_bounds_and_truncate_nothing_at_any_size),
    };
    return cmocka_run_group_tests(tests, NULL, release);
}
