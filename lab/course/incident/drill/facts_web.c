/* Provides the facts about nginx and the apps behind it. */
#include "lab/course/incident/drill/facts.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "sim/balancer/nginx_files.h"
#include "sim/balancer/nginx_view.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/server/app/app.h"

/* These follow the order of enum nginx_files_problem and of enum upstream_state. */
#define WEB_PROBLEMS        "none|invalid|unsupported|location|host|upstream"
#define WEB_UPSTREAM_STATES "missing|down|failed|backup|active"

static bool web_read_needs_reload(struct world *world, uint32_t id, const char *argument,
                                  struct value *value)
{
    (void)argument;
    value->number = nginx_files_need_reload(world, id);
    return true;
}

static bool web_read_config_problem(struct world *world, uint32_t id, const char *argument,
                                    struct value *value)
{
    (void)argument;
    value_add_exact(&TEXT(value->words), nginx_files_find_problem(world, id), UNIT_CHOICE,
                    WEB_PROBLEMS);
    return true;
}

static bool web_check_server(const struct world *world, uint32_t id, const char *name,
                             struct error *error)
{
    (void)id;
    const uint32_t server = component_find(world, name);
    if (server != 0 && component_at(world, server)->kind == KIND_SERVER)
        return true;
    return error_set(error, ERROR_DRILL_UNDEFINED, 0, name, "add server");
}

static bool web_read_upstream(struct world *world, uint32_t id, const char *name,
                              struct value *value)
{
    const uint32_t server = component_find(world, name);
    if (server != 0)
        value_add_exact(&TEXT(value->words), nginx_view_upstream(world, id, server).state,
                        UNIT_CHOICE, WEB_UPSTREAM_STATES);
    return server != 0;
}

static bool web_read_max_fails(struct world *world, uint32_t id, const char *name,
                               struct value *value)
{
    const uint32_t server = component_find(world, name);
    if (server == 0)
        return false;

    const struct upstream_view view = nginx_view_upstream(world, id, server);
    value->number = (int64_t)view.max_fails;
    return view.state != UPSTREAM_MISSING;
}

static bool web_read_retries_on(struct world *world, uint32_t id, const char *argument,
                                struct value *value)
{
    value->number = nginx_view_retries_on(world, id, argument);
    return true;
}

static bool web_read_max_websockets(struct world *world, uint32_t id, const char *limit,
                                    struct value *value)
{
    const struct websocket_limits limits = workers_websocket_limits(world, id);
    value->number = strcmp(limit, "files") == 0 ? limits.by_files : limits.by_connections;
    return true;
}

const struct drill_fact drill_balancer_facts[] = {
    {"needs_reload", KIND_BALANCER, UNIT_COUNT, .read = web_read_needs_reload},
    {"config_problem", KIND_BALANCER, UNIT_TEXT, .read = web_read_config_problem,
     .values = WEB_PROBLEMS},
    {"upstream", KIND_BALANCER, UNIT_TEXT, .read = web_read_upstream, web_check_server,
     .values = WEB_UPSTREAM_STATES},
    {"max_fails", KIND_BALANCER, UNIT_COUNT, .read = web_read_max_fails, web_check_server},
    {"retries_on", KIND_BALANCER, UNIT_COUNT, .read = web_read_retries_on,
     .arguments = "error|timeout|non_idempotent"},
    {"max_websockets", KIND_BALANCER, UNIT_COUNT, .read = web_read_max_websockets,
     .arguments = "connections|files"},
    {0}};

static bool web_read_listening(struct world *world, uint32_t id, const char *argument,
                               struct value *value)
{
    (void)argument;
    value->number = tcp_listens_at(world, id, app_listening_port(world, id));
    return true;
}

static bool web_read_accepted_since(struct world *world, uint32_t id, const char *earlier,
                                    struct value *value)
{
    char *end = NULL;
    const int64_t before = strtoll(earlier, &end, 10);
    if (end == earlier || *end != 0 || before < 0)
        return false;

    value->number = metric_by_name(world, id, "accepted") - before;
    return true;
}

const struct drill_fact drill_server_facts[] = {
    {"listening", KIND_SERVER, UNIT_COUNT, .read = web_read_listening},
    {"accepted_since", KIND_SERVER, UNIT_COUNT, .read = web_read_accepted_since},
    {0}};
