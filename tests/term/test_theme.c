/* The theme on a terminal: the painted background, and how the theme is chosen. */
/* Tier: ci. */
#include "tests/term/screen_fixture.h"

enum { DARK_BASE = 233, LIGHT_BASE = 231 };

static struct vt *start(const char *option, const char *variable)
{
    const char *arguments[] = {"--lang=en", option, NULL}, *environment[] = {variable, NULL};
    return vt_start(OUTAGE_PROGRAM,
                    &(struct vt_options){.arguments = arguments, .environment = environment});
}

static void assert_background(struct vt *vt, int color)
{
    vt_wait_for(vt, "? help");
    vt_wait_for_background(vt, 0, 1, color);
    vt_wait_for_background(vt, 22, 79, color);
}

static void the_option_wins_and_the_prompt_switches(void **)
{
    struct vt *vt = start("--theme=dark", "COLORFGBG=0;15");
    assert_background(vt, DARK_BASE);
    vt_send(vt, ":theme");
    vt_wait_for(vt, ": theme");
    vt_send(vt, "\r");
    assert_background(vt, LIGHT_BASE);
    quit_by(vt, "q");
}

static void the_reported_background_wins_over_colorfgbg(void **)
{
    const char *arguments[] = {"--lang=en", NULL};
    const char *environment[] = {"COLORFGBG=15;0", "OUTAGE_PROBE_MS=600000", NULL};
    struct vt *vt = vt_start(
        OUTAGE_PROGRAM, &(struct vt_options){.arguments = arguments, .environment = environment});
    vt_send(vt, "\033]11;rgb:ffff/ffff/dddd\033\\");
    assert_background(vt, LIGHT_BASE);
    quit_by(vt, "q");
}

/* As keys, this report would open the prompt, the meeting, the search and the design briefs. */
static void a_late_report_presses_no_key(void **)
{
    struct vt *vt = start(NULL, NULL);
    assert_background(vt, DARK_BASE);
    vt_send(vt, "\033]11;rgb:dddd/cccc/dddd\aL");
    vt_wait_for(vt, "? 도움말");
    assert_true(vt_has(vt, "Redis 복제"));
    quit_by(vt, "q");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_option_wins_and_the_prompt_switches),
        cmocka_unit_test(the_reported_background_wins_over_colorfgbg),
        cmocka_unit_test(a_late_report_presses_no_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
