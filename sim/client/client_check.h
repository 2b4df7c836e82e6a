/* Validates the combination of a client's settings. */
#ifndef SIM_CLIENT_CLIENT_CHECK_H
#define SIM_CLIENT_CLIENT_CHECK_H

#include "sim/client/client.h"

bool client_op_supports_via(uint64_t op); /* Returns whether the operation can use `via`. */
bool client_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
/* Returns whether this is a client that has no target yet and still has the default operation. */
bool client_is_undecided(const struct world *world, uint32_t id);
/* Returns true if neither `to` nor `via` is set. */
bool client_has_no_target(const struct world *world, uint32_t id);

#endif
