/* Asks for rows of the ledger before a write needs them (sim/ahead.c). */
#ifndef SIM_LEDGER_LEDGER_AHEAD_H
#define SIM_LEDGER_LEDGER_AHEAD_H

#include "sim/engine/world.h"

/* From step 0 on: the client's place, its row, its last account, the sums of that. */
void ledger_ask_client(const struct world *world, uint32_t id, unsigned step);
void ledger_ask_member(const struct world *world, uint32_t member);

#endif
