/*
 * Implements CLIENT PAUSE, which makes clients wait without losing any of their commands.
 *
 * As in pauseClients and updateClientPauseTypeAndEndTime (networking.c of Redis 7.0), a second
 * PAUSE never shortens the first, and the end time is checked ten times per second.
 */
#include "sim/redis/store_state.h"

static struct tools *tools_of(const struct world *world, uint32_t id)
{
    return &store_at(world, id)->tools;
}

bool pause_all(const struct world *world, uint32_t id)
{
    const struct tools *tools = tools_of(world, id);
    return tools->pause_until_ns != 0 && tools->pause_all != 0;
}

bool pause_writes(const struct world *world, uint32_t id)
{
    const struct tools *tools = tools_of(world, id);
    return tools->pause_until_ns != 0 || tools->takeover.state != TAKEOVER_NONE;
}

void pause_begin(struct world *world, uint32_t id, uint64_t ms, bool all)
{
    struct tools *tools = tools_of(world, id);
    uint64_t until_ns = world->now_ns + ms * MS_NS;
    if (until_ns > tools->pause_until_ns)
        tools->pause_until_ns = until_ns;
    tools->pause_all |= all;
}

void pause_end(struct world *world, uint32_t id)
{
    struct tools *tools = tools_of(world, id);
    if (tools->pause_until_ns == 0)
        return;
    tools->pause_until_ns = 0;
    tools->pause_all = 0;
    loop_release(world, id);
}

void pause_cron(struct world *world, uint32_t id)
{
    uint64_t until_ns = tools_of(world, id)->pause_until_ns;
    if (until_ns != 0 && until_ns / MS_NS < world->now_ns / MS_NS)
        pause_end(world, id);
}
