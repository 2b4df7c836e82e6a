/*
 * The part of a message's x-death header that decides whether it is in a dead-letter cycle: the
 * queues that dead-lettered it since a consumer last rejected it.
 *
 * A history is an immutable list in the region, and 0 is the empty one.  Messages that took the
 * same path share one list, so a message carries only the reference (see AMQP_HAS_DEATHS).
 */
#ifndef SIM_RABBITMQ_DEATH_HISTORY_H
#define SIM_RABBITMQ_DEATH_HISTORY_H

#include "sim/engine/world.h"

/* Returns the history with the queue of `broker` as its latest entry, or 0 if the region is full.
 */
ref death_history_append(struct world *world, uint32_t broker, ref history);

bool death_history_has_queue(const struct world *world, ref history, uint32_t broker);

/* Logs that `broker` dropped a message for `target`.  Like RabbitMQ, it reports each cycle once. */
void death_history_log_cycle(struct world *world, uint32_t broker, ref history, uint32_t target);

#endif
