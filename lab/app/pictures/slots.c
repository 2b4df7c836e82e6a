/*
 * `view: slots` shows the masters of a Redis Cluster, and which of them serve their share of the
 * keys. A master with `maxmemory` also shows its keys against that limit, and so does a single
 * Redis.
 */
#include "lab/app/pictures/endpoints.h"
#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/map.h"
#include "lab/app/pictures/redis.h"

enum { MAX_SHARDS = 6, MIN_BOX_COLUMNS = 16, MAX_BOX_COLUMNS = 28, BOX_ROWS = 4 };
enum { BUS_ROWS = 3, MIN_MEMORY_BOX_COLUMNS = 22 };

struct shard {
    const char *name, *status, *note; /* A single Redis has no note. */
    const char *state;                /* Why it fails requests, in capitals, or NULL. */
    const char *slots;                /* Its range of slots, or NULL. */
    bool down, rejects, clustered;
    int64_t keys, used_bytes, max_bytes; /* max_bytes is 0 without `maxmemory`. */
};

/* Describes the shard that started with this master.  A promoted replica takes its place. */
static struct shard shard_of(struct frame_context *frame, unsigned side, const struct part *first)
{
    const struct look *snapshot = frame->looks[side];
    enum language language = frame->model->language;
    const struct part *master = first, *replica = NULL;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        if (component->family != first->family || !component->up)
            continue;
        if (redis_has_role(snapshot, component, "master") &&
            !redis_has_role(snapshot, first, "master"))
            master = component;
        else if (component != first || redis_has_role(snapshot, component, "replica"))
            replica = component;
    }
    const char *down_state = frame_context_state(frame, side, master);
    struct shard shard = {.name = master->name,
                          .state = down_state,
                          .down = down_state != NULL,
                          .clustered = look_setting(snapshot, master, "cluster-enabled") != 0,
                          .keys = look_number(snapshot, master, "keys"),
                          .used_bytes = look_number(snapshot, master, "used_memory"),
                          .max_bytes = (int64_t)look_setting(snapshot, master, "maxmemory")};
    if (master->slot_count)
        shard.slots = PRINT("slots %d-%d", "슬롯 %d-%d", master->first_slot,
                            master->first_slot + master->slot_count - 1);
    if (!down_state && redis_is_cluster_down(snapshot, master))
        shard.state = "CLUSTERDOWN";
    else if (!down_state && redis_is_out_of_memory(snapshot, master))
        shard.state = "OOM";
    shard.rejects = !down_state && shard.state;
    shard.status = down_state      ? frame_context_print(frame, UI_BAD_BOLD("%s"), down_state)
                   : shard.rejects ? frame_context_print(frame, UI_WARN_BOLD("%s"), shard.state)
                                   : tr(language, UI_TEXT("serving"), UI_TEXT("정상 응답"));
    if (master != first && !replica)
        shard.note = LOCALIZED(frame, UI_GOOD("replaced %s"), UI_GOOD("%s 대체"), first->name);
    else if (replica)
        shard.note = LOCALIZED(frame, "replica %s", "레플리카 %s", replica->name);
    else if (shard.clustered)
        shard.note = tr(language, UI_WARN("no replica"), UI_WARN("레플리카 없음"));
    return shard;
}

static const char *shard_format_keys(struct frame_context *frame, const struct shard *shard)
{
    return PRINT("%s keys", "키 %s개", redis_number(frame, STYLE_STRONG, shard->keys));
}

static struct ui_meter shard_make_meter(struct frame_context *frame, const struct shard *shard)
{
    int64_t used = shard->used_bytes < shard->max_bytes ? shard->used_bytes : shard->max_bytes;
    int percent = (int)((200 * used / shard->max_bytes + 1) / 2);
    return (struct ui_meter){.label = SAY("memory", "메모리"),
                             .value = frame_context_print(frame, "%d%%", percent),
                             .value_columns = ui_width("100%"),
                             .used = used,
                             .total = shard->max_bytes};
}

static struct ui_box shard_make_box(struct frame_context *frame, const struct shard *shard)
{
    struct ui_box box = {
        .title = shard->name,
        .name = shard->down ? "failed-master" : "surviving-master",
        .component = shard->name,
        .tag = shard->clustered ? SAY("master", "마스터") : "Redis",
        .border = shard->down      ? STYLE_BAD
                  : shard->rejects ? STYLE_WARN
                                   : STYLE_TEXT,
        .lines = {frame->unanswered && !shard->state ? NULL : shard->status, shard->note}};
    if (!shard->max_bytes)
        return box;
    box.state = shard->state;
    box.legend = shard->note;
    box.lines[0] = shard->down ? SAY("no response", "응답 없음") : shard_format_keys(frame, shard);
    box.lines[1] = NULL;
    if (shard->down)
        return box;
    box.meter = shard_make_meter(frame, shard);
    const char *limit = frame_context_value(frame, UNIT_BYTES, shard->max_bytes);
    box.lines[1] = shard->slots ? shard->slots : frame_context_print(frame, "maxmemory %s", limit);
    return box;
}

/* A shard with a meter has its note on a second row, if there is room for one. */
static void draw_rows(struct frame_context *frame, const struct shard *shards, int count,
                      struct canvas *canvas)
{
    int pitch = shards[0].max_bytes && canvas->rows >= 2 * count ? 2 : 1;
    int wire = canvas->columns >= 36 ? 5 : 2, top = ui_max(0, canvas->rows - count * pitch) / 2;
    for (int i = 0; i < count && i < canvas->rows; i++) {
        const struct shard *shard = &shards[i];
        int row = top + i * pitch;
        bool has_meter = shard->max_bytes && !shard->down;
        if (frame->exploring)
            ui_regions_add(canvas, (struct rect){row, 0, pitch, canvas->columns}, NULL,
                           shard->name);
        ui_wire(canvas, row, 0, wire,
                &(struct ui_wire){.state = shard->state ? WIRE_FAILING : WIRE_FLOWING,
                                  .animation_step = frame->animation_tick});
        int column = ui_text_ellipsis(canvas, row, wire + 1, 0, STYLE_STRONG, shard->name) + 1;
        const char *status =
            has_meter && !shard->rejects
                ? frame_context_print(frame, " %s", shard_format_keys(frame, shard))
                : shard->status;
        ui_text(canvas, row, column, 0, STYLE_TEXT, UI_FIT(canvas->columns - column, status));
        int note_column = column + (pitch == 2 ? 1 : ui_width("CLUSTERDOWN  "));
        if (pitch == 2 || !has_meter)
            ui_text(canvas, row + pitch - 1, note_column, 0, STYLE_MUTED,
                    UI_FIT(canvas->columns - note_column, shard->note));
        if (!has_meter)
            continue;
        struct ui_meter meter = shard_make_meter(frame, shard);
        column += ui_width("CLUSTERDOWN ");
        ui_meter(canvas, row, column, ui_min(canvas->columns - column, MAX_BOX_COLUMNS), &meter);
    }
}

/* The client is a label above a bus that leads to every box.  If no shard serves, the last second's
 * successes are from before the outage, so they are left out. */
static void draw_client(struct frame_context *frame, unsigned side, struct canvas *canvas, int row,
                        int left, int right, bool is_served)
{
    const struct system_status *status = &frame->looks[side]->status;
    struct ui_node client =
        redis_client_node(frame, side, frame_context_client(frame, side), canvas);
    const char *rate = redis_number(frame, STYLE_STRONG, status->values[STATUS_THROUGHPUT]);
    if (client.box.title && (!is_served || status->hidden[STATUS_THROUGHPUT]))
        ui_center(canvas, row, 0, left + right + 1, STYLE_STRONG, client.box.title);
    else if (client.box.title)
        ui_center(
            canvas, row, 0, left + right + 1, STYLE_MUTED,
            UI_FIT(canvas->columns,
                   LOCALIZED(frame, UI_STRONG("%s") "  %s succeeded in the last second",
                             UI_STRONG("%s") "  최근 1초 동안 %s건 성공", client.box.title, rate),
                   LOCALIZED(frame, UI_STRONG("%s") "  %s OK/s", UI_STRONG("%s") "  초당 성공 %s건",
                             client.box.title, rate)));
    ui_repeat(canvas, row + 1, left, right - left, STYLE_LINE, "─");
}

static void draw_boxes(struct frame_context *frame, unsigned side, const struct shard *shards,
                       int count, struct canvas *canvas)
{
    int pitch = ui_min((canvas->columns + 1) / count, MAX_BOX_COLUMNS + 4);
    int columns = ui_min(pitch - 1, MAX_BOX_COLUMNS);
    int left = (canvas->columns - pitch * (count - 1) - columns) / 2, middle = left + columns / 2;
    bool has_bus = canvas->rows >= BOX_ROWS + BUS_ROWS;
    int rows = ui_min(BOX_ROWS + (shards[0].max_bytes > 0), canvas->rows - BUS_ROWS * has_bus);
    int top = (canvas->rows - rows + BUS_ROWS * has_bus) / 2;
    bool is_served = false;
    for (int i = 0; i < count; i++)
        is_served = is_served || !(shards[i].down || shards[i].rejects);
    if (has_bus)
        draw_client(frame, side, canvas, top - BUS_ROWS, middle, middle + pitch * (count - 1),
                    is_served);
    for (int i = 0; i < count; i++) {
        const struct shard *shard = &shards[i];
        bool fails = shard->down || shard->rejects;
        struct ui_box box = shard_make_box(frame, shard);
        ui_box(canvas, (struct rect){top, left + i * pitch, rows, columns}, &box);
        if (!has_bus)
            continue;
        ui_text(canvas, top - 2, middle + i * pitch, 0, STYLE_LINE,
                count == 1       ? "│"
                : i == 0         ? "╭"
                : i == count - 1 ? "╮"
                                 : "┬");
        ui_text(canvas, top - 1, middle + i * pitch, 0, STYLE_FLOW, fails ? UI_BAD_BOLD("×") : "▼");
    }
}

static void draw_slots(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    struct shard shards[MAX_SHARDS];
    int count = 0;
    if (frame->exploring && slot_bar_draw_cluster(frame, canvas))
        return;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (part_keeps(component) && component->family == component->id && count < MAX_SHARDS)
            shards[count++] = shard_of(frame, side, component);
    int min_columns = count && shards[0].max_bytes ? MIN_MEMORY_BOX_COLUMNS : MIN_BOX_COLUMNS;
    if (count == 0)
        picture_map.draw(frame, side, canvas);
    else if (canvas->rows >= BOX_ROWS && canvas->columns > count * (min_columns + 1))
        draw_boxes(frame, side, shards, count, canvas);
    else
        draw_rows(frame, shards, count, canvas);
}

const struct picture picture_slots = {.name = "slots", .draw = draw_slots};
