/* Finds a world's mitigations, and summarizes a search's result in one line. See mitigations.h. */
#include "lab/search/limit/mitigations.h"

#include <string.h>

#include "lab/world_edit/edit.h"

/* Each of these is off by default, except that a queue counts as a mitigation if it is shorter
 * than its default. */
static const char *const keys[] = {"breaker",           "rate_limit",    "bulkhead",
                                   "retry_budget",      "queue",         "queue_timeout",
                                   "concurrency_limit", "limit_req",     "limit_conn",
                                   "livenessProbe",     "readinessProbe"};

/* Returns the default queue length, taking the preset of the server's stack into account. */
static uint64_t default_queue_length(const struct world *world, uint32_t id, int row)
{
    const struct kind *kind = component_kind(world, id);
    const struct parameter *queue = &kind->parameters[row];
    uint64_t default_length = 0;
    struct error error;
    for (const struct preset *preset = kind->presets; preset && preset->choice; preset++)
        if (preset->sets == row && parameter_get(world, id, preset->parameter) == preset->choice)
            return preset->value;
    return value_parse(queue->initial, queue->unit, queue->named, &default_length, &error)
               ? default_length
               : 0;
}

/* Appends the value that disables the mitigation. Returns false if it is already disabled. */
static bool append_disabled_value(struct text *to, const struct world *world, uint32_t id, int at)
{
    const struct parameter *row = &component_kind(world, id)->parameters[at];
    if (strcmp(row->name, "queue") != 0) {
        text_add(to, *row->initial ? row->initial : "\"\"");
        return !edit_has_value(world, id, row->name, row->initial);
    }
    if (!is_kind(world, id, KIND_SERVER))
        return false;
    uint64_t default_length = default_queue_length(world, id, at);
    value_add_exact(to, default_length, row->unit, row->named);
    return parameter_get(world, id, (unsigned)at) < default_length;
}

static void add_mitigation_if_enabled(struct limit_changes *off, const struct world *world,
                                      uint32_t id, const char *key)
{
    int at = parameter_find(component_kind(world, id), key);
    if (at < 0 || off->count == LIMIT_CHANGES_MAX || !parameter_is_written(world, id, (unsigned)at))
        return;
    struct limit_change *change = &off->list[off->count];
    memset(change, 0, sizeof *change);
    text_add(&TEXT(change->part), name_of(world, id));
    text_add(&TEXT(change->key), key);
    setting_add(&TEXT(change->was), world, id, key);
    off->count += append_disabled_value(&TEXT(change->value), world, id, at);
}

void limit_mitigations_find(struct limit_changes *off, const struct world *world,
                            const struct limit_raised *raised)
{
    off->count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
            if (strcmp(name_of(world, id), raised->part) != 0 || strcmp(keys[i], raised->key) != 0)
                add_mitigation_if_enabled(off, world, id, keys[i]);
}

void limit_mitigations_add(struct text *text, const struct limit_changes *off)
{
    for (uint32_t i = 0; i < off->count; i++) {
        const struct limit_change *mitigation = &off->list[i];
        if (i == 0 || strcmp(mitigation->part, mitigation[-1].part) != 0)
            text_printf(text, "%s%s", i ? ", " : "", mitigation->part);
        pair_add(text, mitigation->key, mitigation->was);
    }
}

struct limit_brief limit_brief_of(const struct limit_result *result)
{
    return (struct limit_brief){.known = true,
                                .outcome = result->outcome,
                                .limit = result->limit,
                                .went_back = result->went_back,
                                .cured = result->cured,
                                .recovers_at = result->recovers_at};
}

void limit_brief_add(struct text *text, const struct limit_brief *brief, enum language language)
{
    enum { NONE, AT_LEAST, ABOUT, RECOVERS, LOWER, NEVER };
    static const char *const words[][LANGUAGES] = {
        [NONE] = {"the goal is not met at any load", "어떤 부하에서도 목표를 충족하지 못함"},
        [AT_LEAST] = {"limit at least {0}", "한계 {0} 이상"},
        [ABOUT] = {"limit about {0}", "한계 약 {0}"},
        [RECOVERS] = {"limit about {0}; an overload ends if load drops to {1}",
                      "한계 약 {0}, 과부하 후 {1}까지 낮추면 회복"},
        [LOWER] = {"limit about {0}; an overload ends only if load drops to {1}",
                   "한계 약 {0}, 과부하 후 {1}까지 낮춰야 회복"},
        [NEVER] = {"limit about {0}; does not recover from an overload, even at 10% of the limit",
                   "한계 약 {0}, 과부하 후 한계의 10%로 낮춰도 회복 불가"}};
    char limit[32] = "", back[32] = "";
    unsigned which = !brief->limit                   ? NONE
                     : brief->outcome != LIMIT_FOUND ? AT_LEAST
                     : !brief->went_back             ? ABOUT
                     : brief->cured                  ? RECOVERS
                     : brief->recovers_at            ? LOWER
                                                     : NEVER;
    text_add_grouped(&TEXT(limit),
                     which == AT_LEAST ? brief->limit : limit_round_down(brief->limit));
    text_add_grouped(&TEXT(back), limit_round_down(brief->recovers_at));
    TEXT_TEMPLATE(text, words[which][language], limit, back);
}
