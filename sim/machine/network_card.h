/*
 * Models a machine's network card. All traffic to other machines shares one transmit link, and all
 * traffic from them shares one receive link. There is no event per packet, because the card only
 * computes when each link becomes free.
 *
 * A cloud provider's bandwidth limit is a token bucket. Credit accumulates at the baseline rate
 * while the link is idle, and is spent by traffic above that rate. Without credit, the link runs at
 * the baseline.
 */
#ifndef SIM_MACHINE_NETWORK_CARD_H
#define SIM_MACHINE_NETWORK_CARD_H

#include "sim/engine/world.h"

enum network_card_direction { NETWORK_CARD_OUT, NETWORK_CARD_IN, NETWORK_CARD_DIRECTIONS };

/* Part of a machine's state. The code that moves packets between machines counts them here. */
struct network_card {
    struct network_card_traffic {
        uint64_t packets, bytes; /* including IP and TCP headers, and excluding drops */
        uint64_t dropped;        /* dropped because the card's queue was full */
    } traffic[NETWORK_CARD_DIRECTIONS];
    ref lines; /* state in network_card.c, or 0 if the card never had a limit */
    uint32_t unused;
};

/* The time that a packet occupies a link, from its first bit to its last. */
struct network_card_slot {
    uint64_t begin_ns, end_ns;
};

/* Queues a packet on a card that has `lines`. For NETWORK_CARD_OUT, the packet is ready to leave
 * now. For NETWORK_CARD_IN, its last bit has just arrived and the earlier bits were received as
 * they came, so an idle link that is no slower than the network path finishes immediately.
 * Returns false if the queue is full. */
bool network_card_enqueue(struct world *world, uint32_t machine,
                          enum network_card_direction direction, uint32_t bytes,
                          struct network_card_slot *slot);
/* Returns when the receive link will have delivered all queued packets to the kernel. */
uint64_t network_card_done_ns(const struct world *world, uint32_t machine);

/* Returns how long a packet arriving now would wait for the link, which is 0 if the card has no
 * limit. */
uint64_t network_card_wait_ns(const struct world *world, uint32_t machine,
                              enum network_card_direction direction);

/* Statistics of a card with a bandwidth limit. They are all 0 for other cards. */
struct network_card_stats {
    uint64_t busy;    /* utilization in the last second, in thousandths of a percent */
    uint64_t credit;  /* bytes that may still be sent above the baseline rate */
    uint64_t delayed; /* packets that were queued or dropped */
};
struct network_card_stats network_card_use(const struct world *world, uint32_t machine,
                                           enum network_card_direction direction);

/* Call on creation and after a parameter changes. */
void network_card_changed(struct world *world, uint32_t machine);
void network_card_removed(struct world *world, uint32_t machine);

#endif
