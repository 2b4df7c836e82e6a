/*
 * Counts what a system's users have suffered since 0 s. Reading changes nothing, and `mark` resets
 * nothing. The lab reads these figures through lab/session/snapshot/impact.h.
 */
#ifndef SIM_IMPACT_FIGURES_H
#define SIM_IMPACT_FIGURES_H

#include "sim/engine/world.h"

enum impact_figure {
    /* Acknowledged writes and messages that are gone, and deliveries that are missed or overdue. */
    IMPACT_LOST,
    /* Requests that failed or that a stopped client never sent, and the deliveries that a chat's
     * refused or disconnected users would have caused. */
    IMPACT_FAILED,
    /* Sessions that their users lost before they had expired. */
    IMPACT_LOGGED_OUT,
    /* Successes that took over 1 s, and messages that waited or still wait for over 10 s. */
    IMPACT_SLOW,
    /* Anomalies, duplicates, and rows without their event. */
    IMPACT_WRONG,
    /* world.downtime in ns. It is the only figure that is not a count. */
    IMPACT_DOWNTIME,
    IMPACT_FIGURES
};

/* A figure can fall, for example when an overdue delivery arrives after all. */
uint64_t impact_figure_read(const struct world *world, enum impact_figure figure);

#endif
