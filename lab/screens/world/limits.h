/* The limits of a server, each as a bar that runs towards it: which one comes first? */
#ifndef LAB_SCREENS_WORLD_LIMITS_H
#define LAB_SCREENS_WORLD_LIMITS_H

#include "lab/tui/widgets/table.h"
#include "lab/app/view/stage.h"

#define LIMITS_MOST 4

struct limits {
    struct meter meters[LIMITS_MOST];
    struct table_row rows[LIMITS_MOST];
    struct table table; /* of no rows: the part is no server, or does not run */
};

void limits_take(struct stage *stage, const struct part *part, struct limits *limits);

#endif
