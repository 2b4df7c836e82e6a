/* `view: slots`: the masters of a Redis Cluster, and which of them serve their share of the keys.
 */
#include "lab/app/pictures/map.h"
#include "lab/app/pictures/redis.h"

enum { MAX_SHARDS = 6, MIN_BOX_COLUMNS = 16, MAX_BOX_COLUMNS = 28, BOX_ROWS = 4 };

struct shard {
    const char *name, *status, *note;
    bool down, rejects;
};

/* Describes the shard that started with this master.  A promoted replica takes its place. */
static struct shard shard_of(struct stage *stage, unsigned side, const struct part *first)
{
    const struct look *look = stage->looks[side];
    enum language language = stage->model->language;
    const struct part *master = first, *replica = NULL;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++) {
        if (part->family != first->family || !part->up)
            continue;
        if (redis_has_role(look, part, "master") && !redis_has_role(look, first, "master"))
            master = part;
        else if (part != first || redis_has_role(look, part, "replica"))
            replica = part;
    }
    const struct figure *state = look_figure_of(look, master, "cluster_state");
    const char *down = stage_state(stage, side, master);
    struct shard shard = {.name = master->name,
                          .down = down != NULL,
                          .rejects = !down && state && state->known && !state->hidden &&
                                     state->value.number == 0};
    shard.status = down            ? stage_print(stage, UI_BAD_BOLD("%s"), down)
                   : shard.rejects ? UI_WARN_BOLD("CLUSTERDOWN")
                                   : tr(language, UI_TEXT("serving"), UI_TEXT("정상 응답"));
    if (master != first && !replica)
        shard.note = LOCALIZED(stage, UI_GOOD("replaced %s"), UI_GOOD("%s 대체"), first->name);
    else if (replica)
        shard.note = LOCALIZED(stage, "replica %s", "레플리카 %s", replica->name);
    else
        shard.note = tr(language, UI_WARN("no replica"), UI_WARN("레플리카 없음"));
    return shard;
}

static void draw_rows(const struct stage *stage, const struct shard *shards, int count,
                      struct canvas *canvas)
{
    int wire = canvas->columns >= 36 ? 5 : 2, top = ui_max(0, canvas->rows - count) / 2;
    for (int i = 0; i < count && i < canvas->rows; i++) {
        const struct shard *shard = &shards[i];
        ui_wire(
            canvas, top + i, 0, wire,
            &(struct ui_wire){.state = shard->down || shard->rejects ? WIRE_FAILING : WIRE_FLOWING,
                              .beat = stage->beat});
        int column = ui_text_ellipsis(canvas, top + i, wire + 1, 0, STYLE_STRONG, shard->name) + 1;
        ui_text(canvas, top + i, column, 0, STYLE_TEXT,
                UI_FIT(canvas->columns - column, shard->status));
        column += ui_width("CLUSTERDOWN  ");
        ui_text(canvas, top + i, column, 0, STYLE_MUTED,
                UI_FIT(canvas->columns - column, shard->note));
    }
}

/* The client is a label above a bus that leads to every box.  If no shard serves, the last second's
 * successes are from before the outage, so they are left out. */
static void draw_client(struct stage *stage, unsigned side, struct canvas *canvas, int row,
                        int left, int right, bool is_served)
{
    const struct system_status *status = &stage->looks[side]->status;
    struct ui_node client = redis_client_node(stage, side, stage_user(stage, side), canvas);
    const char *rate = status->hidden[STATUS_THROUGHPUT]
                           ? UI_HIDDEN
                           : redis_number(stage, STYLE_STRONG, status->values[STATUS_THROUGHPUT]);
    if (client.box.title && !is_served)
        ui_center(canvas, row, 0, left + right + 1, STYLE_STRONG, client.box.title);
    else if (client.box.title)
        ui_center(
            canvas, row, 0, left + right + 1, STYLE_MUTED,
            UI_FIT(canvas->columns,
                   LOCALIZED(stage, UI_STRONG("%s") "  %s succeeded in the last second",
                             UI_STRONG("%s") "  최근 1초 동안 %s건 성공", client.box.title, rate),
                   LOCALIZED(stage, UI_STRONG("%s") "  %s OK/s", UI_STRONG("%s") "  초당 성공 %s건",
                             client.box.title, rate)));
    ui_repeat(canvas, row + 1, left, right - left, STYLE_LINE, "─");
}

static void draw_boxes(struct stage *stage, unsigned side, const struct shard *shards, int count,
                       struct canvas *canvas)
{
    int pitch = ui_min((canvas->columns + 1) / count, MAX_BOX_COLUMNS + 4);
    int columns = ui_min(pitch - 1, MAX_BOX_COLUMNS);
    int left = (canvas->columns - pitch * (count - 1) - columns) / 2, middle = left + columns / 2;
    bool has_bus = canvas->rows >= BOX_ROWS + 3;
    int top = (canvas->rows - BOX_ROWS + 3 * has_bus) / 2;
    bool is_served = false;
    for (int i = 0; i < count; i++)
        is_served = is_served || !(shards[i].down || shards[i].rejects);
    if (has_bus)
        draw_client(stage, side, canvas, top - 3, middle, middle + pitch * (count - 1), is_served);
    for (int i = 0; i < count; i++) {
        const struct shard *shard = &shards[i];
        bool fails = shard->down || shard->rejects;
        ui_box(canvas, (struct rect){top, left + i * pitch, BOX_ROWS, columns},
               &(struct ui_box){.title = shard->name,
                                .name = shard->down ? "failed-master" : "surviving-master",
                                .component = shard->name,
                                .tag = tr(stage->model->language, "master", "마스터"),
                                .border = shard->down      ? STYLE_BAD
                                          : shard->rejects ? STYLE_WARN
                                                           : STYLE_TEXT,
                                .lines = {shard->status, shard->note}});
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

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    struct shard shards[MAX_SHARDS];
    int count = 0;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part_keeps(part) && part->family == part->id && count < MAX_SHARDS)
            shards[count++] = shard_of(stage, side, part);
    if (count == 0)
        picture_map.draw(stage, side, canvas);
    else if (canvas->rows >= BOX_ROWS && canvas->columns > count * (MIN_BOX_COLUMNS + 1))
        draw_boxes(stage, side, shards, count, canvas);
    else
        draw_rows(stage, shards, count, canvas);
}

const struct picture picture_slots = {.name = "slots", .draw = draw};
