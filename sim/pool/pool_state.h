/* Internal state of the SQL pool: the pools, their connections, and the calls. */
#ifndef SIM_POOL_POOL_STATE_H
#define SIM_POOL_POOL_STATE_H

#include "sim/engine/busy_time.h"
#include "sim/engine/component_log.h"
#include "sim/pool/lease.h"
#include "sim/pool/view.h"

#define POOL_COOKIE (1ull << 63)

enum pool_timer_kind {
    TIMER_WAIT,         /* A call's connectionTimeout. */
    TIMER_CONNECTION,   /* The deadline of whatever a connection is currently waiting for. */
    TIMER_MAX_LIFETIME, /* maxLifetime */
    TIMER_KEEPALIVE,    /* keepaliveTime */
    TIMER_LEAK,         /* leakDetectionThreshold */
    TIMER_ADDER,        /* The sleep of a pool's connection adder thread. */
    TIMER_HOUSEKEEPER   /* The next run of a pool's housekeeper. */
};
/* A timer that has fired may have to wait for a paused process, so its serial number shows
 * whether it is still valid. */
struct pool_timer {
    event_id event;
    uint32_t serial; /* 0 if the timer is not running. */
    uint32_t unused;
};

/* The kinds of failure. */
enum pool_failure_kind : uint16_t {
    POOL_FAILURE_NONE,
    POOL_FAILURE_SQL_ERROR, /* The database returned an error. */
    POOL_FAILURE_BROKEN,    /* The connection was lost. */
    /* The connection was lost before the statement was sent, which MariaDB reports differently. */
    POOL_FAILURE_ALREADY_CLOSED,
    POOL_FAILURE_WAIT_TIMEOUT,   /* The same, after the connection was idle for longer than
                                    wait_timeout. */
    POOL_FAILURE_SOCKET_TIMEOUT, /* socketTimeout expired. */
    POOL_FAILURE_REFUSED,        /* The connection was refused. */
    POOL_FAILURE_NO_CONNECTION,
    /* For these three, `error` is the name_id of the wrong host, database or URL. */
    POOL_FAILURE_UNKNOWN_HOST,
    POOL_FAILURE_UNKNOWN_DATABASE,
    POOL_FAILURE_BAD_URL,
    POOL_FAILURE_NOT_AVAILABLE /* connectionTimeout expired. */
};
struct pool_failure {
    enum pool_failure_kind kind;
    uint16_t dialect;     /* enum sql_dialect */
    enum sql_error error; /* Only POOL_FAILURE_SQL_ERROR has it. */
};

/* A failure and the numbers in its message. In pools.errors, `count` is the number of
 * occurrences. */
struct exception {
    struct pool_failure failure;
    uint32_t database, rules, table;
    uint32_t connection_number; /* Connections are numbered from 1 in the order of opening. */
    uint32_t pool, active, idle, waiting; /* For POOL_FAILURE_NOT_AVAILABLE. */
    uint64_t waited_ms, since_send_ms;
    uint64_t sampled_ns, count;
};

enum adder_state : uint32_t { ADDER_IDLE, ADDER_CONNECTING, ADDER_SLEEPING };

/* The effective value of a HikariCP time setting, and the value that was configured. */
struct pool_limit {
    uint64_t ms, configured_ms;
};

struct sql_pool {
    char name[NAME_BYTES];
    enum pool_rules rules;
    uint32_t size;
    uint32_t total; /* The number of connections that count against `size`. */
    uint32_t idle_count, waiting_count;
    /* 1 if a connection was returned and the waiting thread has not woken up yet. */
    uint32_t returned;
    struct row_list idle, waiting;
    enum adder_state adder;
    uint32_t pending_adds; /* The number of connections requested from the adder. */
    uint32_t dialect;      /* The last known dialect of the database. */
    uint32_t started;      /* 1 once the pool has opened a connection. */
    uint64_t backoff_ns;
    struct pool_limit max_lifetime, keepalive, leak_threshold,
        idle_timeout; /* The effective time settings. */
    uint64_t housekeeper_ran_ns;
    struct pool_timer adder_timer, housekeeper_timer;
    struct pool_failure failure; /* The last failure to connect or to validate. */
    struct busy_time busy;
};

struct pool_connection {
    uint32_t prev, next; /* Links in the idle list. */
    /* 0 if the pool was replaced, in which case the connection is closed on return. */
    uint32_t pool;
    uint32_t socket; /* 0 if the target did not exist or the connection has ended. */
    uint32_t database, call;
    uint32_t connection_number;
    uint8_t state;             /* enum pool_connection_state, or 0 if the slot is free. */
    uint8_t awaiting_response; /* 1 while waiting for a response. */
    uint8_t evicted;           /* 1 if the connection is to be closed on return. */
    uint8_t open;              /* 1 if it counts toward `connected`. */
    uint16_t dialect;
    uint16_t rules;         /* enum pool_rules */
    uint32_t leak_reported; /* 1 after a leak warning has been logged. */
    /* The error with which the database closed the connection, not yet seen by a caller. */
    struct pool_failure close_error;
    uint64_t created_ns, state_since_ns;
    uint64_t used_ns; /* When the connection was last returned. */
    uint64_t sent_ns, received_ns;
    uint64_t keepalive_ns; /* The connection's own interval between keepalive checks. */
    struct pool_timer timer, lifetime_timer, keepalive_timer, leak_timer;
};

enum pool_call_state : uint8_t {
    CALL_IS_FREE,
    CALL_IS_WAITING,
    CALL_HAS_CONNECTION,
    CALL_IS_FINISHED
};
struct pool_call {
    uint32_t prev, next; /* Links in the list of waiting or finished calls. */
    uint32_t caller;     /* 0 if no caller expects the result. */
    uint32_t pool, connection;
    uint32_t requested_pool; /* The pool that the call was addressed to. A standby may serve it. */
    uint16_t table;          /* The table of a lease's last statement. */
    uint16_t has_result;     /* The lease is in the list `ready_leases`. */
    enum pool_call_state state;
    uint8_t op;           /* enum pool_op */
    uint8_t step;         /* The number of statements that have completed. */
    uint8_t tracks_write; /* 1 if the pool numbers the write and updates the ledger. */
    uint8_t has_key;      /* 1 if the key of the first row was given. */
    uint8_t reads_back;   /* 1 if the row is read back after the write is acknowledged. */
    uint8_t rolling_back; /* 1 while ROLLBACK is in progress after a failed statement. */
    uint8_t needs_commit; /* 1 if the transaction ends with an explicit COMMIT. */
    uint32_t refusal, database, value_bytes;
    uint32_t view, unused; /* See pools_end_view. */
    union {
        struct {
            uint64_t key_count, key, second_key, write, log_position, observed_write;
            struct origin origin;
            /* For a select, the component's last acknowledged write to the row. */
            uint64_t expected_write;
        };
        struct lease_result lease_result;
    };
    uint64_t requested_ns;
    struct pool_timer timer;
};

static inline struct sql_pool *sql_pool_at(const struct world *world, uint32_t id, uint32_t pool)
{
    return vector_at_sized(&world->region, &pools_of(world, id)->list, pool - 1,
                           sizeof(struct sql_pool));
}
static inline struct pool_connection *pool_connection_at(const struct world *world, uint32_t id,
                                                         uint32_t connection)
{
    return rows_at(&world->region, &pools_of(world, id)->connections,
                   sizeof(struct pool_connection), connection);
}
static inline struct pool_call *pool_call_at(const struct world *world, uint32_t id, uint32_t call)
{
    return rows_at(&world->region, &pools_of(world, id)->calls, sizeof(struct pool_call), call);
}
static inline struct row_links pool_connection_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pool_connection, prev, pool_connection_at(world, id, 1));
}
static inline struct row_links pool_call_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pool_call, prev, pool_call_at(world, id, 1));
}
static inline uint64_t pool_setting(const struct world *world, uint32_t id,
                                    enum pool_parameter parameter)
{
    return parameter_get(world, id, pools_of(world, id)->first_parameter + (unsigned)parameter);
}
static inline const char *pool_setting_text(const struct world *world, uint32_t id,
                                            enum pool_parameter parameter)
{
    return string_at(world, (ref)pool_setting(world, id, parameter));
}

/* --- pools.c ---------------------------------------------------------------------------------- */

/* Starts the timer, replacing any earlier deadline. */
void pool_timer_set(struct world *world, uint32_t id, struct pool_timer *timer,
                    enum pool_timer_kind kind, uint32_t index, uint64_t delay_ns);
void pool_timer_stop(struct world *world, struct pool_timer *timer);
/* Returns 0 if there is no such pool. */
uint32_t pool_for_name(const struct world *world, uint32_t id, const char *name);
/* Also finds a pool that only routes use. Returns 0 if there is none. */
uint32_t pool_find_for_lease(const struct world *world, uint32_t id, const char *name);
/* Finds or opens the pool for a lease.  Returns 0 if the region is full. */
uint32_t pool_require(struct world *world, uint32_t id, const char *name);
/* Picks the next read_from pool, round robin, for a select addressed to `pool`. Returns `pool`
 * if no standby is suitable. */
uint32_t pool_for_reading(struct world *world, uint32_t id, uint32_t pool);

/* --- checkout.c: lending connections to calls ------------------------------------------------- */

void checkout_enqueue(struct world *world, uint32_t id, uint32_t call);
/* Removes the call from the wait queue. */
void checkout_dequeue(struct world *world, uint32_t id, uint32_t call);
void checkout_serve_waiting(struct world *world, uint32_t id, uint32_t pool);
void checkout_time_out(struct world *world, uint32_t id, uint32_t call);
void checkout_on_connected(struct world *world, uint32_t id, uint32_t connection);
void checkout_on_validated(struct world *world, uint32_t id, uint32_t connection);
/* Closes a connection that could not be opened, failed validation, or broke. */
void checkout_on_failure(struct world *world, uint32_t id, uint32_t connection,
                         struct pool_failure failure);
/* Takes a connection back after its call has finished. */
void checkout_release(struct world *world, uint32_t id, uint32_t connection);
void checkout_make_idle(struct world *world, uint32_t id, uint32_t connection);

/* --- hikari.c: the pool's background threads -------------------------------------------------- */

void hikari_begin(struct world *world, uint32_t id, uint32_t pool);
/* Requests connections up to minimumIdle. */
void hikari_fill(struct world *world, uint32_t id, uint32_t pool);
void hikari_request_connection(struct sql_pool *pool); /* Called when a caller waits. */
void hikari_add(struct world *world, uint32_t id, uint32_t pool);
void hikari_on_add_finished(struct world *world, uint32_t id, uint32_t pool, bool succeeded);
/* Sets the connection's maxLifetime and keepaliveTime timers. */
void hikari_set_lifetime_timers(struct world *world, uint32_t id, uint32_t connection);
void hikari_run_housekeeper(struct world *world, uint32_t id, uint32_t pool);
void hikari_retire(struct world *world, uint32_t id, uint32_t connection);
void hikari_keep_alive(struct world *world, uint32_t id, uint32_t connection);

/* --- hikari_limits.c: effective settings ------------------------------------------------------ */

/* Returns true if the connections' maxLifetime and keepaliveTime timers must be set again. */
bool hikari_read_limits(struct world *world, uint32_t id, uint32_t pool);

/* --- driver.c: individual connections --------------------------------------------------------- */

/* Returns 0 if the region is full. */
uint32_t driver_open(struct world *world, uint32_t id, uint32_t pool);
void driver_close(struct world *world, uint32_t id, uint32_t connection);
void driver_stop_timers(struct world *world, struct pool_connection *connection);
/* Changes the connection's state, and updates the idle list and the gauges. */
void driver_set_state(struct world *world, uint32_t id, uint32_t connection,
                      enum pool_connection_state state);
/* Sends a message and waits up to `timeout_ns` for the response, or indefinitely if that is 0. */
void driver_send(struct world *world, uint32_t id, uint32_t connection,
                 const struct message *message, uint64_t timeout_ns);
void driver_validate(struct world *world, uint32_t id, uint32_t connection);
void driver_handle_timer(struct world *world, uint32_t id, uint32_t connection);

/* --- transaction.c: the statements of a call -------------------------------------------------- */

void transaction_begin(struct world *world, uint32_t id, uint32_t connection);
void transaction_send_next(struct world *world, uint32_t id, uint32_t connection);
void transaction_handle_response(struct world *world, uint32_t id, uint32_t connection,
                                 const struct message *response);
/* Ends a call that is no longer waiting and has no connection. `refusal` is an enum refusal, or
 * 0 on success. */
void transaction_end(struct world *world, uint32_t id, uint32_t call, unsigned refusal);

/* --- lease.c ---------------------------------------------------------------------------------- */

/* Queues the lease for its holder. `response` is NULL unless the database has responded. */
void lease_notify(struct world *world, uint32_t id, uint32_t lease, const struct message *response);
void lease_discard_result(struct world *world, uint32_t id, uint32_t lease);

/* --- open_in_view.c: both are only for a call with a view ------------------------------------- */

/* Returns true if the request keeps the connection of the call that has just ended. `connection`
 * is 0 if that connection has broken. */
bool open_in_view_keep(struct world *world, uint32_t id, uint32_t call, uint32_t connection);
/* Returns true if the new call has started on the connection that its request has kept. */
bool open_in_view_reuse(struct world *world, uint32_t id, uint32_t call);

/* --- last_writes.c: the last acknowledged write to each row ----------------------------------- */

void last_writes_put(struct world *world, struct pools *pools, uint64_t key, uint64_t write);
uint64_t last_writes_get(const struct world *world, const struct pools *pools, uint64_t key);
void last_writes_clear(struct world *world, struct pools *pools);

/* --- errors.c: exceptions and log lines ----------------------------------------------------- */

/* Counts and logs the exception that a caller receives, and returns its enum refusal.
 * `connection` may be 0. If `call` is 0, the exception is only counted. */
unsigned pool_throw_exception(struct world *world, uint32_t id, uint32_t call, uint32_t connection,
                              struct pool_failure failure);
struct pool_failure pool_failure_from_response(const struct message *response);
void pool_log_broken(struct world *world, uint32_t id, uint32_t connection,
                     struct pool_failure failure);
void pool_log_invalid(struct world *world, uint32_t id, uint32_t connection);
void pool_log_leak(struct world *world, uint32_t id, uint32_t connection, bool returned);
void pool_log_message(struct world *world, uint32_t id, uint32_t pool, enum log_severity severity,
                      const char *message);

/* --- exceptions.c: error messages ------------------------------------------------------------- */

const char *exception_code(struct pool_failure failure); /* For example, "40P01" or "1213". */
/* Returns the SQLSTATE of an error that ends a connection. */
const char *exception_state(struct pool_failure failure);
/* Returns false if the database and its own tools have no message for the error. */
bool exception_add_native(struct text *text, const struct world *world, const struct exception *e);
void exception_add_java(struct text *text, const struct world *world, const struct exception *e);

#endif
