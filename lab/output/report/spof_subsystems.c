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

static uint32_t find_island_root(uint32_t *of, uint32_t id)
{
    while (of[id] != id)
        id = of[id] = of[of[id]];
    return id;
}

/* Joins every component that is named in `text` to the island of `id`. */
static void join_named_components(const struct world *world, uint32_t *of, uint32_t id,
                                  const char *words)
{
    char name[NAME_BYTES];
    while (*words) {
        size_t bytes = strspn(words, COMPONENT_NAME_CHARACTERS);
        if (bytes && bytes < sizeof name) {
            memcpy(name, words, bytes);
            name[bytes] = 0;
            uint32_t other = component_find(world, name);
            if (other)
                of[find_island_root(of, other)] = find_island_root(of, id);
        }
        words += bytes ? bytes : 1;
    }
}

/* Joins a component to its machine and to everything it names. Its own name is searched too,
 * because a link is named after its two machines. */
static void join_component_dependencies(const struct world *world, uint32_t *of, uint32_t id)
{
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    const uint64_t *file = arena_at(&world->region, component->file);
    if (component->machine)
        of[find_island_root(of, id)] = find_island_root(of, component->machine);
    join_named_components(world, of, id, component->name);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        if (kind->parameters[i].unit != UNIT_TEXT)
            continue;
        join_named_components(world, of, id, parameter_text(world, id, i));
        join_named_components(world, of, id, string_at(world, (ref)file[i]));
    }
}

void islands_find(const struct world *world, struct islands *islands)
{
    uint32_t used = world->region.slabs[SLAB_COMPONENT].used, count = 0;
    *islands = (struct islands){.count = 1};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (!has_known_dependencies(world, id))
            return;
    uint32_t *of = calloc(2 * (size_t)used, sizeof *of), *number = of + used;
    if (!of)
        return;
    for (uint32_t id = 0; id < used; id++)
        of[id] = id;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id != world->self && id != world->network)
            join_component_dependencies(world, of, id);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (find_island_root(of, id) == id && id != world->self && id != world->network)
            number[id] = count++;
    for (uint32_t id = 0; id < used; id++)
        number[id] = number[find_island_root(of, id)];
    memcpy(of, number, used * sizeof *of);
    if (count > 1)
        *islands = (struct islands){count, of};
    else
        free(of);
}

void islands_free(struct islands *islands)
{
    free(islands->of);
    *islands = (struct islands){.count = 1};
}
