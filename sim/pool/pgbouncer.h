/*
 * What the files of the kind `pgbouncer` share: clients, and connections to PostgreSQL that they
 * take in turn.  The rules are those of PgBouncer 1.18 (objects.c, janitor.c); TRUTH db.pgbouncer.
 */
#ifndef SIM_POOL_PGBOUNCER_H
#define SIM_POOL_PGBOUNCER_H

#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/net/sql.h"

enum pgbouncer_parameter {
    PGBOUNCER_TO,
    PGBOUNCER_POOL_MODE,
    PGBOUNCER_POOL_SIZE,
    PGBOUNCER_MIN_POOL_SIZE,
    PGBOUNCER_RESERVE_SIZE,
    PGBOUNCER_RESERVE_TIMEOUT,
    PGBOUNCER_MAX_CLIENTS,
    PGBOUNCER_WAIT_TIMEOUT,
    PGBOUNCER_LOGIN_RETRY,
    PGBOUNCER_CONNECT_TIMEOUT,
    PGBOUNCER_IDLE_TIMEOUT,
    PGBOUNCER_LIFETIME,
    PGBOUNCER_CHECK_DELAY,
    PGBOUNCER_LOGIN_TIMEOUT,
    PGBOUNCER_PARAMETERS
};
enum pgbouncer_mode { PGBOUNCER_SESSION, PGBOUNCER_TRANSACTION, PGBOUNCER_STATEMENT };
extern const unsigned pgbouncer_metric_count;

/* The upper half of a socket's cookie; the lower is its row, or the pid that is to be cancelled. */
enum pgbouncer_socket { PGBOUNCER_CLIENT = 1, PGBOUNCER_SERVER, PGBOUNCER_CANCEL };

struct pgbouncer_client {
    uint32_t links[2]; /* among those that wait */
    uint32_t socket;   /* 0: the row is free */
    uint32_t server;   /* that it has now */
    uint32_t serial;   /* with the row its key for a cancel */
    uint8_t proofs;    /* steps of the login that it has taken */
    uint8_t welcomed;  /* 1: it is logged in */
    uint8_t waits;
    uint8_t ended; /* 1: it closed while it waited, which nobody read */
    uint64_t connected_ns, waits_ns;
    struct message question; /* with which it waits */
};
static_assert(sizeof(struct pgbouncer_client) == 88, "no holes in what is copied and digested");

enum pgbouncer_state {
    SERVER_LOGIN,
    SERVER_ACTIVE,
    SERVER_IDLE,
    SERVER_USED, /* idle for so long that it is tested before its next use */
    SERVER_TESTED,
    SERVER_STATES
};

struct pgbouncer_server {
    uint32_t links[2]; /* among those of its state; who came last stands first */
    uint32_t socket;   /* 0: nobody is at the address */
    uint32_t client;
    uint32_t to, pid;
    uint32_t asked; /* questions without an answer */
    uint8_t state;  /* enum pgbouncer_state */
    uint8_t in_transaction;
    uint8_t obsolete; /* 1: it is closed as soon as no client has it */
    uint8_t unused;
    uint64_t connected_ns, heard_ns;
};
static_assert(sizeof(struct pgbouncer_server) == 48, "no holes in what is copied and digested");

/* What its process has. */
struct pgbouncer_pool {
    struct rows clients, servers;
    struct row_list waiting, lists[SERVER_STATES];
    uint64_t client_count, waiting_count, counts[SERVER_STATES];
    uint64_t connect_ns; /* of the last connection that was begun */
    uint64_t retired_ns; /* when one was last closed for its age */
    event_id janitor;
    uint32_t serial;
    uint32_t resolved;    /* The database that its last DNS lookup returned. */
    uint8_t login_failed; /* the last connection to the database did */
    uint8_t welcome;      /* 1: the database has answered once, and clients can log in */
    uint8_t paused;       /* PAUSE */
    uint8_t unused;
};

/* The counters are the lab's, and outlive the process. */
struct pgbouncer {
    struct pgbouncer_pool pool;
    uint64_t transactions, queries, rejected, wait_timeouts, login_failures;
};

static inline struct pgbouncer *pgbouncer_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
static inline struct pgbouncer_pool *pgbouncer_pool(const struct world *world, uint32_t id)
{
    return &pgbouncer_of(world, id)->pool;
}
static inline struct pgbouncer_client *pgbouncer_client(const struct world *world, uint32_t id,
                                                        uint32_t row)
{
    return rows_at(&world->region, &pgbouncer_pool(world, id)->clients,
                   sizeof(struct pgbouncer_client), row);
}
static inline struct pgbouncer_server *pgbouncer_server(const struct world *world, uint32_t id,
                                                        uint32_t row)
{
    return rows_at(&world->region, &pgbouncer_pool(world, id)->servers,
                   sizeof(struct pgbouncer_server), row);
}
/* Connections to the database that are logged in. */
static inline uint64_t pgbouncer_connected(const struct pgbouncer_pool *pool)
{
    return pool->counts[SERVER_ACTIVE] + pool->counts[SERVER_IDLE] + pool->counts[SERVER_USED] +
           pool->counts[SERVER_TESTED];
}

/* --- pgbouncer.c --------------------------------------------------------------------------------
 */

/* "closing because: REASON" of a client (side 'C') or a server ('S') at this socket. */
void pgbouncer_log_closing(struct world *world, uint32_t id, char side, uint32_t row,
                           const char *reason);
/* The same of a client that is told so.  Many are at once: equal lines are counted. */
void pgbouncer_log_refusal(struct world *world, uint32_t id, uint32_t row, const char *reason);
void pgbouncer_log(struct world *world, uint32_t id, char side, uint32_t row, const char *words);
uint64_t pgbouncer_longest_wait(const struct world *world, uint32_t id);
/* Gives free connections to the clients that wait, and gets more.  After all that happens. */
void pgbouncer_settle(struct world *world, uint32_t id);

/* --- pgbouncer_clients.c ------------------------------------------------------------------------
 */

void pgbouncer_accept(struct world *world, uint32_t id);
void pgbouncer_client_socket(struct world *world, uint32_t id, uint32_t row,
                             enum socket_event what);
/* It has waited longest, and a connection is idle. */
void pgbouncer_client_serve(struct world *world, uint32_t id, uint32_t row);
/* `error`: what it is told, or SQL_FINE.  `reason`: for the log, or NULL. */
void pgbouncer_client_close(struct world *world, uint32_t id, uint32_t row, enum sql_error error,
                            const char *reason);

/* --- pgbouncer_servers.c ------------------------------------------------------------------------
 */

void pgbouncer_server_launch(struct world *world, uint32_t id);
void pgbouncer_server_socket(struct world *world, uint32_t id, uint32_t row,
                             enum socket_event what);
void pgbouncer_server_move(struct world *world, uint32_t id, uint32_t row,
                           enum pgbouncer_state state);
void pgbouncer_server_test(struct world *world, uint32_t id, uint32_t row, enum sql_type question);
void pgbouncer_server_release(struct world *world, uint32_t id, uint32_t row);
/* Its client goes, too, and is told `error`. */
void pgbouncer_server_close(struct world *world, uint32_t id, uint32_t row, enum sql_error error,
                            const char *reason);
/* Each is closed as soon as no client has it. */
void pgbouncer_servers_retire(struct world *world, uint32_t id);
void pgbouncer_servers_tend(struct world *world, uint32_t id);

/* --- pgbouncer_parameters.c, pgbouncer_admin.c
 * ----------------------------------------------------------- */

extern const struct parameter pgbouncer_parameters[PGBOUNCER_PARAMETERS + RESTART_PARAMETERS];
extern const struct metric pgbouncer_metrics[];
bool pgbouncer_tell(struct world *world, uint32_t id, const struct command *words,
                    struct text *answer, struct error *error);

#endif
