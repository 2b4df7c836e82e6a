/* `view: people` shows how a load balancer has spread long-lived connections over its servers. */
#include "lab/pictures/endpoints.h"

#define MIN_SERVER_COLUMNS 19 /* A box and the gap after it. */
#define OVERLOAD_PERCENT   55

/* A server is overloaded if it has clearly more than half of the users. */
static enum style get_load_style(const struct endpoints *endpoints, const struct part *server)
{
    const int64_t users =
        (int64_t)look_setting(endpoints->snapshot, endpoints->client, "connections");
    return 100 * look_number(endpoints->snapshot, server, "connections") > OVERLOAD_PERCENT * users
               ? STYLE_WARN
               : STYLE_FLOW;
}

static struct ui_node server_node(struct frame_context *frame, unsigned side,
                                  const struct endpoints *endpoints, const struct part *server)
{
    const struct look *snapshot = endpoints->snapshot;
    const bool is_overloaded = get_load_style(endpoints, server) == STYLE_WARN;
    const char *count = metric_text(frame, snapshot, server, "connections",
                                    is_overloaded ? STYLE_WARN : STYLE_STRONG);
    struct ui_node node = {
        .box = endpoint_box(frame, side, server, NULL, PRINT("server %s", "서버 %s", server->name)),
        .columns = 33};
    bool connecting =
        look_number(snapshot, endpoints->client, "connecting") > 0 ||
        snapshot->crowd.started_count < look_setting(snapshot, endpoints->client, "connections");
    node.box.lines[0] = PRINT("%s users", "%s명", count);
    node.extra_rows = metric_is_hidden(snapshot, server, "connections") ? 0 : 3;
    node.wire = (struct ui_wire){node.box.state ? WIRE_FAILING
                                 : connecting   ? WIRE_FLOWING
                                                : WIRE_IDLE,
                                 .animation_step = frame->animation_tick};
    return node;
}

static void draw_users(struct frame_context *frame, struct canvas *canvas,
                       const struct endpoints *endpoints, const struct part *server,
                       const struct ui_node *node)
{
    if (node->extra_rows)
        draw_limit_dots(frame, canvas, node,
                        (struct ui_dots){{{look_number(endpoints->snapshot, server, "connections"),
                                           get_load_style(endpoints, server)}},
                                         (int64_t)look_setting(endpoints->snapshot,
                                                               endpoints->client, "connections"),
                                         SAY(" users", "명"),
                                         true});
}

/* The load balancer cannot be drawn between more than two servers, so it is left out. */
static void servers_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                         const struct endpoints *endpoints, const struct part **servers, int count)
{
    struct ui_node nodes[MAX_CHAT_SERVERS];
    for (int i = 0; i < count; i++) {
        nodes[i] = server_node(frame, side, endpoints, servers[i]);
        nodes[i].wire.state = WIRE_NONE;
    }
    ui_chain(canvas, ui_whole(canvas), nodes, count);
    for (int i = 0; i < count; i++)
        draw_users(frame, canvas, endpoints, servers[i], &nodes[i]);
}

/* The load balancer is drawn between two servers, so that each has a wire of its own. */
static void draw_connection_spread(struct frame_context *frame, unsigned side,
                                   struct canvas *canvas)
{
    const struct part *servers[MAX_CHAT_SERVERS];
    struct endpoints endpoints;
    int count = find_chat_servers(frame->looks[side], servers);
    if (count < 2 || (count > 2 && canvas->columns < count * MIN_SERVER_COLUMNS) ||
        !endpoints_find(frame->looks[side], &endpoints) ||
        endpoints.server->kind != KIND_BALANCER) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    if (count > 2) {
        servers_draw(frame, side, canvas, &endpoints, servers, count);
        return;
    }
    struct ui_node nodes[] = {server_node(frame, side, &endpoints, servers[0]),
                              {.box = endpoint_box(frame, side, endpoints.server, "balancer",
                                                   SAY("load balancer", "로드 밸런서")),
                               .columns = 24},
                              server_node(frame, side, &endpoints, servers[1])};
    /* Users notice a closed connection later than their server does, so the offline count is
     * computed as the remainder. */
    int64_t offline = endpoints.snapshot->crowd.started_count -
                      look_number(endpoints.snapshot, servers[0], "connections") -
                      look_number(endpoints.snapshot, servers[1], "connections");
    bool hidden = metric_is_hidden(endpoints.snapshot, servers[0], "connections") ||
                  metric_is_hidden(endpoints.snapshot, servers[1], "connections");
    enum style style = hidden ? STYLE_YOU : STYLE_WARN;
    nodes[1].box.lines[0] =
        frame_context_amount(frame, style, offline, "%s users offline", "미접속 %s명");
    nodes[1].box.short_lines[0] =
        frame_context_amount(frame, style, offline, "%s offline", "미접속 %s명");
    nodes[1].wire = nodes[0].wire;
    nodes[1].wire.leftward = true;
    int last = canvas->columns < 52 ? 1 : 2;
    if (last == 1) {
        nodes[1] = nodes[2];
        nodes[1].wire.state = WIRE_NONE;
    }
    if (canvas->columns >= ENDPOINTS_MIN_COLUMNS)
        ui_chain(canvas, ui_whole(canvas), nodes, last + 1);
    for (int i = 0; i < 2; i++) {
        const struct ui_node *node = &nodes[i * last];
        if (canvas->columns < ENDPOINTS_MIN_COLUMNS)
            draw_labeled_row(canvas, i, servers[i]->name, node->box.lines[0]);
        else
            draw_users(frame, canvas, &endpoints, servers[i], node);
    }
}

const struct picture picture_people = {.name = "people", .draw = draw_connection_spread};
