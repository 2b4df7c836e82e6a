/* Lets a caller that creates requests manually choose their user. */
#ifndef SIM_LEDGER_REQUEST_USER_H
#define SIM_LEDGER_REQUEST_USER_H

#include "sim/engine/world.h"

/* Replaces the `user` that the client drew.  It does nothing for a request without a record. */
void request_set_user(struct world *world, uint32_t request, uint32_t user);

#endif
