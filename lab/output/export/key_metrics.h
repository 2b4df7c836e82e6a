/*
 * The metrics that tell a run's story, for who names none: what its `expect` and `goal` lines look
 * at, what became of what each client asked for, and what the script watches.
 */
#ifndef LAB_OUTPUT_EXPORT_KEY_METRICS_H
#define LAB_OUTPUT_EXPORT_KEY_METRICS_H

#include "lab/session/session.h"

/* Offers their names one after the other, some twice, and some that may be no metric of this
 * world.  The world is built. */
void key_metrics_offer(struct session *session, void (*offer)(void *user, const char *name),
                       void *user);

#endif
