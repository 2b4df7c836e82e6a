/* Tests SVG output: the document itself, and how a run appears in its chart. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lab/output/export/run_chart.h"
#include "lab/output/export/svg.h"
#include "lab/main/lab.h"

/* --- Documents -------------------------------------------------------------------------------- */

static char *svg_output;
static size_t svg_output_bytes;

static void open_document(struct svg *svg, const char *title)
{
    FILE *file = open_memstream(&svg_output, &svg_output_bytes);
    assert_non_null(file);
    svg_open(svg, file, 1280, 720, title);
}

static void close_document(struct svg *svg)
{
    svg_close(svg);
    fclose(svg->file);
}

static void test_markup_is_escaped(void **)
{
    struct svg svg;
    open_document(&svg, "a < b & \"c\" > d");
    svg_text(&svg, 1, 2.25, SVG_END, 24, SVG_TEXT_COLOUR, "전원 <b>\x01\xff");
    close_document(&svg);
    assert_non_null(strstr(svg_output, "<title>a &lt; b &amp; &quot;c&quot; &gt; d</title>"));
    assert_non_null(strstr(svg_output,
                           "<text x=\"1\" y=\"2.3\" text-anchor=\"end\" font-size=\"24\" "
                           "fill=\"" SVG_TEXT_COLOUR "\">전원 &lt;b&gt;?"
                           "?</text>"));
    free(svg_output);
}

/* --- Axes ------------------------------------------------------------------------------------- */

static void check_axis(enum unit unit, int64_t min, int64_t max, int64_t to, int64_t step)
{
    struct svg_axis axis = svg_axis_of(unit, min, max, 5);
    assert_int_equal(axis.from, min);
    assert_int_equal(axis.to, to);
    assert_int_equal(axis.step, step);
}

static void test_steps_are_round(void **)
{
    check_axis(UNIT_COUNT, 0, 0, 1, 1);
    check_axis(UNIT_COUNT, 0, 5, 5, 1);
    check_axis(UNIT_COUNT, 0, 42298, 50000, 10000);
    check_axis(UNIT_DURATION, 0, 1100 * (int64_t)MS_NS, 1500 * (int64_t)MS_NS,
               500 * (int64_t)MS_NS);
    check_axis(UNIT_RATE, 0, 90 * (int64_t)RATE_ONE, 100 * (int64_t)RATE_ONE,
               20 * (int64_t)RATE_ONE);
    struct svg_axis wide = svg_axis_of(UNIT_SIZE, INT64_MIN, INT64_MAX, 5);
    assert_true(wide.from < 0 && wide.to > 0 && (wide.to - wide.from) / wide.step <= 7);
}

static void test_values_are_drawn_at_their_position(void **)
{
    struct svg_plot plot = {.left = 100,
                            .top = 50,
                            .width = 1000,
                            .height = 400,
                            .x = svg_axis_of(UNIT_DURATION, 0, 10 * (int64_t)SECOND_NS, 10),
                            .y = svg_axis_of(UNIT_COUNT, 0, 40, 4)};
    const struct svg_point points[] = {{0, 0}, {1, SVG_GAP}, {5 * (int64_t)SECOND_NS, 40}};
    struct svg svg;
    open_document(&svg, NULL);
    svg_curve(&svg, &plot, 1, points, 3, SVG_LINE);
    close_document(&svg);
    assert_non_null(strstr(svg_output, "<path d=\"M100,450h4M600,50h4\""));
    assert_non_null(strstr(svg_output, "stroke-dasharray"));
    free(svg_output);
}

/* --- Charts of a run -------------------------------------------------------------------------- */

static void render_chart(const char *script, enum language language)
{
    struct error error = {0};
    FILE *file = open_memstream(&svg_output, &svg_output_bytes);
    assert_non_null(file);
    assert_true(run_chart_again(script, strlen(script), language, NULL, file, &error));
    fclose(file);
}

static void assert_svg_contains(const char *expected)
{
    if (!strstr(svg_output, expected))
        fail_msg("no %s in:\n%s", expected, svg_output);
}

#define TINY_WORLD "world \"One <machine> & its power\"\nmachine redis-1\nwatch redis-1.up\n"

/* Matches a point of the curve that lies on the time axis. */
#define AT_ZERO ",636"

/* The output is byte-identical on every computer. */
static void test_a_tiny_world_matches_the_golden_file(void **)
{
    const char *update = getenv("OUTAGE_GOLDEN");
    const char *path = OUTAGE_SOURCE_DIR "/tests/term/golden/chart.svg";
    static char golden[16384];
    render_chart(TINY_WORLD "at 4s power-cut redis-1\nat 6s power-on redis-1\nrun 10s\n",
                 LANGUAGE_EN);
    FILE *file = fopen(path, update && strcmp(update, "update") == 0 ? "w+" : "r");
    assert_non_null(file);
    if (update && strcmp(update, "update") == 0)
        fwrite(svg_output, 1, svg_output_bytes, file);
    rewind(file);
    golden[fread(golden, 1, sizeof golden - 1, file)] = 0;
    fclose(file);
    assert_string_equal(svg_output, golden);
    free(svg_output);
}

/* The time axis runs from pixel 66.9 to 1220, so 4.5 s is at 585.8. */
static void test_marks_are_drawn_at_their_time(void **)
{
    render_chart(TINY_WORLD "at 4500ms power-cut redis-1\nrun 10s\n", LANGUAGE_KO);
    assert_svg_contains("<line x1=\"585.8\"");
    assert_svg_contains(">power-cut redis-1</text>");
    assert_svg_contains(">시뮬레이션 시간</text>");
    free(svg_output);
}

/* 150 ms of an hour is far less than a pixel. */
static void test_short_dip_is_kept(void **)
{
    render_chart(TINY_WORLD "at 30min power-cut redis-1\nat 1800150ms power-on redis-1\nrun 1h\n",
                 LANGUAGE_EN);
    assert_svg_contains(AT_ZERO);
    free(svg_output);
}

static void test_rewound_data_is_omitted(void **)
{
    render_chart(TINY_WORLD "run 2s\npower-cut redis-1\nrun 3s\nrewind 1s\nrun 3s\n", LANGUAGE_EN);
    assert_null(strstr(svg_output, "power-cut"));
    assert_null(strstr(svg_output, AT_ZERO));
    free(svg_output);
}

static void test_variants_are_labeled(void **)
{
    render_chart(TINY_WORLD "variant a\nvariant b\nat 1s b: power-cut redis-1\nrun 2s\n",
                 LANGUAGE_EN);
    assert_svg_contains(">a</text>");
    assert_svg_contains(">b</text>");
    assert_svg_contains(">b: power-cut redis-1</text>");
    free(svg_output);
}

/* Lost data is red and data at risk is amber. The text below the curves matches the screen's. */
static void test_colors_and_text_match_the_screen(void **)
{
    render_chart("machine app-1\nmachine redis-1\nadd store cache on redis-1 save=\"\"\n"
                 "add server web on app-1 calls=cache calls_op=set calls_keys=unique\n"
                 "add client users on app-1 to=web op=http rate=100/s arrival=constant\n"
                 "watch users.failed cache.at_risk\nat 2005ms kill cache\nrun 5s\n",
                 LANGUAGE_EN);
    assert_svg_contains("fill=\"" SVG_LOST "\">kill cache</text>");
    assert_svg_contains("fill=\"none\" stroke=\"" SVG_LOST "\"");
    assert_svg_contains("fill=\"none\" stroke=\"" SVG_WAITING "\"");
    assert_svg_contains(">lost</text>");
    assert_svg_contains("fill=\"" SVG_LOST "\">201 writes</text>");
    assert_svg_contains(">0/s (100 sent)</text>");
    assert_svg_contains("fill=\"" SVG_LOST "\">cannot reach cache</text>");
    assert_svg_contains(">DOWN</text>");
    free(svg_output);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_markup_is_escaped),
        cmocka_unit_test(test_steps_are_round),
        cmocka_unit_test(test_values_are_drawn_at_their_position),
        cmocka_unit_test(test_a_tiny_world_matches_the_golden_file),
        cmocka_unit_test(test_marks_are_drawn_at_their_time),
        cmocka_unit_test(test_short_dip_is_kept),
        cmocka_unit_test(test_rewound_data_is_omitted),
        cmocka_unit_test(test_colors_and_text_match_the_screen),
        cmocka_unit_test(test_variants_are_labeled),
    };
    charts_show_worlds();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
