/* Prints the output of `outage explore --compare` for a stepper. */
#ifndef LAB_MODES_EXPLORE_EXPLORE_ORDERS_H
#define LAB_MODES_EXPLORE_EXPLORE_ORDERS_H

#include "lab/modes/explore/explore.h"

enum orders_format {
    ORDERS_AS_TEXT,
    ORDERS_AS_MARKDOWN,
    ORDERS_AS_JSON,
    ORDERS_AS_JSON_WITH_MOVES
};

/* Searches the rows, and prints them with the position's order or else the shortest unsafe ones.
 * Returns false with the first error in `why`, and then prints nothing. */
bool explore_print_orders(struct explore *explore, enum orders_format format,
                          enum language language, struct text *why);

#endif
