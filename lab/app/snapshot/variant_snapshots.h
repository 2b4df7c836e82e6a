/* The snapshots and charts of the variants. */
#ifndef LAB_APP_TWINS_LOOK_H
#define LAB_APP_TWINS_LOOK_H

#include "lab/app/model/model.h"

void twins_follow(struct model *model); /* the world was forked, or is one again */
void twins_look(struct model *model);   /* takes the figures of both */
void twins_differs_take(struct model *model, struct world *const worlds[2]); /* of twins_look */
void twins_sample(struct model *model);
void twins_closed(struct model *model, uint32_t variant);

#endif
