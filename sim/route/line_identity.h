/*
 * A site identifies a line across edits of its route, so that a retry which spans an edit still
 * counts as a duplicate.  A line's site is its index plus its `site_offset`.
 */
#ifndef SIM_ROUTE_LINE_IDENTITY_H
#define SIM_ROUTE_LINE_IDENTITY_H

#include "sim/route/definition.h"

/* Gives each line the site of the matching old line, or else a site that `old` does not use. */
void route_sites_inherit(const struct world *world, struct route_definition *definition,
                         const struct route_definition *old);

#endif
