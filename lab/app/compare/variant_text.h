/* Describes how two variants and their results differ. */
#ifndef LAB_APP_COMPARE_VARIANT_TEXT_H
#define LAB_APP_COMPARE_VARIANT_TEXT_H

#include "lab/app/model/variants.h"

/* The summary's figures are followed by the latency, the cost and a watched metric. */
#define COMPARISON_ITEMS_MAX (IMPACT_FIGURES + 3)

/* A measurement, and its value in A and in B. */
struct comparison_item {
    char label[160], values[2][40];
};

/* Returns what a variant's users have suffered since the split, with the downtime so far. */
struct impact comparison_get_impact(const struct model *model, uint32_t variant);
/* Lists what differs by more than chance, and returns the count. The figures of the summary come
 * first, in the order of the harm that their difference makes. */
unsigned comparison_list_differences(const struct model *model,
                                     struct comparison_item items[COMPARISON_ITEMS_MAX]);
/* Says that the list is empty. */
const char *comparison_describe_tie(const struct model *model);
/* Appends "Since 12.5 s, ", or nothing if the comparison counts from 0 s. */
void comparison_append_period(struct text *to, const struct model *model);
/* Appends each variant's summary, their changes and their differences, as lines for --plain. */
void twins_add(struct text *to, const struct model *model);

#endif
