/* Decides a WebSocket handshake as Tomcat and Spring do, both for simulated users and for curl. */
#ifndef SIM_SERVER_HTTP_HANDSHAKE_H
#define SIM_SERVER_HTTP_HANDSHAKE_H

#include "sim/engine/world.h"
#include "sim/net/handshake.h"

enum allowed_origins { ORIGINS_SAME, ORIGINS_ANY };

struct handshake_verdict {
    uint32_t status; /* 101 on success. */
    const char *body;
    const char *error; /* What Spring logs, or NULL. */
};

/* `flags` are those of a WS_UPGRADE. */
struct handshake_verdict handshake_judge(const struct world *world, uint32_t id, uint16_t flags);
/* Returns whether a request for this path is a handshake. */
bool handshake_is_endpoint(const struct world *world, uint32_t id, const char *path);

/* Judges a handshake, logs a refusal, and returns the status. */
uint32_t handshake_respond(struct world *world, uint32_t id, uint16_t flags);
void handshake_log(struct world *world, uint32_t id, const struct handshake_verdict *verdict);

#endif
