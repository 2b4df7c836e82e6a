/* A client's `route=`: one route, or several with their shares, such as browse:90%,buy:10%. */
#ifndef SIM_ROUTE_MIX_H
#define SIM_ROUTE_MIX_H

#include "sim/engine/world.h"

#define ROUTE_MIX_MAX 16u

struct route_mix {
    uint32_t count;
    uint32_t routes[ROUTE_MIX_MAX];
    uint32_t shares[ROUTE_MIX_MAX]; /* In units of PERCENT_ONE. They add up to 100%. */
};

/* An empty text is a mix of no routes. An error points at the offending byte of `parameter`. */
bool route_mix_parse(const struct world *world, const char *text, uint16_t parameter,
                     struct route_mix *mix, struct error *error);
/* Returns the routes in the `route=` of any component, for layers that cannot see a client. */
struct route_mix route_mix_of(const struct world *world, uint32_t id);
/* Returns 0 for an empty mix. */
uint32_t route_mix_draw(const struct route_mix *mix, struct stream *stream);

#endif
