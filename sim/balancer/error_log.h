/* Writes a failed request to nginx's error.log, with its client, request and upstream server. */
#ifndef SIM_BALANCER_ERROR_LOG_H
#define SIM_BALANCER_ERROR_LOG_H

#include "sim/balancer/access_log.h"
#include "sim/balancer/nginx.h"

void error_log_failure(struct world *world, uint32_t id, const struct front *front,
                       enum next_failure failure);
void error_log_no_live_upstreams(struct world *world, uint32_t id, const struct front *front);
/* Logs the file that a request without a proxy_pass has asked for, unless it is "". */
void error_log_missing_file(struct world *world, uint32_t id, const struct front *front,
                            const char *file);

#endif
