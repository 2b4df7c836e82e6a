/*
 * Tests the output for terminals that draw some symbols two cells wide. Those symbols are replaced
 * by ASCII, and all symbols are if the box-drawing characters are wide.
 */
#include <string.h>

#include "tests/term/screen_fixture.h"

#define PLUG OUTAGE_SOURCE_DIR "/lessons/01-plug"

static struct vt *start_demo(const struct vt_options *options)
{
    struct vt *vt = vt_start(DEMO_PROGRAM, options);
    vt_wait_for(vt, "장애 연습실"); /* regardless of the locale */
    vt_wait_for(vt, "draws=");
    return vt;
}

static void assert_symbols(const char *locale, enum vt_answers answers, const char *option,
                           const char *rule)
{
    const char *arguments[] = {option, NULL};
    struct vt *vt = start_demo(
        &(struct vt_options){.locale = locale, .answers = answers, .arguments = arguments});
    assert_string_equal(vt_cell(vt, 3, 79).text, rule);
    assert_string_equal(vt_cell(vt, 4, 1).text, strcmp(rule, "─") == 0 ? "┌" : "+");
    quit_by(vt, "q");
}

static void symbols_follow_the_width_that_the_terminal_reports(void **)
{
    assert_symbols("C.UTF-8", VT_ANSWERS_RIGHT, NULL, "─");
    assert_symbols("C.UTF-8", VT_ANSWERS_WIDE, NULL, "-");
    assert_symbols("C.UTF-8", VT_SILENT, NULL, "─");
    assert_symbols("C", VT_ANSWERS_RIGHT, NULL, "─");
    assert_symbols("C", VT_SILENT, NULL, "-");
    /* This locale is not installed everywhere. */
    assert_symbols("ko_KR.UTF-8", VT_ANSWERS_RIGHT, NULL, "─");
    assert_symbols("xx_YY", VT_ANSWERS_WIDE, NULL, "-");
    assert_symbols("C.UTF-8", VT_ANSWERS_RIGHT, "--ascii", "-");
}

static void assert_bar(const char *wide, const char *bar, const char *corner)
{
    struct vt *vt = start_demo(&(struct vt_options){.wide = wide});
    vt_wait_for(vt, bar);
    assert_string_equal(vt_cell(vt, 4, 1).text, corner);
    quit_by(vt, "q");
}

static void each_wide_symbol_is_replaced_individually(void **)
{
    assert_bar("▒●▇", "███████████████░░░░░░░░░xxxxxx", "┌");
    assert_bar("▒░", "███████████████:::::::::xxxxxx", "┌");
    assert_bar("┴", "###############:::::::::xxxxxx", "+");
    struct vt *vt = lab_open("en", PLUG, &(struct vt_options){.wide = "●"});
    vt_wait_for(vt, "─o─");
    quit_by(vt, "qq");
}

/* In lesson 1, at-risk, lost and empty dots must remain distinguishable. */
static void the_live_screen_is_readable_in_ascii(void **)
{
    struct vt *vt = lab_open(
        "en", PLUG, &(struct vt_options){.rows = 40, .columns = 120, .answers = VT_ANSWERS_WIDE});
    vt_send(vt, "]42000\r\r");
    vt_wait_for(vt, "See why");
    vt_golden(vt, "live-ascii-120x40.en");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(symbols_follow_the_width_that_the_terminal_reports),
        cmocka_unit_test(each_wide_symbol_is_replaced_individually),
        cmocka_unit_test(the_live_screen_is_readable_in_ascii),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
