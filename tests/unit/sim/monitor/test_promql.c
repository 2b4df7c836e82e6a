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

static void a_selector_is_the_newest_sample_of_five_minutes(void **state)
{
    (void)state;
    series_fill("cache.keys", "7x4");
    series_fill("cache-2.keys", "1+1x3 stale");
    answers("cache.keys", 0, 7);
    answers("cache.keys", 360, 7);
    is_silent("cache.keys", 361);
    answers("cache-2.keys", 59, 4);
    is_silent("cache-2.keys", 60);
    answers("cache-2.keys offset 1m", 60, 1);
    answers("cache-2.keys offset 1m", 119, 4);
    assert_int_equal(ask_at("*.keys", 30000).count, 2);
    assert_int_equal(ask_at("keys{name!=\"cache\"}", 30000).count, 1);
    answers("keys{name='cache-2'}", 30, 3);
}

static void series_of_different_components_can_be_combined(void **state)
{
    (void)state;
    series_fill("cache.keys", "10x4");
    series_fill("cache-2.keys", "4x4");
    series_fill("users.sent", "2x4");
    answers("cache.keys / cache-2.keys", 0, 2.5);
    answers("cache.keys - cache-2.keys * users.sent", 0, 2);
    answers("(cache.keys - cache-2.keys) * users.sent", 0, 12);
    answers("-cache.keys + 1", 0, -9);
    answers("2 + 3 * 4 - 10 / 4", 0, 11.5);
    struct answer answer = ask_at("*.keys > cache-2.keys", 0);
    assert_int_equal(answer.count, 1);
    assert_string_equal(samples_target_name(lab, &scraped, answer.rows[0].target), "cache");
    answers("sum(*.keys) / users.sent", 0, 7);
    answers("count(keys)", 0, 2);
    answers("max(*.keys)", 0, 10);
    answers("min by () (*.keys)", 0, 4);
    answers("avg(*.keys)", 0, 7);
    assert_int_equal(ask_at("sum(*.keys) by (name)", 0).count, 2);
    answers("count(*.keys > bool 5)", 0, 2);
    answers("sum(*.keys > bool 5)", 0, 1);
    answers("4 < cache.keys", 0, 10);
}

static void conditions_are_joined(void **state)
{
    (void)state;
    series_fill("cache.up", "1x2 0x4");
    series_fill("cache-2.up", "1x4 0x4");
    series_fill("users.up", "1x8");
    is_silent("cache.up == 0 or cache-2.up == 0", 0);
    assert_int_equal(ask_at("cache.up == 0 or cache-2.up == 0", 45000).count, 1);
    assert_int_equal(ask_at("cache.up == 0 or cache-2.up == 0", 75000).count, 2);
    is_silent("cache.up == 0 and cache-2.up == 0", 45);
    answers("cache.up == 0 and cache-2.up == 0", 75, 0);
    answers("cache.up == 0 unless cache-2.up == 0", 45, 0);
    is_silent("cache.up == 0 unless cache-2.up == 0", 75);
    answers("sum(up) < 3", 45, 2);
    answers("count(up == 0) or vector(0)", 0, 0);
    answers("count(up == 0) or vector(0)", 75, 2);
    answers("cache.up or vector(7)", 75, 0);
    answers("cache.up offset 10m or vector(7)", 75, 7);
    /* `and` has higher precedence than `or`. */
    assert_int_equal(ask_at("users.up == 1 or cache.up == 0 and cache-2.up == 0", 45000).count, 1);
    is_silent("absent(cache.up)", 45);
    answers("absent(cache.up)", 900, 1);
    answers("absent(up{name=\"cache\"})", 900, 1);
}

static void a_text_metric_can_be_compared_with_a_word(void **state)
{
    (void)state;
    struct value value = {.unit = UNIT_CHOICE, .words = "down"};
    double number;
    int row = metric_find(catalog[KIND_STORE], "master_link_status");
    assert_true(sample_value(catalog[KIND_STORE], (unsigned)row, &value, &number));
    samples_add(lab, &scraped, series_of("cache-2.master_link_status", 0), 0, number);
    answers("cache-2.master_link_status == down", 0, 1);
    is_silent("cache-2.master_link_status == up", 0);
    answers("count(*.master_link_status != up)", 0, 1);
}

static void exporters_report_seconds_and_bytes(void **state)
{
    (void)state;
    static const struct {
        enum unit unit;
        int64_t number;
        double told;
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
        assert_true(number == cases[i].told);
    }
    assert_false(sample_value(catalog[KIND_STORE], 0, &(struct value){.unit = UNIT_TEXT}, &number));
}

/* Each case has an invalid expression, its error and the error's position. */
static void unsupported_expressions_are_rejected(void **state)
{
    (void)state;
    static const struct {
        const char *words;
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
        bool taken = promql_check(lab, cases[i].words, &error);
        if (taken || error.id != cases[i].error || error.byte != cases[i].byte)
            fail_msg("%s: %s, error `%s` at %u, not `%s` at %u", cases[i].words,
                     taken ? "taken" : "refused", error_template(error.id, LANGUAGE_EN), error.byte,
                     error_template(cases[i].error, LANGUAGE_EN), cases[i].byte);
    }
}

static void an_oversized_expression_is_rejected_at_once(void **state)
{
    (void)state;
    static const char *const pieces[] = {"(", "-", "sum(", "1+", "up or ", "up == "};
    static char words[70000];
    struct error error;
    for (size_t i = 0; i < sizeof pieces / sizeof *pieces; i++)
        for (unsigned times = 30; times <= 10000; times *= 3) {
            struct text text = TEXT(words);
            text_clear(&text);
            for (unsigned n = 0; n < times; n++)
                text_add(&text, pieces[i]);
            text_add(&text, "up");
            error.id = ERROR_NONE;
            promql_check(lab, words, &error);
            assert_int_equal(error.id == ERROR_PROMQL_TOO_LONG, times > PROMQL_DEPTH);
        }
}

/* Random sequences of tokens must either be evaluated or be rejected with a position inside the
 * expression. */
static void random_tokens_are_evaluated_or_rejected(void **state)
{
    (void)state;
    static const char *const pieces[] = {"cache.keys",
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
    uint64_t draws = 7;
    char words[400];
    struct error error;
    unsigned taken = 0;
    series_fill("cache.keys", "1+1x8");
    for (unsigned i = 0; i < 4000; i++) {
        struct text text = TEXT(words);
        text_clear(&text);
        for (uint64_t left = 1 + draws_next(&draws, 9); left > 0; left--)
            text_add(&text, pieces[draws_next(&draws, sizeof pieces / sizeof *pieces)]);
        error.id = ERROR_NONE;
        if (promql_check(lab, words, &error)) {
            promql_evaluate(lab, &scraped, words, 90 * SECOND_NS, NULL, NULL);
            taken++;
        } else {
            assert_true(error.id != ERROR_NONE && error.byte <= text.used);
        }
    }
    assert_in_range(taken, 50, 2000);
}

static void numbers_are_read_exactly(void **state)
{
    (void)state;
    static const struct {
        const char *words;
        double number;
    } cases[] = {{"0.05", 0.05},     {"0.1", 0.1},
                 {"1e9", 1e9},       {"1.5e-7", 1.5e-7},
                 {".5", .5},         {"123456789012345", 123456789012345},
                 {"0.0144", 0.0144}, {"1.23456789012345e22", 1.23456789012345e22}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        answers(cases[i].words, 0, cases[i].number);
}

/* Equal consecutive samples are stored as one run, and old samples are freed. */
static void old_samples_are_freed(void **state)
{
    (void)state;
    scraped.keep_ns = 60 * SECOND_NS;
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

static void a_removed_components_series_resume_when_it_returns(void **state)
{
    (void)state;
    series_fill("cache-2.keys", "0+30x8");
    series_fill("cache-2.up", "1x8");
    uint32_t target = series_of("cache-2.up", 0).target;
    samples_end_target(lab, &scraped, target, 135 * SECOND_NS, false);
    is_silent("cache-2.keys", 135);
    answers("cache-2.up", 135, 1);
    samples_end_target(lab, &scraped, target, 135 * SECOND_NS, true);
    plain_say(lab, "remove cache-2");
    struct answer none = {0};
    assert_int_equal(promql_evaluate(lab, &scraped, "cache-2.up", 136 * SECOND_NS, row_keep, &none),
                     0);
    assert_int_equal(
        promql_evaluate(lab, &scraped, "absent(cache-2.up)", 136 * SECOND_NS, row_keep, &none), 1);
    plain_say(lab, "add store cache-2 on redis-2");
    samples_add(lab, &scraped, series_of("cache-2.keys", 0), 150 * SECOND_NS, 5);
    assert_int_equal(series_of("cache-2.up", 0).target, target);
    answers("increase(cache-2.keys[1m])", 150, 5 - 180 + 240);
}

static void the_compared_value_is_available(void **state)
{
    (void)state;
    double value;
    series_fill("cache.keys", "10x4");
    series_fill("cache-2.keys", "40x4");
    assert_true(promql_compared(lab, &scraped, "*.keys > 100 and up", 0, &value) && value == 40);
    assert_true(promql_compared(lab, &scraped, "*.keys < 1", 0, &value) && value == 10);
    assert_true(promql_compared(lab, &scraped, "100 < cache.keys", 0, &value) && value == 10);
    assert_false(promql_compared(lab, &scraped, "users.sent > 1", 0, &value));
    assert_true(promql_reach_ns("rate(cache.keys[1h] offset 1h30m) > up") == 9000 * SECOND_NS);
    assert_true(promql_reach_ns("cache.keys") == LOOK_BACK_NS);
}

static const char *name_write(void *user, struct text *text, const struct kind *kind,
                              unsigned metric)
{
    (void)user;
    text_add(text, "redis_");
    text_add(text, kind->metrics[metric].name);
    return strcmp(kind->metrics[metric].name, "keys") == 0 ? "db=\"db0\"" : NULL;
}

/* An expression is translated for a real Prometheus. */
static void an_expression_is_written_for_prometheus(void **state)
{
    (void)state;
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
    char words[400];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct text text = TEXT(words);
        text_clear(&text);
        assert_true(
            promql_write(lab, cases[i][0], &(struct promql_names){.metric = name_write}, &text));
        assert_string_equal(words, cases[i][1]);
    }
}

#define SHOP_TEST(function) cmocka_unit_test_setup_teardown(function, open_shop, close_monitor)

int main(void)
{
    const struct CMUnitTest tests[] = {
        SHOP_TEST(a_selector_is_the_newest_sample_of_five_minutes),
        SHOP_TEST(series_of_different_components_can_be_combined),
        SHOP_TEST(conditions_are_joined),
        SHOP_TEST(a_text_metric_can_be_compared_with_a_word),
        SHOP_TEST(exporters_report_seconds_and_bytes),
        SHOP_TEST(unsupported_expressions_are_rejected),
        SHOP_TEST(an_oversized_expression_is_rejected_at_once),
        SHOP_TEST(random_tokens_are_evaluated_or_rejected),
        SHOP_TEST(numbers_are_read_exactly),
        SHOP_TEST(old_samples_are_freed),
        SHOP_TEST(a_removed_components_series_resume_when_it_returns),
        SHOP_TEST(the_compared_value_is_available),
        SHOP_TEST(an_expression_is_written_for_prometheus),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
