/* Describes how two variants and their results differ. */
#ifndef LAB_APP_TWINS_WORDS_H
#define LAB_APP_TWINS_WORDS_H

#include "lab/app/model/variants.h"

#define COMPARISON_ITEMS_MAX 9

enum difference_size { DIFFERENCE_NONE, DIFFERENCE_SMALL, DIFFERENCE_LARGE };

/* A measurement, and its value in A and in B. */
struct comparison_item {
    char label[160], values[2][80];
    char clients[80]; /* The clients for which it differs, or "" if it differs for all. */
    enum difference_size difference;
    const char *metric;
};

const struct look *comparison_snapshot(const struct model *model, unsigned side);
/* Lists the measurements with the largest difference first, and returns their number. */
unsigned comparison_list_costs(const struct model *model, struct comparison_item *items);
void comparison_set_loss_clients(const struct model *model, struct comparison_item *item);
/* Appends each variant's main number, their changes and their costs, as lines for --plain. */
void twins_add(struct text *to, const struct model *model);

#endif
