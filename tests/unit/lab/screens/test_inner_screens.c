/* The screens that look inside a part: at each size they keep their main fact and the vitals, and
 * their pictures fit any box of a lesson. */
#include "tests/unit/fixtures/lab_fixture.h"

#define WORLD(name) OUTAGE_SOURCE_DIR "/tests/term/" name ".lab"

static const struct inner {
    const char *world, *until, *part, *key; /* Enter on the part, or a key */
    const char *fact[LANGUAGES];
} inners[] = {
    {WORLD("queue"),
     "run 20.6s",
     "mail-2",
     NULL,
     {[LANGUAGE_EN] = "It had 10", [LANGUAGE_KO] = "10통이"}},
    {WORLD("log"), "run 31s", "k3", NULL, {[LANGUAGE_EN] = "x mail-2", [LANGUAGE_KO] = "x mail-2"}},
    {WORLD("heap"),
     "run 13s",
     "chat",
     NULL,
     {[LANGUAGE_EN] = "chat  OutOfMemoryError", [LANGUAGE_KO] = "<- 벽"}},
    {WORLD("ghost"),
     "run 37s",
     NULL,
     "w",
     {[LANGUAGE_EN] = "red odown", [LANGUAGE_KO] = "red 다운 합의"}},
    {WORLD("ghost"),
     "run 1s",
     "red",
     NULL,
     {[LANGUAGE_EN] = "everysec", [LANGUAGE_KO] = "everysec"}},
    {WORLD("buses"),
     "run 5s",
     "users",
     NULL,
     {[LANGUAGE_EN] = "x never", [LANGUAGE_KO] = "x 못 받음"}},
    {WORLD("keep-alive"),
     "run 30s",
     NULL,
     "l",
     {[LANGUAGE_EN] = "FIN+ACK", [LANGUAGE_KO] = "FIN+ACK"}},
    {OUTAGE_SOURCE_DIR "/worlds/cluster.lab",
     "run 3s",
     NULL,
     "w",
     {[LANGUAGE_EN] = "5,461-10,922", [LANGUAGE_KO] = "5,461-10,922"}},
};

static struct lab *open_inner(const struct inner *inner)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_file(&lab->model, inner->world));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(model_command(&lab->model, inner->until));
    pass_all(lab);
    if (inner->key) {
        type(lab, inner->key);
    } else {
        snprintf(lab->model.selected, sizeof lab->model.selected, "%s", inner->part);
        press(lab, KEY_CODE_ENTER);
    }
    assert_true(lab->model.screen->shows & SHOWS_DETAIL);
    return lab;
}

static void at_each_size(struct lab *lab, const struct inner *inner, enum language language)
{
    static const int sizes[][2] = {{23, 80}, {24, 80}, {30, 100}, {40, 120}, {41, 133}, {60, 200}};
    model_set_language(&lab->model, language);
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        assert_true(canvas_resize(&lab->canvas, sizes[i][0], sizes[i][1]));
        update_size(&lab->model, sizes[i][0], sizes[i][1]);
        assert_shows(lab, inner->fact[language]);
        assert_shows(lab, language == LANGUAGE_EN ? "CAPACITY  " : "처리량  ");
    }
}

static void each_keeps_its_fact_and_the_vitals(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof inners / sizeof *inners; i++) {
        struct lab *lab = open_inner(&inners[i]);
        at_each_size(lab, &inners[i], LANGUAGE_KO);
        at_each_size(lab, &inners[i], LANGUAGE_EN);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_keeps_its_fact_and_the_vitals)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
