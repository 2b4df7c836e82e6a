/*
 * How a client, a server or a worker asks SQL databases: the driver, and a pool of connections for
 * each database, by HikariCP's rules.
 *
 * The owner
 *  - has a `struct pools` as the FIRST member of its state, and calls pools_init when it is added;
 *  - has POOL_PARAMETER_ROWS and POOL_METRIC_ROWS in its tables (sim/pool/pool_parameters.h);
 *  - names its databases with pools_use when its process starts and after each change of a setting,
 *    and calls pools_gone when the process is gone;
 *  - passes on its sockets and the pools' one event number, also while it is paused;
 *  - after each event, socket, signal and change, unless it is paused or stands still:
 *        while (pools_next(world, id, &end)) { the call of end.caller is over }
 *    Nothing calls the owner back, and it may ask again inside that loop.
 */
#ifndef SIM_POOL_POOL_H
#define SIM_POOL_POOL_H

#include "sim/resilience/mitigation.h"
#include "sim/engine/row_list.h"
#include "sim/engine/rows.h"
#include "sim/engine/world.h"
#include "sim/ledger/requests.h"
#include "sim/machine/machine.h"

/* The order of the shared rows of parameters, from the owner's first one on. */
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
    POOL_TABLE, /* from here on they are of the program, and give a client no pool */
    POOL_QUERY_TIME,
    POOL_IN_TRANSACTION,
    POOL_AUTOCOMMIT,
    POOL_SYNCHRONOUS_COMMIT,
    POOL_READ_FROM,
    POOL_PARAMETERS
};
enum pool_rules {
    POOL_HIKARI,
    POOL_PLAIN,
    POOL_NONE,
    POOL_OWN /* no word of `pool=`: a client's own connections */
};
/* POOL_VALIDATE borrows a connection only to call isValid(), as a health check does. */
enum pool_op { POOL_SELECT, POOL_INSERT, POOL_UPDATE, POOL_TRANSFER, POOL_VALIDATE, POOL_LEASE };
#define POOL_OP_WORDS "select|insert|update|transfer"

/* All pools of a part.  The counters outlive its process. */
struct pools {
    struct mitigations cures; /* first: mitigations_of */
    uint64_t active, idle, pending;
    uint64_t timeouts, sql_errors, deadlocks, lock_timeouts, stale;
    uint64_t connected, connects, connect_failures;
    uint32_t to_do;           /* 1: pools_next has work */
    uint32_t serial;          /* of the last timer */
    uint16_t first_parameter; /* of the owner's rows */
    uint16_t connect_parameter;
    uint8_t event;
    uint8_t own;     /* the owner's choice of enum pool_rules + 1; 0: as `pool=` says */
    uint16_t named;  /* pools of pools_use; those of read_from follow */
    uint32_t turn;   /* among those of read_from */
    uint32_t opened; /* numbers its connections */
    struct vector each, due, errors;
    struct vector required; /* The targets of leases, whose pools follow the standbys. */
    struct vector kept;     /* For each view, the lease that holds its connection, or 0. */
    struct rows lines, calls;
    struct row_list ended;
    struct row_list answered; /* Leases that have news for pools_next_lease. */
    ref written;              /* rows that it wrote, for `stale` */
    uint32_t written_count, written_limit;
    uint16_t table;
    uint16_t keepalive; /* the owner may set these options of new sockets (struct tcp_options) */
    uint32_t keepcnt, standbys;
    uint64_t keepidle_ns, keepintvl_ns, user_timeout_ns;
    struct stream keys, chance;
    struct meter active_meter; /* of `active`, in thousandths; see POOL_MEAN_SECONDS */
};

/* A meter averages over one second, so `active_meter` gets a clock that is this much slower. */
#define POOL_MEAN_SECONDS 10u
bool pools_read_active_mean(struct world *world, uint32_t id, struct value *value);

static inline struct pools *pools_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}

/* Does it answer SQL: a database, or a pgbouncer?  0 does not. */
bool pools_can_ask(const struct world *world, uint32_t part);

/* --- the owner's life ------------------------------------------------------------------------- */

/* Places in its table of POOL_PARAMETER_ROWS and of connect_timeout; a number for its events. */
void pools_init(struct world *world, uint32_t id, unsigned first_parameter,
                unsigned connect_parameter, uint8_t event);
/* For its check, with all of its values. */
bool pools_check(struct world *world, uint32_t id, const uint64_t *values, unsigned first_parameter,
                 struct error *error);

/* The same, of one of its databases: only PostgreSQL has synchronous_commit. */
bool pools_check_level(const struct world *world, uint32_t database, const uint64_t *values,
                       unsigned first_parameter, struct error *error);

struct pool_target {
    char name[NAME_BYTES];
    uint32_t size; /* 0: maximumPoolSize */
};
/* Its databases from now on, and its settings are read again; cheap when nothing changed.  A name
 * that comes twice has one pool.  Callers that wait for a database whose place another one took go
 * there. */
void pools_use(struct world *world, uint32_t id, const struct pool_target *targets, uint32_t count);
/* The process is gone, its sockets too.  No call is told any more. */
void pools_gone(struct world *world, uint32_t id);
void pools_removed(struct world *world, uint32_t id);

bool pools_hear(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
/* False: the socket is not theirs.  Theirs have the highest bit of the cookie set. */
static inline bool pools_socket(struct world *world, uint32_t id, uint32_t socket,
                                enum socket_event what)
{
    return pools_of(world, id)->lines.used != 0 && pools_hear(world, id, socket, what);
}
void pools_event(struct world *world, uint32_t id, const struct event *event);

/* --- calls: one transaction each -------------------------------------------------------------- */

struct pool_ask {
    const char *to;  /* a name of pools_use; NULL: the first */
    uint32_t caller; /* the owner's number for it, not 0 */
    enum pool_op op;
    uint64_t keys; /* rows are drawn from so many; 0: unique */
    bool keyed;    /* the first row is not drawn: it is `key` */
    uint64_t key;
    /* 0: the pool numbers a write and tells ledger and trace how it ended; else the owner does. */
    uint64_t write;
    uint32_t value_bytes; /* of a row that it writes; 0: 100 */
    bool reads_later; /* a select of the owner follows; else with read_from a write is read back */
    struct origin origin; /* Of a write that the pool numbers, which makes duplicates visible. */
    uint32_t view;        /* See pools_end_view. */
};
/* Its number until pools_next has told its end; 0: the region is full. */
uint32_t pools_ask(struct world *world, uint32_t id, const struct pool_ask *ask);
/* The owner waits no longer, and is not told.  A connection that works for the call is closed; or,
 * with `goes_on`, stays taken until the transaction is over, as a thread does that reads a socket.
 */
void pools_give_up(struct world *world, uint32_t id, uint32_t call, bool goes_on);

struct pool_end {
    uint32_t caller;
    uint32_t why; /* enum refusal; 0: it went well.  REFUSED_TIMED_OUT: socketTimeout */
    uint32_t to;  /* who answered */
    uint64_t key, write;
    uint64_t place; /* for ledger_ack */
    uint64_t seen;  /* Of a select: the last write of the row that it read. */
};
bool pools_work(struct world *world, uint32_t id, struct pool_end *end);
static inline bool pools_next(struct world *world, uint32_t id, struct pool_end *end)
{
    return pools_of(world, id)->to_do != 0 && pools_work(world, id, end);
}

/* With open-in-view, the owner gives each request in progress a small number from 1, its view.  The
 * first connection of a call or lease with that view serves the request's later ones too, and only
 * this function returns it to the pool.  The view 0 keeps nothing. */
void pools_release_kept(struct world *world, uint32_t id, uint32_t view);
static inline void pools_end_view(struct world *world, uint32_t id, uint32_t view)
{
    if (view - 1 < pools_of(world, id)->kept.count)
        pools_release_kept(world, id, view);
}

/* The standbys of read_from, from 0 on, for leads_to and depends; 0: there are no more. */
uint32_t pools_standby(const struct world *world, uint32_t id, uint32_t i);

#endif
