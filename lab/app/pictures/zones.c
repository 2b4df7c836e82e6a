/* `view: zones`: a frame for each zone with what runs in it; one without power turns red. */
#include <stdio.h>
#include <string.h>

#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"

#define ZONES_MOST 6
#define PARTS_MOST 12 /* of a zone; further ones have no room anyway */

struct zone {
    const char *name;
    struct tank frame;
    struct pair rows[PARTS_MOST];
    int count;
    bool powered;
};

static struct phrase doing(struct stage *stage, unsigned side, const struct part *part)
{
    const struct look *look = stage->looks[side];
    const struct figure *role = look_figure_of(look, part, "role");
    const char *state = stage_state(stage, side, part);
    if (state)
        return (struct phrase){state, STYLE_GONE};
    if (part_is_user(part) && !stage_is_answered(stage, side, part))
        return (struct phrase){tr(stage->model->language, "gets no OK", "OK 없음"), STYLE_GONE};
    if (part_is_user(part))
        return (struct phrase){
            stage_print(stage, "%s/s", stage_count(stage, look_number(look, part, "throughput"))),
            STYLE_MOVES};
    if (role && role->known)
        return strcmp(role->value.words, "master") == 0
                   ? (struct phrase){tr(stage->model->language, "master", "마스터"), STYLE_SAFE}
                   : (struct phrase){tr(stage->model->language, "replica", "레플리카"),
                                     STYLE_PLAIN};
    if (part->kind != KIND_SENTINEL)
        return (struct phrase){catalog[part->kind]->name, STYLE_PLAIN};
    return look_number(look, part, "sdown")
               ? (struct phrase){tr(stage->model->language, "misses the master", "응답 못 받음"),
                                 STYLE_RISK}
               : (struct phrase){"Sentinel", STYLE_PLAIN};
}

/* In the order of their names; NULL: there are too many. */
static struct zone *zone_named(struct zone *zones, int *count, const char *name)
{
    int at = 0;
    while (at < *count && strcmp(zones[at].name, name) < 0)
        at++;
    if (at < *count && strcmp(zones[at].name, name) == 0)
        return &zones[at];
    if (*count == ZONES_MOST)
        return NULL;
    memmove(zones + at + 1, zones + at, (size_t)((*count)++ - at) * sizeof *zones);
    zones[at] = (struct zone){.name = name};
    return &zones[at];
}

static int zones_take(struct stage *stage, unsigned side, struct zone zones[ZONES_MOST])
{
    const struct look *look = stage->looks[side];
    int count = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i], *machine = look_part_id(look, part->machine);
        struct zone *zone =
            machine && machine != part ? zone_named(zones, &count, machine->zone) : NULL;
        if (!zone)
            continue;
        zone->powered = zone->powered || machine->up;
        if (zone->count < PARTS_MOST)
            zone->rows[zone->count++] = (struct pair){
                {part->name, machine->up ? STYLE_STRONG : STYLE_DIM}, doing(stage, side, part)};
    }
    for (int i = 0; i < count; i++)
        zones[i].frame = (struct tank){
            .title = zones[i].name[0]
                         ? stage_print(stage, tr(stage->model->language, "zone %s", "구역 %s"),
                                       zones[i].name)
                         : tr(stage->model->language, "no zone", "구역 없음"),
            .frame = zones[i].powered ? STYLE_PLAIN : STYLE_GONE,
            .fill = FILL_GONE,
            .amount = 1,
            .most = !zones[i].powered};
    return count;
}

static void zone_draw(struct canvas *canvas, const void *what)
{
    const struct zone *zone = what;
    const struct pairs parts = {zone->rows, zone->count, false};
    struct tank frame = zone->frame;
    char more[16];
    int left_out = zone->count - (canvas->rows - 2);
    snprintf(more, sizeof more, "+%d", left_out);
    frame.state = left_out > 0 ? more : NULL;
    enum { ALL, TOP, MIDDLE, LEFT, PARTS, RIGHT, BOTTOM, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.draw = tank_draw, .what = &frame},
        [TOP] = {.rows = {1, 0, 0}},
        [MIDDLE] = {.across = true, .rows = {0, zone->count, 0}},
        [LEFT] = {MIDDLE, .columns = {1, 2, 0}},
        [PARTS] = {MIDDLE, .columns = {1, 0, 1}, .draw = pairs_draw, .what = &parts},
        [RIGHT] = {MIDDLE, .columns = {1, 0, 0}},
        [BOTTOM] = {.rows = {1, 0, 0}},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* "2 of 4 Sentinels run: no majority"; nothing while all do. */
static struct phrase majority_of(struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    unsigned all = 0, run = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        all += look->parts[i].kind == KIND_SENTINEL;
        run += look->parts[i].kind == KIND_SENTINEL && !stage_is_dead(stage, side, &look->parts[i]);
    }
    bool most = 2 * run > all;
    const char *format = most ? tr(stage->model->language, "%u of %u Sentinels run: a majority",
                                   "Sentinel %u/%u대 동작: 과반")
                              : tr(stage->model->language, "%u of %u Sentinels run: no majority",
                                   "Sentinel %u/%u대 동작: 과반 안 됨");
    return (struct phrase){run == all ? NULL : stage_print(stage, format, run, all),
                           most ? STYLE_SAFE : STYLE_GONE};
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct zone zones[ZONES_MOST];
    const struct phrase majority = majority_of(stage, side);
    int count = zones_take(stage, side, zones), most = 0;
    enum { ALL, ZONES, MAJORITY, FIRST };
    struct box boxes[FIRST + ZONES_MOST] = {
        [MAJORITY] = {.rank = 1, .rows = {1, 0, 0}, .draw = text_draw, .what = &majority}};
    for (int i = 0; i < count; i++) {
        most = zones[i].count > most ? zones[i].count : most;
        boxes[FIRST + i] =
            (struct box){ZONES, .columns = {8, 0, 1}, .draw = zone_draw, .what = &zones[i]};
    }
    boxes[ZONES] = (struct box){.across = true, .gap = 1, .rows = {most + 2, 0, 1}};
    boxes_draw(boxes, FIRST + count, canvas);
}

const struct picture picture_zones = {.name = "zones", .draw = draw};
