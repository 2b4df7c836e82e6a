/* Propagates failures to the components that depend on the failed ones. */
#include "lab/app/view/blocked_components.h"

static uint16_t snapshot_component_index(const struct look *snapshot, uint32_t id)
{
    const struct part *component = look_part_id(snapshot, id);
    return component ? (uint16_t)(component - snapshot->parts) : LOOK_PARTS;
}

/* A dependency is met if a target that requests currently go to is healthy. If no such target is
 * known, any healthy one is enough. */
static bool is_dependency_met(const struct needs *dependencies, uint32_t call_index)
{
    const struct look *snapshot = dependencies->snapshot;
    bool any_used = false, used_healthy = false, any_healthy = false;
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct look_call *call = &snapshot->calls[i];
        if (dependencies->dependent[i] != dependencies->dependent[call_index] ||
            call->need != snapshot->calls[call_index].need)
            continue;
        bool healthy = !call->cut && !dependencies->broken[dependencies->dependency[i]];
        any_used = any_used || call->used;
        used_healthy = used_healthy || (call->used && healthy);
        any_healthy = any_healthy || healthy;
    }
    return any_used ? used_healthy : any_healthy;
}

/* Returns the first call of a dependency that is not met, or -1. */
static int find_unmet_dependency(const struct needs *dependencies, uint32_t component_index)
{
    for (uint32_t i = 0; i < dependencies->snapshot->call_count; i++)
        if (dependencies->dependent[i] == component_index &&
            !dependencies->snapshot->calls[i].optional && !is_dependency_met(dependencies, i))
            return (int)i;
    return -1;
}

void dependencies_build(struct needs *dependencies, const struct look *snapshot)
{
    dependencies->snapshot = snapshot;
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct look_call *call = &snapshot->calls[i];
        dependencies->dependent[i] =
            snapshot_component_index(snapshot, call->taken ? call->to : call->from);
        dependencies->dependency[i] =
            snapshot_component_index(snapshot, call->taken ? call->from : call->to);
        if (call->copies || dependencies->dependency[i] == LOOK_PARTS)
            dependencies->dependent[i] = LOOK_PARTS;
    }
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        dependencies->broken[i] = part_is_stopped(&snapshot->parts[i]);
    for (bool changed = true; changed;) {
        changed = false;
        for (uint32_t i = 0; i < snapshot->part_count; i++)
            if (!dependencies->broken[i] && find_unmet_dependency(dependencies, i) >= 0)
                changed = dependencies->broken[i] = true;
    }
}

const struct part *dependencies_find_missing(const struct needs *dependencies,
                                             const struct part *component)
{
    int call =
        find_unmet_dependency(dependencies, (uint32_t)(component - dependencies->snapshot->parts));
    const struct part *dependency =
        call < 0 ? NULL : &dependencies->snapshot->parts[dependencies->dependency[call]];
    bool is_unavailable =
        dependency && (dependencies->snapshot->calls[call].cut || part_is_stopped(dependency));
    return is_unavailable ? dependency : NULL;
}
