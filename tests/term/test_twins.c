/* Twins on a terminal: the sandbox forked before a power cut, in both languages, at four sizes. */
#include "tests/term/screen_fixture.h"

static struct vt *start(const char *language, const struct vt_options *size)
{
    struct vt *vt = lab_open(language, OUTAGE_SOURCE_DIR "/worlds/one-redis.lab", size);
    vt_wait_for(vt, "one-redis.lab");
    return vt;
}

/* Twenty seconds, the fork, twenty more; the plug, which is back after three. */
static void fork_and_cut(struct vt *vt)
{
    command(vt, "run 20s");
    vt_wait_for(vt, "00:20.0");
    vt_send(vt, "&set cache appendonly=yes\r");
    vt_wait_for(vt, "variant a; variant b set cache appendonly=yes");
    command(vt, "at 43500ms power-on redis-1");
    command(vt, "run 20500ms");
    vt_wait_for(vt, "00:40.5");
    command(vt, "power-cut redis-1");
    vt_wait_for(vt, "40,397");
}

static void not_on_disk_then_lost(void **state)
{
    (void)state;
    struct vt *vt = start("ko", NULL);
    fork_and_cut(vt);
    vt_golden(vt, "twins-cut.ko");
    vt_send(vt, "L");
    vt_wait_for(vt, "not on disk");
    vt_golden(vt, "twins-cut.en");
    command(vt, "run 4s");
    vt_wait_for(vt, "00:44.5");
    vt_golden(vt, "twins-lost.en");
    vt_send(vt, "L");
    vt_wait_for(vt, "유실");
    vt_golden(vt, "twins-lost.ko");
    vt_send(vt, "B");
    vt_wait_for(vt, "B만");
    vt_golden(vt, "twins-large.ko");
    vt_send(vt, "B");
    vt_wait_for_none(vt, "B만");
    vt_resize(vt, 40, 100);
    vt_wait_for(vt, "│ 위험 ");
    vt_golden(vt, "twins-100x40.ko");
    vt_resize(vt, 60, 200);
    vt_wait_for(vt, "최대 40,399");
    vt_golden(vt, "twins-200x60.ko");
    quit_by(vt, "qq");
}

static void in_ascii(void **state)
{
    (void)state;
    struct vt *vt = start("ko", &(struct vt_options){.answers = VT_ANSWERS_WIDE});
    fork_and_cut(vt);
    vt_golden(vt, "twins-ascii.ko");
    quit_by(vt, "qq");
}

/* The second lesson as it is drawn when it is asked what was seen. */
static void the_second_lessons_twins(void **state)
{
    (void)state;
    struct vt *vt = lab_open("ko", OUTAGE_SOURCE_DIR "/lessons/02-save-point", NULL);
    vt_send(vt, "4만\r\r\r");
    vt_wait_for(vt, "해설 보기");
    vt_golden(vt, "twins-saw.ko");
    quit_by(vt, "qq");
}

/* A line that is pasted while the prompt is shut does nothing: both twins are still there. */
static void a_paste_closes_nothing(void **state)
{
    (void)state;
    struct vt *vt = start("en", NULL);
    fork_and_cut(vt);
    vt_paste(vt, "keep a end b\rq");
    vt_send(vt, "A");
    vt_wait_for(vt, "A alone");
    vt_send(vt, "A");
    vt_wait_for(vt, "B  appendonly yes");
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(not_on_disk_then_lost),
        cmocka_unit_test(in_ascii),
        cmocka_unit_test(the_second_lessons_twins),
        cmocka_unit_test(a_paste_closes_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
