/* The mouse on a terminal: the reports are those that a real one sends. */
#include <stdio.h>
#include <string.h>

#include "tests/term/screen_fixture.h"

#define LESSON(name) OUTAGE_SOURCE_DIR "/lessons/" name

static void leave(struct vt *vt)
{
    vt_send(vt, "\003");
    assert_int_equal(vt_stop(vt), 130);
}

static void at_home_a_click_chooses_and_a_second_one_opens(void **state)
{
    (void)state;
    struct vt *vt = lab_open("en", NULL, NULL);
    vt_click_on(vt, "Where is my taxi");
    vt_wait_for(vt, ">10 Where is my taxi");
    vt_wheel(vt, -15);
    vt_wait_for(vt, "> 3 The log and fsync");
    vt_click_on(vt, "The log and fsync");
    vt_wait_for(vt, "3 The log and fsync   brief");
    vt_send(vt, "q");
    vt_wait_for(vt, "? help   q quit");
    vt_click_on(vt, "? help");
    vt_wait_for(vt, "Shift+drag selects text");
    vt_click(vt, 10, 10);
    vt_click_on(vt, "q quit");
    vt_wait_for_screen(vt, false);
    assert_int_equal(vt_stop(vt), 0);
}

static void the_plug_is_pulled_and_no_click_types_a_digit(void **state)
{
    (void)state;
    struct vt *vt = lab_open("ko", NULL, NULL);
    vt_click_on(vt, "전원 뽑기");
    vt_wait_for(vt, "예측  >");
    vt_send(vt, "\033");
    vt_wait_for(vt, "프로세스 죽이기");
    vt_send(vt, ":ab");
    vt_wait_for(vt, ": ab");
    vt_click_on(vt, "프로세스 죽이기");
    vt_send(vt, "c");
    vt_wait_for(vt, ": abc");
    vt_click_on(vt, "Esc ");
    vt_click_on(vt, "프로세스 죽이기");
    vt_wait_for(vt, "죽음");
    leave(vt);
}

static void in_a_world_parts_actions_and_settings_are_clicked(void **state)
{
    (void)state;
    struct vt *vt = lab_open("en", "one-redis", NULL);
    vt_click_on(vt, "orders ─");
    vt_wait_for(vt, "> orders");
    vt_click_on(vt, "cache ─");
    vt_wait_for(vt, "> cache");
    vt_click_on(vt, "kill the process");
    vt_wait_for(vt, "DEAD");
    vt_click_on(vt, "> cache"); /* on its box, not on its name */
    vt_click_on(vt, "appendfsync");
    vt_wait_for(vt, "when the log is forced");
    vt_click_on(vt, "appendfsync");
    vt_wait_for(vt, ": set cache.appendfsync=");
    leave(vt);
}

/* In Watch an action first closes the open line, as its label says. */
static void actions_of_watch_and_vary_are_clicked(void **state)
{
    (void)state;
    struct vt *vt = lab_open_at("en", LESSON("01-plug"), "The plug", "340000\r\r", "Esc 1", NULL);
    vt_click_on(vt, "Esc 1");
    vt_wait_for_none(vt, "Esc 1");
    vt_send(vt, "9\r");
    vt_wait_for(vt, "Esc 1");
    vt_send(vt, "\r]");
    vt_click_on(vt, "1 set cache appendonly=yes");
    vt_wait_for(vt, "not yet");
    vt_send(vt, " ");
    vt_wait_for_none(vt, "not yet");
    leave(vt);
}

static void a_choice_is_clicked_and_locked(void **state)
{
    (void)state;
    struct vt *vt = lab_open("en", LESSON("06-slots"), NULL);
    vt_click_on(vt, "skip to guess");
    vt_wait_for(vt, "Enter lock");
    vt_click_on(vt, "b  ");
    vt_wait_for(vt, "> b");
    vt_click_on(vt, "b  ");
    vt_wait_for_none(vt, "Enter lock");
    leave(vt);
}

static void a_part_is_marked(void **state)
{
    (void)state;
    struct vt *vt = lab_open("en", LESSON("12-spof"), NULL);
    vt_click_on(vt, "skip to guess");
    vt_wait_for(vt, "Enter lock");
    vt_click_on(vt, "lb");
    vt_wait_for(vt, "guess  lb");
    leave(vt);
}

/* The row is not the first; a second click leads to `then`. */
static void click_twice(const char *keys, const char *row, const char *then)
{
    struct vt *vt = lab_open("en", NULL, NULL);
    vt_send(vt, keys);
    vt_wait_for(vt, "Esc ");
    vt_click_on(vt, row);
    vt_rest(vt);
    assert_false(vt_has(vt, then));
    vt_click_on(vt, row);
    vt_wait_for(vt, then);
    leave(vt);
}

static void rows_of_the_lists_are_clicked(void **state)
{
    (void)state;
    click_twice("s", "2  ", "LATENCY");
    click_twice("c", "Nobody can log in", "00:");
    click_twice("g", "B  ", "next person");
    click_twice("/fsync\r", "store appendfsync", "any key");
}

static void without_the_mouse_the_terminal_keeps_it(void **state)
{
    (void)state;
    const char *arguments[] = {"--lang", "en", "--no-mouse", NULL};
    struct vt *vt = vt_start(OUTAGE_PROGRAM, &(struct vt_options){.arguments = arguments});
    vt_click_on(vt, "q quit");
    vt_send(vt, "?");
    vt_wait_for(vt, "any key closes");
    assert_false(vt_has(vt, "Shift+drag"));
    quit_by(vt, "qq");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(at_home_a_click_chooses_and_a_second_one_opens),
        cmocka_unit_test(the_plug_is_pulled_and_no_click_types_a_digit),
        cmocka_unit_test(in_a_world_parts_actions_and_settings_are_clicked),
        cmocka_unit_test(actions_of_watch_and_vary_are_clicked),
        cmocka_unit_test(a_choice_is_clicked_and_locked),
        cmocka_unit_test(a_part_is_marked),
        cmocka_unit_test(rows_of_the_lists_are_clicked),
        cmocka_unit_test(without_the_mouse_the_terminal_keeps_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
