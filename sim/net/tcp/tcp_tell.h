/* Lists a machine's TCP sockets and counters, for shell tools such as `ss` and `nstat`. */
#ifndef SIM_NET_TCP_TCP_TELL_H
#define SIM_NET_TCP_TCP_TELL_H

#include "sim/engine/world.h"

enum ss_column {
    SS_STATE,
    SS_RECV,
    SS_SEND,
    SS_LOCAL,
    SS_LOCAL_PORT,
    SS_PEER,
    SS_PEER_PORT,
    SS_COLUMNS
};

struct ss_row {
    char words[SS_COLUMNS][24];
    uint32_t owner; /* component ID */
};

/* tcp_each_socket calls this for each socket. Its `filter` is a state name as in `ss state
 * NAME`, or NULL. */
typedef void ss_row_callback(void *user, const struct ss_row *row);
void tcp_each_socket(const struct world *world, uint32_t machine, const char *filter,
                     ss_row_callback *callback, void *user);

/* These append the output of `ss -s` and `nstat`. */
void tcp_ss_summary_add(const struct world *world, uint32_t machine, uint64_t listeners,
                        struct text *text);
void tcp_nstat_add(const struct world *world, uint32_t machine, struct text *text);

bool tcp_listens_at(const struct world *world, uint32_t component, uint64_t port);

#define TCP_LOOPBACK (127u << 24 | 1u)
/* Restricts a listener to TCP_LOOPBACK or to its machine's address.  0 means all addresses. */
void tcp_bind(struct world *world, uint32_t component, uint32_t address);
uint32_t tcp_bound_address(const struct world *world, uint32_t component);
/* The component must be listening. */
bool tcp_accept_queue_is_full(const struct world *world, uint32_t component);
bool tcp_can_accept(const struct world *world, uint32_t component); /* A connection is waiting. */
/* Returns how long ago the component last received data, even part of a message, in whole ms. */
uint64_t tcp_silence_ns(const struct world *world, uint32_t connection, uint32_t component);

#endif
