/* Rows: lanes one under another, frames in their columns, and what is folded until all fits. */
#include "lab/tui/graph/place.h"

#include <string.h>

#define MANY_PARTS    12 /* of more, what is well is folded before boxes lose their rows: */
#define DETAIL_FOLDED 3  /* parts that are alike at so many rows, */
#define DETAIL_LANES  2  /* lanes at so many */

static bool is_drawn(const struct places *places, uint32_t part)
{
    return !places->gone[part];
}

static bool stands_alone(const struct places *places, uint32_t part)
{
    const struct map_part *one = &places->graph->parts[part];
    return one->chosen || (one->kept && !places->tight);
}

/* True: the part shares one box with the others of its folded frame that need none of their own. */
static bool is_one_of_many(const struct places *places, uint32_t part)
{
    return places->folded[places->frame[part]] && !stands_alone(places, part);
}

/* --- heights ---------------------------------------------------------------------------------- */

/* Heights in rows of what is drawn, indexed by the first part of each frame, stack and lane. */
struct heights {
    int frame[MAP_PARTS], stack[MAP_PARTS], lane[MAP_PARTS];
};

static void heights_find(const struct places *places, struct heights *heights)
{
    bool many[MAP_PARTS] = {false};
    uint32_t count = places->graph->part_count;
    memset(heights, 0, sizeof *heights);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t frame = places->frame[i];
        if (places->lane[i] == NO_LANE || !is_drawn(places, i) ||
            (many[frame] && is_one_of_many(places, i)))
            continue;
        many[frame] = many[frame] || is_one_of_many(places, i);
        heights->frame[frame] += (heights->frame[frame] == 0) + 1 + places->detail;
    }
    for (uint32_t i = 0; i < count; i++)
        heights->stack[places->stack[i]] += heights->frame[i];
    for (uint32_t i = 0; i < count; i++) {
        int *lane = places->lane[i] == NO_LANE ? NULL : &heights->lane[places->lane[i]];
        if (lane && heights->stack[i] > *lane)
            *lane = places->in_words[places->lane[i]] ? 1 : heights->stack[i];
    }
}

/* --- items ------------------------------------------------------------------------------------ */

static struct map_item *item_add(const struct places *places, struct map *map, uint32_t part,
                                 enum map_shape shape, int row)
{
    struct map_item *item = &map->items[map->item_count++];
    uint32_t used = item == map->items ? 0u : (uint32_t)(item[-1].first + item[-1].count);
    *item = (struct map_item){.shape = shape,
                              .row = row,
                              .column = places->column[part],
                              .rows = shape < MAP_LANE ? places->detail : 0,
                              .first = (uint16_t)used,
                              .count = 1};
    map->parts[used] = (uint16_t)part;
    return item;
}

static void item_join(struct map *map, struct map_item *item, uint32_t part)
{
    map->parts[item->first + item->count++] = (uint16_t)part;
}

/* Its parts from the top on; the row after its end. */
static int frame_stack(const struct places *places, struct map *map, uint32_t frame, int row)
{
    struct map_item *last = NULL;
    bool folded = false;
    for (uint32_t i = frame; i < places->graph->part_count; i++) {
        if (places->frame[i] != frame || !is_drawn(places, i) ||
            (folded && is_one_of_many(places, i)))
            continue;
        last = item_add(places, map, i, last ? MAP_NEXT : MAP_BOX, row);
        row += 1 + places->detail;
        if (!is_one_of_many(places, i))
            continue;
        folded = true;
        for (uint32_t k = i + 1; k < places->graph->part_count; k++)
            if (places->frame[k] == frame && is_drawn(places, k) && is_one_of_many(places, k))
                item_join(map, last, k);
    }
    if (last)
        last->ends = true;
    return last ? row + 1 : row;
}

static void lane_stack(const struct places *places, struct map *map, uint32_t lane, int top)
{
    uint32_t count = places->graph->part_count;
    if (places->in_words[lane]) {
        struct map_item *item = NULL;
        for (uint32_t c = 0; c < places->column_count; c++)
            for (uint32_t i = lane; i < count; i++) {
                if (!stands_in(places, i, lane, c) || !is_drawn(places, i))
                    continue;
                if (item)
                    item_join(map, item, i);
                else
                    item = item_add(places, map, i, MAP_LANE, top);
            }
        return;
    }
    for (uint32_t c = 0; c < places->column_count; c++) {
        int row = top;
        for (uint32_t i = lane; i < count; i++)
            if (stands_in(places, i, lane, c) && places->frame[i] == i)
                row = frame_stack(places, map, i, row);
    }
}

/* Referees have a row below all lanes. */
static int referees_stack(const struct places *places, struct map *map, int height)
{
    struct map_item *item = NULL;
    for (uint32_t i = 0; i < places->graph->part_count; i++) {
        if (!places->graph->parts[i].referee || places->gone[i])
            continue;
        if (item)
            item_join(map, item, i);
        else
            item = item_add(places, map, i, MAP_REFEREES, height);
    }
    return height + (item != NULL);
}

int places_stack(const struct places *places, struct map *map)
{
    struct heights heights;
    int height = 0;
    heights_find(places, &heights);
    map->item_count = 0;
    for (uint32_t lane = 0; lane < places->graph->part_count; lane++) {
        if (places->lane[lane] != lane)
            continue;
        lane_stack(places, map, lane, height);
        height += heights.lane[lane];
    }
    return referees_stack(places, map, height);
}

/* --- folding ---------------------------------------------------------------------------------- */

/* The frame with the most parts that may be one; the first of it, -1 none. */
static int frame_to_fold(const struct places *places, uint32_t stack)
{
    const struct map_graph *graph = places->graph;
    uint32_t may[MAP_PARTS] = {0}, most = 1;
    int found = -1;
    for (uint32_t i = stack; i < graph->part_count; i++) {
        uint32_t frame = places->frame[i];
        if (places->stack[i] != stack || places->folded[frame] || !is_drawn(places, i) ||
            stands_alone(places, i) || ++may[frame] <= most)
            continue;
        most = may[frame];
        found = (int)frame;
    }
    return found;
}

/* Folds a frame in each of the lane's tallest columns: only then does the lane get lower. */
static bool lane_fold_frames(struct places *places, const struct heights *heights, uint32_t lane)
{
    for (int fold = 0; fold < 2; fold++)
        for (uint32_t i = lane; i < places->graph->part_count; i++) {
            if (places->stack[i] != i || places->lane[i] != lane ||
                heights->stack[i] != heights->lane[lane])
                continue;
            int frame = frame_to_fold(places, i);
            if (frame < 0)
                return false;
            if (fold)
                places->folded[frame] = true;
        }
    return true;
}

static bool lane_has_kept(const struct places *places, uint32_t lane)
{
    for (uint32_t i = lane; i < places->graph->part_count; i++)
        if (places->lane[i] == lane && stands_alone(places, i))
            return true;
    return false;
}

/* Leaves out the last part that stands in a tallest column of its lane. */
static bool part_leave_out(struct places *places, const struct heights *heights, bool kept)
{
    for (uint32_t i = places->graph->part_count; i-- > 0;) {
        const struct map_part *part = &places->graph->parts[i];
        uint32_t lane = places->lane[i];
        if (part->kept != kept || part->chosen || !is_drawn(places, i))
            continue;
        if (lane != NO_LANE && !places->in_words[lane] &&
            heights->stack[places->stack[i]] < heights->lane[lane])
            continue;
        places->gone[i] = true;
        return true;
    }
    return false;
}

static bool frame_fold(struct places *places)
{
    struct heights heights;
    heights_find(places, &heights);
    for (uint32_t lane = places->graph->part_count; lane-- > 0;)
        if (heights.lane[lane] > 1 && lane_fold_frames(places, &heights, lane))
            return true;
    return false;
}

static bool lane_fold(struct places *places, const struct heights *heights)
{
    for (uint32_t lane = places->graph->part_count; lane-- > 0;)
        if (heights->lane[lane] > 1 && !lane_has_kept(places, lane))
            return places->in_words[lane] = true;
    return false;
}

bool places_fold(struct places *places)
{
    struct heights heights;
    bool many = places->graph->part_count > MANY_PARTS;
    if (places->detail <= (many ? DETAIL_FOLDED : 1) && frame_fold(places))
        return true;
    heights_find(places, &heights);
    if (places->detail <= (many ? DETAIL_LANES : 1) && lane_fold(places, &heights))
        return true;
    if (places->detail > 1) {
        places->detail--;
        return true;
    }
    if (!places->tight)
        return places->tight = true;
    return part_leave_out(places, &heights, false) || part_leave_out(places, &heights, true);
}
