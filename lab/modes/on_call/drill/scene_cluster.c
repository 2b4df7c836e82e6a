/* Draws the nodes of a Redis Cluster in groups, each with a master and its replicas. */
#include "lab/modes/on_call/drill/scene.h"

enum { SHARD_MIN_NODE_COLUMNS = 11, SHARD_LABEL_COLUMNS = 13 };

struct scene_shard {
    const struct scene_host *nodes[SCENE_HOSTS];
    int count;
    char label[48];
    enum style style;
};

/* Returns the master of the node's shard, or NULL if the node is outside the cluster. */
static const struct scene_host *shard_find_master(const struct scene_host *node)
{
    if (!node->is_member)
        return NULL;
    bool follows = node->master && node->master->is_member && !node->master->master;
    return follows ? node->master : node;
}

/* A shard is green if it would survive the loss of its master, and otherwise amber. */
static struct scene_shard shard_collect(const struct drill_scene *scene,
                                        const struct scene_host *master)
{
    struct scene_shard shard = {{master}, master != NULL, .style = STYLE_WARN};
    struct text label = TEXT(shard.label);
    for (const struct scene_host *node = scene->hosts; node < scene->hosts + scene->host_count;
         node++) {
        if (node == master || shard_find_master(node) != master)
            continue;
        shard.nodes[shard.count++] = node;
        if (node->is_up && node->is_synced)
            shard.style = STYLE_GOOD;
    }
    if (!master) {
        shard.style = STYLE_MUTED;
        text_add(&label, tr(scene->language, "not joined", "미참여"));
    } else if (master->slots || master->is_up) {
        text_printf(&label, tr(scene->language, "%s slots", "슬롯 %s"), GROUPED(master->slots));
        if (master->slots && !master->is_serving)
            shard.style = STYLE_BAD;
    } else {
        text_add(&label, tr(scene->language, "to remove", "제거 대상"));
    }
    return shard;
}

static void shard_add_node(const struct drill_scene *scene, struct ui_graph *graph,
                           struct rect area, const struct scene_host *node)
{
    struct ui_graph_box *box = ui_graph_add_box(graph, node->name, 0);
    struct ui_graph_line *keys = &box->lines[1];
    box->min_width = box->width = area.columns;
    box->height = area.rows - 2;
    box->border = node->is_up ? STYLE_LINE : STYLE_BAD;
    box->line_count = 2;
    box->dots = (struct ui_dots){{{node->keys, STYLE_FLOW}}, .capacity = scene->key_scale / 2};

    if (node->is_member || !node->is_up)
        text_add(&TEXT(box->lines[0].label), scene_get_role(node, scene->language));
    if (node->is_up && node->master && node->master->is_up && !node->is_synced)
        text_add(&TEXT(keys->label), tr(scene->language, UI_WARN("unsynced"), UI_WARN("미동기화")));
    else if (node->is_up)
        scene_append_keys(&TEXT(keys->label), node->keys, scene->language);
    text_add(&TEXT(keys->short_label), GROUPED((uint64_t)node->keys));
}

/* `area` is that of the first node, including the row of the label above it. */
static void shard_draw_label(const struct drill_scene *scene, struct canvas *canvas,
                             struct rect area, const struct scene_shard *shard)
{
    int columns = shard->count * area.columns;
    int bar = ui_max(0, (columns - ui_width(shard->label) - 4) / 2);
    const char *glyph = shard->style == STYLE_GOOD ? "━" : "╌";
    ui_repeat(canvas, area.row, area.column + 1, bar, shard->style, glyph);
    ui_repeat(canvas, area.row, area.column + columns - 1 - bar, bar, shard->style, glyph);
    char ungrouped[sizeof shard->label];
    text_printf(&TEXT(ungrouped), tr(scene->language, "%u slots", "슬롯 %u"),
                shard->nodes[0]->slots);
    ui_center(canvas, area.row, area.column, columns, shard->style,
              UI_FIT(columns - 1, shard->label, ungrouped, GROUPED(shard->nodes[0]->slots)));
}

/* Returns the number of rows. An arrow leads from the master to its replicas. */
static int shard_draw_line(struct canvas *canvas, struct rect area, const struct scene_shard *shard)
{
    char names[SCENE_HOSTS * (NAME_BYTES + 16)] = "";
    struct text text = TEXT(names);
    for (int i = 0; i < shard->count; i++) {
        const struct scene_host *node = shard->nodes[i];
        if (node->master)
            text_add(&text, node->is_synced ? UI_FLOW("→ ") : UI_WARN("╌ "));
        text_printf(&text, node->is_up ? "%s " : UI_BAD("×%s") " ", node->name);
    }
    ui_text(canvas, area.row, area.column, 0, shard->style, shard->label);
    area.column += SHARD_LABEL_COLUMNS;
    area.columns -= SHARD_LABEL_COLUMNS;
    return ui_min(area.rows, ui_paragraph(canvas, area, 0, STYLE_TEXT, names));
}

int scene_draw_cluster(const struct drill_scene *scene, struct ui_graph *graph,
                       struct canvas *canvas, struct rect area)
{
    struct rect node = {area.row, area.column + area.columns % scene->host_count / 2,
                        ui_min(area.rows, canvas->large ? 9 : 6), area.columns / scene->host_count};
    bool has_boxes = node.rows >= 6 && node.columns >= SHARD_MIN_NODE_COLUMNS;
    const struct rect boxes = {node.row + 1, node.column, node.rows - 2,
                               node.columns * scene->host_count};
    for (int i = 0; i < scene->host_count; i++)
        shard_add_node(scene, graph, node, &scene->hosts[i]);

    for (int i = 0, column = 0; i <= scene->host_count && area.rows > 0; i++) {
        const struct scene_host *master = i < scene->host_count ? &scene->hosts[i] : NULL;
        const struct scene_shard shard = shard_collect(scene, master);
        if (!shard.count || (master && shard_find_master(master) != master))
            continue;
        if (has_boxes) {
            for (int k = 0; k < shard.count; k++)
                graph->boxes[shard.nodes[k] - scene->hosts].column = column++;
            shard_draw_label(scene, canvas, node, &shard);
            node.column += shard.count * node.columns;
            continue;
        }
        int rows = shard_draw_line(canvas, area, &shard);
        area.row += rows;
        area.rows -= rows;
    }
    if (!has_boxes)
        return area.row - node.row;

    graph->min_gap = 0;
    ui_graph_draw_columns(graph, canvas, boxes);
    scene_draw_links(scene, graph, canvas);
    return node.rows;
}
