/*
 * SQL access for clients, servers and workers: a driver, and one connection pool per database that
 * follows HikariCP's rules.
 *
 * The component that owns the pools must:
 * - have a `struct pools` as the FIRST member of its state, and call pools_init when it is added;
 * - include POOL_PARAMETER_ROWS and POOL_METRIC_ROWS in its tables (sim/pool/pool_parameters.h);
 * - name its databases with pools_use when its process starts and after every change of a setting,
 *   and call pools_process_exited when the process exits;
 * - forward its socket events and the pools' single event number, even while it is paused;
 * - call pools_next until it returns false after every event, socket event, signal and change,
 *   unless it is paused or stalled. Each result reports one finished call.
 * The pools never call back into the owner, which may submit new calls inside that loop.
 */
#ifndef SIM_POOL_POOL_H
#define SIM_POOL_POOL_H

#include "sim/resilience/mitigation.h"
#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/engine/world.h"
#include "sim/ledger/requests.h"
#include "sim/machine/machine.h"

#define POOL_CONNECT_TIMEOUT_AUTO UINT64_MAX /* connect_timeout=auto: the driver's default. */

/* The order of the shared parameters, relative to the owner's `first_parameter`. */
enum pool_parameter {
    POOL_RULES,
    POOL_MAXIMUM_SIZE,
    POOL_MINIMUM_IDLE,
    POOL_CONNECTION_TIMEOUT,
    POOL_IDLE_TIMEOUT,
    POOL_MAX_LIFETIME,
    POOL_KEEPALIVE_TIME,
    POOL_VALIDATION_TIMEOUT,
    POOL_LEAK_THRESHOLD,
    POOL_SOCKET_TIMEOUT,
    POOL_LEAK,
    /* This and later parameters describe the application, so setting them does not give a client
     * a pool. */
    POOL_TABLE,
    POOL_QUERY_TIME,
    POOL_IN_TRANSACTION,
    POOL_AUTOCOMMIT,
    POOL_SYNCHRONOUS_COMMIT,
    POOL_READ_FROM,
    POOL_PARAMETERS
};
enum pool_rules : uint32_t {
    POOL_HIKARI,
    POOL_PLAIN,
    POOL_NONE,
    POOL_CLIENT_MANAGED /* Not a value of `pool=`. It stands for a client's own connections. */
};
/* POOL_VALIDATE borrows a connection only to call isValid(), as a health check does. */
enum pool_op { POOL_SELECT, POOL_INSERT, POOL_UPDATE, POOL_TRANSFER, POOL_VALIDATE, POOL_LEASE };
#define POOL_OP_NAMES "select|insert|update|transfer"

/* All pools of a component. The counters survive a restart of its process. */
struct pools {
    struct mitigations cures; /* Must be the first member, for mitigations_of. */
    uint64_t active, idle, pending;
    uint64_t timeouts, sql_errors, deadlocks, lock_timeouts, stale;
    uint64_t connected, connects, connect_failures;
    uint32_t has_work;        /* 1 if pools_next has work to do. */
    uint32_t serial;          /* The serial number of the most recent timer. */
    uint16_t first_parameter; /* The index of POOL_PARAMETER_ROWS in the owner's table. */
    uint16_t connect_parameter;
    uint8_t event;
    uint8_t rules_override; /* The enum pool_rules chosen by the owner, plus 1, or 0 to follow
                               `pool=`. */
    uint16_t named; /* The number of pools from pools_use. The pools of read_from follow them. */
    uint32_t next_standby; /* The round-robin counter for the read_from pools. */
    uint32_t opened_count; /* The number of connections opened so far. */
    struct vector list, fired_timers, errors;
    struct vector lease_targets; /* The targets of leases, whose pools follow the standbys. */
    struct vector view_leases;   /* For each view, the lease that holds its connection, or 0. */
    struct rows connections, calls;
    struct row_list finished_calls;
    struct row_list ready_leases; /* Leases that have a result for pools_next_lease. */
    ref last_writes; /* The rows that the component has written, for the `stale` metric. */
    /* The JDBC URL from the owner's configuration file, which the owner frees, or 0.  It replaces
     * the address of every database except the standbys. */
    ref url;
    uint32_t last_writes_count, last_writes_limit;
    uint16_t table;
    /* The owner may set this and the related options for new sockets (struct tcp_options). */
    uint16_t keepalive;
    uint32_t keepcnt, standby_count;
    uint64_t keepidle_ns, keepintvl_ns, user_timeout_ns;
    struct stream key_random, random;
    struct meter active_meter; /* Averages `active`, in thousandths. See POOL_MEAN_SECONDS. */
};

/* A meter averages over one second, so `active_meter` gets a clock that is this much slower. */
#define POOL_MEAN_SECONDS 10u
bool pools_read_active_mean(struct world *world, uint32_t id, struct value *value);

static inline struct pools *pools_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

/* Returns true if the component accepts SQL, that is, if it is a database or a PgBouncer.
 * Returns false for 0. */
bool pools_accepts_sql(const struct world *world, uint32_t component);

/* --- Owner lifecycle -------------------------------------------------------------------------- */

/* `first_parameter` and `connect_parameter` are the indexes of POOL_PARAMETER_ROWS and
 * connect_timeout in the owner's table. `event` is the event number reserved for the pools. */
void pools_init(struct world *world, uint32_t id, unsigned first_parameter,
                unsigned connect_parameter, uint8_t event);
/* Validates the pool parameters. The owner's check function passes all of its values. */
bool pools_check(struct world *world, uint32_t id, const uint64_t *values, unsigned first_parameter,
                 struct error *error);

/* Validates the parameters against one database, because only PostgreSQL has synchronous_commit. */
bool pools_check_commit_level(const struct world *world, uint32_t database, const uint64_t *values,
                              unsigned first_parameter, struct error *error);

struct pool_target {
    char name[NAME_BYTES];
    uint32_t size; /* 0 means maximumPoolSize. */
};
/* Sets the owner's databases and rereads its settings, which is cheap if nothing has changed. A
 * repeated name gets a single pool. If a database replaces another at the same index, the
 * waiting callers move to the new one. */
void pools_use(struct world *world, uint32_t id, const struct pool_target *targets, uint32_t count);
/* Call this when the process and its sockets are gone. Pending calls are dropped without a
 * result. */
void pools_process_exited(struct world *world, uint32_t id);
void pools_removed(struct world *world, uint32_t id);

bool pools_handle_socket_event(struct world *world, uint32_t id, uint32_t socket,
                               enum socket_event event);
/* Returns false if the socket does not belong to the pools, whose sockets have the highest bit
 * of the cookie set. */
static inline bool pools_socket(struct world *world, uint32_t id, uint32_t socket,
                                enum socket_event event)
{
    return pools_of(world, id)->connections.used != 0 &&
           pools_handle_socket_event(world, id, socket, event);
}
void pools_event(struct world *world, uint32_t id, const struct event *event);

/* --- Calls, each of which is one transaction -------------------------------------------------- */

struct pool_request {
    const char *database; /* A name passed to pools_use, or NULL for the first one. */
    uint32_t caller;      /* The owner's nonzero identifier for the call. */
    enum pool_op op;
    uint64_t key_count; /* The number of rows to choose from, or 0 for unique keys. */
    bool has_key;       /* Use `key` as the first row instead of a random one. */
    uint64_t key;
    /* If this is 0, the pool numbers the write and reports its outcome to the ledger and the
     * trace. Otherwise the owner does both. */
    uint64_t write;
    uint32_t value_bytes; /* The size of a written row. 0 means 100 bytes. */
    /* The owner will send its own select. Otherwise, with read_from, the pool reads each write
     * back. */
    bool reads_later;
    /* The origin of a write that the pool numbers, used to detect duplicates. */
    struct origin origin;
    uint32_t view; /* See pools_end_view. */
};
/* Starts a call and returns its number, which is valid until pools_next reports the result.
 * Returns 0 if the region is full. */
uint32_t pools_submit(struct world *world, uint32_t id, const struct pool_request *request);
/* Abandons a call, so the owner gets no result. A connection that is running the call is closed.
 * With `keep_running`, it instead stays in use until the transaction ends, as it does when a
 * thread is blocked reading the socket. */
void pools_abandon(struct world *world, uint32_t id, uint32_t call, bool keep_running);

struct pool_result {
    uint32_t caller;
    uint32_t refusal;  /* enum refusal, or 0 on success. REFUSED_TIMED_OUT means socketTimeout. */
    uint32_t database; /* The component that responded. */
    uint64_t key, write;
    uint64_t log_position;   /* The position to pass to ledger_ack. */
    uint64_t observed_write; /* For a select, the last write to the row that it read. */
};
bool pools_run_pending(struct world *world, uint32_t id, struct pool_result *result);
static inline bool pools_next(struct world *world, uint32_t id, struct pool_result *result)
{
    return pools_of(world, id)->has_work != 0 && pools_run_pending(world, id, result);
}

/* With open-in-view, the owner gives each request in progress a small number from 1, called its
 * view. The first connection of a call or lease with that view also serves the request's later
 * calls, and only this function returns it to the pool. View 0 keeps no connection. */
void pools_release_view_connection(struct world *world, uint32_t id, uint32_t view);
static inline void pools_end_view(struct world *world, uint32_t id, uint32_t view)
{
    if (view - 1 < pools_of(world, id)->view_leases.count)
        pools_release_view_connection(world, id, view);
}

/* Returns the `i`th standby of read_from (from 0), or 0 after the last. Used for leads_to and
 * depends. */
uint32_t pools_standby(const struct world *world, uint32_t id, uint32_t i);

#endif
