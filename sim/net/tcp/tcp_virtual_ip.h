/* The hooks that the rest of TCP calls for connections to a virtual IP that has moved. */
#ifndef SIM_NET_TCP_TCP_VIRTUAL_IP_H
#define SIM_NET_TCP_TCP_VIRTUAL_IP_H

#include "sim/net/tcp/tcp_state.h"

/* Returns the component that answers for `address` as `machine` sees it.  An address is named by
 * the component that owns it. */
uint32_t virtual_ip_resolve(const struct world *world, uint32_t address, uint32_t machine);

/* Remembers that the connection was opened to `address`, which a standby holds. */
void virtual_ip_track_connection(struct world *world, uint32_t index, uint32_t address);

/* Notes that a firewall drops the connection wherever its address moves back to. */
void virtual_ip_mark_dropped_by_firewall(const struct world *world, uint32_t index);

/* Points a connection in SYN-SENT at the machine that has its address now.  Returns false if no
 * local port is free for that machine. */
bool virtual_ip_redirect_syn(struct world *world, uint32_t index);

/* Where a segment goes if its sender has END_FORGOTTEN. */
enum segment_route { ROUTE_TO_PEER, ROUTE_DROPPED, ROUTE_DIVERTED };
/* With ROUTE_DIVERTED, the segment has been sent to the new holder of the address. */
enum segment_route virtual_ip_route_segment(struct world *world, const struct segment *segment,
                                            bool is_retransmission);

/* Handles TCP_EVENT_DIVERTED. */
void virtual_ip_receive_segment(struct world *world, const struct event *event);

#endif
