/* See session_expiry.h. */
#include "sim/ledger/session_expiry.h"

#include "sim/ledger/ledger_state.h"

void session_expiry_set(struct world *world, uint32_t client, uint32_t user, uint64_t expiry_ms)
{
    assert(client != 0 && user != 0);
    struct ledger_component *entry = ledger_component_need(world, client);
    if (entry == NULL ||
        !vector_reach(&world->region, &entry->session_expiries, user - 1, sizeof expiry_ms))
        return; /* The region is full, so the simulation stops. */

    *(uint64_t *)vector_at(&world->region, &entry->session_expiries, user - 1) = expiry_ms;
}

bool session_expiry_has_passed(const struct world *world, uint32_t client, uint32_t user)
{
    const struct ledger_component *entry = ledger_component(world, client);
    if (entry == NULL || user > entry->session_expiries.count)
        return false;

    const uint64_t *expiry_ms = vector_at(&world->region, &entry->session_expiries, user - 1);
    return *expiry_ms != 0 && *expiry_ms <= world->now_ns / MS_NS;
}
