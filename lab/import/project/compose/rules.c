/*
 * Imports Prometheus rule files. An alert is imported if the simulator has its metrics, which is
 * checked by adding it to a trial world that contains all the imported components.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/import/project/compose/world.h"
#include "lab/session/session.h"
#include "sim/monitor/promql.h"

static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_:";

static const struct {
    const char *metric, *name;
} exported[] = {
#define EXPORTED(kind, metric, name, labels) {metric, name},
#include "lab/output/export/exporters.def"
};

/* Returns true if an exporter's `up` metric, such as redis_up, describes this service. */
static bool is_up_metric_of(const char *name, const struct compose_service *service)
{
    if (strcmp(name, "redis_up") == 0)
        return service->type == PART_STORE;
    if (strcmp(name, "mysql_up") == 0)
        return service->type == PART_MYSQL || service->type == PART_MARIADB;
    return strcmp(name, "pg_up") == 0 && service->type == PART_POSTGRES;
}

/* Resolves {job="shop"} or {instance="shop:8080"} to component names. Returns false for any
 * other selector or if no component matches. */
static bool resolve_labels(const struct compose *compose, const char *labels,
                           const struct variables *jobs, struct text *components)
{
    char label[32], value[128], end = 0;
    if (sscanf(labels, "{ %31[a-z_] = %*[\"']%127[^\"']%*[\"'] %c", label, value, &end) != 3 ||
        end != '}')
        return false;
    int found =
        strcmp(label, "instance") == 0 ? compose_find(compose, value, strcspn(value, ":")) : -1;
    const char *job = strcmp(label, "job") == 0 ? variables_find(jobs, value) : NULL;
    text_add(components, job ? job
                         : found >= 0 && compose->services[found].component_count > 0
                             ? compose->services[found].names[0]
                             : "");
    return components->used > 0;
}

/* Appends a selector: `a.up` for one component, `(a.up or b.up)` for several, and the metric of
 * all components if `components` is empty. */
static void append_selector(struct text *to, const char *metric, const char *components)
{
    char component[PLAN_NAME_BYTES];
    bool several = strchr(components, ',') != NULL, up = strcmp(metric, "up") == 0;
    if (!components[0])
        text_printf(to, "%s%s", up ? "" : "*.", metric);
    text_add(to, several ? "(" : "");
    for (unsigned i = 0; text_list_next(&components, component, sizeof component); i++) {
        text_add(to, i > 0 ? " or " : "");
        TEXT_TEMPLATE(to, "{0}.{1}", component, metric);
    }
    text_add(to, several ? ")" : "");
}

/* Appends the word at `at`, translating a metric to the simulator's name. Returns the rest of
 * the text, or NULL if the word's labels match no component. */
static const char *append_translated_word(const struct compose *compose, const char *at,
                                          const struct variables *jobs, struct text *to)
{
    char name[128], buffer[1024];
    struct text components = TEXT_CLEARED(buffer);
    const char *end = at + strspn(at, letters), *metric = NULL;
    snprintf(name, sizeof name, "%.*s", (int)(end - at), at);
    if (*end == '{' && !resolve_labels(compose, end, jobs, &components))
        return NULL;
    for (uint32_t i = 0; i < compose->service_count; i++)
        for (uint32_t j = 0; j < compose->services[i].component_count &&
                             is_up_metric_of(name, &compose->services[i]);
             j++) {
            metric = "up";
            if (*end != '{')
                TEXT_TEMPLATE(&components, "{0}{1}", components.used > 0 ? "," : "",
                              compose->services[i].names[j]);
        }
    for (size_t i = 0; i < sizeof exported / sizeof *exported && !metric; i++)
        metric = strcmp(exported[i].name, name) == 0 ? exported[i].metric : NULL;
    if (metric || strcmp(name, "up") == 0)
        append_selector(to, metric ? metric : name, buffer);
    else
        text_add(to, strcmp(name, "instance") == 0 ? "name" : name);
    return *end == '{' ? strchr(end, '}') + 1 : end;
}

static bool append_expression(const struct compose *compose, const char *at,
                              const struct variables *jobs, struct text *to)
{
    while (at && *at) {
        if (strchr(letters, *at)) {
            at = append_translated_word(compose, at, jobs, to);
            continue;
        }
        if (strchr("\"\\#", *at))
            return false;
        if ((unsigned char)*at > ' ' || at[strspn(at, " \t\r\n")])
            text_add_bytes(to, (unsigned char)*at < ' ' ? " " : at, 1);
        at++;
    }
    return at && !to->cut;
}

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

static bool create_alert(struct compose *compose, const struct yaml *yaml, yaml_value rule,
                         const struct variables *jobs, struct session *trial)
{
    const char *expr = yaml_text(yaml, yaml_at(yaml, rule, "expr")),
               *wait = yaml_text(yaml, yaml_at(yaml, rule, "for"));
    const char *severity =
        yaml_text(yaml, yaml_at(yaml, yaml_at(yaml, rule, "labels"), "severity"));
    uint64_t wait_ns = wait ? promql_parse_duration(wait, strlen(wait)) : 0;
    char name[PLAN_NAME_BYTES], line[PROMQL_BYTES];
    struct text text = TEXT_CLEARED(line);
    struct error error;
    make_alert_name(compose->plan, name, yaml_text(yaml, yaml_at(yaml, rule, "alert")));
    TEXT_TEMPLATE(&text, "alert {0} \"", name);
    if (!expr || !append_expression(compose, expr, jobs, &text))
        return false;
    text_add(&text, wait_ns > 0 ? "\" for=" : "\"");
    if (wait_ns > 0)
        value_add_exact(&text, wait_ns, UNIT_DURATION, NULL);
    text_add(&text, severity && import_has(severity, "warn|info|ticket|low|none")
                        ? " severity=ticket"
                        : "");
    if (text.cut || !trial || !session_line(trial, line, &error))
        return false;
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

void compose_rules_make(struct compose *compose, const char *text, const struct variables *jobs)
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
             rule = yaml_next(yaml, rule)) {
            const char *name = yaml_text(yaml, yaml_at(yaml, rule, "alert"));
            if (!name)
                compose_report_skipped(compose, yaml_line(yaml, rule), "record",
                                       "recording rules are not simulated",
                                       "recording rule은 시뮬레이션하지 않습니다");
            else if (!create_alert(compose, yaml, rule, jobs, trial))
                compose_report_skipped(
                    compose, yaml_line(yaml, rule), name,
                    "this rule uses a metric, label or function that is not simulated",
                    "지원하지 않는 지표, 레이블 또는 함수를 사용하는 규칙입니다");
            else if (yaml_at(yaml, rule, "keep_firing_for"))
                compose_report_skipped(compose, yaml_line(yaml, rule), "keep_firing_for",
                                       "not simulated", "시뮬레이션하지 않음");
        }
    }
    session_close(trial);
    yaml_close(yaml);
}
