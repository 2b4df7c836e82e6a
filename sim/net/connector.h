/*
 * Opens outbound connections for any process, either by name or through service discovery.
 *
 * With discovery, as when a Sentinel knows the master, the connector first connects to a discovery
 * node, asks for the target, and then connects to it. If a node does not respond, the next one is
 * tried. Connecting to a component that does not exist is like connecting to an unused address:
 * nothing happens until the owner gives up. Timeouts and retries differ among the real programs, so
 * each owner implements its own.
 */
#ifndef SIM_NET_CONNECTOR_H
#define SIM_NET_CONNECTOR_H

#include "sim/engine/row_list.h"
#include "sim/net/socket.h"

/* The protocol for querying discovery nodes. */
struct guide {
    void (*ask)(struct world *world, uint32_t socket, uint32_t component);
    uint32_t (*told)(const struct message *reply); /* Returns the target, or 0 if there is none. */
};

/* The discovery state that a process keeps between connections. */
struct discovery {
    uint32_t node_index; /* round-robin position; the node that last responded stays first */
    uint32_t told;       /* the most recently discovered target */
};

/* One connection, from the start of the attempt. */
struct connector {
    uint32_t socket;       /* 0 if there is nothing to connect to */
    uint32_t to;           /* the component that it connects to, or 0 */
    uint32_t node_index;   /* position of the discovery node being queried */
    uint16_t failed_nodes; /* discovery nodes that have failed */
    uint16_t asks;         /* 1 while it is querying a discovery node */
};

/* The parameters for opening a connection. */
struct connecting {
    uint32_t component;
    const char *to;  /* the target's name; from a list, `route` selects one */
    const char *via; /* names of the discovery nodes, or "" to connect directly */
    const struct guide *guide;
    struct discovery *route;
    uint32_t (*open)(struct world *world, uint32_t component, uint32_t to);
    uint64_t cookie; /* the cookie set on its sockets */
    /* If a Sentinel knows no master, Lettuce gives up, whereas Jedis asks the next one. */
    bool first_reply_is_final;
};

/* These return the length of a list of names, and the component that its i-th entry names (from
 * 0), or 0 if there is none. */
uint32_t names_count(const char *names);
uint32_t component_named(const struct world *world, const char *names, uint32_t i);

void connector_open(struct world *world, const struct connecting *params, struct connector *c);
/* Closes the current socket and connects to another component. */
void connector_redirect(struct world *world, const struct connecting *params, struct connector *c,
                        uint32_t to);

/* Handles a socket event during discovery. Returns false if the lookup has failed, in
 * which case the connector has no socket. */
bool connector_handle_discovery(struct world *world, const struct connecting *params,
                                struct connector *c, enum socket_event event);
/* Call this when the owner gives up, so that the unresponsive discovery node is not tried first
 * next time. */
void connector_skip_discovery_node(const struct connector *c, struct discovery *discovery);

/* connect(2) with TCP_NODELAY or with the given options. These return 0 if the target does not
 * exist. */
uint32_t connector_connect(struct world *world, uint32_t component, uint32_t to);
uint32_t connector_connect_with(struct world *world, uint32_t component, uint32_t to,
                                const struct tcp_options *options);

/* --- Idle connections ------------------------------------------------------------------------- */

/* Idle connections are reused in LIFO order, as in connection pools. `first` is the owner's list
 * head, and the links are in its rows (ROW_LINKS). */
static inline void idle_put(struct row_links rows, uint32_t *first, uint32_t row)
{
    *row_link(rows, row) = *first;
    *first = row;
}
static inline uint32_t idle_take(struct row_links rows, uint32_t *first) /* 0 if empty */
{
    uint32_t row = *first;
    if (row != 0)
        *first = *row_link(rows, row);
    if (row != 0)
        *row_link(rows, row) = 0;
    return row;
}
/* Removes a connection that was closed while idle. */
static inline void idle_forget(struct row_links rows, uint32_t *first, uint32_t row)
{
    uint32_t *at = first;
    while (*at != 0 && *at != row)
        at = row_link(rows, *at);
    if (*at == row)
        *at = *row_link(rows, row);
}

#endif
