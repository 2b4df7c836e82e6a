/* Tests the inspector screen on a terminal. */
#include "tests/term/screen_fixture.h"

static void a_dropped_syn_is_retransmitted(void **)
{
    struct vt *vt = lab_open_at("en", TERM_WORLD("keep-alive"), "? help", ":run 30s\r", "30.0 s",
                                &(struct vt_options){.rows = 40, .columns = 120});
    vt_send(vt, "i]]A");
    vt_wait_for(vt, "TIME-WAIT");
    vt_golden(vt, "inspector-packets.en");
    vt_send(vt, "kkkkkkkkkf");
    vt_wait_for(vt, "resent at 1,000 ms");
    vt_send(vt, "\003");
    vt_stop(vt);
}

static void a_queue_is_drawn_in_ascii(void **)
{
    struct vt *vt = lab_open_at("ko", TERM_WORLD("queue"), "도움말", ":run 20.6s\r", "20.6초",
                                &(struct vt_options){.answers = VT_ANSWERS_WIDE});
    vt_send(vt, "\t\ti]");
    vt_wait_for(vt, "재전달로 순서가 바뀌어");
    vt_golden(vt, "inspector-queue-ascii.ko");
    vt_send(vt, "\003");
    vt_stop(vt);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_dropped_syn_is_retransmitted),
                                       cmocka_unit_test(a_queue_is_drawn_in_ascii)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
