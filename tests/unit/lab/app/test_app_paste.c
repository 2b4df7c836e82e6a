/*
 * Tests that pasted text is never treated as keypresses. It becomes commands at the prompt and text
 * in a field, and is ignored elsewhere.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/input/paste.h"

static void forward_key(void *user, const struct key *key)
{
    update_key(user, key);
}

/* Pastes as a terminal does, with line endings sent like Enter. */
static void paste(struct lab *lab, const char *text)
{
    struct keys keys = {.count = 0};
    keys_feed(&keys, "\033[200~", 6, forward_key, &lab->model);
    keys_feed(&keys, text, strlen(text), forward_key, &lab->model);
    keys_feed(&keys, "\033[201~", 6, forward_key, &lab->model);
    while (paste_run_line(&lab->model))
        continue;
}

/* Lets the pasted commands run, as the program's event loop would. */
static void run_pasted_lines(struct lab *lab)
{
    for (pass_all(lab); paste_of(&lab->model)->used; pass_all(lab))
        while (paste_run_line(&lab->model))
            continue;
}

static void a_paste_outside_a_field_is_ignored(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    static const char message[] = "Hi, quick question\rL sg12\rrm -r important\r\033[Bq";
    paste(lab, message);
    assert_int_equal(lab->model.screen, PLACE_HOME);
    assert_false(lab->model.quit);
    assert_int_equal(lab->model.language, LANGUAGE_EN);
    assert_int_equal(home_of(&lab->model)->cursor, path_make_step(PATH_TOUR, 0));
    open_sandbox(lab);
    paste(lab, message);
    assert_int_equal(lab->model.screen, PLACE_WORLD);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    assert_shows(lab, "press : first");
    type(lab, "?");
    paste(lab, message);
    assert_int_equal(lab->model.overlay, OVERLAY_HELP);
    close_lab(lab);
}

static void a_paste_at_the_prompt_runs_as_commands(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, ":");
    paste(lab, "run 2s\r\n\r\nkill cache\r\nrun 1s\r\npower-cut redis");
    run_pasted_lines(lab);
    assert_int_equal(now_ns(lab), 3 * SECOND_NS); /* Each line waited for the previous run. */
    assert_false(look_part(&lab->model.look, "cache")->up);
    assert_int_equal(lab->model.asking, FIELD_COMMAND);
    assert_string_equal(lab->model.field.text, "power-cut redis"); /* It had no line ending. */
    type(lab, "-1");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(lab->model.last_command, "power-cut redis-1");
    close_lab(lab);
}

static void a_rejected_line_stops_the_following_lines(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, ":");
    paste(lab, "kill nobody\rkill cache\r");
    assert_string_equal(lab->model.field.text, "kill nobody");
    assert_shows(lab, "`nobody`");
    assert_true(look_part(&lab->model.look, "cache")->up);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, ":");
    paste(lab, "run 1h\rkill cache\r"); /* A keypress cancels the remaining lines. */
    type(lab, " ");
    run_pasted_lines(lab);
    assert_true(look_part(&lab->model.look, "cache")->up);
    close_lab(lab);
}

static void an_overlong_line_is_reported_and_not_executed(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    char line[FIELD_BYTES + 100];
    memset(line, 'x', sizeof line);
    memcpy(line, "kill cache ", 11);
    line[sizeof line - 2] = '\r';
    line[sizeof line - 1] = 0;
    open_sandbox(lab);
    type(lab, ":");
    paste(lab, line);
    assert_shows(lab, "The pasted text is too long");
    assert_true(look_part(&lab->model.look, "cache")->up);
    close_lab(lab);
}

static void a_paste_into_a_field_is_text(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "/");
    assert_int_equal(lab->model.asking, FIELD_SEARCH);
    paste(lab, "time\twait\r");
    assert_int_equal(lab->model.asking, FIELD_SEARCH);
    assert_string_equal(lab->model.field.text, "time wait ");
    close_lab(lab);
}

static void a_paste_that_overflows_a_field_is_reported(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    char text[2 * FIELD_BYTES] = "";
    memset(text, 'x', sizeof text - 1);
    type(lab, "/");
    paste(lab, text);
    assert_int_equal(lab->model.field.used, FIELD_BYTES - 1);
    assert_non_null(strstr(lab->model.message, "The pasted text is too long"));
    close_lab(lab);
}

static void a_paste_past_the_limit_runs_nothing(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    static char text[PASTE_BYTES + 2];
    strcpy(text, "kill cache");
    memset(text + strlen(text), '\r', sizeof text - 1 - strlen(text));
    open_sandbox(lab);
    type(lab, ":");
    paste(lab, text);
    assert_shows(lab, "exceeds 16 KiB and was ignored");
    assert_true(look_part(&lab->model.look, "cache")->up);
    close_lab(lab);
}

static void no_line_runs_after_quit(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    open_sandbox(lab);
    type(lab, ":");
    paste(lab, "quit\rkill cache\r");
    assert_int_equal(lab->model.screen, PLACE_HOME);
    assert_int_equal(lab->model.asking, FIELD_NONE);
    assert_int_equal(paste_of(&lab->model)->used, 0);
    close_lab(lab);
}

static unsigned layouts;

static void count_layout(void *user, const struct key *key)
{
    layouts += update_needs_layout(user, key);
    update_key(user, key);
}

static void typed_text_needs_no_rendering(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    static const char burst[] = ":kill cachj\177e\033[200~ and more\033[201~", scroll[] = "?jk";
    struct keys keys = {.count = 0};
    open_sandbox(lab);
    keys_feed(&keys, burst, sizeof burst - 1, count_layout, &lab->model);
    assert_string_equal(lab->model.field.text, "kill cache and more");
    assert_int_equal(layouts, 0);
    count_layout(&lab->model, &(struct key){.code = KEY_CODE_ESCAPE});
    keys_feed(&keys, scroll, sizeof scroll - 1, count_layout, &lab->model);
    assert_int_equal(layouts, 3); /* Esc, j and k need it, but ? does not. */
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_paste_outside_a_field_is_ignored),
        cmocka_unit_test(a_paste_at_the_prompt_runs_as_commands),
        cmocka_unit_test(a_rejected_line_stops_the_following_lines),
        cmocka_unit_test(an_overlong_line_is_reported_and_not_executed),
        cmocka_unit_test(a_paste_into_a_field_is_text),
        cmocka_unit_test(a_paste_that_overflows_a_field_is_reported),
        cmocka_unit_test(a_paste_past_the_limit_runs_nothing),
        cmocka_unit_test(no_line_runs_after_quit),
        cmocka_unit_test(typed_text_needs_no_rendering),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
