/*
 * The network card of a machine: all that it sends to other machines shares one line out, all that
 * it gets from them one line in.  No event a packet: arithmetic on when a line is free.
 *
 * A cloud's limit is a token bucket: credit fills at the baseline while the line is unused, and is
 * spent by all that goes faster.  Without credit the line is as slow as the baseline.
 */
#ifndef SIM_MACHINE_NETWORK_CARD_H
#define SIM_MACHINE_NETWORK_CARD_H

#include "sim/engine/world.h"

enum network_card_line { NETWORK_CARD_OUT, NETWORK_CARD_IN, NETWORK_CARD_LINES };

/* Part of a machine's state.  Who moves packets (sim/net/way.c) counts them here. */
struct network_card {
    struct network_card_traffic {
        uint64_t packets, bytes; /* with their IP and TCP headers; without those dropped */
        uint64_t dropped;        /* the card's queue was full */
    } traffic[NETWORK_CARD_LINES];
    ref lines; /* network_card.c; 0: the card never had a limit */
    uint32_t unused;
};

/* When a line works on a packet: from its first bit to its last. */
struct network_card_turn {
    uint64_t begin_ns, end_ns;
};

/* Only for a card with `lines`.  A packet wants to leave now (NETWORK_CARD_OUT), or the last of its
 * bits came now (NETWORK_CARD_IN): the card took the others in as they came, so that a line that is
 * free and not slower than the way before it is done at once.  False: the queue is full. */
bool network_card_take(struct world *world, uint32_t machine, enum network_card_line which,
                       uint32_t bytes, struct network_card_turn *turn);
/* When the line in has given all to the kernel. */
uint64_t network_card_done_ns(const struct world *world, uint32_t machine);

/* How long a packet that came now would wait for the line; 0 at a card without a limit. */
uint64_t network_card_wait_ns(const struct world *world, uint32_t machine,
                              enum network_card_line which);

/* What only a card with a limit knows; all 0 for others. */
struct network_card_use {
    uint64_t busy;   /* share of the last second with something to send, thousandths of a percent */
    uint64_t credit; /* bytes that may still go faster than the baseline */
    uint64_t delayed; /* packets that waited for the line or were dropped */
};
struct network_card_use network_card_use(const struct world *world, uint32_t machine,
                                         enum network_card_line which);

void network_card_changed(struct world *world, uint32_t machine); /* its parameters, or it is new */
void network_card_removed(struct world *world, uint32_t machine);

#endif
