/*
 * Tests that doubling the spaces in a shipped script changes no screen, because screens parse
 * scripts as commands.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include <glob.h>

#include "lab/app/commands/command.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"

enum { SCREENS_BYTES = 1 << 18 };

/* Doubles the spaces, except in quotes, comments and route blocks. The caller frees the result. */
static char *double_spaces(const char *script)
{
    size_t bytes = 3 * strlen(script) + 2;
    struct text out = {.at = calloc(1, bytes), .bytes = bytes};
    struct script_line line;
    assert_non_null(out.at);
    for (struct script_cursor cursor = {.rest = script}; script_next_line(&cursor, &line);) {
        bool quoted = false, is_block = memchr(line.text, '\n', line.bytes) != NULL;
        for (size_t i = 0; i < line.bytes; i++) {
            quoted ^= line.text[i] == '"' && (i == 0 || line.text[i - 1] != '\\');
            if (!is_block && !quoted && i < line.comment && line.text[i] == ' ')
                text_add_char(&out, ' ');
            text_add_char(&out, line.text[i]);
        }
        text_add_char(&out, '\n');
    }
    assert_false(out.cut);
    return out.at;
}

static void record_screen(struct text *out, struct lab *lab)
{
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        text_printf(out, "%s\n", row);
    }
    assert_false(out->cut);
}

static void assert_same_screens(const char *name, const char *original, const char *doubled)
{
    for (size_t bytes; *original || *doubled; original += bytes, doubled += bytes) {
        bytes = strcspn(original, "\n") + 1;
        if (strncmp(original, doubled, bytes) != 0)
            fail_msg("%s:\n%.*s%.*s", name, (int)bytes, original, (int)strcspn(doubled, "\n"),
                     doubled);
    }
}

/* Records the first questions, and the run up to its result or its next question. */
static void record_lesson(struct text *out, struct lab *lab, uint32_t index, bool doubled)
{
    const struct flow *flow = flow_of(&lab->model);
    open_lesson_at_guess(lab, index);
    model_home(&lab->model);
    struct lesson *lesson = home_of(&lab->model)->lessons[index];
    char *original = lesson->world, *changed = double_spaces(original);
    lesson->world = doubled ? changed : original;
    open_lesson_at_guess(lab, index);
    assert_ptr_equal(flow->lesson->world, doubled ? changed : original);
    for (int i = 0; i < 20 && flow->step < STEP_WATCH; i++) {
        record_screen(out, lab);
        if (flow_open_question(&lab->model))
            guess_wrong(lab);
        else
            flow_next(&lab->model);
    }
    assert_int_equal(flow->step, STEP_WATCH);
    flow_finish(&lab->model);
    pass_all(lab);
    assert_true(flow->ended || flow_open_question(&lab->model));
    record_screen(out, lab);
    model_home(&lab->model);
    lesson->world = original;
    free(changed);
}

static void lessons_look_the_same(void **)
{
    static char shown[2][SCREENS_BYTES];
    for (uint32_t index = 0, count = 1; index < count; index++) {
        char id[64] = "";
        for (int doubled = 0; doubled < 2; doubled++) {
            struct lab *lab = page_open(LANGUAGE_EN, 120, 36);
            count = home_of(&lab->model)->lesson_count;
            text_add(&TEXT(id), home_of(&lab->model)->lessons[index]->id);
            record_lesson(&TEXT(shown[doubled]), lab, index, doubled);
            close_lab(lab);
        }
        assert_true(count >= 18);
        assert_same_screens(id, shown[0], shown[1]);
    }
}

static void record_world(struct text *out, const char *path, const char *script)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 36);
    assert_true(model_open_script(&lab->model, path, script, strlen(script)));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(model_command(&lab->model, "run 200ms"));
    record_screen(out, lab);
    type(lab, "a"); /* The add menu prices its plan from the script. */
    record_screen(out, lab);
    close_lab(lab);
}

static void worlds_look_the_same(void **)
{
    static char shown[2][SCREENS_BYTES];
    glob_t files;
    assert_int_equal(glob(OUTAGE_SOURCE_DIR "/worlds/*.lab", 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        const char *path = files.gl_pathv[i];
        char *script = text_file_read(path, &(size_t){0}, &(struct error){0});
        assert_non_null(script);
        char *doubled = double_spaces(script);
        record_world(&TEXT(shown[0]), path, script);
        record_world(&TEXT(shown[1]), path, doubled);
        assert_same_screens(path, shown[0], shown[1]);
        free(doubled);
        free(script);
    }
    globfree(&files);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(lessons_look_the_same),
                                       cmocka_unit_test(worlds_look_the_same)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
