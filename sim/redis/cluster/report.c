/*
 * `report cluster`: which node has which slots and how busy it is, and what each believes of the
 * others.  Each node speaks for itself, so after a failure two may claim the same slots.
 */
#include "sim/redis/store_state.h"

#define NAME_CELLS   12u
#define ROLE_CELLS   16u
#define SLOT_CELLS   16u
#define NUMBER_CELLS 11u
#define MEMORY_CELLS 22u

static void fill(struct text *text, size_t before, size_t cells)
{
    while (text->used - before < cells)
        text_add_char(text, ' ');
}

static void figure_add(struct text *text, uint64_t number, enum unit unit)
{
    const struct value value = {.unit = unit, .number = (int64_t)number};
    value_add_screen(text, &value);
}

struct first_range {
    struct text *text;
    uint32_t row;
    unsigned ranges;
};

static void range_add(void *user, uint32_t first, uint32_t last, uint32_t row)
{
    struct first_range *range = user;
    if (row != range->row || range->ranges++ > 0)
        return;
    text_add_u64(range->text, first);
    text_add_char(range->text, '-');
    text_add_u64(range->text, last);
}

static void slots_add(struct text *text, const struct cluster *cluster)
{
    struct first_range range = {text, 1, 0};
    size_t before = text->used;
    slots_each(cluster, range_add, &range);
    if (range.ranges == 0)
        text_add_char(text, '-');
    if (range.ranges > 1)
        text_add(text, " ...");
    fill(text, before, SLOT_CELLS);
}

static void number_add(struct text *text, uint64_t number)
{
    char digits[32];
    struct text cell = TEXT(digits);
    text_clear(&cell);
    text_add_grouped(&cell, number);
    for (size_t i = cell.used; i < NUMBER_CELLS - 2; i++)
        text_add_char(text, ' ');
    text_add(text, digits);
    text_add(text, "  ");
}

/* Beside maxmemory, or without one beside the machine's. */
static void memory_add(struct text *text, const struct world *world, uint32_t id)
{
    size_t before = text->used;
    uint64_t most = parameter_get(world, id, STORE_MAXMEMORY);
    uint32_t machine = component_at(world, id)->machine;
    if (most == 0)
        most = parameter_get(world, machine, MACHINE_RAM);
    figure_add(text, used_memory(world, id), UNIT_SIZE);
    text_add(text, " / ");
    figure_add(text, most, UNIT_SIZE);
    fill(text, before, MEMORY_CELLS);
}

static void node_add(struct text *text, const struct world *world, uint32_t id, bool korean)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    size_t before = text->used;
    text_add(text, component_at(world, id)->name);
    fill(text, before, NAME_CELLS);
    before = text->used;
    if (!component_at(world, id)->up) {
        text_add(text, korean ? "꺼짐\n" : "down\n");
        return;
    }
    if (self->of == 0) {
        text_add(text, korean ? "마스터" : "master");
        fill(text, before, korean ? ROLE_CELLS + 3 : ROLE_CELLS);
    } else {
        text_add(text, korean ? "복제: " : "copies ");
        text_add(text, component_at(world, node_at(world, cluster, self->of)->component)->name);
        fill(text, before, korean ? ROLE_CELLS + 2 : ROLE_CELLS);
    }
    slots_add(text, cluster);
    number_add(text, store_at(world, id)->keys.keys);
    number_add(text, cluster->per_second);
    memory_add(text, world, id);
    figure_add(text, machine_cpu(world, component_at(world, id)->machine), UNIT_PERCENT);
    if (store_core_is_full(world, id))
        text_add(text, korean ? "  Redis의 코어 하나는 가득 참" : "  its one core is full");
    text_add_char(text, '\n');
}

static void belief_add(struct text *text, const struct world *world, uint32_t id, bool korean)
{
    const struct cluster *cluster = cluster_of(world, id);
    size_t before = text->used;
    unsigned told = 0;
    if (!component_at(world, id)->up)
        return;
    text_add(text, component_at(world, id)->name);
    fill(text, before, NAME_CELLS);
    before = text->used;
    text_add(text, cluster->ok != 0 ? "ok" : "fail");
    fill(text, before, 6);
    for (uint32_t row = 2; row <= cluster->nodes.count; row++) {
        const struct cluster_node *node = node_at(world, cluster, row);
        if (!node_is(node, NODE_PFAIL | NODE_FAIL))
            continue;
        text_add(text, told++ == 0 ? "" : ", ");
        text_add(text, component_at(world, node->component)->name);
        text_add(text, node_is(node, NODE_FAIL) ? " fail" : " fail?");
    }
    if (told == 0)
        text_add(text, korean ? "모두 정상" : "all well");
    text_add_char(text, '\n');
}

static void table_add(const struct world *world, struct text *text, enum language language)
{
    bool korean = language == LANGUAGE_KO, any = false;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        if (cluster_of(world, id) == NULL)
            continue;
        if (!any)
            text_add(text, korean ? "노드        역할            슬롯                   키    "
                                    "초당 명령  메모리 / 한도         머신 CPU\n"
                                  : "node        role            slots                keys      "
                                    "cmds/s  memory / limit        machine CPU\n");
        any = true;
        node_add(text, world, id, korean);
    }
    if (!any) {
        text_add(text, korean ? "클러스터가 없습니다.\n" : "There is no cluster.\n");
        return;
    }
    text_add(text, korean ? "\n노드마다    상태  응답하지 않는 노드\n"
                          : "\nfound by    state nodes that do not answer\n");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (cluster_of(world, id) != NULL)
            belief_add(text, world, id, korean);
}

static const char *const metrics[] = {"cluster_state",
                                      "cluster_slots_ok",
                                      "cluster_slots_pfail",
                                      "cluster_slots_fail",
                                      "role",
                                      "keys",
                                      NULL};
const struct kind_report cluster_table = {
    "cluster",
    "each cluster node's slots and load, and what it believes of the others",
    "클러스터 노드마다 맡은 슬롯과 부하, 다른 노드의 상태를 어떻게 보는지",
    table_add,
    metrics,
    NULL};
