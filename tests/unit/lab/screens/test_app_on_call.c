/* On call on the screen: from the phone to the retrospective by keys, and no screen tells the cause
 * before that. */
#include "tests/unit/fixtures/oncall_fixture.h"

#include "lab/screens/on_call/on_call.h"
#include "tests/unit/fixtures/lab_fixture.h"

static const char *const secrets[] = {
    "plug", "stop api-1", "Another list", "Start it again", "variant", "Restart the b", NULL};

/* What the screen shows, at both sizes, as it is and under `?`. */
static void assert_tells_nothing(struct lab *lab)
{
    static const int sizes[2][2] = {{24, 80}, {60, 200}};
    for (int i = 0; i < 4; i++) {
        assert_true(canvas_resize(&lab->canvas, sizes[i % 2][0], sizes[i % 2][1]));
        update_size(&lab->model, sizes[i % 2][0], sizes[i % 2][1]);
        lab->model.overlay = i < 2 ? OVERLAY_NONE : OVERLAY_HELP;
        for (const char *const *secret = secrets; *secret; secret++)
            assert_hides(lab, *secret);
    }
    lab->model.overlay = OVERLAY_NONE;
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    update_size(&lab->model, 24, 80);
}

/* So many seconds of the player's time. */
static void live(struct lab *lab, unsigned seconds)
{
    for (unsigned i = 0; i < 10 * seconds && on_call_moves(&lab->model); i++) {
        on_call_time(&lab->model, SECOND_NS / 10);
        while (on_call_work(&lab->model))
            ;
    }
}

static void line_type(struct lab *lab, const char *words)
{
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
}

static struct lab *answered(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    if (!on_call_open(&lab->model, night_folder))
        fail_msg("%s", lab->model.message);
    assert_shows(lab, "All is quiet so far.");
    assert_tells_nothing(lab);
    live(lab, 10);
    assert_shows(lab, "Your phone rings.");
    assert_shows(lab, "errors-high");
    assert_tells_nothing(lab);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_CALL);
    return lab;
}

static void a_night_by_keys(void **state)
{
    (void)state;
    struct lab *lab = answered();
    line_type(lab, "tell lb-1 show stat");
    live(lab, 10);
    assert_shows(lab, "DOWN");
    assert_tells_nothing(lab);
    line_type(lab, "set lb-1 to=api-2");
    assert_shows(lab, "Which graph will be back to normal");
    type(lab, "1"); /* one key, without Enter */
    live(lab, 1);
    assert_hides(lab, "Which graph");
    line_type(lab, "wait");
    live(lab, 30);
    assert_shows(lab, "errors-high is over");
    line_type(lab, "bed");
    live(lab, 60);
    assert_int_equal(lab->model.screen, PLACE_RETRO);
    assert_tells_nothing(lab);
    line_type(lab, "its server was DOWN");
    line_type(lab, "");
    assert_tells_nothing(lab);
    line_type(lab, "");
    live(lab, 10);
    assert_shows(lab, "Start it again");
    assert_shows(lab, "Your way m");
    assert_hides(lab, "A plug."); /* one sentence and one table come first */
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "A plug.");
    assert_true(canvas_resize(&lab->canvas, 40, 120)); /* a large screen has the true picture */
    assert_shows(lab, "How it really was");
    assert_shows(lab, "DEAD");
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    type(lab, "1");
    assert_shows(lab, "How many requests will fail this time?");
    line_type(lab, "20");
    live(lab, 10);
    assert_shows(lab, "Your phone rings.");
    close_lab(lab);
}

static void a_pause_covers_all_but_the_notes(void **state)
{
    (void)state;
    struct lab *lab = answered();
    uint64_t at_ns;
    line_type(lab, "# errors, no slow answers");
    assert_shows(lab, "disk-host-2");
    type(lab, " "); /* on an empty line a key */
    at_ns = oncall_now(on_call_of(&lab->model)->oncall);
    live(lab, 5);
    assert_true(at_ns == oncall_now(on_call_of(&lab->model)->oncall));
    assert_hides(lab, "disk-host-2");
    assert_shows(lab, "# errors, no slow answers");
    type(lab, " ");
    assert_shows(lab, "disk-host-2");
    type(lab, "print x ?"); /* in a line letters */
    assert_string_equal(lab->model.field.text, "print x ?");
    close_lab(lab);
}

/* The vitals are the graphs' numbers, and the picture knows a wire only once `show` printed it. */
static void the_screen_knows_only_what_was_told(void **state)
{
    (void)state;
    struct lab *lab = answered();
    struct oncall_graph graphs[ONCALL_GRAPHS];
    char lost[60] = "";
    struct text text = TEXT(lost);
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    update_size(&lab->model, 40, 120);
    assert_true(oncall_graphs(on_call_of(&lab->model)->oncall, graphs) > 0 && graphs[0].number > 0);
    text_add(&text, "LOST  ");
    oncall_figure_add(&text, &graphs[0], graphs[0].number);
    assert_shows(lab, lost);
    assert_shows(lab, "not looked at");
    assert_hides(lab, "api-1");
    line_type(lab, "show lb-1");
    live(lab, 10);
    assert_shows(lab, "─ api-1 ");
    assert_hides(lab, "api-2"); /* it runs, and is in no list */
    assert_hides(lab, "DEAD");
    for (int i = 0; i < lab->canvas.rows * lab->canvas.columns; i++) /* nobody knows who is well */
        assert_int_not_equal(lab->canvas.cells[i].style, STYLE_SAFE);
    close_lab(lab);
}

static void leaving_is_asked_once(void **state)
{
    (void)state;
    struct lab *lab = answered();
    type(lab, "half a line");
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(lab->model.field.used, 0);
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(lab->model.screen, PLACE_CALL);
    assert_shows(lab, "Esc again leaves");
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(lab->model.screen, PLACE_CALLS);
    assert_null(on_call_of(&lab->model)->oncall);
    close_lab(lab);
}

static void the_list_has_sentences_only(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "c");
    assert_shows(lab, "Pages fail to load and show an error.");
    assert_hides(lab, "Slack");
    press(lab, KEY_CODE_DOWN);
    press(lab, KEY_CODE_ESCAPE);
    assert_int_equal(lab->model.screen, PLACE_HOME);
    close_lab(lab);
}

static void two_digits_choose_an_incident(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "c11");
    assert_int_equal(oncall_incident(on_call_of(&lab->model)->oncall)->number, 11);
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "1");
    assert_int_equal(lab->model.screen, PLACE_CALLS);
    on_call_time(&lab->model, 2 * SECOND_NS); /* no second digit */
    assert_int_equal(oncall_incident(on_call_of(&lab->model)->oncall)->number, 1);
    close_lab(lab);
}

static void escape_ends_the_three_questions(void **state)
{
    (void)state;
    struct lab *lab = answered();
    line_type(lab, "#");
    assert_shows(lab, "Enter next");
    assert_shows(lab, "Esc stop");
    press(lab, KEY_CODE_ESCAPE);
    line_type(lab, "help add");
    assert_shows(lab, "PgDn scroll");
    assert_non_null(strstr(lab->model.answer, "It acts after: 3 min"));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_night_by_keys),
        cmocka_unit_test(a_pause_covers_all_but_the_notes),
        cmocka_unit_test(the_screen_knows_only_what_was_told),
        cmocka_unit_test(two_digits_choose_an_incident),
        cmocka_unit_test(escape_ends_the_three_questions),
        cmocka_unit_test(leaving_is_asked_once),
        cmocka_unit_test(the_list_has_sentences_only),
    };
    return cmocka_run_group_tests(tests, night_setup, night_teardown);
}
