/* Builds the list of a component's dependencies. */
#include "sim/engine/depend.h"

void dependencies_of(const struct world *world, uint32_t id, struct dependencies *on)
{
    const struct kind *kind = component_kind(world, id);
    on->count = 0;
    if (kind->depends)
        kind->depends(world, id, on);
}

static void append_unique_dependency(struct dependencies *on, struct dependency part)
{
    for (uint32_t i = 0; i < on->count; i++)
        if (on->at[i].part == part.part && on->at[i].need == part.need)
            return;
    if (part.part != 0 && on->count < DEPENDENCIES_MAX)
        on->at[on->count++] = part;
}

/* Sentinels and slot maps may still refer to a component that was removed. */
static uint32_t existing_component_or_zero(const struct world *world, uint32_t id)
{
    return id && component_at(world, id)->kind != KIND_NONE ? id : 0;
}

void dependency_add(const struct world *world, struct dependencies *on, struct dependency part)
{
    part.part = existing_component_or_zero(world, part.part);
    const struct kind *kind = part.part ? component_kind(world, part.part) : NULL;
    append_unique_dependency(on, part);
    if (!kind || !kind->stands_in)
        return;
    part.part = kind->stands_in(world, part.part);
    append_unique_dependency(on, part);
}

static uint32_t replication_source_of(const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    return kind->copy_of ? kind->copy_of(world, id) : 0;
}

void dependency_add_replicas(const struct world *world, struct dependencies *on,
                             struct dependency part)
{
    part.part = existing_component_or_zero(world, part.part);
    uint32_t first = part.part, primary = first ? replication_source_of(world, first) : 0;
    append_unique_dependency(on, part);
    for (uint32_t id = 0; first && (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id == primary || replication_source_of(world, id) == first) {
            part.part = id;
            append_unique_dependency(on, part);
        }
}
