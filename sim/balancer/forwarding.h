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
struct shell_request;

enum forwarded_host { FORWARDED_HOST_CLIENT, FORWARDED_HOST_OTHER, FORWARDED_HOST_INVALID };
/* The choices of locations= are the combinations of these bits. */
enum missing_location { LOCATION_NO_WS = 1, LOCATION_NO_HTTP = 2 };

/* The addresses at which port 80 is open, as bits.  With none of them, it is open at all. */
enum listen_address { LISTEN_LOOPBACK = 1, LISTEN_HOST = 2 };

#define FORWARDED_PATH_BYTES 256u

struct forwarding {
    /* These are the values of the parameters with the same names. */
    bool ws_upgrade, ws_connection;
    enum forwarded_host ws_host, http_host;
    unsigned locations;

    /* The paths that the backend receives, and the HEAD_ flags that no parameter stands for. */
    char http_path[FORWARDED_PATH_BYTES], ws_path[FORWARDED_PATH_BYTES];
    uint16_t http_flags, ws_flags;
    bool drops_deflate; /* The backend does not receive a handshake's offer of compression. */
};

/* Returns the proxy_pass that takes a browser's request at port 80 of an address, or NULL. */
const struct nginx_directive *forwarding_select_pass(const struct nginx_conf *conf,
                                                     const char *address, const char *path);
/* Appends the file that nginx would look for instead, if it logs that. */
void forwarding_missing_file(const struct nginx_conf *conf, const char *address, const char *path,
                             struct text *file);
/* Sends a browser's requests through two proxy_pass directives, either of which may be NULL. */
struct forwarding forwarding_of_conf(const struct nginx_conf *conf,
                                     const struct nginx_directive *http_pass,
                                     const struct nginx_directive *ws_pass, const char *ws_path);
/* Returns the ws_path of the balancer's first backend. */
const char *forwarding_ws_path(const struct world *world, uint32_t id);

/* Changes a request into what the backend receives.  Returns false if no location proxies it, so
 * that the balancer responds with 404. */
bool forwarding_rewrite_message(const struct world *world, uint32_t id, struct message *request);
/* Does the same for curl's request.  If it returns false, the forwarded path is the missing file.
 */
bool forwarding_rewrite_text(const struct world *world, uint32_t id, struct shell_request *curl);

#endif
