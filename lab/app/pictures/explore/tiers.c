/*
 * Draws `view: map` in Explore, and `view: checks` with a standby balancer. Both show the path of a
 * request through tiers that have one or two components.
 */
#include <assert.h>

#include "lab/app/pictures/explore/explore.h"
#include "lab/app/pictures/explore/shapes.h"

enum {
    MAX_TIERS = 5,
    TIER_MEMBERS = 2,
    TIER_MIN_COLUMNS = 12,
    TIER_MAX_COLUMNS = 21,
    TIER_MIN_WIRE_COLUMNS = 4,
    TIERS_MIN_ROWS = 4,
    TIERS_MIN_COLUMNS = 34
};

struct tier_member {
    const struct part *component;
    const char *state; /* It is NULL while the component runs. */
    bool called;       /* Requests are sent to it. */
    bool ejected;      /* It runs, but the balancer has no backend that passes its checks. */
    bool is_cut_off;   /* The network drops the requests of one of its callers. */
    bool is_blocked;   /* It is an app whose own target is stopped or unreachable. */
    bool succeeds;     /* It runs, and so does a path from it to the last tier. */
    struct rect area;
};

struct tier {
    struct tier_member members[TIER_MEMBERS];
    int count;
    /* This is the previous tier, unless the same servers call both that tier and this one. */
    const struct tier *callers;
};

struct tiers {
    const struct look *snapshot;
    struct tier list[MAX_TIERS];
    int count, sentinels, live_sentinels;
};

/* --- The system ------------------------------------------------------------------------------- */

static const struct look_call *find_request_call(const struct look *snapshot,
                                                 const struct part *from, const struct part *to)
{
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++)
        if (call->from == from->id && call->to == to->id && !call->copies)
            return call;
    return NULL;
}

static bool tiers_contain_component(const struct tiers *tiers, const struct part *component)
{
    for (int i = 0; i < tiers->count; i++)
        for (int k = 0; k < tiers->list[i].count; k++)
            if (tiers->list[i].members[k].component == component)
                return true;
    return false;
}

/* A standby or a replica belongs to the tier of the component that it can replace. */
static bool tier_calls_replica_group(const struct look *snapshot, const struct tier *tier,
                                     uint32_t family)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        for (int i = 0; component->family == family && i < tier->count; i++)
            if (find_request_call(snapshot, tier->members[i].component, component))
                return true;
    return false;
}

static bool is_process_without_tier(const struct tiers *tiers, const struct part *component)
{
    return catalog[component->kind]->process && component->kind != KIND_SENTINEL &&
           component->kind != KIND_ENDPOINT && !tiers_contain_component(tiers, component);
}

/* Adds the next tier that `callers` use. Returns false if there is none. */
static bool add_called_tier(const struct frame_context *frame, struct tiers *tiers,
                            const struct tier *callers)
{
    const struct look *snapshot = tiers->snapshot;
    struct tier next = {.callers = callers};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count && next.count < TIER_MEMBERS;
         component++)
        if (is_process_without_tier(tiers, component) &&
            (!next.count || component->kind == next.members[0].component->kind) &&
            tier_calls_replica_group(snapshot, callers, component->family))
            next.members[next.count++] = (struct tier_member){
                .component = component, .state = shape_get_component_state(frame, component)};
    if (next.count > 0)
        tiers->list[tiers->count++] = next;
    return next.count > 0;
}

/* Returns false unless every process belongs to a tier. */
static bool group_processes_into_tiers(const struct frame_context *frame, struct tiers *tiers)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *end = snapshot->parts + snapshot->part_count, *client = look_user(snapshot);
    *tiers = (struct tiers){.snapshot = snapshot,
                            .list = {{.members = {{.component = client}}, .count = 1}},
                            .count = 1};
    if (!client || client->stays || snapshot->omitted_processes)
        return false;
    while (tiers->count < MAX_TIERS) {
        const struct tier *last = &tiers->list[tiers->count - 1];
        if (add_called_tier(frame, tiers, last))
            continue;
        /* A server needs all its dependencies, but a balancer needs only one backend. */
        if (!last->callers || last->callers->members[0].component->kind != KIND_SERVER ||
            !add_called_tier(frame, tiers, last->callers))
            break;
    }
    for (const struct part *part = snapshot->parts; part < end; part++) {
        tiers->sentinels += part->kind == KIND_SENTINEL;
        tiers->live_sentinels +=
            part->kind == KIND_SENTINEL && !shape_get_component_state(frame, part);
        if (is_process_without_tier(tiers, part))
            return false;
    }
    return tiers->count > 1;
}

/* The drawing says only whether a component serves requests.  That is misleading if two members of
 * a tier have different jobs, or if a caller can do without the tier. */
static bool are_tiers_redundant(const struct tiers *tiers)
{
    for (int i = 1; i < tiers->count; i++) {
        const struct tier *tier = &tiers->list[i];
        const struct part *first = tier->members[0].component,
                          *caller = tier->callers->members[0].component;
        const struct look_call *call = find_request_call(tiers->snapshot, caller, first);
        /* Behind a DNS endpoint, the call to the endpoint says whether the tier is needed. */
        for (const struct part *part = tiers->snapshot->parts;
             part < tiers->snapshot->parts + tiers->snapshot->part_count; part++)
            if (part->kind == KIND_ENDPOINT && part->to == first->id)
                call = find_request_call(tiers->snapshot, caller, part);
        if (call && (call->optional || call->taken))
            return false;
        if (tier->count > 1 && tier->members[1].component->family != first->family &&
            caller->kind != KIND_BALANCER)
            return false;
    }
    return true;
}

static bool is_tier_sending_requests(const struct tier *tier)
{
    for (int i = 0; i < tier->count; i++)
        if (tier->members[i].called && !tier->members[i].state)
            return true;
    return false;
}

static void trace_requests_through_tiers(const struct frame_context *frame, struct tiers *tiers)
{
    struct tier_member *client = &tiers->list[0].members[0];
    client->called = frame_context_client_is_active(frame, 0, client->component);
    for (int i = 1; i < tiers->count; i++)
        for (int from = 0; from < tiers->list[i].callers->count; from++)
            for (int to = 0; to < tiers->list[i].count; to++) {
                struct tier_member *caller =
                    &tiers->list[tiers->list[i].callers - tiers->list].members[from];
                struct tier_member *callee = &tiers->list[i].members[to];
                const struct look_call *call =
                    find_request_call(tiers->snapshot, caller->component, callee->component);
                if (!caller->called || caller->state || !call || !call->used)
                    continue;
                callee->called |= !call->cut;
                callee->is_cut_off |= call->cut;
                caller->is_blocked |=
                    caller->component->kind == KIND_SERVER && (call->cut || callee->state);
            }
    /* A path can be complete and still fail, as with a read-only replica or a stale connection. */
    bool is_stalled = look_number(tiers->snapshot, client->component, "failed") > 0 &&
                      look_number(tiers->snapshot, client->component, "throughput") == 0;
    bool next_succeeds = true;
    for (int i = tiers->count - 1; i >= 0; i--) {
        struct tier *tier = &tiers->list[i];
        bool any_succeeds = false;
        bool has_no_backend = i > 0 && tier->callers->members[0].component->kind == KIND_BALANCER &&
                              is_tier_sending_requests(tier->callers) &&
                              !is_tier_sending_requests(tier);
        for (int k = 0; k < tier->count; k++) {
            struct tier_member *member = &tier->members[k];
            bool rejects_writes = redis_has_role(tiers->snapshot, member->component, "replica") &&
                                  writes_of_all(tiers->snapshot).acked > 0;
            member->ejected = has_no_backend && !member->state && !member->is_cut_off;
            member->succeeds = member->called && !member->state && !member->is_blocked &&
                               next_succeeds && !is_stalled && !rejects_writes;
            any_succeeds = any_succeeds || member->succeeds;
        }
        next_succeeds = any_succeeds;
    }
}

static bool is_tier_down(const struct tier *tier)
{
    assert(tier->count > 0 && tier->count <= TIER_MEMBERS);
    return tier->members[0].state && tier->members[tier->count - 1].state;
}

static const char *format_member_status(struct frame_context *frame, const struct tiers *tiers,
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
        return SAY(UI_FLOW("serving"), UI_FLOW("처리 중"));
    if (member->called && redis_has_role(tiers->snapshot, component, "replica"))
        return UI_FIT(columns, SAY(UI_WARN("read-only"), UI_WARN("읽기 전용")),
                      SAY(UI_WARN("errors"), UI_WARN("에러")));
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
static enum ui_wire_state get_inbound_wire_state(const struct tier *tier, int index)
{
    const struct tier_member *member = &tier->members[index];
    bool path_ends = is_tier_sending_requests(tier->callers) && is_tier_down(tier);
    if (member->state)
        return member->called || path_ends ? WIRE_FAILING : WIRE_UNUSED;
    if (member->ejected || (member->is_cut_off && !member->called))
        return WIRE_FAILING;
    return member->called ? WIRE_FLOWING : WIRE_UNUSED;
}

static const char *format_member_title(struct frame_context *frame, const struct tiers *tiers,
                                       const struct part *component, int columns)
{
    const char *title = component == tiers->list[0].members[0].component
                            ? shape_get_client_title(frame, component)
                            : component->name;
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
static const char *format_sentinel_count(struct frame_context *frame, const struct tiers *tiers)
{
    if (tiers->live_sentinels < tiers->sentinels)
        return PRINT("%d/%d Sentinels", "Sentinel %d/%d", tiers->live_sentinels, tiers->sentinels);
    return PRINT("%d Sentinels", "Sentinel %d대", tiers->sentinels);
}

static void draw_tier_boxes(struct frame_context *frame, const struct tiers *tiers,
                            const struct tier *tier, struct canvas *canvas)
{
    for (int i = 0; i < tier->count; i++) {
        const struct tier_member *member = &tier->members[i];
        struct rect area = member->area;
        const char *title = format_member_title(frame, tiers, member->component, area.columns - 4);
        int room = area.columns - (area.rows == 1 ? 3 + ui_width(title) : 4);
        const char *status = format_member_status(frame, tiers, tier, i, room);
        struct ui_box box = {.title = title,
                             .component = member->component->name,
                             .border = member->state ? STYLE_BAD : STYLE_TEXT,
                             .lines = {status}};
        if (member->component->kind == KIND_MYSQL)
            box.tag = "MySQL";
        if (member->component->kind == KIND_STORE) {
            box.tag = "Redis";
            if (tiers->sentinels && i == tier->count - 1)
                box.legend = format_sentinel_count(frame, tiers);
            if (member->component->is_partitioned)
                box.legend = SAY(UI_BAD("× split"), UI_BAD("× 단절"));
        }
        if (area.rows == 1)
            draw_member_label(canvas, member, title, status);
        else
            ui_box(canvas, area, &box);
    }
    struct rect upper = tier->members[0].area, lower = tier->members[tier->count - 1].area;
    if (upper.rows > 1 && lower.row == upper.row + upper.rows - 1) { /* They share a border. */
        enum style style = tier->members[1].state ? STYLE_BAD : STYLE_LINE;
        ui_text(canvas, lower.row, lower.column, 0, style, "├");
        ui_text(canvas, lower.row, lower.column + lower.columns - 1, 0, style, "┤");
    }
}

/* Draws a wire without an arrowhead, because it ends at a junction. */
static void draw_wire_to_junction(struct canvas *canvas, int row, int from, int to, bool flowing,
                                  unsigned beat)
{
    for (int column = from; column < to; column++) {
        bool dot = flowing && (column - from) % 4 == (int)((beat + 1) % 4);
        ui_text(canvas, row, column, 0, dot ? STYLE_FLOW : STYLE_LINE,
                dot       ? "●"
                : flowing ? "─"
                          : "╌");
    }
}

static void draw_tier_wires(const struct frame_context *frame, const struct tier *tier,
                            struct canvas *canvas)
{
    const struct tier *callers = tier - 1;
    int from = callers->members[0].area.column + callers->members[0].area.columns;
    int to = tier->members[0].area.column, junction = from + (to - from - 1) / 2;
    bool forks = tier->count > 1, merges = callers->count > 1;
    const struct tier *pair = forks ? tier : callers;
    int top = get_wire_row(&pair->members[0]),
        bottom = get_wire_row(&pair->members[pair->count - 1]);
    for (int i = 0; i < tier->count; i++) {
        int start = forks || merges ? junction + 1 : from;
        ui_wire(canvas, get_wire_row(&tier->members[i]), start, to - start,
                &(struct ui_wire){.state = get_inbound_wire_state(tier, i),
                                  .animation_step = frame->animation_tick});
    }
    if (!forks && !merges)
        return;
    for (int i = 0; i < callers->count; i++) {
        const struct tier_member *caller = &callers->members[i];
        draw_wire_to_junction(canvas, get_wire_row(caller), from, junction,
                              caller->called && !caller->state, frame->animation_tick);
        /* Beyond the junction, the wire shows the other app's traffic. */
        if (merges && caller->is_blocked && callers->members[1 - i].succeeds)
            ui_text(canvas, get_wire_row(caller), junction - 1, 0, STYLE_BAD | STYLE_BOLD, "×");
    }
    int middle = get_wire_row(forks ? &callers->members[0] : &tier->members[0]);
    for (int row = top; row <= bottom; row++) {
        const char *glyph = row == top      ? !merges ? "╭"
                                              : forks ? "┬"
                                                      : "╮"
                            : row == bottom ? !merges ? "╰"
                                              : forks ? "┴"
                                                      : "╯"
                            : row != middle ? "│"
                            : forks         ? "┤"
                                            : "├";
        ui_text(canvas, row, junction, 0, STYLE_LINE, glyph);
    }
}

static void draw_tiers_left_to_right(struct frame_context *frame, struct tiers *tiers,
                                     struct canvas *canvas)
{
    assert(tiers->count > 1);
    int gaps = tiers->count - 1, middle = (canvas->rows - 1) / 2;
    int wire = canvas->columns >= 100 ? 10 : 5;
    if (tiers->count == MAX_TIERS)
        wire = ui_max(wire / 2, TIER_MIN_WIRE_COLUMNS);
    int width = ui_min((canvas->columns - gaps * wire) / tiers->count, TIER_MAX_COLUMNS);
    width = ui_max(width, TIER_MIN_COLUMNS);
    int step = ui_min((canvas->columns - width) / gaps, 2 * TIER_MAX_COLUMNS);
    int left = (canvas->columns - width - gaps * step) / 2;
    int spread = canvas->rows >= 7 ? 2 : 1, rows = canvas->rows >= 5 ? 3 : 1;
    for (int i = 0; i < tiers->count; i++) {
        struct tier *tier = &tiers->list[i];
        tier->members[0].area =
            shape_center_area(canvas, left + i * step, width, canvas->rows >= 5 ? 5 : 3);
        for (int k = 0; tier->count > 1 && k < tier->count; k++)
            tier->members[k].area = (struct rect){middle + (k ? spread : -spread) - rows / 2,
                                                  left + i * step, rows, width};
        draw_tier_boxes(frame, tiers, tier, canvas);
        /* A wire would suggest that one dependency calls the other. */
        if (i > 0 && tier->callers != tier - 1)
            ui_text(canvas, middle, left + i * step - (step - width + 1) / 2, 0, STYLE_MUTED, "+");
        else if (i > 0)
            draw_tier_wires(frame, tier, canvas);
    }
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
            const char *title = format_member_title(frame, tiers, member->component, width - 4);
            draw_member_label(
                canvas, member, title,
                format_member_status(frame, tiers, tier, k, width - 3 - ui_width(title)));
            enum ui_wire_state state = i > 0 ? get_inbound_wire_state(tier, k) : WIRE_UNUSED;
            int column = spaced ? member->area.column + width / 2 : member->area.column - 1;
            if (state == WIRE_FAILING)
                ui_text(canvas, row - spaced, column, 0, STYLE_BAD | STYLE_BOLD, "×");
            else if (state == WIRE_FLOWING && tier->callers != tier - 1)
                ui_text(canvas, row - spaced, column, 0, STYLE_FLOW, "+");
            else if (state == WIRE_FLOWING)
                ui_text(canvas, row - spaced, column, 0, STYLE_FLOW, spaced ? "▼" : "▶");
            else if (spaced && i > 0)
                ui_text(canvas, row - 1, column, 0, STYLE_LINE, "┊");
        }
    }
}

bool tiers_can_show_system(const struct frame_context *frame)
{
    struct tiers tiers;
    return group_processes_into_tiers(frame, &tiers) && are_tiers_redundant(&tiers);
}

bool tiers_draw_system(struct frame_context *frame, struct canvas *canvas)
{
    struct tiers tiers;
    if (canvas->rows < TIERS_MIN_ROWS || canvas->columns < TIERS_MIN_COLUMNS ||
        !group_processes_into_tiers(frame, &tiers) || !are_tiers_redundant(&tiers))
        return false;
    trace_requests_through_tiers(frame, &tiers);
    if (canvas->columns >=
        tiers.count * (TIER_MIN_COLUMNS + TIER_MIN_WIRE_COLUMNS) - TIER_MIN_WIRE_COLUMNS)
        draw_tiers_left_to_right(frame, &tiers, canvas);
    else
        draw_tiers_top_to_bottom(frame, &tiers, canvas);
    return true;
}
