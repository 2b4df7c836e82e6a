/* Lists all pairs of components, starting with those most likely to violate a goal. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/spof/search.h"
#include "sim/engine/depend.h"

enum priority {
    PRIORITY_UNUSED,
    PRIORITY_ANY,
    PRIORITY_SAME_KIND,
    PRIORITY_REDUNDANT,
    PRIORITY_REPLICA
};

struct table {
    const struct world *world;
    uint32_t count;
    /* For each component ID, its index in `components` + 1, or 0 if it has none. */
    uint32_t *position_of;
    uint8_t *priority; /* A count * count matrix of enum priority, indexed by [lower][higher]. */
};

static void raise_pair_priority(struct table *table, uint32_t a, uint32_t b, enum priority priority)
{
    if (!a || !b || a == b)
        return;
    uint8_t *at = &table->priority[((a < b ? a : b) - 1) * table->count + (a < b ? b : a) - 1];
    if (*at < priority)
        *at = (uint8_t)priority;
}

/* Also raises the pairs with their machines, because losing a machine takes down its components. */
static void raise_component_pair(struct table *table, uint32_t a, uint32_t b,
                                 enum priority priority)
{
    const uint32_t a_ids[] = {a, component_at(table->world, a)->machine};
    const uint32_t b_ids[] = {b, component_at(table->world, b)->machine};
    for (unsigned i = 0; a != b && i < 4; i++)
        raise_pair_priority(table, table->position_of[a_ids[i / 2]],
                            table->position_of[b_ids[i % 2]], priority);
}

/* Raises the pair of a replica and its primary, and each pair of dependencies of which either
 * one is enough for this component. */
static void raise_related_pairs(struct table *table, uint32_t id)
{
    const struct kind *kind = component_kind(table->world, id);
    uint32_t primary = kind->copy_of ? kind->copy_of(table->world, id) : 0;
    struct dependencies dependencies;
    if (primary)
        raise_component_pair(table, id, primary, PRIORITY_REPLICA);
    dependencies_of(table->world, id, &dependencies);
    for (uint32_t i = 0; i < dependencies.count; i++)
        for (uint32_t j = 0; j < i; j++)
            if (dependencies.at[i].need == dependencies.at[j].need)
                raise_component_pair(table, dependencies.at[i].part, dependencies.at[j].part,
                                     PRIORITY_REDUNDANT);
}

static enum priority priority_by_kind(const struct spof_part *a, const struct spof_part *b)
{
    if (a->use == SPOF_NOT_CALLED || b->use == SPOF_NOT_CALLED)
        return PRIORITY_UNUSED;
    return strcmp(a->kind, b->kind) == 0 ? PRIORITY_SAME_KIND : PRIORITY_ANY;
}

void worst_pairs_list(struct worst_search *search)
{
    const struct world *world = session_variant(search->warm_session, 0)->world;
    uint32_t count = search->component_count, last = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));)
        last = id > last ? id : last;
    struct table table = {world, count, calloc(last + 1, sizeof *table.position_of),
                          calloc((size_t)count * count + 1, 1)};
    search->pairs = calloc((size_t)count * count / 2 + 1, sizeof *search->pairs);
    if (!table.position_of || !table.priority || !search->pairs)
        abort();
    for (uint32_t a = 0; a < count; a++) {
        table.position_of[component_find(world, search->components[a].name)] = a + 1;
        for (uint32_t b = a + 1; b < count; b++)
            raise_pair_priority(&table, a + 1, b + 1,
                                priority_by_kind(&search->components[a], &search->components[b]));
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));)
        raise_related_pairs(&table, id);
    for (int priority = PRIORITY_REPLICA; priority >= PRIORITY_UNUSED; priority--)
        for (uint32_t a = 0; a < count; a++)
            for (uint32_t b = a + 1; b < count; b++)
                if (table.priority[a * count + b] == priority)
                    search->pairs[search->pair_count++] =
                        (struct worst_pair){(uint16_t)a, (uint16_t)b};
    free(table.position_of);
    free(table.priority);
}
