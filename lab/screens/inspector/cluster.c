/*
 * Draws the Replication tab for a Redis Cluster, which shows its masters with their slots, and its
 * failure detection.
 */
#include "lab/screens/inspector/tab.h"
#include "sim/redis/cluster_view.h"

enum { MAX_MASTERS = 256, MAX_MASTERS_IN_PICTURE = 6, PICTURE_ROWS = 4 };

/* Returns a node that is stopped or suspected of failure, preferring a master with a replica, or
 * 0 if there is none. */
static uint32_t troubled_node(const struct world *world)
{
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (!cluster_has(world, id))
            continue;
        if ((!node->up || node->paused) && (!found || cluster_replica(world, id, 0)))
            found = id;
        for (uint32_t other = 0; !found && (other = component_next(world, other, KIND_STORE));)
            if (node->up && cluster_belief(world, id, other) != BELIEF_HEALTHY)
                found = other;
    }
    return found;
}

static const char *detection_text(struct frame_context *stage, const struct world *world)
{
    uint32_t troubled = troubled_node(world);
    unsigned views[BELIEF_FAILED + 1] = {0}, failing = 0;
    if (!troubled)
        return SAY("No node is flagged as failing.", "장애로 표시된 노드가 없습니다.");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (id == troubled || !cluster_has(world, id) || !node->up || node->paused)
            continue;
        views[cluster_belief(world, id, troubled)]++;
        failing += !cluster_state_is_ok(world, id);
    }
    return PRINT("State of %s on the other nodes: healthy %u, fail? %u, fail %u. Nodes with "
                 "cluster_state:fail: %u.",
                 "%s에 대한 다른 노드의 판단은 정상 %u대, fail? %u대, fail %u대입니다. "
                 "cluster_state:fail인 노드는 %u대입니다.",
                 component_label(stage, troubled), views[BELIEF_HEALTHY], views[BELIEF_SUSPECTED],
                 views[BELIEF_FAILED], failing);
}

static void describe_row(struct frame_context *stage, const struct cluster_master_info *seat,
                         const char **cells)
{
    const struct world *world = model_world(stage->model);
    const struct part *node = look_part_id(stage->looks[0], seat->node);
    const char *state = frame_context_state(stage, 0, node);
    uint32_t replica;
    cells[0] = styled(stage, STYLE_STRONG, component_label(stage, seat->node));
    cells[1] = frame_context_print(stage, "%u-%u", seat->first, seat->first + seat->slots - 1);
    cells[2] = state           ? styled(stage, STYLE_BAD | STYLE_BOLD, state)
               : seat->answers ? SAY("serving", "정상 응답")
                               : UI_WARN_BOLD("CLUSTERDOWN");
    cells[3] = node ? figure_text(stage, node, "keys") : NULL;
    cells[4] = frame_context_print(stage, "%s/s", GROUPED(seat->per_second));
    for (unsigned i = 0; (replica = cluster_replica(world, seat->node, i)) != 0; i++)
        cells[5] = joined(
            stage, cells[5], " ",
            frame_context_print(stage, component_at(world, replica)->up ? "%s" : UI_BAD("× %s"),
                                component_label(stage, replica)));
    cells[5] = cells[5] ? cells[5] : SAY(UI_WARN("none"), UI_WARN("없음"));
}

bool cluster_draw(struct frame_context *stage, struct canvas *canvas, struct rect area,
                  const struct part *part)
{
    const struct world *world = model_world(stage->model);
    struct cluster_master_info seats[MAX_MASTERS];
    struct canvas picture;
    uint32_t served = 0;
    if (part->kind != KIND_STORE || !cluster_has(world, part->id))
        return false;
    int count = ui_min(MAX_MASTERS, (int)cluster_list_masters(world, seats, MAX_MASTERS));
    for (int i = 0; i < count; i++)
        served += seats[i].answers ? seats[i].slots : 0;
    draw_caption(canvas, &area,
                 PRINT("The cluster serves %s of its 16,384 hash slots.",
                       "해시 슬롯 16,384개 중 %s개가 서비스 중입니다.", GROUPED(served)),
                 detection_text(stage, world));
    struct rect top = {area.row, area.column, PICTURE_ROWS, area.columns};
    if (canvas->large && count <= MAX_MASTERS_IN_PICTURE && ui_part_begin(&picture, canvas, top)) {
        picture_slots.draw(stage, 0, &picture);
        ui_part_end(&picture, canvas, top);
        live_take_rows(&area, PICTURE_ROWS + 1);
    }
    struct ui_table table = {{SAY("MASTER", "마스터"), SAY("SLOTS", "슬롯"), SAY("STATE", "상태"),
                              SAY("KEYS", "키"), SAY("COMMANDS", "명령"),
                              SAY("REPLICAS", "레플리카")},
                             .right = 1 << 3 | 1 << 4,
                             .language = stage->model->language};
    ui_table_window(&table, canvas, area, count, (int)stage->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    for (int i = 0; i < table.count; i++)
        describe_row(stage, &seats[table.first + i], table.cells[i]);
    ui_table(canvas, &table);
    return true;
}
