/*
 * Helpers shared by the pictures of Redis, and `view: copies`, which picks one of those pictures.
 */
#include "lab/pictures/redis/redis.h"

#include <string.h>

#include "lab/pictures/map/map.h"

enum { MIN_WIRE_COLUMNS = 3, MAX_WIRE_COLUMNS = 17 };

const char *redis_number(struct frame_context *frame, enum style style, int64_t number)
{
    return frame_context_print(frame, UI_STYLED("%s"), UI_LETTER(style | STYLE_BOLD),
                               frame_context_count(frame, number));
}

const char *redis_amount(struct frame_context *frame, enum style style, int64_t number)
{
    return LOCALIZED(frame, "%s %s", "%s%s", redis_number(frame, style, number),
                     word_counted(frame->model->language, frame->unit, number));
}

const char *redis_dot_unit(struct frame_context *frame)
{
    return LOCALIZED(frame, " %s", "%s", word_unit(frame->model->language, frame->unit));
}

const struct part *redis_first_master(const struct look *snapshot)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (part_keeps(component) && component->family == component->id)
            return component;
    return NULL;
}

bool redis_has_role(const struct look *snapshot, const struct part *server, const char *role)
{
    const struct figure *figure = look_figure_of(snapshot, server, "role");
    return server->up && figure && figure->known && !figure->hidden &&
           strcmp(figure->value.words, role) == 0;
}

bool redis_is_cluster_down(const struct look *snapshot, const struct part *server)
{
    const struct figure *state = look_figure_of(snapshot, server, "cluster_state");
    return server->up && look_setting(snapshot, server, "cluster-enabled") && state &&
           state->known && !state->hidden && state->value.number == 0;
}

/* Client buffers count as used memory and come and go, so the last percent is treated as full. */
bool redis_has_dataset_on_disk(const struct look *snapshot, const struct part *server)
{
    return look_setting(snapshot, server, "dataset") > 0 &&
           look_number(snapshot, look_part_id(snapshot, server->machine), "disk_used") > 0;
}

bool redis_is_out_of_memory(const struct look *snapshot, const struct part *server)
{
    int64_t max_bytes = (int64_t)look_setting(snapshot, server, "maxmemory");
    return !look_number(snapshot, server, "evicted_keys") && max_bytes > 0 &&
           look_number(snapshot, server, "used_memory") >= max_bytes / 100 * 99;
}

struct ui_wire redis_request_wire(struct frame_context *frame, unsigned side,
                                  const struct part *client, const struct part *server)
{
    struct ui_wire wire = {.animation_step = frame->animation_tick};
    if (!client || !frame_context_client_is_active(frame, side, client))
        return wire;
    /* A running host refuses connections to a dead process, but a dead host sends no reply. */
    const struct part *host = look_part_id(frame->looks[side], server->machine);
    if (!server->up && host && host->up)
        wire.state = WIRE_FAILING;
    else if (!frame_context_is_dead(frame, side, server) &&
             frame_context_client_is_served(frame, side, client))
        wire.state = WIRE_FLOWING;
    else
        wire.state =
            look_number(frame->looks[side], client, "in_flight") > 1 ? WIRE_WAITING : WIRE_FAILING;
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

static void draw_copies(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[side];
    const struct picture *picture = &picture_map;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component->kind == KIND_SENTINEL)
            picture = &picture_sentinels;
        else if (component->kind == KIND_STORE &&
                 look_setting(snapshot, component, "cluster-enabled"))
            picture = &picture_slots;
    picture->draw(frame, side, canvas);
}

const struct picture picture_copies = {.name = "copies", .draw = draw_copies};
