/*
 * `view: disk` shows which acknowledged writes are only in memory, and which have reached the disk.
 */
#include <string.h>

#include "lab/app/pictures/endpoints.h"
#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/map.h"
#include "lab/app/pictures/redis.h"
#include "lab/course/lesson/lesson.h"

enum { DEFAULT_FILL_S = 60, AOF_FILL_S = 3 };
enum { MIN_AOF_BOXES_COLUMNS = 50, WIDE_COLUMNS = 108, MIN_DOTS_ROWS = 5 };

struct disk_view {
    struct frame_context *frame;
    unsigned side;
    enum language language;
    const struct look *snapshot;
    /* The snapshot before the fault, because a dead process reports nothing. It equals the
     * current snapshot if there was no fault. */
    const struct look *at_fault;
    const struct part *client, *redis;
    struct writes writes;
};

static bool has_aof(const struct look *snapshot, const char *name)
{
    const struct part *redis = look_part(snapshot, name);
    return redis && look_setting(snapshot, redis, "appendonly");
}

/* The scale of the dots is what the client writes in some seconds, so it stays fixed in a run. */
static int64_t dot_capacity(const struct disk_view *disk_view, uint64_t seconds, int64_t amount)
{
    int64_t capacity = 10;
    if (disk_view->client) {
        uint64_t count = look_setting(disk_view->snapshot, disk_view->client, "count");
        uint64_t expected =
            look_setting(disk_view->snapshot, disk_view->client, "rate") / RATE_ONE * seconds;
        expected = count && count < expected ? count : expected;
        capacity = expected > 10 && expected < INT32_MAX ? (int64_t)expected : capacity;
    }
    while (capacity + capacity / 20 < amount)
        capacity *= 2;
    return capacity;
}

/* Compared cases share the largest scale, so that unequal losses do not look alike. */
static int64_t compute_shared_dot_capacity(struct frame_context *frame, uint64_t seconds)
{
    int64_t max = 0;
    for (unsigned side = 0; side < frame->sides; side++) {
        const struct disk_view disk_view = {.snapshot = frame->looks[side],
                                            .client = frame_context_client(frame, side)};
        int64_t capacity =
            dot_capacity(&disk_view, seconds, frame_context_writes(frame, side).acked);
        max = capacity > max ? capacity : max;
    }
    return max;
}

/* --- Memory and disk -------------------------------------------------------------------------- */

static const char *memory_line(const struct disk_view *disk_view, int columns)
{
    struct frame_context *frame = disk_view->frame;
    const struct writes *writes = &disk_view->writes;
    if (frame->unanswered) {
        const char *total = redis_amount(frame, STYLE_STRONG, writes->acked);
        /* Beside the question, the answer could be copied from the total. */
        if (frame->undecorated || writes->gone > 0 || !disk_view->redis->up)
            return UI_HIDDEN;
        return UI_FIT(columns, LOCALIZED(frame, "%s so far", "지금까지 %s", total), total,
                      redis_number(frame, STYLE_STRONG, writes->acked));
    }
    if (writes->gone > 0 && frame->undecorated)
        return frame_context_amount(frame, STYLE_BAD, writes->gone, "%s lost", "%s건 유실");
    if (writes->gone > 0 && writes->gone == writes->acked)
        return LOCALIZED(frame, "%s left", "%s 남음", redis_amount(frame, STYLE_BAD, 0));
    /* The width of the box chooses the wording, so that compared cases use the same one. */
    bool is_wide = columns >= 20;
    if (writes->gone > 0)
        return is_wide
                   ? LOCALIZED(frame, "%s lost", "%s 유실",
                               redis_amount(frame, STYLE_BAD, writes->gone))
                   : frame_context_amount(frame, STYLE_BAD, writes->gone, "%s lost", "%s건 유실");
    if (!disk_view->redis->up)
        return tr(disk_view->language, "empty", "비어 있음");
    if (writes->risk == 0)
        return redis_amount(frame, STYLE_STRONG, writes->acked);
    if (frame->undecorated)
        return frame_context_amount(frame, STYLE_WARN, writes->risk, "%s at risk", "%s건 위험");
    const char *amount = redis_amount(frame, STYLE_WARN, writes->risk);
    const char *number = redis_number(frame, STYLE_WARN, writes->risk);
    const char *short_text =
        UI_FIT(columns, LOCALIZED(frame, "%s at risk", "%s건 위험", number), number);
    return is_wide
               ? UI_FIT(columns, LOCALIZED(frame, "%s, in memory only", "메모리에만 %s", amount),
                        LOCALIZED(frame, "%s at risk", "%s 유실 위험", amount), short_text)
               : short_text;
}

static struct ui_node memory_node(const struct disk_view *disk_view, int columns,
                                  const struct canvas *canvas)
{
    struct frame_context *frame = disk_view->frame;
    const struct writes *writes = &disk_view->writes;
    const char *title =
        columns < 30 ? "Redis" : tr(disk_view->language, "Redis memory", "Redis 메모리");
    struct ui_node node = {
        .wire = redis_request_wire(frame, disk_view->side, disk_view->client, disk_view->redis),
        .box = endpoint_box(frame, disk_view->side, disk_view->redis, "memory", title),
        .columns = columns};
    if (!node.box.state && writes->gone > 0 && node.wire.state == WIRE_WAITING) {
        node.box.state = tr(disk_view->language, "RESTARTING", "재시작 중");
        node.box.border = STYLE_BAD;
    }
    node.box.lines[0] = memory_line(disk_view, columns - 4);
    node.box.tag = canvas->rows > 4 && !frame_context_is_split(frame) ? node.box.tag : NULL;
    if (frame_context_is_split(frame) &&
        canvas->rows <= 4) { /* A few dots would make unequal losses look alike. */
        if (!frame->unanswered && writes->safe > 0 && writes->safe < writes->acked)
            node.box.lines[1] =
                LOCALIZED(frame, "of %s", "전체 %s건", frame_context_count(frame, writes->acked));
        return node;
    }
    uint64_t seconds = frame->fault_ns ? frame->fault_ns / SECOND_NS : DEFAULT_FILL_S;
    node.box.dots = (struct ui_dots){.capacity = compute_shared_dot_capacity(frame, seconds),
                                     .unit = redis_dot_unit(frame)};
    struct ui_dot_group *group = node.box.dots.groups;
    if (frame->unanswered) {
        *group = (struct ui_dot_group){disk_view->redis->up ? writes->acked : 0, STYLE_FLOW};
        return node;
    }
    /* While Redis is down, the surviving writes are only on disk, so they have no dots here. */
    if (writes->safe > 0 && disk_view->redis->up)
        *group++ = (struct ui_dot_group){writes->safe, STYLE_FLOW};
    /* Any amount gets a whole dot, which would overstate a tiny one beside the legend. */
    int64_t min = node.box.dots.capacity / 100;
    *group++ = (struct ui_dot_group){writes->gone < min ? 0 : writes->gone, STYLE_BAD};
    *group = (struct ui_dot_group){writes->risk < min ? 0 : writes->risk, STYLE_WARN};
    return node;
}

/* Returns the bytes that the host has written if the question counts them, and otherwise NULL. */
static const char *format_disk_writes(const struct disk_view *disk_view, int columns)
{
    struct frame_context *frame = disk_view->frame;
    const struct question *question = frame->current.question;
    if (!question || !question->counter[0] ||
        strcmp(metric_name_of(question->counter).name, "disk_written") != 0)
        return NULL;
    const struct part *host = look_part_id(disk_view->snapshot, disk_view->redis->machine);
    /* Whole megabytes agree with the large number. */
    int64_t megabytes = look_number(disk_view->snapshot, host, "disk_written") / (1000 * 1000);
    const char *size =
        frame_context_print(frame, UI_STRONG("%s MB"), frame_context_count(frame, megabytes));
    return UI_FIT(columns, LOCALIZED(frame, "%s written", "%s 쓰기", size), size);
}

static struct ui_node disk_node(const struct disk_view *disk_view, int columns)
{
    struct frame_context *frame = disk_view->frame;
    const struct look *snapshot = disk_view->snapshot;
    enum language language = disk_view->language;
    bool aof = has_aof(snapshot, disk_view->redis->name);
    bool running = !frame_context_is_dead(frame, disk_view->side, disk_view->redis);
    struct ui_node node = {
        .wire = {.animation_step = frame->animation_tick},
        .box = {.title = tr(language, "disk", "디스크"), .lines = {UI_HIDDEN}, .name = "disk"},
        .columns = columns,
        .drop_order = 1};
    const char **lines = node.box.lines, *empty = tr(language, "empty", "비어 있음");
    if (frame->unanswered)
        return node;
    if (look_number(snapshot, disk_view->redis, "rdb_bgsave_in_progress") ||
        (aof && running && disk_view->writes.risk > 0))
        node.wire.state = WIRE_FLOWING;
    if (aof && disk_view->writes.gone > 0 &&
        !has_aof(disk_view->at_fault, disk_view->redis->name)) {
        /* The AOF was turned on while Redis was down, so it does not load its snapshot. */
        lines[0] =
            UI_FIT(columns - 4, tr(language, UI_WARN("RDB ignored"), UI_WARN("RDB 무시됨")), empty);
        lines[1] = tr(language, "no AOF", "AOF 없음");
    } else if (disk_view->writes.safe > 0) {
        lines[0] = UI_FIT(columns - 4, redis_amount(frame, STYLE_GOOD, disk_view->writes.safe),
                          redis_number(frame, STYLE_GOOD, disk_view->writes.safe));
        node.box.legend = look_number(snapshot, disk_view->redis, "connected_replicas")
                              ? tr(language, "or replica", "또는 레플리카")
                          : aof ? "AOF"
                                : "RDB";
    } else {
        node.wire.state = aof ? node.wire.state : WIRE_UNUSED;
        lines[0] = UI_FIT(columns - 4, empty, tr(language, "empty", "0건"));
        if (redis_has_dataset_on_disk(snapshot, disk_view->redis))
            lines[0] = UI_FIT(columns - 4, tr(language, "older data", "기존 데이터"),
                              tr(language, "0 new", "0건"));
    }
    if (!lines[1])
        lines[1] = format_disk_writes(disk_view, columns - 4);
    return node;
}

static void draw_memory(const struct disk_view *disk_view, struct canvas *canvas)
{
    struct frame_context *frame = disk_view->frame;
    int columns = canvas->columns;
    bool wide = columns >= WIDE_COLUMNS, has_full_width = !frame_context_is_split(frame);
    /* A preview with little room shows the traffic rather than a disk that is still hidden. */
    bool has_client =
        disk_view->client && has_full_width && columns >= (frame->unanswered ? 56 : 70);
    bool has_disk = columns >= (has_client ? 70 : 36);
    struct ui_node client = redis_client_node(frame, disk_view->side, disk_view->client, canvas);
    int disk = wide ? 21 : has_full_width ? 11 : columns >= 50 ? 19 : 15;
    int memory = columns - (has_disk ? disk + 3 : 0) - (has_client ? client.columns + 9 : 0);
    struct ui_node nodes[] = {client, memory_node(disk_view, ui_min(memory, 45), canvas),
                              disk_node(disk_view, disk)};
    /* A lone box in a card would be a second border. */
    if (frame->unanswered && has_full_width && !has_disk && !has_client) {
        ui_text(canvas, 0, 0, 0, STYLE_MUTED, memory_line(disk_view, columns));
        ui_dots(canvas, (struct rect){1, 0, ui_min(canvas->rows - 1, 3), columns},
                &nodes[1].box.dots);
        return;
    }
    if (wide)
        nodes[1].wire.above = "SET";
    redis_draw_row(canvas, nodes + !has_client, has_client + 1 + has_disk);
}

/* --- The path of a write through the AOF ------------------------------------------------------ */

enum { BUFFER, PAGE_CACHE, DISK, LAYERS };

static const char *const layer_names[LAYERS] = {"buffer", "page-cache", "disk"};

struct layer {
    const char *name, *owner, *verdict;
    const char *line; /* The amount with its verdict. */
    int64_t writes;
    enum style style;
};

/* After a fault that lost writes, the layers keep showing what they held at that moment. */
static void read_layers(const struct disk_view *disk_view, struct layer layers[LAYERS])
{
    enum language language = disk_view->language;
    int64_t lost = disk_view->writes.gone;
    const struct look *snapshot = lost ? disk_view->at_fault : disk_view->snapshot;
    const struct part *redis = look_part(snapshot, disk_view->redis->name);
    bool lost_power = frame_context_lost_power(disk_view->frame, disk_view->side, disk_view->redis);
    bool power_cut = lost && lost_power;
    /* The page cache also survives a kill that loses nothing. */
    bool has_verdict = lost || (!disk_view->redis->up && !lost_power);
    int64_t unflushed = power_cut ? lost : look_number(snapshot, redis, "at_risk_power");
    int64_t buffered = lost && !power_cut ? lost : look_number(snapshot, redis, "at_risk_kill");
    int64_t acked =
        redis && disk_view->redis->up ? (int64_t)redis->kept.acked : disk_view->writes.acked;
    unflushed = unflushed > buffered ? unflushed : buffered;
    layers[BUFFER] = (struct layer){.name = tr(language, "AOF buffer", "AOF 버퍼"),
                                    .owner = tr(language, "in Redis", "Redis 내부"),
                                    .writes = buffered};
    layers[PAGE_CACHE] = (struct layer){.name = tr(language, "page cache", "페이지 캐시"),
                                        .owner = tr(language, "in the OS", "OS 내부"),
                                        .writes = unflushed - buffered};
    layers[DISK] =
        (struct layer){.name = tr(language, "disk", "디스크"), .writes = acked - unflushed};
    for (int i = 0; i < LAYERS; i++) {
        bool wiped = lost && (i == BUFFER || (i == PAGE_CACHE && power_cut));
        layers[i].style = wiped ? STYLE_BAD : has_verdict || i == DISK ? STYLE_GOOD : STYLE_WARN;
        layers[i].verdict = wiped         ? tr(language, UI_BAD("× lost"), UI_BAD("× 유실"))
                            : has_verdict ? tr(language, UI_GOOD("✓ kept"), UI_GOOD("✓ 보존"))
                            : i == DISK   ? tr(language, "safe", "안전")
                            : i == BUFFER ? tr(language, "not written", "write 전")
                                          : tr(language, "not synced", "fsync 전");
        struct frame_context *frame = disk_view->frame;
        int64_t writes = layers[i].writes;
        layers[i].line =
            wiped ? frame_context_amount(frame, STYLE_BAD, writes, "%s lost", "%s건 유실")
            : has_verdict || i == DISK
                ? frame_context_amount(frame, STYLE_GOOD, writes, "%s kept", "%s건 보존")
                : frame_context_amount(frame, STYLE_WARN, writes, "%s at risk", "%s건 위험");
    }
}

static void draw_layer_rows(const struct disk_view *disk_view, const struct layer *layers,
                            struct canvas *canvas)
{
    enum { NAME = 11, NUMBER = 8, VERDICT = 11 };
    bool has_both = canvas->columns >= NAME + NUMBER + 2 + VERDICT;
    int top = ui_max(0, canvas->rows - LAYERS) / 2, end = ui_min(NAME + NUMBER, canvas->columns);
    for (int i = 0; i < LAYERS; i++) {
        const char *value = redis_number(disk_view->frame, STYLE_STRONG, layers[i].writes);
        if (has_both)
            ui_text(canvas, top + i, end + 2, 0, STYLE_MUTED,
                    disk_view->frame->unanswered ? layers[i].owner : layers[i].verdict);
        if (disk_view->frame->unanswered)
            value = UI_HIDDEN;
        else if (!has_both && disk_view->writes.gone > 0)
            value = layers[i].verdict;
        int start = ui_right(canvas, top + i, end, STYLE_MUTED, value);
        ui_text(canvas, top + i, 0, 0, STYLE_TEXT, UI_FIT(start - 1, layers[i].name));
    }
}

static struct ui_node layer_node(const struct disk_view *disk_view, const struct layer *layers,
                                 int index, const struct canvas *canvas)
{
    struct frame_context *frame = disk_view->frame;
    const struct layer *layer = &layers[index];
    struct ui_node node = {
        .wire = redis_request_wire(frame, disk_view->side, disk_view->client, disk_view->redis),
        .box = {.title = layer->name,
                .lines = {UI_HIDDEN},
                .name = layer_names[index],
                .component = index == BUFFER ? disk_view->redis->name : NULL},
        .columns = canvas->columns >= WIDE_COLUMNS ? 21
                   : canvas->columns >= 70         ? 18
                                                   : 16};
    const struct look *snapshot = disk_view->redis->up ? disk_view->snapshot : disk_view->at_fault;
    bool slow_fsync = look_number(snapshot, look_part(snapshot, disk_view->redis->name),
                                  "aof_fsync_time") >= (int64_t)SECOND_NS / 10;
    if (index != BUFFER && (node.wire.state != WIRE_FLOWING || disk_view->writes.gone > 0))
        node.wire.state = WIRE_IDLE;
    node.box.legend = canvas->rows > 4 ? layer->owner : NULL;
    if (frame->unanswered)
        return node;
    node.box.border = layer->style == STYLE_BAD ? STYLE_BAD : STYLE_TEXT;
    node.box.lines[0] = layer->line;
    if (index == BUFFER && !disk_view->redis->up && layer->writes == 0) {
        node.box.border = STYLE_BAD;
        node.box.lines[0] = tr(disk_view->language, "empty", "비어 있음");
        node.box.legend = frame_context_print(
            frame, UI_BAD("%s"), frame_context_state(frame, disk_view->side, disk_view->redis));
    }
    node.box.short_lines[0] = redis_number(frame, layer->style, layer->writes);
    if (index != BUFFER && slow_fsync && disk_view->redis->up)
        node.wire.state = WIRE_WAITING;
    if (index == DISK && slow_fsync)
        node.box.legend = tr(disk_view->language, UI_WARN("slow fsync"), UI_WARN("느린 fsync"));
    /* The disk has no dots, because they would need another scale. */
    if (index != DISK && canvas->rows >= MIN_DOTS_ROWS) {
        int64_t max = layers[layers[BUFFER].writes < layers[PAGE_CACHE].writes].writes;
        node.box.dots = (struct ui_dots){.groups = {{layer->writes, layer->style}},
                                         .capacity = dot_capacity(disk_view, AOF_FILL_S, max)};
    }
    return node;
}

static void draw_layers(const struct disk_view *disk_view, struct canvas *canvas)
{
    struct layer layers[LAYERS];
    read_layers(disk_view, layers);
    if (canvas->rows < 4 || canvas->columns < MIN_AOF_BOXES_COLUMNS) {
        draw_layer_rows(disk_view, layers, canvas);
        return;
    }
    struct ui_node nodes[1 + LAYERS] = {
        redis_client_node(disk_view->frame, disk_view->side, disk_view->client, canvas)};
    bool has_client = disk_view->client && canvas->columns >= 88;
    for (int i = 0; i < LAYERS; i++)
        nodes[1 + i] = layer_node(disk_view, layers, i, canvas);
    redis_draw_row(canvas, nodes + !has_client, LAYERS + has_client);
}

static const struct look *snapshot_at_fault(const struct frame_context *frame, unsigned side)
{
    return frame->pre_fault[side] ? frame->pre_fault[side] : frame->looks[side];
}

static void draw_disk(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    if (frame->exploring && persistence_draw_memory(frame, canvas))
        return;
    const struct disk_view disk_view = {.frame = frame,
                                        .side = side,
                                        .language = frame->model->language,
                                        .snapshot = frame->looks[side],
                                        .at_fault = snapshot_at_fault(frame, side),
                                        .client = frame_context_client(frame, side),
                                        .redis = frame_context_data_store(frame, side),
                                        .writes = frame_context_writes(frame, side)};
    if (!disk_view.redis) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    /* Compared cases get the same drawing, and a restart with other settings does not change it. */
    bool all_have_aof = true;
    for (unsigned i = 0; i < frame->sides; i++)
        all_have_aof = all_have_aof && has_aof(snapshot_at_fault(frame, i), disk_view.redis->name);
    if (frame
            ->baseline) /* An option that turns the AOF on is shown on the picture that it fixes. */
        all_have_aof = all_have_aof &&
                       has_aof(snapshot_at_fault(frame->baseline, side), disk_view.redis->name);
    (all_have_aof ? draw_layers : draw_memory)(&disk_view, canvas);
}

const struct picture picture_disk = {.name = "disk", .draw = draw_disk};
