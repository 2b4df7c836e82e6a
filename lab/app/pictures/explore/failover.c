/*
 * Draws `view: line` and `view: sentinels` in Explore: an app, a master, its replica and the
 * Sentinels.
 */
#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/explore/shapes.h"

enum {
    FAILOVER_MIN_COLUMNS = 34,
    FAILOVER_CLIENT_COLUMNS = 70, /* From this width on, the client has a box. */
    FAILOVER_WIDE_COLUMNS = 100,
    FAILOVER_MAX_ROWS = 9,
    SENTINEL_BOX_ROWS = 3,
    SENTINEL_CONNECTIONS =
        2 /* A Sentinel has one to each Redis for commands, and one for Pub/Sub. */
};

struct failover {
    const struct look *snapshot;
    const struct part *client;
    const struct part *left, *right;  /* A Redis server keeps its position when its role changes. */
    const struct part *master, *peer; /* The peer is a replica, an old master or NULL. */
    const struct part *target;        /* The app writes to this one. */
    const struct part *fault_target; /* The app wrote to this one when the latest fault happened. */
    const struct part *sentinel;     /* The last running one represents the group. */
    int sentinels, running;
    bool has_failed_over, in_outage;
    bool lost_in_flight; /* The lost writes had left the master, but never reached the replica. */
    int64_t acked, lost;
    int64_t latest_lost; /* This part of `lost` is due to the latest fault. */
    int64_t diverged;    /* The writes that an old master accepted after it was replaced. */
};

static const struct part *get_other_redis(const struct failover *view, const struct part *redis)
{
    return redis == view->left ? view->right : view->left;
}

/* The app is the client, or the server that the client calls. */
static const struct part *find_writing_app(const struct failover *view)
{
    const struct part *app = look_part_id(view->snapshot, view->client->to);
    return app && app->kind == KIND_SERVER ? app : view->client;
}

static const struct part *find_addressed_redis(const struct failover *view)
{
    return view->right && find_writing_app(view)->to == view->right->id ? view->right : view->left;
}

/* A promoted replica is the master even before the Sentinels or the app have switched to it. */
static const struct part *find_current_master(const struct failover *view)
{
    const struct part *believed_master = find_addressed_redis(view);
    if (!view->right)
        return believed_master;
    bool is_suspected = !redis_has_role(view->snapshot, believed_master, "master");
    if (view->sentinel) {
        const struct figure *name = look_figure_of(view->snapshot, view->sentinel, "master");
        if (name->known)
            believed_master = look_part(view->snapshot, name->value.words) == view->right
                                  ? view->right
                                  : view->left;
        is_suspected = look_number(view->snapshot, view->sentinel, "sdown") != 0;
    }
    const struct part *other = get_other_redis(view, believed_master);
    return is_suspected && redis_has_role(view->snapshot, other, "master") ? other
                                                                           : believed_master;
}

static bool read_failover_roles(const struct look *snapshot, struct failover *view)
{
    *view = (struct failover){.snapshot = snapshot, .client = look_user(snapshot)};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        view->sentinels += component->kind == KIND_SENTINEL;
        if (component->kind == KIND_SENTINEL && component->up && !component->paused) {
            view->sentinel = component;
            view->running++;
        }
        if (!part_keeps(component))
            continue;
        if (view->right || component->kind != KIND_STORE)
            return false;
        if (view->left)
            view->right = component;
        else
            view->left = component;
    }
    if (!view->client || !view->left)
        return false;
    view->master = find_current_master(view);
    view->peer = get_other_redis(view, view->master);
    view->has_failed_over =
        view->master != view->left || look_number(snapshot, view->sentinel, "failovers") > 0;
    return true;
}

static bool is_client_stalled(const struct failover *view)
{
    return look_number(view->snapshot, view->client, "throughput") == 0 &&
           look_number(view->snapshot, view->client, "waits") > (int64_t)(SECOND_NS / 2);
}

/* An app that keeps its old connection has not moved to the master that the Sentinels name. */
static const struct part *find_write_target(const struct failover *view)
{
    const struct part *addressed = find_addressed_redis(view),
                      *other = get_other_redis(view, addressed);
    if (other && view->sentinel && !addressed->up &&
        redis_has_role(view->snapshot, other, "master") &&
        look_number(view->snapshot, view->client, "throughput") > 0 &&
        look_number(view->snapshot, view->client, "waits") < (int64_t)(SECOND_NS / 10))
        return other;
    if (!other || !view->sentinel || !view->has_failed_over || addressed != view->master ||
        !addressed->up || addressed->paused || redis_has_role(view->snapshot, other, "replica"))
        return addressed;
    /* The connections of a dead host's Sentinel stay open, so counting them would mislead. */
    if (!other->up && find_writing_app(view) != view->client)
        return is_client_stalled(view) ? other : addressed;
    int64_t clients = look_number(view->snapshot, addressed, "connected_clients") -
                      look_number(view->snapshot, addressed, "connected_replicas");
    return clients > (int64_t)SENTINEL_CONNECTIONS * view->running ? addressed : other;
}

static bool read_failover_state(struct frame_context *frame, struct failover *view)
{
    const struct look *snapshot = frame->looks[0];
    struct failover before;
    if (!read_failover_roles(snapshot, view))
        return false;
    view->target = find_write_target(view);
    view->in_outage = frame_context_is_dead(frame, 0, view->target) ||
                      redis_has_role(snapshot, view->target, "replica") || is_client_stalled(view);
    view->acked = look_number(snapshot, view->client, "acked");
    view->latest_lost = view->lost = snapshot->status.values[STATUS_LOST];
    view->fault_target = view->left;
    if (frame->pre_fault[0] && read_failover_roles(frame->pre_fault[0], &before)) {
        view->latest_lost -= before.snapshot->status.values[STATUS_LOST];
        const struct part *fault_target = find_write_target(&before);
        fault_target = fault_target->up ? fault_target : before.master;
        if (view->right && fault_target->id == view->right->id)
            view->fault_target = view->right;
    }
    if (view->latest_lost == 0 && view->target == view->peer &&
        redis_has_role(snapshot, view->peer, "master"))
        view->diverged = look_number(snapshot, view->peer, "at_risk_disk");
    /* A link holds less than a second of writes, so a larger loss belongs in a box. */
    bool fits_link =
        view->latest_lost <= (int64_t)(look_setting(snapshot, view->client, "rate") / RATE_ONE);
    view->lost_in_flight = view->latest_lost > 0 && fits_link && view->peer &&
                           !view->fault_target->up && get_other_redis(view, view->fault_target)->up;
    return true;
}

/* --- The boxes -------------------------------------------------------------------------------- */

/* A Redis that is down has no role, so its configuration decides. */
static bool is_redis_replica(const struct look *snapshot, const struct part *redis)
{
    for (uint32_t i = 0; !redis->up && i < snapshot->call_count; i++)
        if (snapshot->calls[i].copies && snapshot->calls[i].to == redis->id)
            return true;
    return redis_has_role(snapshot, redis, "replica");
}

static const char *get_redis_role_title(const struct frame_context *frame,
                                        const struct failover *view, const struct part *redis)
{
    if (!view->peer)
        return "Redis";
    if (is_redis_replica(view->snapshot, redis))
        return SAY("replica", "레플리카");
    if (redis != view->master)
        return SAY("old master", "이전 마스터");
    return view->has_failed_over ? SAY("new master", "새 마스터") : SAY("master", "마스터");
}

/* The count of keys includes writes that were never acknowledged, so it is rarely used. */
static int64_t count_stored_writes(const struct failover *view, const struct part *redis)
{
    int64_t keys = look_number(view->snapshot, redis, "keys");
    int64_t stored = view->acked - view->lost - view->diverged;
    if (redis != view->master && redis_has_role(view->snapshot, view->master, "master")) {
        /* If the master restarted empty, the replica keeps the old writes until it resyncs. */
        if (keys > look_number(view->snapshot, view->master, "keys"))
            return keys;
        stored -= look_number(view->snapshot, redis, "writes_behind");
    }
    return keys == 0 || stored < 0 ? 0 : stored;
}

static void add_write_counts_to_box(struct frame_context *frame, const struct failover *view,
                                    struct ui_box *box, int64_t stored, int64_t lost)
{
    if (box->state) {
        box->lines[0] = SAY("no response", "응답 없음");
    } else {
        box->lines[0] = redis_amount(frame, STYLE_STRONG, stored);
        box->short_lines[0] = redis_number(frame, STYLE_STRONG, stored);
    }
    if (lost > 0) {
        int line = box->state || stored == 0 ? 0 : 1;
        const char *number = redis_number(frame, STYLE_BAD, lost);
        box->short_lines[line] = PRINT(UI_BAD("%s lost"), UI_BAD("%s 유실"), number);
        box->lines[line] =
            lost < view->lost
                ? PRINT(UI_BAD("%s more lost"), UI_BAD("%s건 추가 유실"), number)
                : PRINT(UI_BAD("%s lost"), UI_BAD("%s 유실"), redis_amount(frame, STYLE_BAD, lost));
    }
    box->dots = (struct ui_dots){
        .groups = {{lost > 0 ? lost : 0, STYLE_BAD}, {box->state ? 0 : stored, STYLE_FLOW}},
        .capacity = shape_dot_capacity(frame, UINT64_MAX, view->acked)};
}

static struct ui_box make_redis_box(struct frame_context *frame, const struct failover *view,
                                    const struct part *redis, int columns)
{
    struct ui_box box = shape_make_component_box(
        frame, redis,
        UI_FIT(columns - 4, get_redis_role_title(frame, view, redis), SAY("master", "마스터")));
    bool is_replica = is_redis_replica(view->snapshot, redis);
    bool is_replaced = redis != view->master && !is_replica && !box.state;
    /* A rebuilt replica is a new host, which has lost nothing. */
    bool shows_loss = redis == view->fault_target && !view->lost_in_flight &&
                      !(is_replica && shape_has_latest_fault_hit_host(frame, redis));
    box.name = redis == view->left ? "master" : "replica";
    if (is_replaced && view->diverged > 0) {
        box.border = STYLE_WARN;
        box.short_lines[0] = redis_number(frame, STYLE_WARN, view->diverged);
        box.lines[0] = PRINT("%s only here", "여기만 %s건", box.short_lines[0]);
    } else if (is_replaced && !(shows_loss && view->latest_lost > 0)) {
        box.lines[0] = SAY("replaced", "교체됨");
    } else {
        add_write_counts_to_box(frame, view, &box,
                                is_replaced ? 0 : count_stored_writes(view, redis),
                                shows_loss ? view->latest_lost : 0);
    }
    if (box.state)
        return box;
    if (is_replica && view->in_outage)
        box.legend = SAY(UI_WARN("read-only"), UI_WARN("읽기 전용"));
    else if (is_replica && redis == view->fault_target && view->has_failed_over)
        box.legend = SAY("was the master", "이전 마스터");
    else if (redis == view->master && view->has_failed_over)
        box.border = STYLE_GOOD;
    return box;
}

/* Draws the replication link.  Its count goes above it, and what that count means below it. */
static void draw_replication_link(struct frame_context *frame, const struct failover *view,
                                  struct canvas *canvas, int row, struct rect left,
                                  struct rect right)
{
    int columns = right.column - left.column - left.columns;
    bool broken = frame_context_is_dead(frame, 0, view->master) ||
                  frame_context_is_dead(frame, 0, view->peer) ||
                  frame_context_is_cut(frame, 0, view->master, view->peer) ||
                  is_redis_replica(view->snapshot, view->master);
    struct ui_wire wire = {.state = broken ? WIRE_UNUSED : WIRE_FLOWING,
                           .leftward = view->master == view->right,
                           .animation_step = frame->animation_tick};
    const char *in_flight =
        UI_FIT(columns, SAY("in flight", "전송 도중"), SAY("in flight", "전송 중"));
    const struct figure *link = look_figure_of(view->snapshot, view->peer, "master_link_status");
    /* This counts only acknowledged writes, so 0 does not mean that the link is empty. */
    int64_t lag_writes = look_number(view->snapshot, view->peer, "writes_behind");
    if (view->lost_in_flight) {
        const char *number = redis_number(frame, STYLE_BAD, view->latest_lost);
        wire.state = WIRE_FAILING;
        wire.leftward = view->fault_target == view->right;
        wire.above = UI_FIT(columns, PRINT(UI_BAD("%s lost"), UI_BAD("%s건 유실"), number));
        wire.below = frame_context_print(frame, UI_BAD("%s"), in_flight);
        if (!wire.above[0]) {
            wire.above = number;
            wire.below = SAY(UI_BAD("lost"), UI_BAD("유실"));
        }
    } else if (!is_redis_replica(view->snapshot, view->peer)) {
        wire.state = WIRE_NONE;
    } else if (!broken && link->known && strcmp(link->value.words, "down") == 0) {
        wire.above = SAY(UI_WARN("resync"), UI_WARN("동기화"));
    } else if (!broken && lag_writes > 0) {
        wire.above = UI_FIT(columns - 2, redis_amount(frame, STYLE_WARN, lag_writes),
                            redis_number(frame, STYLE_WARN, lag_writes));
        wire.below = in_flight[0] ? in_flight : SAY("behind", "지연");
    }
    shape_connect_boxes(canvas, row, left, right, &wire);
}

/* --- The Sentinels ---------------------------------------------------------------------------- */

static void draw_sentinel_status(struct frame_context *frame, const struct failover *view,
                                 struct canvas *canvas, int row, int column, int columns)
{
    const char *status = SAY("master responds", "마스터 응답 정상");
    bool is_suspected = look_number(view->snapshot, view->sentinel, "sdown") != 0;
    if (2 * view->running <= view->sentinels) {
        status = SAY(UI_BAD("no majority"), UI_BAD("과반 미달"));
    } else if (is_suspected && view->peer && !view->peer->up &&
               frame_context_is_dead(frame, 0, view->master)) {
        status = SAY(UI_BAD("no replica"), UI_BAD("레플리카 없음"));
    } else if (is_suspected) {
        status = SAY(UI_WARN("failing over"), UI_WARN("페일오버 진행 중"));
    } else if (frame_context_is_dead(frame, 0, view->master)) {
        int64_t silence_ns = look_number(view->snapshot, view->sentinel, "silence");
        int64_t timeout_ns =
            frame_context_setting(frame, 0, view->sentinel, "down-after-milliseconds");
        int64_t waited_ns = silence_ns < timeout_ns ? silence_ns : timeout_ns;
        const char *value = PRINT("%s of %s", "%s / %s", frame_context_seconds(frame, waited_ns),
                                  frame_context_age(frame, (uint64_t)timeout_ns));
        ui_meter(canvas, row, column, columns,
                 &(struct ui_meter){.label = SAY("waiting", "대기"),
                                    .value = value,
                                    .used = waited_ns,
                                    .total = timeout_ns,
                                    .style = STYLE_WARN});
        return;
    } else if (is_redis_replica(view->snapshot, view->master)) {
        status = SAY(UI_WARN("no master"), UI_WARN("마스터 없음"));
    } else if (view->has_failed_over && view->fault_target != view->master) {
        status = SAY(UI_GOOD("✓ failover done"), UI_GOOD("✓ 페일오버 완료"));
    }
    ui_text(canvas, row, column, 0, STYLE_MUTED, UI_FIT(columns, status));
}

/* The Sentinels are a box if the area has the rows for one, and otherwise a line. */
static void draw_sentinel_group(struct frame_context *frame, const struct failover *view,
                                struct canvas *canvas, struct rect area)
{
    const char *title = PRINT("%d Sentinels", "Sentinel %d대", view->sentinels);
    if (view->running < view->sentinels)
        title = PRINT("%d/%d Sentinels", "Sentinel %d/%d", view->running, view->sentinels);
    if (area.rows < SENTINEL_BOX_ROWS) {
        int column = ui_text(canvas, area.row, area.column, 0, STYLE_STRONG, title) + 2;
        draw_sentinel_status(frame, view, canvas, area.row, column,
                             area.column + area.columns - column);
        return;
    }
    struct rect inside = ui_frame(
        canvas, area, 2,
        &(struct ui_frame){.title = title,
                           .border = frame_context_is_dead(frame, 0, view->master) ? STYLE_WARN
                                                                                   : STYLE_LINE});
    draw_sentinel_status(frame, view, canvas, inside.row, inside.column, inside.columns);
}

/* --- The layouts ------------------------------------------------------------------------------ */

static void draw_master_and_replica(struct frame_context *frame, const struct failover *view,
                                    struct canvas *canvas, int wire_row, struct rect left,
                                    struct rect right)
{
    struct ui_box box = make_redis_box(frame, view, view->left, left.columns);
    ui_box(canvas, left, &box);
    if (!view->right)
        return;
    box = make_redis_box(frame, view, view->right, right.columns);
    ui_box(canvas, right, &box);
    draw_replication_link(frame, view, canvas, wire_row, left, right);
}

/* The client's wire to the right box passes below the left one. */
static void draw_client_wire_to_right_box(struct frame_context *frame, const struct failover *view,
                                          struct canvas *canvas, struct rect client,
                                          struct rect right)
{
    int row = right.row + right.rows, from = client.column + client.columns / 2;
    int to = right.column + right.columns / 2;
    struct ui_wire wire = shape_make_request_wire(frame, view->client, view->right);
    wire.state = view->in_outage ? WIRE_FAILING : wire.state;
    for (int i = client.row + client.rows; i < row; i++)
        ui_text(canvas, i, from, 0, STYLE_LINE, "│");
    ui_text(canvas, row, from, 0, STYLE_LINE, "╰");
    ui_wire(canvas, row, from + 1, to - from - 1, &wire);
    ui_text(canvas, row, to, 0, STYLE_LINE, "╯");
}

static void draw_wide_failover_layout(struct frame_context *frame, const struct failover *view,
                                      struct canvas *canvas)
{
    int columns = canvas->columns, rows = ui_min(canvas->rows, FAILOVER_MAX_ROWS);
    bool wide = columns >= FAILOVER_WIDE_COLUMNS, bypassed = view->target != view->left;
    int sentinel_rows = !view->sentinels ? 0 : rows >= 8 ? SENTINEL_BOX_ROWS : rows >= 5;
    int box_rows = ui_min(rows - 1 - sentinel_rows, 7), middle = sentinel_rows + (box_rows - 1) / 2;
    int client_columns = wide ? 25 : 17, client_rows = ui_min(box_rows, 5);
    int wire = wide ? 7 : 4, link = wide ? 15 : 11;
    int spare = columns - client_columns - wire - link;
    int left_columns = wide ? spare / 2 : ui_max(spare / 2, ui_min(24, spare - 16));
    struct rect client = {middle - (client_rows - 1) / 2, 0, client_rows, client_columns};
    struct rect left = {sentinel_rows, client_columns + wire, box_rows, left_columns};
    int right_column = left.column + left_columns + link;
    struct rect right = {sentinel_rows, right_column, box_rows, columns - right_column};
    struct ui_box box = shape_make_writer_box(frame, view->client, client_columns);
    const char *failures = shape_format_failures(frame, view->client, view->in_outage);
    if (!wide && client_rows == 3) /* The box has no second row to say what the number counts. */
        box.lines[0] = UI_FIT(client_columns - 4, redis_amount(frame, STYLE_STRONG, view->acked),
                              box.lines[0]);
    if (failures && client_rows - 2 >= (wide ? 2 : 3))
        box.lines[2] = failures;
    else if (failures)
        box = (struct ui_box){.title = box.title, .lines = {failures}};
    ui_box(canvas, client, &box);
    draw_master_and_replica(frame, view, canvas, middle, left, right);
    if (bypassed) {
        draw_client_wire_to_right_box(frame, view, canvas, client, right);
    } else {
        struct ui_wire request = shape_make_request_wire(frame, view->client, view->left);
        request.state = view->in_outage ? WIRE_FAILING : request.state;
        shape_connect_boxes(canvas, middle, client, left, &request);
    }
    if (!view->sentinels || (!sentinel_rows && bypassed))
        return;
    int width = ui_min(columns - left.column - 2, 45);
    draw_sentinel_group(frame, view, canvas,
                        (struct rect){sentinel_rows ? 0 : box_rows,
                                      (left.column + columns - width) / 2, sentinel_rows, width});
}

/* The client is a line above the boxes, and an arrow leads from it to the box that it writes to. */
static void draw_narrow_failover_layout(struct frame_context *frame, const struct failover *view,
                                        struct canvas *canvas)
{
    int columns = canvas->columns, rows = ui_min(canvas->rows, FAILOVER_MAX_ROWS);
    int sentinel_rows = view->sentinels > 0, top = ui_min(rows - sentinel_rows - 3, 2);
    int width = view->right ? (columns - ui_max(columns / 5, 6)) / 2 : columns;
    width = ui_max(width, ui_min(15, (columns - 6) / 2));
    struct rect left = {top, 0, rows - top - sentinel_rows, width};
    struct rect right = {top, columns - width, left.rows, width};
    draw_master_and_replica(frame, view, canvas, top + (left.rows - 1) / 2, left, right);
    if (sentinel_rows)
        draw_sentinel_group(frame, view, canvas, (struct rect){rows - 1, 1, 1, columns - 2});
    if (top == 0)
        return;
    const char *note = shape_format_failures(frame, view->client, view->in_outage);
    const char *title = UI_FIT(12, shape_get_client_title(frame, view->client), SAY("app", "앱"));
    int column = ui_text(canvas, 0, 1, 0, STYLE_STRONG, title) + 2;
    if (!note)
        note = PRINT("%s acknowledged", "성공 응답 %s건",
                     redis_number(frame, STYLE_STRONG, view->acked));
    ui_text(canvas, 0, column, 0, STYLE_MUTED, UI_FIT(columns - column, note));
    if (top == 1)
        return;
    int arrow = view->target == view->left ? 4 : right.column + 4;
    enum style style = view->in_outage ? STYLE_BAD | STYLE_BOLD : STYLE_FLOW;
    if (arrow > 4) {
        ui_text(canvas, 1, 4, 0, style, "╰");
        ui_repeat(canvas, 1, 5, arrow - 5, style, "─");
    }
    ui_text(canvas, 1, arrow, 0, style, view->in_outage ? "×" : "▼");
}

bool failover_draw_master_and_replica(struct frame_context *frame, struct canvas *canvas)
{
    struct failover view;
    if (canvas->rows < 4 || canvas->columns < FAILOVER_MIN_COLUMNS ||
        !read_failover_state(frame, &view))
        return false;
    if (canvas->columns >= FAILOVER_CLIENT_COLUMNS)
        draw_wide_failover_layout(frame, &view, canvas);
    else
        draw_narrow_failover_layout(frame, &view, canvas);
    return true;
}
