/*
 * The whole system as the map lays it out: its parts without the machines, who calls whom, what is
 * never folded; and the keys that choose a part on it.
 */
#ifndef LAB_APP_SYSTEM_H
#define LAB_APP_SYSTEM_H

#include "lab/app/model.h"
#include "lab/tui/graph/map.h"

struct system {
    struct map_graph graph;
    const struct part *parts[MAP_PARTS]; /* of the look, by the graph's numbers */
};
/* `look`: of the world, or of one of twins. */
void system_take(struct system *system, const struct model *model, const struct look *look);

void system_choose(struct model *model, const struct part *part);
void system_begin(struct model *model);        /* the first that others ask: it can be broken */
void system_next(struct model *model, int by); /* Tab: the next that is not well, else the next */
void system_step(struct model *model, int by); /* Up and Down: over all, then machines and links */

#endif
