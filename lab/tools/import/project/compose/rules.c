/*
 * Imports Prometheus rule files. An alert is imported if the simulator has its metrics, which is
 * checked by adding it to a trial world that contains all the imported components.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/session/session.h"
#include "lab/tools/import/project/compose/scrape_jobs.h"
#include "sim/monitor/promql.h"

/* Converts an alert name such as ShopDown to shop-down. */
static void make_alert_name(struct plan *plan, char name[PLAN_NAME_BYTES], const char *from)
{
    char buffer[2 * PLAN_NAME_BYTES];
    struct text text = TEXT_CLEARED(buffer);
    for (const char *at = from; *at; at++) {
        if (at > from && *at >= 'A' && *at <= 'Z' && at[-1] >= 'a')
            text_add_char(&text, '-');
        text_add_char(&text, *at);
    }
    plan_name(plan, name, buffer, "alert");
}

static void report_alert_limits(const struct compose *compose, const char *name,
                                const struct rule_translation *translation)
{
    if (translation->has_empty_selector)
        fprintf(
            compose->world,
            TR("# %s: no scrape target has one of this rule's series, so that selector is empty\n",
               "# %s: 이 규칙의 시계열을 제공하는 수집 대상이 없어 셀렉터의 결과가 비어 "
               "있습니다.\n"),
            name);
    if (translation->uses_spring)
        import_assume(compose->import, "%s",
                      TR("Spring's metrics are one series for each instance, without URIs or "
                         "memory pools, and errors include 4xx responses.",
                         "Spring 지표는 URI나 메모리 풀의 구분 없이 인스턴스마다 시계열 하나이며, "
                         "errors에는 4xx 응답도 포함됩니다."));
    if (translation->uses_buckets)
        import_assume(compose->import, "%s",
                      TR("Latency alerts need percentiles-histogram in the app, and use coarser "
                         "buckets here.",
                         "지연 시간 알림에는 앱의 percentiles-histogram 설정이 필요하며, 모델의 "
                         "버킷은 실제보다 간격이 넓습니다."));
}

static bool create_alert(struct compose *compose, const struct yaml *yaml, yaml_value rule,
                         struct rule_translation *translation, struct session *trial)
{
    const char *wait = yaml_text(yaml, yaml_at(yaml, rule, "for"));
    const char *severity =
        yaml_text(yaml, yaml_at(yaml, yaml_at(yaml, rule, "labels"), "severity"));
    uint64_t wait_ns = wait ? promql_parse_duration(wait, strlen(wait)) : 0;
    char name[PLAN_NAME_BYTES], line[PROMQL_BYTES];
    struct text text = TEXT_CLEARED(line);
    struct error error;
    make_alert_name(compose->plan, name, yaml_text(yaml, yaml_at(yaml, rule, "alert")));
    TEXT_TEMPLATE(&text, "alert {0} \"", name);
    if (!trial || !translation->expression || !rule_expression_translate(translation, &text))
        return false;
    text_add(&text, wait_ns > 0 ? "\" for=" : "\"");
    if (wait_ns > 0)
        value_add_exact(&text, wait_ns, UNIT_DURATION, NULL);
    text_add(&text, severity && import_has(severity, "warn|info|ticket|low|none")
                        ? " severity=ticket"
                        : "");
    if (text.cut || !session_line(trial, line, &error))
        return false;
    report_alert_limits(compose, name, translation);
    fprintf(compose->world, "%s\n", line);
    return true;
}

/* Builds the world as written so far. Returns NULL if it cannot be built. */
static struct session *open_trial_session(const struct compose *compose)
{
    struct error error;
    const struct session_options options = {.language = compose->import->language};
    if (fflush(compose->world) != 0)
        abort();
    const char *script = *compose->import->world_text;
    struct session *trial = session_open(script, strlen(script), &options, &error);
    if (!trial || session_build(trial) != SESSION_FAILED)
        return trial;
    session_close(trial);
    return NULL;
}

static void import_alert_rule(struct scrape_jobs *jobs, const struct yaml *yaml, yaml_value rule,
                              struct session *trial)
{
    struct compose *compose = jobs->compose;
    const char *name = yaml_text(yaml, yaml_at(yaml, rule, "alert"));
    const uint32_t line = yaml_line(yaml, rule);
    const yaml_value expression = yaml_at(yaml, rule, "expr");
    struct rule_translation translation = {.jobs = jobs,
                                           .world = trial ? session_variant(trial, 0)->world : NULL,
                                           .expression = yaml_text(yaml, expression),
                                           .line = expression ? yaml_line(yaml, expression) : line};

    if (!name) {
        compose_report_skipped(compose, line, "record", "recording rules are not simulated",
                               "recording rule은 시뮬레이션하지 않습니다");
    } else if (create_alert(compose, yaml, rule, &translation, trial)) {
        if (yaml_at(yaml, rule, "keep_firing_for"))
            compose_report_skipped(compose, line, "keep_firing_for", "not simulated",
                                   "시뮬레이션하지 않음");
    } else if (translation.is_undecided) {
        compose_report_skipped(compose, line, name,
                               "the files do not show which targets have this rule's series",
                               "이 규칙의 시계열이 어느 타깃에 있는지 파일만으로는 알 수 없습니다");
    } else {
        compose_report_skipped(compose, line, name,
                               "this rule uses a metric, label or function that is not simulated",
                               "지원하지 않는 지표, 레이블 또는 함수를 사용하는 규칙입니다");
    }
}

void compose_rules_make(struct compose *compose, const char *text, struct scrape_jobs *jobs)
{
    struct yaml *yaml = yaml_open(compose->import, text);
    if (!yaml)
        return;
    struct session *trial = open_trial_session(compose);
    for (yaml_value group = yaml_first(yaml, yaml_at(yaml, yaml_root(yaml), "groups")); group;
         group = yaml_next(yaml, group)) {
        if (yaml_at(yaml, group, "interval"))
            compose_report_skipped(compose, yaml_line(yaml, yaml_at(yaml, group, "interval")),
                                   "interval", "all alerts use evaluation_interval",
                                   "모든 알림에 evaluation_interval을 적용합니다");
        for (yaml_value rule = yaml_first(yaml, yaml_at(yaml, group, "rules")); rule;
             rule = yaml_next(yaml, rule))
            import_alert_rule(jobs, yaml, rule, trial);
    }
    session_close(trial);
    yaml_close(yaml);
}
