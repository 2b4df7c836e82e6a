/* Maintains the snapshots and charts of the variants. */
#ifndef LAB_APP_TWINS_LOOK_H
#define LAB_APP_TWINS_LOOK_H

#include "lab/app/model/model.h"

/* The moment from which a comparison counts. It is all zeros for a file's variants. */
struct variant_split {
    uint64_t time_ns;
    struct impact impact;
};
const struct variant_split *variants_get_split(const struct model *model);

/* Updates the charts after the world was forked or became a single world again. */
void twins_follow(struct model *model);
void variants_take_snapshots(struct model *model); /* Takes a snapshot of each variant. */
/* Builds the labels of A and B. Called when the snapshots are taken. */
void variants_build_labels(struct model *model, struct world *const worlds[2]);
/* Labels B with a menu's `words` for its latest changes, unless B also has changes without such
 * words. `earlier_changes` is the number that B had before the menu ran. */
void variants_name_change(struct model *model, uint32_t earlier_changes, const char *words);
void twins_sample(struct model *model);
void twins_closed(struct model *model, uint32_t variant);

#endif
