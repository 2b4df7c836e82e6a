/*
 * The text of the HTTP request that `curl` sends in a copy of the world.
 *
 * A simulated message has no path and no headers. curl's message is an ordinary HTTP_REQUEST, which
 * proxies and servers recognize by its visitor.
 */
#ifndef SIM_NET_SHELL_REQUEST_H
#define SIM_NET_SHELL_REQUEST_H

#include "sim/net/handshake.h"
#include "sim/net/http.h"

struct request_text {
    char path[256];
    struct request_head head;
};

struct shell_request {
    struct world *original; /* Only log lines are written to it. */
    struct ws_who visitor;
    const char *method;
    bool uses_loopback;
    struct request_text typed;
    struct request_text forwarded; /* The server receives this, which a proxy may have rewritten. */
    uint32_t logged_status;        /* A proxy sets this when it would write its access log. */

    /* A message does not carry its body either, so these facts decide the page that curl shows. */
    uint32_t responder;  /* The last server that received it, or the proxy that gave up on it. */
    bool is_handshake;   /* That server took it for a WebSocket handshake. */
    bool session_failed; /* The server could not store the session. */
};

/* Returns curl's request if this visitor is curl, and otherwise NULL. */
static inline struct shell_request *shell_request_of_visitor(const struct world *world,
                                                             struct ws_who visitor)
{
    struct shell_request *request = world->outside != NULL ? world->outside->request : NULL;
    if (request == NULL || request->visitor.client != visitor.client ||
        request->visitor.number != visitor.number)
        return NULL;
    return request;
}

static inline struct shell_request *shell_request_of(const struct world *world,
                                                     const struct message *message)
{
    if (message->type != HTTP_REQUEST)
        return NULL;
    return shell_request_of_visitor(world, message->http.visitor);
}

/* Returns whether the component also exists in the original, so that it has a log there. */
static inline bool shell_request_can_log(const struct shell_request *request,
                                         const struct world *copy, uint32_t id)
{
    return id != 0 && component_at(copy, id)->kind != KIND_NONE &&
           component_at(copy, id)->order <= request->original->components;
}

#endif
