/* Lists all pairs of components, starting with those most likely to violate a goal. */
#include <stdlib.h>
#include <string.h>

#include "lab/search/spof/search.h"
#include "sim/engine/depend.h"

enum likely { LIKELY_UNUSED, LIKELY_ANY, LIKELY_SAME_KIND, LIKELY_REDUNDANT, LIKELY_REPLICA };

struct table {
    const struct world *world;
    uint32_t count;
    /* For each component ID, its index in `components` + 1, or 0 if it has none. */
    uint32_t *row_of;
    uint8_t *likely;  /* A count * count matrix of enum priority, indexed by [lower][higher]. */
};

static void raise_pair_priority(struct table *table, uint32_t a, uint32_t b, enum likely likely)
{
    if (!a || !b || a == b)
        return;
    uint8_t *at = &table->likely[((a < b ? a : b) - 1) * table->count + (a < b ? b : a) - 1];
    if (*at < likely)
        *at = (uint8_t)likely;
}

/* Also raises the pairs with their machines, because losing a machine takes down its components. */
static void raise_component_pair(struct table *table, uint32_t a, uint32_t b, enum likely likely)
{
    const uint32_t ones[] = {a, component_at(table->world, a)->machine};
    const uint32_t others[] = {b, component_at(table->world, b)->machine};
    for (unsigned i = 0; a != b && i < 4; i++)
        raise_pair_priority(table, table->row_of[ones[i / 2]], table->row_of[others[i % 2]],
                            likely);
}

/* Raises the pair of a replica and its primary, and each pair of dependencies of which either
 * one is enough for this component. */
static void raise_related_pairs(struct table *table, uint32_t id)
{
    const struct kind *kind = component_kind(table->world, id);
    uint32_t master = kind->copy_of ? kind->copy_of(table->world, id) : 0;
    struct dependencies on;
    if (master)
        raise_component_pair(table, id, master, LIKELY_REPLICA);
    dependencies_of(table->world, id, &on);
    for (uint32_t i = 0; i < on.count; i++)
        for (uint32_t j = 0; j < i; j++)
            if (on.at[i].need == on.at[j].need)
                raise_component_pair(table, on.at[i].part, on.at[j].part, LIKELY_REDUNDANT);
}

static enum likely likely_by_kind(const struct spof_part *a, const struct spof_part *b)
{
    if (a->use == SPOF_NOT_CALLED || b->use == SPOF_NOT_CALLED)
        return LIKELY_UNUSED;
    return strcmp(a->kind, b->kind) == 0 ? LIKELY_SAME_KIND : LIKELY_ANY;
}

void worst_pairs_list(struct worst_search *search)
{
    const struct world *world = session_variant(search->settled, 0)->world;
    uint32_t count = search->part_count, last = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));)
        last = id > last ? id : last;
    struct table table = {world, count, calloc(last + 1, sizeof *table.row_of),
                          calloc((size_t)count * count + 1, 1)};
    search->pairs = calloc((size_t)count * count / 2 + 1, sizeof *search->pairs);
    if (!table.row_of || !table.likely || !search->pairs)
        abort();
    for (uint32_t a = 0; a < count; a++) {
        table.row_of[component_find(world, search->parts[a].name)] = a + 1;
        for (uint32_t b = a + 1; b < count; b++)
            raise_pair_priority(&table, a + 1, b + 1,
                                likely_by_kind(&search->parts[a], &search->parts[b]));
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE));)
        raise_related_pairs(&table, id);
    for (int likely = LIKELY_REPLICA; likely >= LIKELY_UNUSED; likely--)
        for (uint32_t a = 0; a < count; a++)
            for (uint32_t b = a + 1; b < count; b++)
                if (table.likely[a * count + b] == likely)
                    search->pairs[search->pair_count++] =
                        (struct worst_pair){(uint16_t)a, (uint16_t)b};
    free(table.row_of);
    free(table.likely);
}
