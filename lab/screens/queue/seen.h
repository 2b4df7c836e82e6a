/* What the screen of a queue shows. */
#ifndef LAB_SCREENS_QUEUE_SEEN_H
#define LAB_SCREENS_QUEUE_SEEN_H

#include "lab/app/view/inside.h"

struct queue_seen {
    struct stage *stage;
    struct strip way, brokers; /* who puts in and who takes out; which broker has it */
    struct answer waiting;
    struct strip line_head, hands_head;
    struct table line, hands; /* a letter for each message */
    struct strip curve_head;
    struct curve curve; /* how many waited */
    struct strip again; /* what came again, and out of order */
};

void queue_look(const struct model *model, struct queue_seen *seen);

#endif
