/* Helpers shared by the pictures of clients, servers and their connections. */
#include "lab/app/pictures/endpoints.h"

#include <string.h>

#include "lab/app/history/ladders.h"
#include "lab/course/lesson/lesson.h"
#include "lab/tui/ui/chart.h"

bool endpoints_find(const struct look *look, struct endpoints *ends)
{
    *ends = (struct endpoints){.look = look};
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_is_user(&look->parts[i]) && look->parts[i].to)
            ends->client = &look->parts[i];
    ends->server = ends->client ? look_part_id(look, ends->client->to) : NULL;
    if (!ends->server)
        return false;
    ends->client_host = look_part_id(look, ends->client->machine);
    ends->server_host = look_part_id(look, ends->server->machine);
    return true;
}

bool endpoints_or_default(struct frame_context *stage, unsigned side, struct canvas *canvas,
                          struct endpoints *ends)
{
    bool found = endpoints_find(stage->looks[side], ends);
    if (!found)
        picture_map.draw(stage, side, canvas);
    return found;
}

bool endpoints_are_busy(const struct endpoints *ends)
{
    return look_number(ends->look, ends->client, "in_flight") > 0 ||
           look_number(ends->look, ends->client, "throughput") > 0;
}

const struct ladder_side *endpoints_capture(const struct frame_context *stage, unsigned side)
{
    const struct ladders *ladders = ladders_of(stage->model);
    if (stage->recorded)
        return stage->capture && stage->capture->known ? stage->capture : NULL;
    bool known = ladders->sides && side < ladders->count && ladders->sides[side].known;
    return known ? &ladders->sides[side] : NULL;
}

struct ui_box endpoint_box(const struct frame_context *stage, unsigned side,
                           const struct part *part, const char *name, const char *title)
{
    const char *state = frame_context_state(stage, side, part);
    return (struct ui_box){.title = title,
                           .tag = stage->bare ? NULL : frame_context_machine(stage, side, part),
                           .name = name,
                           .component = part ? part->name : NULL,
                           .state = state,
                           .border = state ? STYLE_BAD : STYLE_TEXT};
}

void endpoints_draw_question(struct frame_context *stage, unsigned side, struct canvas *canvas,
                             const struct endpoints *ends, const char *unknown)
{
    struct ui_node nodes[] = {
        {.box = endpoint_box(stage, side, ends->client, "app", SAY("app", "앱")), .columns = 30},
        {.box = endpoint_box(stage, side, ends->server, "server", SAY("server", "서버")),
         .columns = 30,
         .drop_order = 1}};
    bool sending = endpoints_are_busy(ends);
    nodes[0].box.lines[0] = unknown;
    nodes[0].box.short_lines[0] = UI_HIDDEN;
    nodes[1].box.lines[0] = nodes[1].box.state ? NULL : SAY("listening", "리스닝 중");
    nodes[1].wire = (struct ui_wire){sending ? WIRE_FLOWING : WIRE_STILL, .beat = stage->beat,
                                     .above = "GET /"};
    ui_chain(canvas, ui_whole(canvas), nodes, 2);
}

void labelled_row_draw(struct canvas *canvas, int row, const char *label, const char *value)
{
    value = UI_FIT(canvas->columns, value);
    ui_text(canvas, row, 0, 0, STYLE_MUTED, UI_FIT(canvas->columns - ui_width(value) - 1, label));
    ui_right(canvas, row, canvas->columns, STYLE_MUTED, value);
}

void limit_dots_draw(struct frame_context *stage, struct canvas *canvas, const struct ui_node *node,
                     struct ui_dots dots)
{
    struct rect area = node->free;
    int rows = ui_min(area.rows, UI_MAX_DOT_ROWS), slots = rows * ((area.columns + 1) / 2);
    if (rows < 1 || slots < 1 || dots.capacity < 1)
        return;
    if (rows == 1) {
        ui_dots(canvas, area, &dots);
        return;
    }
    int64_t per_dot = (dots.capacity + slots - 1) / slots, sum = 0, drawn = 0;
    bool has_legend = dots.unit && !stage->bare;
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
                        frame_context_print(stage, " ● = %s%s ",
                                            frame_context_count(stage, per_dot), dots.unit)));
}

const char *styled_count(struct frame_context *stage, int64_t count, enum style style)
{
    return frame_context_print(stage, UI_STYLED("%s"),
                               UI_LETTER((count ? style : STYLE_STRONG) | STYLE_BOLD),
                               frame_context_count(stage, count));
}

const char *metric_text(struct frame_context *stage, const struct look *look,
                        const struct part *part, const char *metric, enum style style)
{
    return metric_is_hidden(look, part, metric)
               ? UI_HIDDEN
               : styled_count(stage, look_number(look, part, metric), style);
}

const char *metric_amount(struct frame_context *stage, const struct look *look,
                          const struct part *part, const char *metric, enum style style,
                          const char *en, const char *ko)
{
    return frame_context_amount(stage, metric_is_hidden(look, part, metric) ? STYLE_YOU : style,
                                look_number(look, part, metric), en, ko);
}

int64_t question_time(const struct frame_context *stage, int64_t time_ns)
{
    int64_t scale;
    lesson_unit(stage->now.question, &scale);
    return time_ns / scale;
}

int chat_servers_find(const struct look *look, const struct part *servers[MAX_CHAT_SERVERS])
{
    int count = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (part->kind != KIND_SERVER || !look_setting(look, part, "websocket"))
            continue;
        if (count == MAX_CHAT_SERVERS)
            return 0;
        servers[count++] = part;
    }
    return count;
}
