/* The layout: places, then one fold after the other until all fits, then lines. */
#include "lab/tui/graph/map.h"

#include <string.h>

#include "lab/tui/graph/place.h"

static uint32_t parts_drawn(const struct map *map)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->item_count; i++)
        count += map->items[i].count;
    return count;
}

/* What folding left free goes to the rows in the boxes. */
static void detail_grow(struct places *places, struct map *map, int detail, int rows)
{
    while (places->detail < detail) {
        places->detail++;
        if (places_stack(places, map) + (map->left_out != 0) <= rows)
            continue;
        places->detail--;
        break;
    }
    map->rows = places_stack(places, map) + (map->left_out != 0);
}

void map_lay(struct map *map, const struct map_graph *graph, const struct map_area *area)
{
    struct places places;
    places_find(&places, graph);
    int rows = area->rows < MAP_ROWS ? area->rows : MAP_ROWS;
    int columns = area->columns < MAP_COLUMNS ? area->columns : MAP_COLUMNS;
    places.detail = area->detail;
    map->narrow = places.column_count > PLACES_MOST;
    if (map->narrow)
        return;
    do {
        map->rows = places_stack(&places, map);
        map->left_out = graph->part_count - parts_drawn(map);
        map->rows += map->left_out != 0;
    } while (map->rows > rows && places_fold(&places));
    detail_grow(&places, map, area->detail, rows);
    lines_lay(map, &places, columns);
}

int map_rows_unfolded(const struct map_graph *graph, int detail)
{
    struct places places;
    struct map map;
    places_find(&places, graph);
    places.detail = detail;
    return places_stack(&places, &map);
}
