/* Helpers shared by the pictures of clients, servers and their connections. */
#include "lab/pictures/endpoints.h"

#include <string.h>

#include "lab/app/history/ladders.h"
#include "lab/session/guess.h"
#include "lab/tui/ui/chart.h"

bool endpoints_find(const struct look *snapshot, struct endpoints *endpoints)
{
    *endpoints = (struct endpoints){.snapshot = snapshot};
    for (uint32_t i = 0; i < snapshot->part_count; i++)
        if (part_is_user(&snapshot->parts[i]) && snapshot->parts[i].to)
            endpoints->client = &snapshot->parts[i];
    endpoints->server = endpoints->client ? look_part_id(snapshot, endpoints->client->to) : NULL;
    if (!endpoints->server)
        return false;
    endpoints->client_host = look_part_id(snapshot, endpoints->client->machine);
    endpoints->server_host = look_part_id(snapshot, endpoints->server->machine);
    return true;
}

bool endpoints_find_or_draw_map(struct frame_context *frame, unsigned side, struct canvas *canvas,
                                struct endpoints *endpoints)
{
    bool found = endpoints_find(frame->looks[side], endpoints);
    if (!found)
        picture_map.draw(frame, side, canvas);
    return found;
}

bool endpoints_are_busy(const struct endpoints *endpoints)
{
    return look_number(endpoints->snapshot, endpoints->client, "in_flight") > 0 ||
           look_number(endpoints->snapshot, endpoints->client, "throughput") > 0;
}

const struct ladder_side *endpoints_capture(const struct frame_context *frame, unsigned side)
{
    const struct ladders *ladders = ladders_of(frame->model);
    if (frame->recorded)
        return frame->capture && frame->capture->known ? frame->capture : NULL;
    bool known = ladders->sides && side < ladders->count && ladders->sides[side].known;
    return known ? &ladders->sides[side] : NULL;
}

struct ui_box endpoint_box(const struct frame_context *frame, unsigned side,
                           const struct part *component, const char *name, const char *title)
{
    const char *state = frame_context_state(frame, side, component);
    return (struct ui_box){.title = title,
                           .tag = frame->undecorated || !frame_context_shows_identifiers(frame)
                                      ? NULL
                                      : frame_context_machine(frame, side, component),
                           .name = name,
                           .component = component ? component->name : NULL,
                           .state = state,
                           .border = state ? STYLE_BAD : STYLE_TEXT};
}

void endpoints_draw_question(struct frame_context *frame, unsigned side, struct canvas *canvas,
                             const struct endpoints *endpoints, const char *unknown)
{
    struct ui_node nodes[] = {
        {.box = endpoint_box(frame, side, endpoints->client, "app", SAY("app", "앱")),
         .columns = 30},
        {.box = endpoint_box(frame, side, endpoints->server, "server", SAY("server", "서버")),
         .columns = 30,
         .drop_order = 1}};
    bool sending = endpoints_are_busy(endpoints);
    nodes[0].box.lines[0] = unknown;
    nodes[0].box.short_lines[0] = UI_HIDDEN;
    nodes[1].box.lines[0] = nodes[1].box.state ? NULL : SAY("listening", "리스닝 중");
    nodes[1].wire = (struct ui_wire){sending ? WIRE_FLOWING : WIRE_IDLE,
                                     .animation_step = frame->animation_tick, .above = "GET /"};
    ui_chain(canvas, ui_whole(canvas), nodes, 2);
}

void draw_labeled_row(struct canvas *canvas, int row, const char *label, const char *value)
{
    value = UI_FIT(canvas->columns, value);
    ui_text(canvas, row, 0, 0, STYLE_MUTED, UI_FIT(canvas->columns - ui_width(value) - 1, label));
    ui_right(canvas, row, canvas->columns, STYLE_MUTED, value);
}

void draw_limit_dots(struct frame_context *frame, struct canvas *canvas, const struct ui_node *node,
                     struct ui_dots dots)
{
    struct rect area = node->free_area;
    int rows = ui_min(area.rows, UI_MAX_DOT_ROWS), slots = rows * ((area.columns + 1) / 2);
    if (rows < 1 || slots < 1 || dots.capacity < 1)
        return;
    if (rows == 1) {
        ui_dots(canvas, area, &dots);
        return;
    }
    int64_t per_dot = (dots.capacity + slots - 1) / slots, sum = 0, drawn = 0;
    bool has_legend = dots.unit && !frame->undecorated;
    per_dot = has_legend ? ui_round_up(per_dot) : per_dot;
    if (!has_legend && per_dot > 1) { /* A dot need not be a round amount, so the grid is whole. */
        for (int i = 0; i < UI_DOT_GROUPS; i++)
            dots.groups[i].amount *= slots;
        per_dot = dots.capacity;
        dots.capacity *= slots;
    }
    for (int i = 0; i < UI_DOT_GROUPS; i++) {
        sum += dots.groups[i].amount;
        dots.groups[i].amount = (sum + per_dot - 1) / per_dot - drawn;
        drawn += dots.groups[i].amount;
    }
    dots.capacity = (dots.capacity + per_dot - 1) / per_dot;
    ui_dots(canvas, area, &dots);
    /* In a narrow box the state has the bottom border. */
    bool has_border =
        !node->box.state ||
        ui_width(node->box.title) + ui_width(node->box.state) + 9 <= node->area.columns;
    if (per_dot > 1 && has_border && has_legend)
        ui_right(canvas, node->area.row + node->area.rows - 1,
                 node->area.column + node->area.columns - 2, STYLE_MUTED,
                 UI_FIT(node->area.columns - 3,
                        frame_context_print(frame, " ● = %s%s ",
                                            frame_context_count(frame, per_dot), dots.unit)));
}

const char *styled_count(struct frame_context *frame, int64_t count, enum style style)
{
    return frame_context_print(frame, UI_STYLED("%s"),
                               UI_LETTER((count ? style : STYLE_STRONG) | STYLE_BOLD),
                               frame_context_count(frame, count));
}

const char *metric_text(struct frame_context *frame, const struct look *snapshot,
                        const struct part *component, const char *metric, enum style style)
{
    return metric_is_hidden(snapshot, component, metric)
               ? UI_HIDDEN
               : styled_count(frame, look_number(snapshot, component, metric), style);
}

const char *metric_amount(struct frame_context *frame, const struct look *snapshot,
                          const struct part *component, const char *metric, enum style style,
                          const char *en, const char *ko)
{
    return frame_context_amount(frame,
                                metric_is_hidden(snapshot, component, metric) ? STYLE_YOU : style,
                                look_number(snapshot, component, metric), en, ko);
}

int64_t question_time(const struct frame_context *frame, int64_t time_ns)
{
    int64_t scale;
    lesson_unit(frame->current.question, &scale);
    return time_ns / scale;
}

int find_chat_servers(const struct look *snapshot, const struct part *servers[MAX_CHAT_SERVERS])
{
    int count = 0;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *component = &snapshot->parts[i];
        if (component->kind != KIND_SERVER || !look_setting(snapshot, component, "websocket"))
            continue;
        if (count == MAX_CHAT_SERVERS)
            return 0;
        servers[count++] = component;
    }
    return count;
}

const struct part *find_chat_broker(const struct look *snapshot, const struct part *server)
{
    static const enum kind_id kinds[] = {KIND_KAFKA, KIND_RABBITMQ, KIND_STORE};
    const struct part *broker = NULL;
    for (size_t i = 0; !broker && i < sizeof kinds / sizeof *kinds; i++)
        broker = look_broker(snapshot, server, kinds[i]);
    return broker;
}

struct ui_box make_chat_broker_box(const struct frame_context *frame, unsigned side,
                                   const struct part *broker)
{
    struct ui_box box = endpoint_box(frame, side, broker, "broker", "Redis");
    box.lines[0] = "Pub/Sub";
    if (broker->kind == KIND_KAFKA) {
        box.title = "Kafka";
        box.lines[0] = SAY("topic", "토픽");
    } else if (broker->kind == KIND_RABBITMQ) {
        box.title = "RabbitMQ";
        box.lines[0] = SAY("queues", "큐");
    }

    if (frame->exploring)
        box.tag = NULL;
    return box;
}
