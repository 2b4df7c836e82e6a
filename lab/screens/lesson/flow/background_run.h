/* A run beside the one that is shown, gone through to its end as long work. */
#ifndef LAB_SCREENS_LESSON_FLOW_BACKGROUND_RUN_H
#define LAB_SCREENS_LESSON_FLOW_BACKGROUND_RUN_H

#include "lab/app/model/model.h"

/* Gets the session in the state in which it ended; NULL: there was none, or Esc stopped it. */
typedef void background_run_then(struct model *model, struct session *session);

/* Takes a session that is built, and closes it after `then`.  `metric`: that will be read; spof.*
 * is searched for, too.  Both may be NULL. */
void background_run_run(struct model *model, struct session *session, const char *metric,
                        background_run_then *then);
bool background_run_has_ended(const struct session *session); /* and no line failed */

#endif
