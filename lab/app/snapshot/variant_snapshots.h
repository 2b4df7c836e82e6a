/* Maintains the snapshots and charts of the variants. */
#ifndef LAB_APP_TWINS_LOOK_H
#define LAB_APP_TWINS_LOOK_H

#include "lab/app/model/model.h"

/* Updates the charts after the world was forked or became a single world again. */
void twins_follow(struct model *model);
void variants_take_snapshots(struct model *model); /* Takes a snapshot of each variant. */
/* Builds the labels of A and B. Called when the snapshots are taken. */
void variants_build_labels(struct model *model, struct world *const worlds[2]);
void twins_sample(struct model *model);
void twins_closed(struct model *model, uint32_t variant);

#endif
