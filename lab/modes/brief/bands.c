/* Lays out the bands, and writes their labels. See bands.h. */
#include <string.h>

#include "lab/modes/brief/bands_layout.h"
#include "lab/session/snapshot/job_name.h"

#define BANDS_MIN_GUTTER   4
#define BANDS_MAX_GUTTER   14
#define BANDS_PLAIN_GUTTER 2 /* The gap before the tier that has no wires. */
#define BANDS_NOTE_COLUMNS 4 /* Room for DEAD, or a price in dollars. */

/* The widths leave room for the longest state, so that no column moves during a run. */
static const struct {
    struct words heading, short_heading;
    int width;
} bands_tiers[TIERS] = {
    [TIER_BALANCER] = {{{"HAProxy", "HAProxy"}}, {{"LB", "LB"}}, 7},
    [TIER_SERVER] = {{{"Server", "서버"}}, {{"App", "서버"}}, 11},
    [TIER_BROKER] = {{{"Broker", "브로커"}}, {{"Queue", "큐"}}, 8},
    [TIER_WORKER] = {{{"Consumer", "컨슈머"}}, {{"Work", "워커"}}, 8},
    [TIER_STORE] = {{{"Redis", "Redis"}}, {{"Redis", "Redis"}}, 8},
    [TIER_POOLER] = {{{"PgBouncer", "PgBouncer"}}, {{"Pool", "풀"}}, 9},
    [TIER_DATABASE] = {{{"Database", "DB"}}, {{"DB", "DB"}}, 10},
    [TIER_OTHER] = {{{"", ""}}, {{"", ""}}, 10},
};

static enum bands_tier bands_find_tier(const struct part *component,
                                       const struct bands_options *options)
{
    static const enum bands_tier tiers[KIND_COUNT] = {
        [KIND_BALANCER] = TIER_BALANCER, [KIND_SERVER] = TIER_SERVER,
        [KIND_RABBITMQ] = TIER_BROKER,   [KIND_KAFKA] = TIER_BROKER,
        [KIND_WORKER] = TIER_WORKER,     [KIND_STORE] = TIER_STORE,
        [KIND_PGBOUNCER] = TIER_POOLER,  [KIND_POSTGRES] = TIER_DATABASE,
        [KIND_MYSQL] = TIER_DATABASE,    [KIND_MARIADB] = TIER_DATABASE,
        [KIND_SENTINEL] = TIER_OTHER,    [KIND_MONITOR] = TIER_OTHER};
    if (part_is_user(component))
        return TIER_USERS;
    if (tiers[component->kind] != TIER_USERS)
        return tiers[component->kind];

    /* A DNS endpoint or an autoscaler matters only where the user can edit it. */
    if (options->selected && catalog[component->kind]->process)
        return TIER_OTHER;
    return TIER_NONE;
}

/* --- Layout ----------------------------------------------------------------------------------- */

static const char *bands_format_price(struct frame_context *frame, const struct part *host,
                                      const struct bands_options *options)
{
    if (!options->price)
        return NULL;
    return options->price(frame, host);
}

/* Places the host's components from `row` on, and returns the height of its band. */
static int bands_place_host(struct bands_layout *layout, const struct look *snapshot,
                            const struct part *host, int row)
{
    int counts[TIERS] = {0}, rows = 0;
    bool has_users = false;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        struct bands_cell *cell = &layout->cells[i];
        if (snapshot->parts[i].machine != host->id || cell->tier == TIER_NONE)
            continue;
        has_users |= cell->tier == TIER_USERS;
        if (cell->tier == TIER_USERS)
            continue;
        cell->row = row + counts[cell->tier]++;
        rows = ui_max(rows, counts[cell->tier]);
    }

    /* An empty host still costs money, but the users' own devices are no part of a design. */
    return ui_max(rows, !has_users);
}

static void bands_place_rows(struct bands_layout *layout, const struct look *snapshot,
                             bool is_spaced)
{
    layout->rows = 1;
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        if (snapshot->parts[i].kind != KIND_MACHINE)
            continue;
        const int row = layout->rows + (is_spaced && layout->rows > 1);
        const int rows = bands_place_host(layout, snapshot, &snapshot->parts[i], row);
        if (rows == 0)
            continue;
        layout->cells[i] = (struct bands_cell){.tier = TIER_NONE, .row = row, .rows = rows};
        layout->rows = row + rows;
    }
}

static void bands_measure_columns(struct bands_layout *layout, struct frame_context *frame,
                                  const struct bands_options *options, int *name_columns)
{
    const struct look *snapshot = frame->looks[0];
    int note_columns = BANDS_NOTE_COLUMNS;

    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct part *component = &snapshot->parts[i];
        const struct bands_cell *cell = &layout->cells[i];
        if (cell->rows) {
            *name_columns = ui_max(*name_columns, ui_width(component->name));
            note_columns =
                ui_max(note_columns, ui_width(bands_format_price(frame, component, options)));
        }
        if (cell->tier == TIER_NONE)
            continue;

        struct bands_column *column = &layout->columns[cell->tier];
        if (!column->first)
            column->first = component;
        column->width = ui_max(column->width, bands_tiers[cell->tier].width);
        if (options->selected)
            column->width = ui_max(column->width, ui_width(component->name));
    }

    struct bands_column *hosts = &layout->columns[TIER_USERS];
    hosts->width = ui_max(hosts->width, *name_columns + 1 + note_columns);
}

static void bands_place_columns(struct bands_layout *layout, struct frame_context *frame,
                                int columns, const struct bands_options *options)
{
    int name_columns = 0, count = 0, used = 2;
    bands_measure_columns(layout, frame, options, &name_columns);
    for (enum bands_tier tier = TIER_USERS; tier < TIERS; tier++) {
        used += layout->columns[tier].width;
        count += tier != TIER_USERS && layout->columns[tier].first;
    }

    const bool has_other = layout->columns[TIER_OTHER].first;
    int gutter = (columns - used - has_other * BANDS_PLAIN_GUTTER) / ui_max(1, count - has_other);
    gutter = ui_min(gutter, BANDS_MAX_GUTTER);
    layout->is_compact = gutter < BANDS_MIN_GUTTER;
    layout->columns[TIER_USERS].start = 1;
    if (layout->is_compact)
        layout->columns[TIER_USERS].width = ui_min(name_columns, columns / 4);

    const int hosts_end = 1 + layout->columns[TIER_USERS].width;
    for (int tier = TIER_BALANCER, end = hosts_end; tier < TIERS; tier++) {
        struct bands_column *column = &layout->columns[tier];
        if (!column->first)
            continue;
        column->trunk = end + ui_max(1, (gutter - 2) / 2);
        column->start = end + gutter;
        if (layout->is_compact) {
            column->start = end + 1;
            column->width = (columns - hosts_end) / count - 1;
        } else if (tier == TIER_OTHER) {
            column->start = end + BANDS_PLAIN_GUTTER;
        }
        end = column->start + column->width;
    }
}

static bool bands_needs_lane(const struct bands_layout *layout, const struct look *snapshot)
{
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++) {
        const struct part *from = look_part_id(snapshot, call->from);
        const struct part *to = look_part_id(snapshot, call->to);
        if (!from || !to)
            continue;
        const enum bands_tier source = layout->cells[from - snapshot->parts].tier;
        enum bands_tier target = layout->cells[to - snapshot->parts].tier;
        if (to->kind == KIND_ENDPOINT)
            target = TIER_DATABASE;
        if (target < TIER_OTHER && source < target && bands_find_next_tier(layout, source) < target)
            return true;
    }
    return false;
}

static void bands_lay_out(struct bands_layout *layout, struct frame_context *frame, int columns,
                          bool is_spaced, const struct bands_options *options)
{
    const struct look *snapshot = frame->looks[0];
    *layout = (struct bands_layout){0};
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const enum bands_tier tier = bands_find_tier(&snapshot->parts[i], options);
        layout->cells[i] = (struct bands_cell){.tier = tier, .row = -(tier != TIER_USERS)};
    }

    bands_place_rows(layout, snapshot, is_spaced);
    bands_place_columns(layout, frame, columns, options);
    if (!options->omits_traffic && !layout->is_compact && bands_needs_lane(layout, snapshot))
        layout->lane = layout->rows++;
}

/* Keeps the bands that fit, beginning late enough that the selected component is among them. */
static void bands_clip_rows(struct bands_layout *layout, const struct look *snapshot, int rows,
                            const char *selected_name)
{
    const struct part *selected = selected_name ? look_part(snapshot, selected_name) : NULL;
    const bool only_lane_is_over = layout->lane == rows;
    const int end = rows - !only_lane_is_over;
    int shift = 0;
    if (selected)
        shift = ui_max(0, layout->cells[selected - snapshot->parts].row + 1 - end);

    for (struct bands_cell *cell = layout->cells; cell < layout->cells + snapshot->part_count;
         cell++) {
        if (cell->row <= 0)
            continue;
        cell->row -= shift;
        if (cell->row > 0 && cell->row < end) {
            cell->rows = ui_min(cell->rows, end - cell->row);
            continue;
        }
        layout->omitted_hosts += cell->rows > 0;
        cell->row = -1;
    }
    layout->lane = 0;
    layout->rows = rows;
}

int bands_count_rows(struct frame_context *frame, int columns, bool is_spaced,
                     const struct bands_options *options)
{
    struct bands_layout layout;
    bands_lay_out(&layout, frame, columns, is_spaced, options);
    return layout.rows;
}

/* --- Labels ----------------------------------------------------------------------------------- */

static bool bands_is_chat(const struct look *snapshot)
{
    const struct part *users = look_user(snapshot);
    return users && users->stays && !snapshot->crowd.is_location;
}

static const char *bands_name_tier(struct frame_context *frame, const struct bands_layout *layout,
                                   enum bands_tier tier)
{
    const struct look *snapshot = frame->looks[0];
    const struct bands_column *column = &layout->columns[tier];
    const enum language language = frame->model->language;
    const char *heading = bands_tiers[tier].heading.in[language];
    const char *short_heading = bands_tiers[tier].short_heading.in[language];

    if (tier == TIER_BALANCER && look_is_nginx(snapshot, column->first)) {
        heading = "nginx";
    } else if (tier == TIER_SERVER && bands_is_chat(snapshot)) {
        heading = tr(language, "Chat server", "채팅 서버");
        short_heading = tr(language, "Chat", "채팅");
    } else if (tier == TIER_BROKER || tier == TIER_DATABASE) {
        return UI_FIT(column->width, job_name_of_kind(column->first->kind, language), heading,
                      short_heading);
    }
    return UI_FIT(column->width, heading, short_heading);
}

static bool bands_is_spare(const struct look *snapshot, const struct part *component)
{
    if (component->kind == KIND_BALANCER)
        return component->family != component->id &&
               look_number(snapshot, component, "addresses") < 2;

    for (uint32_t i = 0; i < snapshot->call_count; i++)
        if (snapshot->calls[i].copies && snapshot->calls[i].to == component->id)
            return true;
    return false;
}

/* Stranded users belong to a dead server only if nothing before it is dead too. */
static bool bands_strands_users(const struct frame_context *frame, const struct part *server)
{
    const struct look *snapshot = frame->looks[0];
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++)
        if (other != server && (other->kind == KIND_BALANCER || other->kind == KIND_SERVER) &&
            !other->up)
            return false;
    return server->kind == KIND_SERVER && snapshot->status.requests.stranded > 0;
}

static const char *bands_describe_failure(struct frame_context *frame, const struct part *component,
                                          int columns)
{
    const enum language language = frame->model->language;
    const char *down = tr(language, "down", "다운");
    if (bands_strands_users(frame, component)) {
        const char *count = frame_context_count(frame, frame->looks[0]->status.requests.stranded);
        return UI_FIT(columns,
                      frame_context_print(frame, tr(language, "%s stuck", "%s명 고립"), count),
                      down);
    }
    if (component->up && component->paused)
        return UI_FIT(columns, tr(language, "frozen", "멈춤"), down);
    if (component->up)
        return UI_FIT(columns, tr(language, "starting", "시작 중"), tr(language, "start", "시작"));
    return down;
}

static const char *bands_describe_role(struct frame_context *frame, const struct part *component,
                                       enum bands_tier tier, int columns)
{
    static const struct words roles[TIERS][2] = {
        [TIER_BALANCER] = {{{"active", "활성"}}, {{"standby", "예비"}}},
        [TIER_STORE] = {{{"master", "마스터"}}, {{"replica", "레플리카"}}},
        [TIER_DATABASE] = {{{"primary", "프라이머리"}}, {{"replica", "레플리카"}}}};
    static const struct words short_roles[2] = {{{"on", "활성"}}, {{"spare", "예비"}}};
    const struct look *snapshot = frame->looks[0];
    const enum language language = frame->model->language;

    if (roles[tier][0].in[language]) {
        const bool is_spare = bands_is_spare(snapshot, component);
        if (columns < bands_tiers[tier].width)
            return short_roles[is_spare].in[language];
        return roles[tier][is_spare].in[language];
    }
    if (component->kind == KIND_SENTINEL)
        return UI_FIT(columns, "Sentinel", "Sent.");
    if (component->kind == KIND_MONITOR)
        return UI_FIT(columns, "Prometheus", "Prom.");
    if (tier != TIER_SERVER || !bands_is_chat(snapshot) || snapshot->now_ns == 0)
        return UI_FIT(columns, component->name, short_roles[0].in[language]);

    const char *count = frame_context_count(frame, component->user_count);
    return UI_FIT(columns, frame_context_print(frame, tr(language, "%s users", "%s명"), count),
                  count);
}

static bool bands_was_struck(const struct part *component, const struct bands_options *options)
{
    return options->struck && strcmp(options->struck, component->name) == 0;
}

/* Returns the column after the label. */
static int bands_draw_component(struct frame_context *frame, struct canvas *canvas,
                                struct rect cell, const struct part *component,
                                const struct bands_options *options)
{
    const enum bands_tier tier = bands_find_tier(component, options);
    const bool is_dead = frame_context_is_dead(frame, 0, component);
    const char *label = component->name;
    enum style style = STYLE_TEXT;

    if (!options->selected && is_dead)
        label = bands_describe_failure(frame, component, cell.columns);
    else if (!options->selected)
        label = bands_describe_role(frame, component, tier, cell.columns);

    if (is_dead)
        style = component->up ? STYLE_WARN : STYLE_BAD;
    else if (component->kind == KIND_MONITOR && look_number(frame->looks[0], component, "firing"))
        style = STYLE_WARN | STYLE_BOLD;
    if (!is_dead && bands_was_struck(component, options))
        ui_text(canvas, cell.row, cell.column - 1, 0, STYLE_BAD, "▼");
    if (options->is_new && options->is_new(frame, component)) {
        style = STYLE_YOU | STYLE_BOLD;
        ui_text(canvas, cell.row, cell.column - 1, 0, style, "+");
    }
    if (options->selected && strcmp(options->selected, component->name) == 0) {
        style = (is_dead ? style : STYLE_YOU) | STYLE_BOLD;
        ui_text(canvas, cell.row, cell.column - 1, 0, STYLE_YOU, "›");
    }

    const int end =
        ui_text_ellipsis(canvas, cell.row, cell.column, cell.column + cell.columns, style, label);
    if (options->selected)
        canvas_spot(canvas, cell.row, cell.column, 1, cell.columns, spot_part(component->name));
    return end;
}

static void bands_draw_host(struct frame_context *frame, struct canvas *canvas, struct rect label,
                            const struct part *host, const struct bands_options *options)
{
    const enum language language = frame->model->language;
    const char *note = bands_format_price(frame, host, options);
    enum style style = STYLE_STRONG, note_style = STYLE_MUTED;

    if (host->up && bands_was_struck(host, options))
        ui_text(canvas, label.row, label.column - 1, 0, STYLE_BAD, "▼");
    if (!host->up) {
        note = tr(language, "DEAD", "다운");
        style = note_style = STYLE_BAD | STYLE_BOLD;
    }
    if (!host->up && look_is_booting(frame->looks[0], host)) {
        note = tr(language, "BOOT", "부팅");
        style = note_style = STYLE_WARN | STYLE_BOLD;
    }

    const int end = label.column + label.columns;
    const int column = ui_text_ellipsis(canvas, label.row, label.column, end, style, host->name);
    ui_right(canvas, label.row, end, note_style, UI_FIT(end - column - 1, note));
}

static const char *bands_name_users(struct frame_context *frame, const struct bands_layout *layout,
                                    const struct bands_options *options)
{
    const enum language language = frame->model->language;
    const struct part *selected =
        options->selected ? look_part(frame->looks[0], options->selected) : NULL;
    if (selected && part_is_user(selected))
        return frame_context_print(frame, UI_YOU("%s"), selected->name);
    if (options->omits_traffic) /* Without its wire, the word would head the column of hosts. */
        return "";
    if (layout->is_compact)
        return tr(language, "Users→", "사용자");
    return tr(language, "Users", "사용자");
}

static void bands_draw_headings(struct frame_context *frame, struct canvas *canvas,
                                struct rect area, struct bands_layout *layout,
                                const struct bands_options *options)
{
    const struct bands_column *users = &layout->columns[TIER_USERS];
    const int start = area.column + users->start;
    const int end = ui_text_ellipsis(canvas, area.row, start, start + users->width, STYLE_TEXT,
                                     bands_name_users(frame, layout, options));
    for (uint32_t i = 0; i < frame->looks[0]->part_count; i++)
        if (layout->cells[i].tier == TIER_USERS)
            layout->cells[i].end = end - area.column;
    if (options->selected && users->first)
        canvas_spot(canvas, area.row, start, 1, end - start, spot_part(users->first->name));

    for (enum bands_tier tier = TIER_BALANCER; tier < TIERS; tier++)
        if (layout->columns[tier].first)
            ui_text(canvas, area.row, area.column + layout->columns[tier].start, 0, STYLE_MUTED,
                    bands_name_tier(frame, layout, tier));
}

void bands_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                const struct bands_options *options)
{
    const struct look *snapshot = frame->looks[0];
    struct bands_layout layout;
    if (area.rows < 2)
        return;

    bands_lay_out(&layout, frame, area.columns, true, options);
    if (layout.rows > area.rows)
        bands_lay_out(&layout, frame, area.columns, false, options);
    if (layout.rows > area.rows)
        bands_clip_rows(&layout, snapshot, area.rows, options->selected);

    bands_draw_headings(frame, canvas, area, &layout, options);
    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        const struct bands_cell *band = &layout.cells[i];
        if (band->row < 0 || band->rows == 0)
            continue;
        canvas_fill(canvas, area.row + band->row, area.column, band->rows, area.columns,
                    STYLE_SURFACE);
        bands_draw_host(frame, canvas,
                        (struct rect){area.row + band->row, area.column + 1, 1,
                                      layout.columns[TIER_USERS].width},
                        &snapshot->parts[i], options);
    }

    for (uint32_t i = 0; i < snapshot->part_count; i++) {
        struct bands_cell *cell = &layout.cells[i];
        if (cell->row <= 0 || cell->tier == TIER_NONE)
            continue;
        const struct bands_column *column = &layout.columns[cell->tier];
        cell->end =
            bands_draw_component(
                frame, canvas,
                (struct rect){area.row + cell->row, area.column + column->start, 1, column->width},
                &snapshot->parts[i], options) -
            area.column;
    }

    if (layout.omitted_hosts)
        ui_printf(canvas, area.row + area.rows - 1, area.column + 1, 0, STYLE_MUTED,
                  tr(frame->model->language, "%d more hosts", "호스트 %d대 더"),
                  layout.omitted_hosts);
    if (!options->omits_traffic && !layout.is_compact)
        bands_draw_wires(frame, canvas, area, &layout);
}
