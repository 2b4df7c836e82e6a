/* Tests the monitor's sample storage and PromQL: selectors, operators and errors. */
#include "tests/unit/fixtures/splitmix.h"
#include "tests/unit/fixtures/promql_fixture.h"

static int open_shop(void **state)
{
    open_monitor(state);
    plain_say(lab, "machine redis-1");
    plain_say(lab, "machine redis-2");
    plain_say(lab, "add store cache on redis-1");
    plain_say(lab, "add store cache-2 on redis-2");
    plain_say(lab, "add client users on redis-2 to=cache op=set rate=1/s");
    return 0;
}

static void a_selector_returns_the_newest_sample_within_five_minutes(void **)
{
    fill_series("cache.keys", "7x4");
    fill_series("cache-2.keys", "1+1x3 stale");
    assert_query_value("cache.keys", 0, 7);
    assert_query_value("cache.keys", 360, 7);
    assert_query_empty("cache.keys", 361);
    assert_query_value("cache-2.keys", 59, 4);
    assert_query_empty("cache-2.keys", 60);
    assert_query_value("cache-2.keys offset 1m", 60, 1);
    assert_query_value("cache-2.keys offset 1m", 119, 4);
    assert_int_equal(query_at("*.keys", 30000).count, 2);
    assert_int_equal(query_at("keys{name!=\"cache\"}", 30000).count, 1);
    assert_query_value("keys{name='cache-2'}", 30, 3);
}

static void series_of_different_components_can_be_combined(void **)
{
    fill_series("cache.keys", "10x4");
    fill_series("cache-2.keys", "4x4");
    fill_series("users.sent", "2x4");
    assert_query_value("cache.keys / cache-2.keys", 0, 2.5);
    assert_query_value("cache.keys - cache-2.keys * users.sent", 0, 2);
    assert_query_value("(cache.keys - cache-2.keys) * users.sent", 0, 12);
    assert_query_value("-cache.keys + 1", 0, -9);
    assert_query_value("2 + 3 * 4 - 10 / 4", 0, 11.5);
    struct query_result result = query_at("*.keys > cache-2.keys", 0);
    assert_int_equal(result.count, 1);
    assert_string_equal(samples_target_name(lab, &scraped, result.rows[0].target), "cache");
    assert_query_value("sum(*.keys) / users.sent", 0, 7);
    assert_query_value("count(keys)", 0, 2);
    assert_query_value("max(*.keys)", 0, 10);
    assert_query_value("min by () (*.keys)", 0, 4);
    assert_query_value("avg(*.keys)", 0, 7);
    assert_int_equal(query_at("sum(*.keys) by (name)", 0).count, 2);
    assert_query_value("count(*.keys > bool 5)", 0, 2);
    assert_query_value("sum(*.keys > bool 5)", 0, 1);
    assert_query_value("4 < cache.keys", 0, 10);
}

static void set_operators_combine_conditions(void **)
{
    fill_series("cache.up", "1x2 0x4");
    fill_series("cache-2.up", "1x4 0x4");
    fill_series("users.up", "1x8");
    assert_query_empty("cache.up == 0 or cache-2.up == 0", 0);
    assert_int_equal(query_at("cache.up == 0 or cache-2.up == 0", 45000).count, 1);
    assert_int_equal(query_at("cache.up == 0 or cache-2.up == 0", 75000).count, 2);
    assert_query_empty("cache.up == 0 and cache-2.up == 0", 45);
    assert_query_value("cache.up == 0 and cache-2.up == 0", 75, 0);
    assert_query_value("cache.up == 0 unless cache-2.up == 0", 45, 0);
    assert_query_empty("cache.up == 0 unless cache-2.up == 0", 75);
    assert_query_value("sum(up) < 3", 45, 2);
    assert_query_value("count(up == 0) or vector(0)", 0, 0);
    assert_query_value("count(up == 0) or vector(0)", 75, 2);
    assert_query_value("cache.up or vector(7)", 75, 0);
    assert_query_value("cache.up offset 10m or vector(7)", 75, 7);
    /* `and` has higher precedence than `or`. */
    assert_int_equal(query_at("users.up == 1 or cache.up == 0 and cache-2.up == 0", 45000).count,
                     1);
    assert_query_empty("absent(cache.up)", 45);
    assert_query_value("absent(cache.up)", 900, 1);
    assert_query_value("absent(up{name=\"cache\"})", 900, 1);
}

static void a_text_metric_can_be_compared_with_a_word(void **)
{
    struct value value = {.unit = UNIT_CHOICE, .words = "down"};
    double number;
    int row = metric_find(catalog[KIND_STORE], "master_link_status");
    assert_true(sample_value(catalog[KIND_STORE], (unsigned)row, &value, &number));
    samples_add(lab, &scraped, series_of("cache-2.master_link_status", 0), 0, number);
    assert_query_value("cache-2.master_link_status == down", 0, 1);
    assert_query_empty("cache-2.master_link_status == up", 0);
    assert_query_value("count(*.master_link_status != up)", 0, 1);
}

static void exporters_report_seconds_and_bytes(void **)
{
    static const struct {
        enum unit unit;
        int64_t number;
        double exported;
    } cases[] = {{UNIT_DURATION, 1500000000, 1.5},
                 {UNIT_SIZE, 4096, 4096},
                 {UNIT_PERCENT, 12500, 12.5},
                 {UNIT_RATE, (int64_t)RATE_ONE * 20, 20},
                 {UNIT_MS, 250, 0.25},
                 {UNIT_COUNT, -3, -3}};
    double number;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct value value = {.unit = cases[i].unit, .number = cases[i].number};
        assert_true(sample_value(catalog[KIND_STORE], 0, &value, &number));
        assert_true(number == cases[i].exported);
    }
    assert_false(sample_value(catalog[KIND_STORE], 0, &(struct value){.unit = UNIT_TEXT}, &number));
}

/* Each case has an invalid expression, its error and the error's position. */
static void unsupported_expressions_are_rejected(void **)
{
    static const struct {
        const char *expression;
        const struct error_code *error;
        unsigned byte;
    } cases[] = {
        {"", ERROR_PROMQL_ENDS, 0},
        {"cache.keys >", ERROR_PROMQL_ENDS, 12},
        {"cache.keys > )", ERROR_PROMQL_OPERAND, 13},
        {"(cache.keys", ERROR_PROMQL_OPEN, 11},
        {"sum(cache.keys]", ERROR_PROMQL_SIGN, 14},
        {"cache.keys 5", ERROR_PROMQL_AFTER, 11},
        {"cache.keys = 5", ERROR_PROMQL_AFTER, 11},
        {"cache.keys % 5", ERROR_PROMQL_NOT_BUILT, 11},
        {"(cache.keys @ 5)", ERROR_PROMQL_NOT_BUILT, 12},
        {"cachee.keys > 5", ERROR_UNKNOWN_NAME, 0},
        {"cache.kyes > 5", ERROR_UNKNOWN_METRIC, 6},
        {"*.kyes > 5", ERROR_PROMQL_METRIC, 2},
        {"kyes > 5", ERROR_PROMQL_METRIC, 0},
        {"up{name=\"cach\"} == 0", ERROR_UNKNOWN_NAME, 9},
        {"up{job=\"cache\"} == 0", ERROR_PROMQL_LABEL, 3},
        {"up{name=~\"c.*\"} == 0", ERROR_PROMQL_NOT_BUILT, 7},
        {"up{le=\"1\"} == 0", ERROR_PROMQL_BUCKETS, 0},
        {"world.events > 5", ERROR_PROMQL_NOT_SCRAPED, 0},
        {"cache.keys.peak > 5", ERROR_PROMQL_FORM, 10},
        {"cache-2.master_link_status == dwon", ERROR_NOT_A_CHOICE, 30},
        {"min_over_time(cache.keys[5m])", ERROR_PROMQL_NOT_BUILT, 0},
        {"topk(5, keys)", ERROR_PROMQL_NOT_BUILT, 0},
        {"sum without (name) (keys)", ERROR_PROMQL_NOT_BUILT, 4},
        {"sum by (job) (keys)", ERROR_PROMQL_LABEL, 8},
        {"cache.keys / on() cache-2.keys", ERROR_PROMQL_MATCHING, 13},
        {"rate(cache.keys)", ERROR_PROMQL_CALL, 0},
        {"absent(cache.keys[5m])", ERROR_PROMQL_CALL, 0},
        {"histogram_quantile(0.9, cache.keys)", ERROR_PROMQL_CALL, 0},
        {"cache.keys[5m]", ERROR_PROMQL_WINDOW, 0},
        {"cache.keys[5m] > 1", ERROR_PROMQL_WINDOW, 0},
        {"rate(cache.keys[5])", ERROR_PROMQL_DURATION, 16},
        {"rate(cache.keys[5min])", ERROR_PROMQL_DURATION, 16},
        {"rate(cache.keys[5m:1m])", ERROR_PROMQL_NOT_BUILT, 18},
        {"cache.keys > 5MB", ERROR_PROMQL_NUMBER, 13},
        {"cache.keys > 0.1234567890123456", ERROR_PROMQL_NUMBER, 13},
        {"1 > 2", ERROR_PROMQL_CONSTANT, 0},
        {"cache.keys and 5", ERROR_PROMQL_SET, 0},
        {"cache.keys > 5 \xe2\x89\xa5", ERROR_PROMQL_AFTER, 15},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct error error = {.id = ERROR_NONE};
        bool is_accepted = promql_check(lab, cases[i].expression, &error);
        if (is_accepted || error.id != cases[i].error || error.byte != cases[i].byte)
            fail_msg("%s: %s, error `%s` at %u, not `%s` at %u", cases[i].expression,
                     is_accepted ? "taken" : "refused", error_template(error.id, LANGUAGE_EN),
                     error.byte, error_template(cases[i].error, LANGUAGE_EN), cases[i].byte);
    }
}

static void an_oversized_expression_is_rejected_at_once(void **)
{
    static const char *const tokens[] = {"(", "-", "sum(", "1+", "up or ", "up == "};
    static char expression[70000];
    struct error error;
    for (size_t i = 0; i < sizeof tokens / sizeof *tokens; i++)
        for (unsigned repeats = 30; repeats <= 10000; repeats *= 3) {
            struct text text = TEXT(expression);
            text_clear(&text);
            for (unsigned n = 0; n < repeats; n++)
                text_add(&text, tokens[i]);
            text_add(&text, "up");
            error.id = ERROR_NONE;
            promql_check(lab, expression, &error);
            assert_int_equal(error.id == ERROR_PROMQL_TOO_LONG, repeats > PROMQL_DEPTH);
        }
}

/* Random sequences of tokens must either be evaluated or be rejected with a position inside the
 * expression. */
static void random_tokens_are_evaluated_or_rejected(void **)
{
    static const char *const tokens[] = {"cache.keys",
                                         "*.keys",
                                         "up",
                                         "latency_bucket",
                                         "(",
                                         ")",
                                         "[5m]",
                                         " offset 1m",
                                         "rate(",
                                         "absent(",
                                         "sum",
                                         " by (name) ",
                                         " by (",
                                         "le",
                                         ",",
                                         "{name=\"cache\"}",
                                         "{le=\"+Inf\"}",
                                         "{",
                                         "}",
                                         "\"",
                                         "=",
                                         "!=",
                                         "==",
                                         " > bool ",
                                         " and ",
                                         " or ",
                                         "-",
                                         "+",
                                         "*",
                                         "/",
                                         ".",
                                         "0.5",
                                         "1e",
                                         "9999999999",
                                         "[",
                                         "]",
                                         "@",
                                         "\xed\x95\x9c",
                                         " ",
                                         "vector("};
    uint64_t rng_state = 7;
    char expression[400];
    struct error error;
    unsigned accepted = 0;
    fill_series("cache.keys", "1+1x8");
    for (unsigned i = 0; i < 4000; i++) {
        struct text text = TEXT(expression);
        text_clear(&text);
        for (uint64_t tokens_left = 1 + draws_next(&rng_state, 9); tokens_left > 0; tokens_left--)
            text_add(&text, tokens[draws_next(&rng_state, sizeof tokens / sizeof *tokens)]);
        error.id = ERROR_NONE;
        if (promql_check(lab, expression, &error)) {
            promql_evaluate(lab, &scraped, expression, 90 * SECOND_NS, NULL, NULL);
            accepted++;
        } else {
            assert_true(error.id != ERROR_NONE && error.byte <= text.used);
        }
    }
    assert_in_range(accepted, 50, 2000);
}

static void numbers_are_read_exactly(void **)
{
    static const struct {
        const char *expression;
        double number;
    } cases[] = {{"0.05", 0.05},     {"0.1", 0.1},
                 {"1e9", 1e9},       {"1.5e-7", 1.5e-7},
                 {".5", .5},         {"123456789012345", 123456789012345},
                 {"0.0144", 0.0144}, {"1.23456789012345e22", 1.23456789012345e22}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_query_value(cases[i].expression, 0, cases[i].number);
}

/* Equal consecutive samples are stored as one run, and old samples are freed. */
static void old_samples_are_freed(void **)
{
    scraped.retention_ns = 60 * SECOND_NS;
    struct series_name keys = series_of("cache.keys", 0), up = series_of("cache.up", 0);
    uint64_t before = 0;
    for (uint64_t i = 0; i < 20000; i++) {
        samples_add(lab, &scraped, keys, i * SECOND_NS, (double)i);
        samples_add(lab, &scraped, up, i * SECOND_NS, 1);
        if (i == 1000)
            before = lab->region.arena_live;
    }
    assert_true(before == lab->region.arena_live);
    struct sample_cursor cursor = samples_from(lab, &scraped, keys, 19940 * SECOND_NS);
    struct sample sample;
    for (uint64_t i = 19940; i < 20000; i++) {
        assert_true(samples_next(&cursor, &sample));
        assert_true(sample.at_ns == i * SECOND_NS && sample.value == (double)i);
    }
    assert_false(samples_next(&cursor, &sample));
    cursor = samples_from(lab, &scraped, up, 19990 * SECOND_NS + 1);
    for (uint64_t i = 19991; i < 20000; i++)
        assert_true(samples_next(&cursor, &sample) && sample.at_ns == i * SECOND_NS);
}

static void a_removed_components_series_resume_when_it_returns(void **)
{
    fill_series("cache-2.keys", "0+30x8");
    fill_series("cache-2.up", "1x8");
    uint32_t target = series_of("cache-2.up", 0).target;
    samples_end_target(lab, &scraped, target, 135 * SECOND_NS, false);
    assert_query_empty("cache-2.keys", 135);
    assert_query_value("cache-2.up", 135, 1);
    samples_end_target(lab, &scraped, target, 135 * SECOND_NS, true);
    plain_say(lab, "remove cache-2");
    struct query_result result = {0};
    assert_int_equal(
        promql_evaluate(lab, &scraped, "cache-2.up", 136 * SECOND_NS, collect_row, &result), 0);
    assert_int_equal(
        promql_evaluate(lab, &scraped, "absent(cache-2.up)", 136 * SECOND_NS, collect_row, &result),
        1);
    plain_say(lab, "add store cache-2 on redis-2");
    samples_add(lab, &scraped, series_of("cache-2.keys", 0), 150 * SECOND_NS, 5);
    assert_int_equal(series_of("cache-2.up", 0).target, target);
    assert_query_value("increase(cache-2.keys[1m])", 150, 5 - 180 + 240);
}

static void the_compared_value_is_available(void **)
{
    double value;
    fill_series("cache.keys", "10x4");
    fill_series("cache-2.keys", "40x4");
    assert_true(promql_compared_value(lab, &scraped, "*.keys > 100 and up", 0, &value) &&
                value == 40);
    assert_true(promql_compared_value(lab, &scraped, "*.keys < 1", 0, &value) && value == 10);
    assert_true(promql_compared_value(lab, &scraped, "100 < cache.keys", 0, &value) && value == 10);
    assert_false(promql_compared_value(lab, &scraped, "users.sent > 1", 0, &value));
    assert_true(promql_lookback_ns("rate(cache.keys[1h] offset 1h30m) > up") == 9000 * SECOND_NS);
    assert_true(promql_lookback_ns("cache.keys") == LOOK_BACK_NS);
}

static const char *append_metric_name(void *, struct text *text, const struct kind *kind,
                                      unsigned metric)
{
    text_add(text, "redis_");
    text_add(text, kind->metrics[metric].name);
    return strcmp(kind->metrics[metric].name, "keys") == 0 ? "db=\"db0\"" : NULL;
}

/* An expression is translated for a real Prometheus. */
static void an_expression_is_translated_for_prometheus(void **)
{
    static const char *const cases[][2] = {
        {"cache.used_memory/cache-2.used_memory>0.5",
         "redis_used_memory{name=\"cache\"} / on() redis_used_memory{name=\"cache-2\"} > 0.5"},
        {"(cache.keys + cache.expires) * 2 > 1e3",
         "(redis_keys{db=\"db0\",name=\"cache\"} + redis_expires{name=\"cache\"}) * 2 > 1e3"},
        {"*.keys > bool cache.keys", "redis_keys{db=\"db0\"} > bool on() group_left() "
                                     "redis_keys{db=\"db0\",name=\"cache\"}"},
        {"cache.up or vector(0)", "sum(up{name=\"cache\"}) or vector(0)"},
        {"rate(evicted_keys{name!=\"cache\"}[90s] offset 1h) - 1 - 2",
         "rate(redis_evicted_keys{name!=\"cache\"}[90s] offset 1h) - 1 - 2"},
        {"1 - (up - 2)", "1 - (up - 2)"},
        {"count by (name) (*.role == replica) unless cache.up == 1",
         "count by (name) (redis_role == 1) unless on() up{name=\"cache\"} == 1"},
    };
    char expression[400];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct text text = TEXT(expression);
        text_clear(&text);
        assert_true(promql_write(lab, cases[i][0],
                                 &(struct promql_names){.metric = append_metric_name}, &text));
        assert_string_equal(expression, cases[i][1]);
    }
}

#define SHOP_TEST(function) cmocka_unit_test_setup_teardown(function, open_shop, close_monitor)

int main(void)
{
    const struct CMUnitTest tests[] = {
        SHOP_TEST(a_selector_returns_the_newest_sample_within_five_minutes),
        SHOP_TEST(series_of_different_components_can_be_combined),
        SHOP_TEST(set_operators_combine_conditions),
        SHOP_TEST(a_text_metric_can_be_compared_with_a_word),
        SHOP_TEST(exporters_report_seconds_and_bytes),
        SHOP_TEST(unsupported_expressions_are_rejected),
        SHOP_TEST(an_oversized_expression_is_rejected_at_once),
        SHOP_TEST(random_tokens_are_evaluated_or_rejected),
        SHOP_TEST(numbers_are_read_exactly),
        SHOP_TEST(old_samples_are_freed),
        SHOP_TEST(a_removed_components_series_resume_when_it_returns),
        SHOP_TEST(the_compared_value_is_available),
        SHOP_TEST(an_expression_is_translated_for_prometheus),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
