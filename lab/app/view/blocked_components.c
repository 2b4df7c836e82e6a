/* Propagates failures to the components that depend on the failed ones. */
#include "lab/app/view/blocked_components.h"

#include "lab/app/diagram/health.h"

static uint16_t snapshot_component_index(const struct look *look, uint32_t id)
{
    const struct part *part = look_part_id(look, id);
    return part ? (uint16_t)(part - look->parts) : LOOK_PARTS;
}

/* A dependency is met if a target that requests currently go to is healthy. If no such target is
 * known, any healthy one is enough. */
static bool is_dependency_met(const struct needs *needs, uint32_t need)
{
    const struct look *look = needs->look;
    bool any_used = false, used_healthy = false, any_healthy = false;
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct look_call *call = &look->calls[i];
        if (needs->by[i] != needs->by[need] || call->need != look->calls[need].need)
            continue;
        bool healthy = !call->cut && !needs->broken[needs->of[i]];
        any_used = any_used || call->used;
        used_healthy = used_healthy || (call->used && healthy);
        any_healthy = any_healthy || healthy;
    }
    return any_used ? used_healthy : any_healthy;
}

/* Returns the first call of a dependency that is not met, or -1. */
static int find_unmet_dependency(const struct needs *needs, uint32_t part)
{
    for (uint32_t i = 0; i < needs->look->call_count; i++)
        if (needs->by[i] == part && !needs->look->calls[i].optional && !is_dependency_met(needs, i))
            return (int)i;
    return -1;
}

void needs_take(struct needs *needs, const struct look *look)
{
    needs->look = look;
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct look_call *call = &look->calls[i];
        needs->by[i] = snapshot_component_index(look, call->taken ? call->to : call->from);
        needs->of[i] = snapshot_component_index(look, call->taken ? call->from : call->to);
        if (call->copies || needs->of[i] == LOOK_PARTS)
            needs->by[i] = LOOK_PARTS;
    }
    for (uint32_t i = 0; i < look->part_count; i++)
        needs->broken[i] = health_of(look, &look->parts[i]) >= HEALTH_PAUSED;
    for (bool changed = true; changed;) {
        changed = false;
        for (uint32_t i = 0; i < look->part_count; i++)
            if (!needs->broken[i] && find_unmet_dependency(needs, i) >= 0)
                changed = needs->broken[i] = true;
    }
}

const struct part *needs_missing(const struct needs *needs, const struct part *part)
{
    int call = find_unmet_dependency(needs, (uint32_t)(part - needs->look->parts));
    const struct part *needed = call < 0 ? NULL : &needs->look->parts[needs->of[call]];
    bool is_unavailable =
        needed && (needs->look->calls[call].cut || health_of(needs->look, needed) >= HEALTH_PAUSED);
    return is_unavailable ? needed : NULL;
}
