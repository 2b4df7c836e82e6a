/* The values of a worker's `ack` parameter. */
#ifndef SIM_WORKER_ACK_H
#define SIM_WORKER_ACK_H

enum worker_ack { ACK_AFTER, ACK_BEFORE, ACK_NONE };

#endif
