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

static void connector_open_socket(struct world *world, const struct connecting *by,
                                  struct connector *c, uint32_t to)
{
    c->to = component_is_process(world, to) ? to : 0; /* It may have been removed. */
    c->socket = c->to != 0 ? by->open(world, by->component, to) : 0;
    if (c->socket != 0)
        socket_set_cookie(world, c->socket, by->component, by->cookie);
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
static uint32_t component_at_turn(const struct world *world, const char *names, uint32_t turn)
{
    uint32_t count = names_count(names);
    return count == 0 ? 0 : component_named(world, names, turn % count);
}

static void connector_start_discovery(struct world *world, const struct connecting *by,
                                      struct connector *c)
{
    c->turn = by->route->turn;
    connector_open_socket(world, by, c, component_at_turn(world, by->via, c->turn));
}

/* If several connections find the same node unresponsive, the position advances only once. */
void connector_skip_discovery_node(const struct connector *c, struct discovery *route)
{
    route->turn += c->asks != 0 && route->turn == c->turn;
}

static void connector_read_discovery_reply(struct world *world, const struct connecting *by,
                                           struct connector *c)
{
    struct message answer;
    if (!socket_receive(world, c->socket, by->component, &answer))
        return;
    by->route->told = by->guide->told(&answer);
    c->asks = 0;
    connector_redirect(world, by, c, by->route->told);
}

bool connector_handle_discovery(struct world *world, const struct connecting *by,
                                struct connector *c, enum socket_event what)
{
    switch (what) {
    case SOCKET_CONNECTED:
        by->guide->ask(world, c->socket, by->component);
        return true;
    case SOCKET_READABLE:
        connector_read_discovery_reply(world, by, c);
        return true;
    case SOCKET_CLOSED:
        socket_close(world, c->socket, by->component);
        break;
    case SOCKET_FAILED:
    case SOCKET_RESET:
        break;
    default:
        return true;
    }
    c->socket = 0;
    connector_skip_discovery_node(c, by->route);
    if (++c->tried >= names_count(by->via))
        return false;
    connector_start_discovery(world, by, c);
    return true;
}

/* --- Opening and redirecting ------------------------------------------------------------------ */

void connector_open(struct world *world, const struct connecting *by, struct connector *c)
{
    *c = (struct connector){.asks = by->via[0] != 0};
    if (c->asks != 0)
        connector_start_discovery(world, by, c);
    else
        connector_open_socket(world, by, c, component_at_turn(world, by->to, by->route->turn));
}

void connector_redirect(struct world *world, const struct connecting *by, struct connector *c,
                        uint32_t to)
{
    if (c->socket != 0)
        socket_close(world, c->socket, by->component);
    connector_open_socket(world, by, c, to);
}
