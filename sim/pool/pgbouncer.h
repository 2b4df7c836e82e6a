/*
 * Internal interface of the `pgbouncer` component, whose clients share a pool of PostgreSQL
 * connections. The rules follow PgBouncer 1.18 (objects.c, janitor.c); TRUTH db.pgbouncer.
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

/* The upper half of a socket's cookie. The lower half is the client or server index, or the pid
 * to cancel. */
enum pgbouncer_socket { PGBOUNCER_CLIENT = 1, PGBOUNCER_SERVER, PGBOUNCER_CANCEL };

struct pgbouncer_client {
    uint32_t links[2];   /* Links in the list of waiting clients. */
    uint32_t socket;     /* 0 if the slot is free. */
    uint32_t server;     /* The server connection currently assigned to the client. */
    uint32_t serial;     /* Together with the client's index, this forms its cancel key. */
    uint8_t login_steps; /* The number of login steps completed. */
    uint8_t logged_in;   /* 1 once the client has logged in. */
    uint8_t is_waiting;
    uint8_t
        peer_closed; /* 1 if the client has closed its end, which goes unnoticed while it waits. */
    uint64_t connected_ns, wait_start_ns;
    struct message query; /* The query that is waiting for a server connection. */
};
static_assert(sizeof(struct pgbouncer_client) == 88, "no holes in what is copied and digested");

enum pgbouncer_state : uint8_t {
    SERVER_LOGIN,
    SERVER_ACTIVE,
    SERVER_IDLE,
    SERVER_USED, /* Idle for so long that it is checked before its next use. */
    SERVER_TESTED,
    SERVER_STATES
};

struct pgbouncer_server {
    uint32_t links[2]; /* Links in the list for its state, newest first. */
    uint32_t socket;   /* 0 if no process exists at the address. */
    uint32_t client;
    uint32_t database, pid;
    uint32_t pending_queries; /* The number of queries awaiting a response. */
    enum pgbouncer_state state;
    uint8_t in_transaction;
    uint8_t obsolete; /* 1 if the connection must be closed as soon as no client is using it. */
    uint8_t unused;
    uint64_t connected_ns, last_received_ns;
};
static_assert(sizeof(struct pgbouncer_server) == 48, "no holes in what is copied and digested");

/* The state that is lost when the process exits. */
struct pgbouncer_pool {
    struct rows clients, servers;
    struct row_list waiting, lists[SERVER_STATES];
    uint64_t client_count, waiting_count, counts[SERVER_STATES];
    uint64_t connect_ns; /* When the last connection attempt began. */
    uint64_t retired_ns; /* When a connection was last closed because of its age. */
    event_id janitor;
    uint32_t serial;
    uint32_t resolved;    /* The database that its last DNS lookup returned. */
    uint8_t login_failed; /* 1 if the last attempt to connect to the database failed. */
    uint8_t login_ready;  /* 1 once a database login has succeeded, which lets clients log in. */
    uint8_t paused;       /* Set by the PAUSE command. */
    uint8_t unused;
};

/* The counters belong to the simulator, so they survive a restart of the process. */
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
                                                        uint32_t slot)
{
    return rows_at(&world->region, &pgbouncer_pool(world, id)->clients,
                   sizeof(struct pgbouncer_client), slot);
}
static inline struct pgbouncer_server *pgbouncer_server(const struct world *world, uint32_t id,
                                                        uint32_t slot)
{
    return rows_at(&world->region, &pgbouncer_pool(world, id)->servers,
                   sizeof(struct pgbouncer_server), slot);
}
/* Returns the number of server connections that have logged in. */
static inline uint64_t pgbouncer_connected_count(const struct pgbouncer_pool *pool)
{
    return pool->counts[SERVER_ACTIVE] + pool->counts[SERVER_IDLE] + pool->counts[SERVER_USED] +
           pool->counts[SERVER_TESTED];
}

/* --- pgbouncer.c --------------------------------------------------------------------------------
 */

/* Logs "closing because: REASON" for a client (side 'C') or a server connection (side 'S'). */
void pgbouncer_log_closing(struct world *world, uint32_t id, char side, uint32_t slot,
                           const char *reason);
/* Logs the same for a client that receives an error. Many clients fail at once, so identical
 * lines are counted instead of repeated. */
void pgbouncer_log_refusal(struct world *world, uint32_t id, uint32_t slot, const char *reason);
void pgbouncer_log(struct world *world, uint32_t id, char side, uint32_t slot, const char *message);
uint64_t pgbouncer_longest_wait(const struct world *world, uint32_t id);
/* Assigns idle connections to waiting clients, and opens more if needed. Call it after every
 * event. */
void pgbouncer_serve_waiting(struct world *world, uint32_t id);

/* --- pgbouncer_clients.c ------------------------------------------------------------------------
 */

void pgbouncer_accept(struct world *world, uint32_t id);
void pgbouncer_client_on_socket(struct world *world, uint32_t id, uint32_t slot,
                                enum socket_event event);
/* Serves the client that has waited longest. A server connection must be idle. */
void pgbouncer_client_serve(struct world *world, uint32_t id, uint32_t slot);
/* `error` is sent to the client unless it is SQL_NO_ERROR. `reason` is logged unless it is NULL. */
void pgbouncer_client_close(struct world *world, uint32_t id, uint32_t slot, enum sql_error error,
                            const char *reason);

/* --- pgbouncer_servers.c ------------------------------------------------------------------------
 */

void pgbouncer_server_launch(struct world *world, uint32_t id);
void pgbouncer_server_on_socket(struct world *world, uint32_t id, uint32_t slot,
                                enum socket_event event);
void pgbouncer_server_set_state(struct world *world, uint32_t id, uint32_t slot,
                                enum pgbouncer_state state);
void pgbouncer_server_test(struct world *world, uint32_t id, uint32_t slot,
                           enum sql_type type_to_send);
void pgbouncer_server_release(struct world *world, uint32_t id, uint32_t slot);
/* Also closes the connection's client, and sends it `error`. */
void pgbouncer_server_close(struct world *world, uint32_t id, uint32_t slot, enum sql_error error,
                            const char *reason);
/* Marks every server connection to be closed as soon as no client is using it. */
void pgbouncer_servers_retire(struct world *world, uint32_t id);
void pgbouncer_servers_maintain(struct world *world, uint32_t id);

/* --- pgbouncer_parameters.c, pgbouncer_admin.c
 * ----------------------------------------------------------- */

extern const struct parameter pgbouncer_parameters[PGBOUNCER_PARAMETERS + RESTART_PARAMETERS];
extern const struct metric pgbouncer_metrics[];
bool pgbouncer_admin_command(struct world *world, uint32_t id, const struct command *command,
                             struct text *output, struct error *error);

#endif
