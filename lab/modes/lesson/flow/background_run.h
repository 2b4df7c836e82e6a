/* Runs a second, hidden session to its end as a long task, beside the session on the screen. */
#ifndef LAB_MODES_LESSON_FLOW_BACKGROUND_RUN_H
#define LAB_MODES_LESSON_FLOW_BACKGROUND_RUN_H

#include "lab/app/model/model.h"

/* Receives the session in its final state, or NULL if there was none or Esc stopped the run. */
typedef void background_run_callback(struct model *model, struct session *session);

/* Takes ownership of a built session, runs it, calls `on_done` and closes it. `metric` names the
 * metric that the caller will read; a spof.* metric also starts the search for single points of
 * failure. `session` and `metric` may be NULL. */
void background_run_start(struct model *model, struct session *session, const char *metric,
                          background_run_callback *on_done);
/* Returns whether the session exists and is neither failed nor over. */
bool background_run_is_usable(const struct session *session);

#endif
