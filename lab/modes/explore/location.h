/* Writes and restores the tour stop of an address, for Try it on its own and inside a lesson. */
#ifndef LAB_MODES_EXPLORE_LOCATION_H
#define LAB_MODES_EXPLORE_LOCATION_H

#include "lab/base/paths/address.h"
#include "lab/modes/explore/explore.h"

/* Both do nothing unless Try it is shown. */
void explore_append_tour_stop(struct text *to, const struct model *model);
void explore_restore_tour_stop(struct model *model, const struct address *address);

#endif
