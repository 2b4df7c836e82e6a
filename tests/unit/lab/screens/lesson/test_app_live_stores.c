/* The live screen of lessons 4 to 6, played by keys: what stands in the picture before the fault,
 * at it and at the end. */
#include "tests/unit/fixtures/lab_fixture.h"

enum { COPY = 3, REFEREES, SLOTS }; /* places on the home screen */

/* In Try, on a screen that has room for all of the picture. */
static struct lab *open_at(enum language language, uint32_t lesson)
{
    struct lab *lab = open_lab(language);
    canvas_release(&lab->canvas);
    assert_true(canvas_init(&lab->canvas, 40, 120));
    lab->model.screen = PLACE_HOME;
    flow_open(&lab->model, lesson_numbered(lab, lesson + 1));
    press(lab, KEY_CODE_ENTER);
    return lab;
}

static void guess(struct lab *lab, const char *words)
{
    while (lab->model.asking != FIELD_GUESS)
        press(lab, KEY_CODE_ENTER);
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_WATCH);
}

/* The clock stands there: then each number is exact. */
static void run_to(struct lab *lab, uint64_t ms)
{
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    while (now_ns(lab) < ms * MS_NS && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    if (drive_moving(&lab->model.drive))
        type(lab, " ");
}

static void to_its_end(struct lab *lab)
{
    if (!drive_moving(&lab->model.drive))
        type(lab, " ");
    pass_all(lab);
    assert_int_equal(lab->model.asking, FIELD_SAW);
}

/* The next question of the lesson. */
static void go_on(struct lab *lab)
{
    uint32_t act = flow_of(&lab->model)->act;
    while (flow_of(&lab->model)->act == act)
        press(lab, KEY_CODE_ENTER);
}

static void what_is_on_the_line_is_in_neither_store(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, COPY);
    assert_shows(lab, "? on the line");
    guess(lab, "100");
    run_to(lab, 30490);
    assert_shows(lab, "said OK to 30,490");
    assert_shows(lab, "has 30,440");
    assert_shows(lab, "50 on the line");
    run_to(lab, 30510);
    assert_shows(lab, "said OK to 30,500");
    assert_shows(lab, "has 30,450");
    assert_shows(lab, "50 never arrive");
    to_its_end(lab);
    assert_shows(lab, "NO POWER");
    assert_shows(lab, "50 never arrive");
    assert_shows(lab, "is the master now");
    assert_shows(lab, "you guessed 100 orders");
    close_lab(lab);
}

static void flushall_crosses_the_line_like_a_write(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, COPY);
    guess(lab, "100");
    to_its_end(lab);
    go_on(lab);
    guess(lab, "a");
    run_to(lab, 25490);
    assert_shows(lab, "has 25,440");
    run_to(lab, 25525);
    assert_shows(lab, "25,500 deleted");
    assert_shows(lab, "FLUSHALL   "); /* on its way */
    assert_hides(lab, "all deleted, too");
    run_to(lab, 25560);
    assert_shows(lab, "FLUSHALL took 50 ms");
    assert_shows(lab, "all deleted, too");
    to_its_end(lab);
    assert_shows(lab, "950 new since");
    assert_shows(lab, "guess: All 25,500");
    close_lab(lab);
}

static void sentinels_wait_before_they_act(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, REFEREES);
    guess(lab, "100");
    run_to(lab, 29000);
    assert_shows(lab, "the master answers");
    assert_shows(lab, "200/s");
    run_to(lab, 33500);
    assert_shows(lab, "dead or slow? they wait");
    assert_shows(lab, "of 5.0 seconds");
    assert_shows(lab, "gets no OK");
    assert_shows(lab, "0 of 200/s");
    to_its_end(lab);
    assert_shows(lab, "made redis-3 the master");
    assert_shows(lab, "0 with an OK");
    assert_shows(lab, "orders failed");
    close_lab(lab);
}

static void an_old_master_goes_on_alone(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_KO, REFEREES);
    guess(lab, "1000");
    to_its_end(lab);
    go_on(lab);
    guess(lab, "300");
    run_to(lab, 35000);
    assert_shows(lab, "레플리카 2대");
    run_to(lab, 50000);
    assert_shows(lab, "여기에는 없음");
    assert_shows(lab, "쓰기를 거절함");
    to_its_end(lab);
    assert_shows(lab, "1,220건에 OK");
    assert_shows(lab, "받은 적 없음");
    assert_shows(lab, "이제 레플리카");
    close_lab(lab);
}

static void one_command_has_one_slot(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, SLOTS);
    type(lab, "4"); /* what is broken in Try is seen there */
    pass(lab, SECOND_NS);
    assert_shows(lab, "dead for");
    type(lab, "91"); /* MSET: what it does is guessed first */
    guess(lab, "a");
    assert_shows(lab, "slot 4440");
    assert_shows(lab, "slot 3747");
    run_to(lab, 20000);
    assert_hides(lab, "refused");
    to_its_end(lab);
    assert_shows(lab, "keys written: MSET is refused across 3 slots");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "2");
    assert_shows(lab, "keys written: all are in one slot");
    assert_shows(lab, "{user:17}:cart");
    close_lab(lab);
}

static void nodes_that_live_refuse_too(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, SLOTS);
    guess(lab, "a");
    to_its_end(lab);
    go_on(lab);
    guess(lab, "400");
    run_to(lab, 29000);
    assert_shows(lab, "answers, no replica");
    run_to(lab, 33000);
    assert_shows(lab, "dead for 2.5 s");
    assert_hides(lab, "refuses too");
    to_its_end(lab);
    assert_shows(lab, "alive, refuses too");
    assert_shows(lab, "0 | 390/s");
    go_on(lab);
    guess(lab, "900");
    run_to(lab, 36400);
    assert_shows(lab, "alive, refuses too");
    to_its_end(lab);
    assert_hides(lab, "refuses too");
    assert_shows(lab, "answers, n2 is dead");
    assert_shows(lab, "requests failed");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_on_the_line_is_in_neither_store),
        cmocka_unit_test(flushall_crosses_the_line_like_a_write),
        cmocka_unit_test(sentinels_wait_before_they_act),
        cmocka_unit_test(an_old_master_goes_on_alone),
        cmocka_unit_test(one_command_has_one_slot),
        cmocka_unit_test(nodes_that_live_refuse_too),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
