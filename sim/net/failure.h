/*
 * Logs a failed request to another process as an app would, with the error texts of the OS, Redis
 * and HTTP in the format of redis-py and requests.
 */
#ifndef SIM_NET_FAILURE_H
#define SIM_NET_FAILURE_H

#include "sim/net/connector.h"

/* Returns the text of strerror(). A failure that has no errno counts as a refused connection. */
const char *failure_strerror(enum tcp_failure failure);
/* Returns the number that belongs to that text. */
unsigned failure_errno(enum tcp_failure failure);
/* `refusal` is REFUSED_CONNECT if connecting failed. `response` is the error response, or NULL if
 * there was none. Call this before releasing the socket, which holds the details of the failure. */
void failure_log(struct world *world, uint32_t id, const struct connector *connector,
                 enum refusal refusal, const struct message *response);
/* Logs that the request failed while waiting for a pooled connection. */
void failure_log_pool(struct world *world, uint32_t id);

#endif
