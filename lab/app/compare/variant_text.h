/* Describes how two variants and their results differ. */
#ifndef LAB_APP_TWINS_WORDS_H
#define LAB_APP_TWINS_WORDS_H

#include "lab/app/model/variants.h"

#define TWINS_ITEMS 9

enum twins_apart { APART_SAME, APART_NEAR, APART_FAR };

/* A measurement, and its value in A and in B. */
struct twins_item {
    char label[160], words[2][80];
    char who[80]; /* The clients for which it differs, or "" if it differs for all. */
    enum twins_apart apart;
    const char *metric;
};

const struct look *twins_look_of(const struct model *model, unsigned side);
/* Lists the measurements with the largest difference first, and returns their number. */
unsigned twins_costs(const struct model *model, struct twins_item *items);
void twins_who_lost(const struct model *model, struct twins_item *item);
/* Appends each variant's main number, their changes and their costs, as lines for --plain. */
void twins_add(struct text *to, const struct model *model);

#endif
