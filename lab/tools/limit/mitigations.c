/* Finds a world's mitigations, and summarizes a search's result in one line. See mitigations.h. */
#include "lab/tools/limit/mitigations.h"

#include <string.h>

#include "lab/world_edit/edit.h"

/* Each of these is off by default, except that a queue counts as a mitigation if it is shorter
 * than its default. */
static const char *const mitigation_keys[] = {"breaker",           "rate_limit",    "bulkhead",
                                              "retry_budget",      "queue",         "queue_timeout",
                                              "concurrency_limit", "limit_req",     "limit_conn",
                                              "livenessProbe",     "readinessProbe"};

/* Returns the default queue length, taking the preset of the server's stack into account. */
static uint64_t default_queue_length(const struct world *world, uint32_t id, int index)
{
    const struct kind *kind = component_kind(world, id);
    const struct parameter *queue = &kind->parameters[index];
    uint64_t default_length = 0;
    struct error error;
    for (const struct preset *preset = kind->presets; preset && preset->choice; preset++)
        if (preset->sets == index && parameter_get(world, id, preset->parameter) == preset->choice)
            return preset->value;
    return value_parse(queue->initial, queue->unit, queue->named, &default_length, &error)
               ? default_length
               : 0;
}

/* Appends the value that disables the mitigation. Returns false if it is already disabled. */
static bool append_disabled_value(struct text *to, const struct world *world, uint32_t id,
                                  int index)
{
    const struct parameter *parameter = &component_kind(world, id)->parameters[index];
    if (strcmp(parameter->name, "queue") != 0) {
        text_add(to, *parameter->initial ? parameter->initial : "\"\"");
        return !edit_has_value(world, id, parameter->name, parameter->initial);
    }
    if (!is_kind(world, id, KIND_SERVER))
        return false;
    uint64_t default_length = default_queue_length(world, id, index);
    value_add_exact(to, default_length, parameter->unit, parameter->named);
    return parameter_get(world, id, (unsigned)index) < default_length;
}

static void add_mitigation_if_enabled(struct limit_changes *changes, const struct world *world,
                                      uint32_t id, const char *key)
{
    int index = parameter_find(component_kind(world, id), key);
    if (index < 0 || changes->count == LIMIT_CHANGES_MAX ||
        !parameter_is_written(world, id, (unsigned)index))
        return;
    struct limit_change *change = &changes->list[changes->count];
    memset(change, 0, sizeof *change);
    text_add(&TEXT(change->component), name_of(world, id));
    text_add(&TEXT(change->key), key);
    setting_append(&TEXT(change->old_value), world, id, key);
    changes->count += append_disabled_value(&TEXT(change->value), world, id, index);
}

void limit_mitigations_find(struct limit_changes *changes, const struct world *world,
                            const struct limit_load_setting *load_setting)
{
    changes->count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        for (size_t i = 0; i < sizeof mitigation_keys / sizeof *mitigation_keys; i++)
            if (strcmp(name_of(world, id), load_setting->component) != 0 ||
                strcmp(mitigation_keys[i], load_setting->key) != 0)
                add_mitigation_if_enabled(changes, world, id, mitigation_keys[i]);
}

void limit_append_mitigations(struct text *text, const struct limit_changes *changes)
{
    for (uint32_t i = 0; i < changes->count; i++) {
        const struct limit_change *mitigation = &changes->list[i];
        if (i == 0 || strcmp(mitigation->component, mitigation[-1].component) != 0)
            text_printf(text, "%s%s", i ? ", " : "", mitigation->component);
        pair_append(text, mitigation->key, mitigation->old_value);
    }
}

struct limit_summary limit_summary_of(const struct limit_result *result)
{
    return (struct limit_summary){.known = true,
                                  .outcome = result->outcome,
                                  .limit = result->limit,
                                  .recovery_tested = result->recovery_tested,
                                  .recovers_easily = result->recovers_easily,
                                  .recovers_at = result->recovers_at};
}

void limit_append_summary(struct text *text, const struct limit_summary *summary,
                          enum language language)
{
    enum { NONE, AT_LEAST, ABOUT, RECOVERS, LOWER, NEVER };
    static const char *const templates[][LANGUAGES] = {
        [NONE] = {"the goal is not met at any load", "어떤 부하에서도 목표를 충족하지 못함"},
        [AT_LEAST] = {"limit at least {0}", "한계 {0} 이상"},
        [ABOUT] = {"limit about {0}", "한계 약 {0}"},
        [RECOVERS] = {"limit about {0}; an overload ends if load drops to {1}",
                      "한계 약 {0}, 과부하 후 {1}까지 낮추면 회복"},
        [LOWER] = {"limit about {0}; an overload ends only if load drops to {1}",
                   "한계 약 {0}, 과부하 후 {1}까지 낮춰야 회복"},
        [NEVER] = {"limit about {0}; does not recover from an overload, even at 10% of the limit",
                   "한계 약 {0}, 과부하 후 한계의 10%로 낮춰도 회복 불가"}};
    char limit[32] = "", recovery_load[32] = "";
    unsigned outcome = !summary->limit                   ? NONE
                       : summary->outcome != LIMIT_FOUND ? AT_LEAST
                       : !summary->recovery_tested       ? ABOUT
                       : summary->recovers_easily        ? RECOVERS
                       : summary->recovers_at            ? LOWER
                                                         : NEVER;
    text_add_grouped(&TEXT(limit),
                     outcome == AT_LEAST ? summary->limit : limit_round_down(summary->limit));
    text_add_grouped(&TEXT(recovery_load), limit_round_down(summary->recovers_at));
    TEXT_TEMPLATE(text, templates[outcome][language], limit, recovery_load);
}
