/* Maintains the world's snapshot, which screens draw instead of reading the running world. */
#ifndef LAB_APP_SNAPSHOT_H
#define LAB_APP_SNAPSHOT_H

#include "lab/app/model/model.h"

/* Takes a new snapshot of the world. */
void model_look(struct model *model);

#endif
