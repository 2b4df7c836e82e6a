/* Writes the result of `outage brief --json`. */
#include "lab/modes/brief/rules/internal.h"

#include "lab/output/export/json.h"

/* Dollar amounts are stored in cents. */
static void write_money(struct json *json, const char *name, const struct brief *brief,
                        uint64_t amount)
{
    if (brief_is_in_won(brief))
        json_u64(json, name, amount);
    else
        json_value(json, name,
                   &(struct value){.unit = UNIT_FACTOR, .number = (int64_t)amount * 10});
}

static void write_requirement_json(struct json *json, const struct brief *brief,
                                   const struct brief_result *result, uint32_t i,
                                   enum language language)
{
    const struct brief_finding *finding = &result->requirements[i];
    const struct brief_run *run = &result->runs[finding->run];
    bool failed = finding->since_ns != TIME_NEVER;
    json_open(json, NULL, '{');
    json_string(json, "text", brief->requirements[i].description[language]);
    json_bool(json, "held", finding->passed);
    if (finding->known)
        json_value(json, "found", &finding->measured);
    else
        json_null(json, "found");
    if (failed)
        json_u64(json, "since_ns", finding->since_ns);
    else
        json_null(json, "since_ns");
    json_optional_string(json, "broken_part",
                         !failed             ? NULL
                         : run->component[0] ? run->component
                                             : run->fault_target);
    json_string(json, "trial", brief->trials[brief->requirements[i].trial].title[language]);
    json_optional_string(json, "miss",
                         finding->passed ? NULL : brief_failure_reason(brief, result, i, language));
    json_close(json, '}');
}

static void write_hosts_json(struct json *json, const char *key, const struct brief_hosts *hosts)
{
    json_open(json, key, '[');
    for (uint32_t i = 0; i < hosts->count; i++)
        json_string(json, NULL, hosts->names[i]);
    json_close(json, ']');
}

static void write_goal_json(struct json *json, const struct brief_trying *evaluation, uint32_t run,
                            const struct brief_goal *goal, enum language language)
{
    const struct brief_requirement *requirement =
        &evaluation->brief->requirements[goal->requirement];
    uint64_t recovery_ns = TIME_NEVER;
    if (run != BRIEF_NO_RUN && requirement->within_ns)
        recovery_ns = brief_evaluation_get_finding(evaluation, run, goal->requirement).recovery_ns;

    json_open(json, NULL, '{');
    json_string(json, "text", requirement->description[language]);
    json_bool(json, "passed", goal->passed);
    json_optional_string(json, "figure", goal->figure[language]);
    if (recovery_ns != TIME_NEVER)
        json_u64(json, "recovery_ns", recovery_ns);
    else
        json_null(json, "recovery_ns");
    json_optional_string(json, "cause", goal->cause.sentence[language]);
    json_optional_string(json, "component", goal->cause.component);
    json_optional_string(json, "mark", goal->cause.mark[language]);
    json_close(json, '}');
}

static void write_tests_json(struct json *json, const struct brief_trying *evaluation,
                             enum language language)
{
    struct brief_report *report = brief_report_make(evaluation);
    json_open(json, "tests", '[');
    for (const struct brief_test *test = report->tests; test < report->tests + report->test_count;
         test++) {
        json_open(json, NULL, '{');
        json_string(json, "title", test->title[language]);
        json_string(json, "trial", evaluation->brief->trials[test->trial].title[language]);
        if (test->level)
            json_u64(json, "level", test->level);
        json_optional_string(json, "target", test->target);
        json_bool(json, "passed", test->passed);
        json_open(json, "goals", '[');
        for (uint32_t i = 0; i < test->goal_count; i++)
            write_goal_json(json, evaluation, test->run, &test->goals[i], language);
        json_close(json, ']');
        json_close(json, '}');
    }
    json_close(json, ']');
    brief_report_free(report);
}

void brief_evaluation_print_json(const struct brief_trying *evaluation, enum language language)
{
    const struct brief *brief = evaluation->brief;
    const struct brief_result *result = evaluation->result;
    char line[200] = "";
    struct json json = {.file = stdout};
    brief_budget_add(&TEXT(line), brief, result->budget, language);

    json_open(&json, NULL, '{');
    json_string(&json, "schema", "outage.brief/1");
    json_string(&json, "brief", brief->id);
    if (result->level)
        json_u64(&json, "level", result->level);
    json_bool(&json, "passed", result->passed);
    write_money(&json, "cost", brief, result->cost);
    write_money(&json, "budget", brief, result->budget);
    json_string(&json, "currency", brief->currency);
    json_u64(&json, "machines", result->host_count);
    json_optional_string(&json, "too_large", result->unpriced_host);
    json_optional_string(&json, "unused_host", result->unused_hosts.names[0]);
    write_hosts_json(&json, "unused_hosts", &result->unused_hosts);
    json_optional_string(&json, "oversized_heap", result->oversized_heap);
    write_hosts_json(&json, "overcommitted_hosts", &result->overcommitted_hosts);
    json_open(&json, "needs", '[');
    json_open(&json, NULL, '{');
    json_string(&json, "text", line);
    json_bool(&json, "held", result->within_budget);
    write_money(&json, "found", brief, result->cost);
    for (const char *const *key =
             (const char *const[]){"since_ns", "broken_part", "trial", "miss", NULL};
         *key; key++)
        json_null(&json, *key);
    json_close(&json, '}');
    for (uint32_t i = 0; i < brief->requirement_count; i++)
        if (brief_trial_applies(&brief->trials[brief->requirements[i].trial], result->level))
            write_requirement_json(&json, brief, result, i, language);
    json_close(&json, ']');
    write_tests_json(&json, evaluation, language);
    json_close(&json, '}');
}
