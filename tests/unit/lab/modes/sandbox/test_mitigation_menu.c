/* Tests the Mitigations tab, what the picture and `m` show of a mitigation, and the fault menu. */
/* Tier: ci, building, slow. */
#include "tests/unit/fixtures/menu_fixture.h"

#include "lab/app/snapshot/snapshot.h"
#include "lab/world_edit/catalog/catalog.h"
#include "lab/tools/limit/screen/bottleneck_rounds.h"
#include "lab/session/input_history.h"

static struct lab *open_storm(enum language language)
{
    struct lab *lab = open_lab(language);
    lab->model.slices = true;
    assert_true(model_open_file(&lab->model, OUTAGE_SOURCE_DIR "/worlds/overload.lab"));
    model_show_first(&lab->model, PLACE_WORLD);
    snprintf(lab->model.selected, sizeof lab->model.selected, "shop");
    return lab;
}

static void command(struct lab *lab, const char *line)
{
    type(lab, ":");
    type(lab, line);
    press(lab, KEY_CODE_ENTER);
    while (update_work(&lab->model))
        ;
    model_look(&lab->model);
}

static void mitigate(struct lab *lab, const char *digit)
{
    type(lab, "a]");
    type(lab, digit);
    press(lab, KEY_CODE_ENTER);
}

static int64_t number(struct lab *lab, const char *name, const char *metric)
{
    const struct look *snapshot = &lab->model.look;
    return look_number(snapshot, look_part(snapshot, name), metric);
}

static bool is_set(const struct lab *lab, const char *name, const char *key, const char *value)
{
    const struct world *world = model_world(&lab->model);
    uint32_t id = component_find(world, name);
    return id && setting_is(world, id, key, value);
}

/* Returns how many of the 300 orders from 40 s to 45 s were served, long after the spike. */
static int64_t served_after_spike(struct lab *lab)
{
    command(lab, "run 40s");
    int64_t before = number(lab, "users", "acked");
    command(lab, "run 5s");
    return number(lab, "users", "acked") - before;
}

static void without_a_mitigation_the_shop_stays_down(void **)
{
    struct lab *lab = open_storm(LANGUAGE_EN);
    assert_int_equal(served_after_spike(lab), 0);
    assert_shows(lab, "Every request is failing.");
    close_lab(lab);
}

static void one_key_applies_a_mitigation_and_undo_reverts_it(void **)
{
    static const struct {
        const char *keys, *component, *key, *value, *counter;
    } rows[] = {{"1", "users", "breaker", "yes", NULL},
                {"2", "users", "rate_limit", "89/s", "rate_limited"},
                {"3", "users", "bulkhead", "15", "bulkhead_full"},
                {"6", "shop", "queue", "10", NULL},
                {"7", "shop", "queue_timeout", "250ms", "shed"},
                {"9", "lb", "limit_req", "rate=89r/s burst=22 nodelay", "rate_limited"},
                {"4", "users", "retry_budget", "grpc", NULL},
                {"5", "users", "retry", "no", NULL},
                {"8", "shop", "concurrency_limit", "gradient2", "shed"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct lab *lab = open_storm(LANGUAGE_EN);
        mitigate(lab, rows[i].keys);
        if (!is_set(lab, rows[i].component, rows[i].key, rows[i].value))
            assert_shows(lab, rows[i].keys);
        type(lab, "u");
        assert_false(is_set(lab, rows[i].component, rows[i].key, rows[i].value));
        mitigate(lab, rows[i].keys);
        command(lab, "run 10s");
        if (served_after_spike(lab) < 240)
            assert_shows(lab, rows[i].keys);
        if (rows[i].counter) {
            assert_true(number(lab, rows[i].component, rows[i].counter) > 0);
            if (shows(lab, "d diagram"))
                type(lab, "d");
            assert_shows(lab, strcmp(rows[i].counter, "shed") == 0 ? " shed " : " limited ");
        }
        close_lab(lab);
    }
}

static void a_server_that_only_computes_gets_fewer_threads_with_its_queue(void **)
{
    struct lab *lab = open_storm(LANGUAGE_EN);
    command(lab, "set shop external=0s service=2ms maxThreads=200");
    mitigate(lab, "6");
    assert_string_equal(lab->model.last_command, "set shop queue=100 maxThreads=20");
    close_lab(lab);
}

static void the_diagram_shows_an_open_breaker(void **)
{
    struct lab *lab = open_storm(LANGUAGE_EN);
    mitigate(lab, "1");
    command(lab, "run 15s");
    type(lab, "d");
    assert_shows(lab, "breaker OPEN");
    mitigate(lab, "1");
    assert_shows(lab, "This option is already applied.");
    close_lab(lab);
}

static void every_mitigation_is_listed_in_full_and_accepted(void **)
{
    for (int language = 0; language < LANGUAGES; language++) {
        struct lab *lab = open_storm((enum language)language);
        const struct menu *menu = menu_of(&lab->model);
        enum { ROWS = 14 };
        for (uint32_t row = 0; row < ROWS; row++) {
            uint32_t before = typed_count(lab->model.session);
            if (row == ROWS - 1) /* A rollback needs a deploy. */
                menu_run(lab, "a]", catalog_find("rolling-deploy")->title.in[language]);
            type(lab, "a]");
            assert_int_equal(menu->count, ROWS);
            for (uint32_t above = 0; above < row; above++)
                press(lab, KEY_CODE_DOWN);
            assert_shows(lab, menu->rows[row].label);
            assert_shows(lab, menu->rows[row].note);
            press(lab, KEY_CODE_ENTER);
            if (typed_count(lab->model.session) == before)
                assert_shows(lab, "its commands");
            type(lab, "u");
        }
        close_lab(lab);
    }
}

static void f_lists_traffic_and_response_faults(void **)
{
    static const char *const rows[][2] = {{"Traffic spike", "spike users x3 for 10s"},
                                          {"Burst", "rush users 600 within 1s"},
                                          {"Daily", "day users 15/s 180/s over 10min"},
                                          {"Error", "fail-answers shop 20% for 30s"},
                                          {"Slow", "slow-answers shop 20% by=2s for 30s"},
                                          {"Crash", "crash-after shop 10s"},
                                          {"End the crash", "mend shop"}};
    struct lab *lab = open_storm(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        menu_run(lab, "f", rows[i][0]);
        assert_string_equal(lab->model.last_command, rows[i][1]);
        if (strcmp(rows[i][0], "Crash") != 0)
            type(lab, "u");
    }
    close_lab(lab);
}

static void r_ends_response_faults(void **)
{
    static const char *const rows[][2] = {{"Error", "fail-answers shop 0%"},
                                          {"Slow", "slow-answers shop 0%"}};
    struct lab *lab = open_storm(LANGUAGE_EN);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        menu_run(lab, "f", rows[i][0]);
        type(lab, "r");
        assert_string_equal(lab->model.last_command, rows[i][1]);
    }
    type(lab, "r");
    assert_shows(lab, "shop has no fault that the r key can undo");
    close_lab(lab);
}

static void wait_for_limit_search(struct lab *lab)
{
    const struct finder *finder = finder_of(&lab->model);
    while (!finder_has_result(finder) || finder_is_searching(finder)) {
        update_time(&lab->model, 5 * FRAME_NS);
        for (int i = 0; i < 20 && update_work(&lab->model); i++)
            ;
    }
}

static const struct limit_result *run_limit_search(struct lab *lab)
{
    type(lab, "m");
    press(lab, KEY_CODE_ENTER);
    wait_for_limit_search(lab);
    type(lab, "t");
    wait_for_limit_search(lab);
    return limit_result(finder_of(&lab->model)->search);
}

static void m_shows_what_a_mitigation_changes(void **)
{
    struct lab *lab = open_storm(LANGUAGE_EN);
    const struct limit_result *result = run_limit_search(lab);
    uint64_t limit = result->highest;
    assert_false(result->recovers_easily);
    assert_hides(lab, "Before your change");
    press(lab, KEY_CODE_ESCAPE);
    mitigate(lab, "6");
    result = run_limit_search(lab);
    assert_true(result->recovers_easily);
    assert_int_equal(result->unmitigated.limit, limit);
    assert_false(result->unmitigated.recovers_easily);
    assert_shows(lab, "Before your change");
    assert_shows(lab, "only if load drops to 8");
    assert_shows(lab, "restores service within");
    assert_true(canvas_resize(&lab->canvas, 40, 120));
    update_size(&lab->model, 40, 120);
    type(lab, "i");
    assert_shows(lab, "shop queue=10");
    close_lab(lab);
}

static void a_mitigation_can_be_the_bottleneck(void **)
{
    static const char *const rows[][3] = {
        {"set users rate_limit=20/s", "rate_limit", "40/s"},
        {"set users bulkhead=4", "bulkhead", "8"},
        {"set shop concurrency_limit=4", "concurrency_limit", "8"},
        {"set lb limit_conn=4", "limit_conn", "8"},
        {"set lb limit_req=\"rate=20r/s burst=5 nodelay\"", "limit_req",
         "rate=40r/s burst=10 nodelay"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char script[400];
        struct limit_error error;
        snprintf(script, sizeof script,
                 "machine a\nmachine b\nadd server shop on a maxThreads=8 external=100ms\n"
                 "add balancer lb on a to=shop\n"
                 "add client users on b to=lb op=http rate=10/s arrival=constant\n%s\n",
                 rows[i][0]);
        struct limit_search *search =
            limit_open(script, strlen(script),
                       &(struct limit_options){.max_bottlenecks = 1, .seeds = 1}, &error);
        assert_non_null(search);
        while (limit_work(search, 100000))
            ;
        const struct limit_result *result = limit_result(search);
        assert_int_equal(result->bottlenecks[0].fix.count, 1);
        assert_string_equal(result->bottlenecks[0].fix.list[0].key, rows[i][1]);
        assert_string_equal(result->bottlenecks[0].fix.list[0].value, rows[i][2]);
        assert_int_equal(result->mitigations.count, 1);
        assert_true(result->unmitigated.limit > result->limit * 3 / 2);
        limit_close(search);
    }
}

static void an_instance_that_is_yet_to_start_is_not_shown_as_dead(void **)
{
    struct lab *lab = open_storm(LANGUAGE_EN);
    command(lab, "add hpa scale on users-1 target=shop minReplicas=2 pod_start=5s");
    command(lab, "run 1s");
    assert_shows(lab, "starting");
    command(lab, "run 6s");
    assert_false(look_part(&lab->model.look, "shop-2")->awaited);
    command(lab, "kill shop-2");
    assert_shows(lab, "DOWN");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_a_mitigation_the_shop_stays_down),
        cmocka_unit_test(one_key_applies_a_mitigation_and_undo_reverts_it),
        cmocka_unit_test(a_server_that_only_computes_gets_fewer_threads_with_its_queue),
        cmocka_unit_test(the_diagram_shows_an_open_breaker),
        cmocka_unit_test(an_instance_that_is_yet_to_start_is_not_shown_as_dead),
        cmocka_unit_test(every_mitigation_is_listed_in_full_and_accepted),
        cmocka_unit_test(f_lists_traffic_and_response_faults),
        cmocka_unit_test(r_ends_response_faults),
        cmocka_unit_test(m_shows_what_a_mitigation_changes),
        cmocka_unit_test(a_mitigation_can_be_the_bottleneck),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
