/*
 * Decides whether a request has a location, and which of its headers reach the backend.
 *
 * Simulated users send two classes of requests: WebSocket handshakes, and requests for /.  The
 * outcome for each class is computed once and kept in parameters.  curl may send anything, so its
 * requests go through the configuration that nginx has loaded.
 */
#ifndef SIM_BALANCER_FORWARDING_H
#define SIM_BALANCER_FORWARDING_H

#include "sim/engine/world.h"
#include "sim/net/handshake.h"
#include "sim/net/tcp/tcp.h"

struct nginx_conf;
struct nginx_directive;

enum forwarded_host { FORWARDED_HOST_CLIENT, FORWARDED_HOST_OTHER, FORWARDED_HOST_INVALID };
/* The choices of locations= are the combinations of these bits. */
enum missing_location { LOCATION_NO_WS = 1, LOCATION_NO_HTTP = 2 };

/* The values of the parameters with the same names. */
struct forwarding {
    bool ws_upgrade, ws_connection;
    enum forwarded_host ws_host, http_host;
    unsigned locations;
};

/* Returns the proxy_pass of the default server on port 80 for a path, or NULL. */
const struct nginx_directive *forwarding_select_pass(const struct nginx_conf *conf,
                                                     const char *path);
/* Sends a browser's requests through two proxy_pass directives, either of which may be NULL. */
struct forwarding forwarding_of_conf(const struct nginx_conf *conf,
                                     const struct nginx_directive *http_pass,
                                     const struct nginx_directive *ws_pass, const char *ws_path);
/* Returns the ws_path of the balancer's first backend. */
const char *forwarding_ws_path(const struct world *world, uint32_t id);

/* These change a request into what the backend receives.  They return false if no location proxies
 * it, so that the balancer responds with 404. */
bool forwarding_rewrite_message(const struct world *world, uint32_t id, struct message *request);
bool forwarding_rewrite_head(const struct world *world, uint32_t id, const char *path,
                             struct request_head *head);

#endif
