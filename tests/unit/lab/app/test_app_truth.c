/* Whenever the clock stands, what the screen says is true: people read it aloud then. */
#include "tests/unit/fixtures/lab_fixture.h"

/* --- through a lesson by keys ----------------------------------------------------------------- */

static struct lab *open_lesson(const char *number, enum language language)
{
    struct lab *lab = open_lab(language);
    type(lab, number);
    press(lab, KEY_CODE_ENTER);
    assert_non_null(flow_of(&lab->model)->lesson);
    pass(lab, SECOND_NS);
    return lab;
}

static void resize(struct lab *lab, int rows, int columns)
{
    canvas_release(&lab->canvas);
    assert_true(canvas_init(&lab->canvas, rows, columns));
    lab->model.rows = rows;
    lab->model.columns = columns;
    lab->model.redraw = true;
}

/* Each question is asked until Watch. */
static void guess(struct lab *lab, const char *words)
{
    if (flow_of(&lab->model)->step == STEP_BRIEF)
        type(lab, "3");
    assert_int_equal(lab->model.asking, FIELD_GUESS);
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
    if (lab->model.asking == FIELD_SKIP)
        press(lab, KEY_CODE_ENTER);
}

static void watch_to_its_end(struct lab *lab)
{
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    pass_all(lab); /* it plays by itself */
    assert_int_equal(lab->model.asking, FIELD_SAW);
}

/* --- a person is quicker than a line of the file ---------------------------------------------- */

static void the_lesson_goes_on_after_what_it_told_to_do(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("13", LANGUAGE_EN);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_TRY);
    assert_true(model_command(&lab->model, "stop mail")); /* which the file does at 10 s */
    uint64_t stopped_ns = now_ns(lab);
    while (now_ns(lab) < 11 * SECOND_NS && drive_moving(&lab->model.drive))
        pass(lab, SECOND_NS);
    assert_true(lab->model.drive.playing);
    assert_shows(lab, "stop mail was due and changed nothing: mail is not running.");
    pass_all(lab);
    assert_true(now_ns(lab) > 30 * SECOND_NS);
    char waiting[40]; /* 200 a second since the worker was stopped */
    struct text text = TEXT(waiting);
    const struct part *queue = look_part(&lab->model.look, "mq");
    int64_t ready = look_number(&lab->model.look, queue, "ready");
    assert_in_range(ready, 199 * (now_ns(lab) - stopped_ns) / SECOND_NS, 6100);
    text_clear(&text);
    text_add_grouped(&text, (uint64_t)ready);
    text_add(&text, " in the queue");
    assert_shows(lab, waiting);
    close_lab(lab);
}

/* What a person does before it is due, and what the file does then. */
static void no_fault_by_hand_ends_a_run(void **state)
{
    (void)state;
    static const char *const rows[][2] = {{"kill cache", "kill cache"},
                                          {"kill cache", "stop cache"},
                                          {"kill cache", "pause cache"},
                                          {"power-cut redis-1", "kill cache"},
                                          {"power-cut redis-1", "power-cut redis-1"},
                                          {"power-cut redis-1", "start cache"},
                                          {"power-cut redis-1", "restart cache"},
                                          {"print cache.keys", "start cache"},
                                          {"print cache.keys", "power-on redis-1"},
                                          {"pause cache", "pause cache"},
                                          {"kill cache", "resume cache"},
                                          {"destroy redis-1", "power-cut redis-1"},
                                          {"remove orders", "set orders rate=1/s"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = open_lab(LANGUAGE_KO);
        char script[600];
        snprintf(script, sizeof script,
                 "machine app-1\nmachine redis-1\nadd store cache on redis-1\n"
                 "add client orders on app-1 to=cache rate=10/s\nat 3s %s\n",
                 rows[i][1]);
        assert_true(model_open_script(&lab->model, "test", script, strlen(script)));
        lab->model.screen = PLACE_WORLD;
        type(lab, " ");
        pass(lab, SECOND_NS);
        assert_true(model_command(&lab->model, rows[i][0]));
        pass(lab, 4 * SECOND_NS);
        bool changed = strncmp(rows[i][0], "print", 5) != 0;
        assert_int_equal(now_ns(lab) > 4 * SECOND_NS, changed); /* the file's own mistake ends it */
        assert_int_equal(lab->model.drive.playing, changed);
        close_lab(lab);
    }
}

/* --- what a dead machine has ------------------------------------------------------------------ */

static struct lab *open_world(const char *script)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    resize(lab, 40, 120);
    assert_true(model_open_script(&lab->model, "test", script, strlen(script)));
    lab->model.screen = PLACE_WORLD;
    type(lab, " ");
    return lab;
}

static void what_only_copies_have_is_not_on_a_disk(void **state)
{
    (void)state;
    struct lab *lab =
        open_world("machine app-1\nmachine redis-1\nmachine redis-2\nmachine redis-3\n"
                   "add store cache on redis-1 save=\"\"\n"
                   "add store copy1 on redis-2 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add store copy2 on redis-3 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add client users on app-1 to=cache rate=100/s arrival=constant\n"
                   "at 8.005s power-cut redis-1\nat 12s power-on redis-1\n");
    pass(lab, 7500 * MS_NS);
    assert_shows(lab, " safe");
    pass(lab, 2 * SECOND_NS);
    type(lab, " ");
    assert_shows(lab, "801 only in a replica");
    assert_hides(lab, "801 on disk");
    type(lab, " ");
    pass(lab, 6 * SECOND_NS); /* it came back empty, and its copies followed it */
    type(lab, " ");
    assert_shows(lab, "LOST  801 writes");
    assert_shows(lab, "801 lost");
    assert_shows(lab, "copy1 still has 801 keys that cache lost");
    drive_rush(&lab->model, 20 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "copy1 threw away 801 keys to match the empty cache");
    close_lab(lab);
}

static void an_age_is_said_as_exactly_as_it_is_known(void **state)
{
    (void)state;
    static const struct {
        uint64_t age_s;
        const char *words;
    } rows[] = {{9, "9.0 s ago"}, {78, "78.0 s ago"}, {119, "119 s ago"}, {780, "13 min ago"}};
    struct lab *lab = open_world("machine app-1\nmachine redis-1\nadd store cache on redis-1\n"
                                 "add client users on app-1 to=cache rate=1/s\n"
                                 "add client batch on app-1 to=cache rate=1/s\n"
                                 "at 2s power-cut redis-1\n");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        drive_rush(&lab->model, (2 + rows[i].age_s) * SECOND_NS + 50 * MS_NS);
        pass_all(lab);
        char words[60];
        snprintf(words, sizeof words, "lost power, %s", rows[i].words);
        assert_shows(lab, words);
    }
    close_lab(lab);
}

/* A copy that took over is not answered for by the master that it left, which has no power. */
static void nobody_without_power_answers_for_writes(void **state)
{
    (void)state;
    struct lab *lab =
        open_world("machine app-1\nmachine redis-1\nmachine redis-2\nadd store cache on redis-1\n"
                   "add store copy on redis-2 replicaof=cache repl-diskless-sync-delay=0\n"
                   "add client users on app-1 to=cache rate=100/s\n"
                   "at 5s power-cut redis-1\nat 6s tell copy REPLICAOF NO ONE\n");
    pass(lab, 8 * SECOND_NS);
    type(lab, " ");
    assert_shows(lab, "users still asks cache; the master is copy.");
    close_lab(lab);
}

/* --- the lesson's own run answers its question ------------------------------------------------ */

static void what_a_person_tries_does_not_judge_the_guess(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("10", LANGUAGE_EN);
    guess(lab, "525");
    pass(lab, SECOND_NS);
    type(lab, "1"); /* set riders mode=longpoll */
    watch_to_its_end(lab);
    assert_shows(lab, "25");
    press(lab, KEY_CODE_ENTER); /* on to the explanation */
    assert_shows(lab, "Now the lesson's own run, without your change.");
    pass_all(lab);
    assert_int_equal(flow_of(&lab->model)->step, STEP_EXPLAIN);
    assert_shows(lab, "counted  523 ms");
    assert_shows(lab, "25 ms, with your set riders mode=longpoll");
    assert_shows(lab, "Your guess was off by 2 ms");
    resize(lab, 40, 120);
    assert_shows(lab, "Two polls out of three brought nothing new.");
    const struct part *riders = look_part(&lab->model.look, "riders");
    assert_true(look_number(&lab->model.look, riders, "requests") > 59000); /* its world, too */
    close_lab(lab);
}

/* --- of which world a number is ----------------------------------------------------------------
 */

/* To the act with this number, from 0. */
static void to_act(struct lab *lab, uint32_t act)
{
    for (int i = 0; i < 60 && flow_of(&lab->model)->act < act; i++) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "b" : "1");
        press(lab, KEY_CODE_ENTER);
        pass_all(lab);
    }
    assert_int_equal(flow_of(&lab->model)->act, act);
}

static void an_explanation_shows_the_world_that_it_is_about(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("7", LANGUAGE_EN);
    resize(lab, 40, 120);
    type(lab, "3");
    to_act(lab, 3); /* A is killed, B has no power: how many connections does the app see in B? */
    guess(lab, "0");
    watch_to_its_end(lab);
    assert_shows(lab, "only its process dies ───"); /* whose pictures they are */
    assert_shows(lab, "the server's power goes ───");
    assert_shows(lab, "right, web-1: lost power");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "only its process dies ───"); /* and whose numbers */
    assert_shows(lab, "the server's power goes ───");
    assert_shows(lab, "counted  100 connections");
    close_lab(lab);
}

static void what_is_set_up_is_what_this_step_runs(void **state)
{
    (void)state;
    static const struct {
        const char *lesson;
        uint32_t act;
        const char *part, *parameter, *words;
    } rows[] = {{"8", 1, "visitor", "count", "set visitor.count=100"},
                {"8", 1, "visitor", "keepalive", "set visitor.keepalive=no"},
                {"10", 1, "riders", "interval", "set riders.interval=10s"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = open_lesson(rows[i].lesson, LANGUAGE_EN);
        resize(lab, 40, 120);
        type(lab, "3");
        to_act(lab, rows[i].act);
        guess(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "b" : "1");
        pass(lab, SECOND_NS);
        /* A lesson's own picture has no part to choose. */
        snprintf(lab->model.selected, sizeof lab->model.selected, "%s", rows[i].part);
        type(lab, "i");
        assert_int_equal(lab->model.screen, PLACE_PART);
        for (int at = parameter_find(catalog[KIND_CLIENT], rows[i].parameter); at > 0; at--)
            press(lab, KEY_CODE_DOWN);
        press(lab, KEY_CODE_ENTER); /* as it is now */
        assert_shows(lab, rows[i].words);
        close_lab(lab);
    }
}

/* The server closed while the request was under way: both are in the picture. */
static void a_request_that_meets_the_close_shows_it(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("8", LANGUAGE_EN);
    resize(lab, 40, 120);
    type(lab, "3");
    to_act(lab, 2);
    guess(lab, "c");
    watch_to_its_end(lab);
    assert_shows(lab, "closes: FIN");
    assert_shows(lab, "asks again: GET");
    assert_shows(lab, "GET came too late");
    press(lab, KEY_CODE_ENTER);
    type(lab, "l"); /* its packets */
    assert_shows(lab, "1 FIN ");
    assert_shows(lab, "2 GET / ");
    assert_shows(lab, "4 RST ");
    close_lab(lab);
}

/* --- work that was done before ---------------------------------------------------------------- */

static void mails_that_go_out_again_are_work(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("13", LANGUAGE_EN);
    resize(lab, 40, 120);
    type(lab, "3");
    to_act(lab, 1);
    guess(lab, "0");
    /* The broker was killed at 25.5 s, and is back. */
    while (now_ns(lab) < 45 * SECOND_NS && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    type(lab, " ");
    assert_shows(lab, "200 mails/s");
    assert_shows(lab, "all again");
    close_lab(lab);
}

/* --- red is bad ------------------------------------------------------------------------------- */

/* The style in which a part's name stands on its frame. */
static enum style style_of(struct lab *lab, const char *name)
{
    const struct canvas *canvas = &lab->canvas;
    view_render(&lab->model, &lab->canvas);
    for (int i = 2 * canvas->columns; i + 3 < canvas->rows * canvas->columns; i++) {
        const struct cell *cell = &canvas->cells[i];
        bool framed = strcmp(cell[0].bytes, "─") == 0 || strcmp(cell[0].bytes, ">") == 0;
        if (framed && cell[1].bytes[0] == ' ' && strcmp(cell[2].bytes, name) == 0 &&
            cell[3].bytes[0] == ' ')
            return cell[2].style;
    }
    fail_msg("no frame of %s", name);
    return STYLE_PLAIN;
}

static void a_healthy_part_with_nothing_to_do_is_not_red(void **state)
{
    (void)state;
    struct lab *lab = /* a restarts, then b: everybody is at a in the end */
        open_world("machine users-1\nmachine edge-1\nmachine chat-1\nmachine chat-2\n"
                   "add server a on chat-1 stack=netty websocket=yes\n"
                   "add server b on chat-2 stack=netty websocket=yes\n"
                   "add balancer lb on edge-1 to=a,b\n"
                   "add client users on users-1 to=lb op=ws connections=2000 connect_rate=1000/s "
                   "room=10 send=0/s retry=unlimited retry_delay=1s\n"
                   "at 30.5s restart a after 2s\nat 40.5s restart b after 2s\n");
    resize(lab, 60, 120); /* room for both */
    drive_rush(&lab->model, 41 * SECOND_NS);
    pass_all(lab);
    assert_int_not_equal(style_of(lab, "a"), STYLE_GONE);
    assert_int_equal(style_of(lab, "b"), STYLE_GONE); /* while it is down */
    drive_rush(&lab->model, 50 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "2,000 connect");
    assert_int_not_equal(style_of(lab, "b"), STYLE_GONE); /* it is back, and nobody is there */
    close_lab(lab);
}

/* --- keys that say why nothing moves ---------------------------------------------------------- */

static void a_brief_says_why_its_clock_stands(void **state)
{
    (void)state;
    static const char *const lessons[] = {"9", "10", "12"}; /* what they are about begins soon */
    for (size_t i = 0; i < sizeof lessons / sizeof *lessons; i++) {
        struct lab *lab = open_lesson(lessons[i], LANGUAGE_EN);
        pass_all(lab);
        for (const char *key = " >."; *key; key++) {
            lab->model.message[0] = 0;
            type(lab, (char[]){*key, 0});
            pass(lab, SECOND_NS);
            assert_shows(lab, "From here on your guess comes first. Enter goes on.");
        }
        close_lab(lab);
    }
}

static void digits_are_not_typed_into_a_question_that_nobody_opened(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("10", LANGUAGE_EN);
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    type(lab, " ");
    pass(lab, SECOND_NS);
    assert_shows(lab, "From here on your guess comes first.");
    type(lab, "93"); /* start over, pause the process */
    assert_string_equal(lab->model.last_command, "pause loc");
    press(lab, KEY_CODE_ENTER);
    assert_string_equal(flow_of(&lab->model)->guesses[0][0].field.text, "");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_lesson_goes_on_after_what_it_told_to_do),
        cmocka_unit_test(no_fault_by_hand_ends_a_run),
        cmocka_unit_test(what_only_copies_have_is_not_on_a_disk),
        cmocka_unit_test(an_age_is_said_as_exactly_as_it_is_known),
        cmocka_unit_test(nobody_without_power_answers_for_writes),
        cmocka_unit_test(what_a_person_tries_does_not_judge_the_guess),
        cmocka_unit_test(an_explanation_shows_the_world_that_it_is_about),
        cmocka_unit_test(what_is_set_up_is_what_this_step_runs),
        cmocka_unit_test(mails_that_go_out_again_are_work),
        cmocka_unit_test(a_healthy_part_with_nothing_to_do_is_not_red),
        cmocka_unit_test(a_brief_says_why_its_clock_stands),
        cmocka_unit_test(digits_are_not_typed_into_a_question_that_nobody_opened),
        cmocka_unit_test(a_request_that_meets_the_close_shows_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
