/*
 * Formats a collision, which is two requests whose interleaving caused an anomaly, as text for
 * `report collision` and --plain.
 */
#ifndef LAB_OUTPUT_REPORT_COLLISION_H
#define LAB_OUTPUT_REPORT_COLLISION_H

#include "lab/session/race_replay/race_replay.h"

void collision_report(struct text *text, const struct race_replay *collision,
                      enum language language);

#endif
