/* The live screen of lessons 12 to 14, played by keys: each picture's numbers are those of the
 * world's metrics, and nothing is given away before a guess. */
#include "tests/unit/fixtures/live_fixture.h"

#include "lab/app/pictures/picture.h"

enum { SPOF = 12, QUEUE, ALARM };

/* So many rows have both. */
static int rows_with(struct lab *lab, const char *one, const char *other)
{
    char row[1024];
    int count = 0;
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        count += strstr(row, one) && strstr(row, other);
    }
    return count;
}

/* --- lesson 12 -------------------------------------------------------------------------------- */

static void parts_go_in_turn(struct lab *lab)
{
    guess(lab, "14");
    run_to(lab, 25000);
    assert_int_equal(rows_with(lab, "chat-1  █", "off now"), 1);
    assert_hides(lab, "gets no OK");
    run_to(lab, 100000);
    assert_int_equal(metric(lab, "users.throughput"), 0);
    assert_shows(lab, "no cache");
    assert_int_equal(rows_with(lab, "cache   xxx", "off now"), 1);
    assert_int_equal(rows_with(lab, "chat-2  █", "answers"), 1);
    run_to(lab, 130000);
    assert_shows(lab, "takes everything down so far");
    to_its_end(lab);
    assert_shows(lab, "take everything down: lb, cache");
    assert_int_equal(rows_with(lab, "xxx", "nothing"), metric(lab, "spof.count"));
    assert_shows(lab, "you were right");
}

static void checks_fail_fast_or_slowly(struct lab *lab)
{
    guess(lab, "28");
    run_to(lab, 23000);
    assert_counts(lab, "│ ", metric(lab, "killed:lb.checks_failed"), " of 3 checks fail");
    assert_shows(lab, "refused at once");
    assert_int_equal(metric(lab, "unplugged:lb.checks_failed"), 0);
    assert_shows(lab, "no answer, ");
    run_to(lab, 29000);
    assert_counts(lab, "│ ", metric(lab, "unplugged:lb.checks_failed"), " of 3 checks fail");
    assert_shows(lab, "taken out");
    assert_shows(lab, "LATENCY  ?"); /* it answers the next question */
    to_its_end(lab);
    assert_hides(lab, "still in");
}

static void requests_wait_for_a_dead_machine(struct lab *lab)
{
    to_question(lab);
    pass_all(lab);
    assert_shows(lab, "LATENCY  ?");
    guess(lab, "50");
    run_to(lab, 21300);
    assert_int_equal(metric(lab, "unplugged:lb.redispatched"), 0);
    assert_shows(lab, "one for ");
    assert_shows(lab, "still waiting");
    run_to(lab, 23000);
    assert_counts(lab, "│ ", metric(lab, "killed:lb.redispatched"), " sent on");
    assert_counts(lab, "│ ", metric(lab, "unplugged:lb.redispatched"), " sent on");
    to_its_end(lab);
    assert_int_equal(flow_of(&lab->model)->counted[2].number,
                     metric(lab, "unplugged:users.latency_max") / (int64_t)MS_NS);
}

static void what_takes_everything_down(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, SPOF);
    parts_go_in_turn(lab);
    checks_fail_fast_or_slowly(lab);
    requests_wait_for_a_dead_machine(lab);
    close_lab(lab);
}

/* --- lesson 13 -------------------------------------------------------------------------------- */

static void orders_are_in_memory_or_on_the_disk(struct lab *lab)
{
    run_to(lab, 20000);
    assert_shows(lab, "on the disk: ?");
    assert_hides(lab, "in memory");
    assert_counts(lab, "oldest: ", seconds(lab, "mail.oldest"), " s");
    assert_in_range(seconds(lab, "mail.oldest"), 9, 10);
    guess(lab, "200");
    run_to(lab, 28000);
    assert_counts(lab, "", metric(lab, "plain:mq.at_risk_kill"), " in memory");
    assert_counts(lab, "", metric(lab, "confirmed:mq.ready"), " in the queue");
    run_to(lab, 35000);
    assert_shows(lab, "starts again");
    assert_shows(lab, "counting");
    to_its_end(lab);
    assert_counts(lab, "", metric(lab, "plain:orders.acked_lost"), " are gone");
}

static void mails_go_out_again(struct lab *lab)
{
    to_question(lab);
    pass_all(lab);
    assert_shows(lab, "two: ?");
    assert_shows(lab, "sends mails");
    guess(lab, "10");
    run_to(lab, 50000);
    assert_counts(lab, "", metric(lab, "mq.ready") + metric(lab, "mq.unacked"), " in the queue");
    assert_shows(lab, "all again");
    assert_shows(lab, "two mails");
    /* The order is as old as before the restart. */
    assert_in_range(seconds(lab, "mail.oldest"), 47, 48);
    to_its_end(lab);
    assert_int_equal(flow_of(&lab->model)->counted[1].number, metric(lab, "orders.done_twice"));
    assert_hides(lab, "none yet");
}

static void a_reader_takes_over_late(struct lab *lab)
{
    guess(lab, "10");
    run_to(lab, 65000);
    assert_shows(lab, "Kafka: 3 partitions");
    assert_shows(lab, "has time to spare");
    assert_shows(lab, " of 45 s");
    assert_int_equal(rows_with(lab, "oldest: 34 s", "│"), 1);
    assert_int_equal(seconds(lab, "mail-2.oldest"), 34);
    to_its_end(lab);
    assert_shows(lab, "Kafka: 6 partitions");
    assert_shows(lab, "until mail-2 took over");
    assert_counts(lab, " ", metric(lab, "mail-2.lag"), " wait");
    assert_in_range(seconds(lab, "mail-2.takeover"), 43, 48);
    assert_true(metric(lab, "mail-2.lag") < 3 * metric(lab, "mail-2.lag.peak") / 4);
}

static void the_queue_between(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, QUEUE);
    orders_are_in_memory_or_on_the_disk(lab);
    mails_go_out_again(lab);
    a_reader_takes_over_late(lab);
    close_lab(lab);
}

/* --- lesson 14 -------------------------------------------------------------------------------- */

static void four_waits_add_up(struct lab *lab)
{
    guess(lab, "45");
    run_to(lab, 183000);
    assert_shows(lab, "silent");
    assert_int_equal(rows_with(lab, "for: ", " 30 s"), 1);
    assert_int_equal(rows_with(lab, "group_wait", "▒"), 1);
    to_its_end(lab);
    assert_shows(lab, " RINGS ");
    assert_int_equal(rows_with(lab, "a scrape to fail", " 11 s"), 1);
    assert_int_equal(rows_with(lab, "its rule check", " 7 s"), 1);
    assert_int_equal(rows_with(lab, "group_wait", " 30 s"), 1);
    assert_int_equal(seconds(lab, "world.dark"), 11 + 7 + 30 + 30);
}

static void a_dead_machine_is_resolved(struct lab *lab)
{
    to_question(lab);
    pass_all(lab);
    assert_shows(lab, "next: ?");
    guess(lab, "a");
    run_to(lab, 110000);
    assert_counts(lab, "last value: ", metric(lab, "full.value") / 1000, "");
    run_to(lab, 160000);
    assert_shows(lab, "has no value");
    assert_hides(lab, "RESOLVED");
    to_its_end(lab);
    assert_shows(lab, "█ RESOLVED █");
    assert_shows(lab, "NO POWER");
}

static void threads_are_full_first(struct lab *lab)
{
    to_question(lab);
    assert_int_equal(rows_with(lab, "threads ", "???"), 1);
    guess(lab, "a");
    run_to(lab, 60000);
    assert_counts(lab, " ", metric(lab, "shop.threads_busy"), " of 50");
    assert_hides(lab, "FULL");
    run_to(lab, 84000);
    assert_counts(lab, " ", metric(lab, "shop.queued"), " of 200");
    assert_counts(lab, " ", metric(lab, "shop-1.cpu") / (int64_t)PERCENT_ONE, " %");
    assert_int_equal(rows_with(lab, "threads ", "FULL at"), 1);
    assert_int_equal(rows_with(lab, "queue ", "FULL at"), 0);
    to_its_end(lab);
    assert_int_equal(rows_with(lab, "queue ", "FULL at"), 1);
    assert_int_equal(rows_with(lab, "errors ", " s on"), 1);
    assert_shows(lab, "threads: full before all others");
}

static void when_the_phone_rings(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, ALARM);
    four_waits_add_up(lab);
    a_dead_machine_is_resolved(lab);
    threads_are_full_first(lab);
    close_lab(lab);
}

static void the_phone_is_hidden_while_people_try(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_KO, ALARM);
    assert_shows(lab, "조용함");
    type(lab, "1");
    run_to(lab, 100000);
    assert_true(lab->model.look.waits.alert.view.pages > 0);
    assert_shows(lab, "얼마나 기다릴까?");
    assert_hides(lab, "울립니다");
    assert_hides(lab, "조용함");
    assert_hides(lab, "호출");
    close_lab(lab);
}

/* --- other worlds ----------------------------------------------------------------------------- */

static bool draws_by_rule(struct stage *stage, const struct picture *picture, int rows, int columns)
{
    struct canvas own, by_rule;
    char one[1024], other[1024];
    bool same = true;
    assert_true(canvas_init(&own, rows, columns) && canvas_init(&by_rule, rows, columns));
    stage->used = 0;
    picture->draw(stage, 0, &own);
    picture_parts.draw(stage, 0, &by_rule);
    for (int row = 0; row < rows; row++) {
        canvas_row(&own, row, one, sizeof one);
        canvas_row(&by_rule, row, other, sizeof other);
        same = same && strcmp(one, other) == 0;
    }
    canvas_release(&own);
    canvas_release(&by_rule);
    return same;
}

/* Each picture in each lesson's world, at any size: its own where its parts are, else by rule. */
static void without_its_parts_a_picture_follows_the_rule(void **state)
{
    (void)state;
    static struct stage stage;
    static const struct {
        const struct picture *picture;
        unsigned worlds; /* a bit for each that has its parts, from SPOF on */
    } rows[] = {{&picture_checks, 1},  {&picture_orders, 2}, {&picture_mails, 2},
                {&picture_readers, 0}, {&picture_waits, 4},  {&picture_resolved, 4},
                {&picture_lanes, 5}};
    for (uint32_t lesson = SPOF; lesson <= ALARM; lesson++) {
        struct lab *lab = open_at(LANGUAGE_KO, lesson);
        run_to(lab, 3000);
        live_stage_take(&stage, &lab->model);
        for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
            bool has_parts = rows[i].worlds >> (lesson - SPOF) & 1;
            assert_int_equal(draws_by_rule(&stage, rows[i].picture, 10, 118), !has_parts);
            for (int size = 1; size < 12; size++)
                assert_true(draws_by_rule(&stage, rows[i].picture, size, size * size) || has_parts);
        }
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_takes_everything_down), cmocka_unit_test(the_queue_between),
        cmocka_unit_test(when_the_phone_rings),
        cmocka_unit_test(the_phone_is_hidden_while_people_try),
        cmocka_unit_test(without_its_parts_a_picture_follows_the_rule)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
