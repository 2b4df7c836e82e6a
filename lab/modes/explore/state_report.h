/* The caption for a run that no authored sentence covers. It words the frame's record of facts. */
#ifndef LAB_MODES_EXPLORE_STATE_REPORT_H
#define LAB_MODES_EXPLORE_STATE_REPORT_H

#include "lab/modes/explore/explore.h"

/* Reports what the clients notice, why, and what has become of the data. Returns false, with an
 * empty caption, if the player has no frame. */
bool explore_report_state(struct explore_caption *caption, const struct model *model);

#endif
