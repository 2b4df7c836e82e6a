/* Who stands where: columns by the longest way from a client, lanes of parts that calls join,
 * frames of parts that are alike. */
#include "lab/tui/graph/place.h"

#include <string.h>

/* --- sets of parts, each known by its first one ----------------------------------------------- */

uint16_t set_first(const uint16_t *up, uint16_t part)
{
    while (up[part] != part)
        part = up[part];
    return part;
}

void set_join(uint16_t *up, uint16_t a, uint16_t b)
{
    a = set_first(up, a);
    b = set_first(up, b);
    up[a > b ? a : b] = a > b ? b : a;
}

void sets_begin(uint16_t *up, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        up[i] = (uint16_t)i;
}

static void settle(uint16_t *up, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        up[i] = set_first(up, (uint16_t)i);
}

static void families_find(const struct map_graph *graph, uint16_t *family)
{
    sets_begin(family, graph->part_count);
    for (uint32_t i = 0; i < graph->part_count; i++)
        for (uint32_t k = 0; k < i && graph->parts[i].family; k++)
            if (graph->parts[k].family == graph->parts[i].family)
                set_join(family, (uint16_t)k, (uint16_t)i);
    settle(family, graph->part_count);
}

/* --- columns ---------------------------------------------------------------------------------- */

struct walk {
    const struct map_graph *graph;
    const uint16_t *family;
    uint8_t state[MAP_PARTS]; /* 0 not seen, 1 on the way to here, 2 behind */
    bool back[MAP_CALLS];     /* closes a cycle or leads to a client: ignored for columns */
    uint16_t after[MAP_PARTS];
    uint32_t count;
};

static void walk_from(struct walk *walk, uint16_t family)
{
    const struct map_graph *graph = walk->graph;
    walk->state[family] = 1;
    for (uint32_t i = 0; i < graph->call_count; i++) {
        if (walk->family[graph->calls[i].from] != family)
            continue;
        uint16_t to = walk->family[graph->calls[i].to];
        walk->back[i] = walk->state[to] == 1 || graph->parts[to].user;
        if (walk->state[to] == 0 && !walk->back[i])
            walk_from(walk, to);
    }
    walk->state[family] = 2;
    walk->after[walk->count++] = family;
}

/* A family stands in one column: that of the longest way to any of it. */
static void columns_find(struct places *places, const uint16_t *family)
{
    const struct map_graph *graph = places->graph;
    struct walk walk = {.graph = graph, .family = family};
    for (int users = 1; users >= 0; users--)
        for (uint32_t i = 0; i < graph->part_count; i++)
            if (family[i] == i && walk.state[i] == 0 && graph->parts[i].user == (users == 1))
                walk_from(&walk, (uint16_t)i);
    for (uint32_t i = 0; i < graph->part_count; i++)
        places->column[i] = graph->parts[i].user || graph->parts[i].referee ? 0 : 1;
    while (walk.count-- > 0) {
        uint16_t from = walk.after[walk.count];
        for (uint32_t i = 0; i < graph->call_count; i++) {
            uint16_t to = family[graph->calls[i].to];
            uint16_t next = (uint16_t)(places->column[from] + 1);
            if (family[graph->calls[i].from] == from && !walk.back[i] && places->column[to] < next)
                places->column[to] = next;
        }
    }
    for (uint32_t i = 0; i < graph->part_count; i++) {
        places->column[i] = places->column[family[i]];
        if (places->column[i] >= places->column_count)
            places->column_count = places->column[i] + 1u;
    }
}

/* --- frames ----------------------------------------------------------------------------------- */

static bool same_callers(const struct map_graph *graph, uint32_t a, uint32_t b)
{
    bool calls_a[MAP_PARTS] = {false}, calls_b[MAP_PARTS] = {false}, any = false;
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        calls_a[call->from] = calls_a[call->from] || call->to == a;
        calls_b[call->from] = calls_b[call->from] || call->to == b;
        any = any || call->to == a;
    }
    return any && memcmp(calls_a, calls_b, sizeof calls_a) == 0;
}

/* Users that ask the same. */
static bool same_called(const struct map_graph *graph, uint32_t a, uint32_t b)
{
    bool by_a[MAP_PARTS] = {false}, by_b[MAP_PARTS] = {false};
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        by_a[call->to] = by_a[call->to] || call->from == a;
        by_b[call->to] = by_b[call->to] || call->from == b;
    }
    return memcmp(by_a, by_b, sizeof by_a) == 0;
}

static void frames_find(struct places *places, const uint16_t *family)
{
    const struct map_graph *graph = places->graph;
    sets_begin(places->frame, graph->part_count);
    for (uint32_t i = 0; i < graph->part_count; i++)
        for (uint32_t k = 0; k < i; k++) {
            const struct map_part *a = &graph->parts[k], *b = &graph->parts[i];
            bool near =
                places->lane[i] == places->lane[k] && places->column[i] == places->column[k];
            if (!near || a->user != b->user || a->referee || a->kind != b->kind ||
                set_first(places->frame, (uint16_t)i) == set_first(places->frame, (uint16_t)k))
                continue;
            if (family[i] == family[k] ||
                (a->user ? same_called(graph, i, k) : same_callers(graph, i, k)))
                set_join(places->frame, (uint16_t)k, (uint16_t)i);
        }
    settle(places->frame, graph->part_count);
}

void places_find(struct places *places, const struct map_graph *graph)
{
    uint16_t family[MAP_PARTS] = {0};
    memset(places, 0, sizeof *places);
    places->graph = graph;
    places->column_count = 1;
    families_find(graph, family);
    columns_find(places, family);
    memcpy(places->lane, family, sizeof family);
    for (uint32_t i = 0; i < graph->call_count; i++)
        set_join(places->lane, graph->calls[i].from, graph->calls[i].to);
    settle(places->lane, graph->part_count);
    for (uint32_t i = 0; i < graph->part_count; i++)
        if (graph->parts[i].referee)
            places->lane[i] = NO_LANE;
    frames_find(places, family);
    for (uint32_t i = 0; i < graph->part_count; i++) {
        uint16_t first = places->lane[i] == NO_LANE ? (uint16_t)i : places->lane[i];
        while (places->lane[first] != places->lane[i] || places->column[first] != places->column[i])
            first++;
        places->stack[i] = first;
    }
}

uint32_t map_order(const struct map_graph *graph, uint16_t order[MAP_PARTS])
{
    struct places places;
    uint32_t count = 0;
    places_find(&places, graph);
    for (uint32_t lane = 0; lane < graph->part_count; lane++)
        for (uint32_t column = 0; places.lane[lane] == lane && column < places.column_count;
             column++)
            for (uint32_t frame = 0; frame < graph->part_count; frame++)
                for (uint32_t i = frame;
                     stands_in(&places, frame, lane, column) && i < graph->part_count; i++)
                    if (places.frame[i] == frame)
                        order[count++] = (uint16_t)i;
    for (uint32_t i = 0; i < graph->part_count; i++)
        if (graph->parts[i].referee)
            order[count++] = (uint16_t)i;
    return count;
}
