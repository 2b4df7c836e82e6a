/*
 * `view: slots` shows the hash slots of a Redis Cluster as one bar, with the nodes of each range
 * below it. Without Cluster, one range has all keys.
 */
#include "lab/pictures/shapes.h"

enum {
    MAX_SLOT_RANGES = 6,
    RANGE_MAX_NODES = 2,
    RANGE_MIN_COLUMNS = 12,
    RANGE_BOX_COLUMNS = 24,
    SLOT_BAR_MIN_ROWS = 4,
    RANGE_BOX_ROWS = 3
};

struct slot_range {
    const struct part *master;
    const struct part *nodes[RANGE_MAX_NODES]; /* They keep their order through a failover. */
    int node_count;
};

/* Returns 0 unless every range has room for its nodes. */
static int read_slot_ranges(const struct look *snapshot, struct slot_range ranges[MAX_SLOT_RANGES])
{
    const struct shard_members *members = &snapshot->tracks.shards;
    int count = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (!component->slot_count)
            continue;
        if (count == MAX_SLOT_RANGES)
            return 0;
        struct slot_range range = {.master = component};
        for (uint32_t i = 0; i < members->count; i++) {
            const struct part *node = look_part_id(snapshot, members->list[i].node);
            if (!node || members->list[i].first_slot != component->first_slot)
                continue;
            if (range.node_count == RANGE_MAX_NODES)
                return 0;
            range.nodes[range.node_count++] = node;
        }
        if (!range.node_count) /* The members have not been sampled yet. */
            range.nodes[range.node_count++] = component;
        int index = count++;
        for (; index > 0 && ranges[index - 1].master->first_slot > component->first_slot; index--)
            ranges[index] = ranges[index - 1];
        ranges[index] = range;
    }
    return count;
}

static bool read_unsharded_range(const struct look *snapshot, struct slot_range *range)
{
    *range = (struct slot_range){0};
    for (const struct part *node = snapshot->parts; node < snapshot->parts + snapshot->part_count;
         node++) {
        if (node->kind != KIND_STORE)
            continue;
        if (range->node_count == RANGE_MAX_NODES || look_setting(snapshot, node, "cluster-enabled"))
            return false;
        if (!range->master || redis_has_role(snapshot, node, "master"))
            range->master = node;
        range->nodes[range->node_count++] = node;
    }
    return range->master != NULL;
}

/* Draws the range's part of the bar, below a row that says what becomes of its requests. */
static void draw_slot_range_bar(struct frame_context *frame, struct canvas *canvas,
                                struct rect area, const struct part *master)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *client = look_user(snapshot);
    const struct bar_style *style = &bar_failing;
    const char *failure = NULL;
    if (frame_context_state(frame, 0, master)) {
        failure = SAY("no master", "마스터 없음");
    } else if (client && frame_context_is_cut(frame, 0, client, master)) {
        failure = SAY("unreachable", "연결 불가");
    } else if (redis_is_cluster_down(snapshot, master)) {
        failure = "CLUSTERDOWN";
        style = &bar_waiting;
    } else if (redis_is_out_of_memory(snapshot, master)) {
        failure = "OOM";
        style = &bar_waiting;
    } else {
        style = &bar_healthy;
    }
    if (failure)
        ui_center(canvas, area.row, area.column, area.columns, style->flat | STYLE_BOLD,
                  UI_FIT(area.columns, frame_context_print(frame, "× %s", failure), failure));
    else if (client && frame_context_client_is_active(frame, 0, client))
        ui_center(canvas, area.row, area.column, area.columns, STYLE_FLOW, "▼  ▼  ▼");
    const char *slots = frame_context_print(frame, "%d-%d", master->first_slot,
                                            master->first_slot + master->slot_count - 1);
    if (!master->slot_count)
        slots = SAY("all keys", "모든 키");
    else if (area.columns >= ui_width("slots 00000-00000"))
        slots = PRINT("slots %s", "슬롯 %s", slots);
    shape_fill_bar(canvas, area.row + 1, area.column, area.columns, style, slots);
}

static void draw_slot_range_node(struct frame_context *frame, struct canvas *canvas,
                                 struct rect area, const struct slot_range *range, int index)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *node = range->nodes[index];
    const bool is_master = node == range->master;
    struct ui_box box = shape_make_component_box(frame, node, node->name);
    box.tag = SAY("replica", "레플리카");
    if (is_master && index > 0)
        box.tag = SAY(UI_GOOD_BOLD("promoted"), UI_GOOD_BOLD("승격됨"));
    else if (is_master)
        box.tag = SAY(UI_TEXT("master"), UI_TEXT("마스터"));
    else if (redis_has_role(snapshot, node, "master")) /* It has not learned of the failover yet. */
        box.tag = SAY(UI_WARN("replaced"), UI_WARN("대체됨"));
    if (index == range->node_count - 1) /* A callout points at the range from below. */
        box.name =
            frame_context_is_dead(frame, 0, range->master) ? "failed-master" : "surviving-master";
    const char *keys = box.state || frame->unanswered
                           ? ""
                           : PRINT("%s keys", "키 %s개",
                                   frame_context_count(frame, look_number(snapshot, node, "keys")));
    if (area.rows >= RANGE_BOX_ROWS) {
        box.meter = (struct ui_meter){
            .label = frame_context_print(frame, "%s  RAM", keys),
            .used = look_number(snapshot, node, "used_memory"),
            .total =
                box.state || !is_master ? 0 : (int64_t)look_setting(snapshot, node, "maxmemory")};
        if (box.meter.total && !node->slot_count) /* Only a lone Redis has room for the figure. */
            box.meter.value = frame_context_print(
                frame, "%d%%",
                ui_min(100, (int)((200 * box.meter.used / box.meter.total + 1) / 2)));
        box.lines[0] = box.meter.total ? NULL : keys;
        ui_box(canvas, area, &box);
        return;
    }
    const char *name = box.state
                           ? frame_context_print(frame, UI_BAD_BOLD("%s %s"), node->name, box.state)
                           : frame_context_print(frame, UI_STRONG("%s") " %s", node->name, box.tag);
    const char *full_label =
        area.rows == 1 ? frame_context_print(frame, "%s  %s", name, keys) : name;
    ui_text(canvas, area.row, area.column, 0, STYLE_MUTED,
            UI_FIT(area.columns, full_label, name, node->name));
    if (area.rows > 1)
        ui_text(canvas, area.row + 1, area.column, 0, STYLE_MUTED, UI_FIT(area.columns, keys));
    ui_regions_add(canvas, area, box.name, node->name);
}

static bool draw_slots_case(struct frame_context *frame, struct canvas *canvas)
{
    struct slot_range ranges[MAX_SLOT_RANGES];
    const int count = read_unsharded_range(frame->looks[0], ranges)
                          ? 1
                          : read_slot_ranges(frame->looks[0], ranges);
    const int pitch = count ? (canvas->columns + 1) / count : 0;
    if (pitch <= RANGE_MIN_COLUMNS || canvas->rows < SLOT_BAR_MIN_ROWS)
        return false;
    int max_nodes = count == 1 || frame->exploring ? 1 : RANGE_MAX_NODES;
    for (int i = 0; i < count; i++)
        max_nodes = ui_max(max_nodes, ranges[i].node_count);
    const int node_rows =
        ui_min((canvas->rows - 2) / max_nodes,
               pitch > RANGE_BOX_COLUMNS && !frame->unanswered ? RANGE_BOX_ROWS : 2);
    for (int i = 0; i < count; i++) {
        struct rect area = {0, i * pitch, node_rows, pitch - 1};
        draw_slot_range_bar(frame, canvas, area, ranges[i].master);
        area.row = 2;
        for (int k = 0; k < ranges[i].node_count; k++, area.row += node_rows)
            draw_slot_range_node(frame, canvas, area, &ranges[i], k);
    }
    return true;
}

static void draw_slots(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    shape_draw_case(frame, side, canvas, draw_slots_case);
}

/* Replicas need a second row of boxes. */
static struct picture_heights measure_slots(struct frame_context *frame, int)
{
    const struct look *snapshot = frame->looks[0];
    for (const struct part *node = snapshot->parts; node < snapshot->parts + snapshot->part_count;
         node++)
        if (node->kind == KIND_STORE && node->family != node->id)
            return (struct picture_heights){2 + RANGE_MAX_NODES * RANGE_BOX_ROWS,
                                            SLOT_BAR_MIN_ROWS};
    return (struct picture_heights){2 + RANGE_BOX_ROWS, 2 + RANGE_BOX_ROWS};
}

const struct picture picture_slots = {
    .name = "slots", .draw = draw_slots, .measure = measure_slots};
