/* Keeps the figures of the moment before a fault. */
#include "lab/app/history/pre_fault_snapshot.h"

#include "lab/app/model/model.h"
#include "lab/app/model/variants.h"

struct before *before_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct before)};
    return model_state(model, &type);
}

void before_take(struct model *model, int variant, struct world *world)
{
    struct before *before = before_of(model);
    unsigned side = variant >= 0 && (uint32_t)variant == twins_variant(model, 1);
    if (variant >= 0 && !side && (uint32_t)variant != twins_variant(model, 0))
        return; /* a world that no screen shows */
    uint64_t last_ns = before->since_ns[side];
    if (last_ns && world->now_ns >= last_ns - 1 && world->now_ns - (last_ns - 1) < BEFORE_BURST_NS)
        return;
    look_take(&before->looks[side], world, NULL, NULL);
    before->since_ns[side] = world->now_ns + 1;
}

void before_back(struct before *before, uint64_t now_ns)
{
    for (unsigned side = 0; side < BEFORE_SIDES; side++)
        if (now_ns == 0 || before->since_ns[side] > now_ns + 1) /* A fault at `now_ns` stays. */
            before->since_ns[side] = 0;
}

void before_release(struct before *before)
{
    for (unsigned side = 0; side < BEFORE_SIDES; side++) {
        look_release(&before->looks[side]);
        before->since_ns[side] = 0;
    }
}

const struct look *before_fault(const struct before *before, unsigned side)
{
    return before->since_ns[side] ? &before->looks[side] : NULL;
}
