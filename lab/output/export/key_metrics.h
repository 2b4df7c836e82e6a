/*
 * Selects the key metrics of a run, for use when the user names none: those in its `expect` and
 * `goal` lines, the outcome of each client's requests, and those that the script watches.
 */
#ifndef LAB_OUTPUT_EXPORT_KEY_METRICS_H
#define LAB_OUTPUT_EXPORT_KEY_METRICS_H

#include "lab/session/session.h"

/* Calls `callback` with each metric name. A name may be repeated, and may not exist in this
 * world. The world must already be built. */
void key_metrics_offer(struct session *session, void (*callback)(void *user, const char *name),
                       void *user);

#endif
