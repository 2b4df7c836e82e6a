/* `view: people`: how a load balancer has spread long-lived connections over its servers. */
#include "lab/app/pictures/endpoints.h"

static struct ui_node server_node(struct stage *stage, unsigned side, const struct endpoints *ends,
                                  const struct part *server)
{
    const struct look *look = ends->look;
    const char *count = metric_text(stage, look, server, "connections", STYLE_STRONG);
    struct ui_node node = {
        .box = endpoint_box(stage, side, server, PRINT("server %s", "서버 %s", server->name)),
        .columns = 33};
    bool connecting = look_number(look, ends->client, "connecting") > 0 ||
                      look->crowd.came < look_setting(look, ends->client, "connections");
    node.box.lines[0] = PRINT("%s users", "%s명", count);
    if (!metric_is_hidden(look, server, "connections"))
        node.box.dots = (struct ui_dots){{{look_number(look, server, "connections"), STYLE_FLOW}},
                                         (int64_t)look_setting(look, ends->client, "connections"),
                                         SAY(" users", "명")};
    node.wire = (struct ui_wire){node.box.state ? WIRE_FAILING
                                 : connecting   ? WIRE_FLOWING
                                                : WIRE_STILL,
                                 .beat = stage->beat};
    return node;
}

/* The load balancer stands between two servers, so that each has a wire of its own. */
static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *servers[MAX_CHAT_SERVERS];
    struct endpoints ends;
    if (chat_servers_find(stage->looks[side], servers) != 2 ||
        !endpoints_find(stage->looks[side], &ends) || ends.server->kind != KIND_BALANCER) {
        picture_map.draw(stage, side, canvas);
        return;
    }
    struct ui_node nodes[] = {
        server_node(stage, side, &ends, servers[0]),
        {.box = endpoint_box(stage, side, ends.server, SAY("load balancer", "로드 밸런서")),
         .columns = 24},
        server_node(stage, side, &ends, servers[1])};
    const char *count = metric_text(stage, ends.look, ends.client, "connecting", STYLE_WARN);
    nodes[1].box.lines[0] = PRINT("%s connecting", "접속 시도 %s명", count);
    nodes[1].wire = nodes[0].wire;
    nodes[1].wire.leftward = true;
    if (canvas->columns < 52) {
        nodes[1] = nodes[2];
        nodes[1].wire.state = WIRE_NONE;
    }
    if (canvas->columns >= ENDPOINTS_MIN_COLUMNS)
        ui_chain(canvas, ui_whole(canvas), nodes, canvas->columns < 52 ? 2 : 3);
    for (int i = 0; i < 2 && canvas->columns < ENDPOINTS_MIN_COLUMNS; i++)
        labelled_row_draw(canvas, i, servers[i]->name, nodes[i].box.lines[0]);
}

const struct picture picture_people = {.name = "people", .draw = draw};
