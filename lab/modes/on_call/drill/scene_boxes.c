/* Describes a Redis drill's hosts as boxes. */
#include "lab/modes/on_call/drill/scene.h"

#include <string.h>

enum {
    SCENE_MIN_BOX_COLUMNS = 24,
    SCENE_MAX_BOX_COLUMNS = 38,
    SCENE_SMALL_BOX_COLUMNS = 18,
    SCENE_DOT_ROWS = 4
};

/* The app has no host. Its box is small, like that of a backup host. */
static struct ui_graph_box *scene_add_box(struct ui_graph *graph, const struct scene_host *host,
                                          const char *title)
{
    struct ui_graph_box *box = ui_graph_add_box(graph, title, graph->count);
    const bool is_server = host && (host->store || host->sentinel.exists);
    box->min_width = is_server ? SCENE_MIN_BOX_COLUMNS : SCENE_SMALL_BOX_COLUMNS;
    box->width = is_server ? SCENE_MAX_BOX_COLUMNS : SCENE_SMALL_BOX_COLUMNS;
    if (host && !host->has_power)
        box->border = STYLE_BAD;
    return box;
}

/* Green keys would return after a crash, and amber ones would not. Red ones are missing. */
static void scene_add_memory(const struct drill_scene *scene, struct ui_graph_box *box,
                             const struct scene_host *host)
{
    bool shows_risk = scene->subject == SCENE_PERSISTENCE;
    int64_t at_risk = host->at_risk < host->keys ? host->at_risk : host->keys;
    int64_t missing = shows_risk && host->has_app && host->is_up ? scene->written - host->keys : 0;
    struct text value = ui_graph_add_line(box, STYLE_TEXT, "");
    box->dots = (struct ui_dots){{{host->keys - at_risk, shows_risk ? STYLE_GOOD : STYLE_FLOW},
                                  {at_risk, STYLE_WARN},
                                  {missing, STYLE_BAD}},
                                 .capacity = scene->key_scale};
    if (!host->is_up)
        return;
    scene_append_keys(&TEXT(box->lines[0].label), host->keys, scene->language);
    text_printf(&TEXT(box->lines[0].short_label), UI_STRONG("%s") "%s",
                GROUPED((uint64_t)host->keys), tr(scene->language, "", "개"));
    if (missing > 0)
        text_printf(&value, tr(scene->language, UI_BAD("%s missing"), UI_BAD("%s개 없음")),
                    GROUPED((uint64_t)missing));
    else if (at_risk)
        text_printf(&value, tr(scene->language, UI_WARN("%s at risk"), UI_WARN("%s개 유실 위험")),
                    GROUPED((uint64_t)at_risk));
    else if (host->master && host->is_synced)
        text_printf(&value, "← %s", host->master->name);
    else if (host->master)
        text_add(&value, host->is_syncing
                             ? tr(scene->language, UI_WARN("syncing"), UI_WARN("동기화 중"))
                             : tr(scene->language, UI_WARN("no link"), UI_WARN("연결 끊김")));
}

static void scene_add_files(struct ui_graph_box *box, const struct scene_host *host,
                            enum language language)
{
    for (int i = 0; i < host->file_count; i++) {
        struct text value = ui_graph_add_line(box, STYLE_TEXT, host->files[i].name);
        if (!host->store) /* Its box is narrow. */
            value = ui_graph_add_line(box, STYLE_TEXT, "");
        if (host->files[i].keys == SCENE_FILE_WRITING)
            text_add(&value, tr(language, UI_WARN("writing"), UI_WARN("쓰는 중")));
        else if (host->files[i].keys == SCENE_FILE_UNUSED)
            text_add(&value, tr(language, "not in use", "사용 안 함"));
        else
            scene_append_keys(&value, host->files[i].keys, language);
    }
    if (!host->file_count)
        ui_graph_add_line(box, STYLE_TEXT,
                          tr(language, UI_MUTED("no data files"), UI_MUTED("파일 없음")));
    if (!host->store || !host->has_power)
        return;
    struct text value = ui_graph_add_line(box, STYLE_TEXT, "redis.conf");
    box->has_footer = true;
    bool differs = host->is_up && host->has_aof != host->file_has_aof;
    text_printf(&value, differs ? UI_WARN_BOLD("appendonly %s") : UI_CODE("appendonly %s"),
                host->file_has_aof ? "yes" : "no");
}

static void scene_add_file_role(struct ui_graph_box *box, const struct scene_host *host,
                                enum language language)
{
    bool differs =
        host->is_up && strcmp(host->file_master, host->master ? host->master->name : "") != 0;
    struct text value = ui_graph_add_line(box, STYLE_TEXT, "redis.conf");
    char line[UI_GRAPH_TEXT_BYTES];
    text_add(&TEXT(box->lines[box->line_count - 1].short_label), tr(language, "file", "파일"));
    text_printf(&TEXT(line), "replicaof %s %u", host->file_master, host->file_master_port);
    text_printf(&value, differs ? UI_WARN_BOLD("%s") : UI_CODE("%s"),
                host->file_master[0] ? line : tr(language, "no replicaof", "replicaof 없음"));
}

static void scene_add_sentinel(struct ui_graph_box *box, const struct scene_host *host,
                               enum language language)
{
    const struct scene_sentinel *sentinel = &host->sentinel;
    if (!sentinel->exists)
        return;
    struct text value = ui_graph_add_line(box, STYLE_TEXT, UI_STRONG("Sentinel"));
    if (!sentinel->is_up || !sentinel->master[0]) {
        text_add(&value, sentinel->is_up ? tr(language, UI_WARN("no master"), UI_WARN("대상 없음"))
                                         : tr(language, "stopped", "중지됨"));
        return;
    }
    if (sentinel->alarm)
        text_printf(&value, UI_WARN_BOLD("%s"), sentinel->alarm);
    else
        text_printf(&value, UI_GOOD("→ %s"), sentinel->master);
    struct ui_graph_line *rows = &box->lines[box->line_count];
    box->line_count += 2;
    text_printf(&TEXT(rows[0].label), UI_MUTED("%s") " %u", tr(language, "quorum", "쿼럼"),
                sentinel->quorum);
    text_printf(&TEXT(rows[0].value),
                tr(language, "peers " UI_TEXT("%u"), "피어 " UI_TEXT("%u") "대"), sentinel->peers);
    text_printf(&TEXT(rows[1].label), UI_MUTED("%s"), tr(language, "down after", "다운 판정"));
    text_printf(&TEXT(rows[1].value), UI_TEXT("%s") " ms", GROUPED(sentinel->down_after_ms));
}

static enum ui_wire_state scene_get_link_state(const struct scene_host *replica)
{
    if (!replica->is_up || !replica->master->is_up)
        return WIRE_FAILING;
    return replica->is_synced ? WIRE_FLOWING : WIRE_WAITING;
}

/* A single server is taken apart into its memory and its disk. */
static void scene_describe_server(const struct drill_scene *scene, struct ui_graph *graph,
                                  bool shows_app)
{
    const struct scene_host *host = scene->hosts;
    enum language language = scene->language;
    if (shows_app) {
        struct ui_graph_box *app = scene_add_box(graph, NULL, tr(language, "app", "앱"));
        app->line_count = 1;
        text_printf(&TEXT(app->lines[0].label),
                    tr(language, UI_STRONG("%s") UI_MUTED(" writes"),
                       UI_MUTED("쓰기 ") UI_STRONG("%s") UI_MUTED("건")),
                    GROUPED((uint64_t)scene->written));
    }
    struct ui_graph_box *box =
        scene_add_box(graph, host, tr(language, "Redis memory", "Redis 메모리"));
    box->legend = host->is_up ? NULL : scene_get_role(host, language);
    box->callers = UINT32_MAX;
    box->wire.state = host->is_up ? WIRE_FLOWING : WIRE_FAILING;
    scene_add_memory(scene, box, host);
    box = scene_add_box(graph, host, tr(language, "disk", "디스크"));
    box->callers = UINT32_MAX;
    box->wire.state = host->is_up && host->has_aof ? WIRE_FLOWING : WIRE_UNUSED;
    scene_add_files(box, host, language);
}

static void scene_describe_host(const struct drill_scene *scene, struct ui_graph *graph,
                                const struct scene_host *host)
{
    struct ui_graph_box *box = scene_add_box(graph, host, host->name);
    if (!host->has_power || (host->store && (!host->is_up || scene->subject != SCENE_PERSISTENCE)))
        box->tag = scene_get_role(host, scene->language);
    if (host->has_app && host->is_up && scene->subject == SCENE_REPLICATION)
        box->legend =
            tr(scene->language, UI_FLOW("the app writes here"), UI_FLOW("앱이 쓰는 서버"));
    if (host->store)
        scene_add_memory(scene, box, host);
    if (scene->subject == SCENE_PERSISTENCE)
        scene_add_files(box, host, scene->language);
    else if (scene->subject == SCENE_REPLICATION)
        scene_add_file_role(box, host, scene->language);
    else
        scene_add_sentinel(box, host, scene->language);
    if (scene->host_count != 2 || host == scene->hosts || (!host->master && !host[-1].master))
        return;
    box->wire.leftward = !host->master;
    box->callers = UINT32_MAX;
    box->wire.state = scene_get_link_state(host->master ? host : host - 1);
}

static void scene_draw_links_of_master(const struct drill_scene *scene,
                                       const struct ui_graph *graph, struct canvas *canvas,
                                       int master)
{
    const struct rect area = graph->boxes[master].area;
    const int row = area.row + area.rows, from = area.column + 4;
    int first = from, last = from, ports[SCENE_HOSTS + 1] = {from}, count = 1;
    for (int i = 0; i < scene->host_count; i++) {
        const struct scene_host *host = &scene->hosts[i];
        if (host->master != &scene->hosts[master] || scene_get_link_state(host) != WIRE_FLOWING)
            continue;
        const int to = ports[count++] = graph->boxes[i].area.column + 4;
        first = ui_min(first, to);
        last = ui_max(last, to);
    }
    if (count == 1)
        return;

    ui_wire(canvas, row, first, from - first,
            &(struct ui_wire){WIRE_FLOWING, true, .animation_step = scene->beat});
    ui_wire(canvas, row, from + 1, last - from,
            &(struct ui_wire){WIRE_FLOWING, .animation_step = scene->beat});
    for (int i = 0; i < count; i++) {
        canvas_write(canvas, row - 1, ports[i], 0, STYLE_FLOW, "↑");
        canvas_write(canvas, row, ports[i], 0, STYLE_LINE, "┴");
    }
    canvas_write(canvas, row - 1, from, 0, STYLE_LINE, "┬");
    canvas_write(canvas, row, first, 0, STYLE_LINE, "╰");
    canvas_write(canvas, row, last, 0, STYLE_LINE, "╯");
}

void scene_draw_links(const struct drill_scene *scene, const struct ui_graph *graph,
                      struct canvas *canvas)
{
    for (int i = 0; i < scene->host_count; i++)
        scene_draw_links_of_master(scene, graph, canvas, i);
}

/* The sizes do not depend on the state, so nothing moves while the learner types. */
int scene_draw_redis(const struct drill_scene *scene, struct ui_graph *graph, struct canvas *canvas,
                     struct rect area)
{
    if (!scene->host_count || area.rows < 1)
        return 0;
    if (scene->subject == SCENE_CLUSTER)
        return scene_draw_cluster(scene, graph, canvas, area);

    int text_rows = scene->subject == SCENE_REPLICATION ? 2 : UI_GRAPH_LINES;
    if (scene->host_count == 1) {
        scene_describe_server(scene, graph, area.columns >= 100);
        text_rows = 1;
    }
    for (int i = 0; scene->host_count > 1 && i < scene->host_count; i++)
        scene_describe_host(scene, graph, &scene->hosts[i]);
    for (struct ui_graph_box *box = graph->boxes; box < graph->boxes + graph->count; box++) {
        box->height = 2 + (canvas->large ? text_rows + SCENE_DOT_ROWS : ui_min(4, text_rows + 2));
        box->width = ui_max(box->width, SCENE_MIN_BOX_COLUMNS * canvas->large);
        box->lines_below_dots = text_rows - 1;
    }
    graph->min_gap = scene->host_count > 2 ? 1 + 2 * canvas->large : 9;

    /* With more than two servers, the replication links run below the boxes. */
    const bool has_links = scene->subject != SCENE_PERSISTENCE && scene->host_count > 2;
    int rows = 0;
    if (area.columns >= 3 * SCENE_MIN_BOX_COLUMNS)
        rows = ui_graph_draw_columns(
            graph, canvas,
            (struct rect){area.row, area.column, area.rows - has_links, area.columns});
    if (rows && has_links) {
        scene_draw_links(scene, graph, canvas);
        rows++;
    }
    if (!rows)
        rows = ui_graph_draw_stack(graph, canvas, area);
    return rows ? rows : ui_graph_draw_list(graph, canvas, area);
}
