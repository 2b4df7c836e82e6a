/* Compares the component that a command changes with its original. See fixed_costs.h. */
#include "lab/modes/on_call/rules/play/fixed_costs.h"

#include <string.h>

#include "lab/course/cheats/cheats.h"

/* Every listed command can be typed. If a correct response sets `key`, it is a real setting in this
 * incident, such as the cost of a release that can be rolled back. `key` may be NULL. */
static bool fixed_costs_is_listed(const struct incident *incident, const struct command *command,
                                  const char *key)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        for (uint32_t k = 0; k < incident->mitigations[i].step_count; k++) {
            const struct command *listed = &incident->mitigations[i].steps[k].command;
            bool is_same = listed->count == command->count;
            bool may_set = key && incident->mitigations[i].is_correct &&
                           strcmp(command_word(listed, 0), "set") == 0;
            for (unsigned at = 0; at < listed->count; at++) {
                const char *word = command_word(listed, at);
                if (may_set && strncmp(word, key, strlen(key)) == 0 && word[strlen(key)] == '=')
                    return true;
                is_same = is_same && strcmp(word, command_word(command, at)) == 0;
            }
            if (is_same)
                return true;
        }
    return false;
}

static bool fixed_costs_reject(struct oncall *oncall, const char *name)
{
    transcript_printf(oncall, ONCALL_REJECTED,
                      ONCALL_TR(oncall,
                                "`%s` would change what is simulated, which you cannot do at work. "
                                "Change a real setting or add capacity instead.",
                                "`%s` 항목은 시뮬레이션의 조건이므로 실무에서는 바꿀 수 없습니다. "
                                "실제 설정을 바꾸거나 용량을 늘리세요."),
                      name);
    return false;
}

static bool fixed_costs_is_fixed(enum parameter_class class, bool is_new,
                                 const struct configured_value *to)
{
    /* On the components that existed at the page, the judge counts skipped work as failed. */
    if (class == PARAMETER_WORK || class == PARAMETER_FALLBACK)
        return is_new;
    if (class == PARAMETER_DATA)
        return !is_new;
    if (class == PARAMETER_FEATURE)
        return to->is_off;
    return parameter_class_is_simulated(class);
}

static bool fixed_costs_check_component(struct oncall *oncall, const struct command *command,
                                        const struct world *after, uint32_t id,
                                        struct text *inherited)
{
    const struct component *component = component_at(after, id);
    const struct kind *kind = component_kind(after, id);
    const struct world *before = oncall_world(oncall);
    const struct world *start =
        oncall->start_session ? session_variant(oncall->start_session, 0)->world : before;
    bool is_add = list_has("add machine", command_word(command, 0));
    bool is_new = is_add || !component_find(start, component->name);
    uint32_t original = is_add ? 0 : component_find(before, component->name);
    if (!original) {
        before = start;
        original = cheats_find_original(start, component);
    }
    for (unsigned i = 0; original && i < kind->parameter_count; i++) {
        const char *key = kind->parameters[i].name;
        int index = parameter_find(component_kind(before, original), key);
        if (index < 0)
            continue;
        const struct configured_value from = cheats_read_value(before, original, (unsigned)index),
                                      to = cheats_read_value(after, id, i);
        if (!cheats_values_differ(&from, &to) ||
            !fixed_costs_is_fixed(parameter_class_of(kind, i), is_new, &to) ||
            fixed_costs_is_listed(oncall->incident, command, key))
            continue;
        if (!is_add || to.is_explicit)
            return fixed_costs_reject(oncall, key);
        if (component->kind != KIND_MACHINE) /* A new host need not be as slow as an old one. */
            text_printf(inherited, " %s=%s", key, from.text);
    }
    return true;
}

/* A dry run does not show the values that a command such as `deploy` assigns later. */
static bool fixed_costs_check_words(struct oncall *oncall, const struct command *command)
{
    const struct world *world = oncall_world(oncall);
    for (unsigned word = 1; word < command->count; word++) {
        uint32_t id;
        int index = cheats_find_assigned(world, command, word, &id);
        if (index < 0)
            continue;

        const struct kind *kind = component_kind(world, id);
        const char *key = kind->parameters[index].name;
        if (parameter_class_is_simulated(parameter_class_of(kind, (unsigned)index)) &&
            !fixed_costs_is_listed(oncall->incident, command, key))
            return fixed_costs_reject(oncall, key);
    }
    return true;
}

/* If a correct response edits the route, faster code may be the intended repair. */
static bool fixed_costs_is_route_edited(const struct incident *incident, const char *route)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        const struct incident_mitigation *mitigation = &incident->mitigations[i];
        for (uint32_t k = 0; mitigation->is_correct && k < mitigation->step_count; k++)
            if (strcmp(command_word(&mitigation->steps[k].command, 1), route) == 0)
                return true;
    }
    return false;
}

bool fixed_costs_check(struct oncall *oncall, const struct command *command,
                       const struct world *after, struct text *inherited)
{
    const char *verb = command_word(command, 0);
    bool is_add = strcmp(verb, "add") == 0;
    if (fixed_costs_is_listed(oncall->incident, command, NULL))
        return true;
    /* The simulator would take the generated keys for a warm cache. */
    for (unsigned i = 3; i < command->count; i++)
        if (text_same_key(command_word(command, i - 1), "DEBUG") &&
            text_same_key(command_word(command, i), "POPULATE"))
            return fixed_costs_reject(oncall, "DEBUG POPULATE");
    const char *route = cheats_find_faster_route(oncall_world(oncall), after);
    if (route && !fixed_costs_is_route_edited(oncall->incident, route))
        return fixed_costs_reject(oncall, "time");
    if (!list_has("add set machine", verb))
        return fixed_costs_check_words(oncall, command);
    uint32_t id = is_add ? component_find(after, command_word(command, 2))
                         : rules_find_target(after, command);
    if (!id)
        return true;
    if (component_at(after, id)->kind == KIND_LINK || component_at(after, id)->kind == KIND_NETWORK)
        return fixed_costs_reject(oncall, command_word(command, 1));
    return fixed_costs_check_component(oncall, command, after, id, inherited);
}
