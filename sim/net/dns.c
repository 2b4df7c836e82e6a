/* Resolves an endpoint's name through each caller's DNS cache. */
#include "sim/net/dns.h"

#include "sim/net/sql.h"

/* The configuration file holds the record, because `set` changes it while the process is down. */
static uint64_t record_value(const struct world *world, uint32_t endpoint, unsigned parameter)
{
    return parameter_get_configured(world, endpoint, parameter);
}

const char *dns_target_name(const struct world *world, uint32_t endpoint)
{
    return string_at(world, (ref)record_value(world, endpoint, DNS_TO));
}

uint32_t dns_target(const struct world *world, uint32_t endpoint)
{
    uint32_t target = component_find(world, dns_target_name(world, endpoint));
    return target != 0 && sql_is_database(component_at(world, target)->kind) ? target : 0;
}

static bool belongs_to(const struct world *world, const struct dns_answer *answer, uint32_t caller)
{
    const struct component *process = component_at(world, caller);
    return answer->caller == caller && answer->caller_order == process->order &&
           answer->caller_generation == process->life;
}

uint32_t dns_resolve(struct world *world, uint32_t caller, uint32_t to)
{
    if (to == 0 || component_at(world, to)->kind != KIND_ENDPOINT)
        return to;
    struct dns_record *record = component_state(world, to);
    const uint32_t target = dns_target(world, to);
    struct dns_answer *slot = NULL;
    for (uint32_t i = 0; i < record->answers.count; i++) {
        struct dns_answer *answer = vector_at(&world->region, &record->answers, i);
        if (belongs_to(world, answer, caller) && world->now_ns < answer->expires_ns)
            return component_is_process(world, answer->target) ? answer->target : 0;
        if (answer->caller == caller && answer->target == target)
            slot = answer;
    }
    if (slot == NULL)
        slot = vector_push(&world->region, &record->answers, sizeof *slot);
    const struct component *process = component_at(world, caller);
    if (slot != NULL)
        *slot = (struct dns_answer){caller, process->order, process->life, target,
                                    world->now_ns + record_value(world, to, DNS_TTL)};
    return target;
}

void dns_record_connection(struct world *world, uint32_t caller, uint32_t to, uint32_t socket)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_ENDPOINT)) != 0;) {
        struct vector *callers = &((struct dns_record *)component_state(world, id))->callers;
        if (id == to ? vector_reach(&world->region, callers, socket, sizeof caller)
                     : socket < callers->count)
            *(uint32_t *)vector_at(&world->region, callers, socket) = id == to ? caller : 0;
    }
}

bool dns_was_used(const struct world *world, uint32_t endpoint, uint32_t caller, uint32_t socket)
{
    const struct dns_record *record = component_state(world, endpoint);
    return socket < record->callers.count &&
           *(uint32_t *)vector_at(&world->region, &record->callers, socket) == caller;
}
