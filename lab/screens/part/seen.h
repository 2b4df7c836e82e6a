/* What the screen of a part shows. */
#ifndef LAB_SCREENS_PART_SEEN_H
#define LAB_SCREENS_PART_SEEN_H

#include "lab/tui/widgets/log.h"
#include "lab/app/view/inside.h"

struct part_seen {
    struct stage *stage;
    struct strip head, log_head;
    struct table settings, metrics;
    struct phrase help; /* of the chosen setting */
    struct printed log;
};

void part_look(const struct model *model, struct part_seen *seen);

#endif
