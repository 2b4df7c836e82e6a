/*
 * What the screen of a call shows.  All of it comes through lab/course/incident/play/call.h, which
 * gives out only what an engineer on call has.
 */
#ifndef LAB_SCREENS_ON_CALL_SEEN_H
#define LAB_SCREENS_ON_CALL_SEEN_H

#include "lab/tui/widgets/nodes.h"
#include "lab/screens/on_call/state.h"
#include "lab/app/view/inside.h"

#define ALERTS_MOST 32
#define SCRAPES     48 /* that a graph shows */

struct graph_seen {
    struct strip head;
    int64_t now[SCRAPES], before[SCRAPES]; /* -1: a gap; before: the same night, the first time */
    int64_t top;
    enum fill fill; /* errors are red */
};

/* The parts that the graphs, the alerts and the answers have named so far. */
struct known {
    struct map_graph graph;
    struct node nodes[MAP_PARTS];
};

struct call_seen {
    struct stage *stage;
    struct table alerts;
    struct graph_seen graphs[ONCALL_GRAPHS];
    int graph_count;
    struct phrase marks[SCRAPES]; /* when it rang, and each change */
    const char *minutes, *axis;   /* that are shown; the same with what the dim bars are */
    struct fact vitals[FACTS_MOST];
    struct known known;
};

void call_look(const struct model *model, struct call_seen *seen);
void call_look_parts(const struct model *model, struct call_seen *seen); /* of call_look */

#endif
