/*
 * Whom a server connects to, and what it needs of them: for its calls, to publish, to subscribe,
 * for its logins and for its cache.
 */
#include <string.h>

#include "sim/engine/depend.h"
#include "sim/sentinel/sentinel.h"
#include "sim/server/server_state.h"

/* Stores, or the Sentinels that know their master; "" nobody. */
struct needed {
    const char *names;
    uint32_t told; /* the master that they told last */
};
enum { NEED_CACHE = 3, NEEDS };
#define HOPS_MOST 3u

static uint32_t next_on_way(const struct world *world, uint32_t from, uint32_t i)
{
    const struct kind *kind = component_kind(world, from);
    if (component_at(world, from)->kind == KIND_SERVER)
        return calls_lead_to(world, from, i); /* servers may call each other in a ring */
    return kind == NULL || kind->leads_to == NULL ? 0 : kind->leads_to(world, from, i);
}

/* Is it a server that publishes there, or does it lead to one? */
static bool publishes_there(const struct world *world, uint32_t from, const char *names,
                            uint32_t hops)
{
    if (component_at(world, from)->kind == KIND_SERVER &&
        strcmp(bus_names(world, from), names) == 0)
        return true;
    for (uint32_t i = 0, to; hops != 0 && (to = next_on_way(world, from, i)) != 0; i++)
        if (publishes_there(world, to, names, hops - 1))
            return true;
    return false;
}

/* Whose message server publishes there needs the bus by way of that one. */
static const char *heard_alone(const struct world *world, uint32_t id)
{
    const char *names = parameter_text(world, id, SERVER_SUBSCRIBE);
    for (uint32_t i = 0, to; names[0] != 0 && (to = calls_lead_to(world, id, i)) != 0; i++)
        if (publishes_there(world, to, names, HOPS_MOST))
            return "";
    return names;
}

static void needs_take(const struct world *world, uint32_t id, struct needed needs[NEEDS])
{
    const struct server *v = server_of(world, id);
    needs[0] = (struct needed){bus_names(world, id), v->calls[POOL_BUS].route.told};
    needs[1] = (struct needed){heard_alone(world, id), v->subscription.route.told};
    needs[2] = (struct needed){sessions_store(world, id), v->calls[POOL_SESSIONS].route.told};
    needs[NEED_CACHE] =
        (struct needed){parameter_text(world, id, SERVER_CACHE), v->calls[POOL_CACHE].route.told};
}

static uint32_t needed_at(const struct world *world, const struct needed *needed, uint32_t i)
{
    if (bus_via(world, needed->names)[0] == 0)
        return component_named(world, needed->names, i);
    uint32_t told = i == 0 ? sentinel_ask(world, needed->names) : 0;
    return i == 0 && told == 0 ? needed->told : told;
}

uint32_t server_leads_to(const struct world *world, uint32_t id, uint32_t i)
{
    struct needed needs[NEEDS];
    uint32_t to;
    for (uint32_t k = 0; (to = calls_lead_to(world, id, k)) != 0; k++)
        if (i-- == 0)
            return to;
    needs_take(world, id, needs);
    for (uint32_t need = 0; need < NEEDS; need++)
        for (uint32_t k = 0; (to = needed_at(world, &needs[need], k)) != 0; k++)
            if (i-- == 0)
                return to;
    return pools_standby(world, id, i);
}

void server_depends(const struct world *world, uint32_t id, struct dependencies *on)
{
    struct needed needs[NEEDS];
    calls_depend(world, id, on);
    needs_take(world, id, needs);
    for (uint32_t need = 0; need < NEEDS; need++) {
        struct dependency on_it = {.need = calls_next_need(on), .optional = need == NEED_CACHE};
        bool master = bus_via(world, needs[need].names)[0] != 0;
        for (uint32_t k = 0; (on_it.part = needed_at(world, &needs[need], k)) != 0; k++)
            if (master)
                dependency_add_copies(world, on, on_it);
            else
                dependency_add(world, on, on_it);
    }
    /* Selects go to the standbys in turn, also to one that is away. */
    for (uint32_t i = 0, standby; (standby = pools_standby(world, id, i)) != 0; i++)
        dependency_add(world, on,
                       (struct dependency){.part = standby, .need = calls_next_need(on)});
}

bool server_publishes_to(const struct world *world, uint32_t id, uint32_t store)
{
    struct needed needs[NEEDS];
    uint32_t to;
    needs_take(world, id, needs);
    for (uint32_t i = 0; (to = needed_at(world, &needs[0], i)) != 0; i++)
        if (to == store)
            return true;
    return false;
}
