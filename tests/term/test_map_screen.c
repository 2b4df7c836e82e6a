/* The diagram of sixteen components with a fault, on a terminal. */
/* Tier: ci. */
#include "tests/term/screen_fixture.h"

static struct vt *open_with_faults(const char *language, const struct vt_options *options)
{
    struct vt *vt = lab_open_paused(language, TERM_WORLD("map"), options);
    bool is_korean = language[0] == 'k';
    vt_wait_for(vt, "map.lab");
    command(vt, "run 12s");
    /* Without its unit, the time could match a latency while the run is still in progress. */
    vt_wait_for(vt, is_korean ? " 12.0초" : " 12.0 s ");
    command(vt, "kill chat-2");
    command(vt, "run 6s");
    vt_wait_for(vt, is_korean ? " 18.0초" : " 18.0 s ");
    return vt;
}

static void faults_are_visible_in_ascii_on_the_smallest_screen(void **)
{
    struct vt *vt =
        open_with_faults("ko", &(struct vt_options){.rows = 23, .answers = VT_ANSWERS_WIDE});
    vt_wait_for(vt, "chat-2 프로세스가 다운됐습니다.");
    vt_wait_for(vt, "chat-2 x");
    quit_by(vt, "qq");
}

static void a_large_screen_has_a_box_for_each_component(void **)
{
    struct vt *vt = open_with_faults("en", &(struct vt_options){.rows = 60, .columns = 200});
    vt_wait_for(vt, "DOWN ─╮");
    vt_wait_for(vt, "╭─ mail-2");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(faults_are_visible_in_ascii_on_the_smallest_screen),
        cmocka_unit_test(a_large_screen_has_a_box_for_each_component),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
