/*
 * Tests that the fault proxy's screen injects faults on key presses and shows how long each
 * connection has waited.
 */
#include "tests/unit/fixtures/lab_fixture.h"
#include "tests/unit/fixtures/fault_proxy_fixture.h"

#include "lab/screens/fault_proxy/screen.h"

static struct lab *open_proxy_lab(struct rig *rig, enum language language)
{
    struct lab *lab = calloc(1, sizeof *lab);
    model_init(&lab->model, through_screens, language);
    lab->model.wall_ns = test_clock;
    assert_true(canvas_init(&lab->canvas, 24, 80));
    rig_open(rig, true);
    proxy_screen_show(&lab->model, rig->through);
    return lab;
}

static void frame_after(struct lab *lab, struct rig *rig, uint64_t ms)
{
    time_goes(rig, ms);
    update_time(&lab->model, FRAME_NS);
}

static void a_cut_shows_each_wait_and_never_the_bytes(void **state)
{
    static struct rig rig;
    struct lab *lab = open_proxy_lab(&rig, LANGUAGE_EN);
    char words[80];
    (void)state;
    snprintf(words, sizeof words, "Point your app at 127.0.0.1:%u instead of 127.0.0.1:%u.",
             rig.port, rig.server_port);
    assert_shows(lab, words);
    struct ends first = ends_open(&rig), second = ends_open(&rig), idle = ends_open(&rig);
    type(lab, "n");
    put(&rig, first.app, "secret");
    frame_after(lab, &rig, 3000);
    put(&rig, second.app, "secret");
    frame_after(lab, &rig, 1500);
    assert_shows(lab, "neither responses nor errors");
    assert_shows(lab, "waiting 4.5 s");
    assert_shows(lab, "waiting 1.5 s");
    assert_shows(lab, "1 idle");
    assert_shows(lab, "PARTITIONED for 4 s");
    assert_hides(lab, "secret");
    type(lab, "r");
    assert_shows(lab, "retransmit in 1.7 s");
    type(lab, "L");
    assert_shows(lab, "4.5초째 대기");
    type(lab, "Ld--");
    assert_shows(lab, "delayed by 200 ms");
    type(lab, "q");
    assert_true(lab->model.quit);
    ends_close(first);
    ends_close(second);
    ends_close(idle);
    close_lab(lab);
    rig_close(&rig);
}

/* The proxy's screen has no world, so no key or size may access one. */
static void every_key_works_at_every_size(void **state)
{
    static const int sizes[][2] = {{23, 80}, {40, 120}, {60, 200}, {10, 30}};
    static struct rig rig;
    struct lab *lab = open_proxy_lab(&rig, LANGUAGE_KO);
    struct ends all[FAULT_PROXY_ROWS + 5];
    (void)state;
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        all[i] = ends_open(&rig);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        assert_true(canvas_resize(&lab->canvas, sizes[i][0], sizes[i][1]));
        update_size(&lab->model, sizes[i][0], sizes[i][1]);
        frame_after(lab, &rig, 250);
        assert_true(shows(lab, "유휴 45개") == (sizes[i][1] >= COLUMNS_NEEDED));
    }
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    update_size(&lab->model, 24, 80);
    for (char key[2] = " "; key[0] < 127; key[0]++) {
        type(lab, key);
        press(lab, KEY_CODE_DOWN);
        press(lab, KEY_CODE_ENTER);
        assert_ptr_equal(lab->model.screen, through_screens[0]);
    }
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        ends_close(all[i]);
    close_lab(lab);
    rig_close(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_cut_shows_each_wait_and_never_the_bytes),
                                       cmocka_unit_test(every_key_works_at_every_size)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
