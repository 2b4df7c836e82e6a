/* The chain behind a client, from what each part depends on. */
#include "lab/output/report/chain.h"

#include <string.h>

#include "sim/engine/depend.h"

static bool stage_has(const struct stage *stage, uint32_t part)
{
    for (uint32_t i = 0; i < stage->count; i++)
        if (stage->parts[i] == part)
            return true;
    return false;
}

static void stage_add(struct stage *stage, uint32_t id)
{
    if (id != 0 && !stage_has(stage, id) && stage->count < STAGE_MOST)
        stage->parts[stage->count++] = id;
}

/* Each need of a part is a stage, from `first` on; what others beside it need at the same place
 * stands in for it. */
static void needs_add(const struct world *world, struct chain *chain, uint32_t first, uint32_t id)
{
    struct dependencies on;
    dependencies_of(world, id, &on);
    for (uint32_t i = 0; i < on.count; i++) {
        uint32_t at = first + on.at[i].need;
        if (on.at[i].optional || at >= STAGES_MAX)
            continue;
        stage_add(&chain->stages[at], on.at[i].part);
        if (chain->count <= at)
            chain->count = at + 1;
    }
}

static bool is_same(const struct stage *a, const struct stage *b)
{
    for (uint32_t i = 0; i < a->count; i++)
        if (!stage_has(b, a->parts[i]))
            return false;
    return a->count == b->count;
}

/* What several parts need is one stage: a chain is as good as each of its stages once. */
static void stages_join(struct chain *chain)
{
    uint32_t count = 0;
    for (uint32_t at = 0; at < chain->count; at++) {
        bool known = false;
        for (uint32_t i = 0; i < count && !known; i++)
            known = is_same(&chain->stages[i], &chain->stages[at]);
        if (!known)
            chain->stages[count++] = chain->stages[at];
    }
    chain->count = count;
}

void chain_find(const struct world *world, uint32_t client, struct chain *chain)
{
    memset(chain, 0, sizeof *chain);
    needs_add(world, chain, 0, client);
    for (uint32_t at = 0; at < chain->count; at++) {
        uint32_t first = chain->count;
        for (uint32_t i = 0; i < chain->stages[at].count; i++)
            needs_add(world, chain, first, chain->stages[at].parts[i]);
    }
    stages_join(chain);
}
