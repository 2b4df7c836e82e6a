/* Tests the embedded picture, which plays automatically in a small frame, pauses and restarts. */
/* Tier: ci, costly. */
#include "lab/app/input/mouse.h"
#include "tests/unit/fixtures/host_fixture.h"

static struct lab *embedded(const char *link)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    lab->model.slices = true;
    open_url(lab, link);
    resize(lab, 12, 60);
    assert_int_equal(lab->model.screen, PLACE_EMBED);
    return lab;
}

/* Runs until the picture restarts, and returns the time that it had reached. */
static uint64_t run_until_restart(struct lab *lab)
{
    uint64_t previous_ns = 0;
    for (unsigned i = 0; now_ns(lab) >= previous_ns; i++) {
        assert_true(i < 200);
        previous_ns = now_ns(lab);
        run_frames(lab, SECOND_NS);
        assert_int_equal(lab->model.screen, PLACE_EMBED);
        assert_null(lab->model.asking);
    }
    return previous_ns;
}

static void test_each_lesson_plays_in_a_small_frame(void **)
{
    char link[32];
    for (unsigned number = 1; number <= 14; number++) {
        snprintf(link, sizeof link, "#%u&embed", number);
        struct lab *lab = embedded(link);
        run_frames(lab, 2 * FRAME_NS);
        assert_true(now_ns(lab) > 0);
        assert_shows(lab, "▶ ");
        resize(lab, 12, 80);
        assert_shows(lab, "lost");
        assert_hides(lab, "Enter");
        assert_false(home_of(&lab->model)->begun[lesson_numbered(lab, number)]);
        close_lab(lab);
    }
}

static void test_a_lesson_pauses_and_restarts(void **)
{
    struct lab *lab = embedded("#handshake&embed");
    run_frames(lab, SECOND_NS);
    type(lab, " 1:?");
    assert_false(update_wants_frames(&lab->model));
    assert_shows(lab, "paused");
    mouse_handle_input(&lab->model, &lab->canvas, &(struct key){.code = KEY_CODE_CLICK, .row = 5});
    uint64_t end_ns = run_until_restart(lab);
    assert_int_equal(run_until_restart(lab), end_ns);
    close_lab(lab);
}

static void test_a_shared_run_repeats_its_actions(void **)
{
    static const char lines[] = "made-with 0.1.0 end 2s\nmachine a\nadd store cache on a\n"
                                "add client orders on a to=cache rate=5/s\nact 2s 0 kill cache\n";
    char link[400], *encoded = link_pack(lines, strlen(lines));
    snprintf(link, sizeof link, "#run=%s&embed", encoded);
    free(encoded);
    struct lab *lab = embedded(link);
    for (int round = 0; round < 2; round++) {
        assert_hides(lab, "DOWN");
        run_frames(lab, 3 * SECOND_NS);
        assert_shows(lab, "DOWN");
        assert_int_equal(run_until_restart(lab), 12 * SECOND_NS);
    }
    close_lab(lab);
}

static void test_an_error_is_shown_in_the_frame(void **)
{
    static const char *const rows[][2] = {{"#conections&embed", "#connections?"},
                                          {"#run=y00s&embed", "truncated"},
                                          {"#no-login&embed", "incident"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = embedded(rows[i][0]);
        type(lab, "  ");
        assert_shows(lab, rows[i][1]);
        assert_false(update_wants_frames(&lab->model));
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_each_lesson_plays_in_a_small_frame),
                                       cmocka_unit_test(test_a_lesson_pauses_and_restarts),
                                       cmocka_unit_test(test_a_shared_run_repeats_its_actions),
                                       cmocka_unit_test(test_an_error_is_shown_in_the_frame)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
