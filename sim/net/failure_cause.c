/* Classifies a failure between two processes. See failure_cause.h. */
#include "sim/net/failure_cause.h"

#include "sim/net/connector.h"
#include "sim/net/tcp/tcp_inside.h"
#include "sim/net/tcp/tcp_virtual_ip.h"
#include "sim/net/way.h"

const char *failure_reason_name(enum failure_reason reason)
{
    static const char *const names[FAILURE_REASONS] = {
        [REASON_NONE] = "none",
        [REASON_UNAVAILABLE] = "unavailable",
        [REASON_PARTITION] = "partition",
        [REASON_NO_RESPONSE] = "no_response",
        [REASON_CLOSED] = "closed",
        [REASON_ERROR] = "error",
        [REASON_REJECTED] = "rejected",
        [REASON_BREAKER] = "breaker",
        [REASON_NO_PORTS] = "no_ports",
        [REASON_NO_MASTER] = "no_master",
        [REASON_NO_BACKEND] = "no_backend",
        [REASON_LOADING] = "loading",
        [REASON_READ_ONLY] = "read_only",
        [REASON_NO_REPLICA] = "no_replica",
        [REASON_MAXMEMORY] = "maxmemory",
        [REASON_CANNOT_PERSIST] = "cannot_persist",
        [REASON_CLUSTER_DOWN] = "cluster_down",
        [REASON_THREADS] = "threads",
        [REASON_POOL] = "pool",
        [REASON_CONNECTION_LIMIT] = "connection_limit",
        [REASON_HEAP] = "heap",
        [REASON_NO_BROKER] = "no_broker",
        [REASON_UNSUBSCRIBED] = "unsubscribed",
        [REASON_HALF_OPEN] = "half_open",
        [REASON_OLD_MASTER] = "old_master",
    };
    return names[reason];
}

struct failure_cause failure_cause_of_peer(const struct world *world, uint32_t caller,
                                           uint32_t peer, enum failure_reason fallback)
{
    if (peer != 0 && component_at(world, peer)->kind == KIND_ENDPOINT)
        peer = component_kind(world, peer)->leads_to(world, peer, 0);
    if (!component_is_process(world, peer))
        return (struct failure_cause){0};

    const struct component *target = component_at(world, peer);
    if (!target->up || target->paused || !tcp_listening(world, peer))
        return (struct failure_cause){REASON_UNAVAILABLE, peer};

    uint32_t host = component_at(world, caller)->machine;
    if (way_is_cut(world, host, target->machine) || way_is_cut(world, target->machine, host))
        return (struct failure_cause){REASON_PARTITION, peer};
    return (struct failure_cause){fallback, peer};
}

struct failure_cause failure_cause_of_connection(const struct world *world, uint32_t caller,
                                                 const struct connector *connector,
                                                 enum failure_reason fallback)
{
    bool is_tcp = connector->socket != 0 && !quic_is(connector->socket);
    if (is_tcp && tcp_failure(world, connector->socket) == TCP_NO_PORT)
        return (struct failure_cause){REASON_NO_PORTS, caller};
    if (connector->asks != 0)
        return (struct failure_cause){REASON_NO_MASTER, caller};

    /* After a virtual IP has moved, an older connection still belongs to the previous holder. */
    uint32_t peer = connector->to;
    if (peer != 0 && tcp_address_holder(world, peer) != 0) {
        peer = virtual_ip_resolve(world, peer, component_at(world, caller)->machine);
        if (is_tcp && tcp_peer(world, connector->socket, caller) != 0)
            peer = tcp_peer(world, connector->socket, caller);
    }
    return failure_cause_of_peer(world, caller, peer, fallback);
}

struct failure_cause failure_cause_of_refusal(uint32_t caller, uint32_t peer, unsigned refusal,
                                              const struct message *response)
{
    static const uint8_t reasons[REFUSAL_COUNT] = {
        [REFUSED_MISCONF] = REASON_CANNOT_PERSIST, [REFUSED_OOM] = REASON_MAXMEMORY,
        [REFUSED_READONLY] = REASON_READ_ONLY,     [REFUSED_LOADING] = REASON_LOADING,
        [REFUSED_NOREPLICAS] = REASON_NO_REPLICA,  [REFUSED_CLUSTERDOWN] = REASON_CLUSTER_DOWN};
    if (refusal == REFUSED_BREAKER)
        return (struct failure_cause){REASON_BREAKER, caller};
    if (refusal == REFUSED_RATE_LIMITER || refusal == REFUSED_BULKHEAD)
        return (struct failure_cause){REASON_REJECTED, caller};
    if (peer == 0)
        return (struct failure_cause){0};

    if (refusal == REFUSED_STATUS && response != NULL &&
        message_protocol(response) == PROTOCOL_HTTP && response->http.wrote != 0)
        return failure_cause_unpack(response->http.wrote);
    if (refusal < REFUSAL_COUNT && reasons[refusal] != REASON_NONE)
        return (struct failure_cause){reasons[refusal], peer};
    return (struct failure_cause){REASON_ERROR, peer};
}
