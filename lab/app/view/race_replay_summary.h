/* A collision reduced to what caused it: the lock, the reads and writes of the shared value, and
 * the commits.  It has no times, and callouts open room below the steps that they name. */
#ifndef LAB_APP_VIEW_RACE_REPLAY_SUMMARY_H
#define LAB_APP_VIEW_RACE_REPLAY_SUMMARY_H

#include "lab/app/view/picture_modes.h"
#include "lab/session/race_replay/race_replay.h"

struct collision_summary {
    const struct race_replay *collision;
    const struct picture_callout *callouts; /* Their parts are names of race_replay_part_row(). */
    int callout_count;
};

/* Both omit minor steps to fit into the area.  The rows exceed it if even that is not enough. */
struct callout_layout collision_summary_rows(struct stage *stage, const struct canvas *canvas,
                                             struct rect area,
                                             const struct collision_summary *summary);
void collision_summary_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                            const struct collision_summary *summary);

#endif
