/* Lessons 7 and 8 played by keys: what the screen counts before the decisive moment, at it and at
 * the end. */
#include "lab/app/pictures/picture.h"
#include "tests/unit/fixtures/lab_fixture.h"

static struct lab *open_lesson(const char *id)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    lab->model.screen = PLACE_HOME;
    for (uint32_t i = 0; i < lab->model.home.lesson_count; i++) {
        if (strcmp(lab->model.home.lessons[i]->id, id) != 0)
            continue;
        flow_open(&lab->model, i);
        assert_int_equal(lab->model.screen, PLACE_BRIEF);
        return lab;
    }
    fail_msg("there is no lesson %s", id);
    return NULL;
}

/* From wherever it stands to the Watch of a question, with this guess and no argument. */
static void guess(struct lab *lab, uint32_t act, const char *words)
{
    while (flow_of(&lab->model)->act != act || lab->model.asking != FIELD_GUESS) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "a" : "1");
        press(lab, KEY_CODE_ENTER);
        if (flow_of(&lab->model)->step == STEP_WATCH)
            pass_all(lab);
    }
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
}

static void until(struct lab *lab, uint64_t time_ns)
{
    while (now_ns(lab) < time_ns && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    assert_true(now_ns(lab) >= time_ns);
    model_look(&lab->model);
}

/* The large number of a case; -1: it is being counted. */
static int64_t large(struct lab *lab, unsigned side)
{
    static struct stage stage;
    struct tally tally;
    model_look(&lab->model);
    live_stage_take(&stage, &lab->model);
    tally_take(&stage, side, &tally);
    return tally.known ? tally.number : -1;
}

/* --- lesson 7 --------------------------------------------------------------------------------- */

static void a_round_trip_is_seen_first_and_can_be_broken(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("07-handshake");
    until(lab, 1450 * MS_NS);
    assert_shows(lab, "waits");
    assert_shows(lab, "51 ms");
    assert_shows(lab, "GET /");
    assert_hides(lab, "SYN");
    press(lab, KEY_CODE_ENTER);
    type(lab, "1"); /* kill web */
    until(lab, 1950 * MS_NS);
    assert_shows(lab, "DEAD");
    assert_shows(lab, "RST  refused");
    assert_hides(lab, "LOST  0 ");
    close_lab(lab);
}

static void an_answer_takes_two_round_trips(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("07-handshake");
    guess(lab, 0, "100");
    until(lab, 500 * MS_NS);
    assert_int_equal(large(lab, 0), 0);
    assert_shows(lab, "LATENCY  nobody asks");
    until(lab, 1100 * MS_NS);
    assert_in_range(large(lab, 0), 100, 102);
    assert_shows(lab, "milliseconds so far");
    assert_shows(lab, "SYN+ACK  yes");
    pass_all(lab);
    assert_int_equal(large(lab, 0), 200);
    assert_shows(lab, "LOST  0 requests");
    close_lab(lab);
}

static void who_closed_first_remembers_for_a_minute(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("07-handshake");
    guess(lab, 1, "a");
    until(lab, 1150 * MS_NS);
    assert_int_equal(large(lab, 0), -1);
    until(lab, 1400 * MS_NS);
    assert_int_equal(large(lab, 0), 1);
    assert_int_equal(large(lab, 1), 1);
    assert_shows(lab, "60 s left");
    pass_all(lab);
    assert_shows(lab, "50 s left");
    assert_hides(lab, "60 s left");
    assert_shows(lab, "side remembers: THE APP");
    assert_shows(lab, "side remembers: THE SERVER");
    assert_shows(lab, "it was: Whoever closed first");
    close_lab(lab);
}

static void ports_run_out(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("07-handshake");
    guess(lab, 2, "48000");
    until(lab, 11 * SECOND_NS);
    assert_in_range(large(lab, 0), 7900, 8200);
    assert_hides(lab, "ALL TAKEN");
    until(lab, 37 * SECOND_NS);
    assert_int_equal(large(lab, 0), 28232);
    assert_shows(lab, "ALL TAKEN");
    pass_all(lab);
    assert_int_equal(large(lab, 0), 28232);
    assert_shows(lab, "CAPACITY  0 of 800/s");
    close_lab(lab);
}

static void a_server_without_power_says_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("07-handshake");
    guess(lab, 3, "50");
    until(lab, 15 * SECOND_NS);
    assert_int_equal(large(lab, 0), 100);
    assert_int_equal(large(lab, 1), 100);
    until(lab, 21 * SECOND_NS);
    assert_int_equal(large(lab, 0), 0);
    assert_int_equal(large(lab, 1), 100);
    assert_shows(lab, "FIN: closed");
    pass_all(lab);
    assert_int_equal(large(lab, 1), 100);
    assert_shows(lab, "NO POWER");
    close_lab(lab);
}

/* --- lesson 8 --------------------------------------------------------------------------------- */

static void one_connection_is_enough_without_a_header(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("08-keep-alive");
    guess(lab, 0, "a");
    until(lab, 500 * MS_NS);
    assert_int_equal(large(lab, 0), 0);
    until(lab, 2 * SECOND_NS);
    assert_int_equal(large(lab, 0), 1);
    pass_all(lab);
    assert_int_equal(large(lab, 0), 1);
    assert_int_equal(large(lab, 1), 1);
    assert_shows(lab, "100 answers");
    assert_shows(lab, "reused");
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "91 "); /* HTTP/1.0 on the left: there the header decides */
    until(lab, 2 * SECOND_NS);
    assert_true(look_number(&lab->model.twins.looks[0],
                            look_part(&lab->model.twins.looks[0], "visitor"), "connects") > 3);
    assert_shows(lab, "new ones");
    close_lab(lab);
}

static void a_new_connection_each_time_takes_twice_as_long(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("08-keep-alive");
    guess(lab, 1, "150");
    until(lab, 1100 * MS_NS);
    assert_int_equal(large(lab, 0), -1);
    until(lab, 1650 * MS_NS);
    assert_int_equal(large(lab, 0), 200);
    assert_in_range(large(lab, 1), 120, 130); /* the first one connected, too */
    assert_shows(lab, "3 answers");
    assert_shows(lab, "5 answers");
    pass_all(lab);
    assert_int_equal(large(lab, 0), 200);
    assert_int_equal(large(lab, 1), 101);
    close_lab(lab);
}

static void a_request_passes_the_end_of_its_connection(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("08-keep-alive");
    guess(lab, 2, "a");
    until(lab, 2200 * MS_NS);
    assert_int_equal(large(lab, 0), 1);
    assert_shows(lab, "1.01 of 1.95 s"); /* since the answer came */
    assert_shows(lab, "1.06 of 2.00 s"); /* since it left */
    until(lab, 3175 * MS_NS);
    assert_shows(lab, "asks again: GET");
    assert_shows(lab, "closes: FIN");
    assert_hides(lab, "too late");
    pass_all(lab);
    assert_int_equal(large(lab, 0), 0);
    assert_shows(lab, "GET came too late");
    assert_shows(lab, "LOST  1 request");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_round_trip_is_seen_first_and_can_be_broken),
        cmocka_unit_test(an_answer_takes_two_round_trips),
        cmocka_unit_test(who_closed_first_remembers_for_a_minute),
        cmocka_unit_test(ports_run_out),
        cmocka_unit_test(a_server_without_power_says_nothing),
        cmocka_unit_test(one_connection_is_enough_without_a_header),
        cmocka_unit_test(a_new_connection_each_time_takes_twice_as_long),
        cmocka_unit_test(a_request_passes_the_end_of_its_connection),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
