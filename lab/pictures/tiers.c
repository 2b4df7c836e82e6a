/*
 * Draws `view: map` in Explore, and `view: checks` with a standby balancer. Both show the path of a
 * request through tiers that have one or two components.
 */
#include "lab/pictures/tiers.h"

#include <assert.h>

#include "lab/pictures/explore.h"
#include "lab/pictures/redis/failover_state.h"
#include "lab/pictures/shapes.h"

enum {
    TIER_MAX_BOXES = 2,
    TIER_MIN_COLUMNS = 12,
    TIER_BALANCER_COLUMNS = 17,
    TIER_STORE_COLUMNS = 18,
    TIER_LIST_COLUMNS = 23,
    TIER_MAX_EXTRA_COLUMNS = 8,
    TIER_MAX_WIRE_COLUMNS = 21,
    TIER_MIN_WIRE_COLUMNS = 4,
    TIERS_MIN_ROWS = 4,
    TIERS_MIN_COLUMNS = 34
};

/* --- The members ------------------------------------------------------------------------------ */

static bool is_tier_down(const struct tier *tier)
{
    assert(tier->count > 0 && tier->count <= TIER_MEMBERS);
    for (int i = 0; i < tier->count; i++)
        if (!tier->members[i].state)
            return false;
    return true;
}

/* The cards count the failures, so the box says only how requests fare now. */
static const char *describe_tier_users(const struct frame_context *frame,
                                       const struct tier_member *users)
{
    const struct system_status *status = &frame->looks[0]->status;
    if (status->failing)
        return users->succeeds ? SAY(UI_WARN("errors"), UI_WARN("에러"))
                               : SAY(UI_BAD("failing"), UI_BAD("실패 중"));
    if (!users->called)
        return SAY("idle", "유휴");
    if (!users->succeeds || status->requests.overdue > 0)
        return SAY(UI_WARN("waiting"), UI_WARN("대기 중"));
    return SAY("served", "정상");
}

const char *tiers_format_member_status(struct frame_context *frame, const struct tiers *tiers,
                                       const struct tier *tier, int index, int columns)
{
    assert(index >= 0 && index < tier->count);
    const struct tier_member *member = &tier->members[index];
    const struct part *component = member->component;
    if (tier == tiers->list && frame->unanswered) {
        const char *rate = redis_number(frame, STYLE_STRONG,
                                        frame_context_offered_load(tiers->snapshot, component));
        return UI_FIT(columns, PRINT("%s/s", "초당 %s건", rate), PRINT("%s/s", "%s건/초", rate));
    }
    if (tier == tiers->list && frame->exploring)
        return describe_tier_users(frame, member);
    if (tier == tiers->list) {
        const char *failures =
            shape_format_failures(frame, component, member->called && !member->succeeds);
        const char *failed =
            redis_number(frame, STYLE_BAD, look_number(tiers->snapshot, component, "failed"));
        return failures ? UI_FIT(columns, failures,
                                 frame_context_print(frame, UI_BAD("× ") "%s", failed))
                        : PRINT("%s failed", "실패 %s건", UI_STRONG("0"));
    }
    if (member->state)
        return frame_context_print(frame, UI_BAD_BOLD("%s"),
                                   UI_FIT(columns, member->state, SAY("DOWN", "다운")));
    if (member->succeeds)
        return UI_FIT(columns, SAY(UI_FLOW("serving"), UI_FLOW("처리 중")),
                      SAY(UI_FLOW("up"), UI_FLOW("정상")));
    if (member->called && redis_has_role(tiers->snapshot, component, "replica"))
        return UI_FIT(columns, SAY(UI_WARN("read-only"), UI_WARN("읽기 전용")),
                      SAY(UI_WARN("errors"), UI_WARN("에러")));
    /* A title that names the job already includes the role. */
    if (!frame_context_shows_identifiers(frame) && !member->ejected) {
        if (index > 0 && !member->called && redis_has_role(tiers->snapshot, component, "master"))
            return UI_FIT(columns, SAY(UI_WARN("unused"), UI_WARN("미사용")),
                          SAY(UI_WARN("idle"), UI_WARN("유휴")));
        if (part_keeps(component))
            return SAY("up", "정상");
        if (!member->called)
            return SAY("idle", "유휴");
    }
    if (member->called && redis_has_role(tiers->snapshot, component, "master"))
        return SAY("master", "마스터");
    if (redis_has_role(tiers->snapshot, component, "primary"))
        return UI_FIT(columns, SAY("primary", "프라이머리"), SAY("up", "정상"));
    if (member->called && tiers->snapshot->status.response == STATUS_ONLY_ERRORS)
        return SAY(UI_WARN("errors"), UI_WARN("에러"));
    if (member->called)
        return SAY(UI_WARN("waiting"), UI_WARN("대기 중"));
    if (member->ejected)
        return UI_FIT(columns, SAY(UI_WARN("unhealthy"), UI_WARN("헬스 체크 실패")),
                      SAY(UI_WARN("failing"), UI_WARN("비정상")));
    if (redis_has_role(tiers->snapshot, component, "replica") ||
        redis_has_role(tiers->snapshot, component, "standby"))
        return SAY("replica", "레플리카");
    bool is_master = tier->count > 1 && redis_has_role(tiers->snapshot, component, "master");
    if (is_master && index > 0 &&
        !redis_has_role(tiers->snapshot, tier->members[0].component, "replica"))
        return frame_context_print(frame, UI_WARN("%s"),
                                   UI_FIT(columns, SAY("promoted, unused", "승격됨, 요청 없음"),
                                          SAY("promoted", "승격됨"), SAY("idle", "승격")));
    if (is_master)
        return SAY("master", "마스터");
    return component->kind == KIND_BALANCER && component->family != component->id
               ? SAY("standby", "스탠바이")
               : SAY("idle", "유휴");
}

/* A balancer stops calling a dead backend, but without another one the path still ends there. */
enum ui_wire_state tier_get_inbound_wire_state(const struct tier *tier, int index)
{
    const struct tier_member *member = &tier->members[index];
    bool path_ends = tier_is_sending(tier->callers) && is_tier_down(tier);
    if (member->state)
        return member->called || path_ends ? WIRE_FAILING : WIRE_UNUSED;
    if (member->ejected || (member->is_cut_off && !member->called))
        return WIRE_FAILING;
    return member->called ? WIRE_FLOWING : WIRE_UNUSED;
}

const char *tiers_format_member_title(struct frame_context *frame, const struct tiers *tiers,
                                      const struct part *component, int columns)
{
    const char *title = frame_context_title(frame, 0, component);
    struct failover roles;
    if (part_is_user(component))
        title = frame_context_job(frame, 0, component);
    else if (!frame_context_shows_identifiers(frame) && component->kind == KIND_STORE &&
             failover_read_roles(tiers->snapshot, &roles) && roles.right &&
             roles.left->family == roles.right->family)
        title = failover_name_role(frame, &roles, component);

    if (ui_width(title) > columns && title != component->name && component->kind == KIND_BALANCER)
        title = component->family == component->id ? SAY("balancer", "밸런서")
                                                   : SAY("standby", "예비 밸런서");
    if (ui_width(title) > columns)
        title = component->name;
    return ui_width(title) <= columns ? title
                                      : frame_context_print(frame, "%.*s..", columns - 2, title);
}

/* --- From left to right ----------------------------------------------------------------------- */

static int get_wire_row(const struct tier_member *member)
{
    return member->area.row + (member->area.rows - 1) / 2;
}

/* A member without the rows for a box is a filled label with its name. */
static void draw_member_label(struct canvas *canvas, const struct tier_member *member,
                              const char *title, const char *status)
{
    struct rect area = member->area;
    int end = area.column + area.columns - 1;
    ui_regions_add(canvas, area, NULL, member->component->name);
    if (canvas->flat) {
        ui_text(canvas, area.row, area.column, 0, member->state ? STYLE_BAD : STYLE_LINE, "[");
        ui_text(canvas, area.row, end, 0, member->state ? STYLE_BAD : STYLE_LINE, "]");
    } else {
        canvas_fill(canvas, area.row, area.column, 1, area.columns,
                    member->state ? STYLE_BAD : STYLE_SURFACE);
    }
    bool reversed = member->state && !canvas->flat;
    int column = ui_text(canvas, area.row, area.column + 1, 0,
                         reversed ? STYLE_BASE | STYLE_BOLD : STYLE_STRONG, title);
    char plain[LINE_BYTES];
    ui_unstyled(plain, sizeof plain, status);
    ui_right(canvas, area.row, end, reversed ? STYLE_BASE | STYLE_BOLD : STYLE_MUTED,
             UI_FIT(end - column - 1, reversed ? plain : status, member->state ? "×" : ""));
}

/* Sentinels have no boxes, but they die with the hosts that they share. */
static const char *format_sentinel_count(struct frame_context *frame, const struct tiers *tiers,
                                         int box_columns)
{
    if (tiers->live_sentinels < tiers->sentinels)
        return UI_FIT(
            box_columns - 5,
            PRINT("%d/%d Sentinels up", "Sentinel %d/%d대 동작", tiers->live_sentinels,
                  tiers->sentinels),
            PRINT("%d/%d Sentinels", "Sentinel %d/%d", tiers->live_sentinels, tiers->sentinels));
    return PRINT("%d Sentinels", "Sentinel %d대", tiers->sentinels);
}

static void draw_tier_boxes(struct frame_context *frame, const struct tiers *tiers,
                            const struct tier *tier, struct canvas *canvas, bool is_framed)
{
    for (int i = 0; i < tier->count; i++) {
        const struct tier_member *member = &tier->members[i];
        struct rect area = member->area;
        const char *title =
            tiers_format_member_title(frame, tiers, member->component, area.columns - 4);
        int room = area.columns - (area.rows == 1 ? 3 + 2 * is_framed + ui_width(title) : 4);
        const char *status = tiers_format_member_status(frame, tiers, tier, i, room);
        struct ui_box box = {.title = title,
                             .component = member->component->name,
                             .border = member->state ? STYLE_BAD : STYLE_TEXT,
                             .lines = {status}};
        bool needs_product = frame_context_shows_identifiers(frame);
        if (member->component->kind == KIND_MYSQL && needs_product)
            box.tag = "MySQL";
        if (member->component->kind == KIND_STORE) {
            box.tag = needs_product || tier->count > 1 ? "Redis" : NULL;
            if (tiers->sentinels && i == tier->count - 1)
                box.legend = format_sentinel_count(frame, tiers, area.columns);
            if (member->component->is_partitioned)
                box.legend = SAY(UI_BAD("× split"), UI_BAD("× 단절"));
        }
        if (area.rows > 1) {
            ui_box(canvas, area, &box);
        } else if (is_framed) {
            ui_text(canvas, area.row, area.column + 2, 0,
                    member->state ? STYLE_BAD | STYLE_BOLD : STYLE_STRONG, title);
            ui_right(canvas, area.row, area.column + area.columns - 2, STYLE_MUTED,
                     UI_FIT(room, status));
            ui_regions_add_box(canvas, area, &box); /* A phone lists only the boxes. */
        } else {
            draw_member_label(canvas, member, title, status);
        }
    }
}

/* Tiers with the same callers share a column, so that an arrow can lead to each of them. */
struct tier_column {
    struct tier *first;
    int tier_count, member_count, width;
    struct tier_member *members[MAX_TIERS * TIER_MEMBERS];
};

static int choose_tier_column_width(const struct tier_column *column)
{
    const struct part *component = column->members[0]->component;
    if (column->tier_count > 1)
        return TIER_LIST_COLUMNS;
    if (component->kind == KIND_BALANCER)
        return TIER_BALANCER_COLUMNS;
    return part_keeps(component) ? TIER_STORE_COLUMNS : TIER_MIN_COLUMNS;
}

static int list_tier_columns(struct tiers *tiers, struct tier_column columns[MAX_TIERS])
{
    int count = 0;
    for (struct tier *tier = tiers->list; tier < tiers->list + tiers->count; tier++) {
        if (count == 0 || tier->callers != tier[-1].callers)
            columns[count++] = (struct tier_column){.first = tier};
        struct tier_column *column = &columns[count - 1];
        column->tier_count++;
        for (int i = 0; i < tier->count; i++)
            column->members[column->member_count++] = &tier->members[i];
        column->width = choose_tier_column_width(column);
    }
    return count;
}

int tier_list_edges(const struct tier *tier, struct ui_graph_edge *edges)
{
    const struct tier *callers = tier->callers;
    for (int i = 0; i < callers->count * tier->count; i++) {
        const int from = i / tier->count, to = i % tier->count;
        const struct tier_member *caller = &callers->members[from];
        edges[i] = (struct ui_graph_edge){get_wire_row(caller), get_wire_row(&tier->members[to]),
                                          .state = tier_get_inbound_wire_state(tier, to)};
        if (tier_is_sending(callers) && (!caller->called || caller->state))
            edges[i].state = WIRE_UNUSED;

        edges[i].is_cut =
            callers->count == 2 && caller->is_blocked && callers->members[1 - from].succeeds;
        if (edges[i].is_cut && edges[i].state == WIRE_FLOWING)
            edges[i].state = WIRE_FAILING;
    }
    return callers->count * tier->count;
}

/* One or two members get a box each, and more of them become the rows of a list. */
static void draw_tier_column(struct frame_context *frame, const struct tiers *tiers,
                             const struct tier_column *column, struct canvas *canvas, int left)
{
    int count = column->member_count, middle = (canvas->rows - 1) / 2;
    int spread = canvas->rows >= 7 ? 2 : 1, rows = canvas->rows >= 5 ? 3 : 1;
    bool is_framed = count > 2 && count + 2 <= canvas->rows;
    for (int i = 0; i < count; i++) {
        struct rect *area = &column->members[i]->area;
        if (count == 1)
            *area = shape_center_area(canvas, left, column->width, 3);
        else if (count == 2)
            *area = (struct rect){middle + (i ? spread : -spread) - rows / 2, left, rows,
                                  column->width};
        else
            *area = (struct rect){middle - (count - 1) / 2 + i, left, 1, column->width};
    }

    if (is_framed) {
        const char *sentinels =
            tiers->sentinels ? format_sentinel_count(frame, tiers, column->width) : NULL;
        ui_frame(canvas, shape_center_area(canvas, left, column->width, count + 2), 0,
                 &(struct ui_frame){.tag = sentinels});
    }
    for (int i = 0; i < column->tier_count; i++)
        draw_tier_boxes(frame, tiers, column->first + i, canvas, is_framed);
    if (count == 2 && rows > 1 && spread == 1) { /* The two boxes share a border. */
        enum style style = column->members[1]->state ? STYLE_BAD : STYLE_LINE;
        ui_text(canvas, middle, left, 0, style, "├");
        ui_text(canvas, middle, left + column->width - 1, 0, style, "┤");
    }
}

/* Returns false, and draws nothing, if the columns do not fit. */
static bool draw_tiers_left_to_right(struct frame_context *frame, struct tiers *tiers,
                                     struct canvas *canvas)
{
    struct tier_column columns[MAX_TIERS];
    struct ui_graph_column places[MAX_TIERS];
    const int count = list_tier_columns(tiers, columns);
    for (int i = 0; i < count; i++) {
        const int width = columns[i].width;
        if (columns[i].member_count > canvas->rows)
            return false;
        places[i] =
            (struct ui_graph_column){{width, width + 1, width + TIER_MAX_EXTRA_COLUMNS},
                                     .gaps = {TIER_MIN_WIRE_COLUMNS, 0, TIER_MAX_WIRE_COLUMNS}};
    }
    for (int i = 0; ui_graph_place_columns(places, count, ui_whole(canvas)) < 0; i++) {
        if (i == count || columns[i].tier_count > 1)
            return false;
        places[i].widths[0] = TIER_MIN_COLUMNS;
    }

    for (int i = 0; i < count; i++) {
        struct ui_graph_edge edges[MAX_TIERS * TIER_MEMBERS * TIER_MEMBERS];
        int edge_count = 0;
        columns[i].width = places[i].width;
        draw_tier_column(frame, tiers, &columns[i], canvas, places[i].left);
        for (int k = 0; i > 0 && k < columns[i].tier_count; k++)
            edge_count += tier_list_edges(columns[i].first + k, edges + edge_count);
        ui_graph_draw_edges(canvas, &places[i], edges, edge_count, frame->animation_tick);
    }
    return true;
}

/* --- From top to bottom ----------------------------------------------------------------------- */

/* The arrow that leads to a member is above it, or on its left if there are no rows between. */
static void draw_tiers_top_to_bottom(struct frame_context *frame, struct tiers *tiers,
                                     struct canvas *canvas)
{
    bool spaced = canvas->rows >= 2 * tiers->count - 1;
    int step = 1 + spaced, top = (canvas->rows - 1 - step * (tiers->count - 1)) / 2;
    /* If one row is missing, the users are left out. */
    int first = canvas->rows < tiers->count;
    int half = ui_min(canvas->columns / 2, 26), left = (canvas->columns - 2 * half) / 2;
    for (int i = first; i < tiers->count; i++) {
        struct tier *tier = &tiers->list[i];
        for (int k = 0; k < tier->count; k++) {
            struct tier_member *member = &tier->members[k];
            int width = tier->count > 1 ? half - 1 : 2 * half - 1, row = top + (i - first) * step;
            member->area = (struct rect){row, left + k * half + 1, 1, width};
            const char *title =
                tiers_format_member_title(frame, tiers, member->component, width - 4);
            draw_member_label(
                canvas, member, title,
                tiers_format_member_status(frame, tiers, tier, k, width - 3 - ui_width(title)));
            enum ui_wire_state state = i > 0 ? tier_get_inbound_wire_state(tier, k) : WIRE_UNUSED;
            int column = spaced ? member->area.column + width / 2 : member->area.column - 1;
            if (state == WIRE_FLOWING && tier->callers != tier - 1)
                ui_graph_draw_arrowhead(canvas, row, member->area.column - 1, state, "▶");
            else if (state != WIRE_UNUSED)
                ui_graph_draw_arrowhead(canvas, row - spaced, column, state, spaced ? "▼" : "▶");
            else if (spaced && i > 0)
                ui_text(canvas, row - 1, column, 0, STYLE_LINE, "┊");
        }
    }
}

bool tiers_can_show_system(const struct frame_context *frame)
{
    struct tiers tiers;
    return tiers_read_state(frame, TIER_MAX_BOXES, &tiers);
}

bool tiers_draw_system(struct frame_context *frame, struct canvas *canvas)
{
    struct tiers tiers;
    if (canvas->rows < TIERS_MIN_ROWS || canvas->columns < TIERS_MIN_COLUMNS ||
        !tiers_read_state(frame, TIER_MAX_BOXES, &tiers))
        return false;
    if (!split_brain_draw_sides(frame, canvas) && !draw_tiers_left_to_right(frame, &tiers, canvas))
        draw_tiers_top_to_bottom(frame, &tiers, canvas);
    return true;
}
