/*
 * What a balancer can do of nginx 1.22: limit_req, limit_conn, worker_connections and
 * proxy_next_upstream.  All of it is off until a parameter asks for it.
 */
#ifndef SIM_BALANCER_NGINX_H
#define SIM_BALANCER_NGINX_H

#include "sim/engine/row_list.h"
#include "sim/engine/world.h"

#define ONE_REQUEST 1000u /* nginx counts requests in thousandths */

struct limit_req {
    uint64_t rate;  /* thousandths a second; 0: no limit */
    uint64_t burst; /* thousandths */
    uint64_t delay; /* so much excess passes without a wait */
    char zone[32];  /* for the log; "": the balancer's name */
};

/* The words of proxy_next_upstream. */
enum next_case {
    NEXT_SAID = 1, /* any of them, be it `off` */
    NEXT_ERROR = 2,
    NEXT_TIMEOUT = 4,
    NEXT_NON_IDEMPOTENT = 8,
    NEXT_HTTP_500 = 16,
    NEXT_HTTP_502 = 32,
    NEXT_HTTP_503 = 64,
    NEXT_HTTP_504 = 128,
    NEXT_HTTP_403 = 256,
    NEXT_HTTP_404 = 512,
    NEXT_HTTP_429 = 1024
};

/* How a try at a server ended without an answer. */
enum next_failure {
    FAILURE_REFUSED,
    FAILURE_UNREACHED,
    FAILURE_SILENT,
    FAILURE_CLOSED,
    FAILURE_NO_PORT
};

struct nginx {
    uint64_t rate_limited, delayed, dropped;
    struct limit_req limit_req;
    uint64_t room;        /* connections of all workers; 0: no limit */
    uint64_t upstreams;   /* requests that have a connection to a server, or are about to */
    struct row_list idle; /* fronts that may be closed to make room, the oldest first */
    uint32_t idle_count;
    uint32_t next; /* enum next_case */
    ref keys;      /* what the limits know of each key: a hash table */
    uint32_t key_places, key_count;
    uint32_t limits; /* 1: limit_req, limit_conn or worker_connections is set */
    uint32_t unused;
};

/* --- nginx_directives.c
 * ---------------------------------------------------------------------------- */

/* False: nginx would not take these words. */
bool limit_req_parse(const char *words, struct limit_req *limit);
bool next_upstream_parse(const char *words, uint32_t *cases);
bool nginx_check(const struct world *world, const uint64_t *values, struct error *error);
void nginx_read(struct world *world, uint32_t id); /* at a start, and after a set */

/* --- limits.c --------------------------------------------------------------------------------- */

void limits_arrive(struct world *world, uint32_t id, uint32_t front); /* its request was read */
/* False: it was refused, or waits for its timer; that calls this again. */
bool limits_pass(struct world *world, uint32_t id, uint32_t front);
void limits_leave(struct world *world, uint32_t id, uint32_t front); /* its request is over */
void limits_forget(struct world *world, uint32_t id);                /* the process is gone */

/* --- workers.c -------------------------------------------------------------------------------- */

/* Room for one more connection, if need be at the cost of idle ones; false: there is none. */
bool workers_make_room(struct world *world, uint32_t id);
void workers_idle(struct world *world, uint32_t id, uint32_t front, bool idle);

/* --- next_upstream.c -------------------------------------------------------------------------- */

/* The front has no back any more: it goes to the next server, or gets 502 or 504.  reused: the
 * connection had brought an answer before. */
void next_after_failure(struct world *world, uint32_t id, uint32_t front, enum next_failure how,
                        bool reused);
/* True: this answer is not passed on, and the next server is asked. */
bool next_after_status(struct world *world, uint32_t id, uint32_t front, uint32_t status);
void next_nobody(struct world *world, uint32_t id, uint32_t front); /* 502 */
uint32_t next_retries(const struct world *world, uint32_t id);      /* of a new request */

#endif
