/* What every screen must hold: nothing cut that matters, the selected part seen, everything in
 * reach.
 */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/model/screens.h"

#include <sys/stat.h>
#include <unistd.h>

#define MARGIN_AND_COLON 4

static void open_script(struct lab *lab, const char *script)
{
    assert_true(model_open_script(&lab->model, "test.lab", script, strlen(script)));
    model_show(&lab->model, PLACE_WORLD);
}

static void assert_last_row_whole(struct lab *lab)
{
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    canvas_row(&lab->canvas, lab->canvas.rows - 1, row, sizeof row);
    assert_true(canvas_width(row) < lab->canvas.columns);
    if (!model_asks_line(&lab->model))
        assert_non_null(strstr(row, lab->model.language == LANGUAGE_KO ? "도움말" : "help"));
    assert_shows(lab, "Enter");
}

/* Every screen of the lesson and every field, in both languages. */
static void the_key_line_is_never_cut(void **state)
{
    (void)state;
    for (int language = 0; language < 2; language++) {
        struct lab *lab = open_lab((enum language)language);
        assert_last_row_whole(lab);
        select_lesson(lab, 0);
        press(lab, KEY_CODE_ENTER);
        for (int i = 0; i < 20 && flow_of(&lab->model)->step != STEP_WORK; i++) {
            assert_last_row_whole(lab);
            if (flow_open_question(&lab->model))
                press(lab, KEY_CODE_ENTER);
            else
                type(lab, "]");
            pass_all(lab);
        }
        assert_int_equal(flow_of(&lab->model)->step, STEP_WORK);
        assert_last_row_whole(lab);
        type(lab, "q");
        type(lab, "s");
        assert_last_row_whole(lab);
        type(lab, "1:");
        assert_last_row_whole(lab);
        close_lab(lab);
    }
}

static void a_long_error_is_said_whole(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, ":machine a-name-that-is-longer-than-what-a-name-can-be-in-any-world");
    press(lab, KEY_CODE_ENTER);
    assert_true(canvas_width(lab->model.message) > lab->canvas.columns);
    const char *end = lab->model.message + strlen(lab->model.message) - 6;
    assert_shows(lab, end);
    assert_shows(lab, ": machine a-name");
    close_lab(lab);
}

static void the_wrong_word_stands_out_in_the_prompt(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    open_sandbox(lab);
    type(lab, ":  kill nobody");
    press(lab, KEY_CODE_ENTER);
    view_render(&lab->model, &lab->canvas);
    const struct cell *row = lab->canvas.cells + (lab->canvas.rows - 2) * lab->canvas.columns;
    for (int i = 0; i < 20; i++) {
        bool wrong = i >= MARGIN_AND_COLON + 7 && i < MARGIN_AND_COLON + 13;
        assert_int_equal(row[i].style == STYLE_BAD, wrong);
    }
    type(lab, "x");
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < 20; i++)
        assert_int_not_equal(row[i].style, STYLE_BAD);
    close_lab(lab);
}

static void open_many(struct lab *lab)
{
    char script[8192];
    struct text text = TEXT(script);
    text_add(&text, "seed 1\n");
    for (unsigned i = 10; i < 40; i++) {
        char lines[200];
        snprintf(lines, sizeof lines,
                 "machine s-%u\nmachine c-%u\nadd store store-%u on s-%u\n"
                 "add client client-%u on c-%u to=store-%u op=set rate=10/s\n",
                 i, i, i, i, i, i, i);
        text_add(&text, lines);
    }
    open_script(lab, script);
}

static void the_selected_part_is_seen_in_a_world_of_sixty_machines(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_many(lab);
    for (uint32_t i = 0; i < lab->model.look.part_count; i++) {
        char words[1024];
        const struct look *look = &lab->model.look;
        const struct part *part = look_part(look, lab->model.selected);
        for (uint32_t k = 0; part->kind == KIND_MACHINE; k++) /* what it carries is marked */
            if (look->parts[k].machine == part->id && look->parts[k].kind != KIND_MACHINE)
                part = &look->parts[k];
        bool seen = false; /* The fault bar also has the name, but no wire. */
        view_render(&lab->model, &lab->canvas);
        for (int row = 0; row < lab->canvas.rows; row++) {
            canvas_row(&lab->canvas, row, words, sizeof words);
            seen = seen || (strstr(words, part->name) && strstr(words, "▶"));
        }
        assert_true(seen);
        press(lab, KEY_CODE_DOWN);
    }
    close_lab(lab);
}

static void scrolling_ends_where_the_text_does(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_lesson_at_guess(lab, lesson_numbered(lab, 1));
    for (int i = 0; i < 50; i++)
        press(lab, KEY_CODE_PAGE_DOWN);
    assert_shows(lab, "A new Redis has");
    type(lab, "q/");
    type(lab, "redis");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_FOUND);
    for (int i = 0; i < 500; i++)
        press(lab, KEY_CODE_PAGE_DOWN);
    uint32_t last = found_of(&lab->model)->cursor;
    assert_int_equal(last, found_of(&lab->model)->count - 1);
    press(lab, KEY_CODE_UP);
    assert_int_equal(found_of(&lab->model)->cursor, last - 1);
    close_lab(lab);
}

/* A world too busy for its speed says what it comes to. */
static void the_speed_that_is_reached_is_said(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, "+++++++++ ");
    for (int i = 0; i < 30; i++) {
        drive_time(&lab->model, FRAME_NS);
        drive_work(&lab->model);
    }
    assert_shows(lab, "1000× (actual");
    type(lab, " ");
    assert_hides(lab, "(actual");
    close_lab(lab);
}

static void write_file(const char *path, const char *words)
{
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs(words, file);
    fclose(file);
}

static void a_lesson_that_cannot_be_read_says_why(void **state)
{
    (void)state;
    char root[] = "/tmp/outage-lessons-XXXXXX", shelf[60], folder[100], paths[3][140];
    static const char *const names[] = {"ko.md", "en.md", "world.lab"};
    assert_non_null(mkdtemp(root));
    snprintf(shelf, sizeof shelf, "%s/lessons", root);
    snprintf(folder, sizeof folder, "%s/01-broken", shelf);
    assert_int_equal(mkdir(shelf, 0700), 0);
    assert_int_equal(mkdir(folder, 0700), 0);
    for (int i = 0; i < 3; i++) {
        snprintf(paths[i], sizeof paths[i], "%s/%s", folder, names[i]);
        write_file(paths[i], "\xff\xfe no lesson");
    }
    setenv("OUTAGE_DATA", root, 1);
    struct lab *lab = open_lab(LANGUAGE_EN);
    unsetenv("OUTAGE_DATA");
    assert_int_equal(home_of(&lab->model)->lesson_count, 0);
    assert_shows(lab, "01-broken/");
    open_sandbox(lab);
    close_lab(lab);
    for (int i = 0; i < 3; i++)
        unlink(paths[i]);
    rmdir(folder);
    rmdir(shelf);
    rmdir(root);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_key_line_is_never_cut),
        cmocka_unit_test(a_long_error_is_said_whole),
        cmocka_unit_test(the_wrong_word_stands_out_in_the_prompt),
        cmocka_unit_test(the_selected_part_is_seen_in_a_world_of_sixty_machines),
        cmocka_unit_test(scrolling_ends_where_the_text_does),
        cmocka_unit_test(a_lesson_that_cannot_be_read_says_why),
        cmocka_unit_test(the_speed_that_is_reached_is_said),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
