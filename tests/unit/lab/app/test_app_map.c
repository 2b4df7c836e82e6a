/* The map of a world that runs: what is chosen, what is named, and what stays where it was. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/drive.h"
#include "lab/app/health.h"

static struct lab *open_script(const char *script)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "test.lab", script, strlen(script)));
    model_show(&lab->model, PLACE_WORLD);
    return lab;
}

static void command(struct lab *lab, const char *line)
{
    if (!model_command(&lab->model, line))
        fail_msg("%s: %s", line, lab->model.message);
    pass_all(lab);
}

static void assert_chosen(struct lab *lab, const char *name)
{
    assert_string_equal(lab->model.selected, name);
}

/* Which row of the screen shows the words; -1 none. */
static int row_of(struct lab *lab, const char *words)
{
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        if (strstr(row, words))
            return i;
    }
    return -1;
}

static const char two_web[] = "seed 1\nmachine u\nmachine e\nmachine a\nmachine b\n"
                              "add server web-1 on a\nadd server web-2 on b\n"
                              "add balancer lb on e to=web-1,web-2\n"
                              "add client users on u to=lb op=http rate=100/s\n";

static void tab_goes_to_what_is_not_well(void **state)
{
    (void)state;
    struct lab *lab = open_script(two_web);
    assert_chosen(lab, "web-1");
    press(lab, KEY_CODE_TAB); /* all is well: the next part in the map's reading order */
    assert_chosen(lab, "web-2");
    press(lab, KEY_CODE_TAB);
    assert_chosen(lab, "users");
    command(lab, "run 1s");
    command(lab, "kill web-1");
    command(lab, "pause lb");
    press(lab, KEY_CODE_TAB);
    assert_chosen(lab, "lb");
    press(lab, KEY_CODE_TAB);
    assert_chosen(lab, "web-1");
    press(lab, KEY_CODE_TAB);
    assert_chosen(lab, "lb");
    assert_shows(lab, "STOPPED");
    assert_shows(lab, "DEAD");
    assert_shows(lab, "let it go on"); /* the panel is about it */
    close_lab(lab);
}

static void up_and_down_reach_all(void **state)
{
    (void)state;
    struct lab *lab = open_script(two_web);
    bool seen[LOOK_PARTS] = {false};
    uint32_t count = lab->model.look.part_count;
    for (uint32_t i = 0; i < count; i++) {
        press(lab, KEY_CODE_DOWN);
        seen[look_part(&lab->model.look, lab->model.selected) - lab->model.look.parts] = true;
    }
    for (uint32_t i = 0; i < count; i++)
        assert_true(seen[i]);
    assert_chosen(lab, "web-1");
    press(lab, KEY_CODE_UP);
    press(lab, KEY_CODE_DOWN);
    assert_chosen(lab, "web-1");
    close_lab(lab);
}

/* Of a machine that is chosen all that it carries is marked: its power is theirs. */
static void a_machine_marks_what_it_carries(void **state)
{
    (void)state;
    struct lab *lab = open_script("seed 1\nmachine u\nmachine m\nadd server one on m\n"
                                  "add server two on m\nadd balancer lb on u to=one,two\n"
                                  "add client users on u to=lb op=http rate=10/s\n");
    snprintf(lab->model.selected, sizeof lab->model.selected, "m");
    assert_shows(lab, "> one");
    assert_shows(lab, "> two");
    assert_hides(lab, "> lb");
    command(lab, "power-cut m");
    assert_true(row_of(lab, "> one") < row_of(lab, "> two"));
    assert_shows(lab, "NO POWER");
    assert_shows(lab, "m selected");
    close_lab(lab);
}

static void what_a_guess_is_about_is_not_on_the_map(void **state)
{
    (void)state;
    static const char *const hidden[] = {"web-1.connections", NULL};
    struct lab *lab = open_script(two_web);
    command(lab, "set web-1 maxThreads=1");
    command(lab, "set web-1 service=1s");
    command(lab, "run 8s");
    assert_shows(lab, "web-1 has no free thread");
    assert_shows(lab, "102 connections");
    session_hide(lab->model.session, hidden);
    model_look(&lab->model);
    assert_shows(lab, "after your guess");
    assert_hides(lab, "102 connections");
    assert_hides(lab, "web-1 has no free thread"); /* it would tell which wall was met */
    close_lab(lab);
}

/* The dead master stands above the copy that took its place. */
static void a_promoted_copy_stays_where_it_was(void **state)
{
    (void)state;
    struct lab *lab = open_script("seed 5\nmachine app\nmachine r1\nmachine r2\nmachine r3\n"
                                  "add store red on r1 repl-diskless-sync-delay=0\n"
                                  "add store blue on r2 replicaof=red repl-diskless-sync-delay=0\n"
                                  "add sentinel s1 on r1 watch=red down-after-milliseconds=1000\n"
                                  "add sentinel s2 on r2 watch=red down-after-milliseconds=1000\n"
                                  "add sentinel s3 on r3 watch=red down-after-milliseconds=1000\n"
                                  "add client orders on app via=s3,s2,s1 op=set rate=50/s\n");
    command(lab, "run 12s");
    int red = row_of(lab, " red "), blue = row_of(lab, " blue ");
    assert_shows(lab, "s1..3 master red");
    assert_true(red >= 0 && red < blue);
    command(lab, "kill red");
    command(lab, "run 10s");
    assert_shows(lab, "s1..3 master blue");
    assert_shows(lab, "red: killed, 10.0 s ago");
    assert_int_equal(row_of(lab, "> red "), red);
    assert_int_equal(row_of(lab, "─ blue "), blue);
    close_lab(lab);
}

/* What is sent to a dead balancer's address comes to the one that stands in. */
static void the_line_goes_to_who_stands_in(void **state)
{
    (void)state;
    struct lab *lab = open_script("seed 1\nmachine u\nmachine e\nmachine f\nmachine a\n"
                                  "add server web on a\nadd balancer lb-2 on f to=web\n"
                                  "add balancer lb on e to=web standby=lb-2\n"
                                  "add client users on u to=lb op=http rate=100/s\n");
    command(lab, "run 2s");
    assert_true(row_of(lab, "─ lb ") < row_of(lab, "─ lb-2 "));
    command(lab, "power-cut e");
    command(lab, "run 8s");
    int row = row_of(lab, "─ lb-2 ") + 1;
    char words[1024];
    canvas_row(&lab->canvas, row, words, sizeof words);
    assert_non_null(strstr(words, ">│"));
    close_lab(lab);
}

/* People who talk on two servers with nothing between them: half of what they say arrives.  A store
 * that only hands messages on has no bar of writes. */
static void a_crowd_has_a_bar_of_what_arrived(void **state)
{
    (void)state;
    struct lab *lab =
        open_script("seed 1\nmachine u\nmachine e\nmachine a\nmachine b\nmachine r\n"
                    "add server chat-1 on a stack=netty websocket=yes\n"
                    "add server chat-2 on b stack=netty websocket=yes\n"
                    "add balancer lb on e to=chat-1,chat-2\n"
                    "add store hub on r save=\"\"\n"
                    "add client people on u to=lb op=ws connections=20 room=10 send=0/s\n");
    command(lab, "run 1s");
    assert_int_equal(row_of(lab, "arrived"), -1);
    assert_int_equal(row_of(lab, "on disk"), -1);
    command(lab, "set people send=1/s");
    command(lab, "run 10s");
    command(lab, "set people send=0/s");
    command(lab, "run 1s");
    assert_shows(lab, "1,000 arrived   1,000 never arrived");
    assert_shows(lab, "LOST  1,000 messages");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crowd_has_a_bar_of_what_arrived),
        cmocka_unit_test(tab_goes_to_what_is_not_well),
        cmocka_unit_test(up_and_down_reach_all),
        cmocka_unit_test(a_machine_marks_what_it_carries),
        cmocka_unit_test(what_a_guess_is_about_is_not_on_the_map),
        cmocka_unit_test(a_promoted_copy_stays_where_it_was),
        cmocka_unit_test(the_line_goes_to_who_stands_in),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
