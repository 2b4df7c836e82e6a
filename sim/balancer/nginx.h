/*
 * The nginx 1.22 features of the load balancer: limit_req, limit_conn, worker_connections and
 * proxy_next_upstream.
 */
#ifndef SIM_BALANCER_NGINX_H
#define SIM_BALANCER_NGINX_H

#include "sim/engine/row_list.h"
#include "sim/engine/component_log.h"
#include "sim/engine/rows.h"
#include "sim/engine/world.h"

#define ONE_REQUEST 1000u /* nginx counts requests in thousandths. */

struct limit_req {
    uint64_t rate;  /* thousandths of a request per second, or 0 for no limit */
    uint64_t burst; /* thousandths of a request */
    uint64_t delay; /* the excess that is admitted without a delay */
    char zone[32];  /* the zone name to log, or "" to use the balancer's name */
};

/* The arguments of proxy_next_upstream, as bit flags. */
enum next_case {
    NEXT_CONFIGURED = 1, /* The directive is set, even if only to `off`. */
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

/* The ways in which an attempt can fail without a response from the server. */
enum next_failure {
    FAILURE_REFUSED,
    FAILURE_UNREACHED,
    FAILURE_SILENT,
    FAILURE_CLOSED,
    FAILURE_NO_PORT,
    FAILURE_NO_ROUTE
};

/* 0 means no limit. */
struct proxy_timeouts {
    uint64_t read_ns, tunnel_ns;
};

/* The workers that one reload has replaced. They exit with their last client. */
struct old_workers {
    uint32_t processes;
    uint32_t fronts; /* 0 in a free row */
    uint64_t deadline_ns;
    struct proxy_timeouts timeouts;
};

struct nginx {
    uint64_t rate_limited, delayed, dropped;
    struct limit_req limit_req;
    uint64_t room;        /* connection limit of all workers together, or 0 for no limit */
    uint64_t upstreams;   /* requests that have or are about to get an upstream connection */
    struct row_list idle; /* client connections that may be closed to make room, oldest first */
    uint32_t idle_count;
    uint32_t next; /* enum next_case, or 0 for HAProxy */
    ref keys;      /* hash table of the per-key state of the limits */
    uint32_t key_slots, key_count;
    uint32_t limits;                /* 1 if limit_req, limit_conn or worker_connections is set */
    uint32_t is_active;             /* balancer_is_nginx, cached */
    uint64_t max_files;             /* of all workers together, or 0 for no limit */
    struct proxy_timeouts timeouts; /* The last ones that the current workers used. */
    struct rows old_workers;
    uint64_t old_connections; /* Client connections that the old workers hold. */
    event_id shutdown_timer;
    uint32_t reloads;
    uint32_t is_stopping;
    ref access_log; /* It outlives the process (access_log.h). */
    uint32_t unused;
};

/* --- nginx_directives.c ----------------------------------------------------------------------- */

/* These return false if nginx would reject the arguments. */
bool limit_req_parse(const char *arguments, struct limit_req *limit);
bool next_upstream_parse(const char *arguments, uint32_t *cases);
bool nginx_check(const struct world *world, const uint64_t *values, struct error *error);
void nginx_load_settings(struct world *world, uint32_t id); /* Call at startup and after a `set`. */

/* --- limits.c --------------------------------------------------------------------------------- */

/* Called when a request has been read. */
void limits_arrive(struct world *world, uint32_t id, uint32_t front);
/* Returns false if the request was rejected or delayed. The timer of a delayed request calls
 * this again. */
bool limits_pass(struct world *world, uint32_t id, uint32_t front);
/* Called when the request ends. */
void limits_leave(struct world *world, uint32_t id, uint32_t front);
void limits_reset(struct world *world, uint32_t id); /* Called when the process exits. */

/* --- workers.c -------------------------------------------------------------------------------- */

/* Makes room for one more connection, closing idle ones if necessary. Returns false if there is
 * still no room. */
bool workers_make_room(struct world *world, uint32_t id);
void workers_idle(struct world *world, uint32_t id, uint32_t front, bool idle);
/* Returns false, and logs `failure`, if the workers have reached max_files, which must be set. */
bool workers_check_files(struct world *world, uint32_t id, enum log_severity severity,
                         const char *failure);

#define NGINX_WORKER_PIDS 300u /* The workers' PIDs wrap around within their component's range. */
/* The indexes after those of the current workers refer to older workers, newest first. */
uint32_t nginx_worker_pid(const struct world *world, uint32_t id, uint32_t index);
/* Writes a worker's line to error.log, and folds repeats. */
void nginx_log_error(struct world *world, uint32_t id, enum log_severity severity,
                     const char *message);

/* --- reload.c --------------------------------------------------------------------------------- */

struct old_workers *reload_workers_at(const struct world *world, uint32_t id, uint32_t row);
void reload_release_front(struct world *world, uint32_t id, uint32_t front); /* of an old worker */
/* Stops listening, and exits when the last client is done or the deadline has passed. */
void reload_stop_gracefully(struct world *world, uint32_t id, uint64_t deadline_ns);
void reload_expire_workers(struct world *world, uint32_t id);
void reload_reset(struct world *world, uint32_t id); /* Call it before limits_reset. */

/* --- next_upstream.c -------------------------------------------------------------------------- */

/* Handles a request that has lost its backend connection: it is retried on the next server, or
 * fails with 502 or 504. `reused` means that the connection had already carried a response. */
void next_after_failure(struct world *world, uint32_t id, uint32_t front, enum next_failure failure,
                        bool reused);
/* Returns true if the response is discarded and the request is retried on the next server. */
bool next_after_status(struct world *world, uint32_t id, uint32_t front, uint32_t status);
void next_no_live_upstreams(struct world *world, uint32_t id,
                            uint32_t front); /* Responds with 502. */
/* Returns the number of retries that a new request gets. */
uint32_t next_retries(const struct world *world, uint32_t id);

#endif
