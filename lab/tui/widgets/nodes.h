/*
 * Parts that call each other, however many: a box each, in columns by who calls whom, and wires on
 * which requests travel.  What has no room is folded, first what is well; where not even that fits,
 * each part has a row.  Whatever is dead is named.
 */
#ifndef LAB_TUI_WIDGETS_NODES_H
#define LAB_TUI_WIDGETS_NODES_H

#include "lab/tui/widgets/widgets.h"
#include "lab/tui/graph/map.h"

#define NODE_SAYS 2

struct node {
    const char *name, *kind;
    const char *machine;           /* stands in its frame where it has room; NULL: none */
    const char *price;             /* of its machine: behind it, where it has room; NULL: none */
    const char *state;             /* "DEAD": it is the cause, a red box; NULL: it runs */
    struct phrase says[NODE_SAYS]; /* the most telling first; NULL: no more */
    const char *several; /* "%u replicas", of a box of its like; NULL: that all are well */
    enum fill fill;      /* `amount` of `most`; most 0: nothing that can be counted */
    int64_t amount, most;
    bool marked; /* it is chosen */
};

struct nodes {
    const struct map_graph *graph; /* each part with the columns that node_columns says */
    const struct node *nodes;      /* in the graph's order */
    const char *well;              /* "%u all well" */
    const char *chosen;            /* "selected" */
    unsigned beat;                 /* dots move with it; 0: they stand */
    bool unknown;                  /* nobody knows who is well: a box of several has no green bar */
};

int node_columns(const struct node *node);            /* the least that its box takes */
int nodes_rows_wanted(const struct map_graph *graph); /* with nothing folded */
void nodes_draw(struct canvas *canvas, const void *what);

#endif
