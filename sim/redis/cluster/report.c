/*
 * Implements `report cluster`, which shows each node's slots, its load and its view of the other
 * nodes. Every row is that node's own view, so two nodes may claim the same slots after a failure.
 */
#include "sim/engine/text_table.h"
#include "sim/redis/store_state.h"

static void append_cluster_value(struct text *text, uint64_t number, enum unit unit)
{
    const struct value value = {.unit = unit, .number = (int64_t)number};
    value_add_screen(text, &value);
}

struct range_writer {
    struct text *text;
    uint32_t node_index;
    unsigned range_count;
};

static void append_first_range(void *user, uint32_t first, uint32_t last, uint32_t node_index)
{
    struct range_writer *range = user;
    if (node_index != range->node_index || range->range_count++ > 0)
        return;
    text_printf(range->text, "%u-%u", first, last);
}

static void append_slot_summary(struct text *text, const struct cluster *cluster)
{
    struct range_writer range = {text, 1, 0};
    slots_for_each_range(cluster, append_first_range, &range);
    if (range.range_count == 0)
        text_add_char(text, '-');
    if (range.range_count > 1)
        text_add(text, " ...");
}

/* Appends the used memory and maxmemory, or the machine's RAM if maxmemory is not set. */
static void append_node_memory(struct text *text, const struct world *world, uint32_t id)
{
    uint64_t limit = parameter_get(world, id, STORE_MAXMEMORY);
    uint32_t machine = component_at(world, id)->machine;
    if (limit == 0)
        limit = parameter_get(world, machine, MACHINE_RAM);
    append_cluster_value(text, used_memory(world, id), UNIT_SIZE);
    text_add(text, " / ");
    append_cluster_value(text, limit, UNIT_SIZE);
}

static void append_node(struct text_table *table, const struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    const struct cluster_node *self = node_self(world, cluster);
    enum language language = table->language;
    text_add(text_table_cell(table), component_at(world, id)->name);
    struct text *role = text_table_cell(table);
    if (!component_at(world, id)->up) {
        text_add(role, tr(language, "down", "다운"));
        text_table_end_row(table);
        return;
    }
    if (self->master_index == 0)
        text_add(role, tr(language, "master", "마스터"));
    else
        text_printf(
            role, tr(language, "replica of %s", "%s의 레플리카"),
            component_at(world, node_at(world, cluster, self->master_index)->component)->name);
    append_slot_summary(text_table_cell(table), cluster);
    text_add_grouped(text_table_cell(table), store_at(world, id)->keys.keys);
    text_add_grouped(text_table_cell(table), cluster->commands_per_second);
    append_node_memory(text_table_cell(table), world, id);
    append_cluster_value(text_table_cell(table),
                         machine_cpu(world, component_at(world, id)->machine), UNIT_PERCENT);
    if (store_core_is_full(world, id))
        text_add(table->text, tr(language, "  single thread saturated", "  싱글 스레드 포화"));
    text_table_end_row(table);
}

static void append_failed_peers(struct text_table *table, const struct world *world, uint32_t id)
{
    const struct cluster *cluster = cluster_of(world, id);
    unsigned failed = 0;
    text_add(text_table_cell(table), component_at(world, id)->name);
    text_add(text_table_cell(table), cluster->ok != 0 ? "ok" : "fail");
    struct text *cell = text_table_cell(table);
    for (uint32_t node_index = 2; node_index <= cluster->nodes.count; node_index++) {
        const struct cluster_node *node = node_at(world, cluster, node_index);
        if (node_is(node, NODE_PFAIL | NODE_FAIL))
            text_printf(cell, "%s%s %s", failed++ == 0 ? "" : ", ",
                        component_at(world, node->component)->name,
                        node_is(node, NODE_FAIL) ? "fail" : "fail?");
        else if (node_is(node, NODE_NOADDR))
            text_printf(cell, "%s%s noaddr", failed++ == 0 ? "" : ", ",
                        component_at(world, node->component)->name);
    }
    if (failed == 0)
        text_add(cell, tr(table->language, "all healthy", "모두 정상"));
    text_table_end_row(table);
}

static void append_cluster_report(const struct world *world, struct text *text,
                                  enum language language)
{
    struct text_table table = text_table_begin(text, language);
    bool has_nodes = false;
    TEXT_TABLE_COLUMNS(&table, {.width = 11}, {.width = 15}, {.width = 15},
                       {.width = 9, .right = true}, {.gap = 2, .width = 9, .right = true},
                       {.gap = 2, .width = 21}, {.gap = 1});
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        if (cluster_of(world, id) == NULL)
            continue;
        if (!has_nodes)
            text_table_heading(
                &table, tr(language, "node\trole\tslots\tkeys\tcmds/s\tmemory / limit\thost CPU",
                           "노드\t역할\t슬롯\t키\t초당 명령\t메모리 / 한도\t호스트 CPU"));
        has_nodes = true;
        append_node(&table, world, id);
    }
    if (!has_nodes) {
        text_add(text, tr(language, "There is no cluster.\n", "클러스터가 없습니다.\n"));
        return;
    }
    text_add_char(text, '\n');
    TEXT_TABLE_COLUMNS(&table, {.width = 11}, {.width = 5});
    text_table_heading(&table, tr(language, "seen from\tstate\tunresponsive nodes",
                                  "관측 노드\t상태\t응답 없는 노드"));
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (cluster_of(world, id) != NULL && component_at(world, id)->up)
            append_failed_peers(&table, world, id);
    text_table_end(&table);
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
    "slots and load of each cluster node, and its view of the others",
    "클러스터 노드별 슬롯과 부하, 각 노드가 인식하는 다른 노드의 상태",
    append_cluster_report,
    metrics,
    NULL};
