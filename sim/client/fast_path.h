/*
 * The short way of a client's request: one at a time on a connection that stays, to one target.
 *
 * It does what pool.c does, without the questions that such a client's settings have answered.
 * Whatever else turns up goes the long way, from where the short one stopped.
 */
#ifndef SIM_CLIENT_FAST_PATH_H
#define SIM_CLIENT_FAST_PATH_H

#include "sim/engine/world.h"

/* What a client's settings say of each request: read when it starts, and after each change. */
struct asking {
    uint32_t value_bytes;
    uint16_t type; /* of its message */
    uint8_t writes;
    uint8_t direct; /* 1: it may take the short way */
    uint32_t key_offset;
    uint32_t is_disposable; /* Its writes bypass the ledger, so `writes` is 0. */
};

void asking_read(struct world *world, uint32_t id);
void fast_path_settle(struct world *world, uint32_t id); /* as pool_settle */
/* SOCKET_READABLE: as pool_socket.  True: nothing is left to settle. */
bool fast_path_readable(struct world *world, uint32_t id, uint32_t socket);

/* pool.c: a message came on the connection of this place. */
struct message;
void pool_heard(struct world *world, uint32_t id, uint32_t place, const struct message *message);

#endif
