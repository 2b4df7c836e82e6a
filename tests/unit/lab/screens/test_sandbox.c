/* The sandbox's screen: which number it shows of each kind of world, what it explains, and that
 * each size has the whole form. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/view/measure.h"

#define SHOP                                                                                       \
    "seed 1\nmachine u\nmachine a\nmachine r1\nmachine r2\nadd store cache on r1 save=\"\"\n"      \
    "add server web on a calls=cache\n"                                                            \
    "add client users on u to=web op=http rate=100/s arrival=constant connections=50\n"

static void command(struct lab *lab, const char *line)
{
    if (!model_command(&lab->model, line))
        fail_msg("%s: %s", line, lab->model.message);
    pass_all(lab);
}

static void resize(struct lab *lab, int rows, int columns)
{
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
}

static struct lab *open_script(const char *script)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "test.lab", script, strlen(script)));
    model_show(&lab->model, PLACE_WORLD);
    resize(lab, 40, 120);
    return lab;
}

static int64_t figure(const struct lab *lab, const char *name)
{
    return look_figure(&lab->model.look, name)->value.number;
}

/* The large number is of this kind. */
static int64_t large(const struct lab *lab, enum measure_kind kind)
{
    static struct stage stage;
    struct measure measure;
    stage_take(&stage, &lab->model);
    assert_int_equal(measure_choose(&stage), kind);
    measure_take(&stage, 0, kind, &measure);
    return measure.number;
}

/* --- the number ------------------------------------------------------------------------------- */

static void the_number_is_what_the_last_fault_cost(void **state)
{
    (void)state;
    struct lab *lab = open_script(SHOP "set web calls_op=set calls_keys=unique\n");
    command(lab, "run 2005ms");
    int64_t risk = large(lab, MEASURE_RISK);
    assert_int_equal(risk, 201);
    command(lab, "kill cache");
    assert_hides(lab, "nobody asks");
    command(lab, "start cache");
    command(lab, "run 2s");
    assert_int_equal(large(lab, MEASURE_LOST), risk);
    assert_shows(lab, "LOST  201 writes");
    command(lab, "kill web");
    command(lab, "run 2s");
    assert_int_equal(large(lab, MEASURE_FAILED), figure(lab, "users.failed"));
    assert_shows(lab, "CAPACITY  0 of 100/s");
    close_lab(lab);
}

static void people_who_get_no_connection_are_counted(void **state)
{
    (void)state;
    struct lab *lab = open_script(
        "seed 1\nmachine u\nmachine a\nadd server chat on a websocket=yes maxConnections=100\n"
        "add client crowd on u to=chat op=ws connections=300 send=0/s timeout=60s\n");
    command(lab, "run 4s");
    assert_int_equal(large(lab, MEASURE_OUTSIDE), 200);
    assert_shows(lab, "CAPACITY  100 of 300 in");
    assert_shows(lab, "LATENCY  no answer");
    assert_shows(lab, "100 / 100"); /* the limit that it met */
    close_lab(lab);
}

static void a_queue_says_how_many_wait(void **state)
{
    (void)state;
    struct lab *lab = open_script("seed 1\nmachine u\nmachine q\nmachine w\nadd rabbitmq mq on q\n"
                                  "add worker mail on w from=mq work=1ms\n"
                                  "add client orders on u to=mq op=publish rate=100/s\n");
    command(lab, "run 1s");
    assert_hides(lab, "ms, ");
    command(lab, "kill mail");
    command(lab, "run 5s");
    char words[40];
    int64_t waiting = figure(lab, "mq.ready");
    assert_true(waiting > 400);
    assert_int_equal(large(lab, MEASURE_QUEUED), waiting);
    snprintf(words, sizeof words, ", %d wait", (int)waiting);
    assert_shows(lab, words);
    close_lab(lab);
}

static void choose_fault(struct lab *lab, const char *part, const char *key)
{
    select_part(lab, part);
    type(lab, "b");
    type(lab, key);
}

static void a_database_is_broken_by_keys_and_the_screen_says_what_helps(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_file(&lab->model, OUTAGE_SOURCE_DIR "/worlds/shop.lab"));
    resize(lab, 40, 120);
    command(lab, "run 2s");
    assert_hides(lab, "brokers");
    choose_fault(lab, "db", "t");
    choose_fault(lab, "db", "a");
    command(lab, "run 2s");
    assert_shows(lab, "11 sessions of db wait for a lock");
    assert_shows(lab, "all 10 connections of the pool are in use");
    assert_hides(lab, "no free thread");
    command(lab, "kill db");
    command(lab, "run 1s");
    assert_shows(lab, "By hand: promote db-2");
    choose_fault(lab, "db-2", "p");
    command(lab, "run 1s");
    assert_shows(lab, "web still asks db; the primary is db-2");
    command(lab, "set web calls=db-2,db-2");
    command(lab, "run 10s");
    assert_hides(lab, "still asks");
    assert_true(figure(lab, "db-2.commits") > 1000);
    close_lab(lab);
}

static void orders_wait_for_a_broker_without_power(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_file(&lab->model, OUTAGE_SOURCE_DIR "/worlds/orders-log.lab"));
    command(lab, "run 8s");
    command(lab, "power-cut kafka-1");
    command(lab, "run 3s");
    char words[40];
    assert_int_equal(large(lab, MEASURE_WAITING), figure(lab, "orders.in_flight"));
    snprintf(words, sizeof words, "no answer, %d wait", (int)figure(lab, "orders.in_flight"));
    assert_shows(lab, words);
    close_lab(lab);
}

/* --- why -------------------------------------------------------------------------------------- */

/* Each sentence goes when its command was given. */
static void its_advice_helps(void **state)
{
    (void)state;
    struct lab *lab =
        open_script(SHOP "add store copy on r2 replicaof=cache repl-diskless-sync-delay=0\n");
    command(lab, "run 3s");
    assert_shows(lab, "web only reads, so cache has no keys.  To write: set web calls_op=set");
    command(lab, "set web calls_op=set");
    command(lab, "run 1s");
    assert_hides(lab, "only reads");
    command(lab, "add sentinel s1 on u watch=cache down-after-milliseconds=3000");
    command(lab, "add sentinel s2 on a watch=cache down-after-milliseconds=3000");
    command(lab, "add sentinel s3 on r2 watch=cache down-after-milliseconds=3000");
    command(lab, "run 5s");
    command(lab, "kill cache");
    command(lab, "run 2500ms");
    assert_shows(lab, "cache is silent, waiting");
    assert_hides(lab, "does not take over");
    command(lab, "run 4s");
    assert_shows(
        lab,
        "web still asks cache; the master is copy.  To follow the Sentinels: set web via=s1,s2,s3");
    resize(lab, 24, 80);
    assert_shows(lab, "set web via=s1,s2,s3");
    command(lab, "set web via=s1,s2,s3");
    command(lab, "run 3s");
    assert_hides(lab, "still asks");
    assert_int_equal(figure(lab, "users.throughput"), 100);
    close_lab(lab);
}

static void a_replica_is_promoted_by_hand(void **state)
{
    (void)state;
    struct lab *lab =
        open_script(SHOP "add store copy on r2 replicaof=cache repl-diskless-sync-delay=0\n");
    command(lab, "run 1s");
    command(lab, "kill cache");
    assert_shows(lab, "By hand: tell copy REPLICAOF NO ONE");
    command(lab, "tell copy REPLICAOF NO ONE");
    command(lab, "run 1s");
    assert_shows(lab, "To follow it: set web calls=copy");
    command(lab, "set web calls=copy");
    command(lab, "run 3s");
    assert_hides(lab, "still asks");
    assert_int_equal(figure(lab, "users.throughput"), 100);
    close_lab(lab);
}

static void an_empty_machine_is_shown(void **state)
{
    (void)state;
    struct lab *lab = open_script(SHOP);
    assert_shows(lab, "─ r2 ─");
    command(lab, "add store other on r2");
    assert_hides(lab, "empty machine");
    close_lab(lab);
}

/* A box of several does not call them well while one of them is at its limit. */
static void what_is_folded_hides_no_trouble(void **state)
{
    (void)state;
    struct lab *lab = open_script(
        "seed 1\nmachine u\nmachine a\nadd server w1 on a\nadd server w2 on a\n"
        "add server w3 on a\nadd server w4 on a\nadd server w5 on a maxThreads=1 external=1s\n"
        "add balancer lb on u to=w1,w2,w3,w4,w5\n"
        "add client users on u to=lb op=http rate=100/s connections=500\n");
    resize(lab, 24, 80);
    command(lab, "run 2s");
    assert_shows(lab, "1/1 threads");
    assert_hides(lab, "4 all well");
    close_lab(lab);
}

/* --- sizes ------------------------------------------------------------------------------------ */

static int row_of(struct lab *lab, const char *words)
{
    char row[2048];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        if (strstr(row, words))
            return i;
    }
    assert_shows(lab, words);
    return -1;
}

/* One world and twins, well and broken: the vitals keep their row, and each of them is whole. */
static void each_size_has_the_whole_form(void **state)
{
    (void)state;
    struct lab *labs[3];
    for (int i = 0; i < 3; i++) {
        labs[i] = open_script(SHOP);
        command(labs[i], "run 1s");
    }
    command(labs[1], "kill web");
    command(labs[2], "variant a");
    command(labs[2], "variant b kill web");
    for (int i = 0; i < 3; i++)
        command(labs[i], "run 12s");
    static const char *const capacity[] = {"100/s", "CAPACITY  0 of 100/s", "100 | 0/s"};
    for (int rows = 23; rows <= 62; rows += 3)
        for (int columns = 80; columns <= 210; columns += 13) {
            int at = 0;
            for (int i = 0; i < 3; i++) {
                resize(labs[i], rows, columns);
                labs[i]->canvas.ascii = columns % 2 == 0;
                at = i ? at : row_of(labs[i], "CAPACITY");
                assert_int_equal(row_of(labs[i], "CAPACITY"), at);
                assert_shows(labs[i], capacity[i]);
                if (i == 0)
                    continue;
                assert_shows(labs[i], "DEAD");
                assert_shows(labs[i], "1,200 requests");
                if (!labs[i]->canvas.ascii || rows > 30)
                    assert_shows(labs[i], "1,200 failed");
            }
        }
    for (int i = 0; i < 3; i++)
        close_lab(labs[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_number_is_what_the_last_fault_cost),
        cmocka_unit_test(people_who_get_no_connection_are_counted),
        cmocka_unit_test(a_queue_says_how_many_wait),
        cmocka_unit_test(a_database_is_broken_by_keys_and_the_screen_says_what_helps),
        cmocka_unit_test(orders_wait_for_a_broker_without_power),
        cmocka_unit_test(its_advice_helps),
        cmocka_unit_test(a_replica_is_promoted_by_hand),
        cmocka_unit_test(an_empty_machine_is_shown),
        cmocka_unit_test(what_is_folded_hides_no_trouble),
        cmocka_unit_test(each_size_has_the_whole_form),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
