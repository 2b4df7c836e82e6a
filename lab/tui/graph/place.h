/* Inside the layout: which column, lane and frame each part has, and what is folded. */
#ifndef LAB_TUI_GRAPH_PLACE_H
#define LAB_TUI_GRAPH_PLACE_H

#include "lab/tui/graph/map.h"

#define NO_LANE     UINT16_MAX /* of referees */
#define PLACES_MOST 16u        /* columns, with that of the users */

struct places {
    const struct map_graph *graph;
    uint16_t column[MAP_PARTS]; /* 0 users */
    uint16_t lane[MAP_PARTS];   /* the first of its parts stands for it */
    uint16_t frame[MAP_PARTS];  /* likewise */
    uint16_t stack[MAP_PARTS];  /* likewise: of one lane in one column */
    uint32_t column_count;      /* with that of the users */
    bool folded[MAP_PARTS];     /* by frame: its kept parts stand alone, the others as one */
    bool in_words[MAP_PARTS];   /* by lane */
    bool gone[MAP_PARTS];       /* by part: left out */
    int detail;                 /* rows inside a box */
    bool tight;                 /* what is kept is folded, too */
};

/* Sets of numbers, each known by its smallest: up[i] leads towards it. */
void sets_begin(uint16_t *up, uint32_t count); /* each number alone */
uint16_t set_first(const uint16_t *up, uint16_t part);
void set_join(uint16_t *up, uint16_t a, uint16_t b);

static inline bool stands_in(const struct places *places, uint32_t part, uint32_t lane,
                             uint32_t column)
{
    return places->lane[part] == lane && places->column[part] == column;
}

void places_find(struct places *places, const struct map_graph *graph);

/* Gives every item its rows, and the number of its column; the height of all. */
int places_stack(const struct places *places, struct map *map);
/* One step towards less height; false: nothing is left to be folded. */
bool places_fold(struct places *places);

/* Gives every item its cells in a row, and draws the lines. */
void lines_lay(struct map *map, const struct places *places, int columns);

#endif
