/* Draws the form of `view: code` in Explore for routes that only read from a database. */
#ifndef LAB_PICTURES_DATABASE_ROUND_TRIPS_H
#define LAB_PICTURES_DATABASE_ROUND_TRIPS_H

#include "lab/app/view/picture.h"

/* Draws the queries of one request to the first route, with a dot for each round trip.  Returns
 * false, and draws nothing, if a route does anything else or the queries do not fit. */
bool round_trips_draw_request(struct frame_context *frame, struct canvas *canvas);

#endif
