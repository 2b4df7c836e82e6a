/*
 * Compares the simulator with promtool on random series, queries and rules. Every value must be
 * bit-identical, and every alert must be pending and firing at the same evaluations.
 *
 * A single promtool run covers all cases. If promtool is missing (./check fetches it), nothing is
 * compared and the test says so. An optional argument sets the seed.
 */
/* Tier: ci, slow, cost=10. */
#include "tests/unit/fixtures/splitmix.h"
#include "tests/unit/fixtures/promql_fixture.h"

#include <unistd.h>

#define NOT_RUN 77 /* The skip code in tests/CMakeLists.txt. */

enum { GROUPS = 8, SCRAPES = 40, QUERIES = 32, TIMES_PER_QUERY = 3, RULES = 16, SUMS = 10 };

static uint64_t draws = 2042;
static FILE *tests_file, *rules_file;
static unsigned comparison_count;

static unsigned draw(unsigned bound)
{
    return (unsigned)draws_next(&draws, bound);
}

#define PICK(list) (list)[draw(sizeof(list) / sizeof *(list))]

/* --- The world and its series ----------------------------------------------------------------- */

static const char *const components[] = {"a", "b", "c", "users", "app"};
/* Gauges are whole numbers, so that a sum does not depend on its order. */
static const char *const gauges[] = {"keys", "connected_clients"};
static const char *const counters[] = {"total_commands_processed", "expired_keys"};

static void open_world(void)
{
    open_monitor(NULL);
    plain_say(lab, "machine m");
    plain_say(lab, "add store a on m");
    plain_say(lab, "add store b on m");
    plain_say(lab, "add store c on m");
    plain_say(lab, "add server app on m");
    plain_say(lab, "add client users on m to=app op=http");
}

/* Generates a series scrape by scrape. Both implementations get the same notation. */
static void generate_series(const char *component, const char *metric, unsigned bucket,
                            bool is_counter)
{
    char name[80], le[32] = "";
    snprintf(name, sizeof name, "%s.%s", component, metric);
    if (bucket)
        snprintf(le, sizeof le, ",le=\"%s\"", bucket_bound(bucket));
    bool is_up_metric = strcmp(metric, "up") == 0, is_stale = false;
    fprintf(tests_file, "  - series: '%s%s{name=\"%s\"%s}'\n    values: '",
            is_up_metric ? "" : "lab_", metric, component, le);
    struct series_name series = series_of(name, bucket);
    double value = draw(3) ? draw(5) : draw(100000);
    for (unsigned i = 0; i < SCRAPES; i++) {
        unsigned choice = draw(30);
        uint64_t at_ns = i * 15 * SECOND_NS;
        if (choice == 0 || is_stale) {
            is_stale = draw(4) != 0;
            samples_add_stale(lab, &scraped, series, at_ns);
            fputs("stale ", tests_file);
            continue;
        }
        if (choice == 1) {
            fputs("_ ", tests_file);
            continue;
        }
        if (is_up_metric)
            value = draw(4) != 0;
        else if (is_counter && choice == 2)
            value = draw(20);
        else if (is_counter)
            value += draw(3) ? draw(200) : 0;
        else if (draw(2))
            value = draw(2) ? draw(10) : draw(2000);
        samples_add(lab, &scraped, series, at_ns, value);
        fprintf(tests_file, "%.17g ", value);
    }
    fputs("'\n", tests_file);
}

static void generate_all_series(void)
{
    samples_clear(lab, &scraped);
    fputs("- interval: 15s\n  input_series:\n", tests_file);
    for (unsigned i = 0; i < 5; i++)
        generate_series(components[i], "up", 0, false);
    for (unsigned i = 0; i < 3; i++)
        for (unsigned j = 0; j < 2; j++) {
            generate_series(components[i], gauges[j], 0, false);
            generate_series(components[i], counters[j], 0, true);
        }
    for (unsigned i = 3; i < 5; i++)
        for (unsigned bucket = 1; bucket <= BUCKET_COUNT; bucket++)
            generate_series(components[i], "latency_bucket", bucket, true);
}

/* --- Expressions ------------------------------------------------------------------------------ */

static void append_text(struct text *out, const char *text)
{
    text_add(out, text);
}

static void generate_selector(struct text *out, const char *metric, bool window)
{
    static const char *const windows[] = {"[15s]", "[40s]", "[1m]", "[90s]", "[5m]", "[20m]"};
    static const char *const offsets[] = {" offset 30s", " offset 2m", " offset 50s"};
    static const char *const owners[] = {"a.", "b.", "c.", "*.", "", "*."};
    append_text(out, PICK(owners));
    append_text(out, metric);
    if (window)
        append_text(out, PICK(windows));
    if (draw(8) == 0)
        append_text(out, PICK(offsets));
}

static void generate_number(struct text *out)
{
    static const char *const numbers[] = {"0", "1", "2", "0.5", "3.25", "100", "1e3", "0.3"};
    append_text(out, PICK(numbers));
}

static void generate_vector(struct text *out, unsigned depth);

static void generate_binary(struct text *out, unsigned depth)
{
    static const char *const operators[] = {" + ",      " - ",  " * ",   " / ",      " > ",
                                            " < ",      " >= ", " == ",  " != ",     " <= bool ",
                                            " > bool ", " or ", " and ", " unless ", " or "};
    const char *op = PICK(operators);
    bool is_set_operator = strchr("oau", op[1]) != NULL, has_number = !is_set_operator && draw(2);
    bool is_number_on_left = has_number && draw(2), parentheses = draw(2);
    append_text(out, parentheses ? "(" : "");
    if (is_number_on_left)
        generate_number(out);
    else
        generate_vector(out, depth);
    append_text(out, op);
    if (has_number && !is_number_on_left)
        generate_number(out);
    else
        generate_vector(out, depth);
    append_text(out, parentheses ? ")" : "");
}

/* Generates only expressions that do not depend on the order of the series, which promtool
 * shuffles. */
static void generate_vector(struct text *out, unsigned depth)
{
    static const char *const range_functions[] = {"rate(", "increase(", "avg_over_time(",
                                                  "max_over_time("};
    static const char *const aggregations[] = {"max(", "min(", "count(", "max by (name) (",
                                               "count by (name) ("};
    unsigned choice = depth ? draw(14) : draw(5);
    if (choice < 2) {
        generate_selector(out, draw(4) ? PICK(gauges) : "up", false);
    } else if (choice < 5) {
        const char *function = PICK(range_functions);
        append_text(out, function);
        generate_selector(
            out, function[0] == 'r' || function[0] == 'i' ? PICK(counters) : PICK(gauges), true);
        append_text(out, ")");
    } else if (choice < 7) {
        append_text(out, PICK(aggregations));
        generate_vector(out, depth - 1);
        append_text(out, ")");
    } else if (choice == 7) {
        append_text(out, "sum(");
        generate_selector(out, PICK(gauges), false);
        append_text(out, ")");
    } else if (choice == 8) {
        append_text(out, draw(2) ? "absent(" : "-(");
        generate_vector(out, depth - 1);
        append_text(out, ")");
    } else if (choice == 9) {
        append_text(out, draw(3) ? "histogram_quantile(0.9, latency_bucket)"
                                 : "histogram_quantile(0.5, rate(app.latency_bucket[2m]))");
    } else {
        generate_binary(out, depth - 1);
    }
}

/* Generates an expression that the simulator accepts. For an alert, it is usually a comparison. */
static void generate_expression(char *expression, size_t capacity, bool is_alert)
{
    static const char *const conditions[] = {" == 0", " > 5", " > 100", " < 3", " < 1000", ""};
    struct error error;
    do {
        struct text text = {expression, capacity, 0, false};
        text_clear(&text);
        generate_vector(&text, is_alert ? draw(3) : 3);
        append_text(&text, is_alert ? PICK(conditions) : "");
        if (text.cut)
            expression[0] = 0;
    } while (!promql_check(lab, expression, &error));
}

static const char *name_add(void *, struct text *text, const struct kind *kind, unsigned metric)
{
    text_add(text, "lab_");
    text_add(text, kind->metrics[metric].name);
    return NULL;
}

/* Translates an expression for promtool, in which `is_up_metric` is also one of the test's series.
 */
static const char *translate_expression(const char *expression)
{
    static char buffer[4096];
    struct text text = TEXT(buffer);
    text_clear(&text);
    assert_true(promql_write(lab, expression, &(struct promql_names){.metric = name_add}, &text));
    assert_false(text.cut);
    return buffer;
}

/* --- Expected results ------------------------------------------------------------------------- */

static void write_labels(const struct promql_row *row, const char *extra_labels)
{
    fprintf(tests_file, "{labels: '{%s", extra_labels);
    if (row->target)
        fprintf(tests_file, "%sname=\"%s\"", extra_labels[0] ? "," : "",
                samples_target_name(lab, &scraped, row->target));
    if (row->bucket)
        fprintf(tests_file, "%sle=\"%s\"", extra_labels[0] || row->target ? "," : "",
                bucket_bound(row->bucket));
    fputs("}', value: ", tests_file);
}

static void write_value(double value)
{
    if (value == value && value - value != 0)
        fputs(value > 0 ? ".inf}, " : "-.inf}, ", tests_file);
    else
        fprintf(tests_file, "%.17g}, ", value);
}

/* Adding 0 drops the metric's name. A NaN row equals nothing, so such rows are only counted. */
static void write_query_test(const char *expression, uint64_t at_s)
{
    struct query_result result = query_at(expression, at_s * 1000);
    const char *real_expression = translate_expression(expression);
    uint32_t non_nan_count = 0;
    fprintf(tests_file, "  - eval_time: %us\n    expr: '(%s) + 0 == (%s) + 0'\n    exp_samples: [",
            (unsigned)at_s, real_expression, real_expression);
    for (uint32_t i = 0; i < result.count; i++) {
        if (result.rows[i].value != result.rows[i].value)
            continue;
        write_labels(&result.rows[i], "");
        write_value(result.rows[i].value);
        non_nan_count++;
    }
    fputs("]\n", tests_file);
    comparison_count++;
    if (non_nan_count == result.count)
        return;
    fprintf(tests_file,
            "  - eval_time: %us\n    expr: 'count((%s) + 0)'\n    exp_samples: [{labels: '{}', "
            "value: %u}]\n",
            (unsigned)at_s, real_expression, result.count);
}

/* A sum of non-integers depends on the order of addition, so its last digits may differ. */
static void write_sum_test(const char *expression, uint64_t at_s)
{
    struct query_result result = query_at(expression, at_s * 1000);
    double value = result.rows[0].value, tolerance = value < 0 ? -value * 1e-13 : value * 1e-13;
    const char *real_expression = translate_expression(expression);
    if (result.count == 0 || value != value || value - value != 0)
        fprintf(tests_file,
                "  - eval_time: %us\n    expr: '(%s) - (%s) == 0'\n    exp_samples: []\n",
                (unsigned)at_s, real_expression, real_expression);
    else
        fprintf(tests_file,
                "  - eval_time: %us\n    expr: 'count((%s) >= %.17g <= %.17g)'\n    exp_samples: "
                "[{labels: '{}', value: 1}]\n",
                (unsigned)at_s, real_expression, value - tolerance, value + tolerance);
    comparison_count++;
}

static void write_query_tests(void)
{
    static const char *const sums[] = {
        "sum(rate(total_commands_processed[90s]))",
        "avg(keys)",
        "avg(rate(expired_keys[2m])) * 60",
        "avg(keys) / avg(connected_clients)",
        "histogram_quantile(0.99, sum by (le) (rate(latency_bucket[2m])))",
        "histogram_quantile(0.5, sum by (le) (latency_bucket))",
        "sum(avg_over_time(keys[3m])) - a.keys"};
    char expression[PROMQL_BYTES + 1];
    for (unsigned i = 0; i < QUERIES; i++) {
        generate_expression(expression, 400, false);
        for (unsigned t = 0; t < TIMES_PER_QUERY; t++)
            write_query_test(expression, draw(2) ? draw(SCRAPES) * 15 : draw(SCRAPES * 15 + 400));
    }
    for (unsigned i = 0; i < SUMS; i++)
        write_sum_test(PICK(sums), draw(SCRAPES * 15));
}

/* --- Rules ------------------------------------------------------------------------------------ */

struct random_rule {
    char expression[PROMQL_BYTES + 1];
    struct rule_times times;
};

static struct random_rule random_rules[RULES];

static void generate_rules(void)
{
    static const unsigned keep_firing_choices[] = {0, 0, 30, 60, 100};
    fputs("groups:\n- name: lab\n  rules:\n", rules_file);
    for (unsigned i = 0; i < RULES; i++) {
        struct random_rule *rule = &random_rules[i];
        unsigned for_s = draw(5) * 15 + draw(2) * 5, keep_firing_s = PICK(keep_firing_choices);
        generate_expression(rule->expression, 200, true);
        rule->times = (struct rule_times){for_s * SECOND_NS, keep_firing_s * SECOND_NS};
        fprintf(rules_file, "  - {alert: r%u, expr: '%s', for: %us, keep_firing_for: %us}\n", i,
                translate_expression(rule->expression), for_s, keep_firing_s);
    }
}

static void write_rule_tests(void)
{
    char label[64];
    for (unsigned i = 0; i < RULES; i++) {
        struct rule rule = {0};
        for (uint64_t at_s = 0; at_s < SCRAPES * 15; at_s += 15) {
            rule_evaluate(lab, &scraped, random_rules[i].expression, &random_rules[i].times,
                          at_s * SECOND_NS, &rule);
            fprintf(tests_file,
                    "  - eval_time: %us\n    expr: 'ALERTS{alertname=\"r%u\"} + 0'\n    "
                    "exp_samples: [",
                    (unsigned)at_s, i);
            for (uint32_t row = 0; row < rule.rows.count; row++) {
                const struct rule_row *at = vector_at(&lab->region, &rule.rows, row);
                snprintf(label, sizeof label, "alertname=\"r%u\",alertstate=\"%s\"", i,
                         at->fired_ns == TIME_NEVER ? "pending" : "firing");
                write_labels(&at->row, label);
                fputs("1}, ", tests_file);
            }
            fputs("]\n", tests_file);
            comparison_count++;
        }
        rule_clear(lab, &rule);
    }
}

/* --- Running promtool ------------------------------------------------------------------------- */

static int run_promtool(const char *promtool, const char *folder)
{
    char command[1024];
    fflush(NULL);
    snprintf(command, sizeof command,
             "cd '%s' && '%s' test rules tests.yml >said 2>&1; status=$?; head -c 6000 said; exit "
             "$status",
             folder, promtool);
    return system(command);
}

int main(int argc, char **argv)
{
    const char *promtool = getenv("OUTAGE_PROMTOOL");
    char folder[] = "/tmp/outage-promtool-XXXXXX", path[64], command[64];
    draws = argc > 1 ? (uint64_t)atoi(argv[1]) : draws;
    if (!promtool || access(promtool, X_OK) != 0) {
        puts("Nothing was compared: promtool is not there. ./check fetches it.");
        return NOT_RUN;
    }
    if (!mkdtemp(folder))
        return 1;
    snprintf(path, sizeof path, "%s/tests.yml", folder);
    tests_file = fopen(path, "w");
    snprintf(path, sizeof path, "%s/rules.yml", folder);
    rules_file = fopen(path, "w");
    if (!tests_file || !rules_file)
        return 1;
    open_world();
    generate_rules();
    fputs("rule_files: [rules.yml]\nevaluation_interval: 15s\ntests:\n", tests_file);
    for (unsigned i = 0; i < GROUPS; i++) {
        generate_all_series();
        fputs("  promql_expr_test:\n", tests_file);
        write_query_tests();
        write_rule_tests();
    }
    close_monitor(NULL);
    int status = run_promtool(promtool, folder);
    printf("%u answers beside promtool's: %s\n", comparison_count,
           status ? "they differ" : "the same");
    if (status) {
        printf("see %s\n", folder);
        return 1;
    }
    snprintf(command, sizeof command, "rm -r '%s'", folder);
    return system(command) != 0;
}
