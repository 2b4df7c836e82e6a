/* Draws a drill's hosts as boxes: side by side, stacked if the area is narrow, or as a list. */
#include "lab/screens/drill/scene.h"

#include <assert.h>
#include <string.h>

enum {
    SCENE_BOX_ROWS = SCENE_FILES + 2,
    SCENE_MIN_BOX_COLUMNS = 24,
    SCENE_MAX_BOX_COLUMNS = 38,
    SCENE_DOT_ROWS = 4
};

struct scene_box {
    const struct scene_host *host; /* NULL for the app. */
    const char *title, *tag, *legend;
    enum style border;
    struct scene_row rows[SCENE_BOX_ROWS];
    int row_count;
    bool has_footer; /* Its last row stays at the bottom while files come and go. */
    struct ui_dots dots;
    struct ui_wire wire; /* From the box on its left. */
    struct rect area;
};

struct scene_boxes {
    const struct drill_scene *scene;
    enum language language;
    struct scene_box items[SCENE_HOSTS + 2];
    int count;
};

/* --- What the boxes say ----------------------------------------------------------------------- */

static struct scene_box *scene_add_box(struct scene_boxes *boxes, const struct scene_host *host,
                                       const char *title)
{
    struct scene_box *box = &boxes->items[boxes->count++];
    *box =
        (struct scene_box){host, title, .wire = {WIRE_NONE, .animation_step = boxes->scene->beat}};
    if (host && !host->has_power)
        box->border = STYLE_BAD;
    return box;
}

/* Returns the row's value, for the caller to write. */
static struct text scene_add_row(struct scene_box *box, const char *label)
{
    assert(box->row_count < SCENE_BOX_ROWS);
    struct scene_row *row = &box->rows[box->row_count++];
    text_add(&TEXT(row->label), label);
    return TEXT(row->value);
}

/* Green keys would return after a crash, and amber ones would not. Red ones are missing. */
static void scene_add_memory(const struct drill_scene *scene, struct scene_box *box)
{
    const struct scene_host *host = box->host;
    bool shows_risk = scene->subject == SCENE_PERSISTENCE;
    int64_t at_risk = host->at_risk < host->keys ? host->at_risk : host->keys;
    int64_t missing = shows_risk && host->has_app && host->is_up ? scene->written - host->keys : 0;
    struct text value = scene_add_row(box, "");
    box->dots = (struct ui_dots){{{host->keys - at_risk, shows_risk ? STYLE_GOOD : STYLE_FLOW},
                                  {at_risk, STYLE_WARN},
                                  {missing, STYLE_BAD}},
                                 .capacity = scene->key_scale};
    if (!host->is_up)
        return;
    scene_append_keys(&TEXT(box->rows[0].label), host->keys, scene->language);
    text_printf(&TEXT(box->rows[0].short_label), UI_STRONG("%s") "%s",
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

static void scene_add_files(struct scene_box *box, enum language language)
{
    const struct scene_host *host = box->host;
    for (int i = 0; i < host->file_count; i++) {
        struct text value = scene_add_row(box, host->files[i].name);
        if (!host->store) /* Its box is narrow. */
            value = scene_add_row(box, "");
        if (host->files[i].keys == SCENE_FILE_WRITING)
            text_add(&value, tr(language, UI_WARN("writing"), UI_WARN("쓰는 중")));
        else if (host->files[i].keys == SCENE_FILE_UNUSED)
            text_add(&value, tr(language, "not in use", "사용 안 함"));
        else
            scene_append_keys(&value, host->files[i].keys, language);
    }
    if (!host->file_count)
        scene_add_row(box, tr(language, UI_MUTED("no data files"), UI_MUTED("파일 없음")));
    if (!host->store || !host->has_power)
        return;
    struct text value = scene_add_row(box, "redis.conf");
    box->has_footer = true;
    bool differs = host->is_up && host->has_aof != host->file_has_aof;
    text_printf(&value, differs ? UI_WARN_BOLD("appendonly %s") : UI_CODE("appendonly %s"),
                host->file_has_aof ? "yes" : "no");
}

static void scene_add_file_role(struct scene_box *box, enum language language)
{
    const struct scene_host *host = box->host;
    bool differs =
        host->is_up && strcmp(host->file_master, host->master ? host->master->name : "") != 0;
    struct text value = scene_add_row(box, "redis.conf");
    char line[SCENE_TEXT_BYTES];
    text_add(&TEXT(box->rows[box->row_count - 1].short_label), tr(language, "file", "파일"));
    text_printf(&TEXT(line), "replicaof %s %u", host->file_master, host->file_master_port);
    text_printf(&value, differs ? UI_WARN_BOLD("%s") : UI_CODE("%s"),
                host->file_master[0] ? line : tr(language, "no replicaof", "replicaof 없음"));
}

static void scene_add_sentinel(struct scene_box *box, enum language language)
{
    const struct scene_sentinel *sentinel = &box->host->sentinel;
    if (!sentinel->exists)
        return;
    struct text value = scene_add_row(box, UI_STRONG("Sentinel"));
    if (!sentinel->is_up || !sentinel->master[0]) {
        text_add(&value, sentinel->is_up ? tr(language, UI_WARN("no master"), UI_WARN("대상 없음"))
                                         : tr(language, "stopped", "중지됨"));
        return;
    }
    if (sentinel->alarm)
        text_printf(&value, UI_WARN_BOLD("%s"), sentinel->alarm);
    else
        text_printf(&value, UI_GOOD("→ %s"), sentinel->master);
    struct scene_row *rows = &box->rows[box->row_count];
    box->row_count += 2;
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
static void scene_describe_server(struct scene_boxes *boxes, bool shows_app)
{
    const struct scene_host *host = boxes->scene->hosts;
    enum language language = boxes->language;
    if (shows_app) {
        struct scene_box *app = scene_add_box(boxes, NULL, tr(language, "app", "앱"));
        app->row_count = 1;
        text_printf(&TEXT(app->rows[0].label),
                    tr(language, UI_STRONG("%s") UI_MUTED(" writes"),
                       UI_MUTED("쓰기 ") UI_STRONG("%s") UI_MUTED("건")),
                    GROUPED((uint64_t)boxes->scene->written));
    }
    struct scene_box *box =
        scene_add_box(boxes, host, tr(language, "Redis memory", "Redis 메모리"));
    box->legend = host->is_up ? NULL : scene_get_role(host, language);
    box->wire.state = host->is_up ? WIRE_FLOWING : WIRE_FAILING;
    scene_add_memory(boxes->scene, box);
    box = scene_add_box(boxes, host, tr(language, "disk", "디스크"));
    box->wire.state = host->is_up && host->has_aof ? WIRE_FLOWING : WIRE_UNUSED;
    scene_add_files(box, language);
}

static void scene_describe_host(struct scene_boxes *boxes, const struct scene_host *host)
{
    const struct drill_scene *scene = boxes->scene;
    struct scene_box *box = scene_add_box(boxes, host, host->name);
    if (!host->has_power || (host->store && (!host->is_up || scene->subject != SCENE_PERSISTENCE)))
        box->tag = scene_get_role(host, boxes->language);
    if (host->has_app && host->is_up && scene->subject == SCENE_REPLICATION)
        box->legend =
            tr(boxes->language, UI_FLOW("the app writes here"), UI_FLOW("앱이 쓰는 서버"));
    if (host->store)
        scene_add_memory(scene, box);
    if (scene->subject == SCENE_PERSISTENCE)
        scene_add_files(box, boxes->language);
    else if (scene->subject == SCENE_REPLICATION)
        scene_add_file_role(box, boxes->language);
    else
        scene_add_sentinel(box, boxes->language);
    if (scene->host_count != 2 || host == scene->hosts || (!host->master && !host[-1].master))
        return;
    box->wire.leftward = !host->master;
    box->wire.state = scene_get_link_state(host->master ? host : host - 1);
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* A value matters more than the end of its label. */
void scene_draw_row(struct canvas *canvas, struct rect area, const struct scene_row *row)
{
    int end = area.column + area.columns;
    const char *value = UI_FIT(area.columns, row->value);
    end = ui_right(canvas, area.row, end, STYLE_MUTED, value) - (*value != 0);
    const char *label = row->label;
    if (row->short_label[0] && ui_width(label) > end - area.column)
        label = row->short_label;
    if (end > area.column + 2)
        ui_text_ellipsis(canvas, area.row, area.column, end, STYLE_TEXT, label);
}

/* The dots follow the first row, and take the height that `reserved_rows` of text leave. */
static void scene_draw_box(struct canvas *canvas, const struct scene_box *box, int reserved_rows)
{
    struct rect inside = ui_frame(
        canvas, box->area, 1 + (canvas->large && (box->area.columns > 32 || !box->dots.capacity)),
        &(struct ui_frame){box->title, box->tag, box->legend, box->border});
    int end = inside.row + inside.rows;
    inside.rows = box->dots.capacity ? inside.rows - ui_max(reserved_rows, box->row_count) : 0;
    for (int i = 0; i < box->row_count && inside.row < end; i++) {
        if (box->has_footer && i + 1 == box->row_count)
            inside.row = end - 1;
        scene_draw_row(canvas, inside, &box->rows[i]);
        inside.row++;
        if (i == 0 && inside.rows > 0) {
            ui_dots(canvas, inside, &box->dots);
            inside.row += inside.rows;
        }
    }
}

/* With more than two servers, the replication links run below the boxes. */
static void scene_draw_links(const struct scene_boxes *boxes, struct canvas *canvas, int row)
{
    int first = canvas->columns, last = 0, ports[SCENE_HOSTS] = {0};
    for (int i = 0; i < boxes->count; i++) {
        const struct scene_host *host = boxes->items[i].host;
        if (!host->master || scene_get_link_state(host) != WIRE_FLOWING)
            continue;
        ptrdiff_t master = host->master - boxes->scene->hosts;
        int from = ports[master] = boxes->items[master].area.column + 4;
        int to = ports[i] = boxes->items[i].area.column + 4;
        int left = ui_min(from, to), right = ui_max(from, to);
        ui_repeat(canvas, row, left, right - left, STYLE_LINE, "─");
        for (int k = (int)(boxes->scene->beat % 8); k < right - left; k += 8)
            canvas_write(canvas, row, from < to ? from + k : from - k, 0, STYLE_FLOW, "●");
        canvas_write(canvas, row - 1, from, 0, STYLE_LINE, "┬");
        canvas_write(canvas, row - 1, to, 0, STYLE_FLOW, "↑");
        first = ui_min(first, left);
        last = ui_max(last, right);
    }
    if (!last)
        return;
    for (int i = 0; i < boxes->count; i++)
        canvas_write(canvas, row, ports[i], 0, STYLE_LINE, ports[i] ? "┴" : "");
    canvas_write(canvas, row, first, 0, STYLE_LINE, "╰");
    canvas_write(canvas, row, last, 0, STYLE_LINE, "╯");
}

static bool scene_is_server_box(const struct scene_box *box)
{
    return box->host && (box->host->store || box->host->sentinel.exists);
}

/* The sizes do not depend on the state, so nothing moves while the learner types. */
static int scene_draw_across(struct scene_boxes *boxes, struct canvas *canvas, struct rect area)
{
    const struct drill_scene *scene = boxes->scene;
    bool has_links = scene->subject != SCENE_PERSISTENCE && scene->host_count > 2;
    int text_rows = scene->subject == SCENE_REPLICATION ? 2 : 4;
    if (scene->host_count == 1)
        text_rows = 1;
    int rows = canvas->large ? text_rows + SCENE_DOT_ROWS : ui_min(4, text_rows + 2);
    rows = ui_min(rows + 2, area.rows - has_links);
    int gap = scene->host_count > 2 ? 1 + 2 * canvas->large : 9;
    int small_columns = area.columns >= 100 ? 24 : 18, spare = area.columns, count = 0;
    for (int i = 0; i < boxes->count; i++)
        count += scene_is_server_box(&boxes->items[i]);
    spare -= (boxes->count - count) * small_columns;
    int columns =
        ui_min(SCENE_MAX_BOX_COLUMNS, (spare - (boxes->count - 1) * gap) / ui_max(1, count));
    gap = (spare - count * columns) / ui_max(1, boxes->count - 1);
    for (int i = 0; i < boxes->count; i++) {
        struct scene_box *box = &boxes->items[i];
        box->area = (struct rect){area.row, area.column, box->host ? rows : ui_min(rows, 4),
                                  scene_is_server_box(box) ? columns : small_columns};
        if (i)
            ui_wire(canvas, area.row + 2, area.column - gap, gap, &box->wire);
        scene_draw_box(canvas, box, text_rows);
        area.column += box->area.columns + gap;
    }
    if (has_links)
        scene_draw_links(boxes, canvas, area.row + rows);
    return rows + has_links;
}

/* Each box becomes a heading with as many of its rows as fit. */
static int scene_draw_list(const struct scene_boxes *boxes, struct canvas *canvas, struct rect area)
{
    int row = area.row, end = area.row + area.rows;
    for (int i = 0; i < boxes->count && row < end; i++) {
        const struct scene_box *box = &boxes->items[i];
        int count = ui_min(box->row_count, (end - row) / (boxes->count - i) - 1);
        char note[2 * SCENE_TEXT_BYTES] = "";
        text_printf(&TEXT(note), "%s %s", count < 1 ? box->rows[0].label : "",
                    box->tag ? box->tag : "");
        ui_heading(canvas, row++, area.column, area.columns, box->title, note + strspn(note, " "));
        for (int k = 0; k < count; k++)
            scene_draw_row(canvas, (struct rect){row++, area.column + 2, 1, area.columns - 2},
                           &box->rows[k]);
    }
    return row - area.row;
}

static int scene_draw_stacked(struct scene_boxes *boxes, struct canvas *canvas, struct rect area)
{
    int rows = 0, row = area.row;
    for (int i = 0; i < boxes->count; i++)
        rows += boxes->items[i].row_count + 2;
    if (rows > area.rows)
        return scene_draw_list(boxes, canvas, area);
    int dot_rows = ui_min(2, (area.rows - rows) / boxes->scene->host_count);
    for (struct scene_box *box = boxes->items; box < boxes->items + boxes->count; box++) {
        rows = box->row_count + 2 + (box->dots.capacity ? dot_rows : 0);
        box->area = (struct rect){row, area.column, rows, area.columns};
        scene_draw_box(canvas, box, 0);
        row += rows;
    }
    return row - area.row;
}

int scene_draw_redis(const struct drill_scene *scene, struct canvas *canvas, struct rect area)
{
    static struct scene_boxes boxes; /* It is too large for the page's stack. */
    if (!scene->host_count || area.rows < 1)
        return 0;
    if (scene->subject == SCENE_CLUSTER)
        return scene_draw_cluster(scene, canvas, area);
    boxes.scene = scene;
    boxes.language = scene->language;
    boxes.count = 0;
    if (scene->host_count == 1)
        scene_describe_server(&boxes, area.columns >= 100);
    for (int i = 0; scene->host_count > 1 && i < scene->host_count; i++)
        scene_describe_host(&boxes, &scene->hosts[i]);
    if (area.rows >= 4 && area.columns >= SCENE_MIN_BOX_COLUMNS * ui_max(3, boxes.count))
        return scene_draw_across(&boxes, canvas, area);
    return scene_draw_stacked(&boxes, canvas, area);
}
