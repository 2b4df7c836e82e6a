/* `view: chat-roles` shows which servers hold a chat's WebSockets, and which run its logic. */
#include "lab/pictures/box_chain.h"
#include "lab/pictures/shapes.h"

enum { CHAT_ROLE_COLUMNS = 26, CHAT_ROLE_BROKER_COLUMNS = 13 };

/* Servers that do the same job. */
struct chat_role {
    const struct part *servers[MAX_CHAT_SERVERS];
    int count;
};

static struct chat_role chat_roles_find_publishers(const struct look *snapshot)
{
    struct chat_role role = {0};
    for (uint32_t i = 0; i < snapshot->part_count && role.count < MAX_CHAT_SERVERS; i++) {
        const struct part *server = &snapshot->parts[i];
        if (server->kind == KIND_SERVER && !look_setting(snapshot, server, "websocket") &&
            look_setting(snapshot, server, "publish"))
            role.servers[role.count++] = server;
    }
    return role;
}

static const char *chat_roles_describe_server(struct frame_context *frame,
                                              const struct part *server)
{
    const struct look *snapshot = frame->looks[0];
    const char *state = shape_get_component_state(frame, server);
    if (state)
        return frame_context_print(frame, UI_BAD_BOLD("%s"), state);
    if (look_setting(snapshot, server, "websocket"))
        return PRINT("%s users", "%s명",
                     metric_text(frame, snapshot, server, "connections", STYLE_STRONG));
    return SAY(UI_GOOD("up"), UI_GOOD("정상"));
}

/* The box has a line for each server, and its wire fails only if they are all down. */
static struct ui_node chat_roles_make_node(struct frame_context *frame,
                                           const struct chat_role *role, const char *title,
                                           const char *job)
{
    struct ui_node node = {
        .wire = {WIRE_FAILING, .animation_step = frame->animation_tick},
        .box = {.title = title, .legend = job, .component = role->servers[0]->name},
        .columns = CHAT_ROLE_COLUMNS};

    for (int i = 0; i < role->count; i++) {
        const struct part *server = role->servers[i];
        const char *line = frame_context_print(frame, UI_TEXT("%s") " %s", server->name,
                                               chat_roles_describe_server(frame, server));
        node.box.lines[i] = node.box.short_lines[i] = line;
        if (frame_context_is_dead(frame, 0, server)) {
            node.box.border = STYLE_BAD;
            continue;
        }

        node.wire.state = WIRE_FLOWING;
        if (server->stopped_ns)
            node.box.lines[i] =
                PRINT("%s, " UI_WARN("restarted"), "%s, " UI_WARN("재시작됨"), line);
    }
    return node;
}

static bool chat_roles_draw_case(struct frame_context *frame, struct canvas *canvas)
{
    const struct look *snapshot = frame->looks[0];
    const struct chat_role publishers = chat_roles_find_publishers(snapshot);
    struct chat_role holders;
    holders.count = find_chat_servers(snapshot, holders.servers);
    if (!holders.count)
        return false;

    struct ui_node nodes[3];
    int count = 0;
    if (publishers.count) {
        nodes[count++] = chat_roles_make_node(
            frame, &holders, SAY("connection servers", "커넥션 서버"), SAY("WebSockets", "웹소켓"));
        nodes[count++] =
            chat_roles_make_node(frame, &publishers, SAY("message servers", "메시지 서버"),
                                 SAY("chat logic", "채팅 로직"));
    } else {
        nodes[count++] = chat_roles_make_node(frame, &holders, SAY("chat servers", "채팅 서버"),
                                              SAY("WebSockets + chat logic", "웹소켓 + 채팅 로직"));
        nodes[0].columns = CHAT_ROLE_COLUMNS + CHAT_ROLE_BROKER_COLUMNS;
    }

    const struct part *broker = find_chat_broker(snapshot, holders.servers[0]);
    if (broker)
        nodes[count++] = (struct ui_node){.wire = chain_wire(frame, 0, broker, true),
                                          .box = make_chat_broker_box(frame, 0, broker),
                                          .columns = CHAT_ROLE_BROKER_COLUMNS,
                                          .drop_order = 1};

    /* Side by side, a phone would cut the titles, which are the point of this picture. */
    if (canvas->columns < 2 * CHAT_ROLE_COLUMNS && publishers.count &&
        canvas->rows >= holders.count + publishers.count + 4) {
        const int rows = holders.count + 2;
        ui_box(canvas, (struct rect){0, 0, rows, canvas->columns}, &nodes[0].box);
        ui_box(canvas, (struct rect){rows, 0, publishers.count + 2, canvas->columns},
               &nodes[1].box);
        return true;
    }

    ui_chain(canvas, ui_whole(canvas), nodes, count);
    return true;
}

static void chat_roles_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    shape_draw_case(frame, side, canvas, chat_roles_draw_case);
}

static struct picture_heights chat_roles_measure(struct frame_context *frame, int columns)
{
    const struct part *servers[MAX_CHAT_SERVERS];
    const int rows = 2 + ui_max(find_chat_servers(frame->looks[0], servers),
                                chat_roles_find_publishers(frame->looks[0]).count);
    if (columns < 2 * CHAT_ROLE_COLUMNS)
        return (struct picture_heights){2 * rows, 2 * rows};
    return (struct picture_heights){rows + 2, rows};
}

const struct picture picture_chat_roles = {
    .name = "chat-roles", .draw = chat_roles_draw, .measure = chat_roles_measure};
