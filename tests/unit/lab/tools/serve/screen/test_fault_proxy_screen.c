/*
 * Tests that the fault proxy's screen injects faults on key presses and shows how long each
 * connection has waited.
 */
/* Tier: ci, serve. */
#include "tests/unit/fixtures/lab_fixture.h"
#include "tests/unit/fixtures/fault_proxy_fixture.h"

#include "lab/tools/serve/screen/proxy/screen.h"

static struct lab *open_proxy_lab(struct rig *rig, enum language language)
{
    struct lab *lab = calloc(1, sizeof *lab);
    model_init(&lab->model, fault_proxy_screens, language);
    lab->model.wall_ns = test_clock;
    assert_true(canvas_init(&lab->canvas, 24, 80));
    rig_open(rig, true);
    proxy_screen_show(&lab->model, rig->through);
    return lab;
}

static void draw_frame_after(struct lab *lab, struct rig *rig, uint64_t ms)
{
    advance_time(rig, ms);
    update_time(&lab->model, FRAME_NS);
}

static void a_partition_shows_each_wait_but_never_the_payload(void **)
{
    static struct rig rig;
    struct lab *lab = open_proxy_lab(&rig, LANGUAGE_EN);
    char expected[80];
    snprintf(expected, sizeof expected, "Point your app at 127.0.0.1:%u instead of 127.0.0.1:%u.",
             rig.port, rig.server_port);
    assert_shows(lab, expected);
    struct socket_pair first = socket_pair_open(&rig), second = socket_pair_open(&rig),
                       idle = socket_pair_open(&rig);
    type(lab, "n");
    put(&rig, first.app, "secret");
    draw_frame_after(lab, &rig, 3000);
    put(&rig, second.app, "secret");
    draw_frame_after(lab, &rig, 1500);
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
    socket_pair_close(first);
    socket_pair_close(second);
    socket_pair_close(idle);
    close_lab(lab);
    rig_close(&rig);
}

/* The proxy's screen has no world, so no key or size may access one. */
static void every_key_works_at_every_size(void **)
{
    static const int sizes[][2] = {{23, 80}, {40, 120}, {60, 200}, {10, 30}};
    static struct rig rig;
    struct lab *lab = open_proxy_lab(&rig, LANGUAGE_KO);
    struct socket_pair connections[FAULT_PROXY_ROWS + 5];
    for (size_t i = 0; i < sizeof connections / sizeof *connections; i++)
        connections[i] = socket_pair_open(&rig);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        assert_true(canvas_resize(&lab->canvas, sizes[i][0], sizes[i][1]));
        update_size(&lab->model, sizes[i][0], sizes[i][1]);
        draw_frame_after(lab, &rig, 250);
        assert_true(shows(lab, "유휴 45개") == (sizes[i][1] >= COLUMNS_NEEDED));
    }
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    update_size(&lab->model, 24, 80);
    for (char key[2] = " "; key[0] < 127; key[0]++) {
        type(lab, key);
        press(lab, KEY_CODE_DOWN);
        press(lab, KEY_CODE_ENTER);
        assert_ptr_equal(lab->model.screen, fault_proxy_screens[0]);
    }
    for (size_t i = 0; i < sizeof connections / sizeof *connections; i++)
        socket_pair_close(connections[i]);
    close_lab(lab);
    rig_close(&rig);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_partition_shows_each_wait_but_never_the_payload),
        cmocka_unit_test(every_key_works_at_every_size)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
