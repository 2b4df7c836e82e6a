/* Tracks which of each client's users are connected to a server and which are logged in. */
#ifndef SIM_SERVER_AUDIENCE_H
#define SIM_SERVER_AUDIENCE_H

#include "sim/engine/rows.h"
#include "sim/net/message.h"

struct job;

/* One 32-bit entry per connection of a client, indexed by connection number, so a room is a
 * range of entries. In `audiences`, an entry is the WebSocket's channel, or 0 if there is none.
 * In `visitors`, several entries describe a user's session (sessions.c). */
struct connected_users {
    uint32_t client; /* ws_client_key, or 0 if the row is free. */
    uint32_t limit;
    ref words; /* uint32_t[capacity] */
};

/* --- rooms.c ---------------------------------------------------------------------------------- */

/* Returns the client's row of `audiences`, grown to have an entry for this connection, or 0 if
 * the region is full. */
uint32_t connected_users_need(struct world *world, struct rows *audiences, struct ws_who who);
uint32_t connected_users_find(const struct world *world, const struct rows *audiences,
                              uint32_t client);
/* Returns NULL if there is no such entry. */
uint32_t *connected_users_entry(const struct world *world, const struct rows *audiences,
                                uint32_t audience, uint32_t number);
void audiences_clear(struct world *world, struct rows *audiences);

/* --- sessions.c: login sessions --------------------------------------------------------------- */

/* Returns the name of the Redis that stores the sessions, or "" if there is none. */
const char *sessions_redis_name(const struct world *world, uint32_t id);
/* Returns whether the request comes from a user who needs a session. */
bool sessions_wanted(const struct job *job); /* Only call this if the server keeps sessions. */
/* Looks up the session in this server's memory, or starts a new one, and returns 200 or 401.
 * Returns 0 if the session must be loaded from Redis. */
uint32_t sessions_lookup(struct world *world, uint32_t id, struct job *job);
/* Calls work_back when it is done. */
void sessions_load(struct world *world, uint32_t id, uint32_t job);
/* Sends the next command that saves the session, after which work_back is called. `status` is the
 * result of the handler or of the previous command. Returns false if there is nothing to send, and
 * `status` is then that of the response. */
bool sessions_save(struct world *world, uint32_t id, uint32_t job, uint32_t *status);
/* Converts the reply to HGETALL or EXISTS into a status. */
uint32_t sessions_status(struct world *world, uint32_t id, const struct job *job,
                         const struct message *response);
/* Handles SERVER_EVENT_SESSIONS by removing the expired sessions from memory. */
void sessions_sweep(struct world *world, uint32_t id);
void sessions_clear(struct world *world, uint32_t id); /* Called when the process exits. */
bool sessions_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);

#endif
