/* Resolves and validates a server's bus settings, and publishes messages to the bus. */
#include "sim/server/chat/bus.h"

#include "sim/net/bus_message.h"
#include "sim/net/resp.h"
#include "sim/sentinel/sentinel.h"
#include "sim/server/server_state.h"

static bool is_set(const struct world *world, uint32_t id, enum server_parameter parameter)
{
    return parameter_text(world, id, parameter)[0] != 0;
}

const char *bus_names(const struct world *world, uint32_t id)
{
    if (is_set(world, id, SERVER_BUS) || parameter_get(world, id, SERVER_PUBLISH_CHAT) == 0)
        return parameter_text(world, id, SERVER_BUS);
    return parameter_text(world, id, SERVER_PUBLISH);
}

const char *bus_sentinel_names(const struct world *world, const char *names)
{
    uint32_t first = component_named(world, names, 0);
    return first != 0 && component_at(world, first)->kind == KIND_SENTINEL ? names : "";
}

bool bus_publishes(const struct world *world, uint32_t id)
{
    return bus_names(world, id)[0] != 0;
}

bool bus_subscribes(const struct world *world, uint32_t id)
{
    return is_set(world, id, SERVER_BUS) || is_set(world, id, SERVER_SUBSCRIBE);
}

bool bus_is_used(const struct world *world, uint32_t id)
{
    return bus_publishes(world, id) || bus_subscribes(world, id);
}

/* --- Parameters ------------------------------------------------------------------------------- */

static bool check_bus_names(struct world *world, uint32_t id, const uint64_t *values,
                            uint16_t parameter, struct error *error)
{
    const char *names = string_at(world, (ref)values[parameter]);
    if (names[0] == 0 || strcmp(names, parameter_text(world, id, parameter)) == 0)
        return true; /* An unchanged value is valid even if its components were removed. */
    if (bus_sentinel_names(world, names)[0] != 0)
        return sentinel_check_names(world, names, parameter, error);
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t component = component_find(world, name);
        if (component == 0)
            return error_set(error, ERROR_NOTHING_NAMED, parameter, name);
        uint16_t kind = component_at(world, component)->kind;
        if (kind != KIND_STORE && kind != KIND_KAFKA && !call_is_exchange(world, component))
            return error_set(error, ERROR_NO_BUS, parameter, name,
                             component_kind(world, component)->name);
    }
    return true;
}

bool bus_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    bool has_bus = string_at(world, (ref)values[SERVER_BUS])[0] != 0;
    bool has_subscribe = string_at(world, (ref)values[SERVER_SUBSCRIBE])[0] != 0;
    uint16_t conflicting = has_subscribe ? SERVER_SUBSCRIBE : SERVER_PUBLISH;
    if (has_bus && (has_subscribe || values[SERVER_PUBLISH_CHAT] != 0) &&
        string_at(world, (ref)values[conflicting])[0] != 0)
        return error_set(error, ERROR_BUS_TWICE, conflicting, server_parameters[conflicting].name);
    return check_bus_names(world, id, values, SERVER_BUS, error) &&
           check_bus_names(world, id, values, SERVER_SUBSCRIBE, error) &&
           check_bus_names(world, id, values, SERVER_PUBLISH, error);
}

static void apply_keepalive(struct world *world, uint32_t id, uint32_t socket)
{
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPIDLE,
                   parameter_get(world, id, SERVER_TCP_KEEPIDLE));
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPINTVL,
                   parameter_get(world, id, SERVER_TCP_KEEPINTVL));
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPCNT,
                   parameter_get(world, id, SERVER_TCP_KEEPCNT));
    tcp_set_option(world, socket, id, TCP_OPTION_KEEPALIVE,
                   parameter_get(world, id, SERVER_SO_KEEPALIVE));
}

uint32_t bus_open(struct world *world, uint32_t id, uint32_t to)
{
    const bool is_direct =
        call_lookup_of(world, bus_names(world, id), LOOKUP_DIRECT) == LOOKUP_DIRECT;
    uint32_t socket =
        is_direct ? call_connect_directly(world, id, to) : connector_connect(world, id, to);
    if (socket != 0 && parameter_get(world, id, SERVER_SO_KEEPALIVE) != 0)
        apply_keepalive(world, id, socket);
    return socket;
}

void bus_changed(struct world *world, uint32_t id, unsigned parameter)
{
    const struct server *server = server_of(world, id);
    subscription_start_lettuce_timer(world, id); /* The client can be set after the bus. */
    if (parameter == SERVER_BUS || parameter == SERVER_PUBLISH)
        call_target_reconnect(world, id, server_target_index(POOL_BUS));
    if (parameter == SERVER_BUS || parameter == SERVER_SUBSCRIBE)
        subscription_begin(world, id);
    else if (parameter == SERVER_PUBLISH || parameter == SERVER_FOLLOW_FAILOVER)
        bus_monitor_begin(world, id);
    if (parameter >= SERVER_BUS && parameter <= SERVER_PUBLISH)
        bus_topic_begin(world, id);
    if (parameter < SERVER_SO_KEEPALIVE || parameter > SERVER_TCP_KEEPCNT)
        return;
    call_target_reconnect(world, id, server_target_index(POOL_BUS));
    if (server->subscription.connector.socket != 0)
        apply_keepalive(world, id, server->subscription.connector.socket);
}

/* --- Publishing ------------------------------------------------------------------------------- */

void bus_publish_job(struct world *world, uint32_t id, uint32_t job)
{
    struct server *server = server_of(world, id);
    ref post = job_at(world, server, job)->post;
    const struct bus_message *message = bus_message_at(world, post);
    struct call_request request = {
        .target = server_target_index(POOL_BUS),
        .message = {.bytes =
                        resp_request_bytes(RESP_POST, message->room.first, message->body_bytes),
                    .type = RESP_POST}};
    bus_message_carry(&request.message, post);
    if (bus_is_topic(world, bus_names(world, id))) {
        request.flags = CALL_DELEGATED;
        job_push(world, server, &server->publishing, job);
    }
    job_call_start(world, id, job, STAGE_BUS, &request);
}

bool bus_read_sent(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, server_target(world, id, POOL_BUS)->sent +
                                    shorthand_of(world, id)->published);
}
