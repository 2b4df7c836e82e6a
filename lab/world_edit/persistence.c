/* Translates between a persistence mode and Redis's own settings. */
#include "lab/world_edit/persistence.h"

#include <string.h>

#include "lab/world_edit/wiring.h"
#include "sim/machine/machine.h"
#include "sim/redis/store.h"

const char *persistence_get_mode(const struct world *world, uint32_t store)
{
    bool snapshots = *setting_text(world, store, "save") != 0;
    if (setting_is(world, store, "appendonly", "yes"))
        return snapshots ? "both" : "aof";
    return snapshots ? "rdb" : "none";
}

void persistence_plan_mode_change(struct plan *plan, uint32_t store, const char *mode)
{
    const struct kind *kind = component_kind(plan->world, store);
    char pairs[LIST_BYTES] = "";
    struct text text = TEXT(pairs);
    bool both = strcmp(mode, "both") == 0;
    pair_add(&text, "appendonly", both || strcmp(mode, "aof") == 0 ? "yes" : "no");
    if (!both && strcmp(mode, "rdb") != 0)
        pair_add(&text, "save", "");
    else if (!*setting_text(plan->world, store, "save"))
        pair_add(&text, "save", kind->parameters[parameter_find(kind, "save")].initial);
    plan_line(plan, "set %s%s", name_of(plan->world, store), pairs);
}

bool persistence_can_delete_snapshot(const struct world *world, uint32_t store)
{
    return (component_at(world, store)->up ? store_find_closed_snapshot(world, store)
                                           : file_find(world, store, "dump.rdb")) != 0;
}

void persistence_plan_turning_off(struct plan *plan, uint32_t store)
{
    persistence_plan_mode_change(plan, store, "none");
    if (persistence_can_delete_snapshot(plan->world, store))
        plan_line(plan, "remove-file %s dump.rdb", name_of(plan->world, store));
}
