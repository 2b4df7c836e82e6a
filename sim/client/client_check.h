/* Whether a client's settings are right together. */
#ifndef SIM_CLIENT_CLIENT_CHECK_H
#define SIM_CLIENT_CLIENT_CHECK_H

#include "sim/client/client.h"

bool client_can_ask(uint64_t op); /* `via` counts for it */
bool client_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
/* Is it a client that waits for `to`, and whose operation nobody chose? */
bool client_is_undecided(const struct world *world, uint32_t id);
bool client_has_nowhere(const struct world *world, uint32_t id); /* neither `to` nor `via` */

#endif
