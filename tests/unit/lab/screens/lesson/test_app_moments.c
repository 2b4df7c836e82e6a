/* What a lesson's screens say while the clock stands: each number against the world itself, in
 * which the fault is carried out. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/health.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/app/twins.h"

#define SLICES 12 /* of work, between two stops */

/* A lesson's Watch, with any guesses: the clock is on its way to the fault. */
static struct lab *watch(const char *id, int rows, int columns)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    uint32_t lesson = 0;
    while (strcmp(lab->model.home.lessons[lesson]->id + strlen("01-"), id) != 0)
        lesson++;
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
    flow_open(&lab->model, lesson);
    type(lab, " ");
    for (int i = 0; i < 20 && flow_of(&lab->model)->step < STEP_WATCH; i++) {
        if (lab->model.asking == FIELD_GUESS)
            type(lab, flow_question(&lab->model)->form == QUESTION_CHOICE ? "b" : "1");
        press(lab, KEY_CODE_ENTER);
    }
    assert_int_equal(flow_of(&lab->model)->step, STEP_WATCH);
    return lab;
}

/* Some work, not up to the end of a frame; then Space stops the clock. */
static void stop_soon(struct lab *lab)
{
    for (int i = 0; i < SLICES && drive_moving(&lab->model.drive); i++) {
        drive_time(&lab->model, FRAME_NS);
        drive_work(&lab->model);
    }
    if (drive_moving(&lab->model.drive))
        type(lab, " ");
}

static int64_t number_at(const char *at)
{
    int64_t number = 0;
    for (; (*at >= '0' && *at <= '9') || *at == ','; at++)
        number = *at == ',' ? number : number * 10 + (*at - '0');
    return number;
}

/* In a picture: in front of the words, or behind them and their bar; 0 without one. */
static int64_t number_beside(struct lab *lab, const char *words, uint32_t n)
{
    char row[1024];
    view_render(&lab->model, &lab->canvas);
    for (int i = 0; i < lab->canvas.rows; i++) {
        canvas_row(&lab->canvas, i, row, sizeof row);
        for (const char *at = row; (at = strstr(at, words)) != NULL; at += strlen(words)) {
            const char *from = at;
            if (n-- > 0)
                continue;
            while (from > row && strchr("0123456789,", from[-1]))
                from--;
            if (from == at)
                from += strcspn(from, "0123456789");
            return number_at(from);
        }
    }
    return -1;
}

/* What the fault would take now: it is carried out in a copy of the world. */
static int64_t taken_by(struct lab *lab, uint32_t variant, const char *const *fault)
{
    struct error error;
    struct value lost = {0};
    struct session *copy =
        session_copy(lab->model.session, variant, &(struct session_options){0}, &error);
    assert_non_null(copy);
    for (; *fault; fault++)
        if (!session_line(copy, *fault, &error))
            fail_msg("%s", *fault);
    assert_true(session_figure(copy, "orders.acked_lost", &lost));
    session_close(copy);
    return lost.number;
}

#define UNDER_WAY 3 /* OKs that come after the fault: nobody has got them yet */
#define BACK      "run until orders.unreachable == 0 max 1min"

static void what_would_be_lost_is_what_the_fault_takes(void **state)
{
    (void)state;
    static const struct {
        const char *lesson;
        const char *places[2][3]; /* of A, of B: where that is which the fault takes */
        const char *faults[2][6];
    } rows[] = {
        {"plug", {{" orders  "}}, {{"power-cut redis-1", "power-on redis-1", BACK}}},
        {"save-point",
         {{"memory only"}, {"memory only"}},
         {{"power-cut redis-1", "power-on redis-1", BACK},
          {"power-cut redis-1", "power-on redis-1", BACK}}},
        {"log",
         {{"Redis memory", "kernel cache"}, {"Redis memory"}},
         {{"power-cut redis-1", "power-on redis-1", BACK}, {"kill cache", "start cache", BACK}}},
        {"copy",
         {{" on the line"}},
         {{"cut redis-1 redis-2", "power-cut redis-1", "run 100ms", "tell copy REPLICAOF NO ONE",
           "set orders to=copy"}}},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = watch(rows[i].lesson, 40, 120);
        int looked = 0;
        int64_t most = 0;
        while (now_ns(lab) + 2 * SECOND_NS < flow_of(&lab->model)->script.fault_ns) {
            stop_soon(lab);
            for (uint32_t side = 0; side < 2 && rows[i].faults[side][0]; side++) {
                int64_t said = 0, taken = taken_by(lab, side, rows[i].faults[side]);
                for (const char *const *place = rows[i].places[side]; *place; place++) {
                    int64_t there = number_beside(lab, *place, side);
                    assert_true(there >= 0);
                    said += there;
                }
                if (taken < said || taken > said + UNDER_WAY)
                    fail_msg("%s at %llu ms: %lld, and the fault takes %lld", rows[i].lesson,
                             (unsigned long long)(now_ns(lab) / MS_NS), (long long)said,
                             (long long)taken);
                most = taken > most ? taken : most;
                looked++;
            }
            drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns - SECOND_NS);
        }
        assert_true(looked > 4 && most > 0);
        close_lab(lab);
    }
}

/* Event by event through the fault and the start: what is lost stands there from the fault on. */
static void nobody_reads_a_zero_while_the_store_loads(void **state)
{
    (void)state;
    struct lab *lab = watch("log", 40, 120);
    drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns - SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "LOST  0 orders");
    for (int i = 0; i < 4; i++) { /* the fault; it starts; B is through, A is through */
        press(lab, KEY_CODE_RIGHT);
        pass_all(lab);
        assert_shows(lab, "LOST  3,941 | 1,480");
        assert_int_equal(number_beside(lab, "Redis memory", 0), 1480);
        assert_int_equal(number_beside(lab, "kernel cache", 0), 2461);
        assert_int_equal(number_beside(lab, "Redis memory", 1), 1480);
    }
    assert_shows(lab, "left, cache: ready to answer");
    close_lab(lab);
}

/* Far away, close, and behind it; and no "x1" while a minute goes by in a few seconds. */
static void the_head_says_how_far_the_fault_is_and_how_fast_it_comes(void **state)
{
    (void)state;
    struct lab *lab = watch("save-point", 24, 80);
    while (now_ns(lab) < 28 * SECOND_NS) {
        drive_time(&lab->model, FRAME_NS);
        drive_work(&lab->model);
    }
    assert_shows(lab, "power cut at 100.5 s");
    assert_shows(lab, "00:27.6   x10"); /* as it was drawn last */
    type(lab, " ");
    assert_shows(lab, "paused  00:28.");
    assert_hides(lab, "x10");
    type(lab, " ");
    drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns - SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "paused  01:39.5");
    assert_hides(lab, " ago");
    drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns + 2 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "2.0 s ago");
    close_lab(lab);
}

/* Stops and jumps leave no sample that is longer than the others: the load is 1,000 a second. */
static void a_stop_makes_no_peak(void **state)
{
    (void)state;
    struct lab *lab = watch("log", 24, 80);
    for (int i = 0; now_ns(lab) < 29 * SECOND_NS; i++) {
        stop_soon(lab);
        if (i % 2)
            press(lab, KEY_CODE_RIGHT); /* the next event */
        stop_soon(lab);
        drive_rush(&lab->model, flow_of(&lab->model)->script.fault_ns - SECOND_NS);
    }
    const struct look *look = &lab->model.look;
    struct track track;
    int64_t most = 0, value;
    unsigned row = 0;
    const struct part *cache = look_part(look, "cache");
    while (strcmp(catalog[cache->kind]->over_time[row].metric, "total_commands_processed") != 0)
        row++;
    assert_true(track_of(look, cache, row, &track));
    for (uint32_t i = 0; i < track.chart->count; i++)
        if (track_at(&track, i, &value) && value > most)
            most = value;
    assert_in_range(most, 1000, 1200);
    close_lab(lab);
}

/* Each write waits for an fsync that takes longer than the app does. */
static void an_outage_does_not_look_calm(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_file(&lab->model, OUTAGE_SOURCE_DIR "/lessons/03-log/world.lab"));
    assert_true(model_command(&lab->model, "set redis-1 fsync=1600ms"));
    assert_true(model_command(&lab->model, "run 3s"));
    pass_all(lab);
    const struct part *orders = look_part(&lab->model.look, "orders");
    assert_int_equal(health_of(&lab->model.look, orders), HEALTH_WELL);
    assert_shows(lab, "│ 1,000/s");
    assert_hides(lab, "of 1,000/s");
    assert_true(model_command(&lab->model, "set cache appendfsync=always"));
    assert_true(model_command(&lab->model, "run 5s"));
    pass_all(lab);
    orders = look_part(&lab->model.look, "orders");
    assert_int_equal(health_of(&lab->model.look, orders), HEALTH_DARK);
    assert_hides(lab, "│ 1,000/s");
    assert_shows(lab, "of 1,000/s");
    close_lab(lab);
}

/* Each OK waits for its fsync, so the cut takes only writes without one; a goal about losses has no
 * number before the store is back. */
static void no_loss_is_told_where_nobody_lost_a_write(void **state)
{
    (void)state;
    static const char script[] =
        "machine redis-1\nmachine app-1\nadd store cache on redis-1 "
        "appendonly=yes appendfsync=%s\nadd client orders on app-1 to=cache "
        "op=set rate=1000/s\nat 5300ms power-cut redis-1\n"
        "at 7s power-on redis-1\n";
    for (int always = 0; always < 2; always++) {
        char words[sizeof script + 20];
        struct lab *lab = open_lab(LANGUAGE_EN);
        snprintf(words, sizeof words, script, always ? "always" : "everysec");
        assert_true(model_open_script(&lab->model, "x.lab", words, strlen(words)));
        model_show(&lab->model, PLACE_WORLD);
        assert_true(model_command(&lab->model, "run 9s"));
        pass_all(lab);
        assert_shows(lab, "ready to answer");
        assert_int_equal(!shows(lab, "got an OK and are gone"), always);
        assert_int_equal(!shows(lab, "writes lost"), always);
        close_lab(lab);
    }
    struct lab *lab = watch("plug", 24, 80);
    flow_step(&lab->model, STEP_VARY);
    drive_rush(&lab->model, 43 * SECOND_NS);
    pass_all(lab);
    assert_shows(lab, "now counting");
    pass_all(lab);
    close_lab(lab);
}

/* Of three clusters the goal speaks of the worst. */
static void a_goal_says_what_the_worst_variant_has(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    static const char script[] = "machine a\nmachine b\nadd store s on a\n"
                                 "add client c on b to=s rate=100/s arrival=constant\n"
                                 "variant one\nvariant two at 1s kill s\nvariant three\n";
    struct value found;
    struct error error;
    bool held;
    assert_true(model_open_script(&lab->model, "x.lab", script, strlen(script)));
    assert_true(model_command(&lab->model, "run 2s"));
    pass_all(lab);
    assert_true(session_holds(lab->model.session, "c.availability >= 10%", &held, &found, &error));
    assert_true(held && found.number < 60 * (int64_t)PERCENT_ONE);
    assert_true(session_holds(lab->model.session, "c.refused <= 1000", &held, &found, &error));
    assert_true(held && found.number > 50);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_would_be_lost_is_what_the_fault_takes),
        cmocka_unit_test(nobody_reads_a_zero_while_the_store_loads),
        cmocka_unit_test(the_head_says_how_far_the_fault_is_and_how_fast_it_comes),
        cmocka_unit_test(a_stop_makes_no_peak),
        cmocka_unit_test(an_outage_does_not_look_calm),
        cmocka_unit_test(no_loss_is_told_where_nobody_lost_a_write),
        cmocka_unit_test(a_goal_says_what_the_worst_variant_has),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
