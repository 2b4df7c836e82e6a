/* Gives the point from which a comparison of variants counts. */
#ifndef LAB_SESSION_TWINS_H
#define LAB_SESSION_TWINS_H

#include "lab/session/session.h"

/* Returns the world as it was when the user split it into variants. Returns NULL if there are no
 * variants, or if they count from 0 s, as those of a file do. */
const struct world *session_split_world(const struct session *session);

#endif
