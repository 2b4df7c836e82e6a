/*
 * Message payloads: the bytes in the region that a message carries beyond its fixed fields.
 *
 * A payload that a component writes or receives is temporary, and is freed at the end of the
 * current event. Sending copies it, as write(2) does, and the copy lives until its message is read,
 * reset or lost with its machine. A component therefore frees nothing unless it needs a payload for
 * longer. In that case it calls payload_keep, and later payload_drop when it is done with the
 * message or its process exits.
 */
#ifndef SIM_NET_PAYLOAD_H
#define SIM_NET_PAYLOAD_H

#include "sim/net/message.h"

/* Gives the message a zeroed, temporary payload, which the caller must fill immediately. Returns
 * NULL if the region is full. */
void *payload_write(struct world *world, struct message *message, uint32_t bytes);
static inline const void *payload_of(const struct world *world, const struct message *message)
{
    return message->payload == 0 ? NULL : arena_at(&world->region, message->payload);
}

/* Like payload_write, but the payload is kept until payload_drop. */
void *payload_write_kept(struct world *world, struct message *message, uint32_t bytes);
/* Keeps the message's payload beyond the current event. */
void payload_keep(struct world *world, const struct message *message);
/* Makes a kept payload temporary again, so that it is freed at the end of the current event. */
void payload_drop(struct world *world, const struct message *message);

/* --- For the transports and the event loop ---------------------------------------------------- */

/* Gives `sent`, which is a copy of a message, its own copy of the payload. */
void payload_copy(struct world *world, struct message *sent);
static inline void payload_received(struct world *world, const struct message *message)
{
    payload_drop(world, message);
}
/* Frees the payload of a message that was never read. */
void payload_lost(struct world *world, struct message *message);
/* Frees all temporary payloads at the end of an event. */
void payloads_free_temporary(struct world *world);

/* Checks that every allocated payload is temporary, in transit or kept. Describes any mismatch
 * in `report`. */
bool payloads_check(const struct world *world, struct text *report);

#endif
