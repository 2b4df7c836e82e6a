/*
 * `view: zones` shows what runs in each availability zone, and whether a majority of voters is
 * left.
 */
#include <string.h>

#include "lab/pictures/map/map.h"
#include "lab/pictures/redis/redis.h"

enum { MAX_ZONES = 6, MIN_BOX_COLUMNS = 17 };
enum member_role { MASTERS, SENTINELS, REPLICAS, OTHERS, ROLES };

struct zone {
    const char *name, *members[ROLES];
    int lines;
    bool powered, rejects; /* `rejects` means that one of its masters replies CLUSTERDOWN. */
};

struct layout {
    struct zone zones[MAX_ZONES];
    int count, max_lines, total[ROLES], running[ROLES];
    int shards; /* Each shard of a Redis Cluster has one vote, which its master casts. */
};

/* Keeps the zones sorted by name.  Returns NULL if there are too many. */
static struct zone *zone_named(struct layout *layout, const char *name)
{
    struct zone *zone = layout->zones, *end = zone + layout->count;
    while (zone < end && strcmp(zone->name, name) < 0)
        zone++;
    if (zone < end && strcmp(zone->name, name) == 0)
        return zone;
    if (layout->count == MAX_ZONES)
        return NULL;
    memmove(zone + 1, zone, (size_t)(end - zone) * sizeof *zone);
    layout->count++;
    *zone = (struct zone){.name = name};
    return zone;
}

/* A server that is down keeps the role that it had at the fault. */
static enum member_role role_of(const struct frame_context *frame, unsigned side,
                                const struct part *component)
{
    const struct look *snapshot = frame->looks[side];
    if (!part_keeps(component))
        return component->kind == KIND_SENTINEL ? SENTINELS : OTHERS;
    const struct part *before_fault =
        frame->pre_fault[side] ? look_part(frame->pre_fault[side], component->name) : NULL;
    if (component->up)
        return redis_has_role(snapshot, component, "master") ? MASTERS : REPLICAS;
    if (before_fault && before_fault->up)
        return redis_has_role(frame->pre_fault[side], before_fault, "master") ? MASTERS : REPLICAS;
    return component->family == component->id ? MASTERS : REPLICAS;
}

static void build_zone_layout(struct frame_context *frame, unsigned side, struct layout *layout)
{
    static const struct words names[ROLES] = {{{"master ", "마스터 "}},
                                              {{"Sentinel ", "Sentinel "}},
                                              {{"replica ", "레플리카 "}},
                                              {{"", ""}}};
    const struct look *snapshot = frame->looks[side];
    *layout = (struct layout){0};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        const struct part *host = look_part_id(snapshot, component->machine);
        struct zone *zone =
            host && host != component && host->zone[0] ? zone_named(layout, host->zone) : NULL;
        if (!zone)
            continue;
        enum member_role role = role_of(frame, side, component);
        bool down = frame_context_is_dead(frame, side, component);
        const char **members = &zone->members[role];
        zone->powered = zone->powered || host->up;
        zone->lines += !*members;
        layout->max_lines = ui_max(layout->max_lines, zone->lines);
        zone->rejects =
            zone->rejects || (role == MASTERS && redis_is_cluster_down(snapshot, component));
        layout->shards += component->family == component->id &&
                          look_setting(snapshot, component, "cluster-enabled");
        layout->total[role]++;
        layout->running[role] += !down;
        *members = frame_context_print(
            frame, "%s%s%s" UI_STYLED("%s"),
            *members ? *members : frame_context_translate(frame, &names[role]), *members ? " " : "",
            part_is_user(component) ? tr(frame->model->language, "app ", "앱 ") : "",
            UI_LETTER(down ? STYLE_BAD : STYLE_STRONG), component->name);
    }
}

static const char *format_master_majority(struct frame_context *frame, const struct layout *layout)
{
    int total = layout->shards, running = ui_min(layout->running[MASTERS], total);
    if (layout->running[MASTERS] == layout->total[MASTERS])
        return NULL;
    if (running == total)
        return LOCALIZED(frame, UI_GOOD("✓ all %d shards have a master"),
                         UI_GOOD("✓ 샤드 %d개 모두 마스터 있음"), total);
    return 2 * running > total ? LOCALIZED(frame, UI_WARN("%d of %d masters: a majority"),
                                           UI_WARN("마스터 %d/%d대: 과반"), running, total)
                               : LOCALIZED(frame, UI_BAD("× %d of %d masters: no majority"),
                                           UI_BAD("× 마스터 %d/%d대: 과반 미달"), running, total);
}

static const char *majority_line(struct frame_context *frame, const struct layout *layout)
{
    if (layout->shards > 0)
        return format_master_majority(frame, layout);
    int total = layout->total[SENTINELS], running = layout->running[SENTINELS];
    if (running == total)
        return NULL;
    return 2 * running > total ? LOCALIZED(frame, UI_GOOD("✓ %d of %d Sentinels: a majority"),
                                           UI_GOOD("✓ Sentinel %d/%d대: 과반"), running, total)
                               : LOCALIZED(frame, UI_BAD("× %d of %d Sentinels: no majority"),
                                           UI_BAD("× Sentinel %d/%d대: 과반 미달"), running, total);
}

/* A callout about a component points at its zone. */
static void register_zone_members(const struct look *snapshot, const struct zone *zone,
                                  const struct canvas *canvas, struct rect area)
{
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++) {
        const struct part *host = look_part_id(snapshot, component->machine);
        if (host && host != component && strcmp(host->zone, zone->name) == 0)
            ui_regions_add(canvas, area, NULL, component->name);
    }
}

static void draw_zones(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    struct layout layout;
    build_zone_layout(frame, side, &layout);
    if (layout.count == 0) {
        picture_map.draw(frame, side, canvas);
        return;
    }
    int pitch = ui_min((canvas->columns + 1) / layout.count, 36);
    int rows = ui_min(canvas->rows, ROLES + 2), top = ui_max(0, canvas->rows - rows - 1) / 2;
    bool line_above =
        frame->undecorated && pitch > MIN_BOX_COLUMNS; /* The callouts are below the boxes. */
    if (line_above) {
        top = canvas->rows > layout.max_lines + 2;
        rows = ui_min(canvas->rows, layout.max_lines + 2);
    }
    int left = (canvas->columns + 1 - pitch * layout.count) / 2;
    for (int i = 0; i < layout.count; i++) {
        const struct zone *zone = &layout.zones[i];
        struct ui_box box = {.title = LOCALIZED(frame, "zone %s", "AZ %s", zone->name),
                             .name = zone->powered ? "surviving-zone" : "failed-zone"};
        memcpy(box.lines, zone->members, sizeof zone->members);
        if (!zone->powered) {
            box.border = STYLE_BAD;
            box.state = tr(frame->model->language, "DOWN", "다운");
        } else if (zone->rejects) {
            box.border = STYLE_WARN;
            box.state = "CLUSTERDOWN";
        }
        if (pitch > MIN_BOX_COLUMNS) {
            struct rect area = {top, left + i * pitch, rows, pitch - 1};
            ui_box(canvas, area, &box);
            register_zone_members(frame->looks[side], zone, canvas, area);
            continue;
        }
        int column = ui_text_ellipsis(canvas, top + i, 0, 0, STYLE_STRONG, box.title) + 2;
        for (int role = -1; role < ROLES; role++) {
            const char *text =
                UI_FIT(canvas->columns - column, role < 0 ? box.state : box.lines[role]);
            column = ui_text(canvas, top + i, column, 0, role < 0 ? STYLE_BAD : STYLE_MUTED, text);
            column += *text ? 2 : 0;
        }
    }
    ui_center(canvas, line_above ? top - 1 : top + (pitch > MIN_BOX_COLUMNS ? rows : layout.count),
              0, canvas->columns, STYLE_TEXT,
              UI_FIT(canvas->columns, majority_line(frame, &layout)));
}

const struct picture picture_zones = {.name = "zones", .draw = draw_zones};
