/*
 * The server side of TLS, for any component that terminates it: a server, or a load balancer in
 * front of one.
 */
#ifndef SIM_NET_TLS_SERVER_H
#define SIM_NET_TLS_SERVER_H

#include "sim/net/http.h"
#include "sim/net/tls.h"

struct tls_side {
    uint16_t version; /* enum tls_version; before the ClientHello, the highest accepted */
    bool resumed;     /* An earlier session was resumed. */
    bool secure;      /* Requests are accepted. */
};

/* Handles a handshake message or close_notify. Returns false if the message is unexpected.
 * `max_http` is the highest HTTP version offered through ALPN. */
bool tls_side_receive(struct world *world, uint32_t socket, uint32_t component,
                      enum http_version max_http, struct tls_side *tls,
                      const struct message *message);

/* Sends a message as TLS records. With `is_last`, it also closes the connection, sending
 * close_notify before the FIN. Returns false if the kernel cannot accept the message now. */
bool tls_side_send(struct world *world, uint32_t socket, uint32_t component,
                   enum tls_version version, const struct message *message, bool is_last);

#endif
