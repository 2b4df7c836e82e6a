/*
 * Helpers shared by the pictures of Redis, and `view: copies`, which picks one of those pictures.
 */
#include "lab/app/pictures/redis.h"

#include <string.h>

#include "lab/app/pictures/map.h"

enum { MIN_WIRE_COLUMNS = 3, MAX_WIRE_COLUMNS = 17 };

const char *redis_number(struct stage *stage, enum style style, int64_t number)
{
    return stage_print(stage, UI_STYLED("%s"), UI_LETTER(style | STYLE_BOLD),
                       stage_count(stage, number));
}

const char *redis_amount(struct stage *stage, enum style style, int64_t number)
{
    return LOCALIZED(stage, "%s %s", "%s%s", redis_number(stage, style, number),
                     word_counted(stage->model->language, stage->unit, number));
}

const char *redis_dot_unit(struct stage *stage)
{
    return LOCALIZED(stage, " %s", "%s", word_unit(stage->model->language, stage->unit));
}

const struct part *redis_first_master(const struct look *look)
{
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part_keeps(part) && part->family == part->id)
            return part;
    return NULL;
}

bool redis_has_role(const struct look *look, const struct part *server, const char *role)
{
    const struct figure *figure = look_figure_of(look, server, "role");
    return server->up && figure && figure->known && !figure->hidden &&
           strcmp(figure->value.words, role) == 0;
}

bool redis_is_cluster_down(const struct look *look, const struct part *server)
{
    const struct figure *state = look_figure_of(look, server, "cluster_state");
    return server->up && look_setting(look, server, "cluster-enabled") && state && state->known &&
           !state->hidden && state->value.number == 0;
}

/* Client buffers count as used memory and come and go, so the last percent is treated as full. */
bool redis_is_out_of_memory(const struct look *look, const struct part *server)
{
    int64_t max_bytes = (int64_t)look_setting(look, server, "maxmemory");
    return !look_number(look, server, "evicted_keys") && max_bytes > 0 &&
           look_number(look, server, "used_memory") >= max_bytes / 100 * 99;
}

static const char *client_number(struct stage *stage, const struct look *look,
                                 const struct part *client, const char *metric, enum style style)
{
    const struct figure *figure = look_figure_of(look, client, metric);
    if (figure && figure->hidden)
        return UI_HIDDEN;
    return stage_print(stage, UI_STYLED("%s"), UI_LETTER(style),
                       stage_count(stage, look_number(look, client, metric)));
}

/* The rate, or the failures while no request succeeds. */
static const char *client_note(struct stage *stage, unsigned side, const struct part *client)
{
    const struct look *look = stage->looks[side];
    int64_t failed = look_number(look, client, "failed");
    bool idle = failed == 0 && !stage_client_is_active(stage, side, client);
    if (idle || stage_client_is_served(stage, side, client))
        return LOCALIZED(stage, "%s OK/s", "초당 성공 %s건",
                         client_number(stage, look, client, "throughput", STYLE_MUTED));
    if (failed == 0) /* The last second's rate still counts the replies from before the fault. */
        return tr(stage->model->language, UI_WARN("no response"), UI_WARN("응답 없음"));
    const char *number = client_number(stage, look, client, "failed", STYLE_BAD);
    return failed == look_number(look, client, "timed_out")
               ? LOCALIZED(stage, "%s timed out", "타임아웃 %s건", number)
               : LOCALIZED(stage, "%s failed", "실패 %s건", number);
}

struct ui_node redis_client_node(struct stage *stage, unsigned side, const struct part *client,
                                 const struct canvas *canvas)
{
    struct ui_node node = {.columns = canvas->columns >= 100 ? 26 : 23, .drop_order = UI_MAX_NODES};
    if (!client)
        return node;
    const char *acked = client_number(stage, stage->looks[side], client, "acked", STYLE_STRONG);
    node.box = (struct ui_box){
        .title = strcmp(client->name, "orders") == 0
                     ? tr(stage->model->language, "order app", "주문 앱")
                     : client->name,
        .name = "client",
        .component = client->name,
        .tag = canvas->columns >= 100 && !stage->bare ? stage_machine(stage, side, client) : NULL,
        .lines = {LOCALIZED(stage, "%s acknowledged", "성공 응답 %s건", acked)}};
    int64_t failed = look_number(stage->looks[side], client, "failed");
    if (stage->open) /* The answer could often be copied from a total. */
        node.box.lines[0] =
            LOCALIZED(stage, "%s OK/s", "초당 성공 %s건",
                      client_number(stage, stage->looks[side], client, "throughput", STYLE_STRONG));
    else if (stage->bare) /* Fix compares the failures, whether or not they have ended. */
        node.box.lines[1] =
            failed ? stage_amount(stage, STYLE_BAD, failed, "%s failed", "실패 %s건") : NULL;
    else
        *(canvas->rows > 4 ? &node.box.legend : &node.box.lines[1]) =
            client_note(stage, side, client);
    return node;
}

struct ui_wire redis_request_wire(struct stage *stage, unsigned side, const struct part *client,
                                  const struct part *server)
{
    struct ui_wire wire = {.beat = stage->beat};
    if (!client || !stage_client_is_active(stage, side, client))
        return wire;
    /* A running host refuses connections to a dead process, but a dead host sends no reply. */
    const struct part *host = look_part_id(stage->looks[side], server->machine);
    if (!server->up && host && host->up)
        wire.state = WIRE_FAILING;
    else if (!stage_is_dead(stage, side, server) && stage_client_is_served(stage, side, client))
        wire.state = WIRE_FLOWING;
    else
        wire.state =
            look_number(stage->looks[side], client, "in_flight") > 1 ? WIRE_WAITING : WIRE_FAILING;
    return wire;
}

void redis_draw_row(struct canvas *canvas, struct ui_node *nodes, int count)
{
    int spare = canvas->columns;
    for (int i = 0; i < count; i++)
        spare -= nodes[i].columns;
    int wire = count > 1 ? ui_min(spare / (count - 1), MAX_WIRE_COLUMNS) : MIN_WIRE_COLUMNS;
    if (wire < MIN_WIRE_COLUMNS || spare < 0) {
        ui_chain(canvas, ui_whole(canvas), nodes, count);
        return;
    }
    int column = (spare - wire * (count - 1)) / 2;
    for (int i = 0; i < count; i++) {
        if (i > 0)
            ui_wire(canvas, (canvas->rows - 1) / 2, column - wire, wire, &nodes[i].wire);
        ui_chain(canvas, (struct rect){0, column, canvas->rows, nodes[i].columns}, &nodes[i], 1);
        column += nodes[i].columns + wire;
    }
}

static void draw_copies(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct look *look = stage->looks[side];
    const struct picture *picture = &picture_map;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part->kind == KIND_SENTINEL)
            picture = &picture_sentinels;
        else if (part->kind == KIND_STORE && look_setting(look, part, "cluster-enabled"))
            picture = &picture_slots;
    picture->draw(stage, side, canvas);
}

const struct picture picture_copies = {.name = "copies", .draw = draw_copies};
