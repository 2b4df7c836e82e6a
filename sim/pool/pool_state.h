/* What the files of the pool share: pools, their connections (lines), and calls. */
#ifndef SIM_POOL_POOL_STATE_H
#define SIM_POOL_POOL_STATE_H

#include "sim/engine/busy_time.h"
#include "sim/pool/lease.h"
#include "sim/pool/view.h"

#define POOL_COOKIE (1ull << 63)

enum pool_timer_kind {
    TIMER_WAIT,      /* of a call: connectionTimeout */
    TIMER_LINE,      /* of a line: what it waits for now */
    TIMER_LIFE,      /* maxLifetime */
    TIMER_KEEPALIVE, /* keepaliveTime */
    TIMER_LEAK,      /* leakDetectionThreshold */
    TIMER_ADDER,     /* of a pool: the thread that connects sleeps */
    TIMER_HOUSE      /* the housekeeper */
};
/* One that fired may wait for a paused process: the serial tells whether it still counts. */
struct pool_timer {
    event_id event;
    uint32_t serial; /* 0: it does not run */
    uint32_t unused;
};

/* What went wrong. */
enum trouble_kind {
    TROUBLE_NONE,
    TROUBLE_ANSWER,  /* the database's error */
    TROUBLE_BROKEN,  /* the connection ended */
    TROUBLE_GONE,    /* it had ended before the statement: MariaDB tells the two apart */
    TROUBLE_IDLED,   /* the same, after a rest that was longer than wait_timeout */
    TROUBLE_SILENT,  /* socketTimeout */
    TROUBLE_REFUSED, /* no connection */
    TROUBLE_NO_CONNECTION,
    TROUBLE_NOT_AVAILABLE /* connectionTimeout */
};
struct trouble {
    uint16_t kind;    /* enum trouble_kind */
    uint16_t dialect; /* enum sql_dialect */
    uint32_t error;   /* enum sql_error of TROUBLE_ANSWER */
};

/* A trouble with the figures of its message; in pools.errors with how often it came. */
struct exception {
    struct trouble trouble;
    uint32_t to, rules, table;
    uint32_t number;                      /* of the connection */
    uint32_t pool, active, idle, waiting; /* of TROUBLE_NOT_AVAILABLE */
    uint64_t waited_ms, sent_ms;
    uint64_t figures_ns, count;
};

enum adder_state { ADDER_RESTS, ADDER_CONNECTS, ADDER_SLEEPS };

/* The pool for one database; told by its place + 1. */
/* A time that HikariCP goes by, and the setting that it came from. */
struct pool_limit {
    uint64_t ms, written_ms;
};

struct sql_pool {
    char name[NAME_BYTES];
    uint32_t rules; /* enum pool_rules */
    uint32_t size;
    uint32_t total; /* lines that count against its size */
    uint32_t idle_count, waiting_count;
    uint32_t returned; /* 1: a line came back, and who waits for it has not woken up yet */
    struct row_list idle, waiting;
    uint32_t adder;   /* enum adder_state */
    uint32_t tasks;   /* connections that the adder was asked for */
    uint32_t dialect; /* of its database, when that was last seen */
    uint32_t started; /* 1: it has made a connection */
    uint64_t backoff_ns;
    struct pool_limit life, keepalive, leak, rest; /* rest: idleTimeout */
    uint64_t housekept_ns;
    struct pool_timer sleep, house;
    struct trouble failure; /* the last one of connecting or testing */
    struct busy_time busy;
};

struct pool_line {
    uint32_t before, after; /* among the idle */
    uint32_t pool;          /* 0: its pool was replaced; it is closed when it comes back */
    uint32_t socket;        /* 0: nobody was there, or it has ended */
    uint32_t to, call;
    uint32_t number;
    uint8_t state;   /* enum pool_line_state; 0 free */
    uint8_t awaits;  /* 1: an answer */
    uint8_t evicted; /* 1: it is closed when it comes back */
    uint8_t open;    /* 1: it counts as connected */
    uint16_t dialect;
    uint16_t rules;        /* enum pool_rules */
    uint32_t warned;       /* 1: of a leak */
    struct trouble ending; /* the other side ended it; nobody has looked yet */
    uint64_t born_ns, since_ns;
    uint64_t used_ns; /* when it last came back */
    uint64_t sent_ns, heard_ns;
    struct pool_timer timer, life, keepalive, leak;
};

enum pool_call_state { CALL_IS_FREE, CALL_IS_WAITING, CALL_HAS_LINE, CALL_IS_OVER };
struct pool_call {
    uint32_t before, after; /* among the waiting, or the ended */
    uint32_t caller;        /* 0: nobody is told */
    uint32_t pool, line;
    uint32_t home;      /* the pool that it was meant for; a standby may answer */
    uint16_t table;     /* The table of a lease's last statement. */
    uint16_t has_news;  /* The lease is in the list `answered`. */
    uint8_t state;      /* enum pool_call_state */
    uint8_t op;         /* enum pool_op */
    uint8_t step;       /* statements that were answered */
    uint8_t numbers;    /* 1: the pool keeps the ledger for it */
    uint8_t keyed;      /* 1: it has its first row */
    uint8_t reads_back; /* 1: after its OK */
    uint8_t undoes;     /* 1: a statement failed, ROLLBACK is under way */
    uint8_t commits;    /* 1: its transaction ends with a COMMIT */
    uint32_t why, to, value_bytes;
    uint32_t view, unused; /* See pools_end_view. */
    union {
        struct {
            uint64_t keys, key, second_key, write, place, seen;
            struct origin origin;
            uint64_t expected; /* of a select: its part's last acked write of the row */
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

/* Replaces what the timer was set to. */
void pool_timer_set(struct world *world, uint32_t id, struct pool_timer *timer,
                    enum pool_timer_kind kind, uint32_t row, uint64_t delay_ns);
void pool_timer_stop(struct world *world, struct pool_timer *timer);
uint32_t pool_for_name(const struct world *world, uint32_t id, const char *name); /* 0: none */
/* Finds or opens the pool for a lease.  Returns 0 if the region is full. */
uint32_t pool_require(struct world *world, uint32_t id, const char *name);
/* The pool of read_from whose turn it is for a select that was meant for `pool`; or `pool`. */
uint32_t pool_for_reading(struct world *world, uint32_t id, uint32_t pool);

/* --- checkout.c: who gets which connection -----------------------------------------------------
 */

void lending_wait(struct world *world, uint32_t id, uint32_t call);
void lending_leave(struct world *world, uint32_t id, uint32_t call); /* it waits no more */
void lending_settle(struct world *world, uint32_t id, uint32_t pool);
void lending_time_out(struct world *world, uint32_t id, uint32_t call);
void lending_connected(struct world *world, uint32_t id, uint32_t line);
void lending_tested(struct world *world, uint32_t id, uint32_t line);
/* It could not be made, failed its test, or broke: it is closed. */
void lending_failed(struct world *world, uint32_t id, uint32_t line, struct trouble trouble);
void lending_return(struct world *world, uint32_t id, uint32_t line); /* its call is over */
void lending_rest(struct world *world, uint32_t id, uint32_t line);

/* --- hikari.c: the pool's own threads --------------------------------------------------------- */

void hikari_begin(struct world *world, uint32_t id, uint32_t pool);
void hikari_fill(struct world *world, uint32_t id, uint32_t pool); /* up to minimumIdle */
void hikari_want(struct sql_pool *pool);                           /* somebody waits */
void hikari_add(struct world *world, uint32_t id, uint32_t pool);
void hikari_added(struct world *world, uint32_t id, uint32_t pool, bool made);
void hikari_age(struct world *world, uint32_t id, uint32_t line); /* sets the timers of its age */
void hikari_keep_house(struct world *world, uint32_t id, uint32_t pool);
void hikari_retire(struct world *world, uint32_t id, uint32_t line);
void hikari_keep_alive(struct world *world, uint32_t id, uint32_t line);

/* --- hikari_limits.c: the settings that it goes by -------------------------------------------- */

/* True: the timers of its lines' ages must be set again. */
bool hikari_read_limits(struct world *world, uint32_t id, uint32_t pool);

/* --- driver.c: a connection ------------------------------------------------------------------- */

uint32_t driver_open(struct world *world, uint32_t id, uint32_t pool); /* 0: the region is full */
void driver_close(struct world *world, uint32_t id, uint32_t line);
void driver_stop_timers(struct world *world, struct pool_line *line);
/* Keeps the lists and the gauges right. */
void driver_become(struct world *world, uint32_t id, uint32_t line, enum pool_line_state state);
/* Waits for the answer no longer than this; 0: for ever. */
void driver_send(struct world *world, uint32_t id, uint32_t line, const struct message *message,
                 uint64_t patience_ns);
void driver_test(struct world *world, uint32_t id, uint32_t line);
void driver_timer(struct world *world, uint32_t id, uint32_t line);

/* --- transaction.c: the statements of a call -------------------------------------------------- */

void transaction_begin(struct world *world, uint32_t id, uint32_t line);
void transaction_go_on(struct world *world, uint32_t id, uint32_t line);
void transaction_answered(struct world *world, uint32_t id, uint32_t line,
                          const struct message *answer);
/* It neither waits nor has a line any more.  why: enum refusal, 0 it went well. */
void transaction_end(struct world *world, uint32_t id, uint32_t call, unsigned why);

/* --- lease.c ---------------------------------------------------------------------------------- */

/* Queues the lease for its holder.  `answer` is NULL unless the database has answered. */
void lease_notify(struct world *world, uint32_t id, uint32_t lease, const struct message *answer);
void lease_forget_news(struct world *world, uint32_t id, uint32_t lease);

/* --- open_in_view.c: both are only for a call with a view ------------------------------------- */

/* Returns true if the request keeps the connection of the call that has just ended.  `line` is 0 if
 * that connection has broken. */
bool open_in_view_keep(struct world *world, uint32_t id, uint32_t call, uint32_t line);
/* Returns true if the new call has started on the connection that its request has kept. */
bool open_in_view_reuse(struct world *world, uint32_t id, uint32_t call);

/* --- last_writes.c: the last acked write of each row
 * ---------------------------------------------- */

void written_put(struct world *world, struct pools *pools, uint64_t key, uint64_t write);
uint64_t written_get(const struct world *world, const struct pools *pools, uint64_t key);
void written_forget(struct world *world, struct pools *pools);

/* --- errors.c: exceptions and log lines ----------------------------------------------------- */

/* A caller gets it as an exception: it is counted and logged.  `line` may be 0; with no `call` it
 * is only counted.  Gives the enum refusal. */
unsigned trouble_throw(struct world *world, uint32_t id, uint32_t call, uint32_t line,
                       struct trouble trouble);
struct trouble trouble_of(const struct message *answer);
void trouble_log_broken(struct world *world, uint32_t id, uint32_t line, struct trouble trouble);
void trouble_log_invalid(struct world *world, uint32_t id, uint32_t line);
void trouble_log_leak(struct world *world, uint32_t id, uint32_t line, bool returned);
void trouble_log_pool(struct world *world, uint32_t id, uint32_t pool, const char *words);

/* --- exceptions.c: their words ---------------------------------------------------------------- */

const char *exception_code(struct trouble trouble);  /* "40P01", "1213" */
const char *exception_state(struct trouble trouble); /* SQLSTATE, of what ends a connection */
/* False: the database and its own tools have no words for it. */
bool exception_add_native(struct text *text, const struct world *world, const struct exception *e);
void exception_add_java(struct text *text, const struct world *world, const struct exception *e);

#endif
