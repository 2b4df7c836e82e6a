/*
 * What a server knows of the people of each client: who of them is connected here, and who is
 * logged in.
 */
#ifndef SIM_SERVER_AUDIENCE_H
#define SIM_SERVER_AUDIENCE_H

#include "sim/engine/rows.h"
#include "sim/net/message.h"

struct job;

/* A word for each connection of a client, by its number: rooms are ranges of them.  In `audiences`
 * the channel of a WebSocket, 0: it has none; in `visitors` a login (sessions.c). */
struct connected_users {
    uint32_t client; /* ws_client_key; 0: a free row */
    uint32_t limit;
    ref words; /* u32[limit] */
};

/* --- rooms.c ---------------------------------------------------------------------------------- */

/* A row of `audiences` with a word for this connection; 0: the region is full. */
uint32_t connected_users_need(struct world *world, struct rows *audiences, struct ws_who who);
uint32_t connected_users_find(const struct world *world, const struct rows *audiences,
                              uint32_t client);
/* NULL: there is none. */
uint32_t *connected_users_word(const struct world *world, const struct rows *audiences,
                               uint32_t audience, uint32_t number);
void audiences_clear(struct world *world, struct rows *audiences);

/* --- sessions.c: who is logged in ---------------------------------------------------------------
 */

const char *sessions_store(const struct world *world, uint32_t id); /* "": no store has them */
/* The request comes from a visitor, and logins live somewhere. */
bool sessions_wanted(const struct job *job); /* of a server that keeps sessions */
/* In this server's memory: 200, or 401.  0: a store is asked. */
uint32_t sessions_look(struct world *world, uint32_t id, struct job *job);
void sessions_ask(struct world *world, uint32_t id, uint32_t job); /* work_back follows. */
/* The store answered: the status is 200, or 401. */
uint32_t sessions_status(struct world *world, uint32_t id, const struct job *job,
                         const struct message *response);
bool sessions_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);

#endif
