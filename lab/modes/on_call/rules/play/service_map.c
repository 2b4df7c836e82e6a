/* Groups a service's components by their connections, and arranges the groups in chains. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdlib.h>
#include <string.h>

#include "sim/engine/depend.h"

#define SERVICE_BIT(index) (UINT64_C(1) << (index))

/* An index or a bit stands for an entry of the map's `components`. */
struct service_graph {
    const struct world *world;
    struct service_map *map;
    uint32_t count;
    uint64_t targets[SERVICE_MAP_COMPONENTS], replicas;
    uint32_t group[SERVICE_MAP_COMPONENTS]; /* The first component of the same group. */
    /* These connect groups, and are indexed by component. */
    uint64_t outgoing[SERVICE_MAP_COMPONENTS], incoming[SERVICE_MAP_COMPONENTS];
};

static const struct component *service_component(const struct service_graph *graph, uint32_t i)
{
    return component_at(graph->world, graph->map->components[i]);
}

uint64_t service_map_find_bit(const struct service_map *map, uint32_t id)
{
    for (uint32_t i = 0; i < map->component_count; i++)
        if (map->components[i] == id)
            return SERVICE_BIT(i);
    return 0;
}

/* Returns the length of "api-" in "api-1", or 0 for a name without a hyphen. */
static size_t service_stem_bytes(const char *name)
{
    const char *hyphen = strrchr(name, '-');
    return hyphen ? (size_t)(hyphen - name) + 1 : 0;
}

static uint64_t service_targets_of(const struct service_graph *graph, uint32_t id)
{
    const struct world *world = graph->world;
    struct dependencies dependencies;
    uint64_t targets = 0;
    if (component_at(world, id)->kind == KIND_SENTINEL)
        return service_map_find_bit(
            graph->map, component_find(world, parameter_text_by_name(world, id, "watch")));
    dependencies_of(world, id, &dependencies);
    for (uint32_t i = 0; i < dependencies.count; i++)
        if (component_at(world, dependencies.at[i].part)->kind != KIND_SENTINEL)
            targets |= service_map_find_bit(graph->map, dependencies.at[i].part);
    return targets & ~service_map_find_bit(graph->map, id);
}

/* A caller that could fail over to a replica is drawn with its primary only. */
static void service_link_replica(struct service_graph *graph, uint32_t replica)
{
    uint32_t id = graph->map->components[replica];
    const struct kind *kind = component_kind(graph->world, id);
    uint64_t primary =
        kind->copy_of ? service_map_find_bit(graph->map, kind->copy_of(graph->world, id)) : 0;
    if (!primary)
        return;
    graph->replicas |= SERVICE_BIT(replica);
    graph->targets[replica] &= ~primary;
    for (uint32_t i = 0; i < graph->count; i++)
        if (graph->targets[i] & primary)
            graph->targets[i] &= ~SERVICE_BIT(replica);
    graph->targets[__builtin_ctzll(primary)] |= SERVICE_BIT(replica);
}

/* A balancer is drawn in front of its whole tier, because its actual list may be the cause. */
static void service_link_tier(struct service_graph *graph, uint32_t balancer)
{
    uint64_t called = 0;
    if (service_component(graph, balancer)->kind != KIND_BALANCER || !graph->targets[balancer])
        return;
    const char *backend =
        service_component(graph, (uint32_t)__builtin_ctzll(graph->targets[balancer]))->name;
    size_t stem = service_stem_bytes(backend);
    for (uint32_t i = 0; i < graph->count; i++)
        called |= graph->targets[i];
    for (uint32_t i = 0; stem && i < graph->count; i++)
        if (strncmp(service_component(graph, i)->name, backend, stem) == 0)
            graph->targets[balancer] |= SERVICE_BIT(i) & ~called;
}

/* The dependencies at the end of a chain share a box, whatever their kinds. */
static bool service_is_alike(const struct service_graph *graph, uint32_t a, uint32_t b)
{
    bool is_leaf = graph->incoming[a] && !graph->outgoing[a];
    return graph->outgoing[a] == graph->outgoing[b] && graph->incoming[a] == graph->incoming[b] &&
           (graph->replicas >> a & 1) == (graph->replicas >> b & 1) &&
           (is_leaf || service_component(graph, a)->kind == service_component(graph, b)->kind);
}

/* Splits the groups whose members have different neighbors. Returns false if there were none. */
static bool service_split_groups(struct service_graph *graph)
{
    bool has_split = false;
    memset(graph->outgoing, 0, sizeof graph->outgoing);
    memset(graph->incoming, 0, sizeof graph->incoming);
    for (uint32_t from = 0; from < graph->count; from++)
        for (uint32_t to = 0; to < graph->count; to++)
            if (graph->targets[from] & SERVICE_BIT(to)) {
                graph->outgoing[from] |= SERVICE_BIT(graph->group[to]);
                graph->incoming[to] |= SERVICE_BIT(graph->group[from]);
            }
    for (uint32_t i = 0; i < graph->count; i++) {
        uint32_t first = 0;
        while (!service_is_alike(graph, first, i))
            first++;
        has_split = has_split || first != graph->group[i];
        graph->group[i] = first;
    }
    return has_split;
}

static void service_add_box(struct service_graph *graph, uint32_t group, enum service_link link)
{
    if (graph->map->box_count == SERVICE_MAP_BOXES)
        return;
    struct service_box *box = &graph->map->boxes[graph->map->box_count++];
    *box = (struct service_box){.link = link, .is_replica = graph->replicas >> group & 1};
    struct text names = TEXT(box->names);
    const char *first = service_component(graph, group)->name;
    size_t stem = service_stem_bytes(first);
    unsigned number = (unsigned)strtoul(first + stem, NULL, 10), count = 0;
    bool is_range = true;
    for (uint32_t i = group; i < graph->count; i++) {
        char expected[2 * NAME_BYTES];
        if (graph->group[i] != group)
            continue;
        box->members |= SERVICE_BIT(i);
        text_printf(&TEXT(expected), "%.*s%u", (int)stem, first, number + count++);
        is_range = is_range && strcmp(expected, service_component(graph, i)->name) == 0;
        text_printf(&names, "%s%s", names.used ? " " : "", service_component(graph, i)->name);
    }
    if (is_range && count > 2)
        text_printf(&TEXT(box->names), "%s..%u", first, number + count - 1);
}

/* Follows links that are not drawn yet, and removes them. */
static void service_add_chain(struct service_graph *graph, uint32_t group)
{
    service_add_box(graph, group, SERVICE_LINK_NONE);
    while (graph->outgoing[group]) {
        uint32_t next = (uint32_t)__builtin_ctzll(graph->outgoing[group]);
        graph->outgoing[group] &= ~SERVICE_BIT(next);
        service_add_box(graph, next, SERVICE_LINK_FORWARD);
        group = next;
    }
    for (uint32_t i = 0; i < graph->count; i++)
        if (graph->group[i] == i && !graph->incoming[i] &&
            graph->outgoing[i] == SERVICE_BIT(group)) {
            graph->outgoing[i] = 0;
            service_add_box(graph, i, SERVICE_LINK_BACKWARD);
            return;
        }
}

void service_map_take(struct service_map *map, const struct world *world)
{
    struct service_graph graph = {.world = world, .map = map};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_kind(world, id)->process && component_at(world, id)->kind != KIND_MONITOR &&
            graph.count < SERVICE_MAP_COMPONENTS)
            map->components[graph.count++] = id;
    map->component_count = graph.count;
    map->box_count = 0;
    for (uint32_t i = 0; i < graph.count; i++)
        graph.targets[i] = service_targets_of(&graph, map->components[i]);
    for (uint32_t i = 0; i < graph.count; i++) {
        service_link_replica(&graph, i);
        service_link_tier(&graph, i);
    }
    while (service_split_groups(&graph))
        ;
    /* The users' requests come first, and a client in front of a server precedes a direct one. */
    for (uint32_t pass = 0; pass < 3; pass++)
        for (uint32_t i = 0; i < graph.count; i++) {
            if (graph.group[i] != i || !graph.outgoing[i])
                continue;
            bool is_user = component_kind(world, map->components[i])->role == ROLE_USER;
            uint32_t target = map->components[__builtin_ctzll(graph.outgoing[i])];
            if (pass == 2 || (is_user && (pass == 1 || !component_kind(world, target)->keeps)))
                while (graph.outgoing[i])
                    service_add_chain(&graph, i);
        }
    for (uint32_t i = 0; i < graph.count; i++)
        if (graph.group[i] == i && !graph.targets[i] && !graph.incoming[i])
            service_add_box(&graph, i, SERVICE_LINK_NONE);
}

void oncall_service_names_add(const struct oncall *oncall, struct text *to)
{
    for (uint32_t i = 0; i < oncall->map.component_count; i++)
        text_printf(to, " %s", component_at(oncall_world(oncall), oncall->map.components[i])->name);
}

void oncall_service_map_add(const struct oncall *oncall, struct text *to)
{
    static const char *const links[] = {"\n  ", " -> ", " <- "};
    for (uint32_t i = 0; i < oncall->map.box_count; i++) {
        const struct service_box *box = &oncall->map.boxes[i];
        text_printf(to, "%s%s%s", i ? links[box->link] : "  ", box->names,
                    box->is_replica ? ONCALL_TR(oncall, " (replica)", " (레플리카)") : "");
    }
    text_add_char(to, '\n');
}
