/* Keeps a snapshot of the metrics from the moment before a fault. */
#include "lab/app/history/pre_fault_snapshot.h"

#include "lab/app/model/model.h"
#include "lab/app/model/variants.h"

struct pre_fault *pre_fault_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct pre_fault)};
    return model_state(model, &type);
}

void pre_fault_take(struct model *model, int variant, struct world *world)
{
    struct pre_fault *state = pre_fault_of(model);
    unsigned side = variant >= 0 && (uint32_t)variant == twins_variant(model, 1);
    if (variant >= 0 && !side && (uint32_t)variant != twins_variant(model, 0))
        return; /* No screen shows this variant. */
    uint64_t last_ns = state->fault_ns[side];
    if (last_ns && world->now_ns >= last_ns - 1 &&
        world->now_ns - (last_ns - 1) < PRE_FAULT_BURST_NS)
        return;
    look_take(&state->snapshots[side], world, NULL, NULL);
    state->fault_ns[side] = world->now_ns + 1;
}

void pre_fault_rewind(struct pre_fault *state, uint64_t now_ns)
{
    for (unsigned side = 0; side < PRE_FAULT_SIDES; side++)
        if (now_ns == 0 || state->fault_ns[side] > now_ns + 1) /* A fault at `now_ns` stays. */
            state->fault_ns[side] = 0;
}

void pre_fault_release(struct pre_fault *state)
{
    for (unsigned side = 0; side < PRE_FAULT_SIDES; side++) {
        look_release(&state->snapshots[side]);
        state->fault_ns[side] = 0;
    }
}

const struct look *pre_fault_get_snapshot(const struct pre_fault *state, unsigned side)
{
    return state->fault_ns[side] ? &state->snapshots[side] : NULL;
}
