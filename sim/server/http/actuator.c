/*
 * Spring Boot's /actuator/health.  It runs a health indicator for every database, Redis and
 * RabbitMQ that the application uses, one after the other, and returns 503 if any of them is down.
 *
 * The indicators share the application's connection pools, so an exhausted pool blocks them.  They
 * bypass circuit breakers, retries and fallbacks.  Kafka and HTTP services have no indicator.
 * Another indicator checks the free space of the host's disk.
 */
#include "sim/engine/minmax.h"
#include "sim/net/resp_target.h"
#include "sim/server/server_state.h"
#include "sim/server/spring_log.h"

#define DISK_THRESHOLD_BYTES (10u << 20) /* management.health.diskspace.threshold */

static bool has_indicator(const struct world *world, const char *names)
{
    uint32_t to = component_named(world, names, 0);
    return to != 0 && (pools_accepts_sql(world, to) || resp_is_target(world, to) ||
                       call_is_exchange(world, to) || bus_sentinel_names(world, names)[0] != 0);
}

static bool actuator_has_indicator(const struct world *world, uint32_t id, uint32_t pool)
{
    const struct call_settings *call = &server_target(world, id, pool)->settings;
    if (pool < POOL_CALLS)
        return call->name[0] != 0 && !bus_is_topic(world, call->name);
    return call->is_sql || call->lookup != LOOKUP_DIRECT || has_indicator(world, call->name);
}

static bool actuator_bus_is_down(const struct world *world, uint32_t id)
{
    const char *name = parameter_text(world, id, SERVER_SUBSCRIBE);
    return name[0] != 0 && !bus_is_topic(world, name) && server_bus_now(world, id) == BUS_AWAY;
}

static bool actuator_disk_is_down(struct world *world, uint32_t id)
{
    const uint32_t machine = component_at(world, id)->machine;
    const struct machine_state *host = component_state(world, machine);
    const uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);
    const uint64_t free_bytes = size - min_u64(size, host->disk_used);
    if (free_bytes >= DISK_THRESHOLD_BYTES)
        return false;

    spring_log(world, id, SEVERITY_WARN, "o.s.b.a.system.DiskSpaceHealthIndicator",
               "Free disk space at path '/opt/%s/.' below threshold. Available: %" PRIu64
               " bytes (threshold: %uB)",
               component_at(world, id)->name, free_bytes, DISK_THRESHOLD_BYTES);
    return true;
}

static bool is_checked_by_settings(const struct world *world, uint32_t id, const char *names)
{
    for (uint32_t pool = 0; pool < server_of(world, id)->calls_end; pool++)
        if (strcmp(call_target_names(world, server_target(world, id, pool)), names) == 0)
            return true;
    return false;
}

static bool actuator_checks_route_target(const struct world *world, uint32_t id, const char *names)
{
    return has_indicator(world, names) && !is_checked_by_settings(world, id, names);
}

/* The targets of the server's settings come first, and then those that only its routes use. */
static uint32_t next_target(struct world *world, uint32_t id, struct job *j)
{
    struct route_targets targets;
    for (; j->indicator < POOLS; j->indicator++)
        if (j->indicator < server_of(world, id)->calls_end &&
            actuator_has_indicator(world, id, j->indicator))
            return server_target_index(j->indicator++);
    route_targets_of(world, id, &targets);
    while (j->indicator - POOLS < targets.count) {
        const char *names = targets.items[j->indicator++ - POOLS].names;
        if (!actuator_checks_route_target(world, id, names))
            continue;
        uint32_t target = call_target(world, id, names);
        if (target != 0) {
            struct call_settings *settings = &call_target_at(world, id, target)->settings;
            settings->is_sql = pools_accepts_sql(world, component_find(world, names));
            if (!settings->uses_lettuce)
                settings->timeout_ns = runs_of(world, id)->timeout_ns;
            if (call_names_are_redis(world, names, settings->lookup))
                settings->timeout_ns = calls_redis_timeout(world, id, settings->timeout_ns);
        }
        return target;
    }
    return 0;
}

void actuator_continue(struct world *world, uint32_t id, uint32_t job)
{
    struct job *j = job_at(world, server_of(world, id), job);
    struct call_request request = {.target = next_target(world, id, j),
                                   .flags = CALL_GENERATED | CALL_HEALTH};
    if (request.target != 0) {
        job_call_start(world, id, job, STAGE_HEALTH, &request);
        return;
    }

    const bool is_down =
        actuator_disk_is_down(world, id) || j->degraded || actuator_bus_is_down(world, id);
    work_back(world, id, job, is_down ? 503 : 200);
}
