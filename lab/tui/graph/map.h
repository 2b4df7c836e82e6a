/*
 * Where the parts of a system stand on a screen: boxes in columns by who calls whom, and the lines
 * between them.  Pure: it knows parts by number, nothing of a world and no words.
 *
 * A column is the longest way from a client.  Parts that calls join are a lane; lanes stand one
 * under another.  What does not fit is folded, in steps; what is kept is folded last.
 */
#ifndef LAB_TUI_GRAPH_MAP_H
#define LAB_TUI_GRAPH_MAP_H

#include <stdbool.h>
#include <stdint.h>

#define MAP_PARTS   256u
#define MAP_CALLS   512u
#define MAP_ROWS    64
#define MAP_COLUMNS 256

struct map_part {
    uint32_t kind;
    uint32_t family; /* shared by a part, its copies and its stand-ins; 0: none */
    bool user;       /* asks for users: stands at the left */
    bool referee;    /* watches others, and no work goes through it */
    bool kept;       /* dead, cut, slow, chosen, just touched: folded last */
    bool chosen;     /* never left out */
    bool silent;     /* it does not run: no line leaves it */
    int columns;     /* that its box takes at least */
};

struct map_call {
    uint16_t from, to;
    bool passes; /* what is sent there can arrive */
    bool flows;  /* something is sent there */
};

struct map_graph {
    struct map_part parts[MAP_PARTS]; /* in the order of the file */
    struct map_call calls[MAP_CALLS];
    uint32_t part_count, call_count;
};

enum map_shape {
    MAP_BOX,     /* the first of its frame */
    MAP_NEXT,    /* it shares the frame of the one above it: its title is a divider */
    MAP_LANE,    /* a whole lane in one row of words */
    MAP_REFEREES /* all of them, in words */
};

struct map_item {
    enum map_shape shape;
    int row, column, columns; /* of its title */
    int rows;                 /* below the title */
    bool ends;                /* the frame ends in the row after them */
    uint16_t first, count;    /* its parts in map.parts; more than one: they are folded */
};

/* Cells of lines: which ways they lead, or how a line ends. */
enum {
    MAP_LEFT = 1,
    MAP_RIGHT = 2,
    MAP_UP = 4,
    MAP_DOWN = 8,
    MAP_ARROW = 16,  /* it reaches its part */
    MAP_BROKEN = 32, /* nothing comes through */
    MAP_FLOWS = 64   /* something is sent along it */
};

/* How a call is told. */
enum map_told {
    MAP_BY_LINE,
    MAP_BY_WORDS, /* no line has room: the caller names the other end */
    MAP_BY_CUT,   /* its line is broken at the caller, which names the other end */
    MAP_NOT_TOLD  /* one end is folded or left out, or does not run */
};

struct map {
    struct map_item items[MAP_PARTS];
    uint32_t item_count;
    uint16_t parts[MAP_PARTS];
    uint8_t lines[MAP_ROWS][MAP_COLUMNS];
    uint8_t calls[MAP_CALLS]; /* enum map_told */
    int rows;                 /* used */
    uint32_t left_out;        /* parts that are not drawn: the last row says how many */
    bool narrow;              /* the boxes have no room beside each other: nothing else is told */
};

struct map_area {
    int rows, columns;
    int detail; /* rows inside a box, at most */
};
void map_lay(struct map *map, const struct map_graph *graph, const struct map_area *area);
/* Rows that it takes when nothing is folded, with so many inside each box. */
int map_rows_unfolded(const struct map_graph *graph, int detail);
/* Writes the parts in reading order (by lane, then by column); returns their number. */
uint32_t map_order(const struct map_graph *graph, uint16_t order[MAP_PARTS]);

#endif
