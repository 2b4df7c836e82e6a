/*
 * Draws the Replication tab for a Redis Cluster, which shows its masters with their slots, and its
 * failure detection.
 */
#include "lab/modes/inspector/tab.h"
#include "sim/redis/cluster_view.h"

enum { MAX_MASTERS = 256, MAX_MASTERS_IN_DIAGRAM = 6, DIAGRAM_ROWS = 4 };

/* Returns a node that is stopped or suspected of failure, preferring a master with a replica, or
 * 0 if there is none. */
static uint32_t find_failing_node(const struct world *world)
{
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (!is_cluster_node(world, id))
            continue;
        if ((!node->up || node->paused) && (!found || cluster_replica(world, id, 0)))
            found = id;
        for (uint32_t other = 0; !found && (other = component_next(world, other, KIND_STORE));)
            if (node->up && cluster_peer_status(world, id, other) != PEER_STATUS_OK)
                found = other;
    }
    return found;
}

static const char *detection_text(struct frame_context *frame, const struct world *world)
{
    uint32_t suspect = find_failing_node(world);
    unsigned belief_counts[PEER_STATUS_FAIL + 1] = {0}, failing = 0;
    if (!suspect)
        return SAY("No node is flagged as failing.", "장애로 표시된 노드가 없습니다.");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (id == suspect || !is_cluster_node(world, id) || !node->up || node->paused)
            continue;
        belief_counts[cluster_peer_status(world, id, suspect)]++;
        failing += !cluster_state_is_ok(world, id);
    }
    return PRINT("State of %s on the other nodes: healthy %u, fail? %u, fail %u. Nodes with "
                 "cluster_state:fail: %u.",
                 "%s에 대한 다른 노드의 판단은 정상 %u대, fail? %u대, fail %u대입니다. "
                 "cluster_state:fail인 노드는 %u대입니다.",
                 component_label(frame, suspect), belief_counts[PEER_STATUS_OK],
                 belief_counts[PEER_STATUS_PFAIL], belief_counts[PEER_STATUS_FAIL], failing);
}

static void describe_row(struct frame_context *frame, const struct cluster_master_info *master,
                         const char **cells)
{
    const struct world *world = model_world(frame->model);
    const struct part *node = look_part_id(frame->looks[0], master->node);
    const char *state = frame_context_state(frame, 0, node);
    uint32_t replica;
    cells[0] = styled(frame, STYLE_STRONG, component_label(frame, master->node));
    cells[1] =
        frame_context_print(frame, "%u-%u", master->first, master->first + master->slots - 1);
    cells[2] = state             ? styled(frame, STYLE_BAD | STYLE_BOLD, state)
               : master->serving ? SAY("serving", "정상 응답")
                                 : UI_WARN_BOLD("CLUSTERDOWN");
    cells[3] = node ? figure_text(frame, node, "keys") : NULL;
    cells[4] = frame_context_print(frame, "%s/s", GROUPED(master->commands_per_second));
    for (unsigned i = 0; (replica = cluster_replica(world, master->node, i)) != 0; i++)
        cells[5] = join_texts(
            frame, cells[5], " ",
            frame_context_print(frame, component_at(world, replica)->up ? "%s" : UI_BAD("× %s"),
                                component_label(frame, replica)));
    cells[5] = cells[5] ? cells[5] : SAY(UI_WARN("none"), UI_WARN("없음"));
}

bool cluster_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                  const struct part *component)
{
    const struct world *world = model_world(frame->model);
    struct cluster_master_info masters[MAX_MASTERS];
    struct canvas diagram;
    uint32_t served_slots = 0;
    if (component->kind != KIND_STORE || !is_cluster_node(world, component->id))
        return false;
    int count = ui_min(MAX_MASTERS, (int)cluster_list_masters(world, masters, MAX_MASTERS));
    for (int i = 0; i < count; i++)
        served_slots += masters[i].serving ? masters[i].slots : 0;
    draw_caption(canvas, &area,
                 PRINT("The cluster serves %s of its 16,384 hash slots.",
                       "해시 슬롯 16,384개 중 %s개가 서비스 중입니다.", GROUPED(served_slots)),
                 detection_text(frame, world));
    struct rect top = {area.row, area.column, DIAGRAM_ROWS, area.columns};
    if (canvas->large && count <= MAX_MASTERS_IN_DIAGRAM && ui_part_begin(&diagram, canvas, top)) {
        picture_slots.draw(frame, 0, &diagram);
        ui_part_end(&diagram, canvas, top);
        live_take_rows(&area, DIAGRAM_ROWS + 1);
    }
    struct ui_table table = {{SAY("MASTER", "마스터"), SAY("SLOTS", "슬롯"), SAY("STATE", "상태"),
                              SAY("KEYS", "키"), SAY("COMMANDS", "명령"),
                              SAY("REPLICAS", "레플리카")},
                             .right_aligned_mask = 1 << 3 | 1 << 4,
                             .language = frame->model->language};
    ui_table_window(&table, canvas, area, count, (int)frame->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    for (int i = 0; i < table.count; i++)
        describe_row(frame, &masters[table.first + i], table.cells[i]);
    ui_table(canvas, &table);
    return true;
}
