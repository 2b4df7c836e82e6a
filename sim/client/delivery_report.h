/* The table of deliveries that `outage run` and `report deliveries` print. */
#ifndef SIM_CLIENT_DELIVERY_REPORT_H
#define SIM_CLIENT_DELIVERY_REPORT_H

#include "sim/engine/world.h"

/* Appends the outcomes and the causes of misses for each client that has sent a chat message. */
void deliveries_report(const struct world *world, struct text *text, enum language language);

#endif
