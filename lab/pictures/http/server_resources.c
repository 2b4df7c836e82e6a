/*
 * `view: walls` and `view: server` show a server's users, its queue, and a meter for each resource.
 */
#include "lab/pictures/endpoints.h"
#include "lab/session/guess.h"

static const struct server_resource {
    enum server_wall limit_kind;
    const char *metric;           /* A question that hides this metric hides the resource. */
    bool is_host_metric, is_rare; /* A rare one is shown only when it is nearly used up. */
    struct words label;
    int priority[2]; /* Without and with requests.  It is fixed, so compared servers match. */
} resources[WALLS] = {
    {WALL_CONNECTIONS, "connections", false, false, {{"connections", "커넥션"}}, {4, 1}},
    {WALL_HEAP, "heap_live", false, false, {{"heap", "힙"}}, {3, 2}},
    {WALL_GC, "gc_share", false, false, {{"GC", "GC"}}, {1, 0}},
    {WALL_CPU, "cpu", true, false, {{"CPU", "CPU"}}, {2, 3}},
    {WALL_THREADS, "threads_busy", false, false, {{"threads", "스레드"}}, {0, 4}},
    {WALL_FILES, "connections", false, true, {{"open files", "열린 파일"}}, {0, 0}},
    {WALL_RAM, "ram_used", true, true, {{"RAM", "RAM"}}, {2, 0}},
};

struct system {
    const struct look *snapshot;
    const struct part *users, *server;
    bool has_requests; /* Otherwise the users only hold their connections. */
};

/* Whether the question's command will make the users send messages. */
static bool will_send(const struct frame_context *frame)
{
    const struct command *command =
        frame->current.question ? &frame->current.question->fault : NULL;
    for (unsigned i = 0; command && i < command->count; i++)
        if (strncmp(command_word(command, i), "send=", strlen("send=")) == 0)
            return true;
    return false;
}

static bool find_system(const struct frame_context *frame, unsigned side, struct system *system)
{
    const struct look *snapshot = frame->looks[side];
    const struct part *users = snapshot->crowd.client
                                   ? look_part_id(snapshot, snapshot->crowd.client)
                                   : look_user(snapshot);
    const struct part *server =
        snapshot->walls.server ? look_part_id(snapshot, snapshot->walls.server) : NULL;
    if (!users || !server)
        return false;
    *system = (struct system){snapshot, users, server,
                              !users->stays || look_setting(snapshot, users, "send") ||
                                  look_setting(snapshot, server, "external") || will_send(frame)};
    return true;
}

static bool is_out_of_memory(const struct system *system)
{
    return look_number(system->snapshot, system->server, "oom") > 0 &&
           system->snapshot->walls.of[WALL_HEAP].full;
}

/* --- The meters ------------------------------------------------------------------------------- */

/* Memory is in the unit of its limit, as in -Xmx. */
static const char *usage_text(struct frame_context *frame, const struct wall_use *use,
                              bool with_limit)
{
    if (use->unit == UNIT_PERCENT)
        return frame_context_print(frame, "%d%%",
                                   (int)((use->used + PERCENT_ONE / 2) / PERCENT_ONE));
    const char *used = frame_context_count(frame, (int64_t)use->used), *unit = "";
    const char *limit = frame_context_count(frame, (int64_t)use->limit);
    if (use->unit == UNIT_SIZE) {
        bool gibibytes = use->limit >> 30;
        double size = gibibytes ? 1 << 30 : 1 << 20;
        int decimals = !gibibytes ? 0 : (double)use->used < size / 20 ? 2 : 1;
        used = frame_context_print(frame, "%.*f", decimals, (double)use->used / size);
        limit = frame_context_print(frame, "%.4g", (double)use->limit / size);
        unit = gibibytes ? " GiB" : " MiB";
    }
    return with_limit ? PRINT("%s of %s%s", "%s / %s%s", used, limit, unit)
                      : frame_context_print(frame, "%s%s", used, unit);
}

static const char *get_resource_label(struct frame_context *frame, const struct look *snapshot,
                                      const struct server_resource *resource)
{
    if (resource->limit_kind == WALL_THREADS && snapshot->walls.loops && !frame->unanswered)
        return SAY("loops", "루프");
    if (resource->limit_kind == WALL_THREADS && has_handler_thread_limit(snapshot))
        return SAY("handlers", "핸들러");
    return frame_context_translate(frame, &resource->label);
}

/* Hidden resources have the highest priority, and nearly exhausted ones come next. */
static int collect_meters(struct frame_context *frame, const struct system *system, int columns,
                          struct ui_meter *meters, int *priorities)
{
    const struct look *snapshot = system->snapshot;
    bool wide = columns >= 28;
    /* A limit is left out if it would leave no room for the bars. */
    int count = 0, value_columns = ui_max(11, columns - (system->has_requests ? 13 : 18));
    for (const struct server_resource *resource = resources; resource < resources + WALLS;
         resource++) {
        struct wall_use use = snapshot->walls.of[resource->limit_kind];
        bool hidden = metric_is_hidden(snapshot,
                                       resource->is_host_metric
                                           ? look_part_id(snapshot, system->server->machine)
                                           : system->server,
                                       resource->metric);
        bool connections = resource->limit_kind == WALL_CONNECTIONS;
        /* The heap's meter misses the memory of compression. */
        bool is_relevant = use.used >= use.limit / 20 * 19 ||
                           (resource->limit_kind == WALL_RAM && !system->has_requests &&
                            look_number(snapshot, system->server, "native_memory") > 0);
        if (use.limit == UINT64_MAX || (resource->is_rare && (hidden || !is_relevant)))
            continue;
        /* A server that has run out of memory does no work, which must not read as spare capacity.
         */
        if (!hidden && use.unit == UNIT_PERCENT && use.used < PERCENT_ONE / 2 &&
            is_out_of_memory(system))
            continue;
        if (connections && system->has_requests && use.used < use.limit / 5 * 4)
            continue;
        /* The server is half a round trip ahead of its users, and both counts are on the screen. */
        if (connections && system->users->stays && !use.full &&
            system->users->to == system->server->id)
            use.used = (uint64_t)look_number(snapshot, system->users, "connections");
        /* Only a blocking driver blocks a loop.  Its other work shows in the CPU meter. */
        bool loops = resource->limit_kind == WALL_THREADS && snapshot->walls.loops;
        if (loops && !look_setting(snapshot, system->server, "external_blocks"))
            use.used = 0;
        /* The limit would reveal how few event loops there are. */
        hidden = hidden || (loops && frame->unanswered);
        bool exhausted = (double)use.used >= 0.95 * (double)use.limit;
        if (resource->limit_kind == WALL_THREADS && !system->has_requests && !exhausted && !hidden)
            continue;
        const char *long_value = usage_text(frame, &use, wide),
                   *short_value = usage_text(frame, &use, false);
        if (loops) {
            long_value = PRINT("%s blocked", "%s 블로킹", long_value);
            short_value = PRINT("%s blocked", "%s개 블로킹", short_value);
        }
        priorities[count] =
            hidden ? 20 : resource->priority[system->has_requests] + (exhausted ? 10 : 0);
        meters[count++] = (struct ui_meter){
            .label = get_resource_label(frame, snapshot, resource),
            .value = hidden ? UI_HIDDEN : UI_FIT(value_columns, long_value, short_value),
            .used = hidden ? 0 : (int64_t)use.used,
            .total = (int64_t)use.limit,
            .hidden = hidden};
    }
    return count;
}

/* Lists the hidden resources as text, because showing only some would point at the answer. */
static void draw_hidden_list(struct canvas *canvas, struct rect area, const struct ui_meter *meters,
                             int count)
{
    int row = area.row, column = area.column;
    for (int i = 0; i < count; i++) {
        if (!meters[i].hidden)
            continue;
        if (column + ui_width(meters[i].label) + 2 > area.column + area.columns)
            row++, column = area.column;
        if (row < area.row + area.rows && ui_width(meters[i].label) + 2 <= area.columns)
            column =
                ui_printf(canvas, row, column, 0, STYLE_MUTED, "%s " UI_HIDDEN, meters[i].label) +
                2;
    }
}

/* The meters keep their order, and those with the lowest priority are dropped if not all of them
 * fit. */
static void draw_meters(struct frame_context *frame, const struct system *system,
                        struct canvas *canvas, struct rect area)
{
    struct ui_meter meters[WALLS];
    int priorities[WALLS];
    int count = collect_meters(frame, system, area.columns, meters, priorities), labels = 0,
        values = 0;
    int hidden = 0;
    for (int i = 0; i < count; i++)
        hidden += meters[i].hidden;
    if (hidden > area.rows && area.rows > 0) {
        draw_hidden_list(canvas, area, meters, count);
        return;
    }
    for (; count > ui_max(0, area.rows); count--) {
        int lowest = 0;
        for (int i = 1; i < count; i++)
            lowest = priorities[i] <= priorities[lowest] ? i : lowest;
        for (int i = lowest; i + 1 < count; i++)
            meters[i] = meters[i + 1], priorities[i] = priorities[i + 1];
    }
    for (int i = 0; i < count; i++) {
        labels = ui_max(labels, ui_width(meters[i].label));
        values = ui_max(values, ui_max(ui_width(meters[i].value), area.columns >= 36 ? 14 : 0));
    }
    for (int i = 0; i < count; i++) {
        meters[i].label_columns = labels;
        meters[i].value_columns = values;
        ui_meter(canvas, area.row + i, area.column, area.columns, &meters[i]);
    }
}

/* --- The boxes -------------------------------------------------------------------------------- */

static struct ui_node server_node(struct frame_context *frame, unsigned side,
                                  const struct system *system)
{
    const struct look *snapshot = system->snapshot;
    const struct wall_use *use = snapshot->walls.of;
    struct ui_node node = {
        .box = endpoint_box(frame, side, system->server, "server", SAY("server", "서버")),
        .columns = 46,
        .extra_rows = 4};
    if (!node.box.state && !frame->unanswered)
        node.box.state = is_out_of_memory(system)     ? "OutOfMemoryError"
                         : use[WALL_CONNECTIONS].full ? SAY("NOT ACCEPTING", "수락 중단")
                         : use[WALL_THREADS].full     ? SAY("SATURATED", "포화")
                                                      : NULL;
    node.box.border = node.box.state ? STYLE_BAD : STYLE_TEXT;
    return node;
}

/* Every user is "connecting" for a moment, which does not count as waiting. */
static int64_t users_waiting(const struct system *system)
{
    bool stuck = look_number(system->snapshot, system->users, "waits") > (int64_t)SECOND_NS / 10;
    return stuck ? look_number(system->snapshot, system->users, "connecting") : 0;
}

/* Returns the box for the users of a server that gets no requests: connected, still trying, or
 * timed out. */
static struct ui_node connecting_users_node(struct frame_context *frame,
                                            const struct system *system, bool tall)
{
    const struct look *snapshot = system->snapshot;
    const struct part *users = system->users;
    const char *connected = metric_text(frame, snapshot, users, "connections", STYLE_STRONG);
    const char *failed = metric_text(frame, snapshot, users, "gave_up", STYLE_BAD);
    bool stuck = users_waiting(system) > 0;
    struct ui_node node = {
        .box = {.title = SAY("users", "사용자"), .name = "users", .component = users->name},
        .columns = 25,
        .drop_order = 1};
    node.box.lines[0] = PRINT("%s connected", "접속 %s명", connected);
    node.box.lines[1] = stuck ? metric_amount(frame, snapshot, users, "connecting", STYLE_WARN,
                                              "%s waiting", "대기 %s명")
                              : "";
    if (look_number(snapshot, users, "gave_up")) {
        bool were_dropped = look_number(snapshot, users, "gave_up") >
                            look_number(snapshot, users, "connect_failures");
        node.box.lines[1 + stuck] = were_dropped
                                        ? metric_amount(frame, snapshot, users, "gave_up",
                                                        STYLE_BAD, "%s offline", "접속 불가 %s명")
                                        : metric_amount(frame, snapshot, users, "gave_up",
                                                        STYLE_BAD, "%s timed out", "타임아웃 %s명");
        node.box.short_lines[1 + stuck] = PRINT("%s failed", "실패 %s명", failed);
    }
    /* A WebSocket client reports one user even before its users start to arrive. */
    if (frame->unanswered) {
        int64_t arrived =
            snapshot->crowd.started_count > 1 ? (int64_t)snapshot->crowd.started_count : 0;
        node.box.lines[1] = PRINT("%s arrived", "도착 %s명", frame_context_count(frame, arrived));
    } else if (tall && !frame->undecorated) {
        node.box.lines[2] = node.box.lines[2] ? node.box.lines[2] : "";
        node.extra_rows = 4;
    }
    return node;
}

/* The kernel has completed these handshakes, but the server has not accepted the connections. */
static struct ui_node backlog_node(struct frame_context *frame, const struct system *system,
                                   bool tall)
{
    const struct look *snapshot = system->snapshot;
    int64_t queued =
        look_number(snapshot, look_part_id(snapshot, system->server->machine), "tcp_established") -
        look_number(snapshot, system->server, "connections") -
        look_number(snapshot, system->server, "pool_active") -
        look_number(snapshot, system->server, "pool_idle");
    struct ui_node node = {
        .box = {.title = SAY("accept backlog", "accept 백로그"), .name = "queue"},
        .columns = 21,
        .drop_order = 2};
    node.hidden = frame->unanswered || !snapshot->walls.of[WALL_CONNECTIONS].full;
    queued = node.hidden ? 0 : queued;
    node.box.lines[0] = frame_context_amount(frame, STYLE_WARN, queued, "%s queued", "%s개 대기");
    node.box.border = queued > 0 ? STYLE_WARN : STYLE_TEXT;
    node.extra_rows = tall ? UI_MAX_DOT_ROWS : 0;
    node.box.dots.groups[0] = (struct ui_dot_group){queued, STYLE_WARN};
    return node;
}

static int build_connections_chain(struct frame_context *frame, unsigned side,
                                   const struct system *system, bool tall, struct ui_node *nodes)
{
    const struct look *snapshot = system->snapshot;
    bool arriving =
        snapshot->crowd.started_count < look_setting(snapshot, system->users, "connections");
    bool waiting = look_number(snapshot, system->users, "connecting") > 0;
    struct ui_node server = server_node(frame, side, system);
    server.wire = (struct ui_wire){server.box.state ? waiting ? WIRE_WAITING : WIRE_FAILING
                                   : arriving       ? WIRE_FLOWING
                                                    : WIRE_IDLE,
                                   .animation_step = frame->animation_tick};
    /* An idle connection takes no CPU time, so a busy CPU needs explaining. */
    if (arriving && !server.box.state && !frame->unanswered &&
        snapshot->walls.of[WALL_CPU].used > snapshot->walls.of[WALL_CPU].limit / 10)
        server.box.legend = SAY("CPU: new connections", "CPU: 새 커넥션 처리");
    nodes[0] = connecting_users_node(frame, system, tall);
    if (frame_context_is_split(
            frame)) { /* Half of the screen has no room for dots or the backlog. */
        nodes[0].columns = 20;
        if (!frame->unanswered && !tall && !server.box.legend) /* The users' box may not fit. */
            server.box.legend = nodes[0].box.lines[0];
        nodes[1] = server;
        return 2;
    }
    nodes[1] = backlog_node(frame, system, tall);
    nodes[1].wire = server.wire;
    if (!nodes[1].hidden)
        server.wire.state = WIRE_UNUSED;
    nodes[2] = server;
    return 3;
}

static int build_requests_chain(struct frame_context *frame, unsigned side,
                                const struct system *system, bool tall, struct ui_node *nodes)
{
    const struct look *snapshot = system->snapshot;
    int64_t users = look_number(snapshot, system->users, "connections");
    int64_t rate = system->users->stays
                       ? users * (int64_t)(look_setting(snapshot, system->users, "send") / 1000) /
                             (int64_t)(RATE_ONE / 1000)
                       : frame_context_offered_load(snapshot, system->users);
    int64_t queued = look_number(snapshot, system->server, "queued");
    int64_t query_ns = frame_context_setting(frame, side, system->server, "external");
    struct ui_wire flow = {rate ? WIRE_FLOWING : WIRE_IDLE,
                           .animation_step = frame->animation_tick};
    nodes[0] = (struct ui_node){
        .box = {.title = SAY("users", "사용자"), .name = "users", .component = system->users->name},
        .columns = 21,
        .drop_order = 3};
    nodes[0].box.lines[0] =
        PRINT("%s connected", "접속 %s명", styled_count(frame, users, STYLE_STRONG));
    nodes[0].box.short_lines[0] =
        PRINT("%s online", "%s명", styled_count(frame, users, STYLE_STRONG));
    nodes[0].box.lines[1] =
        frame_context_print(frame, "%s/s", styled_count(frame, rate, STYLE_STRONG));
    nodes[1] = (struct ui_node){
        flow, {.title = SAY("queue", "큐"), .name = "queue"}, .columns = 21, .drop_order = 1};
    const char *count = metric_text(frame, snapshot, system->server, "queued", STYLE_WARN);
    nodes[1].box.lines[0] = metric_amount(frame, snapshot, system->server, "queued", STYLE_WARN,
                                          "%s waiting", "대기 %s건");
    /* Showing that requests wait in a queue would reveal the answer. */
    nodes[1].hidden = frame->unanswered;
    bool hidden = metric_is_hidden(snapshot, system->server, "queued");
    nodes[1].box.short_lines[0] = PRINT("%s", "%s건", count);
    /* The queue holds one message per WebSocket, so it stops growing before the backlog does. */
    if (system->users->stays && !hidden && queued && !has_handler_thread_limit(snapshot) &&
        queued + look_number(snapshot, system->server, "threads_busy") >= users)
        nodes[1].box.lines[1] = SAY("more in sockets", "+ 소켓 버퍼");
    /* The grid holds a second's requests, and half of the screen has no room for its legend. */
    if (!hidden && tall && !frame_context_is_split(frame))
        nodes[1].box.dots = (struct ui_dots){{{queued, STYLE_WARN}},
                                             queued > rate ? queued
                                             : rate > 1000 ? rate
                                                           : 1000,
                                             SAY(" waiting", "건"),
                                             false};
    nodes[2] = server_node(frame, side, system);
    nodes[2].columns = 36;
    /* The handshakes keep the server busy before the first message, which needs explaining. */
    if (system->users->stays && !rate &&
        users < (int64_t)look_setting(snapshot, system->users, "connections")) {
        nodes[0].box.lines[1] = SAY("more connecting", "추가 접속 중");
        nodes[2].box.tag = frame->unanswered ? NULL : SAY("users connecting", "접속 처리 중");
    }
    nodes[2].wire = queued ? (struct ui_wire){.state = WIRE_WAITING} : flow;
    nodes[3] =
        (struct ui_node){flow, {.title = "DB", .name = "database"}, .columns = 15, .drop_order = 4};
    nodes[3].box.lines[0] = frame_context_print(
        frame, UI_STRONG("%s"), frame_context_value(frame, UNIT_DURATION, query_ns));
    nodes[3].box.lines[1] = SAY("per query", "쿼리 시간");
    nodes[3].hidden = !query_ns; /* Its columns stay free, because the queries may start later. */
    return query_ns || (!rate && will_send(frame)) ? 4 : 3;
}

static void draw_server_resources(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct system system;
    struct ui_node nodes[4];
    if (!find_system(frame, side, &system)) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    if (canvas->columns < ENDPOINTS_MIN_COLUMNS) {
        draw_meters(frame, &system, canvas, ui_whole(canvas));
        return;
    }
    int count = system.has_requests
                    ? build_requests_chain(frame, side, &system, canvas->rows >= 5, nodes)
                    : build_connections_chain(frame, side, &system, canvas->rows >= 7, nodes);
    struct ui_node *server = &nodes[system.has_requests ? 2 : count - 1];
    /* A blank line reserves the width of the meters, which are drawn over it. */
    server->box.lines[0] = "                            ";
    server->extra_rows--;
    /* Half of the screen cannot explain why a queue of WebSocket messages stops growing. */
    if (system.has_requests && system.users->stays && frame_context_is_split(frame)) {
        nodes[1] = nodes[2];
        server = &nodes[1];
        count = 2;
    }
    ui_chain(canvas, ui_whole(canvas), nodes, count);
    struct rect inside = {server->area.row + 1, server->free_area.column, server->area.rows - 2,
                          server->free_area.columns};
    if (!frame_context_is_dead(frame, side, system.server))
        draw_meters(frame, &system, canvas, inside);
    if (!system.has_requests && count == 3) /* The kernel queues one more than the backlog. */
        draw_limit_dots(
            frame, canvas, &nodes[1],
            (struct ui_dots){{nodes[1].box.dots.groups[0]},
                             (int64_t)look_setting(system.snapshot, system.server, "acceptCount") +
                                 1,
                             NULL,
                             true});
    if (!system.has_requests && nodes[0].extra_rows)
        draw_limit_dots(
            frame, canvas, &nodes[0],
            (struct ui_dots){
                {{look_number(system.snapshot, system.users, "connections"), STYLE_FLOW},
                 {look_number(system.snapshot, system.users, "gave_up"), STYLE_BAD},
                 {users_waiting(&system), STYLE_WARN}},
                (int64_t)look_setting(system.snapshot, system.users, "connections"),
                SAY(" users", "명"),
                true});
}

/* A choice is about the users who are connected, or about the threads that their requests hold. */
static bool count(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct system system;
    if (!find_system(frame, side, &system))
        return false;
    if (frame->current.question->form != QUESTION_CHOICE) {
        *tally = (struct running_count){
            .known = true,
            .number = look_number(system.snapshot, system.users, "connections"),
            .label = "",
            .style = STYLE_BAD};
        return !frame_context_is_split(frame) && is_out_of_memory(&system) &&
               question_asks_for(frame, "connections", METRIC_NOW) &&
               strcmp(frame->current.question->metric.owner, system.users->name) == 0;
    }
    const struct wall_use *use =
        &system.snapshot->walls.of[system.has_requests ? WALL_THREADS : WALL_CONNECTIONS];
    *tally = (struct running_count){
        .known = true,
        .number = system.has_requests ? (int64_t)use->used
                                      : look_number(system.snapshot, system.users, "connections"),
        .label = system.has_requests ? SAY("threads busy", "개 스레드 사용 중")
                                     : SAY("users connected", "명 접속"),
        .style = use->full || is_out_of_memory(&system) ? STYLE_BAD : STYLE_FLOW};
    return true;
}

const struct picture picture_walls = {
    .name = "walls", .draw = draw_server_resources, .count = count};
const struct picture picture_server = {.name = "server", .draw = draw_server_resources};
