/*
 * Builds the boxes, wires and counters that the pictures of queues, monitors and databases share.
 */
#include "lab/app/pictures/box_chain.h"

#include <string.h>

#include "lab/course/lesson/lesson.h"
#include "lab/session/snapshot/metric_history.h"

const struct part *chain_first(const struct look *look, enum kind_id kind)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        if (look->parts[i].kind == kind)
            return &look->parts[i];
    return NULL;
}

const struct part *chain_find_api(const struct look *look, const struct part *server)
{
    for (uint32_t i = 0; i < look->call_count; i++) {
        const struct part *to = look_part_id(look, look->calls[i].to);
        if (look->calls[i].from == server->id && to && to->kind == KIND_SERVER)
            return to;
    }
    return NULL;
}

int64_t chain_rate(const struct look *look, const struct part *part, const char *metric)
{
    struct track track;
    if (track_named(look, part, metric, &track))
        return track.known ? track.now : 0;
    for (uint32_t i = 0; i < look->chart_count; i++)
        if (track_watched(look, i, &track) == part &&
            strcmp(strchr(look->charts[i].name, '.') + 1, metric) == 0)
            return track.known ? track.now : 0;
    return -1;
}

int64_t chain_offered(const struct look *look, const struct part *client)
{
    int64_t due = look_number(look, client, "due");
    return due ? due : look->status.offered;
}

int64_t chain_capacity(int64_t min, int64_t amount)
{
    int64_t capacity = min > 0 ? min : 1;
    while (capacity < amount)
        capacity *= 2;
    return capacity;
}

struct ui_node chain_node(const struct frame_context *frame, unsigned side, const struct part *part,
                          const char *name, const char *title, int columns)
{
    const char *state = frame_context_state(frame, side, part);
    return (struct ui_node){.box = {.title = title,
                                    .state = state,
                                    .border = state ? STYLE_BAD : STYLE_TEXT,
                                    .name = name,
                                    .component = part ? part->name : NULL},
                            .columns = columns};
}

struct ui_wire chain_wire(const struct frame_context *frame, unsigned side, const struct part *to,
                          bool flowing)
{
    enum ui_wire_state state = frame_context_is_dead(frame, side, to)      ? WIRE_FAILING
                               : flowing && frame->looks[side]->now_ns > 0 ? WIRE_FLOWING
                                                                           : WIRE_STILL;
    return (struct ui_wire){.state = state, .beat = frame->beat};
}

struct ui_wire chain_client_wire(const struct frame_context *frame, unsigned side)
{
    const struct look *look = frame->looks[side];
    const struct part *client = frame_context_user(frame, side);
    struct ui_wire wire = chain_wire(frame, side, look_part_id(look, client->to),
                                     frame_context_client_is_active(frame, side, client));
    if (wire.state == WIRE_FLOWING && !frame_context_client_is_served(frame, side, client))
        wire.state = look_number(look, client, "in_flight") ? WIRE_WAITING : WIRE_FAILING;
    return wire;
}

struct ui_node chain_client(struct frame_context *frame, unsigned side, const char *title)
{
    const struct look *look = frame->looks[side];
    const struct part *client = frame_context_user(frame, side);
    int64_t acked = look_number(look, client, "acked"),
            failed = look_number(look, client, "failed");
    struct ui_node node = {.box = {.title = title, .name = "client", .component = client->name},
                           .columns = 25};
    if (frame->open) { /* The answer could often be copied from a total. */
        node.box.lines[0] = frame_context_amount(
            frame, look->status.hidden[STATUS_THROUGHPUT] ? STYLE_YOU : STYLE_STRONG,
            look->status.values[STATUS_THROUGHPUT], "%s OK/s", "초당 성공 %s건");
        return node;
    }
    node.box.lines[0] =
        frame_context_amount(frame, STYLE_STRONG, acked, "%s acknowledged", "%s건 성공");
    node.box.short_lines[0] = frame_context_amount(frame, STYLE_STRONG, acked, "%s OK", "%s건");
    if (failed && !look->status.hidden[STATUS_FAILURES])
        node.box.legend = frame_context_amount(frame, STYLE_BAD, failed, "%s failed", "%s건 실패");
    else if (!look->status.hidden[STATUS_THROUGHPUT] && !frame->bare)
        node.box.legend = frame_context_print(
            frame, "%s/s", frame_context_count(frame, look->status.values[STATUS_THROUGHPUT]));
    return node;
}

void chain_use_meter(struct ui_box *box)
{
    if (!box->dots.capacity)
        return;
    box->meter = (struct ui_meter){.total = box->dots.capacity};
    for (int i = 0; i < UI_DOT_GROUPS; i++) {
        box->meter.used += box->dots.groups[i].amount;
        if (box->dots.groups[i].amount)
            box->meter.style = box->dots.groups[i].style;
    }
    box->dots.capacity = 0;
}

struct ui_meter chain_cpu(struct frame_context *frame, unsigned side, const struct part *part,
                          bool hidden)
{
    const struct look *look = frame->looks[side];
    int64_t cpu = look->now_ns ? look_number(look, look_part_id(look, part->machine), "cpu") : 0;
    int percent = (int)((cpu + (int64_t)PERCENT_ONE / 2) / (int64_t)PERCENT_ONE);
    return (struct ui_meter){.label = "CPU",
                             .value = frame_context_print(frame, "%d%%", percent),
                             .used = hidden ? 0 : percent,
                             .total = 100,
                             .value_columns = 4,
                             .hidden = hidden};
}

bool chain_count_since(struct frame_context *frame, unsigned side, struct tally *tally)
{
    if (!frame->now.question || frame->now.question->metric.form != METRIC_SINCE)
        return false;
    const char *answer = frame->now.question->answer;
    const struct metric_name *metric = &frame->now.question->metric;
    struct value now, since, value;
    int64_t scale;
    if (metric->variants[0]) /* Each case counts the metric in its own variant. */
        answer = frame_context_print(
            frame, "%s:%s", session_variant(frame->model->session, frame->variants[side])->name,
            metric->path);
    bool marked = frame_context_figure(frame, "world.time", &now) &&
                  frame_context_figure(frame, "world.time.since", &since) &&
                  since.number != now.number && frame_context_figure(frame, answer, &value);
    lesson_unit(frame->now.question, &scale);
    int64_t number = marked ? value.number / scale : 0;
    *tally = (struct tally){.known = true,
                            .number = number,
                            .words = "",
                            .style = number > 1 ? STYLE_WARN : STYLE_FLOW};
    return true;
}

struct tally chain_count_loss(const struct frame_context *frame, bool after_fault, int64_t at_risk,
                              int64_t lost)
{
    if (after_fault)
        return (struct tally){.known = true,
                              .number = lost,
                              .words = chain_tr(frame, "orders lost", "건 유실"),
                              .style = lost ? STYLE_BAD : STYLE_GOOD};
    return (struct tally){.known = true,
                          .number = at_risk,
                          .words = chain_tr(frame, "orders at risk", "건 유실 위험"),
                          .style = at_risk ? STYLE_WARN : STYLE_FLOW,
                          .provisional = true};
}

const char *chain_database_name(const struct part *database)
{
    const char *kind = catalog[database->kind]->name;
    return strcmp(kind, "mysql") == 0     ? "MySQL"
           : strcmp(kind, "mariadb") == 0 ? "MariaDB"
                                          : "PostgreSQL";
}
