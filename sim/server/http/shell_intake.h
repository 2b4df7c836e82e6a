/* Maps the path and the headers of curl's request to what a simulated user's message carries. */
#ifndef SIM_SERVER_HTTP_SHELL_INTAKE_H
#define SIM_SERVER_HTTP_SHELL_INTAKE_H

#include "sim/net/shell_request.h"

/* Returns the message with the route, the health check or the handshake that its text asks for. */
struct message shell_intake_resolve(const struct world *world, uint32_t id,
                                    struct shell_request *request, const struct message *message);

#endif
