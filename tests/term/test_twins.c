/* Comparing A and B on a terminal. */
/* Tier: first, slow. */
#include "tests/term/screen_fixture.h"

static struct vt *start(const char *language, const struct vt_options *size)
{
    struct vt *vt = lab_open_paused(language, OUTAGE_SOURCE_DIR "/worlds/one-redis.lab", size);
    vt_wait_for(vt, "one-redis.lab");
    return vt;
}

static void a_power_cut_loses_more_without_aof(void **state)
{
    (void)state;
    struct vt *vt = start("en", &(struct vt_options){.rows = 40, .columns = 120});
    command(vt, "run 2s");
    vt_wait_for(vt, "■ 2.0 s");
    vt_send(vt, "b");
    command(vt, "b: set cache appendonly=yes");
    command(vt, "run 3500ms");
    vt_wait_for(vt, "■ 5.5 s");
    vt_send(vt, "pr");
    command(vt, "run 2s");
    vt_wait_for(vt, "■ 7.5 s");
    vt_golden(vt, "twins-lost.en");
    vt_paste(vt, "keep a end b\rq"); /* Without the prompt, a paste does nothing. */
    vt_send(vt, "BL");
    vt_wait_for(vt, "변형 B만");
    vt_send(vt, "B");
    vt_wait_for(vt, "A  appendonly no");
    vt_resize(vt, 24, 80);
    vt_wait_for(vt, "a 추가  e");
    vt_golden(vt, "twins-lost.ko");
    vt_send(vt, "\003");
    assert_int_equal(vt_stop(vt), 130);
}

/* The second lesson as it is drawn when it is asked what was seen. */
static void the_second_lessons_twins(void **state)
{
    (void)state;
    struct vt *vt = lab_open("ko", OUTAGE_SOURCE_DIR "/lessons/02-save-point", NULL);
    vt_send(vt, "]2\r\r");
    vt_wait_for(vt, "해설 보기");
    vt_golden(vt, "twins-saw.ko");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_power_cut_loses_more_without_aof),
        cmocka_unit_test(the_second_lessons_twins),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
