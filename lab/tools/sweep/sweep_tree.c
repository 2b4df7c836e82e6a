/*
 * Groups the runs of a sweep that can share the start of their simulation: runs with the same seed
 * whose settings differ only after some point in time.
 */
#include "lab/tools/sweep/sweep_plan.h"
#include "lab/base/files/memory.h"

/* Returns 0 if the setting applies from the start, and otherwise its time plus one. */
static uint64_t setting_time_rank(const struct sweep_setting *setting)
{
    uint64_t time_ns;
    return session_set_time(setting->sets[0], &time_ns) ? time_ns + 1 : 0;
}

void sweep_tree_make(struct sweep_tree *tree, const struct sweep_plan *plan)
{
    /* Under ulimit -v, a world that is kept as a branch point would use up address space that a
     * run needs. */
    bool can_branch = memory_address_space_left() == UINT64_MAX;
    uint64_t ranks[SWEEP_VARIED_MAX];
    uint32_t stride = plan->combinations;
    *tree = (struct sweep_tree){.plan = plan, .spans = {plan->combinations}};
    for (uint32_t i = 0; i < plan->setting_count; i++) {
        const struct sweep_setting *setting = &plan->settings[i];
        uint64_t rank = can_branch ? setting_time_rank(setting) : 0;
        stride /= setting->count;
        if (setting->count == 1)
            continue;
        uint32_t at = tree->digit_count++;
        for (; at > 0 && ranks[at - 1] > rank; at--) {
            ranks[at] = ranks[at - 1];
            tree->digits[at] = tree->digits[at - 1];
        }
        ranks[at] = rank;
        tree->digits[at] = (struct sweep_digit){setting->count, stride};
    }
    for (uint32_t i = 0; i < tree->digit_count; i++) {
        if (ranks[i] != (i ? ranks[i - 1] : 0)) {
            tree->times_ns[tree->depth++] = ranks[i] - 1;
            tree->spans[tree->depth] = tree->spans[tree->depth - 1];
        }
        tree->spans[tree->depth] /= tree->digits[i].values;
    }
}

uint64_t sweep_tree_run(const struct sweep_tree *tree, uint64_t position)
{
    uint64_t rest = position % tree->plan->combinations, run = position - rest;
    for (uint32_t i = tree->digit_count; i-- > 0;) {
        run += rest % tree->digits[i].values * tree->digits[i].stride;
        rest /= tree->digits[i].values;
    }
    return run;
}

uint64_t sweep_tree_end(const struct sweep_tree *tree, uint64_t position, uint32_t level)
{
    return (position / tree->spans[level] + 1) * tree->spans[level];
}

uint64_t sweep_tree_next_in_shard(const struct sweep_tree *tree, uint64_t position, uint64_t end)
{
    for (; position < end; position++) {
        uint64_t run = sweep_tree_run(tree, position);
        if (run >= tree->plan->first && run < tree->plan->end)
            break;
    }
    return position;
}
