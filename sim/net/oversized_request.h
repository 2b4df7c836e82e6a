/* How a request that is too large for `outage serve` enters the simulation. */
#ifndef SIM_NET_OVERSIZED_REQUEST_H
#define SIM_NET_OVERSIZED_REQUEST_H

/* This command stands for the whole request, so that a shared run records it like any other. */
#define OVERSIZED_COMMAND "oversized-request"

#endif
