/* Tests the screens of a `map` question, which only users' lessons ask. */
#include "tests/term/screen_fixture.h"

#define MAP_LESSON OUTAGE_SOURCE_DIR "/tests/unit/fixtures/views_data/lessons/12-spof"

static void marks_are_compared_with_the_result(void **)
{
    struct vt *vt = lab_open("ko", MAP_LESSON, NULL);
    vt_send(vt, "13\r\r");
    vt_wait_for(vt, "해설 보기");
    vt_golden(vt, "map-question.ko");
    vt_send(vt, "L");
    vt_wait_for(vt, "See why");
    vt_golden(vt, "map-question.en");
    quit_by(vt, "qq");
}

static void a_component_can_be_marked(void **)
{
    struct vt *vt = lab_open("en", MAP_LESSON, NULL);
    vt_wait_for(vt, "[ ] lb");
    vt_click_on(vt, "lb ─"); /* in the diagram */
    vt_wait_for_none(vt, "[ ] lb");
    vt_click_on(vt, "] lb"); /* in the list */
    vt_wait_for(vt, "[ ] lb");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(marks_are_compared_with_the_result),
        cmocka_unit_test(a_component_can_be_marked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
