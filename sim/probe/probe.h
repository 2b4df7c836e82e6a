/*
 * Kubernetes probes (pkg/kubelet/prober). The kubelet on a component's machine probes the component
 * periodically, and kills it or marks it as not ready when the probes fail.
 *
 * A server is probed with an HTTP request on a new connection, which waits in the server's queues
 * like any other. For other components, the kubelet only opens a connection (tcpSocket). A
 * component without a port passes as long as its process is not stopped. The probe sockets belong
 * to the machine, and the `world` kind receives their events.
 */
#ifndef SIM_PROBE_PROBE_H
#define SIM_PROBE_PROBE_H

#include "sim/engine/world.h"

enum { PROBE_EVENT_DUE = 24, PROBE_EVENT_GRACE }; /* Events of the `world` kind. */

static inline bool probe_is_event(const struct event *event)
{
    return event_what(event) == RESTART_EVENT_PROBES ||
           (event_what(event) >= PROBE_EVENT_DUE && event_what(event) <= PROBE_EVENT_GRACE);
}
void probe_event(struct world *world, const struct event *event);
void probe_socket(struct world *world, uint32_t machine, uint32_t connection,
                  enum socket_event event);

/* Called after a command has set the component's parameters that are marked in `given`. */
void probe_was_set(struct world *world, uint32_t id, const bool *given);

#endif
