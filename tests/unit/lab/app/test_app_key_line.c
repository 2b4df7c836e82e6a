/*
 * Tests that the key bar lists only keys that work. On every screen of every lesson, the sandbox
 * and a meeting, each key must change the screen or show a message. Pasting text or resizing the
 * terminal must change nothing.
 *
 * Usage: test_app_key_line [LESSONS] tests the first LESSONS lessons, on a large terminal as well.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/every_screen.h"

#include "lab/app/input/paste.h"

static uint32_t max_lessons = 1;
static bool every_size; /* Off by default, because it is too slow under the sanitizers. */

static bool canvases_equal(const struct canvas *a, const struct canvas *b)
{
    size_t cells = (size_t)a->rows * (size_t)a->columns;
    return a->cursor_row == b->cursor_row && a->cursor_column == b->cursor_column &&
           memcmp(a->cells, b->cells, cells * sizeof *a->cells) == 0;
}

static void assert_key_had_effect(struct tour *tour, struct lab *lab, const struct canvas *before,
                                  const struct action *action)
{
    char problem[200];
    tour_run_topic(lab, 0);
    view_render(&lab->model, &lab->canvas);
    if (strncmp(action->label, "1-", 2) == 0 && canvases_equal(before, &lab->canvas)) {
        type(lab, "1"); /* The second row was selected already. */
        view_render(&lab->model, &lab->canvas);
    }
    if (lab->model.quit || !canvases_equal(before, &lab->canvas))
        return;
    snprintf(problem, sizeof problem, "%s does nothing", action->label);
    tour_fault(tour, lab, problem);
}

/* --- Pastes and resizes ----------------------------------------------------------------------- */

/* A 14-line message that, if read as keys, would quit the lab and run `rm` in the shell. */
static const char message[] = "Hi all,\r\rquick question: 1 2 3 4 5?\r\033[B\033[C\t\rL s 9 g 2\r\r"
                              "b\ra\rq\rq\r:kill cache\ry\rrm -r important\r";

static void forward_key(void *user, const struct key *key)
{
    update_key(user, key);
}

static void paste_message(struct lab *lab)
{
    struct keys keys = {.count = 0};
    keys_feed(&keys, "\033[200~", 6, forward_key, &lab->model);
    keys_feed(&keys, message, sizeof message - 1, forward_key, &lab->model);
    keys_feed(&keys, "\033[201~", 6, forward_key, &lab->model);
}

/* The prompt is skipped, because each pasted line is a command there, which another test covers. */
static void check_paste_is_ignored(struct tour *tour, struct lab *lab)
{
    const struct model *model = &lab->model;
    const struct screen *input_target = model_place(model), *screen = model->screen;
    enum overlay overlay = model->overlay;
    enum language language = model->language;
    enum lesson_step step = flow_of(model)->step;
    uint32_t cursor = home_of(model)->cursor, changes = flow_of(model)->change_count;
    uint64_t at_ns = model->session ? session_now(model->session) : 0;
    bool locked = flow_of(model)->locked[flow_of(model)->question], playing = model->drive.playing;
    if (input_target == FIELD_COMMAND)
        return;
    const bool asks_for_paste = paste_prompt_is_open(model);
    paste_message(lab);
    if (asks_for_paste) {
        assert_false(paste_prompt_is_open(model));
        return;
    }
    if (model->overlay == OVERLAY_CHAT) { /* This overlay only previews the paste. */
        press(lab, KEY_CODE_ESCAPE);
        overlay = OVERLAY_NONE;
    }
    if (model->quit || model_place(model) != input_target || model->screen != screen ||
        model->overlay != overlay || model->language != language || flow_of(model)->step != step ||
        home_of(model)->cursor != cursor || flow_of(model)->change_count != changes ||
        (model->session ? session_now(model->session) : 0) != at_ns ||
        flow_of(model)->locked[flow_of(model)->question] != locked ||
        model->drive.playing != playing)
        tour_fault(tour, lab, "a pasted message did something");
}

/* Resizes to below the minimum, to a very large size, and back. */
static void check_resize_preserves_screen(struct tour *tour, struct lab *lab)
{
    int rows = lab->canvas.rows, columns = lab->canvas.columns;
    struct canvas before;
    assert_true(canvas_init(&before, rows, columns));
    view_render(&lab->model, &before);
    tour_resize(lab, 10, 30);
    view_render(&lab->model, &lab->canvas);
    press(lab, KEY_CODE_ENTER);
    tour_resize(lab, 60, 200);
    view_render(&lab->model, &lab->canvas);
    tour_resize(lab, rows, columns);
    view_render(&lab->model, &lab->canvas);
    if (!canvases_equal(&before, &lab->canvas))
        tour_fault(tour, lab, "after two other sizes the screen is another one");
    canvas_release(&before);
}

static void check_paste_and_resize(struct tour *tour, struct lab *lab)
{
    check_resize_preserves_screen(tour, lab);
    check_paste_is_ignored(tour, lab);
}

/* --- The tours -------------------------------------------------------------------------------- */

static void run_tour(struct every_screen *shared, enum language language, int rows, int columns,
                     const char *keys)
{
    struct tour tour = {
        .shared = shared, .at_screen = check_paste_and_resize, .pressed = assert_key_had_effect};
    struct lab *lab = open_lab(language);
    tour_resize(lab, rows, columns);
    if (*keys >= '0' && *keys <= '9')
        flow_open(&lab->model, lesson_numbered(lab, (uint32_t)strtoul(keys, NULL, 10)));
    else
        type(lab, keys);
    if (*keys == 'd' || *keys == 'g')
        press(lab, KEY_CODE_ENTER);
    tour.lesson = flow_of(&lab->model)->lesson;
    memset(shared->seen, 0, sizeof shared->seen);
    tour_screen(&tour, lab);
    close_lab(lab);
}

static void listed_keys_work_in_every_lesson(void **)
{
    struct every_screen *shared = every_screen_open();
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (uint32_t i = 0; i < home_of(&lab->model)->lesson_count && i < max_lessons; i++) {
        char number[12];
        snprintf(number, sizeof number, "%u", home_of(&lab->model)->lessons[i]->number);
        run_tour(shared, LANGUAGE_KO, 23, 80, number);
        if (every_size)
            run_tour(shared, LANGUAGE_EN, 60, 200, number);
    }
    close_lab(lab);
    every_screen_close(shared);
}

static void listed_keys_work_in_the_sandbox(void **)
{
    struct every_screen *shared = every_screen_open();
    run_tour(shared, LANGUAGE_EN, 24, 80, "s");
    run_tour(shared, LANGUAGE_KO, 23, 80, "s2 ");
    every_screen_close(shared);
}

static void listed_keys_work_in_a_brief(void **)
{
    struct every_screen *shared = every_screen_open();
    run_tour(shared, LANGUAGE_KO, 23, 80, "dj");
    every_screen_close(shared);
}

static void listed_keys_work_in_a_meeting(void **)
{
    struct every_screen *shared = every_screen_open();
    run_tour(shared, LANGUAGE_EN, 23, 80, "g");
    every_screen_close(shared);
}

int main(int argc, char **argv)
{
    if (argc > 1)
        max_lessons = (uint32_t)strtoul(argv[1], NULL, 10);
    every_size = argc > 1;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(listed_keys_work_in_the_sandbox),
        cmocka_unit_test(listed_keys_work_in_a_brief),
        cmocka_unit_test(listed_keys_work_in_a_meeting),
        cmocka_unit_test(listed_keys_work_in_every_lesson),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
