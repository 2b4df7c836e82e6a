/* Provides the facts about nginx and the apps behind it. */
#include "lab/modes/on_call/rules/drill/facts.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "sim/balancer/access_log.h"
#include "sim/balancer/balancer.h"
#include "sim/balancer/forwarding.h"
#include "sim/balancer/nginx_files.h"
#include "sim/balancer/nginx_view.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/server/app/app.h"
#include "sim/net/ws.h"
#include "sim/server/http/handshake.h"

/* These follow the order of the enums nginx_files_problem, upstream_state and
 * nginx_reuse_obstacle. */
#define WEB_PROBLEMS        "none|invalid|unsupported|location|host|upstream|path|loopback|bind"
#define WEB_UPSTREAM_STATES "missing|down|failed|backup|active"
#define WEB_OBSTACLES       "none|header|version|pool|order"

static bool web_read_needs_reload(struct world *world, uint32_t id, const char *,
                                  struct value *value)
{
    value->number = nginx_files_need_reload(world, id);
    return true;
}

static bool web_read_config_problem(struct world *world, uint32_t id, const char *,
                                    struct value *value)
{
    value_add_exact(&TEXT(value->words), nginx_files_find_problem(world, id), UNIT_CHOICE,
                    WEB_PROBLEMS);
    return true;
}

static bool web_check_server(const struct world *world, uint32_t, const char *name,
                             struct error *error)
{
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

/* Sends a browser's handshake through the running nginx to its first app. */
static bool web_read_handshake_status(struct world *world, uint32_t id, const char *,
                                      struct value *value)
{
    struct message handshake = {.type = WS_UPGRADE};
    value->number = 404;
    if (!forwarding_rewrite_message(world, id, &handshake))
        return true;

    const char *names = parameter_text(world, id, BALANCER_TO);
    for (char name[NAME_BYTES]; text_list_next(&names, name, sizeof name);) {
        const uint32_t server = component_find(world, name);
        if (server != 0 && component_at(world, server)->kind == KIND_SERVER) {
            value->number = handshake_judge(world, server, handshake.flags).status;
            return true;
        }
    }
    value->number = 502;
    return true;
}

static bool web_read_forwarded_path(struct world *world, uint32_t id, const char *request,
                                    struct value *value)
{
    const char *path = nginx_view_forwarded_path(world, id, strcmp(request, "handshake") == 0);
    text_add(&TEXT(value->words), path);
    return path[0] != 0;
}

static bool web_read_reuse_obstacle(struct world *world, uint32_t id, const char *,
                                    struct value *value)
{
    value_add_exact(&TEXT(value->words), nginx_view_reuse_obstacle(world, id), UNIT_CHOICE,
                    WEB_OBSTACLES);
    return true;
}

static bool web_read_wrong_port(struct world *world, uint32_t id, const char *name,
                                struct value *value)
{
    const uint32_t server = component_find(world, name);
    if (server == 0 || nginx_view_wrong_port(world, id, server) == 0)
        return false;

    /* A number would be shown with a comma. */
    text_add_u64(&TEXT(value->words), nginx_view_wrong_port(world, id, server));
    return true;
}

static bool web_read_last_error(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = (int64_t)access_log_errors(world, id).last_status;
    return true;
}

const struct drill_fact drill_balancer_facts[] = {
    {"handshake_status", KIND_BALANCER, UNIT_COUNT, .read = web_read_handshake_status},
    {"forwarded_path", KIND_BALANCER, UNIT_TEXT, .read = web_read_forwarded_path,
     .arguments = "handshake|page"},
    {"reuse_obstacle", KIND_BALANCER, UNIT_TEXT, .read = web_read_reuse_obstacle,
     .values = WEB_OBSTACLES},
    {"wrong_port", KIND_BALANCER, UNIT_TEXT, .read = web_read_wrong_port, web_check_server},
    {"last_error", KIND_BALANCER, UNIT_COUNT, .read = web_read_last_error},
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

static bool web_read_listening(struct world *world, uint32_t id, const char *, struct value *value)
{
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

/* Only SIGKILL leaves no exit status.  The next start forgets how the process ended. */
static bool web_read_was_killed(struct world *world, uint32_t id, const char *, struct value *value)
{
    const struct component *app = component_at(world, id);
    value->number = !app->up && !app->restart.manual_action && app->restart.exited == 0;
    return true;
}

const struct drill_fact drill_server_facts[] = {
    {"was_killed", KIND_SERVER, UNIT_COUNT, .read = web_read_was_killed},
    {"listening", KIND_SERVER, UNIT_COUNT, .read = web_read_listening},
    {"accepted_since", KIND_SERVER, UNIT_COUNT, .read = web_read_accepted_since},
    {0}};
