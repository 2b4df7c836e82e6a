/* Tests the palette's contrast, its fallbacks for few colors, and the detection of the theme. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include "lab/tui/term/palette.h"

static struct pen pen_for(enum theme theme, int colors, enum style style, enum style background)
{
    const struct cell cell = {"a", 1, (uint8_t)style, .background = (uint8_t)background};
    return palette_pen((struct palette){theme, colors}, &cell);
}

/* The sRGB curve is x^2.4, which is x^2 times the fifth root of x^2. */
static double srgb_to_linear(int value)
{
    double x = (value / 255.0 + 0.055) / 1.055, root = 1;
    for (int i = 0; i < 60; i++)
        root = (4 * root + x * x / (root * root * root * root)) / 5;
    return value <= 10 ? value / 255.0 / 12.92 : x * x * root;
}

static double luminance(int color)
{
    static const int levels[] = {0, 95, 135, 175, 215, 255};
    assert_in_range(color, 16, 255); /* The first 16 depend on the terminal. */
    if (color >= 232)
        return srgb_to_linear(8 + 10 * (color - 232));
    color -= 16;
    return 0.2126 * srgb_to_linear(levels[color / 36]) +
           0.7152 * srgb_to_linear(levels[color / 6 % 6]) +
           0.0722 * srgb_to_linear(levels[color % 6]);
}

/* Returns the contrast ratio as WCAG defines it. */
static double contrast(struct pen pen)
{
    double ratio = (luminance(pen.foreground) + 0.05) / (luminance(pen.background) + 0.05);
    return ratio > 1 ? ratio : 1 / ratio;
}

static void assert_readable(enum style style, enum style background)
{
    for (enum theme theme = THEME_DARK; theme <= THEME_LIGHT; theme++) {
        double ratio = contrast(pen_for(theme, 256, style, background));
        if (ratio < 4.5)
            fail_msg("style %d on %d has a contrast of %.2f in theme %d", style, background, ratio,
                     theme);
    }
}

static void all_text_has_enough_contrast(void **)
{
    assert_in_range(contrast((struct pen){.foreground = 16, .background = 231}) + 0.5, 21, 21);
    for (enum style background = STYLE_BASE; background <= STYLE_SURFACE; background++)
        for (enum style style = STYLE_TEXT; style <= STYLE_CODE; style++)
            assert_readable(style, background);
    assert_readable(STYLE_BASE, STYLE_YOU);
    assert_readable(STYLE_BASE, STYLE_GOOD);
    assert_readable(STYLE_STRONG, STYLE_LINE);
}

static void muted_hangul_is_stronger_than_muted_latin(void **)
{
    const struct cell hangul = {"가", 2, STYLE_MUTED, .background = STYLE_BASE};
    for (enum theme theme = THEME_DARK; theme <= THEME_LIGHT; theme++)
        assert_true(contrast(palette_pen((struct palette){theme, 256}, &hangul)) >
                    contrast(pen_for(theme, 256, STYLE_MUTED, STYLE_BASE)));
}

static void few_colors_keep_the_background_and_reverse_a_fill(void **)
{
    for (int colors = 0; colors <= 16; colors += 8)
        for (enum theme theme = THEME_DARK; theme <= THEME_LIGHT; theme++) {
            for (enum style style = STYLE_TEXT; style < STYLE_COUNT; style++) {
                struct pen pen = pen_for(theme, colors, style, STYLE_SURFACE);
                assert_int_equal(pen.background, DEFAULT_COLOR);
                assert_true(pen.foreground < colors);
                assert_false(pen.reverse);
            }
            assert_true(pen_for(theme, colors, STYLE_BASE, STYLE_YOU).reverse);
        }
    assert_int_equal(pen_for(THEME_DARK, 16, STYLE_BASE, STYLE_YOU).foreground, 13);
    assert_int_equal(pen_for(THEME_LIGHT, 16, STYLE_MUTED, STYLE_BASE).foreground, 8);
}

static void without_colors_the_states_still_differ(void **)
{
    const struct cell waiting = {"●", 1, STYLE_WARN, .background = STYLE_BASE};
    assert_true(pen_for(THEME_DARK, 0, STYLE_BAD, STYLE_BASE).bold);
    assert_false(pen_for(THEME_DARK, 0, STYLE_FLOW, STYLE_BASE).bold);
    assert_string_equal(palette_glyph((struct palette){THEME_DARK, 0}, &waiting), "▒");
    assert_string_equal(palette_glyph((struct palette){THEME_DARK, 256}, &waiting), "●");
}

static void the_terminal_suggests_a_theme(void **)
{
    static const char *const malformed[] = {NULL,   "", "rgb", "rgb:", "rgb:ff/ff", "rgb:fffff/0/0",
                                            "white"};
    assert_int_equal(theme_of_color("rgb:ffff/ffff/ffff\033\\"), THEME_LIGHT);
    assert_int_equal(theme_of_color("rgb:fd/f6/e3\a"), THEME_LIGHT);
    assert_int_equal(theme_of_color("rgba:0000/2b2b/3636/ffff"), THEME_DARK);
    for (size_t i = 0; i < sizeof malformed / sizeof *malformed; i++)
        assert_int_equal(theme_of_color(malformed[i]), THEME_AUTO);
    assert_int_equal(theme_of_colorfgbg("0;15"), THEME_LIGHT);
    assert_int_equal(theme_of_colorfgbg("0;default;7"), THEME_LIGHT);
    assert_int_equal(theme_of_colorfgbg("15;0"), THEME_DARK);
    assert_int_equal(theme_of_colorfgbg("default;default"), THEME_AUTO);
    assert_int_equal(theme_of_colorfgbg(NULL), THEME_AUTO);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_text_has_enough_contrast),
        cmocka_unit_test(muted_hangul_is_stronger_than_muted_latin),
        cmocka_unit_test(few_colors_keep_the_background_and_reverse_a_fill),
        cmocka_unit_test(without_colors_the_states_still_differ),
        cmocka_unit_test(the_terminal_suggests_a_theme),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
