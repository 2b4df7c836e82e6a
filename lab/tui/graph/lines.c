/* Draws the lines: calls with a common caller or target share one vertical trunk.  Trunks whose
 * rows overlap get different tracks; a horizontal line may cross a trunk. */
#include "lab/tui/graph/place.h"

#include <string.h>

#define TRACKS_MAX 3
#define LINE_CELLS 3 /* columns of a gap that hold no trunk: line start, line end, arrow */
#define NO_ITEM    UINT16_MAX
#define SIDES      2

enum { CALLERS, CALLED };

/* The trunks of one gap.  An end is a row on a side; a trunk is known by its first end. */
struct gap {
    uint16_t trunk[SIDES * MAP_ROWS];
    bool used[SIDES * MAP_ROWS];
    int track[SIDES * MAP_ROWS]; /* by trunk; -1 not yet */
    int tracks;
    int start, cells; /* of the gap on the screen */
};

static uint16_t trunk_of(const struct gap *gap, int side, int row)
{
    return set_first(gap->trunk, (uint16_t)(side * MAP_ROWS + row));
}

static bool has_end(const struct gap *gap, uint16_t trunk, int side, int row)
{
    return gap->used[side * MAP_ROWS + row] && trunk_of(gap, side, row) == trunk;
}

static void trunk_rows(const struct gap *gap, uint16_t trunk, int *least, int *most)
{
    *least = MAP_ROWS;
    *most = -1;
    for (int row = 0; row < MAP_ROWS; row++) {
        if (!has_end(gap, trunk, CALLERS, row) && !has_end(gap, trunk, CALLED, row))
            continue;
        *least = row < *least ? row : *least;
        *most = row;
    }
}

static void gap_join(struct gap *gap, int from_row, int to_row)
{
    gap->used[from_row] = gap->used[MAP_ROWS + to_row] = true;
    set_join(gap->trunk, (uint16_t)from_row, (uint16_t)(MAP_ROWS + to_row));
}

/* The first track this trunk may use; -1: not known yet.  Where two trunks use the same row, the
 * one with the caller there must stand left, or their lines would merge. */
static int first_track(const struct gap *gap, uint16_t trunk)
{
    int first = 0;
    for (int row = 0; row < MAP_ROWS; row++) {
        if (!has_end(gap, trunk, CALLED, row) || !gap->used[row] ||
            has_end(gap, trunk, CALLERS, row))
            continue;
        int before = gap->track[trunk_of(gap, CALLERS, row)];
        if (before < 0)
            return -1;
        first = before >= first ? before + 1 : first;
    }
    return first;
}

static bool is_free(const struct gap *gap, uint16_t trunk, int track)
{
    int least, most, from, to;
    trunk_rows(gap, trunk, &least, &most);
    for (uint16_t other = 0; other < SIDES * MAP_ROWS; other++) {
        if (!gap->used[other] || gap->trunk[other] != other || other == trunk ||
            gap->track[other] != track)
            continue;
        trunk_rows(gap, other, &from, &to);
        if (from != to && from <= most && to >= least)
            return false;
    }
    return true;
}

static void trunk_drop(struct gap *gap, uint16_t trunk)
{
    bool ends[SIDES * MAP_ROWS];
    for (int end = 0; end < SIDES * MAP_ROWS; end++)
        ends[end] = has_end(gap, trunk, end / MAP_ROWS, end % MAP_ROWS);
    for (int end = 0; end < SIDES * MAP_ROWS; end++)
        gap->used[end] = gap->used[end] && !ends[end];
}

/* One trunk gets its track, or is dropped when there is none; false: all have theirs. */
static bool gap_place_one(struct gap *gap)
{
    int waiting = -1;
    for (uint16_t trunk = 0; trunk < SIDES * MAP_ROWS; trunk++) {
        if (!gap->used[trunk] || gap->trunk[trunk] != trunk || gap->track[trunk] >= 0)
            continue;
        int track = first_track(gap, trunk);
        waiting = waiting < 0 ? trunk : waiting;
        if (track < 0)
            continue;
        int least, most;
        trunk_rows(gap, trunk, &least, &most);
        while (least != most && track < TRACKS_MAX && !is_free(gap, trunk, track))
            track++;
        if (track >= TRACKS_MAX) {
            trunk_drop(gap, trunk);
            return true;
        }
        gap->track[trunk] = track;
        gap->tracks = track >= gap->tracks ? track + 1 : gap->tracks;
        return true;
    }
    if (waiting >= 0) /* a cycle: each trunk would have to stand left of the other */
        trunk_drop(gap, (uint16_t)waiting);
    return waiting >= 0;
}

/* --- cells ------------------------------------------------------------------------------------ */

static void line_across(struct map *map, int row, int from, int to)
{
    for (int column = from; column < to; column++)
        map->lines[row][column] = MAP_LEFT | MAP_RIGHT;
}

static int first_trunk(const struct gap *gap)
{
    return gap->start + (gap->cells - LINE_CELLS - gap->tracks) / 2 + 1;
}

static void gap_draw(struct map *map, const struct gap *gap)
{
    int first = first_trunk(gap), least, most;
    for (int row = 0; row < MAP_ROWS; row++)
        for (int side = 0; side < SIDES; side++) {
            uint16_t trunk = trunk_of(gap, side, row);
            if (!gap->used[side * MAP_ROWS + row])
                continue;
            trunk_rows(gap, trunk, &least, &most);
            for (int at = least; at <= most && least != most; at++)
                map->lines[at][first + gap->track[trunk]] |=
                    (uint8_t)((at > least ? MAP_UP : 0) | (at < most ? MAP_DOWN : 0));
        }
    for (int row = 0; row < MAP_ROWS; row++) {
        int end = gap->start + gap->cells - 1;
        if (gap->used[row]) {
            uint16_t trunk = trunk_of(gap, CALLERS, row);
            int column = first + gap->track[trunk];
            trunk_rows(gap, trunk, &least, &most);
            line_across(map, row, gap->start, least == most ? end : column);
            map->lines[row][column] |= MAP_LEFT;
        }
        if (gap->used[MAP_ROWS + row]) {
            int column = first + gap->track[trunk_of(gap, CALLED, row)];
            map->lines[row][column] |= MAP_RIGHT;
            line_across(map, row, column + 1, end);
            map->lines[row][end] = MAP_BROKEN; /* until a call passes */
        }
    }
}

/* --- all gaps --------------------------------------------------------------------------------- */

struct lay {
    const struct places *places;
    struct map *map;
    uint16_t item[MAP_PARTS];     /* in which a part is drawn as a box or a name */
    struct gap gaps[PLACES_MOST]; /* right of each column */
};

static int port_row(const struct map_item *item)
{
    return item->row + 1;
}

static const struct map_item *item_of(const struct lay *lay, uint16_t part)
{
    return lay->item[part] == NO_ITEM ? NULL : &lay->map->items[lay->item[part]];
}

static void items_find(struct lay *lay)
{
    memset(lay->item, 0xff, sizeof lay->item);
    for (uint32_t i = 0; i < lay->map->item_count; i++) {
        const struct map_item *item = &lay->map->items[i];
        for (uint32_t k = 0; k < item->count && item->shape < MAP_LANE; k++)
            lay->item[lay->map->parts[item->first + k]] = (uint16_t)i;
    }
}

/* The gap that a call goes through; NULL: it goes further than to the next column. */
static struct gap *gap_of(struct lay *lay, const struct map_call *call)
{
    const struct places *places = lay->places;
    uint32_t from = places->column[call->from], to = places->column[call->to];
    return to == from + 1 ? &lay->gaps[from] : NULL;
}

static void gaps_find(struct lay *lay)
{
    const struct map_graph *graph = lay->places->graph;
    for (uint32_t c = 0; c < PLACES_MOST; c++) {
        struct gap *gap = &lay->gaps[c];
        memset(gap, 0, sizeof *gap);
        for (uint16_t end = 0; end < SIDES * MAP_ROWS; end++) {
            gap->trunk[end] = end;
            gap->track[end] = -1;
        }
    }
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        const struct map_item *from = item_of(lay, call->from), *to = item_of(lay, call->to);
        struct gap *gap = from && to ? gap_of(lay, call) : NULL;
        bool told = from && to && !graph->parts[call->from].silent;
        lay->map->calls[i] = !told ? MAP_NOT_TOLD : gap ? MAP_BY_LINE : MAP_BY_WORDS;
        if (told && gap)
            gap_join(gap, port_row(from), port_row(to));
    }
    for (uint32_t c = 0; c < PLACES_MOST; c++)
        while (gap_place_one(&lay->gaps[c]))
            ;
}

/* Along the row of its caller to the trunk, and from there along the row of what is called. */
static void flow_mark(struct map *map, const struct gap *gap, int from, int to)
{
    int trunk = first_trunk(gap) + gap->track[trunk_of(gap, CALLERS, from)];
    for (int column = gap->start; column <= trunk; column++)
        map->lines[from][column] |= MAP_FLOWS;
    for (int column = trunk; column < gap->start + gap->cells; column++)
        map->lines[to][column] |= MAP_FLOWS;
}

/* Another call between the same two boxes can arrive: only one of several in a box is dead. */
static bool passes_beside(const struct lay *lay, const struct map_call *of)
{
    const struct map_graph *graph = lay->places->graph;
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        if (call->passes && lay->item[call->from] == lay->item[of->from] &&
            lay->item[call->to] == lay->item[of->to])
            return true;
    }
    return false;
}

/* Draws arrowheads of calls that can arrive.  A call that cannot, to a target with an arrowhead of
 * another call, gets its mark at the caller. */
static void ends_draw(struct lay *lay)
{
    const struct map_graph *graph = lay->places->graph;
    struct map *map = lay->map;
    for (int cut = 0; cut < 2; cut++)
        for (uint32_t i = 0; i < graph->call_count; i++) {
            const struct map_call *call = &graph->calls[i];
            if (map->calls[i] != MAP_BY_LINE || (cut && call->passes))
                continue;
            const struct gap *gap = gap_of(lay, call);
            int from = port_row(item_of(lay, call->from)), to = port_row(item_of(lay, call->to));
            uint8_t *end = &map->lines[to][gap->start + gap->cells - 1];
            if (!gap->used[from] || !gap->used[MAP_ROWS + to]) {
                map->calls[i] = MAP_BY_WORDS;
            } else if (call->passes) {
                *end = MAP_ARROW;
            } else if (cut && *end == MAP_ARROW && !passes_beside(lay, call)) {
                map->lines[from][gap->start] = MAP_BROKEN;
                map->calls[i] = MAP_BY_CUT;
            }
        }
}

static void flows_draw(struct lay *lay)
{
    const struct map_graph *graph = lay->places->graph;
    for (uint32_t i = 0; i < graph->call_count; i++) {
        const struct map_call *call = &graph->calls[i];
        if (call->flows && lay->map->calls[i] == MAP_BY_LINE)
            flow_mark(lay->map, gap_of(lay, call), port_row(item_of(lay, call->from)),
                      port_row(item_of(lay, call->to)));
    }
}

/* --- columns of boxes that share the whole width ---------------------------------------------- */

#define WIDEST_BOX 36
#define WIDEST_GAP 24
#define BOX_OF_GAP 3 /* a box is so much wider than the gap behind it */

/* Columns as far as there are boxes, each with the gap behind it. */
struct sharing {
    int width[PLACES_MOST], count;
};

static int cells_needed(const struct lay *lay, const struct sharing *sharing)
{
    int cells = 0;
    for (int i = 0; i < sharing->count; i++)
        cells += sharing->width[i] + (i + 1 < sharing->count ? lay->gaps[i].cells : 0);
    return cells;
}

/* What has least gets the next cell; false: all have enough. */
static bool cell_give(struct lay *lay, struct sharing *sharing)
{
    int *least = NULL, size = WIDEST_GAP * BOX_OF_GAP;
    for (int i = 0; i < sharing->count; i++) {
        struct gap *gap = &lay->gaps[i];
        if (sharing->width[i] > 0 && sharing->width[i] < WIDEST_BOX && sharing->width[i] < size) {
            least = &sharing->width[i];
            size = sharing->width[i];
        }
        if (i + 1 < sharing->count && gap->cells > 0 && gap->cells < WIDEST_GAP &&
            gap->cells * BOX_OF_GAP < size) {
            least = &gap->cells;
            size = gap->cells * BOX_OF_GAP;
        }
    }
    if (least)
        ++*least;
    return least != NULL;
}

static void boxes_place(struct lay *lay, int columns)
{
    struct sharing sharing = {.count = 0};
    int column = 0, at[PLACES_MOST];
    for (uint32_t i = 0; i < lay->places->graph->part_count; i++) {
        int c = lay->places->column[i], least = lay->places->graph->parts[i].columns;
        if (lay->item[i] == NO_ITEM)
            continue;
        sharing.width[c] = least > sharing.width[c] ? least : sharing.width[c];
        sharing.count = c >= sharing.count ? c + 1 : sharing.count;
    }
    for (int i = 0; i < sharing.count; i++) {
        struct gap *gap = &lay->gaps[i];
        gap->cells = sharing.width[i] ? LINE_CELLS + (gap->tracks ? gap->tracks : 1) : 0;
    }
    lay->map->narrow = cells_needed(lay, &sharing) > columns;
    while (cells_needed(lay, &sharing) < columns && cell_give(lay, &sharing))
        ;
    for (int i = 0; i < sharing.count; i++) {
        at[i] = column;
        lay->gaps[i].start = column + sharing.width[i];
        column = lay->gaps[i].start + lay->gaps[i].cells;
    }
    for (uint32_t i = 0; i < lay->map->item_count; i++) {
        struct map_item *item = &lay->map->items[i];
        int c = item->column;
        item->columns = item->shape >= MAP_LANE ? columns : sharing.width[c];
        item->column = item->shape >= MAP_LANE ? 0 : at[c];
    }
}

void lines_lay(struct map *map, const struct places *places, int columns)
{
    struct lay lay = {.places = places, .map = map};
    memset(map->lines, 0, sizeof map->lines);
    items_find(&lay);
    gaps_find(&lay);
    boxes_place(&lay, columns);
    if (map->narrow)
        return;
    for (uint32_t i = 0; i + 1 < places->column_count; i++)
        gap_draw(map, &lay.gaps[i]);
    ends_draw(&lay);
    flows_draw(&lay);
}
