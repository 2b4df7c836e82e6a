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

#define OF_NAMES "abcdefghijklmnopqrstuvwxyz0123456789-"

static bool can_be_told(const struct world *world, uint32_t id)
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

static uint32_t first_of(uint32_t *of, uint32_t id)
{
    while (of[id] != id)
        id = of[id] = of[of[id]];
    return id;
}

/* Joins every component that is named in `words` to the island of `id`. */
static void named_join(const struct world *world, uint32_t *of, uint32_t id, const char *words)
{
    char name[NAME_BYTES];
    while (*words) {
        size_t bytes = strspn(words, OF_NAMES);
        if (bytes && bytes < sizeof name) {
            memcpy(name, words, bytes);
            name[bytes] = 0;
            uint32_t other = component_find(world, name);
            if (other)
                of[first_of(of, other)] = first_of(of, id);
        }
        words += bytes ? bytes : 1;
    }
}

/* Joins a component to its machine and to everything it names. Its own name is searched too,
 * because a link is named after its two machines. */
static void part_join(const struct world *world, uint32_t *of, uint32_t id)
{
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    const uint64_t *file = arena_at(&world->region, component->file);
    if (component->machine)
        of[first_of(of, id)] = first_of(of, component->machine);
    named_join(world, of, id, component->name);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        if (kind->parameters[i].unit != UNIT_TEXT)
            continue;
        named_join(world, of, id, parameter_text(world, id, i));
        named_join(world, of, id, string_at(world, (ref)file[i]));
    }
}

void islands_find(const struct world *world, struct islands *islands)
{
    uint32_t used = world->region.slabs[SLAB_COMPONENT].used, count = 0;
    *islands = (struct islands){.count = 1};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (!can_be_told(world, id))
            return;
    uint32_t *of = calloc(2 * (size_t)used, sizeof *of), *number = of + used;
    if (!of)
        return;
    for (uint32_t id = 0; id < used; id++)
        of[id] = id;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id != world->self && id != world->network)
            part_join(world, of, id);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (first_of(of, id) == id && id != world->self && id != world->network)
            number[id] = count++;
    for (uint32_t id = 0; id < used; id++)
        number[id] = number[first_of(of, id)];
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
