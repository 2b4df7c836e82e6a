/*
 * Splits a world into islands, which are subsystems that provably do not affect each other.
 *
 * Components are on the same island if they share a machine or if one names the other in its
 * settings. The analysis covers only Redis servers and clients that only write to them. If the
 * world has any other component, or any reads, which depend on what others wrote, it is treated as
 * one island.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/output/report/spof_run.h"

#define COMPONENT_NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"

static bool has_known_dependencies(const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    switch ((enum kind_id)component_at(world, id)->kind) {
    case KIND_WORLD:
    case KIND_NETWORK:
    case KIND_MACHINE:
    case KIND_LINK:
        return true;
    case KIND_STORE: /* Cluster nodes discover each other without a setting. */
        return !parameter_by_name(world, id, "cluster-enabled");
    case KIND_CLIENT:
        return kind->asks(world, id) == ASKS_WRITES;
    default:
        return false;
    }
}

static uint32_t find_island_root(uint32_t *parents, uint32_t id)
{
    while (parents[id] != id)
        id = parents[id] = parents[parents[id]];
    return id;
}

/* Joins every component that is named in `text` to the island of `id`. */
static void join_named_components(const struct world *world, uint32_t *parents, uint32_t id,
                                  const char *text)
{
    char name[NAME_BYTES];
    while (*text) {
        size_t bytes = strspn(text, COMPONENT_NAME_CHARACTERS);
        if (bytes && bytes < sizeof name) {
            memcpy(name, text, bytes);
            name[bytes] = 0;
            uint32_t other = component_find(world, name);
            if (other)
                parents[find_island_root(parents, other)] = find_island_root(parents, id);
        }
        text += bytes ? bytes : 1;
    }
}

/* Joins a component to its machine and to everything it names. Its own name is searched too,
 * because a link is named after its two machines. */
static void join_component_dependencies(const struct world *world, uint32_t *parents, uint32_t id)
{
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    const uint64_t *file = arena_at(&world->region, component->file);
    if (component->machine)
        parents[find_island_root(parents, id)] = find_island_root(parents, component->machine);
    join_named_components(world, parents, id, component->name);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        if (kind->parameters[i].unit != UNIT_TEXT)
            continue;
        join_named_components(world, parents, id, parameter_text(world, id, i));
        join_named_components(world, parents, id, string_at(world, (ref)file[i]));
    }
}

void islands_find(const struct world *world, struct islands *islands)
{
    uint32_t slot_count = world->region.slabs[SLAB_COMPONENT].used, count = 0;
    *islands = (struct islands){.count = 1};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (!has_known_dependencies(world, id))
            return;
    uint32_t *parents = calloc(2 * (size_t)slot_count, sizeof *parents),
             *island_numbers = parents + slot_count;
    if (!parents)
        return;
    for (uint32_t id = 0; id < slot_count; id++)
        parents[id] = id;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id != world->self && id != world->network)
            join_component_dependencies(world, parents, id);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (find_island_root(parents, id) == id && id != world->self && id != world->network)
            island_numbers[id] = count++;
    for (uint32_t id = 0; id < slot_count; id++)
        island_numbers[id] = island_numbers[find_island_root(parents, id)];
    memcpy(parents, island_numbers, slot_count * sizeof *parents);
    if (count > 1)
        *islands = (struct islands){count, parents};
    else
        free(parents);
}

void islands_free(struct islands *islands)
{
    free(islands->of);
    *islands = (struct islands){.count = 1};
}
