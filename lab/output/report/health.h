/* Adds the rows of a run's summary that the write and request counts do not cover. */
#ifndef LAB_OUTPUT_REPORT_HEALTH_H
#define LAB_OUTPUT_REPORT_HEALTH_H

#include "sim/engine/world.h"

/* Appends how many users of each WebSocket client are connected. */
void report_user_connections(struct world *world, struct text *text, enum language language);
/* Appends each component that is out of service, has crashed or has rejected work. */
void report_component_failures(struct world *world, struct text *text, enum language language);

#endif
