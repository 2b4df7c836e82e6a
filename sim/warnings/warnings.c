/* Applies the rules in rules.def and formats the warnings. */
#include <string.h>

#include "sim/kafka/producing.h"
#include "sim/kubernetes/fleet.h"
#include "sim/warnings/condition.h"

enum rule_type { RULE_NEEDS, RULE_UNUSED, RULE_WARNS, RULE_FATAL };

static const struct rule {
    enum rule_type type;
    const char *kinds, *settings, *condition;
    struct words message;
} rules[] = {
#define NEEDS(kinds, settings, condition, fix)                                                     \
    {RULE_NEEDS, kinds, settings, condition, {{fix, fix}}},
#define UNUSED(kinds, settings, condition, en, ko)                                                 \
    {RULE_UNUSED, kinds, settings, condition, {{en, ko}}},
#define WARNS(kinds, settings, condition, en, ko)                                                  \
    {RULE_WARNS, kinds, settings, condition, {{en, ko}}},
#define FATAL(kinds, settings, condition, en, ko)                                                  \
    {RULE_FATAL, kinds, settings, condition, {{en, ko}}},
#include "sim/warnings/rules.def"
};
#define RULE_COUNT (sizeof rules / sizeof *rules)

static void append_message(struct text *text, const struct subject *subject, const char *message)
{
    char operand[NAME_BYTES];
    for (const char *open; (open = strchr(message, '{')); message = strchr(open, '}') + 1) {
        text_add_bytes(text, message, (size_t)(open - message));
        text_printf(&TEXT(operand), "%.*s", (int)strcspn(open + 1, "}"), open + 1);
        if (strcmp(operand, "name") == 0)
            text_add(text, component_at(subject->world, subject->id)->name);
        else
            operand_append(text, subject, operand);
    }
    text_add(text, message);
}

/* Lists the given settings that the rule is about, and returns how many there are. */
static unsigned list_settings(const struct subject *subject, const struct rule *rule,
                              unsigned *first, struct text *names)
{
    const struct kind *kind = component_kind(subject->world, subject->id);
    unsigned count = subject->given[SETTING_DEPLOY] && pattern_matches(rule->settings, "deploy");
    *first = SETTING_DEPLOY;
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const char *name = kind->parameters[i].name;
        if (rule->type >= RULE_WARNS && subject->set_later[i] &&
            pattern_matches(rule->settings, name))
            return 0; /* The last command that contributes to a failure gets the warning. */
        if (!subject->given[i] || !pattern_matches(rule->settings, name) ||
            (rule->type <= RULE_UNUSED && setting_is_off_by_default(subject, i)))
            continue;
        if (count == 0 || (strstr(rule->settings, name) == rule->settings))
            *first = i;
        text_printf(names, "%s%s", count++ ? ", " : "", name);
    }
    return count;
}

/* A setting gets only the warning of the first rule that it violates. */
static void mark_warned(struct subject *subject, const struct rule *rule, unsigned blamed)
{
    const struct kind *kind = component_kind(subject->world, subject->id);
    for (unsigned i = 0; i < kind->parameter_count; i++)
        if (rule->type == RULE_NEEDS ? pattern_matches(rule->settings, kind->parameters[i].name)
                                     : i == blamed)
            subject->given[i] = false;
}

bool warning_next(struct subject *subject, unsigned *index, unsigned *parameter, struct text *text,
                  enum language language)
{
    const char *kind = component_kind(subject->world, subject->id)->name;
    char names[WARNING_BYTES / 2];
    while (*index < RULE_COUNT) {
        const struct rule *rule = &rules[(*index)++];
        unsigned count = pattern_matches(rule->kinds, kind)
                             ? list_settings(subject, rule, parameter, &TEXT(names))
                             : 0;
        if (count == 0 || condition_is_met(subject, rule->condition, rule->type <= RULE_UNUSED))
            continue;
        const char *message = rule->message.in[language];
        text_printf(text, "%s: ", component_at(subject->world, subject->id)->name);
        if (rule->type != RULE_NEEDS)
            append_message(text, subject, message);
        else if (language == LANGUAGE_KO)
            text_printf(text, "%s 설정은 %s 없이는 효과가 없습니다", names, message);
        else
            text_printf(text, "%s %s no effect without %s", names, count > 1 ? "have" : "has",
                        message);
        mark_warned(subject, rule, *parameter);
        return true;
    }
    return false;
}

bool warning_topology_setting(const struct world *world, uint32_t id, uint32_t *parameter)
{
    const struct kind *kind = component_kind(world, id);
    const struct fleet *fleet = fleet_containing(world, id);
    for (*parameter = 0; *parameter < kind->parameter_count; ++*parameter)
        if (pattern_matches("target replicas failover_after", kind->parameters[*parameter].name))
            return parameter_is_written(world, id, *parameter) && (!fleet || fleet->first == id);
    return false;
}

bool metric_observe(struct world *world, uint32_t id, unsigned metric, struct value *value)
{
    const char *const *needs = component_kind(world, id)->metrics[metric].needs;
    if (!metric_read(world, id, metric, value))
        return false;
    for (size_t i = 0; value->number == 0 && i < METRIC_NEEDS_MAX && needs[i]; i++)
        if (!condition_is_met(&(struct subject){.world = world, .id = id}, needs[i], false))
            return false;
    return true;
}

static bool has_made_progress(struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    struct value value;
    for (unsigned row = 0; row < kind_metric_count(kind); row++)
        if (kind->metrics[row].flags & METRIC_PROGRESS)
            return metric_read(world, id, row, &value) && value.number != 0;
    return component_out_ns(world, id) < world->now_ns - component_at(world, id)->began_ns;
}

/* Appends why the component cannot start, if it cannot. */
static void append_start_failure(struct text *text, const struct subject *subject,
                                 bool made_progress, enum language language)
{
    const struct component *component = component_at(subject->world, subject->id);
    for (const struct rule *rule = rules; rule < rules + RULE_COUNT && !text->used; rule++)
        if (rule->type == RULE_FATAL &&
            pattern_matches(rule->kinds, catalog[component->kind]->name) &&
            !condition_is_met(subject, rule->condition, false))
            append_message(text, subject, rule->message.in[language]);
    if (!text->used && !made_progress && !component->up && component->restart.exited > 1)
        text_printf(text,
                    tr(language, "the process exited with status %u; see `show %s log`",
                       "종료 코드 %u(으)로 종료됐습니다. `show %s log` 명령으로 확인하세요"),
                    component->restart.exited - 1u, component->name);
}

void warnings_never_started(struct world *world, struct text *text, enum language language)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        char reason[WARNING_BYTES] = "";
        bool process = component_is_process(world, id),
             made_progress = process && has_made_progress(world, id);
        if (process && (!made_progress || !component_at(world, id)->up))
            append_start_failure(&TEXT(reason), &(struct subject){.world = world, .id = id},
                                 made_progress, language);
        if (reason[0])
            text_printf(
                text,
                made_progress
                    ? tr(language, "%s is down and cannot restart: %s\n", "%s 재시작 불가: %s\n")
                    : tr(language, "%s never started: %s\n", "%s 시작 실패: %s\n"),
                component_at(world, id)->name, reason);
    }
}
