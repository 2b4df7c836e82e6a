/*
 * Logs failed calls in the words of a Java application's clients: Lettuce, Jedis, Redisson,
 * RestTemplate and WebClient. Each function must be called before the socket is released.
 */
#ifndef SIM_OUTBOUND_EXCEPTIONS_H
#define SIM_OUTBOUND_EXCEPTIONS_H

#include "sim/outbound/target.h"

/* Logs the failure of a pooled connection, whose `response` is NULL if there was none. A process
 * that is not a Java application gets the words of failure_log. */
void exception_log_connection(struct world *world, uint32_t id,
                              const struct call_connection *connection, enum refusal refusal,
                              const struct message *response);

void exception_log_lettuce_reply(struct world *world, uint32_t id,
                                 const struct connector *connector, const struct message *reply);
void exception_log_lettuce_timeout(struct world *world, uint32_t id, uint64_t timeout_ns);
/* Logs a failed attempt to reconnect. */
void exception_log_lettuce_reconnect(struct world *world, uint32_t id,
                                     const struct connector *connector);

#endif
