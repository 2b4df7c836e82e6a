/* Decides a WebSocket handshake as Tomcat and Spring do, both for simulated users and for curl. */
#ifndef SIM_SERVER_HTTP_HANDSHAKE_H
#define SIM_SERVER_HTTP_HANDSHAKE_H

#include "sim/engine/world.h"
#include "sim/net/handshake.h"

enum allowed_origins { ORIGINS_SAME, ORIGINS_ANY };

struct handshake_verdict {
    uint32_t status; /* 101, 400, 403 or 426, or 0 for an ordinary request. */
    const char *body;
    const char *error; /* What Spring logs, or NULL. */
};

/* `flags` are those of a WS_UPGRADE. */
struct handshake_verdict handshake_judge(const struct world *world, uint32_t id, uint16_t flags);
/* Judges any request.  Only a request for the server's ws_path is a handshake. */
struct handshake_verdict handshake_judge_head(const struct world *world, uint32_t id,
                                              const char *path, const struct request_head *head);

/* Judges the handshake of a simulated user, logs a refusal, and returns the status. */
uint32_t handshake_respond(struct world *world, uint32_t id, uint16_t flags);
void handshake_log(struct world *world, uint32_t id, const struct handshake_verdict *verdict);

#endif
