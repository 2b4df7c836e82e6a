/*
 * Copies of a database: standbys and replicas, who waits for them, slots, and promotion.
 *
 * A position is a number of commits in the database's log; the log says how many bytes that is.
 */
#ifndef SIM_SQL_REPLICATION_H
#define SIM_SQL_REPLICATION_H

#include "sim/net/message.h"

/* Events from this number on, and sockets with this bit in their cookie, are the copies' own. */
#define COPY_EVENTS 128u
#define COPY_COOKIE (1ull << 62)

struct replication {
    ref state; /* replica_state.h; 0 until the database has to do with copies */
    uint32_t standby; /* 1: it takes no writes */
};

/* --- what the database tells; each covers the backups, too ------------------------------------ */

void replication_init(struct world *world, uint32_t id);    /* it was added */
void replication_start(struct world *world, uint32_t id);   /* recovery is over */
void replication_gone(struct world *world, uint32_t id);    /* its process ended, in any way */
void replication_removed(struct world *world, uint32_t id);
void replication_changed(struct world *world, uint32_t id); /* parameters were set */
void replication_event(struct world *world, uint32_t id, const struct event *event);
void replication_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
/* The first message of an accepted connection is not a client's: the socket is the copies' now. */
void replication_accept(struct world *world, uint32_t id, uint32_t socket,
                        const struct message *first);
void replication_logged(struct world *world, uint32_t id); /* more of the log is written or synced */

/* --- what the database asks ------------------------------------------------------------------- */

/* May the commit at this position have its OK?  level: synchronous_commit.  After a false the
 * database is told when to ask again. */
bool replication_confirms(struct world *world, uint32_t id, unsigned level, uint64_t position);
/* Bytes at the end of the log that slots and the archive still need. */
uint64_t replication_kept_bytes(const struct world *world, uint32_t id);

#endif
