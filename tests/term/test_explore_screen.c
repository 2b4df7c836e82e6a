/* Explore on a terminal: golden screens at its three sizes, with keys, a click and a resize. */
#include "tests/term/screen_fixture.h"

static void the_first_tour_looks_the_same_at_each_size(void **)
{
    struct vt *vt = lab_open("en", "plug", &(struct vt_options){.rows = 40, .columns = 120});
    vt_wait_for(vt, "Cut the power");
    vt_send(vt, "\r");
    vt_wait_for(vt, "Replay with RDB");
    vt_send(vt, "\r\r"); /* The second one skips to the result. */
    vt_wait_for(vt, "those 2,119 orders");
    vt_wait_for(vt, "paused at 77.6 s");
    vt_wait_for(vt, "all data"); /* The other row may finish after the selected one. */
    vt_golden(vt, "explore-tour-120x40.en");
    vt_resize(vt, 24, 80);
    vt_wait_for(vt, "200 writes/s");
    vt_golden(vt, "explore-tour.en");
    vt_send(vt, "L");
    vt_resize(vt, 33, 40);
    vt_wait_for(vt, "···");
    vt_golden(vt, "explore-tour-40x33.ko");
    quit_by(vt, "qq");
}

static void a_click_replays_the_waterfall_with_keep_alive(void **)
{
    struct vt *vt =
        lab_open("ko", "#explore=keep-alive", &(struct vt_options){.rows = 40, .columns = 120});
    vt_wait_for(vt, "300 ms 걸립니다"); /* The replay is compared with this finished run. */
    vt_click_on(vt, "○ 기본값");
    vt_wait_for(vt, "첫 요청만 핸드셰이크를");
    vt_wait_for(vt, "Space 재생");
    vt_golden(vt, "explore-keep-alive-120x40.ko");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_tour_looks_the_same_at_each_size),
        cmocka_unit_test(a_click_replays_the_waterfall_with_keep_alive),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
