/*
 * What the files of the kind `pgbouncer` share: clients, and connections to PostgreSQL that they
 * take in turn.  The rules are those of PgBouncer 1.18 (objects.c, janitor.c); TRUTH db.pgbouncer.
 */
#ifndef SIM_POOL_PGBOUNCER_H
#define SIM_POOL_PGBOUNCER_H

#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/net/sql.h"

enum bouncer_parameter {
    BOUNCER_TO,
    BOUNCER_POOL_MODE,
    BOUNCER_POOL_SIZE,
    BOUNCER_MIN_POOL_SIZE,
    BOUNCER_RESERVE_SIZE,
    BOUNCER_RESERVE_TIMEOUT,
    BOUNCER_MAX_CLIENTS,
    BOUNCER_WAIT_TIMEOUT,
    BOUNCER_LOGIN_RETRY,
    BOUNCER_CONNECT_TIMEOUT,
    BOUNCER_IDLE_TIMEOUT,
    BOUNCER_LIFETIME,
    BOUNCER_CHECK_DELAY,
    BOUNCER_LOGIN_TIMEOUT,
    BOUNCER_PARAMETERS
};
enum bouncer_mode { BOUNCER_SESSION, BOUNCER_TRANSACTION, BOUNCER_STATEMENT };
extern const unsigned bouncer_metric_count;

/* The upper half of a socket's cookie; the lower is its row, or the pid that is to be cancelled. */
enum bouncer_socket { BOUNCER_CLIENT = 1, BOUNCER_SERVER, BOUNCER_CANCEL };

struct bouncer_client {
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
static_assert(sizeof(struct bouncer_client) == 88, "no holes in what is copied and digested");

enum bouncer_state {
    SERVER_LOGIN,
    SERVER_ACTIVE,
    SERVER_IDLE,
    SERVER_USED, /* idle for so long that it is tested before its next use */
    SERVER_TESTED,
    SERVER_STATES
};

struct bouncer_server {
    uint32_t links[2]; /* among those of its state; who came last stands first */
    uint32_t socket;   /* 0: nobody is at the address */
    uint32_t client;
    uint32_t to, pid;
    uint32_t asked; /* questions without an answer */
    uint8_t state;  /* enum bouncer_state */
    uint8_t in_transaction;
    uint8_t obsolete; /* 1: it is closed as soon as no client has it */
    uint8_t unused;
    uint64_t connected_ns, heard_ns;
};
static_assert(sizeof(struct bouncer_server) == 48, "no holes in what is copied and digested");

/* What its process has. */
struct bouncer_pool {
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
struct bouncer {
    struct bouncer_pool pool;
    uint64_t transactions, queries, rejected, wait_timeouts, login_failures;
};

static inline struct bouncer *bouncer_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
static inline struct bouncer_pool *bouncer_pool(const struct world *world, uint32_t id)
{
    return &bouncer_of(world, id)->pool;
}
static inline struct bouncer_client *bouncer_client(const struct world *world, uint32_t id,
                                                    uint32_t row)
{
    return rows_at(&world->region, &bouncer_pool(world, id)->clients, sizeof(struct bouncer_client),
                   row);
}
static inline struct bouncer_server *bouncer_server(const struct world *world, uint32_t id,
                                                    uint32_t row)
{
    return rows_at(&world->region, &bouncer_pool(world, id)->servers, sizeof(struct bouncer_server),
                   row);
}
/* Connections to the database that are logged in. */
static inline uint64_t bouncer_connected(const struct bouncer_pool *pool)
{
    return pool->counts[SERVER_ACTIVE] + pool->counts[SERVER_IDLE] + pool->counts[SERVER_USED] +
           pool->counts[SERVER_TESTED];
}

/* --- pgbouncer.c --------------------------------------------------------------------------------
 */

/* "closing because: REASON" of a client (side 'C') or a server ('S') at this socket. */
void bouncer_log_closing(struct world *world, uint32_t id, char side, uint32_t row,
                         const char *reason);
/* The same of a client that is told so.  Many are at once: equal lines are counted. */
void bouncer_log_refusal(struct world *world, uint32_t id, uint32_t row, const char *reason);
void bouncer_log(struct world *world, uint32_t id, char side, uint32_t row, const char *words);
uint64_t bouncer_longest_wait(const struct world *world, uint32_t id);
/* Gives free connections to the clients that wait, and gets more.  After all that happens. */
void bouncer_settle(struct world *world, uint32_t id);

/* --- pgbouncer_clients.c ------------------------------------------------------------------------
 */

void bouncer_accept(struct world *world, uint32_t id);
void bouncer_client_socket(struct world *world, uint32_t id, uint32_t row, enum socket_event what);
/* It has waited longest, and a connection is idle. */
void bouncer_client_serve(struct world *world, uint32_t id, uint32_t row);
/* `error`: what it is told, or SQL_FINE.  `reason`: for the log, or NULL. */
void bouncer_client_close(struct world *world, uint32_t id, uint32_t row, enum sql_error error,
                          const char *reason);

/* --- pgbouncer_servers.c ------------------------------------------------------------------------
 */

void bouncer_server_launch(struct world *world, uint32_t id);
void bouncer_server_socket(struct world *world, uint32_t id, uint32_t row, enum socket_event what);
void bouncer_server_move(struct world *world, uint32_t id, uint32_t row, enum bouncer_state state);
void bouncer_server_test(struct world *world, uint32_t id, uint32_t row, enum sql_type question);
void bouncer_server_release(struct world *world, uint32_t id, uint32_t row);
/* Its client goes, too, and is told `error`. */
void bouncer_server_close(struct world *world, uint32_t id, uint32_t row, enum sql_error error,
                          const char *reason);
/* Each is closed as soon as no client has it. */
void bouncer_servers_retire(struct world *world, uint32_t id);
void bouncer_servers_tend(struct world *world, uint32_t id);

/* --- pgbouncer_parameters.c, pgbouncer_admin.c
 * ----------------------------------------------------------- */

extern const struct parameter bouncer_parameters[BOUNCER_PARAMETERS + RESTART_PARAMETERS];
extern const struct metric bouncer_metrics[];
bool bouncer_tell(struct world *world, uint32_t id, const struct command *words,
                  struct text *answer, struct error *error);

#endif
