/* Opens connections, either by name or by first querying discovery nodes. */
#include "sim/net/connector.h"

#include "sim/net/dns.h"

uint32_t connector_connect_with(struct world *world, uint32_t component, uint32_t to,
                                const struct tcp_options *options)
{
    to = dns_resolve(world, component, to);
    return component_is_process(world, to) ? tcp_connect(world, component, to, options) : 0;
}

uint32_t connector_connect(struct world *world, uint32_t component, uint32_t to)
{
    static const struct tcp_options options = {.nodelay = true};
    return connector_connect_with(world, component, to, &options);
}

static void connector_open_socket(struct world *world, const struct connecting *params,
                                  struct connector *c, uint32_t to)
{
    c->to = component_is_process(world, to) ? to : 0; /* It may have been removed. */
    c->socket = c->to != 0 ? params->open(world, params->component, to) : 0;
    if (c->socket != 0)
        socket_set_cookie(world, c->socket, params->component, params->cookie);
}

/* --- Discovery -------------------------------------------------------------------------------- */

uint32_t names_count(const char *names)
{
    char name[NAME_BYTES];
    uint32_t count = 0;
    while (text_list_next(&names, name, sizeof name))
        count++;
    return count;
}

uint32_t component_named(const struct world *world, const char *names, uint32_t i)
{
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name))
        if (i-- == 0)
            return component_find(world, name);
    return 0;
}

/* The position wraps around. */
static uint32_t component_at_position(const struct world *world, const char *names,
                                      uint32_t position)
{
    uint32_t count = names_count(names);
    return count == 0 ? 0 : component_named(world, names, position % count);
}

static void connector_start_discovery(struct world *world, const struct connecting *params,
                                      struct connector *c)
{
    c->node_index = params->route->node_index;
    connector_open_socket(world, params, c,
                          component_at_position(world, params->via, c->node_index));
}

/* If several connections find the same node unresponsive, the position advances only once. */
void connector_skip_discovery_node(const struct connector *c, struct discovery *discovery)
{
    discovery->node_index += c->asks != 0 && discovery->node_index == c->node_index;
}

/* Returns false if the node replied that it knows no target, which closes the socket. */
static bool connector_read_discovery_reply(struct world *world, const struct connecting *params,
                                           struct connector *c)
{
    struct message reply;
    if (!socket_receive(world, c->socket, params->component, &reply))
        return true;
    const uint32_t target = params->guide->told(&reply);
    if (target == 0) {
        socket_close(world, c->socket, params->component);
        c->socket = 0;
        return false;
    }
    params->route->told = target;
    c->asks = 0;
    connector_redirect(world, params, c, target);
    return true;
}

bool connector_handle_discovery(struct world *world, const struct connecting *params,
                                struct connector *c, enum socket_event event)
{
    switch (event) {
    case SOCKET_CONNECTED:
        params->guide->ask(world, c->socket, params->component);
        return true;
    case SOCKET_READABLE:
        if (connector_read_discovery_reply(world, params, c))
            return true;
        if (params->first_reply_is_final)
            return false;
        break;
    case SOCKET_CLOSED:
        socket_close(world, c->socket, params->component);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        break;
    default:
        return true;
    }
    c->socket = 0;
    connector_skip_discovery_node(c, params->route);
    if (++c->failed_nodes >= names_count(params->via))
        return false;
    connector_start_discovery(world, params, c);
    return true;
}

/* --- Opening and redirecting ------------------------------------------------------------------ */

void connector_open(struct world *world, const struct connecting *params, struct connector *c)
{
    *c = (struct connector){.asks = params->via[0] != 0};
    if (c->asks != 0)
        connector_start_discovery(world, params, c);
    else
        connector_open_socket(world, params, c,
                              component_at_position(world, params->to, params->route->node_index));
}

void connector_redirect(struct world *world, const struct connecting *params, struct connector *c,
                        uint32_t to)
{
    if (c->socket != 0)
        socket_close(world, c->socket, params->component);
    connector_open_socket(world, params, c, to);
}
