/* Translates between a persistence mode and Redis's own settings. */
#include "lab/world_edit/persistence.h"

#include <string.h>

#include "lab/world_edit/wiring.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"

const char *persistence_get_mode(const struct world *world, uint32_t redis)
{
    bool has_snapshots = *setting_text(world, redis, "save") != 0;
    if (setting_is(world, redis, "appendonly", "yes"))
        return has_snapshots ? "both" : "aof";
    return has_snapshots ? "rdb" : "none";
}

void persistence_plan_mode_change(struct plan *plan, uint32_t redis, const char *mode)
{
    const struct kind *kind = component_kind(plan->world, redis);
    char pairs[LIST_BYTES] = "";
    struct text text = TEXT(pairs);
    bool both = strcmp(mode, "both") == 0;
    pair_append(&text, "appendonly", both || strcmp(mode, "aof") == 0 ? "yes" : "no");
    if (!both && strcmp(mode, "rdb") != 0)
        pair_append(&text, "save", "");
    else if (!*setting_text(plan->world, redis, "save"))
        pair_append(&text, "save", kind->parameters[parameter_find(kind, "save")].initial);
    plan_line(plan, "set %s%s", name_of(plan->world, redis), pairs);
}

bool persistence_can_delete_snapshot(const struct world *world, uint32_t redis)
{
    return (component_at(world, redis)->up ? store_find_closed_snapshot(world, redis)
                                           : file_find(world, redis, "dump.rdb")) != 0;
}

void persistence_plan_disable(struct plan *plan, uint32_t redis)
{
    persistence_plan_mode_change(plan, redis, "none");
    if (persistence_can_delete_snapshot(plan->world, redis))
        plan_line(plan, "remove-file %s dump.rdb", name_of(plan->world, redis));
}
