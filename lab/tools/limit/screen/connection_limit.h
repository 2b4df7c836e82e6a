/* Lifts a configured connection limit in one step, so that the next search finds a real resource.
 */
#ifndef LAB_TOOLS_LIMIT_SCREEN_CONNECTION_LIMIT_H
#define LAB_TOOLS_LIMIT_SCREEN_CONNECTION_LIMIT_H

#include "lab/tools/limit/step.h"

/* Raises each connection limit among the changes to its ceiling.  Returns true if there was one. */
bool raise_connection_limits(struct limit_changes *changes);

#endif
