/*
 * Compares the simulator with promtool on random series, queries and rules. Every value must be
 * bit-identical, and every alert must be pending and firing at the same evaluations.
 *
 * A single promtool run covers all cases. If promtool is missing (./check fetches it), nothing is
 * compared and the test says so. An optional argument sets the seed.
 */
#include "tests/unit/fixtures/splitmix.h"
#include "tests/unit/fixtures/promql_fixture.h"

#include <unistd.h>

#define NOT_RUN 77 /* The skip code in tests/CMakeLists.txt. */

enum { GROUPS = 8, SCRAPES = 40, QUESTIONS = 32, TIMES = 3, RULES = 16, SUMS = 10 };

static uint64_t draws = 2042;
static FILE *tests, *rules;
static unsigned compared;

static unsigned draw(unsigned bound)
{
    return (unsigned)draws_next(&draws, bound);
}

#define PICK(list) (list)[draw(sizeof(list) / sizeof *(list))]

/* --- The world and its series ----------------------------------------------------------------- */

static const char *const parts[] = {"a", "b", "c", "users", "app"};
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
static void series_draw(const char *part, const char *metric, unsigned bucket, bool counter)
{
    char name[80], le[32] = "";
    snprintf(name, sizeof name, "%s.%s", part, metric);
    if (bucket)
        snprintf(le, sizeof le, ",le=\"%s\"", bucket_bound(bucket));
    bool up = strcmp(metric, "up") == 0, gone = false;
    fprintf(tests, "  - series: '%s%s{name=\"%s\"%s}'\n    values: '", up ? "" : "lab_", metric,
            part, le);
    struct series_name series = series_of(name, bucket);
    double value = draw(3) ? draw(5) : draw(100000);
    for (unsigned i = 0; i < SCRAPES; i++) {
        unsigned what = draw(30);
        uint64_t at_ns = i * 15 * SECOND_NS;
        if (what == 0 || gone) {
            gone = draw(4) != 0;
            samples_add_stale(lab, &scraped, series, at_ns);
            fputs("stale ", tests);
            continue;
        }
        if (what == 1) {
            fputs("_ ", tests);
            continue;
        }
        if (up)
            value = draw(4) != 0;
        else if (counter && what == 2)
            value = draw(20);
        else if (counter)
            value += draw(3) ? draw(200) : 0;
        else if (draw(2))
            value = draw(2) ? draw(10) : draw(2000);
        samples_add(lab, &scraped, series, at_ns, value);
        fprintf(tests, "%.17g ", value);
    }
    fputs("'\n", tests);
}

static void world_draw(void)
{
    samples_clear(lab, &scraped);
    fputs("- interval: 15s\n  input_series:\n", tests);
    for (unsigned i = 0; i < 5; i++)
        series_draw(parts[i], "up", 0, false);
    for (unsigned i = 0; i < 3; i++)
        for (unsigned j = 0; j < 2; j++) {
            series_draw(parts[i], gauges[j], 0, false);
            series_draw(parts[i], counters[j], 0, true);
        }
    for (unsigned i = 3; i < 5; i++)
        for (unsigned bucket = 1; bucket <= BUCKETS; bucket++)
            series_draw(parts[i], "latency_bucket", bucket, true);
}

/* --- Expressions ------------------------------------------------------------------------------ */

static void add(struct text *to, const char *words)
{
    text_add(to, words);
}

static void selector_draw(struct text *to, const char *metric, bool window)
{
    static const char *const windows[] = {"[15s]", "[40s]", "[1m]", "[90s]", "[5m]", "[20m]"};
    static const char *const offsets[] = {" offset 30s", " offset 2m", " offset 50s"};
    static const char *const owners[] = {"a.", "b.", "c.", "*.", "", "*."};
    add(to, PICK(owners));
    add(to, metric);
    if (window)
        add(to, PICK(windows));
    if (draw(8) == 0)
        add(to, PICK(offsets));
}

static void number_draw(struct text *to)
{
    static const char *const numbers[] = {"0", "1", "2", "0.5", "3.25", "100", "1e3", "0.3"};
    add(to, PICK(numbers));
}

static void vector_draw(struct text *to, unsigned depth);

static void binary_draw(struct text *to, unsigned depth)
{
    static const char *const signs[] = {" + ",      " - ",  " * ",   " / ",      " > ",
                                        " < ",      " >= ", " == ",  " != ",     " <= bool ",
                                        " > bool ", " or ", " and ", " unless ", " or "};
    const char *sign = PICK(signs);
    bool set = strchr("oau", sign[1]) != NULL, number = !set && draw(2);
    bool left = number && draw(2), parentheses = draw(2);
    add(to, parentheses ? "(" : "");
    if (left)
        number_draw(to);
    else
        vector_draw(to, depth);
    add(to, sign);
    if (number && !left)
        number_draw(to);
    else
        vector_draw(to, depth);
    add(to, parentheses ? ")" : "");
}

/* Generates only expressions that do not depend on the order of the series, which promtool
 * shuffles. */
static void vector_draw(struct text *to, unsigned depth)
{
    static const char *const windows[] = {"rate(", "increase(", "avg_over_time(", "max_over_time("};
    static const char *const picks[] = {"max(", "min(", "count(", "max by (name) (",
                                        "count by (name) ("};
    unsigned what = depth ? draw(14) : draw(5);
    if (what < 2) {
        selector_draw(to, draw(4) ? PICK(gauges) : "up", false);
    } else if (what < 5) {
        const char *function = PICK(windows);
        add(to, function);
        selector_draw(to, function[0] == 'r' || function[0] == 'i' ? PICK(counters) : PICK(gauges),
                      true);
        add(to, ")");
    } else if (what < 7) {
        add(to, PICK(picks));
        vector_draw(to, depth - 1);
        add(to, ")");
    } else if (what == 7) {
        add(to, "sum(");
        selector_draw(to, PICK(gauges), false);
        add(to, ")");
    } else if (what == 8) {
        add(to, draw(2) ? "absent(" : "-(");
        vector_draw(to, depth - 1);
        add(to, ")");
    } else if (what == 9) {
        add(to, draw(3) ? "histogram_quantile(0.9, latency_bucket)"
                        : "histogram_quantile(0.5, rate(app.latency_bucket[2m]))");
    } else {
        binary_draw(to, depth - 1);
    }
}

/* Generates an expression that the simulator accepts. For an alert, it is usually a comparison. */
static void expression_draw(char *words, size_t room, bool alert)
{
    static const char *const conditions[] = {" == 0", " > 5", " > 100", " < 3", " < 1000", ""};
    struct error error;
    do {
        struct text text = {words, room, 0, false};
        text_clear(&text);
        vector_draw(&text, alert ? draw(3) : 3);
        add(&text, alert ? PICK(conditions) : "");
        if (text.cut)
            words[0] = 0;
    } while (!promql_check(lab, words, &error));
}

static const char *name_add(void *user, struct text *text, const struct kind *kind, unsigned metric)
{
    (void)user;
    text_add(text, "lab_");
    text_add(text, kind->metrics[metric].name);
    return NULL;
}

/* Translates an expression for promtool, in which `up` is also one of the test's series. */
static const char *translated(const char *words)
{
    static char to[4096];
    struct text text = TEXT(to);
    text_clear(&text);
    assert_true(promql_write(lab, words, &(struct promql_names){.metric = name_add}, &text));
    assert_false(text.cut);
    return to;
}

/* --- Expected results ------------------------------------------------------------------------- */

static void labels_write(const struct promql_row *row, const char *more)
{
    fprintf(tests, "{labels: '{%s", more);
    if (row->target)
        fprintf(tests, "%sname=\"%s\"", more[0] ? "," : "",
                samples_target_name(lab, &scraped, row->target));
    if (row->bucket)
        fprintf(tests, "%sle=\"%s\"", more[0] || row->target ? "," : "", bucket_bound(row->bucket));
    fputs("}', value: ", tests);
}

static void value_write(double value)
{
    if (value == value && value - value != 0)
        fputs(value > 0 ? ".inf}, " : "-.inf}, ", tests);
    else
        fprintf(tests, "%.17g}, ", value);
}

/* Adding 0 drops the metric's name. A NaN row equals nothing, so such rows are only counted. */
static void question_write(const char *words, uint64_t at_s)
{
    struct answer answer = ask_at(words, at_s * 1000);
    const char *real = translated(words);
    uint32_t numbers = 0;
    fprintf(tests, "  - eval_time: %us\n    expr: '(%s) + 0 == (%s) + 0'\n    exp_samples: [",
            (unsigned)at_s, real, real);
    for (uint32_t i = 0; i < answer.count; i++) {
        if (answer.rows[i].value != answer.rows[i].value)
            continue;
        labels_write(&answer.rows[i], "");
        value_write(answer.rows[i].value);
        numbers++;
    }
    fputs("]\n", tests);
    compared++;
    if (numbers == answer.count)
        return;
    fprintf(tests,
            "  - eval_time: %us\n    expr: 'count((%s) + 0)'\n    exp_samples: [{labels: '{}', "
            "value: %u}]\n",
            (unsigned)at_s, real, answer.count);
}

/* A sum of non-integers depends on the order of addition, so its last digits may differ. */
static void sum_write(const char *words, uint64_t at_s)
{
    struct answer answer = ask_at(words, at_s * 1000);
    double value = answer.rows[0].value, slack = value < 0 ? -value * 1e-13 : value * 1e-13;
    const char *real = translated(words);
    if (answer.count == 0 || value != value || value - value != 0)
        fprintf(tests, "  - eval_time: %us\n    expr: '(%s) - (%s) == 0'\n    exp_samples: []\n",
                (unsigned)at_s, real, real);
    else
        fprintf(tests,
                "  - eval_time: %us\n    expr: 'count((%s) >= %.17g <= %.17g)'\n    exp_samples: "
                "[{labels: '{}', value: 1}]\n",
                (unsigned)at_s, real, value - slack, value + slack);
    compared++;
}

static void questions_write(void)
{
    static const char *const sums[] = {
        "sum(rate(total_commands_processed[90s]))",
        "avg(keys)",
        "avg(rate(expired_keys[2m])) * 60",
        "avg(keys) / avg(connected_clients)",
        "histogram_quantile(0.99, sum by (le) (rate(latency_bucket[2m])))",
        "histogram_quantile(0.5, sum by (le) (latency_bucket))",
        "sum(avg_over_time(keys[3m])) - a.keys"};
    char words[PROMQL_BYTES + 1];
    for (unsigned i = 0; i < QUESTIONS; i++) {
        expression_draw(words, 400, false);
        for (unsigned t = 0; t < TIMES; t++)
            question_write(words, draw(2) ? draw(SCRAPES) * 15 : draw(SCRAPES * 15 + 400));
    }
    for (unsigned i = 0; i < SUMS; i++)
        sum_write(PICK(sums), draw(SCRAPES * 15));
}

/* --- Rules ------------------------------------------------------------------------------------ */

struct drawn_rule {
    char words[PROMQL_BYTES + 1];
    struct rule_times times;
};

static struct drawn_rule drawn[RULES];

static void rules_draw(void)
{
    static const unsigned keeps[] = {0, 0, 30, 60, 100};
    fputs("groups:\n- name: lab\n  rules:\n", rules);
    for (unsigned i = 0; i < RULES; i++) {
        struct drawn_rule *rule = &drawn[i];
        unsigned wait = draw(5) * 15 + draw(2) * 5, keep = PICK(keeps);
        expression_draw(rule->words, 200, true);
        rule->times = (struct rule_times){wait * SECOND_NS, keep * SECOND_NS};
        fprintf(rules, "  - {alert: r%u, expr: '%s', for: %us, keep_firing_for: %us}\n", i,
                translated(rule->words), wait, keep);
    }
}

static void rules_compare(void)
{
    char label[64];
    for (unsigned i = 0; i < RULES; i++) {
        struct rule rule = {0};
        for (uint64_t at_s = 0; at_s < SCRAPES * 15; at_s += 15) {
            rule_evaluate(lab, &scraped, drawn[i].words, &drawn[i].times, at_s * SECOND_NS, &rule);
            fprintf(tests,
                    "  - eval_time: %us\n    expr: 'ALERTS{alertname=\"r%u\"} + 0'\n    "
                    "exp_samples: [",
                    (unsigned)at_s, i);
            for (uint32_t row = 0; row < rule.rows.count; row++) {
                const struct rule_row *at = vector_at(&lab->region, &rule.rows, row);
                snprintf(label, sizeof label, "alertname=\"r%u\",alertstate=\"%s\"", i,
                         at->fired_ns == TIME_NEVER ? "pending" : "firing");
                labels_write(&at->row, label);
                fputs("1}, ", tests);
            }
            fputs("]\n", tests);
            compared++;
        }
        rule_clear(lab, &rule);
    }
}

/* --- Running promtool ------------------------------------------------------------------------- */

static int promtool_run(const char *promtool, const char *folder)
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
    tests = fopen(path, "w");
    snprintf(path, sizeof path, "%s/rules.yml", folder);
    rules = fopen(path, "w");
    if (!tests || !rules)
        return 1;
    open_world();
    rules_draw();
    fputs("rule_files: [rules.yml]\nevaluation_interval: 15s\ntests:\n", tests);
    for (unsigned i = 0; i < GROUPS; i++) {
        world_draw();
        fputs("  promql_expr_test:\n", tests);
        questions_write();
        rules_compare();
    }
    close_monitor(NULL);
    int status = promtool_run(promtool, folder);
    printf("%u answers beside promtool's: %s\n", compared, status ? "they differ" : "the same");
    if (status) {
        printf("see %s\n", folder);
        return 1;
    }
    snprintf(command, sizeof command, "rm -r '%s'", folder);
    return system(command) != 0;
}
