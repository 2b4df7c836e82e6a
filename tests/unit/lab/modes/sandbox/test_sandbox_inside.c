/* Plays the sandbox with keys, and reads the picture of the selected Redis. */
#include "tests/unit/fixtures/random_system.h"

#include "lab/app/numbers/figures.h"

static struct lab *open_with_one_redis(void)
{
    struct lab *lab = builder.lab = open_lab(LANGUAGE_EN);
    set_size(lab, 24, 80);
    type(lab, "s");
    press(lab, KEY_CODE_ENTER);
    menu_run(lab, "a", "Redis");
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    advance_to(2 * SECOND_NS);
    return lab;
}

static void run_for(struct lab *lab, uint64_t seconds)
{
    advance_to(now_ns(lab) + seconds * SECOND_NS);
    lab->model.message[0] = 0;
    model_look(&lab->model);
}

static int64_t read_figure(struct lab *lab, const char *name)
{
    struct value value;
    assert_true(session_figure(lab->model.session, name, &value));
    return value.number;
}

static void assert_shows_count(struct lab *lab, const char *before, int64_t count,
                               const char *after)
{
    char expected[80] = "";
    assert_true(count > 0);
    text_add(&TEXT(expected), before);
    figures_add_count(&TEXT(expected), count);
    text_add(&TEXT(expected), after);
    assert_shows(lab, expected);
}

static void a_snapshot_saves_the_writes_before_it(void **)
{
    struct lab *lab = open_with_one_redis();
    run_for(lab, 1);
    assert_shows_count(lab, "│ ", read_figure(lab, "cache.at_risk_power"),
                       " writes only in memory");
    assert_hides(lab, "dump.rdb");

    type(lab, ":set cache save=\"5 1\"");
    press(lab, KEY_CODE_ENTER);
    run_for(lab, 5);
    const int64_t at_risk = read_figure(lab, "cache.at_risk_power");
    const int64_t saved = (int64_t)lab->model.look.status.writes.acked - at_risk;
    assert_shows_count(lab, "│ ", saved, " writes");
    assert_shows(lab, "dump.rdb");

    type(lab, "p");
    run_for(lab, 1);
    assert_shows(lab, "○ lost");
    assert_shows_count(lab, "│ ", saved, " writes");

    type(lab, "<");
    pass_all(lab);
    assert_hides(lab, "○ lost");
    assert_shows_count(lab, "│ ", read_figure(lab, "cache.at_risk_power"),
                       " writes only in memory");
    close_lab(lab);
}

static void a_replica_lags_and_takes_over(void **)
{
    struct lab *lab = open_with_one_redis();
    menu_run(lab, "a", "Redis Sentinel");
    run_for(lab, 8);
    tab_to(lab, "cache-2");
    type(lab, "d");
    assert_shows(lab, "master responds");

    type(lab, "z");
    run_for(lab, 1);
    assert_shows_count(lab, " ", read_figure(lab, "cache-2.writes_behind"), " ");
    assert_shows(lab, "buffered");

    type(lab, "r");
    run_for(lab, 3);
    tab_to(lab, "cache");
    type(lab, "p");
    run_for(lab, 2);
    assert_shows(lab, "waiting");
    assert_shows(lab, "× Sentinel");
    run_for(lab, 35);
    assert_shows(lab, "failover done");
    assert_shows(lab, "new master");
    close_lab(lab);
}

static void the_picture_stands_below_the_diagram_or_replaces_it(void **)
{
    struct lab *lab = open_with_one_redis();
    assert_shows(lab, "Redis memory");
    assert_hides(lab, "→ cache");

    menu_run(lab, "a", "Prometheus");
    run_for(lab, 1);
    tab_to(lab, "cache");
    assert_hides(lab, "Redis memory");
    set_size(lab, 36, 120);
    assert_shows(lab, "Inside cache");
    assert_shows(lab, "Redis memory");

    set_size(lab, 24, 80);
    type(lab, "d");
    assert_shows(lab, "→ cache");
    assert_shows(lab, "Redis memory");
    close_lab(lab);
}

static void each_variant_has_its_own_picture(void **)
{
    struct lab *lab = open_with_one_redis();
    type(lab, "bd");
    menu_run(lab, "e", "Persistence");
    menu_run(lab, "", "AOF");
    run_for(lab, 4);
    assert_shows_count(lab, "│ ", read_figure(lab, "a:cache.at_risk_power"), " writes only in");
    assert_shows(lab, "│ empty");
    assert_shows(lab, "appendonly.aof");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_snapshot_saves_the_writes_before_it),
        cmocka_unit_test(a_replica_lags_and_takes_over),
        cmocka_unit_test(the_picture_stands_below_the_diagram_or_replaces_it),
        cmocka_unit_test(each_variant_has_its_own_picture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
