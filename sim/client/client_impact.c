/* See client_impact.h. */
#include "sim/client/client_impact.h"

#include "sim/client/client.h"
#include "sim/client/deadlines.h"
#include "sim/client/downtime.h"
#include "sim/client/external_app_state.h"
#include "sim/client/unsent_deliveries.h"

static void client_impact_add(struct client_impact *total, const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_GUEST) {
        const struct external_app *app = external_app_of(world, id);
        total->failed += app->refused + app->timed_out;
        return;
    }

    const struct client *client = client_of(world, id);
    const struct delivery_outcomes outcomes = deadlines_count_outcomes(world, id);
    total->lost += outcomes.missed + outcomes.overdue;
    total->duplicated += deliveries_of(world, id).duplicated;
    total->failed += client->refused + client->timed_out + unsent_count(world, &client->unsent) +
                     unsent_deliveries_count(world, id);
}

struct client_impact client_impact_total(const struct world *world)
{
    struct client_impact total = downtime_state(world)->impact;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        client_impact_add(&total, world, id);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_GUEST)) != 0;)
        client_impact_add(&total, world, id);
    return total;
}

void client_impact_retain(struct world *world, uint32_t id)
{
    client_impact_add(&downtime_state(world)->impact, world, id);
}
