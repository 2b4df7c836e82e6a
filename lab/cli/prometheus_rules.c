/* Implements `outage rules FILE`, which prints a world's alerts as a Prometheus rules file. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/output/export/exporter_names.h"
#include "lab/session/session.h"
#include "sim/monitor/promql.h"

/* The metrics in an expression that no exporter provides. */
struct unknown {
    char names[400];
    struct text text;
};

static const char *write_metric_name(void *user, struct text *text, const struct kind *kind,
                                     unsigned metric)
{
    struct unknown *unknown = user;
    size_t name_start = text->used;
    bool known;
    const char *labels = exporter_name_append(text, kind, metric, &known);
    const char *name = text->at + name_start;
    if (!known && !strstr(unknown->names, name))
        text_printf(&unknown->text, "%s%s", unknown->names[0] ? ", " : "", name);
    return labels;
}

static uint64_t choice_value(void *, const struct kind *kind, unsigned metric, uint64_t index)
{
    return exporter_choice_value(kind, metric, index);
}

/* A duration of 0 is omitted, because it is the Prometheus default. */
static void print_duration(const struct world *world, uint32_t id, const char *parameter)
{
    int index = parameter_find(component_kind(world, id), parameter);
    uint64_t ns = parameter_get(world, id, (unsigned)index);
    char duration[32];
    promql_append_duration(&TEXT(duration), ns);
    if (ns > 0)
        printf("        %s: %s\n", parameter, duration);
}

static bool print_alert(struct world *world, uint32_t id, enum language language)
{
    char expression[4 * PROMQL_BYTES];
    struct text text = TEXT(expression);
    struct unknown unknown = {.names = ""};
    unknown.text = TEXT(unknown.names);
    const struct promql_names names = {&unknown, write_metric_name, choice_value};
    const struct kind *kind = component_kind(world, id);
    int severity = parameter_find(kind, "severity");
    char level[32];
    if (!promql_write(world, parameter_text_by_name(world, id, "expr"), &names, &text))
        return false;
    if (unknown.names[0])
        printf(tr(language, "      # no exporter provides %s; expose it from your application\n",
                  "      # 익스포터가 제공하지 않는 지표이므로 직접 노출해야 합니다: %s\n"),
               unknown.names);
    value_add_exact(&TEXT(level), parameter_get(world, id, (unsigned)severity), UNIT_CHOICE,
                    kind->parameters[severity].named);
    printf("      - alert: %s\n        expr: '%s'\n", component_at(world, id)->name, expression);
    print_duration(world, id, "for");
    print_duration(world, id, "keep_firing_for");
    printf("        labels:\n          severity: %s\n", level);
    return true;
}

static int print_rules(struct world *world, const char *file, enum language language)
{
    uint32_t id = component_next(world, 0, KIND_ALERT);
    if (!id) {
        struct error error;
        error_set(&error, ERROR_NO_ALERTS, 0, NULL);
        batch_error(file, NULL, &error, language);
        return STATUS_WRONG;
    }
    puts(tr(language,
            "# Add this file to rule_files in Prometheus. Each target needs a `name` label set to "
            "the component name\n# (set it with labels in static_configs, or with "
            "relabel_configs).",
            "# 이 파일을 Prometheus의 rule_files에 추가하세요. 각 타깃에는 구성 요소 이름을 담은 "
            "name 레이블이 필요합니다\n# (static_configs의 labels 또는 relabel_configs로 지정)."));
    puts("groups:\n  - name: outage\n    rules:");
    for (; id; id = component_next(world, id, KIND_ALERT))
        if (!print_alert(world, id, language))
            return STATUS_DEFECT;
    return STATUS_HELD;
}

int batch_rules(int argc, char **argv, enum language language)
{
    size_t bytes;
    struct error error;
    batch_guard();
    if (argc != 2 || (argv[1][0] == '-' && argv[1][1]))
        return batch_usage(argc > 1 ? argv[argc > 2 ? 2 : 1] : "", "rules", language);
    char *script = batch_read(argv[1], &bytes, language);
    if (!script)
        return STATUS_WRONG;
    const struct session_options options = {.language = language, .file = argv[1]};
    struct session *session = session_open(script, bytes, &options, &error);
    int status = STATUS_WRONG;
    if (!session)
        batch_error(argv[1], NULL, &error, language);
    else if (session_build(session) == SESSION_FAILED)
        batch_error(argv[1], session_failed_command(session), session_error(session), language);
    else
        status = print_rules(session_variant(session, 0)->world, argv[1], language);
    session_close(session);
    free(script);
    return batch_flush(status, language);
}
