/* Applies the check for cheats to a player's command. See fixed_costs.h. */
#include "lab/modes/on_call/rules/play/fixed_costs.h"

#include <string.h>

#include "lab/judge/cheats/cheats.h"
#include "lab/session/language/script.h"

struct typed_change {
    const struct incident *incident;
    const struct world *after;
    bool is_add;
    struct text *inherited;
};

static bool fixed_costs_is_listed(const struct incident *incident, const struct command *command)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        for (uint32_t k = 0; k < incident->mitigations[i].step_count; k++) {
            const struct command *listed = &incident->mitigations[i].steps[k].command;
            bool is_same = listed->count == command->count;
            for (unsigned at = 0; is_same && at < listed->count; at++)
                is_same = strcmp(command_word(listed, at), command_word(command, at)) == 0;
            if (is_same)
                return true;
        }
    return false;
}

/* What a correct response changes is a real setting in this incident, such as the cost of a release
 * that can be rolled back, or the time of a route whose code it edits. */
static bool fixed_costs_is_offered(const struct incident *incident, const struct cheat *cheat)
{
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        const struct incident_mitigation *mitigation = &incident->mitigations[i];
        for (uint32_t k = 0; mitigation->is_correct && k < mitigation->step_count; k++) {
            const struct command *step = &mitigation->steps[k].command;
            if (cheat->reason == CHEAT_ROUTE_TIME) {
                if (strcmp(command_word(step, 1), cheat->component) == 0)
                    return true;
            } else if (strcmp(command_word(step, 0), "set") == 0 &&
                       command_value_of(step, cheat->key)) {
                return true;
            }
        }
    }
    return false;
}

static bool fixed_costs_is_network(const struct world *world, uint32_t id)
{
    return id == world->network || component_at(world, id)->kind == KIND_LINK;
}

static bool fixed_costs_allows(const struct cheat *cheat, void *user)
{
    const struct typed_change *change = user;
    const uint32_t id = component_find(change->after, cheat->component);
    if (!id || fixed_costs_is_network(change->after, id)) /* It may be a pair of hosts. */
        return false;
    if (fixed_costs_is_offered(change->incident, cheat))
        return true;
    if (!change->is_add || cheat->is_explicit)
        return false;

    /* A new host need not be as slow as an old one. */
    if (component_at(change->after, id)->kind != KIND_MACHINE)
        text_printf(change->inherited, " %s=%s", cheat->key, cheat->required);
    return true;
}

static bool fixed_costs_find(struct oncall *oncall, const struct command *command,
                             struct cheat_check *check, bool is_add)
{
    const char *verb = command_word(command, 0);
    if (cheats_find_in_routes(check) || cheats_find_in_network(check))
        return true;
    /* A dry run does not show the values that a command such as `deploy` assigns later. */
    if (!list_has("add set machine", verb))
        return cheats_find_in_command(check, check->original, command);

    const uint32_t id = strcmp(verb, "add") == 0
                            ? component_find(check->changed, command_word(command, 2))
                            : rules_find_target(check->changed, command);
    if (!id)
        return false;
    const struct component *component = component_at(check->changed, id);
    if (fixed_costs_is_network(check->changed, id))
        return cheats_find_in_command(check, check->changed, command);

    const struct world *start = check->original;
    if (oncall->start_session)
        start = session_variant(oncall->start_session, 0)->world;
    uint32_t original = is_add ? 0 : component_find(check->original, component->name);
    if (!original) {
        check->original = start;
        original = cheats_find_original(start, component);
    }
    return cheats_find_in_component(check, id, original,
                                    is_add || !component_find(start, component->name));
}

/* The simulator would take the generated keys for a warm cache. */
static bool fixed_costs_populates(const struct command *command)
{
    for (unsigned i = 3; i < command->count; i++)
        if (text_same_key(command_word(command, i - 1), "DEBUG") &&
            text_same_key(command_word(command, i), "POPULATE"))
            return true;
    return false;
}

bool fixed_costs_check(struct oncall *oncall, const struct command *command,
                       const struct world *after, struct text *inherited)
{
    struct typed_change change = {oncall->incident, after,
                                  list_has("add machine", command_word(command, 0)), inherited};
    struct cheat_check check = {.policy = POLICY_INCIDENT,
                                .original = oncall_world(oncall),
                                .changed = after,
                                .is_allowed = fixed_costs_allows,
                                .user = &change};
    if (fixed_costs_is_listed(oncall->incident, command))
        return true;

    char reason[1024] = "";
    if (fixed_costs_populates(command))
        text_add(&TEXT(reason),
                 ONCALL_TR(oncall, "`DEBUG POPULATE` creates keys that no user would request.",
                           "`DEBUG POPULATE` 명령은 어떤 사용자도 요청하지 않는 키를 만듭니다."));
    else if (fixed_costs_find(oncall, command, &check, change.is_add))
        cheats_explain(&TEXT(reason), &check.cheat, oncall->options.language);
    else
        return true;

    transcript_printf(oncall, ONCALL_REJECTED,
                      ONCALL_TR(oncall, "%s Change a real setting or add capacity instead.",
                                "%s 실제 설정을 바꾸거나 용량을 늘리세요."),
                      reason);
    return false;
}
