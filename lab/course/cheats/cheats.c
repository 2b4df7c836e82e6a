/* Reads and compares what a learner has changed. See cheats.h. */
#include "lab/course/cheats/cheats.h"

#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/net/sql.h"
#include "sim/route/route.h"

uint64_t cheats_max_item(const struct world *world, uint64_t value)
{
    if (!parameter_is_list(value))
        return value;

    uint64_t max = 0, item;
    for (unsigned count = 1; count <= PARAMETER_LIST_MOST; count++)
        for (unsigned i = 0; i < count; i++)
            if (parameter_item(world, value, i, count, &item))
                max = max_u64(max, item);
    return max;
}

struct configured_value cheats_read_value(const struct world *world, uint32_t id,
                                          unsigned parameter)
{
    const struct kind *kind = component_kind(world, id);
    const uint64_t *file = arena_at(&world->region, component_at(world, id)->file);
    struct configured_value value = {.number = cheats_max_item(world, file[parameter]),
                                     .is_explicit = parameter_is_written(world, id, parameter)};
    parameter_add(&TEXT(value.text), world, &kind->parameters[parameter], file[parameter]);
    value.is_off = !value.text[0] || list_has("no none \"\"", value.text);

    for (const struct preset *row = kind->presets; row && row->choice; row++)
        if (row->sets == parameter && file[row->parameter] == row->choice &&
            file[parameter] == row->value)
            value.is_explicit = false;
    return value;
}

bool cheats_values_differ(const struct configured_value *from, const struct configured_value *to)
{
    return (from->is_explicit || to->is_explicit) && strcmp(from->text, to->text) != 0;
}

uint32_t cheats_find_original(const struct world *world, const struct component *component)
{
    bool has_peers =
        catalog[component->kind]->role == ROLE_SERVICE || component->kind == KIND_MACHINE;
    uint32_t best = 0;
    size_t best_length = 0;

    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const struct component *other = component_at(world, id);
        if (other->kind != component->kind &&
            !(sql_is_database(other->kind) && sql_is_database(component->kind)))
            continue;
        if (strcmp(other->name, component->name) == 0)
            return id;

        size_t length = 0;
        while (other->name[length] == component->name[length])
            length++;
        if (has_peers && (!best || length > best_length)) {
            best = id;
            best_length = length;
        }
    }
    return best;
}

int cheats_find_assigned(const struct world *world, const struct command *command, unsigned word,
                         uint32_t *id)
{
    char name[2 * NAME_BYTES];
    const char *target = command_word(command, 1), *key = command_word(command, word);
    size_t length = strcspn(target, ".");
    text_add_bytes(&TEXT_CLEARED(name), target, length);
    *id = component_find(world, name);
    if (!*id)
        return -1;

    if (word == 1 && target[length])
        key += length + 1;
    else if (!strchr(key, '='))
        return -1;
    text_add_bytes(&TEXT_CLEARED(name), key, strcspn(key, "="));
    return parameter_find(component_kind(world, *id), name);
}

uint64_t cheats_route_cpu_ns(const struct world *world, uint32_t id)
{
    const struct route_definition *route =
        route_definition_at(world, route_of(world, id)->definition);
    uint64_t total_ns = 0;
    for (uint32_t i = 0; i < route->line_count; i++)
        if (route->lines[i].step.type == STEP_CPU)
            total_ns += step_option(&route->lines[i].step, OPTION_TIME, 0);
    return total_ns;
}

/* Removing a query can be a real fix, so only a query that remains is compared. */
static bool cheats_is_query_faster(const struct route_step *step,
                                   const struct route_definition *edited)
{
    if (!step_is_sql(step))
        return false;

    bool is_kept = false;
    for (uint32_t i = 0; i < edited->line_count; i++) {
        const struct route_step *other = &edited->lines[i].step;
        if (other->type != step->type)
            continue;
        if (step_option(other, OPTION_TIME, 0) >= step_option(step, OPTION_TIME, 0))
            return false;
        is_kept = true;
    }
    return is_kept;
}

const char *cheats_find_faster_route(const struct world *before, const struct world *after)
{
    for (uint32_t id = 0; (id = component_next(after, id, KIND_ROUTE)) != 0;) {
        uint32_t original = cheats_find_original(before, component_at(after, id));
        if (!original)
            continue;
        if (cheats_route_cpu_ns(after, id) < cheats_route_cpu_ns(before, original))
            return component_at(after, id)->name;

        const struct route_definition *from =
            route_definition_at(before, route_of(before, original)->definition);
        const struct route_definition *to =
            route_definition_at(after, route_of(after, id)->definition);
        for (uint32_t i = 0; i < from->line_count; i++)
            if (cheats_is_query_faster(&from->lines[i].step, to))
                return component_at(after, id)->name;
    }
    return NULL;
}
