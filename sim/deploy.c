/* Implements the `deploy` and `rollback` commands, which replace a server's instances. */
#include <string.h>

#include "sim/engine/need.h"
#include "sim/kubernetes/fleet.h"
#include "sim/pairs.h"
#include "sim/parts.h"

#define NOT_GIVEN (UINT64_MAX - 1) /* UINT64_MAX itself means tolerationSeconds=forever. */
#define TIME(name)                                                                                 \
    {                                                                                              \
        name, UNIT_SECONDS, 0, 3600 * SECOND_NS, NULL, NULL, true, NULL, NULL                      \
    }
#define COUNT(name, minimum)                                                                       \
    {                                                                                              \
        name, UNIT_COUNT, minimum, REPLICAS_MOST, NULL, NULL, true, NULL, NULL                     \
    }

/* In the order of enum fleet_setting. */
static const struct parameter settings[FLEET_SETTINGS] = {COUNT("maxSurge", 0),
                                                          COUNT("maxUnavailable", 0),
                                                          TIME("minReadySeconds"),
                                                          TIME("terminationGracePeriodSeconds"),
                                                          TIME("preStop"),
                                                          TIME("endpoint_delay"),
                                                          TIME("pod_start"),
                                                          TIME("image_pull"),
                                                          COUNT("replicas", 1),
                                                          {"tolerationSeconds", UNIT_SECONDS, 0,
                                                           86400 * SECOND_NS, NULL, "forever=max",
                                                           true, NULL, NULL}};

static struct fleet *need_fleet(struct world *world, const struct command *command, uint32_t *id,
                                struct error *error)
{
    *id = need_component(world, command, 1, error);
    if (*id != 0 && component_at(world, *id)->kind != KIND_SERVER) {
        error_set(error, ERROR_DEPLOY_WHAT, 1, command_word(command, 1));
        *id = 0;
    }
    struct fleet *fleet = fleet_with(world, *id);
    if (fleet != NULL && component_at(world, fleet->first)->kind == KIND_NONE) {
        error_set(error, ERROR_DEPLOY_WHAT, 1, component_at(world, fleet->first)->name);
        *id = 0;
    }
    return fleet;
}

/* Returns the rollout setting that a key=value argument names, or FLEET_SETTINGS if it names
 * none. */
static unsigned find_rollout_setting(const char *words)
{
    char key[64];
    unsigned row = 0;
    text_add_bytes(&TEXT(key), words, strcspn(words, "="));
    while (row < FLEET_SETTINGS && !text_same_letters(settings[row].name, key))
        row++;
    return strchr(words, '=') != NULL ? row : FLEET_SETTINGS;
}

static bool parse_rollout_setting(struct world *world, const struct command *command, unsigned word,
                                  uint64_t *values, struct error *error)
{
    const char *words = command_word(command, word), *value = strchr(words, '=') + 1;
    unsigned row = find_rollout_setting(words);
    size_t bytes = strlen(value);
    bool is_percent = row <= FLEET_UNAVAILABLE && bytes > 1 && value[bytes - 1] == '%';
    char number[64];
    text_add_bytes(&TEXT(number), value, bytes - is_percent);
    if (!parameter_parse(world, &settings[row], number, &values[row], error)) {
        error->word = (uint16_t)word;
        error->byte = (uint16_t)(value - words);
        return false;
    }
    values[row] |= is_percent && values[row] != 0 ? SURGE_PERCENT : 0;
    return true;
}

/* Validates the new settings as if the process had not started yet, because they apply to new
 * instances. */
static bool version_check(struct world *world, uint32_t id, ref base, const struct command *command,
                          const struct pairs *pairs, struct error *error)
{
    struct component *server = component_at(world, id);
    uint8_t up = server->up;
    unsigned parameter = 0;
    server->up = 0;
    bool good = pairs_check(world, id, catalog[KIND_SERVER], base, pairs, &parameter, error);
    server->up = up;
    if (!good)
        place_of(catalog[KIND_SERVER], command, 2, parameter, error);
    return good;
}

/* Parses the arguments of `deploy`. Rollout settings that are omitted are set to NOT_GIVEN. */
static bool parse_deploy_arguments(struct world *world, const struct command *command,
                                   const struct fleet *fleet, uint64_t *given, struct pairs *pairs,
                                   struct error *error)
{
    bool none[2];
    for (unsigned i = 0; i < FLEET_SETTINGS; i++)
        given[i] = NOT_GIVEN;
    for (unsigned word = 2; word < command->count; word++) {
        const char *words = command_word(command, word);
        if (find_rollout_setting(words) < FLEET_SETTINGS
                ? !parse_rollout_setting(world, command, word, given, error)
                : !pair_read(world, catalog[KIND_SERVER], command, word, words, pairs, error))
            return false;
    }
    pairs_preset(catalog[KIND_SERVER], pairs);
    for (unsigned i = FLEET_SURGE; i <= FLEET_UNAVAILABLE; i++)
        none[i] = given[i] == NOT_GIVEN ? fleet != NULL && fleet->settings[i] == 0 : given[i] == 0;
    return !none[0] || !none[1] ||
           error_set(error, ERROR_DEPLOY_STUCK, (uint16_t)(command->count - 1), NULL);
}

static void roll_out(struct world *world, struct fleet *fleet)
{
    fleet->rolls = 1;
    trace(world, fleet->first, TRACE_ROLLS_OUT, fleet->now.number, 0);
    fleet_reconcile(world, fleet);
}

bool act_deploy(struct world *world, const struct command *command, struct text *answer,
                struct error *error)
{
    const struct kind *kind = catalog[KIND_SERVER];
    struct pairs pairs = {0};
    uint64_t given[FLEET_SETTINGS];
    uint32_t id;
    (void)answer;
    if (!need_count(command, 2, COMMAND_WORDS, "deploy SERVER [key=value ...]", error))
        return false;
    struct fleet *fleet = need_fleet(world, command, &id, error);
    if (id == 0 || !parse_deploy_arguments(world, command, fleet, given, &pairs, error) ||
        !version_check(world, id, fleet ? fleet->now.values : component_at(world, id)->file,
                       command, &pairs, error)) {
        pairs_give(world, kind, &pairs);
        return false;
    }
    fleet = fleet_need(world, id);
    if (fleet == NULL || !fleet_new_version(world, fleet))
        return need_room(world, error);
    for (unsigned i = 0; i < kind->parameter_count; i++)
        if (pairs.given[i]) {
            value_put(world, kind, fleet->now.values, i, pairs.values[i]);
            fleet->now.written[i / 64] |= 1ull << i % 64;
        }
    for (unsigned i = 0; i < FLEET_SETTINGS; i++)
        fleet->settings[i] = given[i] != NOT_GIVEN ? given[i] : fleet->settings[i];
    roll_out(world, fleet);
    return true;
}

bool act_rollback(struct world *world, const struct command *command, struct text *answer,
                  struct error *error)
{
    uint32_t id;
    (void)answer;
    if (!need_count(command, 2, 2, "rollback SERVER", error))
        return false;
    struct fleet *fleet = need_fleet(world, command, &id, error);
    if (id == 0)
        return false;
    if (fleet == NULL || fleet->before.number == 0)
        return error_set(error, ERROR_NO_ROLLBACK, 1, command_word(command, 1));
    const struct version left = fleet->now;
    fleet->now = fleet->before;
    fleet->before = left;
    roll_out(world, fleet);
    return true;
}
