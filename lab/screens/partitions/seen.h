/* What the screen of a log shows. */
#ifndef LAB_SCREENS_PARTITIONS_SEEN_H
#define LAB_SCREENS_PARTITIONS_SEEN_H

#include "lab/app/view/inside.h"

struct partitions_seen {
    struct stage *stage;
    struct strip brokers;
    struct table partitions; /* leader, replicas in sync, and the readers of each group */
    struct answer lag;       /* of the group that is furthest behind */
    struct strip notes;
};

void partitions_look(const struct model *model, struct partitions_seen *seen);

#endif
