/* Decides which program a balancer is, and gives it that program's defaults. */
#include "sim/balancer/balancer_state.h"

#define DEFAULTS(parameter, haproxy, nginx)                                                        \
    {BALANCER_PROGRAM, BALANCER_HAPROXY, parameter, haproxy},                                      \
    {                                                                                              \
        BALANCER_PROGRAM, BALANCER_NGINX, parameter, nginx                                         \
    }

/* The nginx values are those of Debian 12's package with an upstream block and a proxy_pass. The
 * HAProxy values repeat balancer_rows.c, so that `set NAME program=haproxy` undoes nginx's. */
const struct preset balancer_presets[] = {
    DEFAULTS(BALANCER_CHECK, true, false),
    DEFAULTS(BALANCER_MAX_FAILS, 0, 1),
    DEFAULTS(BALANCER_TIMEOUT_CONNECT, 5 * SECOND_NS, 60 * SECOND_NS),
    DEFAULTS(BALANCER_TIMEOUT_SERVER, 50 * SECOND_NS, 60 * SECOND_NS),
    DEFAULTS(BALANCER_KEEPALIVE, true, false),
    DEFAULTS(BALANCER_KEEPALIVE_TIMEOUT, 5 * SECOND_NS, 60 * SECOND_NS),
    DEFAULTS(BALANCER_KEEPALIVE_REQUESTS, 0, 1000),
    DEFAULTS(BALANCER_ALLBACKUPS, false, true),
    DEFAULTS(BALANCER_MAXCONN, 262129, UINT64_MAX),
    DEFAULTS(BALANCER_WORKER_CONNECTIONS, UINT64_MAX, 768),
    DEFAULTS(BALANCER_WORKER_PROCESSES, 1, 0),
    DEFAULTS(BALANCER_NOFILE, UINT64_MAX, 1024),
    {0}};

static bool program_has_nginx_setting(const struct world *world, uint32_t id)
{
    return parameter_is_written(world, id, BALANCER_MAX_FAILS) ||
           parameter_is_written(world, id, BALANCER_SERVER_MAX_FAILS) ||
           parameter_is_written(world, id, BALANCER_NEXT_UPSTREAM) ||
           parameter_is_written(world, id, BALANCER_WORKER_CONNECTIONS);
}

/* The value also goes into the saved configuration, so that it survives a restart. */
static void program_put(struct world *world, uint32_t id, unsigned parameter, uint64_t value)
{
    uint64_t *saved = arena_at(&world->region, component_at(world, id)->file);
    saved[parameter] = value;
    parameter_put(world, id, parameter, value);
    parameter_mark_written(world, id, parameter);
}

bool program_resolve(struct world *world, uint32_t id)
{
    const uint64_t *saved = arena_at(&world->region, component_at(world, id)->file);
    if (saved[BALANCER_PROGRAM] != BALANCER_AUTO || !program_has_nginx_setting(world, id))
        return false;

    program_put(world, id, BALANCER_PROGRAM, BALANCER_NGINX);
    for (const struct preset *row = balancer_presets; row->choice != 0; row++)
        if (row->choice == BALANCER_NGINX && !parameter_is_written(world, id, row->sets))
            program_put(world, id, row->sets, row->value);
    return true;
}

bool balancer_is_nginx(const struct world *world, uint32_t id)
{
    return component_at(world, id)->kind == KIND_BALANCER &&
           parameter_get(world, id, BALANCER_PROGRAM) == BALANCER_NGINX;
}

uint32_t balancer_worker_count(const struct world *world, uint32_t id)
{
    const uint64_t count = parameter_get(world, id, BALANCER_WORKER_PROCESSES);
    if (count != 0)
        return (uint32_t)count;
    return (uint32_t)parameter_get(world, component_at(world, id)->machine, MACHINE_CORES);
}
