/* Draws a network split as two sides, each with its app, its Redis and the writes only it has. */
#include "lab/pictures/explore.h"
#include "lab/pictures/redis/failover_state.h"
#include "lab/pictures/shapes.h"

enum {
    SPLIT_SIDES = 2,
    SPLIT_MIN_ROWS = 4,
    SPLIT_MIN_COLUMNS = 34,
    SPLIT_APP_BOX_COLUMNS = 76, /* In a narrower picture, an app is a line above its Redis. */
    SPLIT_WIDE_COLUMNS = 100
};

#define SPLIT_SCALE_NS (30 * SECOND_NS) /* The dots hold the writes of a split this long. */

struct split_side {
    const struct part *app, *redis;
    int sentinels; /* Those that run, and reach only this Redis. */
};

struct split_view {
    struct failover roles;
    struct split_side sides[SPLIT_SIDES];
    bool is_cut;
};

/* Returns NULL if the process is on neither side. After the network has healed, an app stays on
 * the side of the master that it still uses. */
static struct split_side *split_find_side(struct split_view *view, const struct part *process)
{
    for (unsigned i = 0; i < SPLIT_SIDES; i++) {
        struct split_side *side = &view->sides[i];
        if (view->is_cut ? process->reachable_stores == 1U << i
                         : look_used_store(view->roles.snapshot, process) == side->redis)
            return side;
    }
    return NULL;
}

static bool split_read_view(const struct frame_context *frame, struct split_view *view)
{
    const struct look *snapshot = frame->looks[0];
    *view = (struct split_view){0};
    if (!failover_read_roles(snapshot, &view->roles) || !view->roles.right ||
        view->roles.other_nodes > 0 || view->roles.left->family != view->roles.right->family)
        return false;
    view->sides[0].redis = view->roles.left;
    view->sides[1].redis = view->roles.right;
    view->is_cut = view->roles.right->is_partitioned;
    if (!view->is_cut && !view->roles.left->own_writes.rival)
        return false;

    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *process = &snapshot->parts[i];
        struct split_side *side = split_find_side(view, process);
        bool is_dead = frame_context_is_dead(frame, 0, process);
        if (process->kind == KIND_BALANCER && is_dead)
            return false; /* The balancer has no box here, so its failure would be invisible. */
        if (process->kind == KIND_SENTINEL && side && !is_dead)
            side->sentinels++;
        if (process->kind != KIND_SERVER)
            continue;
        if (!side || side->app)
            return false;
        side->app = process;
    }
    return view->sides[0].app && view->sides[1].app;
}

static enum ui_wire_state split_get_wire_state(const struct frame_context *frame,
                                               const struct split_view *view,
                                               const struct split_side *side)
{
    const struct look *snapshot = view->roles.snapshot;
    if (frame_context_is_dead(frame, 0, side->app) ||
        look_used_store(snapshot, side->app) != side->redis)
        return WIRE_UNUSED;
    if (frame_context_is_dead(frame, 0, side->redis) ||
        !redis_has_role(snapshot, side->redis, "master") ||
        look_number(snapshot, side->redis, "min_slaves_good_slaves") <
            frame_context_setting(frame, 0, side->redis, "min-replicas-to-write") ||
        !frame_context_client_is_served(frame, 0, view->roles.client))
        return WIRE_FAILING;
    return frame_context_client_is_active(frame, 0, view->roles.client) ? WIRE_FLOWING : WIRE_IDLE;
}

static const char *split_describe_app(const struct frame_context *frame, const struct part *app,
                                      enum ui_wire_state wire)
{
    if (frame_context_is_dead(frame, 0, app))
        return SAY(UI_BAD_BOLD("DOWN"), UI_BAD_BOLD("다운"));
    if (wire == WIRE_FLOWING)
        return SAY(UI_FLOW("writing"), UI_FLOW("쓰는 중"));
    if (wire == WIRE_UNUSED)
        return SAY(UI_BAD("cut off"), UI_BAD("단절됨"));
    if (wire == WIRE_FAILING)
        return SAY(UI_BAD("failing"), UI_BAD("실패 중"));
    return SAY("idle", "유휴");
}

static struct ui_box split_make_redis_box(struct frame_context *frame,
                                          const struct split_view *view,
                                          const struct split_side *side, int rows)
{
    const struct part *redis = side->redis;
    struct ui_box box =
        shape_make_component_box(frame, redis, failover_name_role(frame, &view->roles, redis));
    if (view->is_cut && view->roles.sentinels > 0)
        box.legend = PRINT(side->sentinels == 1 ? "%d Sentinel" : "%d Sentinels", "Sentinel %d대",
                           side->sentinels);
    if (box.state) {
        box.lines[0] = SAY("no response", "응답 없음");
        return box;
    }
    if (!redis_has_role(view->roles.snapshot, redis, "master")) {
        box.lines[0] = SAY("read-only", "읽기 전용");
        return box;
    }

    int64_t writes = (int64_t)redis->own_writes.exclusive;
    bool is_replaced = redis != view->roles.master;
    enum style style = writes > 0 ? STYLE_WARN : STYLE_STRONG;
    box.border = is_replaced ? STYLE_WARN : STYLE_TEXT;
    box.lines[0] = redis_amount(frame, style, writes);
    box.short_lines[0] = redis_number(frame, style, writes);
    box.lines[1] = SAY("only here", "여기만 있음");
    if (rows > SPLIT_MIN_ROWS) {
        uint64_t both =
            view->roles.left->own_writes.exclusive + view->roles.right->own_writes.exclusive;
        box.dots =
            (struct ui_dots){.groups = {{writes, STYLE_WARN}},
                             .capacity = shape_dot_capacity(frame, SPLIT_SCALE_NS, (int64_t)both)};
    }
    return box;
}

/* The right side mirrors the left one, so that the two Redis servers face each other. */
static void split_draw_side(struct frame_context *frame, const struct split_view *view,
                            struct canvas *canvas, struct rect area, bool is_right)
{
    const struct split_side *side = &view->sides[is_right];
    struct ui_wire wire = {.state = split_get_wire_state(frame, view, side),
                           .leftward = is_right,
                           .animation_step = frame->animation_tick};
    const char *status = split_describe_app(frame, side->app, wire.state);

    if (canvas->columns < SPLIT_APP_BOX_COLUMNS) {
        int column = shape_draw_component_label(frame, canvas, area, side->app, side->app->name);
        ui_text(canvas, 0, column, 0, STYLE_MUTED,
                UI_FIT(area.column + area.columns - column,
                       wire.state == WIRE_FLOWING ? UI_FLOW("▼") : status));
        area.row++;
        area.rows--;
    } else {
        bool is_wide = canvas->columns >= SPLIT_WIDE_COLUMNS;
        int app_columns = is_wide ? 17 : 11, wire_columns = is_wide ? 8 : 4;
        struct rect app_area =
            shape_center_area(canvas, is_right ? canvas->columns - app_columns : 0, app_columns, 3);
        struct ui_box app = {.title = UI_FIT(app_columns - 4, side->app->name, SAY("app", "앱")),
                             .component = side->app->name,
                             .lines = {status}};
        ui_box(canvas, app_area, &app);
        ui_wire(canvas, app_area.row + 1, is_right ? app_area.column - wire_columns : app_columns,
                wire_columns, &wire);
        area.columns -= app_columns + wire_columns;
        if (!is_right)
            area.column += app_columns + wire_columns;
    }

    struct ui_box redis = split_make_redis_box(frame, view, side, area.rows);
    ui_box(canvas, area, &redis);
}

bool split_brain_draw_sides(struct frame_context *frame, struct canvas *canvas)
{
    struct split_view view;
    if (frame->unanswered || canvas->rows < SPLIT_MIN_ROWS || canvas->columns < SPLIT_MIN_COLUMNS ||
        !split_read_view(frame, &view))
        return false;

    int gap = canvas->columns < SPLIT_APP_BOX_COLUMNS ? 3 : 7;
    int half = (canvas->columns - gap) / 2, middle = (canvas->rows - 1) / 2;
    split_draw_side(frame, &view, canvas, (struct rect){0, 0, canvas->rows, half}, false);
    split_draw_side(frame, &view, canvas,
                    (struct rect){0, canvas->columns - half, canvas->rows, half}, true);

    if (!view.is_cut) {
        ui_center(canvas, middle, half, gap, STYLE_GOOD, UI_FIT(gap, SAY("healed", "복구됨")));
        return true;
    }
    for (int row = 0; row < canvas->rows; row++)
        ui_center(canvas, row, half, gap, STYLE_BAD,
                  row == middle ? UI_FIT(gap, SAY("split", "단절"), "×") : "┊");
    return true;
}
