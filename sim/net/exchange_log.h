/*
 * A sample of the latest HTTP requests that a process has sent, each split into its handshakes and
 * the request itself. It is part of the world, so it needs no packet capture and survives a rewind.
 */
#ifndef SIM_NET_EXCHANGE_LOG_H
#define SIM_NET_EXCHANGE_LOG_H

#include "sim/net/rate_window.h"

#define EXCHANGE_LOG_SIZE 5u

enum exchange_result : uint16_t {
    EXCHANGE_ANSWERED,
    EXCHANGE_FAILED,
    EXCHANGE_TUNNELED /* The connection carries bytes that its opener does not read as requests. */
};

/* Times are on the world's clock, and in this order. A phase that did not occur takes no time. */
struct sampled_exchange {
    uint64_t start_ns;     /* It begins to wait for a connection. */
    uint64_t connect_ns;   /* The TCP or QUIC handshake begins. */
    uint64_t connected_ns; /* The TLS handshake begins. */
    uint64_t sent_ns, end_ns;
    uint32_t to; /* The component that it was sent to, or 0 if that is not known. */
    enum exchange_result result;
    uint16_t is_quic;
};

struct exchange_log {
    struct sampled_exchange ring[EXCHANGE_LOG_SIZE];
    uint64_t count; /* The number of samples so far. */
    struct rate_window handshakes;
};

/* Adds an exchange that ends now. Its times may precede `start_ns` if the connection is older. */
void exchange_log_add(struct exchange_log *log, uint64_t now_ns, struct sampled_exchange exchange);

#endif
