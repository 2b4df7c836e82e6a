/* Builds the list of a component's dependencies. */
#include "sim/engine/depend.h"

void dependencies_of(const struct world *world, uint32_t id, struct dependencies *list)
{
    const struct kind *kind = component_kind(world, id);
    list->count = 0;
    if (kind->depends)
        kind->depends(world, id, list);
}

static void append_unique_dependency(struct dependencies *list, struct dependency dependency)
{
    for (uint32_t i = 0; i < list->count; i++)
        if (list->at[i].part == dependency.part && list->at[i].need == dependency.need)
            return;
    if (dependency.part != 0 && list->count < DEPENDENCIES_MAX)
        list->at[list->count++] = dependency;
}

/* Sentinels and slot maps may still refer to a component that was removed. */
static uint32_t existing_component_or_zero(const struct world *world, uint32_t id)
{
    return id && component_at(world, id)->kind != KIND_NONE ? id : 0;
}

void dependency_add(const struct world *world, struct dependencies *list,
                    struct dependency dependency)
{
    dependency.part = existing_component_or_zero(world, dependency.part);
    const struct kind *kind = dependency.part ? component_kind(world, dependency.part) : NULL;
    append_unique_dependency(list, dependency);
    if (!kind || !kind->stands_in)
        return;
    dependency.part = kind->stands_in(world, dependency.part);
    append_unique_dependency(list, dependency);
}

static uint32_t replication_source_of(const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    return kind->copy_of ? kind->copy_of(world, id) : 0;
}

void dependency_add_replicas(const struct world *world, struct dependencies *list,
                             struct dependency dependency)
{
    dependency.part = existing_component_or_zero(world, dependency.part);
    uint32_t first = dependency.part, primary = first ? replication_source_of(world, first) : 0;
    append_unique_dependency(list, dependency);
    for (uint32_t id = 0; first && (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id == primary || replication_source_of(world, id) == first) {
            dependency.part = id;
            append_unique_dependency(list, dependency);
        }
}
