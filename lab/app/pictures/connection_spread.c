/* `view: people` shows how a load balancer has spread long-lived connections over its servers. */
#include "lab/app/pictures/endpoints.h"

#define MIN_SERVER_COLUMNS 19 /* A box and the gap after it. */
#define OVERLOAD_PERCENT   55

/* A server is overloaded if it has clearly more than half of the users. */
static enum style get_load_style(const struct endpoints *ends, const struct part *server)
{
    const int64_t users = (int64_t)look_setting(ends->look, ends->client, "connections");
    return 100 * look_number(ends->look, server, "connections") > OVERLOAD_PERCENT * users
               ? STYLE_WARN
               : STYLE_FLOW;
}

static struct ui_node server_node(struct frame_context *stage, unsigned side,
                                  const struct endpoints *ends, const struct part *server)
{
    const struct look *look = ends->look;
    const bool is_overloaded = get_load_style(ends, server) == STYLE_WARN;
    const char *count =
        metric_text(stage, look, server, "connections", is_overloaded ? STYLE_WARN : STYLE_STRONG);
    struct ui_node node = {
        .box = endpoint_box(stage, side, server, NULL, PRINT("server %s", "서버 %s", server->name)),
        .columns = 33};
    bool connecting = look_number(look, ends->client, "connecting") > 0 ||
                      look->crowd.came < look_setting(look, ends->client, "connections");
    node.box.lines[0] = PRINT("%s users", "%s명", count);
    node.extra_rows = metric_is_hidden(look, server, "connections") ? 0 : 3;
    node.wire = (struct ui_wire){node.box.state ? WIRE_FAILING
                                 : connecting   ? WIRE_FLOWING
                                                : WIRE_STILL,
                                 .beat = stage->beat};
    return node;
}

static void users_draw(struct frame_context *stage, struct canvas *canvas,
                       const struct endpoints *ends, const struct part *server,
                       const struct ui_node *node)
{
    if (node->extra_rows)
        limit_dots_draw(
            stage, canvas, node,
            (struct ui_dots){
                {{look_number(ends->look, server, "connections"), get_load_style(ends, server)}},
                (int64_t)look_setting(ends->look, ends->client, "connections"),
                SAY(" users", "명"),
                true});
}

/* The load balancer cannot be drawn between more than two servers, so it is left out. */
static void servers_draw(struct frame_context *stage, unsigned side, struct canvas *canvas,
                         const struct endpoints *ends, const struct part **servers, int count)
{
    struct ui_node nodes[MAX_CHAT_SERVERS];
    for (int i = 0; i < count; i++) {
        nodes[i] = server_node(stage, side, ends, servers[i]);
        nodes[i].wire.state = WIRE_NONE;
    }
    ui_chain(canvas, ui_whole(canvas), nodes, count);
    for (int i = 0; i < count; i++)
        users_draw(stage, canvas, ends, servers[i], &nodes[i]);
}

/* The load balancer is drawn between two servers, so that each has a wire of its own. */
static void draw(struct frame_context *stage, unsigned side, struct canvas *canvas)
{
    const struct part *servers[MAX_CHAT_SERVERS];
    struct endpoints ends;
    int count = chat_servers_find(stage->looks[side], servers);
    if (count < 2 || (count > 2 && canvas->columns < count * MIN_SERVER_COLUMNS) ||
        !endpoints_find(stage->looks[side], &ends) || ends.server->kind != KIND_BALANCER) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    if (count > 2) {
        servers_draw(stage, side, canvas, &ends, servers, count);
        return;
    }
    struct ui_node nodes[] = {server_node(stage, side, &ends, servers[0]),
                              {.box = endpoint_box(stage, side, ends.server, "balancer",
                                                   SAY("load balancer", "로드 밸런서")),
                               .columns = 24},
                              server_node(stage, side, &ends, servers[1])};
    /* Users notice a closed connection later than their server does, so the offline count is
     * computed as the remainder. */
    int64_t rest = ends.look->crowd.came - look_number(ends.look, servers[0], "connections") -
                   look_number(ends.look, servers[1], "connections");
    bool hidden = metric_is_hidden(ends.look, servers[0], "connections") ||
                  metric_is_hidden(ends.look, servers[1], "connections");
    enum style style = hidden ? STYLE_YOU : STYLE_WARN;
    nodes[1].box.lines[0] =
        frame_context_amount(stage, style, rest, "%s users offline", "미접속 %s명");
    nodes[1].box.short_lines[0] =
        frame_context_amount(stage, style, rest, "%s offline", "미접속 %s명");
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
            labelled_row_draw(canvas, i, servers[i]->name, node->box.lines[0]);
        else
            users_draw(stage, canvas, &ends, servers[i], node);
    }
}

const struct picture picture_people = {.name = "people", .draw = draw};
