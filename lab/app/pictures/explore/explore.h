/*
 * The drawings that existing views use while `stage->exploring` is set.  Explore shows one case and
 * no question, and a drawing keeps its layout and its scale for every value of a setting.
 *
 * Each function returns false, and draws nothing, if it cannot show this system at this size.
 */
#ifndef LAB_APP_PICTURES_EXPLORE_EXPLORE_H
#define LAB_APP_PICTURES_EXPLORE_EXPLORE_H

#include "lab/app/view/picture.h"

/* Draws Redis's memory and its disk. */
bool persistence_draw_memory(struct stage *stage, struct canvas *canvas);
/* Draws a master with at most one replica and any number of Sentinels. */
bool failover_draw_master_and_replica(struct stage *stage, struct canvas *canvas);
/* Draws the packets of the client's first request. */
bool flights_draw_first_request(struct stage *stage, struct canvas *canvas);
/* Draws a chain of up to four tiers that have one or two components each. */
bool tiers_draw_system(struct stage *stage, struct canvas *canvas);

#endif
