/* The part of the `publish` step that other files use. Its executor is declared in run_state.h. */
#ifndef SIM_ROUTE_QUEUE_H
#define SIM_ROUTE_QUEUE_H

#include "sim/engine/world.h"

/* Marks the tables for which routes publish events, so that their event metrics have a value
 * even before the first message. A command may have changed the set of these tables. */
void queue_mark_event_tables(struct world *world);

#endif
