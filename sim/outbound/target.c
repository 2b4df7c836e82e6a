/* Creates and changes call targets, and describes them for the map, `spof` and `limit`. */
#include <string.h>

#include "sim/outbound/lettuce_state.h"
#include "sim/outbound/replica_reads.h"
#include "sim/engine/depend.h"
#include "sim/engine/resource.h"
#include "sim/net/resolver.h"
#include "sim/net/resp_target.h"
#include "sim/sentinel/sentinel.h"

enum call_lookup call_lookup_of(const struct world *world, const char *names,
                                enum call_lookup fallback)
{
    uint32_t first = component_named(world, names, 0);
    if (first == 0)
        return names[0] != 0 ? fallback : LOOKUP_DIRECT;
    if (component_at(world, first)->kind == KIND_SENTINEL)
        return LOOKUP_SENTINELS;
    return slots_via_is_cluster(world, names) ? LOOKUP_CLUSTER : LOOKUP_DIRECT;
}

bool call_names_are_redis(const struct world *world, const char *names, enum call_lookup lookup)
{
    uint32_t first = component_named(world, names, 0);
    return lookup != LOOKUP_DIRECT || (first != 0 && resp_is_target(world, first));
}

void call_targets_reserve(struct world *world, uint32_t id, uint32_t count)
{
    for (struct call_target *target; count-- > 0;)
        if ((target = vector_push(&world->region, &calls_of(world, id)->targets, sizeof *target)))
            *target = (struct call_target){.is_reserved = 1};
}

void call_target_set(struct world *world, uint32_t id, uint32_t index, const char *names,
                     const struct call_settings *settings)
{
    struct call_target *target = call_target_at(world, id, index);
    if (strcmp(call_target_names(world, target), names) != 0) {
        replica_scan_stop(world, id, target, true);
        string_give(world, target->names);
        target->names = string_take(world, names);
    }
    target->settings = *settings;
    target->gate = 0;
}

struct call_target *call_target_find(const struct world *world, uint32_t id, const char *names)
{
    for (uint32_t index = calls_of(world, id)->targets.count; index != 0; index--) {
        struct call_target *target = call_target_at(world, id, index);
        if (target->is_reserved)
            break;
        if (strcmp(call_target_names(world, target), names) == 0)
            return target;
    }
    return NULL;
}

uint32_t call_target(struct world *world, uint32_t id, const char *names)
{
    struct calls *calls = calls_of(world, id);
    struct call_target *target = call_target_find(world, id, names);
    if (target == NULL) {
        if ((target = vector_push(&world->region, &calls->targets, sizeof *target)) == NULL)
            return 0;
        *target = (struct call_target){.names = string_take(world, names)};
        text_add(&TEXT(target->settings.name), names);
    }
    uint32_t index = (uint32_t)(target - call_target_at(world, id, 1)) + 1;
    if (target->connection_count == 0 && target->queued == 0 &&
        !(target->settings.uses_lettuce &&
          lettuce_find(world, id, index, ENDPOINT_COMMANDS, 0) != 0)) {
        uint32_t component = component_find(world, names);
        target->settings.lookup = (uint8_t)call_lookup_of(world, names, target->settings.lookup);
        if (component != 0 && target->settings.lookup == LOOKUP_DIRECT)
            target->settings.op = resp_is_target(world, component) ? CALL_OP_GET : CALL_OP_HTTP;
        lettuce_target_update(world, id, target);
    }
    target->settings.max_connections =
        target->settings.op == CALL_OP_HTTP ? calls->http_connections_max : calls->connections_max;
    return index;
}

uint32_t call_connect_directly(struct world *world, uint32_t id, uint32_t to)
{
    const struct calls *calls = calls_of(world, id);
    if (calls->redis_host == 0 || component_at(world, to)->kind != KIND_STORE)
        return connector_connect(world, id, to);

    const struct tcp_options options = {.nodelay = true, .port = (uint16_t)calls->redis_port};
    struct resolution address =
        resolver_resolve(world, id, string_at(world, calls->redis_host), calls->redis_port);
    /* A failed lookup ends the attempt at once, as a refusal by the process's own host does. */
    if (address.kind == RESOLVED_UNKNOWN_HOST)
        address = (struct resolution){RESOLVED_CLOSED_PORT, component_at(world, id)->machine};

    if (address.kind == RESOLVED_UNUSED_IP ||
        (address.kind == RESOLVED_PROCESS && !resp_is_target(world, address.component)))
        return 0;
    return tcp_connect(world, id, address.component, &options);
}

void call_target_reconnect(struct world *world, uint32_t id, uint32_t target)
{
    lettuce_retire(world, id, target);
    for (uint32_t index = 1; index <= calls_of(world, id)->connections.used; index++) {
        struct call_connection *connection = call_connection_at(world, id, index);
        if (connection->target == target && connection->state == CONNECTION_IS_IDLE)
            call_connection_close(world, id, index);
        else if (connection->target == target)
            connection->obsolete = 1;
    }
}

uint32_t call_target_gate(struct world *world, uint32_t id, uint32_t index)
{
    struct call_target *target = call_target_at(world, id, index);
    if (target->gate == 0)
        target->gate = mitigation_gate(world, id, target->settings.name);
    return target->gate;
}

void call_skip_broker(const struct world *world, const char *names, struct discovery *discovery,
                      uint32_t failed)
{
    uint32_t count = names_count(names);
    discovery->node_index += count > 1 && call_is_exchange(world, failed) &&
                             component_named(world, names, discovery->node_index % count) == failed;
}

/* --- Queries for reports and screens ---------------------------------------------------------- */

uint32_t call_names_destination(const struct world *world, uint32_t id, const char *names,
                                const struct call_target *target, uint32_t i)
{
    static const struct call_target empty_target;
    enum call_lookup lookup =
        target != NULL ? target->settings.lookup : call_lookup_of(world, names, LOOKUP_DIRECT);
    target = target != NULL ? target : &empty_target;
    if (lookup == LOOKUP_CLUSTER)
        return slots_lead_to(world, &target->slots, names, i);
    if (lookup == LOOKUP_DIRECT)
        return component_named(world, names, i);
    uint32_t master = i == 0 ? sentinel_ask(world, id, names, target->discovery.told) : 0;
    return i == 0 && master == 0 ? target->discovery.told : master;
}

uint16_t dependencies_next_group(const struct dependencies *list)
{
    uint16_t next = 0;
    for (uint32_t i = 0; i < list->count; i++)
        next = list->at[i].need >= next ? (uint16_t)(list->at[i].need + 1) : next;
    return next;
}

void call_names_add_dependencies(const struct world *world, uint32_t id, const char *names,
                                 const struct call_target *target, bool optional,
                                 struct dependencies *list)
{
    enum call_lookup lookup =
        target != NULL ? target->settings.lookup : call_lookup_of(world, names, LOOKUP_DIRECT);
    struct dependency dependency = {.need = dependencies_next_group(list), .optional = optional};
    for (uint32_t i = 0;
         (dependency.part = call_names_destination(world, id, names, target, i)) != 0; i++) {
        if (lookup == LOOKUP_DIRECT)
            dependency_add(world, list, dependency);
        else
            dependency_add_replicas(world, list, dependency);
        dependency.need = (uint16_t)(dependency.need + (lookup == LOOKUP_CLUSTER));
    }
}

/* A pool stays listed after it has lost its connections, so that its average stays continuous.
 * Its instance number comes after those of the SQL pools. */
void call_target_resources(const struct world *world, uint32_t id, uint32_t index,
                           struct resource_list *list)
{
    const struct call_target *target = call_target_at(world, id, index);
    uint64_t busy_ns = busy_time_ns(&target->busy, world->now_ns);
    if (!target->settings.is_sql && target->settings.max_connections != UINT32_MAX &&
        (target->connection_count != 0 || busy_ns != 0))
        resource_add(list,
                     (struct resource){.type = RESOURCE_POOL,
                                       .used = target->busy.in_use,
                                       .limit = target->settings.max_connections,
                                       .busy_ns = busy_ns,
                                       .has_busy_ns = true,
                                       .instance = (uint8_t)(RESOURCES_MAX + index),
                                       .peer = call_target_destination(world, id, target, 0)});
}

uint32_t call_target_first_component(const struct world *world, struct call_target *target)
{
    const char *names = call_target_names(world, target);
    /* One comparison confirms the previous result, which is much cheaper than a search. */
    if (target->first_component == 0 || component_kind(world, target->first_component) == NULL ||
        strcmp(component_at(world, target->first_component)->name, names) != 0)
        target->first_component = component_named(world, names, 0);
    return target->first_component;
}
