/* Internal state of the SQL pool: the pools, their connections, and the calls. */
#ifndef SIM_POOL_POOL_STATE_H
#define SIM_POOL_POOL_STATE_H

#include "sim/engine/busy_time.h"
#include "sim/pool/lease.h"
#include "sim/pool/view.h"

#define POOL_COOKIE (1ull << 63)

enum pool_timer_kind {
    TIMER_WAIT,       /* A call's connectionTimeout. */
    TIMER_LINE,       /* The deadline of whatever a connection is currently waiting for. */
    TIMER_LIFE,       /* maxLifetime */
    TIMER_KEEPALIVE,  /* keepaliveTime */
    TIMER_LEAK,       /* leakDetectionThreshold */
    TIMER_ADDER,      /* The sleep of a pool's connection adder thread. */
    TIMER_HOUSEKEEPER /* The next run of a pool's housekeeper. */
};
/* A timer that has fired may have to wait for a paused process, so its serial number shows
 * whether it is still valid. */
struct pool_timer {
    event_id event;
    uint32_t serial; /* 0 if the timer is not running. */
    uint32_t unused;
};

/* The kinds of failure. */
enum trouble_kind {
    TROUBLE_NONE,
    TROUBLE_ANSWER, /* The database returned an error. */
    TROUBLE_BROKEN, /* The connection was lost. */
    /* The connection was lost before the statement was sent, which MariaDB reports differently. */
    TROUBLE_GONE,
    TROUBLE_IDLED,   /* The same, after the connection was idle for longer than wait_timeout. */
    TROUBLE_SILENT,  /* socketTimeout expired. */
    TROUBLE_REFUSED, /* The connection was refused. */
    TROUBLE_NO_CONNECTION,
    TROUBLE_NOT_AVAILABLE /* connectionTimeout expired. */
};
struct trouble {
    uint16_t kind;    /* enum pool_failure_kind */
    uint16_t dialect; /* enum sql_dialect */
    uint32_t error;   /* enum sql_error, for POOL_FAILURE_SQL_ERROR. */
};

/* A failure and the numbers in its message. In pools.errors, `count` is the number of
 * occurrences. */
struct exception {
    struct trouble trouble;
    uint32_t to, rules, table;
    uint32_t number;                      /* Connections are numbered from 1 in the order of opening. */
    uint32_t pool, active, idle, waiting; /* For POOL_FAILURE_NOT_AVAILABLE. */
    uint64_t waited_ms, sent_ms;
    uint64_t figures_ns, count;
};

enum adder_state { ADDER_IDLE, ADDER_CONNECTING, ADDER_SLEEPING };

/* The effective value of a HikariCP time setting, and the value that was configured. */
struct pool_limit {
    uint64_t ms, written_ms;
};

struct sql_pool {
    char name[NAME_BYTES];
    uint32_t rules; /* enum pool_rules */
    uint32_t size;
    uint32_t total; /* The number of connections that count against `size`. */
    uint32_t idle_count, waiting_count;
    /* 1 if a connection was returned and the waiting thread has not woken up yet. */
    uint32_t returned;
    struct row_list idle, waiting;
    uint32_t adder;   /* enum adder_state */
    uint32_t tasks;   /* The number of connections requested from the adder. */
    uint32_t dialect; /* The last known dialect of the database. */
    uint32_t started; /* 1 once the pool has opened a connection. */
    uint64_t backoff_ns;
    struct pool_limit life, keepalive, leak, rest; /* The effective time settings. */
    uint64_t housekept_ns;
    struct pool_timer sleep, house;
    struct trouble failure; /* The last failure to connect or to validate. */
    struct busy_time busy;
};

struct pool_line {
    uint32_t before, after; /* Links in the idle list. */
    /* 0 if the pool was replaced, in which case the connection is closed on return. */
    uint32_t pool;
    uint32_t socket; /* 0 if the target did not exist or the connection has ended. */
    uint32_t to, call;
    uint32_t number;
    uint8_t state;   /* enum pool_connection_state, or 0 if the slot is free. */
    uint8_t awaits;  /* 1 while waiting for a response. */
    uint8_t evicted; /* 1 if the connection is to be closed on return. */
    uint8_t open;    /* 1 if it counts toward `connected`. */
    uint16_t dialect;
    uint16_t rules;  /* enum pool_rules */
    uint32_t warned; /* 1 after a leak warning has been logged. */
    /* The error with which the database closed the connection, not yet seen by a caller. */
    struct trouble ending;
    uint64_t born_ns, since_ns;
    uint64_t used_ns; /* When the connection was last returned. */
    uint64_t sent_ns, heard_ns;
    struct pool_timer timer, life, keepalive, leak;
};

enum pool_call_state { CALL_IS_FREE, CALL_IS_WAITING, CALL_HAS_CONNECTION, CALL_IS_OVER };
struct pool_call {
    uint32_t before, after; /* Links in the list of waiting or finished calls. */
    uint32_t caller;        /* 0 if no caller expects the result. */
    uint32_t pool, line;
    uint32_t home;      /* The pool that the call was addressed to. A standby may serve it. */
    uint16_t table;     /* The table of a lease's last statement. */
    uint16_t has_news;  /* The lease is in the list `ready_leases`. */
    uint8_t state;      /* enum pool_call_state */
    uint8_t op;         /* enum pool_op */
    uint8_t step;       /* The number of statements that have completed. */
    uint8_t numbers;    /* 1 if the pool numbers the write and updates the ledger. */
    uint8_t keyed;      /* 1 if the key of the first row was given. */
    uint8_t reads_back; /* 1 if the row is read back after the write is acknowledged. */
    uint8_t undoes;     /* 1 while ROLLBACK is in progress after a failed statement. */
    uint8_t commits;    /* 1 if the transaction ends with an explicit COMMIT. */
    uint32_t why, to, value_bytes;
    uint32_t view, unused; /* See pools_end_view. */
    union {
        struct {
            uint64_t keys, key, second_key, write, place, seen;
            struct origin origin;
            /* For a select, the component's last acknowledged write to the row. */
            uint64_t expected;
        };
        struct lease_answer answer;
    };
    uint64_t asked_ns;
    struct pool_timer timer;
};

static inline struct sql_pool *sql_pool_at(const struct world *world, uint32_t id, uint32_t pool)
{
    return vector_at_sized(&world->region, &pools_of(world, id)->each, pool - 1,
                           sizeof(struct sql_pool));
}
static inline struct pool_line *pool_line_at(const struct world *world, uint32_t id, uint32_t line)
{
    return rows_at(&world->region, &pools_of(world, id)->lines, sizeof(struct pool_line), line);
}
static inline struct pool_call *pool_call_at(const struct world *world, uint32_t id, uint32_t call)
{
    return rows_at(&world->region, &pools_of(world, id)->calls, sizeof(struct pool_call), call);
}
static inline struct row_links pool_line_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pool_line, before, pool_line_at(world, id, 1));
}
static inline struct row_links pool_call_links(const struct world *world, uint32_t id)
{
    return ROW_LINKS(struct pool_call, before, pool_call_at(world, id, 1));
}
static inline uint64_t pool_setting(const struct world *world, uint32_t id, enum pool_parameter row)
{
    return parameter_get(world, id, pools_of(world, id)->first_parameter + (unsigned)row);
}
static inline const char *pool_setting_text(const struct world *world, uint32_t id,
                                            enum pool_parameter row)
{
    return string_at(world, (ref)pool_setting(world, id, row));
}

/* --- pools.c ---------------------------------------------------------------------------------- */

/* Starts the timer, replacing any earlier deadline. */
void pool_timer_set(struct world *world, uint32_t id, struct pool_timer *timer,
                    enum pool_timer_kind kind, uint32_t row, uint64_t delay_ns);
void pool_timer_stop(struct world *world, struct pool_timer *timer);
/* Returns 0 if there is no such pool. */
uint32_t pool_for_name(const struct world *world, uint32_t id, const char *name);
/* Finds or opens the pool for a lease.  Returns 0 if the region is full. */
uint32_t pool_require(struct world *world, uint32_t id, const char *name);
/* Picks the next read_from pool, round robin, for a select addressed to `pool`. Returns `pool`
 * if no standby is suitable. */
uint32_t pool_for_reading(struct world *world, uint32_t id, uint32_t pool);

/* --- checkout.c: lending connections to calls ------------------------------------------------- */

void lending_wait(struct world *world, uint32_t id, uint32_t call);
/* Removes the call from the wait queue. */
void lending_leave(struct world *world, uint32_t id, uint32_t call);
void lending_serve_waiting(struct world *world, uint32_t id, uint32_t pool);
void lending_time_out(struct world *world, uint32_t id, uint32_t call);
void lending_connected(struct world *world, uint32_t id, uint32_t line);
void lending_tested(struct world *world, uint32_t id, uint32_t line);
/* Closes a connection that could not be opened, failed validation, or broke. */
void lending_failed(struct world *world, uint32_t id, uint32_t line, struct trouble trouble);
/* Takes a connection back after its call has finished. */
void lending_return(struct world *world, uint32_t id, uint32_t line);
void lending_make_idle(struct world *world, uint32_t id, uint32_t line);

/* --- hikari.c: the pool's background threads -------------------------------------------------- */

void hikari_begin(struct world *world, uint32_t id, uint32_t pool);
/* Requests connections up to minimumIdle. */
void hikari_fill(struct world *world, uint32_t id, uint32_t pool);
void hikari_request_connection(struct sql_pool *pool); /* Called when a caller waits. */
void hikari_add(struct world *world, uint32_t id, uint32_t pool);
void hikari_added(struct world *world, uint32_t id, uint32_t pool, bool made);
/* Sets the connection's maxLifetime and keepaliveTime timers. */
void hikari_set_lifetime_timers(struct world *world, uint32_t id, uint32_t line);
void hikari_run_housekeeper(struct world *world, uint32_t id, uint32_t pool);
void hikari_retire(struct world *world, uint32_t id, uint32_t line);
void hikari_keep_alive(struct world *world, uint32_t id, uint32_t line);

/* --- hikari_limits.c: effective settings ------------------------------------------------------ */

/* Returns true if the connections' maxLifetime and keepaliveTime timers must be set again. */
bool hikari_read_limits(struct world *world, uint32_t id, uint32_t pool);

/* --- driver.c: individual connections --------------------------------------------------------- */

/* Returns 0 if the region is full. */
uint32_t driver_open(struct world *world, uint32_t id, uint32_t pool);
void driver_close(struct world *world, uint32_t id, uint32_t line);
void driver_stop_timers(struct world *world, struct pool_line *line);
/* Changes the connection's state, and updates the idle list and the gauges. */
void driver_set_state(struct world *world, uint32_t id, uint32_t line, enum pool_line_state state);
/* Sends a message and waits up to `timeout_ns` for the response, or indefinitely if that is 0. */
void driver_send(struct world *world, uint32_t id, uint32_t line, const struct message *message,
                 uint64_t timeout_ns);
void driver_test(struct world *world, uint32_t id, uint32_t line);
void driver_timer(struct world *world, uint32_t id, uint32_t line);

/* --- transaction.c: the statements of a call -------------------------------------------------- */

void transaction_begin(struct world *world, uint32_t id, uint32_t line);
void transaction_send_next(struct world *world, uint32_t id, uint32_t line);
void transaction_handle_response(struct world *world, uint32_t id, uint32_t line,
                                 const struct message *answer);
/* Ends a call that is no longer waiting and has no connection. `refusal` is an enum refusal, or
 * 0 on success. */
void transaction_end(struct world *world, uint32_t id, uint32_t call, unsigned why);

/* --- lease.c ---------------------------------------------------------------------------------- */

/* Queues the lease for its holder. `response` is NULL unless the database has responded. */
void lease_notify(struct world *world, uint32_t id, uint32_t lease, const struct message *answer);
void lease_discard_result(struct world *world, uint32_t id, uint32_t lease);

/* --- open_in_view.c: both are only for a call with a view ------------------------------------- */

/* Returns true if the request keeps the connection of the call that has just ended. `connection`
 * is 0 if that connection has broken. */
bool open_in_view_keep(struct world *world, uint32_t id, uint32_t call, uint32_t line);
/* Returns true if the new call has started on the connection that its request has kept. */
bool open_in_view_reuse(struct world *world, uint32_t id, uint32_t call);

/* --- last_writes.c: the last acknowledged write to each row ----------------------------------- */

void written_put(struct world *world, struct pools *pools, uint64_t key, uint64_t write);
uint64_t written_get(const struct world *world, const struct pools *pools, uint64_t key);
void written_forget(struct world *world, struct pools *pools);

/* --- errors.c: exceptions and log lines ----------------------------------------------------- */

/* Counts and logs the exception that a caller receives, and returns its enum refusal.
 * `connection` may be 0. If `call` is 0, the exception is only counted. */
unsigned trouble_throw(struct world *world, uint32_t id, uint32_t call, uint32_t line,
                       struct trouble trouble);
struct trouble trouble_of(const struct message *answer);
void trouble_log_broken(struct world *world, uint32_t id, uint32_t line, struct trouble trouble);
void trouble_log_invalid(struct world *world, uint32_t id, uint32_t line);
void trouble_log_leak(struct world *world, uint32_t id, uint32_t line, bool returned);
void trouble_log_pool(struct world *world, uint32_t id, uint32_t pool, const char *words);

/* --- exceptions.c: error messages ------------------------------------------------------------- */

const char *exception_code(struct trouble trouble); /* For example, "40P01" or "1213". */
/* Returns the SQLSTATE of an error that ends a connection. */
const char *exception_state(struct trouble trouble);
/* Returns false if the database and its own tools have no message for the error. */
bool exception_add_native(struct text *text, const struct world *world, const struct exception *e);
void exception_add_java(struct text *text, const struct world *world, const struct exception *e);

#endif
