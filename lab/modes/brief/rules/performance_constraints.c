/*
 * Checks that a design does not make components faster or reduce their work. The brief fixes those
 * properties, while the learner chooses the number, placement and configuration of the components.
 *
 * Each component of the design is compared with its baseline: the component in world.lab with the
 * same name, or else any of the same kind, or else the defaults.
 */
#include "lab/modes/brief/rules/internal.h"

#include "lab/course/cheats/cheats.h"

enum rule {
    RULE_NO_LESS,
    RULE_NO_MORE,
    RULE_SAME,
    RULE_SAME_IF_EXPLICIT, /* Only if world.lab sets it explicitly. */
    RULE_STAYS_ON
};

/* A setting of a design's component, and the same setting of its baseline in world.lab. */
struct pair {
    const struct world_comparison *comparison;
    uint32_t id, baseline; /* `baseline` is 0 if there is none. */
    unsigned parameter, baseline_parameter;
    const struct parameter *row;
};

/* Returns whether world.lab sets the baseline's parameter explicitly, rather than through the
 * preset of a stack. */
static bool is_set_explicitly(const struct pair *setting)
{
    const struct world *given = setting->comparison->given;
    uint64_t preset;
    return setting->baseline &&
           parameter_is_written(given, setting->baseline, setting->baseline_parameter) &&
           !(design_preset(given, setting->baseline, setting->baseline_parameter, &preset) &&
             preset == parameter_get(given, setting->baseline, setting->baseline_parameter));
}

static uint64_t default_value(const struct parameter *row)
{
    uint64_t value = 0;
    struct error error;
    value_parse(row->initial, row->unit, row->named, &value, &error);
    return value;
}

/* Returns the parameter's value, or the maximum if it is a list. This allows a 0ms call in
 * addition to the call that takes the required time. */
static uint64_t parameter_max_value(const struct world *world, uint32_t id, unsigned parameter)
{
    return cheats_max_item(world, parameter_get(world, id, parameter));
}

static bool meets_bound(const struct pair *setting, enum rule rule)
{
    char bound_text[SETTING_BYTES] = "";
    const struct world_comparison *comparison = setting->comparison;
    uint64_t bound = default_value(setting->row),
             value = parameter_max_value(comparison->design, setting->id, setting->parameter);
    if (is_set_explicitly(setting))
        bound =
            parameter_max_value(comparison->given, setting->baseline, setting->baseline_parameter);
    else
        design_preset(comparison->design, setting->id, setting->parameter, &bound);
    if (rule == RULE_NO_LESS ? value >= bound : value <= bound)
        return true;
    value_add_exact(&TEXT(bound_text), bound, setting->row->unit, setting->row->named);
    return design_report_mismatch(comparison, setting->id, setting->parameter, bound_text);
}

/* Counts the items in a list setting. For `calls`, a target that is reached through Sentinels
 * counts too. */
static unsigned count_list_items(const struct world *world, uint32_t id, unsigned parameter)
{
    char buffer[SETTING_BYTES], word[NAME_BYTES];
    const struct kind *kind = component_kind(world, id);
    const char *list = design_format_setting(buffer, world, id, parameter);
    int via = parameter_find(kind, "via");
    unsigned count = strcmp(kind->parameters[parameter].name, "calls") == 0 && via >= 0 &&
                     parameter_text(world, id, (unsigned)via)[0];
    while (text_list_next(&list, word, sizeof word))
        count += strcmp(word, "no") != 0 && strcmp(word, "none") != 0;
    return count;
}

static bool meets_rule(const struct pair *setting, enum rule rule)
{
    char required[SETTING_BYTES], actual[SETTING_BYTES];
    const struct world_comparison *comparison = setting->comparison;
    if (rule == RULE_NO_LESS || rule == RULE_NO_MORE)
        return meets_bound(setting, rule);
    if (!setting->baseline || (rule == RULE_SAME_IF_EXPLICIT && !is_set_explicitly(setting)))
        return true;
    design_format_setting(required, comparison->given, setting->baseline,
                          setting->baseline_parameter);
    if (rule != RULE_STAYS_ON)
        return strcmp(required, design_format_setting(actual, comparison->design, setting->id,
                                                      setting->parameter)) == 0 ||
               design_report_mismatch(comparison, setting->id, setting->parameter, required);
    return count_list_items(comparison->design, setting->id, setting->parameter) >=
               count_list_items(comparison->given, setting->baseline,
                                setting->baseline_parameter) ||
           WRITE_MESSAGE(
               comparison->writer,
               "the brief requires {0}.{1}: you may replace {2}, but not remove it",
               "{0}.{1} 설정은 과제에서 정한 조건입니다: {2} 항목은 교체할 수 있지만 삭제할 수는 "
               "없습니다",
               component_at(comparison->design, setting->id)->name, setting->row->name, required);
}

static bool setting_meets_constraints(const struct pair *setting)
{
    const struct world_comparison *comparison = setting->comparison;
    const char *key = setting->row->name,
               *kind_name = component_kind(comparison->design, setting->id)->name;
    if (word_listed(key, comparison->brief->fixed_names))
        return meets_rule(setting, RULE_SAME);
    if (brief_allows_setting(comparison->brief, kind_name, key) ||
        (setting->baseline &&
         brief_allows_setting(comparison->brief,
                              component_at(comparison->given, setting->baseline)->name, key)))
        return true;

    switch (
        parameter_class_of(component_kind(comparison->design, setting->id), setting->parameter)) {
    case PARAMETER_COST:
        return meets_rule(setting, RULE_NO_LESS);
    case PARAMETER_SPEED:
        return meets_rule(setting, RULE_NO_MORE);
    case PARAMETER_MODEL:
    case PARAMETER_WORK:
        return meets_rule(setting, RULE_SAME_IF_EXPLICIT);
    case PARAMETER_DATA: /* A new component starts without data. */
        return setting->baseline !=
                   component_find(comparison->given,
                                  component_at(comparison->design, setting->id)->name) ||
               meets_rule(setting, RULE_SAME_IF_EXPLICIT);
    case PARAMETER_HARDWARE:
    case PARAMETER_FALLBACK:
        return meets_rule(setting, RULE_SAME);
    case PARAMETER_BACKEND:
    case PARAMETER_FEATURE:
        return meets_rule(setting, RULE_STAYS_ON);
    case PARAMETER_SETTING:
    case PARAMETER_CAPACITY:
    case PARAMETER_RATE: /* fixed_constraints.c checks the clients. */
    case PARAMETER_LOAD:
        break;
    }
    return true;
}

/* Checks constraints such as `given: worker.work=200ms`, which can apply to a kind that
 * world.lab does not contain. */
static bool meets_stated_constraints(const struct world_comparison *comparison, uint32_t id)
{
    char word[SETTING_BYTES], actual[SETTING_BYTES];
    const struct kind *kind = component_kind(comparison->design, id);
    for (const char *list = comparison->brief->fixed_names;
         text_list_next(&list, word, sizeof word);) {
        char *dot = strchr(word, '.'), *value = strchr(word, '=');
        struct error error;
        uint64_t number;
        if (!dot || !value || dot > value)
            continue;
        *dot = *value++ = 0;
        int i = kind_is_called(kind, word) ? parameter_find(kind, dot + 1) : -1;
        if (i < 0 ||
            strcmp(value, design_format_setting(actual, comparison->design, id, (unsigned)i)) == 0)
            continue;
        const struct parameter *row = &kind->parameters[i];
        if (row->unit == UNIT_TEXT || !value_parse(value, row->unit, row->named, &number, &error) ||
            number != parameter_max_value(comparison->design, id, (unsigned)i))
            return design_report_mismatch(comparison, id, (unsigned)i, value);
    }
    return true;
}

static bool matches_baseline(const struct world_comparison *comparison, uint32_t id,
                             uint32_t baseline)
{
    const struct kind *kind = component_kind(comparison->design, id);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const struct parameter *row = &kind->parameters[i];
        int baseline_parameter =
            baseline ? parameter_find(component_kind(comparison->given, baseline), row->name) : -1;
        if (!setting_meets_constraints(&(struct pair){comparison, id,
                                                      baseline_parameter < 0 ? 0 : baseline, i,
                                                      (unsigned)baseline_parameter, row}))
            return false;
    }
    return true;
}

static bool matches_baseline_silently(const struct world_comparison *comparison, uint32_t id,
                                      uint32_t baseline)
{
    char discarded[1];
    struct text text = TEXT(discarded);
    const struct message_writer quiet = {&text, LANGUAGE_EN, NULL};
    return matches_baseline(&(struct world_comparison){comparison->brief, comparison->given,
                                                       comparison->design, &quiet},
                            id, baseline);
}

/* Returns whether `baseline` can be the baseline for this component. Any database may replace
 * another. */
static bool is_model(const struct world_comparison *comparison, uint32_t id, uint32_t baseline)
{
    const struct kind *a = component_kind(comparison->design, id),
                      *b = component_kind(comparison->given, baseline);
    return (a == b || (parameter_find(a, "statement_cost") >= 0 &&
                       parameter_find(b, "statement_cost") >= 0)) &&
           !design_is_given(comparison->brief, comparison->given, baseline);
}

static bool component_meets_constraints(const struct world_comparison *comparison, uint32_t id)
{
    uint32_t first = 0, baseline = component_find(comparison->given,
                                                  component_at(comparison->design, id)->name);
    if (baseline && is_model(comparison, id, baseline))
        return matches_baseline(comparison, id, baseline);
    for (baseline = 0; (baseline = component_next(comparison->given, baseline, KIND_NONE)) != 0;) {
        if (!is_model(comparison, id, baseline))
            continue;
        if (matches_baseline_silently(comparison, id, baseline))
            return true;
        first = first ? first : baseline;
    }
    return matches_baseline(comparison, id, first);
}

/* Checks that some component of the design does the work of this server or worker in world.lab. */
static bool has_replacement(const struct world_comparison *comparison, uint32_t baseline)
{
    const struct component *component = component_at(comparison->given, baseline);
    for (uint32_t id = 0;
         (id = component_next(comparison->design, id, (enum kind_id)component->kind)) != 0;)
        if (!design_is_given(comparison->brief, comparison->design, id) &&
            matches_baseline_silently(comparison, id, baseline))
            return true;
    return WRITE_MESSAGE(
        comparison->writer,
        "the brief requires {0} or a replacement for it, but the design has no matching {1} "
        "component",
        "이 과제에는 {0} 역할이 필요하지만, 이를 맡을 {1} 구성 요소가 설계에 없습니다",
        component->name, component_kind(comparison->given, baseline)->name);
}

bool design_check_performance(const struct world_comparison *comparison)
{
    const struct world *given = comparison->given, *design = comparison->design;
    for (uint32_t id = 0; (id = component_next(design, id, KIND_NONE)) != 0;) {
        bool is_checked = component_is_process(design, id) ||
                          component_at(design, id)->kind == KIND_MACHINE ||
                          component_at(design, id)->kind == KIND_TABLE;
        if (is_checked && !design_is_given(comparison->brief, design, id) &&
            !(meets_stated_constraints(comparison, id) &&
              component_meets_constraints(comparison, id)))
            return false;
    }
    const char *route = cheats_find_faster_route(given, design);
    if (route && !brief_allows_setting(comparison->brief, route, "time"))
        return WRITE_MESSAGE(comparison->writer,
                             "the brief fixes how long the steps of route {0} take",
                             "{0} 라우트의 단계별 소요 시간은 과제에서 정한 조건입니다", route);
    for (uint32_t id = 0; (id = component_next(given, id, KIND_NONE)) != 0;) {
        unsigned kind = component_at(given, id)->kind;
        if ((kind == KIND_SERVER || kind == KIND_WORKER) &&
            !design_is_given(comparison->brief, given, id) && !has_replacement(comparison, id))
            return false;
    }
    return true;
}
