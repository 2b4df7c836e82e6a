/*
 * Records when each user's login session is due to expire.
 *
 * A server answers an expired session and a lost one with the same 401, so only this record can
 * tell them apart. It never influences the simulation. `user` counts from 1 within its client.
 */
#ifndef SIM_LEDGER_SESSION_EXPIRY_H
#define SIM_LEDGER_SESSION_EXPIRY_H

#include "sim/engine/world.h"

void session_expiry_set(struct world *world, uint32_t client, uint32_t user, uint64_t expiry_ms);
bool session_expiry_has_passed(const struct world *world, uint32_t client, uint32_t user);

#endif
