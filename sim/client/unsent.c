/* Counts the requests that a stopped client never sends. See unsent.h. */
#include "sim/client/unsent.h"

#include "sim/client/client.h"
#include "sim/engine/minmax.h"

uint64_t unsent_count(const struct world *world, const struct unsent_requests *unsent)
{
    if (unsent->rate == 0 || world->now_ns <= unsent->next_ns)
        return unsent->total;

    __extension__ unsigned __int128 elapsed_ns = world->now_ns - unsent->next_ns;
    return unsent->total + (uint64_t)((elapsed_ns * unsent->rate + RATE_PERIOD - 1) / RATE_PERIOD);
}

void unsent_update(struct world *world, uint32_t id)
{
    struct client *client = client_of(world, id);
    uint64_t rate = parameter_get(world, id, CLIENT_RATE);
    if (client->state == CLIENT_RUNNING || client->is_crowd || client->sent == 0 ||
        rate == CLIENT_RATE_MAX || parameter_get(world, id, CLIENT_REQUESTS) != UINT64_MAX)
        rate = 0;
    if (rate == client->unsent.rate)
        return;

    /* A frozen client keeps the rest of its gap for later, but a dead one loses its schedule. */
    uint64_t next_ns = world->now_ns;
    if (client->state == CLIENT_DOWN && client->unsent.rate == 0)
        next_ns = max_u64(next_ns, client->due_ns);
    client->unsent = (struct unsent_requests){unsent_count(world, &client->unsent), next_ns, rate};
}
