/* Tests the stepper tables of lessons 19 to 21, including the rows that no tour reaches. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/race_fixture.h"

struct expected_row {
    const char *code, *control, *value;
    uint32_t orders, failing_orders;
};

static void choose_value(struct experiment_plan *plan, const struct experiment *experiment,
                         const char *control_name, const char *value_name)
{
    int index = experiment_find_control(experiment, control_name);
    assert_int_not_equal(index, EXPERIMENT_NONE);
    const struct experiment_control *control = &experiment->controls[index];
    for (int i = 0; i < control->value_count; i++)
        if (strcmp(control->values[i].name, value_name) == 0) {
            plan->values[index] = (uint8_t)i;
            return;
        }
    fail_msg("%s has no value %s.", control_name, value_name);
}

static void assert_order_counts_of_rows(const char *name, const struct expected_row *rows,
                                        size_t count)
{
    struct lab *lab = open_experiment(name, LANGUAGE_EN, 120, 40);
    const struct experiment *experiment = explore_get_state(&lab->model)->experiment;
    for (const struct expected_row *row = rows; row < rows + count; row++) {
        struct race_version version = {.plan = experiment->defaults, .actions = UINT32_MAX};
        struct race_file *file = calloc(1, sizeof *file);
        struct error error;
        choose_value(&version.plan, experiment, "code", row->code);
        choose_value(&version.plan, experiment, row->control, row->value);
        assert_true(experiment_build_race(&file->race, experiment, &version, &error));
        const struct order_counts counts = count_all_execution_orders(file, ORDER_SEARCH_LIMIT);
        assert_true(counts.is_complete);
        assert_int_equal(counts.orders, row->orders);
        assert_int_equal(counts.violations, row->failing_orders);
        session_close(file->race.start);
        free(file);
    }
    close_lab(lab);
}

static void a_java_lock_must_cover_the_commit_and_every_server(void **)
{
    static const struct expected_row rows[] = {{"outside", "servers", "one", 2, 0},
                                               {"inside", "servers", "one", 38, 12},
                                               {"outside", "servers", "two", 504, 280},
                                               {"row", "servers", "two", 10, 0},
                                               {"atomic", "servers", "two", 8, 0}};
    assert_order_counts_of_rows("coupons", rows, sizeof rows / sizeof *rows);
}

static void only_the_database_stops_a_holder_that_lost_its_lock(void **)
{
    static const struct expected_row rows[] = {
        {"redis", "fault", "crash", 17, 0},     {"redis", "fault", "pause", 118, 48},
        {"redis", "fault", "failover", 94, 42}, {"version", "fault", "pause", 428, 0},
        {"atomic", "fault", "pause", 34, 0},    {"atomic", "fault", "failover", 27, 0}};
    assert_order_counts_of_rows("redis-lock", rows, sizeof rows / sizeof *rows);
}

static void only_an_idempotency_key_at_the_card_company_survives_a_crash(void **)
{
    static const struct expected_row rows[] = {{"check", "fault", "none", 35, 34},
                                               {"unique", "fault", "none", 5, 0},
                                               {"lock", "fault", "crash", 11, 1},
                                               {"unique", "fault", "crash", 25, 1},
                                               {"passed", "fault", "crash", 6, 0}};
    assert_order_counts_of_rows("idempotency", rows, sizeof rows / sizeof *rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_java_lock_must_cover_the_commit_and_every_server),
        cmocka_unit_test(only_the_database_stops_a_holder_that_lost_its_lock),
        cmocka_unit_test(only_an_idempotency_key_at_the_card_company_survives_a_crash),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
