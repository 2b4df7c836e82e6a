/*
 * Payloads: what a message says beyond its numbers, as bytes in the region.
 *
 * Who writes or receives a payload has it in hand until the event is over; then it is freed.
 * Sending copies it, as write(2) does, and the copy ends with its message: read, reset, or lost
 * with its machine.  So nobody has to free anything, but who needs a payload longer: a process that
 * puts a message aside keeps it, and drops it when the message is done with or the process ends.
 */
#ifndef SIM_NET_PAYLOAD_H
#define SIM_NET_PAYLOAD_H

#include "sim/net/message.h"

/* Gives the message a payload of so many zeroed bytes, to be filled at once.  NULL: the region is
 * full. */
void *payload_write(struct world *world, struct message *message, uint32_t bytes);
static inline const void *payload_of(const struct world *world, const struct message *message)
{
    return message->payload == 0 ? NULL : arena_at(&world->region, message->payload);
}

/* As payload_write, for a message that is put aside at once. */
void *payload_write_kept(struct world *world, struct message *message, uint32_t bytes);
/* The message is put aside, with its payload. */
void payload_keep(struct world *world, const struct message *message);
/* It is done with: the payload is in hand again, as if it had just come. */
void payload_drop(struct world *world, const struct message *message);

/* --- for the transports, and the end of an event ---------------------------------------------- */

/* `sent` is a copy of a message, and gets a payload of its own. */
void payload_copy(struct world *world, struct message *sent);
static inline void payload_came(struct world *world, const struct message *message)
{
    payload_drop(world, message);
}
/* The message is gone, and nobody has read it. */
void payload_lost(struct world *world, struct message *message);
/* The event is over: frees what is in hand. */
void payloads_settle(struct world *world);

/* All that were taken are in hand, on the way or kept; what does not agree is added to `why`. */
bool payloads_check(const struct world *world, struct text *why);

#endif
