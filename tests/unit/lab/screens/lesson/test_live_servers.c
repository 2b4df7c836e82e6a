/* Lessons 9 to 11 played by keys: what the pictures show is what the metrics count. */
#include "lab/app/pictures/picture.h"
#include "tests/unit/fixtures/lab_fixture.h"

static struct lab *open_lesson(const char *id)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (uint32_t i = 0; i < lab->model.home.lesson_count; i++)
        if (strcmp(lab->model.home.lessons[i]->id, id) == 0)
            flow_open(&lab->model, i);
    assert_true(flow_active(&lab->model));
    return lab;
}

/* From wherever it stands to the open guess of a question. */
static void ask(struct lab *lab, uint32_t act)
{
    while (flow_of(&lab->model)->act != act || lab->model.asking != FIELD_GUESS) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "a" : "1");
        press(lab, KEY_CODE_ENTER);
        if (flow_of(&lab->model)->step == STEP_WATCH)
            pass_all(lab);
    }
}

static void guess(struct lab *lab, uint32_t act, const char *words)
{
    ask(lab, act);
    type(lab, words);
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
}

static void until(struct lab *lab, uint64_t time_ms)
{
    while (now_ns(lab) < time_ms * MS_NS && drive_moving(&lab->model.drive))
        pass(lab, FRAME_NS);
    assert_true(now_ns(lab) >= time_ms * MS_NS);
    model_look(&lab->model);
}

static struct stage *stage_of(struct lab *lab)
{
    static struct stage stage;
    model_look(&lab->model);
    live_stage_take(&stage, &lab->model);
    return &stage;
}

/* The large number of a case; -1: it is being counted. */
static int64_t large(struct lab *lab, unsigned side)
{
    struct tally tally;
    tally_take(stage_of(lab), side, &tally);
    return tally.known ? tally.number : -1;
}

static int64_t metric_of(struct lab *lab, unsigned side, const char *name)
{
    const struct figure *figure = look_figure(stage_of(lab)->looks[side], name);
    assert_non_null(figure);
    assert_true(figure->known);
    return figure->value.number;
}

static int64_t metric(struct lab *lab, const char *name)
{
    return metric_of(lab, 0, name);
}

/* A metric's number, and these words behind it. */
static void assert_counts(struct lab *lab, const char *name, const char *words)
{
    int64_t number = metric(lab, name);
    struct stage *stage = stage_of(lab);
    char both[80];
    snprintf(both, sizeof both, "%s %s", stage_count(stage, number), words);
    assert_shows(lab, both);
}

static int times_shown(struct lab *lab, const char *words)
{
    char row[1024];
    int times = 0;
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        for (const char *at = row; (at = strstr(at, words)) != NULL; at += strlen(words))
            times++;
    }
    return times;
}

static void command(struct lab *lab, const char *line)
{
    assert_true(model_command(&lab->model, line));
    model_look(&lab->model);
}

/* --- lesson 9 --------------------------------------------------------------------------------- */

static void people_come_at_once_and_the_limit_is_not_given_away(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("09-connections");
    until(lab, 1000);
    assert_in_range(lab->model.look.crowd.came, 40, 55);
    assert_shows(lab, " came");
    assert_shows(lab, "? are in");
    assert_hides(lab, "8,192");
    press(lab, KEY_CODE_ENTER);
    type(lab, "1"); /* kill chat */
    until(lab, 2000);
    assert_shows(lab, "DEAD");
    close_lab(lab);
}

static void connections_and_then_the_heap_reach_their_walls(struct lab *lab)
{
    guess(lab, 0, "b");
    until(lab, 24000);
    assert_int_equal(large(lab, 0), metric(lab, "chat.connections"));
    assert_counts(lab, "chat.connections", "of 8,192");
    assert_in_range(metric(lab, "crowd.last_connects"), 995, 1005);
    assert_hides(lab, "FULL");
    until(lab, 45000);
    assert_int_equal(large(lab, 0), 8192);
    assert_shows(lab, "8,192 FULL");
    assert_shows(lab, "0.6 of 3 GiB");
    assert_counts(lab, "crowd.connecting", "wait outside");
    assert_counts(lab, "crowd.gave_up", "gave up");
    assert_int_equal(metric(lab, "crowd.connections") + metric(lab, "crowd.connecting") +
                         metric(lab, "crowd.gave_up"),
                     lab->model.look.crowd.came);
    assert_in_range(metric(lab, "crowd.waits"), 9990 * MS_NS, 10 * SECOND_NS); /* its timeout */
    assert_int_equal(metric(lab, "crowd.last_connects"), 0);
    pass_all(lab);

    guess(lab, 1, "60000");
    until(lab, 30000);
    assert_hides(lab, "OutOfMemoryError");
    pass_all(lab);
    assert_int_equal(large(lab, 0), metric_of(lab, 0, "chat.connections"));
    assert_in_range(large(lab, 0), 43000, 45000);
    assert_int_equal(large(lab, 1), 60000);
    assert_shows(lab, "OutOfMemoryError ─");
    assert_int_equal(times_shown(lab, "FULL"), 1);
    assert_shows(lab, "| 60,000 in");
}

static void threads_fill_and_the_line_grows(struct lab *lab)
{
    ask(lab, 2);
    assert_hides(lab, "0 wait");
    assert_hides(lab, "0 %");
    guess(lab, 2, "c");
    until(lab, 10020);
    assert_int_equal(large(lab, 0), metric(lab, "chat.threads_busy"));
    assert_in_range(large(lab, 0), 50, 150);
    assert_hides(lab, "FULL");
    pass_all(lab);
    assert_int_equal(large(lab, 0), 200);
    assert_shows(lab, "FULL");

    guess(lab, 3, "400");
    until(lab, 15000);
    assert_shows(lab, "4,400/s");
    assert_counts(lab, "chat.queued", "wait");
    assert_in_range(metric(lab, "crowd.due"), 4390, 4410);
    assert_int_equal(large(lab, 0), metric(lab, "crowd.last_latency_p50") / (int64_t)MS_NS);
    assert_shows(lab, "guess 400");
    assert_counts(lab, "crowd.throughput", "of 4,400/s");
    pass_all(lab);
    assert_in_range(large(lab, 0), 850, 1000);
}

static void each_question_has_its_wall(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("09-connections");
    connections_and_then_the_heap_reach_their_walls(lab);
    threads_fill_and_the_line_grows(lab);
    close_lab(lab);
}

/* --- lesson 10 -------------------------------------------------------------------------------- */

static void the_taxi_drives_and_the_phone_is_hidden(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("10-taxi");
    until(lab, 7000);
    assert_int_equal(times_shown(lab, "TAXI"), 1);
    assert_shows(lab, "??────??");
    assert_hides(lab, "ms late");
    close_lab(lab);
}

/* With one phone the metrics are that phone's. */
static void one_phone_shows_what_the_metrics_count(void **state)
{
    (void)state;
    static const char *const modes[] = {"set riders interval=4s", "set riders mode=longpoll",
                                        "set riders mode=ws retry=unlimited"};
    for (size_t i = 0; i < sizeof modes / sizeof *modes; i++) {
        struct lab *lab = open_lesson("10-taxi");
        const struct phone_sight *phone = &lab->model.look.crowd.phone;
        guess(lab, 0, "100");
        command(lab, modes[i]);
        until(lab, 18000);
        int64_t seen = metric(lab, "riders.updates_seen");
        assert_true(seen > 2);
        assert_int_equal(phone->moves - phone->first, metric(lab, "riders.updates"));
        assert_int_equal(__builtin_popcountll(phone->shown) - 1, seen);
        assert_int_equal(phone->shows - phone->first, seen + metric(lab, "riders.updates_missed"));
        assert_int_equal(metric(lab, "riders.updates_missed") > 0, i == 0);
        assert_in_range(phone->late_ns, 25 * MS_NS, metric(lab, "riders.delay_max"));
        close_lab(lab);
    }
}

static void the_phone_is_late_jumps_and_costs_bytes(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("10-taxi");
    guess(lab, 0, "100");
    until(lab, 26000);
    assert_int_equal(times_shown(lab, "TAXI"), 2);
    assert_int_equal(large(lab, 0), metric(lab, "riders.delay_mean") / (int64_t)MS_NS);
    assert_int_equal(metric(lab, "riders.updates_missed"), 0);
    assert_hides(lab, "xx");
    assert_shows(lab, "LOST  0 moves");
    pass_all(lab);

    guess(lab, 1, "a");
    until(lab, 31000);
    assert_shows(lab, "xx────xx");
    assert_shows(lab, "x: a move never shown");
    assert_counts(lab, "riders.updates_missed", "moves");
    assert_shows(lab, "LATENCY  1.5 s if shown");
    assert_in_range(metric(lab, "riders.due"), 320, 345);
    pass_all(lab);
    assert_int_equal(large(lab, 0), 30);

    guess(lab, 2, "c");
    pass_all(lab);
    assert_counts(lab, "riders.requests", "requests");
    assert_shows(lab, "44.3 MB");
    assert_shows(lab, " 1.8 MB");
    assert_int_equal(metric_of(lab, 0, "riders.bytes") / 100000, 443);
    assert_int_equal(large(lab, 0), 25);
    assert_int_equal(large(lab, 1), 1);
    close_lab(lab);
}

/* --- lesson 11 -------------------------------------------------------------------------------- */

static void people_move_when_their_server_dies(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("11-second-server");
    until(lab, 500);
    assert_counts(lab, "a.connections", "people");
    until(lab, 3000);
    press(lab, KEY_CODE_ENTER);
    type(lab, "1"); /* kill a */
    until(lab, 3500);
    assert_in_range(metric(lab, "users.connecting"), 300, 700);
    assert_counts(lab, "users.connecting", "  ");
    until(lab, 6000);
    assert_shows(lab, "2,000 people");
    close_lab(lab);
}

static void half_of_the_room_stays_silent(struct lab *lab)
{
    ask(lab, 0);
    until(lab, 3000);
    assert_int_equal(times_shown(lab, "│???│"), 10);
    assert_hides(lab, "no way");
    guess(lab, 0, "100");
    until(lab, 19000);
    assert_int_equal(large(lab, 0), -1);
    assert_int_equal(times_shown(lab, "│░░░│"), 10);
    pass_all(lab);
    assert_int_equal(large(lab, 0), metric(lab, "users.availability") / (int64_t)PERCENT_ONE);
    assert_int_equal(times_shown(lab, "│hi!│"), 5);
    assert_int_equal(times_shown(lab, "│ x │"), 5);
    assert_shows(lab, "no way");
}

static void all_stay_silent_while_redis_is_dead(struct lab *lab)
{
    guess(lab, 1, "2000");
    until(lab, 30000);
    assert_int_equal(times_shown(lab, "│hi!│"), 10);
    assert_int_equal(large(lab, 0), 0);
    until(lab, 35000);
    assert_int_equal(times_shown(lab, "│ x │"), 10);
    assert_shows(lab, "DEAD");
    assert_int_equal(large(lab, 0), metric(lab, "users.missed"));
    assert_shows(lab, "CAPACITY  0 of ");
    pass_all(lab);
    assert_int_equal(times_shown(lab, "│hi!│"), 10);
    assert_in_range(large(lab, 0), 9000, 11000);
}

static void each_question_has_its_people(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("11-second-server");
    half_of_the_room_stays_silent(lab);
    all_stay_silent_while_redis_is_dead(lab);
    ask(lab, 2);
    assert_int_equal(times_shown(lab, "? people"), 2);
    guess(lab, 2, "1000");
    until(lab, 31000);
    assert_counts(lab, "b.connections", "people");
    until(lab, 38000);
    assert_int_equal(large(lab, 0), 2000);
    pass_all(lab);
    assert_int_equal(large(lab, 0), 0);
    assert_shows(lab, "2,000 people");
    assert_shows(lab, "nobody comes back");
    close_lab(lab);
}

/* A stopped Redis still has the message: it comes when Redis goes on. */
static void a_message_that_may_still_come_is_not_gone(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("11-second-server");
    guess(lab, 1, "2000");
    until(lab, 22000);
    command(lab, "pause hub");
    until(lab, 26000);
    assert_int_equal(times_shown(lab, "│▒▒▒│"), 10);
    close_lab(lab);
}

/* --- other worlds ----------------------------------------------------------------------------- */

static void draw_with(struct lab *lab, const struct picture *picture, char *to, size_t bytes)
{
    canvas_clear(&lab->canvas);
    picture->draw(stage_of(lab), 0, &lab->canvas);
    to[0] = 0;
    for (int i = 0; i < lab->canvas.rows; i++)
        canvas_row(&lab->canvas, i, to + strlen(to), bytes - strlen(to));
}

static void without_their_parts_they_follow_from_the_parts(void **state)
{
    (void)state;
    static char own[16384], by_rule[16384];
    const struct picture *const pictures[] = {&picture_walls, &picture_taxi, &picture_phones,
                                              &picture_people, NULL};
    struct lab *lab = open_lesson("01-plug");
    until(lab, 2000);
    draw_with(lab, &picture_parts, by_rule, sizeof by_rule);
    for (size_t i = 0; pictures[i]; i++) {
        draw_with(lab, pictures[i], own, sizeof own);
        assert_string_equal(own, by_rule);
    }
    close_lab(lab);
}

static void a_third_server_and_a_larger_room_are_drawn(void **state)
{
    (void)state;
    struct lab *lab = open_lesson("11-second-server");
    guess(lab, 0, "100");
    command(lab, "machine chat-3");
    command(lab, "add server c on chat-3 stack=netty websocket=yes");
    command(lab, "set lb to=a,b,c");
    command(lab, "set users room=12");
    command(lab, "restart users");
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    pass_all(lab);
    assert_shows(lab, "server c");
    assert_int_equal(times_shown(lab, "hi!"), 4);
    assert_int_equal(times_shown(lab, "4 got nothing"), 2);
    assert_int_equal(large(lab, 0), 33);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(people_come_at_once_and_the_limit_is_not_given_away),
        cmocka_unit_test(each_question_has_its_wall),
        cmocka_unit_test(the_taxi_drives_and_the_phone_is_hidden),
        cmocka_unit_test(one_phone_shows_what_the_metrics_count),
        cmocka_unit_test(the_phone_is_late_jumps_and_costs_bytes),
        cmocka_unit_test(people_move_when_their_server_dies),
        cmocka_unit_test(each_question_has_its_people),
        cmocka_unit_test(a_message_that_may_still_come_is_not_gone),
        cmocka_unit_test(without_their_parts_they_follow_from_the_parts),
        cmocka_unit_test(a_third_server_and_a_larger_room_are_drawn),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
