/* Compares the component that a command changes with its original. See fixed_costs.h. */
#include "lab/course/incident/play/fixed_costs.h"

#include <string.h>

#include "sim/net/sql.h"

#define FIXED_CODE_COSTS                                                                           \
    "service,service_distribution,external,work,startup,accept_cost,message_cost,delivery_cost,"   \
    "request_cost,statement_cost,row_cost,broker_scan_cost,deflate_cost,query_time,"               \
    "in_transaction,response,calls_value,conn_memory,http_conn_memory,base_heap,base_memory,"      \
    "thread_memory,connection_memory,alloc,gc_pause_base,gc_pause_per_mb,connection_leak,"         \
    "recovery_speed"
/* A new component starts without data, so it does not inherit these. */
#define FIXED_DATA_COSTS                                                                           \
    "rows,dataset,dataset_value,dataset_aof_growth,overwrites,compression_ratio"
/* The judge follows these only on the components that existed at the page (invariants.c). */
#define FIXED_WORK "calls_op,calls_keys,table,cold,fallback,calls_optional"

struct cost_setting {
    char value[200];
    bool is_explicit; /* It is neither a default nor a preset of the stack. */
};

static struct cost_setting fixed_costs_read(const struct world *world, uint32_t id, unsigned index)
{
    const struct kind *kind = component_kind(world, id);
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    struct cost_setting setting = {.is_explicit = parameter_is_written(world, id, index)};
    parameter_add(&TEXT(setting.value), world, &kind->parameters[index], file[index]);
    for (const struct preset *row = kind->presets; row && row->choice; row++)
        if (row->sets == index && file[row->parameter] == row->choice && file[index] == row->value)
            setting.is_explicit = false;
    return setting;
}

/* Returns the component of the same kind with the most similar name, or 0. */
static uint32_t fixed_costs_find_original(const struct world *world, const struct component *added)
{
    uint32_t best = 0;
    size_t best_length = 0;
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_SERVICE)) != 0;) {
        const struct component *other = component_at(world, id);
        size_t length = 0;
        if (other->kind != added->kind &&
            !(sql_is_database(other->kind) && sql_is_database(added->kind)))
            continue;
        if (strcmp(other->name, added->name) == 0)
            return id;
        while (other->name[length] == added->name[length])
            length++;
        if (!best || length > best_length) {
            best = id;
            best_length = length;
        }
    }
    return best;
}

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

static bool fixed_costs_check_component(struct oncall *oncall, const struct command *command,
                                        const struct world *after, uint32_t id,
                                        struct text *inherited)
{
    const struct component *component = component_at(after, id);
    const struct kind *kind = component_kind(after, id);
    const struct world *before = oncall_world(oncall);
    const struct world *start =
        oncall->start_session ? session_variant(oncall->start_session, 0)->world : before;
    bool is_add = strcmp(command_word(command, 0), "add") == 0;
    bool is_new = is_add || !component_find(start, component->name);
    uint32_t original = is_add ? 0 : component_find(before, component->name);
    if (!original) {
        before = start;
        original = fixed_costs_find_original(start, component);
    }
    for (unsigned i = 0; original && i < kind->parameter_count; i++) {
        const char *key = kind->parameters[i].name;
        int index = parameter_find(component_kind(before, original), key);
        if (index < 0 || !(list_has(FIXED_CODE_COSTS, key) ||
                           list_has(is_new ? FIXED_WORK : FIXED_DATA_COSTS, key)))
            continue;
        const struct cost_setting from = fixed_costs_read(before, original, (unsigned)index),
                                  to = fixed_costs_read(after, id, i);
        if (strcmp(from.value, to.value) == 0 || !(from.is_explicit || to.is_explicit) ||
            fixed_costs_is_listed(oncall->incident, command, key))
            continue;
        if (!is_add || to.is_explicit)
            return fixed_costs_reject(oncall, key);
        text_printf(inherited, " %s=%s", key, from.value);
    }
    return true;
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
    if (!is_add && strcmp(verb, "set") != 0)
        return true;
    uint32_t id = is_add ? component_find(after, command_word(command, 2))
                         : rules_find_target(after, command);
    if (!id)
        return true;
    if (component_at(after, id)->kind == KIND_LINK || component_at(after, id)->kind == KIND_NETWORK)
        return fixed_costs_reject(oncall, command_word(command, 1));
    return fixed_costs_check_component(oncall, command, after, id, inherited);
}
