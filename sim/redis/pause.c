/*
 * Implements CLIENT PAUSE, which makes clients wait without losing any of their commands.
 *
 * As in pauseClients and updateClientPauseTypeAndEndTime (networking.c of Redis 7.0), a second
 * PAUSE never shortens the first, and the end time is checked ten times per second.
 */
#include "sim/redis/store_state.h"

static struct tools *admin_state_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->tools;
}

bool pause_all(const struct world *world, uint32_t id)
{
    const struct tools *admin = admin_state_of(world, id);
    return admin->pause_until_ns != 0 && admin->pause_all != 0;
}

bool pause_writes(const struct world *world, uint32_t id)
{
    const struct tools *admin = admin_state_of(world, id);
    return admin->pause_until_ns != 0 || admin->takeover.state != TAKEOVER_NONE;
}

void pause_begin(struct world *world, uint32_t id, uint64_t ms, bool all)
{
    struct tools *admin = admin_state_of(world, id);
    uint64_t until_ns = world->now_ns + ms * MS_NS;
    if (until_ns > admin->pause_until_ns)
        admin->pause_until_ns = until_ns;
    admin->pause_all |= all;
}

void pause_end(struct world *world, uint32_t id)
{
    struct tools *admin = admin_state_of(world, id);
    if (admin->pause_until_ns == 0)
        return;
    admin->pause_until_ns = 0;
    admin->pause_all = 0;
    loop_release(world, id);
}

void pause_cron(struct world *world, uint32_t id)
{
    uint64_t until_ns = admin_state_of(world, id)->pause_until_ns;
    if (until_ns != 0 && until_ns / MS_NS < world->now_ns / MS_NS)
        pause_end(world, id);
}
