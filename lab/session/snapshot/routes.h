/* The routes that a system runs, as the code view shows them: their lines with the requests on
 * them, and the data that they name. */
#ifndef LAB_SESSION_SNAPSHOT_ROUTES_H
#define LAB_SESSION_SNAPSHOT_ROUTES_H

#include "lab/session/snapshot/route_command.h"
#include "sim/route/view.h"

#define CODE_LINES    32
#define CODE_LANES    6 /* Two transactions and four locks can be open at once. */
#define CODE_OWNERS   64
#define CODE_LISTINGS 4
#define CODE_FACTS    6

enum code_bracket : uint8_t { BRACKET_NONE, BRACKET_OPENS, BRACKET_CONTINUES, BRACKET_CLOSES };

struct code_line {
    char text[160];
    struct route_command command; /* Only look_code_take() fills it in. */
    char spring[LANGUAGES][32];   /* What the step is in a Spring application; empty if nothing. */
    enum code_bracket brackets[CODE_LANES];
    uint8_t lock_lanes;                 /* A bit for each lane whose bracket is that of a lock. */
    uint8_t step_type;                  /* enum step_type */
    bool holds_lock;                    /* A request on this line holds a lock, or waits for it. */
    bool opens_transaction, opens_lock; /* It opens a transaction, or a lock. */
    bool is_loop;                       /* It starts with `for`. */
    struct line_view view;
    uint32_t anomaly; /* enum anomaly_kind, if there are `anomalies` */
    uint64_t anomalies;
};

struct code_listing {
    char name[NAME_BYTES]; /* It is empty for the steps of released parameters such as `calls=`. */
    uint32_t owners[CODE_OWNERS], owner_count; /* The processes that run it. */
    uint32_t line_count, lanes;
    bool has_explicit_lock; /* It has a `lock` step or a locking read. */
    /* Its first and last two lines are what Spring makes of a @Transactional synchronized method.
     */
    bool is_synchronized_method;
    struct code_line lines[CODE_LINES];
};

/* A table, a Redis key or a queue. */
struct code_fact {
    enum { FACT_VALUE, FACT_ROWS, FACT_KEY, FACT_KEYS, FACT_QUEUE } kind;
    char name[NAME_BYTES];
    uint32_t owner; /* The database, Redis server or broker that holds it. */
    int64_t value;
    int64_t initial; /* The value that a FACT_VALUE started with. */
    bool known, hidden;
};

struct look_code {
    uint32_t listing_count, fact_count;
    struct code_listing listings[CODE_LISTINGS];
    struct code_fact facts[CODE_FACTS];
};

struct route_definition;

static inline bool code_runs_in(const struct code_listing *listing, uint32_t process)
{
    for (uint32_t i = 0; i < listing->owner_count; i++)
        if (listing->owners[i] == process)
            return true;
    return false;
}

/* Returns the route after `previous` (0 at first) that the process runs, or 0 at the end.  With 0
 * as the process, any process counts. */
uint32_t code_next_route(const struct world *world, uint32_t process, uint32_t previous);
/* Fills in a definition's text and brackets, without any requests. */
void code_listing_print(struct code_listing *listing, const struct world *world,
                        const struct route_definition *definition);
/* The same for a stored definition, with its requests and anomalies. */
void code_listing_take(struct code_listing *listing, const struct world *world, ref definition);
/* Takes the first routes that run.  `hidden` may be NULL. */
void look_code_take(struct look_code *code, struct world *world,
                    bool (*hidden)(void *user, const char *metric), void *user);

#endif
